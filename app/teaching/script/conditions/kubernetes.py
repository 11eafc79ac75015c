"""Conditions on Kubernetes objects and running containers."""

from __future__ import annotations

import re
from typing import Any

from app.teaching.script import queries
from app.teaching.script.conditions.base import Condition, Result, Scope, flag, nodes, number, text
from app.teaching.script.errors import ScriptError
from app.teaching.script.scene import Scene

_COMPARISON = re.compile(r"(\S+) (?:(=) (\S+)|([<>]=) (-?[0-9]+(?:\.[0-9]+)?))")


def job_exists(scene: Scene, job: str, scope: Scope) -> Result:
    """A Job of this name exists."""
    jobs = list(scene.state.get("Job", {}))
    return f"default/{job}" in jobs, jobs


def job_done(scene: Scene, job: str, scope: Scope) -> Result:
    """This Job is complete."""
    fields = queries.kubernetes_object(scene.state, f"Job/default/{job}").get("status", {})
    reached = [item["type"] for item in fields.get("conditions", ()) if item["status"] == "True"]
    return "Complete" in reached, reached or {"succeeded": fields.get("succeeded", 0)}


def pods(scene: Scene, count: int, scope: Scope) -> Result:
    """Exactly N pods exist, including finished ones."""
    observed = len(queries.pods(scene.state, scope.job))
    return observed == count, observed


def pending_at_least(scene: Scene, count: int, scope: Scope) -> Result:
    """At least N pods are not bound to a node."""
    observed = queries.pending(scene.state, scope.job)
    return observed >= count, observed


def pending_at_most(scene: Scene, count: int, scope: Scope) -> Result:
    """At most N pods are not bound to a node."""
    observed = queries.pending(scene.state, scope.job)
    return observed <= count, observed


def bound_at_least(scene: Scene, count: int, scope: Scope) -> Result:
    """At least N pods are bound to a node."""
    observed = sum(bool(pod["spec"].get("nodeName")) for pod in queries.pods(scene.state, scope.job))
    return observed >= count, observed


def pods_running_at_least(scene: Scene, count: int, scope: Scope) -> Result:
    """At least N pods are in the phase `Running`."""
    observed = sum(queries.phase(pod) == "Running" for pod in queries.pods(scene.state, scope.job))
    return observed >= count, observed


def running_at_least(scene: Scene, count: int, scope: Scope) -> Result:
    """At least N containers are running, according to the kubelets."""
    observed = queries.running(scene.state, scope.job)
    return observed >= count, observed


def running_at_most(scene: Scene, count: int, scope: Scope) -> Result:
    """At most N containers are running, according to the kubelets."""
    observed = queries.running(scene.state, scope.job)
    return observed <= count, observed


def on_each_node(scene: Scene, count: int, scope: Scope) -> Result:
    """Every compute node that is up runs at least N containers."""
    counts = queries.containers_on_live_nodes(scene.state)
    return all(observed >= count for observed in counts.values()), counts


def empty(scene: Scene, names: list[str], scope: Scope) -> Result:
    """No container is running on these nodes."""
    counts = {node: len(queries.memory(scene.state, node).get("running", ())) for node in names}
    return not any(counts.values()), counts


def no_pods_on(scene: Scene, names: list[str], scope: Scope) -> Result:
    """Every pod on these nodes has finished or is being deleted."""
    active = [
        pod["metadata"].get("name")
        for pod in queries.pods(scene.state, scope.job)
        if pod["spec"].get("nodeName") in names
        and pod["metadata"].get("deletionTimestamp") is None
        and queries.phase(pod) not in queries.FINISHED_PHASES
    ]
    return not active, active


def _comparison(scene: Scene, value: Any) -> list[str]:
    """Parse `field operator value`."""
    match = _COMPARISON.fullmatch(str(value))
    if match is None:
        raise ScriptError("script-expected-comparison")
    return [part for part in match.groups() if part]


def tainted(scene: Scene, names: list[str], scope: Scope) -> Result:
    """Each of these nodes has a taint."""
    specs = {node: queries.kubernetes_object(scene.state, f"Node/{node}").get("spec", {}) for node in names}
    observed = {node: [taint["key"] for taint in spec.get("taints", ())] for node, spec in specs.items()}
    return all(observed.values()), observed


def status(scene: Scene, comparison: list[str], scope: Scope) -> Result:
    """Object `of` exists and its status matches: `availableReplicas >= 4`, `size <= 0`, `phase = Running`."""
    field, operator, value = comparison
    target = queries.kubernetes_object(scene.state, scope.of)
    if not target:
        return False, None
    observed = target.get("status", {}).get(field, 0)
    if operator == "=":
        return str(observed) == value, observed
    if not isinstance(observed, int | float):
        return False, observed
    return (observed >= float(value) if operator == ">=" else observed <= float(value)), observed


def condition(scene: Scene, expected: str, scope: Scope) -> Result:
    """A condition of `of` has this status or reason: `Ready=Unknown`."""
    kind, _, value = expected.partition("=")
    reported = queries.kubernetes_object(scene.state, scope.of).get("status", {}).get("conditions", ())
    observed = [
        part for item in reported if item["type"] == kind for part in (item["status"], item.get("reason"))
    ]
    return value in observed, observed


def nodes_ready(scene: Scene, expected: bool, scope: Scope) -> Result:
    """Every compute node that is up has registered, and is Ready."""
    waiting = [
        node
        for node in queries.containers_on_live_nodes(scene.state)
        if not condition(scene, "Ready=True", Scope(of=f"Node/{node}"))[0]
    ]
    return (not waiting) == expected, waiting


def event(scene: Scene, pattern: str, scope: Scope) -> Result:
    """A Kubernetes Event matches `reason` or `reason/message prefix`."""
    reasons = {recorded["reason"] for recorded in scene.state.get("Event", {}).values()}
    return bool(queries.events(scene.state, pattern)), sorted(reasons)


KUBERNETES = (
    Condition(job_exists, text),
    Condition(job_done, text),
    Condition(pods, number),
    Condition(pending_at_least, number),
    Condition(pending_at_most, number),
    Condition(bound_at_least, number),
    Condition(pods_running_at_least, number),
    Condition(running_at_least, number),
    Condition(running_at_most, number),
    Condition(on_each_node, number),
    Condition(empty, nodes),
    Condition(no_pods_on, nodes),
    Condition(tainted, nodes),
    Condition(status, _comparison, needs="of"),
    Condition(condition, text, needs="of"),
    Condition(nodes_ready, flag),
    Condition(event, text),
)
