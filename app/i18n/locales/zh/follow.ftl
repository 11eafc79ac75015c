follow-label = 步骤
follow-title = 跟踪 { $subject }
follow-loading = 正在重放运行（{ $done_ppm }）…
follow-looking-ahead = 正在推算各个步骤…
follow-play = 直接播放
follow-branch = 在分支中继续
follow-fresh = 启动新集群
follow-close = 停止跟踪
follow-key-next = 跟踪对象的下一步
follow-key-back = 跟踪对象的上一步
follow-not-begun = 此刻它还没有开始。
follow-end-finished = 这是最后一步。
follow-end-open = 除非你采取操作，它短时间内不会再有变化。
follow-end-cut = 事件太多，之后的步骤不再显示。
follow-end-waiting = 下一步还没有发生。
follow-attempt = { $value }（第 { $attempt } 次尝试）
follow-read-of = 对 { $key } 的读取
follow-unanswered-subject = { $subject }（客户端未得到结果）
follow-task = 任务 { $name }
follow-pod = Pod { $name }
follow-pods = Pod { $name }
follow-new-task = 新任务
follow-election-of = { $node } 的选举
follow-rival-entry = 新领导者的首个条目
follow-paxos-first-entry = 领导者的首个条目
follow-raft-first-entry = 新领导者的 no-op

## The algorithms' phases

follow-paxos-phase-1 = 准备
follow-paxos-phase-2 = 承诺
follow-paxos-phase-3 = 接受
follow-paxos-phase-4 = 决议
follow-paxos-phase-5 = 学习
follow-raft-phase-1 = 竞选
follow-raft-phase-2 = 投票
follow-raft-phase-3 = 追加
follow-raft-phase-4 = 提交
follow-raft-phase-5 = 应用
follow-kubernetes-phase-1 = 提交
follow-kubernetes-phase-2 = 调度
follow-kubernetes-phase-3 = 运行
follow-kubernetes-phase-4 = 结果
follow-note-at-election = 选举时已完成
follow-paxos-note-votes = 已有 { $count } 个，需 { $needed } 个
follow-raft-note-votes = 已有 { $count } 票，需 { $needed } 票
follow-note-copies = 已存 { $count } 份，需 { $needed } 份
follow-note-replies = 响应 { $count }/{ $needed }
follow-note-learned = { $count }/{ $of }
follow-note-failed = 失败
follow-note-lost = 已丢失
follow-note-skipped = 不需要
follow-note-unknown = 未知
follow-note-not-stopped = 尚未停止
follow-note-stopped = 已停止
follow-note-evicted = 已驱逐
follow-note-deleted = 已删除
follow-note-node = 在 { $node } 上
follow-note-unschedulable = 没有合适的节点

## Faults

follow-event = { $text }。
follow-duplicated = { $node } 发给 { $to } 的消息多了一份，正在传输。
follow-message-dropped = { $src } 发给 { $dst } 的“{ $kind }”消息已丢失{ $reason ->
    [cut] ，因为链路已切断
    [down] ，因为 { $dst } 已宕机
    [crash] ，因为 { $dst } 在处理前宕机
   *[other] {""}
  }。
follow-delivered = { $node } 收到 { $sender } 的“{ $kind }”消息。
follow-message-released = { $src } 发给 { $dst } 的“{ $kind }”消息继续传输。
follow-message-held = { $dst } 已暂停，{ $src } 的“{ $kind }”消息在那里等待处理。
follow-message-moved = { $src } 发给 { $dst } 的“{ $kind }”消息改变了到达时间。
follow-message-stopped = { $src } 发给 { $dst } 的“{ $kind }”消息已被拦截，直到你放行。

## The client

follow-requested = 客户端 { $node } 收到操作 { $value }。
follow-sent = 客户端 { $node } 把 { $value } 发给 { $to }。
follow-retried = 客户端 { $node } 再次发送 { $value }，这次发给 { $to }。
follow-redirect = { $node } 不是领导者，因此拒绝了 { $to }{ OPTIONAL($leader, before: "，并让它去找 ") }。
follow-busy = { $node } 暂时无法处理 { $value }，让 { $to } 稍后重试。
follow-answered = 客户端 { $node } 收到 { $value } 的响应：{ NAME($status) }。
follow-read = 客户端 { $node } 收到响应：{ $key } 的值是 { $result }。
follow-read-nothing = 客户端 { $node } 收到响应：{ $key } 没有值。
follow-client-crashed = 客户端 { $node } 在收到 { $value } 的响应之前宕机。
follow-unknown-redirect = 客户端 { $node } 得知 { $sender } 不是领导者，也不知道谁是领导者。{ $read ->
    [yes] 这次读取没有结果。
   *[no] 结果未知：{ $sender } 此前可能已经提议了 { $value }。
  }
