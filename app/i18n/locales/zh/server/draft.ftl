# A step has a heading (`draft-heading-CODE`), a sentence (`draft-CODE`) and background for the speaker (`draft-note-CODE`).

draft-sentence = { $text }。
draft-and = { $first }，{ $last }
draft-untitled = 我的演示
draft-title-several = { $heading }及其他故障
draft-subtitle = 逐步观察一个模拟的{ $protocol ->
    [multipaxos] { " " }Multi-Paxos 集群
    [raft] { " " }Raft 集群
   *[other] 集群
  }

## The opening and the closing

draft-heading-start = 集群
draft-start = 这是开始时的集群
draft-note-start = 节点之间只能传递消息
draft-heading-storage = 集群
draft-storage = { $count } 个副本各存一份日志，写入需要其中 { $q2 } 个接受
draft-note-storage = 表格里每一行是一个副本的日志，每一列是一个条目。条目的顺序由领导者决定
draft-heading-acceptors = 接受者
draft-acceptors = { $count } 个接受者中有 { $q2 } 个在同一轮中接受某个值，该值即被选定
draft-note-acceptors = 目标是就一个值达成一致
draft-heading-compute = 计算节点
draft-compute = Kubernetes 用 Pod 运行程序，共有 { $count } 个计算节点可用
draft-note-compute = 每个长条代表一台机器的容量，里面的方块是 Pod
draft-heading-traffic = 负载
draft-traffic = 客户端不断写入 bg1 等键{ $count ->
    [0] { "" }
   *[other] ，并向 { $count } 个计算节点提交短任务
  }
draft-note-traffic = 这些后台负载能显示每次故障对集群用户的影响
draft-leader = { $node } 是领导者
draft-heading-earlier = 已有的故障
draft-heading-end = 结果
draft-end = 演示到此结束
draft-note-next = 请听众猜一猜接下来会发生什么
draft-note-end = 可以请听众想一想：这个设计还能怎样改进
draft-continues = 这一步之后，运行仍在继续
draft-totals = 这次运行总计：{ $costs }
draft-downtime = { $length_us } 的不可用时间
draft-without-kubernetes = { $length_us } 的 Kubernetes 停止时间
draft-no-outage = 集群本身始终可用
draft-no-failed-request = 服务没有中断，也没有任何请求失败
draft-main-costs = 这次运行的代价：{ $costs }
draft-remaining = { $text }；结束时，{ $problem }
draft-remaining-faults = { $text }；仍有多个故障未修复

## Faults and repairs

draft-heading-down = { $role ->
    [leader] 领导者
    [storage] 副本
    [compute] 计算节点
    [api] API 服务器
    [client] 客户端
    [several] 多个节点
   *[other] 节点
  }宕机
draft-note-down = 宕机的节点会丢失内存，但磁盘还在。没有人通知其他节点，它们只能发现它不再响应
draft-heading-zone = 可用区 { $zone } 宕机
draft-zone = 可用区 { $zone } 宕机，{ $nodes } 随之停止
draft-note-zone = 同一可用区的机器共用电源和网络，因此可能同时故障
draft-heading-paused = { $role ->
    [leader] 领导者
    [storage] 副本
    [compute] 计算节点
    [api] API 服务器
    [client] 客户端
    [several] 多个节点
   *[other] 节点
  }暂停
draft-note-paused = 暂停的节点保留着内存，但什么也不做。在其他节点看来，它和宕机没有区别
draft-heading-isolate = { $role ->
    [leader] 领导者
    [storage] 副本
    [compute] 计算节点
    [api] API 服务器
    [client] 客户端
    [several] 多个节点
   *[other] 节点
  }被隔离
