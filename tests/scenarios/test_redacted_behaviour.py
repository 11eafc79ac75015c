"""A placeholder never decides a result: a redacted object behaves as its original does."""

from __future__ import annotations

import json
import random
from collections import Counter
from itertools import groupby
from typing import Any

import pytest
from msgspec.structs import replace

from app.orchestration.containers.behaviour import script_of
from app.orchestration.containers.listening import is_port_closed
from app.orchestration.containers.probes import Outcomes
from app.orchestration.manifests import objects_of
from app.orchestration.objects.meta import IMPORTED_UID, OwnerReference
from app.orchestration.settings import KubeSettings
from app.scenarios.redaction.fields import Redactor
from app.scenarios.redaction.placeholders import Numbered, keyed
from app.vocabulary.base import Refused
from app.vocabulary.ids import SECOND
from app.world.registry import decode_command
from app.world.world import World
from tests.scenarios.small_clusters import Document, deployment, item, node, started
from tests.support.seeds import wide

MARK = "hunter2"


def shell(script: str) -> Document:
    return {"command": ["sh", "-c", script]}


def get(path: str) -> Document:
    probe = {"httpGet": {"port": 80, "path": path}}
    return {"readinessProbe": probe, "livenessProbe": probe}


def probe(*command: str) -> Document:
    return {"livenessProbe": {"exec": {"command": list(command)}}}


def hook(name: str, *command: str) -> Document:
    return {"lifecycle": {name: {"exec": {"command": list(command)}}}}


DELAY = {"env": [{"name": "DELAY", "value": "7"}, {"name": "PASSWORD", "value": MARK}]}
BUSYBOX, NGINX = {"image": "busybox"}, {"image": "nginx:1.27"}
HEALTHY_FOR_30_S = shell(f"touch /tmp/{MARK}; sleep 30; rm -f /tmp/{MARK}; sleep 600")
CONTAINERS = {
    "home page": NGINX | get("/"),
    "home page with a token": NGINX | get(f"/index.html?token={MARK}"),
    "missing page": NGINX | get(f"/{MARK}"),
    "page of an unknown server": {"image": "app:1", "args": [f"--token={MARK}"]} | get(f"/{MARK}"),
    "liveness example": {
        "image": "registry.k8s.io/e2e-test-images/agnhost:2.40",
        "args": ["liveness"],
        "livenessProbe": {"httpGet": {"port": 8080, "path": "/healthz"}},
    },
    "server with options": NGINX | {"args": ["-g", MARK]} | get("/"),
    "database without a password": {"image": "postgres", "args": ["postgres", "-c", MARK]},
    "database with options": {"image": "mysql", "args": [f"--init={MARK}"]},
    "database client": {"image": "postgres", "args": ["psql", MARK]},
    "endless loop": BUSYBOX | shell(f"while true; do echo {MARK}; sleep 5; done") | get("/"),
    "exit after a variable delay": BUSYBOX | DELAY | shell("sleep $DELAY; test $PASSWORD = x"),
    "reference to a variable": BUSYBOX | DELAY | {"args": ["sleep", "$(DELAY)"]},
    "unknown program and a failure": BUSYBOX | shell(f"login {MARK}; sleep 1.5; exit 3"),
    "unknown syntax": BUSYBOX | shell(f"sleep 9; case {MARK} in esac"),
    "whole line as the executable": BUSYBOX | {"command": [f"echo {MARK}"]},
    "bash in alpine": {"image": "alpine", "command": ["/bin/bash", "-c", f"echo {MARK}; sleep 60"]},
    "memory": {"image": "polinux/stress", "args": ["--vm", "1", "--vm-bytes", "250M", "--tag", MARK]},
    "file that disappears": BUSYBOX | HEALTHY_FOR_30_S | probe("cat", f"/tmp/{MARK}"),
    "file that appears": BUSYBOX | HEALTHY_FOR_30_S | probe("sh", "-c", f"! test -f /tmp/{MARK}"),
    "file that never exists": NGINX | probe("cat", f"/tmp/{MARK}"),
    "file on a volume": NGINX | probe("cat", f"/data/{MARK}"),
    "probe that fails": NGINX | DELAY | probe("sh", "-c", 'test "$PASSWORD" = x'),
    "probe that times out": NGINX | DELAY | probe("sh", "-c", "sleep $DELAY"),
    "probe that cannot start": NGINX | probe(f"check {MARK}"),
    "hook that waits": NGINX | DELAY | hook("preStop", "sh", "-c", f"bye {MARK}; sleep $DELAY"),
    "hook that stops": NGINX | hook("preStop", "sh", "-c", f"sleep 2; nginx -c {MARK} -s quit; sleep 3"),
    "hook that fails": NGINX | hook("postStart", "sh", "-c", f"echo {MARK}; exit 2"),
}


def changes(outcomes: Outcomes) -> list[tuple[str, int]]:
    return [(result, next(same).from_us) for result, same in groupby(outcomes, lambda one: one.result)]


