"""Conditions on nodes, the network and the event log."""

from __future__ import annotations

from app.checking.health import assess
from app.checking.health.effects import effect_of
from app.checking.health.links import Links
from app.teaching.script import queries
from app.teaching.script.conditions.base import Condition, Result, Scope, flag, nodes, number, text, texts
from app.teaching.script.scene import Scene


def machines(scene: Scene, count: int, scope: Scope) -> Result:
    """The cluster has exactly N nodes, in any role."""
    observed = len(scene.state["node"])
    return observed == count, observed


def all_up(scene: Scene, expected: bool, scope: Scope) -> Result:
    """No node is down or paused."""
    stopped = {
        node: fields["state"] for node, fields in scene.state["node"].items() if fields["state"] != "up"
    }
    return (not stopped) == expected, stopped or True


def up(scene: Scene, count: int, scope: Scope) -> Result:
    """Exactly N voters are running."""
    observed = len(queries.running_voters(scene.state))
    return observed == count, observed


def down(scene: Scene, names: list[str], scope: Scope) -> Result:
    """The given nodes are down."""
    states = {node: queries.node_state(scene.state, node) for node in names}
    return all(state == "down" for state in states.values()), states


def paused(scene: Scene, names: list[str], scope: Scope) -> Result:
    """The given nodes are paused."""
    states = {node: queries.node_state(scene.state, node) for node in names}
    return all(state == "paused" for state in states.values()), states


def alive(scene: Scene, names: list[str], scope: Scope) -> Result:
    """The given nodes are neither down nor paused."""
    states = {node: queries.node_state(scene.state, node) for node in names}
    return all(state == "up" for state in states.values()), states


def isolated(scene: Scene, names: list[str], scope: Scope) -> Result:
    """The given nodes are running, but have no working link to any other node."""
    links, others = Links(scene.state), [node for node in scene.state["node"] if node not in names]
    reached = [other for other in others if any(links.connected(node, other) for node in names)]
    return (False, reached) if reached else alive(scene, names, scope)


def voters(scene: Scene, count: int, scope: Scope) -> Result:
    """The current configuration has exactly N voters."""
    observed = len(queries.voters(scene.state))
    return observed == count, observed


def may_fail(scene: Scene, count: int, scope: Scope) -> Result:
    """Any N more replicas can fail without stopping commits."""
    observed = assess(scene.state).may_fail
    return observed == count, observed


def whole_network(scene: Scene, expected: bool, scope: Scope) -> Result:
    """There is no partition and no cut link."""
    cutting = any(
        effect_of(fault["fault"]) == "cuts-links" for fault in scene.state.get("fault", {}).values()
    )
    observed = not (cutting or scene.state.get("partition") or scene.state.get("cut"))
    return observed == expected, observed


def flying(scene: Scene, kind: str, scope: Scope) -> Result:
    """A message of this type is in flight, from `proposer` if that is given."""
    messages = scene.state.get("message", {}).values()
    kinds = {message["kind"] for message in messages if scope.proposer in ("", message["src"])}
    return kind in kinds, sorted(kinds)


def happened(scene: Scene, tags: list[str], scope: Scope) -> Result:
    """An event of each given type, such as `leader-elected`, has occurred since the step began."""
    counts = {tag: scene.progress.events[tag] for tag in tags}
    return all(counts.values()), counts


def broken(scene: Scene, count: int, scope: Scope) -> Result:
    """The checkers have found exactly N invariant violations since the script began."""
    return len(scene.violations) == count, [verdict.check for verdict in scene.violations]


def bugs_at_least(scene: Scene, count: int, scope: Scope) -> Result:
    """At least N of those violations are not explained by a fault outside the protocol's failure model."""
    observed = sum(not verdict.assumption for verdict in scene.violations)
    return observed >= count, observed


def violated(scene: Scene, check: str, scope: Scope) -> Result:
    """One of those violations is of this invariant, such as `agreement`."""
    observed = sorted({verdict.check for verdict in scene.violations})
    return check in observed, observed


CLUSTER = (
    Condition(machines, number),
    Condition(all_up, flag),
    Condition(up, number),
    Condition(down, nodes),
    Condition(paused, nodes),
    Condition(alive, nodes),
    Condition(isolated, nodes),
    Condition(voters, number),
    Condition(may_fail, number),
    Condition(whole_network, flag),
    Condition(flying, text),
    Condition(happened, texts),
    Condition(broken, number),
    Condition(bugs_at_least, number),
    Condition(violated, text),
)
