value-no-op = no-op
value-program = { $arg0 }
value-command = { $arg0 }
value-request = { $arg1 } { $arg2 } on { $arg0 }
value-final-request = final { $arg1 } on { $arg0 }
value-restore = restore { $arg0 } imported objects
value-put = put { $arg0 } = { $arg1 }
value-get = get { $arg0 }
value-get-as-is = get { $arg0 } from { $arg1 }
value-cas = cas { $arg0 }: { $arg1 } → { $arg2 }
value-del = delete { $arg0 }
value-bind = bind { $arg0 } → { $arg1 }
value-open-session = open session
value-leader-started = leader of ballot { $arg0 } starts
value-propose = propose { $arg0 }
value-reconfigure = configuration { $arg0 }: { $arg1 } { $arg2 }
value-more = and { $arg0 } more
value-create = create { $arg0 } { $arg1 }
value-update = update { $arg0 } { $arg1 }
value-apply = apply { $arg0 } { $arg1 }
value-set-status = status of { $arg0 } { $arg1 }
value-patch = patch { $arg0 } { $arg1 }
value-rollback = roll back { $arg0 } { $arg1 }
value-delete = delete { $arg0 } { $arg1 }
value-append = append { $arg0 } + { $arg1 }
value-range = range { $arg0 } …{ OPTIONAL($arg1, before: " ") }
value-read-objects = read Kubernetes objects
value-txn = txn { OPTIONAL($arg0, before: " if ", after: ":") } { $arg1 }
value-evict = evict { $arg0 } { $arg1 }
value-unschedulable = { $arg0 } is unschedulable
value-status = { $arg0 } is { $arg1 }
value-release = release { $arg0 }
value-register = register { $arg0 }
value-lease = lease of { $arg0 }
value-node = { $arg0 }: { $arg1 }
value-report-node = { $arg0 } reports its status
value-forget-node = remove { $arg0 }
value-cordon = cordon { $arg0 }
value-uncordon = uncordon { $arg0 }
value-job = update job { $arg0 }
value-pods = { $arg0 } { $arg0 ->
    [one] pod
   *[other] pods
  } assigned
value-sync = sync pods, has { $arg0 }
value-watch = watch { $arg0 } { $arg0 ->
    [one] job
   *[other] jobs
  }
value-ended = { $arg0 } { $arg0 ->
    [one] job
   *[other] jobs
  } finished
value-task-result = result
value-task-stored = task stored
value-task = task
