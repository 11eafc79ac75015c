id: raft-figure-8-rule
title: {en: "Raft's figure 8: the rule", zh: "Raft 图 8：规则"}
subject: incidents
order: 6
about:
  en: "Correct Raft counts replicas only for entries of the current term, so the overwritten entry was never committed."
  zh: "正确的 Raft 只对当前任期的条目统计副本数，所以被覆盖的条目从未提交。"
source:
  en: 'Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm" (extended version, 2014), figure 8'
  zh: 'Ongaro、Ousterhout，《In Search of an Understandable Consensus Algorithm》（扩展版，2014），图 8'
cluster:
  protocol: raft
  replicas: 5
  # One entry per message, so that an old entry can be replicated without the no-op that follows it.
  # Cut links prevent split votes, so the election timeouts can be short.
  consensus: {entries_max: 1, election_us_max: 3500000}
  workload: {per_1000_s: 0, session: {retry_us: 2000000, busy_us: 500000, timeout_us: 60000000}}
steps:
  # Only s1 reaches a majority, so it wins the first election.
  - do:
      - {type: cut-link, src: s2, dst: s3, both: true}
      - {type: cut-link, src: s2, dst: s4, both: true}
      - {type: cut-link, src: s2, dst: s5, both: true}
      - {type: cut-link, src: s3, dst: s4, both: true}
      - {type: cut-link, src: s3, dst: s5, both: true}
      - {type: cut-link, src: s4, dst: s5, both: true}
    until: {leader: s1}
  # Open the client's session first, so that the next write is a single entry.
  - do: {type: put-key, client: w1, key: "y", value: "0"}
    until: {served: 1, applied_at_least: 3, of: s5}
  - say:
      en: "The same steps with correct Raft. A leader counts replicas only for entries of its own term. Cut links again decide who wins each election."
      zh: "用正确的 Raft 重复同样的步骤：领导者只对自己任期的条目统计副本数。选举结果仍通过切断链路来控制。"
  - say:
      en: "(a) s1 is the leader. It appends x = 1 at index 4 (index 2 in the paper), but the entry reaches only s2."
      zh: "(a) s1 是领导者。它在索引 4（论文中为索引 2）追加 x = 1，但该条目只复制到了 s2。"
    do:
      - {type: put-key, client: w1, key: x, value: "1"}
      - {type: cut-link, src: s1, dst: s3, both: true}
      - {type: cut-link, src: s1, dst: s4, both: true}
      - {type: cut-link, src: s1, dst: s5, both: true}
    until: {stored_on: [s1, s2], value: x}
    claim: {log_shorter_than: s2, of: s3, unless: {applied_at_least: 4, of: s1}}
  - say:
      en: "(b) s1 crashes, and s3 and s4 elect s5. It appends its own entry at index 4: in Synod, the no-op that starts every term."
      zh: "(b) s1 宕机，s3 和 s4 选出 s5。s5 在索引 4 追加自己的条目；在 Synod 中，这是每个任期开始时的空操作。"
    do:
      - {type: kill-node, node: s1}
      # Keep the client from retrying the write.
      - {type: isolate-node, node: w1}
      - {type: heal-link, src: s3, dst: s5, both: true}
      - {type: heal-link, src: s4, dst: s5, both: true}
    until: {happened: campaign-started}
    within_s: 30
  - until: {promised_at_least: 3, proposer: s5}
  # The votes still arrive, but s5's entry is not delivered.
  - do: {type: cut-link, src: s5, dst: $each, each: [s3, s4]}
    until: {holds_itself_leader: s5, log_shorter_than: s5, of: s3}
  - say:
      en: "(c) s5 crashes before it replicates that entry. s1 restarts, is elected again, and copies x = 1 from its earlier term to s3."
      zh: "(c) s5 还没复制该条目就宕机了。s1 重启后再次当选，把早先任期的 x = 1 复制到 s3。"
    do:
      - {type: kill-node, node: s5}
      - {type: restart-node, node: s1}
      - {type: heal-link, src: s1, dst: s3, both: true}
    until: {holds_itself_leader: s1, stored_on: [s1, s2, s3], value: x}
    within_s: 30
  # s3's acknowledgement still arrives, but the no-op of s1's new term is not delivered.
  - do: {type: cut-link, src: s1, dst: s3}
  - say:
      en: "Three of five nodes store x = 1, but s1 does not commit it. It must first replicate an entry of its current term to a majority."
      zh: "五个节点中有三个存有 x = 1，但 s1 不提交它。s1 必须先把当前任期的条目复制到多数派。"
    until: {stalled_at_least: 1}
    claim: {holds_itself_leader: s1, stored_on: [s1, s2, s3], value: x, unless: {applied_at_least: 4, of: s1}}
  - say:
      en: "(d) s1 crashes and s5 restarts. Its last entry has a later term than x = 1, so s3 and s4 elect it, and it overwrites index 4."
      zh: "(d) s1 宕机，s5 重启。它最后一个条目的任期比 x = 1 的更新，所以 s3 和 s4 选它为领导者，它随即覆盖索引 4。"
    do:
      - {type: kill-node, node: s1}
      - {type: restart-node, node: s5}
      - {type: heal-link, src: s5, dst: $each, each: [s3, s4]}
    until: {leader: s5, stored_on: [s1, s2], value: x}
    within_s: 30
  - say:
      en: "Only the crashed s1 and the disconnected s2 still store x = 1. Now they rejoin, and s5 overwrites their entries too."
      zh: "只有宕机的 s1 和失联的 s2 还存有 x = 1。现在它们重新加入，s5 也覆盖了它们的条目。"
    do: [{type: restart-node, node: s1}, {type: heal-link, src: s5, dst: $each, each: [s1, s2], both: true}]
    until: {stored_on: [], value: x, same_ballot: true}
  - until: {stalled_at_least: 2}
  - say:
      en: "s1 has restarted and follows s5. x = 1 is gone again, but it was never committed or applied. No invariant is violated."
      zh: "s1 已重启并跟随 s5。x = 1 同样消失了，但它从未被提交或应用，没有违反任何不变式。"
    claim: {key: x, value: "", broken: 0}
