follow-label = Steps
follow-title = Following { $subject }
follow-loading = Replaying the run ({ $done_ppm })…
follow-looking-ahead = Working out the steps…
follow-play = Just play
follow-branch = Continue in a branch
follow-fresh = Start a fresh cluster
follow-close = Stop following
follow-key-next = Next step of what you follow
follow-key-back = Previous step of what you follow
follow-not-begun = It has not begun at this moment.
follow-end-finished = That was the last step.
follow-end-open = Nothing else will happen to it soon, unless you act.
follow-end-cut = Later steps are not shown, because there are too many events.
follow-end-waiting = The next step has not happened yet.
follow-attempt = { $value } (attempt { $attempt })
follow-read-of = the read of { $key }
follow-unanswered-subject = { $subject } (no result)
follow-task = task { $name }
follow-pod = pod { $name }
follow-pods = pods { $name }
follow-new-task = the new task
follow-election-of = { $node }'s election
follow-rival-entry = a new leader's first entry
follow-paxos-first-entry = the leader's first entry
follow-raft-first-entry = the new leader's no-op

## The algorithms' phases

follow-paxos-phase-1 = Prepare
follow-paxos-phase-2 = Promise
follow-paxos-phase-3 = Accept
follow-paxos-phase-4 = Decide
follow-paxos-phase-5 = Learn
follow-raft-phase-1 = Campaign
follow-raft-phase-2 = Vote
follow-raft-phase-3 = Append
follow-raft-phase-4 = Commit
follow-raft-phase-5 = Apply
follow-kubernetes-phase-1 = Submit
follow-kubernetes-phase-2 = Schedule
follow-kubernetes-phase-3 = Run
follow-kubernetes-phase-4 = Result
follow-note-at-election = done at election
follow-paxos-note-votes = { $count } given, { $needed } needed
follow-raft-note-votes = { $count } given, { $needed } needed
follow-note-copies = { $count } stored, { $needed } needed
follow-note-replies = { $count } of { $needed } replies
follow-note-learned = { $count } of { $of }
follow-note-failed = failed
follow-note-lost = lost
follow-note-skipped = not needed
follow-note-unknown = unknown
follow-note-not-stopped = not yet stopped
follow-note-stopped = stopped
follow-note-evicted = evicted
follow-note-deleted = deleted
follow-note-node = on { $node }
follow-note-unschedulable = no node fits

## Faults

follow-event = { $text }.
follow-duplicated = A copy of { $node }'s message to { $to } is on its way.
follow-message-dropped = The { $kind } message from { $src } to { $dst } was lost{ $reason ->
    [cut] {" "}at a cut link
    [down] , because { $dst } is down
    [crash] {" "}when { $dst } crashed
   *[other] {""}
  }.
follow-delivered = { $node } receives the { $kind } message from { $sender }.
follow-message-released = The { $kind } message from { $src } is on its way to { $dst } again.
follow-message-held = The { $kind } message from { $src } waits at { $dst }, which is paused.
follow-message-moved = The { $kind } message from { $src } to { $dst } will arrive at another time.
follow-message-stopped = The { $kind } message from { $src } to { $dst } is held until you release it.

## The client

follow-requested = Client { $node } is asked for { $value }.
follow-sent = Client { $node } sends { $value } to { $to }.
follow-retried = Client { $node } sends { $value } again, to { $to }.
follow-redirect = { $node } is not the leader, so it turns { $to } away{ OPTIONAL($leader, before: " and refers it to ") }.
follow-busy = { $node } cannot take { $value } yet, and tells { $to } to try again.
follow-answered = Client { $node } receives the response to { $value }: { NAME($status) }.
follow-read = Client { $node } receives the response: { $key } is { $result }.
follow-read-nothing = Client { $node } receives the response: { $key } has no value.
follow-client-crashed = Client { $node } crashes before it has a response to { $value }.
follow-unknown-redirect = Client { $node } hears that { $sender } is not the leader and knows of none. { $read ->
    [yes] The read has no result.
   *[no] The outcome is unknown: { $sender } may have proposed { $value } earlier.
  }
