"""Track which entries Raft followers have confirmed under manual delivery, where a message's fields are known."""

from __future__ import annotations

from app.vocabulary.base import ClusterState, Entry
from app.vocabulary.events import MessageDropped


class Confirmations:
    """The successful replies to AppendEntries that have arrived or are still waiting."""

    def __init__(self) -> None:
        self._replies: dict[str, tuple[str, str, int]] = {}  # message ID -> (follower, ballot, index)

    def add(self, entry: Entry, state: ClusterState) -> None:
        """Note an entry that has just been applied to `state`."""
        if isinstance(entry.event, MessageDropped):
            self._replies.pop(str(entry.event.id), None)
        for kind, name, _ in entry.changes() if state.get("delivery") else ():
            message = state.get(kind, {}).get(name, {}) if kind == "message" else {}
            fields = message.get("fields") or {}
            if message.get("kind") == "appended" and fields.get("matches") == "yes":
                self._replies[name] = (message["src"], fields["ballot"], int(fields["index"]))

    def followers(self, ballot: str, index: int) -> set[str]:
        """Return the followers that have confirmed an index to the leader of a ballot."""
        return {node for node, other, last in self._replies.values() if other == ballot and last >= index}
