# The stage's stream. An event or command without a message here uses its `event-*` or `episode-action-*` message.

stream-label = What is happening
stream-problems = Problems
stream-live = Live
stream-folded = Earlier events of this kind
stream-no-problems = Nothing is wrong at this moment.
stream-at = since { $time } s
stream-effect = { $title }{ OPTIONAL($facts, before: " (", after: ")") }
stream-network-partitioned = { $nodes } { $count ->
    [one] was
   *[other] were
  } separated from { HAS($others) ->
    [yes] { $others }
   *[no] the rest
  }
stream-machines = { $nodes } { $tag ->
    [node-killed] were killed
    [node-paused] were paused
    [node-resumed] resumed
    [node-restarted] restarted from their disks
    [node-unreachable] are unreachable: they stopped renewing their leases
   *[node-reachable] are renewing their leases again
  }
stream-links = { $count ->
    [one] The link { $links } was
   *[other] The links { $links } were
  } { $tag ->
    [link-cut] cut
   *[link-healed] healed
  }
stream-mark-replay = replay rejected
stream-mark-crash = { $node } crashed
stream-mark-isolate = { $node } { $way ->
    [deaf] cannot receive
    [mute] cannot send
   *[both] isolated
  }
stream-authentication-restored = Authentication is back to its original setting
stream-fault-ended = { $fault ->
    [isolate] The isolation
    [ring] The ring partition
    [bridge] The bridged partition
    [majority] The partition
    [link-delay] The message delay
    [link-loss] The message loss
    [link-duplication] The duplication of messages
    [link-reordering] The reordering of messages
    [link-bandwidth] The bandwidth limit
    [link-corruption] The corruption of messages
    [tamper] The tampering with messages
    [replay] The replay of messages
    [registry-down] The outage of the image registry
   *[other] The fault “{ $title }”
  } ended{ OPTIONAL($nodes, before: " for ") }
stream-removed = Events before { $at_us } were removed
stream-command = A command was given: { $command }
stream-campaign-started = { $node } timed out and began an election
stream-campaigns = { $nodes } began one election after another
stream-leader-ready = { $node } became the leader, with ballot { $ballot }
stream-message-altered = { $dst } rejected a message from { $src } that was altered on its way
stream-message-replayed = { $dst } rejected a replay of an earlier message from { $claims }
stream-pod-bound = { $is_task ->
    [yes] Task
   *[no] Pod
  } { $pod } was bound to { $node }
stream-pod-evicted = { $is_task ->
    [yes] Task
   *[no] Pod
  } { $pod } was evicted from { $node }
stream-container-lost = { $is_task ->
    [yes] Task
   *[no] Pod
  } { $pod } { $restarting ->
    [yes] starts again on { $node }
   *[no] was lost when { $node } restarted
  }
stream-job-finished = { $form ->
    [task] Task
    [tasks] Tasks
   *[job] Job
  } { $label } { $condition ->
    [Complete] completed
   *[other] failed
  }
stream-task-deleted = Deleting { $form ->
    [task] task
    [tasks] tasks
   *[job] Job
  } { $label } was requested
stream-task-requested = { $client } submitted { $form ->
    [task] task
    [tasks] tasks
   *[job] Job
  } { $label }
stream-task-answered = { $form ->
    [task] Task
    [tasks] Tasks
   *[job] Job
  } { $label } returned { $result }{ HAS($result) ->
    [yes] { "" }
   *[no] success
  }{ OPTIONAL($client, before: " to ") }
stream-kubernetes-stopped = Kubernetes stopped without its API server
stream-set-rate = { $what ->
    [stop] Client traffic was stopped
   *[rate] Traffic was set to { $rate } per second per client
  }{ OPTIONAL($client, before: " for ") }
stream-set-requests = Requests to { $service } { $what ->
    [stop] were stopped
    [rate] were set to { $rate } per second
    [policy] now use the policy { $policy }
    [retries] { $retries ->
        [0] are no longer retried
        [one] are now retried once
       *[other] are now retried up to { $retries } times
      }
   *[other] have new settings
  }

## What the receiver did with a message that was delivered by hand.

stream-kind = { $kind ->
    [accepted] vote
    [appended] acknowledgement
    [client-request] request
    [kube] Kubernetes message
    [nack] rejection
    [prevote] pre-vote request
    [prevote-reply] pre-vote
    [request-vote] vote request
   *[other] { $kind }
  }
stream-decision-down = { $dst } is down, so the { $what } from { $src } was lost
stream-decision-outdated = { $dst } rejected the { $what } from { $src }, because it has promised ballot { $promised }
stream-decision-paxos-promised = { $dst } promised ballot { $ballot } to { $src }, having promised none higher
stream-decision-paxos-accepted = { $dst } accepted the value of { $src } for slot { $slot }, having promised no higher ballot
stream-decision-voted = { $dst } voted for { $src }, whose log is at least as up to date
stream-decision-older-log = { $dst } refused its vote to { $src }, whose log is older
stream-decision-vote-taken = { $dst } refused its vote to { $src }, because it supports { $other } in this term
stream-decision-prevoted = { $dst } granted a pre-vote to { $src }, because it hears from no leader
stream-decision-prevote-refused = { $dst } refused a pre-vote to { $src }, { $why ->
    [log] whose log is older
    [leader] because it is the leader
   *[timer] because its own election timeout has not passed
  }
stream-decision-mismatch = { $dst } rejected the { $what } from { $src }, because it lacks the preceding entry { $slot } of term { $term }
stream-decision-repaired = { $dst } replaced its entries from { $slot } on, which conflict with the log of { $src }
stream-decision-stored = { $dst } stored the log of { $src } up to entry { $slot }, because the preceding entry matches
stream-decision-matched = { $dst } confirmed to { $src } that their logs match up to entry { $slot }
stream-decision-backed-up = { $dst } learned that the log of { $src } differs, and resent from entry { $slot }
stream-decision-followed = { $dst } accepted the heartbeat of { $src }, and reset its election timer
stream-decision-learned = { $dst } learned from { $src } that the log is decided up to { $slot }, and applied it
stream-decision-quorum = { $dst } counted the { $what } from { $src }, which completes a quorum
stream-decision-counted = { $dst } counted the { $what } from { $src }, but has no quorum yet
stream-decision-uncommitted = { $dst } learned that { $src } has entry { $slot }, but cannot commit it yet
stream-decision-surplus = { $dst } did not need the { $what } from { $src }, because it already had a quorum
stream-decision-ignored = { $dst } ignored the { $what } from { $src }, because it has given up ballot { $ballot }
stream-decision-denied = { $dst } learned that { $src } refuses to support it
stream-decision-defeated = { $dst } gave up, because after the refusal of { $src } it cannot get a majority
stream-decision-yielded = { $dst } gave up, because { $src } has promised the higher ballot { $higher }
stream-decision-redirected = { $dst } turned away the request of { $src }, because it is not the leader
stream-decision-proposed = { $dst } acts as the leader, so it proposed the request of { $src }
stream-decision-answered = { $dst } answered the { $what } from { $src }
