"""Expensive queries about a recorded run, computed in a worker process."""

from __future__ import annotations

from itertools import islice
from typing import Any

import msgspec

from app.checking.linearizability import OK
from app.checking.linearizability.models import Model
from app.checking.verdict import UNKNOWN, VALID
from app.experiments.operations import TAGS
from app.history.archive import StoredRun
from app.history.reader import EntryFilter
from app.i18n import translate_code
from app.runs.results import stored_run_label
from app.server.common.errors import RefusedError
from app.server.common.scenario_text import runs_programs
from app.server.control import RunControl
from app.server.jobs.processes import Processes

Plain = dict[str, Any]
WINDOW = 20_000
"""The default number of log entries that are searched for operations."""
OPERATION_ENTRIES_MAX = 20_000


def explain_pod(
    runs: RunControl, processes: Processes, run: str, namespace: str, name: str, at_seq: int | None
) -> Plain:
    """Explain a pod's placement at an entry (None: the latest). Raises RefusedError or WorkerError."""
    stored, seq, at_us, state_args = _state_at(runs, run, at_seq)
    pod = f"{namespace}/{name}"
    result = processes.call("why", scenario=stored.scenario_text, pod=pod, **state_args)
    if result is None:
        closest, label = (
            processes.call("suggest_pod", pod=pod, **state_args),
            stored_run_label(stored),
        )
        raise RefusedError("pod-unknown", 404, run=run, run_label=label, pod=pod, seq=seq, closest=closest)
    return {"run": run, "seq": seq, "at_us": at_us, **with_messages(result)}


def with_messages(result: Plain) -> Plain:
    """Add the translated messages to an explanation."""
    suggestions = [{**item, "sentence": describe_suggestion(item)} for item in result["suggestions"]]
    return {**result, "sentence": translate_code("why", result["state"], result), "suggestions": suggestions}


def describe_suggestion(item: Plain) -> str:
    """Describe a suggestion, including all its steps."""
    if item["code"] != "together":
        return translate_code("advice", item["code"], item["fields"])
    steps = [describe_suggestion(step) for step in item["fields"]["steps"]]
    return translate_code("advice", "together", {"steps": ", and ".join(steps)})


def balance(runs: RunControl, processes: Processes, run: str, at_seq: int | None) -> Plain:
    """Return placement metrics at an entry (None: the latest). Raises RefusedError or WorkerError."""
    _, seq, at_us, state_args = _state_at(runs, run, at_seq)
    result = processes.call("balance", at_us=at_us, **state_args)
    return {"run": run, "seq": seq, "at_us": at_us, **result}


def operations(
    runs: RunControl,
    processes: Processes,
    run: str,
    key: str | None,
    from_seq: int | None,
    to_seq: int | None,
) -> dict[str, Any]:
    """Return the client operations between two entries, and a linearization. Raises RefusedError or WorkerError.

    from_seq: None for WINDOW entries before `to_seq`.
    to_seq: None for the last entry.
    """
    stored = runs.flush_run(run)
    if runs_programs(stored.scenario_text):
        raise RefusedError("run-has-own-checker", 409, run=run)
    head_seq = stored.head_seq
    to_seq = head_seq if to_seq is None else min(to_seq, head_seq)
    from_seq = max(0, to_seq - WINDOW) if from_seq is None else from_seq
    entry_filter = EntryFilter(from_seq, to_seq, None, None, TAGS)
    entries, next_seq = runs.reader.entries(
        run, entry_filter, OPERATION_ENTRIES_MAX, runs.reader.throttle.begin()
    )
    if next_seq is not None:
        to_seq = next_seq - 1
    result = processes.call("operations", entries=entries, key=key, whole=from_seq == 0)
    rest = msgspec.json.decode(result, type=dict[str, msgspec.Raw])
    response = {
        "from_seq": from_seq,
        "to_seq": to_seq,
        "next": next_seq,
        "consistency": Model.consistency,
        **rest,
    }
    outcomes = {item.outcome for item in msgspec.json.decode(rest["operations"], type=list[_Outcome])}
    if outcomes and OK not in outcomes and msgspec.json.decode(rest["verdict"]) == VALID:
        return response | {"verdict": UNKNOWN, "order": []}
    return response


class _Outcome(msgspec.Struct):
    outcome: str


def _state_at(runs: RunControl, run: str, at_seq: int | None) -> tuple[StoredRun, int, int, Plain]:
    """Return (run, seq, its time, the keyframe and entries that give the state at seq). Raises RefusedError."""
    stored = runs.flush_run(run)
    seq = stored.head_seq if at_seq is None else at_seq
    if not stored.first_seq <= seq <= stored.head_seq:
        raise RefusedError("seq-unknown", 404, run=run, seq=seq, first=stored.first_seq, last=stored.head_seq)
    keyframe = runs.reader.keyframe(run, seq)
    if keyframe.seq < stored.first_seq - 1:
        raise RefusedError("picture-trimmed", 409, run=run, seq=seq)
    wires = list(
        islice(
            runs.reader.wire_entries(run, keyframe.seq + 1, runs.reader.throttle.begin()),
            seq - keyframe.seq,
        )
    )
    at_us = int(msgspec.msgpack.decode(wires[-1])[1]) if wires else keyframe.at_us
    return stored, seq, at_us, {"view": keyframe.view, "wires": wires}
