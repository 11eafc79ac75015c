repeat-error-commands = This run has { $count } commands, and at most { $most } can be repeated. Rewind it, or use --until, to repeat its beginning.
repeat-error-too-long = Repeating this takes about { $count } events, and the limit is { $most }. Choose a smaller cluster or load, or rewind the run (--until) to repeat its beginning.
repeat-error-overflow = The changed run produced over { $most } events, and was stopped. Choose a smaller cluster or load.
repeat-error-seeds = A run of this length allows no more seeds than { $most }.
repeat-error-action = This run has no action { $number }.{ OPTIONAL($numbers, before: " Its actions are ", after: ".") }
repeat-error-not-editable = Action { $number } cannot be edited in this way. Only the fields of a single command can change.
repeat-error-edit = Action { $number }: { $problem }
repeat-error-no-change = This changes nothing, because the run already has these values.
repeat-error-experiment = There is no experiment "{ $name }". The experiments are { $names }.
repeat-error-suggest-seed = --suggest compares many seeds, so it cannot be combined with --seed.
repeat-error-late-transfer = An added transfer of the leadership must come at most { $most_us } after the end of the run.
repeat-error-not-a-kill = Action { $number } kills no node, so there is nothing to restart or to mark out of service.

repeat-action = "{ $action }" at { $time_us }
repeat-compared-action = { $quoted ->
    [yes] "{ $action }"
   *[no] { $action }
  } at { $time }{ $number ->
    [0] { "" }
   *[other] { " " }(action { $number })
  }
repeat-action-with-roles = { $action } ({ $roles })
repeat-action-partition = cut off { $nodes }
repeat-action-manifest = apply { $objects }
repeat-action-delete-pod = delete { $name }
repeat-action-delete-job = delete { $name }
repeat-action-rollout = roll out a new version of { $kind } { $name }{ OPTIONAL($images, before: " (", after: ")") }
repeat-action-forge-prepare = pose as { $claims } and ask { $target } for its vote
repeat-action-add-node = add { $node }
repeat-role-leader = the leader
repeat-role-follower = a follower
repeat-role-replica = a replica
repeat-role-cut-off = a replica in the minority
repeat-role-spare = a spare replica
repeat-role-holder = a node with a { $step ->
    [0] pod of { $about }
   *[other] task of action { $step }
  }
repeat-role-pod = a { $step ->
    [0] pod of { $about }
   *[other] task of action { $step }
  }
repeat-role-idle = an idle compute node
repeat-role-new = a new compute node
repeat-role-job = the Job of action { $step }
repeat-role-message = { $about }
repeat-role-earlier = the target of action { $step }
repeat-role-fault = the fault of action { $step }
repeat-role-zone = zone { $about }
repeat-role-minority = a minority without the leader
repeat-role-leader-minority = a minority with the leader
repeat-role-fallback = another node that { $about } could use
repeat-role-all-replicas = all replicas
repeat-role-zone-compute = all compute nodes of zone { $about }
repeat-role-zone-replicas = all replicas of zone { $about }
repeat-missing = { $role ->
    [leader] there was no leader
    [holder] no running node had such a pod
    [fallback] the workload had no other node
    [idle] no compute node was idle
    [pod] there was no such pod
    [job] there was no such Job
    [message] no such message was in flight
    [zone] no zone was left
   *[other] no such replica was running
  }
repeat-unneeded = not needed

repeat-idea-without = leave out { $action }
repeat-idea-replicas = use { $total } replicas
repeat-idea-nodes = use { $total } compute nodes
repeat-idea-zones = spread over 3 zones
repeat-idea-regions = spread over 3 regions
repeat-idea-binpack = pack the pods
repeat-idea-default = spread the pods
repeat-idea-check-quorum = make a leader without a quorum step down
repeat-idea-authentication = authenticate messages
repeat-idea-leader-reads = read through the leader
repeat-idea-retries = retry failed requests twice
repeat-idea-policy = send requests to the least busy pod
repeat-idea-pre-stop = add a preStop sleep of { $seconds } s
repeat-idea-even = spread the replicas evenly
repeat-idea-unpin = let the pods run on any node
repeat-idea-any-replica = let clients find the leader
repeat-idea-shorter-timeout = halve the election timeout
repeat-idea-longer-timeout = { $count ->
    [3] triple the election timeout
   *[other] multiply the election timeout by { $count }
  }
