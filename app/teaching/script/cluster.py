"""A small cluster that a demo or lesson defines for itself."""

from __future__ import annotations

from typing import Annotated, Any

from msgspec import Meta, Struct, to_builtins

from app.consensus.given import GivenReplica
from app.scenarios import Scenario, load_shipped, scenario_from, to_plain, with_settings

DEFAULT_SCENARIO = "classroom"
DEMO_PREFIX, LESSON_PREFIX = "demo-", "lesson-"
"""These start the scenario name of a dedicated cluster. No other demo plays there, because it may have a planted bug."""


class DedicatedCluster(Struct, frozen=True, forbid_unknown_fields=True):
    """Storage nodes and clients, with the timings of the built-in scenario `timings`.

    switches: the planted bugs and controls to enable.
    consensus, workload: the protocol settings and client settings to override.
    settings: scenario settings, as for `--set`, such as `regions`.
    voters: how many of the replicas vote at first. The others are spares.
    textbook: use the protocol's textbook scenario instead of `timings`: no pre-vote, idle clients and manual delivery.
    initial, manual_delivery: as in a scenario.

    In single-decree Paxos the replicas are the acceptors, and there are no clients.
    """

    protocol: str
    replicas: Annotated[int, Meta(ge=1, le=9)]
    clients: Annotated[int, Meta(ge=1, le=4)] = 1
    switches: tuple[str, ...] = ()
    consensus: dict[str, int] = {}
    workload: dict[str, Any] = {}
    timings: str = DEFAULT_SCENARIO
    settings: dict[str, Any] = {}
    voters: Annotated[int, Meta(ge=1, le=9)] | None = None
    textbook: bool = False
    initial: dict[str, GivenReplica] = {}
    manual_delivery: bool | None = None

    def to_scenario(self, name: str, about: str) -> Scenario:
        """Return the cluster's scenario. Raises ScenarioError."""
        plain = self._base()
        plain["consensus"] |= self.consensus
        plain["clients"] |= self.workload
        if self.settings:
            plain = to_plain(with_settings(scenario_from(plain), self.settings))
        if self.voters is not None:
            for machine in [one for one in plain["machines"] if one["role"] == "storage"][self.voters :]:
                machine["spare"] = True
        if self.manual_delivery is not None:
            plain["manual_delivery"] = self.manual_delivery
        if self.initial:
            plain["initial"] = to_builtins(self.initial)
        return scenario_from(plain | {"name": name, "about": about, "switches": list(self.switches)})

    def _base(self) -> dict[str, Any]:
        """Return the built-in scenario with this cluster's nodes, as plain data."""
        name = f"textbook-{self.protocol}" if self.textbook else f"{self.timings}:{self.protocol}"
        if self.protocol == "singledecree":
            name = name if self.textbook else "single-decree"
            return to_plain(load_shipped(name, {"replicas": self.replicas}))
        storage = [
            {"node": f"s{number + 1}", "role": "storage", "zone": "a"} for number in range(self.replicas)
        ]
        clients = [{"node": f"w{number + 1}", "role": "client"} for number in range(self.clients)]
        return to_plain(load_shipped(name)) | {"machines": [*storage, *clients], "objects": []}
