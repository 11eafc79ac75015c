"""API conventions that clients rely on: concurrency, apply, pagination, dry runs, preconditions and headers."""

import base64
from concurrent.futures import ThreadPoolExecutor

import pytest

from app.orchestration.patching import JSON, MERGE, STRATEGIC
from tests.kubeapi.conftest import APPS, CORE, config_map, container, deployment, pod, secret

MAPS = f"{CORE}/configmaps"


def concurrently(count, send):
    with ThreadPoolExecutor(count) as pool:
        return list(pool.map(send, range(count)))


def names(listing):
    return [f"{one['metadata']['namespace']}/{one['metadata']['name']}" for one in listing["items"]]


def test_concurrent_patches_are_all_applied_and_each_gets_its_own_version(api):
    api.ok("POST", MAPS, config_map("shared"))
    results = concurrently(12, lambda n: api.patch(f"{MAPS}/shared", {"data": {f"k{n}": "v"}}))
    assert api.get(f"{MAPS}/shared")["data"] == {f"k{n}": "v" for n in range(12)}
    assert sorted(len(one["data"]) for one in results) == list(range(1, 13))


def test_the_client_that_creates_a_lease_holds_it(api):
    leases = "/apis/coordination.k8s.io/v1/namespaces/default/leases"
    race = concurrently(
        6, lambda n: api.send("POST", leases, {"metadata": {"name": "l"}, "spec": {"holderIdentity": str(n)}})
    )
    codes = [one.status_code for one in race]
    assert sorted(codes) == [201] + [409] * 5
    assert api.get(f"{leases}/l")["spec"]["holderIdentity"] == str(codes.index(201))


def test_server_side_apply_removes_dropped_list_items(api):
    path = f"{APPS}/deployments/applied"
    api.apply(path, deployment("applied", container(A="1", B="2"), container("side", C="3")))
    after = api.apply(path, deployment("applied", container(A="1")))
    assert [(one["name"], one["env"]) for one in after["spec"]["template"]["spec"]["containers"]] == [
        ("main", [{"name": "A", "value": "1"}])
    ]


def test_server_side_apply_conflicts_with_a_later_patch(api):
    api.apply(f"{MAPS}/owned", config_map("owned", a="1"))
    api.patch(f"{MAPS}/owned?fieldManager=other", {"data": {"a": "2"}})
    response = api.send(
        "PATCH", f"{MAPS}/owned?fieldManager=test", config_map("owned", a="1"), "application/apply-patch+yaml"
    )
    assert (response.status_code, response.get_json()["details"]["causes"][0]["field"]) == (409, ".data.a")


def test_a_write_that_changes_nothing_takes_no_ownership(api):
    requests = {"resources": {"requests": {"cpu": 0.1}}}
    objects = {
        f"{APPS}/deployments/turns": deployment("turns", container() | requests),
        f"{CORE}/secrets/turns": secret("turns", a="1"),
    }
    for path, document in objects.items():
        api.apply(path, document)
        api.submit(document)
        owners = api.apply(path, document)["metadata"]["managedFields"]
        assert [one["fieldsV1"].keys() for one in owners if one["manager"] == "synod"] == [{"f:metadata"}]
        assert api.submit(document) == ["unchanged"]


def test_a_dry_run_returns_the_current_version(api):
    version = api.ok("POST", MAPS, config_map("diffed"))["metadata"]["resourceVersion"]
    assert (
        api.patch(f"{MAPS}/diffed?dryRun=All", {"data": {"a": "1"}})["metadata"]["resourceVersion"] == version
    )


def test_a_secret_value_that_looks_like_a_placeholder_is_only_text(api):
    api.ok("POST", f"{CORE}/secrets", secret("first", a="another value"))
    stored = api.ok("POST", f"{CORE}/secrets", secret("lookalike", a="synod-secret:1"))
    assert base64.b64decode(stored["data"]["a"]) == b"synod-secret:1"
    copy = {"op": "copy", "from": "/data/a", "path": "/data/b"}
    assert api.patch(f"{CORE}/secrets/lookalike", [copy], JSON)["data"]["b"] == stored["data"]["a"]
    assert (
        api.send("PATCH", f"{CORE}/secrets/lookalike", [{**copy, "path": "/type"}], JSON).status_code == 422
    )


