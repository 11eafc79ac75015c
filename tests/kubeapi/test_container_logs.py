"""`kubectl logs` and `kubectl exec`."""

import pytest

from app.kubeapi.client import Client
from app.kubeapi.containers import logged_run
from app.kubeapi.errors import ApiError
from app.kubeapi.exec_commands import run
from app.kubeapi.http.exec import environment_of
from tests.kubeapi.conftest import CORE, Api, config_map, secret
from tests.patience import eventually

CRASHED = {"terminated": {"exitCode": 1, "reason": "Error", "startedAt": 1, "finishedAt": 2}}
PASSWORD = "hunter2-value"
SETTINGS = {
    "envFrom": [{"configMapRef": {"name": "settings"}, "prefix": "C_"}],
    "env": [
        {"name": "PASSWORD", "valueFrom": {"secretKeyRef": {"name": "login", "key": "password"}}},
        {"name": "APP", "valueFrom": {"fieldRef": {"fieldPath": "metadata.labels['app']"}}},
        {"name": "MIB", "valueFrom": {"resourceFieldRef": {"resource": "limits.memory", "divisor": "1Mi"}}},
        {"name": "BOTH", "value": "$(APP)-$(C_colour)-$$(APP)-$(LATER)"},
        {"name": "ABSENT", "valueFrom": {"configMapKeyRef": {"name": "no", "key": "a", "optional": True}}},
    ],
    "resources": {"limits": {"memory": "1Gi"}},
    "volumeMounts": [{"name": "settings", "mountPath": "/etc/settings"}],
}


def pod(**status):
    return {"metadata": {"name": "web"}, "status": {"containerStatuses": [{"name": "app", **status}]}}


@pytest.mark.parametrize("previous", [False, True])
def test_crash_looping_container_shows_its_last_run(previous):
    crash_looping = pod(state={"waiting": {"reason": "CrashLoopBackOff"}}, lastState=CRASHED)
    assert logged_run(crash_looping, "app", previous) == CRASHED["terminated"]


def test_container_that_never_ran_has_no_log():
    with pytest.raises(ApiError, match="is waiting to start: ImagePullBackOff"):
        logged_run(pod(state={"waiting": {"reason": "ImagePullBackOff"}}), "app", False)


def start(api, name, script, volumes=(), **fields):
    container = {"name": "main", "image": "busybox", "args": ["sh", "-c", script], **fields}
    spec = {"restartPolicy": "Never", "containers": [container], "volumes": list(volumes)}
    metadata = {"name": name, "labels": {"app": "shop"}}
    response = api.send(
        "POST", f"{CORE}/pods", {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}
    )
    assert response.status_code == 201, response.text
    eventually(lambda: api.get(f"{CORE}/pods/{name}")["status"]["phase"] != "Pending", "the pod has started")
    return response


@pytest.fixture(scope="module")
def configured(api):
    """Start a pod, and then change its ConfigMap."""
    api.ok("POST", f"{CORE}/configmaps", config_map("settings", colour="red"))
    api.ok("POST", f"{CORE}/secrets", secret("login", password=PASSWORD))
    volume = {"name": "settings", "configMap": {"name": "settings"}}
    start(api, "configured", "echo $PASSWORD $(C_colour); sleep 1d; echo late", [volume], **SETTINGS)
    api.patch(f"{CORE}/configmaps/settings", {"data": {"colour": "blue"}})
    return f"{CORE}/pods/configured"


def test_followed_log_has_each_line_once_and_ends_with_the_container(api):
    start(api, "counter", "for i in 1 2 3; do echo $i $(hostname); sleep 1; done; exit 1")
    assert api.send("GET", f"{CORE}/pods/counter/log?follow=true").text == "1 counter\n2 counter\n3 counter\n"
    assert api.send("GET", f"{CORE}/pods/counter/log?tailLines=1").text == "3 counter\n"


def test_unknown_program_gets_a_warning_and_a_note_in_the_log(api):
    assert "cannot interpret" in start(api, "unknown", "wget x").headers["Warning"]
    assert api.send("GET", f"{CORE}/pods/unknown/log").text.splitlines()[:2] == [
        "started: sh -c wget x",
        "[synod: the output of wget is not simulated]",
    ]


def test_secret_values_reach_only_clients_that_may_write(api, configured):
    assert api.send("GET", f"{configured}/log").text == f"{PASSWORD} red\n"
    hidden = Api(api.app, api.run, "watch-token").send("GET", f"{configured}/log")
    assert hidden.text == " red\n"
    assert "hidden" in hidden.headers["Warning"]


@pytest.mark.parametrize(
    ("argv", "out", "code"),
    [
        (["printenv", "PASSWORD", "APP", "MIB"], f"{PASSWORD}\nshop\n1024\n", 0),
        (["printenv", "BOTH", "ABSENT"], "shop-red-$(APP)-$(LATER)\n", 1),
        (["sh", "-c", 'echo "$C_colour" $UNSET; exit 3'], "red\n", 3),
        (["cat", "/etc/settings/colour"], "blue", 0),
        (["ls", "/etc/settings/"], "colour\n", 0),
        (["cat", "/etc/passwd"], "", 1),
        (["sh", "-c", "hostname; touch /x"], "configured\n", 127),
        (["sh", "-c", "while true; do :; done"], "", 2),
        (["sh"], "", 126),
    ],
)
def test_exec(api, configured, argv, out, code):
    client = Client(api.app.extensions["synod"].kubernetes.cluster(api.run), "", True)
    output = run(environment_of(client, "default", "configured", ""), argv, "now")
    assert (output.out, output.code) == (out, code)
    assert (
        "C_colour=red\nPASSWORD=" in run(environment_of(client, "default", "configured", ""), ["env"], "").out
    )


def test_exec_without_a_websocket_reports_a_finished_pod_first(api):
    start(api, "finished", "true")
    eventually(
        lambda: api.get(f"{CORE}/pods/finished")["status"]["phase"] == "Succeeded", "the pod has ended"
    )
    assert "is not running: Succeeded" in api.send("POST", f"{CORE}/pods/finished/exec?command=env").text
