# The stage: menus, gestures and labels.

stage-more = 更多…
stage-back = 返回图示

## Replicas

stage-paxos-round = 编号 { $round }
stage-raft-round = 任期 { $round }
stage-reaches = 连通 { $count }/{ $all }
stage-one-way = 仅单向连通
stage-only-way = 仅 { $src }→{ $dst } 可达
stage-side-cut-off = 被隔离：{ $count }/{ $all }
stage-side-majority = 多数派：{ $count }/{ $all }
stage-zone = 可用区 { $zone }
stage-claims-to-lead = 自认在任
stage-took = 用时 { $span }
stage-slow-disk = 磁盘缓慢
stage-uses = 使用 { $replica }
stage-refusal = 太旧，拒绝
stage-paxos-refusal = 拒绝：已承诺 { $round }
stage-refusal-term = 拒绝：已是任期 { $round }
stage-refusal-rival = 拒绝：已支持 { $rival }
stage-refusal-log = 拒绝：日志太旧
stage-paxos-promise-has = 承诺，带有 { $entry }
stage-has = 带有 { $entry }
stage-awaits-task = 等待任务 { $task }
stage-awaits-leader = 等待领导者
stage-awaits-unnamed = 等待结果
stage-intruder-forged = 伪造“{ $message }”
stage-intruder-claims = 冒充 { $node }
stage-intruder-rejected = 已拒绝
stage-intruder-accepted = 被骗了
stage-intruder-stored = 存入了 { $write }
stage-expand = 展开
stage-time-out = 立即超时（竞选领导者）
stage-restarted-timed-out = { $node } 已重启，并在追上日志之前超时
stage-restart-time-out = 重启并带着旧日志竞选领导者
stage-follow-election = 跟踪它的选举
stage-isolate-zone = 隔离可用区 { $zone }
stage-pre-vote = 预投票已开启：只要多数副本仍能收到 { $leader } 的消息，超时就不会发起选举。
stage-fact-none = 无
stage-fact-nobody = 无
stage-fact-paxos-round = 提案编号
stage-fact-paxos-vote = 已承诺给
stage-fact-paxos-committed = 已选定至槽位
stage-fact-paxos-entry = { $slot }（提案编号 { $round }）
stage-fact-raft-round = 任期
stage-fact-raft-vote = 已投票给
stage-fact-raft-committed = 提交索引
stage-fact-raft-entry = { $slot }（任期 { $round }）
stage-fact-last = 最后一个条目

## Clients

stage-task-name = 任务 { $task }
stage-task-result = { $task }：{ $answer }
stage-invitation = 写入…
stage-request = 键和值，例如 x=7
stage-write = 写入
stage-read = 读取
stage-via = 发送给
stage-via-unreachable = { $node }（不可达）
stage-via-any = 任一副本，失败时重试

## Messages

stage-deliver-message = 立即送达
stage-drop-message = 丢弃
stage-delay-message = 延迟 1 s
stage-duplicate-message = 复制
stage-message-done = 已{ $action }。
stage-also-here = 此处还有：{ $message }
stage-messages = 传输中的消息…
stage-families = 消息类型…

## The network

stage-network = 网络
stage-network-hint = 画线穿过链路即可切断
stage-heal-network = 恢复网络
stage-line-separates = 将 { $nodes } 与其余机器隔开
stage-click-to-heal = 点击即可恢复
stage-all-machines = 显示每台机器

## Manual delivery

stage-delivery = 手动投递
stage-delivery-automatic = 自动投递
stage-waiting = { $count ->
    [0] 没有等待中的消息
   *[other] { $count } 条消息等待中
  }
stage-deliver = 送达
stage-deliver-all = 全部送达
stage-nothing-waits = 没有等待中的消息。请触发一个定时器，或发送一个请求。
stage-no-leader = 没有能提交的领导者。
stage-timers-wait = 请选择让谁的选举计时器超时。
stage-timer-election = 选举超时
stage-timer-heartbeat = 心跳并重发
stage-timer-campaign = 再次请求投票
stage-timer-quorum = 卸任
stage-timer-catchup = 追赶
stage-timer-batch = 结束批次
stage-timer-resend = 重发
stage-timer-retry = 重试
stage-timer-session = 客户端超时
stage-timer-next = 下一个请求

## The state editor

stage-paxos-acceptor-count = { $count } 个接受者
stage-state-open = 输入状态…
stage-state-title = 从给定状态开始
stage-state-replicas = 副本数
stage-state-paxos-acceptors = 接受者数
stage-state-question = 题目（可选）
stage-state-raft-hint = 依次输入每份日志的任期，例如“1 1 4”，按回车转到下一个副本。任期后面可以跟一个值：“4 x=2”。
stage-state-paxos-hint = 输入提案编号和值，例如“3.1 x=2”表示 s1 的第 3 轮。逗号转到下一个槽位，空白格是空洞，末尾加 * 表示已选定。
stage-state-paxos-single-hint = 输入每个接受者已接受的提案编号和值，例如“3.1 blue”表示 p1 的第 3 轮。
stage-state-defaults = 也可以直接粘贴，每行一个副本。灰色的值是自动补全的。
stage-state-grid = 副本的状态
stage-state-cell = { $node }，条目 { $index }
stage-state-term = 任期
stage-state-vote = 投票给
stage-state-commit = 提交索引
stage-state-role = 角色
stage-state-paxos-promised = 已承诺
stage-state-paxos-accepted = 已接受
stage-state-follower = 跟随者
stage-state-leader = 领导者
stage-state-up = 运行中
stage-state-down = 宕机
stage-state-down-leader = 宕机的领导者
stage-state-checking = 正在检查…
stage-state-no-questions = Synod 只能为给定状态计算答案，且要求副本不超过九个、使用默认名称、没有植入的缺陷。
stage-state-questions = 关于初始状态的问题
stage-state-entered = 本次运行从给定状态开始。
stage-state-too-long = 一份日志最多有 { $limit } 个条目，这段文本在此处放不下。
stage-state-history = 它可以如何出现
stage-state-play = 运行
stage-state-clear = 清空
stage-state-link = 链接中带有状态和题目。如果状态违反规则，链接会打开此编辑器。
stage-state-copy = 复制链接
