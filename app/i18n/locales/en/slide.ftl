slide-steps = Steps
slide-go-to = Go to step
slide-play = Play
slide-method = Figures: mean of { $seeds } { $seeds ->
    [one] run
   *[other] runs
  }.
slide-moment = Pictures: one run, at { $at } s.
slide-marks = Each mark is one run.
slide-version = Measured with simulation version { $version }
slide-price = The price: { $price }.
slide-undrawable = This state cannot be drawn.
slide-entry-intact = intact
slide-entry-changed = changed
slide-heading = Heading
slide-chapter = New chapter
slide-subject = Subject
slide-subject-none = The highlighted nodes
slide-subject-messages = Messages: { $name }
slide-subject-slot = Log entry { $name }
slide-subject-pod = Pod { $name }
slide-subject-service = Service { $name }
slide-subject-parts = Part: { $name ->
    [replicas] the storage nodes
    [log] the log
    [compute] the compute nodes
   *[workloads] the workloads
  }
slide-remove-steps = Remove { $count } { $count ->
    [one] step
   *[other] steps
  }
slide-steps-removed = { $count } { $count ->
    [one] step was
   *[other] steps were
  } removed.
slide-select-hint = Shift-click or Ctrl-click the numbers to select several steps
slide-rate = requests per second
slide-latency = per response
slide-failed = of requests fail
slide-pods = { $count ->
    [one] pod
   *[other] pods
  } in rotation
slide-no-comparison = This run has no suggested change. Open a comparison in What if, and then add it here.
slide-verdict = { $name }: { $count } runs.
