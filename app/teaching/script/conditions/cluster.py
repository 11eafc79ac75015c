"""Conditions on nodes, the network and the event log."""

from __future__ import annotations

from typing import Any

from app.checking.health import assess
from app.checking.health.effects_gen import EFFECTS
from app.checking.health.links import Links
from app.teaching.script import queries
from app.teaching.script.conditions.base import Condition, Result, Scope, flag, nodes, number, text, texts
from app.teaching.script.errors import ScriptError
from app.teaching.script.scene import Scene
from app.vocabulary.fault_effects import DISCONNECTING
from app.world.registry import COMMANDS


def machines(scene: Scene, count: int, scope: Scope) -> Result:
    """The cluster has exactly N nodes."""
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


def up_at_least(scene: Scene, count: int, scope: Scope) -> Result:
    """At least N voters are running."""
    observed = len(queries.running_voters(scene.state))
    return observed >= count, observed


def in_touch(scene: Scene, count: int, scope: Scope) -> Result:
    """The best-connected running voter reaches exactly N running voters, including itself."""
    links, running = Links(scene.state), queries.running_voters(scene.state)
    reached = [sum(other == node or links.connected(node, other) for other in running) for node in running]
    return max(reached, default=0) == count, max(reached, default=0)


def down(scene: Scene, names: list[str], scope: Scope) -> Result:
    """These nodes are down."""
    states = {node: queries.node_state(scene.state, node) for node in names}
    return all(state == "down" for state in states.values()), states


def paused(scene: Scene, names: list[str], scope: Scope) -> Result:
    """These nodes are paused."""
    states = {node: queries.node_state(scene.state, node) for node in names}
    return all(state == "paused" for state in states.values()), states


def alive(scene: Scene, names: list[str], scope: Scope) -> Result:
    """These nodes are neither down nor paused."""
    states = {node: queries.node_state(scene.state, node) for node in names}
    return all(state == "up" for state in states.values()), states


def isolated(scene: Scene, names: list[str], scope: Scope) -> Result:
    """These nodes are running, but have no working link to any other node."""
    links, others = Links(scene.state), [node for node in scene.state["node"] if node not in names]
    reached = [other for other in others if any(links.connected(node, other) for node in names)]
    return (False, reached) if reached else alive(scene, names, scope)


def voters(scene: Scene, count: int, scope: Scope) -> Result:
    """The current configuration has exactly N voters."""
    observed = len(queries.voters(scene.state))
    return observed == count, observed


def members(scene: Scene, names: list[str], scope: Scope) -> Result:
    """Exactly these nodes are the voters."""
    observed = sorted(queries.voters(scene.state))
    return observed == sorted(names), observed


def may_fail(scene: Scene, count: int, scope: Scope) -> Result:
    """Any N more replicas can fail without stopping commits."""
    observed = assess(scene.state).may_fail
    return observed == count, observed


def may_fail_at_least(scene: Scene, count: int, scope: Scope) -> Result:
    """At least N more replicas can fail without stopping commits."""
    observed = assess(scene.state).may_fail
    return observed >= count, observed


def whole_network(scene: Scene, expected: bool, scope: Scope) -> Result:
    """There is no partition and no cut link."""
    cutting = any(
        EFFECTS.get(fault["fault"]) in DISCONNECTING for fault in scene.state.get("fault", {}).values()
    )
    observed = not (cutting or scene.state.get("partition") or scene.state.get("cut"))
    return observed == expected, observed


def flying(scene: Scene, kind: str, scope: Scope) -> Result:
    """A message of this type is in flight, from `proposer` if that is given."""
    messages = scene.state.get("message", {}).values()
    kinds = {message["kind"] for message in messages if scope.proposer in ("", message["src"])}
    return kind in kinds, sorted(kinds)


def _selector(scene: Scene, value: Any) -> dict[str, list[str]]:
    """Parse the `kind`, `src` and `dst` of messages."""
    if not isinstance(value, dict) or value.keys() - {"kind", "src", "dst"}:
        raise ScriptError("script-expected-selector")
    return {name: (texts if name == "kind" else nodes)(scene, wanted) for name, wanted in value.items()}


def in_flight(scene: Scene, selector: dict[str, list[str]], scope: Scope) -> Result:
    """A matching message is in flight or waiting: `{kind: accept, src: p1, dst: [a1, a2]}`."""
    messages = scene.state.get("message", {}).values()
    holds = any(all(one[name] in wanted for name, wanted in selector.items()) for one in messages)
    return holds, sorted({f"{one['kind']} {one['src']}>{one['dst']}" for one in messages})


def happened(scene: Scene, tags: list[str], scope: Scope) -> Result:
    """An event of each given type, such as `leader-elected`, has occurred in this step."""
    counts = {tag: scene.progress.events[tag] for tag in tags}
    return all(counts.values()), counts


def _command(scene: Scene, value: Any) -> dict[str, Any]:
    """Parse some of the fields of a command."""
    if not isinstance(value, dict) or value.get("type") not in COMMANDS:
        raise ScriptError("script-expected-command")
    return value


def commanded(scene: Scene, fields: dict[str, Any], scope: Scope) -> Result:
    """A command with these fields has been accepted in this step: `{type: kill-node, node: s1}`."""
    commands = scene.progress.commands
    holds = any(all(one.get(name) == value for name, value in fields.items()) for one in commands)
    return holds, [one["type"] for one in commands]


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
    Condition(up_at_least, number),
    Condition(in_touch, number),
    Condition(down, nodes),
    Condition(paused, nodes),
    Condition(alive, nodes),
    Condition(isolated, nodes),
    Condition(voters, number),
    Condition(members, nodes),
    Condition(may_fail, number),
    Condition(may_fail_at_least, number),
    Condition(whole_network, flag),
    Condition(flying, text),
    Condition(in_flight, _selector),
    Condition(happened, texts),
    Condition(commanded, _command),
    Condition(broken, number),
    Condition(bugs_at_least, number),
    Condition(violated, text),
)
