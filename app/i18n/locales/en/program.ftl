### The dashboard's panels for a test of node programs.

program-workload = Workload
program-nodes-up = Nodes up
program-phase = Phase
program-phase-starting = Starting
program-phase-running = Running
program-phase-recovery = Recovery
program-phase-final-reads = Final reads
program-phase-ended = Ended
program-phase-aborted = Aborted
program-mode = Mode
program-mode-deterministic = Deterministic
program-mode-real-time = Real time
program-mode-deterministic-about = The program runs in virtual time. The same seed and options reproduce this run, except for faults that you inject here.
program-mode-real-time-about = The program runs in real time, so the speed stays at 1× and the seed does not reproduce this run.

program-operations = Operations
program-operations-about = The client operations that have ended. A failed one had no effect, and one with an unknown outcome may have had one.
program-outcomes = { $ok } ok, { $failed } failed, { $unknown } unknown
program-availability = Availability
program-availability-about = The share of the operations that succeeded.
program-latency = Latency
program-latency-about = The median and the 99th percentile of the operations that succeeded. Messages from and to clients have no delay.
program-stable-latency = Stable latency
program-stable-latency-about = The time from an acknowledgement to the last read that lacks the element. Lost elements are not counted.
program-messages = Messages
program-messages-about = The messages between nodes and services, divided by the number of operations.
program-per-operation = per operation

program-inputs = Received messages
program-with-stderr = With stderr
program-node-filter = Receiving node
program-all-nodes = All nodes
program-earlier = Show earlier messages
program-no-inputs = No messages up to this point.
program-no-stderr = Nothing was written to stderr up to this point.
program-received = { $node } received from { $src } at { $at } s

program-status-valid = Valid
program-status-invalid = Invalid
program-status-unknown = Unknown
program-status-error = Error
program-show-invalid = Go to the violation
program-show-error = Go to the failure
program-verdict-pending = The history is checked when the test ends.
program-no-verdict = The test was stopped before its end, so it has no verdict.
program-proof = Operations that show the anomaly
program-proof-missing = Operations that are not loaded: { $count }
program-final = final { $request }
program-outcome-ok = ok
program-outcome-failed = failed
program-outcome-unknown = outcome unknown

## One message for each anomaly that a workload can report.

program-anomaly-lost = An element was acknowledged, but a node's final read does not contain it.
program-anomaly-duplicated = A value that must be unique was returned twice.
program-anomaly-unexpected = A read returned a value that no client had sent by then.
program-anomaly-wrong-echo = The response contains a different value than the request.
program-anomaly-out-of-bounds = A read returned a sum outside the range that the additions allow.
program-anomaly-impossible-sum = A read returned a sum that no possible combination of the additions gives.
program-anomaly-not-linearizable = No order of these operations both explains their results and respects real time.
program-anomaly-inconsistent-offsets = Two different messages have the same offset in one log.
program-anomaly-duplicate = One message is at two offsets of a log.
program-anomaly-lost-write = A message was acknowledged, but polls returned later offsets and never this one.
program-anomaly-poll-skip = A client's polls skipped an offset that holds a message.
program-anomaly-nonmonotonic-poll = A client's polls returned offsets that did not increase.
program-anomaly-nonmonotonic-send = A client's later send received an offset that is not higher than that of an earlier one.
program-anomaly-premature-commit = A committed offset is beyond a message that no poll had returned, so consumers would skip that message.
program-anomaly-unseen = An acknowledged message was never returned, not even by the final polls.
program-anomaly-G0 = Write cycle: transactions overwrote each other's writes, so none of them can have come first.
program-anomaly-G1a = Aborted read: a read returned a value from an operation that failed.
program-anomaly-G1b = Intermediate read: a transaction saw a value that another one overwrote before it committed.
program-anomaly-G1c = Circular information flow: transactions read or overwrote each other's writes in a cycle.
program-anomaly-G-single = Read skew: a transaction missed a write of another transaction that must have come before it.
program-anomaly-G2-item = Write skew: transactions missed each other's writes, so no serial order explains their reads.
program-anomaly-internal = A transaction's read contradicts its own earlier reads or writes.
program-anomaly-garbage-read = A read returned a value that no transaction wrote. A key without a value must be read as null.
program-anomaly-future-read = A read returned a value that was only written later.
program-anomaly-dirty-update = A committed transaction built on the write of a transaction that failed.
program-anomaly-duplicate-elements = A list contains an element twice, although it was appended once.
program-anomaly-incompatible-order = Two reads of a list disagree: neither is a prefix of the other.
program-anomaly-lost-update = Several transactions read the same value of a key and then all wrote it, so an update was lost.
program-anomaly-no-serial-order = No serial order of these transactions explains their reads.
program-anomaly-no-snapshot-order = No order of snapshots and commits explains the reads of these transactions.
program-cycle-realtime = { $explanation } The cycle includes the order of the transactions in real time.
program-cycle-process = { $explanation } The cycle includes the order of one client's transactions.

## Programs that report the state of a Raft.

program-waiting = { $count } waiting
program-majority-not-seen = { $summary }, but a majority was not seen for { $count } of the commits
program-rules-checked = These rules held in the reports: { $rules }.
program-rules-not-confirmed = Not confirmed, because too few copies had been reported at the time of a commit: { $rules }.
program-rules-not-checked = Not checked, because the reports lack a field or had nothing to check: { $rules }.
program-rule-one-vote = With two votes in one term, two candidates can both get a majority. A vote must be on disk before it is sent. (Raft, 5.2)
program-rule-one-leader = A candidate needs votes from a majority of different nodes, all given in its current term. (Raft, 5.2)
program-rule-terms = A node that forgets its term may obey an outdated leader. The term must be on disk before the node responds. (Raft, 5.1)
program-rule-log-matching = Logs with an entry of the same index and term must be equal up to it. A follower accepts entries only if it has the one before them. (Raft, 5.3)
program-rule-leader-completeness = Every later leader must have each committed entry. That depends on who gets a vote, on when an entry counts as committed, and on logs that survive a crash. (Raft, 5.4)
program-rule-agreement = A committed entry is permanent: no node may remove it, or commit another one at its index. (Raft, 5.4.3)
program-rule-commit-rule = A leader commits an entry of its own term once a majority has it. Older entries are committed only along with such an entry. (Raft, 5.4.2)
program-rule-election-restriction = A node votes only for a candidate whose log is at least as up to date as its own. Compare the terms of the last entries first, and then their indexes. (Raft, 5.4.1)
