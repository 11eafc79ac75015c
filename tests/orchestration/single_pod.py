"""Run one pod with the timings of Kubernetes, and observe its first container."""

from __future__ import annotations

from msgspec.structs import replace

from app.orchestration.kubelet import Capacity
from app.orchestration.protocol.api_events import ObjectApplied
from app.orchestration.settings import DATACENTER
from app.vocabulary.ids import SECOND
from tests.orchestration.apply import apply, at_every_write, cluster_of, event_messages
from tests.orchestration.manifest_builders import pod


class SinglePod:
    """`history` has (seconds since the creation, state) for each change of the container's state."""

    def __init__(self, container, *others, images=(), annotations=None, **spec):
        settings = replace(DATACENTER, pull_mib_per_s=0, images=images)
        self.cluster = cluster_of(nodes={"c1": Capacity(4_000, 8_192)}, settings=settings)
        self.history, self._origin_us = [], self.cluster.now_us
        self.manifest = pod(containers=[{"name": "main", "image": "nginx:1", **container}, *others], **spec)
        self.manifest["metadata"]["annotations"] = annotations or {}
        at_every_write(self.cluster, self._observe)
        apply(self.cluster, self.manifest)

    def _observe(self):
        if self.pod is not None and self.pod.status.container_statuses:
            status = self.pod.status.container_statuses[0]
            stopped = status.state.waiting or status.state.terminated
            state = stopped.reason if stopped else "Ready" if status.ready else "NotReady"
            if not self.history or self.state != state:
                self.history.append((round((self.cluster.now_us - self._origin_us) / SECOND), state))

    def run(self, seconds):
        self.cluster.run(seconds)
        return self

    def set_image(self, image):
        self.manifest["spec"]["containers"][0]["image"] = image
        apply(self.cluster, self.manifest)
        return self.run(1)

    def events(self, reason):
        return [
            text.replace(self.pod.status.pod_ip or "IP", "IP")
            for text in event_messages(self.cluster, reason)
        ]

    @property
    def pod(self):
        return self.cluster.store.pods.get("default/it")

    @property
    def state(self):
        return self.history[-1][1]

    @property
    def warning(self):
        return self.cluster.events_of(ObjectApplied)[0].message


def shell(script):
    return {"image": "busybox:1", "command": ["sh", "-c", script]}