repeat-idea-pre-vote = turn on pre-vote
repeat-idea-disk = use faster disks
repeat-idea-batches = batch up to { $total } writes
repeat-idea-read-index = serve reads without the log
repeat-idea-toleration = shorten the toleration of a lost node to { $seconds } s
repeat-idea-longer-toleration = tolerate a lost node for { $seconds } s
repeat-idea-detection = detect a lost node twice as fast
repeat-idea-fitting-requests = reduce the resource requests to fit a node
repeat-idea-half-requests = halve the resource requests
repeat-idea-pods = run at least { $count } { $count ->
    [one] pod
   *[other] pods
  }
repeat-idea-memory = raise the memory limit above the usage
repeat-idea-rolling-update = start new pods before stopping old ones
repeat-idea-readiness = add a readiness probe
repeat-idea-budget = let the budget allow one eviction
repeat-idea-keep-version = stay on the previous version
repeat-idea-network = repair the network
repeat-idea-check-quorum-pre-vote = turn on check-quorum and pre-vote
repeat-idea-majorities = use majority quorums
repeat-idea-no-lease = serve reads without a lease
repeat-idea-sound-disks = fix or replace the disks in time
repeat-idea-clocks = keep the clocks synchronised
repeat-idea-mirror = keep the images available in a registry mirror
repeat-idea-schedulable = keep the nodes schedulable
repeat-idea-pool = raise the node pool's limit to { $total }
repeat-idea-priority = give these pods a higher priority
repeat-idea-zone-spread = spread the pods over the zones
repeat-idea-node-spread = require a different node for each pod
repeat-idea-omit-replicas = omit replicas from the autoscaled manifest
repeat-idea-optional-spread = make spreading the pods a preference
repeat-idea-no-surge = stop an old pod before starting each new one
repeat-idea-grace = wait { $seconds } s before a silent node counts as lost
repeat-idea-force-deletion = force-delete a lost node's { $volumes ->
    [yes] pods and detach their volumes
   *[no] evicted pods
  } after { $seconds } s
repeat-idea-autoscaler-limit = raise the autoscaler's limit to { $total } pods
repeat-idea-cpu-limit = raise the CPU limit to { $amount }
repeat-idea-cpu-request = request { $amount } of CPU for each pod
repeat-idea-memory-request = request the memory that the pods use
repeat-idea-quota = raise the quota to fit the pods
repeat-idea-new-budget = add a budget that allows one eviction at a time
repeat-idea-no-retries = stop retrying failed requests
repeat-idea-request-timeout = raise the request timeout to { $timeout_us }
repeat-idea-shorter-queue = shed load beyond { $total } requests per pod
repeat-idea-longer-queue = let each pod queue { $total } requests
repeat-idea-endpoints = update the balancer's endpoints within { $delay_us }
repeat-idea-grace-period = make the grace period outlast the preStop sleep
repeat-idea-target-port = point the Service at port { $port }
repeat-idea-selector = match the Service's selector to the pods
repeat-idea-startup-probe = use a startup probe that allows { $seconds } s
repeat-idea-probe-target = probe a port and path that the container serves
repeat-idea-probe-timeout = raise the probes' timeout to { $seconds } s
repeat-idea-no-liveness = remove the liveness probe
repeat-idea-pull-policy = use the pull policy IfNotPresent
repeat-idea-image = correct the image's name
repeat-idea-configuration = create { $objects }
repeat-idea-backoff-limit = raise the Job's back-off limit to { $total }
repeat-idea-password = give the database a password
repeat-idea-no-overlap = keep the CronJob's runs from overlapping
repeat-idea-deployment = run the pod in a Deployment
repeat-idea-deadline = extend the Job's deadline
repeat-idea-wider-timeout = spread the election timeout from { $from_us } to { $to_us }
repeat-idea-faster-cpu = use CPUs that are four times as fast
repeat-idea-learner = add the new replica as a learner
repeat-idea-restore = reset { $setting ->
    [election_timeout] the election timeout
    [heartbeat_us] the leader's heartbeat interval
    [retransmit_us] the wait before a message is resent
    [batch_max] the largest batch of writes
    [batch_us] the wait for a batch to fill
    [queue_max] the length of the leader's queue
    [window] the limit of proposals in flight
    [snapshot_every] the entries between snapshots
    [rejoin_as_new] "a wiped replica must rejoin before it votes"
    [checksums] "checksums detect damaged records"
    [loss_ppm] the share of lost messages
    [retry_us] the clients' retry interval
    [timeout_us] the clients' timeout
    [lease_us] the nodes' heartbeat interval
    [grace_us] the time until a silent node counts as lost
    [toleration_us] the time for which pods stay on a lost node
    [pods_per_node] the limit of pods per node
   *[other] { $field }
  } from { $old } to { $new }