def behaviour(document: Document) -> list[Any]:
    """Return all that a kubelet knows about a pod, except texts, if it is new and if its workload was imported."""
    [pod] = objects_of(document)
    owner = OwnerReference(kind="ReplicaSet", name="a", uid=f"{IMPORTED_UID}1", controller=True)
    found: list[Any] = [is_port_closed(pod.spec, 80)]
    for one in (pod, replace(pod, metadata=replace(pod.metadata, owner_references=(owner,)))):
        script = script_of(one, pod.spec.containers[0], False, KubeSettings())
        probes = [it._replace(outcomes=changes(it.outcomes), timeout_output="") for it in script.probes]
        found.append(replace(script, probes=probes, start_error=bool(script.start_error)))
    return found


def check_container(container: Document) -> None:
    for policy in ("Always", "Never"):
        pod = item("Pod", "a", spec={"restartPolicy": policy, "containers": [{"name": "main", **container}]})
        redacted = Redactor(Numbered()).document(pod)
        assert MARK not in json.dumps(redacted)
        assert behaviour(redacted) == behaviour(pod), container
        # `runs import-cluster` redacts a dump, and the server does so again if it has no UIDs.
        assert behaviour(Redactor(keyed(b"key")).document(redacted)) == behaviour(pod), container


@pytest.mark.parametrize("name", CONTAINERS)
def test_container_behaves_like_its_original(name: str) -> None:
    check_container(CONTAINERS[name])


STEPS = f"""sleep 3,sleep $DELAY,sleep {MARK},sleep infinity,echo {MARK},login $PASSWORD,true,false,exit 4,set -e,wait,\
touch /tmp/{MARK},rm -f /tmp/{MARK},cat /tmp/{MARK},! test -e /tmp/{MARK},touch /{MARK},ls /{MARK},mkdir /tmp/{MARK},\
echo $PASSWORD > /tmp/{MARK},stress --vm 2 --vm-bytes 9M -t 4,kill 1,for x in 1 2; do sleep $x; done,\
while true; do sleep 2; done,sleep ${{OTHER:-5}},({MARK})""".split(",")


@pytest.mark.parametrize("seed", wide(range(100), in_ci=3))
def test_random_scripts_behave_like_their_originals(seed: int) -> None:
    rng = random.Random(seed)

    def line(steps_max: int) -> list[str]:
        first, *others = rng.choices(STEPS, k=rng.randint(1, steps_max))
        script = first + "".join(rng.choice(("; ", " && ", " || ", " & ")) + step for step in others)
        return rng.choice((["sh", "-c", script], ["/bin/bash", "-ec", script], script.split(), [script]))

    for _ in range(20):
        container = {"image": rng.choice(("busybox", "nginx", "redis", "app:1")), **DELAY} | probe(*line(2))
        container |= rng.choice(({}, {"command": line(5)}, {"args": line(5)}))
        container |= rng.choice(({}, {}, hook("preStop", *line(3)), hook("postStart", *line(3))))
        check_container(container)


def test_command_that_a_user_adds_cannot_read_a_placeholder() -> None:
    pod = item("Pod", "a", spec={"containers": [{"name": "main", **BUSYBOX, **DELAY}]})
    redacted = Redactor(Numbered()).document(pod)
    redacted["spec"]["containers"][0] |= shell("sleep $DELAY")
    assert behaviour(redacted)[1].exit_code == 0


ACTIONS = [
    {"type": "scale-object", "kind": "Deployment", "replicas": 2},
    {"type": "restart-rollout", "kind": "Deployment"},
    {"type": "drain-node", "node": "n1"},
    {"type": "set-image", "kind": "Deployment", "image": "httpd"},
]


def history(containers: list[Document]) -> list[Counter[Any]]:
    """Import a Deployment of each container, and return the states of the pods, without their names, after each action."""
    workloads = [
        deployment(f"app{n}", "n1", containers=[{"name": "main", **one}]) for n, one in enumerate(containers)
    ]
    world: World = started([node("n1"), node("n2"), *(one for group in workloads for one in group)])
    found = []
    for action in ACTIONS:
        for names in [{}] if "node" in action else [{"name": f"app{n}"} for n in range(len(containers))]:
            assert not isinstance(world.take(decode_command(action | names)), Refused)
        world.advance(world.now_us + 45 * SECOND)
        pods = world.objects.pods.values()
        states = (
            (one.metadata.labels["app"], one.ready, one.terminating, one.status.restart_count) for one in pods
        )
        found.append(Counter(states))
    return found


@pytest.mark.slow
def test_imported_cluster_behaves_like_its_original(monkeypatch: pytest.MonkeyPatch) -> None:
    redacted = history(list(CONTAINERS.values()))
    monkeypatch.setattr("app.scenarios.cluster_import.redact", lambda *_: ())
    assert redacted == history(list(CONTAINERS.values()))
    assert redacted[1]["app0", True, False, 0] == 2, "nginx is healthy after its rollout"
    assert any(restarts for *_, restarts in redacted[1]), "other pods are not"
