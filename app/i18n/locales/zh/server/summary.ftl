summary-leader = { $node } 成为领导者
summary-outage = { $ongoing ->
    [yes] 至今已不可用
   *[no] 不可用
  } { $length_us }：{ $cause }
summary-then = ，随后
summary-cause-no-leader = 没有领导者
summary-cause-no-quorum = 没有法定人数
summary-cause-unreachable = 客户端都无法连接领导者
summary-cause-overloaded = 领导者过载
summary-cause-stalled = 领导者未应答任何请求
summary-cause-workload = { $workloads } 没有就绪的 Pod
summary-unanswered = 客户端操作未得到结果（共 { $count } 个）
summary-requests-failed = 从此处起，共有 { $count } 个发往 Service 的请求失败
summary-tasks-finished = 任务完成（共 { $count } 个）
summary-tasks-rerun = 任务重新运行（共 { $count } 次）
summary-pods-evicted = Pod 被驱逐（共 { $count } 个）
summary-pods-preempted = Pod 被抢占（共 { $count } 个）
summary-violation = 违反规则{ OPTIONAL($assumption, before: "（超出故障模型：", after: "）") }：{ $what }
summary-stopped = 报告发生内部错误，此后的情况未知：{ $error }
summary-trimmed = 此前 { $length_us } 的情况未知：事件未保留
summary-late-start = 演示的录制从这里开始，各项数据不含之前的 { $length_us }
summary-downtime = 不可用时长
summary-range = 从 { $from_us } 到 { $to_us }{ $partial ->
    [yes] （保留策略已删除更早的事件）
   *[no] { "" }
  }：
summary-omitted = 另有 { $count } 行未列出。
summary-headline-killed = 领导者宕机 { $count } 次
summary-headline-outages = { $count ->
    [0] 始终可用
   *[other] 不可用 { $count } 次，共 { $length_us }
  }
summary-headline-no-leader = 未选出领导者
summary-headline-violated = 违反 { $count } 项检查
summary-resumed = 领导者 { $node } 又具备了提交的条件
summary-cause-requests = 发往 { $services } 的请求全部失败
summary-headline-two-leaders = 同时有两个领导者
summary-headline-election-loop = 反复选举
summary-headline-rollout-stalled = 滚动更新停滞
summary-headline-workload-not-started = 工作负载启动受阻
summary-headline-task-unschedulable = 任务等待节点
summary-headline-kubernetes-stopped = Kubernetes 曾停止
summary-headline-crash-loop = { $count } 次崩溃循环
summary-headline-drain-blocked = 节点腾空受阻
summary-headline-job-failed = { $count } 个 Job 失败
summary-headline-trimmed = 部分情况未知
summary-words-kill = 宕机 | 杀死 | 杀掉 | 杀 | 崩溃 | 挂掉 | 挂 | 死掉 | 死 | 干掉 | 终止 | 故障 | 失效
summary-words-pause = 暂停 | 冻结
summary-words-restart = 重启 | 重新启动 | 复活
summary-words-partition = 网络分区 | 分区 | 脑裂
summary-words-heal = 修复 | 网络恢复
summary-words-election = 选举 | 当选
summary-words-failover = 故障转移 | 领导者切换 | 领导者变更 | 换主 | 新领导者
summary-words-outage = 不可用 | 服务中断 | 中断
summary-words-downtime = 停机 | 宕机时间
summary-words-unanswered = 未应答 | 未获应答 | 超时
summary-words-violation = 违例 | 违反 | 违规
summary-words-rerun = 重新运行 | 重跑
summary-words-finish = 完成
summary-words-evict = 驱逐
summary-words-preempt = 抢占
summary-words-write = 写入
summary-words-rollout = 滚动更新
summary-words-twice = 运行了两次 | 运行两次 | 执行了两次 | 执行两次 | 完成了两次 | 跑了两次 | 生效了两次 | 重复执行 | 重复运行
summary-words-lost-write = 写入丢失 | 丢失的写入 | 丢失写入 | 写入丢了 | 数据丢失 | 没有生效 | 未生效
summary-words-no-quorum = 法定人数 | 没有法定人数 | 失去法定人数 | 法定人数丢失 | 失去多数派
summary-words-no-leader = 没有领导者 | 无主
summary-words-overloaded = 过载
summary-words-leader = 领导者 | 领导 | 主节点
summary-words-follower = 跟随者 | 从节点
summary-words-compute = 计算节点 | 工作节点
summary-words-failed-request = 请求失败 | 失败的请求
summary-words-more = 超过 | 大于 | 多于
summary-words-least = 至少
summary-words-fewer = 少于 | 小于
summary-words-most = 最多 | 至多
summary-words-plus = 以上
summary-words-ms = 毫秒
summary-words-seconds = 秒
summary-words-minutes = 分钟
summary-words-and = 并且 | 和 | 然后 | 且 | ， | 、
summary-words-several = 多个 | 多次
summary-words-0 = 没有 | 无 | 零
summary-words-1 = 一
summary-words-2 = 两 | 二
summary-words-3 = 三
summary-words-4 = 四
summary-words-5 = 五
summary-words-6 = 六
summary-words-7 = 七
summary-words-8 = 八
summary-words-9 = 九
summary-words-10 = 十
summary-words-ignored = 的 | 了 | 被 | 个 | 次 | 位 | 台 | 我 | 有 | 过 | 那 | 哪 | 把 | 运行 | 节点 | 发生 | 连续 | 时间 | 时长 | 多久 | 查找

## How a search was understood. The lists of words only select a note.

