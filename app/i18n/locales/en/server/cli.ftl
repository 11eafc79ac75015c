### Output and errors of the command line. Scripts parse the English lines on stdout, so keep their layout.

## General

cli-full-stop = .
cli-yes = yes
cli-no = no
cli-on = on
cli-off = off
cli-usage-error = { $command }: { $error } See '{ $command } --help'.
cli-interrupted = { $command }: interrupted.
cli-internal-error = Internal error: { $error }{ OPTIONAL($file, before: " (traceback in ", after: ")") }
cli-worker-failed = A worker failed: { $error }{ OPTIONAL($file, before: " (traceback in ", after: ")") }
cli-out-of-memory = The command ran out of memory.
cli-system-error = The command could not finish ({ $problem }).
cli-resume-with = Resume with: { $command }
cli-server-option-with-command = { $option } is a server option and cannot come before a command.
cli-option-before-command = { $option } must come after the command.
cli-not-a-duration = { $value } is not a duration such as 500ms, 60s, 1m30s or 1h.
cli-duration-too-long = { $value } exceeds the maximum of 30 days.
cli-rate-too-low = { $value } is below the lowest rate, 0.001 per second.
cli-wrong-form = { $value } is not { $form }.
cli-not-json = { $path } is not JSON: { $reason }
cli-not-a-directory = { $path } is not a directory.
cli-cannot-write = Cannot write { $file }: { $reason }.
cli-seed = seed { $seed }
cli-entry = entry { $seq }
cli-count-entries =
    { $number } { $count ->
        [one] entry
       *[other] entries
    }
cli-count-nodes =
    { $number } { $count ->
        [one] node
       *[other] nodes
    }
cli-count-pods =
    { $number } { $count ->
        [one] pod
       *[other] pods
    }
cli-count-operations =
    { $number } { $count ->
        [one] operation
       *[other] operations
    }
cli-count-seeds =
    { $number } { $count ->
        [one] seed
       *[other] seeds
    }
cli-count-states =
    { $number } { $count ->
        [one] state
       *[other] states
    }
cli-count-steps =
    { $number } { $count ->
        [one] step
       *[other] steps
    }
cli-count-violations =
    { $number } { $count ->
        [one] violation
       *[other] violations
    }

## Talking to a server

cli-invalid-server = --server { $url } is not a valid URL. Example: http://127.0.0.1:5000.
cli-invalid-token = --token must contain only printable ASCII characters.
cli-no-server = Cannot reach a Synod server at { $url } ({ $reason }). Start one with '{ $start }', or pass its URL with --server.
cli-download-broken = The download from { $url } broke off, so nothing was saved. The server's log says why.
cli-database-and-server = --database and --server cannot be used together.
cli-database-elsewhere = This command opens the database of the server at { $url }, and cannot find it. Run the command on the server's computer with its --token, or name a database with --database.
cli-connection-refused = connection refused
cli-timed-out = timed out
cli-not-synod = The server at { $url } is not a Synod server. Pass the correct URL with --server.
cli-http-error = The server responded with { $status }.
cli-ignored-not-found = Ignored { $command }: { $problem }
cli-using-run = Using run { $run }.
cli-only-once = it can be given only once
cli-in-run = Run { $run }: { $message }
cli-kv-ok = OK
cli-kv-no-value = (no value)
cli-kv-deleted = OK. Previous value: { $value }
cli-kv-stale = Stale read from { $replica } at slot { $slot }{ OPTIONAL($age, before: "; it last heard from a leader ", after: " ago") }.

## Runs on a server

cli-field-run = Run:
cli-field-name = Name:
cli-field-scenario = Scenario:
cli-field-seed = Seed:
cli-field-parent = Parent run:
cli-field-state = State:
cli-field-speed = Speed:
cli-field-time = Virtual time:
cli-field-entries = Log entries:
cli-field-violations = Violations:
cli-field-leader = Leader:
cli-field-health = Health:
cli-field-nodes-down = Nodes down:
cli-field-nodes-paused = Nodes paused:
cli-field-faults = Active faults:
cli-field-partitions = Partitions:
cli-field-cut-links = Cut links:
cli-no-leader = none
cli-leader-missing = The cluster has no leader at the moment. Wait for an election, or name a node.
cli-waiting-for-rebuild = The run is being rebuilt. Waiting for it...
cli-rebuilding = { $time } (still rebuilding up to this point)
cli-field-error = Error:
cli-state-playing = playing
cli-state-paused = paused
cli-state-live = live
cli-state-stored = stored
cli-state-failed = failed
cli-run-started = Started run { $run }.
cli-trace-started = Started run { $run } with { $nodes } and { $pods }.
cli-playback-needs-option = Specify --play, --pause, --speed, --step, --until or --until-event.
cli-branch-in-future = Cannot branch at { $at }: run { $run } has only reached { $now }.
cli-branch-empty = Run { $run } has no log entries yet.
cli-open-stopped = The import was cancelled, or the server could not finish it.
cli-run-imported = Imported run { $run }.
cli-open-incomplete = The database was not imported whole.
cli-job-stopped = The server stopped the simulations before they finished.
cli-import-count =
    { $number } { $kind }{ $ending ->
        [none] {""}
        [es] es
       *[s] s
    }
