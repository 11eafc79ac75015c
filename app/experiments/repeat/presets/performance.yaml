# A write waits for a majority, and so for a round trip to another region.
scenario: three-regions
settings: {regions: 1, clients.per_1000_s: 0}
until_s: 10
actions:
  - {at_s: 5, type: put-key, client: w1, key: x, value: "1"}
  - {at_s: 7, type: put-key, client: w1, key: x, value: "2"}
  - {at_s: 9, type: put-key, client: w1, key: x, value: "3"}
change: {settings: {regions: 3}}
claims: {operation_mean_us: worse}
