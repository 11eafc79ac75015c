id: slow-leader
title: {en: A slow leader, zh: 缓慢的领导者}
subject: incidents
order: 8
about:
  en: "A leader with a slow disk stays elected and delays every write, until another node takes over."
  zh: "磁盘缓慢的领导者不会被替换，却拖慢了每次写入，直到另一个节点接任。"
source:
  en: '"Roblox Return to Service 10/28-10/31 2021", Roblox blog, January 2022'
  zh: '《Roblox Return to Service 10/28-10/31 2021》，Roblox 博客，2022 年 1 月'
cluster:
  protocol: raft
  replicas: 5
  timings: etcd
  settings: {disk_sync: 1ms}
  workload: {per_1000_s: 2000, key_names: [x, y, z], value_max: 9, get_pct: 0, cas_pct: 0}
steps:
  - until: {leader: true, same_ballot: true, served: 6}
  - let: {old: $leader, new: $follower}
    say:
      en: "During Roblox's outage in 2021, some Consul servers slowed the cluster, but only while they led it. In this model, {old} leads and a typical write takes under 20 ms."
      zh: "在 Roblox 2021 年的故障中，某些 Consul 服务器只要担任领导者就会拖慢集群。在这个模型中，{old} 是领导者，一次写入通常不到 20 毫秒。"
    until: {served: 6}
    claim: {leader: $old, increasing: [$latency, 20]}
  - say:
      en: "{old}'s disk becomes 400 times slower. The leader waits for its own log, so a typical write now takes over 300 ms."
      zh: "{old} 的磁盘变慢了 400 倍。领导者要等待自己的日志写入，所以一次写入通常超过 300 毫秒。"
    do: {type: slow-disk, node: $old, times: 400}
    until: {served: 10}
    claim: {leader: $old, increasing: [300, $latency]}
  - say:
      en: "Its heartbeats still arrive in time, so nobody starts an election. Raft replaces a silent leader, not a slow one."
      zh: "它的心跳仍能按时到达，因此没有节点发起选举。Raft 会替换失联的领导者，却不会替换缓慢的领导者。"
    until: {served: 10}
    claim: {leader: $old, increasing: [300, $latency], unless: {happened: campaign-started}}
  - say:
      en: "Roblox's workaround was to keep the slow servers from staying leader. Here, we transfer the leadership to {new}."
      zh: "Roblox 的临时对策是不让这些缓慢的服务器继续担任领导者。这里，我们把领导权转移给 {new}。"
    do: {type: transfer-leadership, node: $new}
    until: {leader: $new, same_ballot: true}
  - until: {served: 6}
  - say:
      en: "A typical write takes under 20 ms again. {old}'s disk is still slow, but a majority does not need it."
      zh: "一次写入通常又不到 20 毫秒了。{old} 的磁盘依然缓慢，但多数派不需要它。"
    until: {served: 12}
    claim: {leader: $new, increasing: [$latency, 20], quorum_without: $old, broken: 0}