def test_pages_cover_every_object_of_one_version(api):
    expected = []
    for namespace in ("team", "team-b"):
        api.ok("POST", "/api/v1/namespaces", {"metadata": {"name": namespace}})
        for name in "ab":
            api.ok(
                "POST",
                f"/api/v1/namespaces/{namespace}/configmaps",
                {"metadata": {"name": name, "labels": {"page": "y"}}},
            )
            expected.append(f"{namespace}/{name}")
    path = "/api/v1/configmaps?labelSelector=page&limit=2"
    first = api.get(path)
    api.ok("DELETE", "/api/v1/namespaces/team/configmaps/a")
    api.ok("POST", "/api/v1/namespaces/team/configmaps", {"metadata": {"name": "c", "labels": {"page": "y"}}})
    second = api.get(f"{path}&continue={first['metadata']['continue']}")
    assert names(first) + names(second) == sorted(expected)
    assert second["metadata"] == {"resourceVersion": first["metadata"]["resourceVersion"]}


def test_an_exact_list_shows_that_version(api):
    version = api.ok("POST", MAPS, config_map("exact", v="old"))["metadata"]["resourceVersion"]
    api.patch(f"{MAPS}/exact", {"data": {"v": "new"}})
    path = f"{MAPS}?fieldSelector=metadata.name=exact&resourceVersion={version}&resourceVersionMatch="
    assert [one["data"] for one in api.get(path + "Exact")["items"]] == [{"v": "old"}]
    assert [one["data"] for one in api.get(path + "NotOlderThan")["items"]] == [{"v": "new"}]


@pytest.mark.parametrize(
    ("query", "code"),
    [
        ("resourceVersionMatch=Exact", 422),
        ("resourceVersionMatch=Exact&resourceVersion=0", 422),
        ("resourceVersionMatch=Newest&resourceVersion=1001", 422),
        ("resourceVersionMatch=Exact&resourceVersion=5", 410),
        ("resourceVersion=99999999", 504),
    ],
)
def test_a_list_version_that_cannot_be_served_is_an_error(api, query, code):
    assert api.send("GET", f"{MAPS}?{query}").status_code == code


@pytest.fixture(scope="module")
def existing(api):
    api.ok("POST", f"{CORE}/pods", {**pod("p"), "spec": {**pod("p")["spec"], "schedulerName": "nobody"}})
    api.ok("POST", f"{APPS}/deployments", deployment("d", container(A="1")))
    api.ok("POST", MAPS, {**config_map("frozen", a="1"), "immutable": True})
    api.ok("POST", f"{CORE}/secrets", {**secret("frozen", a="1"), "immutable": True})
    api.ok("POST", MAPS, config_map("c", a="1"))

    def state():
        specs = [api.get(path)["spec"] for path in (f"{CORE}/pods/p", f"{APPS}/deployments/d")]
        return specs, api.get(MAPS)["items"], api.get(f"{CORE}/secrets")["items"]

    return state


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("method", "path", "body"),
    [
        ("POST", f"{MAPS}?dryRun=All", config_map("new")),
        ("PUT", f"{MAPS}/c?dryRun=All", config_map("c", a="2")),
        ("PATCH", f"{MAPS}/c?dryRun=All", {"data": {"a": "2"}}),
        ("DELETE", f"{MAPS}/c?dryRun=All", None),
        ("DELETE", f"{MAPS}/c", {"dryRun": ["All"]}),
        ("DELETE", f"{MAPS}?dryRun=All", None),
        ("DELETE", MAPS, {"dryRun": ["All"]}),
        ("PATCH", f"{APPS}/deployments/d/scale?dryRun=All", {"spec": {"replicas": 9}}),
        ("POST", f"{CORE}/pods/p/eviction?dryRun=All", {}),
        ("POST", f"{CORE}/pods/p/binding?dryRun=All", {"target": {"name": "c1"}}),
        ("POST", f"{CORE}/secrets?dryRun=All", secret("new", a="1")),
    ],
)
def test_a_dry_run_changes_nothing(api, existing, method, path, body):
    before = existing()
    api.ok(method, path, body, MERGE if method == "PATCH" else "application/json")
    assert existing() == before


