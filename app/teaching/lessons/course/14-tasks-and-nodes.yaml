format: 1
id: tasks-and-nodes
title: {en: "Kubernetes in four steps", zh: "Kubernetes 的四个步骤"}
about:
  en: "How a task reaches a node: submit, schedule, run and report."
  zh: "一个任务如何在节点上运行起来：提交、调度、运行、上报。"
after: [many-slots]
scenario: classroom
seed: 10
steps:
  - title: {en: "Putting a cluster to work", zh: "让集群干活"}
    watch: {en: "The cluster starts, and six compute nodes register.", zh: "集群启动，六个计算节点完成注册。"}
    do: {type: set-rate, per_1000_s: 0}
    until: {leader: true, condition: Ready=True, of: Node/c6}
    rest_s: 1
    say:
      en: "**Kubernetes** runs programs on a cluster, and decides which machine runs each one. Here it has six **compute nodes**, c1 to c6, with four CPU cores each."
      zh: "**Kubernetes** 负责在集群上运行程序，并决定每个程序由哪台机器运行。这里有六个**计算节点** c1 到 c6，每个有四个 CPU 核。"
    claim: {all_up: true, pods: 0}
    look: {panel: tasks, machine: [c1, c2, c3, c4, c5, c6]}
  - title: {en: "Submit", zh: "提交"}
    watch:
      en: "We submit six tasks. Watch the request go into the log."
      zh: "我们提交六个任务。观察这个请求如何写入日志。"
    do: {type: submit-tasks, name: count, count: 6, cpu_milli: 1000, memory_mib: 256, duration_ms: 8000}
    until: {job_exists: count}
    say:
      en: "A **Job** asks for tasks to be run to completion: here, six that need one core each. The **API server**, api1, receives the Job and stores it in the replicated log."
      zh: "**Job** 用来请求把一批任务运行到完成，这里是六个任务，各需要一个核。**API 服务器** api1 接收这个 Job，并把它保存到复制日志中。"
    claim: {in_log: count, running_at_most: 0, job: count}
    look: {machine: api1, messages: [client-request]}
  - title: {en: "One pod per task", zh: "每个任务一个 Pod"}
    watch: {en: "Watch the queue of pending pods.", zh: "注意等待调度的 Pod 队列。"}
    until: {pending_at_least: 1, job: count}
    say:
      en: "Kubernetes starts to create one **pod** for each task. A pod is the smallest unit that it runs. A new pod has no node yet, so it is **pending**."
      zh: "Kubernetes 开始为每个任务创建一个 **Pod**。Pod 是它运行的最小单位。新建的 Pod 还没有分配到节点，处于**等待**（Pending）状态。"
    claim: {running_at_most: 0, job: count}
    look: {panel: tasks}
  - title: {en: "Schedule", zh: "调度"}
    watch: {en: "Watch where the pods go.", zh: "观察这些 Pod 去了哪里。"}
    until: {bound_at_least: 6, job: count}
    say:
      en: "For each pod, the **scheduler** filters out the nodes without room, scores the rest and picks the best. It records its choice as a **binding**. It does not start the pod itself."
      zh: "对每个 Pod，**调度器**先过滤掉资源不足的节点，再给其余节点打分，选出最合适的一个，并把结果记录为一次**绑定**。它自己并不启动 Pod。"
    claim: {pending_at_most: 0, job: count, unless: {running_at_least: 6}}
    look: {panel: tasks, pod: count-5}
  - title: {en: "Run", zh: "运行"}
    watch: {en: "Watch the pods start on their nodes.", zh: "观察 Pod 在各自的节点上启动。"}
    until: {running_at_least: 6, pods_running_at_least: 6, job: count}
    say:
      en: "Each compute node has an agent, the **kubelet**, which looks for pods bound to its node and starts them. All six tasks are now running."
      zh: "每个计算节点上都有一个代理程序 **kubelet**，它会查找绑定到本节点的 Pod 并启动它们。六个任务现在都在运行。"
    claim: {running_at_least: 6, job: count}
    look: {panel: tasks, machine: [c1, c2, c3, c4, c5, c6]}
  - title: {en: "Report", zh: "上报"}
    watch: {en: "The tasks take eight seconds. Watch them finish.", zh: "每个任务需要八秒。观察它们运行结束。"}
    until: {job_done: count}
    say:
      en: "Each kubelet reported that its pod had succeeded. With six successes recorded, the Job is complete, and the cores are free again."
      zh: "各 kubelet 上报了自己的 Pod 已成功结束。六次成功都被记录后，Job 即告完成，CPU 也被释放。"
    claim: {running_at_most: 0, job: count}
    look: {panel: tasks}
  - title: {en: "Desired state", zh: "期望状态"}
    say:
      en: "We never told a node what to do. We only declared a **desired state**. Programs called **controllers** keep comparing it with the actual state, and act until the two match."
      zh: "我们从未指挥过任何节点，只是声明了**期望状态**。称为**控制器**的程序不断把它与实际状态比较，并采取行动，直到二者一致。"
    claim: {job_done: count}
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
    look: {panel: tasks, pod: crowd-24}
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
    look: {panel: tasks, machine: [c1, c2, c3, c4, c5, c6]}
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
    goals:
      - say: {en: "Kill c1 and c2", zh: "让 c1 和 c2 宕机"}
        when: {down: [c1, c2]}
        solution: {type: kill-node, each: [c1, c2], node: $each}
      - say: {en: "Wait until Kubernetes has noticed", zh: "等待 Kubernetes 察觉"}
        when: {down: [c1, c2], tainted: [c1, c2]}
      - say: {en: "Submit six tasks, and watch where they go", zh: "提交六个任务，观察它们的去向"}
        when: {down: [c1, c2], running_at_least: 6, no_pods_on: [c1, c2]}
        solution: {type: submit-tasks, count: 6, cpu_milli: 1000, memory_mib: 256, duration_ms: 30000}
    actions:
      - {type: kill-node, each: [c1, c2], node: $each}
      - {type: submit-tasks, count: 6, cpu_milli: 1000, memory_mib: 256, duration_ms: 30000}
    hint:
      en: "If you submit too early, the scheduler still considers c1 and c2 healthy, and pods get stuck there for a while."
      zh: "如果提交得太早，调度器仍认为 c1 和 c2 是健康的，Pod 会在那里卡上一阵。"
    explanation:
      en: "The scheduler filters out the nodes that it knows to be unavailable, and scores the rest. You did not have to say where the pods should run."
      zh: "调度器会过滤掉已知不可用的节点，再为其余节点打分。你不需要指定 Pod 在哪里运行。"
  - title: {en: "Recap", zh: "小结"}
    say:
      en: "You submit a desired state to the API server. The scheduler binds each pod to a node. That node's kubelet runs the pod and reports the result. A pod that fits nowhere waits until there is room."
      zh: "你向 API 服务器提交期望状态；调度器把每个 Pod 绑定到一个节点；该节点的 kubelet 运行 Pod 并上报结果。暂时放不下的 Pod 会一直等到有空余资源。"
    claim: {job_done: crowd}
    look: {panel: tasks}
