rule-label = 规则
rule-title = { $node } 应用的规则
rule-source = 源码
rule-source-title = { $node } 执行的 Python 代码
rule-planted = 植入的缺陷
rule-modified = 这里执行了植入缺陷的代码，规则可能没有被遵守。请查看源码。
rule-none = 无

## Paxos. Each rule has a heading (on), numbered conditions with their values, two branches, and reasons (yes, no).

rule-paxos-promise-on = 收到 prepare(ballot)：
rule-paxos-promise-1 = 如果 ballot ≥ 已承诺的编号：
rule-paxos-promise-1-values = { $ballot } ≥ { $promised }
rule-paxos-promise-then = 承诺 ballot；回复已接受的值
rule-paxos-promise-else = 否则：回复拒绝
rule-paxos-promise-yes = 它没有承诺过更高的提案编号。
rule-paxos-promise-1-no = 它已经承诺了更高的提案编号 { $promised }。
rule-paxos-elect-on = 收到承诺：
rule-paxos-elect-1 = 如果承诺数 ≥ 法定人数：
rule-paxos-elect-1-values = { $promises } ≥ { $quorum }
rule-paxos-elect-then = 开始第二阶段
rule-paxos-elect-else = 否则：等待
rule-paxos-elect-yes = 承诺数达到了法定人数。
rule-paxos-elect-1-no = 它有 { $promises } 个承诺，需要 { $quorum } 个。
rule-paxos-adopt-on = 对承诺中每个已接受的值：
rule-paxos-adopt-1 = 如果其编号 > 目前最高的编号：
rule-paxos-adopt-1-values = { $value }：{ $ballot } > { $highest }
rule-paxos-adopt-then = 提议这个值，而不是新值
rule-paxos-adopt-else = 否则：忽略它
rule-paxos-adopt-yes = 有接受者接受过 { $value }，它可能已被选定。
rule-paxos-accept-on = 收到 accept(ballot, value)：
rule-paxos-accept-1 = 如果 ballot ≥ 已承诺的编号：
rule-paxos-accept-1-values = { $ballot } ≥ { $promised }
rule-paxos-accept-then = 保存该值；回复已接受
rule-paxos-accept-else = 否则：回复拒绝
rule-paxos-accept-yes = 它没有承诺过更高的提案编号。
rule-paxos-accept-1-no = 它已经承诺了更高的提案编号 { $promised }。
rule-paxos-decide-on = 收到 accepted(ballot)：
rule-paxos-decide-1 = 如果该编号的票数 ≥ 法定人数：
rule-paxos-decide-1-values = { $votes } ≥ { $quorum }
rule-paxos-decide-then = 该值被选定
rule-paxos-decide-else = 否则：等待
rule-paxos-decide-1-no = 它有 { $votes } 票，需要 { $quorum } 票。
rule-paxos-learn-on = 领导者通知某个槽位已选定时：
rule-paxos-learn-1 = 如果我的投票属于领导者的编号：
rule-paxos-learn-1-values = { $accepted } = { $ballot }
rule-paxos-learn-then = 我保存的值就是被选定的值
rule-paxos-learn-else = 否则：获取被选定的值
rule-paxos-prevote-on = 收到 pre-vote(ballot)：
rule-paxos-prevote-1 = 如果近期没有领导者，且 ballot > 已承诺的编号：
rule-paxos-prevote-1-values = { $leads ->
    [yes] 它自己就是领导者
   *[no] { $silent_us } 前有联系，超时为 { $timeout_us }；{ $ballot } > { $promised }
  }
rule-paxos-prevote-then = 回复同意
rule-paxos-prevote-else = 否则：回复拒绝
rule-paxos-prevote-1-no = 领导者仍在工作或提案编号太低时，副本会拒绝。

## Raft

