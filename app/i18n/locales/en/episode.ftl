# Episodes. Each kind has a sentence, `episode-KIND`, and a label, `episode-name-KIND`.

episode-title = { $what }: { $how }
episode-text = { $title }{ OPTIONAL($facts, before: " (", after: ")") }. { $cause }
episode-comma = ,{ " " }
episode-cause = Cause, at { $at_us }: { $action }
episode-cause-unknown = The log does not establish which action, if any, caused it
episode-origins = { $cause }{ OPTIONAL($others, before: ". Contributing: ") }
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
episode-former-leader-stalled = No client has been answered since { $leader } stalled as the leader
episode-name-leader-stalled = Stalled leader
episode-clients-cut-off = { $affected } cannot reach the leader
episode-name-clients-cut-off = Clients cut off
episode-unanswered = { $affected } got no result
episode-name-unanswered = Operation without a result
episode-two-leaders = { $leaders } each act as the leader, but { $newest } was elected last
episode-name-two-leaders = Two leaders
episode-write-overwritten = { $write ->
    [unnamed] An uncommitted write
   *[other] The uncommitted write { $write }
  } was overwritten in the log of { $affected }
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
episode-pods-terminating = { $affected } waits for { $pod }, which stays Terminating while { $node } is unreachable
episode-name-pods-terminating = Pod stuck in Terminating
episode-requests-failing = Requests to { $affected } fail
episode-name-requests-failing = Failing requests
episode-tasks = { $count ->
    [one] Task
   *[other] Tasks
  } { $tasks }
episode-task-unschedulable = { $named ->
    [0] { $affected } waits for a node
    [one] { $affected } waits for a node
   *[other] { $affected } wait for a node
  }
episode-name-task-unschedulable = Task that does not fit
episode-task-interrupted = { $named ->
    [0] A task of { $affected } cannot run
   *[other] { $affected } cannot run
  }
episode-name-task-interrupted = Interrupted task
episode-task-backoff = { $named ->
    [0] { $affected } waits to retry a task
    [one] { $affected } waits for a retry
   *[other] { $affected } wait for a retry
  }
episode-name-task-backoff = Task waiting for a retry
episode-task-failed = { $named ->
    [0] A task of { $affected } failed
    [one] An attempt at task { $tasks } failed
   *[other] Attempts at tasks { $tasks } failed
  }
episode-name-task-failed = Failed task attempt
episode-task-rerun = { $named ->
    [0] { $affected } created another attempt of a task
   *[other] { $affected } got another attempt
  }
episode-name-task-rerun = Retried task
episode-job-failed = { $affected } failed with the reason { $why }
episode-name-job-failed = Failed Job
episode-drain-blocked = The drain of { $node } waits, because the PodDisruptionBudget { $budgets } allows no eviction
episode-name-drain-blocked = Blocked drain

episode-reason-electing = enough replicas are back, but they have no leader yet
episode-reason-overdue = the first election is overdue
episode-reason-returned = { $replica } had lost touch with the leader, and deposed it once they were in touch again
episode-reason-overloaded = work arrives faster than the cluster answers it
episode-reason-cut-off = the clients cannot reach it
episode-reason-no-reply = { $replica } did not answer in time
episode-reason-redirected = { $replica } replied that it is not the leader
episode-reason-no-room = the scheduler found no node for a pod
episode-reason-full = no node has room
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
    [one] failed task attempt
   *[other] failed task attempts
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
episode-action-node-crashed = { $node } crashed { $fault ->
    [failing-disk] during a write to its failing disk
    [torn-write] in the middle of a write
   *[other] on a forged or altered message
  }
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
# For more than two groups, and in reports before version 6. Otherwise `stream-network-partitioned` names the sides.
episode-action-partition = The network was partitioned{ OPTIONAL($label, before: ": ") }
episode-action-heal-network = The network was healed
episode-action-deliver-message = A message was delivered by hand
episode-action-heal-partition = The partition was healed
episode-action-heal-everything = All faults were repaired
episode-action-set-authentication = Authentication was turned { $on ->
    [yes] on
   *[no] off
  }
episode-action-set-rate = Traffic was set to { $rate } per second per client
episode-action-set-background = Traffic was turned { $on ->
    [yes] on
   *[no] off
  }
episode-action-submit-tasks = { $count } { $count ->
    [one] task was
   *[other] tasks were
  } submitted
episode-action-work-raised = The CPU time per request was raised to { $work_ms } ms, at { $rate } requests per second
episode-action-patch = A change to { $kind } { $name } was requested: { $changes }
episode-action-scoring = The scheduler was asked to { $scoring ->
    [pack] pack pods onto few nodes
   *[spread] spread pods across the nodes
  }
