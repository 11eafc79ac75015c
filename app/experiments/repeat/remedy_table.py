"""The usual remedies, the most usual first. Every reason, fault effect and kind of episode has a row.

An episode gets the remedies for its reason, then those for the effects of its faults on its object, then those for its
kind. An idea that does not fit the run is left out, and an empty row adds nothing to the other two.
"""

from __future__ import annotations

from typing import Literal, NamedTuple

from app.experiments.repeat.ideas import (
    Idea,
    actions,
    consensus,
    containers,
    defaults,
    leadership,
    nodes,
    requests,
    scaling,
    volumes,
)
from app.vocabulary.fault_effects import FaultEffect

Object = Literal["leader", "quorum", "clients", "result", "api", "workload", "pods", "requests", "tasks"]
"""What an episode is about. A `workload` has no serving pod, whereas `pods` and `requests` fail in part."""
Row = tuple[Idea, ...]


class Kind(NamedTuple):
    object: Object
    remedies: Row = ()


# fmt: off
_SLOW_REPLICAS = (consensus.longer_timeout, consensus.pre_vote, consensus.faster_disk)
_DIRECT_CLIENT = (consensus.any_replica, consensus.leader_reads)
_REPLACE_SOONER = (nodes.out_of_service, nodes.force_deletion, volumes.restart_nodes,
                   nodes.shorter_toleration, nodes.faster_detection)
_LOST_WORKLOAD = (nodes.spare_nodes, scaling.more_pods, consensus.zones, nodes.unpin, nodes.spread, *_REPLACE_SOONER)
_LOST_ENDPOINT = (requests.retries, requests.fresher_endpoints, nodes.faster_detection)
_PROBES = (containers.startup_probe, containers.probe_target)
_BUSY_PROBES = (scaling.autoscaled_replicas, containers.patient_probes, scaling.pods_for_load)
_CRASHES = (containers.more_memory, *_PROBES)
_CONFIGURATION = (actions.keep_configuration, containers.missing_configuration, containers.missing_key)
_REJECTED = (scaling.larger_quota, defaults.priority_class, scaling.required_resources, scaling.no_limit_range)
_VOLUMES = (volumes.missing_claim, volumes.recreate, volumes.late_binding, volumes.restart_nodes,
            defaults.storage_class, volumes.shared_access)
_STOPPING_POD = (*_CRASHES, requests.pre_stop, requests.grace_period, containers.memory_request,
                 requests.fresher_endpoints, requests.retries)
_CAPACITY = (scaling.autoscaled_replicas, scaling.larger_quota, nodes.spare_nodes, scaling.autoscaler_target,
             defaults.autoscaler_behavior, scaling.enough_pods, scaling.no_limit_range, scaling.more_cpu,
             scaling.cpu_request)

