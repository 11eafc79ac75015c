id: cut-the-network-in-two
title: {en: Partition the network, zh: 网络分区}
subject: consensus
order: 2
about:
  en: "A partition leaves the leader in a minority that cannot commit, while the majority elects a new one."
  zh: "网络分区使领导者落入少数派；多数派一侧选出新的领导者，少数派一侧无法提交。"
steps:
  - until: {leader: true, same_ballot: true, replicas_level: true}
    within_s: 20
    # Let a new cluster register its nodes and start its pods.
    rest_s: 6
  - let: {old: $leader, zone: $zone($old), inside: $zone_of_leader, outside: $outside_zone_of_leader}
    say:
      en: "{old} is the leader and runs in zone {zone}. That zone is about to be cut off from the others."
      zh: "{old} 是领导者，位于可用区 {zone}。该可用区即将与其他可用区断开。"
    rest_s: 2
    claim: {leader: $old}
  - say:
      en: "Zone {zone} is now partitioned. {old} cannot reach a majority, so it cannot commit any request."
      zh: "可用区 {zone} 已被隔离。{old} 联系不到多数派，无法提交任何请求。"
    do: {type: partition, groups: [$inside, $outside], label: $leader_zone}
    until: {no_longer_leads: $old}
    within_s: 15
    claim: {whole_network: false}
  - say:
      en: "Without responses from a majority, {old} has stepped down. The other side misses its heartbeats and starts an election."
      zh: "{old} 收不到多数派的响应，已主动退位。另一侧收不到心跳，开始选举。"
    until: {leader_other_than: $old}
    within_s: 20
    claim: {no_longer_leads: $old}
  - let: {new: $leader}
    say:
      en: "{new} now leads the majority side, so clients are being served again."
      zh: "{new} 成为多数派一侧的领导者，客户端的请求恢复处理。"
    until: {slots_decided: 4}
    within_s: 15
    rest_s: 1
    claim: {leader: $outside}
  - say:
      en: "The partition heals. The replicas in zone {zone} follow {new} and catch up."
      zh: "网络分区恢复。可用区 {zone} 的副本开始跟随 {new}，并补齐日志。"
    do: {type: heal-network}
    until: {whole_network: true, same_ballot: true, replicas_level: true}
    within_s: 20
    claim: {leader: $new}
  - say:
      en: "The logs agree again. The two sides could not have committed different values, because any two majorities overlap."
      zh: "各副本的日志再次一致。任意两个多数派必有交集，所以两侧不可能提交不同的值。"
    rest_s: 2
    claim: {same_ballot: true, broken: 0}
