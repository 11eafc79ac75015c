error-range = { $field } 必须在 { $low } 到 { $high } 之间（实际为 { $value }）
error-minimum = { $field } 不能小于 { $low }（实际为 { $value }）
error-choice = { $field } 必须是以下之一：{ $choices }（实际为 { $value }）
error-invalid = { $field } 必须是{ $expected }（实际为 { $value }）
error-at-line = { $source } 第 { $line } 行：{ $problem }
error-line = 第 { $line } 行
error-too-deep = 输入的嵌套层数过多
error-depth = 输入的嵌套超过了 { $limit } 层
error-either = 请指定 { $one } 或 { $other } 之一
error-kubectl-raw = 路径中没有运行名称。使用 --raw 时，某些版本的 kubectl 会丢弃服务器 URL 中的路径。请使用 /k8s/RUN{ $path }，其中 RUN 是运行的名称。
error-bug = 内部错误，详情见服务器日志。
error-run-not-found = 找不到运行 { $run }。
error-scenario-invalid = 场景无效：{ $problem }。
error-no-read = 历史中没有成功的读操作，无法检查 { $model }。
error-no-write-order = 各次读取中已提交追加的顺序不一致，无法排除写循环。
error-nothing-read = 没有任何读操作显示已确认的更改，无法检查 { $model }。
error-model-value = 在 { $model } 模型中，{ $field } 必须是{ $expected }（实际为 { $value }）
error-did-you-mean = 你是想输入 { $name } 吗？
error-available = 可选：{ $names }
error-not-a-run-file = 这不是 Synod 的运行文件：{ $problem }。
error-cannot-save = 无法保存运行 { $run }：{ $problem }。
error-type-integer = 整数
error-type-number = 数字
error-type-string = 字符串
error-type-list = 列表
error-type-object = 对象
error-type-boolean = 布尔值
error-type-null = null

error-read-result = 读操作的结果
error-bank-total = 余额合计为 { $sum }，应为 { $total }
error-bank-negative = 有账户的余额为负数 { $balance }
error-bank-value = 在 bank 模型中，{ $field } 必须是账户到整数的映射（实际为 { $value }）

error-add-value = add 操作的值
error-counter-range = 读到了 { $value }，但可能的范围是 { $low } 到 { $high }
error-counter-exact = 读到了 { $value }，但总和是 { $low }
error-counter-sum = 读到了 { $value }，但并发加法的任何子集都得不到这个和

error-list-read = 在 list-append 模型中，读取 { $key } 必须返回列表（实际为 { $value }）
error-list-prefix = { $key } 分别被读为 { $one } 和 { $other }，二者互不为前缀
error-list-internal = { $key } 被读为 { $value }，与同一事务中先前的操作矛盾
error-list-future = { $key } 包含一个之后才追加的元素
error-list-duplicate = { $key } 中有重复的元素
error-list-dirty = { $key } 在 { $value } 之后被追加，而写入该值的事务已失败
error-list-missing = { $key } 包含 { $value }，但它之前缺少 { $earlier }

error-drain-result = drain 必须返回值的列表（实际为 { $value }）
error-queue-unexpected = { $value } 已出队，但从未入队
error-queue-early = { $value } 在入队之前就已出队
error-queue-duplicate = { $value } 的出队次数多于入队次数
error-queue-lost = { $value } 已入队且从未出队，但队列却是空的

error-initial-write = 有事务写入了 { $key } 的初始值，因此无法判断读到的是哪一个版本。
error-no-final-read = 历史中没有标记为“final?”的成功读操作，无法检查计数器。若要检查每一次读，请使用 counter 模型。
error-consistency-not-transactions = --consistency-models 只适用于 list-append 和 rw-register，不适用于 { $model }
error-echo = 发送的是 { $sent }，收到的却是 { $received }
error-id-duplicate = ID { $value } 被生成了不止一次
error-kafka-value = { $value } 不是 { $f } 操作的合法值。send 完成时应为 [["send", key, [offset, message]]]，poll 完成时应为 [["poll", 从键到 [offset, message] 列表的映射]]
error-kafka-no-poll = 没有任何一次 poll 返回消息，无法检查日志。
error-kafka-inconsistent-offsets = 键 { $key } 的偏移量 { $offset } 上同时有 { $other } 和 { $value }
error-kafka-premature-commit = 键 { $key } 已提交的偏移量为 { $offset }，但还没有任何 poll 返回过偏移量 { $other }
error-kafka-unseen = { $value } 已在键 { $key } 的偏移量 { $offset } 上得到确认，但连最终的 poll 也没有返回它
error-kafka-duplicate = { $value } 同时位于键 { $key } 的偏移量 { $other } 和 { $offset }
error-kafka-unexpected = 从键 { $key } 拉取到了 { $value }，但它尚未被发送
error-kafka-g1a = 从键 { $key } 拉取到了 { $value }，但它的发送已失败
error-kafka-lost-write = { $value } 已确认写入键 { $key } 的偏移量 { $offset }，却从未被拉取到，而偏移量 { $other } 已被拉取到
error-kafka-poll-skip = 客户端拉取到键 { $key } 的偏移量 { $offset }，跳过了偏移量 { $other }
error-kafka-nonmonotonic-poll = 客户端在键 { $key } 的偏移量 { $other } 之后拉取到了偏移量 { $offset }
error-kafka-nonmonotonic-send = 客户端向键 { $key } 发送消息，先得到偏移量 { $other }，之后却得到 { $offset }
error-no-snapshot-order = 快照与提交的任何顺序都无法解释这些事务的读结果
error-no-serial-order = 这些事务的任何顺序都无法解释它们的读结果
error-own-write = 对 { $key } 的读取遗漏了同一事务中先前的写入
error-register-internal = { $key } 被读为 { $value }，但按同一事务中先前的操作应为 { $expected }
error-register-future = { $key } 的值 { $value } 在写入之前就被读到
error-lost-update = 多个事务都从键 { $key } 读到 { $value }，随后又都写入了它

