slide-steps = Steps
slide-go-to = Go to step
slide-play = Play
slide-method = Figures: mean of { $seeds } { $seeds ->
    [one] run
   *[other] runs
  }.
slide-moment = Pictures: one run, at { $at } s.
slide-chart-figure = { $label }: { $old } against { $new }, over { $seeds } runs.
slide-marks = Each mark is one run.
slide-version = Measured with simulation version { $version }
slide-price = The price: { $price }.
slide-undrawable = This state cannot be drawn.
slide-entry-intact = intact
slide-entry-changed = changed
slide-slides = Slides
slide-number = Slide { $number } of { $total }
slide-list-keys = Alt and an arrow key move the selected slides. Delete removes them.
slide-add = Add a slide
slide-add-title = After the selected slide
slide-new-moment = This moment of the run ({ $at } s)
slide-new-text = Text, code, a formula or a picture
slide-new-comparison = A What if comparison…
slide-new-chart = A chart…
slide-new-diagram = The Messages diagram
slide-new-live = A live experiment
slide-chart = Chart: { $name }
slide-chart-title = What the chart shows
slide-chart-missing = This recording has no such chart.
slide-chart-blank = There is nothing to draw in this range. Choose a later moment or another chart.
slide-range-title = The range, which ends at the slide's moment
slide-range-chart = From the start
slide-range-diagram = The latest write, election or task
slide-range-last = The last { $seconds } s
slide-range-seconds = Seconds
slide-diagram-too-long = This range has too many messages. Choose a shorter one.
slide-live = Live
slide-actions = Prepared actions
slide-other-actions = Other actions
slide-action-write = Write { $key }={ $value }
slide-action-done = Done:
slide-action-rejected = Rejected:
slide-prepare = Rehearse actions
slide-prepare-hint = Click a node, or choose Other actions. Up to { $most } actions become the slide's buttons, and change no other slide. While presenting, press Q for a vote.
slide-remove-action = Remove an action
slide-actions-full = This action was not added, because a slide has at most { $most } actions.
slide-action-yaml = A manifest in YAML cannot become a button. Apply it before this moment, or paste it as JSON.
slide-action-secret = This action was not added, because a talk cannot store a Secret.
slide-action-large = This action was not added, because it is too large.
slide-finding-changes = Finding changes…
slide-caption = Caption
slide-text = Text
slide-add-heading = Add a heading
slide-add-caption = Add a caption
slide-add-text = Add text
slide-use-markdown = Use Markdown
slide-overflows = This is too much text to read on one slide. Shorten it or split it.
slide-image-add = Add a picture
slide-image-replace = Replace picture
slide-image-remove = Remove picture
slide-image-description = Describe the picture
slide-image-type = { $name } is not a PNG, JPEG or WebP picture.
slide-image-large = { $name } is larger than { $most } MB. Choose a smaller picture.
slide-image-detailed = { $name } cannot be compressed to { $most } MB. Choose a smaller picture.
slide-image-no-slide = The talk has no room for another slide. Put the picture on a text slide.
slide-images-full = The pictures of a talk can take up to { $most } MB. Remove one first.
slide-text-hint = Type Markdown: **bold**, “- ” for a list, ``` around code, $x^2$ for a formula, | between table cells, with ---|--- below the first row. Paste or drop a picture.
slide-comparison-hint = This slide shows a comparison, which has its own moment.
slide-shows = This slide shows { $at } s of the run
slide-extend-title = Make room for later moments
slide-written-for = This caption was written for { $at } s.
slide-moved-away = Its caption was written for another moment.
slide-offer = The draft says at { $at } s: “{ $caption }”
slide-adopt = Use this caption
slide-move-back = Move back
slide-keep = Dismiss
slide-show = Show: { $shown }
slide-show-title = What the slide is about
slide-emphasis = { $name ->
    [consensus] Consensus
    [kubernetes] Kubernetes
   *[both] Consensus and Kubernetes
  }
slide-highlight = Highlight
slide-highlighted = Highlight: { $nodes }
slide-highlight-title = Choose nodes, or click them on the slide
slide-play-title = What plays before the slide's moment
slide-play-none = Jump to the moment
slide-play-last = Play the last { $seconds } s
slide-play-all = Play from the previous moment
slide-chapter = Chapter
slide-chapter-named = Chapter: { $chapter }
slide-chapter-title = Start a chapter at this slide
slide-chapter-name = Chapter name
slide-move = Move
slide-move-title = Change the order, or drag in the list
slide-move-up = Move earlier
slide-move-down = Move later
slide-move-first = Move to the start
slide-move-last = Move to the end
slide-duplicate = Duplicate
slide-delete = Delete
slide-delete-several = Delete { $count } { $count ->
    [one] slide
   *[other] slides
  }
slide-redo = Redo
slide-more = More
slide-close = Back to the cluster
slide-moved = Moved. { $place }.
slide-duplicated = Duplicated. { $place }.
slide-deleted = Deleted { $count } { $count ->
    [one] slide
   *[other] slides
  }. { $place }.
slide-undone = Undone. { $place }.
slide-redone = Redone. { $place }.
slide-subject-parts = { $name ->
    [replicas] storage nodes
    [log] log
    [compute] compute nodes
   *[workloads] workloads
  }
slide-heading = Heading
slide-subject-messages = “{ $name }” messages
slide-subject-slot = log entry { $name }
slide-subject-pod = pod { $name }
slide-subject-service = Service { $name }
slide-rate = requests per second
slide-latency = per response
slide-failed = of requests fail
slide-pods = { $count ->
    [one] pod
   *[other] pods
  } in rotation
slide-no-comparison = This run has no suggested change. In Explore, choose What if and open a comparison. Then add it here.
slide-verdict = { $name }: { $count } runs.
