episode-title = { $what }：{ $how }
episode-text = { $title }{ OPTIONAL($facts, before: "（", after: "）") }。{ $cause }
episode-comma = ，
episode-cause = 起因（{ $at_us }）：{ $action }
episode-cause-unknown = 无法从日志确定是否由某个操作引起
episode-origins = { $cause }{ OPTIONAL($others, before: "。共同起作用的还有：") }
episode-semicolon = ；
episode-length = { $ongoing ->
    [yes] 已持续 { $length_us }
   *[no] { $length_us }
  }

episode-no-quorum = 没有法定人数
episode-name-no-quorum = 没有法定人数
episode-no-leader = 没有领导者
episode-name-no-leader = 没有领导者
episode-election-loop = 中断的链路反复引发选举，已连续 { $count } 次
episode-name-election-loop = 反复选举
episode-leader-stalled = 领导者 { $leader } 不应答任何客户端
episode-former-leader-stalled = 自 { $leader } 在担任领导者期间停滞以来，没有客户端得到应答
episode-name-leader-stalled = 领导者停滞
episode-clients-cut-off = { $affected } 无法连接领导者
episode-name-clients-cut-off = 客户端被隔离
episode-unanswered = { $affected } 未得到结果
episode-name-unanswered = 操作没有结果
episode-two-leaders = { $leaders } 都自认为是领导者，但 { $newest } 是最后当选的
episode-name-two-leaders = 两个领导者
episode-write-overwritten = { $affected } 日志中{ $write ->
    [unnamed] 有未提交的写入被覆盖
   *[other] 未提交的写入 { $write } 被覆盖
  }
episode-name-write-overwritten = 写入被覆盖
episode-stale-read = { $affected } 从 { $replica } 读到过期的值 { $key }={ $value }，而 { $key }={ $latest } 已提交
episode-name-stale-read = 读到过期的值
episode-forgery-accepted = 认证已关闭，{ $affected } 接受了伪造、篡改或重放的消息
episode-name-forgery-accepted = 伪造消息被接受
episode-kubernetes-stopped = 没有 API 服务器，Kubernetes 已停止{ $jobs ->
    [0] { "" }
   *[other] ，{ $jobs } 个 Job 在等待
  }
episode-name-kubernetes-stopped = Kubernetes 停止
episode-workload-down = { $affected } 没有可提供服务的 Pod
episode-name-workload-down = 工作负载不可用
episode-crash-loop = { $affected } 反复崩溃
episode-name-crash-loop = 崩溃循环
episode-workload-not-started = { $affected } 尚未启动
episode-name-workload-not-started = 工作负载未启动
episode-rollout-stalled = { $affected } 的滚动更新已停滞
episode-name-rollout-stalled = 滚动更新停滞
episode-pods-not-ready = { $affected } 缺少部分 Pod
episode-name-pods-not-ready = Pod 未就绪
episode-pods-terminating = { $affected } 正在等待 { $pod }：{ $node } 不可达期间，该 Pod 一直处于 Terminating 状态
episode-name-pods-terminating = Pod 卡在 Terminating 状态
episode-requests-failing = 发往 { $affected } 的请求失败
episode-name-requests-failing = 请求失败
episode-tasks = 任务 { $tasks }
episode-task-unschedulable = { $affected } 正在等待节点
episode-name-task-unschedulable = 任务无法调度
episode-task-interrupted = { $named ->
    [0] { $affected } 的任务无法运行
   *[other] { $affected } 无法运行
  }
episode-name-task-interrupted = 任务中断
episode-task-backoff = { $named ->
    [0] { $affected } 正在等待重试任务
   *[other] { $affected } 正在等待重试
  }
episode-name-task-backoff = 任务等待重试
episode-task-failed = { $named ->
    [0] { $affected } 的任务失败
   *[other] 任务 { $tasks } 的一次尝试失败
  }
