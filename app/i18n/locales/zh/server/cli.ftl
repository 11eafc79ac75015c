### Output and errors of the command line. Scripts parse the English lines on stdout, so keep their layout.

## General

cli-full-stop = 。
cli-yes = 是
cli-no = 否
cli-on = 开启
cli-off = 关闭
cli-usage-error = { $command }：{ $error }请参阅 '{ $command } --help'。
cli-interrupted = { $command }：已中断。
cli-internal-error = 内部错误：{ $error }{ OPTIONAL($file, before: "（调用栈见 ", after: "）") }
cli-worker-failed = 工作进程出错：{ $error }{ OPTIONAL($file, before: "（调用栈见 ", after: "）") }
cli-out-of-memory = 内存不足，命令未能完成。
cli-system-error = 命令未能完成（{ $problem }）。
cli-resume-with = 继续执行请运行：{ $command }
cli-server-option-with-command = { $option } 是服务器选项，不能写在命令之前。
cli-option-before-command = { $option } 必须写在命令之后。
cli-not-a-duration = { $value } 不是有效的时长（例如 500ms、60s、1m30s 或 1h）。
cli-duration-too-long = { $value } 超过了 30 天的上限。
cli-rate-too-low = { $value } 低于最低速率（每秒 0.001 次）。
cli-wrong-form = { $value } 不符合 { $form } 格式。
cli-not-json = { $path } 不是有效的 JSON：{ $reason }
cli-not-a-directory = { $path } 不是目录。
cli-cannot-write = 无法写入 { $file }：{ $reason }。
cli-seed = 种子 { $seed }
cli-entry = 条目 { $seq }
cli-count-entries = { $number } 个条目
cli-count-nodes = { $number } 个节点
cli-count-pods = { $number } 个 Pod
cli-count-operations = { $number } 个操作
cli-count-seeds = { $number } 个种子
cli-count-states = { $number } 个状态
cli-count-steps = { $number } 步
cli-count-violations = { $number } 次违反

## Talking to a server

cli-invalid-server = --server { $url } 不是有效的 URL。示例：http://127.0.0.1:5000。
cli-invalid-token = --token 只能包含可打印的 ASCII 字符。
cli-no-server = 无法连接到 { $url } 上的 Synod 服务器（{ $reason }）。请用 '{ $start }' 启动服务器，或用 --server 指定其 URL。
cli-download-broken = 从 { $url } 的下载中断，因此未保存任何内容。原因见服务器日志。
cli-database-and-server = --database 和 --server 不能同时使用。
cli-database-elsewhere = 此命令需要打开 { $url } 上服务器的数据库，但找不到该数据库。请在服务器所在的计算机上运行此命令并提供 --token，或用 --database 指定数据库。
cli-connection-refused = 连接被拒绝
cli-timed-out = 超时
cli-not-synod = { $url } 上的服务器不是 Synod。请用 --server 指定正确的 URL。
cli-http-error = 服务器返回了 { $status }。
cli-ignored-not-found = 已忽略 { $command }：{ $problem }
cli-using-run = 正在使用运行 { $run }。
cli-only-once = 只能指定一次
cli-in-run = 运行 { $run }：{ $message }
cli-kv-ok = 成功
cli-kv-no-value = （无值）
cli-kv-deleted = 成功。原来的值：{ $value }
cli-kv-stale = 来自 { $replica } 的陈旧读，槽位 { $slot }{ OPTIONAL($age, before: "；该副本上次收到领导者的消息是在 ", after: " 前") }。

## Runs on a server

