"""What detectors share, and the methods with which they report episodes."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from msgspec import Struct, field
from msgspec.structs import asdict

from app.checking.health.responses import Responses
from app.vocabulary.base import Changes, ClusterState, Fields
from app.world.report.backends import Capacity
from app.world.report.causes import Causes
from app.world.report.downtime import Downtime
from app.world.report.episodes import Episodes
from app.world.report.inventory import Inventory
from app.world.report.latencies import Latencies
from app.world.report.lines import Lines
from app.world.report.model import Action, Episode, Outcome, OutcomeKind, Problem, Severity
from app.world.services.protocol import BalancerStarted

NEVER = 1 << 62
OUTCOMES_MAX = 300


class FaultsChanged(Struct, frozen=True):
    """A signal that `Context.faults` or the set of machines has changed."""


class LeaderChanged(Struct, frozen=True):
    """A signal that `Context.leader` has changed."""


class EpisodeBegan(Struct, frozen=True):
    """A signal, which is delivered after the episode's detector has described it."""

    episode: Episode


class Context(Struct):
    """The state of a report after the entry `seq`, which is at `now_us` and was caused by the entry `cause`.

    from_us: where the reported range begins. `counts`, `latencies` and all costs start there.
    first_outage_us: when the cluster went down, if that was before the first leader.
    outcomes: the latest `OUTCOMES_MAX`, by the entry of their command.
    services: the totals of each Service that has received requests.
    doubts, loads: by Service, all doubts that have applied to its requests, and the suggested load.
    rates, work_ms: the requests per second to each Service, and the CPU time of each.
    load_causes: by Service, the action that last raised its load.
    capacities: by Service, the CPU of its pods.
    faults: the active ones, by `kind/ID` of their entity.
    running: the number of running pods on each compute node that has any.
    outage_codes: by kind of episode, the last code passed to `begin_outage`.
    manual_since_us, manual_us: since when delivery has been manual, and for how much of the measured time it was before.
    automatic_since_us: when it last stopped being manual.
    suspended: by episode, the codes of the outages that do not count because delivery is manual.
    shown: changes of the cluster state to attach to the current entry.
    signals: notifications from one detector to the others, which receive them like events.
    due_us: when the first detector is to be woken.
    resubscribe: the result of a detector's `listens_to` has changed.
    unschedulable_us: when the scheduler last found no node for a pod.
    stopped_api: the API server without which Kubernetes has stopped, or "".
    error: the internal error at which the report has stopped, or "".
    is_overloaded, overload_cause: whether the last operation that timed out had waited behind other work, and why.
    balancer: the last that started, or None if the log has no such entry.
    """

    responses: Responses
    seq: int = 0
    now_us: int = 0
    cause: int | None = None
    from_us: int = 0
    first_leader_us: int | None = None
    first_outage_us: int | None = None
    led_before_us: int = 0
    partial: bool = False
    unschedulable_us: int = 0
    stopped_api: str = ""
    error: str = ""
    lines: Lines = field(default_factory=Lines)
    downtime: Downtime = field(default_factory=Downtime)
    episodes: Episodes = field(default_factory=Episodes)
    outcomes: dict[int, Outcome] = {}
    causes: Causes = field(default_factory=Causes)
    inventory: Inventory = field(default_factory=Inventory)
    counts: dict[str, int] = {}
    latencies: dict[str, Latencies] = {}
    services: dict[str, dict[str, Any]] = {}
    doubts: dict[str, dict[str, list[str]]] = {}
    loads: dict[str, dict[str, int]] = {}
    rates: dict[str, int] = {}
    work_ms: dict[str, int] = {}
    load_causes: dict[str, Action | None] = {}
    capacities: dict[str, Capacity] = {}
    faults: dict[str, Problem] = {}
    running: dict[str, int] = {}
    outage_codes: dict[str, str] = {}
    manual_since_us: int | None = None
    manual_us: int = 0
    automatic_since_us: int = 0
    suspended: dict[int, str] = {}
    violated: list[str] = []
    shown: Changes = []
    signals: list[Any] = []
    due_us: int = NEVER
    resubscribe: bool = False
    is_overloaded: bool = False
    overload_cause: Action | None = None
    balancer: BalancerStarted | None = None

    @property
    def cluster(self) -> ClusterState:
        """The part of the cluster state that the quorum model reads."""
        return self.responses.tracker.state

    @property
    def leader(self) -> str:
        """The replica that can commit, or ""."""
        return self.responses.leader

    @property
    def measured_from_us(self) -> int | None:
        """From when the uptime counts."""
        return self.first_leader_us if self.first_outage_us is None else self.first_outage_us

    @property
    def constants(self) -> Fields:
        """The scenario's settings."""
        constants: Fields = self.cluster.get("run", {}).get("run", {}).get("constants", {})
        return constants

    @property
    def has_quorums(self) -> bool:
        """Whether the quorum model is known to describe the protocol."""
        return "heartbeat_us" in self.constants or self.constants.get("protocol") == "singledecree"

    @property
    def is_authenticated(self) -> bool:
        fault = self.cluster.get("fault", {}).get("authentication")
        return bool(fault["detail"].get("on") if fault else self.constants.get("authentication", True))

    def node(self, name: str) -> Fields:
        """Return a machine's fields. A removed machine has none."""
        return self.cluster.get("node", {}).get(name, {})

    def pods_per_node(self) -> list[int]:
        """Return the number of running pods on each running compute node."""
        return [self.running.get(node, 0) for node in self.responses.running("compute")]

    def count(self, name: str, by: int = 1) -> None:
        self.counts[name] = self.counts.get(name, 0) + by

    def measure(self, name: str, latency_us: int) -> None:
        if name not in self.latencies:
            self.latencies[name] = Latencies()
        self.latencies[name].add(latency_us)

    def ongoing(self, kind: str, subject: str = "") -> Episode | None:
        return self.episodes.open.get(f"{kind} {subject}")

    def begin(
        self, kind: str, subject: str, severity: Severity, cause: Action | None, from_us: int | None = None
    ) -> Episode:
        """Open an episode, or return the ongoing one. from_us: when it began, if that was earlier."""
        if (episode := self.ongoing(kind, subject)) is None:
            self.episodes.count += 1
            from_us = max(self.now_us if from_us is None else from_us, cause.at_us if cause else 0)
            episode = Episode(self.episodes.count, kind, severity, self.seq, from_us, cause=cause)
            self.episodes.add(f"{kind} {subject}", episode)
            self.signals.append(EpisodeBegan(episode))
        return episode

    def resume(self, kind: str, subject: str, gap_us: int) -> None:
        """Reopen an episode that ended at most `gap_us` ago, if there is one."""
        for key, episode in self.episodes.ended_since(self.now_us - gap_us):
            if key == f"{kind} {subject}" and key not in self.episodes.open:
                del self.episodes.recent[episode.number]
                episode.to_us = episode.end_seq = None
                self.episodes.open[key] = self.episodes.changed[episode.number] = episode

    def end(self, kind: str, subject: str = "", at_us: int | None = None, is_instant: bool = False) -> None:
        """End an episode if it is ongoing. at_us: when it ended, if that was earlier."""
        if episode := self.ongoing(kind, subject):
            episode.to_us = max(episode.from_us, self.now_us if at_us is None else at_us)
            episode.end_seq = self.seq
            # An end can be noticed late, after actions that had no part in the episode.
            earlier = [action for action in episode.sustained_by if action.at_us <= episode.to_us]
            if earlier != episode.sustained_by:
                episode.sustained_by = [] if earlier == [episode.cause] else earlier
                self.set_origins(episode)
            self.end_outage(episode, episode.to_us)
            self.episodes.close(f"{kind} {subject}", is_instant)

    def occur(
        self, kind: str, subject: str, severity: Severity, cause: Action | None, gap_us: int
    ) -> Episode:
        """Report something that is over at once. Repetitions with one cause, at most `gap_us` apart, are one episode."""
        wanted = f"{kind} {subject}"
        for key, episode in self.episodes.ended_since(self.now_us - gap_us):
            if key == wanted and episode.cause == cause:
                episode.to_us, episode.end_seq = self.now_us, self.seq
                self.episodes.changed[episode.number] = episode
                return episode
        episode = self.begin(kind, subject, severity, cause)
        self.end(kind, subject, is_instant=True)
        return episode

    def set_origins(self, episode: Episode, explaining: Sequence[Action] = ()) -> None:
        """Bring an episode's `origins` up to date. explaining: they stand in for a cause that it lacks."""
        actions = [episode.cause, *episode.sustained_by] if episode.cause else explaining or episode.origins
        origins = list({origin.seq: origin for origin in map(self.causes.origin, actions)}.values())
        if origins != episode.origins and self.episodes.changed.get(episode.number, episode):
            episode.origins, self.episodes.changed[episode.number] = origins, episode

    def charge(self, episode: Episode, cost: str, count: int = 1) -> None:
        """Add to a field of an episode's `Cost`, and to the figure of the same name."""
        setattr(episode.cost, cost, getattr(episode.cost, cost) + count)
        self.episodes.changed[episode.number] = episode
        self.count(cost, count)

    def add_outcome(self, kind: OutcomeKind, client: str, subject: Fields) -> None:
        """Begin the outcome of the current entry's command, and forget the oldest if there are too many."""
        seq, at_us = self.seq, self.now_us
        self.outcomes[seq] = Outcome(seq, at_us, kind, client, subject, seq, at_us, seq)
        self.shown.append(("outcome", str(seq), asdict(self.outcomes[seq])))
        if len(self.outcomes) > OUTCOMES_MAX:
            del self.outcomes[oldest := next(iter(self.outcomes))]
            self.shown.append(("outcome", str(oldest), None))

    def revise(self, outcome: Outcome, **fields: object) -> None:
        """Set some fields of an outcome. Replace its mappings instead of changing them, because entries share them."""
        if changed := {name: value for name, value in fields.items() if getattr(outcome, name) != value}:
            changed |= {"changed_seq": self.seq, "changed_us": self.now_us}
            for name, value in changed.items():
                setattr(outcome, name, value)
            self.shown.append(("outcome", str(outcome.seq), changed))

    def begin_outage(self, episode: Episode, code: str, from_us: int | None = None) -> None:
        """Count an episode as downtime, by default from its start. code: selects the message `summary-cause-CODE`."""
        if self.manual_since_us is not None:
            self.suspended[episode.number] = code
            return
        known_us = self.downtime.current.at_us if self.downtime.current else 0
        is_first = False
        if episode.down_since_us is None:
            episode.severity, episode.down_since_us = (
                "outage",
                max(self.automatic_since_us, episode.from_us if from_us is None else from_us),
            )
            self.episodes.changed[episode.number] = episode
            line = self.downtime.begin(self.lines, str(episode.number), self.seq, episode.down_since_us)
            is_first = line.at_us < known_us
            if self.causes.latest and self.causes.latest[1] == line.at_us:
                line.fields.setdefault("trigger_seq", self.causes.latest[0])
        self.outage_codes[episode.kind] = code
        self.downtime.explain(self.lines, code, episode.affected, is_first)

    def end_outage(self, episode: Episode, at_us: int) -> None:
        self.suspended.pop(episode.number, None)
        if episode.down_since_us is not None:
            episode.cost.downtime_us += max(0, at_us - max(episode.down_since_us, self.from_us))
            episode.down_since_us = None
            self.episodes.changed[episode.number] = episode
            self.downtime.end(self.lines, str(episode.number), at_us)

    def set_manual(self, is_manual: bool) -> None:
        """Suspend or resume the outages. Under manual delivery, time measures the user and not the cluster."""
        if is_manual == (self.manual_since_us is not None):
            return
        self.manual_us = self.total_manual_us(self.now_us)
        self.manual_since_us = self.now_us if is_manual else None
        if not is_manual:
            self.automatic_since_us = self.now_us
        for episode in self.episodes.open.values():
            if episode.down_since_us is not None:
                self.end_outage(episode, self.now_us)
                self.suspended[episode.number] = self.outage_codes[episode.kind]
            elif code := self.suspended.pop(episode.number, None):
                self.begin_outage(episode, code)

    def total_manual_us(self, now_us: int) -> int:
        if self.manual_since_us is None or self.measured_from_us is None:
            return self.manual_us
        return self.manual_us + max(
            0, now_us - max(self.manual_since_us, self.measured_from_us, self.from_us)
        )

    def separation(self, one: str, other: str) -> Action | None:
        """Return the action that keeps two machines from communicating."""
        return self.causes.separation(self.cluster, one, other)
