id: tour
title: {en: A distributed system in ten minutes, zh: 十分钟看懂分布式系统}
subject: tour
title_slide: true
about:
  en: "Many machines can act as one: Paxos, Kubernetes, seven design choices, and autoscaling."
  zh: "多台机器如何像一台那样工作：系统的组成、Paxos、Kubernetes、七个设计选择，以及能自动扩缩容的集群。"
speed: 0.5
cluster:
  protocol: multipaxos
  replicas: 5
  clients: 2
  timings: explore
  seed: 11
  settings:
    kube.scale_scan_us: 9s # so that pods are seen waiting before their node appears
    kube.scale_down_us: 5s
    kube.autoscaler_downscale_us: 5s
    machines:
      - {node: s1, role: storage, zone: a}
      - {node: s2, role: storage, zone: a}
      - {node: s3, role: storage, zone: b}
      - {node: s4, role: storage, zone: c}
      - {node: s5, role: storage, zone: c}
      - {node: c1, role: compute, zone: a, cpu_milli: 2000, memory_mib: 8192}
      - {node: c2, role: compute, zone: b, cpu_milli: 4000, memory_mib: 8192}
      - {node: c3, role: compute, zone: c, cpu_milli: 5000, memory_mib: 8192}
      - {node: w1, role: client}
      - {node: w2, role: client}
      - {node: api1, role: api}
