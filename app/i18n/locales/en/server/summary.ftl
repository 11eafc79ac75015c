# The lines of a run's summary. Those of actions and episodes are in episode.ftl.

summary-leader = { $node } became the leader
summary-outage = Outage of { $length_us }{ $ongoing ->
    [yes] { " " }so far
   *[no] { "" }
  }: { $cause }
summary-then = , then{ " " }
summary-cause-no-leader = no leader
summary-cause-no-quorum = no quorum
summary-cause-unreachable = no client could reach the leader
summary-cause-overloaded = the leader was overloaded
summary-cause-stalled = the leader answered no request
summary-cause-workload = no ready pod for { $workloads }
summary-unanswered = { $count ->
    [one] A client operation ended without a result
   *[other] The first of { $count } client operations without a result ended
  }
summary-requests-failed = { $count ->
    [one] A request to a Service failed
   *[other] { $count } requests to Services failed, starting here
  }
summary-tasks-finished = { $count ->
    [one] A task finished
   *[other] { $count } tasks finished, starting here
  }
summary-tasks-rerun = { $count ->
    [one] A task was rerun
   *[other] { $count } tasks were rerun, starting here
  }
summary-pods-evicted = { $count ->
    [one] A pod was evicted
   *[other] { $count } pods were evicted, starting here
  }
summary-pods-preempted = { $count ->
    [one] A pod was preempted
   *[other] { $count } pods were preempted, starting here
  }
summary-violation = Violation{ OPTIONAL($assumption, before: " (outside the fault model: ", after: ")") }: { $what }
summary-trimmed = The preceding { $length_us } are unknown: their events were not kept
summary-late-start = The talk's recording begins here. The figures leave out the preceding { $length_us }
summary-stopped = The rest is unknown, because of an internal error in the report: { $error }
summary-downtime = downtime
summary-range = From { $from_us } to { $to_us }{ $partial ->
    [yes] { " " }(retention removed earlier events)
   *[no] { "" }
  }:
summary-omitted = { $count } more { $count ->
    [one] line is
   *[other] lines are
  } not listed.
summary-headline-killed = { $count } { $count ->
    [one] leader
   *[other] leaders
  } killed
summary-headline-outages = { $count ->
    [0] No outage
    [one] 1 outage of { $length_us }
   *[other] { $count } outages, { $length_us } of downtime
  }
summary-headline-no-leader = No leader was elected
summary-headline-violated = { $count } { $count ->
    [one] check
   *[other] checks
  } violated
summary-resumed = The leader { $node } could commit again
summary-cause-requests = no request to { $services } succeeded
summary-headline-two-leaders = two leaders at once
summary-headline-election-loop = repeated elections
summary-headline-rollout-stalled = a rollout stalled
summary-headline-workload-not-started = a workload had trouble starting
summary-headline-task-unschedulable = tasks waited for a node
summary-headline-kubernetes-stopped = Kubernetes stopped
summary-headline-crash-loop = { $count ->
    [one] a crash loop
   *[other] { $count } crash loops
  }
summary-headline-drain-blocked = a drain was blocked
summary-headline-job-failed = { $count ->
    [one] a Job
   *[other] { $count } Jobs
  } failed
summary-headline-trimmed = partly unknown

## What people type when they search the runs; see app/history/search_terms.py.

