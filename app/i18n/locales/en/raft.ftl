# Messages that differ in Raft. Each ID is `raft-` followed by the ID that it overrides.

raft-event-leader-extended = { $node } has votes from configuration { $configuration } in term { ROUND($ballot) }
raft-event-conflicting-accept-seen = { $node } was asked to store two different entries at index { $slot } in term { ROUND($ballot) }
raft-event-replica-started = { $node } recovered the log up to index { $applied } from its disk
raft-event-replica-blank = { $node } has no server identity on its disk; it cannot vote until it rejoins
raft-event-replica-rejoined = { $node } rejoined as a new server (incarnation { $incarnation })
raft-event-configuration-chosen = Configuration { $number } was committed as entry { $slot }: { $change } { $member }
raft-event-configuration-in-force = Configuration { $number } took effect: { $members }; quorum: { $q1 }
raft-event-prevote-started = { $node } has not heard from a leader and started a pre-vote for term { $round }
raft-event-prepare-deferred = Election delayed: { $node } cannot vote in term { ROUND($ballot) } for another { $rest_us }, { $holder ->
    [none] because it has just started and may have granted a lease
   *[other] because it granted a lease to its leader
  }
raft-event-read-served = { $node } served a { $how } read of { $key } as of entry { $index }, bypassing the log
raft-event-read-as-is = { $node } served a local read of { $key } as of entry { $index }{ OPTIONAL($silent_us, before: ", ", after: " after it last heard from a leader") }
raft-event-campaign-started = { $node } is a candidate in term { ROUND($ballot) }
raft-event-campaign-failed = { $node } did not win term { ROUND($ballot) }
raft-event-ballot-promised = { $node } is in term { ROUND($ballot) }{ OPTIONAL(PROPOSER($ballot), before: " and supports ") }
raft-event-ballot-refused = { $node } learned that its term { ROUND($ballot) } is over; the current term is { ROUND($higher) }
raft-event-vote-cast = { $node } stored entry { $slot } of term { ROUND($ballot) }
raft-event-term-followed = { $node } learned of term { ROUND($ballot) } but has no vote in it
raft-event-entry-stored = { $node } stored entry { $slot } from the earlier term { ROUND($ballot) }
raft-event-entry-backed = { $node }'s copy of entry { $slot } now counts, because an entry of term { ROUND($ballot) } follows it
raft-event-value-chosen = Entry { $slot } was committed in term { ROUND($ballot) }
raft-event-value-applied = { $node } applied its log up to entry { $slot_to }
raft-event-leader-elected = { $node } won term { ROUND($ballot) } with votes from { $promised_by }
raft-event-leader-ready = { $node } is the leader in term { ROUND($ballot) }
raft-event-leader-stepped-down = { $node } stepped down as leader of term { ROUND($ballot) }
raft-rule-step-down-1 = if its term > currentTerm:
raft-event-leader-believed = { $node } follows { $leader } in term { ROUND($ballot) }
raft-event-votes-trimmed = { $node } compacted its log: entries { $first } to { $last } are in its snapshot
raft-event-state-received = { $node } was too far behind and installed a snapshot of entry { $slot } from { $sender }
raft-event-key-written = { $key } was set to { $value } in entry { $slot }
raft-event-key-deleted = { $key } was deleted in entry { $slot }
raft-event-session-opened = Entry { $slot } opened session { $session }{ $beside ->
    [0] { "" }
   *[other] { " " }and { $beside } more for the same client
  }
raft-event-write-superseded = A write from the leader of term { ROUND($ballot) } was ignored: term { ROUND($epoch) } had already started
raft-command-forge-prepare = forge a vote request from { $claims } to { $target }
raft-fault-forge-sentence = The intruder impersonates { $claims } and sends { $target } a vote request with a very high term
raft-fault-forge = Forge a vote request
raft-question-decided-why = Entry { $slot } was committed: { $voters } stored it
raft-question-next-leader-why = { OPTIONAL($promised_by, after: " voted for it: a majority") }
raft-title-check-one-value-per-ballot = One entry per index and term
raft-title-check-promises = Terms never decrease
raft-ui-diagram-chosen = committed
raft-learn-rule-one-leader = Each term has at most one leader, and a replaced leader stops acting as one in time.
raft-learn-rule-promises = A replica never goes back on its term or its vote, even after a restart.
raft-learn-rule-votes = A replica never stores an entry from the leader of a term earlier than its own.
raft-learn-rule-votes-safe = No replica stores an entry if an earlier term has committed another at its index, or still can.
raft-verdict-not-as-it-was = { $client } read a value of { $key } that differs from its value after index { $slot }{ OPTIONAL($value, before: ": ") }
raft-verdict-read-went-back = { $client } read { $key } as of index { $slot } after it had already seen index { $before }
raft-verdict-stale-read = { $node } served a read of { $key } as of index { $index } after a write at index { $slot } was acknowledged
raft-verdict-trimmed-before-applied = { $node } discarded entry { $slot } but has applied only up to index { $applied }
raft-verdict-quorums-do-not-meet = Configuration { $number } has { $members } { $members ->
    [one] member
   *[other] members
  }, so quorums of { $q1 } (elections) and { $q2 } (commits) may not intersect
