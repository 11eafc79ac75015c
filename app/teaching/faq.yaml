# The common questions in Learn. `lesson` is the ID of a lesson, or `demo:ID` for a talk. `step` is the English heading of
# the step to open, and defaults to the beginning. `keywords` are other words that a reader may search for.
- ask: {en: "Why does Paxos need two phases?", zh: "Paxos 为什么需要两个阶段？"}
  lesson: demo:paxos-without-prepare
  keywords: skip prepare promise accept phase 1 2 两阶段 跳过 承诺
- ask: {en: "What if the leader dies after one acceptor has my write?", zh: "只有一个接受者收到写入时，领导者宕机了会怎样？"}
  lesson: demo:half-accepted-write
  keywords: crash fail kill follower lost uncommitted partial 崩溃 故障 丢失 未提交
- ask: {en: "Did my timed-out write happen?", zh: "超时的写入到底生效了吗？"}
  lesson: demo:timed-out-write
  keywords: timeout retry 重试 lost reply response request unknown fail succeed 答复 丢失 失败 成功
- ask: {en: "Can a healed minority overwrite the majority?", zh: "分区恢复后，少数派会覆盖多数派的数据吗？"}
  lesson: raft-replication
  step: The leader's log wins
  keywords: network partition conflict diverge merge rejoin 网络 冲突 合并
- ask: {en: "Can my task run twice?", zh: "我的任务会运行两次吗？"}
  lesson: demo:task-runs-twice
  keywords: job pod duplicate exactly once idempotent isolated 重复 执行 恰好一次 幂等
- ask: {en: "Why is a majority enough?", zh: "为什么多数派就够了？"}
  lesson: why-a-majority
  step: Any two quorums overlap
  keywords: intersection 法定人数 相交
- ask: {en: "When exactly is a value chosen?", zh: "一个值究竟在何时被选定？"}
  lesson: a-vote
  step: The value is chosen
  keywords: decided committed accepted 决定 提交
- ask: {en: "Why must a proposer adopt the value with the highest ballot?", zh: "提案者为什么必须沿用提案编号最高的值？"}
  lesson: highest-ballot
  step: What if p1 had picked blue?
  keywords: paxos proposal number
- ask: {en: "Can two proposers block each other forever?", zh: "两个提案者会永远互相阻挠吗？"}
  lesson: demo:duelling-proposers
  keywords: paxos livelock liveness dueling 活锁 活性
- ask: {en: "Does every write need a Prepare?", zh: "每次写入都需要准备阶段吗？"}
  lesson: many-slots
  step: Skip the prepare phase
  keywords: round trip 往返
- ask: {en: "Is a committed write lost when the leader crashes?", zh: "领导者宕机时，已提交的写入会丢失吗？"}
  lesson: a-leader-dies
  step: Committed writes survive
  keywords: dies fails failover lose data 崩溃 故障转移 数据
- ask: {en: "Can there be two leaders at once?", zh: "会同时出现两个领导者吗？"}
  lesson: demo:cut-the-network-in-two
  step: The majority elects a leader
  keywords: split brain 脑裂
- ask: {en: "Can a crashed node be told from a slow one?", zh: "能分清节点是宕机了还是太慢吗？"}
  lesson: parts
  step: Silence is ambiguous
  keywords: failure detector detection dead 故障检测
- ask: {en: "How does Raft's log differ from that of Multi-Paxos?", zh: "Raft 的日志与 Multi-Paxos 的有什么区别？"}
  lesson: possible-logs
  step: Rules for one log
  keywords: difference between versus vs compare holes 不同 比较 空洞
- ask: {en: "Why are election timeouts random?", zh: "选举超时为什么是随机的？"}
  lesson: raft-elections
  step: Random timeouts break the tie
  keywords: split vote 平票
- ask: {en: "Can an entry that a majority has stored still be lost?", zh: "已存到多数派上的条目还会丢失吗？"}
  lesson: earlier-terms
  step: Overwritten after all
  keywords: figure 8 term 任期 覆盖
- ask: {en: "Is a retried write applied twice?", zh: "重试的写入会生效两次吗？"}
  lesson: snapshots-and-retries
  step: Exactly once
  keywords: retry session idempotent 会话 幂等
- ask: {en: "Can a read return an old value?", zh: "读取会返回旧值吗？"}
  lesson: linearizability
  step: A stale read
  keywords: follower consistency linearizable 跟随者 一致性
- ask: {en: "Why run an odd number of replicas?", zh: "副本数为什么通常是奇数？"}
  lesson: scale-and-regions
  step: Four replicas
  keywords: even how many nodes three fault tolerance 偶数 节点 容错
- ask: {en: "Do more replicas make writes faster?", zh: "增加副本能让写入更快吗？"}
  lesson: scale-and-regions
  step: Replicas do not add capacity
  keywords: nodes throughput performance sharding 节点 吞吐量 性能 分片
- ask: {en: "Do my pods stop when etcd loses its quorum?", zh: "etcd 失去多数派时，我的 Pod 会停止吗？"}
  lesson: both-layers
  step: Running pods carry on
  keywords: control plane down outage majority 控制平面 宕机
- ask: {en: "Why is my pod Pending?", zh: "我的 Pod 为什么一直处于 Pending？"}
  lesson: tasks-and-nodes
  step: A full cluster
  keywords: task waiting stuck unschedulable insufficient cpu 任务 等待 调度
- ask: {en: "Why does a rolling update drop requests?", zh: "滚动更新为什么会丢请求？"}
  lesson: safe-rollouts
  step: Too early
  keywords: deployment readiness probe downtime 发布 就绪探针