rule-raft-vote-on = 收到 RequestVote(term, lastLogTerm, lastLogIndex)：
rule-raft-vote-1 = 如果我在该任期还能投票
rule-raft-vote-1-values = 任期 { $term }；原任期 { $currentTerm }，当时投给 { $votedFor }
rule-raft-vote-2 = 且它的日志至少一样新（任期，索引）：
rule-raft-vote-2-values = ({ $lastLogTerm }, { $lastLogIndex }) ≥ ({ $ownTerm }, { $ownIndex })
rule-raft-vote-then = 保存投票；回复同意
rule-raft-vote-else = 否则：回复拒绝
rule-raft-vote-yes = 它在该任期没有投给别人，而且候选人的日志足够新。
rule-raft-vote-1-no = 它已进入任期 { $currentTerm }，投票对象：{ $votedFor }。
rule-raft-vote-2-no = 候选人的日志落后：它止于任期 { $lastLogTerm } 的索引 { $lastLogIndex }，而投票者止于任期 { $ownTerm } 的索引 { $ownIndex }。
rule-raft-elect-on = 收到赞成票：
rule-raft-elect-1 = 如果票数 ≥ 多数派：
rule-raft-elect-1-values = { $votes } ≥ { $majority }
rule-raft-elect-then = 成为领导者；追加一个 no-op
rule-raft-elect-else = 否则：等待
rule-raft-elect-yes = 多数派已投票给它。
rule-raft-elect-1-no = 它有 { $votes } 票，需要 { $majority } 票。
rule-raft-append-on = 收到 AppendEntries(term, prevLogIndex, prevLogTerm)：
rule-raft-append-1 = 如果 term ≥ currentTerm
rule-raft-append-1-values = { $term } ≥ { $currentTerm }
rule-raft-append-2 = 且 log[prevLogIndex].term = prevLogTerm：
rule-raft-append-2-values = 索引 { $prevLogIndex }：{ $ownTerm } = { $prevLogTerm }
rule-raft-append-then = 删除冲突的条目；追加；回复成功
rule-raft-append-else = 否则：回复失败
rule-raft-append-yes = 它的日志直到索引 { $prevLogIndex } 都与领导者一致。
rule-raft-append-1-no = 发送者的任期 { $term } 已结束：该副本处于任期 { $currentTerm }。
rule-raft-append-2-no = 它在前一个索引 { $prevLogIndex } 处没有任期 { $prevLogTerm } 的条目。
rule-raft-commit-on = 收到响应，N 为多数派都有的最高索引：
rule-raft-commit-1 = 如果 N > commitIndex
rule-raft-commit-1-values = { $N } > { $commitIndex }
rule-raft-commit-2 = 且 log[N].term = currentTerm：
rule-raft-commit-2-values = { $entryTerm } = { $currentTerm }
rule-raft-commit-then = commitIndex = N
rule-raft-commit-else = 否则：等待
rule-raft-commit-1-no = 据它所知，多数派只有到索引 { $N } 为止的条目。
rule-raft-commit-2-no = 多数派已有该条目，但它来自任期 { $entryTerm }。领导者只对本任期的条目按份数提交。
rule-raft-learn-on = 收到 AppendEntries(leaderCommit)：
rule-raft-learn-1 = commitIndex = min(leaderCommit, 最后匹配的索引)
rule-raft-learn-1-values = min({ $leaderCommit }, { $lastMatch }) = { $commitIndex }
rule-raft-learn-then = 应用到 commitIndex 为止的条目
rule-raft-prevote-on = 收到 PreVote(term, lastLogTerm, lastLogIndex)：
rule-raft-prevote-1 = 如果任期更新且日志足够新
rule-raft-prevote-1-values = { $term } > { $currentTerm }，({ $lastLogTerm }, { $lastLogIndex }) ≥ ({ $ownTerm }, { $ownIndex })
rule-raft-prevote-2 = 且没有仍在工作的领导者：
rule-raft-prevote-2-values = { $leads ->
    [yes] 它自己就是领导者
   *[no] { $silent_us } 前有联系，超时为 { $timeout_us }
  }
rule-raft-prevote-then = 回复同意
rule-raft-prevote-else = 否则：回复拒绝
rule-raft-prevote-1-no = 候选人的任期或日志落后于它。
rule-raft-prevote-2-no = 领导者仍在工作时，副本会拒绝。

## Both protocols

rule-step-down-on = 领导者收到任何消息：
rule-step-down-1 = 如果它的提案编号 > 我的提案编号：
rule-step-down-1-values = { $seen } > { $own }
rule-step-down-then = 成为跟随者；让等待的客户端另找领导者
rule-step-down-else = 否则：继续担任领导者
rule-check-quorum-on = 担任领导者期间：
rule-check-quorum-1 = 如果超时前没有得到多数派的响应：
rule-check-quorum-1-values = { $silent_us } ≥ { $limit_us }
rule-check-quorum-then = 成为跟随者；让等待的客户端另找领导者
rule-check-quorum-else = 否则：继续担任领导者

## Kubernetes

