"""Fold log entries into the lines of a summary. It reads wire entries, so it accepts the logs of every release."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any

import msgspec
from msgspec import Struct, field

from app.checking.health import assess
from app.checking.health.tracker import TRACKED_TAGS
from app.checking.verdict import INVALID, Verdict
from app.vocabulary.base import AnnotatedEntry, ClusterState, Entry
from app.vocabulary.state import fold
from app.world.registry import EVENTS
from app.world.summary.downtime import Downtime
from app.world.summary.lines import Line, Lines
from app.world.summary.tasks import Tasks
from app.world.wire import encode_entry, entry_as_dict

NODE_TAGS = ("node-killed", "node-restarted", "node-paused", "node-resumed")
EVENT_KINDS = {
    "manifest-submitted": "action",
    "requests-set": "action",
    "node-unreachable": "fault",
    "handler-failed": "fault",
}
"""Other events that are a line each, with its kind."""
TAGS = (
    *TRACKED_TAGS,
    *EVENT_KINDS,
    "command-taken",
    "nemesis-acted",
    "leader-ready",
    "operations-tallied",
    "requests-tallied",
    "object-stored",
    "object-deleted",
    "pod-evicted",
    "container-lost",
)
ANNOTATIONS = ("outage", "tally")
"""An entry matters if it has one of `TAGS`, or changes an entity of one of these kinds."""

_EVENT_TYPES = frozenset(EVENTS[tag] for tag in TAGS)
_REPORTED_BY_EVENTS = (
    "kill-node",
    "restart-node",
    "pause-node",
    "resume-node",
    "submit-manifest",
    "set-requests",
)
_FROM_TEST_HARNESS = ("record-", "invoke-operation", "set-test-phase")
_BULKY_FIELDS = ("rows", "objects", "object", "accepted", "text")
_TEXT_CHARS_MAX = 200


class Summarizer(Struct):
    """Reads a log in order. It can be stored as JSON between entries, and continued later.

    state: the part of the cluster state that the health model reads.
    has_manifests: a command has submitted one. Earlier manifests are part of the scenario.
    services: the last totals of each Service that has received requests.
    trigger: the latest action or fault.
    """

    lines: Lines = field(default_factory=Lines)
    downtime: Downtime = field(default_factory=Downtime)
    tasks: Tasks = field(default_factory=Tasks)
    state: ClusterState = {}
    ballots: dict[str, Any] = {}
    leader: str = ""
    leaders_killed: int = 0
    violated: list[str] = []
    has_manifests: bool = False
    command_us: int = -1
    trigger: Line | None = None
    services: dict[str, dict[str, Any]] = {}

    def add_entries(self, entries: Sequence[Entry], verdicts: Iterable[Verdict] = ()) -> None:
        """Read consecutive entries of a simulation, and the verdicts about them."""
        for entry in entries:
            if type(entry.event) in _EVENT_TYPES or (
                type(entry) is AnnotatedEntry
                and any(change[0] in ANNOTATIONS for change in entry.annotations)
            ):
                self.add(msgspec.msgpack.decode(encode_entry(entry)))
        for verdict in verdicts:
            self.add_verdict(verdict, entries[max(0, verdict.seq - entries[0].seq)].at_us)

    def add_verdict(self, verdict: Verdict, at_us: int) -> None:
        """Report the first violation of each check."""
        if verdict.status == INVALID and verdict.check not in self.violated:
            self.violated.append(verdict.check)
            fields = {"check": verdict.check, "assumption": verdict.assumption, "details": verdict.fields}
            self.lines.add(verdict.seq, at_us, "violation", verdict.code, fields)

    def add(self, entry: Sequence[Any]) -> None:
        """Read a decoded wire entry."""
        seq, at_us, _cause, event, changes = entry
        if event[0] in TRACKED_TAGS:
            fold(self.state, changes)
        if event[0] in TAGS:
            self._on_event(seq, at_us, event[0], entry_as_dict(entry))
        for kind, key, fields in changes:
            self._on_change(seq, at_us, kind, key, fields)
        if event[0] in TRACKED_TAGS:
            self._explain_missing_leader()

    def skip_to(self, seq: int, at_us: int, state: ClusterState, known_us: int) -> None:
        """Continue from a keyframe, because retention has removed the entries since `known_us`."""
        for source in list(self.downtime.sources):
            self.downtime.end(self.lines, source, known_us)
        self.lines.add(seq, at_us, "unknown", "trimmed", {"length_us": at_us - known_us})
        self.state = {kind: entities for kind, entities in state.items() if kind.islower()}
        self.ballots = {node: memory.get("ballot") for node, memory in state.get("memory", {}).items()}
        self.tasks = Tasks()
        for key, pod in state.get("Pod", {}).items():
            self.tasks.on_pod(key, pod)
        for kind in ANNOTATIONS:
            for key, fields in state.get(kind, {}).items():
                if fields.get("to_us") is None and fields.get("changes") != 0:
                    self._on_change(seq, at_us, kind, key, fields)
        self._explain_missing_leader()

    def _on_event(self, seq: int, at_us: int, tag: str, event: dict[str, Any]) -> None:
        if tag == "command-taken":
            self.command_us = at_us
            self._on_command(seq, at_us, "action", event["command"])
        elif tag == "nemesis-acted":
            self._on_command(seq, at_us, "fault", event["command"])
        elif tag in NODE_TAGS:
            role = self._role(event["node"])
            self.leaders_killed += tag == "node-killed" and role == "leader"
            kind = "action" if at_us == self.command_us else "fault"
            self.trigger = self.lines.add(seq, at_us, kind, tag, {"node": event["node"], "role": role})
        elif tag in EVENT_KINDS and (tag != "manifest-submitted" or self.has_manifests):
            self.lines.add(seq, at_us, EVENT_KINDS[tag], tag, {"event": event})
        elif tag == "leader-ready":
            self.ballots[event["node"]] = event["ballot"]
        elif tag == "requests-tallied":
            self._on_requests(seq, at_us, event)
        elif tag == "pod-evicted":
            self.lines.increase(seq, at_us, "tasks", "pods-evicted")
        elif tag == "container-lost" and event["restarting"] and event["pod"] in self.tasks.pods:
            self.lines.increase(seq, at_us, "tasks", "tasks-rerun")

    def _on_requests(self, seq: int, at_us: int, totals: dict[str, Any]) -> None:
        if added := totals["failed"] - self.services.get(totals["service"], {}).get("failed", 0):
            self.lines.increase(seq, at_us, "requests", "requests-failed", added)
        self.services[totals["service"]] = totals

    def _on_command(self, seq: int, at_us: int, kind: str, command: dict[str, Any]) -> None:
        code = command["type"]
        self.has_manifests |= code == "submit-manifest"
        if code == "together":
            for part in command["commands"]:
                self._on_command(seq, at_us, kind, part)
        elif code == "api-request" and command["verb"] == "read":
            return
        elif code not in _REPORTED_BY_EVENTS and not code.startswith(_FROM_TEST_HARNESS):
            fields = {name: _shorten(value) for name, value in command.items() if name not in _BULKY_FIELDS}
            subject = {"node": node, "role": self._role(node)} if (node := command.get("node")) else {}
            self.trigger = self.lines.add(seq, at_us, kind, code, {"command": fields, **subject})

    def _role(self, node: str) -> str:
        role = self.state.get("node", {}).get(node, {}).get("role", "")
        if role == "storage" and self.leader:
            return "leader" if node == self.leader else "follower"
        return str(role)

    def _on_change(self, seq: int, at_us: int, kind: str, key: str, fields: dict[str, Any] | None) -> None:
        if kind == "Pod":
            if total := self.tasks.on_pod(key, fields):
                self.lines.increase(seq, at_us, "tasks", total)
        elif kind == "tally" and fields:
            self._on_tally(seq, at_us, key, fields)
        elif kind == "outage" and fields:
            if fields["to_us"] is None:
                outage = self._begin_outage("service", seq, fields["from_us"])
                outage.fields["workloads"] = fields.get("workloads") or outage.fields["workloads"]
            else:
                self.downtime.end(self.lines, "service", fields["to_us"])

    def _on_tally(self, seq: int, at_us: int, key: str, fields: dict[str, Any]) -> None:
        if key == "leadership":
            self.leader = leader = fields["leader"]
            if leader:
                self.downtime.end(self.lines, "leader", at_us)
                elected = {
                    "node": leader,
                    "ballot": self.ballots.get(leader),
                    "first": fields["changes"] == 1,
                }
                self.lines.add(seq, fields["since_us"], "leader", "leader", elected)
            else:
                self._begin_outage("leader", seq, at_us)
        elif key == "service" and fields["cause"]:
            self.downtime.explain(self.lines, fields["cause"])
        elif key == "ops" and (added := fields["unknown"] - self.lines.total("unanswered")) > 0:
            self.lines.increase(seq, at_us, "requests", "unanswered", added)

    def _begin_outage(self, source: str, seq: int, from_us: int) -> Line:
        outage, trigger = self.downtime.begin(self.lines, source, seq, from_us), self.trigger
        if trigger is not None and trigger.at_us == outage.at_us:
            outage.fields.setdefault("trigger_seq", trigger.seq)
        return outage

    def _explain_missing_leader(self) -> None:
        if "leader" in self.downtime.sources:
            self.downtime.explain(
                self.lines, "no-quorum" if assess(self.state).status == "down" else "no-leader"
            )


def _shorten(value: Any) -> Any:
    return value[:_TEXT_CHARS_MAX] + "…" if isinstance(value, str) and len(value) > _TEXT_CHARS_MAX else value
