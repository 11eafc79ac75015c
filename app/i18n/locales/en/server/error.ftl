error-range = { $field } must be between { $low } and { $high } (got { $value })
error-minimum = { $field } must be at least { $low } (got { $value })
error-choice = { $field } must be one of: { $choices } (got { $value })
error-invalid = { $field } must be { $expected } (got { $value })
error-at-line = { $source }, line { $line }: { $problem }
error-line = line { $line }
error-too-deep = the input is nested too deeply
error-depth = the input is nested more than { $limit } levels deep
error-either = specify either { $one } or { $other }
error-kubectl-raw = The path names no run. With --raw, some versions of kubectl drop the path of the server's URL. Use /k8s/RUN{ $path }, where RUN is the run's name.
error-bug = Internal error. See the server log for details.
error-run-not-found = Run { $run } not found.
error-scenario-invalid = Invalid scenario: { $problem }.
error-no-read = The history has no successful read, so the { $model } cannot be checked.
error-no-write-order = Reads disagree on the order of committed appends, so write cycles cannot be ruled out.
error-nothing-read = No read shows an acknowledged change, so the { $model } cannot be checked.
error-model-value = { $field } must be { $expected } for the { $model } model (got { $value })
error-did-you-mean = Did you mean { $name }?
error-available = Available: { $names }
error-not-a-run-file = This is not a Synod run file: { $problem }.
error-cannot-save = Run { $run } cannot be saved: { $problem }.
error-type-integer = an integer
error-type-number = a number
error-type-string = a string
error-type-list = a list
error-type-object = an object
error-type-boolean = a boolean
error-type-null = null

error-read-result = the result of a read
error-bank-total = the balances add up to { $sum } instead of { $total }
error-bank-negative = an account has a negative balance of { $balance }
error-bank-value = { $field } must map accounts to integers for the bank model (got { $value })

error-add-value = the value of an add
error-counter-range = { $value } was read, but only { $low } to { $high } was possible
error-counter-exact = { $value } was read, but the sum was { $low }
error-counter-sum = { $value } was read, but no subset of the concurrent additions gives that sum

error-list-read = a read of { $key } must return a list for the list-append model (got { $value })
error-list-prefix = { $key } was read as { $one } and as { $other }, and neither is a prefix of the other
error-list-internal = { $key } was read as { $value }, which contradicts earlier operations of the same transaction
error-list-future = { $key } contained an element that was only appended later
error-list-duplicate = { $key } contained an element twice
error-list-dirty = { $key } was appended to after { $value }, whose transaction failed
error-list-missing = { $key } contained { $value } without { $earlier } before it

error-drain-result = drain must return a list of values (got { $value })
error-queue-unexpected = { $value } was dequeued but never enqueued
error-queue-early = { $value } was dequeued before it was enqueued
error-queue-duplicate = { $value } was dequeued more often than it was enqueued
error-queue-lost = { $value } was enqueued and never dequeued, although the queue was empty

error-initial-write = A transaction writes the initial value of { $key }, so reads of it are ambiguous.
error-no-final-read = The history has no successful read marked "final?", so the counter cannot be checked. To check every read, use the model counter.
error-consistency-not-transactions = --consistency-models applies only to list-append and rw-register, not to { $model }
error-echo = sent { $sent } but received { $received }
error-id-duplicate = the ID { $value } was generated more than once
error-kafka-value = { $value } is not the value of a { $f }. A send completes as [["send", key, [offset, message]]], and a poll as [["poll", a map from keys to lists of [offset, message]]]
error-kafka-no-poll = No poll returned a message, so the logs cannot be checked.
error-kafka-inconsistent-offsets = offset { $offset } of key { $key } holds both { $other } and { $value }
error-kafka-premature-commit = the committed offset of key { $key } is { $offset }, but no poll had returned offset { $other }
error-kafka-unseen = { $value } was acknowledged at offset { $offset } of key { $key }, but not even the final polls returned it
error-kafka-duplicate = { $value } is at offsets { $other } and { $offset } of key { $key }
error-kafka-unexpected = { $value } was polled from key { $key }, but had not been sent
error-kafka-g1a = { $value } was polled from key { $key }, but its send failed
error-kafka-lost-write = { $value } was acknowledged at offset { $offset } of key { $key }, but no poll returned it, although one returned offset { $other }
error-kafka-poll-skip = a client polled offset { $offset } of key { $key } and skipped offset { $other }
error-kafka-nonmonotonic-poll = a client polled offset { $offset } of key { $key } after offset { $other }
error-kafka-nonmonotonic-send = a client's send to key { $key } got offset { $offset } after an earlier one got offset { $other }
error-no-snapshot-order = no order of snapshots and commits explains the reads of these transactions
error-no-serial-order = no order of these transactions explains their reads
error-own-write = A read of { $key } missed an earlier write of the same transaction
error-register-internal = { $key } was read as { $value }, but earlier operations of the same transaction imply { $expected }
error-register-future = { $value } was read from key { $key } before it was written
error-lost-update = several transactions read { $value } from key { $key } and then all wrote it

