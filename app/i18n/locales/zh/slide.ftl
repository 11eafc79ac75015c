slide-steps = 步骤
slide-go-to = 跳到某一步
slide-play = 播放
slide-method = 数字：{ $seeds } 次运行的平均值。
slide-moment = 图：一次运行的第 { $at } 秒。
slide-marks = 每个标记是一次运行。
slide-version = 由模拟版本 { $version } 测得
slide-price = 代价：{ $price }。
slide-undrawable = 无法绘制此状态。
slide-entry-intact = 完好
slide-entry-changed = 被改动
slide-heading = 小标题
slide-chapter = 新章节
slide-subject = 主题
slide-subject-none = 高亮的节点
slide-subject-messages = 消息：{ $name }
slide-subject-slot = 日志条目 { $name }
slide-subject-pod = Pod { $name }
slide-subject-service = Service { $name }
slide-subject-parts = 部分：{ $name ->
    [replicas] 存储节点
    [log] 日志
    [compute] 计算节点
   *[workloads] 工作负载
  }
slide-remove-steps = 删除 { $count } 个步骤
slide-steps-removed = 已删除 { $count } 个步骤。
slide-select-hint = 按住 Shift 或 Ctrl 点击编号，可选择多个步骤
slide-rate = 个请求/秒
slide-latency = 平均响应时间
slide-failed = 的请求失败
slide-pods = 个 Pod 在转发列表中
slide-no-comparison = 这次运行没有建议的改动。请先打开一个对比，再回到这里添加。
slide-verdict = { $name }：{ $count }。
