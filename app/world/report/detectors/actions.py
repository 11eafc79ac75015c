"""List the commands and faults, and note what each of them may later explain."""

from __future__ import annotations

import re
from typing import Any

import msgspec
from msgspec.structs import asdict, replace

from app.checking.health import TRACKED_TAGS
from app.vocabulary.base import Event, Fields
from app.world.report.causes import CRASHING_FAULTS, NETWORK_KINDS, remember
from app.world.report.context import Context
from app.world.report.detector import Detector, on
from app.world.report.inventory import task_names
from app.world.report.lines import message_of
from app.world.report.model import Action
from app.world.services.protocol import RequestsSet
from app.world.wire import tag_of

_NODE_TAGS = ("node-killed", "node-restarted", "node-paused", "node-resumed")
_FAULT_TAGS = ("network-partitioned", "link-cut", "fault-began", "network-changed")
_REPORTED_BY_EVENTS = (
    "kill-node",
    "restart-node",
    "pause-node",
    "resume-node",
    "submit-manifest",
    "set-requests",
)
_DELETED_KINDS = {"delete-job": "Job", "delete-pod": "Pod", "delete-object": ""}
_FROM_TEST_HARNESS = ("record-", "invoke-operation", "set-test-phase")
_BULKY_FIELDS = ("rows", "objects", "object", "accepted", "text")
_TEXT_CHARS_MAX, _PATCH_CHARS_MAX, _CHANGES_MAX = 200, 10_000, 4
_CHANGE = re.compile(
    r'"(image|replicas|sim/scoring)": ?"?([^",{}]{1,80})'
    r'|"(preStop|[a-z]{1,9}Probe|resources|env|command|strategy|affinity|tolerations|selector)": ?[\[{]'
)
"""The fields by which a patch is described. Only the first group's values are shown."""


class Actions(Detector):
    """has_manifests: a command has submitted one. Earlier manifests are part of the scenario.

    alike: how many actions of each code there have been at `action_us`.
    """

    has_manifests: bool = False
    command_us: int = -1
    action_us: int = -1
    alike: dict[str, int] = {}

    @on("command-taken", "nemesis-acted")
    def on_command(self, context: Context, event: Any) -> None:
        command, number = event.command, getattr(event, "number", None)
        code = command["type"] if isinstance(command, dict) else tag_of(command)
        if number is not None:
            self.command_us = context.now_us
        self.has_manifests |= code == "submit-manifest"
        if code.startswith(_FROM_TEST_HARNESS):
            return
        given = msgspec.to_builtins(command)
        if code == "api-request" and given["verb"] == "read":
            return
        fields: Fields = {"command": _plain(given, (*_BULKY_FIELDS, "manifest"))}
        if node := given.get("node"):
            fields |= {"node": node, "role": _role(context, node)}
        if (
            given.get("verb") == "patch"
            and given["kind"] != "Secret"
            and (changes := _changes(given["object"]))
        ):
            fields["changes"] = changes
        if code in _DELETED_KINDS and (
            tasks := _deleted_tasks(context, given.get("kind", _DELETED_KINDS[code]), given)
        ):
            fields["tasks"] = tasks
        if code == "partition" and len(given["groups"]) == 2:
            fields["sides"] = _sides(context, given["groups"])
        if code not in _REPORTED_BY_EVENTS:
            context.lines.add(
                context.seq, context.now_us, "fault" if number is None else "action", code, fields
            )
            context.causes.latest = context.seq, context.now_us
        _remember(context, self._action(context, code, number, *message_of(code, fields)))

    @on(*_NODE_TAGS)
    def on_node(self, context: Context, event: Any) -> None:
        tag, role = tag_of(event), _role(context, event.node)
        crash = _crash_fields(context) if tag == "node-killed" else {}
        context.count("leaders_killed", tag == "node-killed" and role == "leader" and not crash)
        kind = "action" if context.now_us == self.command_us else "fault"
        self._add_line(context, kind, tag, {"node": event.node, "role": role, **crash})
        context.causes.latest = context.seq, context.now_us

    @on("manifest-submitted")
    def on_manifest(self, context: Context, event: Event) -> None:
        if self.has_manifests:
            self._add_line(context, "action", tag_of(event), {"event": _plain(asdict(event))})

    @on("requests-set")
    def on_requests(self, context: Context, event: RequestsSet) -> None:
        fields, action = {"event": _plain(asdict(event))}, context.causes.of_entry(context.cause)
        if action:
            fields["setting"] = _setting(action.arguments, event.service not in context.rates)
        self._add_line(context, "action", tag_of(event), fields)

    @on("node-unreachable", "handler-failed")
    def on_failure(self, context: Context, event: Event) -> None:
        context.lines.add(
            context.seq, context.now_us, "fault", tag_of(event), {"event": _plain(asdict(event))}
        )

    @on(*TRACKED_TAGS)
    def on_structure(self, context: Context, event: Event) -> None:
        causes, tag = context.causes, tag_of(event)
        action = causes.of_entry(context.seq) or causes.of_entry(context.cause)
        if action is None and tag in _FAULT_TAGS:
            action = self._action(context, tag, None, f"event-{tag}", _plain(asdict(event)))
        if action:
            _remember(context, action)
        for kind, key, fields in event.changes():
            if fields is None or fields.get("state") == "up":
                causes.active.pop(f"{kind}/{key}", None)
            elif action and (kind in NETWORK_KINDS or (kind == "node" and "state" in fields)):
                causes.active[f"{kind}/{key}"] = action

    def _add_line(self, context: Context, kind: str, tag: str, fields: Fields) -> None:
        """List an event, which describes its command better than the command does."""
        context.lines.add(context.seq, context.now_us, kind, tag, fields)
        message, arguments = message_of(tag, fields)
        if (action := context.causes.of_entry(context.cause)) is None:
            action = self._action(context, tag, None, message, arguments)
        elif action.code in _REPORTED_BY_EVENTS:
            action = replace(action, message=message, arguments=action.arguments | arguments)
        _remember(context, action)

    def _action(
        self, context: Context, code: str, number: int | None, message: str, arguments: Fields
    ) -> Action:
        """Return a new action. Its key has no entry or name, because those depend on the seed."""
        action = Action(context.seq, context.now_us, code, number, message, arguments)
        if self.action_us != context.now_us:
            self.action_us, self.alike = context.now_us, {}
        count = self.alike[code] = self.alike.get(code, 0) + 1
        is_joint = "node" in arguments or code == "cut-link"
        return action if count == 1 or is_joint else replace(action, key=f"{action.key} {count}")


