repeat-error-commands = This run has { $count } commands, and at most { $most } can be repeated. Rewind it, or use --until, to repeat its beginning.
repeat-error-too-long = Repeating this takes about { $count } events, and the limit is { $most }. Choose a smaller cluster or load, or rewind the run (--until) to repeat its beginning.
repeat-error-overflow = The changed run produced over { $most } events, and was stopped. Choose a smaller cluster or load.
repeat-error-seeds = A run of this length allows no more seeds than { $most }.
repeat-error-action = This run has no action { $number }.{ OPTIONAL($numbers, before: " Its actions are ", after: ".") }
repeat-error-not-editable = Action { $number } cannot be edited in this way. Only the fields of a single command can change.
repeat-error-edit = Action { $number }: { $problem }
repeat-error-experiment = There is no experiment "{ $name }". The experiments are { $names }.

repeat-action = "{ $action }" at { $time_us }
repeat-action-partition = cut off { $nodes }
repeat-action-manifest = apply { $objects }
repeat-action-delete-pod = delete { $name }
repeat-action-delete-job = delete { $name }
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
repeat-role-zone = a zone without the leader
repeat-role-leader-zone = the leader's zone
repeat-role-minority = a minority without the leader
repeat-role-leader-minority = a minority with the leader
repeat-missing = { $role ->
    [leader] there was no leader
    [holder] no running node had such a pod
    [idle] no compute node was idle
    [pod] there was no such pod
    [job] there was no such Job
    [message] no such message was in flight
    [zone] no zone was left
   *[other] no such replica was running
  }
repeat-unneeded = not needed

repeat-idea-without = { $action } had not happened
repeat-idea-protocol = it used { $name }
repeat-idea-replicas = there were { $total } replicas
repeat-idea-nodes = there were { $total } compute nodes
repeat-idea-zones = there were 3 zones
repeat-idea-regions = there were 3 regions
repeat-idea-binpack = the scheduler packed the pods
repeat-idea-default = it used the default scheduler
repeat-idea-check-quorum = a leader without a quorum stepped down
repeat-idea-authentication = messages were authenticated
repeat-idea-leader-reads = reads went through the leader
repeat-idea-retries = { $value ->
    [0] requests were not retried
   *[other] failed requests had { $value } retries
  }
repeat-idea-policy = the balancer used { $value }
repeat-idea-pre-stop = pods had a preStop sleep of { $seconds } s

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
repeat-input-seed = seed
repeat-input-time-us = time
repeat-input-network-authentication = authentication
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
repeat-side-action = { $has ->
    [yes] with
   *[no] without
  } { $action }
repeat-name-original = the original
repeat-name-unchanged = no change

repeat-verdict-none = { $final ->
    [no] No verdict yet. A difference in a few runs can be luck.
   *[yes] No verdict: { $count } { $count ->
    [one] seed
   *[other] seeds
  } cannot tell design from luck.
  }
repeat-verdict-better = { $name }: better, as { $gain }{ OPTIONAL($price, before: "; the price is that ") }.
repeat-verdict-worse = { $name }: worse, as { $price }.
repeat-verdict-mixed = { $name }: a trade-off, as { $gain }, but { $price }.
repeat-verdict-unclear = { $name }: no clear difference{ OPTIONAL($price, before: " in the outcome, but ") }.
repeat-verdict-not-exercised = { $name }: not exercised. Nothing in this run puts the change to a test.
repeat-verdict-both-down = { $sentence } Both sides are still down at the end.
repeat-verdict-qualified = { $sentence } Not every action could be repeated.
repeat-change = { $label } { $falls ->
    [yes] fell
   *[no] rose
  } from { $old } to { $new }
repeat-open = over { $value } ({ $figure ->
    [job_us] unfinished
   *[other] still down
  }{ $all ->
    [yes] {""}
   *[no] {" "}in { $count }
  })
repeat-trend-better = Better in { $count } of { $seeds }
repeat-trend-worse = Worse in { $count } of { $seeds }
repeat-trend-higher = Higher in { $count } of { $seeds }
repeat-trend-lower = Lower in { $count } of { $seeds }
repeat-trend-unclear = No clear difference
repeat-trend-same = The same
repeat-trend-open = Neither has ended
repeat-trend-incomparable = Not comparable: one side answers fewer
repeat-trend-not-exercised = Not exercised on both sides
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
repeat-note-trimmed = The events around some actions are not stored with this run. These actions keep their names, which may have other roles now.
repeat-note-nemesis = Random faults are drawn again on each side, so they can differ.
repeat-note-inputs = More than one input differs, so the result is that of all together.
repeat-note-shortened = Quiet gaps of { $length_us } in total were left out on both sides. All times refer to the shortened runs.
repeat-note-extended = Both sides run { $length_us } longer than the original, so that the last action has its effect.
repeat-note-version = Another version of Synod recorded this run. Both sides were simulated again with this one.
repeat-created = Repeated as run { $run }. Watch both at { $url }
repeat-not-repeated = "{ $action }" at { $time_us } was not repeated in full: { $problem }.
repeat-unset = not set
repeat-action-remove-node = remove { $node }
repeat-verdict-same-design = Both sides have the same cluster and actions, so any difference between them is luck.
repeat-verdict-both-failing = { $sentence } Requests still fail on both sides at the end.
repeat-note-until = Only the first { $length_us } of both runs are compared.
repeat-taken = { $has ->
    [yes] taken
   *[no] left out
  }
repeat-role-largest-zone = the zone with the most replicas
