"""Report each burst of failed requests to a Service. It is an outage while none succeeds."""

from __future__ import annotations

from msgspec import Struct
from msgspec.structs import replace

from app.orchestration.protocol.events import ObjectDeleted, ObjectStored
from app.vocabulary.base import ClusterState, Fields
from app.vocabulary.ids import SECOND
from app.world.report.causes import latest, remember
from app.world.report.context import Context
from app.world.report.detector import Detector, on
from app.world.report.inventory import Pod
from app.world.report.model import Action, Episode
from app.world.report.pod_facts import condition, start_cause, stop_cause
from app.world.services.protocol import RequestEnded, RequestSettings, RequestsSet, RequestsTallied

GAP_US, RECOVERY_REQUESTS = 3 * SECOND, 10
"""A burst ends after this long without a failure, if this many requests have ended since or the traffic has stopped."""
OUTAGE_US, OUTAGE_REQUESTS = 2 * SECOND, 10
"""Failures in a row are an outage if they last this long and are this many. Fewer can be chance."""
KIND = "requests-failing"
_AUTOSCALER = "HorizontalPodAutoscaler"
_OVERLOAD = ("queue-full", "timeout")
NO_ENDPOINTS = ("no-service", "no-match", "no-port", "no-ready")
_LASTING = ("queue-full", "wrong-port", *NO_ENDPOINTS)
"""These keep their first cause. They continue for a moment after the action that repairs them."""
_LIFECYCLE, ROLLOUT_GAP_US = ("pod-stopped", "reset", "not-listening"), 120 * SECOND
"""A rollout or drain fails a few requests for each pod. Those of one action are one episode."""


class Burst(Struct):
    """The failures with one cause.

    last_us, last_number: the time of the latest, and `Stream.ended` then. main_reason: the most frequent of `reasons`.
    """

    last_us: int = 0
    last_number: int = 0
    reasons: dict[str, int] = {}
    main_reason: str = ""


class Stream(Struct):
    """The requests to one Service.

    sent, retried, ended: the totals of the whole run.
    failures: those since the last success, the first of which was at `first_us`. is_down: they are an outage.
    bursts: the ongoing ones, by the subject of their episodes. earlier: the latest ended ones, which may resume.
    """

    rate: int = 0
    sent: int = 0
    retried: int = 0
    ended: int = 0
    failures: int = 0
    first_us: int = 0
    is_down: bool = False
    bursts: dict[str, Burst] = {}
    earlier: dict[str, Burst] = {}


class Requests(Detector):
    """limits: by autoscaler that wants more pods than its maximum, its workload and that maximum."""

    KINDS = (KIND,)

    streams: dict[str, Stream] = {}
    limits: dict[str, tuple[str, int]] = {}

    @on("object-stored", "object-deleted")
    def on_object(self, context: Context, event: ObjectStored | ObjectDeleted) -> None:
        if event.kind == _AUTOSCALER:
            stored = event.object if isinstance(event, ObjectStored) else {}
            self._store_autoscaler(f"{event.namespace}/{event.name}", stored)

    @on("requests-set")
    def on_set(self, context: Context, event: RequestsSet) -> None:
        stream = self._add(context, event.service)
        action, before_ms = context.causes.of_entry(context.seq), context.work_ms[event.service]
        work_ms = action.arguments.get("work_ms", before_ms) if action else before_ms
        if action and stream.rate and work_ms > before_ms:
            action = replace(action, message="episode-action-work-raised")
        growth = event.rate * work_ms - stream.rate * before_ms
        if growth > 0 or (growth == 0 and not exceeds_capacity(context, event.service)):
            context.load_causes[event.service] = action
        context.work_ms[event.service] = work_ms
        stream.rate = context.rates[event.service] = event.rate

    @on("requests-tallied")
    def on_tallied(self, context: Context, event: RequestsTallied) -> None:
        stream, totals = self.streams[event.service], context.services[event.service]
        totals["sent"] += event.sent - stream.sent
        totals["retried"] += event.retried - stream.retried
        stream.sent, stream.retried = event.sent, event.retried
        if has_stopped := not stream.rate and stream.ended >= stream.sent:
            stream.failures, stream.is_down = 0, False
        _end_bursts(context, stream, has_stopped)

    @on("request-ended")
    def on_ended(self, context: Context, event: RequestEnded) -> None:
        stream, totals = self.streams[event.service], context.services[event.service]
        stream.ended += 1
        if event.outcome != "ok":
            totals["failed"] += 1
            totals["reasons"][event.outcome] = totals["reasons"].get(event.outcome, 0) + 1
            _on_failure(context, event, stream, self._limit_of(context, event))
            return
        totals["ok"] += 1
        context.measure(event.service, event.latency_us)
        stream.failures = 0
        if stream.is_down:
            stream.is_down = False
            for subject, burst in stream.bursts.items():
                if (episode := context.ongoing(KIND, subject)) and episode.down_since_us is not None:
                    burst.last_us = context.now_us
                    context.end_outage(episode, context.now_us)

    def restore(self, context: Context, state: ClusterState) -> None:
        for key, stored in state.get(_AUTOSCALER, {}).items():
            self._store_autoscaler(key, stored)
        for service, traffic in state.get("traffic", {}).items():
            stream = self._add(context, service)
            stream.rate, stream.sent, stream.retried = traffic["rate"], traffic["sent"], traffic["retried"]
            stream.ended = traffic["sent"]
            context.rates[service], context.work_ms[service] = traffic["rate"], traffic["work_ms"]
            if not context.from_us:
                context.services[service] |= {
                    name: traffic[name] for name in ("sent", "ok", "failed", "retried")
                }

    def _store_autoscaler(self, key: str, stored: Fields) -> None:
        self.limits.pop(key, None)
        spec, status = stored.get("spec", {}), stored.get("status") or {}
        is_limited = condition(status, "ScalingLimited").get("reason") == "TooManyReplicas"
        if is_limited and status.get("currentReplicas") == spec["maxReplicas"]:
            target, namespace = spec["scaleTargetRef"], key.partition("/")[0]
            self.limits[key] = f"{target['kind']}/{namespace}/{target['name']}", spec["maxReplicas"]

    def _limit_of(self, context: Context, event: RequestEnded) -> Fields:
        """Describe the autoscaler of a request's pod if it is at its limit, and no fault failed the request."""
        pod = context.inventory.pods.get(event.pod)
        for key, (workload, maximum) in self.limits.items():
            if pod and pod.owner == workload and not context.causes.of_entry(context.cause):
                return {"autoscaler": key.partition("/")[2], "max_replicas": maximum}
        return {}

    def _add(self, context: Context, service: str) -> Stream:
        context.services.setdefault(service, {"sent": 0, "ok": 0, "failed": 0, "retried": 0, "reasons": {}})
        context.work_ms.setdefault(service, RequestSettings().work_ms)
        return self.streams.setdefault(service, Stream())


