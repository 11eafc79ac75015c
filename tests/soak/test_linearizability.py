"""Concurrent clients see a linearizable Kubernetes API through every entry point, despite faults and restarts.

The seed fixes each client's operations and the faults; their interleaving is up to the operating system.
TEST_SEEDS=1,2,3 runs other seeds. TEST_SERVER_CHECKOUT=DIR runs the server of another checkout.
"""

from __future__ import annotations

import json
import os
from collections.abc import Callable, Iterator
from pathlib import Path
from random import Random
from typing import Any

import pytest

from tests.patience import eventually
from tests.soak.kube.history import Totals
from tests.soak.kube.kinds import ConfigMap, Deployment, Lease, NodeLabels, Secret
from tests.soak.kube.model import ALREADY_EXISTS, CONFLICT, NOT_FOUND
from tests.soak.kube.transport import Endpoint
from tests.soak.kube.workload import Round
from tests.support.server import ROOT, ServerProcess

SEEDS = [int(seed) for seed in os.environ.get("TEST_SEEDS", "1").split(",")]
SPEED = 4
STORAGE = ("s1", "s2", "s3", "s4", "s5")
KINDS = (ConfigMap, Secret, Lease, Deployment, NodeLabels)
ENTRY_POINTS = (
    "get", "list", "create", "update", "merge-patch", "strategic-patch", "json-patch", "server-side-apply", "delete",
    "conditional-delete", "submit-manifest", "api-request", "scale-object", "set-image", "delete-object", "label-node",
)  # fmt: skip
COLLECTIONS = (*(kind.collection for kind in KINDS), "/api/v1/pods", "/apis/apps/v1/replicasets")
SUCCEEDED_MIN, OVERLAPPED_MIN = 5, 2
ROUNDS_MAX = 40


class Cluster:
    """A run, and the faults that can hit it. Each fault lasts for a number of client operations.

    checkpoints: (last entry, documents, saved file) of each pause.
    """

    def __init__(self, server: ServerProcess, scenario: str, seed: int) -> None:
        self.server, self.name = server, f"{scenario} {seed}"
        self.random = Random(self.name)
        self.run = server.request("POST", "/api/v1/runs", {"scenario": scenario, "seed": seed})["run"]
        self.path, self.endpoint = f"/api/v1/runs/{self.run}", Endpoint(server.url, self.run)
        self.checkpoints: list[tuple[int, dict[str, Any], Any]] = []
        server.set_playback(self.run, speed=SPEED)
        # The scenario's key-value clients would only make every replay longer.
        self._command({"type": "set-rate", "per_1000_s": 0})
        eventually(lambda: len(self._nodes()) == 6, "all nodes have registered")

    def check_round(self, number: int, fault: Callable[[Cluster, Round], None], totals: Totals) -> None:
        """Run clients through one fault, and check their history."""
        print(f"round {number}: {fault.__name__}")
        clients = Round(self.endpoint, self.name, number)
        with clients.running():
            clients.wait_for(self.random.randrange(50, 80))
            fault(self, clients)
            clients.wait_for(60)
        clients.check(totals)

    def kill_leader(self, clients: Round) -> None:
        self._fault(clients, 40, {"type": "kill-node", "node": self._leader()})

    def kill_api_server(self, clients: Round) -> None:
        self._fault(clients, 16, {"type": "kill-node", "node": "api1"})

    def isolate_leader(self, clients: Round) -> None:
        self._fault(clients, 40, {"type": "split-majority", "leader": "minority"})

    def lose_quorum(self, clients: Round) -> None:
        self._fault(clients, 16, *({"type": "kill-node", "node": n} for n in self.random.sample(STORAGE, 3)))

    def pause(self, clients: Round) -> None:
        self.checkpoint()
        clients.read_all()
        self.server.set_playback(self.run, playing=True)

    def kill_server(self, clients: Round) -> None:
        self.server.kill()
        self.server.start()
        eventually(self.endpoint.is_playing, "the run plays again")

    def kill_server_then_api_server(self, clients: Round) -> None:
        """Lose api1's memory right after a restart, when writes that were in flight are being executed again."""
        self.kill_server(clients)
        self.kill_api_server(clients)

    def no_fault(self, clients: Round) -> None:
        clients.wait_for(60)

    def checkpoint(self) -> None:
        """Pause the run, read all objects and save it."""
        self.server.set_playback(self.run, playing=False)
        seq = self.server.request("GET", self.path)["head_seq"]
        saved = self.server.request("GET", f"{self.path}/file?include_secrets=true")
        self.checkpoints.append((seq, self.documents(self.run), saved))

    def documents(self, run: str) -> dict[str, Any]:
        eventually(lambda: self._is_rebuilt(run), f"run {run} is rebuilt")
        return {path: self.server.request("GET", f"/k8s/{run}{path}")["items"] for path in COLLECTIONS}

    def _fault(self, clients: Round, operations: int, *commands: dict[str, Any]) -> None:
        for command in commands:
            self._command(command)
        clients.wait_for(operations)
        self._command({"type": "heal-everything"})

    def _command(self, command: dict[str, Any]) -> None:
        response = self.endpoint.command(command)
        assert response.ok, response

    def _leader(self) -> str:
        elections = self.server.request("GET", f"{self.path}/entries?type=leader-elected")["entries"]
        return str(elections[-1]["node"])

    def _nodes(self) -> list[Any]:
        response = self.endpoint.kubernetes("GET", NodeLabels.collection)
        return response.body["items"] if response.ok else []

    def _is_rebuilt(self, run: str) -> bool:
        return self.server.request("GET", f"/api/v1/runs/{run}")["rebuilding"] is None