episode-action-api-request = { $verb ->
    [create] Creating
    [delete] Deleting
    [evict] Evicting
   *[other] A change to
  } { $kind }{ OPTIONAL($name, before: " ") } was requested{ OPTIONAL($requester, before: " by ") }
episode-action-nodes-killed = { $nodes } were killed together
episode-action-nodes-paused = { $nodes } were paused together
episode-action-links-cut = Several links between { $nodes } were cut together
episode-action-zone-failed = Zone { $zone } failed
episode-action-cut-link = The link{ LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) } was cut
episode-action-heal-link = The link{ LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) } was healed
episode-action-set-network = The network was set to { $loss_ppm } loss, { $duplicate_ppm } duplication and { $reorder_ppm } reordering
episode-action-make-ring = The storage nodes were partitioned into a ring
episode-action-make-bridge = The storage nodes were split in two, bridged by { $node }
episode-action-split-majority = The storage nodes were split, with the leader in the { $leader }
episode-action-delay-link = Messages{ LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) } were delayed by { $delay_us }
episode-action-lose-on-link = The network began to lose { $loss_ppm } of the messages{ LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) }
episode-action-duplicate-on-link = The network began to duplicate { $duplicate_ppm } of the messages{ LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) }
episode-action-reorder-link = The network began to reorder { $reorder_ppm } of the messages{ LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) }
episode-action-corrupt-link = The network began to corrupt { $corrupt_ppm } of the messages{ LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) }
episode-action-limit-bandwidth = Messages{ LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) } were limited to { $bytes_per_s } bytes per second
episode-action-tamper-on-link = An intruder began to modify { $tamper_ppm } of the messages{ LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) }
episode-action-replay-on-link = An intruder began to replay { $replay_ppm } of the messages{ LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) }
episode-action-hold-message = A message was held
episode-action-release-message = A held message was released
episode-action-drop-message = A message{ LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) } was dropped
episode-action-selected-messages = The selected messages were { $type ->
    [drop-message] dropped
    [duplicate-message] duplicated
    [hold-message] held
   *[deliver-message] delivered by hand
  }
episode-action-duplicate-message = A message{ LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) } was duplicated
episode-action-delay-message = A message{ LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) } was delayed by { $by_us }
episode-action-reorder-message = A message{ LINK(OPTIONAL($src), OPTIONAL($dst), OPTIONAL($both)) } was moved behind the next one
episode-action-edit-message = The field { $field } of a message was set to { $value }
episode-action-replay-message = The intruder replayed a message
episode-action-forge-prepare = The intruder posed as { $claims }, and asked { $target } for its vote
episode-action-forge-message = The intruder posed as { $claims }, and sent { $target } a forged { $kind }
episode-action-step-clock = { $node }'s wall clock jumped by { $by_us }
episode-action-skew-clock = { $node }'s wall clock was skewed by { $offset_us }
episode-action-drift-clock = { $node }'s clocks began to drift by { $drift_ppm }
episode-action-slow-disk = { $node }'s disk became { $times } times slower
episode-action-fill-disk = { $node }'s disk became full
episode-action-fail-disk = { $node }'s disk began to fail
episode-action-lose-fsync = { $node }'s disk began to ignore fsync
episode-action-tear-write = { $node } was set to crash during its next write
episode-action-rot-disk = A value on { $node }'s disk was corrupted{ OPTIONAL($key, before: ": ") }
episode-action-wipe-disk = { $node }'s disk was wiped
episode-action-stop-registry = The image registry was stopped
episode-action-remove-image = { $image } was removed from the registry
episode-action-end-fault = The fault { $fault } was repaired
episode-action-time-out-node = { $node }'s { HAS($timer) ->
    [yes] { OPTIONAL($timer) }
   *[no] election
  } timer was made to expire
episode-action-set-delivery = Delivery became { $manual ->
    [yes] manual
   *[no] automatic
  }
