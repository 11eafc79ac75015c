origin-challenge = Attempt at the challenge { $title }
origin-future = Trial { $seed } of { $count }, from { $run } at { $at_us }
origin-side = Comparison run with scheduler profile { $profile }
origin-finding = Counterexample: { $sentence }
origin-measurement = One trial of the { $question } measurement (seed { $seed })
origin-storm = Random faults with seed { $seed } on { $protocol }
origin-trace = Trace replay
origin-cluster = Imported cluster with { $nodes } { $nodes ->
    [one] node
   *[other] nodes
  }
origin-file = { HAS($run) ->
    [yes] Imported from run { $run }
   *[no] Started from a file of commands
  }
origin-branch = Branched from { $run } at { $at_us }
origin-talk = { HAS($source) ->
    [yes] Talk made from run { $source }
   *[no] Talk opened from a file or link
  }
origin-detour = Detour from the talk { $run } at { $at_us }
origin-demo = Started for the talk { $title }
origin-lesson = Recorded for the lesson { $title }
origin-repeat = Repetition of { $source }
origin-experiment = Recorded for the experiment { $name }
origin-reset = Reset of { $replaces }
