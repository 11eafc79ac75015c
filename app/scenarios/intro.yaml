extends: classroom
name: intro
about: The classroom cluster with light traffic, readable values and eight running tasks.

clients:
  per_1000_s: 150 # on each of the two clients: one operation every 3.3 s in total
  key_names: [x, y, z]
  value_max: 9
  get_pct: 20
  cas_pct: 0

objects: # applied at the start; they use 8 of the 24 cores
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: demo}
    spec:
      replicas: 8
      selector: {matchLabels: {app: demo}}
      template:
        metadata: {labels: {app: demo}}
        spec:
          containers:
            - {name: main, image: task, resources: {requests: {cpu: "1", memory: 512Mi}}}
