"""Raft's invariants are checked on a program's reports, without false alarms."""

import json
import random
import shlex
from pathlib import Path

import pytest
from click.testing import CliRunner

from app.checking.invariants import Checker
from app.checking.linearizability.live import LiveHistory
from app.checking.reported import RULES
from app.cli.groups import root
from app.experiments import node_search
from app.history import run_file
from app.i18n import translate_code
from app.nodes.check import WorkloadCheck
from app.nodes.cluster.messages import RecordFailure, RecordOutput
from app.vocabulary.commands import KillNode, RestartNode
from app.vocabulary.ids import MS
from tests.nodes.reporting_raft import Style, random_style, run_raft
from tests.nodes.rig import RAFT, synod_test
from tests.nodes.scripted import Cluster
from tests.support.found_seeds import first_found
from tests.support.seeds import wide

A, B, C = [1, "a"], [2, "b"], [3, "c"]
WRITE = ("disk", {"type": "write", "key": 1, "value": 1})
CRASH = "crash"


def play(*steps, nodes=3):
    """Return the cluster after some turns. A step is a node and CRASH, or a node, a report and its messages."""
    cluster = Cluster(nodes=nodes)
    for node, state, *messages in steps:
        if state == CRASH:
            cluster.take(KillNode(node))
            cluster.take(RestartNode(node))
            cluster.inputs[node] = cluster.inputs[node][-1:]
            cluster.set_up(node)
        else:
            lines = tuple(json.dumps({"src": node, "dest": dest, "body": body}) for dest, body in messages)
            cluster.take(RecordOutput(node, 0, lines, reports=(json.dumps(state),)))
    return cluster


def verdict_of(cluster):
    """End the test, and return its first verdict, on which the dashboard's checker must agree."""
    cluster.verdict()
    assert Checker(LiveHistory(), extra=[WorkloadCheck()]).on_entries(cluster.entries) == [
        cluster.observer.verdict
    ]
    return cluster.observer.verdict


def vote(candidate, term=2):
    return {"term": term, "voted_for": candidate}


def leader(term, *log):
    return {"role": "leader", "term": term, "log": log}


def committed(term, *log):
    return {"term": term, "commit": len(log), "log": log}


def follower(term, *log):
    return {"role": "follower", "term": term, "log": log}


def leader_commits(term, index, *log):
    return leader(term, *log) | {"commit": index}


OLD_COMMIT = (("n0", leader_commits(3, 0, A, C)), ("n1", follower(3, A)), ("n0", leader_commits(3, 1, A, C)))
CAMPAIGN = (("n1", follower(1, A, A)), ("n1", follower(3, A, A) | vote("n1", 3) | {"role": "candidate"}))

