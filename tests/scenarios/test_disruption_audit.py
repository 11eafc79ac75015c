"""A drain is safe only if everything that it touches is modelled or reviewed."""

from __future__ import annotations

import pytest

from app.experiments.disruption import Question, predict
from app.experiments.disruption.results import DRAIN
from app.experiments.disruption.reviewed import FIELDS, KINDS, OBJECT_TYPES
from app.experiments.disruption.simulation import Baseline
from app.orchestration.objects.schema import known_fields
from app.orchestration.protocol.commands import EvictPod
from app.vocabulary.ids import SECOND
from tests.scenarios.small_clusters import (
    HOST,
    ZONE,
    database,
    deployment,
    imported,
    item,
    job,
    node,
    pod,
    started,
)

EARLIER, LATER = "2026-01-01T00:00:00Z", "2026-02-01T00:00:00Z"
NODES = [node("n1"), node("n2")]


def drain(items):
    return predict(imported([*NODES, *items]), Question(DRAIN, "n1")).results[0]


def reasons(prediction):
    return " ".join(
        [*prediction.unknown, *(one.reason for one in prediction.problems + prediction.local_data)]
    )


def test_every_field_of_the_schema_is_classified():
    types, pending, seen = known_fields().types, [*OBJECT_TYPES, "V1ServiceAccount"], set()
    while pending:
        name = pending.pop()
        if name in types and name not in seen:
            seen.add(name)
            fields = FIELDS[name]
            assert sorted([*fields.modelled, *fields.harmless, *fields.uncertain]) == sorted(types[name]), (
                name
            )
            pending += [types[name][field].lstrip("[]{}") for field in fields.modelled]
    assert seen == FIELDS.keys()


def test_every_built_in_kind_is_classified():
    assert KINDS.modelled ^ KINDS.harmless == {name.split()[1] for name in known_fields().kinds}


def marked(items, kind, **metadata):
    return [one | {"metadata": one["metadata"] | metadata} if one["kind"] == kind else one for one in items]


def web(**fields):
    return marked(deployment("web", "n1", **fields), "Pod", creationTimestamp=LATER)


def container(**fields):
    return web(containers=[{"name": "main", "image": "app:1", **fields}])


def sharing(nodes, mode="ReadWriteOnce", **fields):
    *_, claim, volume = database("n1", ZONE, "a")
    claim["spec"]["accessModes"] = volume["spec"]["accessModes"] = [mode]
    mounted = [{"name": "data", "persistentVolumeClaim": {"claimName": "data-db-0"}}]
    return [*deployment("web", nodes, volumes=mounted, **fields), claim, volume, node("n3")]


def webhook(kind, resource="pods", created=EARLIER, served_on="n2", **fields):
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": [resource]}
    hook = {
        "name": "a.example.com",
        "rules": [rule],
        "clientConfig": {"service": {"namespace": "default", "name": "hook"}},
    }
    configuration = item(f"{kind}WebhookConfiguration", "guard", webhooks=[hook | fields])
    configuration["apiVersion"] = "admissionregistration.k8s.io/v1"
    configuration["metadata"]["creationTimestamp"] = created
    service = item("Service", "hook", spec={"selector": {"app": "hook"}, "ports": [{"port": 443}]})
    server = marked(deployment("hook", served_on), "Pod", creationTimestamp=LATER)
    return [*web(), *server, service, configuration]


def waiting(items, reason):
    items[-1]["status"]["containerStatuses"] = [{"name": "main", "state": {"waiting": {"reason": reason}}}]
    return items


def finished(on):
    return pod("done", on) | {"status": {"phase": "Succeeded"}}


def quota(resource, hard, used):
    return item("ResourceQuota", "q", spec={"hard": {resource: hard}}, status={"used": {resource: used}})


def policy(action, **match):
    return {"podFailurePolicy": {"rules": [{"action": action, **match}]}}


def labelled(name, architecture):
    return marked([node(name)], "Node", labels={"kubernetes.io/arch": architecture})