follow-unknown-expired = 客户端 { $node } 得知会话已过期，因此 { $value } 的结果未知。
follow-gave-up = 客户端 { $node } 不再等待。{ $read ->
    [yes] 这次读取没有结果。
   *[no] 它无法知道 { $value } 是否会生效。
  }

## Elections

follow-prevote = { $node } 选举超时。预投票已开启，所以它先询问其他副本是否愿意投票给它。
follow-prevote-granted = { $node } 愿意投票给 { $to }。
follow-prevote-refused = { $node } 不愿投票给 { $to }。
follow-prevote-lost = 太多副本拒绝了 { $node } 的预投票，所以它不会发起选举。
follow-prevote-ended = { $node } 收到领导者 { $leader } 的消息，放弃了预投票。
follow-paxos-campaign = { $node } 选择新的提案编号 { $ballot }，开始把它写入磁盘。
follow-raft-campaign = { $node } 成为候选人，开始把新任期 { ROUND($ballot) } 写入磁盘。
follow-paxos-asked = { $node } 想成为领导者。它向其他副本发送准备请求，带上新的提案编号 { $ballot }（第 { ROUND($ballot) } 轮，由 { $node } 发起）。
follow-raft-asked = { $node } 想在新任期 { ROUND($ballot) } 成为领导者。它先投票给自己，再向其他副本请求投票。
follow-paxos-asked-again = { $node } 向尚未承诺的接受者重发准备请求。
follow-raft-asked-again = { $node } 向尚未投票给它的副本重发 RequestVote。
follow-paxos-granted = { $node } 承诺不再理会比 { $ballot } 更旧的提案编号。
follow-raft-granted = { $node } 在任期 { ROUND($ballot) } 投票给 { $to }。
follow-paxos-refused = { $node } 拒绝了 { $to } 的提案编号 { $ballot }。
follow-raft-refused = { $node } 拒绝投票给 { $to }。
follow-paxos-vote-arrived = { $node } 收到 { $sender } 的承诺。
follow-raft-vote-arrived = { $node } 收到 { $sender } 的选票。
follow-vote-repeated = { $node } 再次收到 { $sender } 的响应。每个副本只计一次。
follow-refusal-arrived = { $node } 收到 { $sender } 的拒绝。
follow-stepped-down = { $node } 卸任，因为{ $reason ->
    [outbid] 它得知有更新的选举
    [no-quorum] 及时响应它的副本太少
    [not-recovered] 它没能及时提交首个条目
    [overtaken] 日志已越过它继续推进
    [behind] 它当选后成员发生了变更
    [removed] 它已被移出集群
    [transferred] 它被要求移交领导权
   *[other] 它的程序作出了这个决定
  }。
follow-cannot-reach = { $node } 发起了选举，但能联系到的副本太少，无法当选。
follow-cannot-win = { $node } 在任期 { ROUND($ballot) } 落选：{ $refusers } 拒绝了它。返回上一步可以查看原因。
follow-paxos-failed-outbid = { $node } 得知有更高的提案编号，放弃了编号 { $ballot }。
follow-raft-failed-outbid = { $node } 得知有更新的任期或其他领导者，放弃了选举。
follow-paxos-failed-no-quorum = { $node } 的提案编号 { $ballot } 没有及时得到足够的承诺。
follow-raft-failed-no-quorum = { $node } 在任期 { ROUND($ballot) } 没有及时得到足够的选票。
follow-raft-failed-rejected = 拒绝投票的副本太多，{ $node } 已无法在任期 { ROUND($ballot) } 当选。
follow-paxos-failed-behind = { $node } 得知成员已变更，放弃提案编号 { $ballot }。
follow-raft-failed-behind = { $node } 得知成员已变更，停止在任期 { ROUND($ballot) } 竞选。
follow-paxos-elected = { $log ->
    [yes] { $node } 成为提案编号 { $ballot } 的领导者。
   *[no] { $node } 得到了足够的承诺，请求接受者接受 { $value }。
  }
follow-raft-elected = { $node } 成为任期 { ROUND($ballot) } 的领导者。