cli-import-summary = Run { $run } has { $counts }.
cli-import-skipped = Skipped: { $reason }
cli-import-assumed = Assumed: { $assumption }
cli-importing = Importing
cli-import-no-files = Directory { $path } has no files with the extensions { $suffixes }.

## Recorded runs

cli-db-up-to-date = up to date: { $url }
cli-no-runs = no runs yet
cli-log-continues = The log continues. Raise --limit, or continue with --from-seq { $seq }.
cli-run-deleted = Deleted run { $run }.
cli-delete-confirm = Delete { $runs } permanently? Branches are kept.
cli-delete-notes = Run { $run } has notes, which are deleted with it.
cli-delete-needs-yes = Deleting runs cannot be undone. Add --yes to confirm.
cli-column-run = RUN
cli-column-scenario = SCENARIO
cli-column-seed = SEED
cli-column-state = STATE
cli-column-entries = ENTRIES
cli-column-time = VIRTUAL TIME
cli-column-created = CREATED
cli-column-title = TITLE
cli-run-not-found = Run { $run } not found. Newest runs: { $newest }.
cli-run-not-found-no-runs = Run { $run } not found. No runs have been recorded. If your server uses another database, name it with --database.
cli-export-nothing = Specify at least one of { $options }.
cli-export-no-default-run = This database has no default run. Name one from 'synod runs list'.
cli-export-over-database = { $file } is Synod's own database. Choose another name for the export.
cli-export-same-file = Each format needs a different file name.
cli-export-reversed-range = --to must not be earlier than --from.
cli-export-whole-run = A .synod file always has the whole run, so --from and --to do not apply to it.
cli-export-notes-omitted = The notes were omitted. Use --include-notes to save them.
cli-export-secrets-need-synod = --include-secrets requires --synod.
cli-export-extension = { $option } needs a file name with one of the extensions { $extensions } (got { $file }).
cli-export-truncated = { $reason ->
    [talk] Run { $run } begins shortly before the first step of a talk, so the export starts at entry { $seq }.
   *[retention] The oldest entries of run { $run } have been deleted, so the export starts at entry { $seq }.
}
cli-undecodable = An argument is not valid { $encoding } text: { $text }. Set LANG to the encoding of your terminal.
cli-unencodable = Cannot write { $text } in the encoding { $encoding }. Use a UTF-8 locale, and unset PYTHONIOENCODING.
cli-no-result-yet = Submitted { $command } to run { $run }, which has no result for it yet. See the event log after entry { $seq }
cli-export-wrote = Wrote { $file } ({ $size } bytes).
cli-export-folder = the file cannot be built in { $folder } ({ $reason })
cli-diff-truncated = { $reason ->
    [talk] Run { $run } cannot be compared, because a talk keeps only the events from shortly before its first step.
   *[retention] Run { $run } cannot be compared, because its oldest entries have been deleted.
}
cli-diff-same = the same, { $entries }
cli-diff-prefix = the same, { $entries }; { $run } continues
cli-diff-diverges = the same up to { $time }, { $entries }; then
cli-diff-until = until { $time }
cli-diff-moved = { $moved } of { $placed } are on a different node

## simulate

cli-report-scenario = scenario
cli-report-seed = seed
cli-report-until-us = until us
cli-report-digest = digest
cli-report-entries = entries
cli-report-decided-commands = decided commands
cli-report-leader-changes = leader changes
cli-report-tasks-done = tasks done
cli-report-violations = violations
cli-report-virtual-s = virtual s
cli-report-wall-s = wall s
cli-report-time-limit = time limit
cli-report-virtual-time = virtual time
cli-report-wall-time = wall-clock time
cli-report-health = health
cli-report-ongoing = { $episodes }. Storage nodes: { $health }
cli-report-happened = happened
cli-event-missed = { $event } did not happen within { $seconds } s.
cli-until-too-early = The last command is at { $last }, but the simulation would end at { $until }. Set --until.
cli-trace-too-long = { $file } has { $total } pods, and a run replays at most { $count }. Use --limit to replay the first ones.
cli-simulation-crashed-at = The simulation of { $scenario }, seed { $seed }, stopped with an internal error at entry { $seq }:

## compare and compare-protocols

