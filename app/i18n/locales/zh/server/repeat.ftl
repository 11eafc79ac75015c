repeat-error-commands = 此运行有 { $count } 条命令，最多只能重复 { $most } 条。请回退或使用 --until，只重复开头部分。
repeat-error-too-long = 重复需要约 { $count } 个事件，上限为 { $most }。请减小集群或负载，或回退运行（--until）只重复开头部分。
repeat-error-overflow = 修改后的运行产生了超过 { $most } 个事件，已停止。请减小集群或负载。
repeat-error-seeds = 这种长度的运行最多只能用 { $most } 个种子比较。
repeat-error-action = 此运行没有操作 { $number }。{ OPTIONAL($numbers, before: "现有操作：", after: "。") }
repeat-error-not-editable = 无法这样编辑操作 { $number }。只能修改单条命令的字段。
repeat-error-edit = 操作 { $number }：{ $problem }
repeat-error-experiment = 没有名为“{ $name }”的实验。现有实验：{ $names }。

repeat-action = { $time_us } 时的“{ $action }”
repeat-action-partition = 隔离 { $nodes }
repeat-action-manifest = 应用 { $objects }
repeat-action-delete-pod = 删除 { $name }
repeat-action-delete-job = 删除 { $name }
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
repeat-role-earlier = 操作 { $step } 的目标
repeat-role-fault = 操作 { $step } 的故障
repeat-role-zone = 领导者之外的一个可用区
repeat-role-leader-zone = 领导者所在的可用区
repeat-role-minority = 不含领导者的少数派
repeat-role-leader-minority = 含领导者的少数派
repeat-missing = { $role ->
    [leader] 当时没有领导者
    [holder] 没有节点在运行这样的 Pod
    [idle] 没有空闲的计算节点
    [pod] 没有这样的 Pod
    [job] 没有这样的 Job
    [message] 没有这样的消息在传输
    [zone] 没有剩余的可用区
   *[other] 没有这样的副本在运行
  }
repeat-unneeded = 无需执行

repeat-idea-without = 没有 { $action }
repeat-idea-protocol = 改用 { $name }
repeat-idea-replicas = 有 { $total } 个副本
repeat-idea-nodes = 有 { $total } 个计算节点
repeat-idea-zones = 有 3 个可用区
repeat-idea-regions = 有 3 个区域
repeat-idea-binpack = 调度器集中放置 Pod
repeat-idea-default = 使用默认调度器
repeat-idea-check-quorum = 失去法定人数的领导者主动退位
repeat-idea-authentication = 消息经过认证
repeat-idea-leader-reads = 通过领导者读取
repeat-idea-retries = { $value ->
    [0] 请求不重试
   *[other] 失败的请求重试 { $value } 次
  }
repeat-idea-policy = 负载均衡器使用 { $value }
repeat-idea-pre-stop = Pod 有 { $seconds } s 的 preStop 等待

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
repeat-input-seed = 种子
repeat-input-time-us = 时间
repeat-input-network-authentication = 消息认证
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
repeat-side-action = { $has ->
    [yes] 有
   *[no] 没有
  } { $action }
repeat-name-original = 原运行
repeat-name-unchanged = 未作修改

repeat-verdict-none = { $final ->
    [no] 尚无结论。少数几次运行中的差异可能只是运气。
   *[yes] 没有结论：{ $count } 个种子不足以区分设计与运气。
  }
repeat-verdict-better = { $name }：更好，{ $gain }{ OPTIONAL($price, before: "；代价是") }。
repeat-verdict-worse = { $name }：更差，{ $price }。
repeat-verdict-mixed = { $name }：有得有失，{ $gain }，但{ $price }。
repeat-verdict-unclear = { $name }：没有明显差异{ OPTIONAL($price, before: "，只是") }。
repeat-verdict-not-exercised = { $name }：未经检验。此运行中没有任何情况能检验这项修改。
repeat-verdict-both-down = { $sentence }结束时两侧都仍不可用。
repeat-verdict-qualified = { $sentence }部分操作无法重复。
repeat-change = { $label }从 { $old } { $falls ->
    [yes] 降至
   *[no] 升至
  } { $new }
repeat-open = 超过 { $value }（{ $all ->
    [yes] {""}
   *[no] { $count } 个种子
  }{ $figure ->
    [job_us] 未完成
   *[other] 仍不可用
  }）
repeat-trend-better = { $seeds } 个中 { $count } 个更好
repeat-trend-worse = { $seeds } 个中 { $count } 个更差
repeat-trend-higher = { $seeds } 个中 { $count } 个更高
repeat-trend-lower = { $seeds } 个中 { $count } 个更低
repeat-trend-unclear = 没有明显差异
repeat-trend-same = 相同
repeat-trend-open = 两侧都未结束
repeat-trend-incomparable = 不可比较：一侧应答更少
repeat-trend-not-exercised = 未在两侧都得到检验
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
repeat-note-trimmed = 此运行没有保存部分操作前后的事件。这些操作沿用原来的名称，但对应的角色可能已不同。
repeat-note-nemesis = 随机故障在两侧分别抽取，因此可能不同。
repeat-note-inputs = 不止一项输入不同，结果是它们共同作用的结果。
repeat-note-shortened = 两侧都略去了共 { $length_us } 的平静时段。所有时间均以缩短后的运行为准。
repeat-note-extended = 两侧都比原运行多运行 { $length_us }，以便看到最后一个操作的效果。
repeat-note-version = 此运行由另一版本的 Synod 记录。两侧都已用当前版本重新模拟。
repeat-created = 已重复为运行 { $run }。可在 { $url } 同时观看两者
repeat-not-repeated = { $time_us } 时的“{ $action }”未能完整重复：{ $problem }。
repeat-unset = 未设置
repeat-action-remove-node = 移除 { $node }
repeat-verdict-same-design = 两侧的集群和操作相同，因此任何差异都只是运气。
repeat-verdict-both-failing = { $sentence }结束时两侧的请求都仍在失败。
repeat-note-until = 只比较两次运行的前 { $length_us }。
repeat-taken = { $has ->
    [yes] 执行
   *[no] 略去
  }
repeat-role-largest-zone = 副本最多的可用区
