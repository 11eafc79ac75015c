repeat-error-commands = 此运行有 { $count } 条命令，最多只能重复 { $most } 条。请回退或使用 --until，只重复开头部分。
repeat-error-too-long = 重复需要约 { $count } 个事件，上限为 { $most }。请减小集群或负载，或回退运行（--until）只重复开头部分。
repeat-error-overflow = 修改后的运行产生了超过 { $most } 个事件，已停止。请减小集群或负载。
repeat-error-seeds = 这种长度的运行最多只能用 { $most } 个种子比较。
repeat-error-action = 此运行没有操作 { $number }。{ OPTIONAL($numbers, before: "现有操作：", after: "。") }
repeat-error-not-editable = 无法这样编辑操作 { $number }。只能修改单条命令的字段。
repeat-error-edit = 操作 { $number }：{ $problem }
repeat-error-no-change = 这项改动不会改变任何内容，因为该运行已经使用这些值。
repeat-error-experiment = 没有名为“{ $name }”的实验。现有实验：{ $names }。
repeat-error-suggest-seed = --suggest 会比较多个种子，因此不能与 --seed 同时使用。
repeat-error-late-transfer = 添加的领导权转移最晚只能在运行结束后 { $most_us } 发生。
repeat-error-not-a-kill = 操作 { $number } 没有终止节点，因此没有可重启或标记为停止服务的节点。

repeat-action = { $time_us } 时的“{ $action }”
repeat-compared-action = { $time } 时{ $quoted ->
    [yes] 的“{ $action }”
   *[no] { $action }
  }{ $number ->
    [0] { "" }
   *[other] （操作 { $number }）
  }
repeat-action-with-roles = { $action }（{ $roles }）
repeat-action-partition = 隔离 { $nodes }
repeat-action-manifest = 应用 { $objects }
repeat-action-delete-pod = 删除 { $name }
repeat-action-delete-job = 删除 { $name }
repeat-action-rollout = 发布 { $kind } { $name } 的新版本{ OPTIONAL($images, before: "（", after: "）") }
repeat-action-forge-prepare = 冒充 { $claims } 向 { $target } 请求投票
repeat-action-add-node = 添加 { $node }
repeat-role-leader = 领导者
repeat-role-follower = 一个跟随者
repeat-role-replica = 一个副本
repeat-role-cut-off = 少数派中的一个副本
repeat-role-spare = 一个备用副本
repeat-role-holder = 运行{ $step ->
    [0] {" "}{ $about } 的 Pod{" "}
   *[other] 操作 { $step } 的任务
  }的节点
repeat-role-pod = { $step ->
    [0] { $about } 的一个 Pod
   *[other] 操作 { $step } 的一个任务
  }
repeat-role-idle = 一个空闲的计算节点
repeat-role-new = 一个新的计算节点
repeat-role-job = 操作 { $step } 的 Job
repeat-role-message = { $about }
repeat-role-earlier = 第 { $step } 个操作针对的节点
repeat-role-fault = 操作 { $step } 的故障
repeat-role-zone = 可用区 { $about }
repeat-role-minority = 不含领导者的少数派
repeat-role-leader-minority = 含领导者的少数派
repeat-role-fallback = { $about } 可用的另一个节点
repeat-role-all-replicas = 所有副本
repeat-role-zone-compute = 可用区 { $about } 的所有计算节点
repeat-role-zone-replicas = 可用区 { $about } 的所有副本
repeat-missing = { $role ->
    [leader] 当时没有领导者
    [holder] 没有节点在运行这样的 Pod
    [fallback] 该工作负载没有其他可用节点
    [idle] 没有空闲的计算节点
    [pod] 没有这样的 Pod
    [job] 没有这样的 Job
    [message] 没有这样的消息在传输
    [zone] 没有剩余的可用区
   *[other] 没有这样的副本在运行
  }
repeat-unneeded = 无需执行

