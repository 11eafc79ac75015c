"""Report each burst of failed requests to a Service. It is an outage while none succeeds."""

from __future__ import annotations

from msgspec import Struct

from app.vocabulary.base import ClusterState
from app.vocabulary.ids import SECOND
from app.world.report.causes import latest
from app.world.report.context import Context
from app.world.report.detector import Detector, on
from app.world.report.model import Action
from app.world.report.pod_facts import stop_cause
from app.world.services.protocol import RequestEnded, RequestsSet, RequestsTallied

GAP_US, RECOVERY_REQUESTS = 3 * SECOND, 10
"""A burst ends after this long without a failure, if this many requests have succeeded since or the traffic has stopped."""
OUTAGE_US, OUTAGE_REQUESTS = 2 * SECOND, 10
"""Failures in a row are an outage if they last this long and are this many. Fewer can be chance."""
KIND = "requests-failing"
_NO_ENDPOINTS = ("no-service", "no-match", "no-port", "no-ready")


class Stream(Struct):
    """The requests to one Service.

    sent, retried, ended: the totals of the whole run.
    failures: those since the last success, from `first_us` to `last_us`. successes: those since the last failure.
    reasons: the failures of the current burst.
    """

    rate: int = 0
    set_by: Action | None = None
    sent: int = 0
    retried: int = 0
    ended: int = 0
    failures: int = 0
    successes: int = 0
    first_us: int = 0
    last_us: int = 0
    reasons: dict[str, int] = {}


class Requests(Detector):
    KINDS = (KIND,)

    streams: dict[str, Stream] = {}

    @on("requests-set")
    def on_set(self, context: Context, event: RequestsSet) -> None:
        stream = self._add(context, event.service)
        if event.rate >= stream.rate:
            stream.set_by = context.causes.of_entry(context.seq)
        stream.rate = event.rate

    @on("requests-tallied")
    def on_tallied(self, context: Context, event: RequestsTallied) -> None:
        stream, totals = self.streams[event.service], context.services[event.service]
        totals["sent"] += event.sent - stream.sent
        totals["retried"] += event.retried - stream.retried
        stream.sent, stream.retried = event.sent, event.retried
        if not stream.rate and stream.ended >= stream.sent:
            stream.failures = 0
            _end_burst(context, event.service, stream)

    @on("request-ended")
    def on_ended(self, context: Context, event: RequestEnded) -> None:
        stream, totals = self.streams[event.service], context.services[event.service]
        stream.ended += 1
        if event.outcome != "ok":
            totals["failed"] += 1
            totals["reasons"][event.outcome] = totals["reasons"].get(event.outcome, 0) + 1
            _on_failure(context, event, stream)
            return
        totals["ok"] += 1
        context.measure(event.service, event.latency_us)
        if stream.reasons and (episode := context.ongoing(KIND, event.service)):
            if episode.down_since_us is not None:
                stream.last_us = context.now_us
                context.end_outage(episode, context.now_us)
            stream.failures, stream.successes = 0, stream.successes + 1
            if stream.successes >= RECOVERY_REQUESTS and context.now_us - stream.last_us > GAP_US:
                _end_burst(context, event.service, stream)

    def restore(self, context: Context, state: ClusterState) -> None:
        for service, traffic in state.get("traffic", {}).items():
            stream = self._add(context, service)
            stream.rate, stream.sent, stream.retried = traffic["rate"], traffic["sent"], traffic["retried"]
            stream.ended = traffic["sent"]
            if not context.from_us:
                context.services[service] |= {
                    name: traffic[name] for name in ("sent", "ok", "failed", "retried")
                }

    def _add(self, context: Context, service: str) -> Stream:
        context.services.setdefault(service, {"sent": 0, "ok": 0, "failed": 0, "retried": 0, "reasons": {}})
        return self.streams.setdefault(service, Stream())


def _end_burst(context: Context, service: str, stream: Stream) -> None:
    context.end(KIND, service, stream.last_us)
    stream.reasons = {}


def _on_failure(context: Context, event: RequestEnded, stream: Stream) -> None:
    now_us, cause = context.now_us, _cause(context, event, stream)
    episode = context.ongoing(KIND, event.service)
    # An action that cannot explain the start of a burst begins another, unless all requests were failing anyway.
    is_new_cause = episode and cause and cause.at_us > episode.from_us and episode.down_since_us is None
    if is_new_cause and not (cause == stream.set_by and event.outcome in stream.reasons):
        _end_burst(context, event.service, stream)
        episode, stream.failures = None, 0
    if episode is None:
        episode = context.begin(KIND, event.service, "error", cause)
        context.episodes.update(episode, [f"Service/{event.service}"], request=event.request)
    if not stream.failures:
        stream.first_us = now_us
    stream.failures, stream.successes, stream.last_us = stream.failures + 1, 0, now_us
    stream.reasons[event.outcome] = stream.reasons.get(event.outcome, 0) + 1
    if stream.reasons[event.outcome] > stream.reasons.get(episode.reason, 0):
        episode.reason = event.outcome
    context.charge(episode, "failed_requests")
    context.lines.increase(context.seq, now_us, "requests", "requests-failed")
    is_certain = event.outcome in _NO_ENDPOINTS or (
        stream.failures == stream.ended > 2 and now_us - stream.first_us >= SECOND
    )
    is_lasting = stream.failures >= OUTAGE_REQUESTS and now_us - stream.first_us >= OUTAGE_US
    if episode.down_since_us is None and (is_certain or is_lasting):
        context.begin_outage(episode, "requests", stream.first_us)


def _cause(context: Context, event: RequestEnded, stream: Stream) -> Action | None:
    """Return the action behind a failure. The entry's own cause is the fault, if the balancer knew one."""
    inventory, name, outcome = context.inventory, f"Service/{event.service}", event.outcome
    if cause := context.causes.of_entry(context.cause):
        return cause
    service, pod = inventory.subjects.get(name), inventory.pods.get(event.pod)
    if outcome in ("pod-stopped", "reset"):
        return stop_cause(context, pod) if pod else inventory.removed.get(event.pod)
    if service is None:
        return inventory.removed.get(name)
    if outcome in ("no-match", "no-ready"):
        return (
            service.reduced_by
            if service.has_served
            else service.changed_by
            if outcome == "no-match"
            else None
        )
    owner = inventory.subjects.get(pod.owner) if pod else None
    if outcome in ("wrong-port", "no-port"):
        return latest(service.changed_by, owner.revised_by if owner else None)
    if outcome == "not-listening":
        return latest(owner.changed_by, owner.reduced_by) if owner else None
    if outcome in ("queue-full", "timeout") and not context.cluster.get("fault"):
        return latest(stream.set_by, service.reduced_by)
    return None