VIOLATIONS = {
    "n0 committed entry 1 in term 1 while at most 1 of 3 nodes had it": (
        "commit-rule", ("n0", leader_commits(1, 1, A)), ("n1", follower(1)), ("n2", follower(2, B)),
    ),
    "n0 committed entry 1 of term 1 in term 3, before a majority": (
        "commit-rule", *OLD_COMMIT, ("n1", follower(3, A)), ("n2", follower(2, B)),
    ),
    "n0 voted for n1 in term 3, although": (
        "election-restriction", *CAMPAIGN, ("n0", follower(2, B)), ("n0", follower(3, B) | vote("n1", 3)),
    ),
    "n0 voted for n1 and then for n2 in term 2": ("one-vote", ("n0", vote("n1")), ("n0", vote(None)), ("n0", vote("n2"))),
    "n0 voted for n1 and then for n0 in term 2": (
        "one-vote", ("n0", vote("n1"), ("n1", {"term": 2})), ("n0", CRASH), ("n0", vote("n0")),
    ),
    "n0 voted for n2 and then for n1 in term 2": (
        "one-vote", ("n0", vote("n2")), ("n0", {}, ("n2", {"opaque": 1})), ("n0", CRASH), ("n0", vote("n1")),
    ),
    "n0 and n1 were both leaders in term 2": ("one-leader", ("n0", leader(2)), ("n0", CRASH), ("n1", leader(2))),
    "n0 went back from term 3 to term 2": ("terms", ("n0", {"term": 3}), ("n0", {"term": 2})),
    "n0 went back from term 3 to term 0": (
        "terms", ("n0", {"term": 3}, ("n1", {"Term": 3})), ("n0", CRASH), ("n0", {"term": 0}),
    ),
    'entry 1 of term 1 is "a" on n0, but a different one, "x", on n1': (
        "log-matching", ("n0", {"log": [A]}), ("n1", {"log": [[1, "x"]]}),
    ),
    'n0 and n1 both have entry 2 of term 3 ("c"), but their entries before it differ': (
        "log-matching", ("n0", {"log": [A, C]}), ("n1", {"log": [B, C]}),
    ),
    'n1 is the leader of term 2 without entry 1 of term 1 ("a"), which n0 committed': (
        "leader-completeness", ("n0", committed(1, A)), ("n1", leader(2)),
    ),
    'n1 is the leader of term 3 without entry 1 of term 1 ("a"), which n2 committed': (
        "leader-completeness", ("n1", leader(3, B)), ("n0", committed(4, A)), ("n2", committed(2, A)),
    ),
    'at index 1, n0 committed "a" of term 1, but n1 committed "b" of term 2': (
        "agreement", ("n0", committed(1, A)), ("n1", committed(2, B)),
    ),
    'n0 committed "a" of term 1, but n1 committed "a" of term 2': (
        "agreement", ("n0", committed(1, A)), ("n1", {"log": [[2, "a"]]}), ("n1", {"commit": 1}),
    ),
    'n0 removed entry 2 of term 2 ("b")': ("agreement", ("n0", committed(2, A, B)), ("n0", {"log": [A], "commit": 2})),
    'n0 removed entry 1 of term 1 ("a")': ("agreement", ("n0", {"log": [A]}), ("n0", {"commit": 1}), ("n0", {"log": []})),
    "entry 2 has term 2 on n0, but term 1 on n1": ("agreement", ("n0", committed(2, A, B)), ("n1", {"snapshot": [2, 1]})),
}  # fmt: skip


@pytest.mark.parametrize("words", VIOLATIONS)
def test_a_violation_names_the_rule_the_nodes_and_the_entries(words):
    rule, *steps = VIOLATIONS[words]
    verdict = verdict_of(play(*steps))
    assert (verdict.check, verdict.status) == (rule, "invalid")
    assert words in translate_code("verdict", verdict.code, verdict.fields)


