id: run-a-job-and-kill-its-node
title: {en: Run a job and kill its node, zh: 运行 Job 并使其节点宕机}
subject: kubernetes
order: 1
about:
  en: "A node crashes while it runs part of a Job, and its tasks are rerun elsewhere."
  zh: "一个节点在运行 Job 的部分任务时宕机，这些任务在其他节点上重新运行。"
compute: 2
quiet: true
steps:
  - until: {leader: true, same_ballot: true, replicas_level: true}
    within_s: 20
    # Let a new cluster register its nodes and write its first keys.
    rest_s: 8
  - let: {job: $free_job_name(hello)}
    say:
      en: "A Job has six tasks. The scheduler picks a node for each, and each binding is committed to the log."
      zh: "这个 Job 有六个任务。调度器为每个任务选择节点，每次绑定都提交到日志。"
    do: {type: submit-tasks, name: $job, count: 6, cpu_milli: 500, memory_mib: 256, duration_ms: 8000}
    until: {running_at_least: 4, job: $job}
    within_s: 15
    claim: {pods: 6, job: $job}
  - let: {victim: $node_of_job($job)}
    say:
      en: "{victim} crashes while running some of them. The control plane does not know yet; it only sees the heartbeats stop."
      zh: "{victim} 在运行其中一些任务时宕机。控制平面还不知道，只是收不到它的心跳。"
    do: {type: kill-node, node: $victim}
    until: {down: $victim}
    claim: {unless: {tainted: $victim}}
  - say:
      en: "After a few seconds without heartbeats, {victim} is marked unreachable and its pods are evicted."
      zh: "几秒没有心跳后，{victim} 被标记为不可达，其上的 Pod 被驱逐。"
    until: {no_pods_on: $victim, job: $job}
    within_s: 25
    claim: {tainted: $victim}
  - say:
      en: "The Job controller created replacement pods, which have now finished on other nodes."
      zh: "Job 控制器创建了替代的 Pod，它们已在其他节点上运行完毕。"
    until: {job_done: $job}
    within_s: 25
  - say:
      en: "The Job is complete, and every task was counted exactly once. {victim} restarts with no pods."
      zh: "Job 已完成，每个任务都只计数一次。{victim} 重新启动，上面没有 Pod。"
    do: {type: restart-node, node: $victim}
    rest_s: 2
    claim: {job_done: $job, alive: $victim, empty: $victim}
