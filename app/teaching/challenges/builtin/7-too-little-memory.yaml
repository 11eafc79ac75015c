id: too-little-memory
title: {en: Exit code 137, zh: 退出码 137}
goal:
  en: "The pods of the Deployment cache die a second after they start, and their logs are empty. Get two pods to stay ready, without changing what they run or removing a limit."
  zh: "Deployment cache 的 Pod 启动一秒后就退出，日志里什么也没有。让两个 Pod 保持就绪，不要更改它们运行的程序，也不要删除资源限制。"
hint:
  en: "Look at the container's last state. Its command starts two workers, and each allocates the given amount of memory."
  zh: "查看容器的上一次状态。它的命令会启动两个工作进程，每个进程都会分配指定大小的内存。"
explanation:
  en: "Two workers of 150 MiB exceeded the limit of 256 MiB, so the kernel killed the container: 137 is 128 plus SIGKILL. A limit applies even if the node has free memory. The scheduler considers only requests, so those should match the real usage too."
  zh: "两个各占 150 MiB 的工作进程超出了 256 MiB 的限制，内核因此杀死了容器：137 就是 128 加上 SIGKILL。即使节点还有空闲内存，限制也照样生效。调度器只看请求值，所以请求值也应与实际用量相符。"
scenario: classroom
settings:
  clients.per_1000_s: 0
  kube.images: ["registry.example.com/cache:2.1"]
seed: 47
begins_s: 30
lasts_s: 900
objects: [Deployment/default/cache]
measure: stable
reach: 2
requires:
  - say:
      en: The container must keep its command.
      zh: 容器必须保留原来的命令。
    check:
      fields:
        spec.template.spec.containers.0.command.0: stress
        spec.template.spec.containers.0.args.0: --vm=2
        spec.template.spec.containers.0.args.1: --vm-bytes=150M
      unless: {fields: {spec.template.spec.containers.0.args.2: "*"}}
  - say:
      en: The container must have a memory limit.
      zh: 容器必须设置内存限制。
    check:
      fields: {spec.template.spec.containers.0.resources.limits.memory: "[1-9]*"}
  - say:
      en: Remove the sim/ annotations, which have no effect on a real cluster.
      zh: 请删除 sim/ 注解，它们在真实集群中不起作用。
    check:
      unless: {fields: {spec.template.metadata.annotations.sim/*: "*"}}
given:
  - at_s: 5
    do:
      type: submit-manifest
      manifest: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: cache}
        spec:
          replicas: 2
          selector: {matchLabels: {app: cache}}
          template:
            metadata: {labels: {app: cache}}
            spec:
              containers:
                - name: cache
                  image: registry.example.com/cache:2.1
                  command: [stress]
                  args: [--vm=2, --vm-bytes=150M]
                  resources: {requests: {cpu: 500m, memory: 128Mi}, limits: {memory: 256Mi}}