cli-field-run = 运行：
cli-field-name = 名称：
cli-field-scenario = 场景：
cli-field-seed = 种子：
cli-field-parent = 父运行：
cli-field-state = 状态：
cli-field-speed = 播放速度：
cli-field-time = 虚拟时间：
cli-field-entries = 日志条目：
cli-field-violations = 违反次数：
cli-field-leader = 领导者：
cli-field-health = 健康状况：
cli-field-nodes-down = 宕机的节点：
cli-field-nodes-paused = 暂停的节点：
cli-field-faults = 当前故障：
cli-field-partitions = 网络分区：
cli-field-cut-links = 切断的链路：
cli-no-leader = 无
cli-leader-missing = 集群目前没有领导者。请等待选举完成，或指定一个节点。
cli-waiting-for-rebuild = 运行正在重建，等待中……
cli-rebuilding = { $time }（仍在重建到此时刻）
cli-field-error = 错误：
cli-state-playing = 播放中
cli-state-paused = 已暂停
cli-state-live = 活动
cli-state-stored = 已存档
cli-state-failed = 失败
cli-run-started = 已启动运行 { $run }。
cli-trace-started = 已启动运行 { $run }，包含 { $nodes }和 { $pods }。
cli-playback-needs-option = 请指定 --play、--pause、--speed、--step、--until 或 --until-event。
cli-branch-in-future = 无法在 { $at } 处创建分支：运行 { $run } 只进行到 { $now }。
cli-branch-empty = 运行 { $run } 还没有日志条目。
cli-open-stopped = 导入已取消，或服务器未能完成导入。
cli-run-imported = 已导入运行 { $run }。
cli-open-incomplete = 数据库未能完整导入。
cli-job-stopped = 服务器在模拟完成之前将其停止。
cli-import-count = { $number } 个 { $kind }
cli-import-summary = 运行 { $run } 包含 { $counts }。
cli-import-skipped = 已跳过：{ $reason }
cli-import-assumed = 假设：{ $assumption }
cli-importing = 正在导入
cli-import-no-files = 目录 { $path } 中没有扩展名为 { $suffixes } 的文件。

## Recorded runs

cli-db-up-to-date = 已是最新：{ $url }
cli-no-runs = 还没有运行
cli-log-continues = 日志还有更多条目。请调大 --limit，或用 --from-seq { $seq } 继续。
cli-run-deleted = 已删除运行 { $run }。
cli-delete-confirm = 永久删除 { $runs }？分支会保留。
cli-delete-notes = 运行 { $run } 有备注，备注会随运行一起删除。
cli-delete-needs-yes = 删除运行后无法恢复。请加上 --yes 以确认。
cli-column-run = 运行
cli-column-scenario = 场景
cli-column-seed = 种子
cli-column-state = 状态
cli-column-entries = 日志条目
cli-column-time = 虚拟时间
cli-column-created = 创建时间
cli-column-title = 标题
cli-run-not-found = 找不到运行 { $run }。最新的运行：{ $newest }。
cli-run-not-found-no-runs = 找不到运行 { $run }。尚未记录任何运行。如果服务器使用其他数据库，请用 --database 指定。
cli-export-nothing = 请至少指定以下选项之一：{ $options }。
cli-export-no-default-run = 此数据库没有默认运行。请从 'synod runs list' 中指定一个。
cli-export-over-database = { $file } 是 Synod 自己的数据库。请为导出文件另选名称。
cli-export-same-file = 每种格式必须使用不同的文件名。
cli-export-reversed-range = --to 不能早于 --from。
cli-export-whole-run = .synod 文件始终包含整个运行，因此 --from 和 --to 对其不适用。
cli-export-notes-omitted = 已省略备注。如需保存，请使用 --include-notes。
cli-export-secrets-need-synod = --include-secrets 必须与 --synod 一起使用。
cli-export-extension = { $option } 的文件扩展名必须是 { $extensions } 之一（实际为 { $file }）。
cli-export-truncated = { $reason ->
    [talk] 运行 { $run } 从演示第一步之前不久开始，因此导出从条目 { $seq } 开始。
   *[retention] 运行 { $run } 最早的条目已被删除，因此导出从条目 { $seq } 开始。
}
cli-undecodable = 参数不是有效的 { $encoding } 文本：{ $text }。请将 LANG 设置为终端所用的编码。
cli-unencodable = 无法以 { $encoding } 编码写出 { $text }。请使用 UTF-8 区域设置，并取消设置 PYTHONIOENCODING。
cli-no-result-yet = 已向运行 { $run } 提交 { $command }，目前尚无结果。请查看第 { $seq } 条之后的事件日志
cli-export-wrote = 已写入 { $file }（{ $size } 字节）。
cli-export-folder = 无法在 { $folder } 中生成该文件（{ $reason }）
cli-diff-truncated = { $reason ->
    [talk] 演示只保留从第一步之前不久开始的事件，因此无法比较运行 { $run }。
   *[retention] 运行 { $run } 最早的条目已被删除，因此无法比较。
}
cli-diff-same = 相同，共 { $entries }
cli-diff-prefix = 前 { $entries }相同；{ $run } 还有后续条目
cli-diff-diverges = 截至 { $time } 的 { $entries }相同；此后
cli-diff-until = 截至 { $time }
cli-diff-moved = { $placed } 中有 { $moved } 个位于不同的节点

