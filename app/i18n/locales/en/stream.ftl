# The stage's stream. An event or command without a message here uses its `event-*` or `command-*` message.

stream-label = What is happening
stream-problems = Problems
stream-live = Live
stream-folded = Earlier events of this kind
stream-no-problems = Nothing is wrong at this moment.
stream-at = at { $time } s
stream-effect = { $title }{ OPTIONAL($facts, before: " (", after: ")") }
stream-more-effects = It has { $count } more { $count ->
    [one] effect
   *[other] effects
  }
stream-network-partitioned = { $nodes } { $count ->
    [one] was
   *[other] were
  } cut off
stream-campaign-started = { $node } timed out and began an election
stream-leader-ready = { $node } became the leader, with ballot { $ballot }
stream-value-chosen = { $writes } was chosen, with { $count } { $count ->
    [one] vote
   *[other] votes
  }
stream-operation-ended = { $client } got no result for its operation
stream-put-key = { $client } sent the write { $key }={ $value }
stream-get-key = { $client } asked for the value of { $key }
stream-pod-bound = The scheduler picked { $node } for pod { $pod }
stream-pod-evicted = Pod { $pod } was evicted from { $node }
stream-container-lost = { $restarting ->
    [yes] Pod { $pod } starts again on { $node }
   *[no] Pod { $pod } was lost when { $node } restarted
  }
stream-job-finished = Job { $job } { $condition ->
    [Complete] completed
   *[other] failed
  }
stream-kubernetes-stopped = Kubernetes stopped without its API server
stream-set-rate = { $what ->
    [stop] Client traffic was stopped
   *[rate] Client traffic was set to { $rate } per second
  }{ OPTIONAL($client, before: " for ") }
stream-set-requests = Requests to { $service } { $what ->
    [stop] were stopped
    [rate] were set to { $rate } per second
    [policy] now use the policy { $policy }
   *[other] have new settings
  }