summary-words-kill = kill | kills | killed | killing | crash | crashes | crashed | crashing | die | died | dies | dead | death | deaths | down | failure | failures | failed | fails | fail | lost | lose | shut down
summary-words-pause = pause | pauses | paused | freeze | froze | frozen
summary-words-restart = restart | restarts | restarted | reboot | rebooted | came back | comes back | brought back | revived
summary-words-partition = partition | partitions | partitioned | network partition | network partitions | network partitioned | network split | split | split brain | netsplit | cut off
summary-words-heal = heal | healed | repair | repaired
summary-words-election = election | elections | elected | elect
summary-words-failover = failover | failovers | leader change | leader changes | leader changed | new leader | new leaders | re-election
summary-words-outage = outage | outages | unavailable | unavailability | cluster down
summary-words-downtime = downtime | down time | down for
summary-words-unanswered = unanswered | timeout | timeouts | timed out
summary-words-violation = violation | violations | violated | safety violation | bug | bugs | unsafe
summary-words-rerun = rerun | reruns | reran | re-run | retried | rescheduled
summary-words-finish = finish | finished | completed | done | succeeded
summary-words-evict = evict | evicted | eviction | evictions
summary-words-preempt = preempt | preempted | preemption | preemptions
summary-words-write = write | writes | wrote | written
summary-words-rollout = rollout | rollouts | rolling update
summary-words-twice = ran twice | run twice | runs twice | executed twice | completed twice | finished twice | applied twice | took effect twice | duplicate execution | double execution
summary-words-lost-write = lost write | lost writes | write lost | writes lost | write was lost | writes were lost | write that was lost | write got lost | never took effect | data loss
summary-words-no-quorum = quorum | no quorum | lost quorum | lost the quorum | quorum lost | quorum was lost | quorum loss | loss of quorum | without quorum | no majority | lost majority | lost the majority | majority lost
summary-words-no-leader = no leader | leaderless | without a leader
summary-words-overloaded = overload | overloaded
summary-words-leader = leader | leaders | master | masters | primary
summary-words-follower = follower | followers
summary-words-compute = compute | worker | workers
summary-words-failed-request = failed request | failed requests | request failed | requests failed | dropped requests | lost requests
summary-words-more = > | more than | over | longer than | above
summary-words-least = >= | at least
summary-words-fewer = < | fewer than | less than | shorter than | under
summary-words-most = <= | at most
summary-words-plus = + | or more
summary-words-ms = ms | milliseconds
summary-words-seconds = s | sec | seconds | second
summary-words-minutes = min | minute | minutes
summary-words-and = and | then | with | but | after | before | during | ,
summary-words-several = several | multiple | many | repeatedly
summary-words-0 = no | zero | without | never | nobody | no one | nothing | none
summary-words-1 = one | once | single
summary-words-2 = two | twice | both | double
summary-words-3 = three | thrice
summary-words-4 = four
summary-words-5 = five
summary-words-6 = six
summary-words-7 = seven
summary-words-8 = eight
summary-words-9 = nine
summary-words-10 = ten
summary-words-ignored = the | the one | a | an | i | we | me | my | it | its | in | on | of | to | for | is | are | was | were | been | got | went | had | has | have | did | that | which | where | when | what | there | run | runs | find | show | times | time | node | nodes | replica | replicas | server | servers | in a row | exactly | different | happened | how | long | much | total | all | any | this | please

## How a search was understood. The lists of words only select a note.

summary-words-or = or | either
summary-words-not = not | except
summary-words-order = before | after | then | during
summary-words-split-brain = split brain
summary-note-or = Not understood: { $words }. A run must match every condition, so search for each alternative separately.
summary-note-not = Not understood: { $words }. To exclude something, use “no”, as in “no leader killed”.
summary-note-order = Not understood: { $words }. The order of events is not checked.
summary-note-failed-request = { $words } finds requests to Services. For client operations that timed out, search for “unanswered”.
summary-note-split-brain = { $words } finds any partition. For two leaders at once, filter by that episode.
summary-note-plain = Matched only as plain text: { $words }. Runs that use other words are missed; the filters are exact.
summary-note-ignored = Ignored: { $words }.
summary-note-follower = A replica counts as a follower only while there is a leader.
summary-note-no-condition = No condition was understood, so only names were searched. Try the filters.
summary-note-partial = Runs that are partly unknown, and may be listed or missed wrongly: { $count }.
summary-note-unreadable = Runs whose log could not be read, and may be listed or missed wrongly: { $count }.
summary-condition-text = Text “{ $words }”
summary-condition-count = count { $sign } { $count }
summary-condition-length = { $total ->
    [yes] total
   *[no] length
  } { $sign } { $seconds } s