## simulate

cli-report-scenario = 场景
cli-report-seed = 种子
cli-report-until-us = 截止时间（µs）
cli-report-digest = 摘要
cli-report-entries = 日志条目
cli-report-decided-commands = 已决定的命令
cli-report-leader-changes = 领导者变更
cli-report-tasks-done = 已完成的任务
cli-report-violations = 违反次数
cli-report-virtual-s = 虚拟时间（s）
cli-report-wall-s = 实际用时（s）
cli-report-time-limit = 时间上限
cli-report-virtual-time = 虚拟时间
cli-report-wall-time = 实际用时
cli-report-health = 健康状况
cli-report-ongoing = { $episodes }。存储节点：{ $health }
cli-report-happened = 事件已发生
cli-event-missed = { $seconds } s 内没有发生 { $event }。
cli-until-too-early = 最后一条命令在 { $last }，但模拟将在 { $until } 结束。请设置 --until。
cli-trace-too-long = { $file } 包含 { $total } 个 Pod，而一次运行最多重放 { $count } 个。请用 --limit 只重放前面的部分。
cli-simulation-crashed-at = 场景 { $scenario }（种子 { $seed }）的模拟在条目 { $seq } 处因内部错误而停止：

## compare and compare-protocols

cli-profile = 调度配置
cli-workload = 工作负载
cli-compare-zero-time = --until 必须大于 0。
cli-compare-profile-count = 请指定 2 到 { $max } 个 --profile（实际为 { $given } 个）。
cli-compare-several-workloads = { $options } 都用于指定工作负载，不能同时使用。
cli-compare-unknown-plugins = Synod 未实现 { $plugins }；改用 { $profile }。
cli-faults-in = { $time } 内 { $count } 次故障
cli-metric-pods-placed = 已调度的 Pod
cli-metric-pods-pending = 仍在等待的 Pod
cli-metric-peak-nodes = 使用节点数峰值
cli-metric-tasks-imbalance = 任务数，最大值/均值
cli-metric-tasks-jain = 任务数，Jain 指数
cli-metric-cpu-imbalance = CPU 请求，最大值/均值
cli-metric-cpu-jain = CPU 请求，Jain 指数
cli-metric-cpu-fragmented-pending = CPU 碎片率（等待中的 Pod）
cli-metric-cpu-fragmented-typical = CPU 碎片率（典型 Pod）
cli-metric-gpu-fragmented-typical = GPU 碎片率（典型 Pod）
cli-metric-wait-median = 调度延迟，中位数
cli-metric-wait-p95 = 调度延迟，p95
cli-metric-wait-max = 调度延迟，最大值
cli-metric-pods-preempted = 被抢占的 Pod
cli-metric-commands-decided = 已决定的命令
cli-metric-messages = 副本之间的消息
cli-metric-messages-per-command = 每条命令
cli-metric-elections-won = 成功的选举
cli-metric-time-without-leader = 无领导者的时间
cli-metric-operations-answered = 已完成的操作
cli-metric-operations-lost = 丢失的操作
cli-metric-violations = 违反不变式的次数

## pod explain

cli-set-needs = --set 需要与 { $option } 一起使用。
cli-set-too-long = 搜索最多用 { $limit } 个字符记录场景和 --set 选项。请把这些设置写入场景文件。
cli-scenario-short = 简写设置，可用于 --set 或继承此场景的文件：
cli-explain-scenario-and-run = --scenario 在本地模拟，因此不能与 --run 或 --seq 同时使用。
cli-explain-no-pod = 场景 { $scenario }（种子 { $seed }）在 { $seconds } s 时没有 Pod { $pod }。{ OPTIONAL($closest, before: "最接近的是：", after: "。") }
cli-explain-no-attempt = 没有 { $pod } 第 { $attempt } 次尝试的记录。已记录的尝试：{ $kept }。
cli-explain-attempt = 第 { $attempt } 次尝试（{ $seconds } s）：{ $outcome }
cli-explain-bound = 绑定到 { $node }
cli-explain-victim = 被抢占：
cli-explain-victim-node = 位于 { $node }，优先级 { $priority }
cli-explain-suggestion = 建议：{ $suggestion }
cli-explain-node = 节点
cli-explain-total = 总分
cli-explain-scores = 插件：加权得分（原始得分，归一化得分）
cli-explain-more-nodes = 另有 { $number } 个
cli-explain-nodes = 个节点