error-set-read = a read must return a list of elements (got { $value })
error-set-initial-lost = { $value } is in the initial set but not in the last read
error-set-lost = { $value } was added but is not in the last read
error-set-vanished = { $value } was returned by one read but is not in the last read
error-set-duplicate = { $value } appears twice in one read
error-set-unexpected = { $value } was read but never added
error-set-early = { $value } was read before it was added

error-duplicate-write = { $value } is written to { $key } twice; the values written to a key must be unique.
error-txn-steps = ["r", key, result] and ["{ $write }", key, value]
error-txn-value = the value of txn must be a list of { $steps } for the { $model } model (got { $value })
error-aborted-read = { $value } was read from key { $key }, but the transaction that wrote it failed
error-unwritten-read = { $value } was read from key { $key } but never written. A key without a value must be read as null
error-intermediate-read = { $value } was read from key { $key }, but the transaction that wrote it also overwrote it

error-model-function = f must be one of { $choices } for the { $model } model (got { $value })

error-line-too-long = the line is longer than the limit of { $limit } characters.
error-history-event = invalid history event: { $problem }.
error-process-mismatch = process { $process } completes { $completed }, but invoked { $invoked } in { $unit } { $at }.
error-key-mismatch = the key is { $key }, but the invocation in { $unit } { $at } has { $invoked }.
error-process-not-invoked = process { $process } completes an operation that it did not invoke.
error-process-needed = concurrent operations need a process to match invocations with completions.
error-process-busy = process { $process } invokes an operation while the one in { $unit } { $at } is still open.
error-process-reused = process { $process } is reused after the unknown outcome in { $unit } { $at }.
error-too-many-operations = the history exceeds the limit of { $limit } operations.

error-cas-value = the value of cas must be [expected, new] (got { $value })

error-string-value = the value of { $f } must be a string (got { $value })

error-registers-init = init must map registers to values for the multi-register model (got { $value })
error-registers-value = the value of { $f } must be a list of ["read" or "write", register, value] (got { $value })

error-mutex-init = init must be { $free } or { $held } for the mutex model (got { $value })

error-setting-token = at least 8 printable ASCII characters without spaces
error-setting-origins = origins such as https://lecture.example.org,http://localhost:8000
error-setting-proxies = addresses or networks such as 10.0.0.1,172.16.0.0/12
error-setting-database = sqlite:///PATH or postgresql://USER:PASSWORD@HOST/NAME
error-setting-dask = an address such as tcp://127.0.0.1:8786
error-tokens-equal = SYNOD_TOKEN_DRIVE and SYNOD_TOKEN_WATCH must differ; otherwise read-only users could control runs.
error-see-settings = The settings are listed at { $url }
error-unknown-setting = Unknown setting { $variable } is ignored. { $hint }
error-invalid-host = SYNOD_ALLOWED_HOSTS: { $host } is ignored because it is not a host name such as synod.example.org.
error-invalid-setting = { $variable }={ $value } is invalid{ $part }: expected { $expected }.
error-number-at-least = a number of at least { $low }
error-number-at-most = a number of at most { $high }
error-number-above = a number above { $low }
error-text-not-empty = a non-empty string
error-text-at-most = a string of at most { $limit } characters

error-percentages = get_pct and cas_pct must not be negative and must add up to at most 100 (got { $get } and { $cas })

error-quorum-size = { $field } must be between 1 and { $members }, or 0 for a majority (got { $value })
error-quorum-overlap = quorum1 and quorum2 must add up to at least { $low } with { $members } members (got { $q1 } + { $q2 })

error-unknown-bug = switches has the unknown planted bug { $name }. Available: { $choices }
error-conflicting-bugs = switches has { $bugs }, which both replace the { $part }; choose one

error-raft-quorums = quorum1 and quorum2 must be 0, because Raft uses majorities (got { $q1 } and { $q2 })

error-node-list = { $field } must list at least one node, each only once (got { $value })
error-retry-range = retry_us_min must be between 0 and retry_us_max (got { $low } and { $high })
error-unknown-item = { $field } has the unknown name { $name }. Available: { $choices }

error-election-timeout = election_us_min must be greater than heartbeat_us, which is { $heartbeat } (got { $value })

error-too-small-for-faults = A random fault schedule needs at least { $low } storage nodes and one client (storage nodes in { $scenario }: { $storage }, clients: { $clients }).

error-not-exhaustive = --exhaustive supports { $supported }, but the scenario uses { $protocol }

error-not-searchable = The scenario uses { $protocol }. The search supports: { $supported }.

