"""The report in a run's entries can be corrected, and can fail, without harm to the run."""

import msgspec
import pytest

import synod
from app.history.reader import Reader
from app.history.signing import SnapshotSigner
from app.vocabulary.commands import KillNode, RestartNode
from app.vocabulary.state import fold
from app.world.report import problems, publisher
from app.world.report.detectors import leadership
from app.world.report.model import VERSION
from app.world.wire import encode_entry, is_same_entry
from tests.runs.conftest import RegistryHarness
from tests.support.summaries import report

KINDS = ("figures", "episode", "problem", "outage")


def published(state):
    plain = msgspec.json.decode(msgspec.json.encode(state))
    return {kind: plain.get(kind) or {} for kind in KINDS}


def record_with_older_report(harness, monkeypatch):
    """Record a lost quorum with a report that numbers its episodes differently."""
    monkeypatch.setattr(publisher, "VERSION", VERSION - 1)
    run = harness.new()
    run.run_state.world.reporter.context.episodes.count = 10
    harness.advance(1)
    for node in ("s1", "s2", "s3"):
        run.submit(node, KillNode(node))
    harness.advance(1)
    run.flush()
    monkeypatch.undo()
    return run


@pytest.mark.parametrize("is_outdated", [True, False])
def test_resumed_run_replaces_the_report_of_another_version(harness, url, monkeypatch, is_outdated):
    if is_outdated:
        old = record_with_older_report(harness, monkeypatch)
    else:
        old = harness.new()
        harness.advance(1)
    old.set_pace(playing=False)
    old.flush()
    seen = old.run_state.tail.head_seq, old.run_state.digest
    newer = RegistryHarness(url, SnapshotSigner(b"our key", "newer sources"))
    run = newer.registry.open(old.run)
    newer.advance(0.1)
    assert (run.frames.catch_up(*seen) is None) == is_outdated
    run.submit("more", KillNode("c1"))
    run.flush()
    state = {}
    for wire in Reader(newer.database).wire_entries(run.run):
        fold(state, msgspec.msgpack.decode(wire)[4])
    newer.database.dispose()
    assert published(state) == published(run.run_state.world.view())
    assert state["figures"]["run"]["version"] == VERSION
    assert list(state.get("episode", ())) == ["1"] * is_outdated


def test_entries_that_differ_only_in_their_report_are_the_same():
    run = synod.Run("explore")
    run.do("kill-node", node="c1")
    entry = next(one for one in run.entries if any(change[0] == "problem" for change in one.changes()))
    assert is_same_entry(encode_entry(entry), encode_entry(msgspec.structs.replace(entry, annotations=())))


def fail(*_arguments):
    raise KeyError("bug")


def failover():
    run = synod.Run("explore")
    run.advance(10)
    run.do("kill-node", node="s1")
    run.advance(10)
    return run


@pytest.mark.parametrize(
    ("owner", "name"), [(problems, "repairs_of"), (leadership.Leadership, "_on_no_leader")]
)
def test_error_in_the_report_does_not_end_the_run(monkeypatch, owner, name):
    digest = failover().digest
    monkeypatch.setattr(owner, name, fail)
    with pytest.warns(RuntimeWarning, match="(?s)The report has stopped.*KeyError") as caught:
        run = failover()
    assert (run.digest, run.health.status, len(caught)) == (digest, "reduced", 1)
    assert run.summary["headline"].endswith("partly unknown")
    assert run.summary["lines"][-1]["text"].startswith("The rest is unknown, because of an internal error")
    assert run.report().figures.availability.uptime_ppm is None
    state = {}
    for entry in run.entries:
        fold(state, entry.changes())
    assert published(state) == published(run.picture) == {kind: {} for kind in KINDS}


def test_error_in_the_report_fails_a_test_that_does_not_expect_it(monkeypatch):
    monkeypatch.setattr(problems, "repairs_of", fail)
    with pytest.raises(RuntimeWarning):
        failover()


@pytest.mark.filterwarnings("ignore:The report has stopped")
def test_stored_summary_says_where_the_report_has_stopped(harness, monkeypatch):
    monkeypatch.setattr(leadership.Leadership, "_on_leader", fail)
    run = harness.new()
    for command in (KillNode("c1"), RestartNode("c1")):
        harness.advance(4)
        run.submit(str(command), command)
        run.flush()
        summary = report(harness.archive, run.run)
    assert (run.error, summary["complete"], summary["partial"]) == ("", True, True)
    assert [line["code"] for line in summary["lines"]].count("stopped") == 1
