"""Patch and apply cases whose outcomes were confirmed with kube-apiserver and kubectl 1.34."""

from typing import Any

Document = dict[str, Any]


def resource(api_version: str, kind: str, metadata: Document | None = None, **fields: Any) -> Document:
    return {
        "apiVersion": api_version,
        "kind": kind,
        "metadata": {"name": "web", **(metadata or {})},
        **fields,
    }


def container(name: str = "c", **fields: Any) -> Document:
    return {"name": name, "image": "one", **fields}


def pod_spec(**fields: Any) -> Document:
    """Return the part of a Deployment that holds these fields of its pod spec."""
    return {"spec": {"template": {"spec": fields}}}


def in_container(**fields: Any) -> Document:
    return pod_spec(containers=[{"name": "c", **fields}])


def deployment(spec: Document | None = None, metadata: Document | None = None, **pod: Any) -> Document:
    template = {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [container()], **pod}}
    spec = {"selector": {"matchLabels": {"app": "web"}}, "template": template, **(spec or {})}
    return resource("apps/v1", "Deployment", metadata, spec=spec)


def partial(**fields: Any) -> Document:
    return resource("apps/v1", "Deployment", **fields)


def with_container(**fields: Any) -> Document:
    return deployment(containers=[container(**fields)])


def env(names: str) -> list[Document]:
    """Return one variable per letter."""
    return [{"name": name} for name in names]


def with_env(names: str) -> Document:
    return with_container(env=env(names))


def config_map(metadata: Document | None = None, **data: Any) -> Document:
    return resource("v1", "ConfigMap", metadata, **({"data": data} if data else {}))


def finalizers(names: str) -> Document:
    return {"finalizers": [f"example.com/{name}" for name in names]}


def service(*ports: Document, **spec: Any) -> Document:
    return resource("v1", "Service", spec={"clusterIP": "None", "ports": list(ports), **spec})


def port(number: int, name: str, **fields: Any) -> Document:
    return {"port": number, "name": name, **fields}


def budget(**labels: str) -> Document:
    return resource("policy/v1", "PodDisruptionBudget", spec={"selector": {"matchLabels": labels}})


def widget(**spec: Any) -> Document:
    return resource("example.com/v1", "Widget", spec=spec)


def webhooks(**timeouts: int) -> Document:
    common = {
        "admissionReviewVersions": ["v1"],
        "sideEffects": "None",
        "clientConfig": {"service": {"name": "hook", "namespace": "default"}},
    }
    hooks = [
        {"name": f"{name}.example.com", "timeoutSeconds": seconds, **common}
        for name, seconds in timeouts.items()
    ]
    return resource("admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration", webhooks=hooks)


def delete(name: str) -> Document:
    return {"name": name, "$patch": "delete"}


ORDER = "$setElementOrder/env"
TOLERATE_A, TOLERATE_B = ({"key": key, "operator": "Exists"} for key in "ab")
ROLLING = {"strategy": {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 2, "maxUnavailable": 1}}}
RECREATE = {"strategy": {"type": "Recreate"}}
EMPTY_DIR, HOST_PATH = {"name": "v", "emptyDir": {}}, {"name": "v", "hostPath": {"path": "/data"}}
DNS_TCP, DNS_UDP = port(53, "tcp"), port(53, "udp", protocol="UDP")
PROBE = {"tcpSocket": {"port": 80}}