episode-name-task-failed = 任务尝试失败
episode-task-rerun = { $named ->
    [0] { $affected } 重新运行了任务
   *[other] { $affected } 开始了新的尝试
  }
episode-name-task-rerun = 任务重试
episode-job-failed = { $affected } 失败，原因为 { $why }
episode-name-job-failed = Job 失败
episode-drain-blocked = { $node } 的腾空正在等待，因为 PodDisruptionBudget { $budgets } 不允许驱逐
episode-name-drain-blocked = 节点腾空受阻

episode-reason-electing = 已有足够的副本恢复，但尚未选出领导者
episode-reason-overdue = 首次选举迟迟未完成
episode-reason-returned = { $replica } 曾与领导者失去联系，恢复联系后迫使它下台
episode-reason-overloaded = 工作到达的速度超过了集群的响应速度
episode-reason-cut-off = 客户端无法与它连接
episode-reason-no-reply = { $replica } 未及时应答
episode-reason-redirected = { $replica } 答复自己不是领导者
episode-reason-no-room = 调度器没有为 Pod 找到节点
episode-reason-full = 所有节点的剩余资源都不足
episode-reason-too-large = Pod 请求的资源超过任何节点的容量
episode-reason-image = 无法拉取镜像
episode-reason-config = 容器的配置不完整
episode-reason-crashing = 容器反复退出
episode-reason-out-of-memory = 容器 { $container } 内存不足
episode-reason-liveness-probe = 容器 { $container } 的存活探针失败
episode-reason-startup-probe = 容器 { $container } 的启动探针失败
episode-reason-exiting = 容器 { $container } 以退出码 { $code } 退出
episode-reason-not-ready = Pod 一直未就绪
episode-reason-no-pods = 尚未创建新的 Pod
episode-reason-last-node-down = 最后一个 Pod 所在的 { $node } 宕机了
episode-reason-last-node-paused = 最后一个 Pod 所在的 { $node } 被暂停了
episode-reason-last-no-route = 请求失去了通往 { $node } 上最后一个 Pod 的路由
episode-reason-last-evicted = 最后一个 Pod 被从 { $node } 驱逐
episode-reason-last-deleted = 最后一个 Pod 被删除
episode-reason-last-stopped = 最后一个 Pod 的容器已停止
episode-reason-last-unready = { $node } 上的最后一个 Pod 被标记为未就绪
episode-reason-last-deselected = 其选择器不再匹配最后一个 Pod
episode-reason-scaled-to-zero = { $workload } 被缩容到零
episode-reason-workload-deleted = { $workload } 被删除
episode-reason-node-stopped = 所在节点已停止
episode-reason-preempted = 其 Pod 被抢占
episode-reason-removed = 其 Pod 被驱逐或删除
episode-reason-exit-code = 退出码为 { $code }{ OPTIONAL($why, before: "，") }
episode-reason-status = 其 Pod 的阶段为 Failed{ OPTIONAL($why, before: "，") }
episode-reason-still-running = 上一次运行在 { $node } 上尚未停止

episode-cost-failed-requests = { $count } 个请求失败
episode-cost-unanswered-operations = { $count } 个操作未获应答
episode-cost-unanswered-api-requests = { $count } 个 API 请求未获应答
episode-cost-failed-tasks = { $count } 次任务尝试失败
episode-cost-rerun-tasks = { $count } 次重新运行
episode-cost-stale-reads = { $count } 次读到过期的值
episode-cost-overwritten-writes = { $count } 次写入被覆盖
episode-cost-accepted-forgeries = { $count } 条伪造消息被接受

episode-action-node-killed = { $role ->
    [leader] 领导者{ " " }
    [follower] 跟随者{ " " }
   *[other] { "" }
  }{ $node } 宕机
episode-action-node-crashed = { $node } { $fault ->
    [failing-disk] 在写入故障磁盘时
    [torn-write] 在写入中途
   *[other] 因伪造或被改动的消息而
  }崩溃
