"""Assign each operation without a result to the episode that explains it, or else to a separate one.

Also detect an overload in which the cluster still answers: operations time out in a queue, or a client that gets
responses falls further and further behind its rate.
"""

from __future__ import annotations

from typing import Any

from app.consensus.client import (
    COUNT_US,
    BacklogCounted,
    OperationEnded,
    OperationInvoked,
    OperationsAbandoned,
)
from app.vocabulary.events import NodePaused, NodeResumed
from app.vocabulary.ids import SECOND
from app.vocabulary.reads import LOCAL_READ
from app.world.report.causes import remember
from app.world.report.context import NEVER, Context
from app.world.report.detector import Detector, on
from app.world.report.model import Action, Episode

_EXPLAINING = ("no-quorum", "no-leader", "election-loop", "leader-stalled", "clients-cut-off")
LASTING_US = 2 * SECOND
"""A backlog that grows for this long is an overload. An overload that only timeouts show ends this long after them."""


class Unanswered(Detector):
    """Also publishes `tally/overload`, from which the quorum model takes the status "overloaded".

    targets: by session, the replica that the user chose for the operation, and what kept it from answering.
    pauses: by client, the action that last paused it, and when it resumed.
    backlogs: by client, its smallest backlog since anything else explained one, and when it had that.
    overloaded: the clients that get fewer responses than they need, and until when that holds without new evidence.
    lost_us: when an overload last cost an operation.
    """

    KINDS = ("unanswered",)

    targets: dict[str, tuple[str, Action | None]] = {}
    pauses: dict[str, tuple[Action | None, int]] = {}
    backlogs: dict[str, tuple[int, int]] = {}
    overloaded: dict[str, int] = {}
    lost_us: int = 0

    @on("operation-invoked")
    def on_invoked(self, context: Context, event: OperationInvoked) -> None:
        action = context.causes.of_entry(context.cause)
        if action and (target := action.arguments.get("replica") or action.arguments.get("via")):
            cause = context.separation(event.client, target)
            if cause is None and event.op[0] != LOCAL_READ:
                cause = context.separation(target, context.leader)
            if cause or event.op[0] == LOCAL_READ or context.leader not in ("", target):
                remember(self.targets, event.session, (target, cause))

    @on("operation-ended")
    def on_ended(self, context: Context, event: OperationEnded) -> None:
        target, cause = self.targets.pop(event.session, ("", None))
        if event.status != "unknown":
            return
        timeout_us = context.responses.timeout_us
        episode = None if target else self._explain(context, event.client, context.now_us - event.latency_us)
        if context.is_overloaded and episode:
            context.episodes.update(episode, overloaded=True)
        elif context.is_overloaded and not target:
            self._extend_overload(context, event.client, LASTING_US)
            episode = self._overload_episode(context, event.client)
        elif episode is None:
            reason = "no-reply" if event.latency_us >= timeout_us else "redirected"
            episode = context.occur("unanswered", target and f"{target} {reason}", "error", cause, timeout_us)
            context.episodes.update(episode, [event.client], reason if target else "", replica=target)
        _charge(context, episode, 1)

    @on("backlog-counted")
    def on_backlog(self, context: Context, event: BacklogCounted) -> None:
        client, timeout_us = event.client, context.responses.timeout_us
        if event.unanswered:
            _charge(context, self._explain_unsent(context, event), event.unanswered)
        smallest, since_us = self.backlogs.get(client, (NEVER, 0))
        if not event.waiting:
            self._forget(context, client)
        elif event.silent_us >= COUNT_US or _explanation(context, client, context.now_us - COUNT_US):
            self.backlogs.pop(client, None)
        elif event.waiting <= smallest:
            self.backlogs[client] = event.waiting, context.now_us
        elif context.now_us - since_us >= LASTING_US:
            self.backlogs[client] = event.waiting, context.now_us
            self._extend_overload(context, client, max(timeout_us, 2 * LASTING_US))

    @on("operations-abandoned")
    def on_abandoned(self, context: Context, event: OperationsAbandoned) -> None:
        episode = _own_episode(context, event.client, context.causes.of_entry(context.cause))
        _charge(context, episode, event.unanswered)
        self._forget(context, event.client)

    @on("node-paused")
    def on_paused(self, context: Context, event: NodePaused) -> None:
        if context.node(event.node).get("role") == "client":
            self.pauses[event.node] = context.causes.of_entry(context.seq), NEVER

    @on("node-resumed", "node-killed")
    def on_pause_ended(self, context: Context, event: NodeResumed) -> None:
        if event.node in self.pauses and self.pauses[event.node][1] == NEVER:
            self.pauses[event.node] = self.pauses[event.node][0], context.now_us

    @on("client-answered")
    def on_api_response(self, context: Context, event: Any) -> None:
        if event.status == "unknown":
            timeout_us = context.responses.timeout_us
            episode = _explanation(context, event.node, context.now_us - timeout_us)
            episode = episode or context.occur("unanswered", "", "error", None, timeout_us)
            context.episodes.update(episode, [event.node])
            context.charge(episode, "unanswered_api_requests")

    def on_due(self, context: Context) -> None:
        self.overloaded = {one: at_us for one, at_us in self.overloaded.items() if at_us > context.now_us}
        self._show_overload(context)

    def _explain(self, context: Context, client: str, began_us: int) -> Episode | None:
        """Return the episode of an outage during a client's wait, or else of the client's pause."""
        episode = _explanation(context, client, began_us)
        cause, resumed_us = self.pauses.get(client, (None, -NEVER))
        return _own_episode(context, client, cause) if episode is None and resumed_us > began_us else episode

    def _explain_unsent(self, context: Context, event: BacklogCounted) -> Episode:
        client, timeout_us = event.client, context.responses.timeout_us
        # An overload that outlasts a failover explains what is given up after it.
        waited_us = COUNT_US if client in self.overloaded else timeout_us + COUNT_US
        if episode := self._explain(context, client, context.now_us - waited_us):
            return episode
        if event.silent_us >= timeout_us:
            return _own_episode(context, client, None)
        self._extend_overload(context, client, max(timeout_us, LASTING_US))
        return self._overload_episode(context, client)

    def _overload_episode(self, context: Context, client: str) -> Episode:
        episode, timeout_us = context.ongoing("unanswered", "overloaded"), context.responses.timeout_us
        if episode is None:
            episode = context.occur("unanswered", "overloaded", "error", context.overload_cause, timeout_us)
            context.resume("unanswered", "overloaded", 0)
        context.episodes.update(episode, [client], "overloaded", replica="")
        self.lost_us = context.now_us
        return episode

    def _extend_overload(self, context: Context, client: str, for_us: int) -> None:
        is_new = client not in self.overloaded
        self.overloaded[client] = max(context.now_us + for_us, self.overloaded.get(client, 0))
        if is_new:
            self._show_overload(context)

    def _forget(self, context: Context, client: str) -> None:
        self.backlogs.pop(client, None)
        if self.overloaded.pop(client, None):
            self._show_overload(context)

    def _show_overload(self, context: Context) -> None:
        clients = sorted(self.overloaded)
        context.shown.append(("tally", "overload", {"clients": clients} if clients else None))
        if clients:
            self.wake_at(context, min(self.overloaded.values()))
        else:
            context.end("unanswered", "overloaded", self.lost_us)


def _charge(context: Context, episode: Episode, count: int) -> None:
    context.lines.increase(context.seq, context.now_us, "requests", "unanswered", count)
    context.charge(episode, "unanswered_operations", count)


def _own_episode(context: Context, client: str, cause: Action | None) -> Episode:
    """Return the episode of operations that no problem of the cluster explains. A stall absorbs one without a cause."""
    episode = context.occur(
        "unanswered", client if cause else "", "error", cause, context.responses.timeout_us
    )
    context.episodes.update(episode, [client], "", replica="")
    return episode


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
