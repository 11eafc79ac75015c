"""Proof that a recorded run is what its scenario, seed and commands give: a worker process executes it again."""

from __future__ import annotations

from itertools import islice
from typing import Any

import msgspec

from app.history.archive import StoredRun
from app.history.verification import Verification, compare, first_block_that_differs, marks
from app.server.errors import RefusedError
from app.server.service import Synod


def verify(synod: Synod, run: str) -> dict[str, Any]:
    """Execute a run again, and compare every entry. Raises: RefusedError, WorkerFailed."""
    stored = synod.replays.require_finished(run)
    if stored.first_seq > 0:
        raise RefusedError("run-trimmed", 409, run=run)
    found = _compared(synod, stored)
    difference = found.first_difference
    return {
        "identical": found.identical,
        "entries": found.entries,
        "first_difference": None if difference is None else msgspec.to_builtins(difference),
        "sentence": found.sentence,
    }


def _compared(synod: Synod, stored: StoredRun) -> Verification:
    commands = [
        {"at_us": command.at_us, "command": command.command}
        for command in synod.archive.commands(stored.run)
        if command.seq <= stored.head_seq
    ]
    # Everything at the head's instant belongs to the record, so execute one microsecond further.
    same: dict[str, Any] = {"scenario": stored.scenario_text, "seed": stored.seed, "commands": commands}
    until_us = stored.head_us + 1
    upto = islice(synod.reader.wires(stored.run, 0, synod.reader.breaks.begin()), stored.head_seq + 1)
    recorded = marks(upto, synod.engine.digest())
    executed = synod.worker.call("digests", **same, until_us=until_us, seqs=sorted(recorded))
    block = first_block_that_differs(recorded, executed["digests"])
    if block is None:
        return Verification(True, stored.head_seq + 1, None)
    first_seq, last_seq = block
    again = synod.worker.call("entries", **same, until_us=until_us, from_seq=first_seq, to_seq=last_seq)
    kept = islice(synod.reader.wires(stored.run, first_seq), last_seq - first_seq + 1)
    found = compare(kept, again, first_seq)
    elsewhere = stored.core_version != synod.engine.core_version
    return Verification(False, first_seq + found.entries, found.first_difference, elsewhere)