## check and check-suite

cli-verdict-valid = 有效
cli-verdict-invalid = 无效
cli-verdict-unknown = 未知
cli-verdict-failed = 失败
cli-position-line = 第 { $number } 行
cli-position-event = 第 { $number } 个事件
cli-operation = 进程 { $process } 的 { $operation }
cli-operation-failed = { $operation }（失败）
cli-check-verdict = { $verdict }：{ $model } 的 { $operations }，{ $steps }，{ $seconds } s（一致性模型：{ $consistency }）
cli-check-anomaly-verdict = { $verdict }：{ $model } 的 { $operations }，{ $seconds } s（一致性模型：{ $consistency }）
cli-check-more-anomalies = ……另有 { $number } 个（见 --json）。
cli-check-with-key = { $position }（键 { $key }）
cli-check-stuck = { $end }：无法线性化{ $operation }（调用于{ $start }）；在它之前可以线性化 { $placed }。
cli-check-minimal = 仅以下操作就已无法线性化：
cli-check-operation = { $start }：{ $operation }，{ $end }
cli-check-step = T{ $number }，{ $start }：{ $operation }
cli-check-never-ends = 未结束
cli-check-ends = 结束于{ $position }
cli-check-no-model = 未指定 { $history } 的模型。请将 --model 设为以下之一：{ $models }。
cli-check-unknown-model = { $history } 的模型 { $model } 不存在。请将 --model 设为以下之一：{ $models }。
cli-history-empty = { $path }：历史中没有可供检查的客户端操作。
cli-history-bad-json = 第 { $line } 行：JSON 无效：{ $cause }。
cli-verdicts-missing = { $folder } 中没有 verdicts.json。
cli-verdicts-not-object = { $path } 必须包含一个 JSON 对象，每段历史对应其中一项。
cli-verdicts-bad-entry = { $path }：{ $name } 项必须是对象。
cli-verdicts-no-verdict = { $path }：{ $name } 项必须将 linearizable 设为 true 或 false。
cli-verdicts-hint = 该文件可能包含 { $history } 的设置；如需跳过它，请同时指定 --model 和 --init。
cli-suite-summary = { $agree } 个一致，{ $disagree } 个不一致，{ $unknown } 个未知，CPU { $seconds } s
cli-suite-summary-failed = { $agree } 个一致，{ $disagree } 个不一致，{ $unknown } 个未知，{ $failed } 个失败，CPU { $seconds } s
cli-suite-expected =
    { $linearizable ->
        [yes] 预期可线性化
       *[no] 预期不可线性化
    }
cli-suite-models = 一致性模型：{ $models }
cli-suite-empty-history = 警告：{ $path } 中没有操作，按有效计。
cli-suite-no-success = 警告：{ $path } 中没有成功的操作，按有效计。

## search and search-all

cli-harmless-variant = 无害变体
cli-unknown-bug = 缺陷 { $bug } 不存在。可用的缺陷：{ $bugs }。
cli-bug-not-found = 在 { $seeds }中未发现
cli-search-progress = 已完成 { $done }/{ $seeds }，每秒 { $rate } 个，虚拟时间 { $hours } 小时，{ $violations }
cli-search-remaining = { $progress }，预计还需 { $time }
cli-search-summary = { $tried }，{ $violations }，每秒 { $rate } 个
cli-search-instance = 无论如何设置，此结果只涵盖一个固定的小实例（{ $instance }）。其中没有追赶、快照、成员变更、读取和任务，因此无法发现这些方面的缺陷。
cli-search-coverage = 覆盖了 { $pairs } 种节点状态与命令的组合；出现最少的是：{ $rarest }
cli-seed-settings = 该种子使用的设置：{ $settings }
cli-shrink-timed-out = 缩减在 { $seconds } 秒后停止，结果是目前最短的调度。可用 --shrink-seconds 延长时间。
cli-search-stopped = 已停止。继续搜索请运行：{ $command }
cli-resume-conflict = --resume 不能与 { $option } 同时使用：只有多种子搜索可以继续。
cli-resume-none = 没有使用 { $options } 的已停止搜索。去掉 --resume 可开始新的搜索。
cli-resume-outdated =
    搜索 { $search } 无法继续，因为{ $changed ->
        [version] 模拟版本
       *[scenario] 场景
    }已改变。去掉 --resume 可开始新的搜索。