error-dask-missing = SYNOD_DASK_SCHEDULER is set, but Dask is not installed. Add the extra `dask` with: { $command }
error-dask-unreachable = Cannot reach the Dask scheduler at SYNOD_DASK_SCHEDULER { $address }: { $problem }.
error-dask-lost = lost the connection to the Dask scheduler at { $address }
error-dask-lacks-synod = Synod cannot be imported on { $place ->
    [scheduler] the Dask scheduler at { $addresses }
   *[workers] these Dask workers: { $addresses }
  } ({ $problem }). Install the same version of Synod on the scheduler and on every worker.

error-yes-or-no = yes or no
error-between = between { $low } and { $high }
error-ballot = ROUND.NODE, with a round from 1 to { $high } and a node name
error-node-name = a node name

error-no-break-spaces = it contains no-break spaces instead of plain spaces (web pages and chat apps often insert them)
error-template = this is a template ({ "{{ ... }}" }); render it first, for example with `helm template`
error-curly-quotes = it contains curly quotes instead of straight quotes (word processors and chat apps often insert them)
error-comment = YAML comments start with '#', and JSON has no comments
error-tabs = it is indented with a tab; YAML allows only spaces
error-bullet = list items must start with '-', not a dash or bullet (web pages and chat apps often replace it)
error-prompt = it includes the shell command; paste only the command's output

error-edn-unexpected = unexpected { $text }
error-edn-unclosed = { $token } is not closed
error-edn-unmatched = unmatched { $token }
error-edn-discard = #_ is not followed by a value
error-edn-odd-map = a map has a key without a value
error-invalid-number = { $text } is not a valid number
error-edn-escape = invalid escape sequence \{ $text }

error-jepsen-text = line { $line }: expected a process, a type, an operation and an EDN value. Try the history.edn of the same test.

error-no-columns = line { $line }: none of the required columns is present: { $needed }
error-missing-columns = line { $line }: missing columns: { $missing }. Required: { $needed }
error-row-length = line { $line }: expected { $expected } fields, as in the header (got { $count })

error-file-too-large = is larger than the limit of { $limit } bytes
error-file-unreadable = The file { $path } cannot be read: { $problem }.
error-file-name = The file { $path } has an invalid file name.
error-file-encoding = is not UTF-8, UTF-16 or UTF-32 text (line { $line }); save it as plain text or CSV in UTF-8
error-file-archive = is neither text nor a readable archive of one file; save it as plain text or CSV in UTF-8
error-file-expands = is larger than the limit of { $limit } bytes when decompressed

error-trailing-text = unexpected text after a value

error-database-unusable = The database { $database } cannot be used ({ $problem }). Check SYNOD_DATABASE_URL.
error-database-blocked = The upgrade of the database { $database } is blocked by another session's lock{ OPTIONAL($sessions, before: " (", after: ")") }. Commit or roll back its transaction, or end it with SELECT pg_terminate_backend(PID).
error-database-session = PID { $pid }{ OPTIONAL($user, before: ", user ") }{ OPTIONAL($application, before: ", application ") }{ OPTIONAL($state, before: ", ") }
error-database-file-locked = The database { $database } cannot be opened or upgraded, because another program has locked it. End that program's transaction, or close it.
error-database-retrying = Retrying for { $seconds } s.
error-database-timeout = The database did not respond within { $seconds } s.
error-postgres-missing = SYNOD_DATABASE_URL is a PostgreSQL URL, but the driver is not installed. Add the extra `postgres` with: { $command }
error-database-no-locks = The database { $path } is on a file system without working locks, such as a network drive. Put it on a local disk with SYNOD_DATABASE_URL=sqlite:///PATH.
error-database-folder = Cannot create the directory for the database { $path } ({ $problem }). Set SYNOD_DATABASE_URL to a writable path.
error-database-unavailable = The database is not responding: { $problem }.

error-database-disk-full = The disk of the database { $path } is full.
error-database-no-vacuum = The SQLite file will not shrink when runs are deleted, because auto_vacuum is off, as after a restore from a SQL dump. Stop Synod, and run this in a SQL client: PRAGMA auto_vacuum=INCREMENTAL; VACUUM;
error-database-deleted = was deleted
error-database-replaced = was replaced
error-database-file = The database file { $path } { $what }. Restore it, or restart Synod.

error-not-a-database = { $name } is not a database that Synod can read.
error-no-runs = { $name } contains no runs. A run's SQLite export cannot be opened: save the run as a .synod file instead.
error-database-unreadable = The database cannot be read: { $problem }. Copy it with its -wal file into a folder that you can write to.
error-import-damaged = Its data is damaged.
error-import-source-changed = The run that it branches from was deleted or trimmed meanwhile. Import the database again.
error-import-class-in-use = This server's class already has students. Choose Class > Start a new class, and import the database again.
error-import-class-differs = This server has the class already, without some of these students or results. An import does not change a class that has students.
error-import-over-retention = With this database, the server would have to trim runs. Restart it with SYNOD_RETAIN_BYTES={ $needed } or more.
error-import-done = { $runs ->
        [one] one run
       *[other] { $runs } runs
    }{ $students ->
        [none] { "" }
        [one] , and a class with one student and its own join link
       *[other] , and a class with { $students } students and its own join link
    }
