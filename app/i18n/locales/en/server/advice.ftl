advice-retry = wait for the next scheduling attempt: it now fits on { $node }
advice-preempting = wait for the next scheduling attempt: it will preempt { $who } on { $node }{ OPTIONAL($budgets, before: ", violating PodDisruptionBudget ") }
advice-wait = wait for { $who } to terminate on { $node }
advice-uncordon = uncordon { $node }
advice-recover = recover { $node } to clear { $taints }
advice-free = free { $texts } on { $node }{ OPTIONAL($who, before: " (for example by stopping ", after: ")") }
advice-free-slot = run one pod fewer on { $node }{ OPTIONAL($who, before: " (for example by stopping ", after: ")") }
advice-free-port = free port { $port }/{ $protocol } on { $node }, which is used by { $who }
advice-other-port = use a host port other than { $port }/{ $protocol }
advice-no-surge = set maxSurge: 0 and maxUnavailable: 1 in its { $kind }{ $kind ->
    [Deployment] , or use the Recreate strategy
   *[other] {""}
  }: the older revision's pod { $who } is in the way on { $node }, and the rollout starts the new pod before it deletes that one
advice-grow = add { $texts } to { $node }
advice-toleration = add a toleration for { $key }{ OPTIONAL($value, before: "=") }:{ $effect }
advice-untaint = remove the taint { $key }{ OPTIONAL($value, before: "=") }:{ $effect } from { $node }
advice-label = label { $node } { $texts }
advice-no-selector = remove { $texts } from its node selector
advice-no-node-affinity = remove its required node affinity
advice-max-skew = raise maxSkew for { $topology_key } to { $max_skew }
advice-spread-anyway = make the spread constraint on { $topology_key } optional (ScheduleAnyway)
advice-no-affinity = remove the pod affinity on { $topology_key }
advice-no-anti-affinity = remove the pod anti-affinity on { $topology_key }
advice-evict = evict { $who } to satisfy anti-affinity
advice-request = request only { $texts }{ OPTIONAL($container, before: " in container ") }
advice-preempt = allow it to preempt (preemptionPolicy PreemptLowerPriority){ OPTIONAL($who, before: ", which would evict ") }{ OPTIONAL($budgets, before: ", violating PodDisruptionBudget ") }
advice-priority = raise its priority above { $above }{ OPTIONAL($who, before: ", which would evict ") }{ OPTIONAL($budgets, before: ", violating PodDisruptionBudget ") }
advice-make-claim = create PersistentVolumeClaim { $claim }
advice-make-class = create StorageClass { $storage_class }
advice-make-volume = create a { $size } PersistentVolume{ OPTIONAL($storage_class, before: " of class ") } for claim { $claim }
advice-free-claim = stop { $who }: only one pod can use the claim
advice-add-node = add a node{ OPTIONAL($like, before: " like ") }{ OPTIONAL($texts, before: " with ") }
advice-ungate = remove the scheduling gates { $gates }
advice-make-group = create PodGroup { $group }
advice-more-pods = create { $missing } more { $missing ->
    [one] pod
   *[other] pods
  } in group { $group }, whose pods start together
advice-others-first = free capacity for { $who }: the pods of group { $group } start together
advice-together = { $steps }