draft-note-isolate = 其他节点分不清是网络断了，还是机器宕机了
draft-heading-partition = 网络分区
draft-note-partition = 消息无法穿过分区。只有达到法定人数的一侧才能提交
draft-heading-cut = 链路中断
draft-note-cut = 这条链路上的消息会丢失，发送方并不知情
draft-heading-cordoned = 节点被封锁
draft-note-cordoned = 封锁只是不再接收新的 Pod，不会停止已有的 Pod
draft-heading-quorum-lost = 失去法定人数
draft-note-quorum-lost = 达不到法定人数时，集群宁可停下，也不冒产生两份不同历史的风险
draft-heading-fault = 新的故障{ OPTIONAL($label, before: "：") }
draft-heading-healed = 网络修复
draft-note-healed = 节点会从随后收到的消息中得知自己错过了什么
draft-heading-back = 恢复运行
draft-note-back = 恢复的节点首先要补上错过的内容
draft-heading-repair = 修复
draft-note-repair = 修复消除的是起因，影响可能还要过一会儿才消失
draft-heading-meanwhile = 在此期间
draft-meanwhile = 此时，{ $text }
draft-note-meanwhile = 演示在这里跳过了一段，只说明上一步之后的变化
draft-more-changes = 此外还有其他变化
draft-onset-down = { $role ->
    [leader] 领导者 { $nodes } 宕机了
    [api] API 服务器宕机了
   *[other] { $nodes } 宕机了
  }
draft-onset-paused = { $role ->
    [leader] 领导者 { $nodes } 被暂停
    [api] API 服务器被暂停
   *[other] { $nodes } 被暂停
  }
draft-onset-majority = 网络把副本分成两组，领导者在{ $leader ->
    [minority] 少数派
   *[majority] 多数派
  }一侧
draft-onset-weather = 网络现在会丢失 { $loss_ppm } 的消息
draft-repaired = { $name ->
    [api] API 服务器已恢复运行
    [down] { $nodes } 已重新运行
    [paused] { $nodes } 已恢复运行
    [cordoned] { $nodes } 又可以接收新的 Pod 了
    [out-of-service] { $nodes } 不再标记为停止服务
    [blank] { $nodes } 已重新加入
    [wiped] { $nodes } 从空磁盘启动
    [partition] 网络分区已消除
    [isolate] { $nodes } 的隔离已解除
    [cut] { $nodes } 之间的链路已修复
    [held] 消息不再被扣留
    [authentication] 认证已重新开启
    [nemesis] 随机故障已停止
    [manual] 消息恢复自动投递
    [weather] 网络状况已恢复
    [registry-down] 镜像仓库已恢复
   *[other] { OPTIONAL($nodes, after: " 上的") }“{ $label }”故障已结束
  }
draft-all-repaired = 所有故障都已修复
draft-so-no-quorum = { $text }，彼此连通的可用副本太少，无法提交任何写入
draft-so-no-leader = { $text }，写入只能等待新的领导者
draft-so-stopped = { $text }，Kubernetes 无法再调度或替换 Pod
draft-so-pods = { $text }，{ $are_marked ->
    [yes] { $pods } 随之停止
   *[no] 上面运行的工作随之停止
  }
draft-so-majority = { $text }，但领导者 { $leader } 仍有法定人数的支持
draft-so-quorum = { $text }，现在有足够的副本来选举领导者
draft-so-no-pods = { $text }，不过上面没有运行中的 Pod
draft-so-resumed = { $text }，Kubernetes 可以继续工作了
draft-so-connected = { $text }，运行中的节点又能互相通信了
draft-pod = { $is_task ->
    [yes] 任务
   *[no] Pod
  } { $letter }
draft-heading-drain = 腾空节点
draft-drain = 我们腾空 { $nodes }：不再接收新的 Pod，已有的 Pod 必须迁走
draft-note-drain = 腾空会在干扰预算允许的范围内驱逐 Pod

## Other actions, by a word of their command, and events

