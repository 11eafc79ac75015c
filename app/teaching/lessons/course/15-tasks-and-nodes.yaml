format: 1
id: tasks-and-nodes
track: kubernetes
title: {en: "Kubernetes in four steps", zh: "Kubernetes 的四个步骤"}
about:
  en: "The life of a task: submit, schedule, run and result."
  zh: "一个任务的全过程：提交、调度、运行、结果。"
after: [many-slots]
scenario: classroom
seed: 10
steps:
  - title: {en: "Putting a cluster to work", zh: "让集群干活"}
    watch:
      en: "Six compute nodes register, and some work starts."
      zh: "六个计算节点完成注册，一些任务开始运行。"
    do:
      - {type: set-rate, per_1000_s: 0}
      - {type: submit-tasks, name: ml, count: 2, cpu_milli: 3500, memory_mib: 7000, duration_ms: 15000}
      - {type: submit-tasks, name: db, count: 1, cpu_milli: 2000, memory_mib: 4000, duration_ms: 15000}
      - {type: submit-tasks, name: etl, count: 1, cpu_milli: 1500, memory_mib: 3000, duration_ms: 15000}
      - {type: submit-tasks, name: ci, count: 1, cpu_milli: 1000, memory_mib: 2000, duration_ms: 15000}
    until: {pods_running_at_least: 5}
    rest_s: 2
    say:
      en: "**Kubernetes** runs programs on a cluster, and decides which machine runs each one. Here it has six **compute nodes** with four CPU cores each, and most are already busy. We will follow one new task through the steps below."
      zh: "**Kubernetes** 负责在集群上运行程序，并决定每个程序由哪台机器运行。这里有六个**计算节点**，各有四个 CPU 核，多数已经有任务在运行。我们将跟随一个新任务，走完下方的各个阶段。"
    claim: {all_up: true, pods: 5}
    look: {panel: pod}
  - title: {en: "Submit", zh: "提交"}
    watch: {en: "Client w1 submits one task. Watch the queue.", zh: "客户端 w1 提交一个任务。注意观察队列。"}
    do: {type: submit-tasks, client: w1, name: job-1, count: 1, cpu_milli: 2000, memory_mib: 4000, duration_ms: 4000}
    until: {job_exists: job-1}
    say:
      en: "A **Job** asks for tasks to be run to completion: here, one that needs two cores. The **API server** stores the Job in the replicated log. Kubernetes will create a **pod**, the smallest unit that it runs, for each task."
      zh: "**Job** 用来请求把任务运行到完成，这里是一个需要两个核的任务。**API 服务器**把 Job 保存到复制日志中。Kubernetes 会为每个任务创建一个 **Pod**，这是它运行的最小单位。"
    claim: {in_log: job-1, pods: 0, job: job-1}
    look: {panel: pod, pod: job-1-0}
  - title: {en: "Schedule", zh: "调度"}
    watch: {en: "The pod joins the queue. Watch the nodes.", zh: "Pod 进入队列。注意各个节点。"}
    until: {pending_at_least: 1, job: job-1}
    say:
      en: "Our pod, F, is **pending** until it starts to run. First it needs a node, which the **scheduler** picks. The scheduler **filters** the nodes. It rejects those with fewer than two free cores: “Insufficient cpu”."
      zh: "我们的 Pod F 在开始运行之前，一直处于**等待**（Pending）状态。它首先需要由**调度器**选一个节点。调度器先**过滤**节点，排除空闲不足两个核的节点，原因是“Insufficient cpu”（CPU 不足）。"
    claim: {pending_at_least: 1, job: job-1}
    look: {panel: pod, scores: false, pod: job-1-0}
  - title: {en: "Schedule: score", zh: "调度：打分"}
    say:
      en: "The scheduler then **scores** each node that passed. By default, it rewards having CPU and memory left, in similar shares, which spreads the load. The highest score wins, so the node with the most free cores gets the tick."
      zh: "接着，调度器给每个通过过滤的节点**打分**。默认情况下，CPU 和内存剩得越多、越均衡，得分就越高，这样可以分散负载。得分最高的节点胜出，所以空闲核最多的节点被打上了勾。"
    claim: {pending_at_least: 1, job: job-1}
    look: {panel: pod, pod: job-1-0}
  - title: {en: "Schedule: bind", zh: "调度：绑定"}
    watch: {en: "Watch F leave the queue.", zh: "观察 F 离开队列。"}
    until: {bound_at_least: 1, job: job-1}
    let: {home: $node_of_pod(job-1-0), full: $rejected_nodes(job-1-0)}
    say:
      en: "{full} had no room, and {home} scored highest. The scheduler records its choice in the log as a **binding**. F now belongs to {home}, but it is still pending, and drawn hollow: the scheduler does not start pods."
      zh: "{full} 资源不足，而 {home} 得分最高。调度器把这个选择作为一次**绑定**写入日志。F 现在属于 {home}，但它仍处于等待状态，画成空心，因为调度器并不启动 Pod。"
    claim: {increasing: $scores(job-1-0), empty: $home}
    look: {panel: pod, pod: job-1-0, slot: $slot_of(bind), machine: $home}
  - title: {en: "Run", zh: "运行"}
    watch: {en: "Watch F on {home}.", zh: "注意 {home} 上的 F。"}
    until: {pods_running_at_least: 1, job: job-1}
    say:
      en: "Each compute node has an agent, the **kubelet**, which looks for pods bound to its node. The kubelet of {home} has found F and started it, so F is now filled in."
      zh: "每个计算节点上都有一个代理程序 **kubelet**，它会查找绑定到本节点的 Pod。{home} 的 kubelet 发现并启动了 F，所以 F 变成了实心。"
    claim: {running_at_least: 1, job: job-1, unless: {empty: $home}}
    look: {panel: pod, pod: job-1-0, machine: $home}
  - title: {en: "Result", zh: "结果"}
    watch: {en: "The task takes four seconds. Watch it finish.", zh: "这个任务需要四秒。观察它运行结束。"}
    until: {job_done: job-1}
    rest_s: 2
    say:
      en: "The kubelet reported that F had succeeded. With that in the log, the Job is complete, and the cores of {home} are free again. The client has received the result, shown below the nodes."
      zh: "kubelet 上报了 F 已成功结束。这个结果写入日志后，Job 即告完成，{home} 的核也被释放。客户端已收到结果，显示在节点下方。"
    claim: {status: phase = Succeeded, of: Pod/default/job-1-0, empty: $home}
    look: {panel: pod, pod: job-1-0, machine: $home}
  - title: {en: "Desired state", zh: "期望状态"}
    watch: {en: "The other tasks finish too.", zh: "其他任务也陆续结束。"}
    until: {no_pods_on: [c1, c2, c3, c4, c5, c6]}
    say:
      en: "We never told a node what to do. We only declared a **desired state**. Programs called **controllers** keep comparing it with the actual state, and act until the two match."
      zh: "我们从未指挥过任何节点，只是声明了**期望状态**。称为**控制器**的程序不断把它与实际状态比较，并采取行动，直到二者一致。"
    claim: {job_done: job-1, running_at_most: 0}
    look: {panel: tasks}
    ask:
      en: "The next Job has 30 tasks of one core each, but the cluster has 24 cores. What happens?"
      zh: "下一个 Job 有 30 个任务，各需要一个核，而集群只有 24 个核。结果会怎样？"
    answers:
      - say: {en: "The whole Job is rejected.", zh: "整个 Job 被拒绝。"}
        when: {unless: {job_exists: crowd}}
        feedback:
          en: "The API server does not check for free cores. It stores the desired state, even if that cannot be reached yet."
          zh: "API 服务器不检查是否有空闲的核。即使期望状态暂时无法达到，它也会照样保存。"
      - say: {en: "All 30 run, a little more slowly.", zh: "30 个全部运行，只是稍慢一些。"}
        when: {running_at_least: 30, job: crowd}
        feedback:
          en: "Each pod has requested a whole core, and the scheduler never reserves more than a node has."
          zh: "每个 Pod 都请求了一整个核，而调度器预留的资源绝不会超过节点的容量。"
      - say: {en: "24 run, and 6 wait.", zh: "24 个运行，6 个等待。"}
        when: {running_at_least: 24, pending_at_least: 6, job: crowd}
        feedback: {en: "A pod that fits on no node stays pending.", zh: "哪个节点都放不下的 Pod 会继续等待。"}
  - title: {en: "A full cluster", zh: "集群已满"}
    watch: {en: "Watch the nodes fill up, and keep an eye on the queue.", zh: "观察节点逐渐被占满，同时留意队列。"}
    do: {type: submit-tasks, name: crowd, count: 30, cpu_milli: 1000, memory_mib: 256, duration_ms: 8000}
    until: {running_at_least: 24, pods_running_at_least: 24, job: crowd}
    say:
      en: "Each pod reserves the core that it asked for, its **resource request**. All 24 cores are reserved, so no node passes the filter for the last six pods."
      zh: "每个 Pod 都会预留自己申请的那个核，这就是它的**资源请求**。24 个核已全部被预留，所以对剩下的六个 Pod 来说，没有节点能通过过滤。"
    claim: {pending_at_least: 6, on_each_node: 4, job: crowd}
    look: {panel: pod, pod: crowd-24}
  - title: {en: "The queue drains", zh: "队列清空"}
    watch:
      en: "Watch the pending pods when the first tasks finish."
      zh: "第一批任务结束时，注意等待中的 Pod。"
    until: {job_done: crowd}
    within_s: 40
    say:
      en: "As cores became free, the scheduler bound the pending pods. All 30 tasks have finished, and we did not have to submit anything again."
      zh: "有核空出来之后，调度器就绑定了等待中的 Pod。30 个任务全部完成，我们不需要重新提交任何东西。"
    claim: {running_at_most: 0, pending_at_most: 0, job: crowd}
    look: {panel: tasks}
  - title: {en: "Scheduling around failures", zh: "调度时避开故障节点"}
    say: {en: "The cluster is idle again.", zh: "集群又空闲下来了。"}
    claim: {all_up: true, running_at_most: 0}
    look: {panel: tasks, machine: [c1, c2]}
    exercise:
      en: "Run six tasks after two of the six nodes have failed."
      zh: "在六个节点中有两个故障之后，运行六个任务。"
    ask: {en: "How many of the six pods will start?", zh: "六个 Pod 中有几个会启动？"}
    answers:
      - say: {en: "Four, one on each node.", zh: "四个，每个节点一个。"}
        when: {running_at_most: 4}
        feedback:
          en: "A node runs as many pods as its cores and memory allow."
          zh: "只要核心和内存足够，一个节点可以运行多个 Pod。"
      - say: {en: "All six.", zh: "全部六个。"}
        when: {running_at_least: 6}
        feedback: {en: "The other nodes have room for them.", zh: "其余节点还有足够的空间。"}
    allows: reversible
    goals:
      - say: {en: "Kill c1 and c2", zh: "让 c1 和 c2 宕机"}
        when: {down: [c1, c2]}
        solution: {type: kill-node, each: [c1, c2], node: $each}
        mistakes:
          - say:
              en: "The tasks were submitted before c1 and c2 had failed, so the scheduler had no failure to avoid."
              zh: "任务在 c1 和 c2 故障之前就提交了，调度器没有故障节点需要避开。"
            when: {commanded: {type: submit-tasks}}
      - say: {en: "Leave them down until Kubernetes has noticed (about 8 seconds)", zh: "让它们保持宕机，直到 Kubernetes 察觉（约 8 秒）"}
        when: {down: [c1, c2], tainted: [c1, c2]}
        mistakes:
          - say:
              en: "The tasks were submitted while the scheduler still considered c1 or c2 healthy."
              zh: "提交任务时，调度器仍认为 c1 或 c2 是健康的。"
            when: {commanded: {type: submit-tasks}}
      - say: {en: "Submit six tasks, and watch where they go", zh: "提交六个任务，观察它们的去向"}
        when: {commanded: {type: submit-tasks}, down: [c1, c2], running_at_least: 6, no_pods_on: [c1, c2]}
        solution: {type: submit-tasks, count: 6, cpu_milli: 1000, memory_mib: 256, duration_ms: 30000}
    actions:
      - {type: kill-node, each: [c1, c2], node: $each}
      - {type: submit-tasks, count: 6, cpu_milli: 1000, memory_mib: 256, duration_ms: 30000}
    hint:
      en: "Submit only after the second item is ticked. Until then, the scheduler considers c1 and c2 healthy."
      zh: "等第二项打勾之后再提交。在那之前，调度器仍认为 c1 和 c2 是健康的。"
    explanation:
      en: "The scheduler filters out the nodes that it knows to be unavailable, and scores the rest. You did not have to say where the pods should run."
      zh: "调度器会过滤掉已知不可用的节点，再为其余节点打分。你不需要指定 Pod 在哪里运行。"
  - title: {en: "Recap", zh: "小结"}
    say:
      en: "You submit a desired state to the API server. The scheduler binds each pod to a node. That node's kubelet runs the pod and reports the result, which returns to the client. A pod that fits nowhere waits until there is room."
      zh: "你向 API 服务器提交期望状态；调度器把每个 Pod 绑定到一个节点；该节点的 kubelet 运行 Pod 并上报结果，结果再返回给客户端。暂时放不下的 Pod 会一直等到有空余资源。"
    claim: {job_done: crowd}
    look: {panel: tasks}