cli-resume-mismatch = { $option } 为 { $given }，但已停止的搜索 { $search } 使用的是 { $saved }。去掉 { $option } 可继续该搜索，去掉 --resume 可开始新的搜索。
cli-resume-running = 搜索 { $search } 仍在另一个进程中运行。请先停止它，再使用 --resume。

## conformance

cli-cases-none = { $paths } 中没有用例。
cli-cases-no-files = 目录 { $path } 中没有 *.json 文件。
cli-cases-not-a-list = { $path } 必须包含用例列表，或一个在 "cases" 字段中给出该列表的对象。
cli-case = { $path } 的用例 { $number }
cli-case-not-an-object = { $case } 必须是对象。
cli-case-no-subject = { $case } 既没有 plugin 也没有 area。
cli-case-no-id = { $case } 缺少字符串类型的 id。
cli-case-bad-field = { $case }（{ $id }）：{ $field } 必须是对象。
cli-conformance-agree = 一致
cli-conformance-disagree = 不一致
cli-conformance-unsupported = 不支持
cli-conformance-all = 全部
cli-conformance-disagrees = 不一致：{ $case }
cli-conformance-expected = 预期
cli-conformance-got = 实际
cli-conformance-ignored = { $case } 中被忽略的字段：{ $fields }

## lesson and challenge

cli-list-takes-no-file = 'list' 不接受 FILE 参数。
cli-score-needs-file = 'score' 至少需要一个 FILE 参数。
cli-site-recording = 正在录制课程和演示
cli-site-written = 已将 { $lessons } 节课和 { $demos } 个演示写入 { $directory }（{ $megabytes } MB）。可将该目录上传到任何静态托管服务，或在本机预览：
cli-site-written-live = 已将模拟器连同 { $lessons } 节课和 { $demos } 个演示写入 { $directory }（{ $megabytes } MB）。可将该目录上传到任何静态托管服务，或在本机预览：
cli-site-downloading = 正在下载浏览器所需的软件包：{ $count } 个
cli-site-compiling = 正在为浏览器编译模块：{ $count } 个
cli-site-conflict = --recordings-only 和 --require-simulator 不能同时使用。
cli-site-no-engine = 无法加入模拟器，因此未写入任何内容。{ $reason } 使用 --recordings-only 生成的网站不需要模拟器。
cli-site-no-plugins = 网站不包含 SYNOD_PLUGINS 中的插件，因此无法在网站上修改依赖这些插件的运行。
cli-site-uncached = 无法写入缓存 { $directory }：{ $reason }。下次运行将重复这些工作。
cli-site-no-lessons = --lessons 不是目录：{ $directory }
cli-site-unwritable = 无法写入 { $file }：{ $reason }。
cli-lesson-passed = { $lesson }：{ $steps }，全部成立；虚拟时间 { $seconds } s
cli-not-an-attempt = { $file }：这次运行不是挑战尝试。'synod challenge list' 可列出所有挑战。
cli-not-for-runs = 此命令不接受运行。要问“假如”，请使用 'synod runs repeat { $run }' 并加上 --suggest 或 --set。要比较两次运行，请使用 'synod runs diff'。
cli-class-needs-synod = 请用 'synod class' 创建班级；使用其他服务器时，请设置 SYNOD_CLASS_MODE=1。
cli-class-not-found = 数据库中没有这个班级。可以用 'synod class' 创建班级。
cli-one-seed = 这只是一个种子，差异可能只是运气。'synod runs repeat --set protocol=raft' 会比较多个种子。
