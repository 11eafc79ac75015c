"""Requests with `kubectl --as` are authorised by the cluster's roles and bindings."""

import pytest

from tests.kubeapi.conftest import CORE, Api, config_map

RBAC = "rbac.authorization.k8s.io"
ROBOT = "system:serviceaccount:default:robot"


def rbac(kind, name, labels=None, **fields):
    return {
        "apiVersion": f"{RBAC}/v1",
        "kind": kind,
        "metadata": {"name": name, "labels": labels or {}},
        **fields,
    }


def rule(verb, resource, group="", **more):
    return {"verbs": [verb], "apiGroups": [group], "resources": [resource], **more}


def binding(subject, role, kind="RoleBinding"):
    (subject_kind, name), (role_kind, role_name) = subject.split("/"), role.split("/")
    reference = {"apiGroup": RBAC, "kind": role_kind, "name": role_name}
    return rbac(
        kind, name.replace(":", "-"), subjects=[{"kind": subject_kind, "name": name}], roleRef=reference
    )


@pytest.fixture(scope="module")
def cluster(api):
    rules = [
        rule("get", "pods"),
        rule("list", "configmaps", resourceNames=["mine"]),
        rule("*", "*/scale", "*"),
    ]
    api.submit(
        rbac("Role", "robot", rules=[*rules, rule("patch", "configmaps")]),
        rbac(
            "ClusterRole",
            "widgets",
            {f"{RBAC}/aggregate-to-view": "true"},
            rules=[rule("get", "widgets", "x.io")],
        ),
        binding("ServiceAccount/robot", "Role/robot"),
        binding("User/ana", "ClusterRole/view"),
        binding("User/bo", "ClusterRole/admin"),
        binding("Group/ops", "ClusterRole/edit", "ClusterRoleBinding"),
        binding("User/proxy", "ClusterRole/system:node-proxier", "ClusterRoleBinding"),
    )
    return api


def acting_as(api, user, token="drive-token"):
    """user: a name, optionally followed by groups."""
    client, (name, *groups) = Api(api.app, api.run, token), user.split()
    client.headers |= {"Impersonate-User": name, "Impersonate-Group": ", ".join(groups)}
    return client


def can_i(client, verb, target, namespace):
    qualified, _, subresource = target.partition("/")
    resource, _, group = qualified.partition(".")
    attributes = {"verb": verb, "resource": resource, "group": group, "subresource": subresource}
    review = {"spec": {"resourceAttributes": attributes | {"namespace": namespace}}}
    return client.ok("POST", "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", review)["status"]


@pytest.mark.parametrize(
    ("user", "verb", "target", "namespace", "allowed"),
    [
        ("somebody", "get", "pods", "default", False),
        ("somebody system:masters", "delete", "nodes", "", True),
        (ROBOT, "get", "pods", "default", True),
        (ROBOT, "get", "pods/log", "default", False),
        (ROBOT, "get", "pods", "other", False),
        (ROBOT, "list", "configmaps", "default", False),
        (ROBOT, "update", "deployments.apps/scale", "default", True),
        (ROBOT, "update", "deployments.apps", "default", False),
        ("system:serviceaccount:other:robot", "get", "pods", "default", False),
        ("ana", "list", "pods", "default", True),
        ("ana", "list", "pods", "", False),
        ("ana", "get", "secrets", "default", False),
        ("ana", "get", "widgets.x.io", "default", True),
        ("bo", "get", "widgets.x.io", "default", True),
        ("bo", "create", f"roles.{RBAC}", "default", True),
        ("cy dev ops", "delete", "secrets", "other", True),
        ("cy ops", "create", f"roles.{RBAC}", "default", False),
        ("ops", "get", "pods", "default", False),
    ],
)
def test_can_i(cluster, user, verb, target, namespace, allowed):
    assert can_i(acting_as(cluster, user), verb, target, namespace) == {"allowed": allowed}


@pytest.mark.parametrize("user", ["proxy", "system:kube-scheduler"])
def test_denial_says_if_a_default_role_is_not_modelled(cluster, user):
    assert "not modelled" in can_i(acting_as(cluster, user), "list", "nodes", "")["reason"]


@pytest.mark.parametrize(
    ("request_line", "subject", "denial"),
    [
        (
            f"GET {CORE}/secrets",
            "secrets",
            'list resource "secrets" in API group "" in the namespace "default"',
        ),
        ("GET /api/v1/nodes/c1", 'nodes "c1"', 'get resource "nodes" in API group "" at the cluster scope'),
        (
            "DELETE /apis/batch/v1/namespaces/default/jobs",
            "jobs.batch",
            'deletecollection resource "jobs" in API group "batch" in the namespace "default"',
        ),
    ],
)
def test_forbidden_request(cluster, request_line, subject, denial):
    response = acting_as(cluster, "ana").send(*request_line.split())
    assert response.status_code == 403
    assert response.get_json()["message"] == f'{subject} is forbidden: User "ana" cannot {denial}'


def test_allowed_requests_are_served(cluster):
    robot = acting_as(cluster, ROBOT)
    assert robot.get("/apis")["groups"]
    assert robot.get(f"{CORE}/configmaps?fieldSelector=metadata.name%3Dmine")["items"] == []
    assert acting_as(cluster, "bo").ok("POST", f"{CORE}/configmaps", config_map("by-bo"))


def test_apply_needs_permission_to_create_a_new_object(cluster):
    path = f"{CORE}/configmaps/new?fieldManager=test"
    response = acting_as(cluster, ROBOT).send(
        "PATCH", path, config_map("new"), "application/apply-patch+yaml"
    )
    assert "cannot create resource" in response.get_json()["message"]


def test_impersonation_grants_no_more_than_the_token(cluster):
    watcher = acting_as(cluster, "root system:masters", "watch-token")
    assert watcher.send("POST", f"{CORE}/configmaps", config_map("sneaky")).status_code == 403


def test_rules_are_listed(cluster):
    path, review = "/apis/authorization.k8s.io/v1/selfsubjectrulesreviews", {"spec": {"namespace": "default"}}
    status = acting_as(cluster, ROBOT).ok("POST", path, review)["status"]
    assert rule("get", "pods") in status["resourceRules"]
    assert any("/apis" in item["nonResourceURLs"] for item in status["nonResourceRules"])
