"""Ideas for a Service, its balancer, and the requests that are under way when a pod stops."""

from __future__ import annotations

from difflib import SequenceMatcher
from math import ceil

from app.experiments.repeat import container_edits
from app.experiments.repeat.change import Change
from app.experiments.repeat.ideas.case import Case, Found, Suggestion
from app.experiments.repeat.ideas.scaling import pod_cpu_milli
from app.experiments.repeat.plan import Plain
from app.experiments.repeat.workloads import at, template_of
from app.faults import commands_with
from app.orchestration.objects.pod import STOP
from app.world.services.protocol import DELAY_MS, LIMITS

_PATIENCE = 10
"""The work of a request varies, so a timeout should be this many times its mean."""


def service_ms(case: Case) -> int:
    """Return the mean time in which an idle pod answers."""
    return ceil(1_000 * case.requests.work_ms / pod_cpu_milli(case))


def retries(case: Case) -> Found:
    if not case.requests.retries:
        yield from _set(case, "retries", "retries", 2)


def no_retries(case: Case) -> Found:
    """Retries multiply the load on pods that are already overloaded."""
    if case.requests.retries:
        yield from _set(case, "no-retries", "retries", 0)


def policy(case: Case) -> Found:
    if case.requests.policy != "least-requests" and max(case.pod_counts(), default=2) > 1:
        yield from _set(case, "policy", "policy", "least-requests")


def longer_timeout(case: Case) -> Found:
    delays_us = [step.commands[0].get("delay_us", 0) for step in case.of_type(*commands_with("slows-links"))]
    needed_ms = _PATIENCE * service_ms(case) + 2 * max(delays_us, default=0) // 1_000
    timeout_ms = min(needed_ms, LIMITS["timeout_ms"][1])
    if timeout_ms > case.requests.timeout_ms:
        yield from _set(case, "request-timeout", "timeout_ms", timeout_ms, timeout_us=1_000 * timeout_ms)


def shed_load(case: Case) -> Found:
    """Shorten a queue whose requests time out before their turn."""
    length = case.requests.timeout_ms // service_ms(case) // 2
    if 1 < length < case.requests.queue // 2:
        yield from _set(case, "shorter-queue", "queue", length, total=length)


def longer_queue(case: Case) -> Found:
    """Lengthen a queue that rejects requests which could be answered in time."""
    length = min(case.requests.timeout_ms // service_ms(case) // 2, LIMITS["queue"][1])
    if length >= 2 * case.requests.queue:
        yield from _set(case, "longer-queue", "queue", length, total=length)


def fresher_endpoints(case: Case) -> Found:
    if case.requests.delay_ms > 2 * DELAY_MS:
        yield from _set(case, "endpoints", "delay_ms", DELAY_MS, delay_us=1_000 * DELAY_MS)


def _set(case: Case, code: str, field: str, value: str | int, **fields: int) -> Found:
    """Edit the first command for each Service, and the later ones that would undo that."""
    edit = {
        step.number: {field: value}
        for steps in case.request_steps().values()
        for step in steps
        if step is steps[0] or field in step.commands[0]
    }
    if edit:
        yield Suggestion(code, Change(edit=edit), fields)


def pre_stop(case: Case) -> Found:
    """Sleep until the balancer has dropped the pod, and its slow requests have finished. A crash skips the hook."""
    if any(
        episode.kind == "crash-loop" and episode.affected[0] in case.workloads for episode in case.episodes
    ):
        return
    seconds = container_edits.MARGIN_S + ceil((case.requests.delay_ms + 5 * service_ms(case)) / 1_000)
    yield from case.edit(
        "pre-stop", lambda spec: container_edits.add_pre_stop(spec, seconds), seconds=seconds
    )


def grace_period(case: Case) -> Found:
    drain_s = 5 * service_ms(case) // 1_000 if case.annotations(STOP) else 0
    return case.edit("grace-period", lambda spec: container_edits.outlast_pre_stop(spec, drain_s))


def target_port(case: Case) -> Found:
    containers = [at(template_of(document), "spec", "containers") for document in case.documents()]
    ports = [port for listed in containers if listed for port in container_edits.ports_of(listed[0])[:1]]

    def correct(spec: Plain) -> None:
        spec["ports"][0]["targetPort"] = ports[-1]

    if ports:
        yield from case.edit("target-port", correct, case.affected, port=str(ports[-1]))


def selector(case: Case) -> Found:
    """Give a selector that matches no workload the most similar labels, without those that a rollout changes."""
    versions: dict[str, list[Plain]] = {}
    for name, document in case.written:
        if labels := at(template_of(document), "metadata", "labels"):
            earlier = versions.setdefault(name, [])
            earlier.append(earlier[-1] | labels if earlier and "kind" not in document else labels)
    candidates = [
        {key: value for key, value in history[-1].items() if history[0].get(key) == value}
        for history in versions.values()
    ]

    def correct(spec: Plain) -> None:
        wanted = spec["selector"]
        if not any(wanted.items() <= history[-1].items() for history in versions.values()):
            spec["selector"] = max(
                candidates, key=lambda labels: SequenceMatcher(None, str(wanted), str(labels)).ratio()
            )

    return case.edit("selector", correct, [name for name in case.affected if name.startswith("Service/")])
