id: duelling-proposers
title: {en: Duelling proposers, zh: 提案者竞争}
subject: consensus
order: 5
about:
  en: "Two proposers preempt each other until one completes the five steps of Paxos and the other adopts its value."
  zh: "两个提案者不断互相抢占；随后其中一个完成 Paxos 的五个步骤，另一个只能采用已选定的值。"
scenario: single-decree
# Slow enough to follow individual messages.
speed: 0.25
steps:
  - say:
      en: "p1 proposes blue. Step 1: it picks a ballot number and sends a prepare request to the five acceptors."
      zh: "p1 提议 blue。第 1 步：它选定一个提案编号，向五个接受者发送准备请求。"
    do: {type: propose-value, node: p1, value: blue}
    until: {flying: prepare, proposer: p1}
    claim: {wants: blue, proposer: p1}
  - do: {type: pause-node, node: p1}
    until: {promised_at_least: 5, proposer: p1}
    rest_s: 1
  - say:
      en: "All five have promised. But p1 stalls, and p2 proposes green with a higher ballot."
      zh: "五个接受者都已承诺。但 p1 停顿了，p2 用更高的编号提议 green。"
    do: {type: propose-value, node: p2, value: green}
    until: {flying: prepare, proposer: p2}
    claim: {promised_at_least: 5, proposer: p1, paused: p1}
  - do: {type: pause-node, node: p2}
    until: {promised_at_least: 5, proposer: p2}
    rest_s: 1
  - say:
      en: "p1 resumes and sends accept requests, but too late. The acceptors have promised a higher ballot and reject them."
      zh: "p1 恢复后发送接受请求，但为时已晚：接受者已承诺了更高的编号，拒绝了这些请求。"
    do: {type: resume-node, node: p1}
    until: {reached: waiting, proposer: p1}
    claim: {unless: {voted: 1, value: blue}}
  - say:
      en: "p1 backs off for a random time, then retries with a ballot higher than p2's."
      zh: "p1 随机退避一段时间，再用高于 p2 的编号重试。"
    until: {flying: prepare, proposer: p1}
  - do: {type: pause-node, node: p1}
    until: {promised_at_least: 5, proposer: p1}
  - say:
      en: "p2 resumes and is rejected in turn. This could continue forever: two competing proposers can livelock."
      zh: "p2 恢复后同样被拒绝。这个过程可能永不结束：两个提案者互相竞争会造成活锁。"
    do: {type: resume-node, node: p2}
    until: {reached: waiting, proposer: p2}
    claim: {unless: {voted: 1, value: green}}
  - say:
      en: "p2 crashes. Step 2: p1 has the acceptors' promises, and none of them reports an earlier vote."
      zh: "p2 宕机。第 2 步：p1 得到了接受者的承诺，且没有接受者报告此前投过票。"
    do: {type: kill-node, node: p2}
    rest_s: 2
    claim: {down: p2, promised_at_least: 5, proposer: p1, unless: {in_log: green}}
  - do: {type: resume-node, node: p1}
    until: {reached: accept, proposer: p1}
  - say:
      en: "Step 3: p1 is therefore free to request votes for its own value, blue. It needs three of the five."
      zh: "第 3 步：因此 p1 可以为自己的值 blue 请求投票，五票中需要三票。"
    do: {type: pause-node, node: p1}
    rest_s: 2
    claim: {voted: 3, value: blue}
  - do: {type: resume-node, node: p1}
    until: {reached: decided, proposer: p1}
  - say:
      en: "Step 4: blue is chosen and can never change. p1 sends the decision to the learners."
      zh: "第 4 步：blue 被选定，不会再改变。p1 把结果发给学习者。"
    until: {learned: true}
    claim: {decision: blue}
  - say:
      en: "Step 5: both learners have saved the decision to disk."
      zh: "第 5 步：两个学习者都已把结果写入磁盘。"
    until: {reached: done, proposer: p1}
    rest_s: 2
    claim: {learned: true}
  - say:
      en: "p2 restarts and proposes green again, but the promises it receives report the votes for blue."
      zh: "p2 重启后再次提议 green，但它收到的承诺中带有对 blue 的投票。"
    do:
      - {type: restart-node, node: p2}
      - {type: propose-value, node: p2, value: green}
    until: {reached: accept, proposer: p2}
    claim: {wants: green, proposer: p2}
  - say:
      en: "So p2 must propose blue instead. Once a value is chosen, every later ballot carries that value."
      zh: "所以 p2 只能改为提议 blue。一个值一旦被选定，之后的所有提案都会沿用它。"
    until: {reached: done, proposer: p2}
    rest_s: 3
    claim: {decision: blue, unless: {voted: 1, value: green}}
