"""Objects from a real cluster lose their credentials on every way into a run. Other objects keep their values."""

from __future__ import annotations

import base64
import json
import re
import uuid
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import Any

import pytest
import yaml

import synod
from app.formats import zstd
from app.history.models import Base
from app.orchestration.manifests.last_applied import LAST_APPLIED
from app.orchestration.patching import APPLY, JSON, STRATEGIC
from app.scenarios import load_scenario, to_plain, with_settings
from app.scenarios.cluster_import import redact
from app.scenarios.cluster_import.dump import Dump
from app.scenarios.document import warn_once
from app.scenarios.library import read_workload
from app.scenarios.redaction.placeholders import sender_key
from app.teaching.lessons.lesson import parse_lesson
from app.teaching.lessons.recorder import record_lesson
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
from tests.scenarios.small_clusters import as_text, node
from tests.support.valid_lesson import VALID_LESSON
from tests.web.conftest import TOKENS, browser, running

Document = dict[str, Any]
MARK = "hunter2"
TOLD = "replaced by placeholders"


def real(document: Document) -> Document:
    """Return an object as `kubectl get` prints it after `kubectl apply`."""
    stored = {
        "uid": str(uuid.uuid5(uuid.NAMESPACE_DNS, document["metadata"]["name"])),
        "resourceVersion": "88123",
    }
    annotations = {LAST_APPLIED: json.dumps(document), "note": MARK}
    return document | {"metadata": document["metadata"] | stored | {"annotations": annotations}}


def web(name: str = "web", password: str = MARK) -> Document:
    return deployment(name, container(PASSWORD=password) | {"args": [f"--key={password}"]})


def as_list(*items: Document) -> Document:
    return {"apiVersion": "v1", "kind": "List", "items": list(items)}


def has_mark(text: str) -> bool:
    return MARK in text or base64.b64encode(MARK.encode()).decode() in text


def stored(api: Api) -> str:
    """Return all that a run has stored: its scenario, its commands with the values of Secrets, and its log."""
    runs = api.app.extensions["synod"].runs
    log = browser(api.app).get(f"/api/v1/runs/{api.run}/exports/entries.jsonl", headers=api.headers).text
    return f"{runs.stored(api.run)} {runs.archive.commands(api.run)} {log}"


OBJECTS = [real(config_map("settings", key=MARK)), real(web()), real(secret("login", key=MARK))]
FORMS = {
    "object": yaml.safe_dump(OBJECTS[1]),
    "List": yaml.safe_dump(as_list(*OBJECTS)),
    "YAML documents": yaml.safe_dump_all(OBJECTS),
    "concatenated JSON": "\n".join(json.dumps(one, indent=4) for one in OBJECTS),
    "JSON array": json.dumps(OBJECTS),
    "typed list": json.dumps({"apiVersion": "apps/v1", "kind": "DeploymentList", "items": OBJECTS[1:2]}),
    "list from the API": json.dumps(
        {"apiVersion": "v1", "kind": "ConfigMapList", "metadata": {"resourceVersion": "9"}}
        | {"items": [{name: OBJECTS[0][name] for name in ("metadata", "data")}]}
    ),
}


@pytest.mark.sweep
@pytest.mark.parametrize("form", FORMS)
def test_every_form_is_applied_without_credentials(api: Api, form: str) -> None:
    response = api.command("submit-manifest", manifest=FORMS[form])
    assert TOLD in response["warnings"][0]
    eventually(lambda: api.rest("GET", f"commands/{response['seq']}")["status"] == "ok", "it is applied")
    assert not has_mark(stored(api))


@pytest.mark.slow
def test_other_commands_that_carry_objects_lose_their_credentials(api: Api) -> None:
    request = {"verb": "create", "kind": "Deployment", "object": json.dumps(real(web("part")))}
    assert api.command("together", commands=[{"type": "api-request", **request}])["warnings"]
    assert api.command("restore-objects", objects=json.dumps([real(config_map("old", key=MARK))]))["warnings"]
    assert not has_mark(stored(api))


@pytest.mark.slow
def test_kubernetes_clients_lose_credentials_and_get_a_warning(api: Api) -> None:
    document, path = real(web("cli")), f"{APPS}/deployments/cli"
    new = document | {"metadata": document["metadata"] | {"resourceVersion": ""}}
    assert not has_mark(api.send("POST", f"{APPS}/deployments?dryRun=All", new).text)
    created = api.send("POST", f"{APPS}/deployments", new)
    assert TOLD in str(created.headers.getlist("Warning"))
    assert json.loads(created.json["metadata"]["annotations"][LAST_APPLIED])["kind"] == "Deployment"
    # As in Kubernetes, the UID of another object is a conflict. The requests are recorded nevertheless.
    patch = {name: document[name] for name in ("metadata", "spec")}
    replacement = [{"op": "replace", "path": "", "value": document}]
    assert api.send("PUT", path, document).status_code == 409
    for body, content_type in ((patch, STRATEGIC), (replacement, JSON)):
        assert api.send("PATCH", path, body, content_type).status_code == 409
    assert api.send("PATCH", f"{path}?fieldManager=a&force=true", document, APPLY).status_code == 409
    set_last_applied = {"metadata": {"annotations": {LAST_APPLIED: json.dumps(document)}}}
    assert "PASSWORD" in api.patch(path, set_last_applied)["metadata"]["annotations"][LAST_APPLIED]
    assert not has_mark(stored(api))


