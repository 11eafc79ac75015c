"""Ideas for the replicas and their clients."""

from __future__ import annotations

from collections import Counter
from math import ceil

from app.experiments.repeat.change import Change
from app.experiments.repeat.ideas.case import Case, Found, Suggestion
from app.experiments.repeat.plan import OPERATIONS, Plain, election_us
from app.experiments.repeat.resolve import ZONES
from app.faults import commands_with
from app.scenarios.topology import round_trips, voters
from app.vocabulary.ids import MS, SECOND
from app.world.scenario import Scenario


def shorter_timeout(case: Case) -> Found:
    settings, heartbeat_us = _scaled_timeout(case, 0.5), case.consensus.get("heartbeat_us", 0)
    if 3 * heartbeat_us > case.consensus.get("election_us_min", 0):
        settings["heartbeat"] = f"{heartbeat_us // 2}us"
    return case.configure("shorter-timeout", settings)


def longer_timeout(case: Case) -> Found:
    """Leave time for two round trips and two disk syncs, and at least triple the timeout."""
    delays_us = [step.commands[0].get("delay_us", 0) for step in case.of_type(*commands_with("slows-links"))]
    round_trip_us = max(round_trips(case.scenario).values(), default=0) + 2 * max(delays_us, default=0)
    slow_disks = case.of_type(*commands_with("slows-disk"))
    slowdown = max((step.commands[0].get("times", 1) for step in slow_disks), default=1)
    needed_us = 2 * (round_trip_us + slowdown * max(case.scenario.disk.fsync_us))
    factor = max(3, ceil(needed_us / case.consensus.get("election_us_min", SECOND)))
    settings = _scaled_timeout(case, factor) | _first_leader(case, factor)
    return case.configure("longer-timeout", settings, count=factor)


def _first_leader(case: Case, factor: int) -> Plain:
    """Start with a leader if a longer timeout could delay the first election past the first action."""
    scenario = case.scenario
    is_prompted = case.consensus.get("pre_vote") is False and scenario.opening
    first_us = min((step.at_us for step in case.steps), default=0)
    shortest_us = case.consensus.get("election_us_min", SECOND)
    if scenario.initial or is_prompted or not shortest_us < first_us < (factor + 1) * election_us(scenario):
        return {}
    nodes = [machine.node for machine in scenario.machines if machine.role == "storage" and not machine.spare]
    leader = nodes[-1 if scenario.opening else 0]  # An opening times out the first, which would depose it.
    elected: Plain = {"term": 1} if scenario.protocol == "raft" else {"promised": f"1.{leader}"}
    return {"initial": {node: elected | {"leader": node == leader} for node in nodes}}


def wider_timeout(case: Case) -> Found:
    """Candidates whose timeouts are nearly equal keep splitting the vote."""
    shortest_us, longest_us = case.consensus["election_us_min"], case.consensus["election_us_max"]
    if 2 * longest_us < 3 * shortest_us:
        settings = {"election_timeout": f"{shortest_us}us-{2 * shortest_us}us"}
        yield from case.configure("wider-timeout", settings, from_us=shortest_us, to_us=2 * shortest_us)


def _scaled_timeout(case: Case, factor: float) -> Plain:
    spans_us = (case.consensus.get(f"election_us_{end}", 0) for end in ("min", "max"))
    return {"election_timeout": "-".join(f"{round(factor * span_us / MS)}ms" for span_us in spans_us)}


def pre_vote(case: Case) -> Found:
    if case.consensus.get("pre_vote") is False:
        yield from case.configure("pre-vote", {"consensus.pre_vote": True})


def check_quorum(case: Case) -> Found:
    """Add pre-vote too. Without it, the leader that stepped down forces an election when it returns."""
    if case.consensus.get("check_quorum") is not False:
        return
    settings = {"consensus.check_quorum": True}
    if case.consensus.get("pre_vote") is False:
        yield from case.configure("check-quorum-pre-vote", settings | {"consensus.pre_vote": True})
    else:
        yield from case.configure("check-quorum", settings)


def more_replicas(case: Case) -> Found:
    """Suggest an odd number that can outvote those that were lost."""
    count = max(len(voters(case.scenario)) + 1, 2 * len(case.lost_nodes("storage"))) | 1
    return case.configure("replicas", {"replicas": count}, total=count)


