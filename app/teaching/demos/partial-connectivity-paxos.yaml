id: partial-connectivity-paxos
title: {en: "Partial connectivity: Multi-Paxos", zh: "部分连通：Multi-Paxos"}
subject: incidents
order: 4
about:
  en: "Under the same faults, Multi-Paxos elects the outdated node, which recovers the log from the others."
  zh: "在同样的故障下，Multi-Paxos 选出日志落后的节点，由它从其他节点恢复日志。"
source:
  en: 'Ng, Haridi and Carbone, "Omni-Paxos: Breaking the Barriers of Partial Connectivity", EuroSys 2023'
  zh: 'Ng、Haridi、Carbone，《Omni-Paxos: Breaking the Barriers of Partial Connectivity》，EuroSys 2023'
cluster:
  protocol: multipaxos
  replicas: 5
  # Only the script writes, and its client keeps waiting during the outage.
  workload: {per_1000_s: 0, session: {retry_us: 2000000, busy_us: 500000, timeout_us: 60000000}}
steps:
  # Only s3 reaches a majority, so it wins the first election.
  - do:
      - {type: cut-link, src: s1, dst: s2, both: true}
      - {type: cut-link, src: s1, dst: s4, both: true}
      - {type: cut-link, src: s1, dst: s5, both: true}
      - {type: cut-link, src: s2, dst: s4, both: true}
      - {type: cut-link, src: s2, dst: s5, both: true}
      - {type: cut-link, src: s4, dst: s5, both: true}
    until: {leader: s3}
  - do: [{type: heal-network}, {type: put-key, client: w1, key: "x", value: "1"}]
    until: {leader: s3, same_ballot: true, served: 1}
  - until: {stalled_at_least: 2}
  - say:
      en: "The same scenario with five Multi-Paxos nodes. Again, s3 has been elected."
      zh: "同样的场景，换成五个 Multi-Paxos 节点。同样由 s3 担任领导者。"
    claim: {voters: 5, leader: s3}
  - say:
      en: "s3 is the leader. Its link to s1 fails, so s1's log falls behind."
      zh: "s3 是领导者。它与 s1 之间的链路中断，s1 的日志开始落后。"
    do: [{type: cut-link, src: s1, dst: s3, both: true}, {type: put-key, client: w1, key: "y", value: "2"}]
    until: {served: 1}
  - do: {type: put-key, client: w1, key: "z", value: "3"}
    until: {served: 1, stalled_at_least: 2}
    claim: {leader: s3, log_shorter_than: [s2, s4, s5], of: s1}
  - say:
      en: "Now s3 is cut off, and s2, s4 and s5 can reach only s1. The only node that reaches a majority has the oldest log."
      zh: "现在 s3 被完全隔离，s2、s4、s5 只能联系到 s1。唯一能联系到多数派的节点，日志却最旧。"
    do:
      - {type: cut-link, src: s2, dst: s3, both: true}
      - {type: cut-link, src: s2, dst: s4, both: true}
      - {type: cut-link, src: s2, dst: s5, both: true}
      - {type: cut-link, src: s3, dst: s4, both: true}
      - {type: cut-link, src: s3, dst: s5, both: true}
      - {type: cut-link, src: s4, dst: s5, both: true}
      - {type: put-key, client: w1, key: "x", value: "4"}
    until: {stalled_at_least: 1}
    claim: {log_shorter_than: [s2, s3, s4, s5], of: s1}
  - say:
      en: "Paxos does not require a candidate to have an up-to-date log. s1 wins the election and learns the missing entries from the others."
      zh: "Paxos 不要求候选者的日志是最新的。s1 赢得选举，并从其他节点获取缺少的条目。"
    until: {leader: s1, decides: s1}
    within_s: 15
  - say:
      en: "s1 commits new writes while the links are still broken. Raft had no leader at this point."
      zh: "链路仍未恢复，s1 已在提交新的写入。同样情况下，Raft 没有领导者。"
    until: {key: x, value: "4", stalled_at_least: 2}
    claim: {leader: s1, whole_network: false}
  - say:
      en: "This is Synod's Multi-Paxos, with pre-vote, not Omni-Paxos. The paper also shows other partial failures in which Multi-Paxos stalls."
      zh: "这里运行的是 Synod 带预投票的 Multi-Paxos，而非 Omni-Paxos。论文还给出了会使 Multi-Paxos 停滞的其他部分连通故障。"
    claim: {broken: 0}
