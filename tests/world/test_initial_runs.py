"""Runs that start from a given state: real states are never rejected, and accepted ones never raise a false alarm."""

from __future__ import annotations

import json
import random
from collections.abc import Iterator
from typing import Any

import msgspec
import pytest

from app.checking.linearizability.live import LiveHistory
from app.consensus.client import OperationEnded
from app.experiments.operations import TAGS, check_operations
from app.faults.set_nemesis import SetNemesis
from app.history.exports import jepsen
from app.scenarios import load_shipped
from app.vocabulary.base import ClusterState
from app.vocabulary.ids import SECOND
from app.world.registry import decode_command
from app.world.wire import encode_entry, entry_as_dict
from app.world.world import World
from tests.support.checked_run import CheckedRun
from tests.support.followed_run import FollowedRun
from tests.support.given_states import examine, verdict_of
from tests.support.seeds import wide

PROTOCOLS = ("raft", "multipaxos", "singledecree")
FAULTS = ("kill", "pause", "partition", "cut-link", "drop-message", "delay-message", "duplicate-message")
SEEDS = wide(range(4), in_ci=2)


def random_command(rng: random.Random, state: ClusterState) -> dict[str, Any]:
    """Draw one step of a schedule under manual delivery. It may be rejected."""
    messages, timers = list(state.get("message", {})), state["delivery"]["delivery"]["timers"]
    node, roll = rng.choice([name for name in state["node"] if name != "w1"]), rng.random()
    if messages and roll < 0.8:
        kind = rng.choices(("deliver-message", "drop-message", "duplicate-message"), (14, 5, 1))[0]
        return {"type": kind, "message": int(rng.choice(messages))}
    if timers and roll < 0.87:
        return dict(zip(("type", "node", "timer"), ("time-out-node", *rng.choice(timers)), strict=True))
    if roll > 0.97 or state["node"][node]["state"] == "down":
        return {"type": "kill-node" if state["node"][node]["state"] == "up" else "restart-node", "node": node}
    if "p1" in state["node"]:
        proposer = rng.choice(("p1", "p2"))
        round_ = state["memory"].get(proposer, {"ballot": [0]})["ballot"][0] + rng.randint(1, 3)
        return {"type": "propose-value", "node": proposer, "value": rng.choice("xyz"), "round": round_}
    if rng.random() < 0.3:
        return {"type": "get-key", "client": "w1", "key": "x", "via": node}
    return {"type": "put-key", "client": "w1", "key": "x", "value": str(rng.randrange(99)), "via": node}


def as_initial(protocol: str, state: ClusterState) -> dict[str, dict[str, Any]]:
    """Describe the replicas of a cluster state as an `initial` section."""
    initial = {}
    for node in state["configuration"]["current"]["members"]:
        round_, owner = state["node"][node].get("promised", (0, ""))
        memory = state["memory"].get(node, {})
        votes = {vote["slot"]: vote for vote in state.get("vote", {}).values() if vote["node"] == node}
        values = {
            slot: "=".join(str(one[-1]) for one in vote["value"]) or "noop" for slot, vote in votes.items()
        }
        ballots = {slot: "{}.{}".format(*vote["ballot"]) for slot, vote in votes.items()}
        promised = f"{round_}.{owner}" if round_ else 0
        fields: dict[str, Any] = {"down": not memory}
        if protocol == "raft":
            fields |= {"term": round_, "vote": owner, "commit": memory.get("chosen", 0)}
            fields |= {"log": [f"{votes[slot]['ballot'][0]} {values[slot]}" for slot in sorted(votes)]}
            fields |= {"leader": memory.get("role") == "leader"}
        elif protocol == "multipaxos":
            slots = range(1, max(votes, default=0) + 1)
            commits = state.get("commit", {})
            known = {
                slot for slot in votes if commits.get(str(slot), {}).get("value") == votes[slot]["value"]
            }
            log = [f"{ballots[n]} v{values[n]}{'*' * (n in known)}" if n in votes else None for n in slots]
            fields |= {"promised": promised, "log": log}
        else:
            fields |= {"promised": promised, "accepted": ballots.get(1), "value": values.get(1)}
        initial[node] = fields
    return initial


