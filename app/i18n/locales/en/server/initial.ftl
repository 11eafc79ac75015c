initial-unsupported = The protocol { $protocol } cannot start from a given state.
initial-unknown-node = { $node } is not one of the voters: { $allowed }.
initial-unknown-field = { $node } has no { $field } in this protocol. Its fields are { $allowed }.
initial-bad-value = The value at index { $index } of { $node } must be one line of at most { $limit } characters.
initial-commit-beyond-log = { $node } has commit index { $commit }, but no entry at index { $index }.
initial-raft-bad-entry = Entry { $index } of { $node } must be a term from 1 to { $limit }, optionally followed by a value, such as "4 x=2".
initial-raft-hole = { $node } has no entry at index { $index }, but a later one. A Raft log has no holes, because a follower appends only after a matching entry.
initial-raft-terms-decrease = Entry { $index } of { $node } has term { $term }, after an entry of term { $before }. Terms never decrease along a log.
initial-raft-above-term = Entry { $index } of { $node } has term { $term }, but its current term is { $current }. A server enters a term before it stores an entry of that term.
initial-raft-log-matching = { $node } and { $other } both have term { $term } at index { $index }, but differ just before it. Log Matching: logs that share an entry are identical up to it.
initial-raft-two-values = { $node } and { $other } have different values for index { $index } in term { $term }. Log Matching: the one leader of a term writes each index once.
initial-raft-term-starts = Term { $term } starts at index { $index } on { $node }, but at index { $later } on { $other }. A term has one leader, which only appends, so its entries start at one index.
initial-raft-two-leaders = { $node } and { $other } both lead term { $term }. Election Safety: a term has at most one leader.
initial-raft-leader-vote = { $node } is a leader, so its term is at least 1 and it has voted for itself.
initial-raft-leader-lacks-own = { $node } leads term { $term }, but lacks that term's entry { $index }, which { $other } has. Leader Append-Only: a leader keeps every entry that it created.
initial-raft-leader-lacks-committed = The leader { $node } lacks entry { $index }, which { $other } has committed. Leader Completeness: a leader has every entry committed up to its term.
initial-raft-vote-term = { $node } has voted for { $other } in term { $term }, but { $other } cannot have campaigned in it. A candidate enters a new term before it asks for votes.
initial-raft-vote-candidate = { $node } has voted for { $other } in term { $term }, but { $other } has not. A candidate first votes for itself.
initial-raft-no-election = Term { $term } had a leader, which needs a majority of { $majority }, but { $nodes } cannot have voted for it. A voter must have reached the term, votes once in it, and rejects a log that is less up to date than its own.
initial-raft-branches = Term { $term } had a leader, which needs a majority of { $majority }, but { $nodes } have conflicting older entries that are more up to date than its log was. Each of these logs was on a different server during the election, and none of those servers can have voted for it.
initial-raft-commits-differ = { $node } and { $other } have committed different entries at index { $index }. State Machine Safety: all servers commit the same entry at an index.
initial-raft-commit-minority = { $node } has committed entry { $index }, which is stored only on { $nodes }. A committed entry stays on a majority of { $majority }.
initial-raft-commit-unsafe = { $node } has committed entry { $index }, but no leader can have done that. It takes an entry of the leader's own term, at that index or later, which a majority and all later leaders have.
initial-paxos-bad-ballot = { $node } has the invalid ballot "{ $text }". Give a round from 1 to { $limit }, optionally with its proposer, such as 3 or 3.{ $proposer }. Mark a chosen value with a final *.
initial-paxos-above-promise = { $node } has accepted ballot { $ballot }, above its promise { $promised }. Accepting a ballot raises the promise to it.
initial-paxos-two-values = { $node } and { $other } have accepted different values in slot { $slot } with ballot { $ballot }. A ballot has only one value.
initial-paxos-not-prepared = A value was accepted in ballot { $ballot }, but { $nodes } never promised that ballot. A proposer first needs promises from a quorum of { $quorum }.
initial-paxos-own-ballot = { $node } has used ballot { $ballot }, but promised a lower round. In Synod a replica promises its own ballot first, so that it never uses one twice.
initial-paxos-leader = To start as the leader, { $node } needs a ballot of its own that is the current promise of a quorum of { $quorum }, including itself.
initial-paxos-contradicts-chosen = { $nodes } chose { $other } in slot { $slot } with ballot { $lower }, but the higher ballot { $ballot } has { $value }. Every higher ballot must propose the chosen value.
initial-paxos-not-adopted = Ballot { $ballot } has { $value } in slot { $slot }, but every quorum that promised it includes an acceptor of { $other } in ballot { $lower }. A proposer must adopt the highest value that is reported.
initial-paxos-not-chosen = { $node } marks { $value } as chosen in slot { $slot }. A chosen value is held by a quorum of { $quorum }, and no higher ballot has another value. To check one log alone, enter its chosen entries for the other replicas too.
initial-notation-unreadable = Cannot read "{ $text }". { $protocol ->
        [raft] Write a log as terms from 1 to { $limit }, such as "1 1 2", or with values: "1 x=3, 2 y=4".
        [singledecree] Write one acceptor on each line, as a ballot from 1 to { $limit } and a value, such as "3 blue" or "(3.1, blue)".
       *[other] Write a log as ballots from 1 to { $limit } with values, such as "1.1 x=3*, -, 2.1 y=4", where * means chosen and - is a hole.
    }
initial-notation-ambiguous = "{ $text }" can be read in several ways. Leave out indexes, put commas between entries, and quote a value with a number: 1, 1 "add 5", 2 "7".
initial-notation-several = "{ $text }" looks like several logs. Give each replica its own line, as in "s1: 1 1 2".
initial-notation-repeated = "{ $text }" is a second line for the same replica. Write one line for each.
initial-notation-replicas = There is no replica for "{ $text }". The limit is { $limit } replicas.
initial-notation-entries = The log "{ $text }" has more than { $limit } entries.
initial-notation-section = Name each replica, as in "s1: [1, 1, 2]", or "a1: 3 blue" for an acceptor.
initial-verdict-possible = This state is possible.
initial-verdict-impossible = This state is impossible: an exhaustive search found no history that ends in it. It can still be played.
initial-verdict-limit = It is unknown whether this state is possible. It breaks no rule, but the search reached its limit without finding a history.
initial-verdict-between = It is unknown whether this state is possible. It needs more ballots below or between the given ones than the search could fit there.
initial-verdict-per-slot = This state is possible if phase 1 runs separately for each slot. The search found no history in which each ballot has one quorum for all slots.
initial-history-term = Term { $term }: { $node } is elected by { $voters }.{ OPTIONAL($logs, before: " Logs become ", after: ".") }{ OPTIONAL($commit, before: " It commits entry ", after: ".") }
initial-history-ballot = Ballot { $ballot }{ OPTIONAL($slot, before: ", slot ") }: promised by { $quorum }. { $value } is accepted by { $voters }.
initial-opening-command = An opening takes only put-key, set-requests and time-out-node, not { $type }. Put other commands in a file for synod simulate --commands
