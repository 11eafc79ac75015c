refused-part = { $sentence }（{ $parts } 条命令中的第 { $part } 条；所有命令都没有执行）
refused-cursor-in-past = 现在看到的是过去。请先按 L 回到实时画面，再操作
refused-not-connected = 未连接：命令没有发出
refused-no-answer = 服务器没有响应；不知道命令是否已被接受
refused-unknown-node =
    { HAS($role) ->
        [yes] 节点 "{ $node }" { $role ->
            [storage] 是存储节点
           *[other] 不是计算节点
        }。只有计算节点可以腾空、停止调度、添加污点或标签：{ $allowed }
       *[no] { OPTIONAL($run_label, before: "运行 ", after: " 中") }找不到节点 "{ $node }"。可用节点：{ $allowed }
    }
refused-object-not-found = { OPTIONAL($run_label, before: "运行 ", after: " 中") }找不到 { $resource } "{ $name }"{ OPTIONAL($namespace, before: "（命名空间 \"", after: "\"）") }{ OPTIONAL($available, before: "。现有：") }
refused-command-not-found = 运行 { $run_label } 的条目 { $seq } 不是命令
refused-not-compute = { $node } 不是计算节点；只有计算节点可以增减
refused-node-exists = 已有节点 { $node }
refused-bad-node-name = { $node } 不能用作节点名；只允许小写字母、数字、“-”和“.”，最多 63 个字符
refused-unknown-zone = { OPTIONAL($run_label, before: "运行 ", after: " 中") }没有可用区 { ZONE($zone) }；现有 { $allowed }
refused-already-a-member = { $node } 已是投票成员
refused-already-a-learner = { $node } 已是学习者
refused-not-a-member = { $node } 不是投票成员。投票成员：{ $allowed }
refused-too-few-answer = 届时将有 { $members } 个投票成员，目前只有 { $answering } 个响应，而需要 { $needed } 个
refused-last-member = { $node } 是最后一个投票成员；一个组至少需要一个
refused-reconfiguring = 配置 { $number } 正在进行中；一次只能做一项变更
refused-no-leader = 目前没有领导者，因此无人能提议变更成员
refused-quorums = 这样的法定人数不成立：{ $problem }
refused-leads-already = { $node } 已经是领导者
refused-not-rejoined = { $node } 丢失了磁盘，重新加入之前不能发起选举
refused-lease-granted = { $node } 可能已向领导者授予租约，{ $rest_us } 内不能发起选举
refused-no-election-timer = 此协议不选举领导者，因此 { $node } 没有选举计时器
refused-via-and-replica = via（可线性化读）和 replica（陈旧读）不能同时使用
refused-does-not-answer = { $node } 目前没有响应领导者，因此不能接替它
refused-transferring = 正在将领导权转移给 { $node }，请稍后重试
refused-already-down = { $node } 已经宕机
refused-not-down = { $node } 没有宕机，无需启动
refused-not-up = { $node } 的状态是 { NAME($state) }
refused-not-paused = { $node } 的状态是 { NAME($state) }，不是暂停
refused-too-few-groups = 切断网络至少需要两个非空的组；给出了 { $groups } 个
refused-node-in-two-groups = { $node } 出现了两次；每个节点只能属于一个组
refused-too-many-partitions = 同时最多 { $limit } 个分区；请先恢复一个
refused-unknown-partition = { OPTIONAL($run_label, before: "运行 ", after: " 中") }没有分区 { $partition }；目前有效的是 { $allowed }
refused-link-to-itself = { $node } 与自身之间没有链路
refused-already-cut = { $src } 到 { $dst } 的链路已被切断
refused-not-cut = { $src } 到 { $dst } 的链路没有被切断
refused-out-of-range = { $field } 必须在 { $low } 到 { $high } 之间（实际为 { $value }）
refused-too-many-services = 每次运行最多只能向 { $limit } 个 Service 发送请求
refused-total-request-rate = 所有 Service 的请求速率之和将达到每秒 { $total } 个，上限为 { $limit }
refused-service-without-selector = Service { $service } 不选择 Pod，Synod 无法向它发送请求
refused-written-twice = { $key } 被写入两次；一个事务对每个键只写一次
refused-value-too-long = 值将有 { $length } 个字符；最多允许 { $high } 个
refused-nothing-to-heal = 网络完好，无需恢复
refused-no-intruder = 此场景中没有入侵者
refused-not-a-proposer = { $node } 不是提案者；提案者有 { $allowed }
refused-proposing-already = { $node } 已有一个要提案的值
refused-not-of-this-protocol = { $node } 运行的协议不接受这条命令
refused-not-for-programs = 节点程序的测试不支持 { $command }
refused-not-a-program = { $node } 是 Synod 的一部分，不会发生故障。请选择你自己的节点
refused-test-ended = 测试已结束，程序均已退出。仍然可以回看
refused-run-needs-programs = 运行 { $run } 是节点程序的记录，无法以其他方式继续。请重新执行 synod test
refused-formats-need-server = 此定义要检查日期、IP 地址或 Unicode 字符类，这需要 Synod 服务器。请删除这些检查，或安装 Synod
refused-run-has-own-checker = 运行 { $run } 是节点程序的测试。其历史在测试结束时检查，请查看它的判定结果
refused-unknown-operation = 工作负载没有操作 { $f }。可用的操作：{ $allowed }
refused-operation-value = { $f } 的值无效：{ $problem }
refused-no-idle-client = { $node } 没有空闲的客户端
refused-not-storage = { $node } 不是存储节点
refused-no-rollout-history = { NAME($kind) } { $name } 没有可以回滚到的修订版本：{ $message }
refused-no-such-revision = { OPTIONAL($run_label, before: "运行 ", after: " 中") }{ HAS($run_label) ->
    [yes] ，
   *[no] { "" }
  }{ NAME($kind) } { $name } 没有修订版本 { $revision }；现有 { $allowed }
