"""Ideas for containers that do not start or keep failing, and for the Jobs that run them."""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import partial
from math import ceil
from typing import Any

from app.experiments.repeat import container_edits
from app.experiments.repeat.change import Change
from app.experiments.repeat.ideas.case import Case, Found, Suggestion
from app.experiments.repeat.ideas.requests import service_ms
from app.experiments.repeat.plan import Plain
from app.experiments.repeat.workloads import at, holders_of, with_objects
from app.faults import commands_with
from app.orchestration.containers.behaviour import parse_duration_us
from app.orchestration.objects.pod import (
    DURATION,
    FAIL_TIMES,
    HOOK_DURATIONS,
    LISTEN_AFTER,
    READY_AFTER,
    STOP,
    USAGE,
)
from app.orchestration.objects.quantity import exact_quantity
from app.vocabulary.ids import SECOND

_BACKOFF_LIMIT = 6
"""The default of Kubernetes."""
_REFERENCES = {
    **dict.fromkeys(("configMap", "configMapRef", "configMapKeyRef"), "ConfigMap"),
    **dict.fromkeys(("secret", "secretRef", "secretKeyRef"), "Secret"),
}


def _annotated_s(case: Case, *keys: str) -> int:
    """Return the longest duration in these annotations, or 0."""
    spans_us = [parse_duration_us(value) for key in keys for value in case.annotations(key)]
    return ceil(max(spans_us, default=0) / SECOND)


def _scripted_s(case: Case, followed_by: str = "") -> int:
    """Return the first sleep in a container's command or hook, or 0."""
    found = re.search(rf"sleep\W+(?:seconds\W+)?(\d+){followed_by}", str(case.documents()))
    return int(found[1]) if found else 0


def startup_probe(case: Case) -> Found:
    start_s = _annotated_s(case, LISTEN_AFTER, READY_AFTER) or _scripted_s(case, r"\W+touch")
    if start_s:
        yield from case.edit(
            "startup-probe", lambda spec: container_edits.allow_start(spec, start_s), seconds=2 * start_s
        )


def probe_target(case: Case) -> Found:
    return case.edit("probe-target", container_edits.correct_probes)


def patient_probes(case: Case) -> Found:
    """A probe waits in the queue of a busy pod, so let it outlast a full one, or else its own command."""
    probes = [
        holder[name]
        for name in ("livenessProbe", "readinessProbe")
        for holder in holders_of(case.documents(), name)
    ]
    seconds = 2 * max(map(int, re.findall(r"sleep\W+(\d+)", str(probes))), default=0)
    if case.requests.rate:
        seconds = max(seconds, ceil(2 * case.requests.queue * service_ms(case) / 1_000))
    if seconds:
        yield from case.edit(
            "probe-timeout", lambda spec: container_edits.raise_probe_timeouts(spec, seconds), seconds=seconds
        )


def no_liveness_probe(case: Case) -> Found:
    return case.edit("no-liveness", container_edits.remove_liveness_probes)


def readiness_probe(case: Case) -> Found:
    return case.edit("readiness", container_edits.add_readiness_probe)


def prompt_readiness(case: Case) -> Found:
    return case.edit("prompt-readiness", container_edits.hasten_readiness)


def shorter_grace(case: Case) -> Found:
    """A pod that is slow to stop holds up a drain, and a replacement that waits for it."""
    seconds = 10
    if _annotated_s(case, STOP, HOOK_DURATIONS["preStop"]) > seconds or _scripted_s(case) > seconds:
        yield from case.edit(
            "assign",
            lambda spec: container_edits.shorten_grace_period(spec, seconds),
            field="terminationGracePeriodSeconds",
            value=seconds,
        )


def slower_rollout(case: Case) -> Found:
    """Keep the old pods until a new one has outlived the time after which it exits."""
    lifetime_s = _annotated_s(case, DURATION)
    if lifetime_s and len(case.documents()) > 1:
        names = [name for name in case.workloads if name.startswith("Deployment/")]
        yield from case.assign("minReadySeconds", 2 * lifetime_s + container_edits.MARGIN_S, names)


def _used_bytes(case: Case) -> float:
    """Return the highest known memory usage, or 0. Only a container with one can run out of memory."""
    amounts = [usage.partition(",")[2].strip() for usage in case.annotations(USAGE)]
    amounts += [f"{size}i" for size in re.findall(r"--vm-bytes\W+(\d+[MG])", str(case.documents()))]
    return max((float(exact_quantity(amount)) for amount in amounts if amount), default=0)


def more_memory(case: Case) -> Found:
    used = _used_bytes(case)
    has_default = bool(case.of_kind("LimitRange"))
    if used:
        yield from case.edit(
            "memory", lambda spec: container_edits.raise_memory_limit(spec, used, has_default)
        )


def memory_request(case: Case) -> Found:
    """A node that is short of memory first evicts the pods that use more than they request."""
    used = _used_bytes(case)
    if not any(more_memory(case)):  # A request may not exceed the limit.
        yield from case.edit("memory-request", lambda spec: container_edits.raise_memory_request(spec, used))


