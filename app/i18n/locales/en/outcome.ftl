# What became of a write, a read or a Job: a verdict without a full stop, its reason, and what the client saw.

outcome-sentence = { $verdict }. { $reason }
outcome-operation = { $type ->
    [put-key] { $key }={ $value }
    [compare-and-set] Setting { $key } from “{ $expected }” to “{ $value }”
    [delete-key] Deleting { $key }
    [append-key] Appending “{ $value }” to { $key }
    [get-key] Reading { $key }
    [read-range] Reading a range
   *[transact] The transaction
  }
outcome-tasks = { $form ->
    [task] Task { $label }
    [tasks] Tasks { $label }
   *[job] { HAS($label) ->
        [yes] Job { $label }
       *[no] The Job
      }
  }{ OPTIONAL($job, before: " (Job ", after: ")") }
outcome-label-seen = { $client } saw
outcome-label-why = Why
outcome-show = Show that moment
outcome-placement = { $task } on { $node }

## Verdicts

outcome-pending = { $what } is in progress
outcome-unknown = { $what } has an unknown outcome
outcome-took-effect = { $what } took effect{ $response ->
    [ok] { "" }
    [waiting] { "" }
   *[other] , but { $client } was never told
  }
outcome-repeated = { $what } took effect { $times } times
outcome-may-still = { $what } may still take effect
outcome-never = { $what } never took effect
outcome-read = { $what } returned { HAS($result) ->
    [yes] { $result }
   *[no] an empty value
  }
outcome-read-nothing = { $what } found no value
outcome-no-result = { $what } got no result
outcome-task-completed = { $what } completed
outcome-task-repeated = { $what } { $count ->
    [one] completed { $times ->
        [2] twice
       *[other] { $times } times
      }
   *[other] completed { $times } times in all, { $repeated } of them more than once
  }
outcome-task-restarted = { $what } started over{ $count ->
    [one] { "" }
   *[other] , in whole or in part
  }
outcome-task-stuck = { $count ->
    [one] { $what } fits on no node
   *[other] { $what }: no node fits { $stuck } of { $count }
  }
outcome-task-ended = { $done ->
    [0] { $what } did not complete
   *[other] { $what }: only { $done } of { $count } completed
  }
outcome-task-missing = { $what } has not been created
outcome-task-rejected = { $what } never ran

## What the client saw

outcome-response = { $response ->
    [waiting] No response yet.
    [ok] A successful response.
    [failed] A rejection.
    [refused] A rejection.
    [timeout] A timeout, so it cannot know.
    [unclear] No result, so it cannot know.
    [crashed] Nothing, because it crashed first.
    [done] { HAS($primes) ->
        [yes] One result: { $primes } primes.
       *[no] One successful result{ OPTIONAL($result, before: ": ") }.
      }
    [created] That the Job was created.
    [job-failed] That the Job failed.
    [deleted] That the Job was deleted.
    [not-accepted] A rejection.
   *[gap] The remaining log does not say.
  }

## Reasons for a write

outcome-reason-waiting = { $client } is waiting for a response.
outcome-reason-gap = The log is incomplete from here on.
outcome-reason-opaque = { $client } got no result, and Synod cannot see inside this protocol.
outcome-reason-confirmed = The cluster confirmed it to { $client }.
outcome-reason-applied = The replicas applied it.
outcome-reason-chosen = { $replicas } accepted it, which is a quorum, so it was chosen.
outcome-reason-reply-lost = { $replicas } accepted it, so it was chosen. No confirmation arrived in time.
outcome-reason-recovered = The leader changed. A later one, { $leader }, learned of it from a promise and got it chosen.{ $was_retried ->
    [yes] { " " }Its retry was ignored.
   *[no] { "" }
  }
