ui-no-server = This is an offline page, so it cannot contact a server.
ui-server-not-responding = The server is not responding.
ui-server-status = The server responded with status { $status }.
ui-link-broken = This link is incomplete and cannot be read.
ui-image-too-large = This browser cannot create an image of that size.
ui-nav-explore = Explore
ui-nav-learn = Learn
ui-nav-measure = Measure
ui-nav-view = More
ui-nav-details = Details
ui-nav-share = Share
ui-nav-back = Back to the cluster
ui-nav-help = Help and shortcuts
ui-cluster-storage = Storage nodes
ui-cluster-consensus = agree by { $protocol }
ui-cluster-agreed = chosen up to slot { $slot }
ui-cluster-compute = Compute nodes
ui-cluster-crashed = crashed
ui-cluster-stale-leader = leader without a quorum
ui-cluster-elected = elected
ui-cluster-log = Replicated log
ui-cluster-old-leader = old leader, still claims to lead
ui-cluster-log-too-old = log too old
ui-cluster-client = client { $node }
ui-cluster-more-clients = More clients: { $count }
ui-cluster-client-cut-off = cannot reach { $leader }
ui-cluster-client-down = no quorum
ui-cluster-client-overloaded = overloaded
ui-cluster-client-timed-out = timed out
ui-cluster-client-stale = stale value
ui-cluster-client-redirected = redirected
ui-cluster-client-no-leader = no leader
ui-cluster-request-read = read { $key }
ui-cluster-request-waits = { $operation } waits
ui-cluster-key = Key
ui-cluster-drag-hint = Drag to cut links
ui-grid-committed = committed
ui-grid-stored = stored, not known to be committed
ui-grid-lost = will be overwritten
ui-grid-learned = committed; only in memory, or on a crashed disk
ui-grid-snapshot = covered by a snapshot
ui-grid-hole = missing
ui-grid-empty = not received
ui-grid-behind = { $count } behind
ui-grid-on-disk = on disk
ui-grid-no-quorum = Replicas that can vote: { $votes }, of { $needed } needed
ui-grid-is-committed = Slot { $slot } is chosen
ui-grid-needs-votes = { $entry } has { $votes } of the { $needed } { $needed ->
    [one] vote
   *[other] votes
  } it needs
ui-grid-needs-responses = Entry { $slot } has enough copies, but no leader knows that yet
ui-grid-needs-term = Entry { $slot } has enough copies, but commits only with an entry of the leader's own term
ui-grid-will-be-lost = { $writes ->
    [0] { $entry }
    [one] The copy of { $entry }
   *[other] The copies of { $entry }
  } on { $nodes } will be overwritten: ballot { $ballot } chose another value for slot { $slot }
ui-grid-committed-lost = { $entry } was committed in slot { $slot }, and is lost: { $winner } of ballot { $ballot } replaced it
ui-cluster-api-server = API server
ui-cluster-response-ok = { $operation } ✓
ui-cluster-response-read = read { $key }: { $value }
ui-cluster-response-failed = failed: { $operation }
ui-cluster-response-unknown = { $operation } unknown
ui-cluster-queue = Queue
ui-cluster-queue-empty = empty
ui-cluster-add-task = Submit a task
ui-cluster-queue-blocked = { $form ->
        [short] needs
       *[long] { $count } { $count ->
            [one] task waits
           *[other] tasks wait
        } for
    } { $blocker ->
        [down] a quorum
        [api-down] the API server
        [api-cut-off] a link to the leader
       *[no-leader] a leader
    }
ui-cluster-queue-arriving = { $count } { $count ->
        [one] task is
       *[other] tasks are
    } arriving
ui-cluster-queue-full = The scheduler last found no node for { $task }
ui-cluster-queue-binding = { $task } goes to { $node } when entry { $slot } commits
ui-cluster-queue-undecided = { $task } has no node yet
ui-cluster-queue-gated = { $task } is held by a scheduling gate
ui-cluster-queue-lost = { $count } { $count ->
        [one] task
       *[other] tasks
    } not stored: the API server crashed
ui-cluster-queue-why = Why is a task waiting?
ui-cluster-queue-explanation = { $pod } is waiting because no node can take it. It requests { $cores } CPU and { $memory } MiB of memory. The scheduler retries when the cluster changes, and last reported:
ui-cluster-queue-details = Show the result for each node
ui-cluster-key-guarded = protected by a disruption budget
ui-cluster-tasks-on = Pods: { $count }
ui-cluster-zone-name = Zone { $zone }
ui-task-list = Tasks. Choose one with the arrow keys, and press Enter for its menu.
ui-task-follow = Follow
ui-task-delete = Delete the pod
ui-task-description = { $task } ({ $pod }){ OPTIONAL($node, before: " on ") }: { $state }
ui-task-state-pending = pending
ui-task-state-starting = starting
ui-task-state-unready = not ready
ui-task-state-running = running
ui-task-state-crashing = crash loop
ui-task-state-finished = ended, not reported
ui-task-state-ended = ended
ui-task-state-stopped = stopped
ui-task-state-lingering = deleted, still running
ui-task-state-terminating = terminating
ui-task-state-unconfirmed = terminating, waits for { $node }
ui-task-state-preempted = preempted by higher priority
ui-diagnosis-title = The problems of { $pod }
ui-diagnosis-failing = { $task } is failing.
ui-diagnosis-not-ready = { $task } is not ready.
ui-diagnosis-restarted = { $task } restarted.
ui-diagnosis-events = Show placement and Events
ui-diagnosis-image-missing = The registry does not have { $image }. Check its name and tag. The kubelet retries with a growing delay.
ui-diagnosis-registry-down = The registry is unreachable, so the node cannot pull { $image }. The kubelet retries with a growing delay.
ui-diagnosis-pull = The node cannot pull { $image }.
ui-diagnosis-never-pull = The node does not have { $image }, and imagePullPolicy: Never forbids pulling it.
ui-diagnosis-image-name = { $image } is not a valid image name.
ui-diagnosis-config = The kubelet cannot create the container { $container } until this error in its configuration is fixed.
ui-diagnosis-attach = A ReadWriteOnce volume attaches to one node at a time, and another node has this one. The pod waits until that node releases it. For a Deployment, use one replica and the Recreate strategy.
ui-diagnosis-mount = A volume cannot be mounted, so no container starts.
ui-diagnosis-sandbox = The pod's memory limit is too low to start any process. Check the unit: 100m is a tenth of a byte, and 100Mi is 100 mebibytes.
ui-diagnosis-oom = The container { $container } exceeded its memory limit{ OPTIONAL($limit, before: " of ") } and was killed (OOMKilled, exit code 137). Raise the limit, or use less memory.
ui-diagnosis-start = The process of the container { $container } could not be started.
ui-diagnosis-liveness = The kubelet killed the container { $container } because its liveness probe kept failing. Check the probe's port, path or command.
ui-diagnosis-startup = The kubelet killed the container { $container } because its startup probe did not succeed in time. Check the probe, or raise its failureThreshold.
ui-diagnosis-starting = The container { $container } has not passed its startup probe, so it is not ready.
ui-diagnosis-readiness = The container { $container } is running but fails its readiness probe, so Services send it no traffic. This probe never restarts it.
ui-diagnosis-exit = The container { $container } exited with code { $code }. Check its command and its log.
ui-diagnosis-completed = The container { $container } exits successfully, but restartPolicy: Always starts it again. Give it a command that keeps running, or use a Job.
ui-task-passed-about = { $node } passed the filters for { $task }.
ui-task-filtered-about = The scheduler filtered out { $node } for { $task }: { $reasons }.
ui-requests-title = From request to response, in seconds
ui-requests-stale = { $response } (stale)
ui-requests-measuring = measuring…
ui-eviction-unmarked = still “Ready”
ui-eviction-marked = unreachable
ui-eviction-short-unnoticed = { $timing ->
    [exact] noticed in { $seconds } s
    [earliest] noticed in { $seconds }+ s
    [due] being marked
   *[unknown] not marked yet
  }
ui-eviction-short-evicting = { $timing ->
    [exact] evicts in { $seconds } s
    [earliest] evicts in { $seconds }+ s
    [due] evicting now
   *[unknown] eviction ahead
  }
ui-eviction-short-evicted = pods await its return
ui-eviction-short-empty = no pods
ui-eviction-short-tolerated = pods stay
ui-eviction-short-returning = reconnecting
ui-eviction-short-no-leader = needs a leader
ui-eviction-short-no-api-server = needs the API
ui-eviction-short-all-silent = eviction on hold
ui-eviction-short-zone-silent = eviction on hold
ui-eviction-short-rate-limited = eviction queued
ui-eviction-unnoticed = { $timing ->
    [exact] Kubernetes will notice the silence of { $node } in { $seconds } s.
    [earliest] Kubernetes will notice the silence of { $node } in { $seconds } s at the earliest.
    [due] Kubernetes is marking { $node } unreachable.
   *[unknown] Kubernetes has not marked { $node } unreachable yet.
  }
ui-eviction-evicting = { $timing ->
    [exact] { $node } is marked unreachable, and eviction starts in { $seconds } s.
    [due] The eviction of the pods on { $node } is being committed.
   *[unknown] { $node } is marked unreachable. The eviction time is unknown, because of a changed clock, another taint or missing history.
  }
ui-eviction-evicted = The pods on { $node } stay Terminating, and wait for their node to return or be marked out of service.
ui-eviction-empty = { $node } is marked unreachable, and gets no new pods.
ui-eviction-tolerated = The pods on { $node } tolerate an unreachable node, so they are not evicted.
ui-eviction-returning = { $node } stays marked unreachable until its next heartbeat commits.
ui-eviction-no-leader = No pod can be evicted from { $node } until a leader can commit.
ui-eviction-no-api-server = Kubernetes cannot check { $node } or evict its pods until the API server runs again.
ui-eviction-all-silent = Every node is silent, so Kubernetes suspects its own network and evicts nothing.
ui-eviction-zone-silent = Most nodes in the zone of { $node } are silent, so Kubernetes evicts nothing there.
ui-eviction-rate-limited = { $node } waits for its turn, because Kubernetes limits the eviction rate in each zone.
ui-cluster-zone-summary =
    Nodes: { $nodes }
    Unavailable: { $down }
    Running pods: { $running }
ui-cluster-details = Details
ui-decree-proposers = Proposers
ui-decree-acceptors = Acceptors
ui-decree-learners = Learners
ui-decree-accepted = { $value }, ballot { $ballot }
ui-decree-nothing-accepted = nothing accepted
ui-decree-wants = wants { $value }
ui-decree-proposed = sent { $value }, ballot { $ballot }
ui-decree-promises = promises received: { $received } of { $total }
ui-decree-acceptances = acceptances received: { $received } of { $total }
ui-decree-rejected = rejected, will retry
ui-decree-chosen = knows { $value } is chosen
ui-decree-finished = finished
ui-decree-learned = learned { $value }
ui-decree-nothing-learned = nothing learned
ui-decree-promise-with-value = promise from { $node }: I accepted { $value } ({ $ballot })
ui-decree-propose = Propose { $value }
ui-decree-propose-with = { $node }: propose { $value }
ui-decree-kill-acceptor = Kill an acceptor
ui-colour-blue = blue
ui-colour-green = green
ui-colour-red = red
ui-colour-orange = orange
ui-colour-yellow = yellow
ui-colour-purple = purple
ui-colour-pink = pink
ui-overview-starting = Electing the first leader.
ui-overview-leader = { $node } is the leader.
ui-overview-healthy = Writes commit once { $q2 } of { $members } replicas store them.
ui-overview-introduction = { $count ->
    [one] One simulated machine keeps a log.
   *[other] { $count } simulated machines keep one log.
  }