cli-profile = profile
cli-workload = workload
cli-compare-zero-time = --until must be greater than 0.
cli-compare-profile-count = Specify --profile 2 to { $max } times (got { $given }).
cli-compare-several-workloads = { $options } cannot be combined, because each selects a workload.
cli-compare-unknown-plugins = Synod does not implement { $plugins }; using { $profile } instead.
cli-faults-in =
    { $count } { $count ->
        [one] fault
       *[other] faults
    } in { $time }
cli-metric-pods-placed = pods placed
cli-metric-pods-pending = pods still pending
cli-metric-peak-nodes = peak nodes used
cli-metric-tasks-imbalance = tasks, max/mean
cli-metric-tasks-jain = tasks, Jain's index
cli-metric-cpu-imbalance = cpu requested, max/mean
cli-metric-cpu-jain = cpu requested, Jain's index
cli-metric-cpu-fragmented-pending = cpu fragmentation, pending pods
cli-metric-cpu-fragmented-typical = cpu fragmentation, typical pod
cli-metric-gpu-fragmented-typical = gpu fragmentation, typical pod
cli-metric-wait-median = scheduling latency, median
cli-metric-wait-p95 = scheduling latency, p95
cli-metric-wait-max = scheduling latency, max
cli-metric-pods-preempted = pods preempted
cli-metric-commands-decided = commands decided
cli-metric-messages = messages between replicas
cli-metric-messages-per-command = per command
cli-metric-elections-won = elections won
cli-metric-time-without-leader = time without a leader
cli-metric-operations-answered = operations completed
cli-metric-operations-lost = operations lost
cli-metric-violations = invariant violations

## pod explain

cli-set-needs = --set needs { $option }.
cli-set-too-long = A search records its scenario and --set options in at most { $limit } characters. Put the settings in a scenario file.
cli-scenario-short = Short settings, for --set or a file that extends this one:
cli-explain-scenario-and-run = --scenario simulates locally, so it cannot be combined with --run or --seq.
cli-explain-no-pod = Pod { $pod } not found in { $scenario }, seed { $seed }, at { $seconds } s.{ OPTIONAL($closest, before: " Closest match: ", after: ".") }
cli-explain-no-attempt = Attempt { $attempt } of { $pod } is not recorded. Recorded attempts: { $kept }.
cli-explain-attempt = attempt { $attempt } at { $seconds } s: { $outcome }
cli-explain-bound = to { $node }
cli-explain-victim = preempted:
cli-explain-victim-node = on { $node }, priority { $priority }
cli-explain-suggestion = it would help to { $suggestion }
cli-explain-node = node
cli-explain-total = total
cli-explain-scores = plugin: weighted score (raw, normalised)
cli-explain-more-nodes = and { $number } more
cli-explain-nodes = nodes

## check and check-suite

cli-verdict-valid = valid
cli-verdict-invalid = invalid
cli-verdict-unknown = unknown
cli-verdict-failed = failed
cli-position-line = line { $number }
cli-position-event = event { $number }
cli-operation = { $operation } of process { $process }
cli-operation-failed = { $operation } (failed)
cli-check-verdict = { $verdict }: { $operations } of { $model }, { $steps }, { $seconds } s (consistency model: { $consistency })
cli-check-anomaly-verdict = { $verdict }: { $operations } of { $model }, { $seconds } s (consistency model: { $consistency })
cli-check-more-anomalies = ... and { $number } more (--json).
cli-check-with-key = { $position } (key { $key })
cli-check-stuck = { $end }: cannot linearize { $operation }, invoked in { $start }; { $placed } could be linearized before it.
cli-check-minimal = These operations alone are not linearizable:
cli-check-operation = { $start }: { $operation }, { $end }
cli-check-step = T{ $number }, { $start }: { $operation }
cli-check-never-ends = never ends
cli-check-ends = ends in { $position }
cli-check-no-model = No model is given for { $history }. Set --model to one of { $models }.
cli-check-unknown-model = Unknown model { $model } for { $history }. Set --model to one of { $models }.
cli-history-empty = { $path }: the history has no client operations to check.
cli-history-bad-json = Line { $line }: invalid JSON: { $cause }.
cli-verdicts-missing = There is no verdicts.json in { $folder }.
cli-verdicts-not-object = { $path } must contain one JSON object, with an entry for each history.
cli-verdicts-bad-entry = { $path }: the entry { $name } must be an object.
cli-verdicts-no-verdict = { $path }: the entry { $name } must set linearizable to true or false.
cli-verdicts-hint = It may describe { $history }; pass --model and --init to check without it.
cli-suite-summary = { $agree } agree, { $disagree } disagree, { $unknown } unknown, { $seconds } s CPU
cli-suite-summary-failed = { $agree } agree, { $disagree } disagree, { $unknown } unknown, { $failed } failed, { $seconds } s CPU
cli-suite-expected =
    { $linearizable ->
        [yes] expected to be linearizable
       *[no] expected to be not linearizable
    }