repeat-idea-without = 略去 { $action }
repeat-idea-replicas = 使用 { $total } 个副本
repeat-idea-nodes = 使用 { $total } 个计算节点
repeat-idea-zones = 分布到 3 个可用区
repeat-idea-regions = 分布到 3 个区域
repeat-idea-binpack = 集中放置 Pod
repeat-idea-default = 分散放置 Pod
repeat-idea-check-quorum = 让失去法定人数的领导者主动退位
repeat-idea-authentication = 开启消息认证
repeat-idea-leader-reads = 通过领导者读取
repeat-idea-retries = 将失败的请求重试两次
repeat-idea-policy = 把请求发给最空闲的 Pod
repeat-idea-pre-stop = 添加 { $seconds } s 的 preStop 等待
repeat-idea-even = 均匀分布副本
repeat-idea-unpin = 允许 Pod 在任意节点上运行
repeat-idea-any-replica = 让客户端自行寻找领导者
repeat-idea-shorter-timeout = 将选举超时减半
repeat-idea-longer-timeout = { $count ->
    [3] 将选举超时延长到三倍
   *[other] 将选举超时延长到 { $count } 倍
  }
repeat-idea-pre-vote = 开启预投票
repeat-idea-disk = 使用更快的磁盘
repeat-idea-batches = 每批最多处理 { $total } 个写入
repeat-idea-read-index = 不经日志处理读取
repeat-idea-toleration = 将对失联节点的容忍时间缩短到 { $seconds } s
repeat-idea-longer-toleration = 容忍节点失联 { $seconds } s
repeat-idea-detection = 将发现节点失联的时间减半
repeat-idea-fitting-requests = 将资源请求减小到节点可容纳
repeat-idea-half-requests = 将资源请求减半
repeat-idea-pods = 至少运行 { $count } 个 Pod
repeat-idea-memory = 将内存限制提高到用量以上
repeat-idea-rolling-update = 先启动新 Pod 再停止旧 Pod
repeat-idea-readiness = 添加就绪探针
repeat-idea-budget = 让干扰预算允许驱逐一个 Pod
repeat-idea-keep-version = 保留上一个版本
repeat-idea-network = 修复网络
repeat-idea-check-quorum-pre-vote = 开启法定人数检查和预投票
repeat-idea-majorities = 使用多数派法定人数
repeat-idea-no-lease = 不依赖租约处理读取
repeat-idea-sound-disks = 及时修复或更换磁盘
repeat-idea-clocks = 保持时钟同步
repeat-idea-mirror = 用备用镜像仓库保证镜像可用
repeat-idea-schedulable = 保持节点可调度
repeat-idea-pool = 将节点池上限提高到 { $total }
repeat-idea-priority = 提高这些 Pod 的优先级
repeat-idea-zone-spread = 将 Pod 分布到各可用区
repeat-idea-node-spread = 要求每个 Pod 位于不同节点
repeat-idea-omit-replicas = 在自动扩缩的清单中省略 replicas
repeat-idea-optional-spread = 将 Pod 的分散规则改为偏好
repeat-idea-no-surge = 先停止一个旧 Pod 再启动新 Pod
repeat-idea-grace = 节点无心跳 { $seconds } s 后才视为失联
repeat-idea-force-deletion = { $seconds } s 后强制删除失联节点上{ $volumes ->
    [yes] 的 Pod 并分离其卷
   *[no] 被驱逐的 Pod
  }
