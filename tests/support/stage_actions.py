"""Run the simulator for static/checks/simulator.testing.ts, through which tests send the page's commands.

Each line of input is a JSON request, and gets one line of output.
"""

from __future__ import annotations

import multiprocessing
import sys
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from importlib import import_module
from pathlib import Path
from typing import Any
from unittest.mock import patch

import msgspec

from app.history.run_file import FORMAT, RunFile, TimedCommand, encode
from app.runs.engine import core_version
from app.scripting import Error, Run
from app.world.scenario import to_plain
from tests.support.followed_run import FollowedRun

COMMIT_MAX_S = 10


def stories_of(run: Run, start: dict[str, Any], opening: int, subject: dict[str, Any]) -> list[object]:
    """Return the steps of a subject, or else of each command after the first `opening` entries that can be followed."""
    followed = FollowedRun(start["scenario"], start["seed"], start.get("settings"), start_s=0)
    for entry in run.entries_of("command-taken"):
        if entry.seq >= opening:
            followed.entries += followed.world.advance(entry.at_us)
            assert followed.try_command(entry.event.command) == entry.seq
    followed.entries += followed.world.advance(round(run.now_s * 1e6))
    subjects = [subject] if subject else [{"command": one["seq"]} for one in followed.commands]
    with patch("app.experiments.follow.reading.AHEAD_US", 1):
        stories = [followed.follow(**one) for one in subjects]
    return [story for story in stories if story != "subject-unknown"]


def problems_of(run: Run, command: dict[str, Any]) -> list[str]:
    """Apply a command, and return why it was rejected, failed or did not commit."""
    if command["type"] == "api-request":  # By default, the API server drops unknown fields.
        command |= {"field_validation": "Strict", "full_validation": True}
    before = len(run.results)
    try:
        run.do(command.pop("type"), **command)
        for _ in range(COMMIT_MAX_S):
            if any(result.status == "pending" for result in run.results[before:]):
                run.advance(1)
    except Error as error:
        return [str(error)]
    return [repr(result) for result in run.results[before:] if result.status not in ("ok", "submitted")]


def in_copy(action: Callable[[], Any]) -> Any:
    """Return the result of an action without changing the run. Forking is much faster than replaying it."""
    context = multiprocessing.get_context("fork")
    receiver, sender = context.Pipe(duplex=False)
    child = context.Process(target=lambda: sender.send(action()))
    with sender:
        child.start()
    with receiver:
        result = receiver.recv()
    child.join()
    return result


def try_writes(run: Run, clients: list[str]) -> list[str]:
    """Write through each client in a copy of the run. Return those that one of two attempts succeeds for."""

    def write() -> list[str]:
        first_seq, waiting = len(run.entries), set(clients)
        for second in range(2 * COMMIT_MAX_S):
            for client in sorted(waiting) if second % COMMIT_MAX_S == 0 else ():
                with suppress(Error):
                    run.do("put-key", client=client, key="probe", value="1")
            run.advance(1)
            for entry in run.entries_of("operation-ended"):
                is_new = entry.seq > first_seq and entry.event.latency_us <= entry.at_us - start_us
                if is_new and entry.event.status == "ok":
                    waiting.discard(entry.event.client)
            if not waiting:
                break
        return sorted(set(clients) - waiting)

    start_us = round(run.now_s * 1e6)
    return in_copy(write)


def save(run: Run, cursor_us: int) -> str:
    """Write the run to a `.synod` file that opens at `cursor_us`, and return its path."""
    scenario, seed = run._world.scenario, run.entries[0].event.seed
    commands = [
        TimedCommand(entry.at_us, msgspec.to_builtins(entry.event.command))
        for entry in run.entries_of("command-taken")
    ]
    digests, until_us = {len(run.entries) - 1: run.digest}, round(run.now_s * 1e6)
    fields = scenario.name, seed, until_us, core_version(), digests, commands, to_plain(scenario)
    path = Path(f".build/story-{seed}.synod")
    path.write_text(encode(RunFile(FORMAT, "", *fields, cursor_us=cursor_us)), "utf-8")
    return str(path)


def verdict_rows(run: Run) -> list[dict[str, object]]:
    return [
        {"check": found.check, "seq": found.seq, "verdict": found.status, "sentence": found.code, "proof": []}
        for found in run.verdicts
    ]


def call(run: Run, name: str, keywords: dict[str, Any]) -> object:
    module, _, function = name.rpartition(".")
    return getattr(import_module(f"tests.support.{module}"), function)(run, **keywords)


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
        for command in request.get("dry_run", ()):
            rejected += in_copy(partial(problems_of, run, command))
        try:
            run.advance(request["seconds"])
        except Error as error:  # An earlier command named an object that had gone by the time it committed.
            rejected.append(str(error))
        if "scenario" in request:
            start, opening = request, len(run.entries)
        response = {
            "stories": stories_of(run, start, opening, request["follow"]) if "follow" in request else [],
            "entries": [(it.seq, it.at_us, it.cause, it.event, it.changes()) for it in run.entries[sent:]],
            "summary": dict(run.summary) if request.get("summary") else None,
            "result": call(run, request["call"], request["keywords"]) if "call" in request else None,
            "head_us": round(run.now_s * 1e6),
            "rejected": rejected,
            "verdicts": verdict_rows(run),
        }
        sent = len(run.entries)
        print(msgspec.json.encode(response).decode(), flush=True)


if __name__ == "__main__":
    main()
