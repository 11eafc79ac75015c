"""Hash what the steps of a talk show, so that a replay by another version can be compared step by step.

Run files store these hashes. To change what a part covers, give it a new name: only parts on both sides are compared.
The exception is "timing", because the captions of a file that lacks it still quote times.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from hashlib import blake2b
from typing import Any

import msgspec
from msgspec import UNSET
from msgspec.structs import replace

from app.formats.talk import Talk
from app.history.archive import StoredCommand
from app.history.reader import Reader
from app.vocabulary.base import ClusterState, Fields

Fingerprints = Mapping[int, Mapping[str, str]]
"""The time of a step -> part -> hash."""


def fingerprint(state: ClusterState) -> dict[str, str]:
    """Hash each part of the stage. Ballots, log positions and generated names are left out."""
    parts: dict[str, list[Any]] = {
        "leaders": [node for node, one in state.get("memory", {}).items() if one.get("role") == "leader"],
        "nodes": [(node, one.get("state")) for node, one in state.get("node", {}).items()],
        "keys": [(key, one.get("value")) for key, one in state.get("key", {}).items()],
        "pods": [_pod(one) for one in state.get("Pod", {}).values()],
    }
    if "figures" in state:  # A log without a report has no episodes.
        parts["episodes"] = [
            one.get("kind") for one in state.get("episode", {}).values() if one.get("to_us") is None
        ]
        parts["timing"] = _timing(state)
    return {name: _hash(items) for name, items in parts.items()}


def _hash(items: list[Any]) -> str:
    return blake2b(b"".join(sorted(map(msgspec.json.encode, items))), digest_size=4).hexdigest()


def _timing(state: ClusterState) -> list[Any]:
    """Return the candidates and the downtime in tenths of a second, or nothing before the first outage."""
    figures = state["figures"].get("run", {})
    candidates = [
        node for node, memory in state.get("memory", {}).items() if memory.get("role") == "candidate"
    ]
    if not figures.get("downtime_us") and figures.get("down_since_us") is None:
        return candidates
    return [*candidates, round(figures.get("downtime_us", 0) / 100_000)]


def _pod(pod: Fields) -> list[Any]:
    metadata, spec, status = (pod.get(name) or {} for name in ("metadata", "spec", "status"))
    name = metadata.get("generateName") or metadata.get("name", "")
    template = (metadata.get("labels") or {}).get("pod-template-hash", "")
    images = [one.get("image") for one in spec.get("containers") or ()]
    is_ready = any(
        (one.get("type"), one.get("status")) == ("Ready", "True") for one in status.get("conditions") or ()
    )
    return [
        metadata.get("namespace"),
        name.replace(template, ""),
        images,
        spec.get("nodeName"),
        status.get("phase"),
        is_ready,
    ]


def step_fingerprints(reader: Reader, run: str, talk: Talk) -> dict[int, dict[str, str]]:
    """Return the fingerprints of the steps whose events a run has."""
    found, budget, cursor = {}, reader.throttle.begin(), None
    for at_us in sorted({step.at_us for step in talk.steps}):
        cursor = reader.cursor(run, at_us=at_us, budget=budget, previous=cursor)
        if cursor.at_us <= at_us:
            found[at_us] = fingerprint(cursor.state)
        budget.checkpoint()
    return found


def next_commands(talk: Talk, commands: Sequence[StoredCommand]) -> dict[int, int]:
    """Return, by the index of each step within a pause, the position of the command that follows it, from 1."""
    found: dict[int, int] = {}
    for index, step in enumerate(talk.steps):
        if step.seq is not UNSET:
            later = (n for n, one in enumerate(commands, 1) if one.at_us == step.at_us and one.seq > step.seq)
            found |= {index: number} if (number := next(later, 0)) else {}
    return found


def with_changes(
    talk: Talk,
    before: Fingerprints,
    after: Fingerprints,
    is_identical: bool,
    seqs: Mapping[int, int] | None = None,
) -> Talk:
    """Flag the steps that show something else after a replay. Earlier flags stay until the author clears them.

    seqs: by the index of a step within a pause, its last entry in the replay.
    """
    steps, is_unchecked = [], False
    for index, step in enumerate(talk.steps):
        if step.text_only:
            steps.append(step)
            continue
        if step.seq is not UNSET and not is_identical:  # The entry has another number now.
            step = replace(step, seq=(seqs or {}).get(index, UNSET))
            is_unchecked |= step.seq is UNSET
        old, new = before.get(step.at_us, {}), after.get(step.at_us, {})
        is_unchecked |= not (is_identical or old.keys() & new.keys())
        if old and not is_identical:
            # Without a record of the timing, only a step before any election or outage is known to be the same.
            old = {"timing": _hash([]), **old}
        parts = {name for name in new if old.get(name, new[name]) != new[name] and not step.comparison}
        steps.append(replace(step, changed=sorted(parts.union(step.changed or ())) or UNSET))
    return replace(talk, steps=steps, outdated=talk.outdated or is_unchecked)