ui-overview-invitation = Try killing it.
ui-overview-slowed = The network is slowed to show messages.
ui-overview-timers-running = The followers' election timers are running down.
ui-overview-candidate = { $node } timed out and started an election.
ui-overview-successor = { $node } is campaigning to take over.
ui-overview-elected = { $node } won the election and is taking over.
ui-overview-paused = Paused
ui-overview-api-down = The API server is not running, so no task can be submitted.
ui-overview-heartbeats-block = { $node } cannot commit, but its heartbeats keep others from timing out.
ui-overview-tasks-continue = Pods need no leader to keep running.
ui-overview-why-eviction = Each compute node renews a lease as its heartbeat. After { $grace_us } without a renewal, Kubernetes marks the node unreachable. Pods tolerate that for { $toleration_us } by default, and are then evicted. Most are replaced at once, but a StatefulSet waits until its old pod is gone. Each of these steps is a log entry, so it needs a quorum.
ui-overview-why-leader = The leader appends every write and every scheduling decision to a replicated log. An entry commits once a quorum, { $q2 } of { $members } replicas, has stored it. Every election needs at least one of those replicas, so no committed entry is lost. The leader's heartbeats reset the followers' election timers.
ui-overview-why-unanswered = A quorum is not enough: a client is served only if its response arrives before its timeout. Requests that timed out may still be processed, and retries add to the load. Reduce the load or end the faults to recover.
ui-overview-why-shortfall = Each client has a limited number of operations in progress. The others wait, and count as unanswered after a timeout. Lower the rate, or make the cluster answer faster.
ui-overview-why-leaders = A leader that is cut off does not know that the others have elected a successor. It still stores writes, but a commit needs { $q2 } of { $members } replicas, so it confirms none. When it hears of the newer leader, it steps down, and its conflicting entries are overwritten.
ui-overview-why-election = A follower that receives no heartbeat before its election timer expires starts an election, and needs { $q1 } of { $members } replicas to win. Until then nothing commits, so new tasks are not scheduled.
ui-overview-why-down = A quorum is { $needed } of { $members } replicas that can reach each other. Without one, nothing can commit and no task can be scheduled. The cluster stops rather than risk two different histories. Restart nodes or end the faults to recover.
ui-overview-why-leaderless = A proposer first collects promises from { $q1 } of { $members } acceptors, then asks them to accept a value. The value is chosen once { $q2 } have accepted it.
ui-report-unknown = Other problems are unknown: this run’s report is not available.
ui-overview-reset = Reset
ui-overview-reset-done = This is a clean cluster. The previous run is kept under Runs.
ui-overview-kill-leader = Kill the leader
ui-overview-partition = Partition the network
ui-overview-restart-one = Restart { $node }
ui-overview-restart-all = Restart { $count } { $count ->
    [one] node
   *[other] nodes
  }
ui-overview-to-live = Back to live
ui-overview-to-end = Go to end
ui-lessons = Lessons
ui-lessons-about = Short lessons, from what a distributed system is to how to measure one. Each uses a real simulation run, and its claims are checked against that run.
ui-challenges = Challenges
ui-challenges-about = Reach a goal with a limited number of commands. The score is computed from the run, so a saved run scores the same everywhere.
ui-challenge = Challenge: { $title }
ui-challenge-left = { $left } left, { $used } of { $most } commands used
ui-challenge-time-left = { $left } left
ui-challenge-edit = Edit { $kind } { $name }
ui-challenge-inspect = Show node { $name }
ui-challenge-kubectl = Use kubectl
ui-challenge-hint = Hint
ui-challenge-save = Save result
ui-challenge-next = Next challenge
ui-challenge-faults = More faults
ui-challenge-again = Try again
ui-challenge-use-nodes = Click a node or a pod to act on it.
ui-challenge-use-replicas = Click a replica, or Network, to act on it.
ui-challenge-begin = The run is paused. The cluster responds to your commands once it plays: press Play or Space.
ui-lesson = Lesson: { $title }
ui-lesson-step = Step { $step } of { $steps }
ui-lesson-next = Next
ui-lesson-back = Back
ui-lesson-done = completed
ui-lesson-following = Next lesson: { $title }
ui-lesson-opening = Preparing "{ $title }" ...
ui-lesson-failed = The lesson { $title } failed
ui-lesson-dismiss = Dismiss
ui-lesson-own-copy = You are in your own copy of the run. Experiment freely, and return to the lesson at any time.
ui-lesson-other-moment = You are viewing a different moment from the one this step describes.
ui-lesson-exercise-done = Done
ui-lesson-return = Back to step { $step }
ui-lesson-look = Look at { $at }.
ui-lesson-right = Correct.
ui-lesson-wrong = Not quite.
ui-lesson-try = Try it yourself
ui-lesson-exercise = Your turn
ui-exercise-predict = Predict first:
ui-exercise-checklist = Checklist
ui-exercise-met = done
ui-exercise-below = To the exercise ↓
ui-lesson-question-below = To the question ↓
ui-exercise-rechecking = Checking what you have done so far…
ui-exercise-paused = Paused. Continue the run
ui-exercise-show = Show me
ui-exercise-solution = One solution
ui-exercise-solved = Exercise complete
ui-exercise-again = Start again
ui-exercise-skip = Skip
ui-exercise-unfinished = To finish this lesson, complete the exercise in step { $step }.
ui-exercise-not-checked = This run did not start at the beginning of the exercise, so it is not checked. Choose Start again.
ui-exercise-expired = This attempt has run for too long to be checked. Choose Start again.
ui-exercise-failed = This attempt can no longer succeed.
ui-exercise-early = This was already true before its turn, so it does not count. Undo it and do it again, or choose Start again.
ui-exercise-held = { $held } of { $needed } s
ui-exercise-interrupted = Interrupted after { $held } s, so the count starts again.
ui-exercise-solved-by = Solved: { $solved } of { $students }. Still trying: { $trying }
ui-lesson-inspect = Open the run up to this error
ui-cluster-consensus-plain = The cluster
ui-cluster-log-plain = What each node has stored
ui-exercise-read-only = You have read-only access, so you can only watch the solution.
ui-exercise-needs-synod = This site plays a recorded solution. To do the exercise yourself, run "uv run synod" in a clone of Synod (or "synod" if it is installed) and choose Learn.
ui-button-isolate-node = Isolate { $node }
ui-button-get-key = { $client }: read { $key }
ui-button-deliver = Deliver { $messages }
ui-button-time-out = Time out { $node }
ui-challenge-not-allowed = This challenge does not allow that action
ui-lesson-watch = Watch what happens.
ui-lesson-playing = Playing. Press Next to skip ahead.
ui-lesson-your-answer = Your answer: { $answer }
ui-lesson-right-answer = Correct answer: { $answer }
ui-lesson-complete = You have finished this lesson.
ui-lesson-next-lesson = Next lesson
ui-lesson-loading = Opening the lesson ...
ui-lesson-not-opened = The lesson could not be opened
ui-lesson-show = Back to the lesson
ui-lesson-select-node = Select a node for more actions.
ui-lesson-pace = Autoplay
ui-lesson-pace-off = Autoplay off
ui-lesson-pace-slow = Autoplay (slow)
ui-lesson-pace-normal = Autoplay
ui-lesson-pace-fast = Autoplay (fast)
ui-key-lesson-next = Next step of a lesson or talk
ui-key-lesson-back = Previous step of a lesson or talk
ui-key-lesson-auto = Toggle autoplay of a lesson or talk
ui-key-lesson-answer = Answer the lesson's question
ui-key-lesson-first = First step
ui-key-lesson-last = Last step
ui-key-lesson-blank = Blank or restore the screen
ui-talk-blank = The screen is blank. Press B to restore it.
ui-share-here = Link to this moment, for anyone who can reach this server:
ui-share-here-demo = Link to this talk, for anyone who can reach this server:
ui-share-demo = Share this talk
ui-notes = Notes
ui-note-add = Note on this moment…
ui-note-run = Note on this run…
ui-note-title = Note at { $time } s
ui-note-title-run = Note on this run
ui-note-whole-run = Run
ui-note-label = Note: { $text }
ui-note-about = Only those who can control this run see its notes.
ui-note-in-talk = This run has notes. They can become captions, which everybody who can open the talk can read.
ui-note-in-talk-yes = Use the notes
ui-note-in-talk-no = Leave them out
ui-note-save = Save
ui-note-replace = Replace it
ui-note-delete = Delete
ui-note-current = It now reads: { $text }
ui-note-deleted = It has been deleted.
ui-note-others = Other notes
ui-private = Private
ui-private-include = Include { $items }
ui-private-notes = { $count ->
    [one] 1 note
   *[other] { $count } notes
  }
ui-private-speaker-notes = the speaker notes
ui-private-names = students' names
ui-private-secrets = Secret values ({ $names })
ui-private-secrets-many = the values of { $count } Secrets
ui-private-about = This applies to all that you save below, and never to links or embeds.
ui-share-notes-server = Anyone who can control this server can read the speaker notes and edit the talk. Without tokens, that is anyone with the link.
ui-share-here-sandbox = Link to this moment. Other students can open it only while this sandbox is on the projector:
ui-share-section-link = Link
ui-share-section-image = Image or video
ui-share-section-offline = Offline page
ui-share-section-embed = Embed code
ui-share-section-file = File
ui-share-section-data = Data
ui-share-download = Download { $file }
ui-share-offline = Plays the run in a browser, without a server.
ui-share-offline-demo = The whole talk in one file, where a live slide only lists its actions. For a PDF, open it and print it.
ui-share-offline-unavailable = This server was built without the offline page.
ui-share-format = Data format
ui-share-file = The file keeps the recording, so every later release shows it as it is now.
ui-share-file-replayed = The file cannot hold this recording. It will be replayed, and a later release may show other events.
ui-save-secrets-omitted = The values of these Secrets are omitted: { $names }
ui-replay-title = Replay warnings
ui-replay-run = Run { $run }
ui-replay-warnings = { $count } replay { $count ->
    [one] warning
   *[other] warnings
  }
ui-share-whole = Self-contained link. On another server, paste it under Runs:
ui-share-link-replayed = This link is replayed, so a later release may show other events. To keep the talk, download the file.
ui-share-embed = For a page whose origin is in SYNOD_EMBED_ORIGINS. It gives read-only access to this run only:
ui-share-part = Area
ui-share-svg-save = Save as SVG
ui-share-gif-save = Save as GIF
ui-share-image-save = Save as PNG
ui-share-video = Video length (seconds):
ui-share-video-demo = All steps, with captions:
ui-share-video-save = Save as video
ui-share-video-recording = Recording video
ui-share-video-insecure = Browsers encode video only over HTTPS or on localhost. Open Synod that way, or save a GIF.
ui-share-video-unsupported = This browser cannot encode video. Use one that supports WebCodecs, or save a GIF.
ui-share-embed-reveal = For reveal.js slides:
ui-cancel = Cancel
ui-share-too-long = This is too large for a link. Use the file instead.
ui-share-link-no-images = This link leaves out the talk's pictures, which do not fit. The file has them.
ui-share-embed-no-images = The talk's pictures do not fit in a link. Embed the offline page instead.
ui-share-long = This link has { $count } characters, and some chat and mail programs cut links that long.
ui-until-title = Run until …
ui-until-about = Play until this time or event, then pause.
ui-until-go = Run
ui-branched-from-above = branched from the run above:
ui-run-name = name
ui-run-rename = Rename
ui-examples = Examples:
ui-preview = Preview changes
ui-would-created = would be created
ui-would-configured = would be changed
ui-would-unchanged = would be unchanged
ui-would-refused = would be rejected
ui-yaml-at = As of { $at }
ui-yaml-changed = ; later changes are highlighted.
ui-yaml-gone = ; it has since been deleted.
ui-edit = Edit
ui-clients-title = Kubernetes clients
ui-clients-paste = kubectl, Helm and other Kubernetes clients can use this cluster. Paste into a terminal:
ui-clients-requests = Client requests
ui-clients-reads = include reads
ui-clients-none = No requests yet. Try: kubectl get nodes
ui-clients-unknown = timed out
ui-copy-lines = Copy
ui-copied = Copied
ui-because-command = of the command “{ $command }”
ui-nobody = nobody
ui-none = none
ui-unknown = unknown
ui-role-unknown = unknown
ui-role-storage = storage
ui-role-compute = compute
ui-role-client = client
ui-role-service = service
ui-role-api = API server
ui-role-intruder = intruder
ui-role-in-zone = { $role }, zone { $zone }
ui-per-second = { $rate } per s
ui-node-status-down = Down since { $since } s
ui-node-status-paused = Paused since { $since } s
ui-node-status-cut = Cut off from the larger side
ui-node-status-leads = Leader with ballot { $ballot }
ui-node-status-begins = Elected with ballot { $ballot }; completing unfinished proposals
ui-node-status-up = Up since { $since } s
ui-slot-title = slot { $slot }
ui-message-between = { $src } to { $dst }
ui-message-arrives = Arrives in { $span }
ui-message-arriving = Arriving now
ui-peer-cut = cut off
ui-peer-cut-out = outbound cut
ui-peer-cut-in = inbound cut
ui-peer-sends = { $kind } in flight
ui-field-role = role
ui-field-ballot = ballot
ui-field-promised = promised
ui-field-believes = follows
ui-field-applied = applied
ui-field-mailbox = inbox
ui-field-refused = rejected
ui-field-ready = ready
ui-field-taints = taints
ui-field-running = running
ui-field-cpu = CPU
ui-field-memory = memory
ui-field-gpu = GPUs
ui-field-busy = busy
ui-field-invoked = started
ui-field-ok = served
ui-field-failed = failed
ui-field-unknown = unknown
ui-field-rate = rate
ui-field-requests = requests
ui-field-says = content
ui-field-sent = sent
ui-field-delay = delay
ui-field-status = status
ui-field-restarts = restarts
ui-field-drain = drain
ui-k8s-events = Kubernetes Events
ui-field-priority = priority
ui-field-index = index
ui-votes-label = { $votes } of { $replicas } votes, { $needed } needed
ui-no-leader-yet = no leader yet
ui-nothing-compared = no replicas compared recently
ui-health-down = Down{ OPTIONAL($span, before: " for ") }: { $quorum }
ui-health-quorum = { $voters } of { $members } { $members ->
    [one] replica
   *[other] replicas
  } can vote, { $needed } needed
