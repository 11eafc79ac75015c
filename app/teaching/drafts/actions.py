"""Find the candidates among the actions and faults of a report."""

from __future__ import annotations

from app.i18n import has_message
from app.teaching.drafts import picture
from app.teaching.drafts.faults import Condition, FaultChange, joined
from app.teaching.drafts.model import LEADERSHIP, Candidate, Slide, explanation, sentence, slide_of
from app.vocabulary.base import ClusterState
from app.vocabulary.ids import MS, SECOND
from app.world.report.lines import Line, message_of
from app.world.report.text import line_text

TOGETHER_US, RESULT_US = 2 * SECOND, 6 * SECOND
"""Like actions this close share a step. An action whose result follows this soon needs no step of its own."""
SETTLE_US, COMMIT_US = 600 * MS, 2 * SECOND
_UNTOLD = ("set-background", "node-unreachable")
_REPAIR_WORDS = frozenset("heal restarted resumed uncordon end".split())
_KUBERNETES_WORDS = frozenset(
    """api autoscaler computation cordon descheduler drain image job label load manifest object objects pod pool
    requests rollout taint tasks trace uncordon untaint""".split()
)


def is_action(line: Line) -> bool:
    return line.kind in ("action", "fault") and line.code not in _UNTOLD


def action_candidates(lines: list[Line], results: list[Candidate]) -> list[Candidate]:
    """Return a candidate for each group of actions. An action that one of `results` tells is added to that instead."""
    groups: list[list[Line]] = []
    for line in filter(is_action, lines):
        if result := _result_of(line, results):
            result.lines.append(line)
        elif groups and _belongs(line, groups[-1]):
            groups[-1].append(line)
        else:
            groups.append([line])
    return [_candidate(group) for group in groups]


def _result_of(line: Line, results: list[Candidate]) -> Candidate | None:
    possible = [
        result
        for result in results
        if line.code in result.commands and 0 <= result.at_us - line.at_us <= RESULT_US
    ]
    return min(possible, key=lambda result: (len(result.lines), result.at_us), default=None)


def _belongs(line: Line, group: list[Line]) -> bool:
    gap_us = line.at_us - group[-1].at_us
    is_alike = line.code == group[-1].code or (_is_repair(line) and _is_repair(group[-1]))
    return gap_us == 0 or (is_alike and gap_us <= TOGETHER_US and line.at_us - group[0].at_us <= RESULT_US)


def _is_repair(line: Line) -> bool:
    return not _REPAIR_WORDS.isdisjoint(line.code.split("-"))


def _is_for_kubernetes(line: Line) -> bool:
    return not _KUBERNETES_WORDS.isdisjoint(line.code.split("-"))


def _candidate(lines: list[Line]) -> Candidate:
    first, last = lines[0], lines[-1]
    about = {line.node for line in lines if line.node}
    is_repair = all(map(_is_repair, lines))
    if is_repair and any(line.fields.get("role") not in ("compute", "api", "client") for line in lines):
        about.add(LEADERSHIP)
    settle_us = last.at_us - first.at_us + (COMMIT_US if _is_for_kubernetes(last) else SETTLE_US)
    kind = f"{first.code} {first.fields.get('role', '')}"
    return Candidate(first.at_us, "repair" if is_repair else "action", kind, about, None, settle_us, lines)


def _action_text(line: Line, protocol: str) -> str:
    if not has_message(f"draft-action-{line.code}") or "tasks" in line.fields:
        return line_text(line, protocol)
    _, fields = message_of(line.code, line.fields)
    objects = [name.replace("/", " ", 1) for name in fields.get("objects", ())]
    return sentence(f"action-{line.code}", **(fields | {"objects": objects}))


def describe_actions(
    lines: list[Line], before: Condition, state: ClusterState, protocol: str
) -> Slide | None:
    """Word actions by the faults that they changed, or else as the summary does."""
    change, last = FaultChange(before, state), lines[-1]
    nodes = [line.node for line in lines if line.node]
    subject = picture.subject_of_nodes(state, nodes)
    is_only_cordon = not change.ended and [fault.name for fault in change.begun] == ["cordoned"]
    if last.code == "drain-node" and is_only_cordon and set(change.nodes) == set(nodes):
        return slide_of("drain", subject, nodes, nodes=change.nodes)
    if slide := change.as_action():
        return slide
    if all(map(_is_repair, lines)):
        return None
    text = joined([_action_text(line, protocol) for line in lines])
    topic = "request" if _is_for_kubernetes(last) else "other"
    if topic == "request":
        is_mixed = any(picture.role_of(state, node) != "compute" for node in nodes if node in state["node"])
        subject = picture.whole_cluster(state) if is_mixed else picture.compute_subject(state)
    if last.code == "requests-set":  # The balancer's settings are not in the log.
        return Slide(sentence("heading-action-requests"), text, subject, nodes)
    for word in last.code.split("-"):
        if has_message(f"draft-heading-action-{word}"):
            topic = word
            break
    return Slide(sentence(f"heading-action-{topic}"), text, subject, nodes, explanation(f"action-{topic}"))