draft-heading-action-request = 向 Kubernetes 提出请求
draft-note-action-request = 请求只有提交到日志之后才会生效
draft-heading-action-other = 集群的变化
draft-heading-action-tasks = 新的任务
draft-heading-action-computation = 新的任务
draft-heading-action-key = 客户端的请求
draft-heading-action-forge = 入侵者
draft-heading-action-message = 干预一条消息
draft-heading-action-requests = 请求的新设置
draft-heading-action-rate = 客户端流量
draft-heading-action-leadership = 移交领导权
draft-heading-action-disk = 磁盘故障
draft-heading-action-clock = 时钟错误
draft-heading-event-decree = 提案
draft-note-event-decree = 提案需要得到法定人数的投票
draft-action-submit-tasks = 我们提交 { $count } 个任务
draft-action-submit-computation = 我们提交 { $pieces } 个任务来计算{ NAME($what) }
draft-action-manifest-submitted = 我们应用一份清单，其中有 { $objects }
draft-action-set-rate = 我们把客户端的读写速率设为每秒 { $rate } 次
draft-action-delete-object = 我们请 Kubernetes 删除 { $kind } { $name }
draft-action-transfer-leadership = 我们请领导者把领导权移交给 { $node }
draft-heading-pod-deleted = 删除 Pod
draft-pod-deleted = 我们请 Kubernetes 删除 { $node } 上{ $is_task ->
    [yes] 任务 { $letter } 的 Pod
   *[no] 的 Pod { $letter }
  }
draft-note-pod-deleted = 删除 Pod 不会改变其所有者期望的数量
draft-heading-event-no-result = 没有结果
draft-note-event-no-result = 客户端只知道集群答复过的内容

## Consensus

draft-heading-campaign = 选举
draft-campaign = { $node } 发起选举，请其他副本投票
draft-note-campaign = 每个副本都有一个计时器，收到领导者的心跳就重置。计时器一旦超时，该副本就尝试接任
draft-heading-elected = 选出领导者
draft-elected = { $node } 赢得选举，集群可以提交写入了
draft-note-elected = 任意两个多数派必有交集，所以新领导者不会漏掉已提交的条目
draft-heading-leads-again = 领导者继续工作
draft-leads-again = { $node } 重新得到法定人数的支持，可以提交写入了
draft-note-leads-again = 只要没有被取代，领导者就不需要重新选举
draft-heading-rival = 脑裂
draft-rival = 多数派现在跟随 { $node }，而 { $others } 仍自认为是领导者
draft-note-rival = 只有得到法定人数支持的领导者才能提交，另一方的客户端只能等待
draft-heading-sole-leader = 恢复为一个领导者
draft-sole-leader = { $former } 已卸任，{ $node } 成为唯一的领导者
draft-note-sole-leader = 旧领导者会采用继任者的日志，替换掉自己未能提交的条目
draft-heading-chosen = 值被选定
draft-chosen = 法定人数以提案编号 { $ballot } 接受了“{ $value }”，该值已被选定
draft-note-chosen = 此后的提案都必须使用同一个值
draft-operation = { $type ->
    [put-key] 写入 { $key }={ $value }{ " " }
    [get-key] 读取（{ $key }）
   *[other] 操作{ OPTIONAL($key, before: "（", after: "）") }
  }
draft-heading-waiting = 客户端在等待
draft-waiting = 客户端 { $client } 的{ $operation }已发出，但还没有得到应答
draft-note-waiting = 客户端分不清集群是慢还是坏了，只能等待并重试
draft-heading-outcome = { $told ->
    [ok] { $kind ->
        [read] 客户端读取
       *[write] 客户端得到答复
      }
    [rejected] 操作失败
   *[timed-out] 客户端未得到答复
  }
draft-outcome = { $verdict }

## Services