ui-health-cause = Currently: { $cause }
ui-health-separator = ;{ " " }
ui-health-no-leader = No working leader{ OPTIONAL($span, before: " for ") }
ui-health-no-ready-pod = No ready pod in { $workloads }
ui-health-leaders = { $nodes } each claim to lead, but only { $leader } can commit
ui-health-stalled = The leader { $leader } has a quorum, but requests time out
ui-health-overloaded = The leader { $leader } is overloaded (backlog: { $backlog }), so requests time out
ui-health-shortfall = Overloaded: operations from { $clients } arrive faster than they are answered
ui-health-unanswered = No request answered{ OPTIONAL($span, before: " for ") }
ui-health-degraded = Degraded by { $faults }
ui-health-clients-cut-off = { $clients } cannot reach the leader { $leader }
ui-health-no-forwarding = No client is served: followers redirect requests and do not forward them
ui-problem-down = { $nodes } down
ui-problem-paused = { $nodes } paused
ui-problem-blank = { $nodes } waiting to rejoin after data loss
ui-problem-full-disk = disk full on { $nodes }
ui-problem-failing-disk = disk failing on { $nodes }
ui-problem-torn-write = { $nodes } about to crash during a write
ui-problem-cut-off = { $nodes } cut off
ui-problem-partly-cut-off = { $nodes } partly cut off
ui-degraded-weather = message loss
ui-degraded-link-loss = lossy links
ui-degraded-link-delay = slow links
ui-degraded-link-bandwidth = limited bandwidth
ui-degraded-link-corruption = corrupted messages
ui-degraded-tamper = tampered messages
ui-degraded-replay = replayed messages
ui-degraded-authentication = missing authentication
ui-degraded-slow-disk = slow disks
ui-degraded-clock-drift = clock drift
ui-degraded-lost-fsync = lost fsyncs
ui-degraded-bit-rot = damaged data
ui-degraded-torn-write = torn writes
ui-degraded-partial-connectivity = partial connectivity
ui-degraded-reconfiguration = a membership change
ui-tolerance-degraded = degraded: { $faults }
ui-status-starting = Starting
ui-status-down = Down
ui-status-no-proposer = No proposer
ui-health-no-proposer = No proposer is working, so no new value can be chosen
ui-health-tolerates = { $count } more may fail
ui-status-no-leader = No leader
ui-status-unreachable = Unreachable
ui-status-stalled = Stalled
ui-status-overloaded = Overloaded
ui-status-degraded = Degraded
ui-status-reduced = Up
ui-status-healthy = Up
ui-outage-for = for { $span }
ui-uptime = { $share } % uptime
ui-recently-answered = { $share } % answered lately
ui-tile-unknown = Unknown
ui-tile-unmeasured = Not measured
ui-tile-no-writes = No writes
ui-unit-no-writes = { $commits ->
    [yes] are answered
   *[no] commit
  }
ui-unit-storage-only = for storage only
ui-unit-some-clients = for { $count } of { $total } clients
ui-no-quorum = No quorum
ui-mark-disk = disk fault
ui-mark-blank = wiped
ui-metric-loading = loading
ui-no-tasks-run = no running tasks
ui-unit-violation = violation
ui-unit-violations = violations
ui-unit-may-fail = { $count ->
    [one] more replica may fail
   *[other] more replicas may fail
  }
ui-unit-may-fail-at-best = more may fail, at best
ui-unit-messages-per-entry = messages per entry
ui-scalability-no-commits = nothing is being committed
ui-scalability-curve = Measure throughput by number of replicas
ui-unit-refused = { $count ->
    [0] no forgery seen
    [one] 1 bad message rejected
   *[other] { $count } bad messages rejected
  }
ui-unit-accepted = { $count ->
    [one] forgery accepted
   *[other] forgeries accepted
  }
ui-unit-forgeable = forgery is possible
ui-authentication = { $on ->
    [yes] Authentication on
   *[no] Authentication off
  }
ui-security-off = Off
ui-security-on = On
ui-sign-warn = needs attention
ui-sign-bad = bad
ui-property-availability = Availability
ui-property-performance = Performance
ui-property-consistency = Consistency
ui-property-fault-tolerance = Fault tolerance
ui-property-scalability = Scalability
ui-property-security = Security
ui-property-load-balance = Load balance
ui-property-first-violation = Go to the first violation
ui-properties-title = The seven properties
ui-mark-down = down
ui-mark-paused = paused
ui-mark-cut = cut
ui-mark-leader = leader
ui-close = Close
ui-submit-work = Submit work
ui-jobs = Jobs
ui-pod-restarts = { $count } { $count ->
    [one] restart
   *[other] restarts
  }
ui-not-tried = No scheduling attempt yet.
ui-load-down = down
ui-load-paused = paused
ui-load-cut = cut off
ui-load-tainted = tainted
ui-load-cordoned = cordoned
ui-more-pods = and { $count } more { $count ->
    [one] pod
   *[other] pods
  }
ui-no-placement = This pod is not scheduled at this point in time.
ui-bound-here = bound here
ui-fits = fits
ui-events-title = Events
ui-raw-entries = Raw entries
ui-raw-nothing = No entry matches.
ui-raw-too-many = Too many entries match to list them all.
ui-raw-only-loaded = Only the loaded entries could be searched.
ui-filter = filter
ui-filter-events = Filter events
ui-key-filter = Filter the events
ui-go-to-moment = Go to { $at } seconds
ui-no-events = No events yet.
ui-no-events-match = No event matches { $filter }.
ui-clear-filter = Clear the filter
ui-earlier-events = Earlier events
ui-because = because
ui-chain-on = Show earlier causes ...
ui-chain-command = a user sent this command
ui-chain-start = the run started
ui-action-kill = Kill
ui-action-restart = Restart
ui-action-pause = Pause
ui-action-resume = Resume
ui-action-isolate = Isolate
ui-action-forge = Forge a prepare
ui-select-first = Select a machine first: click it, or press Tab
ui-line-crossed-nothing = The line crossed no link, so nothing was cut
ui-line-cuts-links = cuts { $count }
ui-line-cuts-nothing = draw across links to cut them
ui-toast-undone = Undone.
ui-toast-put-key = Asked { $client } to write { $key }={ $value }.
ui-toast-get-key = Asked { $client } to read { $key }.
ui-toast-delete-key = Asked { $client } to delete { $key }.
ui-toast-append-key = Asked { $client } to append { $value } to { $key }.
ui-toast-compare-and-set = Asked { $client } to write { $key }={ $value } if it has the expected value.
ui-toast-time-out-node = Made the timer of { $node } expire.
ui-toast-propose-value = Asked { $node } to propose { $value }.
ui-toast-api-request = Requested a change to { $kind } { $name }.
ui-toast-requested = Requested: { $action }.
ui-toast-set-background = { $on ->
    [yes] Traffic is on.
   *[no] Traffic is off.
  }
ui-toast-kill-node = Killed { $node }.
ui-toast-restart-node = Restarted { $node } from its disk.
ui-toast-pause-node = Paused { $node }; its messages are queued.
ui-toast-resume-node = Resumed { $node }.
ui-toast-partition = { $label } is cut off.
ui-toast-heal-partition = Healed the partition.
ui-toast-cut-link = Cut the link from { $src } to { $dst }.
ui-toast-heal-link = Healed the link from { $src } to { $dst }.
ui-toast-heal-network = Healed the network.
ui-toast-set-network = Changed the network conditions.
ui-toast-forge-prepare = Sent { $target } a forged prepare claiming to be from { $claims }.
ui-toast-submit-tasks = Requested { $count } { $count ->
    [one] task
   *[other] tasks
  }.
ui-toast-submit-manifest = Submitted the manifest.
ui-applied-all = Applied: { $counts }.
ui-applied-more = { $count } more are in the log.
ui-not-committed = Not committed yet.
ui-applied-later = The run is paused. The manifest will be applied when it resumes.
ui-toast-cordon-node = Cordoned { $node }; its pods keep running.
ui-toast-uncordon-node = Uncordoned { $node }.
ui-toast-drain-node = Draining { $node }, as fast as disruption budgets allow.
ui-toast-taint-node = Tainted { $node }: { $key }{ OPTIONAL($value, before: "=") }:{ $effect }.
ui-toast-untaint-node = Removed the taint { $key } from { $node }.
ui-toast-label-node = Labelled { $node } { $key }{ OPTIONAL($value, before: "=") }.
ui-toast-add-node = Added { $node }; its kubelet will register it.
ui-toast-remove-node = Removed { $node } and its pods.
ui-toast-scale-object = Scaling { $kind } { $name } to { $replicas } { $replicas ->
    [one] replica
   *[other] replicas
  }.
ui-toast-restart-rollout = Restarting { $kind } { $name }.
ui-toast-undo-rollout = Rolling back { $kind } { $name } to the previous revision.
ui-toast-pause-rollout = Paused the rollout of { $name }.
ui-toast-resume-rollout = Resumed the rollout of { $name }.
ui-toast-set-image = Updating { $kind } { $name } to { $image }.
ui-toast-set-load = Set the load on { $kind } { $name } to { $cpu_milli }m CPU.
ui-toast-set-requests = Set the requests to Service { $service }.
ui-toast-delete-object = Deleted { $kind } { $name }.
ui-toast-delete-job = Deleted Job { $name } and its pods.
ui-toast-delete-pod = Deleted { $name }.
ui-toast-evict-pod = Requested the eviction of { $name }.
ui-toast-submit-computation = Submitted { $pieces ->
    [one] a task
   *[other] a computation of { $pieces } tasks
  }.
ui-toast-replay-trace = Started replaying the trace.
ui-toast-restore-objects = Restored the imported objects.
ui-toast-many-kill = Killed { $count } { $count ->
    [one] machine
   *[other] machines
  }.
ui-toast-many-restart = Restarted { $count } { $count ->
    [one] machine
   *[other] machines
  }.
ui-toast-many-pause = Paused { $count } { $count ->
    [one] machine
   *[other] machines
  }.
ui-toast-many-resume = Resumed { $count } { $count ->
    [one] machine
   *[other] machines
  }.
