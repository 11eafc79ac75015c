# A step has a heading (`draft-heading-CODE`), a sentence (`draft-CODE`) and background for the speaker (`draft-note-CODE`).

draft-sentence = { $text }.{ " " }
draft-and = { $first }, and { $last }
draft-untitled = My talk
draft-title-several = { $heading }, and other failures
draft-subtitle = A simulated { $protocol ->
    [multipaxos] Multi-Paxos cluster
    [raft] Raft cluster
   *[other] cluster
  }, step by step

## The opening and the closing

draft-heading-start = The cluster
draft-start = This is the cluster at the start
draft-note-start = Its nodes share nothing but messages
draft-heading-storage = The cluster
draft-storage = { $count ->
    [one] One replica keeps the log
   *[other] The log is kept on { $count } replicas, of which a write needs { $q2 }
  }
draft-note-storage = In the grid, each row is one replica's copy of the log, and each column is one entry. A leader chooses the order of the entries
draft-heading-acceptors = The acceptors
draft-acceptors = A value is chosen once a quorum of the acceptors ({ $q2 } of { $count }) has accepted it in one ballot
draft-note-acceptors = The goal is to agree on a single value
draft-heading-compute = The compute nodes
draft-compute = Kubernetes runs programs in pods, and has { $count } compute { $count ->
    [one] node
   *[other] nodes
  } for them
draft-note-compute = Each bar is one machine's capacity, and each block in it is a pod
draft-heading-traffic = The work
draft-traffic = Clients keep writing keys such as bg1{ $count ->
    [0] { "" }
    [one] , and submitting short tasks to the compute node
   *[other] , and submitting short tasks to the { $count } compute nodes
  }
draft-note-traffic = This background work shows what each failure does to the cluster's users
draft-leader = { $node } is the leader
draft-heading-earlier = Earlier faults
draft-heading-end = The outcome
draft-end = This is where the story ends
draft-note-next = Ask the audience what they expect to happen next
draft-note-end = Ask the audience what they would change in this design
draft-continues = The run continues after this step
draft-totals = In all, this run had { $costs }
draft-downtime = { $length_us } of downtime
draft-without-kubernetes = { $length_us } without Kubernetes
draft-no-outage = The cluster itself stayed available throughout
draft-no-failed-request = There was no outage, and not one request failed
draft-main-costs = This run cost us { $costs }
draft-remaining = { $text }; at the end, { $problem }
draft-remaining-faults = { $text }; several faults are still active

## Faults and repairs

draft-heading-down = { $role ->
    [leader] The leader crashes
    [storage] A replica crashes
    [compute] A compute node crashes
    [api] The API server crashes
    [client] A client crashes
    [several] Several nodes crash
   *[other] A node crashes
  }
draft-note-down = A crashed node loses its memory and keeps its disk. Nobody tells the others: they can only notice its silence
draft-heading-zone = Zone { $zone } fails
draft-zone = Zone { $zone } fails, and { $nodes } crash with it
draft-note-zone = The machines of a zone share power and a network, so they can fail together
draft-heading-paused = { $role ->
    [leader] The leader freezes
    [storage] A replica freezes
    [compute] A compute node freezes
    [api] The API server freezes
    [client] A client freezes
    [several] Several nodes freeze
   *[other] A node freezes
  }
draft-note-paused = A paused node keeps its memory, but does nothing. To the others, it looks just like a dead one
draft-heading-isolate = { $role ->
    [leader] The leader is cut off
    [storage] A replica is cut off
    [compute] A compute node is cut off
    [api] The API server is cut off
    [client] A client is cut off
    [several] Several nodes are cut off
   *[other] A node is cut off
  }
draft-note-isolate = The others cannot tell a broken network from a dead machine
draft-heading-partition = A network partition
draft-note-partition = Messages no longer cross the partition. Only a side with a quorum can commit
draft-heading-cut = A link breaks
draft-note-cut = Messages on this link are lost, and their sender is not told
draft-heading-cordoned = A node is cordoned
draft-note-cordoned = A cordon only keeps new pods away. It does not stop those that are there
draft-heading-quorum-lost = The quorum is lost
draft-note-quorum-lost = Without a quorum, the cluster stops rather than risk two different histories
draft-heading-fault = A new fault{ OPTIONAL($label, before: ": ") }
draft-heading-healed = The network is repaired
draft-note-healed = Nodes find out what they missed from the next messages that reach them
draft-heading-back = Running again
draft-note-back = A node that returns must first catch up with what it missed
draft-heading-repair = The repair
draft-note-repair = A repair removes the cause. Its effects can take longer to pass
draft-heading-meanwhile = In the meantime
draft-meanwhile = By now, { $text }
draft-note-meanwhile = The talk skips ahead here, to what has changed since the last step
draft-more-changes = more has changed besides
draft-onset-down = { $role ->
    [leader] The leader { $nodes } crashes
    [api] The API server crashes
    [several] { $nodes } crash
   *[other] { $nodes } crashes
  }
