## 导入真实集群：丢弃的内容、所作的假设，以及影响预测的缺失信息。

import-and-more = { $names } 及另外 { $more } 个
import-in-file = { $path }：{ $problem }
import-too-deep = 嵌套层级过深
import-too-many-aliases = 别名展开后的值过多
import-not-objects = 不含 Kubernetes 对象的文件：{ $names }

import-skipped-autoscaler = 没有原来的负载，它会缩容
import-skipped-finished = 已结束
import-skipped-old-revision = 属于旧的修订版本
import-skipped-terminating = 正在被删除
import-skipped-volume = 其申领不在导出文件中
import-skipped-driver = 只有 synod predict 使用此类别
import-skipped-kind = 不模拟此类别
import-skipped-field = 仅跳过字段 { $field }

import-assumed-no-budgets = 导出文件中没有 PodDisruptionBudget，因此认为集群中也没有。
import-assumed-missing-node = 以下节点上有 Pod，但不在导出文件中，已按满载且不可调度的状态添加：{ $names }。
import-assumed-node-size = 以下节点未给出 CPU 或内存，默认为 4 个 CPU 和 8 GiB：{ $names }。
import-assumed-pod-limit = 以下节点未给出 Pod 数量上限，按 110 处理：{ $names }。
import-assumed-node-ready = 以下节点没有 Ready 状况，视为就绪：{ $names }。
import-assumed-node-down = 以下节点不可达，在你重启之前保持停机：{ $names }。
import-assumed-pending = 以下 Pod 尚未分配节点，一旦有合适的节点就会被调度：{ $names }。
import-assumed-unready = 以下 Pod 保持未就绪，但替代它们的 Pod 会就绪：{ $names }。
import-assumed-pod-ready = 以下 Pod 未给出就绪状态，视为就绪：{ $names }。
import-assumed-not-evicted = 以下 Pod 本会因污点被驱逐，但仍留在原节点上：{ $names }。
import-assumed-scheduler = 不模拟以下调度器，它们的新 Pod 会保持 Pending：{ $names }。
import-assumed-devices = 未恢复分配给以下 Pod 的设备：{ $names }。
import-assumed-priority-class = 以下 PriorityClass 不在导出文件中，已根据其 Pod 推断：{ $names }。
import-assumed-replica-set = 以下 ReplicaSet 不在导出文件中，已根据其 Deployment 或 Pod 推断：{ $names }。
import-assumed-standalone = 以下 ReplicaSet 的 Deployment 不在导出文件中，其副本数保持不变：{ $names }。
import-assumed-not-replaced = 以下属主缺失或不被模拟，其 Pod 不会被替换：{ $names }。
import-assumed-creates-pods = 以下工作负载在导出文件中的 Pod 少于期望数量，将创建其余的 Pod：{ $names }。
import-assumed-revision = 以下工作负载正在更新，其所有 Pod 均视为最新版本：{ $names }。
import-assumed-rollout = 以下 Deployment 的上线过程将等到你修改其 spec 后再继续：{ $names }。
import-assumed-job = 以下 Job 会一直运行，直到你停止它们：{ $names }。
import-assumed-suspended = 以下 CronJob 已被挂起：{ $names }。
import-assumed-no-deadline = 已移除以下对象的截止时间：{ $names }。
import-assumed-claim = 以下申领不在导出文件中，视为已绑定：{ $names }。
import-assumed-volume-anywhere = 以下申领的卷不在导出文件中，视为所有节点均可使用：{ $names }。
import-assumed-volume-by-driver = 以下申领的卷不在导出文件中，已按其驱动的惯例限定在当前节点或可用区：{ $names }。
import-assumed-storage-class = 以下 StorageClass 不在导出文件中，新申领的行为可能有所不同：{ $names }。
import-assumed-attach-limits = 导出文件中没有 CSINode，因此节点可挂接任意数量的卷。
import-assumed-namespace = 以下命名空间不在导出文件中，创建时不带标签：{ $names }。
import-assumed-injected = 以下工作负载的新 Pod 会带上注入到其现有 Pod 中的容器：{ $names }。

import-redacted = 来自真实集群的对象可能含有凭据，因此环境变量、参数等值已替换为占位符。如需保留这些值，请删除 metadata.uid。
import-replaced-line = 已替换为占位符：{ $values }
import-replaced = { $group ->
    [env] 环境变量的值
    [command] 命令和参数，包括探针和回调中的命令
    [request] HTTP 探针和回调的路径与标头值
    [data] ConfigMap 的值
    [annotation] 注解的值
    [volume] 卷和存储类的选项与地址
    [message] 状态消息和描述
    [custom] 定制资源中的文本
   *[other] 其他文本，例如 Webhook 的 URL 和策略表达式
  }（{ $count }）

import-lacks-pods = { $name } 报告的部分 Pod
import-lacks-any-pod = 运行中的 Pod
