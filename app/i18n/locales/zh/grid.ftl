# The log grid and the figures below the stage.

grid-known-elsewhere = 已提交，但此副本还不知道
grid-known-nowhere = 已提交，但运行中的副本都还不知道
grid-bars = 细条是背景流量和集群自身的记录。
grid-key-leader = 领导者
grid-key-ballot = 已承诺的提案编号：s4 的第 2 轮。每轮一种颜色
grid-key-timer = 距离发起选举的剩余时间
grid-key-votes = 候选者的得票
grid-key-stale = 自认是领导者，但无法提交
grid-key-request = 请求
grid-key-response = 响应
grid-key-background = 心跳或后台消息
grid-key-dropped = 丢失的消息
grid-key-cut = 断开的链路。拖过链路即可切断
grid-key-side = 与其他副本隔离
grid-key-bar = 后台条目，已提交
grid-key-open-bar = 后台条目，仅已保存
grid-key-gap = 放不下的条目
grid-key-violated = 此处违反了规则
grid-key-marker = 副本已知日志提交到此处
grid-key-cpu = 空闲的 CPU
grid-key-other-task = 后台任务。细线表示进度
grid-key-heartbeat = 距离节点被视为不可达的剩余时间。每次心跳（灰点）都会重置它
grid-key-token = 传递中的任务，或它的结果（✓）
grid-key-room = 调度时空闲的 CPU 数。✓ 表示被选中
grid-key-finished = 已结束，但日志尚未记录
grid-key-running = 你的任务，运行中
grid-key-pending = 等待节点
grid-key-picked = 已分配节点，尚未确认运行
grid-key-terminating = 正在停止
grid-key-failing = 出现故障
grid-is-unannounced = 槽位 { $slot } 已选定，但运行中的副本都还不知道
grid-on-majority = 条目 { $slot } 已保存在多数派上，但运行中的副本都还没有把它标为已提交
grid-menu-title = { $node } 上的槽位 { $slot }
grid-fact-entry = 条目
grid-fact-proposed = 提议者
grid-proposer = { PROPOSER($ballot) }（提案编号 { $ballot }）
grid-fact-votes = 接受者
grid-votes = { $nodes }（需要 { $needed } 个）
grid-fact-committed = 选定
grid-commit = { $time } s，{ $node } 收到 { $voters } 的确认时
grid-fact-replaced = 替换了
grid-fact-state = 状态
grid-replaced = 替换了 { $entry }
grid-follow = 跟踪此条目
grid-per-write = / 次写入{ $slowed ->
    [yes] （已放慢）
   *[no] { "" }
  }
grid-per-read = / 次读取

## Cell labels, of at most seven letters. `name` is empty if it does not fit.

grid-entry-no-op = 空操作
grid-entry-leader-started = 就任
grid-entry-snapshot = 快照
grid-entry-put = 写入{ $name }
grid-entry-get = 读取{ $name }
grid-entry-cas = CAS { $name }
grid-entry-del = 删除{ $name }
grid-entry-append = 追加
grid-entry-range = 读取
grid-entry-txn = 写入
grid-entry-bind = 绑定{ $name }
grid-entry-placed = { $name } 在 { $node }
grid-entry-succeeded = { $name }完成
grid-entry-status = { $name }状态
grid-entry-add = 添加{ $name }
grid-entry-forget-node = 移除{ $name }
grid-committed-through = 已选定至槽位 { $slot }
grid-entry-slots = 槽位 { $slots }
grid-has-votes = { $entry } 已存于 { $votes }/{ $members } 个副本
