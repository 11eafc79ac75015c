# Two leaders crash. Three replicas survive one crash, and five survive two.
settings: {replicas: 3}
until_s: 60
actions:
  - {at_s: 10, type: kill-node, node: s1}
  - {at_s: 25, type: kill-node, node: s2}
  - {at_s: 38, type: put-key, client: w1, key: x, value: "7"}
change: {settings: {replicas: 5}}
claims: {downtime_us: better, unanswered_operations: better}