ui-toast-cut-links = Cut { $count } in both directions.
ui-inspector-title = Selection
ui-inspector-of = Details of { $id }
ui-add-node-custom = Add a custom node…
ui-field-requested = requested
ui-field-used = used
ui-nodes-menu = Nodes: { $scoring }
ui-nodes-menu-about = Nodes and scheduling
ui-nothing-selected = Select a row to see its details.
ui-selected-gone = { $id } does not exist at this moment.
ui-peer = Peer
ui-heard = Last heard
ui-action-rejoin = Rejoin
ui-actions-disabled-in-recording = This is a recording, so it is read-only.
ui-actions-disabled-disconnected = Not connected. Commands are available again after reconnecting.
ui-actions-disabled-failed = This run has been deleted or has failed, so it accepts no commands.
ui-actions-disabled-in-past = You are viewing the past. Press L to return to live, or B to branch from here.
ui-key-value = Key-value store
ui-operation = Operation
ui-as-client = As client
ui-keys-key = key
ui-keys-expected = expected
ui-keys-value = new value
ui-keys-start = from key
ui-keys-end = before key
ui-keys-expect = if k1=a, k2=b
ui-keys-put = put k3=c, k4=d
ui-keys-delete = delete k5, k6
ui-keys-more = and more
ui-keys-as-of = { $value } as of slot { $slot }, { $silent } after it last heard from a leader
ui-keys-as-of-alone = { $value } as of slot { $slot }; it has not heard from a leader yet
ui-keys-transact = The transaction applies atomically, and only if every key has its expected value. An empty value after = means that the key is absent.
ui-keys-leader = current leader
ui-keys-replica = read from
ui-do-get-key = Get
ui-do-put-key = Put
ui-do-compare-and-set = Set
ui-do-delete-key = Delete
ui-do-append-key = Append
ui-do-read-range = Read
ui-do-transact = Commit
ui-request-get-key = { $client } gets { $key }{ OPTIONAL($replica, before: " from ") }:
ui-request-put-key = { $client } puts { $key } = { $value }:
ui-request-compare-and-set = { $client } sets { $key } from { $expected } to { $value }:
ui-request-delete-key = { $client } deletes { $key }:
ui-request-append-key = { $client } appends { $value } to { $key }:
ui-request-read-range = { $client } reads the keys{ OPTIONAL($start, before: " from ") }{ OPTIONAL($end, before: " before ") }:
ui-request-transact = { $client } writes { $put }{ OPTIONAL($delete, before: ", deletes ") }{ OPTIONAL($expect, before: ", if ") }:
ui-operation-waiting = waiting for a free session
ui-operation-running = in progress
ui-operation-ok = done in { $took }
ui-operation-value = { $value }, after { $took }
ui-operation-failed = not set: the value is { $found }, after { $took }
ui-operation-unknown = outcome unknown after { $took }: it may have taken effect, or may still do so
ui-operation-other = { $status }, after { $took }
ui-absent = nothing
ui-action-on-many = { $act } { $count } { $count ->
    [one] machine
   *[other] machines
  }
ui-action-heal = Heal { $label }
ui-action-cut-both = Cut both ways
ui-action-cut-one = Cut { $src } to { $dst }
ui-action-heal-one = Heal { $src } to { $dst }
ui-action-heal-both = Heal both ways
ui-action-heal-all = Heal everything
ui-action-reliable-network = Reliable network
ui-action-lossy-network = Lossy network: drop 10 % of messages
ui-link-between = Link between { $a } and { $b }
ui-whole-network = Network
ui-time = Time
ui-time-show-whole = Show the whole run on the timeline
ui-time-show-recent = Zoom the timeline back in
ui-time-zoom-in = Zoom in on the timeline
ui-time-zoom-out = Zoom out on the timeline
ui-traffic = Traffic
ui-traffic-about = A steady stream of writes and tasks
ui-transport-speed = Speed
ui-slow-motion = Slow motion
ui-slow-motion-on = Turn slow motion on
ui-slow-motion-off = Turn slow motion off
ui-slow-motion-skip = Skip
ui-slow-motion-skip-about = Continue at the usual speed
ui-transport-more = Steps, branches and sharing
ui-faster = Faster
ui-slower = Slower
ui-previous-landmark = Previous key event
ui-next-landmark = Next key event
ui-step-back = Step back
ui-step = Step
ui-play = Play
ui-pause = Pause
ui-step-by-entry = step by entry
ui-step-by-message = step by message
ui-step-by-landmark = step by key event
ui-share = Share this run
ui-loading = loading
ui-mark-node-killed = { $node } killed
ui-mark-node-restarted = { $node } restarted
ui-mark-node-paused = { $node } paused
ui-mark-node-resumed = { $node } resumed
ui-mark-network-partitioned = { $label } separated
ui-mark-partition = partition
ui-mark-partition-healed = { $label } healed
ui-mark-link-cut = { $link } cut
ui-mark-link-healed = { $link } healed
ui-mark-links = { $count ->
    [one] 1 link
   *[other] { $count } links
  }
ui-mark-campaign-started = { $node } prepares
ui-mark-leader-ready = { $node } elected
ui-mark-leader-stepped-down = { $node } steps down
ui-mark-message-refused = bad message rejected
ui-mark-network-changed = network
ui-mark-program-failed = { $node } failed
ui-mark-test-phase-changed = { $phase ->
    [running] load
    [recovery] recovery
    [final-reads] final reads
    [ended] end
   *[aborted] aborted
  }
ui-band-node-killed = { $node } down
ui-band-node-paused = { $node } paused
ui-band-network-partitioned = { $name } cut off
ui-band-link-cut = { $src }→{ $dst } cut
ui-band-network-changed = unreliable network
ui-band-starting = no leader yet
ui-band-no-leader = unavailable for { $span }
ui-diagram-axis = Time range
ui-diagram-lanes = Machines
ui-diagram-summary = Sequence diagram from { $from } s to { $to } s: { $messages } { $messages ->
    [one] message
   *[other] messages
  } between { $lanes } { $lanes ->
    [one] machine
   *[other] machines
  }. The list view has the same data as text.
ui-diagram-fetching = Loading entries
ui-diagram-too-many = { $entries } { $entries ->
    [one] entry
   *[other] entries
  } in this range: zoom in to load them
ui-diagram-flying = In flight
ui-diagram-delivered = Arrived after { $span }
ui-diagram-dropped = Lost after { $span }{ OPTIONAL($reason, before: ": ") }
ui-diagram-held = Arrived after { $span } and is queued
ui-diagram-table = Messages in the diagram
ui-diagram-table-of = { $messages } { $messages ->
    [one] message
   *[other] messages
  } from { $from } s to { $to } s{ OPTIONAL($shown, before: ", showing the last ") }
ui-diagram-empty = No messages to show in this time range.
ui-diagram-omitted = Too many messages: zoom in to see the other { $count }
ui-diagram-range-subject = Latest action
ui-diagram-range-election = Last won election
ui-diagram-range-cursor = Current time
ui-diagram-range-run = Whole run
ui-diagram-range-manual = Custom range
ui-diagram-also = Also show
ui-diagram-heartbeats = Heartbeats
ui-diagram-traffic = Traffic
ui-diagram-kubernetes = Kubernetes
ui-diagram-timed-out = timed out
ui-diagram-fields = Show in State
ui-diagram-shortened = not to scale
ui-diagram-chosen = chosen
ui-diagram-since = { $fault } since { $at } s
ui-diagram-answered = ✓ { $response } ({ $took })
ui-diagram-message = { $src } sent { $dst } “{ $label }” at { $at } s. { $outcome }.
ui-diagram-paxos-won = { $node } won ballot { $ballot } with the promises of { $voters }.
ui-diagram-raft-won = { $node } won term { ROUND($ballot) } with the votes of { $voters }.
ui-diagram-step = Step
ui-diagram-from = From
ui-diagram-to = To
ui-diagram-label = Message
ui-diagram-outcome = Outcome
ui-zoom-in = Zoom in
ui-zoom-out = Zoom out
ui-zoom-all-long = Show the whole run
ui-as-list = Show as a list
ui-op-open = in progress
ui-op-ok = done
ui-op-nothing = nothing
ui-op-failed = failed{ OPTIONAL($result, before: ", found ") }
ui-op-unknown = unknown
ui-op-unknown-why = The client never received a response. The operation may have taken effect at any time since, or not at all.
ui-op-from = { $session } at { $at } s{ OPTIONAL($took, before: ", took ") }
ui-op-source = { $value } comes from { $op } by { $session }, whose response was: { $answer }
ui-op-source-none = No known operation wrote { $value }.
ui-op-illegal = No ordering of the completed operations explains this response.
ui-op-entries = Entries:
ui-op-invoked = request
ui-op-ended = response
ui-op-against = conflicts with
ui-op-answer = Response
ui-op-took = Latency
ui-operations-key = Key to check for linearizability
ui-operations-choose = Check a key…
ui-operations-checking = Checking linearizability
ui-operations-no-order = This server cannot provide the order in which operations took effect.
ui-operations-valid = Linearizable: an ordering of { $count } { $count ->
    [one] operation
   *[other] operations
  } explains every response.
ui-operations-invalid = Not linearizable: no ordering explains every response for { $key }.
ui-operations-unknown = Linearizability is unknown: no operation succeeded, or the checker reached its step limit.
ui-operations-why = Why?
ui-operations-session = Session
ui-operations-order = Order
ui-operations-table = Operations
ui-connection-connecting = Connecting
ui-connection-connected = Connected
ui-connection-lost = Offline
ui-connection-refused = Access denied
ui-connection-none = Local file
ui-viewers = Viewers of this run
ui-present = Present
ui-theme-light = Light theme
ui-theme-dark = Dark theme
ui-keys = Help
ui-runs = Runs
ui-new-run = New run
ui-design-title = Design a cluster
ui-design-replicas = Replicas
ui-design-preset = Placement
ui-design-preset-own = As in the scenario
ui-design-points = Starting points
ui-design-point-paxos = Paxos
ui-design-point-paxos-about = Five Multi-Paxos replicas and six compute nodes
ui-design-point-raft = Raft
ui-design-point-raft-about = The same cluster with Raft
ui-design-point-decision = One decision
ui-design-point-decision-about = Proposers, acceptors and learners agree on one value
ui-design-point-manual = By hand
ui-design-point-manual-about = You deliver every message
ui-design-point-regions = Three regions
ui-design-point-regions-about = Replicas far apart, with real latencies
ui-design-point-large = Large cluster
ui-design-point-large-about = Seven replicas and 200 compute nodes
ui-design-preset-split = { $name }: { $split }
ui-design-election-timeout = Election timeout
ui-design-disk-sync = Disk sync
ui-design-zones = Zones (a number, or names)
ui-design-regions = Regions (a number, or names)
ui-design-placement = Replica split
ui-design-compute-nodes = Compute nodes
ui-design-heartbeat = Heartbeat
ui-design-message-cost = CPU per message
ui-design-quorum1 = Election quorum
ui-design-quorum2 = Write quorum
ui-design-round-trip = Round trip between regions
ui-design-show-more = More settings
ui-design-show-yaml = Show as YAML
ui-design-run = Watch it run
ui-design-slowed = Plays at { $speed }× speed, so that you can follow it.
ui-design-approximate = The open run has further settings, which the new run will not have.
ui-design-replica-count = { $count } { $count ->
    [one] replica
   *[other] replicas
  }
ui-protocol = Protocol
ui-protocol-multipaxos = Multi-Paxos
ui-protocol-raft = Raft
ui-protocol-singledecree = single-decree Paxos
ui-scenario = Scenario
ui-seed = Seed
ui-begin = Start
ui-restart-same-seed = Restart with same seed
ui-verify = Verify this run
ui-all-runs = All runs
ui-save-as = Save as
ui-save-synod = Run file that any Synod server can open
ui-verified = Replay verified: identical, { $entries } { $entries ->
    [one] entry
   *[other] entries
  }
