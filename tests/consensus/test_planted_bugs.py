"""Scripts and single-slot schedules (`schedule.py`) expose planted bugs, and report no control.

`tests/search/test_without_hints.py` finds every planted bug with random faults.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable

import pytest
from msgspec.structs import replace

from app.checking.invariants import CHECKS, Checker
from app.checking.linearizability.live import CHECK as LINEARIZABILITY
from app.checking.verdict import VALID
from app.consensus.keys import Get
from app.consensus.multipaxos.assembly import PARTS, parts_with
from app.consensus.multipaxos.broken import CONTROLS, SWITCHES
from app.consensus.multipaxos.messages import Accepted, Promise
from app.consensus.planted_bug import PlantedBug, conflict_error
from app.protocols import PROTOCOLS
from app.vocabulary.base import Entry
from app.vocabulary.events import RunStarted
from app.vocabulary.replicated import ClientRequest, Request
from tests.consensus.clocks import ClockedCluster
from tests.consensus.cluster import QUICK, Cluster
from tests.consensus.schedule import SCHEDULES, play
from tests.consensus.single_slot import chosen
from tests.consensus.slow_cluster import BASE_DELAY_US, BASE_FSYNC_US, SlowCluster
from tests.support.read_clients import RecordingClient

CORRECT = PlantedBug("", "Multi-Paxos as it should be.", "")
BY_ID = {bug.id: bug for bug in (*SWITCHES, *CONTROLS)}


def verdicts_of(cluster: Cluster) -> list[str]:
    checker = Checker()
    return [
        verdict.check
        for entry in cluster.entries
        for verdict in checker.on_entry(entry)
        if verdict.status != VALID
    ]


def single_slot_schedule(bug: PlantedBug) -> list[str]:
    """Replay a delivery schedule and report whether two values were chosen in the slot."""
    return ["agreement"] if len(chosen(play(SCHEDULES[bug.id], (bug.id,))[-1])) > 1 else []


def duel(bug: PlantedBug) -> list[str]:
    """Run without faults, to expose a livelock between proposers."""
    cluster = SlowCluster(3, 1, QUICK, BASE_DELAY_US, BASE_FSYNC_US, switches=_ids(bug))
    run_started = cluster.entries[0].event
    assert isinstance(run_started, RunStarted)
    constants = {"election_us_max": QUICK.election_us_max, "window": QUICK.window, "loss_ppm": 0}
    cluster.entries[0] = Entry(0, 0, None, replace(run_started, constants=constants))
    cluster.start().run(3_000_000)
    return verdicts_of(cluster)


def add_reader(cluster: Cluster) -> Cluster:
    """Add the client that `keep_reading` uses."""
    cluster.add("w9", lambda node: RecordingClient())
    cluster.boot("w9", 0)
    return cluster


def keep_reading(cluster: Cluster, leader: str, for_us: int) -> None:
    """Read from the current or former leader every 2 ms for `for_us`."""
    end_us = cluster.now_us + for_us
    while cluster.now_us < end_us:
        request = Request("w9.0", cluster.now_us, Get("k"))
        cluster.send("w9", leader, ClientRequest(request), 0)
        cluster.run(2_000)


def slow_lease_holder(bug: PlantedBug) -> list[str]:
    """Isolate a lease holder whose clock is slow while the granters' clocks are fast, all within the drift bound."""
    settings = replace(QUICK, reads="lease", drift_ppm_max=300_000)
    found: list[str] = []
    for seed in range(1, 5):
        cluster = ClockedCluster(3, seed, settings, switches=_ids(bug)).start()
        add_reader(cluster)
        leader = cluster.elect()
        for name in cluster.names:
            cluster.set_drift(name, -290_000 if name == leader else 290_000)
        cluster.run(300_000)
        if not cluster.replica(leader).leading:
            continue
        cluster.isolate(leader, "w9")
        keep_reading(cluster, leader, 400_000)
        found += verdicts_of(cluster)
    return found


def restarts_during_partial_partition(bug: PlantedBug) -> list[str]:
    """Cut the link between the leader and one replica, and restart the third repeatedly."""
    cluster = ClockedCluster(3, 1, replace(QUICK, reads="lease"), switches=_ids(bug)).start()
    add_reader(cluster)
    leader = cluster.elect()
    cluster.run(300_000)
    third, granter = (name for name in cluster.names if name != leader)
    cluster.cut |= {(leader, third), (third, leader)}
    for _ in range(12):
        cluster.run(20_000)
        cluster.kill(granter)
        cluster.run(500)
        cluster.restart(granter)
        keep_reading(cluster, leader, 60_000)
    return verdicts_of(cluster)


def partial_partition(bug: PlantedBug) -> list[str]:
    """Cut the link between the leader and one replica of an idle cluster. The third still reaches both."""
    cluster = Cluster(3, 1, switches=_ids(bug)).start()
    leader = cluster.elect()
    cluster.run(200_000)
    third = next(name for name in cluster.names if name != leader)
    cluster.cut |= {(leader, third), (third, leader)}
    cluster.run(1_500_000)
    return verdicts_of(cluster)


