rule-label = Rule
rule-title = The rule that { $node } applied
rule-source = Source
rule-source-title = The Python that { $node } ran
rule-planted = planted bug
rule-modified = A planted bug's code ran here, so the rule may not have been followed. See Source.
rule-none = none

## Paxos. Each rule has a heading (on), numbered conditions with their values, two branches, and reasons (yes, no).

rule-paxos-promise-on = on prepare(ballot):
rule-paxos-promise-1 = if ballot ≥ promised:
rule-paxos-promise-1-values = { $ballot } ≥ { $promised }
rule-paxos-promise-then = promised = ballot; reply with accepted values
rule-paxos-promise-else = else: reply rejected
rule-paxos-promise-yes = It had promised no higher ballot.
rule-paxos-promise-1-no = It has already promised the higher ballot { $promised }.
rule-paxos-elect-on = on promise:
rule-paxos-elect-1 = if promises ≥ quorum:
rule-paxos-elect-1-values = { $promises } ≥ { $quorum }
rule-paxos-elect-then = start phase 2
rule-paxos-elect-else = else: wait
rule-paxos-elect-yes = A quorum has promised.
rule-paxos-elect-1-no = It has { $promises } of the { $quorum } that it needs.
rule-paxos-adopt-on = for each accepted value in the promises:
rule-paxos-adopt-1 = if its ballot > the highest so far:
rule-paxos-adopt-1-values = { $value }: { $ballot } > { $highest }
rule-paxos-adopt-then = propose this value, not a new one
rule-paxos-adopt-else = else: ignore it
rule-paxos-adopt-yes = An acceptor had accepted { $value }, so it might already be chosen.
rule-paxos-accept-on = on accept(ballot, value):
rule-paxos-accept-1 = if ballot ≥ promised:
rule-paxos-accept-1-values = { $ballot } ≥ { $promised }
rule-paxos-accept-then = store the value; reply accepted
rule-paxos-accept-else = else: reply rejected
rule-paxos-accept-yes = It had promised no higher ballot.
rule-paxos-accept-1-no = It has promised the higher ballot { $promised }.
rule-paxos-decide-on = on accepted(ballot):
rule-paxos-decide-1 = if votes in this ballot ≥ quorum:
rule-paxos-decide-1-values = { $votes } ≥ { $quorum }
rule-paxos-decide-then = the value is chosen
rule-paxos-decide-else = else: wait
rule-paxos-decide-1-no = Votes so far: { $votes } of the { $quorum } that it needs.
rule-paxos-learn-on = when the leader says that a slot is chosen:
rule-paxos-learn-1 = if my vote is from the leader's ballot:
rule-paxos-learn-1-values = { $accepted } = { $ballot }
rule-paxos-learn-then = my value is the chosen one
rule-paxos-learn-else = else: fetch the chosen value
rule-paxos-prevote-on = on pre-vote(ballot):
rule-paxos-prevote-1 = if no recent leader, and ballot > promised:
rule-paxos-prevote-1-values = { $leads ->
    [yes] it is the leader
   *[no] last contact { $silent_us } ago, timeout { $timeout_us }; { $ballot } > { $promised }
  }
rule-paxos-prevote-then = reply yes
rule-paxos-prevote-else = else: reply no
rule-paxos-prevote-1-no = A replica refuses while it has a working leader, or if the ballot is too low.

## Raft

