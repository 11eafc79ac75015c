# Errors in demos, lessons and challenges (app/teaching/script).

script-in-file = { $file }，第 { $line } 行：{ $error }
script-in-condition = { $condition }：{ $error }
script-unreadable = { $error }
script-wrong-kind = { $file }：{ $error }。
script-too-long = { $file } 有 { $length } 个字符，上限为 { $limit }。
script-directory-missing = SYNOD_LESSONS 不是目录：{ $directory }
script-duplicate-id = ID 为“{ $id }”的课程已存在。
script-demo-unknown = 找不到演示“{ $demo }”。可用的演示：{ $available }。
script-languages = { $field } 必须包含 en，且只能使用 { $supported }（实际为 { $given }）。
script-field-unsupported = 此类脚本不支持字段 { $field }。
script-wait-and-until = wait 与 until 同义，只能使用其中一个。
script-scenario-or-cluster = 课程必须指定 scenario 或 cluster，且只能指定其中之一。
script-message-unknown = 未知的消息类型“{ $type }”。可用的类型：{ $available }。
script-caption-missing = 课程的每一步都需要 say 字段。
script-question-incomplete = ask 和 answers 必须同时使用。
script-too-few-answers = 一个问题需要 2 到 6 个选项。
script-question-in-last-step = 答案由下一步决定，因此最后一步不能提问。
script-right-answers = 必须恰好有一个正确选项（实际有 { $count } 个）。
script-field-requires = 字段 { $field } 必须与字段 { $other } 一起使用。
script-solution-missing = 至少要有一个目标提供 solution。
script-goal-empty = 目标必须在 when 或 while 中给出条件。
script-goal-met-early = 该目标在解法开始之前就已达成，学生无需任何操作。
script-goal-not-met = 解法未能在 { $seconds } 秒内达成该目标。{ $reason }
script-goal-too-brief = 在日志仍有事件产生期间，while 中的条件未能持续 for_s 秒。
script-name-reserved = { $symbol } 是内置符号，请换一个名称。
script-condition-misspelt = 未知条件“{ $condition }”。是否想写“{ $suggestion }”？
script-condition-unknown = 未知条件“{ $condition }”。可用的条件：{ $available }。
script-symbol-unknown = 未知符号 { $symbol }。可用的符号：{ $available }。
script-node-unknown = 找不到节点“{ $node }”。可用的节点：{ $available }。
script-scope-missing = 缺少字段“{ $field }”。
script-expected-flag = 应为 true 或 false。
script-expected-number = 应为数字。
script-expected-numbers = 应为至少包含两个数字的列表。
script-no-operations = 这一步中没有符合条件的客户端操作成功，因此没有测量结果。
script-no-placement = 调度器没有 Pod“{ $pod }”的这项结果。
script-bar-invalid = 条形的值必须是非负数，但实际是“{ $value }”。
script-expected-text = 应为单个值。
script-expected-one-node = 应为一个节点（实际为“{ $given }”）。
script-expected-conditions = 应为由条件组成的映射。
script-expected-comparison = 应为“字段 = 值”、“字段 >= 数字”或“字段 <= 数字”。
script-no-leader = 当前没有领导者。
script-no-follower = 当前没有运行中的跟随者。
script-no-candidate = 没有候选人。
script-no-ballot = 节点“{ $node }”没有提案编号。
script-no-decision = 尚未选定任何值。
script-no-event = 没有与“{ $event }”匹配的事件。
script-no-slot = 没有日志槽位包含“{ $word }”。
script-key-empty = 键“{ $key }”没有值。
script-job-not-running = 没有节点在运行 Job“{ $job }”的 Pod。
script-command-invalid = 命令无效：{ $error }
script-command-rejected = 命令被拒绝：{ $reason }
script-mismatch = 期望“{ $expected }”，实际为 { $observed }。
script-claim-false = 断言在 { $seconds } s 时不成立。{ $mismatch }
script-timed-out = 等待 { $seconds } s 后超时。{ $mismatch }
script-too-many-entries = 课程产生的日志条目超过了 { $limit } 个。
script-simulation-failed = 模拟因内部错误而停止：{ $error }
script-internal-error = 内部错误，详情请查看服务器日志。

## synod lesson show

script-transcript-watch = 观察：{ $text }
script-transcript-group = 圈出“{ $label }”：{ $nodes }
script-transcript-messages = 标注的消息：{ $types }
script-transcript-exercise = 练习：{ $text }
script-transcript-hint = 提示：{ $text }
script-transcript-explanation = 解析：{ $text }
