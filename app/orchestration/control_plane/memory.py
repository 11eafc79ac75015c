"""The control plane's in-memory state during one leadership. A new leader rebuilds it from the store."""

from __future__ import annotations

from typing import Any

from app.orchestration.control_plane.node_watch import NodeWatch
from app.orchestration.control_plane.notifications import Notifications
from app.orchestration.control_plane.provisioning import Provisioner
from app.orchestration.control_plane.work_queue import WorkQueue
from app.orchestration.control_plane.writes import InFlightWrites
from app.orchestration.controllers.base import Controller, Usage
from app.orchestration.controllers.lost_pods import LostPods
from app.orchestration.controllers.pod_counts import PodCountIndex
from app.orchestration.objects.meta import KubeObject
from app.orchestration.protocol.messages import KubeletSync
from app.orchestration.scheduler.configuration import Configuration
from app.orchestration.scheduler.driver import SchedulerDriver
from app.orchestration.settings import KubeSettings
from app.orchestration.store import ObjectStore
from app.vocabulary.background import is_background_name
from app.vocabulary.base import Moment
from app.vocabulary.ids import Ballot
from app.vocabulary.replicated import RandomSource


class LeaderState:
    """State that lives from `on_lead` to `on_step_down`.

    last_seen: the last version of each object that was dispatched, by kind and key.
    writes: this leader's in-flight writes.
    work: the controllers' work queue.
    controller_state: each controller's private state.
    usage: the latest pod usage reported by kubelets, in memory as in the Kubernetes metrics server.
    pod_counts: pod counts of the ReplicaSets.
    lost_pods: lost pods that have not been replaced yet.
    """

    def __init__(
        self,
        at: Moment,
        ballot: Ballot,
        store: ObjectStore,
        settings: KubeSettings,
        configuration: Configuration,
        rng: RandomSource | None,
        controllers: tuple[Controller, ...],
    ) -> None:
        self.ballot = ballot
        self.last_seen: dict[str, dict[str, KubeObject]] = {
            kind: dict(table) for kind, table in store.objects.items()
        }
        self.writes = InFlightWrites()
        self.driver = SchedulerDriver(store, settings, configuration, ballot, rng)
        self.driver.start(at)
        self.nodes = NodeWatch(store, settings, ballot, at)
        self.notifications = Notifications(store, settings.detach_us, ballot)
        self.provisioner = Provisioner(store)
        self.work = WorkQueue(controllers)
        self.controller_state: dict[str, dict[str, Any]] = {}
        self.usage: dict[str, Usage] = {}
        self.pod_counts = PodCountIndex(store.pods.values())
        self.lost_pods = LostPods(store.pods.values(), store.events.values())
        for kind in self.work.watching:
            for obj in list(store.objects[kind].values()):
                self.work.on_change(store, kind, None, obj, at.cause)

    def record_usage(self, message: KubeletSync) -> None:
        """Record the pod usage that a kubelet reported."""
        for key in message.pods:
            self.usage.pop(key, None)
        for key, fields in message.usage.items():
            # A pod's last report is never removed, and background traffic keeps creating pods.
            if not is_background_name(key):
                self.usage[key] = Usage(*fields)