follow-unknown-expired = Client { $node } hears that its session has expired, so the outcome of { $value } is unknown.
follow-gave-up = Client { $node } stops waiting. { $read ->
    [yes] The read has no result.
   *[no] It cannot know whether { $value } will take effect.
  }

## Elections

follow-prevote = { $node } timed out. Pre-vote is on, so it first asks whether the others would vote for it.
follow-prevote-granted = { $node } would vote for { $to }.
follow-prevote-refused = { $node } would not vote for { $to }.
follow-prevote-lost = Too many replicas refused { $node }'s pre-vote, so it starts no election.
follow-prevote-ended = { $node } hears from the leader { $leader }, and abandons its pre-vote.
follow-paxos-campaign = { $node } chooses the new ballot { $ballot }, and starts saving it to its disk.
follow-raft-campaign = { $node } becomes a candidate, and starts saving the new term { ROUND($ballot) } to its disk.
follow-paxos-asked = { $node } wants to lead. It sends prepare to the others, with its new ballot { $ballot } (round { ROUND($ballot) }, by { $node }).
follow-raft-asked = { $node } wants to lead in the new term { ROUND($ballot) }. It votes for itself, and asks the others for their votes.
follow-paxos-asked-again = { $node } sends prepare again to those that have not promised.
follow-raft-asked-again = { $node } sends RequestVote again to those that have not voted for it.
follow-paxos-granted = { $node } { $count ->
    [one] promises
   *[other] promise
  } to ignore ballots older than { $ballot }.
follow-raft-granted = { $node } { $count ->
    [one] votes
   *[other] vote
  } for { $to } in term { ROUND($ballot) }.
follow-paxos-refused = { $node } rejects ballot { $ballot } of { $to }.
follow-raft-refused = { $node } refuses to vote for { $to }.
follow-paxos-vote-arrived = { $node } receives { $sender }'s promise.
follow-raft-vote-arrived = { $node } receives { $sender }'s vote.
follow-vote-repeated = { $node } receives { $sender }'s reply again. Each replica counts only once.
follow-refusal-arrived = { $node } receives { $sender }'s refusal.
follow-stepped-down = { $node } steps down, because { $reason ->
    [outbid] it has learned of a newer election
    [no-quorum] too few replicas have replied to it in time
    [not-recovered] it could not commit its first entry in time
    [behind] the membership has changed since its election
    [overtaken] the log has moved on without it
    [removed] it was removed from the cluster
    [transferred] it was asked to hand over the leadership
   *[other] its program decided to
  }.
follow-cannot-reach = { $node } starts an election, but reaches too few replicas to win it.
follow-cannot-win = { $node } has lost the election in term { ROUND($ballot) }: { $refusers } refused it. Go back to see why.
follow-paxos-failed-outbid = { $node } learns of a higher ballot, and gives up ballot { $ballot }.
follow-raft-failed-outbid = { $node } learns of a later term or another leader, and gives up its election.
follow-paxos-failed-no-quorum = { $node } did not get enough promises for ballot { $ballot } in time.
follow-raft-failed-no-quorum = { $node } did not get enough votes in term { ROUND($ballot) } in time.
follow-raft-failed-rejected = { $node } cannot win term { ROUND($ballot) }, because too many replicas have refused.
follow-paxos-failed-behind = { $node } learns that the membership has changed, and abandons ballot { $ballot }.
follow-raft-failed-behind = { $node } learns that the membership has changed, and stops campaigning in term { ROUND($ballot) }.
follow-paxos-elected = { $log ->
    [yes] { $node } becomes the leader of ballot { $ballot }.
   *[no] { $node } has enough promises, and asks the acceptors to accept { $value }.
  }
follow-raft-elected = { $node } becomes the leader of term { ROUND($ballot) }.

## Replication

