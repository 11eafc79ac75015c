"""Container commands are interpreted, and whatever is not interpreted gets a warning."""

from __future__ import annotations

from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from app.orchestration.containers.command import predict
from app.orchestration.protocol.api_events import ObjectApplied
from app.orchestration.shell.interpreter import Interpreter
from app.vocabulary.ids import SECOND
from tests.orchestration.apply import apply, cluster_of, pods
from tests.orchestration.manifest_builders import make_object


@pytest.mark.parametrize(
    ("script", "seconds", "code", "output"),
    [
        ("sleep 3600", 3600, 0, ""),
        ("sleep 1m 0.5", 60.5, 0, ""),
        ("sleep infinity", None, 0, ""),
        ("sleep soon", 0, 1, "sleep: invalid number 'soon'\n"),
        ("exit 259", 0, 3, ""),
        ("echo a; sleep 2 && echo b\nexit 4; echo c", 2, 4, "a\nb\n"),
        ("false && echo a || echo b; false", 0, 1, "b\n"),
        ("set -eu; false && true; echo a; false; echo b", 0, 1, "a\n"),
        ("""echo "$A  b" '$A' \\$A ${A}x $A # c""", 0, 0, "1  2  b $A $A 1 2x 1 2\n"),
        ("echo -n a; echo -e 'b\\tc'; printf '%s!\\n' d", 0, 0, "ab\tc\nd!\n"),
        ("echo a > /dev/null; echo b >&2; echo c 2>/dev/null", 0, 0, "b\nc\n"),
        ("while true; do echo hi; sleep 10; done", None, 0, "hi\n"),
        ("while :\ndo\n sleep 1\ndone; exit 1", None, 0, ""),
        ("while true; do sleep 1; exit 2; done", 1, 2, ""),
        ("i=0; while [ $i -lt 3 ]; do echo $i; i=$((i+1)); sleep 1; done", 3, 0, "0\n1\n2\n"),
        ("for i in $(seq 1 2); do echo $i; sleep $i; done", 3, 0, "1\n2\n"),
        ("echo {1..3}; bash -c 'echo {1..3} $(echo {2..1})'", 0, 0, "{1..3}\n1 2 3 2 1\n"),
        ('if [ "$A" = x ]; then exit 1; elif true; then exit 2; else exit 3; fi', 0, 2, ""),
        ("trap : TERM INT; sleep infinity & wait", None, 0, ""),
        ("tail -f /dev/null", None, 0, ""),
        ("exec sleep 5; sleep 7", 5, 0, ""),
    ],
)
def test_script(script: str, seconds: float | None, code: int, output: str) -> None:
    argv = ["/bin/sh", "-c", script]
    prediction = predict({"command": argv, "env": [{"name": "A", "value": "1  2"}]})
    assert prediction == (None if seconds is None else seconds * SECOND, code, "", (), ())
    shell = Interpreter({"A": "1  2"}, 1_000, skip_endless=True)
    assert "".join(text for _, text in shell.run(argv)) == output


@pytest.mark.parametrize(
    "script",
    [
        "./server",
        "bash -c 'echo {a,b}'",
        "if echo a > /x; then exit 1; fi",
        "sleep $FROM_A_SECRET",
        "export A=1; env",
        "if grep -q x /y; then exit 1; fi",
        "while [ 1 -lt 2 ]; do :; done",
        "a=xx; while [ 1 -lt 2 ]; do a=$a$a; done",
        "case x in x) exit 1;; esac",
        "cat <<EOF\nexit 1\nEOF",
        "echo 'open",
        "if true; then " * 500,
        'echo "' + "$(" * 5_000,
    ],
    ids=lambda script: script[:30],
)
def test_script_that_cannot_be_interpreted_does_not_fail(script: str) -> None:
    prediction = predict({"command": ["sh", "-c", script]})
    assert prediction is not None
    assert (bool(prediction.unknown), prediction.exit_code) == (True, 0)


