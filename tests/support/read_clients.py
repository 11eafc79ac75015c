"""A client that records its replies, for tests of reads."""

from __future__ import annotations

from typing import Any

from msgspec.structs import replace

from app.vocabulary.base import Message, Moment
from app.vocabulary.replicated import ClientReply
from tests.consensus.clocks import ClockedCluster
from tests.consensus.cluster import QUICK, Cluster


class RecordingClient:
    """A passive client that records the replies it receives."""

    def __init__(self) -> None:
        self.replies: list[tuple[str, ClientReply]] = []

    def on_start(self, at: Moment) -> list[Any]:
        return []

    def on_message(self, at: Moment, sender: str, message: Message) -> list[Any]:
        assert isinstance(message, ClientReply)
        self.replies.append((sender, message))
        return []

    def on_timer(self, at: Moment, name: str) -> list[Any]:
        return []


def cluster_of(size: int, reads: str, kind: type[Cluster] = ClockedCluster, **settings: Any) -> Any:
    cluster = kind(size, 1, replace(QUICK, reads=reads, **settings))
    cluster.add("w1", lambda node: RecordingClient())
    cluster.start()
    return cluster


def send_request(cluster: Any, to: str, number: int, op: Any) -> None:
    cluster.send("w1", to, cluster.request("w1.0", number, op), 0)


def replies(cluster: Any) -> list[tuple[int, str, Any]]:
    """Return w1's replies, excluding the one that opened its session."""
    received = [reply for _, reply in cluster.nodes["w1"].process.replies]
    return [(reply.number, reply.status, reply.result) for reply in received if reply.number]
