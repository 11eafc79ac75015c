"""`kubectl logs` and `kubectl exec`."""

import pytest

from app.kubeapi.cache import ObjectCache
from app.kubeapi.client import Client
from app.kubeapi.containers import ContainerLog, logged_run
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
    with pytest.raises(ApiError, match="is waiting to start: trying and failing to pull image"):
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


def service(name):
    return {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {"name": name},
        "spec": {"ports": [{"port": 5432}]},
    }


@pytest.fixture(scope="module")
def configured(api):
    """Start a pod, and then change its ConfigMap and label, and add a Service."""
    api.ok("POST", f"{CORE}/configmaps", config_map("settings", colour="red"))
    api.ok("POST", f"{CORE}/secrets", secret("login", password=PASSWORD))
    api.ok("POST", f"{CORE}/services", service("my-db"))
    volume = {"name": "settings", "configMap": {"name": "settings"}}
    start(api, "configured", "echo $PASSWORD $(C_colour); sleep 1d; echo late", [volume], **SETTINGS)
    api.patch(f"{CORE}/configmaps/settings", {"data": {"colour": "blue"}})
    api.ok("POST", f"{CORE}/services", service("late"))
    api.patch(f"{CORE}/pods/configured", {"metadata": {"labels": {"app": "renamed"}}})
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
        (["sh", "-c", "echo a 2>/dev/null; echo x > /etc/settings/a"], "a\n", 2),
        (["date"], "Sun Dec  6 16:30:55 UTC 2026\n", 0),
        (
            ["printenv", "KUBERNETES_SERVICE_PORT_HTTPS", "MY_DB_SERVICE_PORT", "LATE_SERVICE_PORT"],
            "443\n5432\n",
            1,
        ),
    ],
)
def test_exec(api, configured, argv, out, code):
    client = Client(api.app.extensions["synod"].kubernetes.cluster(api.run), "", True)
    output = run(environment_of(client, "default", "configured", ""), argv, "2026-12-06T16:30:55Z")
    assert (output.out, output.code) == (out, code)
    assert (
        "C_colour=red\nPASSWORD=" in run(environment_of(client, "default", "configured", ""), ["env"], "").out
    )


@pytest.mark.slow
def test_exec_without_a_websocket_reports_a_finished_pod_first(api):
    start(api, "finished", "true")
    eventually(
        lambda: api.get(f"{CORE}/pods/finished")["status"]["phase"] == "Succeeded", "the pod has ended"
    )
    assert "is not running: Succeeded" in api.send("POST", f"{CORE}/pods/finished/exec?command=env").text


def reloaded_client(api, without=""):
    """Return a client whose cache has the current objects but no history, as after a restart."""
    client = Client(api.app.extensions["synod"].kubernetes.cluster(api.run), "", True)
    tables = {name: dict(table) for name, table in client.cache.tables.items() if name != without}
    client.cache = ObjectCache({}, client.cache.clock)
    client.cache.tables = tables
    client.cache.version = client.cache._initial_version = client.cluster.cache.version
    return client


def test_log_has_no_warning_while_the_old_values_are_known(api, configured):
    assert "Warning" not in api.send("GET", f"{configured}/log").headers


@pytest.mark.parametrize(
    ("without", "warning"),
    [("", 'ConfigMap "settings" may have changed'), ("ConfigMap", 'ConfigMap "settings" was not found')],
)
def test_log_warns_about_values_that_are_not_known(api, configured, without, warning):
    client = reloaded_client(api, without)
    ContainerLog(client, "configured", "default", "", False).read()
    assert [text[: len(warning)] for text in client.warnings] == [warning]


@pytest.mark.parametrize(
    ("argv", "warnings"), [(["env"], 1), (["sh", "-c", "echo $C_colour"], 1), (["hostname"], 0)]
)
def test_exec_warns_only_if_it_reads_variables(api, configured, argv, warnings):
    client = reloaded_client(api)
    run(environment_of(client, "default", "configured", ""), argv, "")
    assert len(client.warnings) == warnings


def test_container_that_cannot_start_has_an_empty_log(api):
    start(api, "quoted", "", args=["sleep 3600"])
    eventually(lambda: api.get(f"{CORE}/pods/quoted")["status"]["phase"] == "Failed", "the pod has failed")
    (status,) = api.get(f"{CORE}/pods/quoted")["status"]["containerStatuses"]
    assert status["state"]["terminated"]["reason"] == "StartError"
    assert api.send("GET", f"{CORE}/pods/quoted/log").text == ""


@pytest.mark.slow
def test_pod_starts_once_its_image_name_is_corrected(api):
    def main():
        return api.get(f"{CORE}/pods/typo")["status"].get("containerStatuses", [{}])[0]

    spec = {"containers": [{"name": "main", "image": "Nginx"}]}
    api.ok(
        "POST",
        f"{CORE}/pods",
        {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "typo"}, "spec": spec},
    )
    eventually(lambda: "InvalidImageName" in str(main()), "the kubelet has rejected the image")
    api.patch(f"{CORE}/pods/typo", {"spec": {"containers": [{"name": "main", "image": "nginx"}]}})
    eventually(lambda: main()["ready"], "the container is ready")
    assert main()["image"] == "nginx"


def test_log_says_why_a_well_known_image_failed(api):
    start(api, "db", "", image="postgres", args=[])
    eventually(lambda: api.get(f"{CORE}/pods/db")["status"]["phase"] == "Failed", "the pod has failed")
    assert "POSTGRES_PASSWORD" in api.send("GET", f"{CORE}/pods/db/log", None).text


@pytest.mark.parametrize("path", ["pods/a/portforward", "pods/a/attach", "services/a/proxy/health"])
def test_unsupported_subresource_says_so(api, path):
    response = api.send("POST", f"{CORE}/{path}", {})
    assert (response.status_code, "is not supported: " in response.text) == (400, True)
