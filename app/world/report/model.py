"""The types of a report, independent of language. A figure is None if nothing was measured."""

from __future__ import annotations

from typing import Any, Literal

from msgspec import Struct, field
from msgspec.structs import asdict, force_setattr

from app.world.report.lines import Line

VERSION = 7
"""Increase this when the same entries give another report or reporter state.

Stored reports are then recomputed, and the dashboard reads them instead of the report in older entries.
"""

Severity = Literal["outage", "error", "warning"]
OutcomeKind = Literal["write", "read", "task"]


class Action(Struct, frozen=True):
    """A command, or a fault that no user requested.

    code: the command's type or the event's tag.
    command: its position among the run's commands, from 1. None for a fault of the nemesis or the scenario.
    message, arguments: the message that describes it.
    key: identifies its incident, also with another seed or design. Like actions on nodes at one time share it.
    """

    seq: int
    at_us: int
    code: str
    command: int | None
    message: str
    arguments: dict[str, Any]
    key: str = ""

    def __post_init__(self) -> None:
        if not self.key:
            force_setattr(self, "key", f"{self.at_us} {self.code}")


class Cost(Struct):
    """What an episode cost. Each failure counts in one episode, but the downtimes of episodes can overlap."""

    downtime_us: int = 0
    failed_requests: int = 0
    unanswered_operations: int = 0
    unanswered_api_requests: int = 0
    failed_tasks: int = 0
    rerun_tasks: int = 0
    stale_reads: int = 0
    overwritten_writes: int = 0
    accepted_forgeries: int = 0


class Episode(Struct):
    """A period in which something went wrong or was waiting.

    kind, reason: what and how, as the messages `episode-KIND` and `episode-reason-REASON`, with `details` as arguments.
    affected: nodes and clients by name, and Kubernetes objects as `Kind/namespace/name`.
    seq, end_seq: the entries at which it and its end became known. These can be later than `from_us` and `to_us`.
    to_us: None while it is ongoing.
    cause: the action that began it, or None if the entries do not establish one.
    sustained_by: the actions that keep it going, or that did so last. It is empty if `cause` alone explains it, and
        lacks `cause` once that fault is repaired. Without a cause, these are the faults that were active.
    is_recovering: no fault keeps it going any longer, so `sustained_by` describes the past.
    down_since_us: set while it is an outage.
    origins: the cause of its incident as the user did it, then the other faults that contributed. It is empty if
        nothing explains it.
    """

    number: int
    kind: str
    severity: Severity
    seq: int
    from_us: int
    affected: list[str] = []
    cause: Action | None = None
    reason: str = ""
    details: dict[str, Any] = {}
    cost: Cost = field(default_factory=Cost)
    to_us: int | None = None
    end_seq: int | None = None
    down_since_us: int | None = None
    sustained_by: list[Action] = []
    is_recovering: bool = False
    origins: list[Action] = []

    @property
    def actions(self) -> list[Action]:
        """The actions to blame, the most direct first."""
        return self.sustained_by or ([self.cause] if self.cause else [])

    def overlaps(self, at_us: int) -> bool:
        """Return whether it had begun, and had not ended, at this time."""
        return self.from_us <= at_us and (self.to_us is None or at_us < self.to_us)


class Repair(Struct, frozen=True):
    """Commands to apply together. name: selects the message `episode-repair-NAME`."""

    name: str
    commands: list[dict[str, Any]]

    @classmethod
    def of(cls, name: str, command: str, /, **fields: object) -> Repair:
        """Return a repair that consists of one command."""
        return cls(name, [{"type": command, **fields}])


class Incident(Struct, frozen=True):
    """The episodes that have one cause. seq, at_us: those of the cause, or else of the first episode.

    cause: None if nothing explains them. contributing: the other faults without which it would have done less harm.
    effects: the numbers of its episodes, grouped by like effect, the worst first.
    cost: the failures of its `Cost`, each of which counts in one incident.
    repair: ends its fault, while that is active.
    key: that of its cause, or else the object that it is about.
    """

    seq: int
    at_us: int
    cause: Action | None
    contributing: list[Action]
    effects: list[list[int]]
    cost: dict[str, int]
    repair: Repair | None = None
    key: str = ""


class Outcome(Struct):
    """What became of a write, a read or a Job that the user submitted with the command at entry `seq`.

    client: the client node that waits for it, or "".
    told: what that client believes. response: the same in more detail, as the message `outcome-response`.
    times: how often it took effect, or how often a task of the Job ran to completion.
    settled: nothing about it can change any more.
    verdict, reason: the messages `outcome-VERDICT` and `outcome-reason-REASON`.
    subject, details: their arguments. The first names the write, read or tasks.
    changed_seq, changed_us: the entry at which it last changed. moment_seq: the entry that best explains it.
    """

    seq: int
    at_us: int
    kind: OutcomeKind
    client: str
    subject: dict[str, Any]
    changed_seq: int
    changed_us: int
    moment_seq: int
    told: Literal["ok", "rejected", "timed-out", "waiting"] = "waiting"
    response: str = "waiting"
    times: int = 0
    settled: bool = False
    verdict: str = "pending"
    reason: str = "waiting"
    details: dict[str, Any] = {}


