service-add = + 网站
service-add-about = 启动三个 Web Pod 和一个 Service，并向其发送请求
service-rate = 请求：{ $rate } 个/秒
service-requests = 请求
service-per-second = { $rate } 个/秒
service-policy = 均衡策略
service-policy-random = 随机
service-policy-round-robin = 轮询
service-policy-least-requests = 最少请求
service-policy-two-choices = 二选一
service-retry = 失败后重试
service-sends-to = 发往 { $pods }
service-no-endpoints = 没有已知就绪的 Pod
service-follow = 追踪最近一个失败请求的原因
service-earlier-failure = 上次失败
service-waiting = 尚未统计到响应
service-held = 尚未发送请求：负载均衡器在等待 Pod
service-stopped = 没有请求
service-succeeding = 近期没有请求失败
service-failing = { $percent } % 的请求失败
service-succeed-in = 成功{ OPTIONAL($latency, before: "，平均 ") }
service-key-ok = 每秒请求数
service-key-failed = 累计失败 { $count } 个
service-key-latency = 延迟
service-chart = 最近 { $span_us } 的请求：每秒最多 { $most } 个，平均延迟最高 { $slowest_us }
service-balancer = 负载均衡器
service-the-balancer = 负载均衡器
service-balancer-about = 每条线通向一个负载均衡器认为就绪的 Pod，末端是它的队列。圆点是请求。
service-believed = 认为 { $count } 个就绪
service-slowed = 请求的动画已放慢。
service-detection = 故障检测：{ $grace_us }，通常为 50 秒。
service-sample = 抽样 1/{ $every }
service-pod-dead = { $pod } 已无法响应，但负载均衡器尚不知情
service-pod-queue = { $pod } 上的请求：{ $count } 个
service-send = 发送请求
service-work = 每个请求的 CPU 时间
service-work-hint = 指单个核心上的耗时。Pod 可在其 CPU 限制内使用节点的空闲核心，因此延迟可能更低。
service-doubt = 疑点：
service-rollout-dropped = 本次滚动更新{ $ongoing ->
    [yes] 目前已丢失
   *[no] 丢失了
  } { $count } 个请求，主要原因：{ $reason }。
service-rollout-lossless = 本次滚动更新没有丢失请求（已处理 { $count } 个）。
service-rollout-ongoing = 这次滚动更新开始以来，没有请求失败。
service-rollout-unclear = 本次滚动更新期间有 { $count } 个请求失败，但未必由它引起。
service-fault-cost = { $ongoing ->
    [yes] 请求正在失败
   *[no] { $count } 个请求失败
  }，主要是因为：{ $reason }。{ $cause }。
service-advice-all-at-once = 其更新策略可能在新 Pod 就绪前停止所有旧 Pod。请改用 RollingUpdate，并设置 maxUnavailable: 0。
service-advice-one-pod = StatefulSet 会先停止唯一的 Pod，再替换它。请增加一个副本。
service-advice-hooks = 新 Pod 带有 preStop 钩子。请再重启一次来验证：在被负载均衡器移除之前，它们必须继续提供服务。
service-graceful = 让之后的滚动更新更安全
service-graceful-about = 替换 Pod，并添加 readinessProbe 和 preStop
service-unit-requests = 请求成功（近 5 秒）
service-unit-latency = 每个请求
service-tile-none = 没有请求成功
service-unit-queue = 个请求/Pod
service-tile-availability = 最近 5 秒内，{ $total } 个请求中有 { $ok } 个成功。
  集群：{ $other }
service-tile-performance = 这是最近 5 秒内成功请求的平均等待时间。
  存储：{ $other }
service-tile-load-balance = 等待或正在处理的请求：{ $pods } 个 Pod 上共 { $queued } 个。
  调度：{ $other }
service-stale = 沿用旧列表
service-band = { $count } 个请求失败
service-backlog = 发往 Service { $name } 的请求在 Pod 处积压（积压量：{ $count }）
service-survives = 网站请求仍然成功。
service-why = 负载均衡器把请求发给它认为就绪的 Pod，而它得知变化总有延迟。Pod 的队列长度也有限。
service-request = 请求 { $request }
service-phase-1 = 选择 Pod
service-phase-2 = 响应
service-phase-3 = 更新端点
service-roll-out = 发布 { $version }{ OPTIONAL($name, before: "：") }
service-more = 更多
service-pods = Pod 数
