"""Exit status 0 means that the work was done. Every command has a row for work that was not, or a reason."""

from __future__ import annotations

import json
import re
import shlex
from collections.abc import Iterator
from typing import Any

import msgspec
import pytest
from click.testing import CliRunner, Result
from flask import Flask

from app import ROOT, create_app
from app.cli import actions, apply
from app.cli.groups import root
from app.cli.tree import GROUP, walk
from app.experiments.workers.interface import WorkerError
from app.history.run_file import RunFile, inputs_checksum
from app.runs.outcomes import OK
from app.runs.results import initial_status
from app.server.repeat.results import Results
from app.world.registry import decode_command
from tests.cli.inputs import UNKNOWN as UNSUPPORTED_CASE
from tests.cli.inputs import WEB
from tests.cli.inputs import WRONG as WRONG_CASE
from tests.cli.missing_targets import valid_command
from tests.cli.serving import serving
from tests.patience import PATIENCE_S
from tests.web.conftest import settings

DONE, REJECTED, INVALID, UNKNOWN, FAILED = range(5)
NODE = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n"}}
POD = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p"}}
READ = {"process": 0, "f": "read", "value": None}
JOB = {"type": "submit-tasks", "count": 1, "name": "twice"}
KILLS = [{"type": "kill-node", "node": node} for node in ("s1", "s2", "s3")]
FILES: dict[str, Any] = {
    "web.yaml": WEB,
    "map.json": {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}},
    "immutable.yaml": WEB.replace("app: web", "app: other"),
    "cluster.json": {
        "kind": "List",
        "items": [
            NODE | {"status": {"allocatable": {"cpu": "4", "memory": "8Gi", "pods": "110"}}},
            POD | {"spec": {"nodeName": "n", "containers": [{"name": "a", "image": "a"}]}},
        ],
    },
    "twice.json": [{"at_us": at_s * 10**6, "command": JOB} for at_s in (7, 8)],
    "outage.json": [{"at_us": 0, "command": one} for one in (*KILLS, JOB)],
    "late.json": [{"at_us": 90 * 10**6, "command": JOB}],
    "open.jsonl": READ | {"type": "invoke"},
    "stale.jsonl": [READ | {"type": "invoke"}, READ | {"type": "ok", "value": 1}],
    "verdicts.json": {"stale": {"model": "register", "linearizable": True}},
    "none/verdicts.json": {},
    "wrong.json": {"cases": [WRONG_CASE]},
    "unsupported.json": {"cases": [UNSUPPORTED_CASE]},
    "nodes.csv": "sn,cpu_milli,memory_mib,gpu,model\nn,1000,1000,0,\n",
    "pods.csv": "name,cpu_milli,memory_mib,num_gpu,gpu_milli,creation_time,deletion_time\n"
    + "".join(f"p{number},1,1,0,0,0,1\n" for number in range(10_001)),
    "garbage": "garbage",
    "damaged/pools.json": '[{"apiVersion":"karpenter.sh/v1","kind":"NodePool","metadata":{"name"',
}
WRITES = """
    kv put w1 x 1; kv get w1 x; kv delete w1 x; kv append w1 x 1; kv cas w1 x 1 2; kv range w1; kv txn w1 --put x=1;
    apply map.json; node cordon c1; node uncordon c1; node drain c1; node label c1 a; node taint c1 a NoSchedule;
    node untaint c1 a; object scale deployment web 2; object set-image deployment web web:2;
    object set-load deployment web 1; object delete deployment web; rollout pause web;
    rollout resume web; rollout restart deployment web; rollout undo deployment web; job submit 1;
    job compute primes --size 9; job delete twice; pod evict lone; pod delete lone; descheduler --once;
    autoscaler configure; autoscaler set-pool other 1; autoscaler remove-pool pool;
    job submit 1 --client w1; job compute primes --size 9 --client w1; node add c9; node remove c6
"""
CHANGES = "replica add s4; replica remove s3; replica transfer-leadership FOLLOWER"
SHORT = "--seeds 1 --workers 1"
ROWS: list[tuple[str, str, int]] = [
    # (the state of the run or "" for none, command line, status)
    *(("no quorum", line.strip(), UNKNOWN) for line in WRITES.split(";")),
    *(("lone leader", line.strip(), UNKNOWN) for line in CHANGES.split(";")),
    *(("spares", line.strip(), DONE) for line in [*CHANGES.split(";"), "replica add-learner s4"]),
    *(("paused", line, DONE) for line in ("kv put w1 x 1", "node cordon c1", "apply map.json")),
    *(
        ("paused", f"kv {line}", UNKNOWN)
        for line in ("get w1 x", "range w1", "cas w1 x 1 2", "txn w1 --put x=1")
    ),
    *(("playing", line, DONE) for line in ("job submit 1 --client w1", "node add c9", "node remove c6")),
    ("paused", "node kill s1", DONE),
    ("playing", "job submit 1 --name twice --client w1", REJECTED),
    ("spares", "replica add-learner s1", INVALID),
    ("playing", "kv put w1 x 1", DONE),
    ("playing", "kv cas w1 x wrong 2", REJECTED),
    ("playing", "kv txn w1 --expect x=wrong --put x=2", REJECTED),
    ("playing", "apply immutable.yaml", REJECTED),
    ("playing", "job submit 1 --name twice", REJECTED),
    ("playing", "node untaint c1 missing", INVALID),
    ("no quorum", "runs send put-key client=w1 key=x value=a", UNKNOWN),
    ("paused", "fault partition s1 s9", INVALID),
    ("paused", "fault nemesis 1 --faults missing", INVALID),
    ("paused", "runs branch --at 1h", INVALID),
    ("paused", "runs log --node missing", INVALID),
    ("paused", "pod explain missing", INVALID),
    ("paused", "runs repeat --set replicas=3 --seeds 2", FAILED),
    ("paused", "runs verify RUN --database sqlite:///other.sqlite", INVALID),
    ("paused", "runs diff RUN OTHER", REJECTED),
    ("paused", "runs export RUN --synod part.synod --to 1s", INVALID),
    ("paused", "runs export RUN --operations late.csv --from 500s", INVALID),
    ("paused", "runs export RUN --entries missing/entries.csv", INVALID),
    *(
        ("", f"{line} --run missing", INVALID)
        for line in ("runs show", "runs resume", "kubeconfig", "traffic on")
    ),
    ("", "runs playback --play --run missing", INVALID),
    ("", "runs delete missing --yes", INVALID),
    ("", "runs list --protocol missing", INVALID),
    ("", "runs new classroom --commands twice.json --until 11s", REJECTED),
    ("", "runs open garbage", INVALID),
    ("", "runs open same.synod", DONE),
    ("", "runs open reseeded.synod", REJECTED),
    ("", "runs open impossible.synod", REJECTED),
    ("", "runs import-cluster map.json", INVALID),
    ("", "runs replay-trace nodes.csv pods.csv", INVALID),
    ("", "simulate classroom --trace nodes.csv pods.csv", INVALID),
    ("", "simulate classroom --commands twice.json --until 11s", REJECTED),
    ("", "simulate classroom --commands twice.json --until 7s", UNKNOWN),
    ("", "simulate classroom --commands outage.json --until 9s", UNKNOWN),
    ("", "simulate classroom --commands late.json", INVALID),
    ("", "simulate classroom --commands late.json --until 1s", DONE),
    ("", "simulate classroom --until 1s --until-event node-killed", REJECTED),
    ("", "pod explain p --scenario classroom --commands late.json", INVALID),
    ("", "compare --profile default --profile binpack --commands late.json", INVALID),
    ("", "compare-protocols missing", INVALID),
    ("", f"search {SHORT} --set disk_sync=2s", UNKNOWN),
    ("", "search --seed 0 --set disk_sync=2s", UNKNOWN),
    ("", f"search {SHORT} --bug announces-others-slots --until-found", UNKNOWN),
    ("", "search --bug ignores-accepted-values --seed 4", DONE),
    ("", f"search-all {SHORT} --bug announces-others-slots --dry-run", REJECTED),
    ("", "measure failover --csv missing/result.csv", INVALID),
    ("", "predict cluster.json --drain n", REJECTED),
    ("", "predict cluster.json damaged --drain n", INVALID),
    ("", "runs import-cluster cluster.json damaged", INVALID),
    ("", "check stale.jsonl", REJECTED),
    ("", "check open.jsonl --model register", UNKNOWN),
    ("", "check-suite .", REJECTED),
    ("", "check-suite none", UNKNOWN),
    ("", "conformance wrong.json", REJECTED),
    ("", "conformance unsupported.json", UNKNOWN),
    ("", "scenario show missing", INVALID),
    ("", "lesson check garbage", INVALID),
    ("", "challenge score garbage", INVALID),
    ("", "class-results", INVALID),
    ("", "db-upgrade --database sqlite:///garbage", INVALID),
    ("", "init garbage/node", INVALID),
    ("", "view missing", INVALID),
]
REASONS = {
    "scenario list": "prints built-in text",
    "scenario schema": "prints built-in text",
    "completion": "prints built-in text",
    "class": "starts the server, which has no result",
    "site": "tests/cli/test_site.py: it needs a front end and a registry",
    "test": "tests/nodes/test_command.py: it needs node programs",
    "replica time-out": "only expires a timer, so a lost election is no failure",
    "replica propose": "only starts a proposer, which may rightly choose another value",
}