STALE = {"resourceVersion": "1001"}
LARGE = "x" * 600_000


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("method", "path", "body", "content_type", "code"),
    [
        ("DELETE", f"{MAPS}/c", {"preconditions": STALE}, None, 409),
        ("DELETE", f"{MAPS}/c", {"preconditions": {"uid": "other"}}, None, 409),
        ("DELETE", f"{MAPS}/c?dryRun=All", {"preconditions": STALE}, None, 409),
        ("DELETE", f"{MAPS}/c", {"preconditions": "x"}, None, 400),
        ("POST", f"{CORE}/pods/p/eviction", {"deleteOptions": {"preconditions": STALE}}, None, 409),
        ("PUT", f"{MAPS}/c", {"metadata": STALE, "data": {"a": "1"}}, None, 409),
        ("PUT", f"{MAPS}/c", {"metadata": {"resourceVersion": "new"}}, None, 400),
        ("PUT", f"{APPS}/deployments/d/scale", {"metadata": STALE, "spec": {"replicas": 9}}, None, 409),
        ("PATCH", f"{MAPS}/c", {"metadata": STALE, "data": {"a": "2"}}, MERGE, 409),
        ("PATCH", f"{MAPS}/c", {"metadata": {"name": "other"}}, MERGE, 400),
        ("PATCH", f"{MAPS}/c", [{"op": "test", "path": "/data/a", "value": "2"}], JSON, 422),
        ("PATCH", f"{MAPS}/c?fieldValidation=Strict", {"dta": {}}, MERGE, 400),
        ("PATCH", f"{MAPS}/frozen", {"data": {"a": "2"}}, MERGE, 422),
        ("PATCH", f"{MAPS}/frozen", {"immutable": False}, MERGE, 422),
        ("PATCH", f"{CORE}/secrets/frozen", {"stringData": {"a": "2"}}, MERGE, 422),
        ("PATCH", f"{CORE}/pods/p", {"spec": {"containers": [container(A="2")]}}, STRATEGIC, 422),
        ("POST", f"{CORE}/secrets", {"metadata": {"name": "bad"}, "data": {"a": "not base64!"}}, None, 400),
        ("PATCH", f"{CORE}/secrets/frozen", {"data": {"a": "not base64!"}}, MERGE, 400),
        ("POST", MAPS, {"metadata": {"name": "bad"}, "binaryData": {"a": "not base64!"}}, None, 400),
        ("POST", MAPS, config_map("bad", **{"a b": "1"}), None, 422),
        pytest.param("POST", MAPS, config_map("large", a=LARGE, b=LARGE), None, 422, id="large ConfigMap"),
        pytest.param("POST", f"{CORE}/secrets", secret("large", a=LARGE, b=LARGE), None, 422, id="large Secret"),
    ],
)  # fmt: skip
def test_a_rejected_write_changes_nothing(api, existing, method, path, body, content_type, code):
    before = existing()
    response = api.send(method, path, body, content_type or "application/json")
    assert response.status_code == code, response.text
    assert existing() == before


def test_an_immutable_object_can_be_labelled_and_rewritten_unchanged(api, existing):
    path = f"{CORE}/secrets/frozen"
    labelled = api.patch(path, {"metadata": {"labels": {"a": "b"}}})
    assert api.ok("PUT", path, labelled) == labelled
    assert base64.b64decode(labelled["data"]["a"]) == b"1"


@pytest.mark.parametrize(
    ("field", "quoted"), [("名字", "名字"), ("a\r\nSet-Cookie: x", r"a\\r\\nSet-Cookie: x"), ('a"b', r"a\"b")]
)
def test_an_unknown_field_is_quoted_in_a_warning_header(api, field, quoted):
    response = api.send("POST", f"{CORE}/pods?dryRun=All", {**pod("warned"), field: 1})
    assert response.status_code == 201
    assert field not in response.get_json()
    assert response.headers["Warning"].encode("latin-1").decode() == f'299 - "unknown field \\"{quoted}\\""'
