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
  textbook: true
  # One entry per message, so that an old entry can be replicated without the no-op that follows it.
  consensus: {entries_max: 1}
  initial:
    s1: {log: [1 y=0, 2 x=1], commit: 1, leader: true}
    s2: {log: [1, 2], commit: 1}
    s3: {log: [1], commit: 1}
    s4: {log: [1], commit: 1}
    s5: {log: [1], commit: 1}
steps:
  - say:
      en: "The same steps with correct Raft. A leader counts replicas only for entries of its own term. The script delivers each message."
      zh: "用正确的 Raft 重复同样的步骤：领导者只对自己任期的条目统计副本数。每条消息都由脚本投递。"
    claim: {voters: 5}
  - say:
      en: "(a) s1 leads term 2. It has appended x = 1 at index 2, but the entry has reached only s2."
      zh: "(a) s1 是任期 2 的领导者。它在索引 2 追加了 x = 1，但该条目只复制到了 s2。"
    claim: {leader: s1, stored_on: [s1, s2], value: x}
  - say:
      en: "(b) s1 crashes, and s3 and s4 elect s5. It appends its own entry at index 2: in Synod, the no-op that starts every term."
      zh: "(b) s1 宕机，s3 和 s4 选出 s5。s5 在索引 2 追加自己的条目；在 Synod 中，这是每个任期开始时的空操作。"
    do: [{type: kill-node, node: s1}, {type: time-out-node, node: s5}]
    until: {stalled_at_least: 1}
  - {do: {type: release-message, message: {kind: request-vote, dst: [s3, s4]}}, until: {stalled_at_least: 1}}
  - {do: {type: release-message, message: vote}, until: {holds_itself_leader: s5}}
  - say:
      en: "(c) s5 crashes before it replicates that entry. s1 restarts, wins term 4, and copies x = 1 from its earlier term to s3."
      zh: "(c) s5 还没复制该条目就宕机了。s1 重启后赢得任期 4，把早先任期的 x = 1 复制到 s3。"
    # Its first timeout only reaches term 3, in which a majority has voted already.
    do:
      - {type: kill-node, node: s5}
      - {type: restart-node, node: s1}
      - {type: time-out-node, node: s1}
      - {type: drop-message, message: {}}
      - {type: time-out-node, node: s1}
    until: {stalled_at_least: 1}
  - {do: {type: release-message, message: {kind: request-vote, dst: [s2, s3]}}, until: {stalled_at_least: 1}}
  - {do: {type: release-message, message: vote}, until: {stalled_at_least: 1}}
  - {do: {type: release-message, message: {kind: append, dst: [s2, s3]}}, until: {stalled_at_least: 1}}
  - {do: {type: release-message, message: appended}, until: {stalled_at_least: 1}}
  - {do: {type: release-message, message: {kind: append, dst: s3}}, until: {stalled_at_least: 1}}
  - say:
      en: "Three of five nodes store x = 1, but s1 does not commit it. It must first replicate an entry of its current term to a majority."
      zh: "五个节点中有三个存有 x = 1，但 s1 不提交它。s1 必须先把当前任期的条目复制到多数派。"
    do: [{type: deliver-message, message: appended}, {type: drop-message, message: {}}]
    until: {stalled_at_least: 1}
    claim: {holds_itself_leader: s1, stored_on: [s1, s2, s3], value: x, unless: {applied_at_least: 2, of: s1}}
  - say:
      en: "(d) s1 crashes and s5 restarts. Its last entry has a later term than x = 1, so s3 and s4 elect it in term 5."
      zh: "(d) s1 宕机，s5 重启。它最后一个条目的任期比 x = 1 的更新，所以 s3 和 s4 在任期 5 选它为领导者。"
    do:
      - {type: kill-node, node: s1}
      - {type: restart-node, node: s5}
      - {type: time-out-node, node: s5}
      - {type: drop-message, message: {}}
      - {type: time-out-node, node: s5}
    until: {stalled_at_least: 1}
  - {do: {type: release-message, message: {kind: request-vote, dst: [s3, s4]}}, until: {stalled_at_least: 1}}
  - {do: {type: release-message, message: vote}, until: {holds_itself_leader: s5}}
  - say:
      en: "s1 restarts, and all messages are delivered from now on. s5 overwrites index 2 in every log."
      zh: "s1 重启，此后所有消息都会送达。s5 覆盖了每份日志的索引 2。"
    do: [{type: restart-node, node: s1}, {type: set-delivery, manual: false}]
    until: {leader: s5, stored_on: [], value: x, same_ballot: true}
  - until: {stalled_at_least: 2}
  - say:
      en: "x = 1 is gone again, but it was never committed or applied. No invariant is violated."
      zh: "x = 1 同样消失了，但它从未被提交或应用，没有违反任何不变式。"
    claim: {key: x, value: "", broken: 0}