cli-suite-models = Consistency models: { $models }
cli-suite-empty-history = Warning: { $path } has no operations and counts as valid.
cli-suite-no-success = Warning: { $path } has no successful operation and counts as valid.

## search and search-all

cli-harmless-variant = Harmless variant
cli-unknown-bug = Unknown bug { $bug }. Available bugs: { $bugs }.
cli-bug-not-found = not found in { $seeds }
cli-search-progress = { $done } of { $seeds }, { $rate } seeds/s, { $hours } virtual hours, { $violations }
cli-search-remaining = { $progress }, about { $time } left
cli-search-summary = { $tried }, { $violations }, { $rate } a second
cli-search-instance = This covers only a fixed instance ({ $instance }), whatever the settings. It has no catch-up, snapshots, membership changes, reads or tasks, so it cannot find their bugs.
cli-search-coverage = { $pairs } pairs of node state and command were covered; least often: { $rarest }
cli-seed-settings = Settings of this seed: { $settings }
cli-shrink-timed-out = Shrinking stopped after { $seconds } s with the shortest schedule so far. --shrink-seconds gives it more time.
cli-search-stopped = Stopped. Resume with: { $command }
cli-resume-conflict = --resume cannot be combined with { $option }: only multi-seed searches can be resumed.
cli-resume-none = There is no stopped search with { $options }. Omit --resume to start one.
cli-resume-outdated =
    Search { $search } cannot be resumed, because the { $changed ->
        [version] simulation version
       *[scenario] scenario
    } has changed. Omit --resume to start a new one.
cli-resume-mismatch = { $option } is { $given }, but the stopped search { $search } has { $saved }. Omit { $option } to resume it, or omit --resume to start a new one.
cli-resume-running = Search { $search } is still running in another process. Stop it before using --resume.

## conformance

cli-cases-none = There are no cases in { $paths }.
cli-cases-no-files = Directory { $path } has no *.json files.
cli-cases-not-a-list = { $path } must contain a list of cases, or an object with such a list under "cases".
cli-case = { $path }, case { $number }
cli-case-not-an-object = { $case } must be an object.
cli-case-no-subject = { $case } names neither a plugin nor an area.
cli-case-no-id = { $case } has no id of type string.
cli-case-bad-field = { $case } ({ $id }): { $field } must be an object.
cli-conformance-agree = agree
cli-conformance-disagree = disagree
cli-conformance-unsupported = not supported
cli-conformance-all = all
cli-conformance-disagrees = disagrees: { $case }
cli-conformance-expected = expected
cli-conformance-got = got
cli-conformance-ignored = ignored in { $case }: { $fields }

## lesson and challenge

cli-list-takes-no-file = 'list' takes no FILE.
cli-score-needs-file = 'score' needs at least one FILE.
cli-site-recording = Recording lessons and talks
cli-site-written = Wrote { $lessons } lessons and { $demos } talks to { $directory } ({ $megabytes } MB). Upload the directory to any static host, or preview it:
cli-site-written-live = Wrote the simulator, with { $lessons } lessons and { $demos } talks, to { $directory } ({ $megabytes } MB). Upload the directory to any static host, or preview it:
cli-site-downloading = Downloading packages for the browser: { $count }
cli-site-compiling = Compiling modules for the browser: { $count }
cli-site-conflict = --recordings-only and --require-simulator cannot be used together.
cli-site-no-engine = The simulator cannot be included, so nothing was written. { $reason } With --recordings-only, the site needs no simulator.
cli-site-no-plugins = SYNOD_PLUGINS are not included in the site, so runs that need them cannot be changed there.
cli-site-uncached = Cannot write the cache { $directory }: { $reason }. The next run will repeat this work.
cli-site-no-lessons = --lessons is not a directory: { $directory }
cli-site-unwritable = Cannot write { $file }: { $reason }.
cli-lesson-passed = { $lesson }: { $steps }, all true; { $seconds } s of virtual time
cli-not-an-attempt = { $file }: this run is not an attempt at a challenge. 'synod challenge list' shows the challenges.
cli-not-for-runs = This command does not take a run. To ask what if, use 'synod runs repeat { $run }' with --suggest or --set. To compare two runs, use 'synod runs diff'.
cli-class-needs-synod = Start a class with 'synod class', or set SYNOD_CLASS_MODE=1 for another server.
cli-class-not-found = The database has no such class. 'synod class' starts one.
cli-one-seed = This is one seed, so a difference can be luck. 'synod runs repeat --set protocol=raft' compares many.