def changes(api: Api, old: str, new: str) -> list[str]:
    """Apply `web` with the password that it has, and then with another."""
    api.rest("POST", "pace", {"playing": True, "speed": 10})
    return [did for password in (old, new) for did in api.submit(real(web(password=password)))]


@pytest.mark.slow
def test_object_changes_only_with_its_original_also_in_a_branch_and_after_a_restart(tmp_path: Path) -> None:
    with running(tmp_path, **TOKENS) as app:
        api = new_cluster(app)
        assert api.submit(real(web(password="a"))) == ["created"]
        assert changes(api, "a", "b") == ["unchanged", "configured"]
        branch = api.rest("POST", "branch", {"at_seq": api.rest("GET", "")["head_seq"]})["run"]
        assert changes(api.of(branch), "b", "c") == ["unchanged", "configured"]
    with running(tmp_path, **TOKENS) as app:
        Api(app, api.run).rest("POST", "open", {})
        assert changes(Api(app, "").of(api.run), "b", "d") == ["unchanged", "configured"]


@pytest.mark.slow
@pytest.mark.parametrize("by_cli", [False, True])
def test_imported_object_keeps_its_placeholders(api: Api, by_cli: bool) -> None:
    dump = Dump(as_text([node("n1"), real(web(password="a"))]))
    if by_cli:
        redact(dump, sender_key(api.app.extensions["synod"].runs.secret))
    imported = api.of(api.rest("POST", "/clusters", {"objects": dump.text()})["run"])
    for password, generation in (("a", 1), ("b", 2)):
        assert imported.submit(real(web(password=password))) == ["configured"]
        assert imported.get(f"{APPS}/deployments/web")["metadata"]["generation"] == generation


def test_files_and_programs_give_different_values_different_placeholders() -> None:
    def applying(password: str) -> Document:
        return {"type": "submit-manifest", "manifest": json.dumps([real(web(password=password))])}

    first = with_settings(load_scenario("datacenter"), {"objects": [real(web(password="a"))]})
    second = with_settings(first, {"objects": [real(web(password="b"))]})
    [recorded] = read_workload(json.dumps({"at_us": 0, "command": applying("c")}), "a").commands
    commands = read_workload(json.dumps([{"at_us": 0, "command": applying("d")}, recorded]), "b").commands
    run = synod.Run("datacenter")
    run.do("submit-manifest", manifest=applying("e")["manifest"])
    repeated = run.repeat()
    repeated.do("submit-manifest", manifest=applying("f")["manifest"])
    taken = [one for one in repeated.entries_of("command-taken") if "PASSWORD" in str(one)]
    for together in ((first, second, *commands), (first, *taken)):
        found = [re.findall(r"PASSWORD\W+value\W+(redacted-\w+)", str(one))[0] for one in together]
        assert len(set(found)) == len(found) > 2


@pytest.mark.slow
def test_placeholders_need_not_match_the_schema_of_a_custom_resource(api: Api) -> None:
    fields = {"mode": {"type": "string", "enum": ["fast"]}, "key": {"type": "string", "pattern": "^h"}}
    schema = {"type": "object", "properties": {"spec": {"type": "object", "properties": fields}}}
    version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": schema}}
    spec = {
        "group": "a.io",
        "scope": "Namespaced",
        "names": {"kind": "Db", "plural": "dbs"},
        "versions": [version],
    }
    definition = {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "spec": spec}
    database = {"apiVersion": "a.io/v1", "kind": "Db", "metadata": {"name": "a"}}
    objects = (
        definition | {"metadata": {"name": "dbs.a.io"}},
        database | {"spec": {"mode": "fast", "key": MARK}},
    )
    assert api.submit(*map(real, objects)) == ["created"] * 2
    assert api.submit(database | {"spec": {"mode": "slow"}}) == ["refused"]
    assert not has_mark(stored(api))


@pytest.mark.slow
@pytest.mark.parametrize(
    "body",
    [
        {"scenario_yaml": yaml.safe_dump({"extends": "datacenter", "objects": OBJECTS[:2]})},
        {"scenario": "datacenter", "settings": {"objects": json.dumps([{"data": {"a": MARK}} | OBJECTS[0]])}},
    ],
)
def test_scenario_loses_its_credentials(api: Api, body: Document) -> None:
    created = api.rest("POST", "/runs", body | {"playing": False})
    assert TOLD in created["warnings"][0]
    assert not has_mark(stored(api.of(created["run"])))


