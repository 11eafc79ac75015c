id: roll-out-a-bad-release
title: {en: Roll out a bad release, zh: 发布有缺陷的版本}
subject: kubernetes
order: 2
about:
  en: "A rolling update stalls on an image that cannot be pulled, and the old pods serve until a rollback."
  zh: "新镜像无法拉取，滚动更新因此停滞；旧 Pod 继续提供服务，回滚后全部恢复。"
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
          replicas: 4
          progressDeadlineSeconds: 10
          selector: {matchLabels: &labels {app: shop}}
          template:
            metadata: {labels: *labels, annotations: {sim/stop: 500ms}}
            spec:
              containers:
                - name: shop
                  image: shop:1
                  readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 1}
                  lifecycle: {preStop: {sleep: {seconds: 4}}}
                  resources: {requests: {cpu: 500m, memory: 256Mi}}
    until: {of: Deployment/default/shop, status: availableReplicas >= 4}
  - do:
      type: submit-manifest
      manifest: {apiVersion: v1, kind: Service, metadata: {name: shop}, spec: {selector: *labels, ports: [{port: 80}]}}
    until: {of: Service/default/shop, fields: {metadata.name: shop}}
  - do: {type: set-requests, service: shop, rate: 10}
    until: {requests_within_ms: 500}
  - say:
      en: "Release 1 of a shop's website runs four pods, which serve its requests."
      zh: "shop 是一个网站，版本 1 的四个 Pod 正在处理请求。"
    rest_s: 1
    claim: {requests_succeed: true, of: Deployment/default/shop, status: availableReplicas = 4}
  - do: {type: remove-image, image: "shop:2"}
  - say:
      en: "Release 2 was never pushed to the registry. The rolling update begins, and the new pods go into ImagePullBackOff."
      zh: "版本 2 的镜像没有推送到仓库。滚动更新开始后，新 Pod 进入 ImagePullBackOff 状态。"
    do: {type: set-image, kind: Deployment, name: shop, image: "shop:2"}
    until: {of: Deployment/default/shop, status: availableReplicas <= 3, event: BackOff/Back-off pulling image}
    rest_s: 2
    claim: {requests_succeed: true, of: Deployment/default/shop, status: availableReplicas = 3}
  - say:
      en: "The rollout stalls while three old pods keep serving. After ten seconds it exceeds its progress deadline."
      zh: "滚动更新停滞，三个旧 Pod 继续提供服务。十秒后，更新超过了进度期限。"
    until: {of: Deployment/default/shop, condition: Progressing=ProgressDeadlineExceeded}
    within_s: 25
    rest_s: 3
    claim: {requests_succeed: true, of: Deployment/default/shop, status: availableReplicas = 3}
  - say:
      en: "Roll back to release 1. The three old pods stay, and a fourth is created."
      zh: "回滚到版本 1。三个旧 Pod 保持不变，再新建第四个。"
    do: {type: undo-rollout, kind: Deployment, name: shop}
    until: {of: Deployment/default/shop, condition: Progressing=NewReplicaSetAvailable, status: availableReplicas >= 4}
    within_s: 20
    claim: {requests_succeed: true}
  - say:
      en: "All four pods run release 1 again. Not one request failed."
      zh: "四个 Pod 都恢复为版本 1，全程没有一个请求失败。"
    rest_s: 2
    claim: {requests_succeed: true, of: Deployment/default/shop, status: updatedReplicas = 4, fields: {spec.template.spec.containers.0.image: "shop:1"}}
  - do: {type: end-fault, fault: "missing-image:shop:2"}
