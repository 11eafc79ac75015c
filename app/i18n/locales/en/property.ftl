property-availability = Whether users get an answer when they ask.
property-performance = How long users wait for an answer.
property-consistency = Whether all replicas agree on what was written.
property-fault-tolerance = How many more replicas can fail before the cluster stops.
property-scalability = How the work grows with the cluster. Each added replica costs the leader more messages.
property-security = Whether an intruder can make the replicas believe a forged message.
property-load-balance = How evenly the work is shared between the machines.
property-uptime = { $down } of downtime in { $span }, so the uptime is { $share } %.
property-no-downtime = No downtime in { $span }.
property-median = { $count ->
    [one] The last { $reads ->
        [yes] read
       *[no] write
      } took { $span }.
   *[other] The median of the last { $count } { $reads ->
        [yes] reads
       *[no] writes
      } is { $span }.
  }
property-slowed = The network is slowed down, so that you can see the messages.
property-throughput = The cluster answers { $rate } requests a second.
property-latest-unanswered = The latest request got no result.
property-no-requests = No client has been answered in the last minute.
property-stalled = Clients get no answers now, so there is no wait to measure.
property-replicas-equal = { $replicas } had the same data at slot { $slot }.
property-replicas-differ = The replicas had different data at slot { $slot }.
property-quorum = { $voters } { $voters ->
    [one] replica works
   *[other] replicas work together
  }, and a quorum is { $needed }.
property-spare = So { $count } more may fail.
property-fatal = Without { $nodes }, there would be no quorum.
property-messages-per-entry = { $messages } { $messages ->
    [one] message
   *[other] messages
  } ÷ { $entries } { $entries ->
    [one] entry
   *[other] entries
  } = { $ratio }.
property-authentication = { $on ->
    [yes] Each message carries a code that only its real sender can produce.
   *[no] Messages are not authenticated, so anybody can claim to be a replica.
  }
property-bad-messages = Bad messages: { $rejected } rejected, { $accepted } accepted.
property-pods-per-node = { $pods } { $pods ->
    [one] pod
   *[other] pods
  } ÷ { $nodes } { $nodes ->
    [one] node
   *[other] nodes
  } = { $mean }.
property-pod-range = The emptiest node runs { $fewest }, and the fullest { $most }.
property-unit-pods = pods per node, { $fewest } to { $most }
property-unit-pods-equal = on each node
property-unit-problem = with a problem
property-try-write = Write a value
property-try-kill = Kill a replica
property-try-forge = Forge a message
property-try-tasks = Submit { $count } { $count ->
    [one] task
   *[other] tasks
  }
