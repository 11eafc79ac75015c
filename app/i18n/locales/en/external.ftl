# Messages that differ in a test of node programs. Each ID is `external-` followed by the ID that it overrides.

external-name-storage = node
external-event-message-delivered = { $dst } received a message{ OPTIONAL($body_type, before: " of type ") } from { $src }
external-event-message-held = A message from { $src } is queued at { $dst }, which is paused
external-event-message-dropped = A message from { $src } to { $dst } was lost ({ $reason })
external-event-message-stopped = A message from { $src } to { $dst } is held in flight
external-event-message-released = A message from { $src } to { $dst } was released
external-event-message-moved = A message from { $src } to { $dst } was rescheduled ({ $reason })
external-event-node-restarted = { $node } restarted as a new process
external-event-configuration-in-force = The nodes are { $members }
external-event-client-started = The clients started
external-event-operation-invoked = { $session } started its operation { $number }
external-event-operation-ended = { $session } finished its operation { $number }: { $status }
external-fault-ring-sentence = Each node can reach only its two neighbours
external-fault-bridge-sentence = The nodes are split in two; only { $node } can reach both sides
external-ui-view-checks = Result
external-ui-properties-title = Statistics
external-ui-diagram-lanes = Nodes
external-ui-fault-group-machines = Nodes
external-ui-every-machine = every node
external-ui-role-storage = node
external-ui-role-in-zone = { $role }
external-ui-selected-gone = Message { $id } is not in flight at this moment.
external-ui-chain-command = the test or a user sent this command
external-ui-toast-restart-node = Restarted { $node }.
external-ui-actions-disabled-in-past = You are viewing the past. Press L to return to live.
external-ui-mark-network-partitioned = partition
external-ui-mark-partition-healed = healed
external-ui-share-file = The run file contains the programs' output, so it opens and replays without them.
external-ui-share-too-long = The programs' output does not fit in a link. To show this test on another server, use the run file below.

## Programs that report the state of a Raft. A report says what changed, but not why.

external-ui-cluster-storage = Your Raft
external-ui-cluster-consensus = as its nodes report it
external-ui-cluster-client = clients
external-ui-grid-on-disk = last report
external-grid-commit = at { $time } s, as reported by { $node }
external-grid-fact-proposed = Term
external-grid-proposer = { ROUND($ballot) }
external-event-replica-started = { $node } reported its first state
external-event-leader-elected = { $node } reported that it won term { ROUND($ballot) }
external-event-value-chosen = { $node } committed entry { $slot } in term { ROUND($ballot) }
external-event-value-applied = { $node } raised its commit index to { $slot_to }
external-event-log-cut = { $node } removed its entries from index { $first } on
external-event-state-received = { $node } installed a snapshot of entry { $slot }
external-follow-end-open = No later report concerns it.
external-follow-raft-phase-5 = Learn
external-follow-raft-chosen = { $node } commits { $value }.
external-follow-raft-learned = { $node } learns that { $value } is committed.
external-follow-learned-while-writing = { $node } raises its commit index past the position of { $value }, but does not have that entry.
external-follow-removed = { $node } removes { $value } from its log.
external-follow-answered = The client receives the response to { $value }: { NAME($status) }.
external-follow-gave-up = The client stops waiting. It cannot know whether { $value } will take effect.
external-ui-band-no-leader = no leader for { $span }