STRATEGIC_CASES: dict[str, tuple[Document, Document, Document]] = {
    # name: live object, patch, result
    "new items come first": (with_env("AB"), in_container(env=env("C")), with_env("CAB")),
    "a new item follows the patched item before it": (
        with_env("ABC"),
        in_container(env=env("BX")),
        with_env("ABXC"),
    ),
    "the patch reorders its items": (with_env("ABCD"), in_container(env=env("DB")), with_env("ACDB")),
    "an empty list changes nothing": (with_env("AB"), in_container(env=[]), with_env("AB")),
    "null deletes a list": (with_env("AB"), in_container(env=None), deployment()),
    "delete an item": (with_env("ABC"), in_container(env=[delete("B")]), with_env("AC")),
    "delete a missing item": (with_env("A"), in_container(env=[delete("B")]), with_env("A")),
    "delete from a missing list": (deployment(), in_container(env=[delete("B"), *env("A")]), with_env("A")),
    "replace a list": (with_env("AB"), in_container(env=[*env("C"), {"$patch": "replace"}]), with_env("C")),
    "order alone": (with_env("ABC"), in_container(**{ORDER: env("CBA")}), with_env("CBA")),
    "order with a new item": (
        with_env("ASB"),
        in_container(env=env("C"), **{ORDER: env("ABC")}),
        with_env("ASBC"),
    ),
    "order with a new last item": (
        with_env("AS"),
        in_container(env=env("C"), **{ORDER: env("AC")}),
        with_env("ACS"),
    ),
    "order with a deletion and a new item": (
        with_env("ABS"),
        in_container(env=[*env("C"), delete("B")], **{ORDER: env("AC")}),
        with_env("ASC"),
    ),
    "items merge field by field": (
        with_container(args=["-v"]),
        in_container(image="two"),
        with_container(args=["-v"], image="two"),
    ),
    "args are replaced": (
        with_container(args=["-v"]),
        in_container(args=["-q"]),
        with_container(args=["-q"]),
    ),
    "tolerations are replaced": (
        deployment(tolerations=[TOLERATE_A]),
        pod_spec(tolerations=[TOLERATE_B]),
        deployment(tolerations=[TOLERATE_B]),
    ),
    "container ports merge by containerPort": (
        with_container(ports=[{"containerPort": 80}, {"containerPort": 81}]),
        in_container(ports=[{"containerPort": 81, "name": "b"}]),
        with_container(ports=[{"containerPort": 80}, {"containerPort": 81, "name": "b"}]),
    ),
    "service ports merge by port": (
        service(port(80, "a"), port(81, "b")),
        {"spec": {"ports": [port(81, "c")]}},
        service(port(80, "a"), port(81, "c")),
    ),
    "the first item with a repeated key is patched": (
        service(DNS_TCP, DNS_UDP),
        {"spec": {"ports": [port(53, "x")]}},
        service(port(53, "x"), DNS_UDP),
    ),
    "webhooks merge by name": (
        webhooks(a=1, b=2),
        {"webhooks": [{"name": "b.example.com", "timeoutSeconds": 3}]},
        webhooks(a=1, b=3),
    ),
    "finalizers are a set": (
        config_map(finalizers("ab")),
        {"metadata": finalizers("cb")},
        config_map(finalizers("cab")),
    ),
    "delete a finalizer": (
        config_map(finalizers("ab")),
        {"metadata": {"$deleteFromPrimitiveList/finalizers": ["example.com/a"]}},
        config_map(finalizers("b")),
    ),
    "replace a map": (config_map(a="1"), {"data": {"$patch": "replace", "b": "2"}}, config_map(b="2")),
    "delete a map": (config_map(a="1"), {"data": {"$patch": "delete"}}, {**config_map(), "data": {}}),
    "a directive on a missing map is dropped": (
        config_map(),
        {"data": {"$patch": "replace", "b": "2"}},
        config_map(),
    ),
    "nulls in a new map are dropped": (config_map(), {"data": {"a": None, "b": "2"}}, config_map(b="2")),
    "retainKeys on an object": (
        deployment(ROLLING),
        {"spec": {"strategy": {"$retainKeys": ["type"], "type": "Recreate"}}},
        deployment(RECREATE),
    ),
    "retainKeys on an item": (
        deployment(volumes=[EMPTY_DIR]),
        pod_spec(volumes=[{"$retainKeys": ["name", "hostPath"], **HOST_PATH}]),
        deployment(volumes=[HOST_PATH]),
    ),
    "a budget's selector is replaced": (budget(a="1"), {"spec": budget(b="2")["spec"]}, budget(b="2")),
}

