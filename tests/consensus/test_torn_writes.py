"""Tear every sync of several keys at every position, restart the replica, and inject further faults.

A story is run once to list its syncs. It is then run again for each position in each of them, under the search's checks.
"""

from __future__ import annotations

import ast
import sys
from contextlib import contextmanager
from functools import cache
from pathlib import Path
from types import SimpleNamespace
from typing import NamedTuple

import pytest

import app.consensus
from app.consensus.commands import AddLearner, AddReplica, RemoveReplica, TransferLeadership
from app.consensus.log_events import ReplicaBlank
from app.consensus.member import Member
from app.consensus.membership import IDENTITY, Membership
from app.consensus.raft.compaction import Compaction
from app.consensus.raft.log import Log
from app.experiments.search.harness import Harness
from app.experiments.search.overrides import Overrides
from app.faults import pairs
from app.faults.bit_rot import RotDisk
from app.faults.heal import HealEverything
from app.faults.torn_write import TearWrite
from app.protocols import PROTOCOLS
from app.scenarios import load_scenario
from app.simulation.disk import Disk
from app.vocabulary.commands import GetKey, PutKey, RestartNode
from app.vocabulary.effects import DAMAGED, Emit, Persist
from app.world.variants import in_protocol
from tests.support.seeds import wide

MS = 1_000
CONSENSUS = Path(app.consensus.__file__).parent
LOGS = {"short": {"snapshot_every": 1, "keep_slots": 0}, "long": {"snapshot_every": 64, "keep_slots": 64}}


def wait(harness, duration_us):
    harness.run(harness.now_us + duration_us)


def write(harness, count, via=""):
    for number in range(count):
        harness.submit(PutKey(("w1", "w2")[number % 2], "k", f"{harness.now_us}.{number}", via))


def members(harness):
    """Return the voters, with the leader first."""
    return sorted(harness.group.configurations[-1].members, key=lambda node: node != harness.leader())


def replaced_leader(harness):
    """A leader stores entries that nobody else gets. They are replaced after a partition."""
    leader, *others = members(harness)
    harness.inject(pairs.partition(harness.fault_context, [leader, "w1", "w2"], others), 400 * MS)
    write(harness, 4, via=leader)
    wait(harness, 20 * MS)
    for client in ("w1", "w2"):
        harness.inject(pairs.pause(client), 500 * MS)
    wait(harness, 600 * MS)


def missed_election(harness):
    """A follower is down during an election, and first hears of the new leader from a write."""
    _, successor, absent = members(harness)
    harness.inject(pairs.kill(absent), 30 * MS)
    write(harness, 4)
    wait(harness, 10 * MS)
    harness.submit(TransferLeadership(successor))
    wait(harness, 20 * MS)
    write(harness, 2, via=successor)
    wait(harness, 300 * MS)


def damaged_follower(harness):
    """A follower loses its first stored entry or vote, and rejoins."""
    node = members(harness)[-1]
    keys = list(harness.fault_context.machines[node].disk.content)
    harness.submit(RotDisk(node, next((key for key in keys if "/" in key), keys[-1])))
    harness.inject(pairs.kill(node), 1 * MS)
    wait(harness, 400 * MS)


def wiped_follower(harness):
    """A follower loses its disk, and misses three changes of the membership."""
    node = members(harness)[-1]
    harness.inject(pairs.wipe(node), 400 * MS)
    for change in (AddLearner("s4"), RemoveReplica("s4"), AddReplica("s4")):
        wait(harness, 100 * MS)
        harness.submit(change)
    wait(harness, 500 * MS)


STORIES = {
    story.__name__: story for story in (replaced_leader, missed_election, damaged_follower, wiped_follower)
}


class Sync(NamedTuple):
    node: str
    at_us: int
    shape: tuple[str, ...]


def start(protocol, log):
    spec = PROTOCOLS[protocol]
    names = {shared: own for own, shared in spec.also_called.items()}
    settings = {names.get(name, name): value for name, value in {**LOGS[log], "batch_max": 1}.items()}
    scenario = Overrides(consensus=settings).apply(in_protocol(load_scenario("search"), protocol))
    return Harness.new(scenario, 1, skips_sends=True)


def play(harness, story):
    wait(harness, 400 * MS)
    write(harness, 4)
    wait(harness, 100 * MS)
    STORIES[story](harness)


@contextmanager
def recorded_call_sites(sites):
    """Record where the consensus code creates writes of several keys."""

    def persist(writes, *rest):
        if len(writes) > 1:
            caller = sys._getframe(1)
            sites.add((Path(caller.f_code.co_filename), caller.f_code.co_name))
        return Persist(writes, *rest)

    with pytest.MonkeyPatch.context() as patch:
        for name, module in list(sys.modules.items()):
            if (
                name.startswith("app.consensus.")
                and hasattr(module, "Persist")
                and "blocking_disk" not in name
            ):
                patch.setattr(module, "Persist", persist)
        yield patch


@cache
def survey(protocol, log, story):
    """Return the story's syncs of several keys, and the functions that made such writes."""
    syncs, sites, begin_sync = [], set(), Disk.begin_sync

    def recording(disk):
        writes = [one for pending, _, _ in disk.waiting for one in pending]
        duration_us = begin_sync(disk)
        if duration_us is not None and len(writes) > 1:
            [node] = [name for name, one in harness.fault_context.machines.items() if one.disk is disk]
            shape = tuple(("-" if value is None else "+") + key.partition("/")[0] for key, value in writes)
            syncs.append(Sync(node, harness.now_us, shape))
        return duration_us

    with recorded_call_sites(sites) as patch:
        harness = start(protocol, log)
        patch.setattr(Disk, "begin_sync", recording)
        play(harness, story)
    assert harness.violations == []
    return syncs, sites