def _end_bursts(context: Context, stream: Stream, has_stopped: bool) -> None:
    for subject, burst in list(stream.bursts.items()):
        is_over = (
            stream.ended - burst.last_number >= RECOVERY_REQUESTS and context.now_us - burst.last_us > GAP_US
        )
        if is_over or has_stopped:
            context.end(KIND, subject, burst.last_us)
            remember(stream.earlier, subject, stream.bursts.pop(subject))


def exceeds_capacity(context: Context, service: str) -> bool:
    """Return whether the requests would overload the pods even without a fault."""
    total = context.capacities[service].total if service in context.capacities else None
    return total is not None and context.rates.get(service, 0) * context.work_ms[service] >= total


def overload_cause(context: Context, service: str, pod_key: str) -> Action | None:
    """Return the action that raised the load or shrank the workload."""
    pod = context.inventory.pods.get(pod_key)
    owner = context.inventory.subjects.get(pod.owner if pod else "")
    return latest(context.load_causes.get(service), owner.shrunk_by if owner else None)


def probe_cause(context: Context, pod: Pod) -> Action | None:
    """Return the action behind an overload that fails a pod's probes, which wait in the same queue as requests."""
    for service, totals in context.services.items():
        subject = context.inventory.subjects.get(f"Service/{service}")
        is_near = service.partition("/")[0] == pod.key.partition("/")[0]
        if is_near and subject and subject.selector and subject.selector.items() <= pod.labels.items():
            if overload := context.ongoing(KIND, f"{service} overload"):
                return overload.cause
            # A probe may time out before any request does. Pods that have never answered have another problem.
            if exceeds_capacity(context, service) and totals["ok"]:
                return overload_cause(context, service, pod.key)
    return None


def _subject_of(context: Context, event: RequestEnded, stream: Stream) -> tuple[str, Action | None]:
    """Return a failure's burst and cause. Simultaneous actions of one type, such as a zone's loss, share a burst."""
    if event.outcome in _OVERLOAD and not context.causes.of_entry(context.cause):
        subject = f"{event.service} overload"
        if subject in stream.bursts or exceeds_capacity(context, event.service):
            return subject, overload_cause(context, event.service, event.pod)
    for subject, burst in stream.bursts.items() if event.outcome in _LASTING else ():
        if event.outcome in burst.reasons:
            return subject, None
    cause = _loop_cause(context, event) or _cause(context, event)
    subject = f"{event.service} {cause.at_us} {cause.code}" if cause else event.service
    if cause is None or cause == context.load_causes.get(event.service):
        subject = next(
            (key for key, burst in stream.bursts.items() if event.outcome in burst.reasons), subject
        )
    return subject, cause


