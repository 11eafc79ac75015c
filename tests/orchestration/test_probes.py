"""Probes fail where the manifest determines that, and succeed with a warning where Synod has a doubt."""

from __future__ import annotations

import pytest

from tests.orchestration.single_pod import SinglePod, shell


def command(*argv, **timing):
    return {"exec": {"command": list(argv)}, **timing}


def http(port, path="/", **timing):
    return {"httpGet": {"port": port, "path": path}, **timing}


def mounted(path):
    return {"volumeMounts": [{"name": "v", "mountPath": path}]}


CAT = command("cat", "/tmp/ok")
UNKNOWN = "always succeeds"


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("container", "probe", "event", "warning"),
    [
        ({}, command("true"), "", ""),
        ({}, command("sh", "-c", "echo no; exit 1"), "failed: no", ""),
        ({"env": [{"name": "T", "value": "1"}]}, command("sh", "-c", "[ $T = 1 ]"), "", ""),
        ({"env": [{"name": "T", "value": "2"}]}, command("sh", "-c", "[ $T = 1 ]"), "failed:", ""),
        ({}, command("sleep", "2"), 'failed: command timed out: "sleep 2" timed out after 1s', ""),
        ({}, command("sleep", "2", timeoutSeconds=3), "", ""),
        ({}, command("cat /tmp/ok"), "errored", ""),
        ({}, command("sh", "-c", "pg_isready || exit 1"), "", UNKNOWN),
        ({}, CAT, "failed: cat: /tmp/ok: No such file or directory", ""),
        ({}, command("cat", "/etc/hosts"), "", UNKNOWN),
        ({"image": "mine"}, CAT, "", UNKNOWN),
        (shell("touch /tmp/ok; sleep 1d"), CAT, "", ""),
        (shell("while true; do date > /tmp/ok; sleep 1; done"), CAT, "", ""),
        (shell("touch /tmp/other; sleep 1d"), command("test", "-f", "/tmp/ok"), "failed:", ""),
        (shell("cd /tmp; touch ok; sleep 1d"), CAT, "", UNKNOWN),
        (shell("cp /a /tmp/ok; sleep 1d"), CAT, "", UNKNOWN),
        (shell("setup; sleep 1d"), CAT, "", UNKNOWN),
        (shell("sleep 1d") | mounted("/tmp"), CAT, "", UNKNOWN),
        ({"lifecycle": {"postStart": command("touch", "/tmp/ok")}}, CAT, "", UNKNOWN),
        ({}, http(80), "", ""),
        ({}, http(81), 'failed: Get "http://IP:81/": dial tcp IP:81: connect: connection refused', ""),
        ({"ports": [{"containerPort": 81}]}, http(81), "failed: Get", ""),
        ({}, http(80, "/healthz"), "failed: HTTP probe failed with statuscode: 404", ""),
        (mounted("/usr/share/nginx/html"), http(80, "/healthz"), "", ""),
        (mounted("/etc/nginx/conf.d"), http(81), "", ""),
        ({"image": "example.com/nginx"}, http(81), "", ""),
        ({"image": "redis"}, {"tcpSocket": {"port": 80}}, "failed: dial tcp IP:80: connect: connection refused", ""),
        ({"image": "redis"}, http(6379), "failed: Get", ""),
        ({"image": "redis", "args": ["--port", "80"]}, {"tcpSocket": {"port": 80}}, "", ""),
        ({"image": "mine", "ports": [{"containerPort": 80}]}, http(81), "", "port 81, which no container declares"),
        ({"command": ["sleep", "1d"]}, http(80), "failed: Get", ""),
        ({}, http("web"), "errored", ""),
        ({"ports": [{"name": "web", "containerPort": 80}]}, http("web"), "", ""),
    ],
)  # fmt: skip
def test_readiness_probe(container, probe, event, warning):
    run = SinglePod({**container, "readinessProbe": probe}, volumes=[{"name": "v", "emptyDir": {}}]).run(45)
    assert run.history == [(0, "NotReady" if event else "Ready")]
    expected = f"Readiness probe {event}"
    assert [text[: len(expected)] for text in run.events("Unhealthy")] == ([expected] if event else [])
    assert warning in run.warning
    assert ("probe" in run.warning) == bool(warning)


def test_probe_reaches_another_container_of_the_pod():
    run = SinglePod({**shell("sleep 1d"), "readinessProbe": http(80)}, {"name": "web", "image": "nginx"})
    assert run.run(5).pod.ready


def test_annotation_decides_readiness():
    run = SinglePod({"readinessProbe": command("false")}, annotations={"sim/ready-after": "15s"})
    assert run.run(60).history == [(0, "NotReady"), (20, "Ready")]


def test_readiness_follows_a_file_after_the_thresholds():
    probe = {**CAT, "periodSeconds": 2, "successThreshold": 2}
    run = SinglePod(
        {**shell("sleep 5; touch /tmp/ok; sleep 10; rm /tmp/ok; sleep 1d"), "readinessProbe": probe}
    )
    assert run.run(60).history == [(0, "NotReady"), (8, "Ready"), (20, "NotReady")]


@pytest.mark.parametrize(("kind", "state"), [("liveness", "Ready"), ("startup", "NotReady")])
def test_failing_probe_restarts_the_container_with_backoff(kind, state):
    run = SinglePod({f"{kind}Probe": command("false", periodSeconds=2)}).run(25)
    assert run.history == [(0, state), (12, "Completed"), (17, "CrashLoopBackOff"), (22, state)]
    assert run.pod.status.restart_count == 2
    assert run.events("Killing") == [f"Container main failed {kind} probe, will be restarted"]


@pytest.mark.parametrize(
    ("policy", "phase", "restarts"), [("Never", "Succeeded", 0), ("OnFailure", "Running", 1)]
)
def test_clean_exit_after_a_failed_liveness_probe(policy, phase, restarts):
    run = SinglePod({"livenessProbe": http(81)}, restartPolicy=policy, annotations={"sim/stop": "1s"}).run(40)
    assert (run.pod.status.phase, run.pod.status.restart_count) == (phase, restarts)


def test_liveness_probe_that_errors_does_not_kill():
    assert SinglePod({"livenessProbe": http("web")}).run(100).pod.status.restart_count == 0


def test_startup_probe_protects_a_slow_container():
    slow = {**shell("sleep 45; touch /tmp/ok; sleep 1d"), "livenessProbe": CAT}
    assert SinglePod(slow).run(85).pod.status.restart_count == 1
    protected = SinglePod({**slow, "startupProbe": {**CAT, "failureThreshold": 6}}).run(100)
    assert (protected.history, protected.pod.status.restart_count) == ([(0, "NotReady"), (50, "Ready")], 0)


def test_main_container_waits_for_the_startup_probe_of_a_sidecar():
    sidecar = {"name": "proxy", "image": "mine", "restartPolicy": "Always", "startupProbe": http(9)}
    assert SinglePod({}, initContainers=[sidecar]).run(20).history == [(0, "PodInitializing"), (10, "Ready")]


def test_events_of_a_lasting_failure_are_rate_limited():
    run = SinglePod({"readinessProbe": http(81, periodSeconds=1)}).run(400)
    assert [one.count for one in run.cluster.store.events.values() if one.reason == "Unhealthy"] == [26]
