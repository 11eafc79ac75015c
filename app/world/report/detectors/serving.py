"""The one definition of a serving pod.

A pod serves if the control plane reports it as ready, its node is up and its containers are running. If a Service selects
it, the Service's balancer must also have a route to it, or any client if the Service receives no requests. A pod that is
marked as not ready although its containers are ready serves until the balancer has dropped it.
"""

from __future__ import annotations

from app.checking.health.links import Links
from app.checking.health.model import CLIENT_ROLES
from app.vocabulary.balancer import BALANCER
from app.vocabulary.base import ClusterState, Event
from app.world.report.context import Context
from app.world.report.detector import Detector, on
from app.world.report.detectors.requests import probe_cause
from app.world.report.inventory import Pod, PodChanged, SubjectChanged
from app.world.report.losses import loss_of_pod
from app.world.report.model import Action
from app.world.report.pod_facts import stop_cause
from app.world.services.protocol import BalancerStarted, EndpointsLearned
from app.world.wire import tag_of

_NETWORK_TAGS = (
    "network-partitioned",
    "partition-healed",
    "link-cut",
    "link-healed",
    "network-changed",
    "fault-began",
    "fault-ended",
)


class Serving(Detector):
    """Counts the serving pods of each subject, and publishes the ready pods that do not serve.

    selectors: those of the Services, by namespace. clients: a balancer that has no links of its own uses the first one's.
    endpoints: by Service, the pods that its balancer uses.
    """

    selectors: dict[str, dict[str, dict[str, str]]] = {}
    clients: list[str] = []
    endpoints: dict[str, dict[str, None]] = {}

    @on("endpoints-learned")
    def on_endpoints(self, context: Context, event: EndpointsLearned) -> None:
        endpoints = self.endpoints.setdefault(f"Service/{event.service}", {})
        for key in event.removed:
            endpoints.pop(key, None)
        endpoints.update(dict.fromkeys(event.added))
        for key in (*event.removed, *event.added):
            if (pod := context.inventory.pods.get(key)) and not pod.ready:
                self._update(context, pod)

    @on("balancer-started")
    def on_balancer(self, context: Context, event: BalancerStarted) -> None:
        context.balancer = event

    def restore(self, context: Context, state: ClusterState) -> None:
        for service, traffic in state.get("traffic", {}).items():
            if traffic["via"] == BALANCER:
                context.balancer = BalancerStarted(service, traffic.get("slowed", False))

    @on(PodChanged)
    def on_pod(self, context: Context, signal: PodChanged) -> None:
        self._update(context, signal.pod)

    @on(SubjectChanged)
    def on_subject(self, context: Context, signal: SubjectChanged) -> None:
        if not signal.name.startswith("Service/"):
            return
        namespace, service = signal.name.split("/")[1], context.inventory.subjects.get(signal.name)
        selectors, selector = self.selectors.setdefault(namespace, {}), service.selector if service else {}
        if selectors.get(signal.name, {}) != selector:
            before = selectors.pop(signal.name, {})
            if selector:
                selectors[signal.name] = selector
            for pod in (*_ready_pods(context, before), *_ready_pods(context, selector)):
                self._update(context, pod)
            if service and not service.serving:
                service.reduced_by = service.changed_by

    @on(*_NETWORK_TAGS, "endpoints-learned")
    def on_network(self, context: Context, event: Event) -> None:
        is_routine = tag_of(event) == "endpoints-learned" and context.causes.of_entry(context.cause) is None
        if self.selectors and not is_routine:
            for pod in context.inventory.pods.values():
                self._update(context, pod)

    def _update(self, context: Context, pod: Pod) -> None:
        if not (pod.ready or pod.containers_ready or pod.serves or pod.obstacle):
            return
        selectors = self.selectors.get(pod.key.partition("/")[0], {})
        services = [name for name, selector in selectors.items() if selector.items() <= pod.labels.items()]
        is_used = pod.ready or (
            pod.containers_ready and any(pod.key in self.endpoints.get(name, ()) for name in services)
        )
        obstacle = self._obstacle(context, pod, services) if is_used else ""
        if obstacle != pod.obstacle and (services or not pod.is_task or pod.obstacle):
            pod.obstacle = obstacle
            context.shown.append(("not-serving", pod.key, {"reason": obstacle} if obstacle else None))
        before = pod.serves
        pod.serves = [*([] if pod.is_task else [pod.owner]), *services] if is_used and not obstacle else []
        for name in (*before, *pod.serves):
            change = (name in pod.serves) - (name in before)
            if change and (subject := context.inventory.subjects.get(name)):
                subject.serving += change
                if change < 0:
                    subject.loss = loss_of_pod(pod, context.inventory.subjects.get(pod.owner))
                    is_cut_off, subject.reduced_us = obstacle == "no-route", context.now_us
                    cause = (
                        self._separation(context, pod.node, services)
                        if is_cut_off
                        else stop_cause(context, pod)
                    )
                    is_unready = cause is None and subject.loss.reason == "last-unready"
                    subject.reduced_by = probe_cause(context, pod) if is_unready else cause
                context.signals.append(SubjectChanged(name))

    def _obstacle(self, context: Context, pod: Pod, services: list[str]) -> str:
        if (state := context.node(pod.node).get("state", "down")) != "up":
            return f"node-{state}"
        if pod.container in ("stopped", "restarted"):
            return "stopped"
        if any(pod.backing_off.values()):
            return "exited"
        if not services:
            return ""
        if not self.clients:
            nodes = context.cluster["node"].items()
            self.clients = [node for role in CLIENT_ROLES for node, one in nodes if one.get("role") == role]
        links, sources = Links(context.cluster).with_balancer(self.clients), self._sources(context, services)
        return "" if any(links.connected(source, pod.node) for source in sources) else "no-route"

    def _sources(self, context: Context, services: list[str]) -> list[str]:
        if not any(name.removeprefix("Service/") in context.services for name in services):
            return self.clients
        return [BALANCER] if context.balancer else self.clients[:1]

    def _separation(self, context: Context, node: str, services: list[str]) -> Action | None:
        return context.causes.separation(
            context.cluster, self._sources(context, services)[0], node, self.clients
        )


def _ready_pods(context: Context, selector: dict[str, str]) -> list[Pod]:
    """Return the ready pods that a selector matches."""
    if not selector:
        return []
    # An import creates hundreds of Services in one entry, and testing one label first is much faster.
    key, value = next(iter(selector.items()))
    candidates = [pod for pod in context.inventory.pods.values() if pod.labels.get(key) == value]
    return [pod for pod in candidates if pod.ready and selector.items() <= pod.labels.items()]
