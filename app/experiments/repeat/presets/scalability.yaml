# Tasks wait for free CPUs, so more compute nodes finish them sooner.
settings: {compute_nodes: 3}
until_s: 60
actions:
  - {at_s: 10, type: submit-tasks, name: task-, count: 12, cpu_milli: 2000, duration_ms: 10000}
change: {settings: {compute_nodes: 8}}
claims: {job_us: better, nodes_used: higher}