raft-verdict-configuration-too-early = Configuration { $number }, committed at index { $slot }, takes effect at index { $from_slot }; it must wait { $window } { $window ->
    [one] entry
   *[other] entries
  }
raft-verdict-took-effect-twice = Operation { $number } of session { $session } took effect at index { $before } and again at index { $slot }
raft-verdict-states-differ = { $node } and { $other } both applied the log up to index { $slot }, but their states differ
raft-verdict-applied-before-chosen = { $node } applied entry { $slot }, which was not committed
raft-verdict-applied-another-value = { $node } applied an entry at index { $slot } that is not the committed one
raft-verdict-promise-not-recovered = { $node } restarted without the term or the vote that it had stored in term { ROUND($before) }
raft-verdict-vote-not-recovered = { $node } restarted without its stored entry { $slot }
raft-verdict-vote-not-stored = { $node } restarted with entry { $slot }, which it had deleted or never stored
raft-verdict-values-not-recovered = { $node } restarted with an entry that differs from the stored one, between indexes { $slot } and { $last }
raft-verdict-state-went-back = { $node } was at index { $before } and installed an older snapshot, of index { $slot }
raft-verdict-trimmed-before-saved = { $node } restarted at index { $slot }, but had compacted its log up to index { $trimmed }
raft-verdict-applied-with-a-gap = { $node } applied entry { $slot } after entry { $before }
raft-verdict-never-proposed = { $node } stored { $operation } at index { $slot }, which was never proposed
raft-verdict-chosen-without-promises = Entry { $slot } was declared committed in term { ROUND($ballot) }, whose leader had too few votes from that entry's voters
raft-verdict-two-values-in-one-ballot = Term { ROUND($ballot) } has two different entries at index { $slot }
raft-verdict-ballot-elected-twice = { $node } was elected in term { ROUND($ballot) } a second time
raft-verdict-ballot-with-two-leaders = { $node } is leader in term { ROUND($ballot) }, which another server also claims
raft-verdict-elected-without-majority = { HAS($voter) ->
    [yes] { $voter } voted twice in term { ROUND($ballot) }, for { $node } and for { $rival }, and { $node } counted that vote to become leader
   *[no] { $node } claims term { ROUND($ballot) } with { $promises } { $promises ->
        [one] vote
       *[other] votes
      }; the quorum is { $majority }
  }