error-set-read = 读操作必须返回元素列表（实际为 { $value }）
error-set-initial-lost = { $value } 在初始集合中，却不在最后一次读的结果中
error-set-lost = { $value } 已添加，却不在最后一次读的结果中
error-set-vanished = { $value } 曾被某次读返回，却不在最后一次读的结果中
error-set-duplicate = { $value } 在一次读的结果中出现了两次
error-set-unexpected = 读到了 { $value }，但它从未被添加
error-set-early = { $value } 在添加之前就被读到

error-duplicate-write = { $value } 被两次写入 { $key }；写入同一个键的值必须互不相同。
error-txn-steps = ["r", key, result] 和 ["{ $write }", key, value]
error-txn-value = 在 { $model } 模型中，txn 的值必须是由 { $steps } 组成的列表（实际为 { $value }）
error-aborted-read = 从键 { $key } 读到了 { $value }，但写入它的事务已失败
error-unwritten-read = 从键 { $key } 读到了 { $value }，但它从未被写入。没有值的键必须读作 null
error-intermediate-read = 从键 { $key } 读到了 { $value }，但写入它的事务随后又覆盖了它

error-model-function = 在 { $model } 模型中，f 必须是 { $choices } 之一（实际为 { $value }）

error-line-too-long = 该行超过了 { $limit } 个字符的上限。
error-history-event = 无效的历史事件：{ $problem }。
error-process-mismatch = 进程 { $process } 完成的是 { $completed }，但它在第 { $at } { $unit ->
    [line] 行
   *[other] 个事件
  }调用的是 { $invoked }。
error-key-mismatch = 键是 { $key }，但第 { $at } { $unit ->
    [line] 行
   *[other] 个事件
  }的调用使用的是 { $invoked }。
error-process-not-invoked = 进程 { $process } 完成了一个它没有调用的操作。
error-process-needed = 并发操作需要 process 字段，才能把调用与完成对应起来。
error-process-busy = 进程 { $process } 又调用了一个操作，而第 { $at } { $unit ->
    [line] 行
   *[other] 个事件
  }的操作尚未完成。
error-process-reused = 进程 { $process } 在第 { $at } { $unit ->
    [line] 行
   *[other] 个事件
  }出现未知结果后又被使用。
error-too-many-operations = 历史超过了 { $limit } 个操作的上限。

error-cas-value = cas 的值必须是 [expected, new]（实际为 { $value }）

error-string-value = { $f } 的值必须是字符串（实际为 { $value }）

error-registers-init = 在 multi-register 模型中，init 必须是寄存器到值的映射（实际为 { $value }）
error-registers-value = { $f } 的值必须是由 ["read" 或 "write", register, value] 组成的列表（实际为 { $value }）

error-mutex-init = 在 mutex 模型中，init 必须是 { $free } 或 { $held }（实际为 { $value }）

error-setting-token = 至少 8 个可打印的 ASCII 字符，不含空格
error-setting-origins = 源列表，例如 https://lecture.example.org,http://localhost:8000
error-setting-proxies = 地址或网段，例如 10.0.0.1,172.16.0.0/12
error-setting-database = sqlite:///PATH 或 postgresql://USER:PASSWORD@HOST/NAME
error-setting-dask = 地址，例如 tcp://127.0.0.1:8786
error-tokens-equal = SYNOD_TOKEN_DRIVE 和 SYNOD_TOKEN_WATCH 不能相同，否则只读用户也能控制运行。
error-see-settings = 全部设置见手册（英文）：{ $url }
error-unknown-setting = 已忽略未知设置 { $variable }。{ $hint }
error-invalid-host = SYNOD_ALLOWED_HOSTS：{ $host } 不是主机名（如 synod.example.org），已忽略。
error-invalid-setting = { $variable }={ $value } 无效{ $part }，应为：{ $expected }。
error-number-at-least = 不小于 { $low } 的数
error-number-at-most = 不大于 { $high } 的数
error-number-above = 大于 { $low } 的数
error-text-not-empty = 非空字符串
error-text-at-most = 不超过 { $limit } 个字符的字符串

error-percentages = get_pct 和 cas_pct 不能为负，且总和不能超过 100（实际为 { $get } 和 { $cas }）

error-quorum-size = { $field } 必须在 1 到 { $members } 之间，或用 0 表示多数派（实际为 { $value }）
error-quorum-overlap = quorum1 与 quorum2 之和在 { $members } 个成员时不能小于 { $low }（实际为 { $q1 } + { $q2 }）

error-unknown-bug = switches 中有未知的植入缺陷 { $name }。可选：{ $choices }
error-conflicting-bugs = switches 中的 { $bugs } 都替换了 { $part }，只能选择一个

error-raft-quorums = quorum1 和 quorum2 必须为 0，因为 Raft 只使用多数派（实际为 { $q1 } 和 { $q2 }）

error-node-list = { $field } 必须列出至少一个节点，且不能重复（实际为 { $value }）
error-retry-range = retry_us_min 必须在 0 到 retry_us_max 之间（实际为 { $low } 和 { $high }）
error-unknown-item = { $field } 中有未知的名称 { $name }。可选：{ $choices }

error-election-timeout = election_us_min 必须大于 heartbeat_us（{ $heartbeat }），实际为 { $value }

