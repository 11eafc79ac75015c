challenge-playing = { $reached } so far; goal: { $wanted }
challenge-won = Won after { $seconds } s with { $used } of { $most } commands: { $reached }
challenge-solved = Solved after { $seconds } s: { $reached }
challenge-unmet = { $state ->
    [missed] Time is up.
   *[playing] Not solved yet.
  } { $problem }
challenge-missed = Time is up: { $reached }; the goal was { $wanted }
challenge-void = This attempt does not count: { $why }
challenge-other-version = { $score } (recorded with simulation version { $version }, scored with { $current }; the result may differ)
challenge-measure-silence = { $figure } s without a decision
challenge-measure-broken = { $figure } invariant { $figure ->
    [one] violation
   *[other] violations
  }
challenge-measure-running = { $figure } running { $figure ->
    [one] pod
   *[other] pods
  }
challenge-measure-answered = { $figure } of 100 requests answered
challenge-measure-stable = { $figure } stable, up-to-date { $figure ->
    [one] pod
   *[other] pods
  }
challenge-void-too-early = a command was sent before the challenge started
challenge-void-modified = its scenario, seed or setup commands differ from those of the challenge
challenge-void-not-allowed = { $command } is not allowed. Allowed commands: { $allowed }
challenge-void-too-many = { $used } commands were used; the limit is { $most }
