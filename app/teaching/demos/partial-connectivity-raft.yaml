id: partial-connectivity-raft
title: {en: "Partial connectivity: Raft", zh: "部分连通：Raft"}
subject: incidents
order: 3
about:
  en: "The only node that reaches a majority has an outdated log, so Raft cannot elect a leader."
  zh: "唯一能联系到多数派的节点日志落后，Raft 因此选不出领导者。"
source:
  en: 'Ng, Haridi and Carbone, "Omni-Paxos: Breaking the Barriers of Partial Connectivity", EuroSys 2023'
  zh: 'Ng、Haridi、Carbone，《Omni-Paxos: Breaking the Barriers of Partial Connectivity》，EuroSys 2023'
then: partial-connectivity-paxos
cluster:
  protocol: raft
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
      en: "This is the constrained-election scenario from the Omni-Paxos paper, first with five Raft nodes. s3 has been elected."
      zh: "这是 Omni-Paxos 论文中的“受限选举”场景，先用五个 Raft 节点演示。s3 已当选为领导者。"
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
      en: "Raft nodes vote only for a log that is at least as up to date as their own, so s1 is refused. The others reach too few voters."
      zh: "Raft 节点只投票给日志不比自己旧的候选者，所以 s1 被拒绝；其他节点又联系不到足够的投票者。"
    until: {stalled_at_least: 10}
    within_s: 11
    claim: {nobody_leads: true, happened: prevote-started, unless: {happened: leader-elected}}
  # Stop while a refusal is on its way to s1.
  - until: {flying: prevote-reply, proposer: s2}
    claim: {nobody_leads: true}
  - say:
      en: "The network is repaired, which ends more than ten seconds without a leader. Synod's Raft has pre-vote, but that did not help."
      zh: "网络修复后，十多秒没有领导者的局面才结束。Synod 的 Raft 带有预投票，但在这里无济于事。"
    do: {type: heal-network}
    until: {leader: true, key: x, value: "4", stalled_at_least: 1}
    within_s: 30
  - until: {stalled_at_least: 2}
  - say:
      en: "Raft stayed safe, but was unavailable until the links returned. The next part gives Multi-Paxos the same faults."
      zh: "Raft 保持了安全性，但在链路恢复之前一直不可用。下一部分让 Multi-Paxos 经历同样的故障。"
    claim: {broken: 0}
