"""Report a read from a replica's own state that missed a committed write. It is allowed, so it is no violation."""

from __future__ import annotations

from typing import Any
from zlib import crc32

from app.consensus.client import OperationEnded
from app.vocabulary.base import ClusterState
from app.vocabulary.ids import SECOND
from app.world.report.causes import remember
from app.world.report.context import Context
from app.world.report.detector import Detector, on
from app.world.report.model import Action
from app.world.report.operations import shortened

GAP_US = 3 * SECOND
KEYS_MAX = 20_000


class StaleReads(Detector):
    """written: by key, the slot, the shortened value and the checksum of its last write.

    behind: by session, the details of a read whose replica lacked that write, with the checksum and the cause.
    """

    KINDS = ("stale-read",)

    written: dict[str, tuple[int, str, int]] = {}
    behind: dict[str, tuple[dict[str, Any], int, Action | None]] = {}

    def listens_to(self, context: Context, event: type) -> bool:
        return event is not OperationEnded or bool(self.behind)

    @on("key-written", "key-deleted")
    def on_write(self, context: Context, event: Any) -> None:
        remember(self.written, event.key, (event.slot, *_describe(getattr(event, "value", None))), KEYS_MAX)

    @on("read-as-is")
    def on_read(self, context: Context, event: Any) -> None:
        slot, value, checksum = self.written.get(event.key, (0, "", 0))
        if slot > event.index:
            details = {"key": event.key, "latest": value, "replica": event.node, "operation": event.number}
            context.resubscribe |= not self.behind
            remember(
                self.behind, event.client, (details, checksum, context.separation(event.node, context.leader))
            )

    @on("operation-ended")
    def on_ended(self, context: Context, event: OperationEnded) -> None:
        if event.session not in self.behind:
            return
        details, expected, cause = self.behind.pop(event.session)
        context.resubscribe |= not self.behind
        if details["operation"] == event.number and isinstance(event.result, dict):
            value, checksum = _describe(event.result.get("value"))
            if checksum != expected:
                episode = context.occur("stale-read", event.client, "warning", cause, GAP_US)
                context.episodes.update(
                    episode, [event.client], **details, value=value, session=event.session
                )
                context.charge(episode, "stale_reads")

    def restore(self, context: Context, state: ClusterState) -> None:
        self.written = {
            key: (one["slot"], *_describe(one["value"])) for key, one in state.get("key", {}).items()
        }


def _describe(value: object) -> tuple[str, int]:
    if value is None:
        return "∅", -1
    return shortened(value), crc32(str(value).encode())