MALFORMED_STRATEGIC_PATCHES: dict[str, Any] = {
    # Each is applied to with_env("AB").
    "not an object": [],
    "no merge key": in_container(env=[{"value": "1"}]),
    "no merge key in a deletion": in_container(env=[{"$patch": "delete"}]),
    "a scalar among objects": in_container(env=["A"]),
    "an unknown directive": {"spec": {"$patch": "other"}},
    "the merge directive": in_container(env=[{"$patch": "merge"}]),
    "retainKeys is not a list": {"spec": {"$retainKeys": "replicas"}},
    "retainKeys omits a patched field": {"spec": {"$retainKeys": ["paused"], "replicas": 1}},
    "the order is not a list": in_container(**{ORDER: "A"}),
    "the order contradicts the patch": in_container(env=env("AB"), **{ORDER: env("BA")}),
}

CLIENT_SIDE_CASES: dict[str, tuple[Document, Document, Document, Document]] = {
    # name: live object, last applied, manifest, result
    "dropped keys go and foreign keys stay": (
        config_map(a="1", b="2", x="9"),
        config_map(a="1", b="2"),
        config_map(a="3"),
        config_map(a="3", x="9"),
    ),
    "a dropped map goes whole": (config_map(a="1", x="9"), config_map(a="1"), config_map(), config_map()),
    "nothing goes without a last-applied document": (
        config_map(a="1"),
        {},
        config_map(b="2"),
        config_map(a="1", b="2"),
    ),
    "drift is reverted": (config_map(a="9"), config_map(a="1"), config_map(a="1"), config_map(a="1")),
    "null deletes a foreign key": (
        config_map(a="1", x="9"),
        config_map(a="1"),
        config_map(a="1", x=None),
        config_map(a="1"),
    ),
    "scaled replicas stay": (
        deployment({"replicas": 5}),
        deployment(),
        with_env("A"),
        deployment({"replicas": 5}, containers=[container(env=env("A"))]),
    ),
    "a dropped item goes": (with_env("ASB"), with_env("AB"), with_env("A"), with_env("AS")),
    "items follow the manifest's order": (with_env("ASB"), with_env("AB"), with_env("BA"), with_env("SBA")),
    "a new item precedes foreign ones": (with_env("AS"), with_env("A"), with_env("AB"), with_env("ABS")),
    "a replacing item follows foreign ones": (
        with_env("ABS"),
        with_env("AB"),
        with_env("AC"),
        with_env("ASC"),
    ),
    "an emptied list keeps foreign items": (with_env("AS"), with_env("A"), with_env(""), with_env("S")),
    "a sidecar stays": (
        deployment(containers=[container(), container("sidecar")]),
        deployment(),
        with_container(image="two"),
        deployment(containers=[container(image="two"), container("sidecar")]),
    ),
    "a field dropped from an item goes": (
        with_container(args=["-v"], tty=True),
        with_container(args=["-v"]),
        deployment(),
        with_container(tty=True),
    ),
    "tolerations are replaced": (
        deployment(tolerations=[TOLERATE_A, TOLERATE_B]),
        deployment(tolerations=[TOLERATE_A]),
        deployment(tolerations=[TOLERATE_A]),
        deployment(tolerations=[TOLERATE_A]),
    ),
    "the strategy keeps only the manifest's fields": (
        deployment(ROLLING),
        deployment(),
        deployment(RECREATE),
        deployment(RECREATE),
    ),
    "an empty strategy changes nothing": (
        deployment(ROLLING),
        deployment(),
        deployment({"strategy": {}}),
        deployment(ROLLING),
    ),
    "a volume keeps only the manifest's source": (
        deployment(volumes=[EMPTY_DIR]),
        deployment(),
        deployment(volumes=[HOST_PATH]),
        deployment(volumes=[HOST_PATH]),
    ),
    "finalizers are a set": (
        config_map(finalizers("abs")),
        config_map(finalizers("ab")),
        config_map(finalizers("ac")),
        config_map(finalizers("acs")),
    ),
    "one port with two protocols": (
        service(DNS_TCP, DNS_UDP),
        service(DNS_TCP, DNS_UDP),
        service(DNS_TCP, DNS_UDP),
        service(DNS_TCP, DNS_UDP),
    ),
    "a budget's selector is replaced": (budget(a="1", x="9"), budget(a="1"), budget(b="2"), budget(b="2")),
    "a custom resource has no merge keys": (
        widget(env=env("AS"), a=1, x=9),
        widget(env=env("A"), a=1),
        widget(env=env("B")),
        widget(env=env("B"), x=9),
    ),
}