repeat-idea-autoscaler-limit = 将自动扩缩上限提高到 { $total } 个 Pod
repeat-idea-cpu-limit = 将 CPU 限制提高到 { $amount }
repeat-idea-cpu-request = 为每个 Pod 请求 { $amount } CPU
repeat-idea-memory-request = 按实际用量请求内存
repeat-idea-quota = 提高配额以容纳这些 Pod
repeat-idea-new-budget = 添加每次只允许驱逐一个 Pod 的干扰预算
repeat-idea-no-retries = 不再重试失败的请求
repeat-idea-request-timeout = 将请求超时延长到 { $timeout_us }
repeat-idea-shorter-queue = 每个 Pod 超过 { $total } 个请求时拒绝新请求
repeat-idea-longer-queue = 允许每个 Pod 排队 { $total } 个请求
repeat-idea-endpoints = 在 { $delay_us } 内更新负载均衡器的端点
repeat-idea-grace-period = 让终止宽限期长于 preStop 等待
repeat-idea-target-port = 将 Service 指向端口 { $port }
repeat-idea-selector = 让 Service 的选择算符匹配 Pod
repeat-idea-startup-probe = 使用最多等待 { $seconds } s 的启动探针
repeat-idea-probe-target = 探测容器实际提供的端口和路径
repeat-idea-probe-timeout = 将探针超时延长到 { $seconds } s
repeat-idea-no-liveness = 移除存活探针
repeat-idea-pull-policy = 使用 IfNotPresent 拉取策略
repeat-idea-image = 更正镜像名称
repeat-idea-configuration = 创建 { $objects }
repeat-idea-backoff-limit = 将 Job 的重试上限提高到 { $total }
repeat-idea-password = 为数据库设置密码
repeat-idea-no-overlap = 禁止 CronJob 并发运行
repeat-idea-deployment = 用 Deployment 运行 Pod
repeat-idea-deadline = 延长 Job 的截止期限
repeat-idea-wider-timeout = 将选举超时的范围扩大为 { $from_us } 至 { $to_us }
repeat-idea-faster-cpu = 使用速度为四倍的 CPU
repeat-idea-learner = 将新副本作为学习者加入
repeat-idea-restore = 将{ $setting ->
    [election_timeout] 选举超时
    [heartbeat_us] 领导者的心跳间隔
    [retransmit_us] 重发消息前的等待时间
    [batch_max] 每批写入的上限
    [batch_us] 凑批的等待时间
    [queue_max] 领导者的队列长度
    [window] 并发提案的上限
    [snapshot_every] 两次快照之间的条目数
    [rejoin_as_new] “磁盘被清空的副本重新加入后才能投票”
    [checksums] “用校验和检测损坏的记录”
    [loss_ppm] 消息丢失率
    [retry_us] 客户端的重试间隔
    [timeout_us] 客户端超时
    [lease_us] 节点的心跳间隔
    [grace_us] 节点被判定失联前的时间
    [toleration_us] Pod 留在失联节点上的时间
    [pods_per_node] 每个节点的 Pod 上限
   *[other] {" "}{ $field }{" "}
  }从 { $old } 恢复为默认值 { $new }
repeat-idea-unset = 从清单中移除 { $field }
repeat-idea-assign = 将 { $field } 设为 { $value }
repeat-idea-recreate = 使用 Recreate 策略
repeat-idea-tolerate = 让 Pod 容忍污点 { $keys }
repeat-idea-no-schedule = 将污点效果由 NoExecute 改为 NoSchedule
repeat-idea-stricter-budget = 让干扰预算每次只允许驱逐其中一个 Pod
repeat-idea-prompt-readiness = 从启动起每 2 s 探测一次就绪状态
repeat-idea-key = 为 { $name } 补上缺少的键
repeat-idea-required-resources = 声明配额所限制的资源
repeat-idea-sidecars = 将 Job 中的服务容器改为原生边车
repeat-idea-limit-range = 取消 LimitRange 的限制
repeat-idea-odd-spread = 将 { $total } 个副本分布到 3 个{ $kind ->
    [regions] 区域
   *[zones] 可用区
  }
repeat-idea-move-leader = { $delay_us } 后将领导权转移给健康的副本
repeat-idea-nearest-leader = 让领导者留在 { $region }
repeat-idea-restart = 在 { $delay_us } 内恢复故障节点
repeat-idea-out-of-service = { $delay_us } 后将宕机节点标记为停止服务
repeat-idea-no-bugs = 关闭植入的缺陷

repeat-input-protocol = 协议
repeat-input-replicas = 副本数
repeat-input-replicas-of-workload = Pod 数
repeat-input-placement = 各可用区的副本数
repeat-input-compute-nodes = 计算节点数
repeat-input-zones = 可用区数
repeat-input-regions = 区域数
repeat-input-round-trip = 往返时间
repeat-input-election-timeout = 选举超时
repeat-input-heartbeat = 心跳间隔
repeat-input-disk-sync = 磁盘同步
repeat-input-scheduler = 调度器
repeat-input-policy = 策略
repeat-side-policy = { $value ->
    [random] 随机
    [round-robin] 轮询
    [least-requests] 最少请求
    [two-choices] 二选一
   *[other] { $value }
  }策略
