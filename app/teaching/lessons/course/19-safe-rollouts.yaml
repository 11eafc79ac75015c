format: 1
id: safe-rollouts
track: kubernetes
title: {en: "A rollout that loses no request", zh: "不丢请求的滚动更新"}
about:
  en: "Why updates drop requests, and two fixes."
  zh: "更新为什么会丢请求，以及两项修复措施。"
after: [unequal-pods]
scenario: classroom
steps:
  - title: {en: "A healthy service", zh: "健康的服务"}
    watch: {en: "Three pods start serving requests.", zh: "三个 Pod 开始处理请求。"}
    do:
      - {type: set-rate, per_1000_s: 0}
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
    within_s: 40
    rest_s: 2
    say:
      en: "A **rolling update** replaces these pods one at a time. It stops an old pod only when a new one is ready. Our next version needs five seconds to start."
      zh: "**滚动更新**会逐个替换这些 Pod：新 Pod 就绪之后，才停止一个旧 Pod。我们的下一个版本需要五秒才能启动。"
    claim: {requests_succeed: true}
    look: {panel: tasks}
    ask: {en: "Three pods are ready at all times. Will requests fail?", zh: "始终有三个 Pod 就绪。请求会失败吗？"}
    answers:
      - say: {en: "No.", zh: "不会。"}
        when: {requests_succeed: true}
        feedback: {en: "By default, ready means only that the container has started.", zh: "默认情况下，就绪只表示容器已经启动。"}
      - say: {en: "Yes.", zh: "会。"}
        when: {requests_succeed: false}
        feedback: {en: "Kubernetes does not know when the program begins to listen.", zh: "Kubernetes 并不知道程序何时开始监听。"}
  - title: {en: "Too early", zh: "来得太早"}
    watch: {en: "We roll out version 2.", zh: "我们发布版本 2。"}
    do:
      type: submit-manifest
      manifest:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          replicas: 3
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}, annotations: {sim/listen-after: 5s}}
            spec: {containers: [{name: web, image: "web:2", resources: {requests: {cpu: 1}}}]}
    until: {endpoints_removed: 3}
    within_s: 60
    rest_s: 3
    let: {plain: $requests_failed}
    say:
      en: "{plain} requests failed. New pods received traffic before they were listening. A **readiness probe** prevents that: the kubelet tests the pod, and reports it ready only once it answers."
      zh: "有 {plain} 个请求失败。新 Pod 还没开始监听就收到了流量。**就绪探针**可以避免这种情况：kubelet 先探测 Pod，得到响应后才报告它就绪。"
    claim: {requests_fail: not-listening}
    look: {panel: tasks}
  - title: {en: "Too late", zh: "来得太晚"}
    watch: {en: "We roll out again, with a readiness probe.", zh: "我们加上就绪探针，再发布一次。"}
    do:
      type: submit-manifest
      manifest:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          replicas: 3
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}, annotations: {sim/listen-after: 5s}}
            spec: {containers: [{name: web, image: "web:2", resources: {requests: {cpu: 1}}, readinessProbe: {httpGet: {port: 80}, periodSeconds: 1}}]}
    until: {endpoints_removed: 3}
    within_s: 60
    rest_s: 1
    say:
      en: "New pods lost nothing, but a few requests failed at the old ones. The kubelet stops a deleted pod at once, while the news takes longer to reach the balancer. Neither waits for the other."
      zh: "新 Pod 没有丢请求，但仍有少数请求在旧 Pod 上失败。kubelet 会立即停止被删除的 Pod，而这个消息要更久才能传到负载均衡器。两者互不等待。"
    claim: {requests_fail: pod-stopped, unless: {requests_fail: not-listening}}
    look: {panel: tasks}
  - title: {en: "Wait before stopping", zh: "先等待，再停止"}
    say:
      en: "A **preStop hook** runs before a container is asked to stop. If it sleeps, the pod keeps serving until the balancer has removed it. A few seconds are enough."
      zh: "**preStop 钩子**在容器收到停止信号之前运行。让它休眠一会儿，Pod 就能继续服务，直到被负载均衡器移除。休眠几秒就够了。"
    claim: {status: availableReplicas >= 3, of: Deployment/default/web}
    look: {panel: tasks}
    ask: {en: "Which rollout is the first to lose nothing?", zh: "哪一次发布才开始不丢请求？"}
    answers:
      - say: {en: "The one that adds the hook.", zh: "添加钩子的那一次。"}
        feedback: {en: "That rollout stops the old pods, which have no hook.", zh: "那次发布停止的是旧 Pod，它们还没有钩子。"}
      - say: {en: "The one after it.", zh: "之后的那一次。"}
        correct: true
        feedback: {en: "The hook must be in the pods that are being stopped.", zh: "钩子必须存在于被停止的 Pod 中。"}
    exercise: {en: "Replace all three pods without losing a request. In the menu of web, “Make later rollouts safe” adds the hook.", zh: "替换全部三个 Pod，且不丢失任何请求。web 菜单中的“让之后的滚动更新更安全”会添加钩子。"}
    allows: reversible
    within_s: 90
    goals:
      - say: {en: "Give every pod the hook, and let them run for 10 s", zh: "让每个 Pod 都带上钩子，并运行 10 秒"}
        when: {fields: {spec.template.spec.containers.0.lifecycle.preStop: "*"}, stable_at_least: 3, of: Deployment/default/web}
        solution:
          type: submit-manifest
          manifest:
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web}
            spec:
              replicas: 3
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}, annotations: {sim/listen-after: 5s}}
                spec:
                  containers: [{name: web, image: "web:2", resources: {requests: {cpu: 1}}, readinessProbe: {httpGet: {port: 80}, periodSeconds: 1}, lifecycle: {preStop: {sleep: {seconds: 5}}}}]
      - say: {en: "Then replace them with no failure", zh: "再替换它们，且没有请求失败"}
        when: {endpoints_removed: 3, requests_succeed: true, status: availableReplicas >= 3, of: Deployment/default/web}
        solution: {type: restart-rollout, kind: Deployment, name: web}
        mistakes:
          - say: {en: "A request has failed.", zh: "有请求失败了。"}
            when: {requests_fail: [pod-stopped, reset, not-listening, no-ready, node-down, unreachable, queue-full, timeout]}
    mistakes:
      - say: {en: "You have changed the users' traffic instead of the pods.", zh: "你改变的是用户的流量，而不是 Pod。"}
        when: {unless: {fields: {rate: 10, retries: 0}}, of: traffic/default/web}
    hint: {en: "Add the hook, and wait for the first goal before you restart the rollout.", zh: "先添加钩子，等第一个目标完成后再重启。"}
    explanation:
      en: "Each new pod got traffic only once it was listening, and each old pod served until its traffic had stopped."
      zh: "每个新 Pod 开始监听后才收到流量，每个旧 Pod 则一直服务到流量停止。"
  - title: {en: "The time limit", zh: "时间上限"}
    watch: {en: "The last old pod finishes its sleep.", zh: "最后一个旧 Pod 结束休眠。"}
    rest_s: 4
    say:
      en: "The marked pod is the last old one. Its sleep counts towards its **termination grace period**, which is 30 seconds by default. After that, the kubelet stops the container even if the hook is still running."
      zh: "标出的是最后一个旧 Pod。它的休眠时间计入**终止宽限期**，默认为 30 秒。宽限期过后，即使钩子仍在运行，kubelet 也会停止容器。"
    claim: {requests_succeed: true}
    look: {panel: tasks, pod: $terminating_pod}
  - title: {en: "Recap", zh: "小结"}
    say:
      en: "A balancer always acts on old information. A readiness probe protects the start of a pod's life, and a preStop sleep protects its end. A safe rollout needs both."
      zh: "负载均衡器依据的信息总是滞后的。就绪探针保护 Pod 的启动阶段，preStop 休眠保护它的终止阶段。安全的发布两者缺一不可。"
    claim: {broken: 0}
    look: {panel: tasks}