TOKENS = (
    "sh -c while until for in do done if then fi ; && || | & ! > ' \" \\ $ $( ) $(( )) ${ } :- ` a = 1 [ ] sleep echo"
    " exit break exec export set -e wait seq printf %s true \n \ue000 \ue001"
).split(" ")


@pytest.mark.slow
@settings(max_examples=300, derandomize=True, deadline=None)
@given(st.lists(st.tuples(st.sampled_from(TOKENS), st.sampled_from(["", " ", " "])), max_size=12))
def test_no_script_raises(tokens: list[tuple[str, str]]) -> None:
    assert predict({"command": ["sh", "-c", "".join(map("".join, tokens))]}) is not None


T_IS_ONE_HOUR = {"name": "T", "value": "1h"}


def workload(kind: str, policy: str, container: dict[str, Any], **annotations: str) -> dict[str, Any]:
    spec = {"restartPolicy": policy, "containers": [{"name": "main", "image": "busybox", **container}]}
    metadata = {
        "name": "it",
        "annotations": {f"sim/{key.replace('_', '-')}": it for key, it in annotations.items()},
    }
    if kind == "Job":
        return make_object(
            "batch/v1", kind, metadata=metadata, spec={"backoffLimit": 0, "template": {"spec": spec}}
        )
    return make_object("v1", kind, metadata=metadata, spec=spec)


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("manifest", "phase", "code", "warning"),
    [
        (workload("Pod", "Never", {"image": "nginx"}), "Running", None, ""),
        (workload("Pod", "Never", {"image": "nginx"}, exit_code="2"), "Failed", 2, ""),
        (workload("Pod", "Never", {}), "Succeeded", 0, ""),
        (workload("Pod", "Never", {"args": ["sh"], "stdin": True}), "Running", None, ""),
        (workload("Pod", "Never", {"args": ["sleep", "3600"]}), "Running", None, ""),
        (workload("Pod", "Never", {"command": ["sh", "-c"], "args": ["exit 3"]}), "Failed", 3, ""),
        (workload("Pod", "Never", {"command": ["sleep", "3600"]}, duration="1s"), "Succeeded", 0, ""),
        (workload("Pod", "Never", {"command": ["false"]}, exit_code="0"), "Succeeded", 0, ""),
        (workload("Pod", "Never", {"args": ["sleep", "$(T)"], "env": [T_IS_ONE_HOUR]}), "Running", None, ""),
        (workload("Pod", "Never", {"args": ["wget", "x"]}), "Succeeded", 0, "assumes that the container succeeds"),
        (workload("Pod", "Always", {"command": ["/server"]}), "Running", None, "the container keeps running"),
        (workload("Pod", "Always", {"command": ["/server"]}, duration="1h"), "Running", None, ""),
        (workload("Job", "Never", {"image": "nginx"}), "Succeeded", 0, "would never exit"),
        (workload("Job", "Never", {"command": ["perl"]}), "Succeeded", 0, 'cannot interpret "perl"'),
        (workload("Job", "Never", {"args": ["sh", "-c", "touch x; exit 1"]}), "Failed", 1, 'does not run "touch"'),
        (workload("Job", "Never", {"args": ["sh", "-c", "echo a > /no/f"]}), "Succeeded", 0, "not open files"),
        (workload("Job", "Never", {"args": ["sh", "-c", "true 2>>f </g"]}), "Succeeded", 0, "not open files"),
        (workload("Job", "Never", {"args": ["sh", "-c", "echo a >/dev/null 2>&1"]}), "Succeeded", 0, ""),
        (workload("Pod", "Never", {"args": ["sleep 3600"]}), "Failed", 128, '"sleep 3600" is not found'),
        (workload("Pod", "Never", {"command": ["/bin/echo a/true"]}), "Failed", 128, "is not found"),
        (workload("Pod", "Never", {"image": "nginx", "args": ["sleep 1"]}), "Failed", 127, "is not found"),
        (workload("Pod", "Never", {"command": ["/my app/run"]}), "Succeeded", 0, "cannot interpret"),
        (workload("Pod", "Never", {"args": ["sleep 3600"]}, duration="1s"), "Succeeded", 0, ""),
    ],
)  # fmt: skip
def test_pod_outcome(manifest: dict[str, Any], phase: str, code: int | None, warning: str) -> None:
    cluster = cluster_of()
    apply(cluster, manifest)
    cluster.run(20)
    (pod,), (applied,) = pods(cluster), cluster.events_of(ObjectApplied)
    assert (pod.status.phase, pod.status.exit_code, pod.status.restart_count) == (phase, code, 0)
    assert warning in applied.message
    assert bool(warning) == bool(applied.message)


