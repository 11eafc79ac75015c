advice-retry = 等待下一次调度：{ $node } 现在可以容纳它
advice-preempting = 等待下一次调度：它将抢占 { $node } 上的 { $who }{ OPTIONAL($budgets, before: "，这会违反 PodDisruptionBudget ") }
advice-wait = 等待 { $node } 上的 { $who } 终止
advice-uncordon = 恢复向 { $node } 调度
advice-recover = 修复 { $node }，以清除 { $taints }
advice-free = 在 { $node } 上释放 { $texts }{ OPTIONAL($who, before: "（例如停止 ", after: "）") }
advice-free-slot = 在 { $node } 上少运行一个 Pod{ OPTIONAL($who, before: "（例如停止 ", after: "）") }
advice-free-port = 释放 { $node } 上被 { $who } 占用的端口 { $port }/{ $protocol }
advice-other-port = 改用 { $port }/{ $protocol } 以外的主机端口
advice-no-surge = 在它的 { $kind } 中设置 maxSurge: 0 和 maxUnavailable: 1{ $kind ->
    [Deployment] ，或改用 Recreate 策略
   *[other] {""}
  }：旧版本的 Pod { $who } 占着 { $node } 上的位置，而滚动更新要先启动新 Pod 才会删除它
advice-grow = 给 { $node } 增加 { $texts }
advice-toleration = 添加对 { $key }{ OPTIONAL($value, before: "=") }:{ $effect } 的容忍度
advice-untaint = 移除 { $node } 的污点 { $key }{ OPTIONAL($value, before: "=") }:{ $effect }
advice-label = 给 { $node } 加上标签 { $texts }
advice-no-selector = 从它的节点选择器中去掉 { $texts }
advice-no-node-affinity = 去掉它的强制节点亲和性
advice-max-skew = 将 { $topology_key } 的 maxSkew 提高到 { $max_skew }
advice-spread-anyway = 将 { $topology_key } 的分布约束改为软性约束（ScheduleAnyway）
advice-no-affinity = 去掉按 { $topology_key } 的 Pod 亲和性
advice-no-anti-affinity = 去掉按 { $topology_key } 的 Pod 反亲和性
advice-evict = 驱逐 { $who }，以满足反亲和性
advice-request = 将请求量降至 { $texts }{ OPTIONAL($container, before: "（容器 ", after: "）") }
advice-preempt = 允许它抢占（preemptionPolicy PreemptLowerPriority）{ OPTIONAL($who, before: "，届时将驱逐 ") }{ OPTIONAL($budgets, before: "，这会违反 PodDisruptionBudget ") }
advice-priority = 将它的优先级提高到 { $above } 以上{ OPTIONAL($who, before: "，届时将驱逐 ") }{ OPTIONAL($budgets, before: "，这会违反 PodDisruptionBudget ") }
advice-make-claim = 创建 PersistentVolumeClaim { $claim }
advice-make-class = 创建 StorageClass { $storage_class }
advice-make-volume = 为申领 { $claim } 创建 { $size } 的 PersistentVolume{ OPTIONAL($storage_class, before: "，存储类为 ") }
advice-free-claim = 停止 { $who }：该申领只能由一个 Pod 使用
advice-add-node = 增加一个节点{ OPTIONAL($like, before: "，与 ", after: " 相同") }{ OPTIONAL($texts, before: "，带有 ") }
advice-ungate = 去掉调度门控 { $gates }
advice-make-group = 创建 PodGroup { $group }
advice-more-pods = 在组 { $group } 中再创建 { $missing } 个 Pod：该组的 Pod 须同时启动
advice-others-first = 为 { $who } 腾出资源：组 { $group } 的 Pod 须同时启动
advice-together = { $steps }