@pytest.mark.inventory
def test_every_command_has_a_row_or_a_reason() -> None:
    """A simulation command that is done once it is accepted can only be rejected; see test_command_results.py."""
    lines = [f"{line} " for _, line, status in ROWS if status != DONE]
    lacking = {
        path
        for path, source in walk()
        if source != GROUP
        and (":" in source or initial_status(decode_command(valid_command(source))) != OK)
        and not any(line.startswith(f"{path} ") for line in lines)
    }
    assert lacking == REASONS.keys()
    assert all((ROOT / one.partition(":")[0]).exists() for one in REASONS.values() if ".py:" in one)


class Cluster:
    """A server with a run in each state that `ROWS` names."""

    def __init__(self, app: Flask, url: str) -> None:
        self.client, self.url = app.test_client(), url
        self.post(app.extensions["synod"].runs.registry.default, "pace", playing=False)
        self.prepared = self.start("classroom")
        self.other = self.start("raft")
        self.do(self.prepared, "submit-manifest", manifest=WEB)
        pod = POD | {"metadata": {"name": "lone"}, "spec": {"containers": [{"name": "a", "image": "a"}]}}
        self.do(self.prepared, "submit-manifest", manifest=json.dumps(pod))
        self.do(self.prepared, "set-node-pool", pool="pool", max=1)
        self.do(self.prepared, **JOB)
        self.post(self.prepared, "pace", until="11s", speed=100, wait=True)
        self.do(self.prepared, "set-image", kind="Deployment", name="web", image="web:3")
        self.post(self.prepared, "pace", until="15s", speed=100, wait=True)
        self.without_quorum = self.run_in("no quorum")

    def post(self, run: str, path: str, **body: Any) -> Any:
        response = self.client.post(f"/api/v1/runs/{run}/{path}", json=body)
        assert response.status_code < 300, response.json
        return response.json

    def do(self, run: str, type: str, **fields: Any) -> None:
        self.post(
            run, "commands", id=str(hash(repr((type, fields))) % 10**9), command={"type": type, **fields}
        )

    def start(self, scenario: str, **changes: str) -> str:
        body = {"scenario": scenario, "playing": False, "settings": changes}
        run: str = self.client.post("/api/v1/runs", json=body).json["run"]
        self.post(run, "pace", until="8s", speed=100, wait=True)
        return run

    def run_in(self, state: str) -> tuple[str, str]:
        """Return a run in a state, and one of its followers."""
        if state in ("spares", "lone leader"):
            run = self.start("spares", **{"consensus.check_quorum": "false"})
        else:
            head_seq = self.client.get(f"/api/v1/runs/{self.prepared}").json["head_seq"]
            run = self.post(self.prepared, "branch", at_seq=head_seq)["run"]
            self.cli(f"runs resume {run}")
        leader = self.client.get(f"/api/v1/runs/{run}/entries?type=leader-elected").json["entries"][-1][
            "node"
        ]
        followers = [node for node in ("s1", "s2", "s3") if node != leader]
        for node in {"no quorum": ["s1", "s2", "s3"], "lone leader": followers}.get(state, ()):
            self.do(run, "isolate-node", node=node)
        self.post(
            run, "pace", playing=state != "paused", speed=10 if state in ("playing", "spares") else 0.05
        )
        return run, followers[0]

    def cli(self, line: str) -> Result:
        return CliRunner().invoke(root(), shlex.split(line), env={"SYNOD_SERVER": self.url})


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cluster]:
    folder = tmp_path_factory.mktemp("statuses")
    for name, content in FILES.items():
        (folder / name).parent.mkdir(exist_ok=True)
        (folder / name).write_text(content if isinstance(content, str) else json.dumps(content))
    app = create_app(settings(folder))
    with serving(app) as url, pytest.MonkeyPatch.context() as patch:
        patch.chdir(folder)
        cluster = Cluster(app, url)
        file = cluster.client.get(f"/api/v1/runs/{cluster.other}/file?include_recording=false").json
        impossible = {
            "commands": [{"at_us": 0, "command": {"type": "kill-node", "node": "s9"}}],
        }
        for name, change in {"same": {}, "reseeded": {"seed": 1}, "impossible": impossible}.items():
            (folder / f"{name}.synod").write_text(json.dumps(file | change))
        yield cluster