ROOT_CA = item("ConfigMap", "kube-root-ca.crt")
UNATTACHED = item(
    "CSIDriver", "disk.example.com", apiVersion="storage.k8s.io/v1", spec={"attachRequired": False}
)
TERM = {"labelSelector": {"matchLabels": {"app": "web"}}, "topologyKey": HOST}
CLOSE = {
    "podAffinity": {
        "preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 100, "podAffinityTerm": TERM}]
    }
}
IGNORE_EVICTIONS = policy("Ignore", onPodConditions=[{"type": "DisruptionTarget", "status": "True"}])
CASES = {
    "shared claim": (sharing("n1 n1"), "unsafe", "Multi-Attach"),
    "shared claim, together by chance": (
        sharing("n1 n1", affinity=CLOSE),
        "unknown",
        "keeps them on one node",
    ),
    "shared claim, one node to go to": (sharing("n1 n1")[:-1], "safe", ""),
    "ReadWriteMany": (sharing("n1 n1", "ReadWriteMany"), "safe", ""),
    "driver that attaches nothing": ([*sharing("n1 n1"), UNATTACHED], "safe", ""),
    "driver missing": (
        [*database("n1", ZONE, "a"), item("CSINode", "n2", spec={"drivers": []})],
        "unknown",
        "disk.example.com (n2)",
    ),
    "claim deleted": (
        marked(sharing("n1"), "PersistentVolumeClaim", deletionTimestamp=LATER),
        "unsafe",
        "being deleted",
    ),
    "volume deleted": (
        marked(sharing("n1"), "PersistentVolume", deletionTimestamp=LATER),
        "unknown",
        "Volume/pv",
    ),
    "owner deleted": (
        marked(web(), "Deployment", deletionTimestamp=LATER),
        "unknown",
        "Deployment/default/web",
    ),
    "finalizer": (marked(web(), "Pod", finalizers=["example.com/hold"]), "unknown", "example.com/hold"),
    "finalizer of an ended pod": (
        web() + marked([finished("n1")], "Pod", finalizers=["a.b/c"]),
        "unknown",
        "a.b/c",
    ),
    "finalizer elsewhere": (web() + marked([pod("other", "n2")], "Pod", finalizers=["a.b/c"]), "safe", ""),
    "account deleted": (
        [*web(serviceAccountName="web"), item("ServiceAccount", "default")],
        "unsafe",
        "Account/",
    ),
    "account restricts Secrets": (
        web()
        + marked(
            [item("ServiceAccount", "default")],
            "ServiceAccount",
            annotations={"kubernetes.io/enforce-mountable-secrets": "true"},
        ),
        "unknown",
        "enforce-mountable-secrets",
    ),
    "default limit below the request": (
        [
            *web(),
            item("LimitRange", "l", spec={"limits": [{"type": "Container", "default": {"cpu": "200m"}}]}),
        ],
        "unsafe",
        "less than or equal to cpu limit of 200m",
    ),
    "accounts not dumped": (web(serviceAccountName="web"), "safe", ""),
    "ConfigMap deleted": (
        [*container(envFrom=[{"configMapRef": {"name": "gone"}}]), ROOT_CA],
        "unsafe",
        "gone",
    ),
    "optional ConfigMap": (
        [*container(envFrom=[{"configMapRef": {"name": "a", "optional": True}}]), ROOT_CA],
        "safe",
        "",
    ),
    "finished pods fill a quota": (
        [*web(), finished("n2"), quota("count/pods", "1", "2")],
        "unsafe",
        "count/pods",
    ),
    "quota has room": ([*web(), finished("n2"), quota("count/pods", "2", "2")], "safe", ""),
    "unexplained usage": ([*web(), quota("requests.cpu", "2", "3")], "unknown", "requests.cpu"),
    "validating webhook": (webhook("Validating"), "safe", ""),
    "newer validating webhook": (
        webhook("Validating", created="2026-03-01T00:00:00Z"),
        "unknown",
        "webhook: ",
    ),
    "optional webhook for evictions": (
        webhook("Validating", "pods/eviction", failurePolicy="Ignore"),
        "unknown",
        "guard",
    ),
    "validating webhook on the drained node": (
        webhook("Validating", served_on="n1"),
        "unknown",
        "webhook-down: ",
    ),
    "webhook for another resource": (webhook("Validating", "services"), "safe", ""),
    "webhook for other pods": (webhook("Validating", objectSelector={"matchLabels": {"a": "b"}}), "safe", ""),
    "webhook for evictions": (webhook("Mutating", "pods/eviction"), "unknown", "Configuration/guard"),
    "older mutating webhook": (webhook("Mutating"), "safe", ""),
    "newer mutating webhook": (
        webhook("Mutating", created="2026-03-01T00:00:00Z"),
        "unknown",
        "Configuration/guard",
    ),
    "webhook on the drained node": (webhook("Mutating", served_on="n1"), "unknown", "while it is down"),
    "unknown kind": (
        [*web(), item("ClusterPolicy", "p", apiVersion="kyverno.io/v1")],
        "unknown",
        "ClusterPolicy",
    ),
    "harmless kind": ([*web(), item("Certificate", "c", apiVersion="cert-manager.io/v1")], "safe", ""),
    "field of a later release": (web(evictionResponders=[{"name": "a"}]), "unknown", "evictionResponders"),
    "readiness gate": (web(readinessGates=[{"conditionType": "a.b/c"}]), "unknown", "readinessGates"),
    "crashing sibling": (waiting(deployment("web", "n1 n2"), "CrashLoopBackOff"), "unknown", "CrashLoop"),
    "other crashing pod": (waiting([*web(), pod("a", "n2")], "CrashLoopBackOff"), "safe", ""),
    "image cannot be pulled": (waiting([*web(), pod("a", "n2")], "ErrImagePull"), "unknown", "ErrImagePull"),
    "healthy despite its probe": (
        container(command=["sleep", "infinity"], readinessProbe={"httpGet": {"port": 80}}),
        "safe",
        "",
    ),
    "healthy despite its limit": (container(resources={"limits": {"memory": "2Mi"}}), "safe", ""),
    "local image": (container(imagePullPolicy="Never"), "unknown", "imagePullPolicy: Never"),
    "other architecture": ([*web(), *labelled("n1", "amd64"), *labelled("n2", "arm64")], "unknown", "arm64"),
    "emptyDir": (
        web(volumes=[{"name": "cache", "emptyDir": {}}]),
        "safe",
        "emptyDir volume cache is deleted",
    ),
    "hostPath": (web(volumes=[{"name": "a", "hostPath": {"path": "/data"}}]), "safe", "/data stays on n1"),
    "required hostPath": (
        web(volumes=[{"name": "a", "hostPath": {"path": "/a", "type": "File"}}]),
        "unknown",
        "type: File",
    ),
    "Job fails on SIGTERM": (
        job("a", "n1", **policy("FailJob", onExitCodes={"operator": "NotIn", "values": [0]})),
        "unsafe",
        "143",
    ),
    "Job ignores evictions": (job("a", "n1", backoffLimit=0, **IGNORE_EVICTIONS), "safe", ""),
    "Job counts ended pods": (
        job("a", "n1", backoffLimit=0, podReplacementPolicy="Failed"),
        "unsafe",
        "backoff limit",
    ),
}


