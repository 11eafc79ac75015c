verdict-nothing-answered = 所有机器都正常且连通，却有 { $ms } ms 没有响应任何请求
verdict-replica-behind = 最后一个故障结束 { $ms } 毫秒后，{ $node } 仍未追上：{ $slot } 条日志中只应用了 { $applied } 条
verdict-seat-given-away = { $node } 运行正常，但其成员资格被交给了不存在的第 { $incarnation } 代实例
verdict-handler-failed = 处理程序抛出了异常：{ $problem }
verdict-promise-went-back = { $node } 承诺提案编号 { $before } 之后，又承诺了 { NAME($ballot) }
verdict-elected-without-majority = { $node } 仅获得 { $promises } 个承诺就以提案编号 { NAME($ballot) } 当选；法定人数为 { $majority }
verdict-ballot-with-two-leaders = { $node } 以提案编号 { NAME($ballot) } 担任领导者，但该编号属于另一副本或已被其使用
verdict-ballot-elected-twice = { $node } 第二次以提案编号 { NAME($ballot) } 当选
verdict-two-leaders = { $node } 早已以更高的提案编号 { NAME($ballot) } 接任，{ $other } 却仍在担任领导者
verdict-two-leaders-in-a-term = { $node } 在任期 { $term } 当选，但 { $other } 已在该任期当选
verdict-logs-do-not-match = { $node } 的日志在任期 { $term } 的条目 { $slot } 或之前与其他节点不同
verdict-leader-cut-its-log = { $node } 担任领导者，却丢弃了自己日志中的条目 { $slot }
verdict-committed-entry-dropped = { $node } 丢弃了已提交的条目 { $slot }
verdict-leader-lacks-an-entry = { $node } 在任期 { $term } 当选，却没有已提交的条目 { $slot }
verdict-lease-outlived = { $node } 已以更高的提案编号 { NAME($ballot) } 担任领导者，{ $other } 却仍凭租约处理了读请求
verdict-read-not-confirmed = { $node } 未确认领导权就处理了读请求：读请求开始之前，{ $other } 已经取代了它
verdict-voted-below-promise = { $node } 已见过提案编号 { NAME($higher) }，却在槽位 { $slot } 为 { NAME($ballot) } 投票
verdict-two-values-in-one-ballot = 提案编号 { NAME($ballot) } 为槽位 { $slot } 提出了两个值
verdict-two-values-chosen = 槽位 { $slot } 选定了两个值，提案编号分别为 { $before } 和 { NAME($ballot) }
verdict-chosen-without-promises = 槽位 { $slot } 被宣布以提案编号 { NAME($ballot) } 选定，但作出承诺的投票成员不足
verdict-chosen-without-majority = 槽位 { $slot } 仅获 { $votes } 票就被宣布以提案编号 { NAME($ballot) } 选定；法定人数为 { $majority }
verdict-never-proposed = { $node } 在槽位 { $slot } 为 { $operation } 投了票，但没有人提议过它
verdict-applied-with-a-gap = { $node } 在槽位 { $before } 之后直接应用了槽位 { $slot }
verdict-trimmed-before-saved = { $node } 重启后位于槽位 { $slot }，却已清理了截至槽位 { $trimmed } 的投票
verdict-state-went-back = { $node } 已到槽位 { $before }，却安装了槽位 { $slot } 的旧快照
verdict-applied-before-chosen = { $node } 应用了槽位 { $slot }，但其票数未达到法定人数
verdict-states-differ = { $node } 和 { $other } 都把日志应用到槽位 { $slot }，状态却不同
verdict-took-effect-twice = 会话 { $session } 的操作 { $number } 在槽位 { $before } 生效后，又在槽位 { $slot } 生效
verdict-ended-twice = 会话 { $session } 的操作 { $number } 在它自身或之后的操作结束后，又结束了一次
verdict-vote-not-safe = { $node } 在槽位 { $slot } 为提案编号 { NAME($ballot) } 投票，而 { $others } 仍能以更低的编号选定另一个值
verdict-chosen-slot-not-heard-of = { $node } 以提案编号 { NAME($ballot) } 当选，却不知道槽位 { $slot } 已被选定
verdict-configuration-too-early = 配置 { $number } 在槽位 { $slot } 被选定，却从槽位 { $from_slot } 起生效；它必须等待 { $window } 个槽位
verdict-two-configurations = 存在两个不同的配置 { $number }
verdict-quorums-do-not-meet = 配置 { $number } 有 { $members } 个成员；作出承诺的 { $q1 } 个与投票的 { $q2 } 个可能没有交集
verdict-trimmed-before-applied = { $node } 丢弃了它在槽位 { $slot } 的投票，却只应用到槽位 { $applied }
verdict-stale-read = 槽位 { $slot } 的写入已确认，{ $node } 却返回了 { $key } 截至槽位 { $index } 的值
verdict-read-went-back = { $client } 先看到截至槽位 { $before } 的数据，之后得到的 { $key } 却只截至槽位 { $slot }
verdict-not-as-it-was = { $client } 得到的 { $key } 与槽位 { $slot } 之后的实际值不同{ OPTIONAL($value, before: "：") }
verdict-not-linearizable = { $key }：客户端操作的任何顺序都无法解释 { $session } 的 { $operation }
verdict-linearizability-unknown = 键 { $key } 上的部分操作未做线性一致性检查，因为可能的顺序太多
verdict-linearizability-overdue = 键 { $key } 上有一个操作的结果未做线性一致性检查，因为等待它的后续操作太多
verdict-linearizability-stopped = 已停止检查键 { $key } 的线性一致性，因为结果未知的写入太多
verdict-not-checked = 检查“{ $check }”不完整：它只保留最近 { $limit } { $what ->
    [slots] 个日志位置
    [ballots] 次选举
    [entries] 条日志
    [sessions] 个客户端会话
    [keys] 个键
    [versions] 个版本（每个键）
   *[operations] 个操作
}
verdict-nothing-decided = { $nodes } 彼此连通，却已有 { $waited_s } s 没有产生决议
verdict-clients-cut-off = { $clients } 无法连接领导者 { NAME($leader) }，已有 { $waited_s } s 得不到服务
verdict-workload-valid = { $workload } 的历史没有异常
verdict-workload-invalid = { $workload } 的历史有 { $count } 处异常，第一处为：{ $anomaly }
verdict-workload-no-success = 没有任何操作成功，测试无法说明问题
verdict-workload-never-served = 没有任何 { $f } 操作成功，测试不完整
verdict-workload-no-final-read = { $nodes } 上的最终读取失败，无法排除更新丢失
verdict-workload-inconclusive = 检查器无法判定 { $workload } 的历史是否有效
verdict-workload-starved = 所有客户端都在忙，只发出了 { $detail } 个请求。请增大 --concurrency 或 --time-limit
verdict-workload-never-invoked = 测试中没有 { $detail } 操作。请增大 --time-limit 或 --rate
verdict-workload-one-operation = 测试只有一个操作。请增大 --time-limit 或 --rate
verdict-workload-never-injected = 要求的故障从未注入：{ $detail }。请增大 --time-limit 或减小 --nemesis-interval
verdict-workload-lag = 有更新或响应缺失，但 Synod 滞后了 { $detail } s，这可能就是原因。请在空闲的机器上重新测试
verdict-workload-overloaded = Synod 跟不上程序的速度，已停止测试。请降低 --rate 或 --node-count，或使用确定性模式
verdict-availability-too-low = { $invoked } 个操作中只有 { $succeeded } 个成功，而要求为 { $required_ppm }
verdict-program-not-json = { $node } 输出了一行不是 JSON 的内容。请把日志写到 stderr，stdout 只用于消息。该行内容：{ $detail }
verdict-program-not-a-message = { $node } 输出的 JSON 不是消息。消息包含字符串 src、dest 和对象 body。{ $detail }
verdict-program-too-deep = { $node } 输出的 JSON 嵌套超过 100 层：{ $detail }
verdict-program-unknown-source = { $node } 发出的消息中，src 既不是节点也不是客户端。请使用 init 中的 node_id。该消息：{ $detail }
verdict-program-unknown-destination = { $node } 发出的消息中，dest 不是节点、客户端或服务：{ $detail }
verdict-program-wrong-setup-response = { $node } 启动时的响应有误。应有的字段和实际的响应：{ $detail }
verdict-program-setup-rejected = { $node } 对以下请求返回了错误：{ $detail }
verdict-program-wrong-reply-id = { $node } 的响应中，in_reply_to 不是任何请求的 msg_id：{ $detail }
verdict-program-wrong-response = { $node } 的响应格式有误，对应的请求为 { $detail }
verdict-program-no-response = { $node } 没有及时响应 { $detail }。请检查程序是否处理这条消息，并在每行之后刷新（flush）stdout
verdict-program-no-newline = { $node } 输出的消息末尾没有换行符：{ $detail }
verdict-program-silent = { $node } 已挂起、忽略了请求或没有刷新（flush）stdout。它在收到以下消息后再无输出：{ $detail }
verdict-program-hung = { $node } 挂起：未能在 { $detail } s 内处理完一条消息。确定性模式下程序不能忙等待；除 WebAssembly 外，程序也不能阻塞，且必须输出 idle 并刷新 stdout
verdict-program-exited = { $node } 上的程序已退出：{ $detail }
verdict-program-closed-stdout = { $node } 关闭了 stdout
verdict-program-not-reading = { $node } 已停止读取 stdin
verdict-program-line-too-long = { $node } 输出了超过 { $detail } 字节的一行
verdict-program-too-much-output = { $node } 在一秒内输出了超过 { $detail } 行或 50 MB。请检查是否有消息被循环转发或重试
verdict-program-mixed-modes = { $node } 与 n0 选择了不同的模式。所有节点必须都使用确定性模式，或者都不使用
verdict-program-wrong-control = { $node } 发给 synod 的消息必须是 idle，且 wake_us 为整数或 null：{ $detail }
verdict-program-after-idle = { $node } 在 idle 之后又输出了消息：{ $detail }
verdict-program-nondeterministic = 程序不是确定性的：同一种子的两次运行结果不同
