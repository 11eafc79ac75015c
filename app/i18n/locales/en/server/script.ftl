# Errors in demos, lessons and challenges (app/teaching/script).

script-in-file = { $file }, line { $line }: { $error }
script-in-condition = { $condition }: { $error }
script-unreadable = { $error }
script-wrong-kind = { $file }: { $error }.
script-too-long = { $file } has { $length } characters; the limit is { $limit }.
script-directory-missing = SYNOD_LESSONS is not a directory: { $directory }
script-duplicate-id = A lesson with the ID "{ $id }" already exists.
script-demo-unknown = Demo "{ $demo }" not found. Available demos: { $available }.
script-languages = { $field } must include en and may only use { $supported } (got { $given }).
script-field-unsupported = The field { $field } is not supported in this kind of script.
script-wait-and-until = wait and until are synonyms; use only one of them.
script-scenario-or-cluster = A lesson needs either a scenario or a cluster, but not both.
script-message-unknown = Unknown message type "{ $type }". Available types: { $available }.
script-caption-missing = Every lesson step needs a say field.
script-question-incomplete = ask and answers must be used together.
script-too-few-answers = A question needs 2 to 6 answers.
script-question-in-last-step = The last step cannot ask a question, because the next step determines the answer.
script-right-answers = Exactly one answer must be correct (got { $count }).
script-field-requires = The field { $field } requires the field { $other }.
script-solution-missing = At least one goal needs a solution.
script-goal-empty = A goal needs a condition in when or while.
script-goal-met-early = The goal is met before its solution starts, so a student would not have to do anything.
script-goal-not-met = The solution did not meet this goal within { $seconds } s. { $reason }
script-goal-too-brief = The conditions in while did not hold for for_s seconds with events in the log.
script-name-reserved = { $symbol } is a built-in symbol. Choose another name.
script-condition-misspelt = Unknown condition "{ $condition }". Did you mean "{ $suggestion }"?
script-condition-unknown = Unknown condition "{ $condition }". Available conditions: { $available }.
script-symbol-unknown = Unknown symbol { $symbol }. Available symbols: { $available }.
script-node-unknown = Node "{ $node }" not found. Available nodes: { $available }.
script-scope-missing = The field "{ $field }" is required.
script-expected-flag = Expected true or false.
script-expected-number = Expected a number.
script-expected-numbers = Expected a list of at least two numbers.
script-no-operations = Nothing was measured, because no matching client operation succeeded during this step.
script-no-placement = The scheduler has no such result for the pod "{ $pod }".
script-bar-invalid = The value of a bar must be a number that is not negative, but it is "{ $value }".
script-expected-text = Expected a single value.
script-expected-one-node = Expected one node (got "{ $given }").
script-expected-conditions = Expected a mapping of conditions.
script-expected-comparison = Expected "FIELD = VALUE", "FIELD >= NUMBER" or "FIELD <= NUMBER".
script-no-leader = There is no leader.
script-no-follower = There is no running follower.
script-no-candidate = There is no candidate.
script-no-ballot = Node "{ $node }" has no ballot.
script-no-decision = No value has been chosen.
script-no-event = No Event matches "{ $event }".
script-no-slot = No log slot mentions "{ $word }".
script-key-empty = Key "{ $key }" has no value.
script-job-not-running = No node is running a pod of Job "{ $job }".
script-command-invalid = Invalid command: { $error }
script-command-rejected = Command rejected: { $reason }
script-mismatch = Expected "{ $expected }", but observed { $observed }.
script-claim-false = The claim is false at { $seconds } s. { $mismatch }
script-timed-out = Timed out after { $seconds } s. { $mismatch }
script-too-many-entries = The lesson produced more than { $limit } log entries.
script-simulation-failed = The simulation stopped with an internal error: { $error }
script-internal-error = Internal error. See the server log for details.

## synod lesson show

script-transcript-watch = Watch: { $text }
script-transcript-group = Outline "{ $label }": { $nodes }
script-transcript-messages = Labelled messages: { $types }
script-transcript-exercise = Exercise: { $text }
script-transcript-hint = Hint: { $text }
script-transcript-explanation = Explanation: { $text }