repeat-idea-unset = remove { $field } from the manifest
repeat-idea-assign = set { $field } to { $value }
repeat-idea-recreate = use the Recreate strategy
repeat-idea-tolerate = let the pods tolerate { $keys }
repeat-idea-no-schedule = taint with NoSchedule instead of NoExecute
repeat-idea-stricter-budget = make the budget protect all but one of these pods
repeat-idea-prompt-readiness = probe readiness every 2 s from the start
repeat-idea-key = add the missing keys to { $name }
repeat-idea-required-resources = state the resources that the quota limits
repeat-idea-sidecars = run the Job's servers as native sidecars
repeat-idea-limit-range = lift the LimitRange's limits
repeat-idea-odd-spread = spread { $total } replicas over 3 { $kind ->
    [regions] regions
   *[zones] zones
  }
repeat-idea-move-leader = move the leadership to a healthy replica after { $delay_us }
repeat-idea-nearest-leader = keep the leader in { $region }
repeat-idea-restart = bring the lost nodes back within { $delay_us }
repeat-idea-out-of-service = mark the killed nodes out of service after { $delay_us }
repeat-idea-no-bugs = switch the planted bugs off

repeat-input-protocol = protocol
repeat-input-replicas = replicas
repeat-input-replicas-of-workload = pods
repeat-input-placement = replicas per zone
repeat-input-compute-nodes = compute nodes
repeat-input-zones = zones
repeat-input-regions = regions
repeat-input-round-trip = round trip
repeat-input-election-timeout = election timeout
repeat-input-heartbeat = heartbeat
repeat-input-disk-sync = disk sync
repeat-input-scheduler = scheduler
repeat-input-policy = policy
repeat-side-policy = policy { $value }
repeat-side-scheduler = { $value ->
    [default] spreading the pods
    [binpack] packing the pods
   *[other] { $label } { $value }
  }
repeat-input-initial = starting with a leader
repeat-input-seed = seed
repeat-input-action = action
repeat-input-order = order at { $time_us }
repeat-input-network-authentication = authentication
repeat-input-consensus-pre-vote = pre-vote
repeat-input-consensus-check-quorum = stepping down without a quorum
repeat-input-kube-toleration-us = toleration
repeat-input-kube-grace-us = node grace period
repeat-input-kube-lease-us = node heartbeat
repeat-input-cpu-milli = CPU request
repeat-input-memory-mib = memory request
repeat-input-resources-requests-cpu = CPU request
repeat-input-resources-requests-memory = memory request
repeat-input-resources-limits-cpu = CPU limit
repeat-input-kube-pod-gc-us = force-deletion delay
repeat-input-kube-detach-us = volume detach delay
repeat-input-strategy-type = strategy
repeat-input-resources-limits-memory = memory limit
repeat-side = { $label } { $value }
repeat-side-protocol = { $value }
repeat-side-replicas = { $count } { $count ->
    [one] replica
   *[other] replicas
  }
repeat-side-compute-nodes = { $count } compute { $count ->
    [one] node
   *[other] nodes
  }
repeat-side-zones = { $count } { $count ->
    [one] zone
   *[other] zones
  }
repeat-side-regions = { $count } { $count ->
    [one] region
   *[other] regions
  }
repeat-side-retries = { $count ->
    [0] no retries
    [one] 1 retry
   *[other] { $count } retries
  }
repeat-side-pre-stop = { $count ->
    [0] no preStop sleep
   *[other] a preStop sleep of { $count } s
  }
repeat-side-replica = { $has ->
    [yes] reading a replica's own state
   *[no] reading through the leader
  }
