challenge-playing = 目前 { $reached }；目标：{ $wanted }
challenge-won = 用时 { $seconds } 秒完成，使用了 { $most } 条命令中的 { $used } 条：{ $reached }
challenge-solved = 用时 { $seconds } 秒解决：{ $reached }
challenge-unmet = { $state ->
    [missed] 时间到。
   *[playing] 尚未解决。
  }{ $problem }
challenge-missed = 时间到：{ $reached }；目标是 { $wanted }
challenge-void = 本次尝试无效：{ $why }
challenge-other-version = { $score }（使用模拟版本 { $version } 录制，使用 { $current } 评分，结果可能不同）
challenge-measure-silence = { $figure } 秒没有产生决议
challenge-measure-broken = 违反 { $figure } 项不变式
challenge-measure-running = { $figure } 个 Pod 在运行
challenge-measure-answered = 100 个请求中有 { $figure } 个得到响应
challenge-measure-stable = { $figure } 个稳定就绪的最新版本 Pod
challenge-void-too-early = 挑战开始前就发送了命令
challenge-void-modified = 其场景、随机种子或初始命令与挑战不一致
challenge-void-not-allowed = 不允许使用 { $command }。可用的命令：{ $allowed }
challenge-void-too-many = 使用了 { $used } 条命令，上限为 { $most } 条
