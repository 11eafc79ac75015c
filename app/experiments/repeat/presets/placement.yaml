# Packing needs fewer nodes than spreading, but more tasks start over when one of them dies.
until_s: 70
actions:
  - {at_s: 10, type: submit-tasks, name: task-, count: 10, cpu_milli: 1000, duration_ms: 15000}
  - {at_s: 18, type: kill-node, node: c1}
change: {settings: {scheduler: binpack}}
claims: {rerun_tasks: worse, nodes_used: lower}
