id: add-a-replica
title: {en: Add a replica, zh: 添加副本}
subject: consensus
order: 4
about:
  en: "Two voters join a cluster of three through changes in the log, after which it tolerates two failures."
  zh: "三个投票成员可容忍一个故障；通过日志中的配置变更再加入两个后，集群可容忍两个故障。"
scenario: spares
shows: votes
quiet: true
steps:
  - until: {leader: true, same_ballot: true, replicas_level: true}
    within_s: 20
    # Let a new cluster register its nodes and write its first keys.
    rest_s: 8
  - say:
      en: "s1, s2 and s3 are voters. A majority is two, so one can fail. s4, s5 and s6 are running but do not vote."
      zh: "s1、s2 和 s3 是投票成员。多数派为两个，因此可容忍一个故障。s4、s5 和 s6 也在运行，但不参与投票。"
    rest_s: 1
    claim: {members: [s1, s2, s3], may_fail: 1, all_up: true}
  - say:
      en: "s4 joins. The leader first brings it up to date, then commits the new configuration to the log like any other entry."
      zh: "s4 加入集群。领导者先让它追上日志，再把新配置像普通条目一样提交到日志中。"
    do: {type: add-replica, node: s4}
    until: {voters: 4}
    within_s: 15
    claim: {members: [s1, s2, s3, s4]}
  - say:
      en: "With four voters a majority is three, so the cluster still tolerates only one failure. s5 joins as well."
      zh: "四个投票成员的多数派为三个，仍然只能容忍一个故障。于是 s5 也加入。"
    do: {type: add-replica, node: s5}
    until: {voters: 5}
    within_s: 15
    # Let the change reach every replica: slots begun in the old configuration still need a majority of its four members.
    rest_s: 3
    claim: {may_fail: 2}
  - say:
      en: "With five voters a majority is still three, so two can fail. Now s1 and s2 crash."
      zh: "五个投票成员的多数派仍为三个，可容忍两个故障。现在 s1 和 s2 宕机。"
    do: {type: kill-node, each: [s1, s2], node: $each}
    rest_s: 1
    claim: {up: 3, down: [s1, s2]}
  - until: {leader: true}
    within_s: 25
  - say:
      en: "s3, s4 and s5 still commit a client's write, a=1. In the old configuration, s3 alone would have had no majority."
      zh: "s3、s4 和 s5 仍能提交客户端的写入 a=1。若还是旧配置，只剩 s3 一个，无法构成多数派。"
    look: {slot: $slot_of(a)}
    do: {type: put-key, client: w1, key: a, value: "1"}
    until: {key: a, value: "1", served: 1}
    rest_s: 1
    claim: {leader: [s3, s4, s5], slots_decided: 1}
  - say:
      en: "s1 and s2 restart from their disks and catch up on the entries they missed."
      zh: "s1 和 s2 从磁盘恢复，并补齐错过的日志条目。"
    do: {type: restart-node, each: [s1, s2], node: $each}
    until: {all_up: true, same_ballot: true, replicas_level: true}
    within_s: 20
    rest_s: 2
    claim: {broken: 0}
