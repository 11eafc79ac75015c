"""The entity fields in the cluster state that the dashboard may rely on.

`app.generate` exports them as TypeScript, and `tests/world/test_entities.py` validates real states against them.
"""

from __future__ import annotations

from typing import Literal

from msgspec import Struct

from app.world.report.model import Backends, Episode, Outcome, Problem
from app.world.services.protocol import DELAY_MS

BallotFields = tuple[int, str]
"""(round, node). Round 0 means no ballot."""


class NodeEntity(Struct, frozen=True, forbid_unknown_fields=True):
    """A node.

    promised: a storage node's promised ballot, from its disk.
    refused: the number of messages it has rejected.
    drift_ppm, offset_us: its clock settings, once they have been changed.
    """

    role: Literal["storage", "compute", "client", "api", "intruder"]
    zone: str
    state: Literal["up", "down", "paused"]
    since_us: int
    waiting: int
    cpu_milli: int
    memory_mib: int
    gpu: int
    promised: BallotFields | None = None
    refused: int = 0
    drift_ppm: int = 0
    offset_us: int = 0


class StorageMemory(Struct, frozen=True):
    """A storage node's volatile state, which a crash erases.

    leader: the leader it follows, or "".
    leading: it may propose, schedule and serve clients.
    timer_from_us, timer_due_us: when its election timeout was last reset, and when it starts a pre-vote unless it
    hears from a leader first. Both are in virtual time, and exact under clock drift: a change of drift updates
    `timer_due_us`. A paused node's deadline may pass; it acts on it when it resumes. Both are 0 for a leader and a
    non-voter, and absent unless the scenario sets `show_election_timers`.
    """

    role: str
    ballot: BallotFields
    leader: str
    leading: bool
    applied: int
    chosen: int
    last: int
    timer_from_us: int = 0
    timer_due_us: int = 0


class MessageEntity(Struct, frozen=True, forbid_unknown_fields=True):
    """A message in flight.

    held_us: when it was held, if it is.
    fields: the editable fields of a held message.
    """

    kind: str
    src: str
    dst: str
    sent_us: int
    arrives_us: int
    label: tuple[str | int, ...]
    held_us: int | None = None
    fields: dict[str, str] | None = None


class PartitionEntity(Struct, frozen=True, forbid_unknown_fields=True):
    """A network partition: nodes in different groups cannot communicate."""

    groups: tuple[tuple[str, ...], ...]
    label: str
    since_us: int


class CutEntity(Struct, frozen=True, forbid_unknown_fields=True):
    """A link that is cut from `src` to `dst`."""

    src: str
    dst: str
    since_us: int


class LearnerEntity(Struct, frozen=True, forbid_unknown_fields=True):
    """A storage node that receives the log but does not vote."""

    node: str


class BelievedEndpoint(Struct, frozen=True):
    pod: str
    node: str


class FailedRequest(Struct, frozen=True):
    request: int
    at_us: int
    reason: str
    pod: str
    node: str


class FailurePeriod(Struct, frozen=True):
    """A time in which requests failed, with the first of them and its reason."""

    from_us: int
    to_us: int
    failed: int
    reason: str
    request: int


class TrafficEntity(Struct, frozen=True, forbid_unknown_fields=True):
    """The requests to a Service. The figures are updated once a second.

    via: the balancer's address: "balancer", or in a recording the client whose links it used.
    slowed: requests are drawn more slowly than they travel.
    sample: one in this many requests is a `RequestEntity`.
    waiting: traffic starts once the Service's pods have started.
    stale: the balancer cannot reach a control plane that has a quorum.
    series: (at_us, successes, failures, mean latency in ms) for each of the last seconds.
    """

    rate: int
    policy: str
    work_ms: int
    timeout_ms: int
    retries: int
    queue: int
    via: str
    sample: int
    waiting: bool
    stale: bool
    endpoints: tuple[BelievedEndpoint, ...]
    queues: dict[str, int]
    sent: int
    ok: int
    failed: int
    retried: int
    mean_ms: float | None
    p99_ms: float | None
    series: tuple[tuple[int, int, int, int | None], ...]
    failures: tuple[FailedRequest, ...]
    periods: tuple[FailurePeriod, ...]
    delay_ms: int = DELAY_MS
    slowed: bool = False


class RequestEntity(Struct, frozen=True, forbid_unknown_fields=True):
    """A sampled request that has not ended, or is still being drawn."""

    service: str
    pod: str
    node: str
    sent_us: int
    arrives_us: int


class ReportEntity(Struct, frozen=True, forbid_unknown_fields=True):
    """The report's figures so far. downtime_us, manual_us: of the outages and the manual delivery that have ended."""

    version: int
    measured_from_us: int | None
    downtime_us: int
    down_since_us: int | None
    authentication: bool
    stale_reads: int
    overwritten_writes: int
    accepted_forgeries: int
    rejected_messages: int
    manual_us: int = 0


class OutageEntity(Struct, frozen=True, forbid_unknown_fields=True):
    """A period of downtime, merged from all episodes."""

    from_us: int
    to_us: int | None
    workloads: tuple[str, ...]


ENTITIES: dict[str, type[Struct]] = {
    "node": NodeEntity,
    "memory": StorageMemory,
    "message": MessageEntity,
    "partition": PartitionEntity,
    "cut": CutEntity,
    "learner": LearnerEntity,
    "backends": Backends,
    "traffic": TrafficEntity,
    "request": RequestEntity,
    "figures": ReportEntity,
    "episode": Episode,
    "problem": Problem,
    "outage": OutageEntity,
    "outcome": Outcome,
}
"""Entity kind -> struct. "memory" covers storage nodes only."""
