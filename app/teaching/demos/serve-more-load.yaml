id: serve-more-load
title: {en: Autoscale pods, zh: Pod 自动扩缩}
subject: kubernetes
order: 3
about:
  en: "A HorizontalPodAutoscaler adjusts a Deployment's pods as its CPU load rises and falls."
  zh: "Deployment 的负载先升后降；HorizontalPodAutoscaler 根据 CPU 用量调整 Pod 数量。"
scenario: classroom
steps:
  # Keep unrelated client writes out of the log.
  - do: {type: set-rate, per_1000_s: 0}
    until: {leader: true, same_ballot: true, replicas_level: true, nodes_ready: true}
    within_s: 20
  - do:
      type: submit-manifest
      manifest:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: shop, annotations: {sim/load: 200m}}
        spec: &spec
          selector: {matchLabels: &labels {app: shop}}
          template:
            metadata: {labels: *labels, annotations: {sim/stop: 500ms}}
            spec:
              containers: [{name: shop, image: task, resources: {requests: {cpu: 500m, memory: 256Mi}}}]
    until: {of: Deployment/default/shop, status: availableReplicas >= 1}
  - say:
      en: "One pod serves a light load. An autoscaler adds and removes pods to keep CPU utilisation near 50%."
      zh: "一个 Pod 承担着少量负载。自动扩缩器通过增减 Pod，把 CPU 利用率保持在 50% 左右。"
    do:
      type: submit-manifest
      manifest:
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: {name: shop}
        spec:
          scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: shop}
          minReplicas: 1
          maxReplicas: 10
          metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}]
    until: {of: HorizontalPodAutoscaler/default/shop, condition: ScalingActive=True}
    within_s: 20
    claim: {pods: 1}
  - say:
      en: "The load grows sevenfold, far beyond the pod's CPU request. The autoscaler adds replicas."
      zh: "负载增至七倍，远超这个 Pod 请求的 CPU。自动扩缩器开始增加副本。"
    do:
      type: submit-manifest
      manifest: {apiVersion: apps/v1, kind: Deployment, metadata: {name: shop, annotations: {sim/load: 1400m}}, spec: *spec}
    until: {of: HorizontalPodAutoscaler/default/shop, status: desiredReplicas >= 5}
    within_s: 15
    claim: {of: HorizontalPodAutoscaler/default/shop, status: desiredReplicas = 5}
  - say:
      en: "Six pods are needed, but at most four can be added every 15 seconds. It scales to five first, then to six."
      zh: "需要六个 Pod，但每 15 秒最多增加四个，所以先扩到五个，再扩到六个。"
    until: {of: Deployment/default/shop, status: availableReplicas >= 6}
    within_s: 25
    claim: {of: Deployment/default/shop, status: replicas = 6}
  - say:
      en: "Six pods share the load at about 50% each. Now the load drops to its original level."
      zh: "六个 Pod 分担负载，利用率各约 50%。现在负载回落到原来的水平。"
    do:
      type: submit-manifest
      manifest: {apiVersion: apps/v1, kind: Deployment, metadata: {name: shop, annotations: {sim/load: 200m}}, spec: *spec}
    until: {of: Deployment/default/shop, status: replicas = 1}
    within_s: 30
  - say:
      en: "The autoscaler waited for its 15-second stabilisation window, then scaled down to one pod."
      zh: "自动扩缩器等待 15 秒的稳定窗口结束后，缩容到一个 Pod。"
    claim: {of: Deployment/default/shop, status: replicas = 1}
  - do: {type: set-rate, per_1000_s: 2000}