draft-heading-website = 正常运行的网站
draft-website = 用户每秒向 { $service } 发送 { $rate } 个请求，它的 { $count } 个 Pod 全部正常应答
draft-note-website = 每个长条是一台机器，里面的方块是 Pod。负载均衡器把请求分给它认为就绪的 Pod。旁边的数字就是用户的体验
draft-heading-served = 网站恢复
draft-served = 现在有 { $count } 个 Pod 提供服务，发往 { $service } 的请求全部成功
draft-note-served = 数字统计的是最近五秒，图表里还能看到此前的情况
draft-heading-slow = 用户在等待
draft-slow = 发往 { $service } 的请求在队列里积压，应答越来越慢
draft-note-slow = Pod 一次只处理一个请求。过载首先表现为延迟，之后才是错误
draft-heading-chart-write-latency = 写入变慢
draft-chart-write-latency = 写入耗时的中位数起初约为 { $before }，在 { $from_s } s 到 { $to_s } s 之间约为 { $during }
draft-note-chart-write-latency = 变慢的集群仍在应答，所以没有停机时间，只有延迟能体现它的危害
draft-heading-chart-request-latency = 请求变慢
draft-chart-request-latency = 发往 { $service } 的请求，耗时的中位数起初约为 { $before }，在 { $from_s } s 到 { $to_s } s 之间约为 { $during }
draft-note-chart-request-latency = 曲线是成功请求的中位数，色带的上沿是第 99 百分位
draft-heading-chart-failures = 用户看到了什么
draft-chart-failures = 在 { $from_s } s 到 { $to_s } s 之间，发往 { $service } 的请求有 { $count } 个失败
draft-note-chart-failures = 对照标记来看失败的请求，标记表示各次操作
draft-heading-load-started = 用户到来
draft-load-started = 用户开始每秒向 { $service } 发送 { $rate } 个请求
draft-note-load-started = Service 把每个请求转给一个就绪的 Pod
draft-heading-load-raised = 负载上升
draft-load-raised = 用户现在每秒向 { $service } 发送 { $rate } 个请求{ $has_work ->
    [yes] ，每个需要 { $work_ms } ms 的 CPU 时间
   *[no] { "" }
  }
draft-note-load-raised = 只有 CPU 时间还有富余，Pod 才跟得上
draft-heading-load-lowered = 负载下降
draft-load-lowered = 我们把 { $service } 的负载降到每秒 { $rate } 个请求{ $has_work ->
    [yes] ，每个需要 { $work_ms } ms 的 CPU 时间
   *[no] { "" }
  }
draft-note-load-lowered = 已经排队的请求仍然需要处理
draft-heading-load-policy = 更换均衡策略
draft-load-policy = Service { $service } 的负载均衡器改用“{ $policy }”策略选择 Pod
draft-note-load-policy = 策略不会增加容量，只决定请求进入哪个队列

## Workloads and tasks

draft-heading-created = 新的工作负载
draft-created = 我们请 Kubernetes 以 { $kind } { $name } 运行 { $images }
draft-note-created = 清单只说明要运行什么。随后控制器创建 Pod，调度器为它们寻找节点
draft-heading-deleted = 删除工作负载
draft-deleted = 我们删除 { $kind } { $name }
draft-note-deleted = 工作负载被删除后，它的 Pod 不会再被替换
draft-heading-scaled = 扩缩容
draft-scaled = { $kind } { $name } 的 Pod 数从 { $old } 调整为 { $count }
draft-note-scaled = 立即改变的只是期望的数量，Pod 的启动和停止都需要时间
draft-heading-rollout = 开始滚动更新
draft-rollout = 我们让 { $kind } { $name } 把 Pod 换成{ $what ->
    [image] 运行 { $images } 的新版本
    [hook] 带有 preStop 钩子的新版本
   *[other] 新的修订版本
  }
draft-note-rollout = 滚动更新每次只替换少量 Pod，新的 Pod 就绪后才会继续
draft-heading-rollback = 回滚
draft-rollback = 我们把 { $kind } { $name } 回滚到先前的修订版本，镜像为 { $images }
draft-note-rollback = Kubernetes 不会自动回滚。回滚其实是又一次滚动更新
draft-hook = 只有新 Pod 带有 preStop 钩子，因此它保护不了这一次滚动更新
draft-heading-ready = Pod 已就绪
draft-ready = { $kind } { $name } 的 { $count } 个 Pod 都已是所需版本，并且已经就绪
draft-note-ready = 实际运行的状态已经与期望一致
draft-heading-rejected = 请求被拒绝
draft-rejected = API 服务器拒绝了请求：{ $why }
draft-note-rejected = 被拒绝的请求不会改变任何东西
draft-heading-unreachable = Kubernetes 发现异常
draft-unreachable = Kubernetes 太久没有收到 { $nodes } 的心跳，把{ $count ->
    [1] 它
   *[other] 它们
  }标记为不可达