error-too-large = { $name } is larger than the limit of { $limit } MB.
error-archive-damaged = { $name } is a damaged archive.

error-database-in-use = Another Synod server{ OPTIONAL($holder, before: " (", after: ")") } is using the database { $database }. Stop it, or set SYNOD_DATABASE_URL to a different database.

error-run-taken-over = Run { $run } was deleted or resumed by another server. Restart Synod to see it.

error-run-file-too-large = This file is larger than the limit of { $limit } MB.
error-run-file-size = the file would be { $size } MB, and the limit is { $limit } MB
error-run-file-empty = This is not a Synod run file: it is empty.
error-run-file-newer = This file was saved by a newer Synod (format { $format }; this release reads up to { $supported }).
error-run-file-order = This is not a Synod run file: its commands are not in time order.
error-run-file-clock = This is not a Synod run file: its clock runs backwards.
error-run-file-notes = This file has two notes on the same moment.
error-run-file-talk = The talk in this file is invalid: { $problem }
error-run-file-secret = This is not a Synod run file: a Secret value is not Base64.
error-run-file-recording = The recording in this file { $problem }. To replay the commands instead, delete the field "recording" from the file.
error-recording-problem = { $problem ->
    [entries] exceeds the limit on entries ({ $count })
    [bytes] exceeds the limit of { $megabytes } MB
    [part] exceeds the limit of { $megabytes } MB for one state or chunk
    [parts] exceeds the limit on states or chunks ({ $count })
    [other] does not match its commands or its talk
    [damaged] is damaged
   *[incomplete] is incomplete
  }
error-recording-needed = its recording { $problem }, and a replay may show other events, because the run has another simulation version. To keep the run, keep a copy of its database

error-database-encoding = its encoding is { $encoding }, but Synod needs UTF8
error-database-newer = it was written by a newer release of Synod: its schema revision is { $revision }, and this release supports up to { $supported }
error-database-foreign = it contains another program's tables
error-database-foreign-table = its table { $table } belongs to another program

error-identical = identical, { $count } { $count ->
    [one] entry
   *[other] entries
  }
error-other-version = ; it was recorded with a different simulation version
error-other-build = ; it was recorded by another build of this simulation version or with another plugin, or it was edited
error-only-entries = { "" }. The states, figures and verdicts came from a file, and were not compared
error-replay-short = different: the recording continues with entry { $seq }, where the replay ends
error-replay-long = different: the recording lacks entry { $seq } ({ $type } at { $time } us)
error-replay-entries = recorded { $recorded } at { $recorded_at } us, replayed { $replayed } at { $replayed_at } us
error-replay-details = { $recorded } at { $recorded_at } us has other details in the replay
error-replay-differs = different from entry { $seq } on: { $detail }

error-timeout = no response within { $seconds } seconds
error-busy = { $count } requests are already queued; try again in a moment

error-rebuild-short = The run ends before entry { $seq } of its recording.
error-rebuild-command = command { $number } ({ $type }) at { $time } us
error-rebuild-rejected = { $command } was accepted originally but is rejected now ({ $code }).
error-rebuild-moved = { $command } was entry { $recorded } originally but is entry { $replayed } now.
error-rebuild-differs = The run differs from its recording between entries { $first } and { $last }.

error-run-other-version = Run { $run } was recorded with simulation version { $recorded } (now { $current }). It can be viewed but not resumed.
error-run-plugin-changed = Run { $run } was recorded with a plugin that has since changed. It can be viewed but not resumed.
error-run-diverged = Run { $run } no longer replays as it was recorded. It can be viewed but not resumed. To continue it, branch it.
error-run-failed = Run { $run } stopped with an error. It can be viewed but not resumed.
error-run-is-talk = Run { $run } is the finished recording of a talk. Branch it to continue.
error-run-read-only = Run { $run } can be viewed but not resumed: { $reason }.
error-too-many-runs = The server is full: it is already playing { $count ->
    [one] { $count } run
   *[other] { $count } runs
    } that people are watching. Try again when one of them has been paused. You can still read the lessons.
error-export-interrupted = The run was deleted or lost events while it was read. If it still exists, try again.
error-raise-runs-max = { $problem } To allow more runs, raise SYNOD_RUNS_MAX.
error-setting-url = a URL such as https://synod.example.edu, https://hub.example.edu/user/ana/proxy/5000 or http://192.168.1.20:5000

error-until-leader = until 'leader={ $node }': no such storage node. Available: { $choices }
error-until-past = until { $time }s is in the past: the run is at { $now } s
error-until-rule = until { $condition }: unknown invariant. Available: { $choices }
error-until-examples = Examples: 42.5s, leader-elected, leader=s3, waited=2s, broken
error-until-unknown = until { $condition }: unknown condition. { $hint }

