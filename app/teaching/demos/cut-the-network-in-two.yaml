id: cut-the-network-in-two
title: {en: Partition the network, zh: 网络分区}
subject: consensus
order: 2
about:
  en: "A partition leaves the leader in a minority that cannot commit, while the majority elects a new one."
  zh: "网络分区使领导者落入少数派；多数派一侧选出新的领导者，少数派一侧无法提交。"
quiet: true
steps:
  - until: {leader: true, same_ballot: true, replicas_level: true}
    within_s: 20
    # Let a new cluster register its nodes and write its first keys.
    rest_s: 8
  - let: {old: $leader, zone: $zone($old), inside: $zone_of_leader, outside: $outside_zone_of_leader}
    say:
      en: "{old} is the leader and runs in zone {zone}. That zone is about to be cut off from the others."
      zh: "{old} 是领导者，位于可用区 {zone}。该可用区即将与其他可用区断开。"
    look: {machine: $inside}
    parts: [replicas]
    rest_s: 2
    claim: {leader: $old}
  - say:
      en: "Zone {zone} is now partitioned. {old} cannot reach a majority, so it cannot commit any request."
      zh: "可用区 {zone} 已被隔离。{old} 联系不到多数派，无法提交任何请求。"
    parts: [replicas]
    do: {type: partition, groups: [$inside, $outside], label: $leader_zone}
    rest_s: 2
    claim: {whole_network: false, unless: {leader: $old}}
  - say:
      en: "The other side misses the heartbeats of {old}. It has a majority, so it elects its own leader."
      zh: "另一侧收不到 {old} 的心跳。这一侧占多数，于是选出了自己的领导者。"
    parts: [replicas]
    until: {leader_other_than: $old}
    within_s: 20
    claim: {leader: $outside}
  - let: {new: $leader}
    say:
      en: "{new} now leads the majority side, and commits a client's write, c=3. Zone {zone} does not receive it."
      zh: "{new} 成为多数派一侧的领导者，并提交了客户端的写入 c=3。可用区 {zone} 收不到这次写入。"
    look: {slot: $slot_of(c)}
    do: {type: put-key, client: w1, key: c, value: "3"}
    until: {key: c, value: "3", served: 1}
    within_s: 15
    rest_s: 1
    claim: {leader: $outside, quorum_without: $inside}
  - let: {slot: $slot}
    say:
      en: "The partition heals. The replicas in zone {zone} follow {new} and catch up."
      zh: "网络分区恢复。可用区 {zone} 的副本开始跟随 {new}，并补齐日志。"
    do: {type: heal-network}
    until: {whole_network: true, same_ballot: true, replicas_level: true, of: $old, applied_at_least: $slot}
    within_s: 20
    claim: {leader: $new}
  - say:
      en: "The logs agree again. The two sides could not have committed different values, because any two majorities overlap."
      zh: "各副本的日志再次一致。任意两个多数派必有交集，所以两侧不可能提交不同的值。"
    rest_s: 2
    claim: {same_ballot: true, broken: 0}