Step = tuple[str, str, Document]
SERVER_SIDE_CASES: dict[str, tuple[list[Step], Document | str]] = {
    # name: steps of (apply, force or strategic merge patch; manager; document), the result or the last step's conflict
    "a dropped env item goes whole": (
        [
            ("apply", "a", with_container(env=[{"name": "A", "value": "1"}, {"name": "B", "value": "2"}])),
            ("apply", "a", with_container(env=[{"name": "A", "value": "1"}])),
        ],
        with_container(env=[{"name": "A", "value": "1"}]),
    ),
    "a dropped container goes whole": (
        [("apply", "a", deployment(containers=[container(), container("d")])), ("apply", "a", deployment())],
        deployment(),
    ),
    "a dropped container goes although it was patched": (
        [
            ("apply", "a", deployment(containers=[container(), container("d")])),
            ("patch", "b", pod_spec(containers=[{"name": "d", "image": "two"}])),
            ("apply", "a", deployment()),
        ],
        deployment(),
    ),
    "a dropped list goes": ([("apply", "a", with_env("AB")), ("apply", "a", deployment())], deployment()),
    "a dropped probe goes": (
        [("apply", "a", with_container(livenessProbe=PROBE)), ("apply", "a", deployment())],
        deployment(),
    ),
    "the strategy can change": (
        [("apply", "a", deployment(ROLLING)), ("apply", "a", deployment(RECREATE))],
        deployment(RECREATE),
    ),
    "a volume's source can change": (
        [("apply", "a", deployment(volumes=[EMPTY_DIR])), ("apply", "a", deployment(volumes=[HOST_PATH]))],
        deployment(volumes=[HOST_PATH]),
    ),
    "a shared field stays": (
        [
            ("apply", "a", config_map(k="1", x="1")),
            ("apply", "b", config_map(k="1")),
            ("apply", "a", config_map()),
        ],
        config_map(k="1"),
    ),
    "a shared field goes with its last owner": (
        [
            ("apply", "a", config_map(k="1")),
            ("apply", "b", config_map(k="1")),
            ("apply", "a", config_map()),
            ("apply", "b", config_map()),
        ],
        config_map(),
    ),
    "a shared field cannot be changed": (
        [
            ("apply", "a", config_map(k="1")),
            ("apply", "b", config_map(k="1")),
            ("apply", "a", config_map(k="2")),
        ],
        'Apply failed with 1 conflict: conflict with "b": .data.k',
    ),
    "force takes a field": (
        [("apply", "a", config_map(k="1")), ("force", "b", config_map(k="2")), ("apply", "a", config_map())],
        config_map(k="2"),
    ),
    "conflicts are grouped by manager": (
        [
            ("apply", "b", config_map(x="1", y="1")),
            ("patch", "a", {"data": {"z": "1"}}),
            ("apply", "c", config_map(x="2", y="2", z="2")),
        ],
        'Apply failed with 3 conflicts: conflicts with "a" using v1:\n- .data.z\nconflicts with "b":\n- .data.x\n- .data.y',
    ),
    "a patch takes a field": (
        [
            ("apply", "a", deployment({"replicas": 2})),
            ("patch", "b", {"spec": {"replicas": 3}}),
            ("apply", "a", deployment({"replicas": 2})),
        ],
        'Apply failed with 1 conflict: conflict with "b" using apps/v1: .spec.replicas',
    ),
    "a patched field stays when the applier drops it": (
        [
            ("apply", "a", deployment({"replicas": 2})),
            ("patch", "b", {"spec": {"replicas": 3}}),
            ("apply", "a", deployment()),
        ],
        deployment({"replicas": 3}),
    ),
    "a removed field has no owner": (
        [
            ("apply", "a", config_map(k="1", x="1")),
            ("patch", "b", {"data": {"k": None}}),
            ("apply", "c", config_map(k="2")),
        ],
        config_map(k="2", x="1"),
    ),
    "a conflict in a list item": (
        [("apply", "a", deployment()), ("apply", "b", partial(**in_container(image="two")))],
        'Apply failed with 1 conflict: conflict with "a": .spec.template.spec.containers[name="c"].image',
    ),
    "managers own different items": (
        [
            ("apply", "a", with_env("AB")),
            ("apply", "b", partial(**in_container(env=env("S")))),
            ("apply", "a", with_env("BC")),
        ],
        with_env("BSC"),
    ),
    "items are reordered": (
        [
            ("apply", "a", with_env("ABC")),
            ("patch", "b", in_container(env=env("AS"))),
            ("apply", "a", with_env("CBA")),
        ],
        with_env("SCBA"),
    ),
    "ports differ by protocol": (
        [("apply", "a", service(DNS_TCP)), ("apply", "b", service(DNS_UDP))],
        service(DNS_TCP, DNS_UDP),
    ),
    "the protocol defaults to TCP": (
        [
            ("apply", "a", with_container(ports=[{"containerPort": 80, "name": "a"}])),
            (
                "apply",
                "b",
                partial(**in_container(ports=[{"containerPort": 80, "protocol": "TCP", "name": "b"}])),
            ),
        ],
        (
            'Apply failed with 1 conflict: conflict with "a": '
            '.spec.template.spec.containers[name="c"].ports[containerPort=80,protocol="TCP"].name'
        ),
    ),
    "finalizers are a set": (
        [
            ("apply", "a", config_map(finalizers("ab"))),
            ("apply", "b", config_map(finalizers("bc"))),
            ("apply", "a", config_map()),
        ],
        config_map(finalizers("bc")),
    ),
    "tolerations are atomic": (
        [
            ("apply", "a", deployment(tolerations=[TOLERATE_A])),
            ("apply", "b", partial(**pod_spec(tolerations=[TOLERATE_B]))),
        ],
        'Apply failed with 1 conflict: conflict with "a": .spec.template.spec.tolerations',
    ),
    "a selector is atomic": (
        [("apply", "a", service(DNS_TCP, selector={"x": "1"})), ("force", "b", service(selector={"y": "2"}))],
        service(DNS_TCP, selector={"y": "2"}),
    ),
    "null removes a field": (
        [("apply", "a", with_container(workingDir="/a")), ("apply", "a", with_container(workingDir=None))],
        deployment(),
    ),
    "a custom resource has granular maps": (
        [
            ("apply", "a", widget(m={"x": 1}, n={"z": 1})),
            ("apply", "b", widget(m={"y": 2})),
            ("apply", "a", widget(k=1)),
        ],
        widget(m={"y": 2}, k=1),
    ),
    "a custom resource has atomic lists": (
        [("apply", "a", widget(env=env("A"))), ("apply", "b", widget(env=env("B")))],
        'Apply failed with 1 conflict: conflict with "a": .spec.env',
    ),
}
