"""Run several clients against a few shared objects."""

from __future__ import annotations

import threading
from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager
from functools import partial
from itertools import count
from random import Random
from typing import Any

from app.orchestration.patching import MERGE
from tests.patience import eventually
from tests.soak.kube.client import Client
from tests.soak.kube.history import History, Totals
from tests.soak.kube.kinds import ConfigMap, Deployment, Kind, Lease, NodeLabels, Secret
from tests.soak.kube.model import Fields
from tests.soak.kube.transport import Endpoint

CLIENTS = 8
NODE = "c6"
Step = Callable[[Client, Any, Fields], object]


def _get(client: Client, target: Kind, values: Fields) -> None:
    client.get(target)


def _list(client: Client, target: Kind, values: Fields) -> None:
    client.list(target)


_PATCHES: tuple[Step, ...] = (Client.merge_patch, Client.strategic_patch)
_WRITES: tuple[Step, ...] = (
    Client.create, Client.update, *_PATCHES, Client.json_patch, Client.server_side_apply,
    Client.submit_manifest, Client.api_request_patch, Client.api_request_update,
)  # fmt: skip
_COMMON = (*_WRITES, *_WRITES, _get, _list, Client.delete, Client.conditional_delete, Client.delete_object)
STEPS: dict[type[Kind], tuple[Step, ...]] = {
    ConfigMap: _COMMON,
    Secret: _COMMON,
    Deployment: (*_COMMON, *2 * (Client.scale_object, Client.set_image)),
    Lease: (*6 * (Client.update,), Client.create, Client.conditional_delete, Client.api_request_update),
    NodeLabels: (*_PATCHES, Client.label_node, _list),
}
"""What a client may do to each kind. Repetition is weight."""


class Round:
    """One history. Each round has its own objects, which bounds the indeterminate writes that the checker must try."""

    def __init__(self, endpoint: Endpoint, seed: str, number: int) -> None:
        self.endpoint, self.history = endpoint, History()
        name = f"round-{number}"
        self._seed = f"{seed} {name}"
        self._lease, self._labels = Lease(name), NodeLabels(NODE, f"{name}-")
        self._objects: list[Kind] = [ConfigMap(name), Secret(name), Deployment(name), self._lease]
        self._stopping, self._polling = threading.Event(), threading.Lock()
        self._clients: list[Future[None]] = []

    @contextmanager
    def running(self) -> Iterator[None]:
        """Run the clients for the duration of the block."""
        with ThreadPoolExecutor(CLIENTS) as pool:
            self._clients = [pool.submit(self._run_client, f"client{number}") for number in range(CLIENTS)]
            try:
                yield
            finally:
                self._stopping.set()
        for client in self._clients:
            client.result()

    def wait_for(self, operations: int) -> None:
        """Wait until the clients have started this many more operations."""
        goal = len(self.history.operations) + operations

        def reached() -> bool:
            return len(self.history.operations) >= goal or any(client.done() for client in self._clients)

        eventually(reached, f"{operations} more operations")

    def read_all(self) -> None:
        """Add a successful read of every object to the history."""
        reader = Client("reader", self.endpoint, self.history)
        for target in (*self._objects, self._labels):
            eventually(partial(_can_read, reader, target), f"{target.key} can be read")

    def check(self, totals: Totals) -> None:
        """Read the final state, check the history and add it to the totals."""
        self.read_all()
        self.history.check(totals)

    def clean_up(self) -> None:
        """Remove the round's objects and labels, so that a long run does not fill up."""
        labels = dict.fromkeys(self._labels.prefix + name for name in self._labels.fields)
        self.endpoint.kubernetes("PATCH", self._labels.path, {"metadata": {"labels": labels}}, MERGE)
        for target in self._objects:
            self.endpoint.kubernetes("DELETE", target.path)

    def _run_client(self, name: str) -> None:
        client, random = Client(name, self.endpoint, self.history), Random(f"{self._seed} {name}")
        client.create(self._lease, {"holderIdentity": name})
        for number in count():
            if self._stopping.is_set():
                return
            target = random.choices([*self._objects, self._labels], (3, 3, 3, 2, 1))[0]
            values = {
                field: str(random.randrange(4)) if field == "replicas" else f"{name}-{number}"
                for field in random.sample(target.fields, len(target.fields))
            }
            random.choice(STEPS[type(target)])(client, target, values)
            if client.failed:
                self._back_off(client, target)

    def _back_off(self, client: Client, target: Kind) -> None:
        """Wait out an outage. Writing on would only add indeterminate operations for the checker to try."""
        stopping = self._stopping.is_set
        with self._polling:  # One client at a time, so that a restarting server gets the CPU.
            eventually(lambda: stopping() or self.endpoint.is_playing(), "the run plays again")
        eventually(lambda: stopping() or _can_read(client, target), f"{client.name} can read again")


def _can_read(client: Client, target: Kind) -> bool:
    client.failed = False
    client.get(target)
    return not client.failed
