# Wrong attempts that are not variants of the solution, with their result and the number of goals that they meet.
# The steps may use the lesson's variables. The run then continues for a while.

- lesson: parts  # Leaves one replica instead of two.
  state: open
  met: 0
  steps: [{do: {type: kill-node, each: [s3, s4, s5], node: $each}}]
- lesson: a-vote  # Proposes the chosen colour.
  state: open
  met: 1
  steps:
    - do: {type: kill-node, node: p1}
    - do: {type: restart-node, node: p1}
    - do: {type: propose-value, node: p1, value: blue}
- lesson: why-a-majority  # Restarts more than is needed.
  state: failed
  met: 0
  steps: [{do: {type: restart-node, each: [a1, a2, a3], node: $each}}]
- lesson: highest-ballot  # Kills a3 after it has voted.
  state: open
  met: 1
  steps:
    - do: {type: restart-node, node: p2}
    - {do: {type: propose-value, node: p2, value: blue}, until: {reached: done, proposer: p2}}
    - do: {type: kill-node, node: a3}
- lesson: a-leader-dies  # Kills three at once.
  state: failed
  met: 0
  steps: [{do: {type: kill-node, each: $majority_to_lose, node: $each}}]
- lesson: raft-elections  # Kills the follower instead of isolating it.
  state: open
  met: 0
  steps: [{do: {type: kill-node, node: $alone}, rest_s: 10}, {do: {type: restart-node, node: $alone}}]
- lesson: tasks-and-nodes  # Relies on eviction.
  state: failed
  met: 0
  steps:
    - {do: {type: submit-tasks, name: more, count: 6, duration_ms: 60000}, rest_s: 3}
    - do: {type: kill-node, each: [c1, c2], node: $each}
- lesson: a-node-dies  # Kills the node after isolating it.
  state: failed
  met: 1
  steps: [{do: {type: isolate-node, node: c2}, rest_s: 1}, {do: {type: kill-node, node: c2}}]
- lesson: both-layers  # Restarts more than is needed.
  state: failed
  met: 0
  steps: [{do: {type: restart-node, each: $down, node: $each}}]
- lesson: late-accepts  # Sends green to the only acceptor that could take red.
  state: failed
  met: 1
  steps: [{do: {type: deliver-message, each: [a2, a4], message: {src: p2, dst: $each}}}]
- lesson: possible-logs  # Delivers the messages in the order of sending.
  state: failed
  met: 0
  steps: [{do: {type: deliver-message, message: {}}}]
- lesson: earlier-terms  # Lets every follower vote.
  state: failed
  met: 1
  steps:
    - do: {type: deliver-message, message: {kind: append, dst: s1}}
    - do: [{type: time-out-node, node: s1}, {type: deliver-message, message: {kind: request-vote, dst: [s2, s3, s4]}}]
- lesson: earlier-terms  # Loses the only confirmation from a voter.
  state: failed
  met: 1
  steps:
    - do: {type: deliver-message, message: {kind: append, dst: s1}}
    - do: {type: drop-message, message: {kind: appended}}
    - do: [{type: time-out-node, node: s1}, {type: deliver-message, message: {kind: request-vote, dst: [s3, s4]}}]
- lesson: possible-logs  # Ends the candidacy with a restart.
  state: failed
  met: 0
  steps: [{do: {type: kill-node, node: s3}}, {do: {type: restart-node, node: s3}}]
- lesson: changing-members  # Kills another member between the changes.
  state: failed
  met: 1
  steps:
    - {do: {type: add-replica, node: s5}, rest_s: 8}
    - do: {type: kill-node, node: s4}
    - {do: {type: remove-replica, node: s3}, rest_s: 8}
    - do: {type: kill-node, node: s3}
- lesson: a-vote  # Erases the votes that the explanation relies on.
  state: failed
  met: 0
  steps: [{do: {type: wipe-disk, each: [a1, a2, a3], node: $each}}]
- lesson: unequal-pods  # Turns users away.
  state: failed
  met: 0
  steps: [{do: {type: set-requests, service: web, rate: 2}}]
- lesson: safe-rollouts  # Hides the failures with retries.
  state: failed
  met: 0
  steps: [{do: {type: set-requests, service: web, retries: 3}}]
- lesson: overload  # Adds too little capacity.
  state: open
  met: 0
  steps: [{do: {type: scale-object, kind: Deployment, name: web, replicas: 3}}]