def fewer_replicas(case: Case) -> Found:
    """A leader spends CPU time on the messages of every follower."""
    if case.scenario.cpu.message_us and len(voters(case.scenario)) > 3:
        yield from case.configure("replicas", {"replicas": 3}, total=3)


def faster_cpu(case: Case) -> Found:
    """Only a cost that is noticeable within a heartbeat interval is worth reducing."""
    cost_us = case.scenario.cpu.message_us
    is_overloaded = case.episode and case.episode.reason == "overloaded"
    if cost_us >= 4 and (is_overloaded or 100 * cost_us > case.consensus.get("heartbeat_us", SECOND)):
        yield from case.configure("faster-cpu", {"cpu.message_us": f"{cost_us // 4}us"})


def learner(case: Case) -> Found:
    """A learner does not raise the quorum. The faults that hit the new replica still do, although it is no follower."""
    additions = case.of_type("add-replica")
    added = {step.commands[0]["node"] for step in additions}
    if additions and not case.of_type("add-learner"):
        fields = {"type": "add-learner", "quorum1": None, "quorum2": None}
        pinned = [step.number for step in case.steps if not added.isdisjoint(step.roles)]
        yield Suggestion("learner", Change(edit={step.number: fields for step in additions}, pin=pinned))


def majority_quorums(case: Case) -> Found:
    if case.consensus.get("quorum1") or case.consensus.get("quorum2"):
        yield from case.configure("majorities", {"quorum1": "majority", "quorum2": "majority"})


def replicas_by_zone(scenario: Scenario) -> Counter[str]:
    return Counter(one.zone for one in scenario.machines if one.role == "storage" and not one.spare)


def zones(case: Case) -> Found:
    """Place the replicas so that no zone has half of them."""
    lost = [step.group.about for step in case.steps if step.group and step.group.kind in ZONES]
    if not lost:
        return
    kind = "regions" if case.scenario.network.regions else "zones"
    replicas = len(voters(case.scenario))
    if count := {1: 3, 2: 3, 4: 5}.get(replicas):
        yield from case.configure("odd-spread", {kind: 3, "replicas": count}, total=count, kind=kind)
    elif len(case.scenario.zones()) < 3:
        yield from case.configure(kind, {kind: 3})
    elif any(2 * replicas_by_zone(case.scenario)[zone] >= replicas for zone in lost):
        zone_count = len(case.scenario.zones())
        share, extra = divmod(replicas, zone_count)
        placement = "+".join(str(share + (index < extra)) for index in range(zone_count))
        yield from case.configure("even", {"placement": placement})


def faster_disk(case: Case) -> Found:
    sync_us = max(case.scenario.disk.fsync_us)
    is_overloaded = case.episode and case.episode.reason == "overloaded"
    is_slow = 4 * sync_us > case.consensus.get("heartbeat_us", SECOND)
    if is_overloaded or is_slow or case.of_type(*commands_with("slows-disk")):
        yield from case.configure("disk", {"disk_sync": f"{max(1, min(sync_us // 10, 10 * MS))}us"})


def larger_batches(case: Case) -> Found:
    size = 8 * case.consensus.get("batch_max", 1)
    return case.configure("batches", {"batch_size": size}, total=size)


def read_index(case: Case) -> Found:
    if case.consensus.get("reads") == "log":
        yield from case.configure("read-index", {"reads": "read-index"})


def reads_without_lease(case: Case) -> Found:
    """A lease can outlive its leadership if a clock is wrong. The stale read is a violation, and has no episode."""
    if case.consensus.get("reads") == "lease" and case.of_type(*commands_with("shifts-clock"), "pause-node"):
        yield from case.configure("no-lease", {"reads": "read-index"})


def authentication(case: Case) -> Found:
    settings = {} if case.scenario.network.authentication else {"network.authentication": True}
    switches = [step.number for step in case.of_type("set-authentication")]
    yield Suggestion("authentication", Change(settings, switches))


def leader_reads(case: Case) -> Found:
    return _unset(case, "leader-reads", "replica")


def any_replica(case: Case) -> Found:
    return _unset(case, "any-replica", "via")


def _unset(case: Case, code: str, field: str) -> Found:
    if edit := {
        step.number: {field: None} for step in case.of_type(*OPERATIONS) if step.commands[0].get(field)
    }:
        yield Suggestion(code, Change(edit=edit))
