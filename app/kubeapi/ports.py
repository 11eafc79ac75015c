"""What the Kubernetes endpoint needs from the rest of the server. `app.server.kubernetes.backend` implements it."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Protocol, TypeVar

from app.kubeapi.cache import ObjectCache
from app.orchestration.protocol.commands import ApiRequest
from app.vocabulary.base import Refused
from app.vocabulary.commands import SubmitManifest
from app.world.observer import DryRunResult

T = TypeVar("T")
SecretValues = Mapping[str, str]


class Cluster(Protocol):
    """The cluster of one run. A stored run can be read, and counts as paused."""

    @property
    def cache(self) -> ObjectCache: ...

    @property
    def secrets(self) -> SecretValues: ...

    @property
    def paused(self) -> bool: ...

    @property
    def now_us(self) -> int: ...

    @property
    def timeout_s(self) -> float:
        """How long a client waits for a response."""
        ...

    def submit(self, request: ApiRequest) -> tuple[int, bool] | Refused:
        """Record a request durably and hand it to the API server. Raises ApiError.

        Return its log entry, and whether it lost the credentials of a real cluster.
        """
        ...

    def dry_run(
        self, request: ApiRequest | SubmitManifest
    ) -> tuple[list[DryRunResult], SecretValues] | Refused:
        """Try writes on a copy of the store. Also return the Secret values for the results. Raises ApiError."""
        ...

    def touch(self) -> None:
        """Keep the run from pausing for lack of viewers."""
        ...

    def save_clock(self) -> None:
        """Store the clock's new anchors, before a client sees a timestamp that depends on them."""
        ...


class Server(Protocol):
    """The server that hosts the runs."""

    @property
    def tokens(self) -> Mapping[str, str]:
        """The configured token of each role, "drive" first."""
        ...

    def cluster(self, run: str, may_write: bool = False) -> Cluster:
        """Return the cluster of a run. For a client that may write, an unloaded run resumes. Raises ApiError."""
        ...

    def offload(self, parse: Callable[[], T], size: int) -> T:
        """Call `parse` without blocking other requests if `size` characters are many."""
        ...