episode-action-node-paused = { $role ->
    [leader] 领导者{ " " }
    [follower] 跟随者{ " " }
   *[other] { "" }
  }{ $node } 被暂停
episode-action-isolate-node = { $role ->
    [leader] 领导者{ " " }
    [follower] 跟随者{ " " }
   *[other] { "" }
  }{ $node } 被隔离{ OPTIONAL($way) ->
    [deaf] （无法接收消息）
    [mute] （无法发送消息）
   *[other] { "" }
  }
episode-action-node-restarted = { $node } 重启
episode-action-node-resumed = { $node } 恢复运行
episode-action-partition = 网络发生分区{ OPTIONAL(ZONE($label), before: "（", after: "）") }
episode-action-heal-network = 网络恢复
episode-action-deliver-message = 手动投递了一条消息
episode-action-heal-partition = 分区恢复
episode-action-heal-everything = 所有故障已修复
episode-action-set-authentication = 消息认证已{ $on ->
    [yes] 开启
   *[no] 关闭
  }
episode-action-set-rate = 流量设为每个客户端每秒 { $rate } 次
episode-action-set-background = 流量已{ $on ->
    [yes] 开启
   *[no] 关闭
  }
episode-action-submit-tasks = 提交了 { $count } 个任务
episode-action-work-raised = 每个请求的 CPU 时间增至 { $work_ms } ms，每秒 { $rate } 个请求
episode-action-patch = 请求修改 { $kind } { $name }：{ $changes }
episode-action-scoring = 已请求调度器{ $scoring ->
    [pack] 将 Pod 集中到少数节点
   *[spread] 将 Pod 分散到各节点
  }
episode-action-api-request = { OPTIONAL($requester, after: " ") }已请求{ $verb ->
    [create] 创建
    [delete] 删除
    [evict] 驱逐
   *[other] 修改
  } { $kind }{ OPTIONAL($name, before: " ") }
episode-action-nodes-killed = { $nodes } 同时宕机
episode-action-nodes-paused = { $nodes } 同时被暂停
episode-action-links-cut = { $nodes } 之间的多条链路同时被切断
episode-action-zone-failed = 可用区 { $zone } 宕机
episode-action-cut-link = { LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) }链路被切断
episode-action-heal-link = { LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) }链路已恢复
episode-action-set-network = 已把丢包设为 { $loss_ppm }，重复设为 { $duplicate_ppm }，乱序设为 { $reorder_ppm }
episode-action-make-ring = 已将存储节点分区成环形
episode-action-make-bridge = 已将存储节点分成两半，仅由 { $node } 桥接
episode-action-split-majority = 已将存储节点分成两组，领导者在{ NAME($leader) }一侧
episode-action-delay-link = { LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) }消息被延迟 { $delay_us }
episode-action-lose-on-link = { LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) }消息开始有 { $loss_ppm } 丢失
episode-action-duplicate-on-link = { LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) }消息开始有 { $duplicate_ppm } 重复
episode-action-reorder-link = { LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) }消息开始有 { $reorder_ppm } 乱序
episode-action-corrupt-link = { LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) }消息开始有 { $corrupt_ppm } 损坏
episode-action-limit-bandwidth = { LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) }消息被限速为每秒 { $bytes_per_s } 字节
episode-action-tamper-on-link = { LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) }消息开始有 { $tamper_ppm } 被入侵者篡改
episode-action-replay-on-link = { LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) }消息开始有 { $replay_ppm } 被入侵者重放
episode-action-hold-message = 一条消息被拦截
episode-action-release-message = 一条被拦截的消息被放行
episode-action-drop-message = { LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) }一条消息被丢弃
episode-action-selected-messages = 选中的消息已被{ $type ->
    [drop-message] 丢弃
    [duplicate-message] 重复发送
    [hold-message] 拦截
   *[deliver-message] 手动投递
  }