def tear_and_continue(protocol, log, story, sync, kept, monkeypatch):
    harness, tear, torn = start(protocol, log), Disk.tear, []

    def tear_after_kept(disk, damage):
        rng, disk._rng = disk._rng, SimpleNamespace(uniform_int=lambda low, high: kept)
        torn.append(len([one for pending, _, _ in disk._syncing for one in pending]))
        keys = tear(disk, damage)
        disk._rng = rng
        return keys

    with monkeypatch.context() as patch:
        patch.setattr(Disk, "tear", tear_after_kept)
        harness.submit_after(sync.at_us + 1, TearWrite(sync.node))
        harness.submit_after(sync.at_us + 10 * MS, RestartNode(sync.node))
        play(harness, story)
    assert torn == [len(sync.shape)]
    if not harness.stopped:
        further_faults(harness, sync.node)
    harness.end()
    return harness


def further_faults(harness, node):
    """Make the replica lead, then damage its disk, and finally make the cluster depend on its vote."""
    harness.submit(HealEverything())
    wait(harness, 400 * MS)
    harness.submit(TransferLeadership(node))
    write(harness, 2)
    wait(harness, 300 * MS)
    if node in members(harness):
        assert harness.stopped or harness.may_wipe(node), "every member has its vote again"
        harness.submit(RotDisk(node))
        harness.inject(pairs.kill(node), 1 * MS)
        wait(harness, 700 * MS)
    harness.submit(pairs.kill(next(other for other in members(harness) if other != node)).fault)
    wait(harness, 600 * MS)
    decided = harness.progress.decided
    write(harness, 2)
    harness.submit(GetKey("w1", "k"))
    wait(harness, 400 * MS)
    assert harness.stopped or harness.progress.decided > decided


def violations(protocol, log, story, repeats, monkeypatch):
    """Yield what each tear causes. Tear only the first `repeats` syncs that write the same kinds of keys."""
    syncs, _ = survey(protocol, log, story)
    for index, sync in enumerate(syncs):
        if [earlier.shape for earlier in syncs[:index]].count(sync.shape) < repeats:
            for kept in range(1, len(sync.shape)):
                for verdict in tear_and_continue(protocol, log, story, sync, kept, monkeypatch).violations:
                    yield sync, kept, verdict


@pytest.mark.slow
@pytest.mark.parametrize("repeats", wide([1, 20], in_ci=1))
@pytest.mark.parametrize("story", STORIES)
@pytest.mark.parametrize("log", LOGS)
@pytest.mark.parametrize("protocol", ["multipaxos", "raft"])
def test_every_prefix_of_every_sync_is_safe(protocol, log, story, repeats, monkeypatch):
    assert next(violations(protocol, log, story, repeats, monkeypatch), None) is None


def identity_despite_token(self, disk):
    return None if DAMAGED in disk else disk.get(IDENTITY)


def start_without_rejoining(self, at):
    return [Emit(ReplicaBlank(self.node), tuple(self.membership.remember_token()))]


def snapshot_first(self, *arguments, install=Compaction.install):
    *effects, persist = install(self, *arguments)
    return [*effects, Persist(tuple(sorted(persist.writes, key=lambda one: one[1] is None)), persist.then)]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("protocol", "log", "story", "mutation", "code"),
    [
        (
            "multipaxos",
            "long",
            "damaged_follower",
            (Membership, "identity_on", identity_despite_token),
            "claim-identity",
        ),
        (
            "raft",
            "long",
            "damaged_follower",
            (Member, "start_blank", start_without_rejoining),
            "claim-stays-blank",
        ),
        ("raft", "long", "wiped_follower", (Log, "settled_to", lambda self: 0), "claim-configuration"),
        ("raft", "short", "replaced_leader", (Compaction, "install", snapshot_first), "claim-recovered-log"),
    ],
)
def test_wrong_recovery_is_noticed(protocol, log, story, mutation, code, monkeypatch):
    survey(protocol, log, story)
    monkeypatch.setattr(*mutation)
    assert next(violations(protocol, log, story, 1, monkeypatch))[-1].code == code


def may_write_several_keys(node):
    if not (isinstance(node, ast.Call) and getattr(node.func, "id", "") == "Persist"):
        return False
    writes = node.args[0]
    return not isinstance(writes, ast.Tuple) or len(writes.elts) > 1 or ast.Starred in map(type, writes.elts)


@pytest.mark.parametrize("protocol", ["multipaxos", "raft"])
def test_the_stories_reach_every_write_of_several_keys(protocol):
    declared = {
        (path, function.name)
        for path in (*CONSENSUS.glob("*.py"), *(CONSENSUS / protocol).glob("*.py"))
        for function in ast.walk(ast.parse(path.read_text("utf-8")))
        if isinstance(function, ast.FunctionDef) and any(map(may_write_several_keys, ast.walk(function)))
    }
    reached = {site for log in LOGS for story in STORIES for site in survey(protocol, log, story)[1]}
    assert len(declared) >= 4
    assert declared - reached == set(), "add a story that reaches these"
