id: half-accepted-write
title: {en: A half-accepted write, zh: 只被少数接受的写入}
subject: consensus
order: 7
about:
  en: "What happens to a write if the leader crashes when only one follower has it?"
  zh: "如果领导者宕机时只有一个跟随者收到了写入，这次写入会怎样？"
source:
  en: 'Lamport, "Paxos Made Simple" (2001), section 3'
  zh: 'Lamport，《Paxos Made Simple》（2001），第 3 节'
cluster:
  protocol: multipaxos
  replicas: 5
  textbook: true
  manual_delivery: false
  initial:
    s1: {promised: 1.s1, leader: true}
    s2: {promised: 1.s1}
    s3: {promised: 1.s1}
    s4: {promised: 1.s1}
    s5: {promised: 1.s1}
steps:
  - {until: {leader: s1, same_ballot: true}, rest_s: 1.7}
  - do: {type: set-delivery, manual: true}
    rest_s: 0.1
    claim: {all_up: true, leader: s1}
    parts: [replicas]
    notes:
      en: "We crash a leader in the middle of a write, twice, and decide which messages arrive. The client crashes too, so that no retry hides what the replicas do."
      zh: "我们两次让领导者在写入中途宕机，每条消息是否送达都由我们决定。客户端也一并宕机，以免重试掩盖副本的行为。"
  - title: {en: "One follower has the write", zh: "一个跟随者收到了写入"}
    say:
      en: "The leader, s1, and its client crash when x=1 has reached only one follower, s2."
      zh: "x=1 只到达了一个跟随者 s2，领导者 s1 和客户端就宕机了。"
    do: {type: put-key, client: w1, key: x, value: "1", via: s1}
    rest_s: 0.5
    look: {machine: s2, slot: 2}
    notes:
      en: "The leader's own vote makes two of five, so the value is not chosen. The survivors cannot know that: for all they know, a third vote exists."
      zh: "算上领导者自己的一票，也只有五票中的两票，所以这个值没有被选定。但幸存的副本无从得知：在它们看来，也许还有第三票。"
  - {do: {type: release-message, message: client-request}, rest_s: 1}
  - {do: {type: release-message, message: {kind: accept, dst: s2}}, rest_s: 1}
  - do: [{type: kill-node, each: [s1, w1], node: $each}, {type: drop-message, message: {}}]
    rest_s: 0.5
    claim: {down: [s1, w1], stored_on: [s1, s2], value: x}
  - title: {en: "The next leader hears of it", zh: "下一任领导者得知了它"}
    say:
      en: "s3 is elected by s2 and s4, and the promise of s2 reports x=1, so s3 must propose it again."
      zh: "s3 在 s2 和 s4 的支持下当选，s2 的承诺报告了 x=1，所以 s3 必须重新提议它。"
    do: {type: time-out-node, node: s3}
    rest_s: 0.5
    look: {machine: [s2, s3], slot: 2}
    notes:
      en: "One report is enough. The value might have been chosen, so the new leader has to adopt it."
      zh: "有一个报告就够了。这个值有可能已被选定，所以新领导者必须沿用它。"
  - {do: {type: release-message, message: {kind: prepare, dst: [s2, s4]}}, rest_s: 1}
  - do: {type: release-message, message: promise}
    rest_s: 1
    claim: {holds_itself_leader: s3, stored_on: [s1, s2, s3], value: x, voted_in: 2.s3, of: s3}
  - title: {en: "The write survives", zh: "写入保住了"}
    say:
      en: "x=1 is chosen and applied, although its client never got a reply."
      zh: "x=1 被选定并应用，尽管它的客户端从未收到答复。"
    do: [{type: restart-node, each: [s1, w1], node: $each}, {type: set-delivery, manual: false}]
    until: {leader: s3, same_ballot: true, key: x, value: "1"}
    rest_s: 2
    claim: {key: x, value: "1", unless: {served: 1}}
    look: {slot: 2}
    notes:
      en: "We restart both machines and let every message through. The new leader has finished the work of the old one."
      zh: "我们重启这两台机器，并放行所有消息。新领导者完成了旧领导者没做完的工作。"
  - title: {en: "The same crash again", zh: "同样的宕机再来一次"}
    say:
      en: "Now s3 and the client crash when y=2 has reached only s2."
      zh: "这一次，y=2 只到达了 s2，s3 和客户端就宕机了。"
    do: [{type: set-delivery, manual: true}, {type: put-key, client: w1, key: y, value: "2", via: s3}]
    rest_s: 0.5
    look: {machine: s2, slot: 4}
    notes:
      en: "Again the leader and one follower have the write. Only the next election will differ."
      zh: "同样只有领导者和一个跟随者存有这次写入。不同的只是接下来的选举。"
  - {do: {type: release-message, message: client-request}, rest_s: 1}
  - {do: {type: release-message, message: {kind: accept, dst: s2}}, rest_s: 1}
  - do: [{type: kill-node, each: [s3, w1], node: $each}, {type: drop-message, message: {}}]
    rest_s: 0.5
    claim: {down: [s3, w1], stored_on: [s2, s3], value: y}
  - title: {en: "The next leader does not hear of it", zh: "下一任领导者并不知情"}
    say:
      en: "s5 is elected by s1 and s4, which have never seen y=2, so it puts its own entry in slot 4."
      zh: "s5 在 s1 和 s4 的支持下当选，它们都没见过 y=2，所以 s5 在槽位 4 放入了自己的条目。"
    do: {type: time-out-node, node: s5}
    rest_s: 0.5
    look: {machine: s5, slot: 4}
    notes:
      en: "A leader does not wait for more than a majority of promises. None reports a value in this slot, which proves that none was chosen there."
      zh: "领导者得到多数派的承诺就不再等待。没有一个承诺报告这个槽位有值，这就证明那里还没有值被选定。"
  - {do: {type: release-message, message: {kind: prepare, dst: [s1, s4]}}, rest_s: 1}
  - do: {type: release-message, message: promise}
    rest_s: 1
    claim: {holds_itself_leader: s5, stored_on: [s2, s3], value: y, log: [1, 2, 2, 3], of: s5}
  - title: {en: "The write is gone", zh: "写入消失了"}
    say:
      en: "The entry of s5 is chosen for slot 4, so y=2 never takes effect."
      zh: "槽位 4 选定了 s5 的条目，所以 y=2 永远不会生效。"
    do: [{type: restart-node, each: [s3, w1], node: $each}, {type: set-delivery, manual: false}]
    until: {leader: s5, same_ballot: true, applied_at_least: 4, of: s3}
    rest_s: 2
    claim: {stored_on: [], value: y}
    look: {slot: 4}
    notes:
      en: "No guarantee is broken, because nobody was told that this write had succeeded."
      zh: "这没有违反任何保证，因为没有人被告知这次写入已经成功。"
  - title: {en: "What to remember", zh: "要点回顾"}
    say:
      en: "A write that only a minority has may survive or vanish, depending on who answers the next leader."
      zh: "只有少数副本存有的写入可能保住，也可能消失，取决于哪些副本答复了下一任领导者。"
    claim: {key: x, value: "1", broken: 0}
    parts: [log]
    notes:
      en: "Both endings are correct. A client that is still running sends its request again, and its session makes sure that the write takes effect only once."
      zh: "两种结局都是正确的。仍在运行的客户端会重发请求，它的会话保证写入只生效一次。"