error-import-no-usable-node = No Node in this file can be imported. { $problem }.
error-import-no-node = This file contains no Node. To export a cluster, run: { $command }
error-import-too-many = The dump has { $count }{ OPTIONAL($kind, before: " ") } objects; the limit is { $limit }.
error-yaml-at-line = Line { $line }: invalid YAML: { $problem }.
error-yaml = Invalid YAML: { $problem }.
error-import-old-dump = These objects have no kind, as in the output of an old kubectl cluster-info dump. This format is not supported. Export the cluster with: { $command }
error-import-truncated = This file is truncated: kubectl prints `kind: List` last, and it is missing.
error-import-node = The Node { $node } cannot be imported: { $problem }.

error-kind-run = a saved run
error-kind-manifest = a Kubernetes manifest
error-kind-lesson = a lesson
error-kind-scenario = a scenario
error-kind-commands = a command file
error-kind-empty = the file is empty; expected { $expected }
error-kind-wrong = this is { $found }; expected { $expected }
error-kind-profile = a scheduler profile
error-kind-text = plain text

error-profile-or-path = Profile { $name } not found. Use the path of a .yaml file or a built-in profile: { $names }.
error-workload-not-found = Workload { $name } not found. Built-in workloads: { $names }.
error-command-line = { $where }: each line must be { "{" }"at_us": N, "command": { "{" }"type": ...{ "}" }{ "}" }.
error-command-time = { $where }: at_us must be a non-negative integer of microseconds (got { $value }).
error-command-manifest = { $where }: invalid manifest: { $problem }.

error-scenario-or-path = Scenario { $name } not found. Use the path of a .yaml file or a built-in scenario: { $names }.
error-scenario-not-found = Scenario { $name } not found. Built-in scenarios: { $names }.
error-too-long = { $source } has { $count } characters; the limit is { $limit }.
error-second-document = { $source }, line { $line }: only one YAML document is allowed.
error-too-many-values = { $source }, line { $line }: more than { $limit } keys and values.
error-yaml-alias = { $source }, line { $line }: YAML aliases (*name) are not allowed.
error-yaml-depth = { $source }, line { $line }: nested more than { $limit } levels deep.
error-duplicate-key-at = { $source }, line { $line }: duplicate key { $key }.
error-unknown-field = { $source }, line { $line }: unknown field { $field }; see { $examples }.

error-no-plugin = { $name } defines no plugin. A plugin is a class with a name and a method such as filter or score, or a subclass of synod.protocol.Node.
error-plugin-protocol-name = { $name } needs a name of lowercase letters, digits and hyphens, such as name = "two-phase".
error-plugin-protocol-exists = A protocol named { $name } already exists. Choose another name.
error-plugin-tag-exists = The tag { $tag } of { $name } is already in use. Rename the class, or give it another tag with tag="...".
error-plugin-settings = { $name }.settings must be annotated with a subclass of synod.protocol.Settings.
error-plugin-view = { $event } defines changes, so { $name } must define a view that computes the same state.
error-plugin-file-name = { $name } has the same file name as the plugin { $other }. Rename one of them.
error-plugin-events = The log contains unknown events. Load the plugin that recorded them with --plugin or SYNOD_PLUGINS.
error-plugin-protocol-unknown = { $problem }. If a plugin defines it, load the plugin with --plugin or SYNOD_PLUGINS
error-file-not-found = File { $path } not found.
error-plugin-not-found = Plugin { $name } not found. Use the path of a .py file or an entry point in { $group } ({ $names }).

error-duplicate-value = { $source }, line { $line }: { $field } { $value } already appears in an earlier line.
error-no-rows = { $source }: there are no rows below the header.
error-too-many-rows = { $source } has { $count } rows; the limit is { $limit }.
error-cell-labels = { $source }, line { $line }: { $column } must be names of up to 63 letters, digits, '-', '_' and '.', separated by | (got { $value }).
error-cell-name = { $source }, line { $line }: { $column } must be up to { $limit } lowercase letters, digits, '-' and '.' (got { $value }).
error-cell-separator = { $source }, line { $line }: { $column } is { $value }, whose separator could mark decimals or thousands; write the number without it.
error-cell-integer = { $source }, line { $line }: { $column } must be an integer between { $low } and { $high } (got { $value }).


error-unreadable = it cannot be read
error-control-character = it contains the invalid character U+{ $code }

error-invalid-characters = it contains invalid characters
error-yaml-tag = the tag { $tag } is not supported
error-yaml-key = keys must be strings
error-duplicate-key = duplicate key { $key }
error-yaml-merge = << needs a mapping or a list of mappings
error-yaml-value = { $text } is not a valid value
error-yaml-binary = binary values are not supported
error-yaml-too-large = more than { $limit } values, or nested too deeply
error-number-too-large = { $text } does not fit in 64 bits