episode-action-duplicate-message = { LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) }一条消息被重复发送
episode-action-delay-message = { LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) }一条消息被延迟 { $by_us }
episode-action-reorder-message = { LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) }一条消息被移到下一条之后
episode-action-edit-message = 一条消息的字段 { $field } 被改为 { $value }
episode-action-replay-message = 入侵者重放了一条消息
episode-action-forge-prepare = 入侵者冒充 { $claims } 向 { $target } 请求投票
episode-action-forge-message = 入侵者冒充 { $claims } 向 { $target } 发送了伪造的{ NAME($kind) }消息
episode-action-step-clock = 已使 { $node } 的墙上时钟跳变 { $by_us }
episode-action-skew-clock = 已使 { $node } 的墙上时钟偏差 { $offset_us }
episode-action-drift-clock = 已使 { $node } 的时钟漂移 { $drift_ppm }
episode-action-slow-disk = 已使 { $node } 的磁盘耗时变为 { $times } 倍
episode-action-fill-disk = { $node } 的磁盘被写满
episode-action-fail-disk = { $node } 的磁盘发生故障
episode-action-lose-fsync = 已使 { $node } 的磁盘忽略 fsync
episode-action-tear-write = { $node } 被设为在下一次写入中途崩溃
episode-action-rot-disk = 已损坏 { $node } 磁盘上的一个值{ OPTIONAL($key, before: "：") }
episode-action-wipe-disk = { $node } 的磁盘被清空
episode-action-stop-registry = 已停止镜像仓库
episode-action-remove-image = 已从镜像仓库删除 { $image }
episode-action-end-fault = 故障 { $fault } 已修复
episode-action-time-out-node = 已{ HAS($timer) ->
    [yes] 让 { $node } 的 { OPTIONAL($timer) } 定时器立即到期
   *[no] 让 { $node } 的选举计时器立即超时
  }
episode-action-set-delivery = 已改为{ $manual ->
    [yes] 手动
   *[no] 自动
  }投递
episode-action-add-node = 已增加机器 { $node }{ OPTIONAL(ZONE($zone), before: "，位于可用区 ") }
episode-action-remove-node = 已移除机器 { $node }
episode-action-put-key = 在 { $client } 上发起了写入 { $key }={ $value }{ OPTIONAL($via, before: "，发往 ") }
episode-action-get-key = 在 { $client } 上发起了对 { $key } 的读取{ OPTIONAL($via, before: "，发往 ") }{ OPTIONAL($replica, before: "，读取 ", after: " 的本地状态") }
episode-action-delete-key = 在 { $client } 上发起了对 { $key } 的删除
episode-action-set-nemesis = 已请求每 1,000 s 注入 { $per_1000_s } 次随机故障
episode-action-resume-rollout = 已请求恢复 { $name } 的上线
episode-action-pause-rollout = 已请求暂停 { $name } 的上线
episode-action-set-load = 已请求给 { NAME($kind) } { $name } 施加 { $cpu_milli }m CPU 的负载
episode-action-label-node = 已请求给 { $node } 加上标签 { $key }{ OPTIONAL($value, before: "=") }
episode-action-transact = 已请求以 { $client } 的身份在一个事务中{ OPTIONAL($put, before: "写入 ") }{ OPTIONAL($delete, before: "，删除 ") }{ OPTIONAL($expect, before: "，前提是 ") }
episode-action-read-range = 已请求以 { $client } 的身份读取{ OPTIONAL($start, before: "从 ", after: " 起") }{ OPTIONAL($end, before: "到 ", after: " 之前") }的键
episode-action-append-key = 已请求以 { $client } 的身份将 { $value } 追加到 { $key }
episode-action-compare-and-set = 已请求以 { $client } 的身份，若 { $key } 为“{ $expected }”则设为“{ $value }”
episode-action-submit-computation = 提交了 { $pieces } 个任务来计算{ NAME($what) }
episode-action-transfer-leadership = 已请求将领导权转移给 { $node }
episode-action-add-replica = 已请求将 { $node } 加为投票成员
episode-action-remove-replica = 已请求将 { $node } 移出投票成员
episode-action-add-learner = 已请求将 { $node } 加为学习者
episode-action-cordon-node = 已请求停止向 { $node } 调度
episode-action-uncordon-node = 已请求恢复向 { $node } 调度
episode-action-drain-node = 已请求腾空 { $node }
episode-action-taint-node = 已请求给 { $node } 加上污点 { $key }:{ $effect }
episode-action-untaint-node = 已请求移除 { $node } 的污点 { $key }
episode-action-delete-job = 已请求删除 Job { $name }
episode-action-delete-tasks = 已请求删除任务 { $tasks }
episode-action-delete-pod = 已请求删除 Pod { $name }
episode-action-delete-object = 已请求删除 { NAME($kind) } { $name }
episode-action-evict-pod = 已请求驱逐 { $name }
episode-action-scale-object = 已请求把 { NAME($kind) } { $name } 扩缩到 { $replicas }
episode-action-undo-rollout = 已请求回滚 { NAME($kind) } { $name }
episode-action-restart-rollout = 已请求重启 { NAME($kind) } { $name }
episode-action-set-image = 已请求把 { NAME($kind) } { $name } 的镜像设为 { $image }