LEGAL = {
    "a copy is reported after its commit": (("n0", leader_commits(1, 1, A)), ("n1", follower(1)), ("n2", follower(1, A))),
    "every node has an old entry": (*OLD_COMMIT, ("n1", follower(3, A)), ("n2", follower(3, A))),
    "the commit index rises one entry at a time": (*OLD_COMMIT, ("n2", follower(2, B)), ("n1", follower(3, A, C))),
    "a new leader reports what it committed as a follower": (
        ("n1", follower(1, A)), ("n0", leader_commits(3, 1, A)), ("n2", follower(3)),
    ),
    "learners do not count": (
        ("n0", leader_commits(1, 1, A)), *((node, follower(1) | {"role": "Learner"}) for node in ("n1", "n2")),
    ),
    "a voter's log grew after its vote": (*CAMPAIGN, ("n0", follower(1, A)), ("n0", follower(3, A, B) | vote("n1", 3))),
    "entry 1 is a placeholder": (
        ("n0", committed(0, [0, None])), ("n1", leader_commits(1, 1, [0, None], A)), ("n2", {"snapshot": [1, 0]}),
    ),
    "a vote that was never sent is lost": (("n0", vote("n1")), ("n0", CRASH), ("n0", vote("n2"))),
    "an earlier message is sent during the write": (
        ("n0", vote("n1"), ("n1", {"opaque": 1}), WRITE), ("n0", CRASH), ("n0", vote("n2", 1)), ("n0", vote("n2")),
    ),
    "messages of other terms, or without a term, are sent before the write": (
        ("n0", vote("n1"), ("n1", {"term": 1}), ("n1", {"type": "write"})), ("n0", CRASH), ("n0", vote("n2")),
    ),
    "only another node hears of the term": (("n0", vote("n1"), ("n2", {"term": 2})), ("n0", CRASH), ("n0", vote("n2"))),
    "the initial state is reported while the saved one is read": (
        ("n0", vote("n1"), ("n1", {"term": 2})), ("n0", CRASH),
        ("n0", vote(None, 0), ("disk", {"type": "read", "key": 1})), ("n0", vote("n1")),
    ),
    "a stale leader lacks later commits": (("n0", committed(2, B)), ("n1", leader(1)), ("n2", leader(2))),
    "a stale leader overwrites a copy of a committed entry": (
        ("n0", committed(3, A, C)), ("n1", {"log": [A]}), ("n1", {"log": [B]}),
    ),
    "a leader's snapshot has the entries": (
        ("n0", committed(2, A, B)), ("n1", leader(3) | {"snapshot": [2, 2], "log_start": 3}),
    ),
    "the commit index starts again from 0": (("n0", committed(1, A)), ("n0", CRASH), ("n0", {"commit": 0, "log": []})),
    "the log is reported later than the role": (
        ("n1", {"log": []}), ("n0", committed(1, A)), ("n1", {"role": "leader", "term": 2}), ("n1", {"log": [A]}),
    ),
    "a value is spelled differently": (
        ("n0", committed(1, [1, {"a": [1], "b": 1e21}])), ("n1", committed(1, [1, {"b": 10**21, "a": [1.0]}])),
    ),
}  # fmt: skip


@pytest.mark.parametrize("case", LEGAL)
def test_legal_behaviour_raises_no_alarm(case):
    assert verdict_of(play(*LEGAL[case])).check == "workload"


@pytest.mark.parametrize(("term", "check"), [(1, "workload"), (2, "commit-rule")])
def test_in_real_time_only_a_higher_term_proves_that_a_report_followed_a_commit(term, check):
    cluster = play(("n0", leader_commits(1, 1, A)))
    for node in ("n1", "n2"):
        cluster.take(RecordOutput(node, 0, reports=(json.dumps(follower(term)),), real_time=True))
    assert (verdict_of(cluster).check, cluster.observer.check.raft.steps.doubts) == (check, 1)


@pytest.mark.parametrize(("copy", "listed"), [((), "rules_not_confirmed"), ((A,), "rules_checked")])
def test_the_commit_rule_holds_only_if_a_majority_was_seen(copy, listed):
    cluster = play(("n1", follower(1, *copy) | {"commit": 0}), ("n0", leader_commits(1, 1, A)), nodes=2)
    fields = verdict_of(cluster).fields
    assert [name for name, value in fields.items() if "commit-rule" in str(value)] == [listed]


def test_the_evidence_is_the_changes_and_not_the_reports():
    cluster = play(("n0", committed(1, A)), ("n1", leader(2)))
    events = [cluster.entries[seq].event for seq in verdict_of(cluster).entries]
    assert [type(event).__name__ for event in events] == ["ValueApplied", "LeaderElected"]