error-seed = seed must be an integer between 0 and { $high } (got { $value }).
error-script-command = Unknown command { $command }. synod.commands() lists all commands.
error-script-fields = { $command }: { $problem }. Its fields are: { $fields }.
error-script-event = Unknown event { $event }. Events in this run so far: { $seen }.

error-assertions = Synod needs assertions. Start it without -O and PYTHONOPTIMIZE.
error-start-another = `synod runs new { $scenario }` starts a new one.
error-resuming = Resuming the latest run ({ $scenario }). { $hint }
error-stopped = Stopped. All runs are saved.
error-stopped-unsaved = Stopped. The latest events could not be saved. { $problem }
error-host-hint = Use 127.0.0.1 for local access only, or 0.0.0.0 for access from the network
error-host-address = SYNOD_HOST={ $host } is not an address of this machine. { $hint }.
error-port-hint = Choose a free one with SYNOD_PORT, for example SYNOD_PORT={ $port }
error-port-in-use = Port { $port } is in use by another program. { $hint }.
error-port-moved = Port { $taken } is in use by another program, so Synod uses port { $port }. The synod command finds it there.
error-port-moved-unrecorded = Port { $taken } is in use by another program, so Synod uses port { $port }. Set SYNOD_PORT={ $port } for the synod command.
error-server-full = The server has too many connections. Try again in a moment.
error-connections-limit = Synod is rejecting connections, because the limit on open files allows only this many: { $count }. Raise it with ulimit -n and restart.
error-port-privileged = Port { $port } needs privileges that this user lacks. Choose one above 1023 with SYNOD_PORT.
error-cannot-listen = Synod cannot listen on { $host } port { $port } ({ $problem }).

error-job-failed = The job failed. The server's log has the details.
error-job-not-saved = The result could not be stored, and will be lost when the server stops. The server's log has the details.

error-not-sqlite = This file is not an SQLite database.
error-this-file = This file

error-replay-range = different: the replay diverges between entries { $first } and { $last }

error-file-command = Command { $number } of this file cannot be run here: { $problem }.


error-packet-text = packets must be MessagePack, not text
error-packet-unreadable = the packet cannot be decoded: { $problem }
error-packet-type = unknown packet type { $type }
error-packet-event = the event has no name
error-packet-ack = the acknowledgement has no data

error-profile-not-found = Profile { $name } not found. Built-in profiles: { $names }.

error-expected-integer = expected an integer

error-the-file = The file { $problem }.

error-named-file = { $name }: the file { $problem }.

error-body-not-json = The body must be a JSON object, sent with Content-Type: application/json.
error-request-field = Invalid { $field }: { $problem } (got { $value }).

error-host-not-allowed = The host name { $host } is not allowed. Add it to SYNOD_ALLOWED_HOSTS.
error-origin-not-allowed = Requests from the origin { $origin } are not allowed. If that is this server's address behind a proxy, set SYNOD_URL.

error-gunicorn-preload = Each gunicorn worker must load Synod itself. Remove --preload.
error-gunicorn-workers = Synod runs in one process, but gunicorn has { $count } workers. Start it with -k gevent --workers 1.
error-gunicorn-sync = This gunicorn worker handles one request at a time, and an open dashboard would block it. Start gunicorn with -k gevent.
error-gunicorn-threads = Each open dashboard occupies one of { $count } threads. Use -k gevent to avoid this.
error-not-direct = This server answers only the account that started it, directly on its own machine. Its terminal now shows a link with a token: open that link, or set SYNOD_TOKEN to its token. To publish Synod behind a proxy, restart it with SYNOD_URL set to the address in the browser.
error-visitor-link = Synod rejected a request from another account or through a proxy. If that was you, open this link, which gives full access: { $link }

error-cannot-start = Synod cannot start. See the server log for details.
error-stopping = Synod is stopping.

error-surrogate = A string contains { $character }, which is not valid in UTF-8
error-overflow = A number does not fit in 64 bits
error-unknown-command = Unknown command { $command }. { $hint }
error-together-size = `commands` must contain 1 to { $limit } commands (got { $count })
error-together-nested = Command { $number }: `together` cannot be nested
error-together-part = Command { $number } of { $count }: { $problem }