repeat-side-network-authentication = { $value ->
    [yes] with authentication
   *[no] without authentication
  }
repeat-side-transfer = { $has ->
    [yes] the leader moves at { $time_us }
   *[no] the leader stays
  }
repeat-side-action = { $has ->
    [yes] with
   *[no] without
  } { $action }
repeat-side-replicas-of-workload = { $has ->
    [no] no fixed number of pods
   *[yes] { $count } { $count ->
    [one] pod
   *[other] pods
  }
  }
repeat-side-consensus-pre-vote = { $value ->
    [yes] with pre-vote
   *[no] without pre-vote
  }
repeat-side-consensus-check-quorum = { $value ->
    [yes] a cut-off leader steps down
   *[no] a cut-off leader stays
  }
repeat-side-timeout-ms = request timeout { $value } ms
repeat-side-cpu-milli = CPU request { $value }m
repeat-side-memory-mib = memory request { $value } MiB
repeat-side-via = { $has ->
    [yes] sending to one replica
   *[no] sending to the leader
  }
repeat-name-original = the original
repeat-name-unchanged = no change

repeat-verdict-none = { $final ->
    [no] { $name }: no verdict yet. A difference in a few runs can be luck.
   *[yes] No verdict: { $count } { $count ->
    [one] seed
   *[other] seeds
  } cannot tell design from luck.
  }
repeat-verdict-better = { $name }: better{ OPTIONAL($change, before: ", as ") }.
repeat-verdict-worse = { $name }: worse{ OPTIONAL($change, before: ", as ") }.
repeat-verdict-mixed = { $name }: a trade-off{ OPTIONAL($change, before: ", in which ") }.
repeat-verdict-unclear = { $name }: no clear difference.
repeat-verdict-not-exercised = { $name }: not exercised. Nothing in this run puts the change to a test.
repeat-verdict-both-down = Both sides are still down at the end.
repeat-verdict-qualified = Not every action could be repeated.
repeat-change = { $way ->
    [fell] { $label } fell from { $old } to { $new }
    [rose] { $label } rose from { $old } to { $new }
    [equal] { $label } { $old } on both sides
   *[none] { $label } { $new } against { $old }
  }
repeat-open = over { $value } ({ $figure ->
    [job_us] unfinished
    [episode_us] ongoing
   *[other] still down
  }{ $count ->
    [0] {""}
   *[other] {" "}in { $count } of { $seeds } seeds
  })
repeat-trend-better = Better in { $count } of { $seeds }
repeat-trend-worse = Worse in { $count } of { $seeds }
repeat-trend-higher = Higher in { $count } of { $seeds }
repeat-trend-lower = Lower in { $count } of { $seeds }
repeat-trend-unclear = No clear difference
repeat-trend-likely = Probably { $loss ->
    [yes] worse: higher
   *[no] better: lower
  } in { $count } of { $seeds }
repeat-trend-same = The same
repeat-trend-open = Neither has ended
repeat-trend-incomparable = Not comparable: one side does less
repeat-trend-not-exercised = Not exercised on both sides
repeat-trend-rare = Much { $loss ->
    [yes] slower
   *[no] faster
  } in { $count } of { $total }
repeat-property-availability = Availability
repeat-property-performance = Performance
repeat-property-consistency = Consistency
repeat-property-fault-tolerance = Fault tolerance
repeat-property-scalability = Scalability
repeat-property-security = Security
repeat-property-load-balance = Load balance
repeat-rest = { OPTIONAL($unchanged, before: "Unchanged: ", after: ". ") }{ OPTIONAL($idle, before: "Not exercised: ", after: ".") }

repeat-note-failed = { $name }: { $action } { $status ->
    [partial] was only approximated
   *[other] could not be repeated
  } in { $count } of { $seeds } { $seeds ->
    [one] seed
   *[other] seeds
  } ({ $problem }).
repeat-note-more = Further actions that were not repeated in full: { $count }.
repeat-note-violated = { $name }: a check was violated in { $count } of { $seeds } { $seeds ->
    [one] seed
   *[other] seeds
  }.