BY_REASON: dict[str, Row] = {
    # Consensus
    "electing":         (consensus.wider_timeout,),
    "overdue":          _SLOW_REPLICAS,
    "returned":         (consensus.pre_vote,),
    "overloaded":       (consensus.fewer_replicas, consensus.larger_batches, consensus.read_index, consensus.faster_disk),
    "cut-off":          (consensus.check_quorum,),
    "no-reply":         _DIRECT_CLIENT,
    "redirected":       _DIRECT_CLIENT,
    # A pod does not start
    "no-room":          (nodes.tolerate_taints, defaults.placement_fields, *_VOLUMES,
                         nodes.unpin, nodes.optional_spread, nodes.replace_in_place, containers.no_overlap,
                         nodes.larger_pool, nodes.more_nodes, actions.schedulable_nodes, nodes.smaller_requests,
                         nodes.priority, nodes.pack),
    "too-large":        (nodes.smaller_requests,),
    "no-pods":          _REJECTED,
    "image":            (containers.cached_image, containers.allow_pull, containers.image_name, actions.previous_version,
                         actions.registry_mirror),
    "config":           (*_CONFIGURATION, defaults.startup_fields),
    "not-ready":        (containers.probe_target, *_CONFIGURATION, volumes.recreate, volumes.shared_access,
                         containers.prompt_readiness, defaults.startup_fields, *_BUSY_PROBES, scaling.parallel_pods,
                         defaults.placement_fields),
    # A container fails
    "crashing":         (*_CRASHES, defaults.startup_fields),
    "out-of-memory":    (containers.more_memory,),
    "liveness-probe":   (*_PROBES, *_BUSY_PROBES, containers.no_liveness_probe),
    "startup-probe":    _PROBES,
    "exiting":          (containers.database_password, actions.previous_version, defaults.startup_fields),
    # A workload loses its last pod
    "last-node-down":   _LOST_WORKLOAD,
    "last-node-paused": _LOST_WORKLOAD,
    "last-no-route":    _LOST_WORKLOAD,
    "last-evicted":     (nodes.tolerate_taints, nodes.gentle_taints, scaling.stricter_budget,
                         nodes.avoid_preemption, containers.memory_request, scaling.disruption_budget,
                         nodes.spare_nodes, scaling.more_pods, nodes.unpin, nodes.spread),
    "last-deleted":     (requests.selector, scaling.rolling_update, nodes.avoid_preemption, scaling.more_pods,
                         containers.shorter_grace, containers.prompt_readiness),
    "last-stopped":     (*_CRASHES, containers.memory_request, scaling.rolling_update, *_BUSY_PROBES,
                         containers.slower_rollout),
    "last-unready":     (containers.probe_target, *_BUSY_PROBES),
    "last-deselected":  (requests.selector,),
    "scaled-to-zero":   (scaling.more_pods,),
    "workload-deleted": (actions.avoid_mistake,),
    # A task fails
    "node-stopped":     _REPLACE_SOONER,
    "preempted":        (nodes.priority, nodes.more_nodes),
    "removed":          (containers.memory_request, nodes.gentle_taints, nodes.longer_toleration),
    "exit-code":        (*_CRASHES, containers.longer_deadline),
    "status":           (containers.memory_request, containers.longer_deadline),
    "still-running":    (nodes.longer_toleration,),
    # A request fails
    "no-service":       (actions.avoid_mistake,),
    "no-match":         (requests.selector, *_REJECTED, scaling.rolling_update),
    "no-port":          (requests.target_port,),
    "wrong-port":       (requests.target_port,),
    "no-ready":         (*_CRASHES, *_CONFIGURATION, scaling.rolling_update, scaling.pods_for_load, *_REJECTED,
                         defaults.placement_fields, containers.prompt_readiness),
    "node-down":        _LOST_ENDPOINT,
    "unreachable":      _LOST_ENDPOINT,
    "pod-stopped":      _STOPPING_POD,
    "reset":            _STOPPING_POD,
    "not-listening":    (defaults.ready_endpoints, containers.startup_probe, containers.readiness_probe, requests.retries),
    "queue-full":       (requests.no_retries, *_CAPACITY, requests.shed_load, requests.longer_queue, requests.policy),
    "timeout":          (requests.no_retries, requests.longer_timeout, *_CAPACITY, requests.shed_load, requests.policy),
    "autoscaler-limit": (scaling.autoscaler_limit, requests.no_retries, *_CAPACITY),
}

_LOST_NODE: dict[Object, Row] = {
    "leader":   (consensus.wider_timeout, consensus.shorter_timeout),
    "workload": _LOST_WORKLOAD,
    "pods":     (nodes.spare_nodes, *_REPLACE_SOONER),
    "requests": _LOST_ENDPOINT,
    "tasks":    _REPLACE_SOONER,
}
_SEPARATED_NODE: dict[Object, Row] = {**_LOST_NODE, "workload": (*_LOST_WORKLOAD, nodes.slower_detection)}
_BROKEN_LINKS = (consensus.pre_vote, consensus.check_quorum, consensus.shorter_timeout)
_SLOWNESS: dict[Object, Row] = {
    "leader":   (*_SLOW_REPLICAS, leadership.healthy_leader),
    "quorum":   _SLOW_REPLICAS,
    "clients":  (leadership.healthy_leader,),
    "workload": (consensus.faster_disk, nodes.slower_detection),
    "pods":     (consensus.faster_disk, nodes.slower_detection),
    "requests": (requests.retries, consensus.faster_disk),
    "tasks":    (consensus.faster_disk, nodes.slower_detection),
}


class Effect(NamedTuple):
    """The designs that withstand a fault, by object, and the repair of what no design makes up for."""

    designs: dict[Object, Row]
    repairs: Row = ()


BY_EFFECT: dict[FaultEffect, Effect] = {
    "stops-node":       Effect(_LOST_NODE),
    "partitions":       Effect(_SEPARATED_NODE, (actions.sound_network,)),
    "cuts-links":       Effect({**_SEPARATED_NODE, "leader": _BROKEN_LINKS, "quorum": _BROKEN_LINKS},
                               (actions.sound_network,)),
    "drops-messages":   Effect(_SLOWNESS, (actions.sound_network,)),
    "slows-links":      Effect(_SLOWNESS, (actions.sound_network,)),
    "slows-disk":       Effect(_SLOWNESS, (actions.sound_disks,)),
    "blocks-writes":    Effect(_LOST_NODE, (actions.sound_disks,)),
    "crashes-on-write": Effect(_LOST_NODE, (actions.sound_disks,)),
    "loses-writes":     Effect({}, (actions.sound_disks,)),
    "shifts-clock":     Effect(_SLOWNESS, (actions.sound_clocks,)),
    "blocks-images":    Effect({}, (containers.cached_image, actions.registry_mirror)),
    "none":             Effect({"leader": (consensus.shorter_timeout,)}, (actions.previous_version, actions.avoid_mistake)),
}
"""`none` also applies to an action that is no fault."""