error-too-small-for-faults = 随机故障序列至少需要 { $low } 个存储节点和一个客户端（{ $scenario } 有 { $storage } 个存储节点、{ $clients } 个客户端）。

error-not-exhaustive = --exhaustive 支持 { $supported }，而该场景使用的是 { $protocol }

error-not-searchable = 该场景使用的是 { $protocol }。搜索支持：{ $supported }。

error-dask-missing = 已设置 SYNOD_DASK_SCHEDULER，但没有安装 Dask。请用以下命令添加附加依赖 `dask`：{ $command }
error-dask-unreachable = 无法连接 SYNOD_DASK_SCHEDULER { $address } 处的 Dask 调度器：{ $problem }。
error-dask-lost = 与 { $address } 处的 Dask 调度器的连接已断开
error-dask-lacks-synod = { $place ->
    [scheduler] Dask 调度器 { $addresses }
   *[workers] Dask 工作进程 { $addresses }
  } 无法导入 Synod（{ $problem }）。请在调度器和每个工作进程上安装相同版本的 Synod。

error-yes-or-no = yes 或 no
error-between = { $low } 到 { $high } 之间的数
error-ballot = ROUND.NODE，轮次在 1 到 { $high } 之间，后接节点名称
error-node-name = 节点名称

error-no-break-spaces = 其中含有不换行空格，而不是普通空格（网页和聊天软件常会这样替换）
error-template = 这是模板（{ "{{ ... }}" }），请先渲染，例如使用 `helm template`
error-curly-quotes = 其中含有弯引号，而不是直引号（文字处理软件和聊天软件常会这样替换）
error-comment = YAML 的注释以 '#' 开头，JSON 不支持注释
error-tabs = 缩进使用了制表符，而 YAML 只允许空格
error-bullet = 列表项必须以 '-' 开头，不能用破折号或项目符号（网页和聊天软件常会这样替换）
error-prompt = 其中包含了 shell 命令，请只粘贴命令的输出

error-edn-unexpected = 无法识别的内容 { $text }
error-edn-unclosed = { $token } 没有闭合
error-edn-unmatched = 多余的 { $token }
error-edn-discard = #_ 后面缺少值
error-edn-odd-map = 映射中有一个键没有值
error-invalid-number = { $text } 不是有效的数字
error-edn-escape = 无效的转义序列 \{ $text }

error-jepsen-text = 第 { $line } 行：应为进程、类型、操作和一个 EDN 值。请改用同一测试的 history.edn。

error-no-columns = 第 { $line } 行：缺少所有必需的列：{ $needed }
error-missing-columns = 第 { $line } 行：缺少列 { $missing }。必需的列：{ $needed }
error-row-length = 第 { $line } 行：该行有 { $count } 个字段，而表头有 { $expected } 个

error-file-too-large = 超过了 { $limit } 字节的上限
error-file-unreadable = 无法读取 { $path }：{ $problem }。
error-file-name = { $path }不是有效的文件名。
error-file-encoding = 不是 UTF-8、UTF-16 或 UTF-32 文本（第 { $line } 行），请另存为 UTF-8 编码的纯文本或 CSV
error-file-archive = 既不是文本，也不是只含一个文件的可读压缩包，请另存为 UTF-8 编码的纯文本或 CSV
error-file-expands = 解压后超过了 { $limit } 字节的上限

error-trailing-text = 值的后面有多余的内容

error-database-unusable = 无法使用数据库 { $database }（{ $problem }）。请检查 SYNOD_DATABASE_URL。
error-database-blocked = 数据库 { $database } 的升级被其他会话持有的锁阻塞{ OPTIONAL($sessions, before: "（", after: "）") }。请提交或回滚该会话的事务，或用 SELECT pg_terminate_backend(PID) 终止该会话。
error-database-session = PID { $pid }{ OPTIONAL($user, before: "，用户 ") }{ OPTIONAL($application, before: "，应用 ") }{ OPTIONAL($state, before: "，状态 ") }
error-database-file-locked = 数据库 { $database } 已被另一个程序锁定，无法打开或升级。请结束该程序的事务，或关闭该程序。
error-database-retrying = 将在 { $seconds } 秒内持续重试。
error-database-timeout = 数据库在 { $seconds } 秒内没有响应。
error-postgres-missing = SYNOD_DATABASE_URL 指向 PostgreSQL，但没有安装驱动。请用以下命令添加附加依赖 `postgres`：{ $command }
error-database-no-locks = 数据库 { $path } 所在的文件系统（如网络驱动器）不支持文件锁。请用 SYNOD_DATABASE_URL=sqlite:///PATH 把它放在本地磁盘上。
error-database-folder = 无法为数据库 { $path } 创建目录（{ $problem }）。请把 SYNOD_DATABASE_URL 设为可写的路径。
error-database-unavailable = 数据库没有响应：{ $problem }。

error-database-disk-full = 数据库 { $path } 所在的磁盘已满。
error-database-no-vacuum = auto_vacuum 已关闭（从 SQL 转储恢复后会这样），删除运行后 SQLite 文件不会缩小。请停止 Synod，然后在 SQL 客户端中执行：PRAGMA auto_vacuum=INCREMENTAL; VACUUM;
error-database-deleted = 已被删除
error-database-replaced = 已被替换
error-database-file = 数据库文件 { $path } { $what }。请恢复该文件，或重启 Synod。

