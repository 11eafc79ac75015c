"""Give both systems the same seeded roles and bindings, and compare their answers to `kubectl auth can-i --as`."""

from __future__ import annotations

import argparse
import json
import random
import tempfile
from collections import Counter
from pathlib import Path
from typing import Any

from app.orchestration.objects.default_roles import CLUSTER_ROLES, GROUP
from tests.differential.control_plane import ControlPlane, control_plane, wait_until
from tests.kubeapi.conftest import Api, new_cluster, start

Document = dict[str, Any]
QUESTIONS = 3_000
REVIEWS = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews"
NAMESPACES = ("default", "kube-public")
VERBS = ("get", "list", "watch", "create", "update", "patch", "delete", "deletecollection", "impersonate")
TARGETS = (
    ("", "pods"),
    ("", "pods/log"),
    ("", "secrets"),
    ("apps", "deployments/scale"),
    ("x.io", "widgets"),
)
SUBJECTS = [{"kind": kind, "name": name} for kind in ("User", "Group", "ServiceAccount") for name in "abcdef"]
USER_ROLES = ("view", "edit", "admin")


def _rule(rng: random.Random) -> Document:
    group, resource = rng.choice([*TARGETS, ("*", "*/scale"), ("", "*"), ("*", "pods")])
    verbs = rng.sample([*VERBS, "*"], 3)
    return {
        "verbs": verbs,
        "apiGroups": [group],
        "resources": [resource],
        "resourceNames": rng.choice([[], [], ["x"]]),
    }


def objects(rng: random.Random) -> list[Document]:
    """Generate roles, some of which extend the default ones, and bindings, some to missing roles."""
    found = []
    for number in range(6):
        labels = {f"{GROUP}/aggregate-to-{USER_ROLES[number]}": "true"} if number < len(USER_ROLES) else {}
        metadata = {"name": f"r{number}", "labels": labels}
        found.append({"kind": "ClusterRole", "metadata": metadata, "rules": [_rule(rng), _rule(rng)]})
        metadata = metadata | {"namespace": rng.choice(NAMESPACES)}
        found.append({"kind": "Role", "metadata": metadata, "rules": [_rule(rng), _rule(rng)]})
    for number in range(24):
        namespace = rng.choice(["", *NAMESPACES])
        kind = rng.choice(["Role", "ClusterRole", "ClusterRole"]) if namespace else "ClusterRole"
        subject = rng.choice(SUBJECTS)
        if subject["kind"] == "ServiceAccount" and (not namespace or rng.random() < 0.5):
            subject = subject | {"namespace": rng.choice(NAMESPACES)}
        name = rng.choice([f"r{rng.randrange(7)}", rng.choice(USER_ROLES)])
        found.append({
            "kind": "RoleBinding" if namespace else "ClusterRoleBinding",
            "metadata": {"name": f"b{number}"} | ({"namespace": namespace} if namespace else {}),
            "subjects": [subject], "roleRef": {"apiGroup": GROUP, "kind": kind, "name": name},
        })  # fmt: skip
    return [{"apiVersion": f"{GROUP}/v1", **document} for document in found]


def _path(document: Document) -> str:
    namespace = document["metadata"].get("namespace")
    return f"/apis/{GROUP}/v1/{f'namespaces/{namespace}/' if namespace else ''}{document['kind'].lower()}s"


def _question(rng: random.Random, targets: list[tuple[str, str]]) -> tuple[dict[str, str], Document]:
    user = rng.choice(
        [rng.choice("abcdef"), f"system:serviceaccount:{rng.choice(NAMESPACES)}:{rng.choice('abcdef')}"]
    )
    headers = {"Impersonate-User": user} | rng.choice([{}, {"Impersonate-Group": rng.choice("abcdef")}])
    group, target = rng.choice(rng.choice([targets, list(TARGETS)]))
    resource, _, subresource = target.partition("/")
    attributes = {"verb": rng.choice(VERBS), "group": group, "resource": resource, "subresource": subresource}
    attributes |= {"namespace": rng.choice(["", *NAMESPACES]), "name": rng.choice(["", "x", "y"])}
    return headers, {"spec": {"resourceAttributes": attributes}}


def _aggregated(plane: ControlPlane, documents: list[Document]) -> list[Document]:
    """Wait until the controller has added the generated rules to `admin`, and return its rules."""
    extensions = [document for document in documents if document["kind"] == "ClusterRole"][: len(USER_ROLES)]
    wanted = {tuple(rule["verbs"]) for document in extensions for rule in document["rules"]}

    def rules() -> list[Document]:
        return plane.request("GET", f"/apis/{GROUP}/v1/clusterroles/admin").json().get("rules") or []

    wait_until(lambda: wanted <= {tuple(rule["verbs"]) for rule in rules()}, "the roles are aggregated")
    return rules()


def compare_rbac(options: argparse.Namespace) -> bool:
    """Print how often the two systems agree. Return False if they ever differ."""
    rng, counts = random.Random(options.seed), Counter[tuple[bool, bool]]()
    with tempfile.TemporaryDirectory() as folder, control_plane() as plane:
        app = start(Path(folder))
        try:
            api, documents = new_cluster(app), objects(rng)
            for document in documents:
                assert plane.request("POST", _path(document), document).status == 201, document
                api.ok("POST", _path(document), document)
            rules = _aggregated(plane, documents) + CLUSTER_ROLES["system:basic-user"]["rules"]
            # The group `extensions` is no longer served, although the default roles still name it.
            targets = [
                (g, r)
                for rule in rules
                for g in rule["apiGroups"]
                for r in rule["resources"]
                if g != "extensions"
            ]
            for _ in range(QUESTIONS):
                headers, review = _question(rng, targets)
                real = plane.request("POST", REVIEWS, review, headers).json()["status"]["allowed"]
                user = Api(app, api.run)
                user.headers |= headers
                simulated = user.ok("POST", REVIEWS, review)["status"]["allowed"]
                counts[real, simulated] += 1
                if real != simulated:
                    print(f"real {real}, Synod {simulated}: {headers} {json.dumps(review)}")
        finally:
            app.extensions["synod"].stop()
    agreed = counts[True, True] + counts[False, False]
    print(f"{agreed} of {QUESTIONS} access reviews agree; {counts[True, True]} of them allow the request")
    return agreed == QUESTIONS
