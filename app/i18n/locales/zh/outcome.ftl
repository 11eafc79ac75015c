outcome-sentence = { $verdict }。{ $reason }
outcome-operation = { $type ->
    [put-key] { $key }={ $value }
    [compare-and-set] 将 { $key } 从“{ $expected }”改为“{ $value }”
    [delete-key] 删除 { $key }
    [append-key] 向 { $key } 追加“{ $value }”
    [get-key] 读取 { $key }
    [read-range] 范围读取
   *[transact] 该事务
  }
outcome-tasks = { $form ->
    [task] 任务 { $label }
    [tasks] 任务 { $label }
   *[job] { HAS($label) ->
        [yes] Job { $label }
       *[no] 该 Job
      }
  }{ OPTIONAL($job, before: "（Job ", after: "）") }
outcome-label-seen = { $client } 看到
outcome-label-why = 原因
outcome-show = 查看那一刻
outcome-placement = { $task } 在 { $node }

outcome-pending = { $what } 正在进行
outcome-unknown = { $what } 的结果未知
outcome-took-effect = { $what } 已生效{ $response ->
    [ok] { "" }
    [waiting] { "" }
   *[other] ，但 { $client } 并不知道
  }
outcome-repeated = { $what } 生效了 { $times } 次
outcome-may-still = { $what } 仍可能生效
outcome-never = { $what } 从未生效
outcome-read = { $what } 返回了{ HAS($result) ->
    [yes] { " " }{ $result }
   *[no] 空值
  }
outcome-read-nothing = { $what } 没有找到值
outcome-no-result = { $what } 未得到结果
outcome-task-completed = { $what } 已完成
outcome-task-repeated = { $what } { $count ->
    [1] 完成了 { $times } 次
   *[other] 共完成 { $times } 次，其中 { $repeated } 个任务不止一次
  }
outcome-task-restarted = { $what } { $count ->
    [1] 已从头重新运行
   *[other] 全部或部分从头重新运行
  }
outcome-task-stuck = { $count ->
    [1] { $what } 没有合适的节点
   *[other] { $what }：{ $count } 个中有 { $stuck } 个没有合适的节点
  }
outcome-task-ended = { $done ->
    [0] { $what } 未完成
   *[other] { $what }：{ $count } 个中只完成了 { $done } 个
  }
outcome-task-missing = { $what } 尚未创建
outcome-task-rejected = { $what } 从未运行

outcome-response = { $response ->
    [waiting] 尚未收到响应。
    [ok] 成功的响应。
    [failed] 请求被拒绝。
    [refused] 请求被拒绝。
    [timeout] 超时，因此它无从得知结果。
    [unclear] 没有结果，因此它无从得知。
    [crashed] 什么也没看到，因为它先宕机了。
    [done] { HAS($primes) ->
        [yes] 一个结果：{ $primes } 个质数。
       *[no] 一个成功的结果{ OPTIONAL($result, before: "：") }。
      }
    [created] Job 已创建。
    [job-failed] Job 已失败。
    [deleted] Job 已被删除。
    [not-accepted] 请求被拒绝。
   *[gap] 剩余的日志中没有记录。
  }

outcome-reason-waiting = { $client } 正在等待响应。
outcome-reason-gap = 此后的日志不完整。
outcome-reason-opaque = { $client } 未得到结果，而 Synod 看不到该协议的内部状态。
outcome-reason-confirmed = 集群已向 { $client } 确认。
outcome-reason-applied = 副本已应用它。
outcome-reason-chosen = { $replicas } 接受了它，达到法定人数，因此它被选定。
outcome-reason-reply-lost = { $replicas } 接受了它，因此它被选定。确认没有及时到达。
outcome-reason-recovered = 原领导者已卸任。之后的领导者 { $leader } 从承诺中得知了它，并使它被选定。{ $was_retried ->
    [yes] 它的重试被忽略了。
   *[no] { "" }
  }
