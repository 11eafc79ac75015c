# Episodes. Each kind has a sentence, `episode-KIND`, and a label, `episode-name-KIND`.

episode-title = { $what }: { $how }
episode-text = { $title }{ OPTIONAL($facts, before: " (", after: ")") }. { $cause }
episode-comma = ,{ " " }
episode-cause = Cause, at { $at_us }: { $action }
episode-cause-unknown = The log does not establish which action, if any, caused it
episode-sustained = { $role ->
    [active] { $began }. Faults that were active during it: { $faults }
    [also] { $began }. Also sustained by: { $faults }
    [later] { $began }. Later sustained by: { $faults }
   *[instead] Sustained by: { $faults }
  }
episode-action-at = { $action } (at { $at_us })
episode-more-faults = { $count } more
episode-semicolon = ;{ " " }
episode-length = { $ongoing ->
    [yes] ongoing for { $length_us }
   *[no] { $length_us }
  }

episode-no-quorum = No quorum
episode-name-no-quorum = No quorum
episode-no-leader = No leader
episode-name-no-leader = No leader
episode-election-loop = A broken link keeps causing elections, { $count } in a row
episode-name-election-loop = Repeated elections
episode-leader-stalled = The leader { $leader } answers no client
episode-name-leader-stalled = Stalled leader
episode-clients-cut-off = { $affected } cannot reach the leader { $leader }
episode-name-clients-cut-off = Clients cut off
episode-unanswered = { $affected } got no result
episode-name-unanswered = Operation without a result
episode-two-leaders = { $leaders } each act as the leader, but { $newest } was elected last
episode-name-two-leaders = Two leaders
episode-write-overwritten = The uncommitted write { $write } was overwritten in the log of { $affected }
episode-name-write-overwritten = Overwritten write
episode-stale-read = { $affected } read the stale value { $key }={ $value } from { $replica }, although { $key }={ $latest } was committed
episode-name-stale-read = Stale read
episode-forgery-accepted = With authentication off, { $affected } accepted a forged, altered or replayed message
episode-name-forgery-accepted = Accepted forgery
episode-kubernetes-stopped = Kubernetes has stopped without its API server{ $jobs ->
    [0] { "" }
    [one] , and a Job waits
   *[other] , and { $jobs } Jobs wait
  }
episode-name-kubernetes-stopped = Kubernetes stopped
episode-workload-down = { $affected } has no serving pod
episode-name-workload-down = Workload down
episode-crash-loop = { $affected } is crashing
episode-name-crash-loop = Crash loop
episode-workload-not-started = { $affected } has not started
episode-name-workload-not-started = Workload not started
episode-rollout-stalled = The rollout of { $affected } has stalled
episode-name-rollout-stalled = Stalled rollout
episode-pods-not-ready = { $affected } lacks some of its pods
episode-name-pods-not-ready = Pods not ready
episode-requests-failing = Requests to { $affected } fail
episode-name-requests-failing = Failing requests
episode-task-unschedulable = { $affected } waits for a node
episode-name-task-unschedulable = Task that does not fit
episode-task-interrupted = A task of { $affected } is interrupted
episode-name-task-interrupted = Interrupted task
episode-task-backoff = { $affected } waits to retry a task
episode-name-task-backoff = Task waiting for a retry
episode-task-failed = A task of { $affected } failed
episode-name-task-failed = Failed task
episode-task-rerun = { $affected } created another attempt of a task
episode-name-task-rerun = Task that ran twice
episode-job-failed = { $affected } failed with the reason { $why }
episode-name-job-failed = Failed Job
episode-drain-blocked = The drain of { $node } waits, because the PodDisruptionBudget { $budgets } allows no eviction
episode-name-drain-blocked = Blocked drain

episode-reason-electing = enough replicas are back, but they have no leader yet
episode-reason-overdue = the first election is overdue
episode-reason-returned = { $replica } had lost touch with the leader, and deposed it once they were in touch again
episode-reason-overloaded = it is overloaded
episode-reason-cut-off = the clients cannot reach it
episode-reason-no-reply = { $replica } did not answer in time
episode-reason-redirected = { $replica } replied that it is not the leader
episode-reason-no-room = the scheduler found no node for a pod
episode-reason-too-large = a pod requests more than any node has
episode-reason-image = an image cannot be pulled
episode-reason-config = a container's configuration is incomplete
episode-reason-crashing = a container keeps exiting
episode-reason-out-of-memory = container { $container } ran out of memory
episode-reason-liveness-probe = container { $container } failed its liveness probe
episode-reason-startup-probe = container { $container } failed its startup probe
episode-reason-exiting = container { $container } exited with code { $code }
episode-reason-not-ready = a pod has not become ready
episode-reason-no-pods = no new pod has been created
episode-reason-last-node-down = the last one was on { $node }, which went down
episode-reason-last-node-paused = the last one was on { $node }, which was paused
episode-reason-last-no-route = requests lost their route to the last one, on { $node }
episode-reason-last-evicted = the last one was evicted from { $node }
episode-reason-last-deleted = the last one was deleted
episode-reason-last-stopped = the containers of the last one stopped
episode-reason-last-unready = the last one, on { $node }, was marked as not ready
episode-reason-last-deselected = its selector no longer matches the last one
episode-reason-scaled-to-zero = { $workload } was scaled to zero
episode-reason-workload-deleted = { $workload } was deleted
episode-reason-node-stopped = its node stopped
episode-reason-preempted = its pod was preempted
episode-reason-removed = its pod was evicted or deleted
episode-reason-exit-code = it exited with code { $code }{ OPTIONAL($why, before: ", ") }
episode-reason-status = its pod's phase is Failed{ OPTIONAL($why, before: ", ") }
episode-reason-still-running = the earlier one had not stopped on { $node }