refused-rollout-paused = { NAME($kind) } { $name } 已暂停，无法回滚；请先恢复它
refused-no-api-server = 此场景中没有 API 服务器
refused-no-client = 没有客户端节点在运行
refused-traffic-needs-log = 流量需要复制日志，而此集群没有。请使用 Multi-Paxos 或 Raft 集群
refused-traffic-needs-client = 流量需要客户端节点，而此集群没有
refused-traffic-needs-delivery = 手动投递期间无法开启流量。请先切换到自动投递
refused-traffic-key = 键 { $key } 已保留给流量使用。请换一个键
refused-too-many-jobs = { $client } 已在等待 { $limit } 个 Job。请等待结果，或改用其他客户端
refused-not-a-client = { $node } 不是客户端节点
refused-run-failed = Synod 或插件的缺陷使本次运行停止；日志已保留
refused-run-unknown = 找不到运行 { $run }
refused-range-empty = 时间范围的起点 { $from_us } 晚于终点 { $to_us }
refused-range-trimmed = { $reason ->
    [talk] 无法得知这段时间的情况：演示的录制从 { $first_us } 开始
   *[retention] 无法得知这段时间的情况：保留策略已删除 { $first_us } 之前的事件
}
refused-filter-unknown = 筛选条件 { $filter } 没有“{ $value }”这个值。可用的值：{ $allowed }
refused-challenge-unknown = 找不到挑战 { $challenge }；现有 { $allowed }
refused-lesson-unknown = 没有名为 { $lesson } 的课程；可用的有 { $allowed }
refused-talk-on-recording = 此运行是课程或演示文件的录制。请先创建分支，再制作自己的演示。
refused-talk-outside-recording = 有步骤超出了演示的录制范围，而来源运行已没有这些事件。
refused-talks-full = 演示将占用 { $needed } MB，但上限为 { $most } MB。请在运行列表中删除一个演示，或缩短此演示。
refused-talks-max = 最多可保留 { $most } 个演示。请在运行列表中删除一个。
refused-talk-changed = 此演示已在其他标签页中或被其他人修改。
refused-talk-invalid = 演示无效。{ $problem }
refused-opening-unknown = 没有以 { $opening } 为名正在打开的文件
refused-too-many-openings = 正在打开 { $most } 个文件，已达上限；等其中一个完成后再试
refused-kind-unknown = 没有 { NAME($kind) } 类型的对象
refused-run-not-live = 运行 { $run } 不是活动的运行；请先打开它
refused-run-waits = { $problem }；运行正在等待，之后会自动继续
refused-run-not-ready = 运行 { $run } 仍在重建；请稍后再试
refused-token-unknown = 此服务器需要令牌，而这个令牌不在其中
refused-token-scope = 此嵌入令牌只能读取其所属的运行
refused-secret-hidden = 读取 Secret 需要操作者令牌
refused-caption-length = 字幕及其标题最多 { $most } 个字符
refused-not-joined = 请先加入运行 { $run }：字幕只发给观看同一运行的人
refused-watch-only = 你只能观看，不能操作：操作需要操作者的令牌
refused-class-off = 此服务器没有创建班级。要创建班级，请运行“synod class”
refused-class-code = 这个加入链接已失效。请向老师索取最新的链接
refused-class-link = 请打开老师提供的加入链接，再使用此服务器
refused-class-full = 班级人数已达上限（{ $most } 人）。请告知老师
refused-students-only = 只有当前班级的学生才能执行此操作
refused-lecturer-only = 只有教师才能执行此操作
refused-sandbox-private = 这是其他学生的沙盒
refused-not-your-run = 你只能观看这个运行。如需操作，请先创建副本
refused-student-runs-max = 无法再创建运行：每名学生最多保留 { $most } 个。请删除一个不再需要的运行
refused-student-playing-max = 你已有 { $most } 个运行正在播放和观看，达到了学生的上限。请暂停或关闭其中一个后重试
refused-student-jobs-max = 你已有 { $most } 个导入或其他任务正在进行，达到了学生的上限。请等待其中一个完成，或将其停止
refused-link-unknown = 你没有保存这个对比的链接
refused-job-unknown = 没有这个正在进行的任务
refused-job-stopped = 任务在完成前被停止
refused-job-timeout = 任务达到 { $minutes } 分钟的时间上限，已被停止
refused-student-worker-time = 测量达到了学生 { $minutes } 分钟的计算时间上限，已被停止。请减少种子或缩小集群
refused-too-many-searches = 最多同时进行 { $most } 个搜索。请先停止一个
refused-too-many-comparisons = 最多同时进行 { $most } 个比较。请等待其中一个完成，或将其停止
refused-too-many-futures = 最多同时进行 { $most } 个从某一时刻开始的搜索。请等待其中一个完成
refused-not-a-sandbox = 运行 { $run } 不是学生的沙盒
refused-student-not-removable = 不能把学生移出班级的投票，请改用禁言
refused-lesson-no-question = 课程“{ $lesson }”的第 { $step } 步没有问题
refused-lesson-step = 这节课的最后一步是第 { $most } 步
refused-id-length = 命令的 id 须为 1 到 { $most } 个可打印的 ASCII 字符，不含空格
refused-slow-motion-range = 慢动作的 speed 必须为 0，或在 0.01 到 1 之间（实际为 { $speed }）
refused-speed-range = speed 必须在 0.05 到 100 之间（实际为 { $speed }）
refused-too-fast = 每秒最多响应 { $most } 个事件；请慢一些
refused-name-length = 名字要有 1 到 { $most } 个字符
refused-name-invisible = 名字里不能有不可见字符 { $character }
refused-name-taken = 这里已经有人叫 { $name } 了；请换一个名字
refused-room-unknown = 没有观众互动 { $code }；加入码在演讲者的屏幕上
refused-room-full = 观众互动已满：已有 { $most } 人
refused-key-short = 手机需要一个至少 { $least } 个字符的密钥，回来时凭它识别
refused-room-closed-to-you = 演讲者已把这部手机请出观众互动
refused-room-paused = 演讲者暂停了观众互动；请稍等
refused-room-in-past = 演讲者正在展示过去；运行回到实时后才能这样做
refused-codes-too-often = 这里输错加入码的次数太多；请一分钟后再试
refused-too-many-rooms = 已经开了 { $most } 个观众互动，达到上限；请先结束一个
refused-not-entered = 你不在任何观众互动：请先输入加入码
refused-no-desk = 这只供打开观众互动的演讲者使用
refused-person-unknown = 观众互动里没有编号为 { $person } 的人
refused-muted = 演讲者已将你禁言：你仍可观看
refused-nothing-asked = 现在没有提问
refused-vote-late = 投票已结束
refused-vote-replaced = 你刚才投的是之前的问题
refused-vote-unknown = { $option } 不是这个问题的答案；可选 { $allowed }
refused-question-unknown = 没有问题 { $question }；有 { $allowed }
refused-question-not-here = 问题 { $question } 在这次运行里没有答案
refused-no-parts = 演讲者现在不分发节点
refused-no-part = 你还没有控制任何节点，请先选择一个
refused-part-unknown = 节点 { $machine } 不可用
refused-part-taken = { $machine } 已由 { $name } 控制，请另选一个
refused-act-unknown = 不能让节点做 { $act }；可选 { $allowed }
refused-event-malformed = { $event } 事件无效：{ $problem }
refused-event-unknown = 没有事件 { $event }；可用的有 { $allowed }
refused-packet-malformed = 数据包无效：{ $problem }
refused-command-malformed = 命令无效：{ $problem }
refused-database-silent = { $problem }；请稍后再试
refused-server-busy = 等待中的请求已经太多；请稍后再试
refused-answer-overdue = { $seconds } 秒内没有响应；请求仍可能生效
refused-entry-type-unknown = 没有 { $type } 类型的条目{ OPTIONAL($closest, before: "。最接近的是：") }
refused-trace-malformed = { $problem }
refused-http-404 = { $path } 处没有内容
refused-http-405 = { $path } 不允许使用 { $method }
refused-http-413 = 请求过大；最多接受 { $most } MB
refused-http-415 = 请求必须是 application/json
refused-http-429 = 来自此地址的请求过多；请一分钟后再试
refused-manifest-empty = 清单是空的；请粘贴一个 Deployment (apps/v1)、Job (batch/v1) 或 Pod (v1)
refused-manifest-too-long = 清单有 { $length } 个字符；最多允许 { $high } 个
refused-manifest-not-json = 清单必须以 JSON 文本（文档列表）的形式送达集群
refused-manifest-not-yaml = 第 { $line } 行：YAML 无效：{ $problem }
refused-manifest-kind = { OPTIONAL($line, before: "第 ", after: " 行：") }不支持 { NAME($kind) }（{ $version }），应为：{ $allowed }
refused-manifest-unknown-field = { OPTIONAL($line, before: "第 ", after: " 行：") }没有字段 { $where }；此处读取的有 { $allowed }
refused-manifest-unsupported = { OPTIONAL($line, before: "第 ", after: " 行：") }此集群不支持 { $where }；请去掉它
refused-manifest-not-found = { OPTIONAL($line, before: "第 ", after: " 行：") }{ $where }: Not found: { $value }；现有 { $allowed }
refused-manifest-schedule = { OPTIONAL($line, before: "第 ", after: " 行：") }{ $where }: { $why }
refused-manifest-invalid = { OPTIONAL($line, before: "第 ", after: " 行：") }{ $where } 未通过校验：{ $problem }
refused-manifest-base64 = { OPTIONAL($line, before: "第 ", after: " 行：") }{ $where } 不是有效的 Base64
refused-manifest-too-large = { OPTIONAL($line, before: "第 ", after: " 行：") }{ $where } 有 { $size } 字节，上限为 { $high } 字节
refused-manifest-missing = { OPTIONAL($line, before: "第 ", after: " 行：") }缺少 { $where }
refused-manifest-value = { OPTIONAL($line, before: "第 ", after: " 行：") }{ $where } 为 { $value }，应为：{ $allowed }
refused-manifest-annotation = { OPTIONAL($line, before: "第 ", after: " 行：") }{ $where } 对模拟没有意义；可识别的有 { $allowed }，其中 { $containers } 还可加 .<container>
refused-manifest-container = { OPTIONAL($line, before: "第 ", after: " 行：") }{ $where } 指向名为 { $name } 的容器，但它不存在；现有 { $allowed }
refused-manifest-computation = { OPTIONAL($line, before: "第 ", after: " 行：") }{ $where } 不能手工设置；请改为提交一项计算
refused-unknown-computation = 没有计算 { $what }；现有 { $allowed }
refused-search-unknown = 没有名为 { $name } 的搜索
refused-measurement-unknown = 没有名为 { $name } 的测量
refused-trial-unknown = 这次测量中没有第 { $row } 行、种子为 { $seed } 的试验
refused-measurement-other-code = 这次测量使用的是其他模拟版本，无法重放其中的试验。请重新测量
refused-measurements-max = 最多同时进行 { $most } 项测量。请等待其中一项完成，或将其取消
refused-student-measuring = 你已有一项测量正在进行。请等待它完成，或将其取消
refused-student-trials-max = 学生的试验次数（种子数乘以取值数）上限为 { $most }。请减少种子或取值
refused-comparison-unknown = 没有名为 { $name } 的比较
refused-finding-unknown = 没有名为 { $name } 的发现
refused-trace-unknown = 没有附带 { $name } 的轨迹
refused-futures-unknown = 没有名为 { $name } 的搜索；服务器重启后不会保留结果
refused-future-unknown = { $name } 中没有使用该种子的试验，或者它还没有开始
refused-no-manifest = 运行 { $run } 在条目 { $seq } 处没有收到清单
refused-seq-unknown = 运行 { $run } 没有条目 { $seq }；已保存的条目是 { $first } 至 { $last }
refused-run-not-followed = 运行 { $run } 使用了本服务器无法重新执行的插件。请使用内置协议新建一个运行
refused-subject-unknown = 运行 { $run } 中没有这样的写入、选举、任务、节点故障或工作负载
refused-message-not-in-flight = 在运行 { $run } 的这一时刻，该消息不在传输中
refused-run-other-code = 运行 { $run } 是用其他版本的代码录制的，无法在此重新执行。请从它创建分支，或新建一个运行
refused-run-protocol-unknown = 无法重放运行 { $run }：{ $problem }
refused-what-if-protocol = 从指定时刻开始的搜索不支持协议 { $protocol }
refused-run-trimmed = { $reason ->
    [talk] 演示只保留从第一步之前不久开始的事件，因此无法从头比较运行 { $run }。请改用演示的源运行，或把该运行保存为文件再打开，以检查重放结果
   *[retention] 为了不超过 SYNOD_RETAIN_BYTES，运行 { $run } 最早的条目已被删除，因此无法比较
}
refused-picture-trimmed = 为了不超过 SYNOD_RETAIN_BYTES，运行 { $run } 最早的条目已被删除：它在 { $seq } 处的状态已不可用
refused-pod-unknown = 运行 { $run_label } 在条目 { $seq } 处找不到 Pod "{ $pod }"{ OPTIONAL($closest, before: "。最接近的是：") }
refused-worker-failed = 工作进程失败了；详情见服务器日志
refused-fault-in-force = { $fault } 已经生效；请先结束它
refused-unknown-fault = { OPTIONAL($run_label, before: "运行 ", after: " 中") }没有故障 { $fault }；目前生效的有 { $allowed }
refused-all-healthy = 一切正常，无需恢复
refused-no-such-choice = { $field } 为 { $value }，应为：{ $allowed }
refused-too-few-replicas = 只有 { $count } 个存储节点；这种形状至少需要 { $least } 个
refused-message-held = 消息 { $message } 已被拦截；请先放行
refused-no-such-message = { OPTIONAL($run_label, before: "运行 ", after: " 中") }消息 { $message } 不在途中
refused-not-held = { OPTIONAL($run_label, before: "运行 ", after: " 中") }消息 { $message } 没有被拦截；被拦截的有 { $allowed }
refused-no-matching-message = 没有消息与 { $selector } 匹配；{ HAS($allowed) ->
    [yes] 传输中或等待中的有 { OPTIONAL($allowed) }
   *[no] 目前没有传输中或等待中的消息
  }