FAULTS: tuple[Callable[[Cluster, Round], None], ...] = (
    Cluster.kill_leader, Cluster.kill_api_server, Cluster.isolate_leader, Cluster.lose_quorum, Cluster.pause,
    Cluster.kill_server, Cluster.kill_server_then_api_server,
)  # fmt: skip


def missing_coverage(totals: Totals) -> list[str]:
    """Return what has not yet happened often enough for a valid verdict to mean something."""
    names = (*ENTRY_POINTS, *(kind.kind for kind in KINDS))
    return [
        *(name for name in names if totals.succeeded[name] < SUCCEEDED_MIN),
        *(f"overlapping {name}" for name in names if totals.overlapped[name] < OVERLAPPED_MIN),
        *(reason for reason in (NOT_FOUND, ALREADY_EXISTS, CONFLICT) if not totals.rejected[reason]),
    ]


@pytest.fixture
def server(tmp_path: Path) -> Iterator[ServerProcess]:
    server = ServerProcess(tmp_path, checkout=Path(os.environ.get("TEST_SERVER_CHECKOUT", ROOT)))
    server.start()
    server.set_playback(server.request("GET", "/api/v1/runs")["default"], playing=False)
    yield server
    if server.process is not None:
        server.kill()


@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS, ids="seed={}".format)
def test_history_is_linearizable_with_raft(server: ServerProcess, seed: int) -> None:
    """Inject the faults that reach the consensus protocol. The next test has the others."""
    cluster, totals = Cluster(server, "raft", seed), Totals()
    for number, fault in enumerate((Cluster.kill_leader, Cluster.isolate_leader, Cluster.lose_quorum)):
        cluster.check_round(number, fault, totals)
    assert any(totals.succeeded.values())
    assert any(totals.overlapped.values())


@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS, ids="seed={}".format)
def test_clients_see_a_linearizable_history(server: ServerProcess, seed: int) -> None:
    print(f"TEST_SEEDS={seed}; the server's log is {server.log}")
    cluster, totals = Cluster(server, "classroom", seed), Totals()
    faults = cluster.random.sample(FAULTS, len(FAULTS))
    if faults[-1] is Cluster.pause:
        faults.reverse()  # Check one history before saving: older servers cannot save Secrets.
    for number in range(ROUNDS_MAX):
        if not faults and not missing_coverage(totals):
            break
        fault = faults.pop() if faults else Cluster.no_fault
        cluster.check_round(number, fault, totals)
    print(totals)
    assert not missing_coverage(totals)
    assert totals.indeterminate_writes

    cluster.checkpoint()
    for seq, documents, saved in cluster.checkpoints:
        branch = server.request("POST", f"{cluster.path}/branch", {"at_seq": seq})
        assert cluster.documents(branch["run"]) == documents, f"the branch at entry {seq} differs"
        opened = server.request("POST", "/api/v1/files", {"file": json.dumps(saved)})
        assert server.request("POST", f"/api/v1/runs/{opened['run']}/verify")["identical"]
        assert cluster.documents(opened["run"]) == documents, f"the file saved at entry {seq} differs"
    assert any(documents[Secret.collection] for _, documents, _ in cluster.checkpoints)