raft-verdict-two-leaders = { $other } still acts as leader long after { $node } took over in the later term { ROUND($ballot) }
raft-verdict-lease-outlived = { $other } served a lease read although { $node } is leader in the later term { ROUND($ballot) }
raft-verdict-voted-below-promise = { $node } stored entry { $slot } for the leader of term { ROUND($ballot) }, although it was in term { ROUND($higher) }
raft-verdict-two-values-chosen = Two different entries were committed at index { $slot }: one in term { ROUND($before) }, another in term { ROUND($ballot) }
raft-verdict-chosen-without-majority = Entry { $slot } was declared committed in term { ROUND($ballot) }, but a majority ({ $majority }) must also store an entry of that term, and the count is { $votes }
raft-verdict-promise-went-back = { $node } went back from term { ROUND($before) } to term { ROUND($ballot) }
raft-verdict-vote-not-safe = { $node } stored entry { $slot } of term { ROUND($ballot) } while { $others } can still commit a different entry in an earlier term
raft-verdict-chosen-slot-not-heard-of = { $node } was elected in term { ROUND($ballot) }, but none of its voters has the committed entry { $slot }
raft-reason-not-as-it-was = A stale value is acceptable here, but the key did not have this value at that index.
raft-reason-quorums-do-not-meet = A new leader may hear from none of the servers that stored an entry, and commit another one at the same index.
raft-reason-two-configurations = Machines disagree on who the voters are. Each group can form its own majority and commit a different entry.
raft-reason-chosen-slot-not-heard-of = The new leader lacks the entry and may overwrite it, losing an acknowledged write.
raft-reason-vote-not-safe = Two leaders could now commit different entries, and one of two acknowledged writes would be lost.
raft-reason-applied-before-chosen = Another entry may still be committed at that index. This replica would then differ from the others permanently.
raft-reason-promise-not-recovered = It may follow an older leader again, or vote twice in one term.
raft-reason-vote-not-recovered = The leader may have counted this copy, and commit the entry although no majority has it.
raft-reason-vote-not-stored = Its log may now look more up to date than it is, and win an election without a committed entry.
raft-reason-applied-with-a-gap = Its state is missing the skipped entries, so its responses differ from those of other replicas.
raft-reason-chosen-without-majority = The servers that did not store it may commit another entry, and an acknowledged write would be lost.
raft-reason-chosen-without-promises = An older leader was not fenced off and can still commit another entry at the same index.
raft-reason-voted-below-promise = It must reject leaders of earlier terms. An old and a new leader can now both get a majority and commit different entries.
raft-reason-promise-went-back = It may follow an older leader again. Two leaders could then commit different entries and lose a client's write.
raft-reason-learner-added = It receives every committed entry, but commits never wait for it.
raft-reason-read-as-is = The value may be stale, but it must be the correct value as of that index.
raft-reason-state-received = It installs a snapshot instead of replaying each entry. The snapshot must not be older than its own state.
raft-reason-set-rate = More concurrent operations mean more uncommitted entries when something fails.
raft-reason-wipe-disk = Its term, vote and log are lost. If it votes again as if it never had, two leaders could commit different entries.
raft-reason-lose-fsync = The disk reports writes as durable when they are not. A crash will lose votes and entries.
raft-reason-fail-disk = It cannot persist anything, so it could forget any vote that it cast now.
raft-reason-slow-disk = A vote or an entry counts only once it is on disk, so this machine responds more slowly.
raft-reason-restart-node = It has only what is on its disk: its term, its vote and its log.
raft-reason-campaign-started = To become leader it needs votes from a majority. Each server has one vote per term.
raft-reason-ballot-promised = It must now reject leaders of earlier terms, and may vote for only one candidate in this term.
raft-reason-elected-without-majority = Another candidate can still win the same term. Both could then commit, and the logs would diverge.
raft-reason-leader-elected = A majority voted for it, and its log is at least as up to date as theirs, so it has every committed entry.
raft-reason-leader-ready = It can now append entries. Each is committed once a majority has stored it.
raft-reason-vote-cast = Once a majority has stored an entry, it is committed permanently. So a server must never lose an entry that it acknowledged.
raft-reason-value-chosen = A commit is permanent: every later leader has this entry and all entries before it.
raft-term-superseded-write = Writes from the scheduler and controllers carry their leader's term. After a newer leader's first entry they are ignored.
raft-term-snapshot = A snapshot is the state after a given index, saved to disk so that earlier entries can be discarded.
raft-term-catch-up = In catch-up, a follower receives the entries that it missed from the leader.
raft-term-ballot = A term is a numbered period with at most one leader. A server that learns of a later term moves to it.
raft-term-slot = An entry has an index in the log and records the term in which a leader created it.
raft-term-promise = Each server has one vote per term. The vote is written to disk before it is sent.
raft-term-prepare = RequestVote asks for a vote and says how up to date the candidate's log is.
raft-term-accept = AppendEntries sends entries to a follower, with the index and term of the preceding entry.
raft-term-accepted = A follower responds once the entries are on its disk and its log matches the leader's up to that point.
raft-term-chosen = An entry from the leader's current term is committed once a majority has stored it. That also commits all earlier entries.
raft-term-applied = An entry is applied when a server has executed its command on its own copy of the data.
raft-term-leader = The leader is the only server that appends entries. It needs votes from a majority.
raft-term-candidate = A candidate is a server that is requesting votes in order to become leader.
raft-term-follower = A follower stores the leader's entries and can take over if the leader fails.
raft-term-election = A leader election starts when a server's election timer expires without a message from the leader. The server requests votes in a new term.
raft-term-nack = Outdated: the response to a message from an earlier term.
raft-term-window = The window is the maximum number of uncommitted entries that a leader may have.
raft-term-trimmed = A compacted entry exists only in the snapshot. A server that needs it receives the snapshot.
raft-term-commit-notice = Every AppendEntries carries the leader's commit index, and followers apply entries up to it.
raft-name-slot = index
raft-name-prepare = request vote
raft-name-promise = vote
raft-name-accept = append
raft-name-accepted = stored
raft-name-chosen = committed
raft-name-promised = term
raft-name-leads = leader, term
raft-name-ballot = term
raft-ui-mark-campaign-started = { $node } requests votes
raft-ui-keys-as-of-alone = { $value } as of index { $slot }; it has not heard from a leader yet
raft-ui-keys-as-of = { $value } as of index { $slot }, { $silent } after it last heard from a leader
raft-ui-toast-forge-prepare = Sent { $target } a forged vote request claiming to be from { $claims }.
raft-ui-action-forge = Forge a vote request
raft-ui-node-status-leads = Leader in term { ROUND($ballot) }
raft-ui-node-status-begins = Elected in term { ROUND($ballot) }; committing earlier entries
raft-ui-slot-title = entry { $slot }
raft-ui-field-ballot = term
raft-ui-field-promised = term, vote
raft-ui-votes-label = stored by { $votes } of { $replicas }, { $needed } needed
raft-ui-election-waits = Election delayed: { $nodes } cannot vote for another { $span }, because they may have granted leases
raft-ui-election-waits-one = Election delayed: { $nodes } cannot vote for another { $span }, because it may have granted a lease
raft-ui-column-slot = Written at index
raft-ui-no-vote = has no entry
raft-ui-field-vote = entry term
raft-ui-why-picked = The scheduler picked { $node } at { $at } s, in term { ROUND($ballot) }, attempt { $attempt }.
raft-value-leader-started = leader of term { ROUND($arg0) } starts
raft-ui-stat-ballot = term { $ballot }
raft-ui-promised-ballot = { ROUND($ballot) }{ OPTIONAL(PROPOSER($ballot), before: ", voted for ") }
raft-chart-metric-behind = Entries behind
raft-ui-cluster-agreed = committed up to { $slot }
raft-ui-grid-is-committed = Entry { $slot } is committed
raft-grid-committed-through = Committed up to entry { $slot }
raft-grid-key-ballot = current term. Each term has a colour
raft-grid-entry-slots = { $count ->
    [one] Entry
   *[other] Entries
  } { $slots }