outcome-reason-retried = 领导者共收到它 { $requests } 次，但只应用了一次，因为重复的请求会被忽略。
outcome-reason-not-deduplicated = 它被再次发送，而副本没有识别出这是重复的请求。
outcome-reason-failed = 比较失败{ OPTIONAL($result, before: "：实际值为 ") }。
outcome-reason-refused = 存储拒绝了该操作。
outcome-reason-no-change = 它已写入日志，但没有改变任何数据，例如比较失败，或要删除的键已不存在。
outcome-reason-superseded = 同一会话中较晚的写入已先被应用，因此副本会忽略它。
outcome-reason-replaced = 只有 { $replicas } 存储了它。{ $voters } 选出了下一任领导者，而它们都没有这个值。
outcome-reason-deposed = 只有 { $replicas } 存储了它，而此前 { $leader } 已接任领导者。
outcome-reason-displaced = { $replicas } 存储了它，但之后的领导者用另一个条目取代了它。
outcome-reason-dropped = { $leader } 收到了它，但在它被选定之前就不再是领导者。
outcome-reason-not-applied = 它已被选定，正在等待更早的条目。
outcome-reason-stored = 目前 { $replicas } 存储了它。只要有领导者在它被其他条目取代之前使它被选定，它就会生效。
outcome-reason-stored-without-quorum = 目前 { $replicas } 存储了它，但当时凑不齐法定人数来选定它。之后的领导者可能会发现它。
outcome-reason-in-flight = 该请求仍有一份在传输中。
outcome-reason-received = { $leader } 作为领导者收到了它，并且可能已经提议。
outcome-reason-twin = 同时还有一个相同的请求，日志无法区分两者的消息。
outcome-reason-never-sent = { $client } 在发送请求之前就宕机了。
outcome-reason-no-quorum = 能投票的副本太少，凑不齐法定人数。
outcome-reason-no-leader = 集群当时没有领导者。
outcome-reason-missed = 没有领导者收到它。最后一次请求发往 { $replica }，{ $how ->
    [cut] 在被切断的链路上丢失
    [down] 因 { $replica } 宕机而丢失
    [not-leader] 到达时 { $replica } 不是领导者
   *[lost] 在网络中丢失
  }。
outcome-reason-not-delivered = 在 { $client } 停止等待之前，没有领导者开始处理该请求。

outcome-reason-answered = { $client } 请求了最新的值，集群作出了响应。
outcome-reason-local = { $replica } 根据自己的状态作出响应，没有询问其他副本。
outcome-reason-stale = 这是过期的值：{ $replica } 根据自己的状态作出响应，但 { $key } 当时已是{ HAS($latest) ->
    [yes] { " " }{ $latest }
   *[no] 空值
  }。
outcome-reason-unanswered = { $leader } 收到了它，但 { $client } 没有及时收到响应。
outcome-reason-unanswered-locally = { $client } 没有及时收到 { $replica } 的响应。

outcome-reason-not-created = 它的 Job 尚未存储。
outcome-reason-abandoned = 发出请求的机器已宕机。如果请求已经送达，它仍可能被创建。
outcome-reason-not-started = 它的 Job 已存储，但尚未开始运行。
outcome-reason-running = 它已开始运行。
outcome-reason-rejected = 它的 Job 被拒绝：{ $why }。
outcome-reason-ran = { $count ->
    [1] 它在 { $nodes } 上运行了一次。
   *[other] 每个任务各运行了一次，用到了 { $nodes }。
  }
outcome-reason-unreported = Kubernetes 尚未记录来自 { $nodes } 的结果。
outcome-reason-started-over = { OPTIONAL($task, after: " ") }在 { $first } 上的那次尝试已丢失，因此它在 { $second } 上从头重新运行。
outcome-reason-may-run-twice = Kubernetes 放弃了{ OPTIONAL($task, before: " ", after: " ") }在 { $first } 上的那次尝试，并在 { $second } 上另起一次，但前一次仍可能完成。
outcome-reason-completed-unnoticed = { OPTIONAL($task, after: " ") }在 { $first } 上的那次尝试已完成，但 Kubernetes 没有及时得知，又在 { $second } 上另起一次。
outcome-reason-ran-again = { OPTIONAL($task, after: " ") }在 { $nodes } 上的尝试都运行到了结束。Kubernetes 没有得到第一次的结果，于是另起了一次。
outcome-reason-too-large = 它请求的 CPU 或内存超过了任何节点的容量。
outcome-reason-no-room = 可接收任务的节点都容纳不下它。它会一直等待。
outcome-reason-ending = 它的 Job 已结束，但仍有 Pod 可能运行。
outcome-reason-deleted = Job 被删除时，{ $started ->
    [0] 还没有任务开始运行
   *[other] 已有 { $started } 个任务开始运行
  }。
outcome-reason-job-failed = 失败的尝试太多，它的 Job 已放弃。
