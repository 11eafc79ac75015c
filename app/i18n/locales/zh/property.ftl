property-availability = 用户发出请求时，能否得到响应。
property-performance = 用户要等多久才能得到响应。
property-consistency = 所有副本对写入的内容是否一致。
property-fault-tolerance = 还能有几个副本发生故障，集群才会停止。
property-scalability = 工作量如何随集群规模增长。每增加一个副本，领导者都要处理更多消息。
property-security = 入侵者能否让副本相信伪造的消息。
property-load-balance = 工作在各台机器之间分得是否均匀。
property-uptime = { $span } 中有 { $down } 中断，因此累计可用率为 { $share } %。
property-no-downtime = { $span } 中没有中断。
property-median = 最近 { $count } 次{ $reads ->
    [yes] 读取
   *[no] 写入
  }的等待时间中位数为 { $span }。
property-slowed = 网络已放慢，以便看清消息。
property-throughput = 集群每秒响应 { $rate } 个请求。
property-latest-unanswered = 最近一个请求没有得到结果。
property-no-requests = 最近一分钟内没有客户端得到响应。
property-stalled = 客户端目前得不到响应，因此无法测量等待时间。
property-replicas-equal = { $replicas } 在槽位 { $slot } 处的数据相同。
property-replicas-differ = 各副本在槽位 { $slot } 处的数据不同。
property-quorum = { $voters } 个副本可以协同工作，法定人数为 { $needed }。
property-spare = 因此还可容忍 { $count } 个副本故障。
property-fatal = 如果没有 { $nodes }，就无法达到法定人数。
property-messages-per-entry = { $messages } 条消息 ÷ { $entries } 个条目 = { $ratio }。
property-authentication = { $on ->
    [yes] 每条消息都带有只有真正的发送者才能生成的认证码。
   *[no] 消息未经认证，任何人都可以冒充副本。
  }
property-bad-messages = 异常消息：拒绝 { $rejected } 条，接受 { $accepted } 条。
property-pods-per-node = { $pods } 个 Pod ÷ { $nodes } 个节点 = { $mean }。
property-pod-range = 最空的节点运行 { $fewest } 个，最满的运行 { $most } 个。
property-unit-pods = 个 Pod/节点，{ $fewest } 至 { $most }
property-unit-pods-equal = 个 Pod/节点
property-unit-problem = 但有问题
property-try-write = 写入一个值
property-try-kill = 使一个副本宕机
property-try-forge = 伪造一条消息
property-try-tasks = 提交 { $count } 个任务
