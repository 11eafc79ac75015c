"""Record a run's points while a reporter reads its log."""

from __future__ import annotations

from copy import deepcopy
from itertools import pairwise
from typing import Any

from app.checking.health import assess
from app.consensus.client import BacklogCounted, OperationEnded, OperationInvoked, OperationsAbandoned
from app.consensus.events import ValueChosen
from app.orchestration.protocol.events import UsageMeasured
from app.vocabulary.base import ClusterState, Entry
from app.vocabulary.events import MessageDelivered, MessageDropped, MessageHeld, MessageRefused, MessageSent
from app.vocabulary.ids import SECOND
from app.vocabulary.load_balance import imbalance_milli, jain_milli
from app.vocabulary.reads import READS
from app.world.report.context import Context, FaultsChanged
from app.world.report.detector import Detector, on
from app.world.report.inventory import PodChanged
from app.world.report.latencies import Latencies
from app.world.report.series.points import MINUTE, Minute, Point
from app.world.services.protocol import RequestEnded

_LASTING = ("fault", "partition", "cut", "paused")
"""The kinds of `Problem` that are shaded. A node that is down has a mark, and the outage that it causes."""


class Recorder(Detector):
    """Records a point for each step from `start_us` on.

    point: the current one, or None before the first entry. minute: the ended points of the current minute.
    seen: the counts and gauges that have ever been above zero.
    totals: the report's counts and time with a leader when the current point began.
    reading: by client and session, whether the operation in progress is a read.
    flying: the IDs of the messages in flight. cpu: in millicores, by node.
    faulty_us: since when a lasting fault has been active.
    health, health_us: the gauges of the quorum model, and the change of faults for which they hold.
    pods: the gauges of pods, or None if they may have changed.
    """

    step_us: int = SECOND
    start_us: int = 0
    point: Point | None = None
    minute: list[Point] = []
    seen: dict[str, None] = {}
    totals: dict[str, int] = {}
    reading: dict[str, dict[str, bool]] = {}
    flying: dict[int, None] = {}
    busy: dict[str, int] = {}
    cpu: dict[str, int] = {}
    faulty_us: int | None = None
    health: dict[str, int] = {}
    health_us: int = -1
    pods: dict[str, int] | None = None

    @property
    def current(self) -> Point:
        """The point to which the next entry belongs."""
        if self.point is None:
            self.point = self._point_at(0)
        return self.point

    def begin_at(self, context: Context, at_us: int, state: ClusterState) -> None:
        """Continue from a cluster state. Nothing is known about the time since the last point."""
        memories = state.get("memory", {})
        self.point, self.totals = self._point_at(at_us), _totals(context, at_us)
        self.flying = dict.fromkeys(map(int, state.get("message", {})))
        self.busy = {node: memory["busy"] for node, memory in memories.items() if "busy" in memory}
        self.cpu = {node: sum(row[1] for row in one.get("usage", ())) for node, one in memories.items()}
        self.health_us, self.pods = -1, None
        self.faulty_us = at_us if _is_faulty(context) else None

    def count_messages(self, entries: list[Entry]) -> None:
        """Read the current point's next entries. Messages are too many to pass through handlers."""
        flying, received = self.flying, 0
        for entry in entries:
            event: Any = entry.event
            kind = type(event)
            if kind is MessageSent:
                flying[event.id] = None
            elif kind is MessageDelivered:
                flying.pop(event.id, None)
                received += 1
        self.count("received", "", received)

    def count(self, name: str, machine: str, by: int = 1) -> None:
        """Add to a count of the current point."""
        if by:
            counts = self.current.counts
            counts[name] = counts.get(name, 0) + by

    def measure(self, name: str, machine: str, latency_us: int) -> None:
        """Add to the latencies of the current point."""
        latencies = self.current.latencies
        if name not in latencies:
            latencies[name] = Latencies()
        latencies[name].add(latency_us)

    def advance(self, context: Context, seq: int, at_us: int) -> list[Minute]:
        """Move on to the point of the entry `seq`, and return the minutes that have ended."""
        from_us = at_us - at_us % self.step_us
        minutes = self.end_at(context, seq, from_us)
        self.point, self.totals = self._point_at(from_us), _totals(context, from_us)
        return minutes

    def end_at(self, context: Context, seq: int, at_us: int) -> list[Minute]:
        """End the current point, and the idle time after it. Return the minutes that have ended."""
        minutes = []
        for point in self._points_until(context, self.point, at_us) if self.point else ():
            last = self.minute[-1] if self.minute else None
            # A gap also ends a minute, whose total would otherwise count that time as idle.
            if last and (last.from_us // MINUTE < point.from_us // MINUTE or last.to_us < point.from_us):
                minutes.append(Minute(seq, self.minute))
                self.minute = []
            self.minute.append(point)
        return minutes

    def open_points(self, context: Context, now_us: int) -> list[Point]:
        """Return the points after the last minute that has ended."""
        if self.point is None:
            return list(self.minute)
        return self.minute + self._points_until(context, deepcopy(self.point), now_us)

    def gauges(self, context: Context) -> dict[str, int]:
        """Return the current value of each gauge that has one."""
        if self.health_us != context.responses.changed_us:
            self.health_us, self.health, self.pods = context.responses.changed_us, _health(context), None
        if self.pods is None:
            self.pods = _pods(context)
        own = {"waiting": sum(self.busy.values()), "flying": len(self.flying), "cpu": sum(self.cpu.values())}
        return own | self.health | self.pods

    @on("operation-invoked")
    def on_invoked(self, context: Context, event: OperationInvoked) -> None:
        self.busy[event.client] = event.busy
        self.reading.setdefault(event.client, {})[event.session] = event.op[0] in READS

    @on("operation-ended")
    def on_ended(self, context: Context, event: OperationEnded) -> None:
        self.busy[event.client] = event.busy
        name = "reads" if self.reading.get(event.client, {}).pop(event.session, False) else "writes"
        if event.status == "unknown":
            self.count(f"{name}-lost", event.client)
        else:
            self.count(name, event.client)
            self.measure(name, event.client, event.latency_us)

    @on("backlog-counted")
    def on_backlog(self, context: Context, event: BacklogCounted) -> None:
        self.count("unsent", event.client, event.unanswered)

    @on("operations-abandoned")
    def on_abandoned(self, context: Context, event: OperationsAbandoned) -> None:
        reads = min(event.invoked, sum(self.reading.pop(event.client, {}).values()))
        self.count("reads-lost", event.client, reads)
        self.count("writes-lost", event.client, event.invoked - reads)
        self.count("unsent", event.client, event.unanswered - event.invoked)

    @on("value-chosen")
    def on_chosen(self, context: Context, event: ValueChosen) -> None:
        self.measure("commits", "", event.took_us)

    @on("request-ended")
    def on_request(self, context: Context, event: RequestEnded) -> None:
        if event.outcome == "ok":
            self.count(name := f"requests.{event.service}", "")
            self.measure(name, "", event.latency_us)
        else:
            self.count(f"requests-failed.{event.service}", "")

    @on("message-dropped", "message-held", "message-refused")
    def on_undelivered(self, context: Context, event: MessageDropped | MessageHeld | MessageRefused) -> None:
        self.flying.pop(event.id, None)
        self.count("dropped", event.dst, type(event) is MessageDropped)

    @on("usage-measured")
    def on_usage(self, context: Context, event: UsageMeasured) -> None:
        self.cpu[event.node] = sum(milli for _, milli, _ in event.pods)

    @on("node-killed", "machine-removed")
    def on_stopped(self, context: Context, event: Any) -> None:
        self.busy.pop(event.node, None)
        self.cpu.pop(event.node, None)

    @on(PodChanged, "container-started", "container-finished", "container-killed", "endpoints-learned")
    def on_pods(self, context: Context, event: object) -> None:
        self.pods = None

    @on(FaultsChanged)
    def on_faults(self, context: Context, signal: FaultsChanged) -> None:
        self.health_us = -1
        if _is_faulty(context):
            self.faulty_us = context.now_us if self.faulty_us is None else self.faulty_us
        elif self.faulty_us is not None:
            self.current.faults.append((max(self.faulty_us, self.current.from_us), context.now_us))
            self.faulty_us = None

    def _point_at(self, from_us: int) -> Point:
        """The time before `start_us` is one point, which is then discarded."""
        return Point(from_us, max(self.start_us, from_us - from_us % self.step_us + self.step_us))

    def _points_until(self, context: Context, first: Point, to_us: int) -> list[Point]:
        """Complete the current point, and add points for the time without entries after it."""
        first.to_us = max(first.from_us, min(first.to_us, to_us))
        for name, total in (("commits", "commits"), ("sent", "messages")):
            if count := context.counts.get(total, 0) - self.totals.get(total, 0):
                first.counts[name] = count
        cuts = first.to_us, min(to_us, first.to_us + -first.to_us % MINUTE), to_us - to_us % MINUTE, to_us
        ends = [first.to_us, *(cut for cut in dict.fromkeys(cuts) if cut > first.to_us)]
        points, gauges = [first, *(Point(*period) for period in pairwise(ends))], self.gauges(context)
        led_us = context.responses.led_us
        has_leaders = "heartbeat_us" in context.constants or context.first_leader_us is not None
        for point in points:
            before_us = self.totals.get("led_us", 0) if point is first else led_us(point.from_us)
            point.gauges, point.led_us = gauges, led_us(point.to_us) - before_us if has_leaders else None
            if self.faulty_us is not None:
                point.faults.append((max(self.faulty_us, point.from_us), point.to_us))
        self.seen |= dict.fromkeys([*first.counts, *(name for name, value in gauges.items() if value)])
        return points[1:] if first.from_us < self.start_us else points


def _totals(context: Context, at_us: int) -> dict[str, int]:
    counts = {name: context.counts.get(name, 0) for name in ("commits", "messages")}
    return counts | {"led_us": context.responses.led_us(at_us)}


def _is_faulty(context: Context) -> bool:
    return any(fault.kind in _LASTING for fault in context.faults.values())


def _health(context: Context) -> dict[str, int]:
    if not context.has_quorums:
        return {}
    health = assess(context.cluster)
    return {"may-fail": max(0, health.may_fail), "reachable": len(health.voters)}


def _pods(context: Context) -> dict[str, int]:
    pending = unready = 0
    for pod in context.inventory.pods.values():
        if pod.has_ended:
            continue
        if not pod.node or (pod.is_task and not pod.container):
            pending += 1
        elif not (pod.is_task or pod.serves):
            unready += 1
    running = context.pods_per_node()
    gauges = {"tasks": sum(running), "pending": pending, "unready": unready}
    if any(running):
        gauges |= {"imbalance": imbalance_milli(running), "jain": jain_milli(running)}
    return gauges