repeat-side-scheduler = { $value ->
    [default] 分散放置 Pod
    [binpack] 集中放置 Pod
   *[other] { $label } { $value }
  }
repeat-input-initial = 启动时已有领导者
repeat-input-seed = 种子
repeat-input-action = 操作
repeat-input-order = { $time_us } 时的操作顺序
repeat-input-network-authentication = 消息认证
repeat-input-consensus-pre-vote = 预投票
repeat-input-consensus-check-quorum = 失去法定人数时退位
repeat-input-kube-toleration-us = 容忍时间
repeat-input-kube-grace-us = 节点宽限期
repeat-input-kube-lease-us = 节点心跳间隔
repeat-input-cpu-milli = CPU 请求
repeat-input-memory-mib = 内存请求
repeat-input-resources-requests-cpu = CPU 请求
repeat-input-resources-requests-memory = 内存请求
repeat-input-resources-limits-cpu = CPU 限制
repeat-input-kube-pod-gc-us = 强制删除延迟
repeat-input-kube-detach-us = 卷分离延迟
repeat-input-strategy-type = 策略
repeat-input-resources-limits-memory = 内存限制
repeat-side = { $label } { $value }
repeat-side-protocol = { $value }
repeat-side-replicas = { $count } 个副本
repeat-side-compute-nodes = { $count } 个计算节点
repeat-side-zones = { $count } 个可用区
repeat-side-regions = { $count } 个区域
repeat-side-retries = { $count ->
    [0] 不重试
   *[other] 重试 { $count } 次
  }
repeat-side-pre-stop = { $count ->
    [0] 无 preStop 等待
   *[other] preStop 等待 { $count } s
  }
repeat-side-replica = { $has ->
    [yes] 读取副本的本地状态
   *[no] 通过领导者读取
  }
repeat-side-network-authentication = { $value ->
    [yes] 有消息认证
   *[no] 无消息认证
  }
repeat-side-transfer = { $has ->
    [yes] { $time_us } 时转移领导权
   *[no] 不转移领导权
  }
repeat-side-action = { $has ->
    [yes] 有
   *[no] 没有
  } { $action }
repeat-side-replicas-of-workload = { $has ->
    [no] 不指定 Pod 数量
   *[yes] { $count } 个 Pod
  }
repeat-side-consensus-pre-vote = { $value ->
    [yes] 有预投票
   *[no] 无预投票
  }
repeat-side-consensus-check-quorum = { $value ->
    [yes] 被隔离的领导者退位
   *[no] 被隔离的领导者留任
  }
repeat-side-timeout-ms = 请求超时 { $value } ms
repeat-side-cpu-milli = CPU 请求 { $value }m
repeat-side-memory-mib = 内存请求 { $value } MiB
repeat-side-via = { $has ->
    [yes] 发给指定副本
   *[no] 发给领导者
  }
repeat-name-original = 原运行
repeat-name-unchanged = 未作修改

repeat-verdict-none = { $final ->
    [no] { $name }：尚无结论。少数几次运行中的差异可能只是运气。
   *[yes] 没有结论：{ $count } 个种子不足以区分设计与运气。
  }
repeat-verdict-better = { $name }：更好{ OPTIONAL($change, before: "，") }。
repeat-verdict-worse = { $name }：更差{ OPTIONAL($change, before: "，") }。
repeat-verdict-mixed = { $name }：有得有失{ OPTIONAL($change, before: "，") }。
repeat-verdict-unclear = { $name }：没有明显差异。
repeat-verdict-not-exercised = { $name }：未经检验。此运行中没有任何情况能检验这项修改。
repeat-verdict-both-down = 结束时两侧都仍不可用。
repeat-verdict-qualified = 部分操作无法重复。
repeat-change = { $way ->
    [fell] { $label }从 { $old } 降至 { $new }
    [rose] { $label }从 { $old } 升至 { $new }
    [equal] 两侧的{ $label }都是 { $old }
   *[none] { $label }为 { $new }，原为 { $old }
  }