follow-given = In the given state, { $value } is stored on { $nodes }.
follow-paxos-proposed = { $node } proposes { $value } for slot { $slot }, and sends accept to the others.
follow-raft-proposed = { $node } gives { $value } index { $slot }, and sends AppendEntries to the others.
follow-paxos-proposed-late = { $node } proposes { $value } for slot { $slot }. It does not know that a newer leader has had another value chosen there.
follow-raft-proposed-late = { $node } gives { $value } index { $slot }. It does not know that a newer leader has committed another entry there.
follow-paxos-adopted = The new leader { $node } finds { $value } in slot { $slot }, and proposes it again with ballot { $ballot }.
follow-raft-adopted = { $node }, the leader of term { ROUND($ballot) }, has { $value } in its log and sends it on.
follow-paxos-adopted-other = { $node } has enough promises, but must propose { $other } instead of { $value }.
follow-resent = { $node } has no confirmation from { $to }, and sends { $value } again.
follow-paxos-stored = { $log ->
    [yes] { $node } { $count ->
        [one] accepts { $value } in slot { $slot }, and stores it on disk.
       *[other] accept { $value } in slot { $slot }, and store it on disk.
      }
   *[no] { $node } accepts the proposal, and stores it on disk.
  }
follow-raft-stored = { $node } { $count ->
    [one] stores
   *[other] store
  } { $value } at index { $slot }.
follow-program-requested = A client sends { $value } to { $to }.
follow-program-sent = { $node } sends { $type } to { $to }.
follow-stored-already = { $node } already has { $value }, and confirms it again.
follow-rejected = { $node } rejects { $to }'s request to store { $value }.
follow-reply-arrived = { $node } learns that { $sender } has stored { $log ->
    [yes] { $value }
   *[no] it
  }.
follow-reply-repeated = { $node } receives { $sender }'s confirmation again, and ignores it: each replica counts only once.
follow-paxos-chosen = { $log ->
    [yes] { $value } is chosen in slot { $slot }: { $node } has the votes of { $voters }.
   *[no] The value is chosen: { $node } has the votes of { $voters }.
  }
follow-raft-chosen = { $node } commits { $value }: it is on { $voters }.
follow-chosen-again = { $value } is decided too. The replicas recognise the retry, so it takes effect only once.
follow-paxos-lost = { $other } is chosen in slot { $slot } instead, so { $value } is lost there.
follow-raft-lost = { $other } is committed at index { $slot } instead, so { $value } is lost there.
follow-contradicted = { $node } decides on { $other } where { $value } was already decided. That breaks the protocol's guarantee.
follow-rival-stored = { $node } stores { $other } in the position of { $value }.
follow-overwritten = { $node } overwrites { $value } with { $other }.
follow-raft-overwritten = { $node } overwrites { $value } at index { $slot } with { $other }.
follow-removed = { $node } removes { $value }, because its log conflicts with the leader's.
follow-superseded = { $node } learns of the value that was decided instead, and ignores its copy of { $value }.
follow-paxos-learned = { $log ->
    [yes] { $node } { $count ->
        [one] learns that { $value } is chosen, and applies it.
       *[other] learn that { $value } is chosen, and apply it.
      }
   *[no] { $node } learns the chosen value, and saves it.
  }
follow-raft-learned = { $node } { $count ->
    [one] learns that { $value } is committed, and applies it.
   *[other] learn that { $value } is committed, and apply it.
  }
follow-learned-while-writing = { $node } learns that { $value } is committed, and applies it while its own copy is still being written to disk.
follow-learned-snapshot = { $node } receives a snapshot that includes { $value }.

## Tasks

