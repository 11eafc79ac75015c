"""Checks that a machine which a leader has answered does not go back to an older leader."""

from __future__ import annotations

from typing import Any

from app.checking.liveness.cluster import Cluster, Handler
from app.vocabulary.base import Entry
from app.vocabulary.ids import ZERO, Ballot, NodeId

REDIRECT, BUSY = ("reply", "redirect"), ("reply", "busy")


class Routing:
    """Follows the requests of clients, kubelets and the API server.

    A machine may try any replica once its leader has redirected it, or has been silent for a retry interval.

    _answers: machine -> the newest leader that has answered it, with its ballot and the last delivery.
    """

    def __init__(self, cluster: Cluster, retry_us: int) -> None:
        self._cluster = cluster
        self._trusted_us = retry_us // 2  # The machine's clock may be fast.
        self._answers: dict[NodeId, tuple[NodeId, Ballot, Entry]] = {}
        self._stale_reads: set[int | None] = set()
        self._stale_responses: set[int] = set()
        self.handlers: dict[str, Handler] = {
            "message-sent": self._on_sent,
            "message-delivered": self._on_delivered,
            "read-as-is": self._on_stale_read,
            **dict.fromkeys(("node-killed", "machine-removed"), self._on_killed),
        }

    def _on_sent(self, entry: Entry, event: Any) -> None:
        if entry.cause in self._stale_reads:
            self._stale_reads.add(entry.seq)
            self._stale_responses.add(event.id)
        known = self._answers.get(event.src)
        if known is None or event.dst == known[0] or event.dst not in self._cluster.replicas:
            return
        leader, ballot, answer = known
        if self._cluster.directed[event.src] or entry.cause in self._cluster.commands:
            return  # The user chose the replica, or copied an old request.
        is_older = ZERO < self._cluster.replicas[event.dst].elected < ballot
        if is_older and entry.at_us - answer.at_us < self._trusted_us:
            fields = {"node": event.src, "other": event.dst, "leader": leader}
            self._cluster.report(entry, "asked-old-leader", (answer.seq,), **fields)

    def _on_delivered(self, entry: Entry, event: Any) -> None:
        sent = self._cluster.delivered
        if sent is None or event.dst in self._cluster.replicas or event.id in self._stale_responses:
            return
        leader, ballot, _ = self._answers.get(event.dst, ("", ZERO, entry))
        if sent.event.label == REDIRECT:
            if event.src == leader or self._cluster.replicas[event.src].elected > ballot:
                self._answers.pop(event.dst, None)
        elif sent.event.label != BUSY and sent.ballot != ZERO and sent.ballot >= ballot:
            self._answers[event.dst] = (event.src, sent.ballot, entry)

    def _on_stale_read(self, entry: Entry, event: Any) -> None:
        """Note a response that says nothing about who leads, because any replica gives it."""
        self._stale_reads.add(entry.seq)

    def _on_killed(self, entry: Entry, event: Any) -> None:
        self._answers.pop(event.node, None)