def test_helm_hook_without_a_command_finishes() -> None:
    cluster, hook = cluster_of(), workload("Pod", "Never", {"image": "migrations"})
    hook["metadata"]["annotations"]["helm.sh/hook"] = "pre-install"
    apply(cluster, hook)
    cluster.run(20)
    assert [pod.status.phase for pod in pods(cluster)] == ["Succeeded"]


def test_command_that_exits_at_once_crash_loops_and_is_never_ready() -> None:
    cluster = cluster_of()
    apply(cluster, workload("Pod", "Always", {"args": ["echo", "hi"]}))
    cluster.run(20)
    (main,) = pods(cluster)[0].status.container_statuses
    assert main.state.waiting is not None
    assert main.state.waiting.reason == "CrashLoopBackOff"
    assert not any('"ready": True' in repr(event).replace("'", '"') for _, event in cluster.events)


def test_init_container_runs_its_command() -> None:
    cluster, manifest = cluster_of(), workload("Pod", "Always", {"image": "nginx"})
    manifest["spec"]["initContainers"] = [{"name": "wait", "image": "busybox", "command": ["sleep", "30"]}]
    apply(cluster, manifest)
    cluster.run(25)
    assert pods(cluster)[0].status.phase == "Pending"
    cluster.run(20)
    assert pods(cluster)[0].ready


@pytest.mark.parametrize(
    ("image", "of_pod", "of_container", "reason", "warning"),
    [
        ("NGINX::x", {}, {}, "InvalidImageName", ""),
        ("Nginx", {}, {}, "InvalidImageName", ""),
        ("https://example.com/app", {}, {}, "InvalidImageName", ""),
        ("app:${TAG}", {}, {}, "InvalidImageName", ""),
        ("app@sha256:abc", {}, {}, "InvalidImageName", ""),
        ("Registry.example:5000/a_b/c--d:V1.0@sha256:" + "0" * 64, {}, {}, "", ""),
        ("app", {}, {"runAsNonRoot": True, "runAsUser": 0}, "CreateContainerConfigError", ""),
        ("app", {"runAsNonRoot": True}, {"runAsUser": 0}, "CreateContainerConfigError", ""),
        ("app", {"runAsNonRoot": True, "runAsUser": 0}, {"runAsUser": 1}, "", "stored but not simulated"),
        ("app", {"runAsNonRoot": True, "runAsUser": 0}, {"runAsNonRoot": False}, "", ""),
        ("app", {"runAsNonRoot": True}, {}, "", ""),
        ("nginx:1.27", {"runAsNonRoot": True}, {}, "CreateContainerConfigError", ""),
    ],
)
def test_container_that_cannot_be_created(
    image: str, of_pod: dict[str, Any], of_container: dict[str, Any], reason: str, warning: str
) -> None:
    cluster, manifest = (
        cluster_of(),
        workload("Pod", "Always", {"image": image, "securityContext": of_container}),
    )
    manifest["spec"]["securityContext"] = of_pod
    apply(cluster, manifest)
    cluster.run(20)
    (main,), (applied,) = pods(cluster)[0].status.container_statuses, cluster.events_of(ObjectApplied)
    assert (main.state.waiting.reason if main.state.waiting else "") == reason
    assert warning in applied.message
    assert bool(warning) == bool(applied.message)