episode-action-add-node = { $node } was added{ OPTIONAL($zone, before: " in zone ") }
episode-action-remove-node = { $node } was removed
episode-action-put-key = The write { $key }={ $value } was submitted on { $client }{ OPTIONAL($via, before: ", addressed to ") }
episode-action-get-key = A read of { $key } was submitted on { $client }{ OPTIONAL($via, before: ", addressed to ") }{ OPTIONAL($replica, before: ", for the local state of ") }
episode-action-delete-key = The deletion of { $key } was submitted on { $client }
episode-action-set-nemesis = The rate of random faults was set to { $per_1000_s } per 1,000 s
episode-action-resume-rollout = Resuming the rollout of { $name } was requested
episode-action-pause-rollout = Pausing the rollout of { $name } was requested
episode-action-set-load = A load of { $cpu_milli }m CPU was requested for { $kind } { $name }
episode-action-label-node = The label { $key }{ OPTIONAL($value, before: "=") } was requested for { $node }
episode-action-transact = A transaction was submitted on { $client }{ OPTIONAL($put, before: ": put ") }{ OPTIONAL($delete, before: ", delete ") }{ OPTIONAL($expect, before: ", if ") }
episode-action-read-range = A read of the keys{ OPTIONAL($start, before: " from ") }{ OPTIONAL($end, before: " before ") } was submitted on { $client }
episode-action-append-key = Appending “{ $value }” to the key { $key } was submitted on { $client }
episode-action-compare-and-set = A change of { $key } from “{ $expected }” to “{ $value }” was submitted on { $client }
episode-action-submit-computation = { $pieces ->
    [one] A task was
   *[other] { $pieces } tasks were
  } submitted to compute { $what }
episode-action-transfer-leadership = A transfer of the leadership to { $node } was requested
episode-action-add-replica = Adding { $node } as a voter was requested
episode-action-remove-replica = Removing { $node } from the voters was requested
episode-action-add-learner = Adding { $node } as a learner was requested
episode-action-cordon-node = Cordoning { $node } was requested
episode-action-uncordon-node = Uncordoning { $node } was requested
episode-action-drain-node = Draining { $node } was requested
episode-action-taint-node = Tainting { $node } with { $key }:{ $effect } was requested
episode-action-untaint-node = Removing the taint { $key } from { $node } was requested
episode-action-delete-job = Deleting Job { $name } was requested
episode-action-delete-tasks = Deleting { $count ->
    [one] task
   *[other] tasks
  } { $tasks } was requested
episode-action-delete-pod = Deleting Pod { $name } was requested
episode-action-delete-object = Deleting { $kind } { $name } was requested
episode-action-evict-pod = Evicting Pod { $name } was requested
episode-action-scale-object = Scaling { $kind } { $name } to { $replicas } was requested
episode-action-undo-rollout = A rollback of { $kind } { $name } was requested
episode-action-restart-rollout = A restart of { $kind } { $name } was requested
episode-action-set-image = The image { $image } was requested for { $kind } { $name }

## The list of problems. A repair gets the fields of its first command.

episode-problems = { $count } { $count ->
    [one] problem
   *[other] problems
  }
episode-problem-details = More about this
episode-problems-omitted = { $count } more will be listed as these end.
episode-election-due = The next election timer expires in { $seconds } s
episode-missing-port = Service { $name } has no working endpoint: no pod has its target port “{ $port }”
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
episode-fault-out-of-service = { $affected } { $count ->
    [one] is marked out of service, and gets
   *[other] are marked out of service, and get
  } no new pods
episode-fault-wiped = The disk of { $affected } was wiped
episode-fault-blank = { $affected } has lost its data, and waits for a quorum to readmit it
episode-fault-partition = A partition separates { $affected } from the rest
episode-fault-cut = The link { $count ->
    [one] from { $src } to { $dst }
   *[other] between { $src } and { $dst }
  } is cut
episode-api-stopped = Nothing is submitted, scheduled or replaced
episode-fault-held = A message from { $src } to { $dst } is held
episode-fault-authentication = Authentication is off, so nodes accept forged messages
episode-fault-nemesis = Random faults are being injected
episode-fault-manual = Delivery is manual, so messages and timers wait
episode-repair-restart = Restart{ OPTIONAL($nodes, before: " ") }
episode-repair-resume = Resume{ OPTIONAL($nodes, before: " ") }
episode-repair-uncordon = Uncordon{ OPTIONAL($nodes, before: " ") }
episode-repair-untaint = Remove the taint
episode-repair-api-first = First restore the API server
episode-repair-heal = Heal
episode-repair-end-faults = End these faults
episode-repair-release = Release
episode-repair-turn-on = Turn on
episode-repair-turn-off = Turn off
episode-repair-undo = Undo the rollout
episode-repair-cancel = { $count ->
    [1] Cancel
   *[other] Cancel { $count } tasks
  }
episode-repair-delete = Delete { $kind } { $name }
episode-repair-scale = Scale { $name } to { $replicas }
episode-repair-add-node = Add a node
episode-repair-out-of-service = Mark { $node } out of service
episode-repair-shut-down = Kill { $node } and mark it out of service
episode-repair-stop-clients = Stop client traffic
episode-repair-stop-requests = Stop the requests
episode-repair-reduce-load = Reduce to { $rate }/s, { $work_ms } ms each
