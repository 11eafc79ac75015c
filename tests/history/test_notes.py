"""Notes are stored without lost updates, are searchable, and keep their run as a name does."""

from datetime import timedelta

import pytest

from app.formats.note import RUN_NOTES_MAX, Note
from app.history.archive import Archive
from app.history.notes import Notes
from app.history.run_search import search_runs
from app.runs.info import Origin
from tests.history.conftest import record_kill
from tests.support.summaries import budget


@pytest.fixture
def notes(archive):
    archive.create("r1", "classroom", "{}", 1, "core")
    return Notes(archive.database)


def test_note_is_only_replaced_by_a_writer_who_has_read_it(notes):
    assert notes.put("r1", Note(0, "first"), "") is None
    assert notes.put("r1", Note(0, "first"), "") is None, "a retry succeeds"
    for text in ("second", ""):
        assert notes.put("r1", Note(0, text), "older").fields == {"text": "first"}
    assert notes.put("r1", Note(None, "whole"), "") is None
    assert notes.put("r1", Note(0, "second"), "first") is None
    assert notes.of("r1") == [Note(None, "whole"), Note(0, "second")]
    assert notes.put("r1", Note(0, ""), "second") is None
    assert notes.put("r1", Note(0, "third"), "second").code == "note-changed"


def test_full_run_accepts_only_changes_to_its_notes(notes):
    notes.add("r1", [Note(at_us, "text") for at_us in range(RUN_NOTES_MAX)])
    assert notes.put("r1", Note(None, "one more"), "").code == "notes-max"
    assert notes.put("r1", Note(0, "changed"), "text") is None


def test_notes_are_deleted_with_their_run(archive, notes):
    notes.put("r1", Note(None, "private"), "")
    archive.delete("r1")
    assert notes.of("r1") == []
    assert notes.put("r1", Note(None, "late"), "").code == "run-unknown"


@pytest.mark.parametrize(
    ("query", "at_us"),
    [("ÉTUDE", None), ("slow, disk", 7), ("磁盘", 7), ("100%", 7), ("isk", -1), ("étude disk", -1)],
)
def test_search_quotes_a_note_only_to_those_who_drive_the_run(archive, notes, query, at_us):
    written = {None: "Étude for Monday", 7: "The disk is 100% slower: s2的磁盘变慢"}
    notes.add("r1", [Note(*note) for note in written.items()])
    search = archive.database, query, {"r1": "classroom"}, budget()
    quoted = {"r1": {"seq": None, "at_us": at_us, "text": written[at_us]}} if at_us in written else {}
    assert search_runs(*search, driven={"r1"}).matches == quoted
    assert search_runs(*search).runs == []


@pytest.mark.parametrize("origin", [Origin("detour", {"run": "r1"}), Origin("repeat", {"expires": 1})])
def test_detour_or_side_with_a_note_does_not_expire_and_counts_towards_the_quota(archive, notes, origin):
    archive.create("scratch", "classroom", "{}", 1, "core", origin.serialize())
    notes.put("scratch", Note(0, "keep"), "")
    assert (archive.expired("", 0, timedelta(0)), archive.count("")) == ([], 2)
    notes.put("scratch", Note(0, ""), "keep")
    assert (archive.expired("", 0, timedelta(0)), archive.count("")) == (["scratch"], 1)


@pytest.mark.slow
def test_retention_trims_a_run_with_notes_but_keeps_it_and_them(archive):
    for run in ("noted", "plain"):
        record_kill(archive, 5, 60, run=run).recorder.end("stored")
    Notes(archive.database).put("noted", Note(1, "early"), "")
    Archive(archive.database, 100, core_version="core").enforce_retention()
    assert [(run.run, run.first_seq > 0) for run in archive.runs()] == [("noted", True)]
    assert Notes(archive.database).of("noted") == [Note(1, "early")]
