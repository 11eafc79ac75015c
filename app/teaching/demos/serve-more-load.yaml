id: serve-more-load
title: {en: Autoscale pods, zh: Pod 自动扩缩}
subject: kubernetes
order: 3
about:
  en: "A HorizontalPodAutoscaler adjusts a Deployment's pods as its CPU load rises and falls."
  zh: "Deployment 的负载先升后降；HorizontalPodAutoscaler 根据 CPU 用量调整 Pod 数量。"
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
          selector: {matchLabels: &labels {app: shop}}
          template:
            metadata: {labels: *labels, annotations: {sim/stop: 500ms}}
            spec:
              containers:
                - name: shop
                  image: task
                  resources: {requests: {cpu: 500m, memory: 256Mi}}
                  lifecycle: {preStop: {sleep: {seconds: 4}}}
    until: {of: Deployment/default/shop, status: availableReplicas >= 1}
  - do:
      type: submit-manifest
      manifest: {apiVersion: v1, kind: Service, metadata: {name: shop}, spec: {selector: *labels, ports: [{port: 80}]}}
    until: {of: Service/default/shop, fields: {metadata.name: shop}}
  - do: {type: set-requests, service: shop, rate: 3, work_ms: 35}
    until: {requests_within_ms: 500}
  - say:
      en: "One pod serves 3 requests a second. An autoscaler adds and removes pods to keep CPU utilisation near 50%."
      zh: "一个 Pod 每秒处理 3 个请求。自动扩缩器通过增减 Pod，把 CPU 利用率保持在 50% 左右。"
    do:
      type: submit-manifest
      manifest:
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: {name: shop}
        spec:
          scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: shop}
          minReplicas: 1
          maxReplicas: 6
          behavior: {scaleDown: {stabilizationWindowSeconds: 5}}
          metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}]
    until: {of: HorizontalPodAutoscaler/default/shop, condition: ScalingActive=True}
    within_s: 20
    claim: {pods: 1, requests_within_ms: 500}
  - say:
      en: "At 50 requests a second, the pod uses far more CPU than it reserved. The autoscaler adds replicas."
      zh: "请求增至每秒 50 个，这个 Pod 的 CPU 用量远超预留值。自动扩缩器开始增加副本。"
    do: {type: set-requests, service: shop, rate: 50}
    until: {of: HorizontalPodAutoscaler/default/shop, status: desiredReplicas >= 5}
    within_s: 15
    claim: {of: HorizontalPodAutoscaler/default/shop, status: desiredReplicas = 5}
  - say:
      en: "It may use six pods, but can add at most four every 15 seconds. It scales to five first, then to six."
      zh: "上限是六个 Pod，但每 15 秒最多增加四个，所以先扩到五个，再扩到六个。"
    until: {of: Deployment/default/shop, status: availableReplicas >= 6}
    within_s: 25
    claim: {of: Deployment/default/shop, status: replicas = 6}
  - say:
      en: "Six pods share the requests. Now the traffic drops to its original level."
      zh: "六个 Pod 分担请求。现在流量回落到原来的水平。"
    do: {type: set-requests, service: shop, rate: 3}
    rest_s: 3
    claim: {running_at_least: 6, requests_within_ms: 500}
  - say:
      en: "The autoscaler waits for its five-second stabilisation window, then scales down to one pod."
      zh: "自动扩缩器等待五秒的稳定窗口结束后，缩容到一个 Pod。"
    until: {of: Deployment/default/shop, status: replicas = 1, pods: 1}
    within_s: 45