rule-raft-vote-on = on RequestVote(term, lastLogTerm, lastLogIndex):
rule-raft-vote-1 = if I may still vote in this term
rule-raft-vote-1-values = term { $term }; was in term { $currentTerm }, vote { $votedFor }
rule-raft-vote-2 = and its log is as up to date (term, index):
rule-raft-vote-2-values = ({ $lastLogTerm }, { $lastLogIndex }) ≥ ({ $ownTerm }, { $ownIndex })
rule-raft-vote-then = save the vote; reply granted
rule-raft-vote-else = else: reply refused
rule-raft-vote-yes = It had voted for nobody else in this term, and the candidate's log is up to date.
rule-raft-vote-1-no = It is already in term { $currentTerm }, with its vote for { $votedFor }.
rule-raft-vote-2-no = The candidate's log is behind: it ends at index { $lastLogIndex } in term { $lastLogTerm }, and the voter's at index { $ownIndex } in term { $ownTerm }.
rule-raft-elect-on = on a granted vote:
rule-raft-elect-1 = if votes ≥ majority:
rule-raft-elect-1-values = { $votes } ≥ { $majority }
rule-raft-elect-then = become leader; append a no-op
rule-raft-elect-else = else: wait
rule-raft-elect-yes = A majority has voted for it.
rule-raft-elect-1-no = It has { $votes } of the { $majority } that it needs.
rule-raft-append-on = on AppendEntries(term, prevLogIndex, prevLogTerm):
rule-raft-append-1 = if term ≥ currentTerm
rule-raft-append-1-values = { $term } ≥ { $currentTerm }
rule-raft-append-2 = and log[prevLogIndex].term = prevLogTerm:
rule-raft-append-2-values = at { $prevLogIndex }: { $ownTerm } = { $prevLogTerm }
rule-raft-append-then = remove conflicting entries; append; reply success
rule-raft-append-else = else: reply failure
rule-raft-append-yes = Its log matches the leader's up to index { $prevLogIndex }.
rule-raft-append-1-no = The sender's term { $term } is over: this replica is in term { $currentTerm }.
rule-raft-append-2-no = It has no entry of term { $prevLogTerm } at the preceding index, { $prevLogIndex }.
rule-raft-commit-on = on a reply, with N = the highest index on a majority:
rule-raft-commit-1 = if N > commitIndex
rule-raft-commit-1-values = { $N } > { $commitIndex }
rule-raft-commit-2 = and log[N].term = currentTerm:
rule-raft-commit-2-values = { $entryTerm } = { $currentTerm }
rule-raft-commit-then = commitIndex = N
rule-raft-commit-else = else: wait
rule-raft-commit-1-no = As far as it knows, a majority has only the entries up to index { $N }.
rule-raft-commit-2-no = A majority has the entry, but it is from term { $entryTerm }. A leader counts copies only for entries of its own term.
rule-raft-learn-on = on AppendEntries(leaderCommit):
rule-raft-learn-1 = commitIndex = min(leaderCommit, last match)
rule-raft-learn-1-values = min({ $leaderCommit }, { $lastMatch }) = { $commitIndex }
rule-raft-learn-then = apply the entries up to commitIndex
rule-raft-prevote-on = on PreVote(term, lastLogTerm, lastLogIndex):
rule-raft-prevote-1 = if term is new and its log up to date
rule-raft-prevote-1-values = { $term } > { $currentTerm }, ({ $lastLogTerm }, { $lastLogIndex }) ≥ ({ $ownTerm }, { $ownIndex })
rule-raft-prevote-2 = and no leader is known to work:
rule-raft-prevote-2-values = { $leads ->
    [yes] it is the leader
   *[no] last contact { $silent_us } ago, timeout { $timeout_us }
  }
rule-raft-prevote-then = reply yes
rule-raft-prevote-else = else: reply no
rule-raft-prevote-1-no = The candidate's term or log is behind its own.
rule-raft-prevote-2-no = A replica refuses while it has a working leader.

## Both protocols

rule-step-down-on = on any message, as the leader:
rule-step-down-1 = if its ballot > my ballot:
rule-step-down-1-values = { $seen } > { $own }
rule-step-down-then = become a follower; turn waiting clients away
rule-step-down-else = else: keep leading
rule-check-quorum-on = while leading:
rule-check-quorum-1 = if no quorum has replied for a timeout:
rule-check-quorum-1-values = { $silent_us } ≥ { $limit_us }
rule-check-quorum-then = become a follower; turn waiting clients away
rule-check-quorum-else = else: keep leading

## Kubernetes