ui-verify-differs = The replay differs from entry { $seq } onwards
ui-run-live = playing
ui-run-branch-of = { $scenario } (branch)
ui-run-paused = paused
ui-run-stored = stored
ui-run-failed = failed
ui-leads = { $node } is leader
ui-run-waits = { $problem } The run is waiting and will resume automatically.
ui-run-rebuilt = Restoring this run: { $percent } % done. Its recording is shown meanwhile.
ui-run-stalled = waiting
ui-connection-lost-frozen = Connection lost. The view is frozen at { $at } s.
ui-leave-present = Exit presenter mode
ui-full-screen = Full screen
ui-leave-full-screen = Leave full screen
ui-demo-leave = Exit
ui-demo-source = Source: { $source }
ui-demo-up-next = Next: { $title }
ui-demo-compare-parts = Compare both parts side by side
ui-demo-auto = Autoplay
ui-demo-plays = Talk { $title }
ui-demo-loading = Opening the talk ...
ui-demo-not-opened = The talk could not be opened
ui-demo-trimmed = This talk’s events are being rebuilt from its commands. Try again shortly. If this message stays, the server’s log says why.
ui-demo-outdated = This talk was recorded by another version of Synod and may replay differently. Its slides could not be checked.
ui-demo-deleted = The talk was deleted.
ui-talk-gone = This talk has been deleted, or is on another server.
ui-talk-changed = This slide has changed since its caption was written: { $parts }.
ui-talk-part = { $part ->
    [leaders] the leader
    [nodes] node states
    [keys] key values
    [pods] pods
    [episodes] ongoing problems
    [timing] the timing of elections and outages
   *[other] the stage
  }
ui-talk-changed-steps = Slides to review: { $steps }.
ui-talk-replayed = This talk was replayed, and some slides have changed. The editor and the notes window mark them.
ui-talk-step-reviewed = This caption is correct
ui-talk-copy = Edit a copy
ui-talk-extend = Extend the timeline
ui-talk-label = Talk
ui-talk-delete-warning = { $count ->
    [one] This deletes a talk, with its captions and speaker notes.
   *[other] This deletes { $count } talks, with their captions and speaker notes.
  }
ui-demo-reviewed = The captions are correct
ui-demo-print = Print slides
ui-demo-print-unprepared = The slides are still being drawn. Print again in a moment.
ui-demo-length = { $count } { $count ->
    [one] step
   *[other] steps
  }
ui-demo-detour = Detour from step { $step }
ui-demo-make = Make a talk
ui-demo-make-this = Make a talk from this run
ui-demo-edit = Edit
ui-demo-editor = Edit talk
ui-demo-title = Title
ui-demo-untitled = My talk
ui-demo-draft-shortened = The draft tells only the worst problems of this run.
ui-demo-saved = Saved
ui-demo-saving = Saving ...
ui-demo-unsaved = Not saved
ui-demo-keep-theirs = Load the other version
ui-demo-keep-mine = Replace it with mine
ui-demo-discard = Discard my changes
ui-demo-done = Done
ui-demo-delete = Delete talk
ui-demo-notes = Speaker notes
ui-demo-notes-hint = Shown in a second window while you present
ui-demo-no-notes = This step has no notes.
ui-demo-notes-waiting = Play a talk in the main window to see its notes here.
ui-demo-notes-away = The stage has left this step. Next returns to it.
ui-demo-notes-replayed = This detour had to be replayed, so its past may differ from the slides. Next returns to the step.
ui-demo-notes-blocked = The browser blocked the notes window. Allow pop-ups for this page.
ui-demo-next-step = Coming next
ui-demo-reset-timer = Reset timer
ui-moved-to-demo = { $title } is playing in a new run. You have been moved to it.
ui-moved-restarted = The cluster was reset. You have been moved to the new run.
ui-moved-back = Go back
ui-moved-elsewhere = The presenter has switched to another run{ OPTIONAL($title, before: ": ") }.
ui-requested-run-ready = The run you requested is ready.
ui-moved-there = Open
ui-demos = Talks
ui-demos-try = Try:
ui-run = run
ui-entries = entries
ui-began = Started
ui-verifying = verifying ...
ui-runs-loading = Loading runs ...
ui-recording = This run is a recording.
ui-recording-outdated = Synod was upgraded, so this run is read-only. Resume to continue in a copy with the same actions. Its events may differ.
ui-recording-enclosed = This file contains part of a run.
ui-recording-play = Play
ui-recording-stop = Stop
ui-recording-resume = Resume from here
ui-recording-resuming = Replaying to this point ...
ui-run-awaited = { $problem }. Retrying automatically.
ui-run-loading = Loading ...
ui-another-run = { $sentence }. Showing another run instead.
ui-events-loading = Loading events ...
ui-runs-none = No recorded runs yet.
ui-runs-search = Search by name or by what happened
ui-runs-delete-warning = This cannot be undone. Branches of a deleted run keep their whole history.
ui-runs-delete-notes = { $count ->
    [one] This also deletes 1 note.
   *[other] This also deletes { $count } notes.
  }
ui-runs-delete-count = Delete { $count } { $count ->
    [one] run
   *[other] runs
  }
ui-runs-delete = Delete
ui-runs-select-all = Select all
ui-runs-select = Select { $run }
ui-runs-more = Show more ({ $count })
ui-runs-summary-omitted = Not listed: { $count } more.
ui-runs-summary-empty = Nothing has happened yet.
ui-runs-summary = What happened
ui-runs-search-hint = Try “leader killed”, “partition”, “lost quorum” or “outage over 5 s”.
ui-runs-search-example = A name, or “leader killed”
ui-searching-record = Searching the whole record ...
ui-runs-no-match = No runs match your search.
ui-runs-filters = Filters
ui-runs-day = Day
ui-sent = Sent { $time } by { $sender ->
    [named] { $name }
    [student] a student
    [guest] a member of the audience
    [kubernetes] a Kubernetes client
   *[operator] the operator
  }
ui-runs-filter-all = All
ui-runs-filter-remove = Remove the filter: { $text }
ui-runs-understood = Understood as:
ui-runs-show-teaching = Show lesson and talk recordings ({ $count })
ui-runs-leaders-head = Leaders and outages
ui-runs-leaders = Led by { $leaders }.
ui-runs-leaders-unknown = The first { $span } are unknown.
ui-runs-outages = { $count ->
    [0] No outage.
    [one] 1 outage of { $span }.
   *[other] { $count } outages, { $span } in total.
  }
ui-runs-link = Or a self-contained link
ui-runs-file-empty = The file is empty.
ui-runs-file-export = This is an export of a log, which cannot be opened. Save the run as a .synod file instead.
ui-runs-link-invalid = This link does not contain a run. Copy the self-contained link from the Share dialog.
ui-runs-run = Run
ui-runs-live = Live
ui-runs-own-cluster = Your cluster
ui-runs-trimmed = Oldest events removed
ui-runs-open = Open a file
ui-runs-menu = More about { $run }
ui-runs-beside-parent = Compare with the original
ui-runs-identity = ID { $run } · seed { $seed } · entries: { $entries }
ui-runs-outcome = Outcome
ui-runs-outcome-down = Down for { $span }
ui-runs-outcome-down-now = Down now
ui-runs-outcome-not-recovered = Did not recover
ui-runs-outcome-partial = Partly unknown
ui-runs-outcome-up = No outage
ui-runs-outcome-no-leader = No leader elected
ui-runs-outcome-no-violation = No violation found
ui-runs-outcome-ended = { $problem }, ended
ui-runs-title-object = { $object }: { $title }
ui-runs-fold-comparisons = { $count } { $count ->
    [one] comparison
   *[other] comparisons
  }
ui-runs-fold-talks = { $count } { $count ->
    [one] talk
   *[other] talks
  }
ui-runs-replicas = { $count } { $count ->
    [one] replica
   *[other] replicas
  }
ui-runs-title-tasks = { $count } { $count ->
    [one] task finished
   *[other] tasks finished
  }
ui-runs-outcome-violated = { $count } { $count ->
    [one] check violated
   *[other] checks violated
  }
ui-runs-title-episode = { $cause ->
    [partition] { $episode } after a partition
    [split-majority] { $episode } after a partition
    [isolate-node] { $episode } after a partition
    [cut-link] { $episode } after a cut link
    [kill-node] { $episode } after a crash
    [node-killed] { $episode } after a crash
    [pause-node] { $episode } after a pause
   *[other] { $episode }
  }
ui-runs-title-killed = { $count ->
    [one] Leader killed
    [2] Leader killed twice
   *[other] Leader killed { $count } times
  }
ui-runs-title-change = What if: { $change }
ui-runs-unchanged = Repeated without a change
ui-scenario-file = A saved run, a scenario or a cluster export
ui-cluster-from = To import your own cluster, use the output of kubectl get nodes,pods,deployments,replicasets,statefulsets,daemonsets -A -o yaml.
ui-drop-here = Drop a saved run, a run database, a manifest, a scenario, a trace or the output of kubectl get
ui-drop-unknown = Cannot open { $name }: it is not a saved run, manifest, scenario, trace or cluster export
ui-drop-namespaces = Also creating the namespaces that the manifest needs: { $names }
ui-drop-one = These files cannot be imported together. Drop one at a time
ui-file-unreadable = Cannot read { $name }. Folders are not supported
ui-file-opened = Opened: { $sentence }
ui-file-left-out = { $run ->
        [class] The class was not imported.
        [results] The searches, comparisons and measurements were not imported.
       *[other] Run { $run } was not imported.
    } { $why }
ui-opening-cluster = Importing the cluster ...
ui-opening-run = Opening the saved run ...
ui-opening-runs = Opening run { $run } of { $runs } ...
ui-drop-reading = Reading { $name } ...
ui-drop-watcher = You have read-only access to this run
ui-new-run-trace = Or the nodes and pods of a production trace, as CSV:
ui-new-run-trace-do = replay a trace
ui-key-manifest = Paste a manifest
ui-key-help = Help
ui-key-runs = Recorded runs
ui-key-view = Show { $view }
ui-manual = Manual
ui-manual-contents = Contents and search
ui-manual-start = Getting started
ui-manual-stage = Reading the stage
ui-manual-glossary = Glossary
ui-manual-troubleshooting = Troubleshooting
ui-keys-title = Keyboard shortcuts
ui-keys-cluster = Cluster
ui-keys-time = Time
ui-keys-view = View
ui-keys-work = Work
ui-keys-switch = Enable single-letter shortcuts
ui-submit-kinds = Type of work
ui-submit-manifest = Manifest
ui-submit-trace = Trace
ui-submit-cluster = Real cluster
ui-cluster-about = Find out what a drain or the loss of a zone would do to your own cluster, or start a run from it. First export the cluster:
ui-cluster-files = Dump files
ui-file-problem = { $names }: { $problem }
ui-cluster-question = What to predict
ui-cluster-drain = Drain a node
ui-cluster-lose-zone = Lose a zone
ui-cluster-each-node = Drain each node separately
ui-cluster-node = Node
ui-cluster-zone = Zone
ui-cluster-predict = Predict
ui-cluster-start = Start a run
ui-cluster-working = Working…
ui-cluster-imported = Cluster imported
ui-cluster-assumed = Assumed
ui-cluster-replaced = Replaced by placeholders, because they may hold credentials
ui-cluster-skipped = Skipped
ui-watching-only = Read-only: commands need the drive token and a connection.
ui-tasks-how-many = Number of tasks
ui-cpu-each = CPU per task (cores)
ui-memory-each = Memory per task (MiB)
ui-duration-each = Duration (seconds)
ui-priority-label = Priority (higher first)
ui-job-name = Name
ui-name-picked = automatic
ui-name-rule = Use lower-case letters, digits and '-'; start and end with a letter or digit
ui-computation-what = What to compute
ui-computation-tasks = Nothing: only occupy a node
ui-computation-primes = Primes
ui-computation-pi = π
ui-computation-word-count = Word count
ui-primes-up-to = Count primes up to
ui-pi-samples = Samples
ui-text-to-count = Text
ui-manifest = Manifest
ui-manifest-apply = Apply
ui-manifest-note = One or more documents: Deployments, StatefulSets, DaemonSets, Jobs, CronJobs, Pods and related objects. The sim/duration annotation sets how long a container runs.
ui-manifest-is-empty = The manifest is empty.
ui-manifest-hard-spaces = This line contains no-break spaces, often from a web page or chat. Replace them with plain spaces.
ui-manifest-no-object = A manifest is an object with apiVersion, kind, metadata and spec.
ui-manifest-lacks = { $field } is missing.
ui-line = line { $line }
ui-trace-about = A trace of a production cluster, as CSV: nodes with their capacity, and pods with their requests, arrival times and durations. Alibaba publishes one with 1,523 nodes and 8,152 pods: clusterdata, cluster-trace-gpu-v2023.
ui-trace-pods = Pods (CSV)
ui-trace-nodes = Nodes (CSV, optional): starts a new run with these nodes; otherwise the pods run in this cluster
ui-trace-limit = Maximum number of pods
ui-trace-gap = Maximum gap (seconds)
ui-trace-compress = Divide lifetimes by
ui-trace-note = Pods arrive in their original order. Gaps are capped at { $gap } s; lifetimes are divided by { $compress } and limited to between 1 and 60 s. The clock is not scaled.
ui-trace-whole = The new run plays at { $speed }x, or as fast as this machine allows. Its nodes are shown as a heat map.
ui-trace-part = Only the first { $first } of the trace's { $of } pods are replayed.
ui-trace-reading = Reading ...
ui-trace-replay = Replay
ui-messages-died = { $count } lost.
ui-not-measured = not measured here
ui-live = Live
ui-recorded = Recorded
ui-side-by-side-title = Side by side
ui-side-by-side-command = command: { $command }
ui-side-by-side-same = The runs are identical: both have the same { $entries } { $entries ->
    [one] entry
   *[other] entries
  } up to { $until }, with digest { $digest }{ OPTIONAL($goes_on, before: "; ", after: " continues beyond that") }.
