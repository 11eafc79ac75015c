id: rebalance
title: {en: Rebalance, zh: 重新均衡}
subject: kubernetes
order: 4
about:
  en: "The scheduler never moves running pods, so the descheduler fills two nodes that return empty."
  zh: "两个节点维护后空着回到集群；调度器不会迁移运行中的 Pod，需要由重调度器恢复均衡。"
scenario: classroom
quiet: true
steps:
  - until: {leader: true, same_ballot: true, replicas_level: true, nodes_ready: true}
    within_s: 20
  - do:
      type: submit-manifest
      manifest:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: shop}
        spec:
          replicas: 12
          selector: {matchLabels: {app: shop}}
          template:
            metadata: {labels: {app: shop}, annotations: {sim/stop: 500ms}}
            spec:
              containers: [{name: shop, image: task, resources: {requests: {cpu: "1", memory: 256Mi}}}]
    until: {of: Deployment/default/shop, status: availableReplicas >= 12}
    within_s: 20
  - say:
      en: "Twelve pods request one CPU each. The scheduler spreads them evenly, two per node."
      zh: "十二个 Pod 各请求一核 CPU。调度器把它们均匀分布，每个节点两个。"
    rest_s: 1
    claim: {on_each_node: 2, pods: 12}
  - say:
      en: "Two nodes are drained for maintenance. Their pods are replaced on the other four."
      zh: "两个节点因维护被腾空，其上的 Pod 在另外四个节点上重建。"
    do:
      - {type: drain-node, node: c5}
      - {type: drain-node, node: c6}
    # Wait for the evictions first, or the old pods would satisfy the next step.
    until: {of: Deployment/default/shop, status: availableReplicas <= 11}
    within_s: 15
  - until: {empty: "c5,c6", of: Deployment/default/shop, status: availableReplicas >= 12}
    within_s: 25
  - say:
      en: "The nodes are uncordoned but stay empty. The scheduler places new pods; it never moves running ones."
      zh: "两个节点恢复调度，却一直空着：调度器只安排新的 Pod，不会迁移运行中的 Pod。"
    do:
      - {type: uncordon-node, node: c5}
      - {type: uncordon-node, node: c6}
    rest_s: 3
    claim: {empty: [c5, c6]}
  - say:
      en: "That is the descheduler's job. It looks for nodes that are overused while others are underused."
      zh: "这正是重调度器的工作：当一些节点利用率过低时，它会找出利用率过高的节点。"
    do: {type: set-descheduler, strategies: [LowNodeUtilization], once: true}
    until: {event: LowNodeUtilization}
    within_s: 15
  - say:
      en: "It evicts pods from the busy nodes, and the scheduler places their replacements on the empty ones."
      zh: "它从繁忙的节点上驱逐一些 Pod，调度器再把重建的 Pod 安排到空节点上。"
    quote: $said(LowNodeUtilization)
    until: {of: Deployment/default/shop, status: availableReplicas >= 12, on_each_node: 2}
    within_s: 20
    rest_s: 1
  - say:
      en: "Every node runs two pods again."
      zh: "每个节点又各运行两个 Pod 了。"
    rest_s: 2
    claim: {on_each_node: 2, running_at_most: 12}
