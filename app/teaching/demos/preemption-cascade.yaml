id: preemption-cascade
title: {en: A preemption cascade, zh: 连锁抢占}
subject: incidents
order: 7
about:
  en: "A new default priority lets one pod take down a whole Deployment, until the Deployment gets a higher one."
  zh: "新的默认优先级使一个 Pod 拖垮了整个 Deployment；为它设置更高的优先级即可避免。"
source:
  en: 'Wilkie, "How a Production Outage Was Caused Using Kubernetes Pod Priorities", Grafana blog, 24 July 2019'
  zh: 'Wilkie，《How a Production Outage Was Caused Using Kubernetes Pod Priorities》，Grafana 博客，2019 年 7 月 24 日'
scenario: datacenter
steps:
  # Keep unrelated client writes out of the log.
  - do: {type: set-rate, per_1000_s: 0}
    until: {leader: true, same_ballot: true, replicas_level: true, nodes_ready: true}
  - do:
      type: submit-manifest
      manifest:
        - apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata: {name: ingester}
          spec: {maxUnavailable: 1, selector: &selector {matchLabels: &labels {app: ingester}}}
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: ingester}
          spec:
            replicas: 6
            selector: *selector
            template:
              metadata: &pod {labels: *labels, annotations: {sim/stop: 2s, sim/ready-after: 5s}}
              spec:
                containers: &containers [{name: main, image: task, resources: {requests: {cpu: "3"}}}]
    until: &all {of: Deployment/default/ingester, status: availableReplicas = 6}
  - do:
      type: submit-manifest
      manifest: {apiVersion: v1, kind: Service, metadata: {name: ingester}, spec: {selector: *labels, ports: [{port: 80}]}}
    until: {of: Service/default/ingester, fields: {metadata.name: ingester}}
  - do: {type: set-requests, service: ingester, rate: 10}
    until: {requests_within_ms: 500}
  - say:
      en: "In July 2019, pod priorities caused an outage of about 30 minutes at Grafana Cloud. This model shows how priorities can do that; it is not a reconstruction."
      zh: "2019 年 7 月，Pod 优先级导致 Grafana Cloud 中断约 30 分钟。这个模型展示优先级如何造成此类故障，并非对事故的还原。"
    claim: *all
  - say:
      en: "Six large ingesters fill the nodes, with priority 0. A new default class gives priority 100 to every pod that is created from now on."
      zh: "六个大型 ingester 占满了节点，优先级为 0。新的默认优先级类使此后创建的每个 Pod 的优先级都为 100。"
    do:
      type: submit-manifest
      manifest: {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: medium}, value: 100, globalDefault: true}
    rest_s: 1
    claim: {on_each_node: 1, pods: 6, of: PriorityClass/medium, fields: {value: 100}}
  - say:
      en: "One new pod arrives. It fits on no node, but it outranks the ingesters, and that sets off a chain of preemptions."
      zh: "一个新 Pod 到来。没有节点放得下它，但它的优先级高于 ingester，由此引发一连串抢占。"
    do: &newcomer
      type: submit-manifest
      manifest: {apiVersion: v1, kind: Pod, metadata: {name: newcomer, annotations: {sim/stop: 500ms}}, spec: {containers: *containers}}
    until: {event: Preempted}
    claim: {of: Pod/default/newcomer, fields: {spec.priority: 100}}
  - say:
      en: "Each replacement is new too, so it gets priority 100 and preempts the next ingester. This repeats until none is ready, despite a disruption budget."
      zh: "替代的 Pod 同样是新建的，优先级也是 100，于是抢占下一个 ingester。如此反复，直到没有一个就绪，干扰预算也无法阻止。"
    until: &none {of: Deployment/default/ingester, status: availableReplicas = 0}
    rest_s: 1
    claim: *none
  - say:
      en: "The service is down until the replacements have started. Only five fit now."
      zh: "在替代的 Pod 启动之前，服务一直中断。现在只放得下五个。"
    until: {of: Deployment/default/ingester, status: availableReplicas = 5}
    claim: {requests_succeed: false, pending_at_least: 1, of: Pod/default/newcomer, status: phase = Running}
  - say:
      en: "The fix is to give important pods an explicit, higher priority. We delete the new pod, and recreate the ingesters with priority 1000."
      zh: "解决办法是为重要的 Pod 明确设置更高的优先级。我们删除新 Pod，并以优先级 1000 重建 ingester。"
    do:
      - {type: delete-object, kind: Pod, name: newcomer}
      - type: submit-manifest
        manifest:
          - {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 1000}
          - apiVersion: apps/v1
            kind: Deployment
            metadata: {name: ingester}
            spec:
              replicas: 6
              strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 3}}
              selector: *selector
              template: {metadata: *pod, spec: {priorityClassName: high, containers: *containers}}
    until: {of: Deployment/default/ingester, fields: {spec.template.spec.priorityClassName: high}}
    rest_s: 1
  - until: {of: Deployment/default/ingester, fields: {status.updatedReplicas: 6, status.availableReplicas: 6}, pods: 6}
    within_s: 30
  - say:
      en: "The same pod arrives again. This time it waits, and all six ingesters stay ready."
      zh: "同样的 Pod 再次到来。这次它只能等待，六个 ingester 都保持就绪。"
    do: *newcomer
    rest_s: 3
    claim: {pending_at_least: 1, pods: 7, of: Deployment/default/ingester, status: availableReplicas = 6}
  - do: {type: set-rate, per_1000_s: 2000}
