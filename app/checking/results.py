"""Checks what is reported about tasks: an outcome is true, belongs to its task, and arrives at most once.

A client's request names the UID of its Job. A computation that is submitted directly to the API server has no UID in
the log, so its outcome must match one of that server's open requests. A `Work` is (computation, size, pieces).
"""

from __future__ import annotations

from collections.abc import Callable
from math import isqrt
from typing import Any

from msgspec import Struct

from app.checking.verdict import INVALID, Verdict

CHECK = "results"
PRIMES_MAX = 100_000
"""The largest count of primes that is recomputed."""

Work = tuple[str, int, int]


class _Job(Struct):
    """A Job, also after its deletion.

    outcome: "Complete", "Failed" or "".
    reported_seq: the entry in which the API server returned its outcome, or 0.
    """

    uid: str
    work: Work
    seq: int
    result: Any = None
    outcome: str = ""
    is_deleted: bool = False
    reported_seq: int = 0


class _Request(Struct):
    """A request without an outcome.

    node: the client that waits for it, or the API server.
    work: its size is 0 in a client's request, whose entry does not state it.
    may_be_lost: the API server crashed, perhaps before it had the request on disk.
    """

    node: str
    work: Work
    seq: int
    may_be_lost: bool = False


class Results:
    """Follows requests, Jobs and outcomes.

    _tasks: the clients' open requests by UID. `_direct` has the API server's, by the seq of their command.
    _jobs: key -> every Job that has had it, oldest first.
    """

    def __init__(self) -> None:
        self._tasks: dict[str, _Request] = {}
        self._direct: dict[int, _Request] = {}
        self._jobs: dict[str, list[_Job]] = {}
        self._command_seq = 0
        self.handlers: dict[str, Callable[[int, Any], list[Verdict]]] = {
            "command-taken": self._on_command,
            "task-requested": self._on_requested,
            "computation-submitted": self._on_submitted,
            "submission-failed": self._on_rejected,
            "object-stored": self._on_stored,
            "object-deleted": self._on_deleted,
            "job-finished": self._on_finished,
            "task-answered": self._on_answered,
            "result-returned": lambda seq, event: self._on_returned(seq, event, "Complete", event.answer),
            "result-missing": lambda seq, event: self._on_returned(seq, event, event.why, None),
            "node-killed": self._on_killed,
            "fault-ended": self._on_fault_ended,
        }

    def owed(self) -> list[int]:
        """Return the entries of the requests whose outcome must still arrive."""
        requests = (*self._tasks.values(), *self._direct.values())
        return sorted(request.seq for request in requests if not request.may_be_lost)

    # Requests

    def _on_command(self, seq: int, event: Any) -> list[Verdict]:
        self._command_seq = seq
        return []

    def _on_requested(self, seq: int, event: Any) -> list[Verdict]:
        self._tasks[event.uid] = _Request(event.client, (event.what, 0, event.count), seq)
        return []

    def _on_submitted(self, seq: int, event: Any) -> list[Verdict]:
        self._direct[self._command_seq] = _Request(event.node, (event.what, event.size, event.pieces), seq)
        return []

    def _on_rejected(self, seq: int, event: Any) -> list[Verdict]:
        self._direct.pop(event.command, None)
        return []

    def _on_killed(self, seq: int, event: Any) -> list[Verdict]:
        self._tasks = {uid: request for uid, request in self._tasks.items() if request.node != event.node}
        if event.unsynced_writes:
            self._lose_writes(event.node)
        return []

    def _on_fault_ended(self, seq: int, event: Any) -> list[Verdict]:
        fault, _, node = event.id.partition(":")
        if fault == "torn-write":  # The crash does not count the writes of the torn sync.
            self._lose_writes(node)
        return []

    def _lose_writes(self, node: str) -> None:
        for request in self._direct.values():
            request.may_be_lost |= request.node == node

    # Jobs

    def _on_stored(self, seq: int, event: Any) -> list[Verdict]:
        if event.kind == "Job":
            jobs = self._jobs.setdefault(f"{event.namespace}/{event.name}", [])
            if not jobs or jobs[-1].is_deleted:
                jobs.append(_Job(event.object["metadata"].get("uid", ""), _work_of(event.object), seq))
            jobs[-1].result = event.object["status"].get("result")
        return []

    def _on_deleted(self, seq: int, event: Any) -> list[Verdict]:
        if event.kind == "Job":
            self._jobs[f"{event.namespace}/{event.name}"][-1].is_deleted = True
        return []

    def _on_finished(self, seq: int, event: Any) -> list[Verdict]:
        self._jobs[event.job][-1].outcome = event.condition
        return []

    # Outcomes

    def _on_answered(self, seq: int, event: Any) -> list[Verdict]:
        request = self._tasks.pop(event.uid, None)
        if request is None:
            return [_violation(seq, (), "result-not-awaited", event.job)]
        if event.outcome not in ("Complete", "Failed", "Deleted"):
            return []  # The request was rejected.
        what, _, count = request.work
        jobs = [
            job
            for job in self._jobs.get(event.job, ())
            if job.uid == event.uid and (job.work[0], job.work[2]) == (what, count)
        ]
        if any(_has_outcome(job, event.outcome, event.answer) for job in jobs):
            return []
        return [_false_outcome(seq, (request.seq, *(job.seq for job in jobs)), event.job, event.outcome)]

    def _on_returned(self, seq: int, event: Any, outcome: str, answer: Any) -> list[Verdict]:
        named = [
            job for job in self._jobs.get(f"default/{event.job}", ()) if job.uid.startswith(f"{event.node}.")
        ]
        jobs = [job for job in named if _has_outcome(job, outcome, answer)]
        if not jobs:
            return [_false_outcome(seq, tuple(job.seq for job in named), event.job, outcome)]
        # Among equal requests, credit one that is certainly still awaited.
        requests = sorted(self._direct.items(), key=lambda item: item[1].may_be_lost)
        for job in jobs:
            for command, request in requests:
                if request.work == job.work and not job.reported_seq:
                    job.reported_seq = seq
                    del self._direct[command]
                    return []
        return [_violation(seq, (jobs[-1].reported_seq or jobs[-1].seq,), "result-not-awaited", event.job)]


def _work_of(job: Any) -> Work:
    annotations = job["spec"]["template"].get("metadata", {}).get("annotations", {})
    size = annotations.get("sim/size", "")
    count = job["spec"].get("completions") or 0
    return (annotations.get("sim/computation", ""), int(size) if size.isdecimal() else 0, count)


def _has_outcome(job: _Job, outcome: str, answer: Any) -> bool:
    if outcome == "Deleted":
        return job.is_deleted
    if outcome != "Complete" or job.outcome != outcome:
        return job.outcome == outcome
    what, size, _ = job.work
    if what == "primes" and size <= PRIMES_MAX:
        return bool(answer == {"primes": _count_primes(size), "upto": size})
    return bool(answer == job.result)


def _count_primes(upto: int) -> int:
    flags = bytearray(2) + bytearray([1]) * (upto - 1)
    for divisor in range(2, isqrt(upto) + 1):
        flags[2 * divisor :: divisor] = bytes(upto // divisor - 1)
    return sum(flags)


def _false_outcome(seq: int, proof: tuple[int, ...], job: str, outcome: str) -> Verdict:
    return _violation(seq, proof, "job-not-deleted" if outcome == "Deleted" else "result-wrong", job)


def _violation(seq: int, proof: tuple[int, ...], code: str, job: str) -> Verdict:
    return Verdict(CHECK, INVALID, seq, (*proof, seq), code, {"job": job or "?"})