def sampled_states(protocol: str, seed: int, replicas: int) -> Iterator[dict[str, dict[str, Any]]]:
    """Yield the states of a random manual schedule, then of a run with timers and a nemesis."""
    rng = random.Random(seed)
    settings = {"replicas": replicas} | ({"consensus.entries_max": 1} if protocol == "raft" else {})
    world = World(load_shipped(f"textbook-{protocol}", settings), seed)
    world.start()
    for _ in range(500):
        world.take(decode_command(random_command(rng, state := world.view())))
        yield as_initial(protocol, state)
    world.take(decode_command({"type": "set-delivery", "manual": False}))
    assert isinstance(world.take(SetNemesis(1_000, FAULTS)), list)
    for _ in range(40):
        world.advance(world.now_us + SECOND)
        # With no write pending, the disks and the memories show the same moment.
        if not any(machine.disk.unsynced for machine in world.fault_context().machines.values()):
            yield as_initial(protocol, world.view())
    assert world.failure is None, world.failure


@pytest.mark.slow
@pytest.mark.parametrize("protocol", PROTOCOLS)
@pytest.mark.parametrize("seed", SEEDS)
def test_states_of_real_runs_are_never_rejected(protocol: str, seed: int) -> None:
    replicas = 3 + seed % 4
    scenario = load_shipped(f"textbook-{protocol}", {"replicas": replicas})
    for number, initial in enumerate(
        {repr(one): one for one in sampled_states(protocol, seed, replicas)}.values()
    ):
        if all(len(one.get("log", ())) <= 30 for one in initial.values()):
            assert examine(scenario, initial).problems == (), initial
            kept = ("log", "commit", "accepted", "value")
            logs = {node: {name: one[name] for name in kept if name in one} for node, one in initial.items()}
            assert examine(scenario, logs).problems == (), logs
            assert number % 10 or verdict_of(scenario, initial) != "impossible", initial


def invented_state(protocol: str, rng: random.Random, replicas: int) -> dict[str, dict[str, Any]]:
    """Draw a small state without regard to the rules."""
    initial: dict[str, dict[str, Any]] = {}
    for number in range(1, replicas + 1):
        votes = [f"{rng.randint(1, 3)} x={rng.randint(1, 2)}" for _ in range(rng.randint(0, 3))]
        if protocol == "singledecree":
            one: dict[str, Any] = dict(zip(("accepted", "value"), "".join(votes[:1]).split(), strict=False))
        elif protocol == "multipaxos":
            one = {"log": [rng.choices((vote, f"{vote}*", None), (6, 1, 2))[0] for vote in votes]}
        else:
            terms = [1, *sorted(rng.randint(1, 4) for _ in votes)]
            one = {"log": [f"{term} x={term}{index}" for index, term in enumerate(terms)]}
            one |= {"commit": rng.randint(0, len(terms))} if rng.random() < 0.3 else {}
            one |= {"vote": f"s{rng.randint(1, replicas)}"} if rng.random() < 0.2 else {}
        if rng.random() < 0.4:
            one["term" if protocol == "raft" else "promised"] = rng.randint(1, 5)
        if protocol != "singledecree" and rng.random() < 0.25:
            one["leader"] = True
        initial[f"{'a' if protocol == 'singledecree' else 's'}{number}"] = one | {"down": rng.random() < 0.1}
    return initial


def accepted_state(protocol: str, rng: random.Random, replicas: int) -> dict[str, dict[str, Any]]:
    scenario = load_shipped(f"textbook-{protocol}", {"replicas": replicas})
    while True:
        initial = invented_state(protocol, rng, replicas)
        if not examine(scenario, initial).problems:
            return initial