follow-submitted = The API server receives the task, and passes it to the storage nodes.
follow-submission-retried = The API server has not reached a working leader yet, and tries { $to }.
follow-submission-unknown = The API server crashes, and will not retry. The task is lost unless a request that it has already sent is committed.
follow-submission-lost = The task is lost: it was only in the API server's memory when that crashed, and no leader has taken it. Add it again.
follow-object-stored = The storage nodes have committed the task's { $kind }. Its controller creates a pod next.
follow-queued = { $value } is committed to the log, and joins the scheduler's queue.
follow-pinned = { $value } is committed to the log. It names { $node }, so it skips the scheduler.
follow-replaced = { $value } replaces the lost pod, and joins the scheduler's queue.
follow-picked = The scheduler on { $node } picks { $target }, and proposes the binding as entry { $slot }.
follow-bound = The binding is committed: { $value } belongs to { $node }.
follow-unschedulable = { $value } fits on no node, so it waits in the queue.
follow-started = The kubelet on { $node } starts { $value }.
follow-restarted = The kubelet on { $node } restarts a container of { $value }.
follow-reporting = The kubelet on { $node } reports the state of { $value } to { $to }.
follow-reported = The state of { $value } is committed to the log: { NAME($state) }.
follow-terminating = The deletion of { $value } is committed to the log.
follow-deleted = { $value } is deleted.
follow-task-sent = Client { $node } sends { $value } to the API server.
follow-task-resent = Client { $node } has no confirmation, and keeps sending { $value }. Its ID prevents duplicates.
follow-rerun = The Job controller creates a new pod for { $value }, which starts again from the beginning.
follow-job-ended = { $outcome ->
    [Complete] The log records that { $value } is complete.
    [Deleted] { $value } is deleted.
   *[other] The log records that { $value } has failed.
  }
follow-task-returning = The API server sends the outcome of { $value } to client { $to }.
follow-task-answered = { $outcome ->
    [Complete] { $node } receives the result of { $value }{ OPTIONAL($answer, before: ": ") }.
    [Failed] { $node } learns that { $value } has failed.
    [Deleted] { $node } learns that { $value } was deleted, so it gets no result.
   *[other] { $node } learns that { $value } was rejected ({ $outcome }).
  }
follow-task-abandoned = Client { $node } crashes and forgets { $value }. It may still run, but nobody will receive its result.
follow-job = the Job of tasks { $name }
follow-tasks = tasks { $name }
follow-new-job = the new Job
follow-note-running = running
follow-note-lingering = not stopped yet
follow-note-endless = none: it never ends
follow-note-preempting = preempting

## Controllers

follow-node-phase-1 = Fail
follow-node-phase-2 = Detect
follow-node-phase-3 = Evict
follow-node-phase-4 = Replace
follow-drain-phase-1 = Cordon
follow-drain-phase-2 = Evict
follow-drain-phase-3 = Stop
follow-drain-phase-4 = Replace
follow-scale-phase-1 = Request
follow-scale-phase-2 = Reconcile
follow-scale-phase-3 = Schedule
follow-scale-phase-4 = Ready
follow-rollout-phase-1 = Request
follow-rollout-phase-2 = Start new
follow-rollout-phase-3 = Ready
follow-rollout-phase-4 = Stop old
follow-note-wanted = has { $count }, wants { $of }
follow-note-left = { $count } left
follow-note-stalled = stalled
follow-request-kept = After { $waited_us }, { $pod } is still one of the balancer's endpoints.
follow-request-removed = Only now does the balancer remove { $pod } from its endpoints.
follow-request-failed = The request fails after { $latency_us }, because { $outcome ->
    [no-service] the Service does not exist
    [no-match] the Service's selector matches no pod
    [no-port] no pod has the Service's target port
    [no-ready] the balancer knows of no ready pod
    [node-down] the pod's node was down
    [unreachable] the network lost the request or its response
    [pod-stopped] the pod had stopped listening
    [not-listening] the pod was still starting
    [wrong-port] nothing listens on the target port
    [reset] the container ended before it answered
    [queue-full] the pod's queue was full
   *[timeout] no response arrived in time
  }.
follow-request-answered = The response arrives after { $latency_us }.
follow-request-retried = The attempt fails, and the balancer tries again.
follow-request-sent-stale = The balancer gets no updates from the control plane. It uses its last list, and sends the request to { $pod } on { $node }.
follow-request-sent = The balancer believes that { $pod } on { $node } is ready, and sends it the request.
follow-node-silent = Heartbeats from { $value } have stopped. { $known ->
    [yes] The control plane has already noticed.
   *[no] The control plane does not know yet.
  }