rule-schedule-on = for each node:
rule-schedule-filter = if a filter rejects it: skip it
rule-schedule-score = else: score it
rule-schedule-then = bind to a node with the highest score
rule-schedule-else = no node is left: the pod waits
rule-insufficient = { $reason } (needs { $needed }, { $free } free)
rule-node-lifecycle-on = node controller, for each node:
rule-node-lifecycle-1 = if silent for longer than the grace period:
rule-node-lifecycle-1-values = { $silent_us } > { $grace_us }
rule-node-lifecycle-then = mark it unreachable, and taint it
rule-node-lifecycle-else = else: wait
rule-eviction-on = for each pod on a tainted node:
rule-eviction-1 = if its toleration has expired:
rule-eviction-1-values = { $left_us } of { $toleration_us } left
rule-eviction-then = evict the pod
rule-eviction-else = else: wait
rule-replica-set-on = ReplicaSet controller, on any change:
rule-replica-set-1 = if active pods ≠ replicas:
rule-replica-set-1-values = { $active } ≠ { $wanted }
rule-replica-set-then = create missing pods, or delete surplus ones
rule-replica-set-else = else: do nothing
rule-job-on = Job controller, on any change:
rule-job-1 = if active pods < min(parallelism, tasks left):
rule-job-1-values = { $active } < { $wanted }, with { $succeeded } done
rule-job-then = create pods, after any back-off
rule-job-else = else: wait
rule-rolling-up-on = during a rolling update:
rule-rolling-up-1 = if all pods < replicas + maxSurge:
rule-rolling-up-1-values = { $total } < { $wanted } + { $surge }
rule-rolling-up-then = scale up the new version
rule-rolling-up-else = else: wait
rule-rolling-down-on = during a rolling update:
rule-rolling-down-1 = if all pods − unavailable new pods > replicas − maxUnavailable:
rule-rolling-down-1-values = { $total } − { $unready } > { $wanted } − { $unavailable }
rule-rolling-down-then = scale down old versions, unready pods first
rule-rolling-down-else = else: keep the old pods
rule-disruption-budget-on = on a request to evict a pod:
rule-disruption-budget-1 = if its budget is current and allows a disruption:
rule-disruption-budget-1-values = { $healthy } healthy, { $needed } needed: { $allowed } allowed
rule-disruption-budget-then = evict the pod
rule-disruption-budget-else = else: refuse
rule-preemption-on = when a pod fits on no node:
rule-preemption-1 = if it would fit without pods of lower priority:
rule-preemption-1-values = priority { $victim } < { $priority }; possible nodes: { $candidates }
rule-preemption-then = preempt where it disrupts the least
rule-preemption-else = else: the pod waits
rule-autoscaler-on = autoscaler, at each interval:
rule-autoscaler-1 = propose about pods × usage / target
rule-autoscaler-1-values = { $pods } × { $usage } / { $target } → { $proposed }; within limits: { $wanted }
rule-autoscaler-then = scale the workload
rule-restart-backoff-on = kubelet, when a container must restart:
rule-restart-backoff-1 = if it has restarted recently:
rule-restart-backoff-1-values = waits { $pause_us }, at most { $longest_us }
rule-restart-backoff-then = wait, and double the next wait
rule-restart-backoff-else = else: restart it at once
rule-restart-backoff-yes = The kubelet waits { $pause_us } before it restarts the container.
rule-balance-random-on = balancer, for each request:
rule-balance-random-1 = pick an endpoint at random
rule-balance-random-1-values = 1 of { $count }
rule-balance-random-then = send the request there
rule-balance-random-yes = The balancer picks { $pod }.
rule-balance-round-robin-on = balancer, for each request:
rule-balance-round-robin-1 = pick the next endpoint in turn
rule-balance-round-robin-1-values = number { $turn } of { $count }
rule-balance-round-robin-then = send the request there
rule-balance-round-robin-yes = The balancer picks { $pod }.
rule-balance-least-requests-on = balancer, for each request:
rule-balance-least-requests-1 = pick one with the fewest open requests
rule-balance-least-requests-1-values = fewest { $least }, most { $most }
rule-balance-least-requests-then = send the request there
rule-balance-least-requests-yes = The balancer picks { $pod }.
rule-balance-two-choices-on = balancer, for each request:
rule-balance-two-choices-1 = of two random endpoints, pick the less busy
rule-balance-two-choices-1-values = open requests: { $first } and { $second }
rule-balance-two-choices-then = send the request there
rule-balance-two-choices-yes = The balancer picks { $pod }.
