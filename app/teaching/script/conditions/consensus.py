"""Conditions on leaders, votes, the log and client operations."""

from __future__ import annotations

from app.teaching.script import queries
from app.teaching.script.conditions.base import (
    Condition,
    Result,
    Scope,
    flag,
    flag_or_nodes,
    nodes,
    number,
    numbers,
    text,
)
from app.teaching.script.scene import Scene
from app.vocabulary.ids import SECOND

PHASES = ("prepare", "accept", "decided", "done")
LEVEL_SLOTS = 3
"""Replicas count as level within this many slots, because clients keep writing."""


def leader(scene: Scene, expected: bool | list[str], scope: Scope) -> Result:
    """A leader is ready and reaches a quorum (`true`), none does (`false`), or it is one of these nodes."""
    observed = queries.leader(scene.state)
    holds = bool(observed) == expected if isinstance(expected, bool) else observed in expected
    return holds, observed or False


def leader_other_than(scene: Scene, names: list[str], scope: Scope) -> Result:
    """There is a leader, and it is none of these nodes."""
    observed = queries.leader(scene.state)
    return observed not in ("", *names), observed or None


def _roles(scene: Scene, names: list[str]) -> dict[str, str | None]:
    return {node: queries.memory(scene.state, node).get("role") for node in names}


def no_longer_leads(scene: Scene, names: list[str], scope: Scope) -> Result:
    """None of these nodes considers itself leader."""
    roles = _roles(scene, names)
    return "leader" not in roles.values(), roles


def holds_itself_leader(scene: Scene, names: list[str], scope: Scope) -> Result:
    """These nodes consider themselves leader, quorum or not."""
    roles = _roles(scene, names)
    return all(role == "leader" for role in roles.values()), roles


def role(scene: Scene, expected: str, scope: Scope) -> Result:
    """Node `of` has this role, such as `follower` or `candidate`."""
    observed = queries.memory(scene.state, scope.of).get("role")
    return observed == expected, observed


def term(scene: Scene, expected: int, scope: Scope) -> Result:
    """Node `of` is in this Raft term."""
    observed = queries.term(scene.state, scope.of)
    return observed == expected, observed


def nobody_leads(scene: Scene, expected: bool, scope: Scope) -> Result:
    """No node considers itself leader."""
    leaders = [node for node, role in _roles(scene, list(scene.state["node"])).items() if role == "leader"]
    return (not leaders) == expected, leaders


def same_ballot(scene: Scene, expected: bool, scope: Scope) -> Result:
    """All running voters follow the same leader."""
    alive = queries.running_voters(scene.state)
    leaders = {queries.memory(scene.state, node).get("leader", "") for node in alive}
    return (len(leaders) == 1 and "" not in leaders) == expected, sorted(leaders)


def replicas_level(scene: Scene, expected: bool, scope: Scope) -> Result:
    """All running voters have applied the log to within three slots of each other."""
    slots = {node: queries.applied(scene.state, node) for node in queries.running_voters(scene.state)}
    level = bool(slots) and max(slots.values()) - min(slots.values()) <= LEVEL_SLOTS
    return level == expected, slots


def slots_decided(scene: Scene, count: int, scope: Scope) -> Result:
    """At least N slots have been decided in this step."""
    observed = queries.last_slot(scene.state) - scene.slot_before
    return observed >= count, observed


def stalled_at_least(scene: Scene, seconds: int, scope: Scope) -> Result:
    """This step has had N seconds without a commit."""
    observed = scene.progress.longest_stall_us(scene.now_us) // SECOND
    return observed >= seconds, observed


def decides(scene: Scene, names: list[str], scope: Scope) -> Result:
    """These nodes have applied a slot that was undecided when the step began."""
    new_slots = {node: max(0, queries.applied(scene.state, node) - scene.slot_before) for node in names}
    return all(new_slots.values()), new_slots


def applied_at_least(scene: Scene, slot: int, scope: Scope) -> Result:
    """Node `of` has applied the log up to slot N."""
    observed = queries.applied(scene.state, scope.of)
    return observed >= slot, observed


def in_log(scene: Scene, word: str, scope: Scope) -> Result:
    """Some replica has voted for a value that mentions this word."""
    found = queries.slot_of(scene.state, word) > 0
    return found, found


def stored_on(scene: Scene, names: list[str], scope: Scope) -> Result:
    """Exactly these nodes have a log entry on disk that mentions the word `value`. `[]` means none."""
    observed = queries.holders(scene.state, str(scope.value))
    return observed == sorted(names), observed


def can_commit(scene: Scene, index: int, scope: Scope) -> Result:
    """Under manual delivery, a majority has confirmed entry N to the Raft leader `of`, or has not yet left its term."""
    voters, own = queries.voters(scene.state), queries.term(scene.state, scope.of)
    confirmed = scene.confirmations.followers(f"{own}.{scope.of}", index)
    able = [node for node in voters if node in confirmed or queries.term(scene.state, node) <= own]
    return len(able) > len(voters) // 2, able


def log_shorter_than(scene: Scene, names: list[str], scope: Scope) -> Result:
    """The log of `of` ends before that of each given node."""
    ends = {node: queries.log_end(scene.state, node) for node in (scope.of, *names)}
    return all(ends[scope.of] < ends[node] for node in names), ends