follow-node-detected = The node controller marks { $node } unreachable. { $evicting ->
    [yes] Any pods on it stay until their tolerations expire.
   *[no] It postpones evictions, because other nodes have failed too.
  }
follow-node-back = The control plane hears from { $node } again, so no further pod is evicted from it.
follow-node-replaced = Pods from { $value } that have a ready replacement: { $count }.{ $lost ->
    [0] {""}
   *[other] {" "}Pods that have no controller to replace them: { $lost }.
  }
follow-drain-requested = The API server is asked to drain { $value }.
follow-cordoned = { $node } is cordoned, so the scheduler gives it no new pods.
follow-drain-empty = { $value } is cordoned, and has no pods to evict.
follow-drain-cancelled = { $value } is no longer cordoned, which ends the drain.
follow-change-requested = The API server receives a request for { $value }, and passes it to the storage nodes.
follow-change-rejected = The request is rejected: { $why }
follow-change-unknown = The API server no longer waits for a response. It is unknown whether the request will take effect.
follow-spec-changed = The log records the wanted number of pods for { $value }: { $count }.
follow-template-changed = The log records another pod template for { $value }, with the image { $image }.
follow-autoscaled = The autoscaler scales { $value } to { $count }.
follow-resized = The Deployment controller scales the ReplicaSet of { $image } from { $before } to { $count }.
follow-stalled = { $value } has made no progress within its deadline. Kubernetes reports this, but does not undo the change.
follow-workload-ready = { $value } is up to date, with { $count } of { $count } ready.
follow-workload-deleted = { $value } is deleted.
follow-pods-created = The controller finds too few pods, and creates { $is_task ->
    [yes] a pod for { $pods }
   *[no] { $pods }
  }.
follow-pods-bound = The scheduler binds { $pods } to { $nodes }.
follow-pods-unschedulable = The scheduler finds no node for { $pods }.
follow-pods-preempted = The scheduler preempts { $pods } on { $nodes }, to make room for a pod of higher priority.
follow-pods-ready = The log records { $pods } as running and ready on { $nodes }.
follow-pods-succeeded = The log records { $pods } as finished.
follow-pods-failed = The log records { $pods } as failed.
follow-pods-crashed = A container of { $pods } exits with an error on { $nodes }.
follow-pods-evicted = The control plane stops waiting for { $nodes }, and evicts { $pods }.
follow-pods-drained = The eviction of { $pods } from { $nodes } is allowed, and committed to the log.
follow-pods-protected = A disruption budget blocks the eviction of { $pods }. The drain keeps trying.
follow-pods-deleted = The deletion of { $pods } is committed to the log.
follow-pods-removed = The control plane removes { $is_task ->
    [yes] the old pod of { $pods }
   *[no] { $pods }
  }.

## The step lines

follow-line-step = Step
follow-line-step-about = Pause, and go through each step: { $subject }
follow-line-invite-consensus = Write a value to see its five steps.
follow-line-invite-task = Submit a task to see its four steps.
follow-line-empty-consensus = The steps of the next write appear here.
follow-line-empty-task = The steps of the next task appear here.
follow-line-election = Elect { $node }
follow-line-write = Write
follow-line-read = Read
follow-line-read-key = Read { $key }
follow-line-task-count = { $count } { $count ->
    [one] task
   *[other] tasks
  }
follow-line-unnamed-task = Task
follow-line-placement = { $task } on { $node }
follow-line-the-write = the write
follow-line-the-read = the read
follow-line-paxos-outbids = { $node } sends prepare too. Its ballot { $ballot } beats { $other }: the higher round wins, and then the higher name.
follow-line-needs = { $node } needs { $needed } of { $of }, counting itself.
follow-line-paxos-reported = { $senders } { $count ->
    [one] reports
   *[other] report
  } { $entry }. In each open slot, { $node } must propose the newest value that its quorum reports.
