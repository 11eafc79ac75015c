why-pending = { $pod } 正在等待调度{ OPTIONAL($stopped_by, before: "（API 服务器 ", after: " 恢复之前不会进行调度）") }{ OPTIONAL($message, before: "：") }
why-gated = { $pod } 被调度门控阻塞：{ $gates }
why-unclaimed = { $pod } 在等待名为 { $profile } 的调度器，但它不存在
why-bound = { $pod } 在 { $node } 上
why-terminating = { $pod } 正在被删除
why-finished = { $pod } 已结束：{ NAME($phase) }
