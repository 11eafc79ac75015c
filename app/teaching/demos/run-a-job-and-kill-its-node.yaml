id: run-a-job-and-kill-its-node
title: {en: Run a job and kill its node, zh: 运行 Job 并使其节点宕机}
subject: kubernetes
order: 1
about:
  en: "What happens to a task when the node that runs it crashes?"
  zh: "运行任务的节点宕机了，任务会怎样？"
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
      en: "Each bar is a compute node, and all are idle. We will give them a Job, which is a set of tasks that must each finish, and then crash a node in the middle."
      zh: "每个长条是一个计算节点，现在都空着。我们要提交一个 Job，也就是一组必须全部完成的任务，然后中途让一个节点宕机。"
  - title: {en: "A Job runs", zh: "Job 开始运行"}
    let: {job: $free_job_name(hello)}
    say:
      en: "The scheduler has spread a Job's six tasks over the nodes, where they are running."
      zh: "调度器把 Job 的六个任务分散到各节点上，它们正在运行。"
    do: {type: submit-tasks, name: $job, count: 6, cpu_milli: 1000, memory_mib: 256, duration_ms: 8000}
    until: {running_at_least: 4, pods: 6, job: $job}
    rest_s: 2
    claim: {running_at_least: 4, job: $job}
    parts: [compute]
    notes:
      en: "Each task runs in a pod, and needs eight seconds. Its progress exists only in the memory of its node."
      zh: "每个任务运行在一个 Pod 里，需要八秒。它的进度只存在于所在节点的内存中。"
  - title: {en: "A node crashes", zh: "一个节点宕机"}
    let: {victim: $node_of_job($job)}
    say:
      en: "{victim} crashes and its work stops, but Kubernetes has not noticed yet."
      zh: "{victim} 宕机，上面的任务随之停止，但 Kubernetes 还没有察觉。"
    do: {type: kill-node, node: $victim}
    rest_s: 1
    claim: {down: $victim, unless: {tainted: $victim}}
    look: {machine: $victim}
    parts: [compute]
    notes:
      en: "A crashed node cannot report its own crash. The control plane only sees that a heartbeat is late, and that could be the network."
      zh: "宕机的节点没法报告自己宕机了。控制平面只看到心跳迟迟不来，而这也可能是网络的问题。"
  - title: {en: "Kubernetes notices", zh: "Kubernetes 察觉故障"}
    say:
      en: "While the other tasks finish, {victim} is marked unreachable, and a countdown to eviction begins."
      zh: "其他任务陆续完成，{victim} 则被标记为不可达，驱逐倒计时开始。"
    until: {tainted: $victim}
    rest_s: 2
    claim: {unless: {no_pods_on: $victim, job: $job}}
    look: {machine: $victim}
    parts: [compute]
    notes:
      en: "Kubernetes still waits, in case the node returns. Here that takes five seconds; the real default is five minutes."
      zh: "Kubernetes 还要再等一等，以防节点恢复。这里等五秒，真实的默认值是五分钟。"
  - title: {en: "A second attempt", zh: "第二次尝试"}
    say:
      en: "The lost work is evicted from {victim}, and runs again on another node."
      zh: "中断的任务从 {victim} 上被驱逐，在另一个节点上重新运行。"
    until: {no_pods_on: $victim, running_at_least: 1, job: $job}
    within_s: 25
    rest_s: 2
    claim: {down: $victim, running_at_least: 1, job: $job}
    parts: [compute]
    look: {machine: $victim}
    notes:
      en: "A pod never moves. The Job controller sees that one completion is missing, and creates a new pod, which starts from the beginning."
      zh: "Pod 不会迁移。Job 控制器发现还差一个任务没完成，就新建一个 Pod，从头开始运行。"
  - title: {en: "The Job completes", zh: "Job 完成"}
    say:
      en: "All six tasks are complete, although {victim} is still down."
      zh: "虽然 {victim} 仍未恢复，六个任务已经全部完成。"
    until: {job_done: $job}
    within_s: 25
    rest_s: 1
    claim: {down: $victim}
    parts: [compute, workloads]
    look: {machine: $victim}
    notes:
      en: "The crash only cost time, and nobody had to step in. One task was started twice, but each was counted once."
      zh: "这次宕机只耽误了一些时间，不需要任何人介入。有一个任务启动了两次，但每个任务都只计数一次。"
  - title: {en: "What to remember", zh: "要点回顾"}
    say:
      en: "Kubernetes reruns lost tasks from the start, so a task must be safe to run twice."
      zh: "Kubernetes 会从头重跑中断的任务，所以任务必须经得起重复执行。"
    do: {type: restart-node, node: $victim}
    until: {nodes_ready: true, unless: {tainted: $victim}}
    rest_s: 3
    claim: {job_done: $job, alive: $victim, empty: $victim}
    parts: [compute]
    notes:
      en: "The node is back, and has nothing left to do. If its task had sent an email before the crash, the second attempt would have sent another. Make tasks idempotent."
      zh: "节点已经恢复，但没有任务留给它了。假如任务在宕机前发过一封邮件，第二次尝试就会再发一封。所以任务要设计成幂等的。"
