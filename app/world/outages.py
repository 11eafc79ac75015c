"""Publishes the outages that have a leader: it can commit, but no client is served or a workload has no ready pod.

The records are display-only: they are attached to entries, and digests ignore them. `tally/service` describes the
current outage, and each `outage` entity is the time range of a recent one, with its first workloads. The `unavailable`
entities are the workloads and Services that have no ready pod now.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from app.checking.health.model import CLIENT_ROLES
from app.checking.health.responses import RESPONSE_TAGS, Responses
from app.checking.health.tracker import TRACKED_TAGS
from app.vocabulary.base import Change, ClusterState, Event
from app.vocabulary.ids import NodeId
from app.vocabulary.state import fold
from app.world.registry import EVENTS

if TYPE_CHECKING:
    from app.world.host import Host

KIND, UNAVAILABLE = "outage", "unavailable"
NAMED_MAX = 5
KEPT_MAX = 100
WATCHED: dict[type[Event], str] = {EVENTS[tag]: tag for tag in RESPONSE_TAGS}
_STRUCTURAL = frozenset(TRACKED_TAGS)


class Outages:
    """Keeps the entities in `state`.

    In `tally/service`, `cause` is "unreachable", "overloaded", "stalled" or "workload", or "" between outages, and it has
    applied since `since_us`. `backlog` counts what waits at the leader. `led_us` is the total time with a leader until the
    current outage, and `lost_us` is how much of that was in earlier outages.
    """

    def __init__(self, timeout_us: int) -> None:
        self.state: ClusterState = {}
        self._responses = Responses(timeout_us)
        self._is_unreachable = self._was_overloaded = False
        self._since_us: int | None = None
        self._led_us = self._lost_us = 0

    def observe(self, host: Host, event: Event) -> None:
        """Read the event of the latest entry, and attach any change to that entry."""
        responses, now_us = self._responses, host.now_us
        if tag := WATCHED.get(type(event)):
            responses.apply(tag, event, now_us)
            if tag in _STRUCTURAL:
                self._is_unreachable = responses.are_cut_off(responses.running(*CLIENT_ROLES))
        if self._since_us is not None or responses.since_us is not None or self._is_unreachable:
            self._update(host)

    def on_workloads(self, host: Host, unavailable: dict[str, bool]) -> None:
        """Attach the result of `Serving.changes` to the latest entry."""
        known = self.state.get(UNAVAILABLE, {})
        changed = [name for name, is_down in unavailable.items() if is_down != (name in known)]
        if not changed or host.terse:
            return
        for name in changed:
            self._publish(host, (UNAVAILABLE, name, {"since_us": host.now_us} if unavailable[name] else None))
        self._update(host)
        if outage := self.state[KIND].get(str(self._since_us)):
            names = list(dict.fromkeys([*outage["workloads"], *changed]))[:NAMED_MAX]
            self._publish(host, (KIND, str(self._since_us), {**outage, "workloads": names}))

    def _update(self, host: Host) -> None:
        responses = self._responses
        if self._since_us is None:
            self._begin(host)
        backlog, is_overloaded = _backlog(host, responses.leader, responses.timeout_us)
        self._was_overloaded |= is_overloaded
        if self._is_unreachable:
            self._describe(host, "unreachable", backlog)
        elif responses.since_us is not None and (is_overloaded or responses.has_demand()):
            self._describe(host, "overloaded" if self._was_overloaded else "stalled", backlog)
        elif self.state.get(UNAVAILABLE):
            responses.since_us, self._was_overloaded = None, False
            self._describe(host, "workload", 0)
        else:
            self._end(host)

    def _begin(self, host: Host) -> None:
        responses = self._responses
        self._since_us, self._led_us = responses.since_us, responses.led_before_us
        if self._since_us is None:
            self._since_us, self._led_us = host.now_us, responses.led_us(host.now_us)
        self._publish(
            host, (KIND, str(self._since_us), {"from_us": self._since_us, "to_us": None, "workloads": []})
        )
        if len(self.state[KIND]) > KEPT_MAX:
            self._publish(host, (KIND, next(iter(self.state[KIND])), None))

    def _end(self, host: Host) -> None:
        self._publish(host, (KIND, str(self._since_us), {"from_us": self._since_us, "to_us": host.now_us}))
        self._lost_us += self._responses.led_us(host.now_us) - self._led_us
        self._since_us, self._was_overloaded = None, False
        self._responses.reset(host.now_us)
        self._describe(host, "", 0)

    def _describe(self, host: Host, cause: str, backlog: int) -> None:
        times = {
            "since_us": self._responses.since_us or self._since_us,
            "led_us": self._led_us,
            "lost_us": self._lost_us,
        }
        fields = {"cause": cause, "backlog": backlog, **times}
        if fields != self.state.get("tally", {}).get("service"):
            self._publish(host, ("tally", "service", fields))

    def _publish(self, host: Host, change: Change) -> None:
        fold(self.state, [change])
        host.entries[-1] = host.entries[-1].with_change(change)


def _backlog(host: Host, leader: NodeId, timeout_us: int) -> tuple[int, bool]:
    """Return how much waits at the leader, and whether that is enough to explain timeouts."""
    machine = host.machines.get(leader)
    replica = getattr(machine and machine.process, "member", None)
    if machine is None or replica is None or replica.leader is None:
        return 0, False
    requests = len(replica.leader.queue)
    messages, message_us = (len(machine.cpu.queue), machine.cpu.message_us) if machine.cpu else (0, 0)
    # A write waits for the processor twice, as a request and as the followers' replies, and most messages cause another.
    return (
        requests + messages,
        requests > replica.settings.batch_max or 4 * messages * message_us >= timeout_us,
    )