repeat-list-slowdown = { $cause }, and operations then took { $mean_us } on average in this run.
repeat-list-trimmed = { $subject } { $note }
repeat-note-trimmed = The events around some actions are not stored with this run. These actions keep their names, which may have other roles now.
repeat-note-nemesis = Random faults are drawn again on each side, so they can differ.
repeat-note-inputs = More than one input differs, so the result is that of all together.
repeat-note-shortened = { $name }: its stage stands still during { $length_us } of quiet time, which its own times and totals leave out.
repeat-note-extended = Both sides continue { $length_us } past the original, to show how it ends.
repeat-note-version = Another version of Synod recorded this run. Both sides were simulated again with this one.
repeat-created = Repeated as run { $run }. Watch both at { $url }
repeat-not-repeated = "{ $action }" at { $time_us } was not repeated in full: { $problem }.
repeat-unset = not set
repeat-action-remove-node = remove { $node }
repeat-verdict-same-design = Both sides have the same cluster and actions, so any difference between them is luck.
repeat-verdict-both-failing = Requests still fail on both sides at the end.
repeat-verdict-incomparable = { $name }: not comparable.
repeat-verdict-skipped = { $changed ->
    [yes] This
   *[no] The other
  } side did not face { $action }{ $count ->
    [0] {""}
   *[other] {" "}in { $count } of { $seeds } seeds
  }.
repeat-verdict-less-work = { $changed ->
    [yes] This
   *[no] The other
  } side has less to do: it drops or reduces { $action }.
repeat-verdict-rare = { $loss ->
    [yes] It is much slower in { $count } of { $total } seeds, and much faster
   *[no] It is much faster in { $count } of { $total } seeds, and much slower
  } in { $others ->
    [0] none
   *[other] { $others }
  }.
repeat-problem = { $kind }{ OPTIONAL($names, before: " (", after: ")") }
repeat-verdict-problems = { $form ->
    [avoids] It avoids { $kinds }
    [ends] It no longer ends with { $kinds }
    [adds] It adds { $kinds }
   *[keeps] Only this side ends with { $kinds }
  }{ $count ->
    [0] {""}
   *[other] {" "}in { $count } of { $seeds } seeds
  }.
repeat-note-until = Only the first { $length_us } of both runs are compared.
repeat-note-recurs = { $name }: the problem recurs in { $count } of { $total } seeds.
repeat-note-skipped = Periods in which nothing could change were counted at their last rates, instead of being simulated.
repeat-note-released-gaps = An earlier version shortened both runs, so their times and figures differ from the original's.
repeat-taken = { $has ->
    [yes] taken
   *[no] left out
  }
repeat-question = we were to { $title }
repeat-subject = { $form ->
    [work] the work
    [outage] the outage
    [slowdown] the slowdown
   *[other] the problem "{ $kind }"
  }
repeat-fate-gone = { $name }: { $subject } is gone, as { $change }.
repeat-fate-shorter = { $name }: { $subject } is { $cost ->
    [yes] smaller
   *[no] shorter
  }, as { $change }.
repeat-fate-longer = { $name }: { $subject } is { $cost ->
    [yes] larger
   *[no] longer
  }, as { $change }.
repeat-fate-new = { $name }: only this side has { $subject }, as { $change }.
repeat-fate-same = { $name }: { $subject } is about the same, with { $change }.
repeat-fate-unclear = { $name }: no clear difference in { $subject }, with { $change }.
repeat-fate-absent = { $name }: with other seeds, neither side has { $subject }.
repeat-fate-too-early = { $name }: too early to tell, because { $subject } has not ended.
repeat-figure-length = { $outage ->
    [yes] outage length
    [pods] time without a serving pod
   *[no] time with the problem
  }
repeat-figure-slowdown = mean latency after the fault
repeat-figure-cost = { $label } in this incident
repeat-label-better = Better
repeat-label-slightly-better = Slightly better
repeat-label-worse = Worse
repeat-label-better-elsewhere = Better in another way
repeat-label-worse-elsewhere = Worse in another way
repeat-label-mixed = A trade-off
repeat-label-unclear = No clear difference
repeat-label-not-exercised = Not exercised
repeat-label-incomparable = Not comparable
repeat-label-too-early = Too early to tell
repeat-label-still-down = Still down
repeat-label-still-fails = Still fails
repeat-verdict-futile = { $name }: { $job ->
    [yes] the Job still fails
   *[no] still down at the end
  }{ $count ->
    [0] {""}
   *[other] {" "}in { $count } of { $seeds } seeds
  }.