repeat-open = 超过 { $value }（{ $count ->
    [0] {""}
   *[other] { $seeds } 个种子中有 { $count } 个
  }{ $figure ->
    [job_us] 未完成
    [episode_us] 仍在持续
   *[other] 仍不可用
  }）
repeat-trend-better = { $seeds } 次中有 { $count } 次更好
repeat-trend-worse = { $seeds } 次中有 { $count } 次更差
repeat-trend-higher = { $seeds } 次中有 { $count } 次更高
repeat-trend-lower = { $seeds } 次中有 { $count } 次更低
repeat-trend-unclear = 没有明显差异
repeat-trend-likely = { $seeds } 次中有 { $count } 次{ $loss ->
    [yes] 更高，可能更差
   *[no] 更低，可能更好
  }
repeat-trend-same = 相同
repeat-trend-open = 两侧都未结束
repeat-trend-incomparable = 不可比较：一侧做得更少
repeat-trend-not-exercised = 未在两侧都得到检验
repeat-trend-rare = { $total } 次中有 { $count } 次{ $loss ->
    [yes] 慢得多
   *[no] 快得多
  }
repeat-property-availability = 可用性
repeat-property-performance = 性能
repeat-property-consistency = 一致性
repeat-property-fault-tolerance = 容错性
repeat-property-scalability = 可扩展性
repeat-property-security = 安全性
repeat-property-load-balance = 负载均衡
repeat-rest = { OPTIONAL($unchanged, before: "没有变化：", after: "。") }{ OPTIONAL($idle, before: "未经检验：", after: "。") }

repeat-note-failed = { $name }：{ $action }在 { $seeds } 个种子中有 { $count } 个{ $status ->
    [partial] 只能近似重复
   *[other] 无法重复
  }（{ $problem }）。
repeat-note-more = 另有 { $count } 个操作未能完整重复。
repeat-note-violated = { $name }：{ $seeds } 个种子中有 { $count } 个违反了检查。
repeat-list-slowdown = { $cause }，此后本次运行中的操作平均耗时 { $mean_us }。
repeat-list-trimmed = { $subject }{ $note }
repeat-note-trimmed = 此运行没有保存部分操作前后的事件。这些操作沿用原来的名称，但对应的角色可能已不同。
repeat-note-nemesis = 随机故障在两侧分别抽取，因此可能不同。
repeat-note-inputs = 不止一项输入不同，结果是它们共同作用的结果。
repeat-note-shortened = { $name }：画面在共 { $length_us } 的平静时段内静止，画面中的时间和总数不含这些时段。
repeat-note-extended = 两侧都比原运行多运行 { $length_us }，以便看到结局。
repeat-note-version = 此运行由另一版本的 Synod 记录。两侧都已用当前版本重新模拟。
repeat-created = 已重复为运行 { $run }。可在 { $url } 同时观看两者
repeat-not-repeated = { $time_us } 时的“{ $action }”未能完整重复：{ $problem }。
repeat-unset = 未设置
repeat-action-remove-node = 移除 { $node }
repeat-verdict-same-design = 两侧的集群和操作相同，因此任何差异都只是运气。
repeat-verdict-both-failing = 结束时两侧的请求都仍在失败。
repeat-verdict-incomparable = { $name }：不可比较。
repeat-verdict-skipped = { $changed ->
    [yes] 这一侧
   *[no] 另一侧
  }没有经历 { $action }{ $count ->
    [0] {""}
   *[other] （{ $seeds } 个种子中的 { $count } 个）
  }。
repeat-verdict-less-work = { $changed ->
    [yes] 这一侧
   *[no] 另一侧
  }承担的工作更少，差别在于 { $action }。
repeat-verdict-rare = { $loss ->
    [yes] { $total } 个种子中有 { $count } 个慢得多，{ $others } 个快得多。
   *[no] { $total } 个种子中有 { $count } 个快得多，{ $others } 个慢得多。
  }
