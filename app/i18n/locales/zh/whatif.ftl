## 对排空节点或失去可用区的预测，用于命令行和仪表盘。

whatif-one-action = 请在 { $choices } 中指定且仅指定一项。
whatif-progress = 正在检查第 { $number } 个节点，共 { $total } 个
whatif-verdict-safe = 安全
whatif-verdict-unsafe = 不安全
whatif-verdict-unknown = 无法确定
whatif-drain = 排空 { $target }：{ $verdict }。{ $count } 个 Pod 会迁移。
whatif-lose-zone = 失去可用区 { $target }：{ $verdict }。{ $count } 个 Pod 会迁移。
whatif-heading-unknown = 不确定因素：
whatif-heading-risks = 风险：
whatif-heading-blocked = 阻塞排空：
whatif-heading-pending = 保持 Pending：
whatif-heading-lost = 不会被替换：
whatif-heading-outages = 失去全部副本：
whatif-heading-moved = 迁移：
whatif-problem = { $pod }：{ $reason }
whatif-move =
    { $preempted ->
        [yes] { $pod } → { $to }（被抢占）
       *[no] { $pod } → { $to }
    }
whatif-outage =
    { $recovers ->
        [yes] { $workload }，直到替代的 Pod 就绪
       *[no] { $workload }，且无法恢复
    }

whatif-reason-budget = PodDisruptionBudget { $budget } 不允许任何干扰（健康的 Pod：{ $healthy }，要求：{ $desired }）。
whatif-reason-budget-failed = PodDisruptionBudget { $budget } 无法统计其 Pod：{ $problem }。
whatif-reason-budgets = 驱逐 API 会拒绝同时属于多个 PodDisruptionBudget 的 Pod：{ $budgets }。
whatif-reason-terminating = 所在节点不可达，因此它永远无法完成终止。
whatif-reason-not-evicted = 它不会被驱逐：它容忍不可达的节点，或者已没有健康的节点。
whatif-reason-not-scheduled = 没有调度器处理替代它的 Pod。
whatif-reason-returns = 替代它的 Pod 又被放到了 { $node } 上。
whatif-reason-unready = { $node } 上替代它的 Pod 无法就绪。
whatif-reason-no-owner = 它没有控制器。
whatif-reason-unknown-owner = 它的控制器不在导出文件中，或不被模拟。
whatif-reason-job-failed = 它的 Job 会失败：{ $problem }。
whatif-reason-not-deleted = 只有在你删除 Node 或强制删除该 Pod 之后，StatefulSet 才会替换它。
whatif-reason-rejected = 替代它的 Pod 被拒绝：{ $problem }。
whatif-reason-not-created = 它的控制器不会创建替代的 Pod，例如因为正在等待另一个 Pod。

whatif-risk-control-plane = { $total } 个控制平面节点中只剩 { $left } 个。如果 etcd 运行在这些节点上，它将失去法定人数，任何 Pod 都无法迁移。
whatif-risk-outage = 全部副本都在此可用区的工作负载会中断，直到其 Pod 被驱逐，默认需要五分钟以上。

whatif-gap-order = 结果取决于驱逐顺序以及调度器在同分节点中的选择。这里显示的是一种失败的情形。
whatif-gap-unsettled = 经过一小时的虚拟时间后，Pod 仍在变化。
whatif-gap-skipped = 已达到服务器的时间上限。请使用没有时间上限的 synod what-if。
whatif-gap-schedulable = 以下 Pod 在模拟中可以调度，导出文件缺少使它们保持 Pending 的原因：{ $names }。
whatif-gap-budget = PodDisruptionBudget { $budget } 的状态允许 { $allowed } 次干扰，而按导出文件中的 Pod 计算为 { $simulated } 次。
whatif-gap-admission = { $workload } 的 Pod 与其模板不一致。可能是模板被编辑过，也可能是导出文件缺少修改它们的来源，例如 Webhook 或 LimitRange。
whatif-gap-self-affinity = { $workload } 的 Pod 要求彼此亲和，而它们全部都要离开。Kubernetes 可能需要五分钟才会调度第一个替代的 Pod。
whatif-gap-failing = Pod { $pod } 运行异常（{ $reason }），使用相同模板或镜像的新 Pod 也可能失败。
whatif-gap-unready = 排空需要等待 { $workload } 的新 Pod 就绪，但它现有的部分 Pod 并未就绪。

whatif-heading-data = 丢失本地数据：
whatif-column-node = 节点
whatif-column-verdict = 结论
whatif-column-moved = 迁移
whatif-column-problems = 问题
whatif-column-data = 本地卷
whatif-data-deleted = 其 { $type } 卷 { $volume } 会被删除。
whatif-data-stays = 其 hostPath { $path } 会留在 { $node } 上。
whatif-assumed = 镜像可以拉取，新的 Pod 能够就绪。导出文件中没有的 Webhook、策略和其他类型不会阻止任何 Pod；变更 Webhook 会再次放行它曾放行过的 Pod。
whatif-reason-deleted = 替代它的 Pod 需要 { $name }，但该对象已不存在。
whatif-reason-quota = ResourceQuota { $quota } 容纳不下所有替代的 Pod，因为 count/pods 也计入已结束的 Pod。
whatif-reason-claim-deleted = 其申领 { $claim } 正在被删除，替代它的 Pod 会一直处于 Pending。
whatif-reason-multi-attach = 替代它的 Pod 会遇到 Multi-Attach 错误：另一个 Pod 正在 { $node } 上使用 ReadWriteOnce 申领 { $claim }。
whatif-gap-shared-claim = 多个 Pod 共用 ReadWriteOnce 申领 { $claim }，但没有任何约束让它们留在同一个节点上。
whatif-gap-driver = CSI 驱动 { $driver } 未在 { $node } 上注册。
whatif-gap-capacity = 未模拟新申领 { $claim } 可用的存储容量。
whatif-gap-hook = { $name } 可能拒绝或修改驱逐请求或替代的 Pod。Synod 不会对它求值。
whatif-gap-hook-down = { $name } 不可用时会拒绝新的 Pod，而导出文件显示它在其他节点上没有就绪的 Pod。
whatif-gap-kinds = 以下类型的影响未知：{ $names }。如果它们不影响 Pod，请不要放入导出文件。
whatif-gap-deleting = { $name } 正在被删除（metadata.deletionTimestamp）。
whatif-gap-quota = 根据其状态，ResourceQuota { $quota } 剩余的 { $resource } 不足以创建替代的 Pod。
whatif-gap-platform = { $pod } 将从 { $old } 迁移到 { $new }，其镜像可能不支持该平台。
whatif-gap-finalizer = 在控制器清除终结器 { $names } 之前，Pod { $pod } 不会被移除。