steps:
  - until: {leader: s1, nodes_ready: true, key: y, value: "4"}
    rest_s: 1
    claim: {all_up: true}
    look: {panel: map}
    parts: [replicas, compute]
    chapter: {en: "The parts", zh: "组成"}
    notes:
      en: "One computer can only do so much, and one day it will fail. So we use many, and make them act as one. We will use a simulated cluster, slowed down so that we can see its messages. We will meet its parts, watch it agree and work, and then test its design."
      zh: "一台计算机的能力有限，而且迟早会出故障。所以我们用很多台，让它们像一台那样工作。我们用的是一个模拟的集群，速度放慢了，好让大家看清消息。我们先认识它的组成，再看它如何达成一致、如何执行任务，最后检验它的设计。"

  # The parts
  - title: {en: "Storage nodes", zh: "存储节点"}
    say:
      en: "They keep the data: all five hold a copy of the same log, and s1 leads them."
      zh: "它们负责保存数据：五个节点各存一份相同的日志，s1 是领导者。"
    claim: {leader: s1, stored_on: &storage [s1, s2, s3, s4, s5], value: y, may_fail: 2}
    look: {panel: log, machine: *storage}
    notes:
      en: "There are three parts. First, the storage nodes, also called replicas. They record every change in a log. In the grid, each row is one node's copy, and each column is one entry. The same entries in the same order give the same data. The gold node is the leader, which chooses that order."
      zh: "系统由三部分组成。首先是存储节点，也叫副本。它们把每次变更记入日志。表格里每一行是一个节点的日志，每一列是一个条目。条目相同、顺序相同，得到的数据就相同。金色的节点是领导者，顺序由它来定。"
  - title: {en: "Compute nodes", zh: "计算节点"}
    say:
      en: "They do the work: each of the three runs a program, in a pod."
      zh: "它们负责执行任务：三个节点各用一个 Pod 运行着程序。"
    do:
      type: submit-manifest
      manifest:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          replicas: 3
          selector: {matchLabels: &web {app: web}}
          template:
            metadata: {labels: *web, annotations: {sim/usage: "50m,128Mi"}}
            spec:
              containers:
                - name: web
                  image: web:v1
                  resources: {limits: {cpu: 1500m, memory: 512Mi}}
                  lifecycle: {preStop: {sleep: {seconds: 4}}}
    until: {of: Deployment/default/web, status: availableReplicas = 3}
    rest_s: 1.2 # so that s5 times out alone after the crash
    claim: {on_each_node: 1, pods: 3}
    parts: [compute]
    notes:
      en: "Second, the compute nodes. Each bar is one machine's capacity, and each block in it is a pod: a running program. These three are copies of a website. They keep nothing important, so any other machine could take over."
      zh: "第二部分是计算节点。每个长条代表一台机器的容量，里面的方块是 Pod，也就是正在运行的程序。这三个 Pod 是同一个网站的副本。它们不保存重要数据，所以随时可以由别的机器接手。"
  - title: {en: "The network", zh: "网络"}
    say:
      en: "Nodes share only messages: s1 has the write x=7, which is still on its way to the others."
      zh: "节点之间只能传递消息：s1 已有写入 x=7，发往其他节点的消息还在路上。"
    do: {type: put-key, client: w1, key: x, value: "7"}
    until: {flying: accept}
    rest_s: 0.1
    claim: {flying: accept, stored_on: [s1], value: "7"}
    look: {panel: log, machine: s1, messages: [accept], slot: $slot_of(x)}
    notes:
      en: "Third, the network. Nodes share no memory, so they only know what messages tell them. Right now, the leader has the new entry and the others do not. Messages can be late or lost, and a slow node looks just like a dead one. That is what makes agreement hard."
      zh: "第三部分是网络。节点之间不共享内存，只能靠消息了解彼此。此刻领导者已经有了新条目，其他节点还没有。消息可能迟到，也可能丢失，而且很慢的节点和宕机的节点看起来一模一样。达成一致难就难在这里。"

  # Paxos
  - chapter: {en: "Paxos", zh: "Paxos"}
    title: {en: "The leader crashes", zh: "领导者宕机"}
    say:
      en: "s1 crashes when x=7 has reached only s2, and the other four must agree on a new leader."
      zh: "x=7 只到达了 s2，s1 就宕机了，其余四个节点必须选出新的领导者。"
    do: {type: drop-message, message: {kind: accept, dst: [s3, s4, s5]}}
    until: {stored_on: [s1, s2], value: "7"}
    look: {panel: log, machine: [s1, s2], slot: $slot_of(x)}
    notes:
      en: "Let's break something. Three messages are lost, and the leader crashes. Was x equals seven committed? The survivors cannot tell. They only notice that the heartbeats have stopped. The arc around each node is a timer. When one runs out, that node starts Paxos, which has five steps."
      zh: "我们来制造故障：三条消息丢了，领导者也宕机了。x=7 提交了吗？幸存的节点无从判断，它们只会发现心跳停了。每个节点外面的圆弧是计时器，谁先超时，谁就发起 Paxos。整个过程分五步。"
  - do: {type: kill-node, node: s1}
    rest_s: 2
    claim: {down: s1, nobody_leads: true, up: 4, stored_on: [s1, s2], value: "7"}
  - title: {en: "Paxos: prepare", zh: "Paxos：准备"}
    phase: {en: "Prepare", zh: "准备"}
    say:
      en: "s5 times out first, picks a higher ballot number, and asks the others to follow it."
      zh: "s5 最先超时，它选一个更高的提案编号，请其他节点跟随自己。"
    until: {flying: prepare, proposer: s5}
    rest_s: 0.1
    claim: {flying: prepare, proposer: s5, ballot: 2.s5, unless: {promised_at_least: 2, proposer: s5}}
    look: {panel: log, machine: s5, messages: [prepare]}
    parts: [replicas]
    notes:
      en: "Step one is prepare. Every attempt to lead has a number, called a ballot, and the higher number wins. s5 sends its ballot to everyone. Notice that it proposes no value yet. It must first find out what the old leader left behind."
      zh: "第一步是准备。每次争取领导权都带一个编号，叫提案编号，编号大的优先。s5 把自己的编号发给所有节点。注意，它还没有提出任何值，因为它得先弄清楚前任领导者留下了什么。"
  - title: {en: "Paxos: promise", zh: "Paxos：承诺"}
    phase: {en: "Promise", zh: "承诺"}
    say:
      en: "The others promise to reject lower ballots, and the promise of s2 carries x=7, which s5 has never seen."
      zh: "其他节点承诺拒绝编号更低的提案，s2 的承诺还带来了 s5 从未见过的 x=7。"
    until: {promised_at_least: 4, proposer: s5}
    rest_s: 0.06
    claim: {reported_by: [s2], stored_on: [s1, s2], value: "7", leader: false}
    look: {panel: log, machine: [s2, s5], messages: [promise], slot: $slot_of(x)}
    notes:
      en: "Step two is promise. Each node saves the new ballot, and reports what it has already accepted. Three of five are enough. Any two majorities share a node, so the new leader cannot miss an earlier decision, and the old leader cannot make another."
      zh: "第二步是承诺。每个节点记下新编号，并报告自己接受过什么。五个里有三个就够了。任意两个多数派必有交集，所以新领导者不会漏掉之前的决议，旧领导者也无法再作出新的决议。"
  - title: {en: "Paxos: accept", zh: "Paxos：接受"}
    phase: {en: "Accept", zh: "接受"}
    say:
      en: "x=7 may already be decided, so the new leader, s5, must ask every node to accept it again."
      zh: "x=7 有可能已成决议，所以新领导者 s5 必须请求各节点重新接受它。"
    let: {slot: $slot_of(x)}
    until: {stored_on: [s1, s2, s5], value: "7"}
    rest_s: 0.06
    claim: {holds_itself_leader: s5, flying: accept, proposer: s5, stored_on: [s1, s2, s5], value: "7"}
    look: {panel: log, machine: s5, messages: [accept], slot: $slot}
    notes:
      en: "Step three is accept, and this is the heart of Paxos. For all s5 knows, a majority saved that value, and the client was told so. So it proposes the same value in the same slot. Only where no promise reports a value may it choose its own."
      zh: "第三步是接受，这是 Paxos 的核心。在 s5 看来，多数派也许已经保存了这个值，客户端也许已经收到答复。所以它在同一个槽位提议同一个值。只有在没有任何承诺报告过值的槽位，它才能自己选值。"
  - title: {en: "Paxos: decide", zh: "Paxos：决议"}
    phase: {en: "Decide", zh: "决议"}
    say:
      en: "The four running nodes save x=7 and vote for it, and a majority of votes decides the value."
      zh: "四个运行中的节点保存了 x=7 并为它投票，多数票即形成决议。"
    until: {stored_on: *storage, value: "7"}
    rest_s: 0.04
    claim: {in_flight: {kind: accepted, dst: s5}, unless: {of: s5, applied_at_least: $slot}}
    look: {panel: log, messages: [accepted], slot: $slot}
    notes:
      en: "Step four is decide. A majority has now saved the value, so whoever leads next will find it. Their votes are on the way back, and the leader only has to count to three."
      zh: "第四步是决议。多数派已经保存了这个值，以后无论谁当领导者，都会看到它。投票正在返回，领导者只需数到三票。"
  - title: {en: "Paxos: learn", zh: "Paxos：学习"}
    phase: {en: "Learn", zh: "学习"}
    say:
      en: "Every running node learns that x=7 is committed, so the write has outlived its leader."
      zh: "每个运行中的节点都得知 x=7 已提交：领导者宕机了，写入却保住了。"
    until: {served: 1, of: s2, applied_at_least: $slot, key: x, value: "7"}
    look: {panel: log, machine: w1, slot: $slot}
    notes:
      en: "Step five is learn. Everyone knows the result. The second x equals seven is the client's retry, which is not applied twice. Prepare and promise are only needed when the leader changes. After that, each write takes one round trip to a majority."
      zh: "第五步是学习。现在大家都知道了结果。第二个 x=7 是客户端的重试，不会重复生效。准备和承诺只在更换领导者时才需要，此后每次写入只要与多数派往返一次。"
  - until: {of: s4, applied_at_least: $slot}
  - until: {of: s3, applied_at_least: $slot}
  - title: {en: "Catching up", zh: "补齐日志"}
    say:
      en: "s1 restarts and copies what it missed, so all five logs agree again."
      zh: "s1 重启并补上错过的条目，五份日志再次一致。"
    do: {type: restart-node, node: s1}
    until: {of: s1, applied_at_least: $slot, same_ballot: true}
    rest_s: 1
    claim: {all_up: true, leader: s5, key: x, value: "7", broken: 0}
    look: {panel: log, machine: s1}
    notes:
      en: "The old leader comes back as a follower, and copies what it missed. We now have a log that survives crashes."
      zh: "旧领导者以跟随者的身份回来，补上错过的条目。这样，我们就有了一份不怕宕机的日志。"
  - title: {en: "A network partition", zh: "网络分区"}
    say:
      en: "The leader is cut off with s4, and two of five nodes cannot commit the write x=9."
      zh: "领导者和 s4 被隔离，五个节点中的两个无法提交写入 x=9。"
    do:
      - {type: partition, groups: [[s4, s5, w2], [s1, s2, s3, w1, api1, c1, c2, c3]]}
      - {type: put-key, client: w2, key: x, value: "9", via: s5}
    until: {stored_on: [s4, s5], value: "9"}
    rest_s: 0.6
    claim: {whole_network: false, key: x, value: "7"}
    look: {panel: log, machine: [s4, s5], slot: $slot_of(x)}
    notes:
      en: "Now every machine works, but the network splits. The leader reaches only one other node. Two votes are no majority, so its client waits."
      zh: "这次机器都正常，网络却断成了两半。领导者只能联系到一个节点，两票不是多数，它的客户端只好等待。"
  - title: {en: "The majority carries on", zh: "多数派继续工作"}
    say:
      en: "The other three elect their own leader and commit y=5, which the minority does not see."
      zh: "另外三个节点选出自己的领导者并提交了 y=5，少数派对此一无所知。"
    until: {leader_other_than: s5}
    look: {panel: log, slot: $slot_of(y)}
    notes:
      en: "Only one side can have a majority, so the two can never commit different values."
      zh: "只有一侧能占多数，所以两侧不可能提交不同的值。"
  - do: {type: put-key, client: w1, key: y, value: "5", via: $leader}
    until: {key: y, value: "5", served: 1}
    rest_s: 0.5
    claim: {stored_on: [s1, s2, s3], value: "5"}
  - title: {en: "The network heals", zh: "网络恢复"}
    say:
      en: "s4 and s5 copy the new leader's log, in which x=9 was never committed."
      zh: "s4 和 s5 复制新领导者的日志，x=9 始终没有提交。"
    do: {type: heal-network}
    until: {whole_network: true, same_ballot: true, replicas_level: true}
    rest_s: 4
    claim: {key: y, value: "5", replicas_level: true, broken: 0}
    look: {panel: log, machine: [s4, s5]}
    notes:
      en: "The logs agree again, and no committed write was lost. Kubernetes keeps all of its state in such a log. Real clusters use Raft, a close relative of Paxos."
      zh: "日志再次一致，已提交的写入没有丢失。Kubernetes 的全部状态就保存在这样的日志里。真实的集群用的是 Raft，它与 Paxos 非常相近。"

  # Kubernetes
  - chapter: {en: "Kubernetes", zh: "Kubernetes"}
    title: {en: "Kubernetes: submit", zh: "Kubernetes：提交"}
    phase: {en: "Submit", zh: "提交"}
    say:
      en: "A client asks how many primes there are up to 10,000; its task, D, enters the log and waits in the queue."
      zh: "客户端想知道 10,000 以内有多少个素数；任务 D 写入日志，并进入队列等待。"
    do: {type: submit-computation, client: w1, name: primes, what: primes, size: 10000, pieces: 1, cpu_milli: 2000, duration_ms: 4000}
    until: {pending_at_least: 1, job: primes}
    claim: {in_log: primes, running_at_most: 0, job: primes}
    look: {pod: primes-0, slot: $slot_of(primes-0)}
    parts: [compute, log]
    notes:
      en: "Now let's give the cluster some work. That takes four steps, and the first is submit. The client says what to run and how much CPU it needs, but not where. The request is committed to the log, just like x equals seven, so a crash cannot lose it."
      zh: "现在给集群派点活。一共四步，第一步是提交。客户端只说明要运行什么、需要多少 CPU，不指定在哪里运行。这个请求和刚才的 x=7 一样写入日志，所以即使有节点宕机也不会丢。"
  - title: {en: "Kubernetes: schedule", zh: "Kubernetes：调度"}
    phase: {en: "Schedule", zh: "调度"}
    say:
      en: "c1 has no room, and c3 has more than c2, so c3 scores highest, and the log records that it gets D."
      zh: "c1 放不下，c3 比 c2 更空闲，所以 c3 得分最高，日志记下 D 分给了它。"
    until: {bound_at_least: 1, job: primes}
    claim: {running_at_most: 0, job: primes}
    look: {pod: primes-0, slot: $slot_of(primes-0)}
    parts: [compute, log]
    notes:
      en: "Step two is schedule. The scheduler filters out the nodes that are too full, and scores the rest. The emptier node wins. Its choice is another entry in the log. The task has a place now, but has not started."
      zh: "第二步是调度。调度器先过滤掉放不下的节点，再给剩下的打分。更空闲的节点胜出。调度结果同样是日志里的一个条目。任务现在有了去处，但还没有启动。"
  - let: {home: $node_of_pod(primes-0)}
    title: {en: "Kubernetes: run", zh: "Kubernetes：运行"}
    phase: {en: "Run", zh: "运行"}
    say:
      en: "{home} sees that it was chosen, runs D, and reports that to the log."
      zh: "{home} 发现 D 分给了自己，开始运行，并把状态写入日志。"
    until: {pods_running_at_least: 1, job: primes}
    rest_s: 1
    claim: {running_at_least: 1, job: primes}
    look: {machine: $home, pod: primes-0, slot: $slot_of(primes-0)}
    parts: [compute, log]
    notes:
      en: "Step three is run. Each compute node has an agent, the kubelet, which watches for pods that are assigned to it and starts them. If this machine died now, Kubernetes would notice its silence, and run the task again on another."
      zh: "第三步是运行。每个计算节点上都有一个叫 kubelet 的代理，一发现分给自己的 Pod 就启动它。如果这台机器现在宕机，Kubernetes 会发现它没了心跳，然后换一台机器重新运行任务。"
  - title: {en: "Kubernetes: result", zh: "Kubernetes：结果"}
    phase: {en: "Result", zh: "结果"}
    say:
      en: "D finishes and frees its CPUs, and the client receives the answer."
      zh: "D 结束并释放 CPU，客户端收到答案。"
    until: {job_done: primes, happened: task-answered}
    rest_s: 0.5
    claim: {running_at_most: 0, job: primes}
    look: {pod: primes-0, slot: $slot_of(Succeeded)}
    parts: [compute, log]
    notes:
      en: "Step four is the result. The system works. But is it well designed? We will test seven properties. Each experiment repeats the same events on two designs, twenty times, so that luck does not decide."
      zh: "第四步是返回结果。系统能工作了。但它设计得好不好？接下来检验七项特性。每个实验都让两种设计经历同样的事件，各重复二十次，以排除运气的影响。"

  # The seven experiments. Their claims are in app/experiments/repeat/presets.
  - experiment: availability
    chapter: {en: "Design choices", zh: "设计选择"}
    title: {en: "Availability: one zone or three?", zh: "可用性：一个可用区还是三个？"}
    say:
      en: "Availability is how much of the time the system answers; here, a whole zone fails."
      zh: "可用性是系统能够响应的时间比例；这里，整个可用区发生了故障。"
    conclusion:
      verdict: better
      say: {en: "Three zones recovered sooner in {count} of {runs} runs.", zh: "{runs} 次运行中，三个可用区有 {count} 次恢复得更快。"}
    notes:
      en: "Availability: does the system answer? Each picture is one run, and the figure above it is the average. With everything in one zone, we are down until that zone returns. With three zones, a majority survives, and we only wait for an election."
      zh: "可用性，就是系统能不能响应。每幅图是一次运行，上方的数字是平均值。如果全部机器都在一个可用区，就只能等它恢复。分到三个可用区后，多数派还在，只需等一次选举。"
  - experiment: performance
    title: {en: "Performance: one region or three?", zh: "性能：一个区域还是三个？"}
    say:
      en: "Performance is how fast the system answers; every write waits for a majority, however far away."
      zh: "性能是系统响应的快慢；无论相距多远，每次写入都要等待多数派。"
    conclusion:
      verdict: worse
      say: {en: "Three regions can survive the loss of one.", zh: "三个区域能承受其中一个整体故障。"}
      price: {en: "writes were slower in {count} of {runs} runs", zh: "{runs} 次运行中有 {count} 次写入更慢"}
    notes:
      en: "Performance: how fast does it answer? If spreading out is good, why not spread across the world? Because every write waits for a majority, and that now includes another region. We would survive a larger disaster, but pay for it on every write."
      zh: "性能，就是响应有多快。既然分散部署好，为什么不分散到全世界？因为每次写入都要等多数派，也就得等另一个区域的回复。这样能扛住更大的灾难，但每次写入都要付出代价。"
  - experiment: consistency
    title: {en: "Consistency: an old answer or none?", zh: "一致性：返回旧值还是不响应？"}
    say:
      en: "Consistency means that a read sees the latest write; here, w2 is cut off when x becomes 2."
      zh: "一致性是指总能读到最新的写入；这里，x 改为 2 时，w2 已被隔离。"
    conclusion:
      verdict: mixed
      say: {en: "Asking the leader avoided the old value in {count} of {runs} runs.", zh: "{runs} 次运行中，通过领导者读取有 {count} 次避免了旧值。"}
      price: {en: "w2 gets no answer", zh: "w2 得不到响应"}
    notes:
      en: "Consistency: is the answer up to date? We split the network, write on the larger side, and read on the smaller. A nearby replica answers with an old value. If we insist on the latest, we get no answer. This is the CAP theorem: during a partition, you must choose."
      zh: "一致性，就是读到的是不是最新的值。我们把网络一分为二，在多数派一侧写，在少数派一侧读。就近读副本，得到的是旧值；坚持要最新的值，就得不到响应。这就是 CAP 定理：网络分区时，两者只能选一个。"
  - experiment: fault-tolerance
    title: {en: "Fault tolerance: three replicas or five?", zh: "容错性：三个副本还是五个？"}
    say:
      en: "Fault tolerance is how many failures the system survives; here, two leaders crash."
      zh: "容错性是系统能承受多少故障；这里，两任领导者先后宕机。"
    conclusion:
      verdict: better
      say: {en: "Five replicas had less downtime in {count} of {runs} runs.", zh: "五个副本的不可用时间更短，{runs} 次运行中有 {count} 次如此。"}
    notes:
      en: "Fault tolerance: how much can break? After two crashes, a cluster of three has one node left, which is no majority. A cluster of five has three, and carries on. Each extra failure that we want to survive costs two more machines, and more messages."
      zh: "容错性，就是能承受多少故障。宕机两次之后，三副本的集群只剩一个节点，凑不成多数派；五副本的集群还剩三个，可以继续工作。每多容忍一个故障，就要多两台机器，消息也随之增加。"
  - experiment: scalability
    title: {en: "Scalability: three nodes or eight?", zh: "可扩展性：三个节点还是八个？"}
    say:
      en: "Scalability means that more machines get more work done; here, twelve tasks arrive at once."
      zh: "可扩展性是指机器越多，完成的工作越多；这里，十二个任务同时到达。"
    conclusion:
      verdict: better
      say: {en: "Eight nodes finished sooner in {count} of {runs} runs.", zh: "{runs} 次运行中，八个节点有 {count} 次更早完成。"}
    notes:
      en: "Scalability: do more machines help? On the small cluster, tasks wait for free CPUs. On the large one, they all run at once. This works because the tasks are independent. More storage nodes would not speed up writes, because each one stores every write."
      zh: "可扩展性，就是加机器有没有用。在小集群上，任务要排队等 CPU；在大集群上，它们可以同时运行。前提是任务互不依赖。增加存储节点并不能加快写入，因为每个节点都要保存全部写入。"
  - experiment: security
    title: {en: "Security: trust every message?", zh: "安全性：相信每一条消息吗？"}
    say:
      en: "Security means that an intruder cannot change the data; here, one forges a message to s2."
      zh: "安全性是指入侵者无法篡改数据；这里，入侵者向 s2 发送了一条伪造的消息。"
    conclusion:
      verdict: better
      say: {en: "Authentication stopped the forgery in {count} of {runs} runs.", zh: "{runs} 次运行中，消息认证有 {count} 次挡住了伪造。"}
      price: {en: "keys to manage", zh: "需要管理密钥"}
    notes:
      en: "Security: what if somebody lies? Paxos tolerates crashes, but it believes every message. Here, an intruder pretends to be the leader, and a replica overwrites a committed entry. When nodes check who sent each message, the same attack does nothing."
      zh: "安全性，就是有人撒谎时会怎样。Paxos 能容忍宕机，却相信收到的每一条消息。这里，入侵者冒充领导者，一个副本就覆盖了已提交的条目。如果节点会验证消息的发送者，同样的攻击就不起作用了。"
  - experiment: load-balance
    title: {en: "Load balance: any pod or the least busy?", zh: "负载均衡：随机分配还是选最空闲的？"}
    say:
      en: "Load balance is how evenly work is shared; here, a website's three pods get 25 requests a second."
      zh: "负载均衡是指工作分得是否均匀；这里，网站的三个 Pod 每秒共收到 25 个请求。"
    conclusion:
      verdict: better
      say: {en: "The least busy pod answered faster in {count} of {runs} runs.", zh: "{runs} 次运行中，选最空闲的 Pod 有 {count} 次响应更快。"}
      price: {en: "tracking every request", zh: "需要跟踪每个请求"}
    notes:
      en: "Finally, load balance: is the work shared well? A random choice sounds fair, but it builds a queue at one pod while another is idle. Choosing the shortest queue is faster, on the same machines. But what if every pod is busy?"
      zh: "最后是负载均衡，就是工作分得匀不匀。随机分配听起来公平，却会让一个 Pod 排起长队，另一个闲着。改选最短的队列，不加机器也能更快。可是，如果所有 Pod 都很忙呢？"

  # A cluster that scales itself
  - chapter: {en: "Scaling itself", zh: "自动扩缩容"}
    title: {en: "A website", zh: "一个网站"}
    say:
      en: "Back in our cluster, three pods serve 4 requests a second with ease."
      zh: "回到我们的集群：每秒 4 个请求，三个 Pod 轻松应对。"
    do:
      - {type: delete-object, kind: Job, name: primes}
      - type: submit-manifest
        manifest:
          - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: *web, ports: [{port: 80}]}}
          - apiVersion: autoscaling/v2
            kind: HorizontalPodAutoscaler
            metadata: {name: web}
            spec:
              scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
              minReplicas: 3
              maxReplicas: 8
              metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 40}}}]
              behavior: {scaleUp: {policies: [{type: Pods, value: 8, periodSeconds: 5}]}}
      - {type: set-node-pool, pool: extra, max: 2, zone: c}
    until: {of: HorizontalPodAutoscaler/default/web, condition: ScalingActive=True}
    service: web
    notes:
      en: "Then the cluster should grow by itself. Here is our website again, with a load balancer that sends each request to a pod. We have switched on two autoscalers: one for pods, and one for machines. From now on, we only change the number of visitors."
      zh: "那就该让集群自己扩容。还是刚才的网站，负载均衡器把每个请求发给一个 Pod。我们启用了两个自动扩缩器，一个管 Pod，一个管机器。从现在起，我们只改变访问量。"
  - do: {type: set-requests, service: web, rate: 4, work_ms: 150, policy: least-requests}
    rest_s: 9 # so that the pods wait between two scans of the cluster autoscaler
    claim: {requests_succeed: true, requests_within_ms: 200, running_at_most: 3}
  - title: {en: "Overload", zh: "过载"}
    say:
      en: "At 40 requests a second, queues build up at all three pods, and responses slow down."
      zh: "流量增至每秒 40 个请求，三个 Pod 都排起了队，响应变慢。"
    do: {type: set-requests, service: web, rate: 40}
    rest_s: 6
    claim: {requests_succeed: true, running_at_most: 3, unless: {requests_within_ms: 200}}
    service: web
    notes:
      en: "Suddenly we are popular, with ten times the traffic. Requests arrive faster than three pods can answer them, so the queues grow. Nothing has failed yet, but visitors are waiting, and no way of sharing the load can fix that."
      zh: "网站突然火了，流量变成原来的十倍。请求来得比三个 Pod 处理得还快，队列越来越长。虽然还没有请求失败，但访客都在等，这时再怎么均衡负载也无济于事。"
  - title: {en: "More pods", zh: "增加 Pod"}
    say:
      en: "The pod autoscaler asks for eight pods, but only six fit, so two have to wait."
      zh: "Pod 自动扩缩器要求八个副本，但节点只放得下六个，另外两个只能等待。"
    until: {of: Deployment/default/web, status: availableReplicas = 6, pending_at_least: 2}
    within_s: 30
    rest_s: 1
    claim: {machines: 11, pods: 8, pending_at_least: 2, running_at_most: 6}
    parts: [compute]
    notes:
      en: "The first autoscaler sees that the pods use far more CPU than its target, and adds copies. Each is submitted, scheduled and run, as we saw before. But now the machines are full, and two pods have nowhere to go."
      zh: "第一个自动扩缩器发现 CPU 用量远超目标，于是增加副本。每个新 Pod 都像刚才那样经过提交、调度和运行。但现在机器满了，有两个 Pod 无处可去。"
  - title: {en: "More nodes", zh: "增加节点"}
    say:
      en: "The cluster autoscaler adds a node for them, and with eight pods, responses are fast again."
      zh: "集群自动扩缩器为它们增加了一个节点，八个 Pod 分担请求，响应又快了起来。"
    until: {of: Deployment/default/web, status: availableReplicas = 8}
    within_s: 30
    rest_s: 4
    claim: {of: NodePool/extra, status: size = 1, requests_succeed: true, requests_within_ms: 200}
    look: {machine: extra-1}
    service: web
    notes:
      en: "Waiting pods are the signal for the second autoscaler. It starts a new machine, which joins the cluster and takes them. The queues are gone. In a real cloud this takes minutes, which is why we keep some spare capacity."
      zh: "有 Pod 在等待，第二个自动扩缩器就会行动。它启动一台新机器，新机器加入集群，接下这两个 Pod。排队消失了。在真实的云上，这要花几分钟，所以平时要留一些余量。"
  - title: {en: "Scaling down", zh: "缩容"}
    say:
      en: "Responses were slow only until more pods ran, and they stay fast when the spare ones stop."
      zh: "响应只在新 Pod 启动之前变慢；高峰过后，多余的 Pod 退出，响应依然很快。"
    do: {type: set-requests, service: web, rate: 4}
    until: {of: Deployment/default/web, status: availableReplicas = 3}
    within_s: 90
    rest_s: 1
    claim: {requests_succeed: true, requests_within_ms: 200}
    service: web
    chart: request-latency
    span_s: 52
    notes:
      en: "Here is the whole rush, as the visitors felt it. When traffic falls, both autoscalers wait a while, in case it returns. Then the extra pods stop, and the extra machine will be removed. Nobody had to step in."
      zh: "这是访客在整个高峰期间的感受。流量回落后，两个自动扩缩器会先等一会儿，以防流量反弹。随后多余的 Pod 退出，多余的机器被回收。整个过程无需人工干预。"

  # The end
  - chapter: {en: "Your turn", zh: "动手试试"}
    title: {en: "How many can fail?", zh: "能承受几个节点宕机？"}
    say:
      en: "Crash the storage nodes one by one: when do writes stop, and what brings them back?"
      zh: "让存储节点逐个宕机：写入何时停止，又怎样才能恢复？"
    until: {of: NodePool/extra, status: size = 0, pods: 3}
    within_s: 90
    claim: {machines: 11, leader: true, may_fail: 2, broken: 0, requests_succeed: true}
    live:
      - {type: kill-node, node: $leader}
      - {type: kill-node, node: $follower}
      - {type: kill-node, node: $last_follower}
      - {type: restart-node, node: $leader}
    look: {panel: log}
    parts: [replicas]
    notes:
      en: "Now it is your turn to predict. This cluster is live. One crash costs an election. After two, three nodes are still a majority. After three, nothing can commit, until one returns."
      zh: "现在请大家来预测，这个集群是现场运行的。宕机一个，只需一次选举；宕机两个，剩下三个仍是多数派；宕机三个，就什么也提交不了，直到有节点恢复。"
  - title: {en: "What to remember", zh: "要点回顾"}
    text_only: true
    say:
      en: |-
        Paxos keeps one log, in five steps:
        - prepare, promise, accept, decide, learn

        Kubernetes runs what the log asks for, in four:
        - submit, schedule, run, result

        Every design trades among seven properties:
        - availability, performance, consistency, fault tolerance, scalability, security, load balance
      zh: |-
        Paxos 用五步维护一份一致的日志：
        - 准备、承诺、接受、决议、学习

        Kubernetes 用四步运行日志要求的任务：
        - 提交、调度、运行、结果

        每种设计都要在七项特性之间取舍：
        - 可用性、性能、一致性、容错性、可扩展性、安全性、负载均衡
    notes:
      en: "Remember three things. A majority lets unreliable machines agree on one log. Kubernetes keeps making the cluster match what that log asks for. And no design wins on all seven properties, so measure before you choose."
      zh: "请记住三点。第一，依靠多数派，不可靠的机器也能就一份日志达成一致。第二，Kubernetes 不断调整集群，使它符合日志里的期望状态。第三，没有哪种设计在七项特性上都占优，所以要先测量，再选择。"
