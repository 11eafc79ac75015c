"""Settings with which a load stops a cluster."""

SLOW_LEADER = {"message_cost": "9ms", "compute_nodes": 0, "clients.sessions": 64, "clients.per_1000_s": 200}
"""Heartbeats take most of the leader's time in `etcd`, so that it cannot answer even a few requests in time."""