def cached_image(case: Case) -> Found:
    if case.of_type(*commands_with("blocks-images")):
        yield from case.edit("pull-policy", lambda spec: container_edits.replace_pull_policy(spec, "Always"))


def allow_pull(case: Case) -> Found:
    return case.edit("pull-policy", lambda spec: container_edits.replace_pull_policy(spec, "Never"))


def image_name(case: Case) -> Found:
    return case.edit("image", lambda spec: container_edits.correct_images(spec, case.scenario.kube.images))


def database_password(case: Case) -> Found:
    return case.edit("password", container_edits.add_database_password)


def missing_configuration(case: Case) -> Found:
    """Create the ConfigMaps and Secrets that the pods refer to, with the keys that they read."""
    missing: dict[tuple[str, str], Plain] = {}
    for kind, name, key in _references(case.documents()):
        if not any(written.endswith(f"/{name}") for written in case.of_kind(kind)):
            missing.setdefault((kind, name), {})[key] = ""
    objects = [
        {"apiVersion": "v1", "kind": kind, "metadata": {"name": name}, "data": data}
        for (kind, name), data in missing.items()
    ]
    if objects and (edit := with_objects(case.steps, case.workloads, objects, {})):
        yield Suggestion(
            "configuration", Change(edit=edit), {"objects": [" ".join(pair) for pair in missing]}
        )


def missing_key(case: Case) -> Found:
    """Add the keys that the pods read to a ConfigMap or Secret that exists."""
    for field in ("configMapKeyRef", "secretKeyRef"):
        references = [holder[field] for holder in holders_of(case.documents(), field)]
        for name in case.of_kind(_REFERENCES[field]):
            keys = [item["key"] for item in references if name.endswith(f"/{item['name']}")]
            yield from case.edit("key", partial(_add_keys, keys), [name], name=name.rpartition("/")[2])


def _add_keys(keys: list[str], document: Plain) -> None:
    for key in keys:
        if key not in document.get("stringData", ()):
            document.setdefault("data", {}).setdefault(key, "")


def _references(value: Any) -> Iterator[tuple[str, str, str]]:
    """Yield the kind, name and key of each required reference."""
    if isinstance(value, list):
        for item in value:
            yield from _references(item)
    elif isinstance(value, dict):
        for field, item in value.items():
            name = at(item, "name") or at(item, "secretName")
            if field in _REFERENCES and name and not item.get("optional"):
                yield _REFERENCES[field], name, item.get("key", "value")
            else:
                yield from _references(item)


def _job(spec: Plain) -> Plain:
    return at(spec, "jobTemplate", "spec") or spec


def backoff_limit(case: Case) -> Found:
    """Allow the failures that the tasks are known to have, and at least the default number."""
    if not any(episode.details.get("why") == "BackoffLimitExceeded" for episode in case.episodes):
        return
    tasks = max((_job(document["spec"]).get("completions", 1) for document in case.documents()), default=1)
    failures = max(map(int, case.annotations(FAIL_TIMES)), default=0) + len(case.lost_nodes("compute"))
    limit = max(_BACKOFF_LIMIT, tasks * failures + 1)

    def raise_limit(spec: Plain) -> None:
        if _job(spec).get("backoffLimit", _BACKOFF_LIMIT) < limit:
            _job(spec)["backoffLimit"] = limit

    names = [name for name in case.workloads if name.startswith(("Job/", "CronJob/"))]
    yield from case.edit("backoff-limit", raise_limit, names, total=limit)


def native_sidecars(case: Case) -> Found:
    names = [name for name in case.workloads if name.startswith(("Job/", "CronJob/"))]
    return case.edit("sidecars", container_edits.make_native_sidecars, names)


def no_overlap(case: Case) -> Found:
    """Keep the unfinished Jobs of a CronJob from filling the cluster."""

    def forbid(spec: Plain) -> None:
        if "jobTemplate" in spec and spec.get("concurrencyPolicy", "Allow") == "Allow":
            spec["concurrencyPolicy"] = "Forbid"

    return case.edit("no-overlap", forbid, list(case.of_kind("CronJob")))


def longer_deadline(case: Case) -> Found:
    """Allow twice the time of the tasks and their scheduling, and at least twice the old deadline."""
    kube = case.scenario.kube
    task_s = _annotated_s(case, DURATION) or _scripted_s(case) or kube.task_us // SECOND

    def extend(spec: Plain) -> None:
        job = _job(spec)
        rounds = ceil(job.get("completions", 1) / max(1, job.get("parallelism", 1)))
        needed_s = rounds * (task_s + ceil(kube.sync_us / SECOND))
        for part in (job, at(job, "template", "spec") or {}):
            if "activeDeadlineSeconds" in part:
                part["activeDeadlineSeconds"] = 2 * max(needed_s, part["activeDeadlineSeconds"])

    if case.episode and case.episode.details.get("why") == "DeadlineExceeded":
        yield from case.edit("deadline", extend)