outcome-reason-retried = A leader received it { $requests } times, and it was applied once, because a repeated request is ignored.
outcome-reason-not-deduplicated = It was sent again, and the replicas did not recognise the repetition.
outcome-reason-failed = The comparison failed{ OPTIONAL($result, before: ": it found ") }.
outcome-reason-refused = The store refused the operation.
outcome-reason-no-change = It reached the log but changed nothing, as when a comparison fails or a key is already absent.
outcome-reason-superseded = A later write of the same session was applied first, so the replicas ignore this one.
outcome-reason-replaced = Only { $replicas } stored it. { $voters } elected the next leader, and none of them had it.
outcome-reason-deposed = Only { $replicas } stored it, after { $leader } had already taken over as the leader.
outcome-reason-displaced = { $replicas } stored it, but a later leader put another entry in its place.
outcome-reason-dropped = { $leader } received it, but lost the leadership before it was chosen.
outcome-reason-not-applied = It is chosen, and waits for earlier entries.
outcome-reason-stored = So far, { $replicas } stored it. It takes effect if a leader gets it chosen before another entry takes its place.
outcome-reason-stored-without-quorum = So far, { $replicas } stored it, but there was no quorum to choose it. A later leader may find it.
outcome-reason-in-flight = A copy of the request is still on its way.
outcome-reason-received = { $leader } received it as the leader, and may have proposed it.
outcome-reason-twin = An identical request overlapped it, and the log does not tell their messages apart.
outcome-reason-never-sent = { $client } crashed before it sent the request.
outcome-reason-no-quorum = Too few replicas could vote, so there was no quorum.
outcome-reason-no-leader = The cluster had no leader.
outcome-reason-missed = No leader received it. The last request, to { $replica }, { $how ->
    [cut] was lost at a cut link
    [down] was lost because { $replica } was down
    [not-leader] arrived while { $replica } was not the leader
   *[lost] was lost in the network
  }.
outcome-reason-not-delivered = No leader began to process the request before { $client } stopped waiting.

## Reasons for a read

outcome-reason-answered = { $client } asked for the latest value, and the cluster answered.
outcome-reason-local = { $replica } answered from its own state, without asking the others.
outcome-reason-stale = That is stale: { $replica } answered from its own state, but { $key } was already { HAS($latest) ->
    [yes] { $latest }
   *[no] empty
  }.
outcome-reason-unanswered = { $leader } received it, but no answer reached { $client } in time.
outcome-reason-unanswered-locally = No answer from { $replica } reached { $client } in time.

## Reasons for a Job

outcome-reason-not-created = Its Job has not been stored yet.
outcome-reason-abandoned = The machine that was requesting it crashed. It can still be created if the request got through.
outcome-reason-not-started = Its Job is stored, and nothing has started yet.
outcome-reason-running = It has started.
outcome-reason-rejected = Its Job was rejected: { $why }.
outcome-reason-ran = { $count ->
    [one] It ran once, on { $nodes }.
   *[other] Each ran once. They used { $nodes }.
  }
outcome-reason-unreported = Kubernetes has yet to record the result from { $nodes }.
outcome-reason-started-over = The attempt{ OPTIONAL($task, before: " of task ") } on { $first } was lost, so it started again from the beginning on { $second }.
outcome-reason-may-run-twice = Kubernetes gave up on the attempt{ OPTIONAL($task, before: " of task ") } on { $first } and started another on { $second }, but the first may still complete too.
outcome-reason-completed-unnoticed = The attempt{ OPTIONAL($task, before: " of task ") } on { $first } completed, but Kubernetes did not learn that in time, and started another on { $second }.
outcome-reason-ran-again = Attempts{ OPTIONAL($task, before: " of task ") } on { $nodes } each ran to the end. Kubernetes had no result from the first, and started another.
outcome-reason-too-large = It requests more CPU or memory than any node has.
outcome-reason-no-room = No node that takes tasks has room for it. It waits until one does.
outcome-reason-ending = Its Job has ended, but a pod can still run.
outcome-reason-deleted = The Job was deleted { $started ->
    [0] before anything had started
    [one] after one task had started
   *[other] after { $started } tasks had started
  }.
outcome-reason-job-failed = Too many attempts failed, so its Job gave up.