UNKNOWN_CAUSE = Effect({"leader": _SLOW_REPLICAS}, (actions.sound_network, actions.sound_disks))

LIKE_FAULTS: dict[str, FaultEffect] = {
    "remove-replica": "stops-node",
    "remove-node": "stops-node",
    "time-out-node": "shifts-clock",
    "set-rate": "slows-links",
}
"""The commands that are not faults, but have the same remedies."""

BY_KIND: dict[str, Kind] = {
    "no-leader":            Kind("leader", (consensus.wider_timeout, consensus.majority_quorums)),
    "election-loop":        Kind("leader", (consensus.wider_timeout, consensus.pre_vote, consensus.check_quorum)),
    "leader-stalled":       Kind("leader", (consensus.check_quorum, consensus.faster_disk)),
    "no-quorum":            Kind("quorum", (consensus.majority_quorums, consensus.learner, consensus.zones,
                                            consensus.more_replicas, actions.keep_members, actions.sound_disks,
                                            actions.reconnect, actions.restart_nodes)),
    "clients-cut-off":      Kind("clients", (consensus.check_quorum, consensus.zones, actions.reconnect)),
    "unanswered":           Kind("clients", (*_DIRECT_CLIENT, consensus.faster_disk, actions.sound_network)),
    "two-leaders":          Kind("result", (consensus.check_quorum,)),
    "write-overwritten":    Kind("result", (consensus.check_quorum,)),
    "stale-read":           Kind("result", (consensus.leader_reads,)),
    "forgery-accepted":     Kind("result", (consensus.authentication,)),
    "kubernetes-stopped":   Kind("api", (actions.restart_nodes,)),
    "workload-down":        Kind("workload", (volumes.restart_nodes, scaling.managed_pods, *_CONFIGURATION,
                                              defaults.storage_class, actions.room_for_replacements)),
    "crash-loop":           Kind("pods", (actions.previous_version, containers.slower_rollout)),
    "workload-not-started": Kind("pods"),
    "rollout-stalled":      Kind("pods", (actions.previous_version,)),
    "pods-not-ready":       Kind("pods"),
    "pods-terminating":     Kind("pods", (nodes.out_of_service, nodes.force_deletion, actions.restart_nodes)),
    "drain-blocked":        Kind("pods", (scaling.evict_unhealthy, scaling.more_pods, scaling.looser_budget,
                                          nodes.spare_nodes, containers.shorter_grace, nodes.unpin, nodes.optional_spread)),
    "requests-failing":     Kind("requests"),
    "task-unschedulable":   Kind("tasks"),
    "task-interrupted":     Kind("tasks"),
    "task-backoff":         Kind("tasks"),
    "task-failed":          Kind("tasks"),
    "task-rerun":           Kind("result", (nodes.longer_toleration,)),
    "job-failed":           Kind("result", (containers.more_memory, containers.backoff_limit, containers.longer_deadline,
                                            defaults.failure_policy, containers.native_sidecars)),
}
# fmt: on

UNSIMULATED = {
    "kubernetes-stopped": "repeat-list-api-server",
    "exiting": "repeat-list-program",
    "exit-code": "repeat-list-program",
}
"""By reason or kind, the message that names a usual remedy which cannot be simulated."""

FREE = (
    "configuration",
    "key",
    "password",
    "image",
    "selector",
    "target-port",
    "deployment",
    "read-index",
    "no-bugs",
    "probe-target",
)
"""The suggestions that have no known price, mostly because they correct a mistake. All others must have one."""

FOR_REPLICAS: Row = (consensus.reads_without_lease, consensus.faster_cpu, defaults.replica_settings)
FOR_PODS: Row = (defaults.kubernetes_settings,)
"""Every episode gets one of these."""

FOR_WORK: Row = (
    containers.native_sidecars,
    leadership.healthy_leader,
    leadership.nearest_leader,
    consensus.faster_disk,
    actions.sound_network,
    actions.sound_disks,
    *FOR_REPLICAS,
    *FOR_PODS,
)
FOR_REQUESTS: Row = (requests.policy, scaling.enough_pods, scaling.more_cpu)
"""What may speed up a run that had no episode."""