error-not-a-database = { $name } 不是 Synod 能读取的数据库。
error-no-runs = { $name } 中没有任何运行。运行的 SQLite 导出文件无法打开，请改为将运行保存为 .synod 文件。
error-database-unreadable = 无法读取数据库：{ $problem }。请把它连同 -wal 文件复制到你可以写入的文件夹。
error-import-damaged = 其数据已损坏。
error-import-source-changed = 它的来源运行在此期间被删除或裁剪。请重新导入数据库。
error-import-class-in-use = 此服务器的班级已有学生。请先选择“创建新班级”，再重新导入数据库。
error-import-class-differs = 此服务器已有该班级，但缺少其中一些学生或成绩。导入不会修改已有学生的班级。
error-import-over-retention = 导入这个数据库后，服务器将不得不裁剪运行。请设置 SYNOD_RETAIN_BYTES={ $needed } 或更大的值，然后重启。
error-import-done = { $runs } 次运行{ $students ->
        [none] { "" }
       *[other] ，以及有 { $students } 名学生的班级，它沿用原来的加入链接
    }
error-too-large = { $name } 超过了 { $limit } MB 的上限。
error-archive-damaged = { $name } 是已损坏的压缩包。

error-database-in-use = 另一个 Synod 服务器{ OPTIONAL($holder, before: "（", after: "）") }正在使用数据库 { $database }。请停止它，或把 SYNOD_DATABASE_URL 设为其他数据库。

error-run-taken-over = 运行 { $run } 已被删除，或已由另一个服务器恢复。请重启 Synod 后查看。

error-run-file-too-large = 该文件超过了 { $limit } MB 的上限。
error-run-file-size = 文件将达到 { $size } MB，而上限是 { $limit } MB
error-run-file-empty = 这不是 Synod 的运行文件：文件为空。
error-run-file-newer = 该文件由更新版本的 Synod 保存（格式 { $format }，当前版本最高支持 { $supported }）。
error-run-file-order = 这不是 Synod 的运行文件：其中的命令没有按时间排序。
error-run-file-clock = 这不是 Synod 的运行文件：其中的时间发生了倒退。
error-run-file-notes = 此文件在同一时刻有两条备注。
error-run-file-talk = 此文件中的演示无效：{ $problem }
error-run-file-secret = 这不是 Synod 的运行文件：有 Secret 的值不是 Base64。
error-run-file-recording = 此文件中的录制内容{ $problem }。如需改为重放命令，请从文件中删除 "recording" 字段。
error-recording-problem = { $problem ->
    [entries] 超过了 { $count } 个条目的上限
    [bytes] 超过了 { $megabytes } MB 的上限
    [part] 超过了单个状态或数据块 { $megabytes } MB 的上限
    [parts] 超过了 { $count } 个状态或数据块的上限
    [other] 与其命令或演示不符
    [damaged] 已损坏
   *[incomplete] 不完整
  }
error-recording-needed = 它的录制内容{ $problem }，而该运行属于另一个模拟版本，重放可能显示不同的事件。如需保留该运行，请保留其数据库的副本

error-database-encoding = 它的编码是 { $encoding }，而 Synod 需要 UTF8
error-database-newer = 它由更新版本的 Synod 写入：模式版本为 { $revision }，当前版本最高支持 { $supported }
error-database-foreign = 其中有其他程序的表
error-database-foreign-table = 其中的表 { $table } 属于其他程序

error-identical = 一致，共 { $count } 条记录
error-other-version = ；它由不同的模拟版本记录
error-other-build = ；它由同一模拟版本的其他构建或其他插件记录，或者被编辑过
error-only-entries = 。状态、指标和判定结果来自文件，未作比较
error-replay-short = 不一致：重放已结束，而记录中还有第 { $seq } 条
error-replay-long = 不一致：记录中缺少第 { $seq } 条（{ $time } us 的 { $type }）
error-replay-entries = 记录为 { $recorded_at } us 的 { $recorded }，重放为 { $replayed_at } us 的 { $replayed }
error-replay-details = { $recorded_at } us 的 { $recorded } 在重放中细节不同
error-replay-differs = 从第 { $seq } 条起不一致：{ $detail }

error-timeout = { $seconds } 秒内没有响应
error-busy = 已有 { $count } 个请求在排队，请稍后重试

error-rebuild-short = 运行在记录的第 { $seq } 条之前就结束了。
error-rebuild-command = { $time } us 的第 { $number } 条命令（{ $type }）
error-rebuild-rejected = { $command }当初被接受，现在却被拒绝（{ $code }）。
error-rebuild-moved = { $command }当初是第 { $recorded } 条记录，现在是第 { $replayed } 条。
error-rebuild-differs = 运行与记录在第 { $first } 到 { $last } 条之间出现差异。

error-run-other-version = 运行 { $run } 由模拟版本 { $recorded } 记录（当前为 { $current }），可以查看，但不能恢复。
error-run-plugin-changed = 记录运行 { $run } 所用的插件已被修改，该运行可以查看，但不能恢复。
error-run-diverged = 运行 { $run } 的重放结果已与记录不一致，可以查看，但不能恢复。如需继续，请创建分支。
error-run-failed = 运行 { $run } 因错误而停止，可以查看，但不能恢复。
error-run-is-talk = 运行 { $run } 是已完成的演示录制。如需继续，请创建分支。
error-run-read-only = 运行 { $run } 可以查看，但不能恢复：{ $reason }。
error-too-many-runs = 服务器已满：已有 { $count } 个运行正在播放且有人观看。请在其中一个暂停后重试。你仍然可以阅读课程。
error-export-interrupted = 读取期间，此运行已被删除或丢失了部分事件。如果它仍然存在，请重试。
error-raise-runs-max = { $problem }如需允许更多运行，请调高 SYNOD_RUNS_MAX。
error-setting-url = 一个 URL，例如 https://synod.example.edu、https://hub.example.edu/user/ana/proxy/5000 或 http://192.168.1.20:5000

