id: paxos-without-prepare
title: {en: Paxos without Prepare, zh: 没有准备阶段的 Paxos}
subject: consensus
order: 6
about:
  en: "These replicas skip the first phase, but a majority must still accept every value, so what can go wrong?"
  zh: "这些副本跳过了第一阶段，但每个值仍须由多数派接受，那还会出什么问题？"
source:
  en: 'Lamport, "Paxos Made Simple" (2001), section 2.2'
  zh: 'Lamport，《Paxos Made Simple》（2001），第 2.2 节'
cluster:
  protocol: multipaxos
  replicas: 3
  textbook: true
  manual_delivery: false
  # Among three replicas, one promise short of a quorum is the candidate's own, so it sends no Prepare to the others.
  switches: [prepare-quorum-too-small]
  initial:
    s1: {promised: 1.s1, leader: true}
    s2: {promised: 1.s1}
    s3: {promised: 1.s1}
steps:
  - {until: {leader: s1, same_ballot: true}, rest_s: 1.7}
  - do: {type: set-delivery, manual: true}
    rest_s: 0.1
    claim: {all_up: true, leader: s1}
    parts: [replicas]
    notes:
      en: "These three replicas have a planted bug: a candidate needs only its own promise, so it never sends Prepare to the others. The second phase is unchanged. We decide which messages arrive."
      zh: "这三个副本植入了一个缺陷：候选者只需要自己的承诺，所以从不向其他副本发送准备请求。第二阶段保持不变。每条消息是否送达都由我们决定。"
  - title: {en: "A value is chosen", zh: "一个值被选定"}
    say:
      en: "s1 and s2 accept x=1 in slot 2, so it is chosen, and w1 is told that its write succeeded."
      zh: "s1 和 s2 在槽位 2 接受了 x=1，它就此被选定，w1 也得知写入成功。"
    do: {type: put-key, client: w1, key: x, value: "1", via: s1}
    rest_s: 1
    look: {machine: [s1, s2], slot: 2}
    notes:
      en: "Two of three are a majority. The request to s3 is lost, which Paxos must tolerate. From now on, slot 2 must never get another value."
      zh: "三个中的两个就是多数派。发给 s3 的请求丢失了，这是 Paxos 必须容忍的情况。从此以后，槽位 2 绝不能再有别的值。"
  - {do: {type: release-message, message: client-request}, rest_s: 1}
  - {do: {type: release-message, message: {kind: accept, dst: s2}}, rest_s: 1}
  - {do: {type: release-message, message: accepted}, rest_s: 1}
  - {do: {type: release-message, message: client-reply}, until: {served: 1}}
  - do: {type: drop-message, message: {}}
    rest_s: 0.5
    claim: {key: x, value: "1", stored_on: [s1, s2], broken: 0}
  - title: {en: "A leader that asks nobody", zh: "不问任何人的领导者"}
    say:
      en: "s1 crashes, and s3 takes over without Prepare, so it never hears of x=1 and uses slot 2 again."
      zh: "s1 宕机，s3 未经准备阶段就接任，因此不知道 x=1，又一次使用了槽位 2。"
    do: [{type: kill-node, node: s1}, {type: time-out-node, node: s3}]
    rest_s: 1
    claim:
      holds_itself_leader: s3
      in_flight: {kind: accept, src: s3, dst: s2}
      voted_in: 2.s3
      of: s3
      unless: {in_flight: {kind: prepare, src: s3}}
    look: {machine: s3, slot: 2}
    notes:
      en: "With Prepare, s3 would need a promise from s2, and that promise would report x=1. Instead it sees an empty slot, and proposes the entry with which every leader in Synod starts."
      zh: "如果有准备阶段，s3 就需要 s2 的承诺，而这个承诺会报告 x=1。现在它只看到一个空槽位，于是提议了 Synod 中每位领导者上任时都会写入的那个条目。"
  - title: {en: "A second value is chosen", zh: "第二个值被选定"}
    say:
      en: "s2 accepts the higher ballot and replaces x=1, so a majority has chosen a second value for slot 2."
      zh: "s2 接受了更高的提案编号并替换掉 x=1，于是多数派为槽位 2 选定了第二个值。"
    do: {type: release-message, message: {kind: accept, dst: s2}}
    rest_s: 1
    look: {machine: [s2, s3], slot: 2}
    notes:
      en: "An acceptor compares only ballots. It cannot keep its first value forever: it does not know whether that was chosen, and split votes would block the slot for good."
      zh: "接受者只比较提案编号。它不能永远守着第一个值：它不知道那个值是否已被选定，而且一旦选票分散，这个槽位就会永远卡住。"
  - do: {type: release-message, message: accepted}
    rest_s: 1
    claim: {violated: agreement, stored_on: [s1], value: x}
  - title: {en: "A confirmed write is lost", zh: "已确认的写入丢失"}
    say:
      en: "s1 returns and copies the second value too, so the confirmed write x=1 is gone from every log."
      zh: "s1 重启后也复制了第二个值，已确认的写入 x=1 从所有日志中消失了。"
    do: [{type: restart-node, node: s1}, {type: set-delivery, manual: false}]
    until: {leader: s3, same_ballot: true}
    rest_s: 2
    claim: {stored_on: [], value: x, applied_at_least: 2, of: s1}
    look: {machine: s1, slot: 2}
    notes:
      en: "Every replica is running, and every message arrives. Nothing repairs the damage, because the protocol assumes that a slot has only one chosen value."
      zh: "所有副本都在运行，所有消息都能送达，损失却无法挽回，因为协议假定每个槽位只有一个选定的值。"
  - title: {en: "What to remember", zh: "要点回顾"}
    say:
      en: "Prepare finds any value that may already be chosen, so that Accept cannot overwrite it."
      zh: "准备阶段找出可能已被选定的值，接受阶段才不会覆盖它。"
    claim: {violated: agreement}
    look: {slot: 2}
    parts: [log]
    notes:
      en: "The promises also stop older leaders from getting anything else chosen. A leader prepares once for all slots, so the first phase costs nothing while it stays in office."
      zh: "承诺还能阻止旧领导者再选定别的值。领导者只需为所有槽位准备一次，所以在它任职期间，第一阶段没有额外开销。"
