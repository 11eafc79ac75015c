format: 1
id: both-layers
track: kubernetes
title: {en: "Kubernetes on top of consensus", zh: "建立在共识之上的 Kubernetes"}
about:
  en: "What keeps working, and what stops, when the store under Kubernetes loses its quorum."
  zh: "Kubernetes 底层的存储失去多数派时，哪些功能照常，哪些会停止。"
after: [a-leader-dies, a-node-dies]
scenario: classroom
seed: 10
steps:
  - title: {en: "Two layers", zh: "两个层次"}
    watch:
      en: "The replicas elect a leader, and the compute nodes register."
      zh: "各副本选出领导者，计算节点完成注册。"
    do: {type: set-rate, per_1000_s: 0}
    until: {leader: true, condition: Ready=True, of: Node/c6}
    rest_s: 1
    say:
      en: "Kubernetes keeps its state in etcd, which uses Raft. Here, s1 to s5 play that part, using Multi-Paxos. The store, API server, scheduler and controllers make up the **control plane**."
      zh: "Kubernetes 把状态保存在使用 Raft 的 etcd 中。在这里，s1 到 s5 用 Multi-Paxos 扮演 etcd 的角色。存储、API 服务器、调度器和控制器共同组成**控制平面**。"
    claim: {all_up: true, voters: 5}
    look: {machine: [s1, s2, s3, s4, s5, api1]}
  - title: {en: "A binding is a log entry", zh: "绑定就是一条日志"}
    watch:
      en: "We submit twelve tasks. Watch for their bindings in the log."
      zh: "我们提交十二个任务。留意日志中出现的绑定。"
    do: {type: submit-tasks, name: early, count: 12, cpu_milli: 1000, memory_mib: 256, duration_ms: 30000}
    until: {running_at_least: 12, pods_running_at_least: 12, job: early}
    let: {doomed: $majority_to_lose}
    say:
      en: "Twelve pods are running. Each binding was committed by a quorum, just like x = 1. So all replicas agree on where each pod belongs, even after a failover. The marked column is one such binding."
      zh: "十二个 Pod 正在运行。每次绑定都和 x = 1 一样，经过多数派提交。所以即使发生故障转移，各副本对每个 Pod 属于哪个节点也不会有分歧。标出的那一列就是其中一次绑定。"
    claim: {leader: true, in_log: bind}
    look: {slot: $slot_of(bind)}
  - title: {en: "The quorum is lost", zh: "失去多数派"}
    watch: {en: "Three of the five replicas crash.", zh: "五个副本中有三个宕机。"}
    do: {type: kill-node, each: $doomed, node: $each}
    rest_s: 0.5
    let: {doomed: $down}
    say:
      en: "{doomed} are down. With no quorum, the control plane cannot commit anything."
      zh: "{doomed} 宕机了。没有多数派，控制平面无法提交任何内容。"
    claim: {up: 2, leader: false}
    look: {machine: $doomed}
    ask: {en: "What happens to the twelve running pods?", zh: "正在运行的十二个 Pod 会怎样？"}
    answers:
      - say: {en: "They stop.", zh: "停止运行。"}
        when: {unless: {running_at_least: 12, job: early}}
        feedback:
          en: "A kubelet needs the control plane to learn of changes, not to keep running the pods that it already has."
          zh: "kubelet 需要通过控制平面获知变更，但维持已有的 Pod 运行并不需要它。"
      - say: {en: "They keep running.", zh: "继续运行。"}
        when: {running_at_least: 12, job: early}
        feedback:
          en: "Pods run on the compute nodes, and those have not failed."
          zh: "Pod 运行在计算节点上，而计算节点没有出故障。"
  - title: {en: "Running pods carry on", zh: "运行中的 Pod 不受影响"}
    watch: {en: "Watch the pods on the compute nodes.", zh: "观察计算节点上的 Pod。"}
    rest_s: 3
    say:
      en: "All twelve are still running. The compute nodes and their pods form the **data plane**, which keeps working while the control plane is down."
      zh: "十二个 Pod 都还在运行。计算节点和上面的 Pod 构成**数据平面**，即使控制平面不可用，它也能继续工作。"
    claim: {running_at_least: 12, job: early, leader: false}
    look: {machine: [c1, c2, c3, c4, c5, c6]}
    ask:
      en: "Half of the cores are free. What happens if we submit a new Job now?"
      zh: "还有一半的核是空闲的。如果现在提交一个新的 Job，结果会怎样？"
    answers:
      - say: {en: "It runs on the free cores.", zh: "它会在空闲的核上运行。"}
        when: {running_at_least: 1, job: late}
        feedback:
          en: "A kubelet starts a pod only after its binding is committed, and that needs a quorum."
          zh: "绑定提交之后 kubelet 才会启动 Pod，而提交需要多数派。"
      - say: {en: "It is stored, and its pods stay pending.", zh: "它会被保存，但 Pod 一直等待调度。"}
        when: {job_exists: late, running_at_most: 0, job: late}
        feedback:
          en: "Storing the Job is itself a write to the log, so it needs a quorum too."
          zh: "保存 Job 本身就是一次日志写入，同样需要多数派。"
      - say: {en: "It cannot even be stored.", zh: "它连保存都做不到。"}
        when: {unless: {job_exists: late}}
        feedback:
          en: "Every change to the desired state goes through the log."
          zh: "对期望状态的任何修改都要经过日志。"
  - title: {en: "Nothing can change", zh: "无法作出任何变更"}
    watch:
      en: "We submit six more tasks. Watch the requests from the API server."
      zh: "我们再提交六个任务。观察 API 服务器发出的请求。"
    do: {type: submit-tasks, name: late, count: 6, cpu_milli: 1000, memory_mib: 256, duration_ms: 8000}
    gap_s: 4
    until: {in_flight: {kind: client-request, src: api1}}
    rest_s: 0.1
    say:
      en: "The new Job cannot be committed, so it does not exist. The line above the nodes counts only the request, which the API server keeps retrying. If a compute node failed now, its pods could not be replaced either."
      zh: "新的 Job 无法提交，所以并不存在。节点上方的计数只表示这个请求，API 服务器会不断重试它。如果此时有计算节点出故障，它的 Pod 同样得不到替换。"
    claim: {leader: false, running_at_least: 12, job: early}
    look: {machine: api1, messages: [client-request]}
  - title: {en: "Retries", zh: "重试"}
    say:
      en: "A client that gets no reply cannot know whether its request was lost or only the reply. All it can do is send the request again, as the API server keeps doing."
      zh: "客户端收不到响应时，无法判断丢失的是请求还是响应。它唯一能做的就是重发请求，API 服务器也一直在这样做。"
    claim: {leader: false, unless: {job_exists: late}}
    look: {machine: api1, messages: [client-request]}
  - title: {en: "The smallest repair", zh: "最小的修复"}
    say:
      en: "Two replicas are running, and a Job of six tasks is waiting to be stored."
      zh: "现在有两个副本在运行，还有一个包含六个任务的 Job 等着保存。"
    claim: {up: 2, down: $doomed}
    look: {machine: $doomed}
    ask:
      en: "After all those retries, how many pods will it have?"
      zh: "经过这么多次重试，它会有多少个 Pod？"
    answers:
      - say: {en: "Six.", zh: "六个。"}
        when: {pods: 6, job: late}
        feedback: {en: "A retry does not count as a new request.", zh: "重试不会被当作新的请求。"}
      - say: {en: "Six for each attempt.", zh: "每发送一次就有六个。"}
        when: {unless: {pods: 6}, job: late}
        feedback:
          en: "Every attempt carries the same request number, so the store can recognize a repeat."
          zh: "每次重试都带有相同的请求编号，存储层能识别出重复的请求。"
    exercise:
      en: "Get the Job running with as few restarts as possible."
      zh: "用尽可能少的重启，让这个 Job 运行起来。"
    allows: reversible
    goals:
      - say: {en: "Elect a leader with the fewest replicas", zh: "用最少的副本选出领导者"}
        when: {up: 3, leader: true}
        solution: {type: restart-node, node: s1}
      - say: {en: "Let them start the new Job's pods", zh: "让它们启动新 Job 的 Pod"}
        when: {up: 3, running_at_least: 6, job: late}
    mistakes:
      - say:
          en: "You have restarted a second replica, which is more than a quorum needs."
          zh: "你重启了第二个副本，这超过了凑成多数派的需要。"
        when: {up_at_least: 4}
    actions:
      - {type: restart-node, each: $doomed, node: $each}
    hint:
      en: "Two of five replicas are running. How many more make a quorum?"
      zh: "五个副本中有两个在运行。还差几个才是多数派？"
    explanation:
      en: "One restart restores the quorum, and with it the whole control plane. You did not have to submit the Job again."
      zh: "只需重启一个副本，多数派就恢复了，整个控制平面也随之恢复。你不需要重新提交 Job。"
  - title: {en: "The control plane recovers", zh: "控制平面恢复"}
    watch:
      en: "The other two replicas restart and catch up."
      zh: "另外两个副本也重启并追上进度。"
    do: {type: restart-node, each: $down, node: $each}
    until: {leader: true, replicas_level: true, running_at_least: 6, pods_running_at_least: 6, job: late}
    within_s: 40
    say:
      en: "With a quorum back, the Job is committed and its six pods run. The store applies each numbered request only once. A request that is safe to repeat is called **idempotent**."
      zh: "多数派恢复后，Job 得以提交，六个 Pod 开始运行。每个带编号的请求在存储层只会生效一次。可以安全重复的请求，称为**幂等**的请求。"
    claim: {up: 5, pods: 6, job: late}
  - title: {en: "No work was lost", zh: "没有任务丢失"}
    watch: {en: "Watch both Jobs finish.", zh: "观察两个 Job 运行结束。"}
    until: {job_done: early}
    within_s: 60
    say:
      en: "Both Jobs are complete. The first twelve pods ran straight through the outage, and none had to be replaced."
      zh: "两个 Job 都完成了。最初的十二个 Pod 在整个故障期间一直运行，没有一个需要替换。"
    claim: {pods: 12, job: early, job_done: late}
    look: {panel: tasks}
  - title: {en: "What users see", zh: "用户看到什么"}
    watch: {en: "We start three web pods and send them requests.", zh: "我们启动三个 Web Pod，并向它们发送请求。"}
    do:
      - type: submit-manifest
        manifest:
          - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
          - apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web}
            spec:
              replicas: 3
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec: {containers: [{name: web, image: "web:1", resources: {requests: {cpu: 1}}}]}
      - {type: set-requests, service: web, rate: 10}
    until: {requests_succeed: true}
    rest_s: 2
    say:
      en: "A **Service** spreads requests over its ready pods, called **endpoints**. Its balancer gets their list from the control plane."
      zh: "**Service** 把请求分发给就绪的 Pod，这些 Pod 称为**端点**。它的负载均衡器从控制平面获取端点列表。"
    claim: {requests_succeed: true}
  - title: {en: "The service survives", zh: "服务不受影响"}
    watch: {en: "The quorum is lost again.", zh: "再次失去多数派。"}
    do: {type: kill-node, each: $majority_to_lose, node: $each}
    rest_s: 6
    let: {replicas: $down}
    say:
      en: "The quorum is lost again, but no request fails. Requests never pass through the log, and the balancer keeps its last list."
      zh: "多数派再次丢失，但没有请求失败。请求从不经过日志，负载均衡器会沿用上一份列表。"
    claim: {leader: false, requests_succeed: true}
  - title: {en: "Until a node dies too", zh: "直到节点也宕机"}
    watch: {en: "The node of one web pod crashes.", zh: "一个 Web Pod 所在的节点宕机。"}
    do: {type: kill-node, node: $node_of_service(web)}
    rest_s: 12
    let: {lost: $node_of_service(web), failing: $shown_failing(web)}
    say:
      en: "{lost} has crashed with one of the three pods, and {failing} % of the requests fail. Removing the dead endpoint is a write, so it must wait for a quorum."
      zh: "{lost} 连同三个 Pod 中的一个宕机了，{failing}% 的请求失败。移除失效的端点是一次写入，必须等多数派恢复。"
    look: {machine: $lost}
    claim: {leader: false, requests_fail: node-down, unless: {endpoints_removed: 1}}
  - title: {en: "Recap", zh: "小结"}
    watch: {en: "The replicas return, and the dead endpoint is removed.", zh: "副本恢复，失效的端点被移除。"}
    do: {type: restart-node, each: $replicas, node: $each}
    until: {endpoints_removed: 1, requests_within_ms: 2000}
    within_s: 60
    say:
      en: "Consensus gives Kubernetes one reliable record of the cluster's state. Without a quorum, running pods continue, but nothing can be submitted, scheduled or replaced. That is why production clusters run three or five etcd replicas."
      zh: "共识为 Kubernetes 提供了一份可靠的集群状态记录。失去多数派时，运行中的 Pod 不受影响，但无法提交、调度或替换任何东西。正因如此，生产集群通常运行三个或五个 etcd 副本。"
    claim: {up: 5, broken: 0}
