"""Under seeded faults, outcomes agree with the raw log at every entry, and a settled one never changes."""

from collections import Counter, defaultdict

import msgspec
import pytest

from app.vocabulary.state import fold
from app.world.report.reporter import Reporter
from app.world.wire import tag_of
from tests.support.outcome_runs import faulty_run
from tests.support.seeds import wide


class Truth:
    """Counts effects and responses by command, from the raw events alone."""

    def __init__(self):
        self.commands, self.uids, self.pods = {}, {}, {}
        self.slots, self.completions, self.told = defaultdict(set), Counter(), {}

    def read(self, entry):
        event = entry.event
        match tag_of(event):
            case "operation-invoked":
                self.commands[event.session, event.number] = entry.cause
            case "key-written" | "key-deleted":
                self.slots[self.commands[event.client, event.number]].add(event.slot)
            case "operation-ended":
                told = {"ok": "ok", "unknown": "timed-out"}.get(event.status, "rejected")
                self.told[self.commands[event.session, event.number]] = told
            case "task-requested":
                self.uids[event.uid] = entry.cause
            case "task-answered":
                self.told[self.uids[event.uid]] = "ok" if event.outcome == "Complete" else "rejected"
            case "object-stored" if event.kind == "Pod":
                for owner in event.object["metadata"].get("ownerReferences", ()):
                    self.pods[f"{event.namespace}/{event.name}"] = owner["uid"]
            case "container-finished" if event.exit_code == 0:
                self.completions[self.pods[event.pod]] += 1

    def check(self, one):
        if one["kind"] == "task":
            assert one["times"] == self.completions[one["subject"]["uid"]], one
        elif one["kind"] == "write" and (one["subject"]["type"], one["told"]) != ("delete-key", "ok"):
            assert one["times"] == len(self.slots[one["seq"]]) <= 1, one
            assert (one["verdict"] == "took-effect") == (one["times"] == 1), one
        if one["client"]:
            assert one["told"] == self.told.get(
                one["seq"], "timed-out" if one["response"] == "crashed" else "waiting"
            )
        assert one["settled"] or one["verdict"] != "never", one


def check_outcomes(run):
    state, truth, settled = {}, Truth(), {}
    for entry in run.entries:
        truth.read(entry)
        changes = [change for change in entry.changes() if change[0] == "outcome"]
        fold(state, changes)
        for _, key, _ in changes:
            one = state["outcome"][key]
            truth.check(one)
            assert key not in settled or settled[key] == one
            if one["settled"]:
                settled[key] = dict(one)
    for one in state["outcome"].values():
        truth.check(one)
    assert list(state["outcome"].values()) == msgspec.to_builtins(run.report().outcomes)


@pytest.mark.sweep
@pytest.mark.parametrize("seed", wide(range(60), in_ci=6))
def test_outcomes_agree_with_the_log(seed):
    run = faulty_run(seed)
    check_outcomes(run)
    outcomes = run.report().outcomes
    assert all(
        one.settled for one in outcomes if one.kind == "read" or (one.told == "ok" and one.kind == "write")
    )
    appended = run.picture["key"].get("log", {}).get("value", "")
    for one in outcomes:
        if one.subject.get("type") == "append-key":
            assert appended.split(",").count(one.subject["value"][:-1]) == one.times


def test_report_that_continues_from_its_stored_state_has_the_same_outcomes():
    run, reporter = faulty_run(1, steps=8), Reporter(10_000_000)
    for start in range(0, len(run.entries), 700):
        reporter.read(run.entries[start : start + 700])
        reporter = Reporter.from_json(reporter.to_json())
    assert reporter.report(0).outcomes == run.report().outcomes