error-until-leader = until 'leader={ $node }'：没有这个存储节点。可选：{ $choices }
error-until-past = until { $time }s 已经过去：运行当前在 { $now } s
error-until-rule = until { $condition }：未知的不变式。可选：{ $choices }
error-until-examples = 例如：42.5s、leader-elected、leader=s3、waited=2s、broken
error-until-unknown = until { $condition }：未知的条件。{ $hint }

error-import-no-usable-node = 该文件中没有可导入的 Node。{ $problem }。
error-import-no-node = 该文件中没有 Node。要导出集群，请运行：{ $command }
error-import-too-many = 导出文件中有 { $count } 个{ OPTIONAL($kind, before: " ", after: " ") }对象，而上限是 { $limit }。
error-yaml-at-line = 第 { $line } 行：YAML 无效：{ $problem }。
error-yaml = YAML 无效：{ $problem }。
error-import-old-dump = 这些对象没有 kind 字段，旧版 kubectl cluster-info dump 的输出即是如此。不支持此格式。请用以下命令导出集群：{ $command }
error-import-truncated = 该文件不完整：kubectl 最后会输出 `kind: List`，但文件中没有。
error-import-node = 无法导入 Node { $node }：{ $problem }。

error-kind-run = 已保存的运行
error-kind-manifest = Kubernetes 清单
error-kind-lesson = 课程
error-kind-scenario = 场景
error-kind-commands = 命令文件
error-kind-empty = 文件为空，应为{ $expected }
error-kind-wrong = 这是{ $found }，应为{ $expected }
error-kind-profile = 调度器配置
error-kind-text = 纯文本

error-profile-or-path = 找不到调度器配置 { $name }。请使用 .yaml 文件的路径或内置配置：{ $names }。
error-workload-not-found = 找不到工作负载 { $name }。内置工作负载：{ $names }。
error-command-line = { $where }：每行必须是 { "{" }"at_us": N, "command": { "{" }"type": ...{ "}" }{ "}" }。
error-command-time = { $where }：at_us 必须是非负整数，单位为微秒（实际为 { $value }）。
error-command-manifest = { $where }：清单无效：{ $problem }。

error-scenario-or-path = 找不到场景 { $name }。请使用 .yaml 文件的路径或内置场景：{ $names }。
error-scenario-not-found = 找不到场景 { $name }。内置场景：{ $names }。
error-too-long = { $source } 有 { $count } 个字符，而上限是 { $limit }。
error-second-document = { $source } 第 { $line } 行：只允许一个 YAML 文档。
error-too-many-values = { $source } 第 { $line } 行：键和值的数量超过了 { $limit }。
error-yaml-alias = { $source } 第 { $line } 行：不允许使用 YAML 别名（*name）。
error-yaml-depth = { $source } 第 { $line } 行：嵌套超过了 { $limit } 层。
error-duplicate-key-at = { $source } 第 { $line } 行：重复的键 { $key }。
error-unknown-field = { $source } 第 { $line } 行：未知字段 { $field }，请参考：{ $examples }

error-no-plugin = { $name } 中没有定义插件。插件是一个带有 name 以及 filter、score 等方法的类，或 synod.protocol.Node 的子类。
error-plugin-protocol-name = { $name } 需要一个由小写字母、数字和连字符组成的名称，例如 name = "two-phase"。
error-plugin-protocol-exists = 已存在名为 { $name } 的协议。请换一个名称。
error-plugin-tag-exists = { $name } 的标签 { $tag } 已被占用。请重命名该类，或用 tag="..." 指定其他标签。
error-plugin-settings = { $name }.settings 的类型注解必须是 synod.protocol.Settings 的子类。
error-plugin-view = { $event } 定义了 changes，因此 { $name } 必须定义能算出相同状态的 view。
error-plugin-file-name = { $name } 与插件 { $other } 的文件名相同。请重命名其中一个。
error-plugin-events = 日志中有未知事件。请用 --plugin 或 SYNOD_PLUGINS 加载记录这些事件的插件。
error-plugin-protocol-unknown = { $problem }。如果它由插件定义，请用 --plugin 或 SYNOD_PLUGINS 加载该插件
error-file-not-found = 找不到文件 { $path }。
error-plugin-not-found = 找不到插件 { $name }。请使用 .py 文件的路径，或 { $group } 中的入口点（{ $names }）。

error-duplicate-value = { $source } 第 { $line } 行：{ $field } { $value } 已在前面的行中出现过。
error-no-rows = { $source }：表头下面没有数据行。
error-too-many-rows = { $source } 有 { $count } 行，而上限是 { $limit }。
error-cell-labels = { $source } 第 { $line } 行：{ $column } 必须是以 | 分隔的名称，每个最多 63 个字母、数字、'-'、'_' 或 '.'（实际为 { $value }）。
error-cell-name = { $source } 第 { $line } 行：{ $column } 最多为 { $limit } 个小写字母、数字、'-' 或 '.'（实际为 { $value }）。
error-cell-separator = { $source } 第 { $line } 行：{ $column } 为 { $value }，无法判断其中的符号是小数点还是千位分隔符，请去掉它。
error-cell-integer = { $source } 第 { $line } 行：{ $column } 必须是 { $low } 到 { $high } 之间的整数（实际为 { $value }）。


error-unreadable = 无法读取
error-control-character = 其中含有无效字符 U+{ $code }