repeat-verdict-other-form = What remains on this side is another problem: { $kinds }.
repeat-verdict-early = { $changed ->
    [yes] This
   *[no] The other
  } side had not yet elected its first leader for { $action }.
repeat-verdict-missed = With more nodes, { $action } may simply miss these pods.
repeat-label-void = Did not take effect
repeat-verdict-void = { $name }: the change did not take effect.
repeat-verdict-deviation = { $reason ->
    [autoscaler] The autoscaler set { $workload } to
   *[unplaced] The cluster gave { $workload } only
  } { $count } { $count ->
    [one] pod
   *[other] pods
  } instead of { $requested }.
repeat-verdict-likely-loss = Probably worse: { $change }.
repeat-verdict-unhelped = It does not clearly help with { $kind }.
repeat-verdict-remaining = It still ends with { $kinds }.
repeat-verdict-one-zone = Losing zone { $zone } would still take { $lost } of the { $total } replicas, and with them the majority.
repeat-side-as-run = { $name } ({ $count } in effect)
repeat-price-machines = { $count } more { $count ->
    [one] machine
   *[other] machines
  }
repeat-price-pods = { $count } more { $count ->
    [one] pod
   *[other] pods
  }
repeat-price-zones = { $count } more { $count ->
    [one] zone
   *[other] zones
  }
repeat-price-regions = { $count } more { $count ->
    [one] region
   *[other] regions
  }
repeat-price-tolerance = tolerates { $count } failed { $count ->
    [one] replica
   *[other] replicas
  } fewer
repeat-price-elections = a risk of needless elections on a slow network
repeat-price-failover = a longer wait after a leader fails
repeat-price-pre-vote = one more round trip before each election
repeat-price-disks = faster disks
repeat-price-eviction = a risk of needless evictions after a brief fault
repeat-price-authentication = keys to manage, and CPU time (not simulated)
repeat-price-retries = more load during failures, and a request may run twice
repeat-price-requests = less CPU is reserved, so real work may be slower
repeat-price-pre-stop = pods take longer to stop
repeat-price-readiness = rollouts wait for each new pod
repeat-price-budget = drains may have to wait
repeat-price-larger-nodes = larger compute nodes
repeat-price-check-quorum = a leader may step down on a slow network
repeat-price-batches = larger messages and log entries
repeat-price-late-eviction = pods on a lost node are replaced later
repeat-price-force-deletion = a pod may be replaced while it still runs
repeat-price-cpu = { $count }m more CPU per pod
repeat-price-memory = { $count } MiB more memory per pod
repeat-price-cpu-limit = each pod may use { $count }m more CPU
repeat-price-memory-limit = each pod may use { $count } MiB more memory
repeat-price-sound-network = a network to monitor and repair
repeat-price-sound-disks = disks to monitor and replace
repeat-price-sound-clocks = a time service to run
repeat-price-maintenance = work on these nodes has to wait
repeat-price-leader-reads = reads fail while the leader cannot be reached
repeat-price-less-memory = less memory is reserved, so a node may run out
repeat-price-priority = other pods may wait or be preempted
repeat-price-fewer-retries = brief failures reach the users
repeat-price-waiting = users may wait longer for a response
repeat-price-shorter-timeout = slow requests fail instead of finishing
repeat-price-shorter-queue = a burst of requests is rejected sooner
repeat-price-version = the new version is not deployed
repeat-price-rollout = rollouts take { $new_us } instead of { $old_us }
repeat-price-two-versions = two versions need room to run at once
repeat-price-disruption = more pods may be down at once
repeat-price-quota = the namespace may use more of the cluster
repeat-price-attempts = a broken Job takes longer to fail
repeat-price-deadline = a stuck Job runs for longer
repeat-price-spread = pods may wait for a suitable node
repeat-price-any-node = pods may run on unsuitable nodes
repeat-price-grace = a hung pod takes longer to stop
repeat-price-pre-stop-sleep = pods take { $count } s longer to stop
repeat-price-cached-image = a node may run an outdated image
repeat-price-late-readiness = a broken pod gets requests for longer
repeat-price-startup = a container that hangs at startup is restarted later
repeat-price-liveness = a hung container is restarted later
repeat-price-no-liveness = a hung container is never restarted
repeat-price-mirror = a registry mirror to run
repeat-price-endpoints = more frequent updates of the balancer
repeat-price-confirmed-reads = each read waits for a quorum
repeat-price-skipped-runs = a scheduled run may not complete
repeat-price-shared-nodes = one failure may take several pods
repeat-price-unset = { $field ->
    [storageClassName] an empty volume of the default class: any old data is left behind
    [runAsNonRoot] the container may run as root
    [hostPort] the pods cannot be reached at their nodes' ports
    [postStart] the work of the postStart hook is not done
    [priorityClassName] the pods have only the default priority
    [behavior] the number of pods may change more abruptly
    [podFailurePolicy] every failure is retried, even a hopeless one
   *[other] whatever needed { $field } must do without it
  }