## Replication

follow-given = 在给定状态中，{ $value } 保存在 { $nodes } 上。
follow-paxos-proposed = { $node } 为槽位 { $slot } 提议 { $value }，向其他副本发送接受请求。
follow-raft-proposed = { $node } 为 { $value } 分配索引 { $slot }，向其他副本发送 AppendEntries。
follow-paxos-proposed-late = { $node } 为槽位 { $slot } 提议 { $value }。它不知道新的领导者已在该槽位选定了另一个值。
follow-raft-proposed-late = { $node } 为 { $value } 分配索引 { $slot }。它不知道新的领导者已在该位置提交了另一个条目。
follow-paxos-adopted = 新领导者 { $node } 在槽位 { $slot } 发现 { $value }，以提案编号 { $ballot } 再次提议它。
follow-raft-adopted = 任期 { ROUND($ballot) } 的领导者 { $node } 的日志中有 { $value }，于是继续复制它。
follow-paxos-adopted-other = { $node } 得到了足够的承诺，但必须提议 { $other }，而不是 { $value }。
follow-resent = { $node } 没有得到 { $to } 的确认，再次发送 { $value }。
follow-paxos-stored = { $log ->
    [yes] { $node } 在槽位 { $slot } 接受 { $value }，并写入磁盘。
   *[no] { $node } 接受该提案，并写入磁盘。
  }
follow-raft-stored = { $node } 把 { $value } 保存在索引 { $slot }。
follow-program-requested = 客户端把 { $value } 发送给 { $to }。
follow-program-sent = { $node } 向 { $to } 发送 { $type }。
follow-stored-already = { $node } 已经保存了 { $value }，于是再次确认。
follow-rejected = { $node } 拒绝了 { $to } 让它保存 { $value } 的请求。
follow-reply-arrived = { $node } 得知 { $sender } 已保存{ $log ->
    [yes] {" "}{ $value }
   *[no] 该值
  }。
follow-reply-repeated = { $node } 再次收到 { $sender } 的确认，并忽略它：每个副本只计一次。
follow-paxos-chosen = { $log ->
    [yes] { $value } 在槽位 { $slot } 被选定：{ $node } 得到了 { $voters } 的投票。
   *[no] 该值被选定：{ $node } 得到了 { $voters } 的投票。
  }
follow-raft-chosen = { $node } 提交了 { $value }：它已保存在 { $voters } 上。
follow-chosen-again = { $value } 也被确定。副本能识别这是重试，因此它只生效一次。
follow-paxos-lost = 槽位 { $slot } 选定的是 { $other }，该槽位中的 { $value } 已丢失。
follow-raft-lost = 索引 { $slot } 提交的是 { $other }，该位置的 { $value } 已丢失。
follow-contradicted = { $node } 在已经确定为 { $value } 的位置又确定了 { $other }。这违反了协议的保证。
follow-rival-stored = { $node } 在 { $value } 的位置上保存了 { $other }。
follow-overwritten = { $node } 用 { $other } 覆盖了 { $value }。
follow-raft-overwritten = { $node } 用 { $other } 覆盖了索引 { $slot } 处的 { $value }。
follow-removed = { $node } 的日志与领导者冲突，于是删除了 { $value }。
follow-superseded = { $node } 得知最终确定的是另一个值，不再理会自己保存的 { $value }。
follow-paxos-learned = { $log ->
    [yes] { $node } 得知 { $value } 已被选定，并应用它。
   *[no] { $node } 得知被选定的值，并保存它。
  }
follow-raft-learned = { $node } 得知 { $value } 已提交，并应用它。
follow-learned-while-writing = { $node } 得知 { $value } 已提交并应用它，此时它自己的那一份还在写入磁盘。
follow-learned-snapshot = { $node } 收到包含 { $value } 的快照。

## Tasks