episode-cost-failed-requests = { $count } { $count ->
    [one] failed request
   *[other] failed requests
  }
episode-cost-unanswered-operations = { $count } { $count ->
    [one] unanswered operation
   *[other] unanswered operations
  }
episode-cost-unanswered-api-requests = { $count } { $count ->
    [one] unanswered API request
   *[other] unanswered API requests
  }
episode-cost-failed-tasks = { $count } { $count ->
    [one] failed task
   *[other] failed tasks
  }
episode-cost-rerun-tasks = { $count } { $count ->
    [one] rerun
   *[other] reruns
  }
episode-cost-stale-reads = { $count } { $count ->
    [one] stale read
   *[other] stale reads
  }
episode-cost-overwritten-writes = { $count } { $count ->
    [one] overwritten write
   *[other] overwritten writes
  }
episode-cost-accepted-forgeries = { $count } { $count ->
    [one] accepted forgery
   *[other] accepted forgeries
  }

## Actions. A command without one of these uses its `command-*` message.

episode-action-node-killed = { $role ->
    [leader] The leader{ " " }
    [follower] The follower{ " " }
   *[other] { "" }
  }{ $node } was killed
episode-action-node-paused = { $role ->
    [leader] The leader{ " " }
    [follower] The follower{ " " }
   *[other] { "" }
  }{ $node } was paused
episode-action-isolate-node = { $role ->
    [leader] The leader{ " " }
    [follower] The follower{ " " }
   *[other] { "" }
  }{ $node } was isolated{ OPTIONAL($way) ->
    [deaf] { " " }from incoming messages
    [mute] { " " }for outgoing messages
   *[other] { "" }
  }
episode-action-node-restarted = { $node } was restarted
episode-action-node-resumed = { $node } was resumed
episode-action-partition = The network was partitioned{ OPTIONAL($label, before: ": ") }
episode-action-heal-network = The network was healed
episode-action-deliver-message = A message was delivered by hand
episode-action-heal-partition = The partition was healed
episode-action-heal-everything = All faults were repaired
episode-action-set-authentication = Authentication was turned { $on ->
    [yes] on
   *[no] off
  }
episode-action-set-rate = Client traffic was set to { $rate } per second
episode-action-submit-tasks = { $count } { $count ->
    [one] task was
   *[other] tasks were
  } submitted
episode-action-work-raised = The CPU time per request was raised to { $work_ms } ms, at { $rate } requests per second
episode-action-patch = A change to { $kind } { $name } was requested: { $changes }
episode-action-nodes-killed = { $nodes } were killed together

## The list of problems. A repair gets the fields of its first command.

episode-problems = { $count } { $count ->
    [one] problem
   *[other] problems
  }
episode-problems-omitted = { $count } more will be listed as these end.
episode-election-due = The next election timer expires in { $seconds } s
episode-fault-down = { $affected } { $count ->
    [one] is
   *[other] are
  } down
episode-fault-paused = { $affected } { $count ->
    [one] is
   *[other] are
  } paused
episode-fault-cordoned = { $affected } { $count ->
    [one] is cordoned, and gets
   *[other] are cordoned, and get
  } no new pods
episode-fault-wiped = The disk of { $affected } was wiped
episode-fault-blank = { $affected } has lost its data, and waits for a quorum to readmit it
episode-fault-partition = A partition separates { $affected } from the rest
episode-fault-cut = The link { $count ->
    [one] from { $src } to { $dst }
   *[other] between { $src } and { $dst }
  } is cut
episode-api-stopped = Nothing is submitted, scheduled or replaced
episode-api-simplified = Unlike in real Kubernetes, the scheduler and controllers keep running { $cut ->
    [yes] while the API server is only cut off
   *[no] without the API server in this run
  }
episode-fault-held = A message from { $src } to { $dst } is held
episode-fault-authentication = Authentication is off, so nodes accept forged messages
episode-fault-nemesis = Random faults are being injected
episode-fault-manual = Delivery is manual, so messages and timers wait
episode-repair-restart = Restart{ OPTIONAL($nodes, before: " ") }
episode-repair-resume = Resume{ OPTIONAL($nodes, before: " ") }
episode-repair-uncordon = Uncordon{ OPTIONAL($nodes, before: " ") }
episode-repair-api-first = First restore the API server
episode-repair-heal = Heal
episode-repair-end-faults = End these faults
episode-repair-release = Release
episode-repair-turn-on = Turn on
episode-repair-turn-off = Turn off
episode-repair-undo = Undo the rollout
episode-repair-cancel = Cancel
episode-repair-delete = Delete { $kind } { $name }
episode-repair-scale = Scale { $name } to { $replicas }
episode-repair-add-node = Add a node
episode-repair-stop-clients = Stop client traffic
episode-repair-stop-requests = Stop the requests
episode-repair-reduce-load = Reduce to { $rate }/s, { $work_ms } ms each
