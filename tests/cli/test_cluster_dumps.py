"""The commands and routes that take a dump of a real cluster."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path

import pytest
import urllib3
from click.testing import CliRunner, Result

from app import create_app
from app.cli import actions
from app.cli.groups import root
from app.scenarios.cluster_import import ImportedCluster, read_for_run
from app.scenarios.cluster_import.dump import DUMP_COMMAND, Dump
from tests.cli.serving import serving
from tests.patience import PATIENCE_S
from tests.scenarios.small_clusters import as_text, budget, deployment, item, node, pod
from tests.web.conftest import settings

GATED = as_text(
    [node("n1"), node("n2"), *deployment("web", "n1", readinessGates=[{"conditionType": "a.b/c"}])]
)
DUMP = as_text(
    [
        *map(node, ("n1", "n2", "n3")),
        *deployment("web", "n1"),
        pod("alone", "n2"),
        pod("kafka-0", "n3", "PodSet/kafka"),
        *(item("StorageClass", name, provisioner="example.com/disk") for name in ("fast", "slow")),
    ]
)


@pytest.fixture(scope="module")
def url(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with serving(create_app(settings(tmp_path_factory.mktemp("server")))) as address:
        yield address


@pytest.fixture(autouse=True)
def directory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path / "state"))
    monkeypatch.setattr(actions, "COMMIT_WAIT_S", PATIENCE_S)
    (tmp_path / "dump").mkdir()
    (tmp_path / "dump" / "all.json").write_text(DUMP)
    return tmp_path / "dump"


def synod(line: str, status: int = 0, url: str = "") -> Result:
    result = CliRunner().invoke(root(), line.split(), env={"SYNOD_SERVER": url})
    assert result.exit_code == status, result.output
    return result


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("option", "status", "verdict"),
    [
        ("--drain n1", 0, "safe"),
        ("--drain n2", 1, "unsafe"),
        ("--drain n3", 3, "unknown"),
        ("--each-node", 1, "unsafe"),
        ("--lose-zone a", 1, "unsafe"),
    ],
)
def test_exit_status_follows_the_verdict(option: str, status: int, verdict: str) -> None:
    assert json.loads(synod(f"predict dump {option} --json", status).stdout)["verdict"] == verdict


def test_unknown_verdict_names_the_option_that_accepts_it(directory: Path) -> None:
    (directory / "gated.json").write_text(GATED)
    option = synod("predict dump/gated.json --drain n1", 3).stdout.splitlines()[-1].partition(" with ")[2]
    verdict = synod(f"predict dump/gated.json --drain n1 {option}").stdout.splitlines()[0]
    assert "safe. 1 pod moves. Accepted: readiness-gate." in verdict


@pytest.mark.slow
def test_outage_names_the_budget_that_selects_no_pod(directory: Path) -> None:
    workloads = [*deployment("web", "n1"), *deployment("api", "n1"), *deployment("db", "n2")]
    budgets = [budget("wbe", minAvailable=1), budget("db", minAvailable=1)]
    (directory / "all.json").write_text(as_text([node("n1"), node("n2"), *workloads, *budgets]))
    (line,) = (one for one in synod("predict dump --drain n1").stdout.splitlines() if "matches no pod" in one)
    assert "PodDisruptionBudget wbe " in line


def test_help_shows_the_command_for_a_complete_dump() -> None:
    assert "".join(DUMP_COMMAND.split()) in "".join(synod("predict --help").stdout.split())


def test_prediction_is_printed_as_text() -> None:
    result = synod("predict dump --drain n1")
    assert result.stdout.splitlines() == [
        (
            "Draining n1: safe. 1 pod moves. This assumes that the dump is complete, although it has none of:"
            " PodDisruptionBudgets, ResourceQuotas, webhooks."
        ),
        "  Loses all replicas:",
        "    Deployment/default/web, until a replacement is ready",
        "  Moves:",
        f"    web-1-0 → {result.stdout[-3:-1]}",
    ]
    assert "Assumed: The cluster has no PodDisruptionBudgets" in result.stderr


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ("", "exactly one of"),
        ("--drain n1 --each-node", "exactly one of"),
        ("--drain n1 --drain n2", "only once"),
        ("--drain n1 --accept order,oder", 'no doubt named "oder"'),
        ("--drain n9", "n1-n3"),
        ("--lose-zone b", "Available zones: a"),
    ],
)
def test_bad_question_is_rejected(options: str, message: str) -> None:
    assert message in synod(f"predict dump {options}", 2).stderr


def test_unrelated_files_are_listed_and_skipped(directory: Path) -> None:
    files = {
        "package.json": b'{"name": "app", "items": [1]}',
        "kubeconfig.yaml": b"apiVersion: v1\nkind: Config\nusers: [{user: {token: secret}}]",
        "template.yaml": b"apiVersion: v1\nkind: Pod\n{{- if .Values.on }}\n",
        "binary.json": b"\x89PNG",
        "logs.txt": b"\xff",
    }
    for name, data in files.items():
        (directory / name).write_bytes(data)
    (left_out,) = json.loads(synod("predict dump --drain n1 --json").stdout)["left_out"]
    assert [name for name in files if name not in left_out] == ["logs.txt"]


@pytest.mark.parametrize("command", ["runs import-cluster dump", "predict dump --each-node"])
def test_error_names_the_damaged_file(directory: Path, command: str) -> None:
    (directory / "pods.json").write_text(DUMP[:500])
    assert synod(command, 2).stderr.startswith(f"{Path('dump/pods.json')}: Line 1: ")


@pytest.mark.slow
def test_drain_and_kubeconfig_follow_an_import(url: str) -> None:
    default = urllib3.request("GET", f"{url}/api/v1/runs").json()["default"]
    result = synod("runs import-cluster dump", url=url)
    run = json.loads(result.stdout)["run"]
    assert "2 StorageClasses" in result.stderr
    assert run in synod("node drain n1", url=url).stderr
    assert run in synod("node uncordon n1", url=url).stderr
    assert run in synod("node drain n9", 2, url).stderr
    assert run in synod("kubeconfig", url=url).stdout
    assert default in synod("node kill s5", url=url).stderr
    assert default in synod(f"kubeconfig {default}", url=url).stdout
    synod("runs new classroom", url=url)
    assert default in synod("kubeconfig", url=url).stdout


@pytest.mark.slow
def test_import_neither_sends_nor_stores_credentials(url: str, directory: Path, monkeypatch) -> None:
    container = {"name": "main", "image": "app:1", "env": [{"name": "PASSWORD", "value": "hunter2"}]}
    text = as_text([node("n1"), *deployment("web", "n1", containers=[container])])
    (directory / "all.json").write_text(text)

    def read_cluster_as_sent(dump: Dump, key: bytes) -> ImportedCluster:
        assert "hunter2" not in dump.text()
        return read_for_run(dump, key)

    with monkeypatch.context() as patch:
        patch.setattr("app.server.files.cluster_import.read_for_run", read_cluster_as_sent)
        runs = [json.loads(synod("runs import-cluster dump", url=url).stdout)["run"]]
    assert "Values of environment variables (3)" in synod("runs import-cluster dump", url=url).stderr
    for objects in (text, text + " " * 300_000):
        created = urllib3.request(
            "POST", f"{url}/api/v1/clusters", json={"objects": objects}, timeout=PATIENCE_S
        )
        assert created.json()["replaced"] == ["Values of environment variables (3)"]
        runs.append(created.json()["run"])
    for run in runs:
        for path in ("file", "exports/entries.jsonl", "exports/run.sqlite"):
            data = urllib3.request("GET", f"{url}/api/v1/runs/{run}/{path}", timeout=PATIENCE_S).data
            assert (b"PASSWORD" in data, b"hunter2" in data) == (True, False)


@pytest.mark.slow
def test_imported_run_replays_identically(url: str) -> None:
    run = json.loads(synod("runs import-cluster dump", url=url).stdout)["run"]
    link = f"{url}/api/v1/runs/{run}/file?include_recording=false"
    saved = urllib3.request("GET", link, timeout=PATIENCE_S).data.decode()
    opened = urllib3.request("POST", f"{url}/api/v1/files", json={"file": saved}, timeout=PATIENCE_S)
    assert opened.json()["identical"]


@pytest.mark.slow
def test_route_gives_the_same_prediction_as_the_command(url: str) -> None:
    def post(path: str, **body: object) -> urllib3.BaseHTTPResponse:
        return urllib3.request("POST", f"{url}/api/v1/clusters{path}", json=body, timeout=PATIENCE_S)

    padded = DUMP + " " * 4_000_000
    expected = json.loads(synod("predict dump --each-node --json", 1).stdout)
    assert post("/what-if", objects=padded, each_node=True).json() == expected
    assert post("/targets", objects=DUMP).json() == {"nodes": ["n1", "n2", "n3"], "zones": ["a"]}
    assert post("", objects=padded).json()["assumed"] == expected["assumed"][:-1]
    assert post("/what-if", objects=DUMP, drain="n9").status == 422
    assert post("/what-if", objects=DUMP).status == 422
    assert post("/what-if", objects=DUMP, drain="n1", accept=["oder"]).status == 422
    assert post("/what-if", objects=GATED, drain="n1", accept=["readiness-gate"]).json()["verdict"] == "safe"


def test_each_node_starts_with_a_table_of_verdicts() -> None:
    results = json.loads(synod("predict dump --each-node --json", 1).stdout)["results"]
    header, *rows = (line.split() for line in synod("predict dump --each-node", 1).stdout.splitlines()[:4])
    assert header[:3] == ["NODE", "VERDICT", "MOVES"]
    assert [row[:3] for row in rows] == [
        [one["target"], one["verdict"], str(len(one["moved"]))] for one in results
    ]


def test_damaged_custom_resources_are_an_error_and_drivers_are_not_listed(directory: Path) -> None:
    (directory / "csi.json").write_text(as_text([item("CSIDriver", "a", apiVersion="storage.k8s.io/v1")]))
    assert json.loads(synod("predict dump --drain n1 --json").stdout)["left_out"] == []
    (directory / "redacted.yaml").write_text("- apiVersion: a.example/v1\n  kind: A\n  spec: ***HIDDEN***\n")
    assert "redacted.yaml" in synod("predict dump --drain n1 --json", 2).stderr


def test_error_for_an_old_dump_names_its_format_and_file(directory: Path) -> None:
    (directory / "all.json").write_text('{"Items": [{"name": "n1", "Spec": {}}]}')
    assert "all.json: These objects have no kind" in synod("predict dump --drain n1", 2).output