raft-grid-is-unannounced = Entry { $slot } is committed, but no running replica knows it yet
raft-grid-menu-title = Entry { $slot } on { $node }
raft-grid-fact-proposed = Appended by
raft-grid-proposer = { PROPOSER($ballot) }, in term { ROUND($ballot) }
raft-grid-fact-votes = Stored by
raft-grid-fact-committed = Committed
raft-ui-grid-needs-votes = { $entry } has { $votes } of the { $needed } { $needed ->
    [one] copy
   *[other] copies
  } it needs
raft-ui-grid-will-be-lost = { $writes ->
    [0] { $entry }
    [one] The copy of { $entry }
   *[other] The copies of { $entry }
  } on { $nodes } will be overwritten: entry { $slot } of term { $ballot } is committed instead
raft-ui-grid-committed-lost = { $entry } was committed as entry { $slot }, and is lost: { $winner } of term { $ballot } replaced it
raft-grid-entry-leader-started = no-op
raft-stream-decision-outdated = { $dst } rejected the { $what } from { $src }, because it is already in term { ROUND($promised) }
raft-stream-decision-ignored = { $dst } ignored the { $what } from { $src }, because it no longer leads or campaigns in term { ROUND($ballot) }
raft-stream-decision-yielded = { $dst } became a follower, because { $src } is in the later term { ROUND($higher) }
raft-stream-leader-ready = { $node } became the leader, in term { ROUND($ballot) }
raft-outcome-reason-chosen = { $replicas } stored it, which is a majority, so it was committed.
raft-outcome-reason-reply-lost = { $replicas } stored it, so it was committed. No confirmation arrived in time.
raft-outcome-reason-recovered = The leader changed. A later one, { $leader }, had it in its log and committed it.{ $was_retried ->
    [yes] { " " }Its retry was ignored.
   *[no] { "" }
  }
raft-outcome-reason-dropped = { $leader } received it, but lost the leadership before it was committed.
raft-outcome-reason-not-applied = It is committed, and waits for earlier entries.
raft-outcome-reason-stored = So far, { $replicas } stored it. It takes effect unless a leader without it is elected first.
raft-outcome-reason-stored-without-quorum = So far, { $replicas } stored it, but there was no quorum to commit it. A later leader may have it.
raft-property-replicas-equal = { $replicas } had the same data at index { $slot }.
raft-property-replicas-differ = The replicas had different data at index { $slot }.
