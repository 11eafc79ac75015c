# The stage: menus, gestures and labels.

stage-more = More…
stage-back = Back to the drawing

## Replicas

stage-paxos-round = ballot { $round }
stage-raft-round = term { $round }
stage-reaches = reaches { $count }/{ $all }
stage-one-way = one-way links
stage-only-way = only { $src }→{ $dst }
stage-side-cut-off = Cut off: { $count } of { $all }
stage-side-majority = Majority: { $count } of { $all }
stage-zone = zone { $zone }
stage-claims-to-lead = claims to lead
stage-took = in { $span }
stage-slow-disk = slow disk
stage-uses = uses { $replica }
stage-refusal = no, too old
stage-paxos-refusal = no, promised { $round }
stage-refusal-term = no, term is { $round } now
stage-refusal-rival = no, supports { $rival }
stage-refusal-log = no, log too old
stage-paxos-promise-has = promise, has { $entry }
stage-has = has { $entry }
stage-awaits-task = awaits task { $task }
stage-awaits-leader = waits for a leader
stage-awaits-unnamed = awaits a result
stage-intruder-forged = forged { $message }
stage-intruder-claims = claims to be { $node }
stage-intruder-rejected = rejected it
stage-intruder-accepted = was fooled
stage-intruder-stored = stored { $write }
stage-expand = Expand
stage-time-out = Time out now (run for leader)
stage-restarted-timed-out = { $node } restarted and timed out before it could catch up
stage-restart-time-out = Restart and run for leader with its old log
stage-follow-election = Follow its election
stage-isolate-zone = Isolate zone { $zone }
stage-pre-vote = Pre-vote is on: a timeout starts no election while a majority still hears from { $leader }.
stage-fact-none = none
stage-fact-nobody = nobody
stage-fact-paxos-round = Ballot
stage-fact-paxos-vote = Promised to
stage-fact-paxos-committed = Chosen up to slot
stage-fact-paxos-entry = { $slot }, in ballot { $round }
stage-fact-raft-round = Term
stage-fact-raft-vote = Voted for
stage-fact-raft-committed = Commit index
stage-fact-raft-entry = { $slot }, in term { $round }
stage-fact-last = Last entry

## Clients

stage-task-name = task { $task }
stage-task-result = { $task }: { $answer }
stage-invitation = Write…
stage-request = Key and value, such as x=7
stage-write = Write
stage-read = Read
stage-via = Send to
stage-via-unreachable = { $node } (unreachable)
stage-via-any = any replica, with retries

## Messages

stage-deliver-message = Deliver now
stage-drop-message = Drop
stage-delay-message = Delay by 1 s
stage-duplicate-message = Duplicate
stage-message-done = { $action }: done.
stage-also-here = Also here: { $message }
stage-messages = Messages in flight…
stage-families = Message types…

## The network

stage-network = Network
stage-network-hint = Drag across links to cut them
stage-heal-network = Heal the network
stage-line-separates = separates { $nodes } from the rest
stage-click-to-heal = Click to heal
stage-all-machines = Show every machine

## Manual delivery

stage-delivery = Manual delivery
stage-delivery-automatic = Automatic delivery
stage-waiting = { $count ->
    [0] No message waits
    [one] 1 message waits
   *[other] { $count } messages wait
  }
stage-deliver = Deliver
stage-deliver-all = Deliver all
stage-nothing-waits = No message waits. Fire a timer, or send a request.
stage-no-leader = No leader can commit.
stage-timers-wait = Choose whose election timer expires.
stage-timer-election = Election timeout
stage-timer-heartbeat = Heartbeat and resend
stage-timer-campaign = Ask for votes again
stage-timer-quorum = Step down
stage-timer-catchup = Catch up
stage-timer-batch = Close the batch
stage-timer-resend = Resend
stage-timer-retry = Try again
stage-timer-session = Client timeout
stage-timer-next = Next request

## The state editor

stage-paxos-acceptor-count = { $count } { $count ->
    [one] acceptor
   *[other] acceptors
  }
stage-state-open = Enter a state…
stage-state-title = Start from a state
stage-state-replicas = Replicas
stage-state-paxos-acceptors = Acceptors
stage-state-question = Question (optional)
stage-state-raft-hint = Type each log as its terms, such as "1 1 4", and press Enter for the next replica. A value may follow a term: "4 x=2".
stage-state-paxos-hint = Type a ballot and a value, such as "3.1 x=2" for round 3 of s1. A comma starts the next slot, an empty cell is a hole, and a final * means chosen.
stage-state-paxos-single-hint = Type what each acceptor has accepted as a ballot and a value, such as "3.1 blue" for round 3 of p1.
stage-state-defaults = You can also paste one replica per line. Grey values are filled in for you.
stage-state-grid = The replicas' state
stage-state-cell = { $node }, entry { $index }
stage-state-term = Term
stage-state-vote = Vote
stage-state-commit = Commit
stage-state-role = Role
stage-state-paxos-promised = Promised
stage-state-paxos-accepted = Accepted
stage-state-follower = follower
stage-state-leader = leader
stage-state-up = running
stage-state-down = crashed
stage-state-down-leader = crashed leader
stage-state-checking = Checking…
stage-state-no-questions = Synod computes answers only for a given state of up to nine replicas with the usual names, and without planted bugs.
stage-state-questions = Questions about the starting state
stage-state-entered = This run starts from a given state.
stage-state-too-long = A log has at most { $limit } entries, so this text does not fit here.
stage-state-history = How it can arise
stage-state-play = Play
stage-state-clear = Clear
stage-state-link = The link carries the state and the question. It opens here if the state breaks a rule.
stage-state-copy = Copy link