rule-schedule-on = 对每个节点：
rule-schedule-filter = 如果被过滤器排除：跳过
rule-schedule-score = 否则：打分
rule-schedule-then = 绑定到得分最高的节点
rule-schedule-else = 没有节点剩下：Pod 继续等待
rule-insufficient = { $reason }（需要 { $needed }，剩余 { $free }）
rule-node-lifecycle-on = 节点控制器，对每个节点：
rule-node-lifecycle-1 = 如果失联时间超过宽限期：
rule-node-lifecycle-1-values = { $silent_us } > { $grace_us }
rule-node-lifecycle-then = 标记为不可达，并添加污点
rule-node-lifecycle-else = 否则：等待
rule-eviction-on = 对有污点的节点上的每个 Pod：
rule-eviction-1 = 如果容忍时间已到：
rule-eviction-1-values = 共 { $toleration_us }，剩余 { $left_us }
rule-eviction-then = 驱逐该 Pod
rule-eviction-else = 否则：等待
rule-replica-set-on = ReplicaSet 控制器，每次变化时：
rule-replica-set-1 = 如果活跃 Pod 数 ≠ 副本数：
rule-replica-set-1-values = { $active } ≠ { $wanted }
rule-replica-set-then = 创建缺少的 Pod，或删除多余的
rule-replica-set-else = 否则：不做任何事
rule-job-on = Job 控制器，每次变化时：
rule-job-1 = 如果活跃 Pod 数 < min(并行度, 剩余任务数)：
rule-job-1-values = { $active } < { $wanted }，已完成 { $succeeded }
rule-job-then = 退避结束后创建 Pod
rule-job-else = 否则：等待
rule-rolling-up-on = 滚动更新期间：
rule-rolling-up-1 = 如果 Pod 总数 < replicas + maxSurge：
rule-rolling-up-1-values = { $total } < { $wanted } + { $surge }
rule-rolling-up-then = 扩容新版本
rule-rolling-up-else = 否则：等待
rule-rolling-down-on = 滚动更新期间：
rule-rolling-down-1 = 如果 Pod 总数 − 不可用的新 Pod 数 > replicas − maxUnavailable：
rule-rolling-down-1-values = { $total } − { $unready } > { $wanted } − { $unavailable }
rule-rolling-down-then = 缩容旧版本，先删未就绪的 Pod
rule-rolling-down-else = 否则：保留旧 Pod
rule-disruption-budget-on = 收到驱逐 Pod 的请求时：
rule-disruption-budget-1 = 如果干扰预算已更新且仍有余量：
rule-disruption-budget-1-values = 健康 { $healthy }，需要 { $needed }：允许 { $allowed }
rule-disruption-budget-then = 驱逐该 Pod
rule-disruption-budget-else = 否则：拒绝
rule-preemption-on = 当没有节点能容纳 Pod 时：
rule-preemption-1 = 如果移除低优先级的 Pod 后能容纳：
rule-preemption-1-values = 优先级 { $victim } < { $priority }；候选节点 { $candidates } 个
rule-preemption-then = 在干扰最小的节点上抢占
rule-preemption-else = 否则：Pod 继续等待
rule-autoscaler-on = 自动扩缩器，每个周期：
rule-autoscaler-1 = 建议值约为 Pod 数 × 用量 / 目标值
rule-autoscaler-1-values = { $pods } × { $usage } / { $target } → { $proposed }；限制后为 { $wanted }
rule-autoscaler-then = 调整工作负载的副本数
rule-restart-backoff-on = kubelet，当容器需要重启时：
rule-restart-backoff-1 = 如果它最近重启过：
rule-restart-backoff-1-values = 等待 { $pause_us }，最长 { $longest_us }
rule-restart-backoff-then = 等待，并把下次等待时间加倍
rule-restart-backoff-else = 否则：立即重启
rule-restart-backoff-yes = kubelet 等待 { $pause_us } 后再重启容器。
rule-balance-random-on = 负载均衡器，对每个请求：
rule-balance-random-1 = 随机选择一个端点
rule-balance-random-1-values = { $count } 选 1
rule-balance-random-then = 把请求发往该端点
rule-balance-random-yes = 负载均衡器选中 { $pod }。
rule-balance-round-robin-on = 负载均衡器，对每个请求：
rule-balance-round-robin-1 = 按顺序选择下一个端点
rule-balance-round-robin-1-values = 第 { $turn } 个，共 { $count } 个
rule-balance-round-robin-then = 把请求发往该端点
rule-balance-round-robin-yes = 负载均衡器选中 { $pod }。
rule-balance-least-requests-on = 负载均衡器，对每个请求：
rule-balance-least-requests-1 = 选择未完成请求最少的端点
rule-balance-least-requests-1-values = 最少 { $least }，最多 { $most }
rule-balance-least-requests-then = 把请求发往该端点
rule-balance-least-requests-yes = 负载均衡器选中 { $pod }。
rule-balance-two-choices-on = 负载均衡器，对每个请求：
rule-balance-two-choices-1 = 随机取两个端点，选较空闲的
rule-balance-two-choices-1-values = 未完成请求：{ $first } 和 { $second }
rule-balance-two-choices-then = 把请求发往该端点
rule-balance-two-choices-yes = 负载均衡器选中 { $pod }。
