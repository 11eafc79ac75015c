# The log grid and the figures below the stage.

grid-known-elsewhere = committed, but this replica does not know it yet
grid-known-nowhere = committed, but no running replica knows it yet
grid-bars = Thin bars are the traffic and the cluster's own records.
grid-key-leader = leader
grid-key-ballot = promised ballot: round 2, of s4. Each round has a colour
grid-key-timer = time left before it starts an election
grid-key-votes = a candidate's votes
grid-key-stale = claims to lead, but cannot commit
grid-key-request = request
grid-key-response = response
grid-key-background = heartbeat or background message
grid-key-dropped = dropped message
grid-key-cut = cut link. Drag across a link to cut it
grid-key-side = cut off from the other replicas
grid-key-bar = background entry, committed
grid-key-open-bar = background entry, only stored
grid-key-gap = entries that do not fit
grid-key-violated = a rule was violated here
grid-key-marker = the replica knows the log is committed up to here
grid-key-cpu = a free CPU
grid-key-other-task = background task. A line shows progress
grid-key-heartbeat = time left before the node counts as unreachable. Each heartbeat, a grey dot, refills it
grid-key-token = your task on its way, or its result (✓)
grid-key-room = free CPUs when the scheduler chose. ✓ marks its choice
grid-key-finished = has ended, but the log does not record that yet
grid-key-running = your task, running
grid-key-pending = waiting for a node
grid-key-picked = has a node, but is not known to run yet
grid-key-terminating = stopping
grid-key-failing = failing
grid-is-unannounced = Slot { $slot } is chosen, but no running replica knows it yet
grid-on-majority = Entry { $slot } is on a majority, but no running replica has marked it as committed
grid-menu-title = Slot { $slot } on { $node }
grid-fact-entry = Entry
grid-fact-proposed = Proposed by
grid-proposer = { PROPOSER($ballot) }, in ballot { $ballot }
grid-fact-votes = Accepted by
grid-votes = { $nodes } ({ $needed } needed)
grid-fact-committed = Chosen
grid-commit = at { $time } s, when { $node } had heard from { $voters }
grid-fact-replaced = Replaced
grid-fact-state = State
# The entry must come last: it is struck through.
grid-replaced = replaced { $entry }
grid-follow = Follow this entry
grid-per-write = per write{ $slowed ->
    [yes] , slowed
   *[no] { "" }
  }
grid-per-read = per read

## Cell labels, of at most eight letters. `name` is empty if it does not fit.

grid-entry-no-op = no-op
grid-entry-leader-started = leader
grid-entry-snapshot = snapshot
grid-entry-put = write { $name }
grid-entry-get = read { $name }
grid-entry-cas = cas { $name }
grid-entry-del = delete { $name }
grid-entry-append = append
grid-entry-range = read
grid-entry-txn = write
grid-entry-bind = place { $name }
grid-entry-placed = { $name } on { $node }
grid-entry-succeeded = { $name } done
grid-entry-status = { $name } status
grid-entry-add = add { $name }
grid-entry-forget-node = drop { $name }
grid-committed-through = Chosen up to slot { $slot }
grid-entry-slots = { $count ->
    [one] Slot
   *[other] Slots
  } { $slots }
grid-has-votes = { $entry } is on { $votes } of { $members } { $members ->
    [one] replica
   *[other] replicas
  }
