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
slide-slides = 幻灯片
slide-number = 第 { $number } 张，共 { $total } 张
slide-list-keys = 按 Alt 和方向键可移动选中的幻灯片，按 Delete 可删除。
slide-add = 添加幻灯片
slide-add-title = 在选中的幻灯片之后
slide-new-moment = 运行的这一时刻（{ $at } s）
slide-new-text = 文字：标题、议程或列表
slide-new-comparison = “假如”对比……
slide-new-chart = 图表…
slide-new-diagram = 消息图
slide-new-live = 现场实验
slide-range-title = 时间范围，截止到幻灯片的时刻
slide-range-chart = 从头开始
slide-range-diagram = 最近的写入、选举或任务
slide-range-last = 最后 { $seconds } 秒
slide-range-seconds = 秒数
slide-diagram-too-long = 此范围内的消息过多，请选择更短的范围。
slide-live = 现场
slide-actions = 预设操作
slide-other-actions = 其他操作
slide-action-write = 写入 { $key }={ $value }
slide-action-done = 已完成：
slide-action-rejected = 被拒绝：
slide-prepare = 预设操作
slide-prepare-hint = 点击节点或选择“其他操作”。最多 { $most } 个操作会成为幻灯片上的按钮。
slide-remove-action = 移除操作
slide-actions-full = 未添加此操作：每张幻灯片最多有 { $most } 个操作。
slide-action-secret = 未添加此操作：演示中不能保存 Secret。
slide-action-large = 未添加此操作：内容过大。
slide-finding-changes = 正在查找改动……
slide-caption = 字幕
slide-text = 正文
slide-add-heading = 添加标题
slide-add-caption = 添加字幕
slide-add-text = 添加正文
slide-text-hint = 这张幻灯片只有文字。以“- ”或“1. ”开头的行会成为列表。
slide-comparison-hint = 这张幻灯片显示对比，其时刻由对比本身决定。
slide-shows = 这张幻灯片显示运行的第 { $at } s
slide-extend-title = 为更晚的时刻留出空间
slide-written-for = 此字幕是为第 { $at } s 写的。
slide-moved-away = 其字幕是为另一时刻写的。
slide-offer = 草稿对第 { $at } s 的描述：“{ $caption }”
slide-adopt = 使用此字幕
slide-move-back = 移回原处
slide-keep = 忽略
slide-show = 显示：{ $shown }
slide-show-title = 幻灯片的主题
slide-emphasis = { $name ->
    [consensus] 共识
    [kubernetes] Kubernetes
   *[both] 共识和 Kubernetes
  }
slide-highlight = 高亮
slide-highlighted = 高亮：{ $nodes }
slide-highlight-title = 选择节点，或在幻灯片上点击节点
slide-play-title = 到达这一时刻之前播放的内容
slide-play-none = 直接跳到此时刻
slide-play-last = 播放最后 { $seconds } s
slide-play-all = 从上一时刻开始播放
slide-chapter = 章节
slide-chapter-named = 章节：{ $chapter }
slide-chapter-title = 从这张幻灯片开始新章节
slide-chapter-name = 章节名称
slide-move = 移动
slide-move-title = 调整顺序，也可在列表中拖动
slide-move-up = 前移
slide-move-down = 后移
slide-move-first = 移到开头
slide-move-last = 移到末尾
slide-duplicate = 复制
slide-delete = 删除
slide-delete-several = 删除 { $count } 张幻灯片
slide-redo = 重做
slide-more = 更多
slide-close = 返回集群
slide-moved = 已移动。{ $place }。
slide-duplicated = 已复制。{ $place }。
slide-deleted = 已删除 { $count } 张幻灯片。{ $place }。
slide-undone = 已撤销。{ $place }。
slide-redone = 已重做。{ $place }。
slide-subject-parts = { $name ->
    [replicas] 存储节点
    [log] 日志
    [compute] 计算节点
   *[workloads] 工作负载
  }
slide-heading = 小标题
slide-subject-messages = “{ $name }”消息
slide-subject-slot = 日志条目 { $name }
slide-subject-pod = Pod { $name }
slide-subject-service = Service { $name }
slide-rate = 个请求/秒
slide-latency = 平均响应时间
slide-failed = 的请求失败
slide-pods = 个 Pod 在转发列表中
slide-no-comparison = 这次运行没有建议的改动。请先打开一个对比，再回到这里添加。
slide-verdict = { $name }：{ $count }。
