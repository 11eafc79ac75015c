## Predictions for a drain or the loss of a zone, on the command line and in the dashboard.

whatif-one-action = Specify exactly one of { $choices }.
whatif-progress = Checking node { $number } of { $total }
whatif-verdict-safe = safe
whatif-verdict-unsafe = unsafe
whatif-verdict-unknown = unknown
whatif-drain =
    Draining { $target }: { $verdict }. { $count ->
        [one] 1 pod moves.
       *[other] { $count } pods move.
    }
whatif-lose-zone =
    Losing zone { $target }: { $verdict }. { $count ->
        [one] 1 pod moves.
       *[other] { $count } pods move.
    }
whatif-heading-unknown = Uncertain:
whatif-heading-risks = Risks:
whatif-heading-blocked = Blocks the drain:
whatif-heading-pending = Stays Pending:
whatif-heading-lost = Not replaced:
whatif-heading-outages = Loses all replicas:
whatif-heading-moved = Moves:
whatif-problem = { $pod }: { $reason }
whatif-move =
    { $preempted ->
        [yes] { $pod } → { $to } (preempted)
       *[no] { $pod } → { $to }
    }
whatif-outage =
    { $recovers ->
        [yes] { $workload }, until a replacement is ready
       *[no] { $workload }, and does not recover
    }

whatif-reason-budget = PodDisruptionBudget { $budget } allows no disruption (healthy pods: { $healthy }, required: { $desired }).
whatif-reason-budget-failed = PodDisruptionBudget { $budget } cannot count its pods: { $problem }.
whatif-reason-budgets = The Eviction API rejects a pod with more than one PodDisruptionBudget: { $budgets }.
whatif-reason-terminating = Its node is unreachable, so it never finishes terminating.
whatif-reason-not-evicted = It is not evicted: it tolerates the unreachable node, or no healthy node is left.
whatif-reason-not-scheduled = No scheduler handles its replacement.
whatif-reason-returns = Its replacement is placed on { $node } again.
whatif-reason-unready = Its replacement on { $node } does not become ready.
whatif-reason-no-owner = It has no controller.
whatif-reason-unknown-owner = Its controller is not in the dump or is not simulated.
whatif-reason-job-failed = Its Job fails: { $problem }.
whatif-reason-not-deleted = Its StatefulSet replaces it only after you delete the Node or force-delete the pod.
whatif-reason-rejected = Its replacement is rejected: { $problem }.
whatif-reason-not-created = Its controller creates no replacement, for example because it waits for another pod.

whatif-risk-control-plane = Only { $left } of { $total } control plane nodes remain. If etcd runs on them, it loses its quorum and no pod moves.
whatif-risk-outage = Workloads with all their replicas in this zone are down until their pods are evicted, by default for more than five minutes.

whatif-gap-order = The outcome depends on the order of evictions and on the scheduler's choice among equal nodes. This is a case that fails.
whatif-gap-unsettled = Pods were still changing after an hour of virtual time.
whatif-gap-skipped = The server's time limit was reached. Use synod what-if, which has none.
whatif-gap-schedulable = The dump lacks whatever keeps these pods Pending, since they fit in the simulation: { $names }.
whatif-gap-budget = The status of PodDisruptionBudget { $budget } allows { $allowed } disruptions, but the pods in the dump allow { $simulated }.
whatif-gap-admission = The pods of { $workload } differ from their template. Either it was edited, or the dump lacks what changed them, such as a webhook or a LimitRange.
whatif-gap-self-affinity = The pods of { $workload } require affinity to each other, and all of them leave. Kubernetes may take five minutes to schedule the first replacement.
whatif-gap-failing = Pod { $pod } is failing ({ $reason }), so a new pod with its template or image may fail too.
whatif-gap-unready = The drain waits for new pods of { $workload } to become ready, but some of its present pods are not.

whatif-heading-data = Loses local data:
whatif-column-node = NODE
whatif-column-verdict = VERDICT
whatif-column-moved = MOVES
whatif-column-problems = PROBLEMS
whatif-column-data = LOCAL VOLUMES
whatif-data-deleted = Its { $type } volume { $volume } is deleted.
whatif-data-stays = Its hostPath { $path } stays on { $node }.
whatif-assumed = Images can be pulled, and new pods become ready. Webhooks, policies and other kinds that are not in the dump stop no pod, and a mutating webhook admits a pod that it has admitted before.
whatif-reason-deleted = Its replacement needs { $name }, which no longer exists.
whatif-reason-quota = ResourceQuota { $quota } has no room for all replacements, because count/pods includes finished pods.
whatif-reason-claim-deleted = Its claim { $claim } is being deleted, so its replacement stays Pending.
whatif-reason-multi-attach = Its replacement gets a Multi-Attach error: another pod uses the ReadWriteOnce claim { $claim } on { $node }.
whatif-gap-shared-claim = Several pods share the ReadWriteOnce claim { $claim }, and nothing keeps them on one node.
whatif-gap-driver = The CSI driver { $driver } is not registered on { $node }.
whatif-gap-capacity = The free storage capacity for the new claim { $claim } is not simulated.
whatif-gap-hook = { $name } may reject or change an eviction or a replacement. Synod does not evaluate it.
whatif-gap-hook-down = { $name } rejects new pods while it is down, and the dump shows no ready pod for it on another node.
whatif-gap-kinds = The effect of these kinds is not known: { $names }. If they do not affect pods, leave them out of the dump.
whatif-gap-deleting = { $name } is being deleted (metadata.deletionTimestamp).
whatif-gap-quota = By its status, ResourceQuota { $quota } has too little { $resource } left for a replacement.
whatif-gap-platform = { $pod } moves from { $old } to { $new }, which its images may not support.
whatif-gap-finalizer = Pod { $pod } is not removed until a controller clears its finalizer { $names }.
