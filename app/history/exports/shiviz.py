"""Export a ShiViz log, which shows causality with vector clocks.

The first line is the regular expression that parses events, and the second is the (empty) execution delimiter. Each
event then takes two lines. A machine's clock counts from 1 without gaps. Format:
github.com/DistributedClocks/shiviz/wiki.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from app.history.exports.base import EntryDict, spaced_json
from app.history.exports.sentences import Sentences

EXPRESSION = r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)"
MACHINES_MAX = 100
"""Every event carries a vector clock that can list all machines."""
_MACHINE_FIELDS = {
    "message-sent": "src",
    "message-delivered": "dst",
    "operation-invoked": "client",
    "operation-ended": "client",
    "node-killed": "node",
    "node-restarted": "node",
    "node-paused": "node",
    "node-resumed": "node",
    "leader-elected": "node",
    "container-started": "node",
    "container-finished": "node",
}
"""For each event that occurs on a machine, the field that names the machine."""


def log(entries: Iterable[EntryDict]) -> Iterator[str]:
    """Yield the text of the log."""
    yield f"{EXPRESSION}\n\n"
    clocks: dict[str, dict[str, int]] = {}
    sent: dict[int, dict[str, int]] = {}
    sentences = Sentences()
    for entry in entries:
        kind = entry["type"]
        if kind == "run-started":
            sentences.start_run(entry)
        if kind == "message-dropped":
            sent.pop(entry["id"], None)
        if kind not in _MACHINE_FIELDS:
            continue
        host = entry[_MACHINE_FIELDS[kind]]
        clock = clocks.setdefault(host, {})
        if kind == "message-delivered":
            for other, count in sent.pop(entry["id"], {}).items():
                if count > clock.get(other, 0):
                    clock[other] = count
        clock[host] = clock.get(host, 0) + 1
        if kind == "message-sent":
            sent[entry["id"]] = dict(clock)
        yield f"{host} {spaced_json(clock)}\n{sentences.describe(kind, entry)}\n"
