# A zone fails for 25 s. With one zone, that is the whole cluster.
settings: {replicas: 3, compute_nodes: 3, zones: 1}
until_s: 55
actions:
  - {at_s: 10, type: kill-node, node: s1}
  - {at_s: 10, type: kill-node, node: s2}
  - {at_s: 10, type: kill-node, node: s3}
  - {at_s: 10, type: kill-node, node: c1}
  - {at_s: 10, type: kill-node, node: c2}
  - {at_s: 10, type: kill-node, node: c3}
  - {at_s: 20, type: put-key, client: w1, key: x, value: "7"}
  - {at_s: 35, type: heal-everything}
change: {settings: {zones: 3}}
claims: {downtime_us: better, unanswered_operations: better}
