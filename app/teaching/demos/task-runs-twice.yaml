id: task-runs-twice
title: {en: A task runs twice, zh: 任务运行了两次}
subject: kubernetes
order: 9
about:
  en: "You submit a task once, so can it run to its end twice?"
  zh: "任务只提交了一次，它会完整地运行两次吗？"
compute: 2
quiet: true
steps:
  - until: {leader: true, same_ballot: true, replicas_level: true}
    within_s: 20
    # Let a new cluster register its nodes and write its first keys.
    rest_s: 8
    claim: {leader: true}
    parts: [compute]
    notes:
      en: "Imagine that the task charges a credit card. No machine will crash in this run: we only cut one off from the network."
      zh: "假设这个任务要从信用卡扣款。这次运行中没有机器宕机，我们只是切断一台机器的网络。"
  - title: {en: "One task", zh: "一个任务"}
    say:
      en: "The task is running on one node."
      zh: "任务正在一个节点上运行。"
    do: {type: submit-tasks, name: charge, count: 1, cpu_milli: 1000, memory_mib: 256, duration_ms: 5000}
    until: {running_at_least: 1, pods_running_at_least: 1, job: charge}
    rest_s: 0.5
    claim: {running_at_least: 1, running_at_most: 1, job: charge}
    parts: [compute]
    notes:
      en: "It needs five seconds. Its node will then report the result to the API server."
      zh: "它需要五秒。之后，它所在的节点会向 API 服务器报告结果。"
  - title: {en: "It finishes unnoticed", zh: "完成了，却无人知晓"}
    let: {first: $node_of_job(charge)}
    say:
      en: "{first} is cut off, and finishes the task without being able to report it."
      zh: "{first} 被隔离，它完成了任务，却无法报告。"
    do: {type: isolate-node, node: $first}
    until: {happened: container-finished}
    rest_s: 0.2
    claim: {isolated: $first, empty: $first, unless: {job_done: charge}}
    look: {machine: $first}
    parts: [compute]
    notes:
      en: "The card has been charged. To the control plane, however, this node looks exactly like one that crashed before the task ended."
      zh: "扣款已经完成。但在控制平面看来，这个节点和任务结束前就宕机的节点毫无区别。"
  - title: {en: "Kubernetes starts it again", zh: "Kubernetes 再次启动它"}
    say:
      en: "Kubernetes gives up on {first}, and starts the same task on another node."
      zh: "Kubernetes 放弃了 {first}，在另一个节点上启动了同一个任务。"
    until: {happened: container-started}
    within_s: 40
    rest_s: 1.5
    claim: {running_at_least: 1, job: charge, empty: $first}
    look: {machine: $first}
    parts: [compute]
    notes:
      en: "The pod is evicted, and the Job still lacks a completion, so its controller creates a replacement."
      zh: "Pod 被驱逐，而 Job 仍缺少一次完成记录，所以它的控制器创建了替代的 Pod。"
  - title: {en: "It finishes again", zh: "又完成了一次"}
    say:
      en: "The task has now run to its end twice, and its Job counts one completion."
      zh: "任务已经完整地运行了两次，而它的 Job 只记录了一次完成。"
    until: {happened: container-finished, job_done: charge}
    rest_s: 0.5
    claim: {job_done: charge, isolated: $first, status: "succeeded = 1", of: Job/default/charge}
    parts: [compute]
    notes:
      en: "The card has been charged a second time, and nothing in the Job's status says so."
      zh: "信用卡被第二次扣款，而 Job 的状态里没有任何迹象。"
  - title: {en: "What to remember", zh: "要点回顾"}
    say:
      en: "A task can run more than once, so repeating it must be harmless."
      zh: "任务可能运行不止一次，所以重复运行必须是无害的。"
    do: {type: heal-network}
    rest_s: 3
    claim: {job_done: charge, broken: 0}
    parts: [compute]
    notes:
      en: "No check has failed. The log applies each write exactly once, but it cannot control what a task does outside it. Give each charge a key by which the bank recognises a repeat."
      zh: "没有任何检查失败。日志让每次写入恰好生效一次，却管不到任务在日志之外做的事。应当给每笔扣款一个唯一的键，让银行据此识别重复的请求。"