def random_step(rng):
    """Return a crash or a well-formed report that need not make sense."""
    node, number = rng.choice(["n0", "n0", "n1"]), lambda: rng.randint(1, 3)
    parts = [
        {"term": number()},
        {"role": rng.choice(["leader", "candidate", "follower"])},
        {"voted_for": "n1"},
    ]
    parts += [{"commit": number() - 1}, {"snapshot": [number() - 1, 1]}, {"free": number()}]
    parts += [
        {"log_start": rng.choice([1, 1, 1, 2]), "log": [[1, "a"]] * rng.randint(0, 4) + [B] * (number() // 3)}
    ] * 3
    state = {name: value for part in rng.sample(parts, number()) for name, value in part.items()}
    return (
        (node, CRASH)
        if rng.random() < 0.1
        else (node, state, *[("n1", {"term": number()})] * (number() // 2))
    )


@pytest.mark.slow
def test_arbitrary_reports_end_in_a_verdict():
    for rng in map(random.Random, range(40)):
        cluster = play(*(random_step(rng) for _ in range(10)), nodes=2)
        assert cluster.verdict()


def test_a_single_node_may_lose_what_it_committed_in_memory():
    cluster = play(("n0", committed(1, A)), ("n0", CRASH), ("n0", committed(1, [1, "x"])), nodes=1)
    assert verdict_of(cluster).check == "workload"


def test_a_violation_wins_over_a_later_crash():
    cluster = play(("n0", leader(2)), ("n1", leader(2)))
    cluster.take(RecordFailure("n1", "exited", "panic"))
    assert verdict_of(cluster).check == "one-leader"


def test_the_verdict_says_which_rules_were_not_checked():
    cluster = play(("n0", leader(1, A)), ("n1", {"term": 1, "role": "follower", "voted_for": "n0"}), nodes=2)
    assert verdict_of(cluster).fields["rules_checked"] == "one-leader terms"
    assert cluster.observer.check.raft.unchecked() == {
        "one-vote": ["voted_for"],
        "log-matching": ["log"],
        "leader-completeness": ["commit", "log"],
        "agreement": ["commit", "log"],
        "commit-rule": ["commit", "log"],
        "election-restriction": ["voted_for", "log"],
    }


@pytest.mark.sweep
@pytest.mark.parametrize("seed", wide(range(40), in_ci=8))
def test_a_correct_program_raises_no_alarm_however_it_saves_and_reports(seed):
    assert run_raft(random_style(seed), seed).observer.verdict is None


@pytest.mark.parametrize(
    ("style", "rule"),
    [
        (Style(mistake="forgets-vote"), "one-vote"),
        (Style(mistake="forgets-term", chance=0.3), "terms"),
        (Style(mistake="sends-before-saving", flush_us=20 * MS), "terms"),
        (Style(mistake="any-log", snapshot_every=5), "election-restriction"),
        (Style(mistake="keeps-conflicts"), "log-matching"),
    ],
)
@pytest.mark.sweep
def test_a_mistake_is_found(style, rule):
    verdicts = (run_raft(style, seed).observer.verdict for seed in range(60))
    assert any(verdict is not None and verdict.check == rule for verdict in verdicts)


@pytest.mark.slow
def test_a_forgotten_vote_is_found_and_shrunk_although_the_history_is_valid(folder, monkeypatch, request):
    monkeypatch.chdir(folder)
    monkeypatch.setattr(node_search, "SHRINK_TESTS_MAX", 8)

    def attempt(seed):
        options = f"{RAFT} --seeds 1 --first-seed {seed} --workers 1"
        status, report = synod_test(folder, "raft.py forgets-vote", options)
        is_shrunk = "steps" in report and report["search"]["steps"] > len(report["steps"])
        return report if status == 1 and is_shrunk and not report["anomalies"] else None

    report = first_found(request, range(3, 40), attempt)
    violation = report["raft"]["violation"]
    assert violation["rule"] == "one-vote"
    assert run_file.read(Path(report["run_file"]).read_text()).cursor_us == violation["events"][-1]["at_us"]
    assert report["reason"] in CliRunner().invoke(root(), shlex.split(report["reproduce"])[1:]).stdout


@pytest.mark.slow
def test_reports_are_checked_in_real_time(folder):
    _, report = synod_test(folder, "raft.py", "-w lin-kv --node-count 3 --time-limit 1 --real-time")
    assert report["raft"]["violation"] is None
    assert all(not fields for fields in report["raft"]["not_checked"].values())
    assert {
        rule for name in ("checked", "not_checked", "not_confirmed") for rule in report["raft"][name]
    } == {*RULES}
    assert "synod-state" not in Path(report["output"], "n0.log").read_text()