follow-submitted = API 服务器收到任务，把它交给存储节点。
follow-submission-retried = API 服务器还没有联系到可用的领导者，于是尝试 { $to }。
follow-submission-unknown = API 服务器宕机，不会再重试。除非它已发出的请求得到提交，否则任务就会丢失。
follow-submission-lost = 任务已丢失：API 服务器宕机时，它只存在于其内存中，没有领导者接收过它。请重新添加。
follow-object-stored = 存储节点已提交该任务的 { $kind }。接下来由它的控制器创建 Pod。
follow-queued = { $value } 已提交到日志，进入调度队列。
follow-pinned = { $value } 已提交到日志。它指定了 { $node }，因此不经过调度器。
follow-replaced = { $value } 替代了丢失的 Pod，进入调度队列。
follow-picked = { $node } 上的调度器选中 { $target }，把绑定作为条目 { $slot } 提议。
follow-bound = 绑定已提交：{ $value } 属于 { $node }。
follow-unschedulable = 没有节点能容纳{ $value }，它在队列中等待。
follow-started = { $node } 上的 kubelet 启动了{ $value }。
follow-restarted = { $node } 上的 kubelet 重启了{ $value } 的一个容器。
follow-reporting = { $node } 上的 kubelet 向 { $to } 上报{ $value } 的状态。
follow-reported = { $value } 的状态已提交到日志：{ NAME($state) }。
follow-terminating = { $value } 的删除操作已提交到日志。
follow-deleted = { $value } 已被删除。
follow-task-sent = 客户端 { $node } 把{ $value } 发送给 API 服务器。
follow-task-resent = 客户端 { $node } 没有收到确认，会不断重发{ $value }。任务 ID 可防止重复创建。
follow-rerun = Job 控制器为{ $value } 创建新的 Pod，任务将从头运行。
follow-job-ended = { $outcome ->
    [Complete] 日志记录了{ $value } 已完成。
    [Deleted] { $value } 已被删除。
   *[other] 日志记录了{ $value } 已失败。
  }
follow-task-returning = API 服务器把{ $value } 的结果发送给客户端 { $to }。
follow-task-answered = { $outcome ->
    [Complete] { $node } 收到{ $value } 的结果{ OPTIONAL($answer, before: "：") }。
    [Failed] { $node } 得知{ $value } 已失败。
    [Deleted] { $node } 得知{ $value } 已被删除，不会有结果。
   *[other] { $node } 得知{ $value } 被拒绝（{ $outcome }）。
  }
follow-task-abandoned = 客户端 { $node } 宕机，不再记得{ $value }。任务可能仍会运行，但没有人会收到结果。
follow-job = 任务 { $name } 的作业
follow-tasks = 任务 { $name }
follow-new-job = 新作业
follow-note-running = 运行中
follow-note-lingering = 尚未停止
follow-note-endless = 无：它不会结束
follow-note-preempting = 正在抢占

## Controllers

follow-node-phase-1 = 故障
follow-node-phase-2 = 发现
follow-node-phase-3 = 驱逐
follow-node-phase-4 = 替换
follow-drain-phase-1 = 停止调度
follow-drain-phase-2 = 驱逐
follow-drain-phase-3 = 停止
follow-drain-phase-4 = 替换
follow-scale-phase-1 = 请求
follow-scale-phase-2 = 调谐
follow-scale-phase-3 = 调度
follow-scale-phase-4 = 就绪
follow-rollout-phase-1 = 请求
follow-rollout-phase-2 = 启动新版
follow-rollout-phase-3 = 就绪
follow-rollout-phase-4 = 停止旧版
follow-note-wanted = 现有 { $count }，期望 { $of }
follow-note-left = 剩余 { $count } 个
follow-note-stalled = 已停滞
follow-request-kept = { $waited_us } 后，{ $pod } 仍是负载均衡器的端点。
follow-request-removed = 直到此刻，负载均衡器才把 { $pod } 从端点中移除。
follow-request-failed = 请求在 { $latency_us } 后失败，原因：{ $outcome ->
    [no-service] Service 不存在
    [no-match] Service 的选择算符没有匹配任何 Pod
    [no-port] 没有 Pod 提供 Service 的目标端口
    [no-ready] 负载均衡器不知道任何就绪的 Pod
    [node-down] Pod 所在的节点已宕机
    [unreachable] 请求或响应在网络中丢失
    [pod-stopped] Pod 已停止监听
    [not-listening] Pod 仍在启动
    [wrong-port] 目标端口无人监听
    [reset] 容器在响应之前已退出
    [queue-full] Pod 的队列已满
   *[timeout] 响应超时
  }。
follow-request-answered = 响应在 { $latency_us } 后到达。
follow-request-retried = 这次尝试失败，负载均衡器进行重试。
follow-request-sent-stale = 负载均衡器收不到控制平面的更新，于是沿用上一份列表，把请求发给 { $node } 上的 { $pod }。
follow-request-sent = 负载均衡器认为 { $node } 上的 { $pod } 已就绪，把请求发给了它。
follow-node-silent = { $value } 的心跳已停止。{ $known ->
    [yes] 控制平面已经发现。
   *[no] 控制平面还不知道。
  }