@pytest.mark.sweep
@pytest.mark.parametrize(("items", "verdict", "reason"), CASES.values(), ids=CASES)
def test_verdict_and_its_reason(items, verdict, reason):
    found = drain(items)
    assert found.verdict == verdict, reasons(found)
    assert reason in reasons(found)


def test_evicted_pod_is_counted_by_its_job_and_then_removed():
    trial = Baseline(imported([*NODES, *job("a", "n1", podReplacementPolicy="Failed")]), 1, False).trial(0)
    trial.drain("n1", list(trial.store.pods.values()), 0)
    assert trial.store.jobs["default/a"].status.failed == 1
    assert [one.spec.node_name for one in trial.store.pods.values()] == ["n2"]


@pytest.mark.parametrize(
    ("name", "verdict", "reason"),
    [
        ("rwo", "unsafe", "Multi-Attach"),
        ("pvc-deleting", "unsafe", "being deleted"),
        ("finalizer", "unknown", "finalizer"),
        ("stuck", "unknown", "finalizer"),
        ("job", "unsafe", "exit code 143 matching FailJob rule at index 0"),
        ("pc-gone", "unsafe", "PriorityClass/"),
        ("sa-gone", "unsafe", "ServiceAccount/"),
        ("quota-count", "unsafe", "count/pods"),
        ("vap", "unknown", "ValidatingAdmissionPolicy/vap"),
        ("rollout", "safe", ""),
        ("hostpathpv", "safe", "hostPath"),
    ],
)
def test_dumps_of_real_drains(shared_dir, name, verdict, reason):
    cluster = imported((shared_dir / "findings" / "kubernetes" / f"{name}.json").read_text())
    found = predict(cluster, Question(DRAIN, f"{name}-1")).results[0]
    assert found.verdict == verdict, reasons(found)
    assert reason in reasons(found)


def test_pod_that_is_evicted_before_it_starts_does_not_complete_its_job():
    items = job("a", "n1", podReplacementPolicy="Failed")
    items[0]["spec"]["template"]["spec"]["initContainers"] = [
        {"name": "wait", "image": "app:1", "command": ["sleep", "9999"]}
    ]
    world = started([*NODES, items[0]])
    (waiting,) = world.objects.pods.values()
    world.take(EvictPod(waiting.metadata.name, "default"))
    world.advance(world.now_us + 40 * SECOND)
    status = world.objects.jobs["default/a"].status
    assert (status.succeeded, status.failed) == (0, 1)
