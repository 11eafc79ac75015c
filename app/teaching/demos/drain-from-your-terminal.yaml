id: drain-from-your-terminal
title: {en: Drain a node, zh: 腾空节点}
subject: kubernetes
order: 8
about:
  en: "A kubectl drain completes although a disruption budget blocks it and the leader crashes."
  zh: "用 kubectl 腾空节点，驱逐被干扰预算阻止，其间领导者宕机，但腾空最终仍会完成。"
scenario: datacenter
steps:
  # Keep unrelated client writes out of the log.
  - do: {type: set-rate, per_1000_s: 0}
    until: {leader: true, same_ballot: true, replicas_level: true, nodes_ready: true}
    within_s: 20
  - do:
      - type: submit-manifest
        manifest:
          - apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: web}
            spec: {minAvailable: 6, selector: {matchLabels: &web {app: web}}}
          - apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web}
            spec:
              replicas: 6
              selector: {matchLabels: *web}
              template:
                metadata: {labels: *web, annotations: {sim/stop: 500ms}}
                spec:
                  topologySpreadConstraints:
                    - maxSkew: 1
                      topologyKey: kubernetes.io/hostname
                      whenUnsatisfiable: ScheduleAnyway
                      labelSelector: {matchLabels: *web}
                  containers: [{name: web, image: nginx, resources: {requests: {cpu: 500m, memory: 256Mi}}}]
    until: {of: Deployment/default/web, status: availableReplicas >= 6}
    within_s: 30
  - say:
      en: "The web Deployment runs six pods, one per node. Its disruption budget requires all six to be available."
      zh: "Deployment web 有六个 Pod，每个节点一个。它的干扰预算要求六个全部可用。"
    rest_s: 1
    claim: {on_each_node: 1, running_at_most: 6, of: PodDisruptionBudget/default/web, status: disruptionsAllowed <= 0}
  - say:
      en: "c2 needs maintenance. In a terminal, you would now run kubectl drain c2 --ignore-daemonsets."
      zh: "c2 需要维护。在终端中，此时应运行 kubectl drain c2 --ignore-daemonsets。"
    rest_s: 1
    claim: {on_each_node: 1}
  - say:
      en: "c2 is cordoned, but its pod stays because the budget allows no evictions. The drain keeps retrying."
      zh: "c2 已不可调度，但干扰预算不允许驱逐，它上面的 Pod 仍在运行。腾空操作会不断重试。"
    do: {type: drain-node, node: c2}
    rest_s: 4
    claim: {on_each_node: 1, of: Node/c2, fields: {spec.unschedulable: "True"}}
  - let: {old: $leader}
    say:
      en: "Now {old} crashes. It led the log that stores all of these objects, so the others elect a new leader."
      zh: "现在 {old} 宕机了。存放这些对象的日志原本由它领导，于是其他副本选出新的领导者。"
    parts: [replicas, compute]
    do: {type: kill-node, node: $old}
    until: {leader_other_than: $old}
    within_s: 20
    rest_s: 2
    claim: {down: $old}
  - say:
      en: "A new leader has taken over. The drain and the budget are still in effect, because both were committed to the log."
      zh: "新的领导者已接任。腾空操作和干扰预算都已提交到日志，因此依然有效。"
    parts: [replicas, compute]
    rest_s: 4
    claim: {leader_other_than: $old, on_each_node: 1, of: Node/c2, fields: {spec.unschedulable: "True"}}
  - say:
      en: "The budget is relaxed to five pods. The next eviction succeeds, and a replacement pod starts on another node."
      zh: "干扰预算放宽为五个 Pod。下一次驱逐成功，替代的 Pod 在其他节点上启动。"
    do:
      type: submit-manifest
      manifest:
        apiVersion: policy/v1
        kind: PodDisruptionBudget
        metadata: {name: web}
        spec: {minAvailable: 5, selector: {matchLabels: *web}}
    until: {empty: c2, of: Deployment/default/web, status: availableReplicas >= 6}
    within_s: 40
    claim: {running_at_least: 6}
  - say:
      en: "c2 is empty, and six pods are available again. Now c2 is uncordoned and {old} restarts."
      zh: "c2 已腾空，六个 Pod 恢复可用。现在 c2 恢复调度，{old} 重新启动。"
    do:
      - {type: uncordon-node, node: c2}
      - {type: restart-node, node: $old}
    until: {all_up: true, same_ballot: true, replicas_level: true}
    within_s: 20
    claim: {of: Deployment/default/web, status: availableReplicas >= 6}
  - do: {type: set-rate, per_1000_s: 2000}
