format: 1
id: raft-elections
track: raft
title: {en: "Raft: leader election", zh: "Raft：领导者选举"}
about:
  en: "Terms, votes and random timeouts give Raft at most one leader per term."
  zh: "借助任期、投票和随机超时，Raft 保证每个任期最多只有一个领导者。"
after: [a-leader-dies]
cluster:
  protocol: raft
  replicas: 5
  # Without pre-vote, elections work as in section 5.2 of the Raft paper.
  settings: {consensus.pre_vote: false}
  workload: {per_1000_s: 0}
seed: 12
speed: 0.4
steps:
  - title: {en: "Meet Raft", zh: "认识 Raft"}
    say:
      en: "**Raft** solves the same problem as Multi-Paxos, and was designed to be easier to understand. Every replica starts as a follower, with a random election timeout."
      zh: "**Raft** 与 Multi-Paxos 解决的是同一个问题，它的设计目标是更容易理解。每个副本启动时都是跟随者，各有一个随机的选举超时。"
    claim: {nobody_leads: true, role: follower, of: s1}
    look: {panel: log}
  - title: {en: "Terms", zh: "任期"}
    say:
      en: "Raft divides time into numbered **terms**, which play the part of ballots. Each term begins with an election and has at most one leader. No election has happened yet, so the term is 0. From term 1 on, each node shows its term."
      zh: "Raft 把时间划分为带编号的**任期**（term），作用相当于提案编号。每个任期从一次选举开始，最多只有一个领导者。现在还没有进行过选举，所以任期是 0。从任期 1 开始，每个节点都会显示自己的任期。"
    claim: {term: 0, of: s1}
    look: {panel: log}
  - title: {en: "A candidate", zh: "候选人"}
    watch: {en: "Watch the timers. Whose runs out first?", zh: "观察各个计时器，谁的最先到期？"}
    until: {flying: request-vote}
    rest_s: 0.08
    let: {first: $candidate}
    say:
      en: "{first} timed out and became a **candidate**. It moved to term 1, voted for itself, and sent a **RequestVote** message to every other replica. The dots next to it count its votes, and the line marks a quorum."
      zh: "{first} 超时后成为**候选人**。它进入任期 1，先投自己一票，再向其他所有副本发送 **RequestVote**（请求投票）消息。它旁边的圆点表示得票数，竖线标出了多数派。"
    claim: {term: 1, of: $first, flying: request-vote, promised_at_least: 1, proposer: $first}
    look: {panel: log, machine: $first, messages: [request-vote]}
  - title: {en: "One vote per term", zh: "每个任期只投一票"}
    watch: {en: "Count the votes for {first}.", zh: "数一数 {first} 得到了几票。"}
    until: {happened: leader-elected}
    let: {old: $first, old_term: $term($old)}
    say:
      en: "Each replica votes for at most one candidate per term. {old} won a quorum, so it is the leader of term {old_term}. No rival can win that term, because two quorums would share a voter."
      zh: "每个副本在一个任期内最多投一票。{old} 赢得了多数派的选票，成为任期 {old_term} 的领导者。其他候选人不可能在同一任期获胜，因为两个多数派必有共同的投票者。"
    claim: {promised_at_least: 3, proposer: $old, holds_itself_leader: $old}
    look: {panel: log, machine: $old, messages: [request-vote, vote]}
    ask:
      en: "Suppose that a voter restarts and has forgotten its vote. Is that safe?"
      zh: "假设一个投票者重启后忘了自己投过票，这样安全吗？"
    answers:
      - say: {en: "Yes, that election is over.", zh: "安全，那次选举已经结束了。"}
        feedback:
          en: "A rival's request for the same term may still be on its way."
          zh: "同一任期内另一个候选人的请求可能还在途中。"
      - say: {en: "No, the term could get two leaders.", zh: "不安全，这个任期可能出现两个领导者。"}
        correct: true
        feedback:
          en: "It could vote again in that term and complete a second quorum. So a replica saves its term and vote to disk before it replies."
          zh: "它可能在同一任期再投一票，凑出第二个多数派。所以副本要先把任期和投票写入磁盘，然后才回复。"
  - title: {en: "Heartbeats prevent elections", zh: "心跳阻止新的选举"}
    watch: {en: "Watch the followers' timers as the heartbeats arrive.", zh: "心跳到达时，注意跟随者的计时器。"}
    until: {leader: true, flying: heartbeat}
    rest_s: 2.08
    let: {rest: $followers}
    say:
      en: "As in Multi-Paxos, the leader's heartbeats keep resetting the followers' timers. The term lasts for as long as they keep arriving. The no-op in the log is an empty entry that opens the term."
      zh: "与 Multi-Paxos 一样，领导者的心跳不断重置跟随者的计时器。只要心跳不中断，这个任期就会一直持续。日志中的“空操作”是开启这个任期的空条目。"
    claim: {leader: $old, term: $old_term, of: $old, same_ballot: true}
    look: {panel: log, machine: $old, messages: [heartbeat]}
  - title: {en: "The leader crashes", zh: "领导者宕机"}
    watch: {en: "{old} crashes, and the timers start to run down.", zh: "{old} 宕机了，计时器开始不断倒数。"}
    do: {type: kill-node, node: $old}
    rest_s: 1
    say:
      en: "The timers are set to different times, so one follower usually gets a head start. Let us see what would happen without that head start."
      zh: "各个计时器的到期时间不同，所以通常会有一个跟随者抢先一步。我们来看看，如果谁都没有抢先，会发生什么。"
    claim: {down: $old, nobody_leads: true}
    look: {panel: log, machine: $old}
  - title: {en: "Forcing a tie", zh: "制造平局"}
    watch:
      en: "We pause all four followers until every timer has expired."
      zh: "我们暂停全部四个跟随者，直到它们的计时器都已到期。"
    do: {type: pause-node, each: $rest, node: $each}
    rest_s: 8
    say:
      en: "We paused all four followers until their timers were overdue. When they resume, they will all become candidates at the same instant, in the same term."
      zh: "我们暂停了四个跟随者，直到计时器全部到期。这些跟随者一恢复运行，就会在同一时刻、同一任期成为候选人。"
    claim: {paused: $rest}
    look: {panel: log, machine: $rest}
    ask: {en: "Who will win that election?", zh: "谁会赢得这次选举？"}
    answers:
      - say: {en: "The candidate whose requests arrive first.", zh: "请求最先送达的候选人。"}
        when: {nobody_leads: false}
        feedback:
          en: "Even the fastest request is too late. Every replica has already used this term's vote on itself."
          zh: "再快的请求也来不及了：每个副本都已把这个任期的一票投给了自己。"
      - say: {en: "Nobody.", zh: "谁也赢不了。"}
        when: {nobody_leads: true}
        feedback: {en: "Each candidate has one vote and needs three.", zh: "每个候选人只有一票，而当选需要三票。"}
  - title: {en: "A split vote", zh: "选票瓜分"}
    watch:
      en: "The four resume together. Watch their requests and the replies."
      zh: "四个副本同时恢复。观察它们的请求和收到的回复。"
    do: {type: resume-node, each: $rest, node: $each}
    until: {flying: vote}
    rest_s: 0.15
    let: {one: $candidate, split_term: $term($one)}
    say:
      en: "Each candidate voted for itself, so none can reach a quorum. This is a **split vote**. Term {split_term} will end without a leader."
      zh: "每个候选人都把票投给了自己，谁也得不到多数派的支持，这就是**选票瓜分**（split vote）。任期 {split_term} 不会产生领导者。"
    claim: {happened: campaign-started, nobody_leads: true, unless: {promised_at_least: 2, proposer: $one}}
    look: {panel: log, messages: [request-vote, vote]}
  - title: {en: "Random timeouts break the tie", zh: "随机超时打破平局"}
    watch:
      en: "Each candidate has drawn a new timeout. Watch the first one expire."
      zh: "每个候选人都重新随机选取了超时时间。注意最先到期的那个。"
    until: {leader: true}
    let: {new: $leader, new_term: $term($new)}
    say:
      en: "{new} timed out ahead of its rivals and started term {new_term}. A new term gives every replica a new vote, and {new} won. Random timeouts make split votes rare and short."
      zh: "{new} 比对手更早超时，开启了任期 {new_term}。进入新任期后，每个副本又有了一票，{new} 因此当选。随机超时让选票瓜分很少发生，即使发生也能很快解决。"
    claim: {promised_at_least: 3, proposer: $new, of: $new, unless: {term: $split_term}}
    look:
      panel: log
      machine: $new
      messages: [request-vote, vote]
      groups:
        - label: {en: "Voted for {new}", zh: "投票给 {new}"}
          machine: $promisers($new)
  - title: {en: "The higher term wins", zh: "以更高的任期为准"}
    watch:
      en: "{old} restarts, still in term {old_term}."
      zh: "{old} 重启了，它还停留在任期 {old_term}。"
    do: {type: restart-node, node: $old}
    until: {term: $new_term, of: $old, same_ballot: true}
    say:
      en: "Messages carry their sender's term. {old} saw term {new_term}, moved to it and now follows {new}. Any replica that sees a higher term becomes a follower, and requests from a lower term are rejected."
      zh: "消息都带有发送者的任期。{old} 看到任期 {new_term} 后，更新了自己的任期并跟随 {new}。任何副本看到更高的任期都会转为跟随者，而来自更低任期的请求一律被拒绝。"
    claim: {leader: $new, role: follower, of: $old}
    look: {panel: log, machine: $old}
  - title: {en: "A disruptive follower", zh: "干扰集群的跟随者"}
    say:
      en: "Many implementations hold a trial round, called **pre-vote**, before a replica raises its term. This cluster has it switched off."
      zh: "许多实现会在副本提高任期之前，先进行一轮试探性的**预投票**。这个集群关闭了预投票。"
    let: {alone: $follower}
    claim: {leader: $new, all_up: true}
    look: {panel: log, machine: $alone}
    exercise:
      en: "Cut off {alone} until it times out, and then bring it back."
      zh: "隔离 {alone} 直到它超时，再让它回到集群。"
    ask:
      en: "What happens to {new} when {alone} returns?"
      zh: "{alone} 回来时，{new} 会怎样？"
    answers:
      - say: {en: "Nothing, because it still has a quorum.", zh: "不受影响，因为它仍有多数派支持。"}
        when: {unless: {happened: leader-stepped-down}}
        feedback:
          en: "A higher term overrides a lower one, even if it comes from a single replica."
          zh: "更高的任期总是优先，即使它只来自一个副本。"
      - say: {en: "It steps down.", zh: "它会卸任。"}
        when: {happened: leader-stepped-down}
        feedback: {en: "It sees a higher term.", zh: "它看到了更高的任期。"}
    allows: reversible
    goals:
      - say: {en: "Isolate {alone}", zh: "隔离 {alone}"}
        when: {isolated: $alone}
        solution: {type: isolate-node, node: $alone}
      - say: {en: "Keep {alone} isolated until its term rises", zh: "让 {alone} 保持隔离，直到它的任期升高"}
        while: {isolated: $alone}
        when: {unless: {term: $new_term, of: $alone}}
      - say: {en: "Heal the network, and watch {new}", zh: "恢复网络，并观察 {new}"}
        while: {whole_network: true}
        when: {happened: [leader-stepped-down, leader-elected]}
        solution: {type: heal-network}
    actions:
      - {type: isolate-node, node: $alone}
      - {type: heal-network}
    hint:
      en: "{alone} must keep running, and hear no heartbeat until its timer runs out. If you healed too early, isolate it again."
      zh: "{alone} 必须保持运行，并且在计时器到期之前收不到心跳。如果恢复得太早，请再次隔离它。"
    explanation:
      en: "While it was cut off, {alone} kept raising its term. On its return, that term forced a needless election, which any replica may win. With pre-vote, {alone} would have kept its term and rejoined quietly."
      zh: "被隔离期间，{alone} 不断提高任期。它回来后，这个任期引发了一次本无必要的选举，任何副本都可能当选。如果开启预投票，{alone} 会保持原任期，平静地回到集群。"
  - title: {en: "Recap", zh: "小结"}
    watch: {en: "The winner opens its term.", zh: "当选者开启自己的任期。"}
    until: {leader: true, same_ballot: true}
    rest_s: 1.5
    say:
      en: "A follower that times out becomes a candidate in a new term. Each replica votes once per term, and a quorum of votes makes a leader. Random timeouts resolve split votes, and a higher term overrides a lower one."
      zh: "跟随者超时后，进入新的任期并成为候选人。每个副本在一个任期内只投一票，得到多数派选票的候选人成为领导者。随机超时化解选票瓜分，更高的任期总是取代更低的任期。"
    claim: {leader: true, broken: 0}
    look: {panel: log}