error-form-name = up to 63 lowercase letters, digits, '-' and '.', starting and ending with a letter or digit
error-form-short-name = up to 16 lowercase letters, digits and '-', starting and ending with a letter or digit
error-form-image = an image name such as nginx:1.27 or ghcr.io/*
error-spare-role = { $node } has the role { $role }; only storage nodes can be spare
error-compute-fields = { $node } has the role { $role }; only compute nodes have cpu_milli, memory_mib, gpu, extended and labels
error-duplicate-node = node { $node } is already defined
error-one-of-role = machines may contain only one node with the role { $role } (got { $count })
error-storage-count = machines must contain 1 to { $limit } storage nodes (got { $count })
error-scenario-objects = objects must not include Nodes or Secrets. List nodes under machines, and apply Secrets after the run has started
error-only-spares = machines must contain at least one storage node that is not a spare
error-companions = besides storage nodes that are not spares, the protocol { $protocol } needs exactly these machines: { $nodes }
error-service-role = the protocol { $protocol } has no machines with the role service
error-not-linearizable = no order of the operations on key { $key } explains their results and respects real time
error-program-windows = synod test needs Linux or macOS. On Windows, run it in WSL.
error-program-missing = Cannot start { $path }: there is no such file.
error-program-with-arguments = Cannot start { $path }: there is no such file. To pass arguments, leave out the quotes, as in --bin python3 node.py.
error-program-directory = Cannot start { $path }: it is a directory without Go files.
error-program-not-executable = Cannot start { $path }: it is not executable. Run chmod +x on it, or name its interpreter, as in --bin python3 node.py.
error-program-format = Cannot start { $path }: it is not a program for this system. A script must begin with a line such as #!/usr/bin/env python3, without a byte order mark.
error-program-interpreter = Cannot start { $path }: its interpreter does not exist. Its first line is { $line }
error-program-crlf = Cannot start { $path }: its first line, { $line }, has a Windows line ending (CRLF). Save the file with LF line endings.
error-program-start = Cannot start { $path }: { $problem }.
error-program-go-build = go build failed in { $path }:
error-program-go-target = { $path } builds natively, but not for WebAssembly (GOOS=wasip1), which Synod needs to run it deterministically:
error-program-runtime = Synod's WebAssembly runtime cannot start a node: { $problem }. Check the limits of ulimit -v and ulimit -u.
error-program-runtime-exited = Synod's WebAssembly runtime has exited. This is not a fault of the program.
error-program-no-go = Cannot build { $path }: Go 1.21 or newer is not in PATH. Get it from https://go.dev/dl.
error-program-old-go = Cannot build { $path }: it needs Go 1.21 or newer, but PATH has { $version }. Get it from https://go.dev/dl.
error-program-not-wasi = Cannot start { $path }: it is not a WASI preview 1 program ({ $problem }). In Go, build with GOOS=wasip1 GOARCH=wasm.
error-program-no-wasmtime = Cannot start { $path }: WebAssembly needs Synod's extra wasm. Add it with: { $command }
error-program-wasm-real-time = { $path } runs as WebAssembly, which is always deterministic. For --real-time, build a native executable, as with go build.
error-quantiles = { $field } must list its quantiles in increasing order (got { $value })
error-quantile-ranks = fsync_ranks_ppm must have one rank for each of fsync_us, in increasing order

error-protocol-roles = The protocol { $protocol } cannot replace { $current }, whose nodes have different roles.
error-file-problem = The file { $path } { $problem }.
error-not-format = { $where }: invalid { $format }: { $problem }
error-line-item = line { $line }, item { $item }
error-source-line = { $source }, line { $line }
error-built-in-scenarios = the built-in scenarios
error-field-value = { $field } is { $value }
error-stopped-early = Stopped without waiting any longer. Acknowledged commands are saved, and the runs recover at the next start.
error-stopping-now = Stopping ...
error-request-missing = Missing required field { $field }.
error-request-extra = Unknown field { $field }.
error-request-type = expected { $expected }
error-request-greater-than-equal = it must be at least { $ge }
error-request-less-than-equal = it must be at most { $le }
error-request-greater-than = it must be greater than { $gt }
error-request-less-than = it must be less than { $lt }
error-request-finite-number = it must be a finite number
error-request-literal-error = it must be { $expected }
error-request-string-too-short = its length must be at least { $min_length }
error-request-string-too-long = its length must be at most { $max_length }
error-request-too-short = its length must be at least { $min_length }
error-request-too-long = its length must be at most { $max_length }
error-request-string-pattern-mismatch = it must match { $pattern }

error-budget-exhausted = The search budget (--budget) ran out before a valid order was found or ruled out.
error-no-success = No operation succeeded, so the history proves nothing.
error-json = invalid JSON: { $problem }.
error-history-line-prefix = Line { $number }: { $problem }
error-history-event-prefix = Event { $number }: { $problem }

# Validation errors. The English text is msgspec's own.
error-validation-at = { $problem } - at { $path }
error-validation-missing = Object missing required field { $field }
error-validation-unknown = Object contains unknown field { $field }
error-validation-type = Expected { $expected }, got { $actual }
error-validation-length = Expected { $type } of length { $length }
error-validation-pattern = Expected `str` matching regex { $pattern }
error-validation-range = Expected { $expected }
error-validation-size = The number of { $type ->
    [str] characters
    [bytes] bytes
   *[other] items
  } in { $field } must be { $bound ->
    [least] at least
    [exactly] exactly
   *[most] at most
  } { $limit }
error-validation-number = The value of { $field } must be { $bound ->
    [least] at least
    [below] less than
    [above] greater than
   *[most] at most
  } { $limit }
error-validation-form = The text of { $field } must match the pattern { $pattern }
error-validation-choice = Invalid enum value { $value }
error-validation-value = Invalid value { $value }
error-extends-cycle = the files extend each other: { $files }
error-extends-depth = more than { $limit } files extend one another
error-extends-type = extends must be the name of a built-in scenario or the path of a file
error-settings-removed = Ignoring settings that no longer exist: { $names }.
error-extends-missing = { $setting } changes another scenario. Add a line such as "extends: datacenter"
error-setting-unknown = Unknown setting { $setting }. { $hint }
error-setting-list = `synod scenario show NAME` lists the settings.
error-setting-assignment = A setting must be NAME=VALUE, such as replicas=9 (got { $text })
error-setting-count = At most { $limit } settings can be given
error-setting-protocol = { $setting } does not apply to the protocol { $protocol }
error-setting-majority = { $setting } cannot be set, because { $protocol } always uses majorities. Use protocol=multipaxos
error-setting-heartbeat = heartbeat ({ $heartbeat }) must be shorter than the minimum of election_timeout ({ $timeout })
error-setting-needs-regions = round_trip is the time between regions, and this scenario has none. Set regions too, such as regions=3
error-setting-round-trip = round_trip is needed for { $pair }, such as round_trip=80ms
error-setting-round-trip-twice = round_trip gives two different times for { $pair }. A round trip is the same in both directions
error-setting-placement-sum = placement ({ $placement }) does not match replicas ({ $replicas })
error-setting-placement-parts = { $setting } needs one number for each of the { $other }: { $count }, not { $parts }
error-setting-form-value = a number, a word, or a YAML list or mapping
error-setting-form-count = an integer from { $low } to { $high }
error-setting-form-duration = a duration with a unit (us, ms, s, min, h or d), such as 150ms or 2s
error-setting-form-between = between { $low_us } and { $high_us }
error-setting-form-range = a duration or a range with a unit, such as 1s or 150ms-300ms
error-setting-form-percentiles = increasing percentiles that include p50 or a lower one, such as { $example }
error-setting-form-ascending = a range that starts with the shorter duration
error-setting-form-split = a number from 1 to { $high }, or a placement with such a total, such as 2+2+1
error-setting-form-zones = a number from 1 to { $high }, or a list of different names of up to 16 lower-case letters, digits and hyphens
error-setting-form-mapping = a mapping from names to values
error-site-foreign-index = { $file } was not written by 'synod site', so it is not replaced. Choose another directory, such as a new subdirectory.
error-manual-unbuilt = The manual is not built. Run 'uv run synod' or 'make manual', or wait a minute if you have just started Synod.
error-build-node = Installing Node.js from PyPI into .build, because no suitable version was found.
error-build-packages = Installing the dashboard's npm packages.
error-build-dashboard = Building the dashboard.
error-build-offline-page = Building the offline page.
error-build-manual = Building the manual.
error-build-lessons = Recording the lessons.
error-build-background = Updating the manual, the offline page and the lessons in the background.
error-build-failed = { $folder } could not be built (see above). Run the command again to retry.
error-site-unbuilt = The front end is not built. Run 'uv run synod' or 'make build', or wait a minute if you have just started Synod.
error-talk-long = { $field } is too long. The maximum length is { $most }.
error-talk-image-type = The picture { $name } is not a data URL of a PNG, JPEG or WebP file.
error-talk-image-large = The picture { $name } is larger than { $most } MB.
error-talk-images-large = The pictures of a talk can take up to { $most } MB.
error-talk-image-missing = The talk has no picture { $name }.
error-talk-image-slide = { $field } has a picture, but is not a text slide.
error-talk-kind = { $field } can only be one of text, a comparison, a chart, a diagram and a live slide.
error-talk-action = { $field } is not a valid command. { $problem }
error-talk-secret = { $field } cannot be stored in a talk, because it has a Secret value or a manifest that is not JSON.
error-talk-past = The start of its recording, or a chart that it keeps, is damaged.
error-talk-after-end = A step cannot be after the end of the run.
error-talk-steps = The number of steps must be between 1 and { $most }.
error-talk-unicode = A text is not valid Unicode.
error-site-download = { $client } could not download the packages. Check the connection and its settings. It reported:
error-site-checksum = { $file } does not match its checksum, so it was discarded.
error-site-compile = Cannot compile for the browser with { $node }: { $reason }
error-site-no-node = Install Node.js { $version } or later, which compiles the simulator for the browser.
error-old-browser = This browser is too old for Synod, which needs at least Chrome 111, Edge 111, Firefox 121 or Safari 16.4.
