# The replicas keep their votes only in memory, which a restart reveals.
id: break-the-protocol
title: {en: Break a broken protocol, zh: 攻破一个有缺陷的协议}
goal:
  en: This protocol has a bug that stays hidden in normal operation. Cause an invariant violation with at most ten commands.
  zh: 这个协议有一个缺陷，正常运行时不会暴露。最多用十条命令，让它违反一个不变式。
hint:
  en: Promises and votes must be saved to disk. How could you test whether they are?
  zh: 承诺和投票必须写入磁盘。怎样检验它们是否真的写入了？
explanation:
  en: "In this protocol, a replica forgets its votes when it restarts. Paxos is safe only because every new quorum includes a replica that remembers the earlier vote. That is why a replica must save a vote to disk before it responds."
  zh: "在这个协议中，副本重启后会忘记自己投过的票。Paxos 之所以安全，是因为每个新的多数派中总有一个副本记得之前的投票。因此，副本必须先把投票写入磁盘，再作出响应。"
scenario: classroom
plant: forgets-votes-on-restart
seed: 7
begins_s: 10
lasts_s: 120
may: [kill-node, restart-node, pause-node, resume-node, isolate-node, cut-link, partition, heal-partition]
most: 10
measure: broken
reach: 1
