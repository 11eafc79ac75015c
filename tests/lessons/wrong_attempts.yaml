# Lesson ID -> a plausible attempt at its exercise that must not pass, and the number of goals that it meets.
# The steps may use the lesson's variables. The run then continues for a while.

parts:  # Kills the replica that was already cut off.
  met: 0
  steps: [{do: {type: kill-node, node: $alone}}]
a-vote:  # Proposes the chosen colour.
  met: 1
  steps:
    - do: {type: kill-node, node: p1}
    - do: {type: restart-node, node: p1}
    - do: {type: propose-value, node: p1, value: blue}
why-a-majority:  # Restarts more than is needed.
  met: 0
  steps: [{do: {type: restart-node, each: [a1, a2, a3], node: $each}}]
two-proposers:  # Forgets p2.
  met: 1
  steps:
    - do: {type: kill-node, node: p1}
    - do: {type: restart-node, node: p1}
    - do: {type: propose-value, node: p1, value: red}
highest-ballot:  # Leaves no quorum.
  met: 2
  steps:
    - do: [{type: kill-node, node: a3}, {type: restart-node, node: p2}]
    - do: {type: propose-value, node: p2, value: blue}
many-slots:  # Kills the same pair twice.
  met: 1
  steps:
    - {do: {type: kill-node, each: [$follower, $last_follower], node: $each}, until: {served: 4}, let: {pair: $down}}
    - {do: {type: restart-node, each: $pair, node: $each}, rest_s: 3}
    - do: {type: kill-node, each: $pair, node: $each}
a-leader-dies:  # Kills three at once.
  met: 0
  steps: [{do: {type: kill-node, each: $majority_to_lose, node: $each}}]
breaking-the-rule:  # Restarts the replica that hides the bug.
  met: 0
  steps:
    - {do: {type: restart-node, node: $second}, until: {leader: true}}
    - {do: {type: get-key, client: w2, key: x}, until: {returned: "2", of: w2}, claim: {broken: 0}}
the-network-is-cut:  # Heals at once.
  met: 1
  steps: [{do: {type: isolate-node, node: $alone}, rest_s: 1}, {do: {type: heal-network}}]
on-disk:  # Restarts too few.
  met: 1
  steps:
    - do: {type: kill-node, each: [s1, s2, s3, s4, s5], node: $each}
    - do: {type: restart-node, each: [s1, s2], node: $each}
raft-elections:  # Kills the follower instead of isolating it.
  met: 0
  steps: [{do: {type: kill-node, node: $alone}, rest_s: 10}, {do: {type: restart-node, node: $alone}}]
raft-replication:  # Leaves no quorum.
  met: 1
  steps: [{do: {type: kill-node, node: $heir}}]
linearizability:  # Kills only one follower.
  met: 0
  steps: [{do: {type: kill-node, node: $alone}}]
tasks-and-nodes:  # Submits to a healthy cluster.
  met: 0
  steps: [{do: {type: submit-tasks, name: more, count: 6}}]
a-node-dies:  # Kills the node after isolating it.
  met: 1
  steps: [{do: {type: isolate-node, node: c2}, rest_s: 1}, {do: {type: kill-node, node: c2}}]
both-layers:  # Restarts more than is needed.
  met: 0
  steps: [{do: {type: restart-node, each: $down, node: $each}}]
measure-it:  # Skips the state without fault tolerance.
  met: 0
  steps: [{do: {type: kill-node, each: $majority_to_lose, node: $each}}]
scale-and-regions:  # Kills only the leader.
  met: 0
  steps: [{do: {type: kill-node, node: $head}}]
