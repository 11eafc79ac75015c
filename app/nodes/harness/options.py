"""The description of a test: the program, the simulated cluster, the load and the faults."""

from __future__ import annotations

from collections.abc import Sequence
from math import log
from typing import Any

import msgspec
from msgspec import Struct

from app.nodes.cluster.settings import CLIENTS, NAME, SERVICES, Settings
from app.nodes.workloads import WORKLOADS
from app.nodes.workloads.base import Workload
from app.vocabulary.ids import SECOND
from app.world.scenario import Scenario, scenario_from

NETWORK_NEMESES = ("partition", "one-way", "loss", "duplication", "reordering")
NEMESES = (*NETWORK_NEMESES, "kill", "pause")
JITTER_US = 500
"""How far a constant delay varies in each direction. It is also the mean delay at latency 0."""
REORDER_US = SECOND // 2
QUANTILES = 64
DELAY_US_MAX = 60 * SECOND


class Program(Struct, frozen=True):
    """How to start a node. It comes only from the local command line, and is never stored with a run.

    real_time: do not offer the deterministic mode.
    module: the file with the machine code of a WASI program, which then runs in place of `arguments[0]`.
    """

    arguments: tuple[str, ...]
    directory: str
    real_time: bool = False
    module: str = ""


class TestOptions(Struct, frozen=True):
    """A test. See `synod test --help`.

    per_1000_s: the request rate of all clients together.
    key_count, max_writes_per_key: 0 selects the workload's default.
    node_names: replace the default names `n0`, `n1` and so on.
    """

    __test__ = False
    program: Program
    settings: Settings
    node_count: int = 5
    time_limit_us: int = 60 * SECOND
    per_1000_s: int = 5_000
    latency_us: int = 0
    latency_distribution: str = "constant"
    nemeses: tuple[str, ...] = ()
    nemesis_interval_us: int = 10 * SECOND
    key_count: int = 0
    max_txn_length: int = 4
    max_writes_per_key: int = 0
    node_names: tuple[str, ...] = ()

    @property
    def workload(self) -> Workload:
        return WORKLOADS[self.settings.workload]

    @property
    def nodes(self) -> tuple[str, ...]:
        return self.node_names or tuple(f"n{number}" for number in range(self.node_count))

    @property
    def possible_nemeses(self) -> tuple[str, ...]:
        """The requested faults, without those of the network if there is only one node."""
        return tuple(name for name in self.nemeses if self.node_count > 1 or name not in NETWORK_NEMESES)

    def scenario(self) -> Scenario:
        """Return the simulated cluster. As in Maelstrom, messages of clients have no latency. Raises ScenarioError."""
        machines: list[dict[str, Any]] = [
            {"node": node, "role": "storage", "zone": "a"} for node in self.nodes
        ]
        machines += [{"node": SERVICES, "role": "service", "zone": "a"}, {"node": CLIENTS, "role": "client"}]
        return scenario_from(
            {
                "name": self.settings.workload,
                "about": "",
                "protocol": NAME,
                "machines": machines,
                "network": {
                    "within_us": self._delay_quantiles(),
                    "between_us": [1],
                    "reorder_us": [1, max(REORDER_US, 2 * self.latency_us)],
                },
                "disk": {"write_us": 50, "fsync_us": [500, 2_000]},
                "consensus": msgspec.to_builtins(self.settings)
                | {"logs_stale": True, "accepts_placeholder": True},
                "kube": {},
                "clients": {"per_1000_s": 0},
            }
        )

    def _delay_quantiles(self) -> list[int]:
        """Return the quantiles of a distribution whose mean is `latency_us`. Equal delays would hide races."""
        if not self.latency_us:
            return [1, 2 * JITTER_US]
        if self.latency_distribution == "constant":
            spread = min(1, JITTER_US / self.latency_us)
            factors = [1 - spread, 1 + spread]
        elif self.latency_distribution == "uniform":
            factors = [0.0, 2.0]
        else:
            factors = [-log(1 - step / QUANTILES) for step in range(QUANTILES)] + [log(QUANTILES) + 2]
        return [min(max(1, round(factor * self.latency_us)), DELAY_US_MAX) for factor in factors]


def for_seed(variants: Sequence[TestOptions], seed: int) -> TestOptions:
    """Return the options that a seed tests. Consecutive seeds take turns."""
    return variants[seed % len(variants)]
