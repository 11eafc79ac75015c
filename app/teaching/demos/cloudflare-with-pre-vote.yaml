id: cloudflare-with-pre-vote
title: {en: "Cloudflare 2020: with pre-vote", zh: "Cloudflare 2020：有预投票"}
subject: incidents
order: 2
about:
  en: "The same link fails, but pre-vote keeps the leader in place and writes continue."
  zh: "同一条链路中断，但预投票保住了领导者，写入不受影响。"
source:
  en: 'Lianza and Snook, "A Byzantine failure in the real world", Cloudflare blog, 27 November 2020'
  zh: 'Lianza、Snook，《A Byzantine failure in the real world》，Cloudflare 博客，2020 年 11 月 27 日'
cluster:
  protocol: raft
  replicas: 3
  seed: 69
  workload: {per_1000_s: 1000, sessions: 1, key_names: [x, y, z], value_max: 9, get_pct: 0, cas_pct: 0}
steps:
  # With this seed, s3 wins the first election.
  - until: {leader: s3, same_ballot: true, slots_decided: 3}
  - say:
      en: "The same three Raft nodes, now with pre-vote: before a node starts a new term, it asks whether a majority would vote for it. This part did not happen at Cloudflare."
      zh: "同样的三个 Raft 节点，这次启用预投票：节点开始新任期之前，先询问多数派是否会投票给它。这一部分并非 Cloudflare 的真实经过。"
    claim: {voters: 3, all_up: true}
  - say:
      en: "s3 is the leader, and the link between s1 and s3 fails again."
      zh: "s3 是领导者，s1 与 s3 之间的链路再次中断。"
    do: {type: cut-link, src: s1, dst: s3, both: true}
    until: {happened: prevote-started}
    claim: {leader: s3, unless: {happened: campaign-started}}
  - say:
      en: "s1 times out and asks for a pre-vote. s2 still hears from the leader and refuses, so no new term begins."
      zh: "s1 超时后请求预投票。s2 仍能收到领导者的消息，于是拒绝，新任期不会开始。"
    until: {flying: prevote-reply, proposer: s2}
    claim: {leader: s3, unless: {happened: campaign-started}}
  - say:
      en: "s1 keeps asking in vain, while s3 and s2 keep committing writes."
      zh: "s1 反复请求却无济于事，s3 和 s2 则持续提交写入。"
    until: {slots_decided: 10, happened: prevote-started}
    within_s: 30
    claim: {leader: s3, answered_at_least: 100, unless: {happened: campaign-started}}
  - say:
      en: "The link recovers, and s1 catches up."
      zh: "链路恢复，s1 追上了进度。"
    do: {type: heal-network}
    until: {same_ballot: true, replicas_level: true}
    claim: {unless: {happened: campaign-started}}
  - say:
      en: "With pre-vote, the same fault caused no election. s3 was the leader throughout."
      zh: "启用预投票后，同样的故障没有引发任何选举，s3 始终是领导者。"
    claim: {leader: s3, broken: 0}
