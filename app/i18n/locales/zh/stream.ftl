stream-label = 正在发生什么
stream-problems = 问题
stream-live = 实时
stream-folded = 更早的同类事件
stream-no-problems = 此刻没有任何问题。
stream-at = 自 { $time } s 起
stream-effect = { $title }{ OPTIONAL($facts, before: "（", after: "）") }
stream-network-partitioned = { $nodes } 与{ HAS($others) ->
    [yes] { " " }{ $others }{ " " }
   *[no] 其余机器
  }被分隔开
stream-machines = { $nodes } { $tag ->
    [node-killed] 宕机
    [node-paused] 被暂停
    [node-resumed] 已恢复运行
    [node-restarted] 已从磁盘重启
    [node-unreachable] 不可达：已停止续租
   *[node-reachable] 已恢复续租
  }
stream-links = 链路 { $links } { $tag ->
    [link-cut] 被切断
   *[link-healed] 已恢复
  }
stream-mark-replay = 重放被拒绝
stream-mark-crash = { $node } 崩溃
stream-mark-isolate = { $node } { $way ->
    [deaf] 无法接收
    [mute] 无法发送
   *[both] 被隔离
  }
stream-authentication-restored = 认证已恢复为原来的设置
stream-fault-ended = { OPTIONAL($nodes, after: " 的") }{ $fault ->
    [isolate] 隔离
    [ring] 环形分区
    [bridge] 桥接分区
    [majority] 分区
    [link-delay] 消息延迟
    [link-loss] 消息丢失
    [link-duplication] 消息重复
    [link-reordering] 消息乱序
    [link-bandwidth] 带宽限制
    [link-corruption] 消息损坏
    [tamper] 消息篡改
    [replay] 消息重放
    [registry-down] 镜像仓库故障
   *[other] 故障“{ $title }”
  }已结束
stream-removed = { $at_us } 之前的事件已被删除
stream-command = 收到命令：{ $command }
stream-campaign-started = { $node } 超时，发起了选举
stream-campaigns = { $nodes } 接连发起选举
stream-leader-ready = { $node } 成为领导者，提案编号为 { $ballot }
stream-message-altered = { $dst } 拒绝了来自 { $src } 的一条在途中被改动的消息
stream-message-replayed = { $dst } 拒绝了对 { $claims } 先前消息的重放
stream-pod-bound = { $is_task ->
    [yes] 任务
   *[no] Pod
  } { $pod } 已绑定到 { $node }
stream-pod-evicted = { $is_task ->
    [yes] 任务
   *[no] Pod
  } { $pod } 被从 { $node } 驱逐
stream-container-lost = { $is_task ->
    [yes] 任务
   *[no] Pod
  } { $pod } { $restarting ->
    [yes] 在 { $node } 上重新启动
   *[no] 在 { $node } 重启后丢失
  }
stream-job-finished = { $form ->
    [job] Job
   *[task] 任务
  } { $label } { $condition ->
    [Complete] 已完成
   *[other] 已失败
  }
stream-task-deleted = 已请求删除{ $form ->
    [job] { " " }Job
   *[task] 任务
  } { $label }
stream-task-requested = { $client } 提交了{ $form ->
    [job] { " " }Job
   *[task] 任务
  } { $label }
stream-task-answered = { $form ->
    [job] Job
   *[task] 任务
  } { $label } { OPTIONAL($client, before: "向 ", after: " ") }返回了{ HAS($result) ->
    [yes] { " " }
   *[no] 成功状态
  }{ $result }
stream-kubernetes-stopped = 没有 API 服务器，Kubernetes 已停止
stream-set-rate = { $what ->
    [stop] 客户端流量已停止
   *[rate] 流量设为每个客户端每秒 { $rate } 个操作
  }{ OPTIONAL($client, before: "（", after: "）") }
stream-set-requests = 发往 { $service } 的请求{ $what ->
    [stop] 已停止
    [rate] 设为每秒 { $rate } 个
    [policy] 改用 { $policy } 策略
    [retries] { $retries ->
        [0] 失败后不再重试
       *[other] 失败后最多重试 { $retries } 次
      }
   *[other] 采用了新的设置
  }
stream-kind = { NAME($kind) }消息
stream-decision-down = { $dst } 已宕机，来自 { $src } 的{ $what }丢失
stream-decision-outdated = { $dst } 拒绝了 { $src } 的{ $what }，因为它已承诺提案编号 { $promised }
stream-decision-paxos-promised = { $dst } 未承诺过更高的编号，于是向 { $src } 承诺了提案编号 { $ballot }
stream-decision-paxos-accepted = { $dst } 未承诺过更高的编号，于是接受了 { $src } 在槽位 { $slot } 的值
stream-decision-voted = { $dst } 投票给 { $src }，因为后者的日志至少一样新
stream-decision-older-log = { $dst } 拒绝投票给 { $src }，因为后者的日志更旧
stream-decision-vote-taken = { $dst } 拒绝投票给 { $src }，因为它在本任期已支持 { $other }
stream-decision-prevoted = { $dst } 收不到领导者的消息，于是同意了 { $src } 的预投票
stream-decision-prevote-refused = { $dst } 拒绝了 { $src } 的预投票，因为{ $why ->
    [log] 后者的日志更旧
    [leader] 它自己是领导者
   *[timer] 它自己的选举超时未到
  }
stream-decision-mismatch = { $dst } 拒绝了 { $src } 的{ $what }，因为它缺少前一条目 { $slot }（任期 { $term }）
stream-decision-repaired = { $dst } 替换了从 { $slot } 起的条目，因为它们与 { $src } 的日志冲突
stream-decision-stored = 此前的条目一致，于是 { $dst } 存储了 { $src } 发来的条目，直到 { $slot }
stream-decision-matched = { $dst } 向 { $src } 确认两者的日志直到条目 { $slot } 都一致
stream-decision-backed-up = { $dst } 得知 { $src } 的日志不一致，于是从条目 { $slot } 起重发
stream-decision-followed = { $dst } 接受了 { $src } 的心跳，并重置了选举计时器
stream-decision-learned = { $dst } 从 { $src } 得知日志直到 { $slot } 都已确定，并将其应用
stream-decision-quorum = { $dst } 计入了 { $src } 的{ $what }，由此达到法定人数
stream-decision-counted = { $dst } 计入了 { $src } 的{ $what }，但尚未达到法定人数
stream-decision-uncommitted = { $dst } 得知 { $src } 已有条目 { $slot }，但还不能提交它
stream-decision-surplus = { $dst } 已达到法定人数，不再需要 { $src } 的{ $what }
stream-decision-ignored = { $dst } 忽略了 { $src } 的{ $what }，因为它已放弃提案编号 { $ballot }
stream-decision-denied = { $dst } 得知 { $src } 拒绝支持它
stream-decision-defeated = { $dst } 放弃了，因为被 { $src } 拒绝后，它已无法获得多数票
stream-decision-yielded = { $dst } 放弃了，因为 { $src } 已承诺更高的提案编号 { $higher }
stream-decision-redirected = { $dst } 不是领导者，于是退回了 { $src } 的请求
stream-decision-proposed = { $dst } 作为领导者提议了 { $src } 的请求
stream-decision-answered = { $dst } 回应了 { $src } 的{ $what }