follow-line-paxos-adopted = { $node } wins. It must propose { $entry } again, because the promise of { $sender } reported it.
follow-line-paxos-reported-late = The promise of { $sender } reports { $entry }, but too late: { $node } has already won with { $voters }.
follow-line-paxos-won = { $node } wins with the promises of { $voters }. It asks the others to accept an empty first entry.
follow-line-raft-won = { $node } wins with the votes of { $voters }. It asks the others to append its first entry, a no-op.
follow-line-covered = The election covered the first two steps.
follow-line-placement-is-write = The placement is a write. The election covered its first two steps.
follow-line-counts = { $node } decides once { $needed } of { $of } have confirmed.
follow-line-telling = Its next message tells the others.
follow-line-behind = { $missing } will have to catch up.
follow-line-misdirected = Client { $node } has sent { $value } to { $to }, which is not the leader now.
follow-line-unreachable = The network is cut between { $node } and { $to }.
follow-line-no-leader = { $value } waits for a leader.
follow-line-no-quorum = { $node } needs { $needed } of { $of } replicas, but { $missing } cannot answer.
follow-line-refused = { $node } needs { $needed } of { $of } votes, but was refused by { $refusers }.
follow-line-refused-log = Its log is too old.
follow-line-refused-term = Its term is out of date.
follow-line-refused-rival = { $count ->
    [one] That replica supports
   *[other] They support
  } another candidate.
follow-line-not-elected = { $node } was not elected.
follow-line-deposed = { $node } won, but stopped leading before its first entry was decided.
follow-line-local = This read needs no log entry.
follow-line-recording = The storage nodes must record it in their log.
follow-line-picked = The scheduler compares the nodes, and picks { $node } for { $value }. The task starts once the log records that.
follow-line-assigned = The leader now sends { $value } to { $node }.
follow-line-running = The scheduler gave { $value } to { $node }.
follow-line-exited = { $value } has finished, which is reported to the leader.
follow-line-evicted = The pod of { $value } is evicted. Another attempt must go through the queue.
follow-line-no-room = No node had room for { $value }, so it waits in the queue.
follow-line-preempts = To make room for { $value }, the scheduler preempts pods of lower priority on { $node }.
follow-line-placing = The { $total } tasks join the queue in batches, and the scheduler places each. { $waiting } still { $waiting ->
    [one] has
   *[other] have
  } no node.
follow-line-all-placed = The scheduler has placed all { $total } tasks. The Job counts { $succeeded } as finished.
follow-line-silent = The leader gets no heartbeats from { $node }.
follow-line-expired = The heartbeats have been missing for too long.
follow-line-requeued = { $value } was evicted from { $from }, and starts over in the queue. The scheduler now picks { $node }.
follow-line-cannot-report = { $node } has finished { $value }, but cannot report it to the leader.
follow-line-returning = Then the API server sends the result to { $client }.
follow-line-node-down = { $value } cannot continue, because { $node } is down.
follow-line-deleted = The pod of { $value } is deleted.
follow-line-failed = The pod of { $value } has failed.
follow-decree-title = Ballot { $ballot }
follow-decree-invite = Propose a value to see its five steps.
follow-decree-empty = The steps of the next proposal appear here.
follow-decree-asked = { $node } sends prepare to the acceptors. It asks them to promise to ignore lower ballots.
follow-decree-promised = { $node } needs the promises of a majority, and has { $count } of { $of }.
follow-decree-voted = { $node } asks the acceptors to accept a value. It needs the votes of a majority, and has { $count } of { $of }.
follow-decree-chosen = A majority has accepted the value, so it is chosen. { $node } tells the learners.
follow-decree-learned = The value is chosen, and every learner has saved it.
follow-decree-outbid = { $node } gives up this ballot, because an acceptor has promised a higher one.
follow-decree-no-majority = { $node } needs a majority of the acceptors, but { $missing } cannot answer.
