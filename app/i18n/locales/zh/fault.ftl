fault-kill = 宕机
fault-kill-sentence = { $node } 丢失内存状态、定时器、排队的消息和未同步的写入
fault-pause = 暂停
fault-pause-sentence = { $node } 暂停运行：定时器停止，消息排队等待
fault-partition = 网络分区
fault-partition-sentence = 各组之间无法通信
fault-cut-link = 切断链路
fault-cut-link-sentence = { $src } 到 { $dst } 的消息都无法通过
fault-weather = 网络状况
fault-weather-sentence = 所有链路上，{ $loss_ppm } 的消息丢失，{ $duplicate_ppm } 重复，{ $reorder_ppm } 乱序
fault-forge = 伪造准备请求
fault-forge-sentence = 入侵者冒充 { $claims }，向 { $target } 发送提案编号极大的准备请求
fault-majority = 多数派与少数派
fault-majority-sentence = 存储节点分成两组，领导者在{ NAME($leader) }一侧
fault-isolate = 断开网络
fault-isolate-sentence = { $node } { $way ->
    [both] 无法收发任何消息
    [deaf] 收不到任何消息
    [mute] 发不出任何消息
   *[other] { "" }
  }
fault-ring = 环形分区
fault-ring-sentence = 每个存储节点只能连到两个相邻节点
fault-bridge = 桥接分区
fault-bridge-sentence = 存储节点被分成两半，仅以 { $node } 作为桥接
fault-link-delay = 延迟
fault-link-delay-sentence = { LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) }消息延迟增加 { $delay_us }
fault-link-loss = 丢包
fault-link-loss-sentence = { LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) }消息有 { $loss_ppm } 丢失
fault-link-duplication = 重复
fault-link-duplication-sentence = { LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) }消息有 { $duplicate_ppm } 到达两次
fault-link-reordering = 乱序
fault-link-reordering-sentence = { LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) }消息有 { $reorder_ppm } 乱序到达
fault-link-bandwidth = 带宽
fault-link-bandwidth-sentence = { LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) }消息限速为每秒 { $bytes_per_s } 字节
fault-link-corruption = 损坏
fault-link-corruption-sentence = { LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) }消息有 { $corrupt_ppm } 发生位翻转
fault-hold-message = 拦截
fault-hold-message-sentence = 消息 { $message } 在途中被拦截
fault-drop-message = 丢弃
fault-drop-message-sentence = 消息 { $message } 被丢弃
fault-duplicate-message = 重复发送
fault-duplicate-message-sentence = 消息 { $message } 被发送两次
fault-delay-message = 延迟一条消息
fault-delay-message-sentence = 消息 { $message } 晚到 { $by_us }
fault-reorder-message = 使消息乱序
fault-reorder-message-sentence = 消息 { $message } 晚于同一链路上的下一条消息到达
fault-edit-message = 篡改一条消息
fault-edit-message-sentence = 一条消息的字段 { $field } 现在是 { $value }
fault-clock-step = 时钟跳变
fault-clock-step-sentence = { $node } 的墙上时钟跳变 { $by_us }
fault-clock-skew = 时钟偏差
fault-clock-skew-sentence = { $node } 的墙上时钟偏差 { $offset_us }
fault-clock-drift = 时钟漂移
fault-clock-drift-sentence = { $node } 的时钟漂移 { $drift_ppm }
fault-slow-disk = 慢磁盘
fault-slow-disk-sentence = { $node } 的磁盘耗时变为 { $times } 倍
fault-full-disk = 磁盘写满
fault-full-disk-sentence = { $node } 的磁盘已满：它的磁盘写入被阻塞
fault-failing-disk = 磁盘故障
fault-failing-disk-sentence = { $node } 的每次 fsync 都会失败，任何写入都会使它崩溃
fault-lost-fsync = 丢失 fsync
fault-lost-fsync-sentence = { $node } 的磁盘确认了写入，但崩溃会使其丢失
fault-torn-write = 写入不完整
fault-torn-write-sentence = { $node } 被设为在写入中途崩溃
fault-registry-down = 镜像仓库宕机
fault-registry-down-sentence = 镜像仓库不可用：所有拉取都会失败
fault-missing-image = 镜像缺失
fault-missing-image-sentence = 镜像仓库中没有 { $image }
fault-bit-rot = 数据损坏
fault-bit-rot-sentence = { $node } 磁盘上的一个值损坏了{ OPTIONAL($key, before: "：") }
fault-wipe = 清空磁盘
fault-wipe-sentence = { $node } 的磁盘被清空
fault-forge-message = 伪造消息
fault-forge-message-sentence = 入侵者冒充 { $claims }，向 { $target } 发送伪造的{ NAME($kind) }消息
fault-tamper = 篡改
fault-tamper-sentence = { LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) }消息有 { $tamper_ppm } 被入侵者篡改
fault-replay-message = 重放一条消息
fault-replay-message-sentence = 入侵者重放一条消息
fault-replay = 重放
fault-replay-sentence = { LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) }消息有 { $replay_ppm } 被入侵者重放
fault-authentication = 消息认证
fault-authentication-sentence = { $on ->
    [yes] 机器会验证每条消息的发送者
    [no] 机器不验证消息的发送者
   *[other] { "" }
  }
