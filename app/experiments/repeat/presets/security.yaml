# Paxos assumes that nobody lies. One forged message breaks it, unless messages are authenticated.
settings: {network.authentication: false}
until_s: 25
actions:
  - {at_s: 10, type: forge-message, kind: accept, claims: s1, target: s2}
change: {settings: {network.authentication: true}}
claims: {accepted_forgeries: better, violated_checks: better, rejected_messages: higher}
