# The stage: menus, gestures and labels.

stage-more = More…
stage-back = Back to the drawing

## Replicas

stage-paxos-round = ballot { $round }
stage-raft-round = term { $round }
stage-reaches = group of { $count }/{ $all }
stage-one-way = one-way links
stage-time-out = Time out now (run for leader)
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

stage-invitation = Write…
stage-request = Key and value, such as x=7
stage-write = Write
stage-read = Read
stage-via = Send to
stage-via-unreachable = { $node } (unreachable)
stage-via-any = any replica, with retries

## Messages

stage-paxos-message = { $message }, ballot { $round }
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