def lose_the_workers(*_: Any, **__: Any) -> Iterator[None]:
    raise WorkerError("lost")
    yield


@pytest.mark.sweep
@pytest.mark.parametrize(("state", "line", "status"), ROWS)
def test_exit_status(
    cluster: Cluster, monkeypatch: pytest.MonkeyPatch, state: str, line: str, status: int
) -> None:
    monkeypatch.setattr(actions, "COMMIT_WAIT_S", 0 if status == UNKNOWN else PATIENCE_S)
    monkeypatch.setattr(apply, "STALL_TIMEOUT_S", 0 if status == UNKNOWN else PATIENCE_S)
    monkeypatch.setattr(Results, "simulate", lose_the_workers)
    if not state:
        result = cluster.cli(line)
    else:
        run, follower = cluster.without_quorum if state == "no quorum" else cluster.run_in(state)
        line = line if "RUN" in line else f"{line} --run RUN"
        result = cluster.cli(
            line.replace("RUN", run).replace("OTHER", cluster.other).replace("FOLLOWER", follower)
        )
        if state != "no quorum":
            cluster.client.delete(f"/api/v1/runs/{run}")
    assert result.exit_code == status, result.output
    assert not re.search("--help|Internal error", result.stderr)


@pytest.mark.slow
def test_key_operation_prints_its_result_in_a_pipe(cluster: Cluster, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(actions, "COMMIT_WAIT_S", PATIENCE_S)
    run, _ = cluster.run_in("playing")
    lines = ("kv put w1 x 4", "kv get w1 x", "kv cas w1 x 5 6")
    printed = [json.loads(cluster.cli(f"{line} --run {run}").stdout) for line in lines]
    assert [(one["status"], one["result"]) for one in printed] == [("ok", None), ("ok", "4"), ("failed", "4")]
    cluster.post(run, "pace", playing=False)


@pytest.mark.slow
def test_resume_fails_if_the_replay_differs_from_the_recording(cluster: Cluster) -> None:
    file = cluster.client.get(f"/api/v1/runs/{cluster.other}/file").json
    file["seed"] += 1
    file["recording"]["inputs"] = inputs_checksum(msgspec.convert(file, RunFile, str_keys=True))
    opened = cluster.client.post("/api/v1/files", json={"file": json.dumps(file)}).json
    assert opened["recorded"]
    assert cluster.cli(f"runs resume {opened['run']}").exit_code == INVALID