draft-onset-paused = { $role ->
    [leader] The leader { $nodes } is paused
    [api] The API server is paused
    [several] { $nodes } are paused
   *[other] { $nodes } is paused
  }
draft-onset-majority = The network splits the replicas, with the leader in the { $leader }
draft-onset-weather = The network now loses { $loss_ppm } of all messages
draft-repaired = { $name ->
    [api] The API server is running again
    [down] { $nodes } { $count ->
        [one] is
       *[other] are
      } running again
    [paused] { $nodes } { $count ->
        [one] has
       *[other] have
      } resumed
    [cordoned] { $nodes } can take new pods again
    [out-of-service] { $nodes } { $count ->
        [one] is
       *[other] are
      } no longer marked out of service
    [blank] { $nodes } { $count ->
        [one] has
       *[other] have
      } been readmitted
    [wiped] { $nodes } starts from an empty disk
    [partition] The partition has healed
    [isolate] The isolation of { $nodes } is over
    [cut] The link between { $nodes } is repaired
    [held] The message is no longer held
    [authentication] Authentication is on again
    [nemesis] The random faults have stopped
    [manual] Delivery is automatic again
    [weather] The network is as reliable as before
    [registry-down] The image registry is back
   *[other] The fault “{ $label }” is over{ OPTIONAL($nodes, before: " on ") }
  }
draft-all-repaired = Every fault has been repaired
draft-so-no-quorum = { $text }, which leaves too few replicas in touch to commit anything
draft-so-no-leader = { $text }, so writes must wait for a new leader
draft-so-stopped = { $text }, so Kubernetes can no longer schedule or replace pods
draft-so-pods = { $text }, which stops { $are_marked ->
    [yes] { $pods }
   *[no] the work that was running there
  }
draft-so-majority = { $text }, but the leader { $leader } still has a quorum
draft-so-quorum = { $text }, so there are enough replicas to elect a leader
draft-so-no-pods = { $text }, but no pod was running there
draft-so-resumed = { $text }, so Kubernetes can get back to work
draft-so-connected = { $text }, so all running nodes can reach each other again
draft-pod = { $is_task ->
    [yes] task
   *[no] pod
  } { $letter }
draft-heading-drain = Draining for maintenance
draft-drain = We drain { $nodes }: no new pod may start there, and any that run there must move
draft-note-drain = A drain evicts pods, as far as their disruption budgets allow

## Other actions, by a word of their command, and events

draft-heading-action-request = A request to Kubernetes
draft-note-action-request = A request takes effect only once it is committed to the log
draft-heading-action-other = A change to the cluster
draft-heading-action-tasks = New work
draft-heading-action-computation = New work
draft-heading-action-key = A client's request
draft-heading-action-forge = An intruder
draft-heading-action-message = A single message
draft-heading-action-requests = New settings for the requests
draft-heading-action-rate = Client traffic
draft-heading-action-leadership = Handing over
draft-heading-action-disk = A disk fault
draft-heading-action-clock = A wrong clock
draft-heading-event-decree = A proposal
draft-note-event-decree = A proposal needs the votes of a quorum
draft-action-submit-tasks = We submit { $count ->
    [one] a task
   *[other] { $count } tasks
  }
draft-action-submit-computation = We submit { $pieces ->
    [one] a task
   *[other] { $pieces } tasks
  } to compute { $what }
draft-action-manifest-submitted = We apply a manifest with { $objects }
draft-action-set-rate = We set the rate of the clients' reads and writes to { $rate } a second
draft-action-delete-object = We ask Kubernetes to delete { $kind } { $name }
draft-action-transfer-leadership = We ask the leader to hand over to { $node }
draft-heading-pod-deleted = Deleting a pod
draft-pod-deleted = We ask Kubernetes to delete { $is_task ->
    [yes] the pod of task
   *[no] pod
  } { $letter }, on { $node }
draft-note-pod-deleted = Deleting a pod does not change how many its owner wants
draft-heading-event-no-result = No result
draft-note-event-no-result = A client knows only what the cluster has answered

## Consensus

draft-heading-campaign = An election
draft-campaign = { $node } starts an election, and asks the other replicas for their votes
draft-note-campaign = Each replica has a timer, which the heartbeats of a leader reset. When it runs out, the replica tries to take over
draft-heading-elected = A leader is elected
draft-elected = { $node } wins the election, so the cluster can commit writes
draft-note-elected = Any two majorities share a replica, which is how a new leader comes to have every committed entry
draft-heading-leads-again = The leader carries on
draft-leads-again = { $node } has a quorum again, and can commit writes
draft-note-leads-again = A leader that nobody has replaced needs no new election
draft-heading-rival = A split brain
draft-rival = The majority now follows { $node }, while { $others } still { $count ->
    [one] believes that it leads
   *[other] believe that they lead
  }