ui-side-by-side-diverged = At { $at } in { $run }: { $what }. This does not happen in { $other }, because only { $asked } received the command to { $command }, at { $asked_at }.
ui-side-by-side-protocols = { $one } uses { $ours } and { $other } uses { $theirs }, which explains the differences.
ui-side-by-side-otherwise = At { $at } in { $run }: { $what }. This does not happen in { $other }, although both received the same commands: the scenario, seed or Synod version differs.
ui-side-by-side-comparing = Comparing both logs ...
ui-side-by-side-speed = Speed
ui-side-by-side-ended = Ends at { $time }
ui-side-by-side-share = Share this comparison
ui-side-by-side-link = Link to this comparison, for anyone who can reach this server:
ui-side-by-side-download = { $file } of side { $side }
ui-side-by-side-embed = For another web page. Each frame has its own clock and gives read-only access to its run only:
ui-side-by-side-image-about = Both sides at this moment.
ui-side-by-side-not-loaded = The runs are still loading. Try again when both are shown.
ui-embed-time = Invalid { $name }={ $value }: expected a time in seconds, such as 42.5.
ui-embed-span = Invalid from={ $from }&to={ $to }: "to" must be later than "from".
ui-embed-view = Invalid view={ $value }. Available views: { $views }.
ui-toast-partition-many = { $label } are cut off.
ui-rate-of = Operations per second for { $client }
ui-rate-label = Operations per second
ui-rate-all = apply to all clients
ui-action-add-replica = Add as voter
ui-action-add-learner = Add as learner
ui-action-end-learner = Remove learner
ui-action-remove-replica = Remove from voters
ui-action-transfer-leadership = Make leader
ui-toast-add-replica = The leader proposes adding { $node } as a voter.
ui-toast-add-learner = The leader proposes adding { $node } as a learner.
ui-toast-remove-replica = The leader proposes removing { $node }.
ui-toast-transfer-leadership = Asked the leader to hand over to { $node }.
ui-branch-here = Branch from this moment
ui-action-cordon = Cordon: accept no new pods
ui-action-uncordon = Uncordon: accept pods again
ui-delete-job = Delete { $job } and its pods
ui-toast-rate = { $client } now sends { $rate } { $rate ->
    [one] operation
   *[other] operations
  } per second.
ui-toast-rate-all = Every client now sends { $rate } { $rate ->
    [one] operation
   *[other] operations
  } per second.
ui-election-waits = Election delayed: { $nodes } cannot promise for another { $span }, because they may have granted leases
ui-election-waits-one = Election delayed: { $nodes } cannot promise for another { $span }, because it may have granted a lease
ui-mark-spare = spare
ui-mark-learner = learner
ui-no-vote = has no vote
ui-ask-propose-value = Propose
ui-field-wants = proposes
ui-field-round = round (optional)
ui-field-value = value
ui-nothing = nothing
ui-field-progress = progress
ui-field-vote = vote ballot
ui-field-learned = decision
ui-mark-vote-opened = { $ballot } started
ui-mark-vote-abandoned = { $ballot } abandoned
ui-mark-decision-saved = { $node } saved
ui-picker-hint = Play a talk now, or queue several. PageDown or a clicker shows the next caption, and then starts the next talk.
ui-picker-start = Play the queue
ui-picker-live = Present the current cluster
ui-picker-queue = Queue
ui-picker-play-demo = Play: { $title }
ui-picker-queue-demo = Queue: { $title }
ui-picker-subject-tour = Start here
ui-picker-subject-consensus = Consensus
ui-picker-subject-kubernetes = Kubernetes
ui-picker-subject-incidents = Real incidents and papers
ui-picker-subject-other = Other talks
ui-picker-subject-own = Your talks
ui-fact-rollout = Rolling out { $image }: { $updated } of { $desired } updated
ui-fact-rollout-stalled = Rollout of { $image } stalled: { $updated } of { $desired } updated
ui-fact-rollout-complete = Version: { $image }
ui-fact-cpu = CPU utilisation { $current } %, target { $target } %
ui-fact-budget = Disruption budget { $name }. { $rule }
ui-present-decided = { $value } is decided
ui-present-undecided = No node knows of a decision yet
ui-phase-idle = idle
ui-phase-prepare = promises { $count }
ui-phase-accept = votes { $count }
ui-phase-decided = saved { $count }
ui-phase-done = saved { $count }
ui-phase-waiting = preempted, waiting
ui-part-idle = proposer
ui-part-ballot = ballot { $ballot }
ui-part-promised = promised { $ballot }
ui-part-no-vote = no vote
ui-part-voted = voted { $value }
ui-part-learner = learner
ui-part-unlearned = no value
ui-part-learned = saved { $value }
ui-checks-title = Checks
ui-checks-violated = { $count } violated
ui-checks-assumption = { $count } with a broken assumption
ui-checks-unknown = { $count } unknown
ui-checks-held = { $count } passed
ui-check-held = passed
ui-check-violated = violated at { $at }
ui-check-assumption = assumption broken at { $at }
ui-check-unknown = unknown since { $at }
ui-assumption-broken = Assumption broken: { $assumption }.
ui-proof-more = and { $count } earlier { $count ->
    [one] entry
   *[other] entries
  }
ui-linearizability-title = Client histories
ui-linearizability-about = For each key, checks whether some ordering of all operations explains every response and respects real time.
ui-linearizability-ask = Check histories
ui-linearizability-unchecked = Keys not checked yet: { $count }.
ui-linearizability-more = Check more
ui-linearizability-again = Check again
ui-key = key
ui-operations = operations
ui-verdict = result
ui-verdict-valid = linearizable
ui-verdict-invalid = not linearizable
ui-verdict-unknown = unknown
ui-no-operations = No client operations yet.
ui-invariants-title = Invariants from the literature: { $count }
ui-invariant-online = on every entry
ui-invariant-test = in a test
ui-invariant-translated = adapted
ui-invariant-not-true = does not hold here
ui-not-offered = { $what }: not available on this server. { $sentence }
ui-violation-of = Broken rule: { $check }.
ui-violation-paused = The run is paused.
ui-violation-evidence = Show evidence
ui-violation-resume = Resume
ui-faults-title = Faults
ui-heal-everything = Heal everything
ui-fault-palette = All faults...
ui-end-of = End: { $title }
ui-toast-end-fault = Ended the fault.
ui-toast-fault-ended = Ended: { $title }.
ui-nothing-to-undo = Nothing to undo.
ui-part-missing = This part of the dashboard has not loaded yet. Retrying automatically.
ui-toast-heal-everything = Healed all faults.
ui-fault-begin = Inject
ui-fault-form = { $title }...
ui-fault-at = { $title }: { $where }
ui-fault-inside = inside
ui-fault-outside = outside
ui-fault-depends = depends
ui-fault-inside-why = Inside the fault model: the protocol is designed to tolerate it.
ui-fault-outside-why = Outside the fault model: any violation is reported as a broken assumption, not as a protocol bug.
ui-fault-depends-why = Inside the fault model only { $fault ->
    [clock-drift] while the drift is within the bound that leases allow for.
    [torn-write] with checksums on, which discard the half-written value.
    [bit-rot] with checksums on, and if the other replicas can readmit this one.
    [wipe] if the other replicas can readmit this one, under a new identity.
    [authentication] while no message is being forged, modified or replayed.
   *[other] with message authentication on: modified or forged messages are then rejected and counted.
  }
ui-fault-group-machines = Machines
ui-fault-group-network = Network
ui-fault-group-links = Links
ui-fault-group-messages = Messages in flight
ui-fault-group-clocks = Clocks
ui-fault-group-disks = Disks
ui-fault-group-images = Images
ui-fault-group-intruder = Intruder
ui-every-machine = every machine
ui-active-fault-down = { $node } is down
ui-active-fault-paused = { $node } is paused
ui-active-fault-partition = Network partition
ui-active-fault-partition-of = Network partition: { $label }
ui-active-fault-cut = Cut: { $src } to { $dst }
ui-active-fault-weather = Network conditions
ui-active-fault-held = Held: { $message }
ui-form-range = { $name } must be between { $low } and { $high } { $unit }
ui-form-no-message = no messages in flight
ui-form-no-field = hold the message first to see its fields
ui-form-groups = choose the machines on one side
ui-form-side = one side; all other machines form the other side
ui-form-same = { $node } is selected twice: choose two different machines
ui-form-no-machine = none available
ui-nemesis = Nemesis
ui-nemesis-about = Injects random faults, determined by the run's seed.
ui-nemesis-runs = About { $rate } per minute, from { $count } fault { $count ->
    [one] type
   *[other] types
  }.
ui-nemesis-start = Start
ui-nemesis-stop = Stop
ui-nemesis-rate = per minute
ui-nemesis-all-inside = all faults inside the model
ui-nemesis-chosen = { $count } { $count ->
    [one] type
   *[other] types
  } selected
ui-toast-nemesis-on = Started random faults.
ui-toast-nemesis-off = Stopped random faults.
ui-message-actions = Message actions
ui-message-gone = This message is no longer in flight
ui-message-held = Held since { $at } s
ui-held = held
ui-action-hold = Hold
ui-action-release = Release
ui-action-more = More
ui-toast-hold = Holding { $message }.
ui-toast-release = Released { $message }.
ui-edit-refused = Message authentication is on: the receiver will reject and count an edited message.
ui-edit-accepted = Message authentication is off: the receiver will trust an edited message.
ui-bugs-title = Protocol bugs
ui-bugs = Planted bugs
ui-bug-caught-by = Caught by { $checks }.
ui-searches = Searches
ui-search-title = Search for a violation
ui-search-about = A search tries random faults on new runs, with or without a known mistake from the literature.
ui-search-bug = Planted bug
ui-search-no-bug = None
ui-search-examples = Watch their counterexamples in Learn
ui-search-seeds = seeds
ui-search-workers = workers
ui-search-workers-auto = auto
ui-search-until-found = stop when found
ui-search-start = Search
ui-search-stop = Stop
ui-search-running = running
ui-search-done = done
ui-search-stopped = stopped
ui-search-failed = failed
ui-search-rate = { $rate } { $rate ->
    [one] seed
   *[other] seeds
  }/s
ui-search-virtual = { $hours } h of virtual time
ui-search-left = { $span } left
ui-search-counts = { $done } of { $of } { $of ->
    [one] seed
   *[other] seeds
  }, { $violations }
ui-search-clean = No violation.
ui-search-incomplete = { $count } { $count ->
    [one] seed was
   *[other] seeds were
  } not checked completely. Seed { $seed }: { $message }
