"""Objects read exactly as they did after a pause, a restart, a branch, or saving and reopening."""

import gzip
import json
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.kubeapi.conftest import (
    APPS,
    CORE,
    Api,
    config_map,
    container,
    deployment,
    new_cluster,
    secret,
)
from tests.patience import eventually
from tests.web.conftest import TOKENS, running

PATHS = (
    f"{CORE}/configmaps",
    f"{CORE}/secrets",
    f"{CORE}/pods",
    f"{APPS}/deployments",
    f"{APPS}/replicasets",
)


def objects(api):
    return {path: api.get(path)["items"] for path in PATHS}


def populate(api):
    """Write through both entry points, pause, and return the objects and the run's last entry."""
    api.apply(f"{CORE}/configmaps/c", config_map("c", v="one", long="雪" * 300))
    api.ok("POST", f"{CORE}/secrets", secret("s", password="one"))
    api.submit(
        deployment("web", {**container(MODE="one"), "command": ["serve"]}), secret("t", password="two")
    )
    eventually(lambda: api.get(f"{CORE}/pods")["items"], "the pod exists")
    api.rest("POST", "pace", {"playing": False})
    return objects(api), api.rest("GET", "")["head_seq"]


@pytest.mark.slow
@pytest.mark.parametrize("scenario", ["datacenter", "datacenter:raft"])
def test_branch_has_the_objects_at_the_branch_point(server, scenario):
    api = new_cluster(server, scenario)
    before, seq = populate(api)
    api.rest("POST", "pace", {"playing": True, "speed": 20})
    api.patch(f"{CORE}/configmaps/c", {"data": {"v": "two"}})
    api.ok("DELETE", f"{CORE}/secrets/s")
    api.submit(deployment("web", container(MODE="two")), secret("t", password="three"))
    api.rest("POST", "pace", {"playing": False})
    assert objects(api.of(api.rest("POST", "branch", {"at_seq": seq})["run"])) == before


@pytest.mark.slow
def test_a_reopened_file_has_the_same_objects(server):
    api = new_cluster(server)
    before, _ = populate(api)

    def reopened(query):
        result = api.rest("POST", "/files", {"file": json.dumps(api.rest("GET", f"file{query}"))})
        assert result["recorded"]
        return api.of(result["run"])

    assert objects(reopened("?include_secrets=true")) == before
    without = reopened("")
    assert objects(without) | {PATHS[1]: []} == before | {PATHS[1]: []}
    response = without.send("GET", f"{CORE}/secrets/s")
    assert response.get_json()["data"] == {"password": ""}
    assert "saved without them" in response.headers["Warning"]


@pytest.mark.slow
def test_objects_are_the_same_in_a_stored_run_and_after_a_restart(tmp_path):
    with running(tmp_path, **TOKENS) as app:
        api = new_cluster(app)
        before, _ = populate(api)
        synod = app.extensions["synod"]
        synod.runs.call_in_loop(lambda: synod.runs.registry.close(api.run))
        assert objects(api) == before
        assert api.send("POST", f"{CORE}/configmaps", config_map("late")).status_code == 503
    with running(tmp_path, **TOKENS) as app:
        Api(app, api.run).rest("POST", "open", {})
        assert objects(Api(app, "").of(api.run)) == before


def test_a_write_interrupted_by_a_pause_is_applied_whole(server):
    api = new_cluster(server)
    for node in ("s1", "s2", "s3", "s4", "s5"):
        api.command("pause-node", node=node)
    api.rest("POST", "pace", {"speed": 0.05})
    with ThreadPoolExecutor() as pool:
        pending = pool.submit(api.send, "POST", f"{CORE}/secrets", secret("late", password="whole"))
        commands = server.extensions["synod"].runs.archive.commands
        eventually(lambda: commands(api.run)[-1].command.get("verb") == "create", "the write is recorded")
        api.rest("POST", "pace", {"playing": False})
        assert "may still take effect" in pending.result().get_json()["message"]
    for node in ("s1", "s2", "s3", "s4", "s5"):
        api.command("resume-node", node=node)
    api.rest("POST", "pace", {"playing": True, "speed": 5})
    eventually(lambda: api.send("GET", f"{CORE}/secrets/late").status_code == 200, "the write is applied")
    assert api.get(f"{CORE}/secrets/late")["data"] == {"password": "d2hvbGU="}


@pytest.mark.slow
def test_a_run_of_the_last_release_is_readable_without_executing_it(shared_dir, tmp_path):
    release = shared_dir / "compat/5"
    (tmp_path / "web.sqlite").write_bytes(gzip.decompress((release / "synod.sqlite.gz").read_bytes()))
    written = json.loads((release / "files.json").read_text("utf-8"))["written"]
    with running(tmp_path, **TOKENS) as app:
        api = Api(app, "").of(written["run"])
        found = objects(api)
        assert api.rest("GET", "")["state"] == "stored"
    (_, notes), (login,), pods, (shop,), replica_sets = found.values()
    assert (notes["data"], login["data"]) == (
        {"greeting": "雪 naïve"},
        {"word": "bWFkZS11cC1mb3ItdGhpcy10ZXN0"},
    )
    assert "made-up-for-this-test" in json.dumps(login["metadata"]["annotations"])
    specs = [one["spec"] for one in pods] + [one["spec"]["template"]["spec"] for one in (shop, *replica_sets)]
    assert [one["containers"][0]["env"] for one in specs] == [[{"name": "MODE", "value": "test"}]] * 6
    assert "sim/rest" not in json.dumps(found)
