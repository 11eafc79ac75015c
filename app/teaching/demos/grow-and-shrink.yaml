id: grow-and-shrink
title: {en: Grow and shrink, zh: 集群扩缩容}
subject: kubernetes
order: 7
about:
  en: "The autoscalers add pods and then nodes as load rises, and remove both as it falls."
  zh: "负载上升时，自动扩缩器先增加 Pod，再增加节点；负载下降时再依次移除；每一步的原因见 Kubernetes 事件。"
scenario: autoscaling
steps:
  # Keep unrelated client writes out of the log.
  - do: {type: set-rate, per_1000_s: 0}
    until: {leader: true, same_ballot: true, replicas_level: true, nodes_ready: true}
    within_s: 20
  - do:
      - type: submit-manifest
        manifest:
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: shop, annotations: {sim/load: 200m}}
          spec:
            selector: {matchLabels: {app: shop}}
            template:
              metadata: {labels: {app: shop}, annotations: {sim/stop: 500ms}}
              spec:
                containers: [{name: shop, image: task, resources: {requests: {cpu: 600m, memory: 256Mi}}}]
      - type: submit-manifest
        manifest:
          apiVersion: v1
          kind: Service
          metadata: {name: shop}
          spec: {selector: {app: shop}, ports: [{port: 80}]}
      # By default Kubernetes adds four pods or doubles them every 15 s, and waits 300 s before scaling down. This is faster.
      - type: submit-manifest
        manifest:
          apiVersion: autoscaling/v2
          kind: HorizontalPodAutoscaler
          metadata: {name: shop}
          spec:
            scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: shop}
            maxReplicas: 18
            metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}]
            behavior:
              scaleUp: {policies: [{type: Pods, value: 18, periodSeconds: 5}]}
              scaleDown: {stabilizationWindowSeconds: 4}
    until: {of: HorizontalPodAutoscaler/default/shop, condition: ScalingActive=True}
    within_s: 25
  - say:
      en: "The shop starts with one pod on the only node. The node pool can add up to six more nodes."
      zh: "shop 起初只有一个 Pod，运行在唯一的节点上。节点池最多还能增加六个节点。"
    rest_s: 1
    claim: {pods: 1, of: NodePool/workers, status: size <= 0}
  - say:
      en: "The load rises from 0.2 to 5 CPUs, but the only pod requests 0.6. The pod autoscaler adds replicas."
      zh: "负载从 0.2 核升到 5 核，而唯一的 Pod 只请求了 0.6 核。Pod 自动扩缩器开始增加副本。"
    do: {type: set-load, kind: Deployment, name: shop, cpu_milli: 5000}
    until: {event: SuccessfulRescale}
    within_s: 15
  - say:
      en: "Only three pods fit on the node. The others stay Pending."
      zh: "这个节点只能容纳三个 Pod，其余的处于 Pending 状态。"
    quote: $said(SuccessfulRescale)
    until: {event: ScaledUpGroup}
    within_s: 15
    claim: {running_at_most: 3, pending_at_least: 1}
  - say:
      en: "Unschedulable pods make the cluster autoscaler add nodes. The new nodes boot, join the cluster and run those pods."
      zh: "无法调度的 Pod 触发集群自动扩缩器增加节点。新节点启动并加入集群，随后运行这些 Pod。"
    quote: $said(ScaledUpGroup)
    until: {of: Deployment/default/shop, status: availableReplicas >= 15}
    within_s: 30
    claim: {of: NodePool/workers, status: size >= 4}
  - say:
      en: "The load drops again, and another Deployment adds two small pods. The shop now has far more pods than it needs."
      zh: "负载回落，同时另一个 Deployment 创建了两个小 Pod。shop 的 Pod 现在远多于所需。"
    do:
      - type: submit-manifest
        manifest:
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: report}
          spec:
            replicas: 2
            selector: {matchLabels: {app: report}}
            template:
              metadata: {labels: {app: report}, annotations: {sim/stop: 500ms}}
              spec:
                containers: [{name: report, image: task, resources: {requests: {cpu: 100m, memory: 256Mi}}}]
      - {type: set-load, kind: Deployment, name: shop, cpu_milli: 200}
    until: {of: HorizontalPodAutoscaler/default/shop, status: desiredReplicas <= 1}
    within_s: 25
    claim: {of: Deployment/default/report, status: replicas = 2}
  - say:
      en: "After a four-second stabilisation window, the shop scales down to one pod. Nodes that stay underused can be removed."
      zh: "经过四秒的稳定窗口，shop 缩容到一个 Pod。利用率持续偏低的节点可以被移除。"
    quote: $said(SuccessfulRescale)
    until: {event: ScaleDownEmpty}
    within_s: 25
    claim: {of: Deployment/default/shop, status: replicas = 1}
  - say:
      en: "Empty nodes are removed first, because that disrupts no pods."
      zh: "空节点最先被移除，因为这不会影响任何 Pod。"
    quote: $said(ScaleDownEmpty)
    until: {event: "ScaleDown/Scale-down: removing node"}
    within_s: 25
    rest_s: 2
  - say:
      en: "A node with one small pod is removed too. The pod is evicted and replaced on a node with spare capacity."
      zh: "只运行一个小 Pod 的节点也被移除。该 Pod 被驱逐，并在有空余资源的节点上重建。"
    quote: "$said(ScaleDown/Scale-down: removing node)"
    until: {of: NodePool/workers, status: size <= 0}
    within_s: 25
    claim: {of: Deployment/default/report, status: replicas = 2}
  - say:
      en: "The cluster is back to its original size."
      zh: "集群恢复到原来的规模。"
    rest_s: 2
    claim: {of: NodePool/workers, status: size <= 0}
  - do: {type: set-rate, per_1000_s: 2000}