draft-note-rival = Only the leader with a quorum can commit, so the clients of the other must wait
draft-heading-sole-leader = One leader again
draft-sole-leader = { $former } { $count ->
    [one] has
   *[other] have
  } stepped down, which leaves { $node } as the only leader
draft-note-sole-leader = A former leader takes over its successor's log, in place of any entries that it could not commit
draft-heading-chosen = A value is chosen
draft-chosen = A quorum accepted “{ $value }” in ballot { $ballot }, so it is chosen
draft-note-chosen = Every later proposal must carry the same value
draft-operation = { $type ->
    [put-key] write { $key }={ $value }
    [get-key] read of { $key }
   *[other] operation{ OPTIONAL($key, before: " on ") }
  }
draft-heading-waiting = A client waits
draft-waiting = The client { $client } has sent its { $operation }, and is still waiting for an answer
draft-note-waiting = A client cannot tell a slow cluster from a broken one. It can only wait and retry
draft-heading-outcome = { $told ->
    [ok] { $kind ->
        [read] A client reads
       *[write] A client is answered
      }
    [rejected] An operation fails
   *[timed-out] A client gets no answer
  }
draft-outcome = { $verdict }

## Services

draft-heading-website = A healthy website
draft-website = Users send { $rate } { $rate ->
    [one] request
   *[other] requests
  } a second to { $service }, and its { $count ->
    [one] one pod answers
   *[other] { $count } pods answer
  } them all
draft-note-website = Each bar is a machine, and each block in it is a pod. A balancer spreads the requests over the pods that it believes to be ready. The figures show what users get
draft-heading-served = The website recovers
draft-served = With { $count } { $count ->
    [one] pod
   *[other] pods
  } serving, every request to { $service } now succeeds
draft-note-served = The figures cover the last five seconds, and the chart shows what came before
draft-heading-slow = Users wait
draft-slow = Requests to { $service } pile up in the queues, so answers take longer
draft-note-slow = A pod answers one request at a time. An overload shows first as delay, and only later as errors
draft-heading-chart-write-latency = Writes slow down
draft-chart-write-latency = The median write took about { $before } at first, and { $during } between { $from_s } s and { $to_s } s
draft-note-chart-write-latency = A slow cluster still answers, so it has no downtime. Only its latency shows the harm
draft-heading-chart-request-latency = Requests slow down
draft-chart-request-latency = The median request to { $service } took about { $before } at first, and { $during } between { $from_s } s and { $to_s } s
draft-note-chart-request-latency = The line is the median of the successful requests, and the band reaches their 99th percentile
draft-heading-chart-failures = What users saw
draft-chart-failures = { $count } { $count ->
    [one] request
   *[other] requests
  } to { $service } failed between { $from_s } s and { $to_s } s
draft-note-chart-failures = Compare the failures with the marks, which show the actions
draft-heading-load-started = Users arrive
draft-load-started = Users begin to send { $rate } { $rate ->
    [one] request
   *[other] requests
  } a second to { $service }
draft-note-load-started = A Service passes each request to one of its ready pods
draft-heading-load-raised = The load rises
draft-load-raised = Users now send { $rate } { $rate ->
    [one] request
   *[other] requests
  } a second to { $service }{ $has_work ->
    [yes] , and each needs { $work_ms } ms of CPU time
   *[no] { "" }
  }
draft-note-load-raised = The pods keep up only while they have CPU time to spare
draft-heading-load-lowered = The load falls
draft-load-lowered = We reduce the load on { $service } to { $rate } { $rate ->
    [one] request
   *[other] requests
  } a second{ $has_work ->
    [yes] , and each needs { $work_ms } ms of CPU time
   *[no] { "" }
  }
draft-note-load-lowered = Requests that are already queued must still be answered
draft-heading-load-policy = Another way to balance
draft-load-policy = The balancer of { $service } now chooses pods by the policy “{ $policy }”
draft-note-load-policy = A policy adds no capacity. It only decides which queue a request joins

## Workloads and tasks

draft-heading-created = A new workload
draft-created = We ask Kubernetes to run { $images }, as { $kind } { $name }
draft-note-created = A manifest says what should run. Controllers then create the pods, and the scheduler looks for nodes
draft-heading-deleted = A workload is deleted
draft-deleted = We delete { $kind } { $name }
draft-note-deleted = Nothing replaces the pods of a deleted workload
draft-heading-scaled = Scaling
draft-scaled = { $kind } { $name } is scaled from { $old } to { $count } { $count ->
    [one] pod
   *[other] pods
  }
