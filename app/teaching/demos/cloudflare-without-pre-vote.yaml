id: cloudflare-without-pre-vote
title: {en: "Cloudflare 2020: without pre-vote", zh: "Cloudflare 2020：无预投票"}
subject: incidents
order: 1
about:
  en: "One broken link lets a follower depose a healthy Raft leader, as in Cloudflare's etcd outage."
  zh: "一条链路中断，就让跟随者迫使正常的 Raft 领导者退位，正如 Cloudflare 的 etcd 故障。"
source:
  en: 'Lianza and Snook, "A Byzantine failure in the real world", Cloudflare blog, 27 November 2020'
  zh: 'Lianza、Snook，《A Byzantine failure in the real world》，Cloudflare 博客，2020 年 11 月 27 日'
then: cloudflare-with-pre-vote
cluster:
  protocol: raft
  replicas: 3
  settings: {consensus.pre_vote: false}
  seed: 69
  workload: {per_1000_s: 1000, sessions: 1, key_names: [x, y, z], value_max: 9, get_pct: 0, cas_pct: 0}
steps:
  # With this seed, s3 wins the first election.
  - until: {leader: s3, same_ballot: true, slots_decided: 3}
  - say:
      en: "On 2 November 2020, a switch at Cloudflare partly failed and disrupted a three-node etcd cluster. Here are three Raft nodes without pre-vote."
      zh: "2020 年 11 月 2 日，Cloudflare 的一台交换机部分失效，影响了一个三节点 etcd 集群。这里是三个未启用预投票的 Raft 节点。"
    claim: {voters: 3, all_up: true}
  - say:
      en: "s3 is the leader. The link between s1 and s3 fails, but both can still reach s2."
      zh: "s3 是领导者。s1 与 s3 之间的链路中断，但两者仍能联系到 s2。"
    do: {type: cut-link, src: s1, dst: s3, both: true}
    until: {slots_decided: 1, log_shorter_than: [s2, s3], of: s1}
    claim: {leader: s3, unless: {happened: campaign-started}}
  - say:
      en: "s1 misses the heartbeats and starts an election in a higher term. s2 adopts that term, which forces the healthy leader to step down."
      zh: "s1 收不到心跳，以更高的任期发起选举。s2 随之进入该任期，迫使原本正常的领导者退位。"
    until: {nobody_leads: true, term: 2, of: s3}
    within_s: 10
  - say:
      en: "s1 cannot win, because its log is behind. Every node is running, but there is no leader and no write commits."
      zh: "s1 的日志落后，无法当选。所有节点都在运行，却没有领导者，任何写入都无法提交。"
    until: {stalled_at_least: 2}
    claim: {all_up: true, nobody_leads: true, log_shorter_than: s2, of: s1}
  - say:
      en: "s3 is elected again. But s1 still cannot hear it, and deposes it a second time."
      zh: "s3 再次当选。但 s1 仍然收不到它的消息，又一次迫使它退位。"
    until: {leader: true}
    claim: {leader: s3}
  - until: {nobody_leads: true, happened: campaign-started, term: $term(s1), of: s3}
  - say:
      en: "Cloudflare's etcd stayed read-only until the switch recovered after six minutes. Synod differs: its elections end once s2, which reaches both nodes, wins."
      zh: "Cloudflare 的 etcd 一直处于只读状态，直到六分钟后交换机恢复。Synod 与此不同：能联系到双方的 s2 一旦当选，选举就会结束。"
    until: {leader: s2}
    within_s: 40
  - until: {slots_decided: 6}
    claim: {leader: s2, whole_network: false, unless: {happened: campaign-started}}
  - say:
      en: "One broken link interrupted writes twice, although a majority was always connected. The next part repeats this with pre-vote."
      zh: "尽管多数派始终连通，一条链路中断仍使写入停顿了两次。下一部分启用预投票，重复同样的故障。"
    claim: {broken: 0}