episode-problems = { $count } 个问题
episode-problem-details = 更多信息
episode-problems-omitted = 另有 { $count } 个，将在以上问题结束后列出。
episode-election-due = 下一个选举计时器将在 { $seconds } 秒后超时
episode-missing-port = Service { $name } 没有可用端点：没有 Pod 具有其目标端口“{ $port }”
episode-fault-down = { $affected } 已宕机
episode-fault-paused = { $affected } 已暂停
episode-fault-cordoned = { $affected } 已停止调度，不再接收新的 Pod
episode-fault-out-of-service = { $affected } 已标记为停止服务，不再接收新的 Pod
episode-fault-wiped = { $affected } 的磁盘已被清空
episode-fault-blank = { $affected } 丢失了数据，正等待法定人数同意其重新加入
episode-fault-partition = 网络分区将 { $affected } 与其余节点隔开
episode-fault-cut = { $count ->
    [1] 从 { $src } 到 { $dst } 的
   *[other] { $src } 与 { $dst } 之间的
  }链路已切断
episode-api-stopped = 无法提交、调度或替换任何 Pod
episode-fault-held = 从 { $src } 发往 { $dst } 的一条消息被扣留
episode-fault-authentication = 认证已关闭，节点会接受伪造的消息
episode-fault-nemesis = 正在注入随机故障
episode-fault-manual = 当前为手动投递，消息和计时器都在等待
episode-repair-restart = 重启{ OPTIONAL($nodes, before: " ") }
episode-repair-resume = 恢复运行{ OPTIONAL($nodes, before: " ") }
episode-repair-uncordon = 恢复调度{ OPTIONAL($nodes, before: " ") }
episode-repair-untaint = 移除污点
episode-repair-api-first = 先恢复 API 服务器
episode-repair-heal = 修复
episode-repair-end-faults = 结束这些故障
episode-repair-release = 放行
episode-repair-turn-on = 开启
episode-repair-turn-off = 关闭
episode-repair-undo = 回滚
episode-repair-cancel = { $count ->
    [1] 取消任务
   *[other] 取消 { $count } 个任务
  }
episode-repair-delete = 删除 { $kind } { $name }
episode-repair-scale = 将 { $name } 的副本数设为 { $replicas }
episode-repair-add-node = 添加节点
episode-repair-out-of-service = 将 { $node } 标记为停止服务
episode-repair-shut-down = 关闭 { $node } 并标记为停止服务
episode-repair-stop-clients = 停止客户端流量
episode-repair-stop-requests = 停止请求
episode-repair-reduce-load = 降至每秒 { $rate } 个，每个 { $work_ms } ms