error-invalid-characters = 其中含有无效字符
error-yaml-tag = 不支持标签 { $tag }
error-yaml-key = 键必须是字符串
error-duplicate-key = 重复的键 { $key }
error-yaml-merge = << 后面必须是映射或映射的列表
error-yaml-value = { $text } 不是有效的值
error-yaml-binary = 不支持二进制值
error-yaml-too-large = 值的数量超过了 { $limit }，或嵌套层数过多
error-number-too-large = { $text } 超出了 64 位的范围

error-seed = seed 必须是 0 到 { $high } 之间的整数（实际为 { $value }）。
error-script-command = 未知命令 { $command }。synod.commands() 会列出所有命令。
error-script-fields = { $command }：{ $problem }。它的字段有：{ $fields }。
error-script-event = 未知事件 { $event }。该运行至今出现过：{ $seen }。

error-assertions = Synod 需要启用断言。启动时请不要使用 -O 或 PYTHONOPTIMIZE。
error-start-another = `synod runs new { $scenario }` 可以开始新的运行。
error-resuming = 正在恢复最近的运行（{ $scenario }）。{ $hint }
error-stopped = 已停止，所有运行均已保存。
error-stopped-unsaved = 已停止，但最近的事件未能保存。{ $problem }
error-host-hint = 127.0.0.1 仅供本机访问，0.0.0.0 允许从网络访问
error-host-address = SYNOD_HOST={ $host } 不是本机的地址。{ $hint }。
error-port-hint = 请用 SYNOD_PORT 选择空闲端口，例如 SYNOD_PORT={ $port }
error-port-in-use = 端口 { $port } 已被其他程序占用。{ $hint }。
error-port-moved = 端口 { $taken } 已被其他程序占用，Synod 改用端口 { $port }。synod 命令会自动连接该端口。
error-port-moved-unrecorded = 端口 { $taken } 已被其他程序占用，Synod 改用端口 { $port }。使用 synod 命令时请设置 SYNOD_PORT={ $port }。
error-server-full = 服务器连接数已满，请稍后重试。
error-connections-limit = 受打开文件数限制，Synod 最多接受 { $count } 个连接，现已开始拒绝新连接。请用 ulimit -n 提高限制后重启。
error-port-privileged = 当前用户无权使用端口 { $port }。请用 SYNOD_PORT 选择大于 1023 的端口。
error-cannot-listen = Synod 无法监听 { $host } 的端口 { $port }（{ $problem }）。

error-job-failed = 任务失败。详情见服务器日志。
error-job-not-saved = 结果无法保存，服务器停止后将会丢失。详情见服务器日志。

error-not-sqlite = 该文件不是 SQLite 数据库。
error-this-file = 该文件

error-replay-range = 不一致：重放在第 { $first } 到 { $last } 条之间出现差异

error-file-command = 该文件的第 { $number } 条命令无法在此执行：{ $problem }。


error-packet-text = 数据包必须是 MessagePack，不能是文本
error-packet-unreadable = 无法解码数据包：{ $problem }
error-packet-type = 未知的数据包类型 { $type }
error-packet-event = 事件没有名称
error-packet-ack = 确认包没有数据

error-profile-not-found = 找不到调度器配置 { $name }。内置配置：{ $names }。

error-expected-integer = 应为整数

error-the-file = 该文件{ $problem }。

error-named-file = { $name }：该文件{ $problem }。

error-body-not-json = 请求体必须是 JSON 对象，且 Content-Type 为 application/json。
error-request-field = { $field } 无效：{ $problem }（实际为 { $value }）。

error-host-not-allowed = 不允许使用主机名 { $host }。请把它加入 SYNOD_ALLOWED_HOSTS。
error-origin-not-allowed = 不允许来自源 { $origin } 的请求。如果这是本服务器在代理之后的地址，请设置 SYNOD_URL。

error-gunicorn-preload = 每个 gunicorn 工作进程必须自行加载 Synod，请去掉 --preload。
error-gunicorn-workers = Synod 只能在一个进程中运行，而 gunicorn 有 { $count } 个工作进程。请使用 -k gevent --workers 1 启动。
error-gunicorn-sync = 这种 gunicorn 工作进程一次只能处理一个请求，打开的仪表板会一直占用它。请使用 -k gevent 启动。
error-gunicorn-threads = 每个打开的仪表板会占用 { $count } 个线程中的一个。使用 -k gevent 可以避免。
error-not-direct = 此服务器只响应启动它的账户在本机发出的直接请求。它的终端现在显示了一个带令牌的链接：请打开该链接，或把 SYNOD_TOKEN 设为其中的令牌。要通过代理发布 Synod，请把 SYNOD_URL 设为浏览器中的地址，然后重启。
error-visitor-link = Synod 拒绝了一个来自其他账户或经过代理的请求。如果是你本人，请打开这个链接，它拥有全部权限：{ $link }

error-cannot-start = Synod 无法启动，详情见服务器日志。
error-stopping = Synod 正在停止。

error-surrogate = 字符串中含有 { $character }，它在 UTF-8 中无效
error-overflow = 有数字超出了 64 位的范围
error-unknown-command = 未知命令 { $command }。{ $hint }
error-together-size = `commands` 必须包含 1 到 { $limit } 条命令（实际为 { $count }）
error-together-nested = 第 { $number } 条命令：`together` 不能嵌套
error-together-part = 第 { $number } 条命令（共 { $count } 条）：{ $problem }

