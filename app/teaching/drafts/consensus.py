"""Find and word the steps about elections and the user's reads and writes."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial

from msgspec.structs import replace

from app.checking.health import leader_of
from app.checking.health.leaders import claimants_of
from app.i18n import without_full_stop
from app.teaching.drafts import picture
from app.teaching.drafts.model import LEADERSHIP, Candidate, Slide, sentence, slide_of
from app.teaching.drafts.picture import CONSENSUS
from app.teaching.drafts.reader import Reader
from app.vocabulary.background import is_background_session
from app.vocabulary.base import ClusterState, Fields
from app.vocabulary.ids import MS
from app.world.report.model import Outcome, Report
from app.world.report.outcome_text import outcome_parts

SLOW_US, IN_FLIGHT_US = 2_500 * MS, 120 * MS
"""An operation that takes longer is told as waiting. A candidate's requests are on their way after this long."""


class ConsensusReader(Reader):
    def __init__(self, state: ClusterState, report: Report, protocol: str) -> None:
        super().__init__(state)
        self._outcomes, self._protocol = {one.seq: one for one in report.outcomes}, protocol
        self._commands: dict[int, Fields] = {}
        self._operations: dict[str, tuple[Fields, Candidate]] = {}
        self._campaigns_us: dict[str, int] = {}
        self.on_event = {
            **dict.fromkeys(("vote-opened", "value-chosen", "vote-abandoned"), self._on_decree),
            "command-taken": lambda event: self._commands.update({event["seq"]: event["command"]}),
            "campaign-started": lambda event: self._campaigns_us.update({event["node"]: self.now_us}),
            "leader-ready": self._on_leader,
            "operation-invoked": self._on_invoked,
            "operation-ended": self._on_ended,
            "node-killed": self._on_killed,
        }

    def _on_decree(self, event: Fields) -> None:
        if not picture.is_single_decree(self.state):
            return
        if event["type"] == "value-chosen":
            self.add("action", "chosen", set(), lambda _: slide_of("chosen", CONSENSUS, **event))
        else:
            self.quote("decree", event)

    def _on_leader(self, event: Fields) -> None:
        if began_us := self._campaigns_us.pop(event["node"], None):
            describe = partial(_describe_campaign, event["node"])
            self.add("detection", "campaign", {LEADERSHIP}, describe, settle_us=IN_FLIGHT_US).at_us = began_us

    def _on_invoked(self, event: Fields) -> None:
        command = self._commands.get(event["cause"])
        if not command or command["type"] == "set-rate" or is_background_session(event["session"]):
            return
        name, fields = f"{event['session']} {event['number']}", command | {"client": event["client"]}
        fields["seq"] = event["cause"]
        fields["operation"] = sentence("operation", **command)
        describe = partial(_describe_waiting, fields)
        waiting = self.add("action", "waiting", {name}, describe, settle_us=0, commands=[command["type"]])
        waiting.at_us += SLOW_US
        self._operations[name] = fields, waiting

    def _on_killed(self, event: Fields) -> None:
        for fields, waiting in self._operations.values():
            if fields["client"] == event["node"]:
                self._withdraw(waiting)

    def _withdraw(self, waiting: Candidate) -> bool:
        """Remove the step of an operation's wait if that was short, and return whether it was."""
        is_short = self.now_us <= waiting.at_us + SLOW_US // 2
        if is_short and waiting in self.candidates:
            self.candidates.remove(waiting)
        return is_short

    def _on_ended(self, event: Fields) -> None:
        name = f"{event['session']} {event['number']}"
        if name not in self._operations:
            return
        fields, waiting = self._operations.pop(name)
        is_short = self._withdraw(waiting)
        if (outcome := self._outcomes.get(fields["seq"])) is None:
            return
        kind = "read" if outcome.verdict == "read" else outcome.told
        describe = partial(_describe_outcome, outcome, self._protocol, fields)
        ended = self.add("recovery", f"operation-{kind}", {name}, describe, settle_us=0)
        ended.at_us = outcome.changed_us  # What became of a write can be decided long after its timeout.
        if is_short:
            ended.role, ended.commands = "action", waiting.commands


def leader_candidates(report: Report) -> Iterator[Candidate]:
    for line in report.lines:
        if line.kind == "leader":
            describe = partial(_describe_leader, line.node, line.code == "leader")
            yield Candidate(line.at_us, "recovery", "leader", {LEADERSHIP}, describe)


def _describe_leader(node: str, is_elected: bool, state: ClusterState) -> Slide | None:
    if leader_of(state) != node:
        return None
    if others := [other for other in claimants_of(state) if other != node]:
        return slide_of("rival", CONSENSUS, [node, *others], node=node, others=others, count=len(others))
    return slide_of("elected" if is_elected else "leads-again", CONSENSUS, [node], node=node)


def describe_sole_leader(rivals: list[str], state: ClusterState) -> Slide | None:
    leader = leader_of(state)
    former = [node for node in rivals if node != leader]
    if list(claimants_of(state)) != [leader] or not all(picture.is_up(state, node) for node in former):
        return None
    return slide_of("sole-leader", CONSENSUS, rivals, node=leader, former=former, count=len(former))


def _describe_campaign(node: str, state: ClusterState) -> Slide | None:
    kinds = {message["kind"] for message in state.get("message", {}).values() if message["src"] == node}
    requests = sorted(kinds & {"prepare", "request-vote"})
    lacks_quorum = any(
        episode["kind"] == "no-quorum" and episode["reason"] != "electing"
        for episode in picture.ongoing_episodes(state)
    )
    if not requests or lacks_quorum or not picture.is_up(state, node):
        return None
    return slide_of("campaign", replace(CONSENSUS, parts=["replicas"], messages=requests), node=node)


def _slot_of(command: Fields, state: ClusterState) -> int:
    """Return the last slot in which a replica has stored a write, or 0."""
    write = ["put", command.get("key"), command.get("value")]
    return max((vote["slot"] for vote in state.get("vote", {}).values() if write in vote["value"]), default=0)


def _describe_waiting(fields: Fields, state: ClusterState) -> Slide | None:
    is_busy = state.get("memory", {}).get(fields["client"], {}).get("busy")
    subject = replace(CONSENSUS, slot=_slot_of(fields, state))
    return slide_of("waiting", subject, [fields["client"]], **fields) if is_busy else None


def _describe_outcome(outcome: Outcome, protocol: str, command: Fields, state: ClusterState) -> Slide:
    verdict, reason, _ = outcome_parts(outcome, protocol)
    subject = replace(CONSENSUS, slot=_slot_of(command, state))
    fields = {"seq": outcome.seq, "code": outcome.verdict, "told": outcome.told, "kind": outcome.kind}
    slide = slide_of("outcome", subject, [outcome.client], **fields, verdict=verdict)
    return replace(slide, notes=[without_full_stop(reason)])
