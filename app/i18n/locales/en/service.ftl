service-add = + Website
service-add-about = Start three web pods behind a Service, and send them requests
service-rate = Requests: { $rate }/s
service-requests = Requests
service-per-second = { $rate }/s
service-policy = Balancing
service-policy-random = Random
service-policy-round-robin = Round robin
service-policy-least-requests = Least requests
service-policy-two-choices = Two choices
service-retry = Retry failures
service-sends-to = sends to { $pods }
service-no-endpoints = knows no ready pod
service-follow = Follow the last failed request to its cause
service-earlier-failure = Last failure
service-waiting = No response counted yet
service-held = No requests yet: the balancer waits for the pods
service-stopped = No requests
service-succeeding = No recent failures
service-failing = { $percent } % of requests fail
service-succeed-in = succeed{ OPTIONAL($latency, before: ", in ") }
service-key-ok = requests per second
service-key-failed = { $count } failed in all
service-key-latency = latency
service-chart = Requests in the last { $span_us }: up to { $most } per second, with a mean latency of up to { $slowest_us }
service-balancer = Balancer
service-the-balancer = the balancer
service-balancer-about = A line leads to each pod that the balancer believes ready, and ends at its queue. Dots are requests.
service-believed = sees { $count } ready
service-slowed = Requests are drawn slowly.
service-detection = Failure detection: { $grace_us }, normally 50 s.
service-sample = 1 in { $every } drawn
service-pod-dead = { $pod } cannot answer, but the balancer does not know yet
service-pod-queue = Requests at { $pod }: { $count }
service-send = Send requests
service-work = CPU per request
service-work-hint = The time on one core. A pod uses the idle cores of its node up to its CPU limit, so the latency can be lower.
service-doubt = Doubt:
service-rollout-dropped = { $ongoing ->
    [yes] So far, this rollout has
   *[no] This rollout
  } dropped { $count } { $count ->
    [one] request,
   *[other] requests, mainly
  } because { $reason }.
service-rollout-lossless = This rollout dropped no requests ({ $count } served).
service-rollout-ongoing = No request has failed since this rollout began.
service-rollout-unclear = { $count } failed during this rollout, which may not be the cause.
service-fault-cost = { $ongoing ->
    [yes] Requests fail
   *[no] { $count } failed
  }, mainly because { $reason }. { $cause }.
service-advice-all-at-once = Its strategy can stop all old pods before a new one is ready. Use RollingUpdate with maxUnavailable: 0.
service-advice-one-pod = A StatefulSet stops its only pod before it replaces it. Add a replica.
service-advice-hooks = The new pods have a preStop hook. Roll out again to test it: they must keep serving until the balancer has dropped them.
service-graceful = Make later rollouts safe
service-graceful-about = Replaces the pods, adding readinessProbe and preStop
service-unit-requests = of requests, last 5 s
service-unit-latency = per request
service-tile-none = No request succeeds
service-unit-queue = queued per pod
service-tile-availability = { $ok } of { $total } { $total ->
    [one] request
   *[other] requests
  } succeeded in the last 5 s.
  Cluster: { $other }
service-tile-performance = This is the mean wait of the requests that succeeded in the last 5 s.
  Storage: { $other }
service-tile-load-balance = Requests waiting or being served: { $queued } at { $pods } { $pods ->
    [one] pod
   *[other] pods
  }.
  Placement: { $other }
service-stale = keeps old list
service-band = { $count } { $count ->
    [one] request
   *[other] requests
  } failed
service-backlog = Requests to Service { $name } pile up at its pods (backlog: { $count })
service-survives = Website requests still succeed.
service-why = The balancer sends requests to the pods that it believes ready, and learns of changes late. A pod’s queue is limited.
service-request = request { $request }
service-phase-1 = Choose a pod
service-phase-2 = Respond
service-phase-3 = Update endpoints
service-roll-out = Roll out { $version }{ OPTIONAL($name, before: ": ") }
service-more = More
service-pods = Pods