SETTINGS = {"objects": json.dumps(OBJECTS[:2])}
APPLYING = {"type": "submit-manifest", "manifest": json.dumps(OBJECTS[:2])}
TALK = {"title": "Mine", "steps": [{"at_us": 0, "caption": "", "actions": [APPLYING]}]}
OTHER = {"objects": [OBJECTS[:1], [real(config_map("settings", key=f"{MARK}!"))]]}
REQUESTS: dict[str, Document] = {
    "talks": {"talk": TALK},
    "talk": {"talk": TALK, "revision": 0},
    "repeat": {"settings": SETTINGS, "settle": False},
    "remedies": {"changes": [{"settings": SETTINGS}], "seeds": 7},
    "/designs": {"scenario": "datacenter", "settings": SETTINGS},
    "/measurements": {"question": "failover", "settings": SETTINGS, "seeds": 1},
    "/measurements?varied": {"question": "failover", "vary": OTHER, "seeds": 1},
    "/comparisons": {
        "scenario_yaml": json.dumps({"extends": "datacenter", "objects": OBJECTS[:1]}),
        "commands": [{"at_us": 0, "command": APPLYING}],
        "profiles": ["default", "binpack"],
        "until_s": 1,
    },
}


def database(api: Api) -> str:
    """Return every row of the server's database, with its compressed parts unpacked."""

    def text(value: object) -> str:
        with suppress(Exception):
            value = zstd.decompress(value)
        return str(value)

    with api.app.extensions["synod"].runs.database.relaxed.connect() as connection:
        tables = [connection.execute(table.select()) for table in Base.metadata.sorted_tables]
        return " ".join(text(value) for rows in tables for row in rows for value in row)


@pytest.mark.slow
@pytest.mark.parametrize("path", REQUESTS)
def test_no_request_returns_or_stores_credentials(api: Api, path: str) -> None:
    own = new_cluster(api.app)
    own.submit(web(password="mine"))
    own.rest("POST", "pace", {"playing": False})
    edit = {str(own.rest("GET", "repeat")["actions"][-1]["number"]): {"manifest": FORMS["object"]}}
    body = REQUESTS[path] | ({"edit": edit} if path == "repeat" else {})
    response = own.rest("PUT" if path == "talk" else "POST", path.partition("?")[0], body)
    if path == "repeat":
        response = own.rest("GET", f"comparison/{response['runs'][1]}")
    assert "redacted-" in str(response) or path == "/comparisons"
    assert not has_mark(f"{response} {database(api)}")
    if path == "remedies":
        own.rest("DELETE", f"remedies/{response['id']}")


def from_lesson(folder: Path) -> object:
    step = {"say": "It is applied.", "do": APPLYING}
    lesson = yaml.safe_load(VALID_LESSON) | {"scenario": "datacenter", "steps": [step]}
    return record_lesson(parse_lesson(yaml.safe_dump(lesson), "one.yaml"))


def from_program(folder: Path) -> object:
    run = synod.Run("datacenter")
    run.do("submit-manifest", manifest=FORMS["List"])
    return run.entries


def from_scenario_file(folder: Path) -> object:
    (folder / "a.json").write_text(
        json.dumps(to_plain(load_scenario("datacenter")) | {"objects": OBJECTS[:2]})
    )
    return load_scenario(str(folder / "a.json"))


def from_command_file(folder: Path) -> object:
    line = {"at_us": 0, "command": {"type": "submit-manifest", "manifest": FORMS["JSON array"]}}
    commands = read_workload(json.dumps(line), "a.jsonl").commands
    assert read_workload(json.dumps(commands), "again.json").commands == commands
    return commands


@pytest.mark.parametrize("read", [from_lesson, from_program, from_scenario_file, from_command_file])
def test_files_and_programs_lose_credentials_with_a_warning(
    read: Callable[[Path], object], tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    warn_once.cache_clear()
    text = repr(read(tmp_path))
    assert ("PASSWORD" in text, has_mark(text), TOLD in caplog.text) == (True, False, True)


@pytest.mark.slow
def test_objects_that_a_user_wrote_or_synod_served_keep_their_values(api: Api) -> None:
    def submit(target: Api, document: Document) -> None:
        assert "warnings" not in target.command("submit-manifest", manifest=json.dumps(document))

    path = f"{APPS}/deployments/own"
    submit(api, web("own", "mine"))
    eventually(lambda: api.get(f"{CORE}/pods?labelSelector=app%3Down")["items"], "it has a pod")
    other = new_cluster(api.app)
    for kind in (f"{CORE}/pods", f"{APPS}/replicasets", f"{CORE}/configmaps", f"{CORE}/serviceaccounts"):
        for document in api.get(kind)["items"]:
            document["metadata"]["name"] += "-copy"
            submit(other, document)
    submit(api, api.get(path))
    served = api.get(path)
    del served["metadata"]["resourceVersion"]
    assert "mine" in api.send("PUT", path, served).text
    api.ok("DELETE", path)
    assert "mine" in api.send("POST", f"{APPS}/deployments", served).text, "kubectl replace --force"
    submit(other, served)
