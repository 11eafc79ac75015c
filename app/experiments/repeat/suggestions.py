"""Suggest changes that suit what happened. They are questions: only a simulation can answer them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import chain, islice
from typing import Any

import msgspec
from msgspec import Struct

from app.experiments.repeat.change import Change, changed_scenario
from app.experiments.repeat.inputs import meaning
from app.experiments.repeat.plan import SUBMISSIONS, Plain, Plan, Step
from app.i18n import translate, translate_code
from app.scenarios import SettingError
from app.scenarios.design import short_values
from app.world.report.model import Episode
from app.world.services.protocol import RequestSettings

SUGGESTIONS_MAX = 3
MARGIN_S = 4
"""The time for a change of endpoints to reach the balancer, and for a pod to finish its queue."""
_IDEAS = {
    "no-quorum": ("zones", "more_replicas", "protocol"),
    "no-leader": ("protocol", "fewer_replicas", "more_replicas"),
    "leader-stalled": ("protocol",),
    "two-leaders": ("check_quorum", "protocol"),
    "write-overwritten": ("check_quorum",),
    "stale-read": ("leader_reads",),
    "forgery-accepted": ("authentication",),
    "requests-failing": ("pre_stop", "retries", "policy"),
    "workload-down": ("zones", "retries", "scheduler"),
    "pods-not-ready": ("retries", "more_nodes"),
    "workload-not-started": ("more_nodes",),
    "task-unschedulable": ("more_nodes", "scheduler"),
}
"""By kind of episode, the methods of `_Ideas` to try."""
_GENERAL = ("policy", "retries", "scheduler", "protocol", "fewer_replicas", "more_replicas")
_SEVERITIES = ("warning", "error", "outage")
_STOPS_PODS = ("set-image", "restart-rollout", "undo-rollout", "scale-object", "drain-node", "delete-pod")


class Suggestion(Struct, frozen=True):
    """text: completes "What if"."""

    text: str
    change: Change


def suggest(plan: Plan, episodes: Sequence[Episode]) -> list[Suggestion]:
    """Return changes for these episodes, the worst first."""
    ideas = _Ideas(plan)
    ranked = sorted((one for one in episodes if one.actions or len(episodes) == 1), key=_weight, reverse=True)
    names = dict.fromkeys(chain(*(_IDEAS.get(one.kind, ()) for one in ranked), _GENERAL))
    causes = (action.command for one in ranked for action in one.actions if action.command)
    removal = list(islice(chain.from_iterable(map(ideas.without, causes)), 1))
    designs = chain.from_iterable(getattr(ideas, name)() for name in names)
    return [*islice(designs, SUGGESTIONS_MAX - len(removal)), *removal]


def _weight(episode: Episode) -> tuple[bool, int, bool, int]:
    is_forgery = episode.kind == "forgery-accepted"
    return is_forgery, _SEVERITIES.index(episode.severity), episode.to_us is None, episode.from_us


Ideas = Iterator[Suggestion]


class _Ideas:
    """Each public method yields a suggestion if it applies to the plan."""

    def __init__(self, plan: Plan) -> None:
        self._steps, self._scenario = plan.steps, plan.scenario()
        self._values = short_values(self._scenario)
        self._requests = msgspec.to_builtins(RequestSettings())
        for step in self._of_type("set-requests"):
            self._requests |= step.commands[0]

    def without(self, command: int) -> Ideas:
        for step in self._steps:
            if step.number <= command < step.number + len(step.commands) and step.type != "set-requests":
                action = translate("repeat-action", action=meaning(step), time_us=step.at_us)
                yield _suggestion("without", Change(remove=[step.number]), action=action)

    def protocol(self) -> Ideas:
        """Keep the timeouts, which a scenario may set for each protocol."""
        other = "multipaxos" if self._scenario.protocol == "raft" else "raft"
        settings = {"protocol": other, "election_timeout": self._values.get("election_timeout", "")}
        return self._set("protocol", settings, name=translate_code("ui", f"protocol-{other}"))

    def more_replicas(self) -> Ideas:
        count = (int(self._values["replicas"]) + 1) | 1
        return self._set("replicas", {"replicas": count}, total=count)

    def fewer_replicas(self) -> Ideas:
        if (count := int(self._values["replicas"]) - 2) >= 3:
            yield from self._set("replicas", {"replicas": count}, total=count)

    def zones(self) -> Ideas:
        if len(self._scenario.zones()) < 3 and any(
            one.group and "zone" in one.group.kind for one in self._steps
        ):
            kind = "regions" if self._scenario.network.regions else "zones"
            yield from self._set(kind, {kind: 3})

    def more_nodes(self) -> Ideas:
        if count := 2 * int(self._values["compute_nodes"]):
            yield from self._set("nodes", {"compute_nodes": count}, total=count)

    def scheduler(self) -> Ideas:
        if self._of_type(*SUBMISSIONS, "submit-manifest", "replay-trace", "api-request"):
            name = "default" if self._scenario.scheduler else "binpack"
            yield from self._set(name, {"scheduler": name})

    def check_quorum(self) -> Ideas:
        if getattr(self._scenario.consensus, "check_quorum", None) is False:
            yield from self._set("check-quorum", {"consensus.check_quorum": True})

    def authentication(self) -> Ideas:
        settings = {} if self._scenario.network.authentication else {"network.authentication": True}
        numbers = [step.number for step in self._of_type("set-authentication")]
        yield _suggestion("authentication", Change(settings, numbers))

    def leader_reads(self) -> Ideas:
        if edit := {one.number: {"replica": None} for one in self._steps if one.commands[0].get("replica")}:
            yield _suggestion("leader-reads", Change(edit=edit))

    def retries(self) -> Ideas:
        return self._edit_requests("retries", 0 if self._requests["retries"] else 2)

    def policy(self) -> Ideas:
        return self._edit_requests(
            "policy", "random" if self._requests["policy"] == "least-requests" else "least-requests"
        )

    def pre_stop(self) -> Ideas:
        writes = [one for one in self._of_type("submit-manifest", "api-request") if one.is_listed]
        requested_us = min((one.at_us for one in self._of_type("set-requests")), default=0)
        if not self._of_type(*_STOPS_PODS) and all(one.at_us <= requested_us for one in writes):
            return
        seconds, edit = MARGIN_S - self._requests["delay_ms"] // -1_000, {}
        for step in writes:
            field = "manifest" if step.type == "submit-manifest" else "object"
            with suppress(msgspec.DecodeError):
                documents = msgspec.json.decode((step.portable or step.commands[0]).get(field, ""))
                if _add_pre_stop(documents, seconds):
                    edit[step.number] = {field: msgspec.json.encode(documents).decode()}
        if edit:
            yield _suggestion("pre-stop", Change(edit=edit), seconds=seconds)

    def _of_type(self, *types: str) -> list[Step]:
        return [step for step in self._steps if step.type in types]

    def _set(self, code: str, settings: Plain, **fields: Any) -> Ideas:
        with suppress(SettingError):
            changed_scenario(self._scenario, settings)
            yield _suggestion(code, Change(settings), **fields)

    def _edit_requests(self, field: str, value: str | int) -> Ideas:
        """Edit the first command for each Service, and the later ones that would undo that."""
        edit, seen = {}, set()
        for step in self._of_type("set-requests"):
            service = step.commands[0].get("namespace", "default"), step.commands[0]["service"]
            if service not in seen or field in step.commands[0]:
                edit[step.number] = {field: value}
            seen.add(service)
        if edit:
            yield _suggestion(field, Change(edit=edit), value=value)


def _suggestion(code: str, change: Change, **fields: Any) -> Suggestion:
    return Suggestion(translate_code("repeat", f"idea-{code}", fields), change)


def _add_pre_stop(document: Any, seconds: int) -> int:
    """Give a sleep to each container of a workload that has no `preStop` hook. Return how many there were."""
    match document:
        case [*items] | {"kind": "List", "items": [*items]}:
            return sum(_add_pre_stop(item, seconds) for item in items)
        case {
            "kind": "Deployment" | "StatefulSet" | "DaemonSet" | "ReplicaSet",
            "spec": {"template": {"spec": {"containers": [*containers]}}},
        }:
            hooks = [(one, one.get("lifecycle") or {}) for one in containers if isinstance(one, dict)]
            lacking = [(one, own) for one, own in hooks if isinstance(own, dict) and not own.get("preStop")]
            for container, own in lacking:
                container["lifecycle"] = own | {"preStop": {"sleep": {"seconds": seconds}}}
            pod = document["spec"]["template"]["spec"]
            if lacking and pod.get("terminationGracePeriodSeconds", 30) in range(seconds + MARGIN_S):
                pod["terminationGracePeriodSeconds"] = seconds + MARGIN_S
            return len(lacking)
    return 0