error-form-name = 最多 63 个小写字母、数字、'-' 或 '.'，且以字母或数字开头和结尾
error-form-short-name = 最多 16 个小写字母、数字或 '-'，且以字母或数字开头和结尾
error-form-image = 镜像名称，例如 nginx:1.27 或 ghcr.io/*
error-spare-role = { $node } 的角色是 { $role }；只有存储节点可以作为备用节点
error-compute-fields = { $node } 的角色是 { $role }；只有计算节点才有 cpu_milli、memory_mib、gpu、extended 和 labels
error-duplicate-node = node { $node } 已经定义过
error-one-of-role = machines 中角色为 { $role } 的节点只能有一个（实际为 { $count }）
error-storage-count = machines 必须包含 1 到 { $limit } 个存储节点（实际为 { $count }）
error-scenario-objects = objects 不能包含 Node 或 Secret。请在 machines 中定义节点，并在运行开始后再提交 Secret
error-only-spares = machines 必须包含至少一个非备用的存储节点
error-companions = 除非备用的存储节点外，协议 { $protocol } 需要且只能有这些机器：{ $nodes }
error-service-role = 协议 { $protocol } 没有角色为 service 的机器
error-not-linearizable = 键 { $key } 上的操作不存在既能解释其结果又符合实时顺序的排列
error-program-windows = synod test 需要 Linux 或 macOS。在 Windows 上请在 WSL 中运行。
error-program-missing = 无法启动 { $path }：文件不存在。
error-program-with-arguments = 无法启动 { $path }：文件不存在。如需传递参数，请去掉引号，例如 --bin python3 node.py。
error-program-directory = 无法启动 { $path }：它是一个不含 Go 文件的目录。
error-program-not-executable = 无法启动 { $path }：文件不可执行。请对它执行 chmod +x，或指定解释器，例如 --bin python3 node.py。
error-program-format = 无法启动 { $path }：它不是本系统的程序。脚本的第一行必须类似 #!/usr/bin/env python3，且不能有字节顺序标记（BOM）。
error-program-interpreter = 无法启动 { $path }：它的解释器不存在。其第一行为 { $line }
error-program-crlf = 无法启动 { $path }：其第一行 { $line } 使用了 Windows 换行符（CRLF）。请以 LF 换行符保存文件。
error-program-start = 无法启动 { $path }：{ $problem }。
error-program-go-build = 在 { $path } 中执行 go build 失败：
error-program-go-target = { $path } 可以构建为本机程序，但无法构建为 WebAssembly（GOOS=wasip1），而 Synod 需要后者才能确定性地运行它：
error-program-runtime = Synod 的 WebAssembly 运行时无法启动节点：{ $problem }。请检查 ulimit -v 和 ulimit -u 的限制。
error-program-runtime-exited = Synod 的 WebAssembly 运行时已退出。这不是程序的问题。
error-program-no-go = 无法构建 { $path }：PATH 中没有 Go 1.21 或更高版本。可从 https://go.dev/dl 获取。
error-program-old-go = 无法构建 { $path }：需要 Go 1.21 或更高版本，但 PATH 中的是 { $version }。可从 https://go.dev/dl 获取。
error-program-not-wasi = 无法启动 { $path }：它不是 WASI preview 1 程序（{ $problem }）。Go 程序请用 GOOS=wasip1 GOARCH=wasm 构建。
error-program-no-wasmtime = 无法启动 { $path }：WebAssembly 需要 Synod 的可选依赖 wasm。请用以下命令添加：{ $command }
error-program-wasm-real-time = { $path } 以 WebAssembly 方式运行，始终是确定性的。要使用 --real-time，请用 go build 等命令构建本机可执行文件。
error-quantiles = { $field } 的分位数必须递增（实际为 { $value }）
error-quantile-ranks = fsync_ranks_ppm 必须与 fsync_us 一一对应，并且递增

error-protocol-roles = 协议 { $protocol } 不能替换 { $current }：二者的节点角色不同。
error-file-problem = 文件 { $path }{ $problem }。
error-not-format = { $where }：{ $format } 无效：{ $problem }
error-line-item = 第 { $line } 行第 { $item } 项
error-source-line = { $source } 第 { $line } 行
error-built-in-scenarios = 内置场景
error-field-value = { $field } 为 { $value }
error-stopped-early = 已停止，不再等待。已确认的命令均已保存，各运行会在下次启动时恢复。
error-stopping-now = 正在停止……
error-request-missing = 缺少必填字段 { $field }。
error-request-extra = 未知字段 { $field }。
error-request-type = 应为{ $expected }
error-request-greater-than-equal = 不能小于 { $ge }
error-request-less-than-equal = 不能大于 { $le }
error-request-greater-than = 必须大于 { $gt }
error-request-less-than = 必须小于 { $lt }
error-request-finite-number = 必须是有限的数
error-request-literal-error = 必须是 { $expected }
error-request-string-too-short = 长度不能小于 { $min_length }
error-request-string-too-long = 长度不能大于 { $max_length }
error-request-too-short = 长度不能小于 { $min_length }
error-request-too-long = 长度不能大于 { $max_length }
error-request-string-pattern-mismatch = 必须匹配 { $pattern }

error-budget-exhausted = 搜索预算（--budget）已用完，仍未找到或排除有效的顺序。
error-no-success = 没有任何操作成功，因此该历史不能证明任何结论。
error-json = JSON 无效：{ $problem }。
error-history-line-prefix = 第 { $number } 行：{ $problem }
error-history-event-prefix = 第 { $number } 个事件：{ $problem }

error-validation-at = { $path }：{ $problem }
error-validation-missing = 缺少必填字段 { $field }
error-validation-unknown = 未知字段 { $field }
error-validation-type = 类型应为 { $expected }，实际为 { $actual }
error-validation-length = 应为 { $type }，且长度 { $length }
error-validation-pattern = 应为匹配正则表达式 { $pattern } 的字符串
error-validation-range = 应为 { $expected }
error-validation-size = { $field } 的{ $type ->
    [str] 字符数
    [bytes] 字节数
   *[other] 项数
  }{ $bound ->
    [least] 不能少于
    [exactly] 必须为
   *[most] 不能超过
  } { $limit }
error-validation-number = { $field } 的值{ $bound ->
    [least] 不能小于
    [below] 必须小于
    [above] 必须大于
   *[most] 不能大于
  } { $limit }
error-validation-form = { $field } 必须匹配正则表达式 { $pattern }
error-validation-choice = { $value } 不是可选值
error-validation-value = 值 { $value } 无效
error-extends-cycle = 文件循环继承：{ $files }
error-extends-depth = 逐级继承的文件超过了 { $limit } 个
error-extends-type = extends 必须是内置场景的名称或文件路径
error-settings-removed = 已忽略不再存在的设置：{ $names }。
error-extends-missing = { $setting } 用于修改另一个场景。请添加一行，例如“extends: datacenter”
error-setting-unknown = 未知的设置 { $setting }。{ $hint }
error-setting-list = `synod scenario show NAME` 可列出所有设置。
error-setting-assignment = 设置必须写成 NAME=VALUE，例如 replicas=9（实际为 { $text }）
error-setting-count = 最多只能指定 { $limit } 项设置
error-setting-protocol = { $setting } 不适用于协议 { $protocol }
error-setting-majority = { $protocol } 始终使用多数派，因此不能设置 { $setting }。请使用 protocol=multipaxos
error-setting-heartbeat = heartbeat（{ $heartbeat }）必须小于 election_timeout 的最小值（{ $timeout }）
error-setting-needs-regions = round_trip 是区域之间的往返时间，但此场景没有区域。请同时设置 regions，例如 regions=3
error-setting-round-trip = 需要为 { $pair } 设置 round_trip，例如 round_trip=80ms
error-setting-round-trip-twice = round_trip 为 { $pair } 给出了两个不同的时间。往返时间在两个方向上相同
error-setting-placement-sum = placement（{ $placement }）与 replicas（{ $replicas }）不一致
error-setting-placement-parts = { $setting } 必须为 { $other } 中的每一项各给出一个数：应为 { $count } 个，实际为 { $parts } 个
error-setting-form-value = 数字、单词，或 YAML 列表或映射
error-setting-form-count = 介于 { $low } 和 { $high } 之间的整数
error-setting-form-duration = 带单位（us、ms、s、min、h 或 d）的时长，例如 150ms 或 2s
error-setting-form-between = 介于 { $low_us } 和 { $high_us } 之间的时长
error-setting-form-range = 带单位的时长或范围，例如 1s 或 150ms-300ms
error-setting-form-percentiles = 递增的百分位数，且包含 p50 或更低的百分位，例如 { $example }
error-setting-form-ascending = 较短时长在前的范围
error-setting-form-split = 一个数或 2+2+1 这样的分布，副本总数为 1 到 { $high }
error-setting-form-zones = 介于 1 和 { $high } 之间的数，或一组互不相同的名称（最多 16 个小写字母、数字或连字符）
error-setting-form-mapping = 从名称到值的映射
error-site-foreign-index = { $file } 不是由 'synod site' 生成的，因此不会被覆盖。请另选目录，例如新建一个子目录。
error-manual-unbuilt = 手册尚未构建。请运行 'uv run synod' 或 'make manual'；如果刚启动 Synod，请稍等一分钟。
error-build-node = 未找到合适版本的 Node.js，正在从 PyPI 安装到 .build。
error-build-packages = 正在安装仪表盘的 npm 包。
error-build-dashboard = 正在构建仪表盘。
error-build-offline-page = 正在构建离线页面。
error-build-manual = 正在构建手册。
error-build-lessons = 正在录制课程。
error-build-background = 正在后台更新手册、离线页面和课程。
error-build-failed = 无法构建 { $folder }（见上方输出）。再次运行该命令即可重试。
error-site-unbuilt = 前端尚未构建。请运行 'uv run synod' 或 'make build'；如果刚启动 Synod，请稍等一分钟。
error-talk-long = { $field } 过长，最大长度为 { $most }。
error-talk-image-type = 图片 { $name } 不是 PNG、JPEG 或 WebP 文件的 data URL。
error-talk-image-large = 图片 { $name } 超过了 { $most } MB。
error-talk-images-large = 一个演示的图片总共不能超过 { $most } MB。
error-talk-image-missing = 此演示中没有图片 { $name }。
error-talk-image-slide = { $field } 含有图片，但不是文字页。
error-talk-kind = { $field } 只能是文字、对比、图表、消息图或现场实验中的一种。
error-talk-action = { $field } 不是有效的命令。{ $problem }
error-talk-secret = { $field } 含有 Secret 的值或非 JSON 格式的清单，不能保存在演示中。
error-talk-past = 其录制内容的起点或其保存的图表已损坏。
error-talk-after-end = 步骤不能晚于运行的结束时间。
error-talk-steps = 步骤数必须在 1 到 { $most } 之间。
error-talk-unicode = 文本不是有效的 Unicode。
error-site-download = { $client } 无法下载软件包。请检查网络连接及其设置。它的输出如下：
error-site-checksum = { $file } 与校验和不符，已丢弃。
error-site-compile = 无法用 { $node } 为浏览器编译：{ $reason }
error-site-no-node = 请安装 Node.js { $version } 或更高版本，用于为浏览器编译模拟器。
error-old-browser = 当前浏览器版本过低，Synod 需要 Chrome 111、Edge 111、Firefox 121、Safari 16.4 或更高版本。
