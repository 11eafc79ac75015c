id: preempt-with-a-budget
title: {en: Preempt with a budget, zh: 抢占与干扰预算}
subject: kubernetes
order: 5
about:
  en: "A high-priority pod in a full cluster preempts a pod that no disruption budget protects."
  zh: "高优先级 Pod 进入已满的集群，调度器选择抢占不受干扰预算保护的 Pod。"
scenario: classroom
quiet: true
steps:
  - until: {leader: true, same_ballot: true, replicas_level: true, nodes_ready: true}
    within_s: 20
  - do:
      - type: submit-manifest
        manifest:
          - {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: urgent}, value: 1000}
          - apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: shop}
            spec: {maxUnavailable: 0, selector: {matchLabels: &shop {app: shop}}}
      - type: submit-manifest
        manifest:
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: shop}
          spec:
            replicas: 6
            selector: {matchLabels: *shop}
            template:
              metadata: {labels: *shop, annotations: &quick {sim/stop: 1s}}
              spec:
                topologySpreadConstraints:
                  - maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: DoNotSchedule
                    labelSelector: {matchLabels: *shop}
                containers: &containers [{name: main, image: task, resources: {requests: {cpu: 1900m, memory: 1Gi}}}]
      - type: submit-manifest
        manifest:
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: batch}
          spec:
            replicas: 6
            selector: {matchLabels: &batch {app: batch}}
            template:
              metadata: {labels: *batch, annotations: *quick}
              spec:
                topologySpreadConstraints:
                  - maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: DoNotSchedule
                    labelSelector: {matchLabels: *batch}
                containers: *containers
    until: {of: Deployment/default/shop, status: availableReplicas >= 6}
    within_s: 30
  - until: {of: Deployment/default/batch, status: availableReplicas >= 6}
    within_s: 20
  - say:
      en: "One shop pod and one batch pod on each node fill the cluster. A disruption budget requires every shop pod to stay available."
      zh: "每个节点各运行一个 shop Pod 和一个 batch Pod，集群已满。干扰预算要求 shop 的 Pod 全部可用。"
    rest_s: 3
    claim: {on_each_node: 2, of: PodDisruptionBudget/default/shop, status: disruptionsAllowed <= 0}
  - say:
      en: "An urgent pod arrives and fits on no node. The scheduler must preempt a pod: from shop, or from batch?"
      zh: "一个紧急 Pod 到来，却没有节点放得下。调度器必须抢占一个 Pod：选 shop 还是 batch？"
    do:
      type: submit-manifest
      manifest:
        apiVersion: v1
        kind: Pod
        metadata: {name: urgent, annotations: {sim/duration: 600s}}
        spec:
          priorityClassName: urgent
          restartPolicy: Never
          containers: [{name: main, image: task, resources: {requests: {cpu: "2", memory: 1Gi}}}]
    until: {event: Preempted}
    within_s: 20
    claim: {pending_at_least: 1}
  - say:
      en: "It preempts a batch pod, because the budget protects shop. The freed capacity is reserved for the urgent pod."
      zh: "shop 受干扰预算保护，所以被抢占的是 batch 的 Pod。腾出的资源预留给紧急 Pod。"
    quote: $said(Preempted)
    until: {of: Pod/default/urgent, status: phase = Running}
    within_s: 20
    rest_s: 3
    claim: {of: Deployment/default/batch, status: availableReplicas = 5}
  - say:
      en: "The urgent pod is running and shop is intact. The replacement for the batch pod stays Pending."
      zh: "紧急 Pod 已运行，shop 未受影响。batch 重建的 Pod 处于 Pending 状态。"
    quote: $said(FailedScheduling)
    rest_s: 4
    claim: {pending_at_least: 1, of: Deployment/default/shop, status: availableReplicas = 6}
