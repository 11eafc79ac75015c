"""Recorded API requests keep their original outcome under another simulation version."""

from __future__ import annotations

import json
from typing import Any

import pytest

from app.orchestration.objects.hashing import public_uid, uuid_of
from app.runs.outcomes import FAILED, OK, Outcome
from app.runs.preconditions import NO_UID, adapt
from app.server.common.scripts import to_stored_commands


def request(verb: str, version: str = "", uid: str = "", name: str = "a", body: Any = None) -> dict[str, Any]:
    target = {"type": "api-request", "verb": verb, "kind": "Pod", "name": name, "namespace": "default"}
    return target | {
        "resource_version": version,
        "uid": uid,
        "object": "" if body is None else json.dumps(body),
    }


def adapted(commands: list[dict[str, Any]], *statuses: str) -> list[dict[str, Any]]:
    stored = to_stored_commands({"at_us": 0, "command": one} for one in commands)
    return adapt(stored, {n: Outcome(status) for n, status in enumerate(statuses, 1)})


@pytest.mark.parametrize("verb", ["create", "patch", "update", "bind", "evict", "delete"])
def test_recorded_outcome_decides(verb: str) -> None:
    failed, succeeded = adapted([request(verb, "5", "u")] * 2, FAILED, OK)
    assert (failed["verb"], failed["uid"]) == (verb, NO_UID)
    assert succeeded == request(verb)


@pytest.mark.parametrize(
    ("commands", "succeed"),
    [
        ([request("update", "5"), request("update", "5"), request("update", "6")], [True, False, True]),
        ([request("update", "7"), request("update", "5")], [True, False]),
        ([request("update", "5"), request("update", "5", name="b")], [True, True]),
        ([request("bind", "5"), request("update", "5")], [True, False]),
        ([request("delete", uid="u"), request("delete", uid="u")], [True, True]),
        ([request("delete", uid="u"), request("create"), request("delete", uid="u")], [True, True, False]),
        (
            [request("evict", uid="u"), request("evict", uid="v"), request("delete", uid="u")],
            [True, True, False],
        ),
    ],
)
def test_missing_outcomes_are_inferred(commands: list[dict[str, Any]], succeed: list[bool]) -> None:
    assert [one["uid"] != NO_UID for one in adapted(commands)] == succeed


@pytest.mark.parametrize(
    ("before", "after"),
    [
        ({"metadata": {"resourceVersion": "9", "uid": "u", "labels": {}}}, {"metadata": {"labels": {}}}),
        (
            [
                {"op": "test", "path": "/metadata/resourceVersion", "value": "9"},
                {"op": "remove", "path": "/a"},
            ],
            [{"op": "remove", "path": "/a"}],
        ),
    ],
    ids=["merge patch", "JSON patch"],
)
def test_preconditions_inside_a_patch_are_removed(before: Any, after: Any) -> None:
    (command,) = adapted([request("patch", body=before)], OK)
    assert json.loads(command["object"]) == after


@pytest.mark.parametrize("short", ["api1.1.3", "12.40", "imported-7"])
def test_short_uids_become_uuids(short: str) -> None:
    def naming(uid: str, in_name: str) -> dict[str, Any]:
        body = {"ownerReferences": [{"uid": uid}], "controller-uid": uid, "volumeName": f"pvc-{in_name}"}
        return request("patch", name=f"pvc-{in_name}", body=body | {"other": short})

    assert adapted([naming(short, short)], OK) == [naming(public_uid(short), uuid_of(short))]