def late_replies(bug: PlantedBug) -> list[str]:
    """Delay the replies to a leader and drop everything it sends."""
    found: list[str] = []
    for seed in range(1, 7):
        settings = replace(QUICK, reads="lease")
        cluster = SlowCluster(3, seed, settings, BASE_DELAY_US, BASE_FSYNC_US, switches=_ids(bug)).start()
        add_reader(cluster)
        leader = cluster.elect()
        cluster.run(300_000)
        for other in cluster.names:
            cluster.link_delays_us[other, leader] = (85_000, 90_000)
        cluster.run(140_000)
        cluster.cut |= {(leader, other) for other in cluster.names}
        keep_reading(cluster, leader, 400_000)
        found += verdicts_of(cluster)
    return found


def votes_across_ballots(bug: PlantedBug) -> list[str]:
    """Deliver votes for a replica's earlier ballot while it proposes with a later one."""
    cluster = Cluster(3, 1, switches=_ids(bug)).start()
    name = cluster.elect()
    cluster.run(200_000)
    leader = cluster.replica(name).leader
    assert leader is not None
    peer = next(other for other in cluster.names if other != name)
    old, leader.ballot = leader.ballot, replace(leader.ballot, round=leader.ballot.round + 1)
    leader.propose(cluster.now_us, (), cluster.replica(name).learner.chosen_to)
    slot = leader.next_slot - 1
    for voter in (name, peer):
        if leader.on_accepted(voter, Accepted(old, slot)) is not None:
            return ["quorums"]
    return []


def promises_across_ballots(bug: PlantedBug) -> list[str]:
    """Deliver a promise for a replica's earlier ballot while it campaigns with a later one."""
    cluster = Cluster(3, 1, switches=_ids(bug)).start()
    cluster.until(lambda: bool(cluster.events("campaign-started")))
    name = cluster.events("campaign-started")[0].node
    leader = cluster.replica(name).leader
    assert leader is not None
    peer = next(other for other in cluster.names if other != name)
    old, leader.ballot = leader.ballot, replace(leader.ballot, round=leader.ballot.round + 1)
    responses = [(name, Promise(leader.ballot, (), 0)), (peer, Promise(old, (), 0))]
    return ["quorums"] if any(leader.on_promise(*response) for response in responses) else []


def _ids(bug: PlantedBug) -> tuple[str, ...]:
    return (bug.id,) if bug.id else ()


SCRIPTS: dict[str, Callable[[PlantedBug], list[str]]] = {
    "adopts-lowest-ballot": single_slot_schedule,
    "reports-promised-ballot": single_slot_schedule,
    "duelling-proposers": duel,
    "forgets-lease-on-restart": restarts_during_partial_partition,
    "lease-counted-from-answer": late_replies,
    "lease-ignores-drift": slow_lease_holder,
    "counts-votes-across-ballots": votes_across_ballots,
    "counts-late-promises": promises_across_ballots,
}


@pytest.mark.parametrize("name", SCRIPTS)
def test_script_exposes_planted_bug(name: str) -> None:
    bug = BY_ID[name]
    checks = SCRIPTS[name](bug)
    assert checks, "the bug was not detected"
    assert checks[0] in bug.caught_by, checks


@pytest.mark.sweep
@pytest.mark.parametrize("control", [CORRECT, *CONTROLS], ids=lambda control: control.id or "correct")
def test_no_script_reports_a_control(control: PlantedBug) -> None:
    for script in (*dict.fromkeys(SCRIPTS.values()), partial_partition):
        if script is not single_slot_schedule and not control.settings:
            assert script(control) == [], script.__name__
    for schedule in SCHEDULES.values():
        assert len(chosen(play(schedule, _ids(control))[-1])) <= 1


def test_the_registry_is_complete() -> None:
    names = [bug.id for bug in (*SWITCHES, *CONTROLS)]
    assert len(SWITCHES) >= 25
    assert sorted(set(names)) == sorted(names)
    for bug in SWITCHES:
        assert bug.sentence.endswith(".")
        assert bug.source
        assert bug.caught_by
        assert set(bug.caught_by) <= {*CHECKS, LINEARIZABILITY}, bug.id
        assert bug.plants or bug.overrides, bug.id
        for part, plant in bug.plants.items():
            assert issubclass(plant, getattr(PARTS, part)), bug.id
        replace(QUICK, **dict(bug.overrides))
    assert all(control.kind == "control" and not control.caught_by for control in CONTROLS)
    assert PROTOCOLS["multipaxos"].switches is SWITCHES


def test_parts_are_unmodified_without_planted_bugs() -> None:
    assert parts_with() is PARTS
    assert all(parts_with((bug.id,)) != PARTS for bug in SWITCHES if bug.plants)


@pytest.mark.parametrize(
    ("bug_ids", "message"),
    [
        pytest.param(
            ("no-such",), "switches has the unknown planted bug 'no-such'. Available:", id="unknown"
        ),
        pytest.param(
            ("votes-below-its-promise", "promises-lower-ballots"),
            "'votes-below-its-promise' and 'promises-lower-ballots', which both replace the acceptor",
            id="two of one part",
        ),
        pytest.param(("votes-below-its-promise", "applies-over-holes"), "", id="two of two parts"),
    ],
)
def test_invalid_planted_bug_selection_is_rejected(bug_ids: Iterable[str], message: str) -> None:
    assert (
        (message in conflict_error(SWITCHES, tuple(bug_ids)))
        if message
        else not conflict_error(SWITCHES, tuple(bug_ids))
    )
