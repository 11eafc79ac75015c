# The bug search with Kubernetes. Its timeouts are scaled down like those of the replicas.
extends: search
name: search-tasks
about: The search cluster with an API server and three compute nodes, for searching with tasks.

machines:
  - {node: s1, role: storage, zone: a}
  - {node: s2, role: storage, zone: a}
  - {node: s3, role: storage, zone: b}
  - {node: s4, role: storage, zone: b, spare: true}
  - {node: c1, role: compute, zone: a, cpu_milli: 2000, memory_mib: 2048}
  - {node: c2, role: compute, zone: b, cpu_milli: 2000, memory_mib: 2048}
  - {node: c3, role: compute, zone: b, cpu_milli: 2000, memory_mib: 2048}
  - {node: w1, role: client}
  - {node: w2, role: client}
  - {node: api1, role: api}

consensus:
  check_quorum: false # a leader that is cut off stays, so a partition has two

kube:
  lease_us: 200ms
  monitor_us: 100ms
  grace_us: 600ms
  startup_grace_us: 600ms
  toleration_us: 1s
  eviction_us: 100ms
  orphan_us: 400ms
  sync_us: 150ms
  register_spread_us: 20ms
  queue_backoff_us: 20ms
  queue_backoff_max_us: 200ms
  job_backoff_us: 20ms
  job_backoff_max_us: 200ms
  renew_deadline_us: 1s
  unlogged_leases: true # nodes stay ready while commits are slow
  pull_mib_per_s: 0
  api_sessions: 4
  ties_by_chance: true

search:
  tasks: true
  vary:
    sessions_max: [16_384] # kubelets need their sessions
