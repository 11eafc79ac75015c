id: bad-image
title: {en: The release that never arrives, zh: 迟迟无法上线的版本}
goal:
  en: "The rollout of the Deployment shop from release 1.3.0 to 1.4.0 is stuck. Find the cause, and get four pods of the new release ready."
  zh: "Deployment shop 从 1.3.0 到 1.4.0 的滚动更新卡住了。找出原因，让四个新版本的 Pod 就绪。"
hint:
  en: "Read the Events of a new pod. Then compare its image with that of an old pod, character by character."
  zh: "先查看新 Pod 的事件，再把它的镜像名称与旧 Pod 的逐字比较。"
explanation:
  en: "The tag was v1.4.0, but this registry's tags have no v. The API server does not check images, so the error appeared only when a kubelet tried to pull. Meanwhile, maxUnavailable kept three old pods serving."
  zh: "标签写成了 v1.4.0，而这个仓库的标签不带 v。API 服务器不检查镜像，所以直到 kubelet 拉取时才报错。在此期间，maxUnavailable 保证了三个旧 Pod 继续提供服务。"
scenario: classroom
settings:
  clients.per_1000_s: 0
  kube.images: ["registry.example.com/shop:1.3.0", "registry.example.com/shop:1.4.0"]
seed: 45
begins_s: 30
lasts_s: 900
objects: [Deployment/default/shop]
measure: stable
reach: 4
requires:
  - say:
      en: The pods must run release 1.4.0.
      zh: Pod 必须运行 1.4.0 版本。
    check:
      fields: {spec.template.spec.containers.0.image: "registry.example.com/shop:1.4.0"}
given:
  - at_s: 5
    do:
      type: submit-manifest
      manifest: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: shop}
        spec:
          replicas: 4
          selector: {matchLabels: {app: shop}}
          template:
            metadata: {labels: {app: shop}}
            spec:
              containers:
                - name: shop
                  image: registry.example.com/shop:1.3.0
                  resources: {requests: {cpu: 500m, memory: 256Mi}}
  - {at_s: 16, do: {type: set-image, kind: Deployment, name: shop, image: "registry.example.com/shop:v1.4.0"}}
