"""Assign each operation without a result to the episode that explains it, or else to one of its own."""

from __future__ import annotations

from typing import Any

from app.consensus.client import OperationEnded, OperationInvoked
from app.world.report.causes import remember
from app.world.report.context import Context
from app.world.report.detector import Detector, on
from app.world.report.model import Action, Episode

_EXPLAINING = ("no-quorum", "no-leader", "election-loop", "leader-stalled", "clients-cut-off")


class Unanswered(Detector):
    """targets: by session, the replica that the user chose for the operation, and what kept it from answering."""

    KINDS = ("unanswered",)

    targets: dict[str, tuple[str, Action | None]] = {}

    @on("operation-invoked")
    def on_invoked(self, context: Context, event: OperationInvoked) -> None:
        action = context.causes.of_entry(context.cause)
        if action and (target := action.arguments.get("replica") or action.arguments.get("via")):
            cause = context.separation(event.client, target)
            if cause is None and event.op[0] != "get-as-is":
                cause = context.separation(target, context.leader)
            if cause or event.op[0] == "get-as-is" or context.leader not in ("", target):
                remember(self.targets, event.session, (target, cause))

    @on("operation-ended")
    def on_ended(self, context: Context, event: OperationEnded) -> None:
        target, cause = self.targets.pop(event.session, ("", None))
        if event.status != "unknown":
            return
        context.lines.increase(context.seq, context.now_us, "requests", "unanswered")
        timeout_us = context.responses.timeout_us
        episode = None if target else _explanation(context, event.client, context.now_us - event.latency_us)
        if context.is_overloaded and episode:
            context.episodes.update(episode, overloaded=True)
        elif context.is_overloaded and not target:
            episode = context.occur("unanswered", "overloaded", "error", context.overload_cause, timeout_us)
            context.episodes.update(episode, [event.client], "overloaded", replica="")
        elif episode is None:
            reason = "no-reply" if event.latency_us >= timeout_us else "redirected"
            episode = context.occur("unanswered", target and f"{target} {reason}", "error", cause, timeout_us)
            context.episodes.update(episode, [event.client], reason if target else "", replica=target)
        context.charge(episode, "unanswered_operations")

    @on("client-answered")
    def on_api_response(self, context: Context, event: Any) -> None:
        if event.status == "unknown":
            timeout_us = context.responses.timeout_us
            episode = _explanation(context, event.node, context.now_us - timeout_us)
            episode = episode or context.occur("unanswered", "", "error", None, timeout_us)
            context.episodes.update(episode, [event.node])
            context.charge(episode, "unanswered_api_requests")


def _explanation(context: Context, client: str, began_us: int) -> Episode | None:
    """Return the episode that kept a client from the leader for the longest part of its wait."""

    def overlap_us(episode: Episode) -> int:
        return (context.now_us if episode.to_us is None else episode.to_us) - max(began_us, episode.from_us)

    ended = (episode for _, episode in context.episodes.ended_since(began_us + 1))
    candidates = [
        episode
        for episode in (*map(context.ongoing, _EXPLAINING), *ended)
        if episode and episode.kind in _EXPLAINING and client in episode.details.get("clients", [client])
    ]
    return max(candidates, key=overlap_us, default=None)
