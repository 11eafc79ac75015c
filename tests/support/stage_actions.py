"""Run the simulator for static/src/shell/stage_actions.svelte.test.ts, which picks actions from the stage's menus.

Each line of input is a JSON request, and gets one line of output.
"""

from __future__ import annotations

import sys
from typing import Any
from unittest.mock import patch

import msgspec

from app.scripting import Error, Run
from tests.support.followed_run import FollowedRun


def stories_of(run: Run, start: dict[str, Any], opening: int) -> list[object]:
    """Return the steps of each command after the first `opening` entries that can be followed."""
    followed = FollowedRun(start["scenario"], start["seed"], start.get("settings"), start_s=0)
    for entry in run.entries_of("command-taken"):
        if entry.seq >= opening:
            followed.entries += followed.world.advance(entry.at_us)
            assert followed.try_command(entry.event.command) == entry.seq
    followed.entries += followed.world.advance(round(run.now_s * 1e6))
    with patch("app.experiments.follow.reading.AHEAD_US", 1):
        stories = [followed.follow(command=one["seq"]) for one in followed.commands]
    return [story for story in stories if story != "subject-unknown"]


def main() -> None:
    for line in sys.stdin:
        request, rejected = msgspec.json.decode(line), []
        if "scenario" in request:
            run, sent = Run(request["scenario"], request["seed"], request.get("settings")), 0
        for command in request.get("commands", ()):
            try:
                run.do(command.pop("type"), **command)
            except Error as error:
                rejected.append(str(error))
        run.advance(request["seconds"])
        if "scenario" in request:
            start, opening = request, len(run.entries)
        response = {
            "stories": stories_of(run, start, opening) if request.get("follow") else [],
            "entries": [(it.seq, it.at_us, it.cause, it.event, it.changes()) for it in run.entries[sent:]],
            "head_us": round(run.now_s * 1e6),
            "rejected": rejected,
            "violations": [verdict.code for verdict in run.verdicts if verdict.status == "invalid"],
        }
        sent = len(run.entries)
        print(msgspec.json.encode(response).decode(), flush=True)


if __name__ == "__main__":
    main()