draft-note-scaled = Only the wanted number changes at once. Pods take time to start and to stop
draft-heading-rollout = A rollout begins
draft-rollout = We ask { $kind } { $name } to replace its pods with { $what ->
    [image] ones that run { $images }
    [hook] ones that have a preStop hook
   *[other] a new revision
  }
draft-note-rollout = A rolling update replaces a few pods at a time, and goes on only as the new ones become ready
draft-heading-rollback = Rolling back
draft-rollback = We take { $kind } { $name } back to an earlier revision, with { $images }
draft-note-rollback = Kubernetes never rolls back by itself. A rollback is one more rollout
draft-hook = Only the new pods have the preStop hook, so it does not protect this rollout
draft-heading-ready = The pods are ready
draft-ready = { $kind } { $name } now has { $count ->
    [one] its one pod
   *[other] its { $count } pods
  } up to date and ready
draft-note-ready = What runs now matches what was asked for
draft-heading-rejected = A request is rejected
draft-rejected = The API server rejects a request: { $why }
draft-note-rejected = A rejected request changes nothing
draft-heading-unreachable = Kubernetes notices
draft-unreachable = Kubernetes has not heard from { $nodes } for too long, and marks { $count ->
    [one] it
   *[other] them
  } as unreachable
draft-note-unreachable = Each node renews a lease to show that it is alive. When that expires, Kubernetes waits a little longer before it evicts any pods, in case the node returns
draft-heading-replaced = A replacement starts
draft-replaced = Kubernetes has given up the pod on { $left }, and starts pod { $letter } on { $node } in its place
draft-note-replaced = Pods never move. Once one is evicted or deleted, its controller sees that it is missing, and creates another
draft-heading-task-started = A task runs
draft-task-started = We have submitted task { $letter }, and it now runs on { $node }
draft-note-task-started = A task says how much CPU it needs, and the scheduler chooses a node with room for it
draft-heading-job-started = Tasks run
draft-job-started = We have submitted a batch of tasks, and work is under way on { $nodes }
draft-note-job-started = The scheduler places each task on a node with room for it. Any others wait in the queue
draft-heading-task-restarted = { $count ->
    [one] A task starts
   *[other] { $count } tasks start
  } over
draft-task-restarted = Kubernetes schedules { $count ->
    [one] task { $letter }
   *[other] { $count } tasks
  } again, to run from the beginning
draft-note-task-restarted = A new attempt keeps nothing of the earlier one, so a task must be safe to run twice
draft-heading-task-complete = The task is done
draft-task-complete = Task { $task } finishes, and Kubernetes records its success
draft-note-task-complete = A task counts as done only once that is committed to the log
draft-heading-job-complete = The work is done
draft-job-complete = The Job is complete: { $succeeded } { $succeeded ->
    [one] task has
   *[other] tasks have
  } succeeded
draft-note-job-complete = A Job creates pods until enough of them have succeeded

## Episodes. One without a sentence here is worded as in the list of problems

draft-leaderless = { $has_quorum ->
    [yes] No leader can commit
   *[no] Too few working replicas can reach each other
  }, so writes must wait
draft-overwritten = { $text }{ $others ->
    [0] { "" }
    [one] , and so was one more
   *[other] , and so were { $others } more
  }
draft-during-task-unschedulable = Work waits in the queue, because { $reason ->
    [too-large] a task asks for more than any node has
   *[other] no node can take it at the moment
  }
draft-during-task-rerun = Kubernetes creates another attempt at a task, although the first had not stopped on { $node }
draft-during-job-failed = Kubernetes gives up on { $affected }, { $why ->
    [BackoffLimitExceeded] because too many attempts have failed
   *[other] with the reason { $why }
  }
draft-during-requests-failing = Users of { $service } get errors, because { $reason ->
    [node-down] requests were still sent to a node that had crashed
    [pod-stopped] the balancer still chose a pod that had already stopped
    [not-listening] the balancer chose a pod that was still starting
    [queue-full] full queues turn requests away
    [unreachable] the network loses requests or their answers
    [timeout] answers do not arrive in time
   *[other] { $how }
  }
draft-note-episode-requests-failing = The red figure is the share of the requests that failed in the last five seconds
draft-note-episode-crash-loop = Kubernetes restarts a container that ends, and waits longer each time. That cannot fix the program or its settings
draft-note-episode-rollout-stalled = A rolling update waits for its new pods, which limits the harm that a bad version can do
draft-note-episode-task-unschedulable = The scheduler counts what pods request, not what they use
draft-note-episode-write-overwritten = An entry is safe only once it is committed. Until then, a later leader may replace it
draft-heading-violation = A guarantee is broken
draft-note-violation = Synod checks every run against the guarantees of its protocol
