"""The commands that begin a story about nodes or a workload."""

import json
from types import SimpleNamespace

import pytest

from app.experiments.follow.triggers import node_change, workload_change

WEB = ("Deployment", "default/web")
DATABASE = {"kind": "StatefulSet", "metadata": {"name": "db", "namespace": "shop"}}


def split(text):
    return {"type": "partition", "groups": [side.split() for side in text.split("|")]}


def submit(documents):
    return {"type": "submit-manifest", "manifest": json.dumps(documents)}


@pytest.mark.parametrize(
    ("command", "kind", "nodes"),
    [
        *(({"type": f"{verb}-node", "node": "c1"}, "node", ("c1",)) for verb in ("kill", "pause", "isolate")),
        ({"type": "drain-node", "node": "c1"}, "drain", ("c1",)),
        ({"type": "restart-node", "node": "c1"}, None, ()),
        ({"type": "kill-node", "node": "s1"}, None, ()),
        (
            {"commands": [{"type": "kill-node", "node": node} for node in ("c2", "c1", "c2")]},
            "node",
            ("c2", "c1"),
        ),
        (split("c1 s1 | c2 s2 s3 s4"), "node", ("c1",)),
        (split("c1 s1 s2 | c2 s3 s4"), None, ()),
        (split("c1 | s1 s2"), None, ()),
    ],
)
def test_node_story_is_about_compute_nodes_that_are_lost(command, kind, nodes):
    world = SimpleNamespace(
        scenario=SimpleNamespace(of_role={"storage": ["s1", "s2", "s3", "s4"]}.get),
        objects=SimpleNamespace(nodes={"c1", "c2"}),
    )
    assert node_change(world, command) == (kind and {"kind": kind, "nodes": nodes})


@pytest.mark.parametrize(
    ("command", "kind", "workload"),
    [
        ({"type": "scale-object"}, "scale", WEB),
        ({"type": "set-image", "namespace": ""}, "rollout", WEB),
        *(({"type": f"{verb}-rollout"}, "rollout", WEB) for verb in ("undo", "restart", "resume")),
        ({"type": "pause-rollout"}, None, None),
        ({"type": "scale-object", "kind": "Job"}, None, None),
        ({"type": "api-request", "verb": "patch", "object": '{"spec":{"template":{}}}'}, "rollout", WEB),
        ({"type": "api-request", "verb": "patch", "object": '{"spec":{"replicas":1}}'}, "scale", WEB),
        ({"type": "api-request", "verb": "delete"}, None, None),
        *((submit(one), "scale", ("StatefulSet", "shop/db")) for one in (DATABASE, [DATABASE])),
        *((submit(one), None, None) for one in ([DATABASE] * 2, [], {}, 3, DATABASE | {"metadata": {}})),
    ],
)
def test_workload_story_is_about_one_named_workload(command, kind, workload):
    assert workload_change({"name": "web", **command}) == (kind and {"kind": kind, "workload": workload})
