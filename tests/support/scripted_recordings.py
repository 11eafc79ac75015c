"""Record a run and its branches from a script of commands."""

from __future__ import annotations

from typing import Any

from app.history.archive import Archive
from app.history.reader import Reader
from app.teaching.script import queries
from app.vocabulary.ids import SECOND
from app.world.registry import decode_command
from tests.history.conftest import Recording

SCRIPT: dict[int, dict[str, Any]] = {
    5: {"type": "submit-tasks", "name": "words", "count": 40},
    8: {"type": "kill-node", "node": "leader"},
    17: {"type": "kill-node", "node": "c1"},
    20: {"type": "isolate-node", "node": "leader"},
    27: {"type": "delete-job", "name": "words"},
}
"""By second. Episodes, totals, operations and pods are open at every fork, and change after it."""


def play(recording: Recording, until_s: int, script: dict[int, dict[str, Any]]) -> Recording:
    for at_s, command in script.items():
        if recording.world.now_us <= at_s * SECOND < until_s * SECOND:
            recording.advance(at_s * SECOND)
            leader = (
                {"node": queries.leader(recording.world.view())} if command.get("node") == "leader" else {}
            )
            entries = recording.world.take(decode_command(command | leader))
            assert isinstance(entries, list)
            recording.add(entries)
    recording.advance(until_s * SECOND)
    return recording


def branch(
    source: Recording,
    run: str,
    fork_s: int,
    script: dict[int, dict[str, Any]] = SCRIPT,
    preset: str = "classroom",
) -> Recording:
    """Record a branch that omits the source's commands from `fork_s` on, and plays for another 5 s."""
    archive = source.archive
    archive.create(run, preset, source.text, source.seed, "core")
    shared_seq = Reader(archive.database).seq_at(source.run, fork_s * SECOND - 1)
    archive.store_commands(run, [], fork_s * SECOND, (source.run, shared_seq))
    recording = play(type(source)(archive, run, known=True, preset=preset), fork_s, script)
    return play(recording, fork_s + 5, {})


def execute(archive: Archive, statement: Any) -> None:
    with archive.database.writing() as connection:
        connection.execute(statement)
