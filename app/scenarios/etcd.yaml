# docs/reference/validation.md compares this scenario with real etcd.
extends: datacenter:raft
name: etcd
about: Five Raft members with etcd's default timings, a heartbeat every 100 ms and an election timeout of 1 s.
heartbeat: 100ms        # --heartbeat-interval
election_timeout: 1s    # --election-timeout. etcd draws each timeout from that to twice that.
reads: read-index
consensus:
  steady_heartbeat: true
  count_ticks: true
  blocking_disk: true
kube:
  renew_deadline_us: 10s  # --leader-elect-renew-deadline
