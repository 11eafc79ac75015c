id: lose-the-majority
title: {en: Lose the majority, zh: 失去多数派}
subject: consensus
order: 3
about:
  en: "While three of five replicas are down, running tasks continue but nothing new is scheduled."
  zh: "五个副本中有三个宕机；运行中的任务不受影响，但在副本恢复之前无法调度新任务。"
compute: 6
quiet: true
steps:
  - until: {leader: true, same_ballot: true, replicas_level: true}
    within_s: 20
    # Let a new cluster register its nodes and write its first keys.
    rest_s: 8
  - let: {job: $free_job_name(majority), doomed: $majority_to_lose}
    say:
      en: "A Job submits thirty tasks. Each binding to a node is committed to the log. Tasks that do not fit stay Pending."
      zh: "一个 Job 提交了三十个任务。每次绑定节点都要提交到日志，暂时放不下的任务处于 Pending 状态。"
    do: {type: submit-tasks, name: $job, count: 30, cpu_milli: 1000, memory_mib: 256, duration_ms: 9000}
    until: {pods_running_at_least: 8, job: $job}
    within_s: 15
    rest_s: 3
    claim: {pending_at_least: 1, job: $job}
  - say:
      en: "{doomed} crash at the same time. The remaining replicas are not a majority, so nothing can be committed."
      zh: "{doomed} 同时宕机。剩余的副本不足多数派，无法提交任何内容。"
    parts: [replicas, compute]
    do: {type: kill-node, each: $doomed, node: $each}
    rest_s: 4
    claim: {down: $doomed, leader: false}
  - say:
      en: "Running tasks continue and finish. But recording that, or scheduling a pending task, would require a commit."
      zh: "运行中的任务继续执行直至结束。但记录结果和调度等待中的任务都需要提交，现在无法进行。"
    parts: [replicas, compute]
    until: {running_at_most: 2, job: $job}
    within_s: 12
    rest_s: 2
    claim: {pending_at_least: 1, job: $job, unless: {slots_decided: 1}}
  - say:
      en: "The replicas restart from their disks. With a majority, the cluster can elect a leader and commit again."
      zh: "这些副本从磁盘恢复。有了多数派，集群又能选出领导者并继续提交。"
    parts: [replicas, compute]
    do: {type: restart-node, each: $doomed, node: $each}
    until: {leader: true}
    within_s: 20
    claim: {all_up: true}
  - let: {new: $leader}
    say:
      en: "Under the new leader, {new}, the finished tasks were recorded, and the pending ones have run."
      zh: "在新领导者 {new} 的带领下，已结束的任务得到记录，等待中的任务也已运行完毕。"
    parts: [replicas, compute]
    until: {job_done: $job}
    within_s: 30
    claim: {pending_at_most: 0, job: $job}
  - say:
      en: "All thirty tasks are complete. None was lost or counted twice."
      zh: "三十个任务全部完成，没有遗漏，也没有重复计数。"
    rest_s: 2
    claim: {job_done: $job, pods: 30, job: $job}