refused-no-such-timer = { $node } 没有正在计时的{ OPTIONAL($timer, before: " ", after: " ") }定时器{ OPTIONAL($allowed, before: "；它的定时器有 ") }
refused-needs-manual-delivery = 只有在手动投递时才能选择 { $node } 的这个定时器
refused-delivery-unchanged = 已经是{ $mode ->
    [manual] 手动
   *[automatic] 自动
  }投递
refused-too-many-held = 同时最多拦截 { $limit } 条消息；请先放行一条
refused-nothing-behind = 在其链路上，消息 { $message } 后面没有别的消息
refused-message-doomed = 消息 { $message } 已经受到另一故障影响
refused-message-not-genuine = 消息 { $message } 在途中被改过；其发送者不会重发它
refused-unknown-field = 这类消息没有可以修改的字段 { $field }；可改的有 { $allowed }
refused-bad-value = { $field } 为 { $value }，应为：{ $allowed }
refused-no-change = { $field } 为 0，等于什么都不改；允许范围内的其他任何数
refused-no-disk = { $node } 不向磁盘写任何可能受故障影响的内容
refused-not-registry-image = “{ $image }”不是节点会拉取的镜像。请使用 nginx:1.27 或 nginx:* 这样的名称
refused-disk-empty = { $node } 的磁盘是空的
refused-no-such-key = { OPTIONAL($run_label, before: "运行 ", after: " 中") }{ HAS($run_label) ->
    [yes] ，
   *[no] { "" }
  }{ $node } 的磁盘上没有键 { $key }；现有 { $allowed }
refused-other-protocol = { $protocol } 没有入侵者能伪造的消息
refused-export-unknown = 没有可保存的 { $file }；现有 { $allowed }
refused-export-unbuilt = 离线页面尚未构建。请运行 'uv run synod' 或 'make build'；如果刚启动 Synod，请稍等一分钟
refused-export-crowded = { $program } 最多画 { $limit } 个节点，少于本次运行的节点数（{ $machines }）
refused-nemesis-rests = 随机故障已经停止
refused-authentication-is = 消息认证已处于 { NAME($state) } 状态