follow-node-detected = 节点控制器把 { $node } 标记为不可达。{ $evicting ->
    [yes] 其上的 Pod 会保留到容忍时间结束。
   *[no] 由于其他节点也有故障，驱逐被推迟。
  }
follow-node-back = 控制平面再次收到 { $node } 的心跳，不再驱逐其上的 Pod。
follow-node-replaced = { $value } 上已有 { $count } 个 Pod 的替代者就绪。{ $lost ->
    [0] {""}
   *[other] 另有 { $lost } 个 Pod 没有控制器，不会被替换。
  }
follow-drain-requested = API 服务器收到排空 { $value } 的请求。
follow-cordoned = { $node } 已停止调度，调度器不再向它分配新的 Pod。
follow-drain-empty = { $value } 已停止调度，没有需要驱逐的 Pod。
follow-drain-cancelled = { $value } 已恢复调度，排空随之结束。
follow-change-requested = API 服务器收到关于 { $value } 的请求，并转交给存储节点。
follow-change-rejected = 请求被拒绝：{ $why }
follow-change-unknown = API 服务器不再等待响应，无法确定请求是否会生效。
follow-spec-changed = 日志记录了 { $value } 期望的 Pod 数：{ $count }。
follow-template-changed = 日志记录了 { $value } 的另一个 Pod 模板，镜像为 { $image }。
follow-autoscaled = 自动扩缩器把 { $value } 的副本数调整为 { $count }。
follow-resized = Deployment 控制器把 { $image } 的 ReplicaSet 从 { $before } 调整为 { $count }。
follow-stalled = { $value } 在期限内没有进展。Kubernetes 只会报告，不会自动回滚。
follow-workload-ready = { $value } 已达到期望状态，{ $count } 个 Pod 就绪。
follow-workload-deleted = { $value } 已被删除。
follow-pods-created = 控制器发现 Pod 不足，{ $is_task ->
    [yes] 为 { $pods } 创建 Pod
   *[no] 创建了 { $pods }
  }。
follow-pods-bound = 调度器把 { $pods } 绑定到 { $nodes }。
follow-pods-unschedulable = 调度器找不到能容纳 { $pods } 的节点。
follow-pods-preempted = 调度器抢占 { $nodes } 上的 { $pods }，为优先级更高的 Pod 腾出空间。
follow-pods-ready = 日志记录了 { $pods } 已在 { $nodes } 上运行并就绪。
follow-pods-succeeded = 日志记录了 { $pods } 已完成。
follow-pods-failed = 日志记录了 { $pods } 已失败。
follow-pods-crashed = { $pods } 的容器在 { $nodes } 上出错退出。
follow-pods-evicted = 控制平面不再等待 { $nodes }，驱逐了 { $pods }。
follow-pods-drained = 从 { $nodes } 驱逐 { $pods } 的请求获准，并已提交到日志。
follow-pods-protected = 干扰预算阻止了对 { $pods } 的驱逐。排空操作会不断重试。
follow-pods-deleted = { $pods } 的删除操作已提交到日志。
follow-pods-removed = 控制平面移除了 { $is_task ->
    [yes] { $pods } 的旧 Pod
   *[no] { $pods }
  }。

## The step lines

