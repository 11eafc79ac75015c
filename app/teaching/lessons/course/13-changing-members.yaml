format: 1
id: changing-members
track: raft
title: {en: "Changing the members", zh: "成员变更"}
about:
  en: "Move a running cluster to new machines without ever allowing two quorums."
  zh: "把运行中的集群迁移到新机器上，并且任何时刻都不出现两个多数派。"
after: [earlier-terms]
cluster:
  protocol: raft
  replicas: 5
  voters: 3
  textbook: true
  manual_delivery: false
  # A new replica is added once it is within this many entries of the leader.
  consensus: {ahead_max: 1}
  initial:
    s1: {term: 1, log: ["1 x=1", "1 y=2"], commit: 2, leader: true}
    s2: {term: 1, log: ["1 x=1", "1 y=2"], commit: 2}
    s3: {term: 1, log: ["1 x=1", "1 y=2"], commit: 2}
speed: 0.6
steps:
  - title: {en: "Who counts towards a quorum?", zh: "多数派按谁来算？"}
    say:
      en: "s1, s2 and s3 are the cluster's **configuration**: the replicas whose votes count. s4 and s5 are new, empty machines. Replicas cannot all learn of a new configuration at the same instant."
      zh: "s1、s2 和 s3 构成集群的**配置**，也就是拥有投票权的副本。s4 和 s5 是新的空机器。各副本不可能在同一瞬间得知新的配置。"
    claim: {members: [s1, s2, s3], log: [], of: s4}
    look: {panel: log, machine: [s1, s2, s3]}
    ask: {en: "Is it safe to switch straight from three to five?", zh: "直接从三个副本切换到五个，安全吗？"}
    answers:
      - say: {en: "Yes, adding replicas only helps.", zh: "安全，增加副本只有好处。"}
        feedback: {en: "For a while, both configurations are in use.", zh: "有一段时间，新旧两个配置会同时被使用。"}
      - say: {en: "No, there could be two leaders in one term.", zh: "不安全，同一任期可能出现两个领导者。"}
        correct: true
        feedback: {en: "An old and a new quorum need not overlap.", zh: "新旧两个多数派未必相交。"}
  - title: {en: "Two quorums that do not overlap", zh: "两个不相交的多数派"}
    say:
      en: "Two of three and three of five can miss each other. The Raft paper prevents this with **joint consensus**, a phase that needs a quorum of both configurations. Synod instead changes one replica at a time, so that old and new quorums always overlap."
      zh: "三个中的两个与五个中的三个可能互不相交。Raft 论文用**联合共识**来避免这种情况：在过渡阶段，必须同时得到新旧两个配置的多数派。Synod 则每次只增减一个副本，这样新旧多数派总是相交。"
    claim: {voters: 3, machines: 6}
    look:
      panel: log
      groups:
        - label: {en: "Quorum of the old three", zh: "旧配置（三个）的多数派"}
          machine: [s1, s2]
        - label: {en: "Quorum of the new five", zh: "新配置（五个）的多数派"}
          machine: [s3, s4, s5]
  - title: {en: "Adding a replica", zh: "增加一个副本"}
    watch: {en: "We add s4. Watch its log.", zh: "我们加入 s4。注意它的日志。"}
    do: {type: add-replica, node: s4}
    until: {voters: 4, applied_at_least: 3, log: [1, 1, 1], of: s4}
    say:
      en: "s4 first copied the log, without a vote. Then s1 appended the **membership change** as an entry. In Synod it takes effect once it is committed, and in the paper as soon as a replica stores it. Next, we remove s1 itself."
      zh: "s4 先以无投票权的身份复制日志，随后 s1 把这次**成员变更**作为条目追加。在 Synod 中，变更在提交后生效；在论文中，副本一保存它就生效。接下来，我们要移除 s1 自己。"
    claim: {members: [s1, s2, s3, s4], leader: s1, happened: replica-invited}
    look: {panel: log, machine: s4}
    ask:
      en: "What if a leader stepped down as soon as it had stored its own removal?"
      zh: "如果领导者一保存移除自己的条目就卸任，会怎样？"
    answers:
      - say: {en: "Committed writes could be lost.", zh: "已提交的写入可能丢失。"}
        feedback: {en: "A leader may safely stop at any time.", zh: "领导者随时停止工作都是安全的。"}
      - say: {en: "Election could follow election.", zh: "可能接连不断地选举。"}
        correct: true
        feedback:
          en: "Nobody would be replicating the change. A departing replica could win, store it and step down again."
          zh: "没有人继续复制这次变更。即将离开的副本可能当选，保存变更，然后再次卸任。"
  - title: {en: "Removing the leader", zh: "移除领导者"}
    watch: {en: "We remove s1. Watch when it stops leading.", zh: "我们移除 s1。注意它何时卸任。"}
    do: {type: remove-replica, node: s1}
    until: {members: [s2, s3, s4], leader_other_than: s1}
    let: {head: $leader}
    say:
      en: "s1 led until its removal was committed, then handed over to {head}. Leaving sooner costs availability. With joint consensus, about half of the old replicas could each win and leave in turn, or one could do so forever if it may still campaign."
      zh: "s1 一直领导到移除它的条目提交，才交接给 {head}。提前卸任会损害可用性：采用联合共识时，约半数旧副本可能轮流当选又卸任；如果被移除的副本仍可参选，甚至会永远如此。"
    claim: {no_longer_leads: s1, broken: 0}
    look: {panel: log, machine: [s1, $head]}
    ask:
      en: "In Raft, s1 may now be switched off. When may it be in Multi-Paxos?"
      zh: "在 Raft 中，s1 现在就可以关机。换成 Multi-Paxos，它何时可以关机？"
    answers:
      - say: {en: "As soon as the change is chosen.", zh: "变更一被选定就可以。"}
        feedback:
          en: "In Multi-Paxos, choosing one slot says nothing about who holds the earlier ones."
          zh: "在 Multi-Paxos 中，一个槽位被选定，并不说明谁持有此前的槽位。"
      - say: {en: "When a new quorum also has the earlier log.", zh: "等新配置的多数派也有了此前的日志。"}
        correct: true
        feedback:
          en: "Otherwise one more crash could take the last copy, and the new replicas could never catch up."
          zh: "否则再有一个副本宕机，最后一份拷贝就可能丢失，新副本将永远无法追上。"
  - title: {en: "Switching off", zh: "关机"}
    watch: {en: "s1 is switched off, and w1 writes x = 3.", zh: "s1 关机，随后 w1 写入 x = 3。"}
    do:
      - {type: kill-node, node: s1}
      - {type: put-key, client: w1, key: x, value: "3"}
    until: {served: 1}
    say:
      en: "A Raft log has no holes, so whoever stores a new entry has all earlier ones. In Multi-Paxos, a change takes effect a fixed number of slots later, called α. New replicas can vote from there without the earlier slots, so those must be copied separately."
      zh: "Raft 的日志没有空洞，保存了新条目的副本必然持有此前的全部条目。在 Multi-Paxos 中，变更要再过固定数量（记作 α）的槽位才生效。新副本即使没有此前的槽位也能从那里开始投票，所以这些槽位必须另行复制。"
    claim: {stored_on: [s1, s2, s3, s4], value: y, may_fail: 1}
    look: {panel: log, machine: [s2, s3, s4]}
  - title: {en: "Replace a machine", zh: "更换一台机器"}
    say: {en: "The configuration is s2, s3 and s4. s3 is due to be retired.", zh: "现在的配置是 s2、s3 和 s4，其中 s3 即将退役。"}
    claim: {members: [s2, s3, s4]}
    look: {panel: log, machine: [s3, s5]}
    exercise:
      en: "Replace s3 with s5. The cluster must be able to survive one crash at all times."
      zh: "用 s5 替换 s3。集群必须始终能够承受一个副本宕机。"
    ask: {en: "How many crashes can four replicas survive?", zh: "四个副本能承受几个宕机？"}
    answers:
      - say: {en: "One, like three.", zh: "一个，和三个副本一样。"}
        correct: true
        feedback: {en: "A majority of four is three.", zh: "四个中的多数是三个。"}
      - say: {en: "Two.", zh: "两个。"}
        feedback: {en: "Two halves of two could then both commit.", zh: "那样的话，各有两个副本的两半就都能提交了。"}
    allows: reversible
    goals:
      - say: {en: "Make the first change", zh: "完成第一次变更"}
        when: {members: [s2, s3, s4, s5], may_fail: 1}
        solution: {type: add-replica, node: s5}
      - say: {en: "Make the second change", zh: "完成第二次变更"}
        when: {members: [s2, s4, s5], stored_on: [s1, s2, s3, s4, s5], value: y}
        solution: {type: remove-replica, node: s3}
      - say: {en: "Switch off the old machine", zh: "关闭旧机器"}
        when: {down: s3, leader: true, members: [s2, s4, s5], may_fail: 1}
        solution: {type: kill-node, node: s3}
    mistakes:
      - say:
          en: "The configuration has two replicas and needs both, so one crash would stop it."
          zh: "配置中只剩两个副本，而且缺一不可，再有一个宕机集群就会停止。"
        when: {voters: 2}
      - say:
          en: "A member was down or cut off, so the cluster could not have survived another crash."
          zh: "有成员宕机或被隔离，集群已无法再承受一个副本宕机。"
        when: {unless: {may_fail_at_least: 1}}
    actions:
      - {type: kill-node, node: s3}
      - {type: remove-replica, node: s3}
      - {type: add-replica, node: s5}
    hint:
      en: "Work out the quorum after each action, and wait for each change to commit."
      zh: "算一算每次操作之后的多数派，并等每次变更提交之后再继续。"
    explanation:
      en: "Adding first went from three replicas to four and back. Each of those configurations survives one crash."
      zh: "先加后减，副本数从三个变成四个，再回到三个。每个配置都能承受一个副本宕机。"
  - title: {en: "Recap", zh: "小结"}
    say:
      en: "The configuration is changed through the log, so that old and new quorums overlap. A new replica catches up first. A removed leader finishes the change before it leaves, and old machines stay on until the new ones have the log."
      zh: "配置通过日志来变更，并保证新旧多数派相交。新副本要先追上进度；被移除的领导者完成变更后才离开；旧机器要等新机器拿到日志之后才能关闭。"
    claim: {members: [s2, s4, s5], key: x, value: "3", broken: 0}
    look: {panel: log}
