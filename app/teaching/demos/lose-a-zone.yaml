id: lose-a-zone
title: {en: Lose a zone, zh: 可用区故障}
subject: kubernetes
order: 6
about:
  en: "A failed zone's pods are replaced elsewhere, but no pod is evicted when every node is unreachable."
  zh: "一个可用区故障时，其中的 Pod 会在其他可用区重建；所有节点都不可达时，则不驱逐任何 Pod。"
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
          replicas: 6
          selector: {matchLabels: &labels {app: shop}}
          template:
            metadata: {labels: *labels, annotations: {sim/stop: 500ms}}
            spec:
              topologySpreadConstraints:
                - maxSkew: 1
                  topologyKey: topology.kubernetes.io/zone
                  whenUnsatisfiable: ScheduleAnyway
                  labelSelector: {matchLabels: *labels}
              containers: [{name: shop, image: task, resources: {requests: {cpu: 500m, memory: 256Mi}}}]
    until: {of: Deployment/default/shop, status: availableReplicas >= 6}
    within_s: 20
  - do:
      type: submit-manifest
      manifest: {apiVersion: v1, kind: Service, metadata: {name: shop}, spec: {selector: *labels, ports: [{port: 80}]}}
    until: {of: Service/default/shop, fields: {metadata.name: shop}}
  - do: {type: set-requests, service: shop, rate: 10}
    until: {requests_within_ms: 500}
  - say:
      en: "The shop spreads six pods over three zones, so that it survives the loss of any one zone."
      zh: "shop 把六个 Pod 分布在三个可用区，因此能承受任何一个可用区的故障。"
    rest_s: 1
    claim: {on_each_node: 1, pods: 6, requests_succeed: true}
  - say:
      en: "Both nodes in zone c crash, and requests to their pods fail. After six seconds without a heartbeat, the nodes are marked unreachable."
      zh: "可用区 c 的两个节点都宕机了，发往其 Pod 的请求随之失败。六秒没有心跳后，这两个节点被标记为不可达。"
    do:
      - {type: kill-node, node: c5}
      - {type: kill-node, node: c6}
    until: {of: Deployment/default/shop, status: availableReplicas <= 4}
    within_s: 20
    claim: {down: [c5, c6], requests_succeed: false}
  - say:
      en: "Their pods tolerate this for five more seconds, in case the nodes return. Then they are evicted and replaced."
      zh: "它们的 Pod 会再容忍五秒，以防节点恢复；之后被驱逐，并在其他节点上重建。"
    until: {of: Deployment/default/shop, status: availableReplicas >= 6}
    within_s: 30
    rest_s: 2
    claim: {no_pods_on: [c5, c6], tainted: [c5, c6]}
  - say:
      en: "Now the other two zones are cut off as well. No node is reachable."
      zh: "现在另外两个可用区也断开了，所有节点都不可达。"
    do:
      - {type: isolate-node, node: c1}
      - {type: isolate-node, node: c2}
      - {type: isolate-node, node: c3}
      - {type: isolate-node, node: c4}
    until: {of: Deployment/default/shop, status: availableReplicas <= 0}
    within_s: 20
    claim: {isolated: [c1, c2, c3, c4]}
  - say:
      en: "If every node is unreachable, the network is the likely cause. Kubernetes therefore stops evicting pods."
      zh: "所有节点同时不可达，多半是网络出了问题，因此 Kubernetes 停止驱逐 Pod。"
    rest_s: 8
    claim: {running_at_least: 6, pending_at_most: 0, of: Deployment/default/shop, status: replicas = 6}
  - say:
      en: "The network heals and zone c restarts. Each node becomes Ready again with its next heartbeat."
      zh: "网络恢复，可用区 c 重新启动。各节点发出心跳后重新变为 Ready。"
    do:
      - {type: heal-network}
      - {type: restart-node, node: c5}
      - {type: restart-node, node: c6}
    until: {of: Deployment/default/shop, status: availableReplicas >= 6}
    within_s: 20
    claim: {all_up: true}
  - say:
      en: "All six pods are available again on the same nodes. Evicting them would have been a mistake."
      zh: "六个 Pod 在原来的节点上恢复可用。不驱逐它们是正确的。"
    until: {requests_within_ms: 500}
    claim: {empty: [c5, c6], of: Deployment/default/shop, status: availableReplicas = 6}
