# Three pods are busy 83% of the time. A random choice builds queues at some while others are idle.
until_s: 50
actions:
  - at_s: 10
    type: submit-manifest
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 3
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers:
              - {name: web, image: "web:v1", resources: {limits: {cpu: "1", memory: 512Mi}}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web}, ports: [{port: 80}]}
  - {at_s: 20, type: set-requests, service: web, rate: 25, work_ms: 100, policy: random}
change: {edit: {"2": {policy: least-requests}}}
claims: {request_mean_us: better, request_p99_us: better}
