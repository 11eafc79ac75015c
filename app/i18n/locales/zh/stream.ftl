stream-label = 正在发生什么
stream-problems = 问题
stream-live = 实时
stream-folded = 更早的同类事件
stream-no-problems = 此刻没有任何问题。
stream-at = 发生于 { $time } s
stream-effect = { $title }{ OPTIONAL($facts, before: "（", after: "）") }
stream-more-effects = 另有 { $count } 项影响
stream-network-partitioned = { $nodes } 被隔离
stream-campaign-started = { $node } 超时，发起了选举
stream-leader-ready = { $node } 成为领导者，提案编号为 { $ballot }
stream-value-chosen = { $writes } 以 { $count } 票被选定
stream-operation-ended = { $client } 的操作未得到结果
stream-put-key = { $client } 发出写入 { $key }={ $value }
stream-get-key = { $client } 请求读取 { $key }
stream-pod-bound = 调度器为 Pod { $pod } 选择了 { $node }
stream-pod-evicted = Pod { $pod } 被从 { $node } 驱逐
stream-container-lost = { $restarting ->
    [yes] Pod { $pod } 在 { $node } 上重新启动
   *[no] { $node } 重启后 Pod { $pod } 丢失
  }
stream-job-finished = Job { $job } { $condition ->
    [Complete] 已完成
   *[other] 已失败
  }
stream-kubernetes-stopped = 没有 API 服务器，Kubernetes 已停止
stream-set-rate = { $what ->
    [stop] 客户端流量已停止
   *[rate] 客户端流量设为每秒 { $rate } 个操作
  }{ OPTIONAL($client, before: "（", after: "）") }
stream-set-requests = 发往 { $service } 的请求{ $what ->
    [stop] 已停止
    [rate] 设为每秒 { $rate } 个
    [policy] 改用 { $policy } 策略
   *[other] 采用了新的设置
  }
