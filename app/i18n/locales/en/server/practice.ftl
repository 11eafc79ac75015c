practice-election-question = There is no leader{ $count ->
        [0] .
        [1] , and { $down } stays down.
       *[other] , and { $down } stay down.
    } Which replicas can win the next election? Choose all that can.
practice-election-outcome =
    { $node } ends with term { $term } at index { $index }. It { $won ->
        [yes] wins
       *[no] cannot win
    }. Votes: { $voters }.
practice-election-rule = A candidate needs a majority of { $majority }, including its own vote. A replica refuses a candidate whose last term is lower than its own, or equal with a shorter log.
practice-safe-question = There is no leader, and no message is in flight. Which entries of { $node } are safe, so that no future leader can overwrite them?
practice-safe-choice =
    { $count ->
        [0] None
        [1] Only entry 1
       *[other] Entries 1 to { $count }
    }
practice-safe-kept =
    Only { $winners } can win an election, and each has { $count ->
        [1] entry 1.
       *[other] entries 1 to { $count }.
    }
practice-safe-lost =
    Entry { $index } is not safe{ $majority ->
        [yes] , although a majority stores it.
       *[no] .
    } { $node } lacks it, and can win with the votes of { $voters }. As leader, it would overwrite the entry.
practice-safe-rule = An entry is safe only if no replica without it can be elected. That is why a leader counts copies only for entries of its own term.
practice-proposal-question = p1 would like { $value } to be chosen. Its Prepare for ballot { $number } reaches only { $reached }, and their replies arrive. Which value does it send in its Accept?
practice-proposal-nothing = It sends no Accept
practice-proposal-refuses = { $node } refuses, because it has promised { $number }.
practice-proposal-empty = { $node } promises, and has accepted nothing.
practice-proposal-reports = { $node } promises, and reports { $value } from ballot { $number }.
practice-proposal-rule =
    { $outcome ->
        [refused] p1 has fewer than three promises, so it may not send an Accept. It must try again with a higher ballot.
        [free] No promise reports a value, so no lower ballot can have chosen one, or ever will. p1 may propose { $value }.
       *[adopted] p1 must propose the value of the highest ballot that the promises report: { $value }. What the other acceptors hold does not count.
    }
practice-election-nobody = Nobody
practice-stepped-down = Suppose that the leader has stepped down. { $question }
practice-values-question = A proposer prepares a ballot higher than any so far, and hears from the running acceptors in any order. What may it send in its Accept{ OPTIONAL($slot, before: " for slot ") }? Choose all that can happen.
practice-values-own = Its own new value
practice-values-quorum = With promises from { $nodes }, { $free ->
        [yes] no value is reported, so it may propose its own.
       *[no] it must propose { $value }.
    }
practice-values-rule = A proposer needs promises from a quorum of { $quorum }, and must propose the value of the highest ballot that they report.