draft-note-unreachable = 每个节点靠续租表明自己还活着。租约过期后，Kubernetes 还会再等一会儿才驱逐 Pod，以防节点很快恢复
draft-heading-replaced = 替补 Pod 启动
draft-replaced = Kubernetes 放弃了 { $left } 上的 Pod，并在 { $node } 上启动 Pod { $letter } 来接替
draft-note-replaced = Pod 本身不会迁移。一旦被驱逐或删除，控制器发现少了一个，就再创建一个
draft-heading-task-started = 任务运行
draft-task-started = 我们提交的任务 { $letter } 正在 { $node } 上运行
draft-note-task-started = 任务只说明需要多少 CPU，由调度器选择放得下的节点
draft-heading-job-started = 多个任务运行
draft-job-started = 我们提交了一批任务，已有任务在 { $nodes } 上运行
draft-note-job-started = 调度器把每个任务放到放得下的节点上，其余的在队列里等待
draft-heading-task-restarted = { $count ->
    [1] 任务
   *[other] { $count } 个任务
  }重新开始
draft-task-restarted = Kubernetes 重新调度{ $count ->
    [1] 任务 { $letter }
   *[other] { " " }{ $count } 个任务
  }，从头运行
draft-note-task-restarted = 新的尝试不会保留上一次的进度，所以任务必须能安全地重复运行
draft-heading-task-complete = 任务完成
draft-task-complete = 任务 { $task } 运行结束，Kubernetes 记录了它的成功
draft-note-task-complete = 只有提交到日志之后，任务才算完成
draft-heading-job-complete = 全部完成
draft-job-complete = Job 已完成：{ $succeeded } 个任务成功
draft-note-job-complete = Job 会不断创建 Pod，直到成功的数量足够为止

## Episodes. One without a sentence here is worded as in the list of problems

draft-leaderless = { $has_quorum ->
    [yes] 没有能提交的领导者
   *[no] 彼此连通的可用副本太少
  }，写入只能等待
draft-overwritten = { $text }{ $others ->
    [0] { "" }
   *[other] ，另有 { $others } 次写入也被覆盖
  }
draft-during-task-unschedulable = 有任务在队列里等待，因为{ $reason ->
    [too-large] 它请求的资源超过了任何节点的容量
   *[other] 目前没有节点能接收它
  }
draft-during-task-rerun = Kubernetes 为任务创建了新的尝试，而 { $node } 上先前的尝试当时并未停止
draft-during-job-failed = Kubernetes 放弃了 { $affected }，{ $why ->
    [BackoffLimitExceeded] 因为失败的次数太多
   *[other] 原因是 { $why }
  }
draft-during-requests-failing = 访问 { $service } 的用户遇到错误，因为{ $reason ->
    [node-down] 请求仍被发往已宕机的节点
    [pod-stopped] 先前有请求被发往已停止的 Pod
    [not-listening] 负载均衡器选中了还在启动的 Pod
    [queue-full] 队列已满，请求被拒绝
    [unreachable] 网络丢失了请求或应答
    [timeout] 应答没有及时到达
   *[other] { " " }{ $how }
  }
draft-note-episode-requests-failing = 红色的数字是最近五秒内失败请求的比例
draft-note-episode-crash-loop = 容器退出后 Kubernetes 会重启它，每次等得更久。但重启修不好程序或配置本身的问题
draft-note-episode-rollout-stalled = 滚动更新会等待新的 Pod 就绪，这就限制了坏版本的危害
draft-note-episode-task-unschedulable = 调度器看的是 Pod 请求的资源，而不是实际用量
draft-note-episode-write-overwritten = 条目只有提交之后才是安全的，在那之前可能被后来的领导者替换
draft-heading-violation = 保证被打破
draft-note-violation = Synod 会对照协议的保证检查每一次运行
