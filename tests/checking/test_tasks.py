"""The checks of bindings and results fire on a wrong log, and are silent on a right one."""

import pytest

from app.checking.bindings import Bindings
from app.checking.invariants import Checker
from app.checking.results import Results
from app.faults.events import FaultEnded
from app.i18n import has_message
from app.orchestration.protocol.api_events import (
    ComputationSubmitted,
    ResultMissing,
    ResultReturned,
    SubmissionFailed,
    TaskAnswered,
    TaskRequested,
)
from app.orchestration.protocol.events import JobFinished, ObjectDeleted, ObjectStored, PodBound
from app.vocabulary.base import Entry
from app.vocabulary.events import CommandTaken, NodeKilled

KEY, PRIMES = "default/j", {"primes": 25, "upto": 100}


def codes(events, *groups):
    entries = [Entry(seq, seq, None, event) for seq, event in enumerate(events, 1)]
    verdicts = Checker(check_progress=False, extra=groups).on_entries(entries)
    assert all(has_message(f"verdict-{verdict.code}") for verdict in verdicts)
    return [verdict.code for verdict in verdicts]


def node(cpu="2", pods="110"):
    status = {"allocatable": {"cpu": cpu, "memory": "1Gi", "pods": pods}}
    return ObjectStored("Node", "", "c1", "1", {"status": status})


def pod(name, on="c1", phase="Pending", uid="u", **requests):
    spec = {"nodeName": on, "containers": [{"resources": {"requests": requests or {"cpu": "1500m"}}}]}
    fields = {"metadata": {"uid": uid}, "spec": spec, "status": {"phase": phase}}
    return ObjectStored("Pod", "default", name, "1", fields)


def bound(name, ballot=(1, "s1"), **fields):
    return [pod(name, **fields), PodBound(f"default/{name}", "c1", 1, {"ballot": ballot})]


def deleted(kind, name):
    return ObjectDeleted(kind, "default", name, "1", False, "")


BINDINGS = {
    "full": ([*bound("a"), *bound("b", cpu="500m")], []),
    "cpu": ([*bound("a"), *bound("b", cpu="501m")], ["node-overcommitted"]),
    "memory": ([*bound("a", memory="1000Mi"), *bound("b", memory="25Mi")], ["node-overcommitted"]),
    "after a finished pod": ([*bound("a"), pod("a", phase="Succeeded"), *bound("b")], []),
    "after a deleted pod": ([*bound("a"), deleted("Pod", "a"), *bound("b")], []),
    "beside a user's pod": ([pod("a"), *bound("b")], ["node-overcommitted"]),
    "overtaken by a user's pod": ([pod("b", on=""), pod("a"), *bound("b")], []),
    "external scheduler": ([*bound("a"), *bound("b", ballot=(0, "mine"))], []),
    "pod grew": ([*bound("a", cpu="500m"), pod("a", cpu="2"), *bound("b")], []),
    "node shrank": ([node(cpu="1"), *bound("a")], ["node-overcommitted"]),
    "overtaken by a smaller node": ([pod("a", on=""), node(cpu="1"), *bound("a")], []),
    "moved": ([*bound("a"), pod("a", on="c2")], ["pod-bound-twice"]),
    "bound again": ([*bound("a"), *bound("a")], ["pod-bound-twice"]),
    "name reused": ([*bound("a"), deleted("Pod", "a"), *bound("a", uid="v")], []),
}


@pytest.mark.parametrize(("events", "expected"), BINDINGS.values(), ids=BINDINGS)
def test_bindings(events, expected):
    assert codes([node(), *events], Bindings()) == expected


def test_number_of_pods_is_limited_too():
    events = [node(pods="1"), *bound("a", cpu="1m"), *bound("b", cpu="1m")]
    assert codes(events, Bindings()) == ["node-overcommitted"]
    assert codes(events, Bindings(checks_capacity=False)) == []


def job(uid="w1.0.1", what="primes", result=None):
    template = {"metadata": {"annotations": {"sim/computation": what, "sim/size": "100"}}}
    spec = {"template": template, "completions": 2}
    fields = {"metadata": {"uid": uid}, "spec": spec, "status": {"result": result}}
    return ObjectStored("Job", "default", "j", "1", fields)


def finished(result=PRIMES, **fields):
    return [job(result=result, **fields), JobFinished(KEY, "Complete", "CompletionsReached", 2, 0)]


def answered(outcome="Complete", answer=PRIMES):
    return TaskAnswered("w1", "w1.0.1", KEY, outcome, answer, 1)


def submitted(what="primes"):
    return [CommandTaken(1, {}), ComputationSubmitted("api1", 1, "", what, 100, 2)]


ASKED = TaskRequested("w1", "w1.0.1", "", "primes", 2)
DIRECT = [*submitted(), *finished(uid="api1.1.1")]
RETURNED = ResultReturned("api1", "j", PRIMES)
TOO_FEW = {"primes": 15, "upto": 100}
RESULTS = {
    "right": ([ASKED, *finished(), answered()], []),
    "twice": ([ASKED, *finished(), answered(), answered()], ["result-not-awaited"]),
    "too early": ([ASKED, job(), answered()], ["result-wrong"]),
    "another Job's": ([ASKED, *finished(uid="w2.0.1"), answered()], ["result-wrong"]),
    "other work": ([ASKED, *finished(what="pi"), answered()], ["result-wrong"]),
    "piece missing": ([ASKED, *finished(TOO_FEW), answered(answer=TOO_FEW)], ["result-wrong"]),
    "deleted after it finished": ([ASKED, *finished(), deleted("Job", "j"), answered()], []),
    "deleted": ([ASKED, job(), deleted("Job", "j"), answered("Deleted")], []),
    "name reused": ([ASKED, job(), deleted("Job", "j"), job("other"), answered("Deleted")], []),
    "exists": ([ASKED, job(), answered("Deleted")], ["job-not-deleted"]),
    "rejected": ([ASKED, answered("AlreadyExists")], []),
    "direct": ([*DIRECT, RETURNED], []),
    "direct, for the next task": ([*DIRECT, RETURNED, *submitted(), RETURNED], ["result-not-awaited"]),
    "direct, for other work": (
        [*submitted("pi"), *finished(uid="api1.1.1"), RETURNED],
        ["result-not-awaited"],
    ),
    "direct, not yet stored": ([*submitted(), ResultMissing("api1", "", "Deleted")], ["job-not-deleted"]),
}


@pytest.mark.parametrize(("events", "expected"), RESULTS.values(), ids=RESULTS)
def test_results(events, expected):
    assert codes(events, Results()) == expected


@pytest.mark.parametrize(
    ("events", "is_owed"),
    [
        ([ASKED, NodeKilled("api1", 0, 1)], True),
        ([ASKED, NodeKilled("w1", 0)], False),
        ([ASKED, *finished(), answered()], False),
        ([*submitted(), NodeKilled("api1", 0)], True),
        ([*submitted(), NodeKilled("api1", 0, 1)], False),
        ([*submitted(), FaultEnded("torn-write:api1", "torn-write", ("api1",))], False),
        ([*submitted(), SubmissionFailed("api1", (), "AlreadyExists", command=1)], False),
    ],
)
def test_outcome_is_owed_while_somebody_waits_for_it(events, is_owed):
    results = Results()
    assert codes(events, results) == []
    assert bool(results.owed()) == is_owed
