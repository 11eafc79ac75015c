"""Commands are stored and read in batches, and a run appears only when all of them are stored."""

from __future__ import annotations

import pytest
from sqlalchemy import func, select

from app.history import archive as archive_module
from app.history import replays
from app.history.archive import Archive, StoredCommand
from app.history.models import Command

COMMANDS = [StoredCommand(n, f"c{n}", n, -1, {"type": "x", "text": "x" * (n % 7) * 20}) for n in range(1, 41)]


@pytest.fixture(autouse=True)
def hidden_run(archive: Archive, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(archive_module, "BATCH_CHARS", 500)
    monkeypatch.setattr(replays, "BATCH_S", 0)
    archive.create("r", "classroom", "{}", 1, "core", hidden=True)


def crash() -> None:
    raise InterruptedError


def test_a_run_is_hidden_until_its_last_batch(archive: Archive) -> None:
    seen = []
    stored = archive.store_commands(
        "r", COMMANDS, 50, pause=lambda: seen.append((archive.get("r"), archive.runs()))
    )
    assert len(seen) > 1
    assert all(item == (None, []) for item in seen)
    assert archive.runs() == [stored]
    assert archive.commands("r") == archive.commands("r", lambda: None) == COMMANDS


def test_a_restart_removes_a_run_that_was_stored_in_part(archive: Archive) -> None:
    with pytest.raises(InterruptedError):
        archive.store_commands("r", COMMANDS, 50, pause=crash)
    assert archive.commands("r")
    assert archive.recover() == []
    with archive.database.reading() as connection:
        assert connection.execute(select(func.count()).select_from(Command)).scalar() == 0


def test_the_end_of_a_replay_can_be_repeated(archive: Archive) -> None:
    archive.store_commands("r", COMMANDS, 50, plan="plan")
    journal, seqs = archive.open_journal("r"), {n: 10 * n for n in range(1, 41) if n != 3}
    with pytest.raises(InterruptedError):
        journal.replayed(seqs, "report", 0, crash)
    assert (archive.replay_plan("r"), archive.replay_report("r")) == ("plan", "")
    for _ in range(2):
        journal.replayed(seqs, "report", 0)
        found = [(item.n, item.id, item.seq) for item in archive.commands("r")]
        assert found == [(n, f"c{old}", seqs[old]) for n, old in enumerate(seqs, 1)]
    assert archive.replay_report("r") == "report"