repeat-price-faster-cpu = faster CPUs
repeat-price-learner = a learner adds no fault tolerance until it is promoted
repeat-price-recreate = no pod serves during a rollout
repeat-price-shared-volume = storage and a program that allow several writers
repeat-price-short-grace = a pod may be killed before it has finished its work
repeat-price-latency = operations take { $new } instead of { $old } while healthy
repeat-price-none = None known
repeat-price-displaced = { $workload } runs { $count } { $count ->
    [one] pod
   *[other] pods
  } fewer
repeat-price-stalled = the rollout stalls unfinished
repeat-price-left-out = the purpose of { $action } is not achieved
repeat-price-restored = any benefit of your value of { $field } is lost
repeat-price-transfer = someone must notice the slow leader
repeat-price-preferred-leader = someone must move the leadership back after each election
repeat-price-handover = no leader for { $length_us } during the transfer
repeat-price-repair = someone or something must repair a node that fast
repeat-price-out-of-service = someone must confirm that the node is shut down, and remove the taint later
repeat-price-idle-pods = the autoscaler keeps { $count } more { $count ->
    [one] pod
   *[other] pods
  } even without load
repeat-price-peak-pods = room for up to { $count } more { $count ->
    [one] pod
   *[other] pods
  } at a peak
repeat-price-pool = the pool may grow by { $count } more { $count ->
    [one] machine
   *[other] machines
  }
repeat-price-headroom = more pods for the same load
repeat-price-replication = the program must share or replicate its data between pods (not simulated)
repeat-price-unordered = pods no longer start and stop in order
repeat-price-one-pod = a new workload has one pod until it is scaled
repeat-price-gradual = rollouts replace fewer pods at once, and may need room for extra ones
repeat-price-late-binding = a pod waits while its volume is created
repeat-price-sidecars = the work starts only after its sidecars
repeat-price-limit = a pod that exceeds its limit is throttled or killed
repeat-price-registry = the nodes depend on the registry
repeat-price-early-readiness = more probes, and a pod may get requests before it has warmed up
repeat-price-balancer = the balancer must track each pod's open requests
repeat-price-discovery = clients must know and reach all replicas
repeat-price-election-quorum = an election needs { $count } more { $count ->
    [one] replica
   *[other] replicas
  }
repeat-price-commit-quorum = a commit needs { $count } more { $count ->
    [one] replica
   *[other] replicas
  }
repeat-price-cross-zone = more messages between zones
repeat-price-fragmentation = more nodes are in use, so a large pod may find no room
repeat-price-heartbeats = more heartbeats
repeat-price-rejoin = a wiped replica cannot vote until a quorum has readmitted it
repeat-price-checksums = a replica with a damaged record needs repair before it serves
repeat-price-detach = a volume may be corrupted
repeat-list-work = This run had no outage or error, so each change is judged by how fast the work gets done.
repeat-list-none-helps = None of these changes clearly helps with this.
repeat-list-api-server = The usual remedy is a second API server, which Synod cannot simulate.
repeat-list-program = The usual remedy is to fix the program, which Synod cannot simulate.
repeat-list-empty = Synod has no change to suggest for this run. Try one of your own.
repeat-switch = { $value ->
    [yes] on
   *[no] off
  }
repeat-shown = { $label } by the end: { $value }
repeat-shown-violated = { $figure } · { $count } { $count ->
    [one] check
   *[other] checks
  } violated
repeat-other-ending = What if { $replica } had answered { $order ->
    [first] first
   *[later] later
  }?