repeat-problem = { $kind }{ OPTIONAL($names, before: "（", after: "）") }
repeat-verdict-problems = { $form ->
    [avoids] 避免了{ $kinds }
    [ends] 结束时不再有{ $kinds }
    [adds] 新增了{ $kinds }
   *[keeps] 只有这一侧在结束时仍有{ $kinds }
  }{ $count ->
    [0] {""}
   *[other] （{ $seeds } 个种子中的 { $count } 个）
  }。
repeat-note-until = 只比较两次运行的前 { $length_us }。
repeat-note-recurs = { $name }：{ $total } 个种子中有 { $count } 个重现了该问题。
repeat-note-skipped = 不会再有变化的时段没有模拟，而是按此前的速率计入。
repeat-note-released-gaps = 早期版本缩短了这两次运行，因此其时间和数据与原运行不同。
repeat-taken = { $has ->
    [yes] 执行
   *[no] 略去
  }
repeat-question = { $title }
repeat-subject = { $form ->
    [work] 这些工作
    [outage] 这次中断
    [slowdown] 变慢的程度
   *[other] “{ $kind }”问题
  }
repeat-fate-gone = { $name }：{ $subject }消失了，{ $change }。
repeat-fate-shorter = { $name }：{ $subject }{ $cost ->
    [yes] 减轻了
   *[no] 缩短了
  }，{ $change }。
repeat-fate-longer = { $name }：{ $subject }{ $cost ->
    [yes] 加重了
   *[no] 延长了
  }，{ $change }。
repeat-fate-new = { $name }：只有这一侧出现{ $subject }，{ $change }。
repeat-fate-same = { $name }：{ $subject }基本不变，{ $change }。
repeat-fate-unclear = { $name }：{ $subject }没有明显差异，{ $change }。
repeat-fate-absent = { $name }：换用其他种子后，两侧都没有出现{ $subject }。
repeat-fate-too-early = { $name }：{ $subject }尚未结束，还无法判断。
repeat-figure-length = { $outage ->
    [yes] 中断时长
    [pods] 没有可用 Pod 的时长
   *[no] 持续时间
  }
repeat-figure-slowdown = 故障后的平均延迟
repeat-figure-cost = 本次事故中{ $label }
repeat-label-better = 更好
repeat-label-slightly-better = 略有改善
repeat-label-worse = 更差
repeat-label-better-elsewhere = 其他方面更好
repeat-label-worse-elsewhere = 其他方面更差
repeat-label-mixed = 有得有失
repeat-label-unclear = 没有明显差异
repeat-label-not-exercised = 未经检验
repeat-label-incomparable = 不可比较
repeat-label-too-early = 还无法判断
repeat-label-still-down = 仍不可用
repeat-label-still-fails = 仍然失败
repeat-verdict-futile = { $name }：{ $job ->
    [yes] Job 仍然失败
   *[no] 结束时仍不可用
  }{ $count ->
    [0] {""}
   *[other] （{ $seeds } 个种子中有 { $count } 个）
  }。
repeat-verdict-other-form = 这一侧剩下的是另一种问题：{ $kinds }。
repeat-verdict-early = { $changed ->
    [yes] 这一侧
   *[no] 另一侧
  }在执行{ $action }时尚未选出第一个领导者。
repeat-verdict-missed = 节点增多后，{ $action } 可能只是没有影响到这些 Pod。
repeat-label-void = 未生效
repeat-verdict-void = { $name }：修改未生效。
repeat-verdict-deviation = { $reason ->
    [autoscaler] 自动扩缩器将 { $workload } 调整为
   *[unplaced] 集群只为 { $workload } 运行了
  } { $count } 个 Pod，而不是 { $requested } 个。
