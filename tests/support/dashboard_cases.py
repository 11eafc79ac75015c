"""Print scripted runs as JSON, for static/src/shell/recorded_runs.svelte.test.ts."""

from __future__ import annotations

import sys
from typing import Any

import msgspec

from app.scripting import Run

APART = [["s1", "s2", "c1", "c2"], ["s3", "s4", "s5", "c3", "c4", "c5", "c6", "w1", "w2", "api1"]]
WRITE = ("put-key", {"client": "w1", "key": "x", "value": "7"})
TASK = ("submit-tasks", {"name": "late", "count": 1})


def on(command: str, *nodes: str) -> list[tuple[str, dict[str, Any]]]:
    return [(command, {"node": node}) for node in nodes]


CASES: dict[str, list[Any]] = {
    "full disks": ["classroom", 10, *on("fill-disk", "s1", "s2", "s3"), 20, ("heal-everything", {}), 40],
    "cut off": ["classroom", 10, ("partition", {"groups": APART}), *on("kill-node", "s4"), 5],
    "crashed node": ["intro", 20, *on("kill-node", "c6"), 16],
    "isolated node": ["intro", 20, *on("isolate-node", "c6"), 16],
    "no quorum": ["intro", 20, *on("kill-node", "s1", "s2", "s3"), 1, TASK, 1],
    "lagging replica": ["explore:raft", 20, *on("kill-node", "s5"), WRITE, 5],
}
"""A scenario, and then commands and the seconds between them."""


def record(scenario: str, *steps: Any) -> dict[str, Any]:
    run = Run(scenario)
    for step in steps:
        if isinstance(step, int):
            run.advance(step)
        else:
            run.do(step[0], **step[1])
    entries = [(it.seq, it.at_us, it.cause, it.event, it.changes()) for it in run.entries]
    return {"entries": entries}


if __name__ == "__main__":
    sys.stdout.buffer.write(msgspec.json.encode({name: record(*case) for name, case in CASES.items()}))