@pytest.mark.slow
@pytest.mark.parametrize("protocol", PROTOCOLS)
@pytest.mark.parametrize("seed", SEEDS)
def test_accepted_states_stay_safe_under_any_schedule(protocol: str, seed: int) -> None:
    rng = random.Random(seed)
    for replicas in range(1, 6):
        settings: dict[str, Any] = {"replicas": replicas, "initial": accepted_state(protocol, rng, replicas)}
        if protocol != "singledecree":
            settings |= {
                "reads": rng.choice(("log", "read-index", "lease")),
                "consensus.pre_vote": rng.random() < 0.3,
            }
        if protocol == "raft":
            settings["consensus.entries_max"] = rng.choice((1, 64))
        run = CheckedRun(f"textbook-{protocol}", settings, seed, LiveHistory())
        for _ in range(rng.choice((0, 150))):
            run.attempt(random_command(rng, run.state))
            run.advance(rng.choice((0, 0, 0, 20)))
        run.attempt({"type": "heal-everything"})
        run.do("set-delivery", manual=False)
        run.advance(15)
        run.attempt({"type": "get-key", "client": "w1", "key": "x"})
        run.advance(5)


def test_state_is_on_the_disks_and_survives_a_restart() -> None:
    initial = {"s1": {"term": 4, "log": [1, 1, 4]}, "s2": {"term": 3, "log": [1, 1, 2, 3], "down": True}}
    run = CheckedRun("raft", {"initial": initial})
    given = dict(run.state["vote"])
    assert [given[f"{index}/s2"]["ballot"][0] for index in range(1, 5)] == [1, 1, 2, 3]
    assert run.state["node"]["s2"]["state"] == "down"
    run.do("kill-node", node="s1")
    run.do("restart-node", node="s1")
    run.do("restart-node", node="s2")
    assert (run.state["vote"], run.state["node"]["s1"]["promised"]) == (given, [4, "s1"])
    run.advance(20)
    assert run.state["memory"][run.leader]["leading"]


@pytest.mark.parametrize("protocol", ["raft", "multipaxos"])
def test_given_leader_repairs_the_logs_and_serves_the_given_writes(protocol: str) -> None:
    initial = {"s1": {"log": ["1 x=1", "1 x=2"], "leader": True}, "s2": {"log": ["1 x=1"]}}
    run = CheckedRun(f"textbook-{protocol}", {"initial": initial, "manual_delivery": False}, 1, LiveHistory())
    run.advance(5)
    run.do("get-key", client="w1", key="x")
    run.advance(5)
    assert (run.leader, run.events(OperationEnded)[-1].result) == ("s1", "2")


def test_single_decree_proposer_adopts_the_given_value_among_any_number_of_acceptors() -> None:
    initial = {f"a{n}": {"accepted": "4.p1", "value": "blue"} for n in (1, 2, 3)}
    run = CheckedRun("single-decree", {"replicas": 4, "initial": initial})
    assert run.state["configuration"]["current"]["members"] == ["a1", "a2", "a3", "a4"]
    run.do("propose-value", node="p1", value="red")
    run.advance(5)
    assert run.state["memory"]["p1"]["ballot"] == [5, "p1"]
    assert run.state["memory"]["l1"]["decided"] == [["propose", "blue"]]


def test_given_entry_can_be_followed_until_it_is_committed() -> None:
    initial = {"s1": {"log": ["2 x=1"], "leader": True}, "s2": {"log": [2]}}
    run = FollowedRun("textbook-raft", settings={"initial": initial}, start_s=1)
    run.do("time-out-node", node="s1", timer="heartbeat")
    for _ in range(2):
        run.do("deliver-message", message={})
    codes = [step.code for step in run.follow(slot=1, round=2, node="s1").steps]
    assert codes[0] == "given"
    assert {"stored", "chosen"} <= set(codes)


def test_exported_history_accounts_for_the_given_writes() -> None:
    run = CheckedRun("textbook-raft", {"replicas": 1, "initial": {"s1": {"log": ["1 x=7"], "leader": True}}})
    run.do("get-key", client="w1", key="x")
    for _ in range(2):
        run.do("deliver-message", message={})
    wire = [msgspec.msgpack.decode(encode_entry(entry)) for entry in run.entries]
    report = json.loads(check_operations([entry for entry in wire if entry[3][0] in TAGS], None, True))
    assert (report["verdict"], report["operations"][-1]["result"]) == ("valid", "7")
    assert ':f :write, :value ["x" "7"]' in next(jepsen.edn(map(entry_as_dict, wire)))