repeat-verdict-likely-loss = 可能更差：{ $change }。
repeat-verdict-unhelped = 对{ $kind }没有明显帮助。
repeat-verdict-remaining = 结束时仍有{ $kinds }。
repeat-verdict-one-zone = 若可用区 { $zone } 整体故障，仍会失去 { $total } 个副本中的 { $lost } 个，从而失去多数派。
repeat-side-as-run = { $name }（实际 { $count } 个）
repeat-price-machines = 多用 { $count } 台机器
repeat-price-pods = 多用 { $count } 个 Pod
repeat-price-zones = 多用 { $count } 个可用区
repeat-price-regions = 多用 { $count } 个区域
repeat-price-tolerance = 可容忍的副本故障少 { $count } 个
repeat-price-elections = 网络变慢时可能发生不必要的选举
repeat-price-failover = 领导者故障后等待更久
repeat-price-pre-vote = 每次选举前多一次往返
repeat-price-disks = 需要更快的磁盘
repeat-price-eviction = 短暂故障后可能发生不必要的驱逐
repeat-price-authentication = 需要管理密钥并占用 CPU（未模拟）
repeat-price-retries = 故障期间负载更高，请求可能执行两次
repeat-price-requests = 预留的 CPU 更少，实际工作可能变慢
repeat-price-pre-stop = Pod 停止得更慢
repeat-price-readiness = 上线时要等待每个新 Pod 就绪
repeat-price-budget = 腾空节点时可能需要等待
repeat-price-larger-nodes = 需要更大的计算节点
repeat-price-check-quorum = 网络变慢时领导者可能退位
repeat-price-batches = 消息和日志条目更大
repeat-price-late-eviction = 失联节点上的 Pod 更晚被替换
repeat-price-force-deletion = Pod 可能在仍运行时就被替换
repeat-price-cpu = 每个 Pod 多用 { $count }m CPU
repeat-price-memory = 每个 Pod 多用 { $count } MiB 内存
repeat-price-cpu-limit = 每个 Pod 最多可多用 { $count }m CPU
repeat-price-memory-limit = 每个 Pod 最多可多用 { $count } MiB 内存
repeat-price-sound-network = 需要监控和维修网络
repeat-price-sound-disks = 需要监控和更换磁盘
repeat-price-sound-clocks = 需要运行时间同步服务
repeat-price-maintenance = 这些节点的维护只能推迟
repeat-price-leader-reads = 无法连接领导者时读取会失败
repeat-price-less-memory = 预留的内存更少，节点内存可能耗尽
repeat-price-priority = 其他 Pod 可能要等待或被抢占
repeat-price-fewer-retries = 短暂的故障会直接影响用户
repeat-price-waiting = 用户等待响应的时间可能更长
repeat-price-shorter-timeout = 较慢的请求会失败，而不是等到完成
repeat-price-shorter-queue = 突发的请求更早被拒绝
repeat-price-version = 新版本没有上线
repeat-price-rollout = 上线耗时从 { $old_us } 增至 { $new_us }
repeat-price-two-versions = 两个版本会同时运行，需要容纳额外 Pod 的空间
repeat-price-disruption = 可能有更多 Pod 同时不可用
repeat-price-quota = 该命名空间可能占用更多集群资源
repeat-price-attempts = 有缺陷的 Job 要更久才会失败
repeat-price-deadline = 卡住的 Job 会运行更久
repeat-price-spread = Pod 可能要等待合适的节点
repeat-price-any-node = Pod 可能运行在不合适的节点上
repeat-price-grace = 卡住的 Pod 停止得更慢
repeat-price-pre-stop-sleep = Pod 停止时多用 { $count } 秒
repeat-price-cached-image = 节点可能运行过时的镜像
repeat-price-late-readiness = 故障 Pod 会在更长时间内收到请求
repeat-price-startup = 启动时卡住的容器更晚被重启
repeat-price-liveness = 卡住的容器更晚被重启
repeat-price-no-liveness = 卡住的容器不会被重启
repeat-price-mirror = 需要维护镜像仓库的副本
repeat-price-endpoints = 负载均衡器更新得更频繁
repeat-price-confirmed-reads = 每次读取都要等待法定人数确认
repeat-price-skipped-runs = 计划中的某次运行可能无法完成
repeat-price-shared-nodes = 一次故障可能影响多个 Pod
repeat-price-unset = { $field ->
    [storageClassName] Pod 改用默认存储类的新空卷，已有数据留在旧卷上
    [runAsNonRoot] 容器可能以 root 身份运行
    [hostPort] 无法再通过节点端口访问 Pod
    [postStart] postStart 钩子的工作不再执行
    [priorityClassName] Pod 只有默认优先级
    [behavior] Pod 数量的变化可能更剧烈
    [podFailurePolicy] 每次失败都会重试，即使重试无济于事
   *[other] 依赖 { $field } 的功能不再可用
  }
