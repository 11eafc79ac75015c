"""Verify a recorded run by replaying its scenario, seed and commands in a worker process."""

from __future__ import annotations

from itertools import islice
from typing import Any

import msgspec

from app.history.archive import Archive, StoredRun
from app.history.verification import (
    Difference,
    Verification,
    block_digests,
    compare,
    first_block_that_differs,
)
from app.i18n import translate
from app.runs.info import code_of, field_of
from app.runs.report import ReplayReport
from app.server.common.errors import RefusedError
from app.server.control import RunControl
from app.server.jobs.processes import Processes
from app.world.scenario import unknown_protocol

COPIED_FROM = {"branch": "run", "detour": "run", "talk": "source"}
"""The field of each kind of origin that names the run whose rows were copied."""


def verify(runs: RunControl, processes: Processes, run: str) -> dict[str, Any]:
    """Replay a run and compare every log entry. Raises RefusedError or WorkerError."""
    stored = runs.flush_run(run)
    if stored.first_seq > 0:
        raise RefusedError("run-trimmed", 409, run=run, reason=stored.missing_reason)
    if problem := unknown_protocol(msgspec.json.decode(stored.scenario_text)):
        raise RefusedError("run-protocol-unknown", 409, run=run, problem=problem)
    result = _replay_and_compare(runs, processes, stored)
    difference = result.first_difference
    is_partial = result.identical and is_from_recording(runs.archive, stored)
    return {
        "identical": result.identical,
        "entries": result.entries,
        "first_difference": None if difference is None else msgspec.to_builtins(difference),
        "sentence": result.sentence + (translate("error-only-entries") if is_partial else ""),
    }


def _replay_and_compare(runs: RunControl, processes: Processes, stored: StoredRun) -> Verification:
    commands = [
        {"at_us": command.at_us, "command": command.command}
        for command in runs.archive.commands(stored.run)
        if command.seq <= stored.head_seq
    ]
    # The log includes everything at the last entry's timestamp, so simulate one microsecond further.
    common: dict[str, Any] = {"scenario": stored.scenario_text, "seed": stored.seed, "commands": commands}
    until_us = stored.head_us + 1
    upto = islice(runs.reader.wire_entries(stored.run, 0, runs.reader.throttle.begin()), stored.head_seq + 1)
    recorded = block_digests(upto, runs.engine.digest())
    executed = processes.call_private("digests", **common, until_us=until_us, seqs=sorted(recorded))
    block = first_block_that_differs(recorded, executed["digests"])
    if block is None and not is_from_recording(runs.archive, stored):
        return Verification(True, stored.head_seq + 1, None)
    first_seq, last_seq = block or (0, stored.head_seq)
    # A file also claims that nothing happened after its last entry. Only its final instant may be incomplete.
    replayed = processes.call_private(
        "entries",
        **common,
        until_us=until_us if block else max(until_us, stored.reached_us - 1),
        from_seq=first_seq,
        to_seq=last_seq if block else last_seq + 1,
    )
    stored_entries = islice(runs.reader.wire_entries(stored.run, first_seq), last_seq - first_seq + 1)
    result = compare(stored_entries, replayed, first_seq)
    if block is None and result.identical and len(replayed) > result.entries:
        following = msgspec.msgpack.decode(replayed[-1])
        if following[1] > stored.head_us:
            result = Verification(False, result.entries, Difference(last_seq + 1, None, following))
    other_version = stored.core_version != runs.engine.core_version
    is_identical = block is None and result.identical
    return Verification(is_identical, first_seq + result.entries, result.first_difference, other_version)


def is_from_recording(archive: Archive, stored: StoredRun) -> bool:
    """Return whether a file supplied the log of a run, or of the run that it copied. Its states may be edited."""
    source: StoredRun | None = stored
    while source is not None:
        if msgspec.json.decode(archive.replay_report(source.run) or "{}", type=ReplayReport).recorded:
            return True
        field = COPIED_FROM.get(code_of(source.origin))
        original = archive.get(field_of(source.origin, field)) if field else None
        source = original if original and original.created_at < source.created_at else None
    return False