ui-unit-violations-incomplete = found, partly checked
ui-search-correct-about = The unmodified protocol must show no violations.
ui-the-correct-protocol = the correct protocol
ui-finding-of = seed { $seed }, { $steps }
ui-finding-shrinking = shrinking
ui-what-if = Search from this moment
ui-what-if-count = count
ui-what-if-horizon = duration
ui-what-if-from-now = Search from now
ui-what-if-from = Search from { $at } s
ui-what-if-running = { $done } of { $of } finished
ui-what-if-strip = Outcomes of the trials, worst first
ui-what-if-about = Each trial injects one random fault and heals it later. The results show what the cluster can tolerate in its current state.
ui-what-if-run-safe = Trial { $seed }{ OPTIONAL($fault, before: ": ") }. The cluster kept working; the longest gap between decisions was { $span }.
ui-what-if-run-stalled = Trial { $seed }{ OPTIONAL($fault, before: ": ") }. Nothing was decided for { $span }.
ui-what-if-run-unsafe = Trial { $seed }{ OPTIONAL($fault, before: ": ") }. An invariant was violated.
ui-what-if-run-opening = Opening trial { $seed }: replaying to this point first. This may take half a minute.
ui-what-if-run-open = Open as a run
ui-any = any machine
ui-mark-fault-began = { $fault }
ui-message-unnamed = The message
ui-why-short = Why?
ui-why-here = Why this node?
ui-why-of = Scheduling of { $pod }
ui-why-unknown = This pod does not exist at this point in time.
ui-why-stopped = The API server is not running. Until it is back, no pod is scheduled and no status is updated.
ui-why-attempts = Scheduling attempts
ui-why-attempt = Attempt { $attempt }
ui-why-no-node = No node fits.
ui-why-picked = The scheduler picked { $node } at { $at } s, in ballot { $ballot }, attempt { $attempt }.
ui-why-bound = The pod was bound at { $at } s, once the log had committed that choice.
ui-why-highest = Of the nodes that passed the filters, the highest total wins.
ui-why-only = No other node passed the filters.
ui-why-kept = This node was nominated for the pod by preemption, so no other node was evaluated.
ui-why-looked = { $looked } of { $nodes } nodes were evaluated, which found enough feasible nodes (percentageOfNodesToScore).
ui-why-as-of = as of { $at } s
ui-why-follow = Apply
ui-why-follow-this = Apply: { $sentence }
ui-why-followed = Applied: { $sentence }.
ui-why-confirmed = It worked: attempt { $attempt } placed the pod on { $node }.
ui-why-will-retry = The scheduler will retry.
ui-why-summary = { $feasible } of { $nodes } { $nodes ->
    [one] node
   *[other] nodes
  } fit. Profile { $profile }{ OPTIONAL($waited, before: ", waited ") }.
ui-why-ties = Tied nodes ({ $count }): { $nodes }{ OPTIONAL($more, before: " and ", after: " more") }.
ui-why-retried = Retried because of { $woke }.
ui-why-same = Same results as attempt { $attempt }: nothing had changed.
ui-why-nominated = { $node } is reserved for it until the preempted pods have terminated.
ui-why-victims = { $pods } preempted for it
ui-why-victim = on { $node }, priority { $priority }
ui-why-change = Suggested changes
ui-why-analysing = Analysing the current nodes …
ui-why-no-advice = No single change to the cluster or this pod would make it schedulable.
ui-why-table = Filter results and scores by node and plugin
ui-why-more-rows = Nodes not shown: { $count }. Sort to see others.
ui-why-counts = Of { $nodes } nodes ruled out:
ui-sort-by = Sort by { $column }
ui-score-parts = raw { $raw }, normalised { $normalised }, weighted { $weighted }
ui-score-legend = The scores add up to the total. A number in brackets is the plugin's raw score, where that differs. Raw scores are normalised to 0 to 100 (inverted where less is better, as with taints) and multiplied by the plugin's weight.
ui-action-drain = Drain
ui-drain-confirm = Drain { $node }?
ui-drain-no-pods = It will be cordoned. There are no pods to evict.
ui-drain-evicts = It will be cordoned, and { $pods } will be evicted as fast as disruption budgets allow.{ OPTIONAL($bare, before: " ", after: " of them will not be recreated.") }
ui-undo-drain = Uncordon
ui-remove-node-confirm = Remove { $node } from the cluster?
ui-remove-node-no-pods = It has no pods. This cannot be undone.
ui-remove-node-loses-pods = { $pods } on it will be lost; drain it first to move them. This cannot be undone.
ui-menu-leave = Cancel
ui-auto-action-replacing = { $message }, replacing { $pod }
ui-drain-status = Draining: { $said }.
ui-drain-held = Budget { $budget } allows { $allowed } more { $allowed ->
    [one] disruption
   *[other] disruptions
  }: { $healthy } healthy, { $desired } required.
ui-action-taint = Taint …
ui-action-untaint = Remove { $taint }
ui-action-remove-node = Remove from the cluster
ui-add-node = Add a node
ui-add-node-name = Name
ui-add-node-zone = Zone
ui-add-node-cores = Cores
ui-add-node-memory = Memory (GiB)
ui-add-node-gpu = GPUs
ui-taint-title = Taint { $node }
ui-taint-key = Key
ui-taint-value = Value (optional)
ui-taint-effect = Effect
ui-taint-NoSchedule = Pods without a toleration are not scheduled here. Running pods stay.
ui-taint-PreferNoSchedule = Pods without a toleration are scheduled here only if no other node is as good.
ui-taint-NoExecute = Pods without a toleration are not scheduled here, and running ones are evicted.
ui-taint-go = Add taint
ui-node-actions = Actions for { $node }
ui-zone-head = Zone { $zone }: { $nodes } { $nodes ->
    [one] node
   *[other] nodes
  }, { $tasks } { $tasks ->
    [one] task
   *[other] tasks
  }
ui-heat-tip = { $node }: { $tasks } { $tasks ->
    [one] task
   *[other] tasks
  }; { $cpu } of { $cpus } cores and { $memory } of { $memories } requested{ OPTIONAL($used, before: ", ", after: " cores used") }{ OPTIONAL($gpu, before: ", GPUs ") }
ui-heat-summary = { $nodes } nodes in { $zones } { $zones ->
    [one] zone
   *[other] zones
  }, coloured by the selected metric; use the arrow keys to move between nodes
ui-nodes-automation = Pools and autoscaling
ui-pools = Node pools and the cluster autoscaler
ui-pools-none = No node pools: pods that do not fit stay pending.
ui-pool-add = Add a pool
ui-pool-change = Edit pool { $pool }
ui-pool-save = Save
ui-pool-edit = Edit…
ui-pool-delete = Remove
ui-pool-remove = Delete pool { $pool }
ui-pool-size = { $now } { $now ->
    [one] node
   *[other] nodes
  } (min { $min }, max { $max })
ui-pool-shape = { $cores } cores, { $memory } each{ OPTIONAL($gpu, before: ", ", after: " GPUs") }{ OPTIONAL($zone, before: ", zone ") }{ OPTIONAL($taints, before: ", ") }
ui-pool-node-since = { $state } since { $since }
ui-pool-name = Name
ui-pool-zone = Zone
ui-pool-min = Min nodes
ui-pool-max = Max nodes
ui-pool-boot = Boot time (s)
ui-pool-labels = Labels
ui-pool-taints = Taints
ui-pool-priority = Priority (expander)
ui-pool-change-note = These settings apply to new nodes. Existing nodes are unchanged.
ui-autoscaler-title = Cluster autoscaler flags
ui-autoscaler-flags = Flags…
ui-autoscaler-expander = --expander
ui-autoscaler-scan = --scan-interval (s)
ui-autoscaler-threshold = --scale-down-utilization-threshold (%)
ui-autoscaler-unneeded = --scale-down-unneeded-time (s)
ui-autoscaler-delay = --scale-down-delay-after-add (s)
ui-autoscaler-down = --scale-down-enabled
ui-autoscaler-save = Save
ui-autoscaler-summary = Expander { $expander }, scanning every { $scan }. A node is removed after { $unneeded } below { $percent } % utilisation, but not within { $delay } of a scale-up.
ui-autoscaler-summary-scale-up = Expander { $expander }, scanning every { $scan }. Nodes are never removed (--scale-down-enabled=false).
ui-expander-least-waste = Picks the eligible pool whose new nodes leave the least CPU and memory unused.
ui-expander-most-pods = Picks the eligible pool that can schedule the most pending pods.
ui-expander-least-nodes = Picks the eligible pool that needs the fewest new nodes.
ui-expander-priority = Picks the eligible pool with the highest priority.
ui-descheduler = Descheduler
ui-descheduler-change = Strategies…
ui-descheduler-run = Run now
ui-descheduler-off = Turn off
ui-descheduler-disabled = Disabled. The scheduler never moves running pods; the descheduler evicts some so that they are rescheduled.
ui-descheduler-summary = every { $interval }; underutilized below { $low }, overutilized above { $high }
ui-descheduler-before = Before: max/mean { $maxMean }, Jain { $jain }; now { $nowMaxMean }, { $nowJain }.
ui-descheduler-title = Descheduler
ui-descheduler-strategies = Strategies
ui-descheduler-thresholds = thresholds: a node below all of these is underutilized (%)
ui-descheduler-targets = targetThresholds: a node above any of these is overutilized (%)
ui-descheduler-high = HighNodeUtilization empties underutilized nodes. It needs a bin-packing scheduler (MostAllocated); otherwise the pods return.
ui-descheduler-interval = Interval (s)
ui-descheduler-most = Max evictions per cycle
ui-descheduler-once = Run once
ui-descheduler-on = Enable
ui-auto-actions = Automatic actions
ui-auto-actions-none = None yet: no pods have been replaced, scaled or moved.
ui-auto-action-go = Go to that moment
ui-auto-action-healed = healed
ui-auto-action-scaled = scaled
ui-auto-action-rebalanced = rebalanced
ui-auto-action-preempted = preempted
ui-auto-action-more = and { $what }
ui-heat-by = Colour by
ui-heat-by-requested = requested share
ui-heat-by-used = used share
ui-heat-by-tasks = tasks
ui-heat-by-imbalance = deviation from the mean
ui-heat-mean = mean { $mean }
ui-heat-or-more = { $count } or more
ui-key-topic = Presenter mode: show pods, consensus or both
ui-board-zone = Zone { $zone }
ui-workloads = Workloads
ui-workload-daemons = on { $nodes } { $nodes ->
    [one] node
   *[other] nodes
  }
ui-workload-job = { $active } active, { $failed } failed
ui-workload-cron = { $schedule }{ HAS($suspended) ->
    [yes] , suspended
   *[no] { "" }
  }
ui-workload-hpa = scales { $target }
ui-workload-pdb = { $allowed } { $allowed ->
    [one] disruption
   *[other] disruptions
  } allowed
ui-claim-summary = { $size }{ OPTIONAL($volume, before: " on ") }{ OPTIONAL($of, before: ", class ") }
ui-volume-summary = { $size }, { $phase }{ OPTIONAL($of, before: ", class ") }
ui-workload-paused = paused
ui-workload-moves = progressing
ui-workload-settled = up to date
ui-workload-label = { $kind } { $name }: { $ready } of { $desired } ready{ OPTIONAL($updated, before: ", ", after: " up to date") }, { $says }
ui-workload-scale = Replicas
ui-workload-delete = Delete
ui-delete-confirm = Delete { $kind } { $name }?
ui-delete-dependents = This also deletes { $what }.{ OPTIONAL($scaler, before: " Autoscaler ", after: " remains, with nothing to scale.") }
ui-delete-no-dependents = No other objects will be deleted.
ui-delete-claim = { $count ->
    [0] Its volume will be released.
   *[other] It remains until no pod uses it; then its volume is released.
  }
ui-delete-budget = { $count } { $count ->
    [one] pod
   *[other] pods
  } will no longer be protected from eviction.