class Problem(Struct):
    """An active fault, or what can be done about an ongoing episode.

    kind: "episode", "fault" for one that `details` names, or else the message `episode-fault-KIND`.
    repairs: alternatives, the best first.
    cause: for an episode, set only if simultaneous actions caused it.
    """

    kind: str
    affected: list[str] = []
    details: dict[str, Any] = {}
    repairs: list[Repair] = []
    cause: Action | None = None


class Rollout(Struct):
    """A rollout under requests. cause_seq: that of its `Action`. ok, failed: the requests during it, once it has ended."""

    workload: str
    from_us: int
    cause_seq: int | None
    ongoing: bool = True
    ok: int = 0
    failed: int = 0


class Backends(Struct, frozen=True):
    """What a Service selects. load: suggested settings for `set-requests`. doubts: what each is about, by name."""

    workloads: list[str]
    load: dict[str, int]
    doubts: dict[str, list[str]]
    rollout: Rollout | None


class Availability(Struct, frozen=True):
    """The times count from the first leader on, or from an earlier outage.

    unserved_requests: those that failed or are still waiting.
    is_down, is_failing: at the end, an outage or a burst of failed requests is ongoing.
    stuck_workloads: at the end, those with a pod that cannot run or an unfinished rollout.
    """

    uptime_ppm: int | None
    downtime_us: int
    outages: int
    leaderless_us: int
    answered_operations: int
    unanswered_operations: int
    successful_requests: int
    failed_requests: int
    unserved_requests: int
    is_down: bool
    is_failing: bool
    stuck_workloads: int


class Performance(Struct, frozen=True):
    """Latencies cover answered operations and successful requests. Percentiles are within 1%.

    job_us: the time of the slowest Job that exists or is requested at the end, from its submission. An unfinished Job
        counts until the end.
    """

    operation_mean_us: int | None
    operation_p99_us: int | None
    request_mean_us: int | None
    request_p99_us: int | None
    finished_tasks: int
    job_us: int | None
    unfinished_jobs: int


class Consistency(Struct, frozen=True):
    violated_checks: int
    stale_reads: int
    overwritten_writes: int


class FaultTolerance(Struct, frozen=True):
    """may_fail: `Health.may_fail` at the end. leader_changes: the leaders that could commit, after the first."""

    may_fail: int | None
    leader_changes: int
    leaders_killed: int
    failed_tasks: int
    rerun_tasks: int


class Scalability(Struct, frozen=True):
    """The cluster's size at the end, and its work. commits: log entries."""

    replicas: int
    compute_nodes: int
    commits: int
    messages: int


class Security(Struct, frozen=True):
    """authentication: whether it is on at the end."""

    authentication: bool
    accepted_forgeries: int
    rejected_messages: int


class LoadBalance(Struct, frozen=True):
    """The running pods of the running compute nodes at the end. jain_milli: Jain's fairness index.

    nodes_used: the most compute nodes that ran a pod at the same time.
    """

    fewest_pods: int | None
    most_pods: int | None
    jain_milli: int | None
    nodes_used: int


class Figures(Struct, frozen=True):
    """The seven properties."""

    availability: Availability
    performance: Performance
    consistency: Consistency
    fault_tolerance: FaultTolerance
    scalability: Scalability
    security: Security
    load_balance: LoadBalance

    def flat(self) -> dict[str, int | None]:
        """Return all figures by name."""
        return {name: value for group in asdict(self).values() for name, value in asdict(group).items()}


class Report(Struct, frozen=True):
    """What happened in a time range, as it was known at its end.

    episodes: those that overlap the range, with their cost within it. incidents: the same by cause, the worst first.
    partial: the figures and episodes are incomplete, because of retention or an internal error.
    lines: the actions, faults, leaders, outages, totals and violations, in order of time.
    omitted_lines, omitted_episodes: how many the lists leave out.
    doubts: for each Service that has received requests, what the model may get wrong, as in `Backends`.
    outcomes: the latest ones, in the order of their commands, unless they were settled before the range.
    """

    version: int
    from_us: int
    to_us: int
    partial: bool
    figures: Figures
    episodes: list[Episode]
    lines: list[Line]
    omitted_lines: int
    omitted_episodes: int
    doubts: dict[str, dict[str, list[str]]]
    incidents: list[Incident] = []
    outcomes: list[Outcome] = []

    def effects_of(self, incident: Incident) -> list[list[Episode]]:
        episodes = {episode.number: episode for episode in self.episodes}
        return [[episodes[number] for number in like] for like in incident.effects]