summary-filter-protocol = Protocol
summary-filter-replicas = Replicas
summary-filter-action = Action
summary-filter-episode = Episode
summary-filter-downtime = Downtime
summary-filter-no-downtime = None
summary-filter-some-downtime = Some
summary-filter-least = At least { $seconds } s
summary-topic-kill = Node killed
summary-topic-pause = Node paused
summary-topic-restart = Restart
summary-topic-partition = Partition, isolation or cut link
summary-topic-heal = Repair
summary-topic-write = Write by hand
summary-topic-rollout = Rollout command
summary-topic-network = Network quality changed
summary-topic-disk = Disk fault
summary-topic-clock = Clock fault
summary-topic-forgery = Forged, altered or replayed message
summary-topic-membership = Membership change
summary-topic-election = Leader elected
summary-topic-failover = Leader change
summary-topic-outage = Outage
summary-topic-unanswered = Unanswered operation
summary-topic-violation = Violated check
summary-topic-rerun = Task rerun
summary-topic-finish = Task finished
summary-topic-evict = Pod evicted
summary-topic-preempt = Pod preempted
summary-topic-twice = Task or write that happened twice
summary-topic-lost-write = Write that never took effect
summary-topic-no-quorum = No quorum
summary-topic-no-leader = No leader
summary-topic-overloaded = Overloaded leader
summary-topic-leader = Leader
summary-topic-follower = Follower
summary-topic-compute = Compute node

## Incidents

summary-incident-label = Incident
summary-incident = { $cause }, and { $effect }
summary-incident-time = { $what } { $form ->
    [start] at the start
    [list] (at { $time_us })
   *[plain] at { $time_us }
  }
summary-incident-overload = The cluster was overloaded
summary-incident-unexplained = A problem without a known cause began
summary-incident-harm = { $kind ->
    [no-quorum] the cluster had no quorum for { $length_us }
    [no-leader] the cluster had no leader for { $length_us }
    [election-loop] the cluster held { $count } elections in a row
    [leader-stalled] the leader { $leader } answered no client for { $length_us }
    [clients-cut-off] { $affected } could not reach the leader for { $length_us }
    [two-leaders] { $leaders } each acted as the leader for { $length_us }
    [kubernetes-stopped] Kubernetes had no API server for { $length_us }
    [workload-down] { $affected } had no serving pod for { $length_us }
    [crash-loop] { $affected } kept crashing for { $length_us }
    [workload-not-started] { $affected } did not start for { $length_us }
    [rollout-stalled] the rollout of { $affected } stalled for { $length_us }
    [pods-not-ready] { $affected } lacked some of its pods for { $length_us }
    [pods-terminating] { $affected } waited for a terminating pod on { $node } for { $length_us }
    [task-unschedulable] { $affected } waited for a node for { $length_us }
    [task-interrupted] a task could not run for { $length_us }
    [task-backoff] { $affected } waited for a retry for { $length_us }
    [drain-blocked] the drain of { $node } was blocked for { $length_us }
    [job-failed] { $affected } failed
    [requests-failing] { $failures } { $failures ->
        [one] request
       *[other] requests
      } to { $affected } failed
    [unanswered] { $failures } { $failures ->
        [one] operation
       *[other] operations
      } got no result
    [stale-read] { $failures } { $failures ->
        [one] read
       *[other] reads
      } returned a stale value
    [write-overwritten] { $failures } uncommitted { $failures ->
        [one] write was
       *[other] writes were
      } overwritten
    [forgery-accepted] { $failures } forged, altered or replayed { $failures ->
        [one] message was
       *[other] messages were
      } accepted
    [task-failed] { $failures } task { $failures ->
        [one] attempt
       *[other] attempts
      } failed
   *[task-rerun] tasks got { $failures } more { $failures ->
        [one] attempt
       *[other] attempts
      }
  }{ $ongoing ->
    [yes] { " " }(ongoing)
   *[no] { "" }
  }
summary-incident-details = { $sentence }{ OPTIONAL($how, before: ": ") }{ OPTIONAL($contributing, before: ". Contributing: ") }{ OPTIONAL($others, before: ". Other effects: ") }
summary-incident-effect = { $title }{ OPTIONAL($facts, before: " (", after: ")") }{ $more ->
    [0] { "" }
   *[other] , and { $more } more like it
  }
summary-incident-reruns = { $count } { $count ->
    [one] task
   *[other] tasks
  } started over