ui-delete-limits = Existing objects are unchanged; new ones are no longer limited by it.
ui-delete-autoscaler = { $name } keeps its current replicas.
ui-delete-orphan = Delete, but keep dependents
ui-delete-keep = Cancel
ui-workload-revision = revision { $revision }{ OPTIONAL($images, before: ": ") }
ui-workload-pods = Pods
ui-pdb-rule = For pods{ OPTIONAL($selector, before: " with ") }: { OPTIONAL($min, before: "at least ", after: " available") }{ OPTIONAL($max, before: "at most ", after: " unavailable") }.
ui-pdb-pods = Protects { $pods }
ui-limits = Quotas and limits
ui-quota-used = { $used } of { $hard } used
ui-limit-min = at least { $amount } { $resource }
ui-limit-max = at most { $amount } { $resource }
ui-limit-defaultrequest = default request { $amount } { $resource }
ui-limit-default = default limit { $amount } { $resource }
ui-limit-maxlimitrequestratio = { $resource } limit at most { $amount } times the request
ui-load-unset = not set: each pod has its default usage
ui-workload-owns = Dependents
ui-workload-no-events = No retained Events.
ui-scale-to = { $count } { $count ->
    [one] replica
   *[other] replicas
  }
ui-scale-pending = Requested, but not committed yet
ui-scale-up = Add a replica to { $name }
ui-scale-down = Remove a replica from { $name }
ui-rollout-restart = Restart
ui-rollout-undo = Undo the rollout
ui-rollout-pause = Pause rollout
ui-rollout-resume = Resume rollout
ui-load = Load
ui-load-none = none
ui-load-cores = { $cores } cores
ui-load-shared = { $cores } { $cores ->
    [one] core
   *[other] cores
  }, shared by { $ready } ready { $ready ->
    [one] pod
   *[other] pods
  }
ui-hpa = Autoscaler { $name }
ui-hpa-summary = current { $current }, desired { $desired } (min { $min }, max { $max }).
ui-hpa-metric = { $name } { $is } of { $of }
ui-event-last = last seen
ui-event-reason = reason
ui-event-message = message
ui-event-times = { $count } times
ui-message-kinds = Message types
ui-kind-show = Show { $kind }
ui-kind-hide = Hide { $kind }
ui-map-machines = Cluster machines
ui-some-of = { $some } of { $all }
ui-cuts = Cut links
ui-cut-the-link = Cut the link
ui-heal = Heal
ui-messages-flying = Messages in flight: { $count }
ui-node-log = log { $chosen }{ OPTIONAL($open, before: " and ", after: " open") }
ui-node-runs = { $running } running, CPU { $cpu }, memory { $memory }
ui-node-waits = { $count } { $count ->
    [one] message
   *[other] messages
  } queued
ui-speed-behind = The simulator cannot keep up with this speed; no events are skipped
ui-ago = { $span } ago
ui-lost = Connection lost.
ui-lost-frozen = The view is frozen at { $at } s.
ui-lost-next = { $wait ->
    [0] Retrying now
   *[other] Retrying in { $wait } s
  }, attempt { $attempt }.
ui-lost-proxy-host = A proxy changes the Host header, so the server rejects this page. Restart Synod with SYNOD_URL={ $url }
ui-lost-proxy-websockets = The server answers, but WebSockets do not reach it. The proxy or firewall must forward them.
ui-lost-try = Retry now
ui-dismiss = Dismiss
ui-undo = Undo
ui-view-nodes = Nodes
ui-view-checks = Checks
ui-view-bugs = Bug search
ui-view-messages = Messages
ui-view-state = State
ui-view-charts = Charts
ui-view-events = Log
ui-back-to-stage = Back to the stage
ui-section-kubectl = kubectl
ui-section-replicas = Replicas
ui-section-keys = Keys
ui-section-nodes = Compute nodes
ui-section-pods = Pods and tasks
ui-section-workloads = Workloads
ui-section-autoscalers = Autoscalers
ui-section-objects = Other objects
ui-section-machines = Other machines
ui-sections = Sections
ui-column-name = Name
ui-column-role = Role
ui-column-status = Status
ui-column-zone = Zone
ui-column-node = Node
ui-column-pod = Pod
ui-column-pods = Pods
ui-column-cpu = CPU
ui-column-cpu-requested = CPU requested
ui-column-memory-requested = Memory requested
ui-column-kubernetes-name = Name in Kubernetes
ui-column-age = Age
ui-column-workload = Workload
ui-column-ready = Ready or complete
ui-column-range = Allowed replicas
ui-column-metrics = Metrics
ui-column-kind = Kind
ui-column-key = Key
ui-column-value = Value
ui-column-version = Version
ui-column-slot = Written in slot
ui-column-total = Total
ui-column-filters = Filters
ui-filter-rows = Filter by name
ui-no-rows = Nothing to list at this moment.
ui-more-rows = Show more
ui-selection-overview = Overview
ui-pod-title = Pod { $name }
ui-pod-progress = { $words }, { $percent }%
ui-task-title = Task { $name }
ui-field-owner = owner
ui-why-node = Why { $node }?
ui-score-NodeResourcesFit = Resources
ui-score-NodeResourcesBalancedAllocation = Balance
ui-score-show-all = Show all
ui-score-show-fewer = Show fewer
ui-score-equal = { $count ->
    [1] One score is
   *[other] { $count } scores are
} the same on every scored node in this table.
ui-key-theme = Toggle dark theme
ui-key-invite = Invite the audience
ui-key-earlier = Earlier
ui-key-later = Later
ui-key-kill = Kill the selection
ui-key-restart = Restart the selection
ui-key-pause = Pause or resume the selection
ui-key-isolate = Isolate the selection
ui-key-heal = Heal the network
ui-key-none = Clear the selection
ui-key-play = Play or pause
ui-key-entry-on = Next entry
ui-key-entry-back = Previous entry
ui-key-begin = Go to the start
ui-key-live = Return to live
ui-key-branch = Branch from this moment
ui-key-restart-run = Restart with the same seed
ui-because-cause = because { $cause }
ui-stat-ballot = { $ballot }
ui-promised-ballot = { $ballot }
ui-node-down = { $node } down
ui-node-paused = { $node } paused
ui-time-live = { $at } seconds, live
ui-time-past = { $at } seconds, { $span } ago
ui-result-primes = { $count } primes up to { $limit }
ui-result-characters = { $count } { $count ->
    [one] character
   *[other] characters
  }{ OPTIONAL($words, before: " and ") }
ui-result-words = { $words }, "{ $top }" { $count } { $count ->
    [one] time
   *[other] times
  }
ui-operation-type-get-key = get
ui-operation-type-put-key = put
ui-operation-type-compare-and-set = compare-and-set
ui-operation-type-append-key = append
ui-operation-type-delete-key = delete
ui-operation-type-read-range = range
ui-operation-type-transact = transaction

## Ownership and class mode

ui-owner-shared = Shared cluster
ui-owner-anyone = Shared sandbox
ui-owner-you = Your sandbox
ui-owner-you-projected = Your sandbox (on the projector)
ui-owner-lecturer = Lecturer’s cluster
ui-owner-student = { $name }’s sandbox
ui-owner-classmate = A classmate’s sandbox
ui-owner-former-student = A former student’s sandbox
ui-owner-view-only = { $label } (view only)
ui-owner-action-copy = Make a copy
ui-owner-action-project = Show on projector
ui-owner-action-unproject = Stop projecting the sandbox
ui-actions-disabled-during-poll = You can only watch this run while the class is voting.
ui-actions-disabled-not-yours = You can only watch this run. Make a copy to change it.
ui-command-not-sent = The command was not sent, because your copy of the run could not be created.
ui-retry = Retry
ui-lecturer-only = Only the lecturer can start this.
ui-class = Class
ui-class-join-title = Join the class
ui-class-join = Join
ui-class-welcome = Welcome, { $name }
ui-class-name = Your name (optional)
ui-class-name-about = The lecturer sees it with your results. The class sees it if your sandbox is put on the projector.
ui-class-name-change = Change your name
ui-class-name-save = Save
ui-class-open-sandbox = Open your sandbox
ui-class-open-sandbox-about = A cluster of your own. Crash its nodes and partition its network without affecting anyone else.
ui-class-learn-about = { $done } of { $all } finished. Next: { $title }
ui-class-same-browser = Use this browser to return to your work.
ui-class-not-a-student = This browser already has a token for the server. To see what students see, open the join link in a private window.
ui-class-open-dashboard = Open the dashboard
ui-class-join-link = Join link
ui-class-join-link-about = Students scan the code or open the link. They need no account.
ui-class-loopback = Other devices cannot reach this address. Restart the server with “synod class --host 0.0.0.0”.
ui-class-results = Results
ui-class-attendance = { $joined } joined, { $online } online
ui-class-renew = Start a new class
ui-class-renew-warning = The join link changes, and all current students lose access to their sandboxes. Their runs are paused and their imports stop. Export their results first.
ui-class-renew-confirm = End this class and start a new one
ui-class-search = Find a student
ui-class-export = Export CSV
ui-class-empty = Nobody has joined yet.
ui-class-student = Student
ui-class-lessons-finished = Lessons finished
ui-class-online = online
ui-class-offline = offline
ui-class-result-won = Won in { $seconds } s, { $count ->
    [one] { $count } command
   *[other] { $count } commands
    }
ui-class-result-playing = In progress
ui-class-result-missed = Out of time
ui-class-quota = Limit reached
ui-class-quota-runs = Your runs, oldest first. Deleting one cannot be undone. Your results in challenges are kept.
ui-class-quota-replace = Delete and continue
ui-class-job-import = Import
ui-class-job-new-run = New run
ui-class-job-export = Export
ui-class-job-verification = Verification
ui-class-job-measurement = Measurement
ui-class-job-seeds = Comparison of two runs
ui-class-job-stop = Stop
ui-class-result-void = Broke the rules

ui-measure-cluster = Cluster
ui-measure-question = Question
ui-measure-vary = Vary
ui-measure-vary-second = Also vary
ui-measure-vary-nothing = Nothing
ui-measure-values = Values of: { $setting }
ui-measure-seeds = Seeds
ui-measure-more = More options
ui-measure-start = Measure
ui-measure-run = Watch it run
ui-measure-cancel = Cancel
ui-measure-read-only = Your access is read-only, so you can only view results.
ui-measure-result = Result
ui-measure-title = Choose a question
ui-measure-introduction = Or design your own cluster and question with the form. Synod simulates each value with many random seeds, and charts the results with confidence intervals. You can then watch the slowest trial on the stage.
ui-measure-example-failover = How long does it take to replace a crashed leader?
ui-measure-example-failover-about = Compares three election timeouts.
ui-measure-example-latency = What does it cost to spread replicas over regions?
ui-measure-example-latency-about = Compares request latency in one, two and three regions.
ui-measure-example-throughput = Do more replicas make a cluster faster?
ui-measure-example-throughput-about = Compares throughput with 3, 5, 7 and 9 replicas, in batches of up to 8 requests.
ui-measure-progress = Trials: { $done } of { $total }
ui-measure-running = running
ui-measure-cancelled = stopped
ui-measure-partial = This measurement was cancelled or interrupted, so it shows only the trials that were saved. Measure again to complete it.
ui-measure-loading = Loading the measurement…
ui-measure-recent = Other measurements
ui-measure-watch = Watch the slowest
ui-measure-watch-worst = Watch the worst
ui-measure-watch-trial = Watch this trial
ui-measure-watch-row = Watch the worst trial of { $row }
ui-measure-save = Save as { $format }
ui-measure-setting-protocol = Protocol
ui-measure-setting-batch-size = Batch size
ui-measure-setting-load = Load (ops/s)
ui-measure-setting-limit = Time limit
ui-measure-setting-observe = Observation time
ui-measure-setting-leader = Leader's region
ui-measure-setting-latency = Latency limit (p99)
ui-measure-setting-concurrency = Concurrent requests
ui-measure-setting-failure = Failure
ui-measure-setting-mtbf = Mean time between failures
ui-measure-setting-mttr = Mean time to repair
ui-measure-setting-duration = Duration of a trial
ui-measure-setting-tasks = Tasks
ui-measure-setting-task-duration = Duration of a task
