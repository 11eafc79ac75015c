"""Liveness checks for the built-in log protocols. They need a log with every message's sending and delivery.

Their verdicts are `STALLED`: the cluster wasted time, but decided nothing wrong.
"""

from __future__ import annotations

from collections.abc import Iterable

from app.checking.liveness.cluster import Cluster, Handler
from app.checking.liveness.convergence import Convergence
from app.checking.liveness.elections import Elections
from app.checking.liveness.routing import Routing
from app.checking.verdict import Verdict
from app.vocabulary.base import Entry


class Liveness:
    """Checks a log incrementally, from entry 0, and reports each kind of finding once.

    retry_us, busy_us: the clients' session settings, which are not logged.
    """

    def __init__(self, retry_us: int, busy_us: int) -> None:
        cluster = self._cluster = Cluster()
        self._convergence = Convergence(cluster, retry_us, busy_us)
        self._parts = (cluster, Elections(cluster), Routing(cluster, retry_us), self._convergence)
        self._by_type: dict[type, list[Handler]] = {}

    def on_entries(self, entries: Iterable[Entry]) -> list[Verdict]:
        """Check these entries and return the new verdicts."""
        cluster, convergence = self._cluster, self._convergence
        known = len(cluster.verdicts)
        for entry in entries:
            if not cluster.is_checked:
                break
            if entry.at_us > convergence.due_us:
                convergence.check(entry)
            event = entry.event
            handlers = self._by_type.get(type(event))
            if handlers is None:
                tag = str(event.__struct_config__.tag)
                handlers = [part.handlers[tag] for part in self._parts if tag in part.handlers]
                self._by_type[type(event)] = handlers
            for handler in handlers:
                handler(entry, event)
        return list(cluster.verdicts.values())[known:]

    def close(self) -> None:
        """Stop checking, and break the parts' reference cycles so that memory is freed immediately."""
        for part in self._parts:
            part.handlers.clear()
