id: blocked-drain
title: {en: The drain that never ends, zh: 无法完成的节点腾空}
goal:
  en: "The node c1 is being drained for maintenance, but a pod of the Deployment api does not leave. Let this drain and future ones finish. Keep at least three replicas, and the budget api protecting at least two of them."
  zh: "节点 c1 正在腾空以便维护，但 Deployment api 的一个 Pod 始终没有离开。让本次及以后的腾空都能完成。至少保留三个副本，并让预算 api 保护其中至少两个。"
hint:
  en: "A drain evicts pods, and an eviction must respect the PodDisruptionBudget. How many disruptions does the budget allow?"
  zh: "腾空节点要驱逐 Pod，而驱逐必须遵守 PodDisruptionBudget。这个预算允许多少次干扰？"
explanation:
  en: "With minAvailable equal to the number of replicas, the budget allowed no eviction, and a replacement is created only after one. Either a lower minimum or another replica makes room. Deleting the pod bypasses the budget, but the next drain would be blocked again."
  zh: "minAvailable 等于副本数时，预算不允许任何驱逐，而替代的 Pod 要在驱逐之后才会创建。降低最小值或增加副本都能留出余量。直接删除 Pod 可以绕过预算，但下一次腾空还会被阻塞。"
scenario: classroom
settings:
  clients.per_1000_s: 0
  kube.images: ["registry.example.com/api:5.2"]
seed: 49
begins_s: 30
lasts_s: 900
objects: [Deployment/default/api, PodDisruptionBudget/default/api]
measure: stable
reach: 3
requires:
  - say:
      en: A pod is still on c1.
      zh: c1 上仍有 Pod。
    check:
      no_pods_on: c1
  - say:
      en: c1 must stay cordoned.
      zh: c1 必须保持不可调度。
    check:
      of: Node/c1
      fields: {spec.unschedulable: true}
  - say:
      en: The budget api must protect at least two pods.
      zh: 预算 api 必须保护至少两个 Pod。
    check:
      of: PodDisruptionBudget/default/api
      status: desiredHealthy >= 2
  - say:
      en: The budget api would block the next drain.
      zh: 预算 api 还会阻塞下一次腾空。
    check:
      of: PodDisruptionBudget/default/api
      status: disruptionsAllowed >= 1
given:
  - at_s: 5
    do:
      type: submit-manifest
      manifest: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: api}
        spec:
          replicas: 3
          selector: {matchLabels: {app: api}}
          template:
            metadata: {labels: {app: api}}
            spec:
              containers:
                - name: api
                  image: registry.example.com/api:5.2
                  resources: {requests: {cpu: 500m, memory: 256Mi}}
        ---
        apiVersion: policy/v1
        kind: PodDisruptionBudget
        metadata: {name: api}
        spec: {minAvailable: 3, selector: {matchLabels: {app: api}}}
  - {at_s: 16, do: {type: drain-node, node: c1}}
