count-message = { $count } { $count ->
    [one] message
   *[other] messages
  }
count-pod = { $count } { $count ->
    [one] pod
   *[other] pods
  }
count-more-of-its-like = { $count } more similar { $count ->
    [one] action
   *[other] actions
  }
count-task = { $count } { $count ->
    [one] task
   *[other] tasks
  }
count-vote = { $count } { $count ->
    [one] vote
   *[other] votes
  }
count-link = { $count } { $count ->
    [one] link
   *[other] links
  }
count-violation = { $count } { $count ->
    [one] violation
   *[other] violations
  }
count-command = { $count } { $count ->
    [one] command
   *[other] commands
  }
count-problem = { $count } { $count ->
    [one] problem
   *[other] problems
  }
count-word = { $count } { $count ->
    [one] word
   *[other] words
  }
count-other = { $count } { $one }{ $count ->
    [one] { "" }
   *[other] s
  }
