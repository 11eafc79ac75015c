search-futures = 共 { $count } 次试验：{ $unsafe } 次不安全，{ $stalled } 次停滞超过 { $after } s{ OPTIONAL($worst, before: "；最差的是试验 ") }
search-futures-none = { $count } 次试验均未结束