follow-line-step = 逐步
follow-line-step-about = 暂停并逐步查看：{ $subject }
follow-line-invite-consensus = 写入一个值，查看它的五个步骤。
follow-line-invite-task = 提交一个任务，查看它的四个步骤。
follow-line-empty-consensus = 下一次写入的步骤会显示在这里。
follow-line-empty-task = 下一个任务的步骤会显示在这里。
follow-line-election = 选举 { $node }
follow-line-write = 写入
follow-line-read = 读取
follow-line-read-key = 读取 { $key }
follow-line-task-count = { $count } 个任务
follow-line-unnamed-task = 任务
follow-line-placement = { $task } 放到 { $node }
follow-line-the-write = 这次写入
follow-line-the-read = 这次读取
follow-line-paxos-outbids = { $node } 也发出了准备请求。它的提案编号 { $ballot } 胜过 { $other }：先比轮次，再比名称，大者胜出。
follow-line-needs = 算上自己，{ $node } 需要 { $of } 个中的 { $needed } 个。
follow-line-paxos-reported = { $senders } 报告了 { $entry }。在每个未决槽位，{ $node } 必须提议其法定人数所报告的最新值。
follow-line-paxos-adopted = { $node } 当选。{ $sender } 的承诺报告了 { $entry }，所以它必须重新提议这个值。
follow-line-paxos-reported-late = { $sender } 的承诺报告了 { $entry }，但为时已晚：{ $node } 已凭 { $voters } 的承诺当选。
follow-line-paxos-won = { $node } 凭 { $voters } 的承诺当选。它请其他副本接受首个条目（内容为空）。
follow-line-raft-won = { $node } 凭 { $voters } 的选票当选。它请其他副本追加它的首个条目（no-op）。
follow-line-covered = 前两步已在选举时完成。
follow-line-placement-is-write = 放置任务也是一次写入。它的前两步已在选举时完成。
follow-line-counts = { $of } 个副本中有 { $needed } 个确认后，{ $node } 即可确定。
follow-line-telling = 它的下一条消息会告知其他副本。
follow-line-behind = { $missing } 之后需要追赶。
follow-line-misdirected = 客户端 { $node } 把 { $value } 发给了 { $to }，但它现在不是领导者。
follow-line-unreachable = { $node } 与 { $to } 之间的网络已断开。
follow-line-no-leader = { $value } 正在等待领导者。
follow-line-no-quorum = { $node } 需要 { $of } 个副本中的 { $needed } 个，但 { $missing } 无法应答。
follow-line-refused = { $node } 需要 { $of } 票中的 { $needed } 票，但遭到了 { $refusers } 的拒绝。
follow-line-refused-log = 它的日志太旧。
follow-line-refused-term = 它的任期已过时。
follow-line-refused-rival = 对方已支持其他候选者。
follow-line-not-elected = { $node } 未能当选。
follow-line-deposed = { $node } 当选了，但在首个条目确定之前就不再是领导者。
follow-line-local = 这次读取无需日志条目。
follow-line-recording = 存储节点要先把它记入日志。
follow-line-picked = 调度器比较各节点，为{ $value } 选中 { $node }。日志记下这个决定后，任务才会启动。
follow-line-assigned = 领导者正把{ $value } 发给 { $node }。
follow-line-running = 调度器把{ $value } 分配给了 { $node }。
follow-line-exited = { $value } 已运行完毕，这会上报给领导者。
follow-line-evicted = { $value } 的 Pod 被驱逐。再次尝试需要重新排队。
follow-line-no-room = 没有节点放得下{ $value }，它在队列中等待。
follow-line-preempts = 为了给{ $value } 腾出空间，调度器抢占 { $node } 上优先级较低的 Pod。
follow-line-placing = 这 { $total } 个任务分批进入队列，由调度器逐个放置。还有 { $waiting } 个没有节点。
follow-line-all-placed = 调度器已放置全部 { $total } 个任务。作业已记下 { $succeeded } 个完成。
follow-line-silent = 领导者收不到 { $node } 的心跳。
follow-line-expired = 心跳中断的时间已经过长。
follow-line-requeued = { $value } 已从 { $from } 被驱逐，重新排队、从头开始。调度器这次选中 { $node }。
follow-line-cannot-report = { $node } 已完成{ $value }，但无法向领导者上报。
follow-line-returning = 随后 API 服务器把结果发给 { $client }。
follow-line-node-down = { $node } 已宕机，{ $value } 无法继续。
follow-line-deleted = { $value } 的 Pod 被删除。
follow-line-failed = { $value } 的 Pod 已失败。
follow-decree-title = 提案编号 { $ballot }
follow-decree-invite = 提议一个值，查看它的五个步骤。
follow-decree-empty = 下一个提案的步骤会显示在这里。
follow-decree-asked = { $node } 向接受者发送准备消息，请它们承诺不再理会更小的提案编号。
follow-decree-promised = { $node } 需要多数派的承诺，目前有 { $count }/{ $of }。
follow-decree-voted = { $node } 请接受者接受一个值。它需要多数派的投票，目前有 { $count }/{ $of }。
follow-decree-chosen = 多数派已接受这个值，因此它被选定。{ $node } 通知学习者。
follow-decree-learned = 值已选定，每个学习者都已保存。
follow-decree-outbid = 有接受者已承诺更大的提案编号，{ $node } 放弃了这个编号。
follow-decree-no-majority = { $node } 需要多数接受者，但 { $missing } 无法应答。