def log(scene: Scene, terms: list[int], scope: Scope) -> Result:
    """The log of `of` has these terms, or ballot rounds, with 0 for a hole: `[1, 0, 2]`."""
    observed = queries.log_terms(scene.state, scope.of)
    return observed == terms, observed


def quorum_without(scene: Scene, names: list[str], scope: Scope) -> Result:
    """In this step, a quorum with none of these nodes has chosen a value."""
    quorums = scene.progress.quorums
    return any(quorum.isdisjoint(names) for quorum in quorums), sorted(map(sorted, quorums))


def served(scene: Scene, count: int, scope: Scope) -> Result:
    """At least N client operations have succeeded in this step."""
    observed = queries.served(scene.state) - scene.served_before
    return observed >= count, observed


def returned(scene: Scene, expected: str, scope: Scope) -> Result:
    """An operation of the client `of` has succeeded in this step, and the latest one returned this value."""
    observed = scene.progress.results.get(scope.of)
    return observed == expected, observed


def answered_at_least(scene: Scene, percent: int, scope: Scope) -> Result:
    """At least N percent of the client operations in this step got a response."""
    observed = scene.progress.answered_percent(scene.now_us)
    return observed >= percent, observed


def key(scene: Scene, name: str, scope: Scope) -> Result:
    """This key in the store has the value `value`."""
    observed = queries.stored_value(scene.state, name)
    return observed == str(scope.value), observed


def reached(scene: Scene, phase: str, scope: Scope) -> Result:
    """`proposer` is in this phase or a later one (`prepare`, `accept`, `decided`, `done`), or is `waiting` to retry."""
    observed = queries.memory(scene.state, scope.proposer).get("phase", "")
    later = observed in PHASES and phase in PHASES and PHASES.index(observed) >= PHASES.index(phase)
    return observed == phase or later, observed or "idle"


def wants(scene: Scene, value: str, scope: Scope) -> Result:
    """`proposer` has been asked to propose this value since it last started."""
    observed = queries.value_text(queries.memory(scene.state, scope.proposer).get("wants"))
    return observed == value, observed


def promised_at_least(scene: Scene, count: int, scope: Scope) -> Result:
    """At least N acceptors have promised the latest ballot of `proposer`."""
    observed = len(queries.promisers(scene.state, scope.proposer))
    return observed >= count, observed


def reported_by(scene: Scene, names: list[str], scope: Scope) -> Result:
    """Exactly these nodes have a promise in flight that reports a value with the word `value`."""
    replies = scene.state.get("reply", {})
    observed = {
        message["src"]
        for message_id, message in scene.state.get("message", {}).items()
        for report in replies.get(message_id, {}).get("reported", ())
        if any(str(scope.value) in label for label in report["value"])
    }
    return observed == set(names), sorted(observed)


def ballot(scene: Scene, expected: str, scope: Scope) -> Result:
    """The latest ballot of `proposer` is this one, such as `1.p1`."""
    observed = queries.ballot(scene.state, scope.proposer)
    return observed == expected, observed


def voted_in(scene: Scene, expected: str, scope: Scope) -> Result:
    """The last vote in the log of `of` has this ballot."""
    vote = scene.state.get("vote", {}).get(f"{queries.log_end(scene.state, scope.of)}/{scope.of}", {})
    observed = queries.ballot_text(vote.get("ballot"))
    return observed == expected, observed


def voted(scene: Scene, count: int, scope: Scope) -> Result:
    """At least N acceptors have voted for `value`."""
    observed = list(queries.votes(scene.state).values()).count(str(scope.value))
    return observed >= count, observed


def learned(scene: Scene, expected: bool, scope: Scope) -> Result:
    """Every running learner has saved the decision."""
    values = queries.learned(scene.state)
    return (bool(values) and all(values)) == expected, values


def decision(scene: Scene, value: str, scope: Scope) -> Result:
    """The learners know this value to be chosen; `""` means that they know of none."""
    observed = queries.decision(scene.state)
    return observed == value, observed


CONSENSUS = (
    Condition(leader, flag_or_nodes),
    Condition(leader_other_than, nodes),
    Condition(no_longer_leads, nodes),
    Condition(holds_itself_leader, nodes),
    Condition(role, text, needs="of"),
    Condition(term, number, needs="of"),
    Condition(nobody_leads, flag),
    Condition(same_ballot, flag),
    Condition(replicas_level, flag),
    Condition(slots_decided, number),
    Condition(stalled_at_least, number),
    Condition(decides, nodes),
    Condition(applied_at_least, number, needs="of"),
    Condition(in_log, text),
    Condition(stored_on, nodes, needs="value"),
    Condition(can_commit, number, needs="of"),
    Condition(log_shorter_than, nodes, needs="of"),
    Condition(log, numbers, needs="of"),
    Condition(quorum_without, nodes),
    Condition(served, number),
    Condition(returned, text, needs="of"),
    Condition(answered_at_least, number),
    Condition(key, text, needs="value"),
    Condition(reached, text, needs="proposer"),
    Condition(wants, text, needs="proposer"),
    Condition(promised_at_least, number, needs="proposer"),
    Condition(reported_by, nodes, needs="value"),
    Condition(ballot, text, needs="proposer"),
    Condition(voted_in, text, needs="of"),
    Condition(voted, number, needs="value"),
    Condition(learned, flag),
    Condition(decision, text),
)