summary-words-or = 或 | 或者
summary-words-not = 不 | 未 | 没 | 不是
summary-words-order = 之前 | 之后 | 前 | 后 | 然后 | 期间
summary-words-split-brain = 脑裂
summary-note-or = 无法理解{ $words }。运行必须满足所有条件，请分别搜索。
summary-note-not = 无法理解{ $words }。要排除某件事，请用“没有”，例如“没有分区”。
summary-note-order = 无法理解{ $words }。搜索不检查事件的先后顺序。
summary-note-failed-request = { $words }只查找发往 Service 的请求。要查找超时的客户端操作，请搜索“超时”。
summary-note-split-brain = { $words }会找到任何分区。要查找同时有两个领导者的运行，请按异常筛选。
summary-note-plain = { $words }仅按普通文本匹配，措辞不同的运行会被漏掉；筛选条件则是精确的。
summary-note-ignored = 已忽略{ $words }。
summary-note-follower = 只有存在领导者时，其他副本才算跟随者。
summary-note-no-condition = 没有识别出任何条件，因此只搜索了名称。请试试筛选条件。
summary-note-partial = 有 { $count } 个运行的部分情况未知，可能被误列或漏掉。
summary-note-unreadable = 有 { $count } 个运行的日志无法读取，可能被误列或漏掉。
summary-condition-text = 文本“{ $words }”
summary-condition-count = 次数 { $sign } { $count }
summary-condition-length = { $total ->
    [yes] 总时长
   *[no] 单次时长
  } { $sign } { $seconds } 秒
summary-filter-protocol = 协议
summary-filter-replicas = 副本数
summary-filter-action = 操作
summary-filter-episode = 异常
summary-filter-downtime = 停机时间
summary-filter-no-downtime = 无
summary-filter-some-downtime = 有
summary-filter-least = 至少 { $seconds } 秒
summary-topic-kill = 节点宕机
summary-topic-pause = 节点暂停
summary-topic-restart = 重启
summary-topic-partition = 分区、隔离或链路切断
summary-topic-heal = 修复
summary-topic-write = 手动写入
summary-topic-rollout = 滚动更新命令
summary-topic-network = 网络质量变化
summary-topic-disk = 磁盘故障
summary-topic-clock = 时钟故障
summary-topic-forgery = 伪造、篡改或重放消息
summary-topic-membership = 成员变更
summary-topic-election = 选出领导者
summary-topic-failover = 领导者更换
summary-topic-outage = 不可用
summary-topic-unanswered = 未得到响应的操作
summary-topic-violation = 违反检查
summary-topic-rerun = 任务重新运行
summary-topic-finish = 任务完成
summary-topic-evict = Pod 被驱逐
summary-topic-preempt = Pod 被抢占
summary-topic-twice = 发生了两次的任务或写入
summary-topic-lost-write = 从未生效的写入
summary-topic-no-quorum = 没有法定人数
summary-topic-no-leader = 没有领导者
summary-topic-overloaded = 领导者过载
summary-topic-leader = 领导者
summary-topic-follower = 跟随者
summary-topic-compute = 计算节点

## Incidents

summary-incident-label = 事故
summary-incident = { $cause }，{ $effect }
summary-incident-time = { $form ->
    [start] 运行开始时
   *[plain] { $time_us } 时
  }，{ $what }
summary-incident-overload = 集群过载
summary-incident-unexplained = 出现了原因未知的问题
summary-incident-harm = { $kind ->
    [no-quorum] 集群有 { $length_us } 没有法定人数
    [no-leader] 集群有 { $length_us } 没有领导者
    [election-loop] 集群连续进行了 { $count } 次选举
    [leader-stalled] 领导者 { $leader } 有 { $length_us } 未应答任何客户端
    [clients-cut-off] { $affected } 有 { $length_us } 无法连接领导者
    [two-leaders] { $leaders } 有 { $length_us } 都自认为是领导者
    [kubernetes-stopped] Kubernetes 有 { $length_us } 没有 API 服务器
    [workload-down] { $affected } 有 { $length_us } 没有可提供服务的 Pod
    [crash-loop] { $affected } 反复崩溃了 { $length_us }
    [workload-not-started] { $affected } 有 { $length_us } 未能启动
    [rollout-stalled] { $affected } 的滚动更新停滞了 { $length_us }
    [pods-not-ready] { $affected } 有 { $length_us } 缺少部分 Pod
    [pods-terminating] { $affected } 等待 { $node } 上终止中的 Pod 达 { $length_us }
    [task-unschedulable] { $affected } 等待节点 { $length_us }
    [task-interrupted] 一个任务有 { $length_us } 无法运行
    [task-backoff] { $affected } 等待重试 { $length_us }
    [drain-blocked] { $node } 的腾空受阻 { $length_us }
    [job-failed] { $affected } 失败
    [requests-failing] 发往 { $affected } 的 { $failures } 个请求失败
    [unanswered] { $failures } 个操作未得到结果
    [stale-read] { $failures } 次读取返回了过期的值
    [write-overwritten] { $failures } 次未提交的写入被覆盖
    [forgery-accepted] { $failures } 条伪造、篡改或重放的消息被接受
    [task-failed] { $failures } 次任务尝试失败
   *[task-rerun] 任务又尝试了 { $failures } 次
  }{ $ongoing ->
    [yes] （仍在持续）
   *[no] { "" }
  }
summary-incident-details = { $sentence }{ OPTIONAL($how, before: "：") }{ OPTIONAL($contributing, before: "。共同起作用的还有：") }{ OPTIONAL($others, before: "。其他影响：") }
summary-incident-effect = { $title }{ OPTIONAL($facts, before: "（", after: "）") }{ $more ->
    [0] { "" }
   *[other] ，另有 { $more } 个同类问题
  }
summary-incident-reruns = { $count } 个任务重新开始