def _burst_of(context: Context, event: RequestEnded, stream: Stream) -> tuple[Burst, Episode]:
    subject, cause = _subject_of(context, event, stream)
    if cause and subject not in stream.bursts and event.outcome in _LIFECYCLE:
        context.resume(KIND, subject, ROLLOUT_GAP_US)
    episode = context.begin(KIND, subject, "error", cause)
    if subject not in stream.bursts:
        for burst in stream.bursts.values():
            if stream.failures and burst.last_number == stream.ended - 1:
                burst.last_us = context.now_us  # Nothing succeeded in between.
        earlier = stream.earlier.pop(subject, None)
        stream.bursts[subject] = earlier if earlier and episode.affected else Burst()
    if not episode.affected:
        context.episodes.update(episode, [f"Service/{event.service}"], request=event.request)
    return stream.bursts[subject], episode


def _on_failure(context: Context, event: RequestEnded, stream: Stream, limit: Fields) -> None:
    now_us, (burst, episode) = context.now_us, _burst_of(context, event, stream)
    stream.first_us = stream.first_us if stream.failures else now_us
    stream.failures += 1
    burst.last_us, burst.last_number = now_us, stream.ended
    burst.reasons[event.outcome] = burst.reasons.get(event.outcome, 0) + 1
    if burst.reasons[event.outcome] > burst.reasons.get(burst.main_reason, 0):
        burst.main_reason = event.outcome
    if limit and burst.main_reason in _OVERLOAD:
        context.episodes.update(episode, reason="autoscaler-limit", **limit)
    else:
        episode.reason = burst.main_reason
    context.charge(episode, "failed_requests")
    context.lines.increase(context.seq, now_us, "requests", "requests-failed")
    if episode.down_since_us is None and (stream.is_down or _is_outage(stream, event.outcome, now_us)):
        stream.is_down = True
        for subject, other in stream.bursts.items():
            if other.last_us >= stream.first_us and (failing := context.ongoing(KIND, subject)):
                context.begin_outage(failing, "requests", max(stream.first_us, failing.from_us))


def _is_outage(stream: Stream, outcome: str, now_us: int) -> bool:
    span_us = now_us - stream.first_us
    if outcome in NO_ENDPOINTS or stream.failures == stream.ended >= 5:
        return span_us >= SECOND
    return stream.failures >= OUTAGE_REQUESTS and span_us >= OUTAGE_US


def _unstarted_cause(context: Context, service: str) -> Action | None:
    """Return the action that keeps the pods of a Service from starting."""
    selector = context.inventory.subjects[f"Service/{service}"].selector
    for pod in context.inventory.pods.values():
        is_in_namespace = pod.key.partition("/")[0] == service.partition("/")[0]
        if (pod.problem or pod.crash) and is_in_namespace and selector.items() <= pod.labels.items():
            return start_cause(context, pod)
    return None


def _loop_cause(context: Context, event: RequestEnded) -> Action | None:
    """Return the cause of the crash loop in which a request's pod has restarted."""
    pod = context.inventory.pods.get(event.pod) if event.outcome in _LIFECYCLE else None
    is_own_exit = pod and pod.has_been_ready and not (pod.has_ended or pod.stopped_by)
    loop = context.ongoing("crash-loop", pod.owner) if pod and is_own_exit else None
    return loop.cause if loop else None


def _cause(context: Context, event: RequestEnded) -> Action | None:
    """Return the action behind a failure. The entry's own cause is the fault, if the balancer knew one."""
    inventory, name, outcome = context.inventory, f"Service/{event.service}", event.outcome
    if cause := context.causes.of_entry(context.cause):
        return cause
    service, pod = inventory.subjects.get(name), inventory.pods.get(event.pod)
    if outcome in ("pod-stopped", "reset"):
        return stop_cause(context, pod) if pod else inventory.removed.get(event.pod)
    if outcome == "unreachable" and context.cluster.get("network", {}).get("network", {}).get("loss_ppm"):
        return context.causes.active.get("network/network")
    if service is None and outcome in NO_ENDPOINTS:
        return inventory.removed.get(name)
    if service is None:
        return None
    if outcome in ("no-match", "no-ready"):
        stops = filter(None, map(context.ongoing, ("no-quorum", "no-leader", "kubernetes-stopped")))
        if service.serving and (stop := next(stops, None)):
            return stop.cause  # The balancer cannot learn of the pods.
        if service.has_served:
            return service.reduced_by
        return service.changed_by if outcome == "no-match" else _unstarted_cause(context, event.service)
    owner = inventory.subjects.get(pod.owner) if pod else None
    if outcome in ("wrong-port", "no-port"):
        return latest(service.changed_by, owner.revised_by if owner else None)
    if outcome == "not-listening":
        return latest(owner.changed_by, owner.reduced_by) if owner else None
    if outcome == "queue-full" or (outcome == "timeout" and not context.cluster.get("fault")):
        set_by = context.load_causes.get(event.service)
        has_shrunk = service.reduced_us > (set_by.at_us if set_by else 0)
        return service.reduced_by if has_shrunk else set_by
    return None
