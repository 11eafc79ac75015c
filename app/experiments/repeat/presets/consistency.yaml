# During a partition, a client in the minority gets either an old value or no response.
until_s: 45
actions:
  - {at_s: 10, type: partition, groups: [[s4, s5, w2], [s1, s2, s3, c1, c2, c3, c4, c5, c6, w1, api1, x1]]}
  - {at_s: 15, type: put-key, client: w1, key: x, value: "2"}
  - {at_s: 20, type: get-key, client: w2, key: x, replica: s4}
  - {at_s: 35, type: heal-network}
subject: stale-read
change: {edit: {"3": {replica: null}}}
claims: {stale_reads: better, unanswered_operations: worse}
