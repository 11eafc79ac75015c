"""List the leaders, and report the time without a leader or a quorum. The first election is not an episode."""

from __future__ import annotations

from typing import Any

from app.checking.health import TRACKED_TAGS, assess
from app.checking.health.model import CLIENT_ROLES
from app.consensus.log_events import LeaderReady, LeaderSteppedDown
from app.vocabulary.base import ClusterState, Event
from app.world.events import LeadershipTallied
from app.world.report.causes import remember
from app.world.report.context import Context
from app.world.report.detector import Detector, on

_STEP_DOWN_COMMANDS = {
    "transferred": "transfer-leadership",
    "removed": "remove-replica",
    "outbid": "time-out-node",
}


class Leadership(Detector):
    """last: the latest leader and its ballot. candidate: the latest candidate since that election."""

    KINDS = ("no-quorum", "no-leader")

    ballots: dict[str, tuple[int, str]] = {}
    last: tuple[str, tuple[int, str] | None] | None = None
    candidate: str = ""

    @on("leader-ready")
    def on_ready(self, context: Context, event: LeaderReady) -> None:
        self.candidate = ""
        self.ballots[event.node] = event.ballot.round, event.ballot.node

    @on("campaign-started")
    def on_campaign(self, context: Context, event: Any) -> None:
        self.candidate = event.node

    @on("leader-stepped-down")
    def on_stepped_down(self, context: Context, event: LeaderSteppedDown) -> None:
        """Find the command that asked for this."""
        node = {"removed": event.node, "outbid": self.candidate}.get(event.reason)
        from_us = context.now_us - 2 * context.constants.get("election_us_max", 0)
        if node == "":  # Nobody has campaigned, so the higher ballot is not genuine.
            for _, episode in context.episodes.ended_since(from_us):
                if episode.kind == "forgery-accepted" and episode.cause:
                    remember(context.causes.by_seq, context.seq, episode.cause)
        for action in reversed(context.causes.by_seq.values()):
            is_request = action.code == _STEP_DOWN_COMMANDS.get(event.reason) and action.at_us >= from_us
            if is_request and node in (None, action.arguments.get("node")):
                remember(context.causes.by_seq, context.seq, action)
                return

    @on(*TRACKED_TAGS)
    def on_structure(self, context: Context, event: Event) -> None:
        if context.leader and type(event) is LeadershipTallied:
            self._on_leader(context, context.now_us)
        elif not context.leader and context.seq > 1 and (context.has_quorums or self.last):
            self._on_no_leader(context)

    def restore(self, context: Context, state: ClusterState) -> None:
        if (tally := state.get("tally", {}).get("leadership")) is None:
            return
        self.last = "", None
        if context.first_leader_us is None:
            context.first_leader_us, context.led_before_us = (
                context.now_us,
                context.responses.led_us(context.now_us),
            )
        if not context.leader:
            self._on_no_leader(context)
            return
        if ballot := state.get("memory", {}).get(context.leader, {}).get("ballot"):
            self.ballots[context.leader] = ballot[0], ballot[1]
        self.last = None if tally["changes"] == 1 else self.last
        self._on_leader(context, tally["since_us"])

    def _on_leader(self, context: Context, at_us: int) -> None:
        for kind in self.KINDS:
            if episode := context.ongoing(kind):
                context.episodes.update(episode, reason="")
                context.end(kind)
        if context.first_leader_us is None:
            context.first_leader_us = at_us
        before, self.last = self.last, (context.leader, self.ballots.get(context.leader))
        context.count("leader_changes", before not in (None, self.last))
        fields = {"node": context.leader, "ballot": self.last[1], "first": before is None}
        context.lines.add(
            context.seq, at_us, "leader", "resumed" if before == self.last else "leader", fields
        )

    def _on_no_leader(self, context: Context) -> None:
        health, cause = assess(context.cluster), context.causes.of_entry(context.seq)
        if health.status == "down":
            context.end("no-leader")
            episode = context.begin("no-quorum", "", "error", cause)
            context.episodes.update(episode, reason="")
        elif context.measured_from_us is None:
            context.end("no-quorum")
            return
        elif recovering := context.ongoing("no-quorum"):
            context.episodes.update(recovering, reason="electing")
            return
        else:
            episode = context.begin("no-leader", "", "error", cause)
        context.episodes.update(episode, context.responses.running(*CLIENT_ROLES))
        if self.last or "heartbeat_us" in context.constants:
            if context.measured_from_us is None:
                context.first_outage_us = context.now_us
            context.begin_outage(episode, episode.kind)