def _setting(command: Fields, is_first: bool) -> Fields:
    """Return the setting of a load that describes a command, as in the list of events."""
    if "rate" in command or is_first:
        return {"what": "stop" if command.get("rate") == 0 else "rate"}
    if "policy" in command:
        return {"what": "policy"}
    retries = command.get("retries")
    return {"what": "other"} if retries is None else {"what": "retries", "retries": retries}


def _sides(context: Context, groups: list[list[str]]) -> Fields:
    """Name the smaller of two groups, and the other unless it is all the rest, as in the list of events."""
    machines = context.cluster.get("node", {})
    nodes, others = (
        sorted(dict.fromkeys(group), key=lambda node: context.node(node).get("role") != "storage")
        for group in sorted(groups, key=len)
    )
    is_whole = all(machines[name]["role"] == "intruder" for name in machines.keys() - {*nodes, *others})
    return {"nodes": nodes, "count": len(nodes), "others": "" if is_whole else others}


def _crash_fields(context: Context) -> Fields:
    """Return the fault that has just crashed a node. A node that was killed has none."""
    action = context.causes.of_entry(context.cause)
    if action is None:
        return {} if context.is_authenticated or not context.now_us else {"fault": "forgery"}
    return {"fault": CRASHING_FAULTS[action.code]} if action.code in CRASHING_FAULTS else {}


def _deleted_tasks(context: Context, kind: str, command: Fields) -> list[str]:
    key = f"{command.get('namespace') or 'default'}/{command['name']}"
    if kind == "Pod" and (pod := context.inventory.pods.get(key)):
        return task_names([pod.letter])
    job = context.inventory.subjects.get(f"{kind}/{key}")
    return task_names(job.letters) if job else []


def _changes(patch: str) -> list[str]:
    found = (" ".join(groups).strip() for groups in _CHANGE.findall(patch[:_PATCH_CHARS_MAX]))
    return list(dict.fromkeys(found))[:_CHANGES_MAX]


def _remember(context: Context, action: Action) -> None:
    remember(context.causes.by_seq, context.seq, action)


def _role(context: Context, node: str) -> str:
    role = context.node(node).get("role", "")
    if role == "storage" and context.leader:
        return "leader" if node == context.leader else "follower"
    return str(role)


def _plain(fields: Fields, omitted: tuple[str, ...] = ()) -> Fields:
    """Return shortened fields as JSON holds them, so that a live and a stored log give equal ones."""
    kept = {name: _shorten(value) for name, value in fields.items() if name not in omitted}
    return msgspec.json.decode(msgspec.json.encode(kept), type=Fields)


def _shorten(value: Any) -> Any:
    return value[:_TEXT_CHARS_MAX] + "…" if isinstance(value, str) and len(value) > _TEXT_CHARS_MAX else value