repeat-price-faster-cpu = 更快的 CPU
repeat-price-learner = 学习者在提升之前不会增加容错能力
repeat-price-recreate = 发布期间没有 Pod 提供服务
repeat-price-shared-volume = 存储和程序都必须支持多方写入
repeat-price-short-grace = Pod 可能在完成工作前被终止
repeat-price-latency = 健康时操作耗时从 { $old } 升至 { $new }
repeat-price-none = 无已知代价
repeat-price-displaced = { $workload } 少运行 { $count } 个 Pod
repeat-price-stalled = 上线停滞，新版本没有完全上线
repeat-price-left-out = { $action }的目的无法达成
repeat-price-restored = 失去自定义 { $field } 带来的好处
repeat-price-transfer = 需要有人发现领导者变慢
repeat-price-preferred-leader = 每次选举后都需要有人把领导权转回来
repeat-price-handover = 转移期间有 { $length_us } 没有领导者
repeat-price-repair = 需要有人或自动化系统如此迅速地修复节点
repeat-price-out-of-service = 需要有人确认节点已关闭，并在之后移除该污点
repeat-price-idle-pods = 即使没有负载，自动扩缩器也多保留 { $count } 个 Pod
repeat-price-peak-pods = 高峰时最多需要多容纳 { $count } 个 Pod
repeat-price-pool = 节点池最多可多用 { $count } 台机器
repeat-price-headroom = 相同负载需要更多 Pod
repeat-price-replication = 程序必须在 Pod 之间共享或复制数据（未模拟）
repeat-price-unordered = Pod 不再按顺序启动和停止
repeat-price-one-pod = 新建的工作负载在扩容前只有一个 Pod
repeat-price-gradual = 上线时同时替换的 Pod 更少，且可能需要额外空间
repeat-price-late-binding = Pod 要等待卷创建完成
repeat-price-sidecars = 边车容器启动后工作才能开始
repeat-price-limit = 超出限制的 Pod 会被限流或终止
repeat-price-registry = 节点依赖镜像仓库
repeat-price-early-readiness = 探测更多，Pod 可能在预热完成前就收到请求
repeat-price-balancer = 负载均衡器必须跟踪每个 Pod 未完成的请求
repeat-price-discovery = 客户端必须知道并能连接所有副本
repeat-price-election-quorum = 选举需要多 { $count } 个副本
repeat-price-commit-quorum = 提交需要多 { $count } 个副本
repeat-price-cross-zone = 跨可用区的消息更多
repeat-price-fragmentation = 占用的节点更多，大的 Pod 可能找不到空间
repeat-price-heartbeats = 心跳消息更多
repeat-price-rejoin = 磁盘被清空的副本在法定人数重新接纳它之前不能投票
repeat-price-checksums = 记录损坏的副本修复后才能提供服务
repeat-price-detach = 仍在写入的节点可能损坏卷
repeat-list-work = 此运行没有中断或错误，因此按完成工作的快慢来评价每项修改。
repeat-list-none-helps = 这些修改对此都没有明显帮助。
repeat-list-api-server = 通常的对策是增加一个 API 服务器，但 Synod 无法模拟。
repeat-list-program = 通常的对策是修复程序，但 Synod 无法模拟。
repeat-list-empty = Synod 对此运行没有可建议的修改。可以自己试一项。
repeat-switch = { $value ->
    [yes] 开
   *[no] 关
  }
repeat-shown = { $label }（截至结束）：{ $value }
repeat-shown-violated = { $figure } · 违反 { $count } 项检查
repeat-other-ending = 假如 { $replica } { $order ->
    [first] 先回复
   *[later] 晚些回复
  }？
