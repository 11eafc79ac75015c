search-futures = { $count } { $count ->
    [one] run
   *[other] runs
  }: { $unsafe } unsafe, { $stalled } stalled for more than { $after } s{ OPTIONAL($worst, before: "; the worst is trial ") }
search-futures-none = 0 of { $count } { $count ->
    [one] trial
   *[other] trials
  } finished
