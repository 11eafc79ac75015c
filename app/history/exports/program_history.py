"""Export the client operations of a test of node programs as a Jepsen history, in the form that Maelstrom writes."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable, Iterator
from typing import Any

from app.checking.linearizability.recorder import OUTCOMES
from app.history.exports.base import EntryDict

NESTED_FUNCTIONS = ("txn", "send", "poll")
"""The operations whose value is a list of steps. The name of a step is a keyword."""


def lines(entries: Iterable[EntryDict], to_edn: Callable[[Any], str]) -> Iterator[str]:
    """Yield one line per invocation and completion. A client is replaced after an unknown outcome, as in Jepsen."""
    running: dict[str, list[str]] = {}
    events = (entry for entry in entries if entry["type"] in ("operation-invoked", "operation-ended"))
    for index, entry in enumerate(events):
        client, invoked = entry["session"], entry["type"] == "operation-invoked"
        if invoked:
            running[client] = entry["op"]
        request, _, f, text = running[client]
        kind = "invoke" if invoked else OUTCOMES.get(entry["status"], "info")
        value = json.loads(entry["result"] if kind == "ok" else text)
        if f in NESTED_FUNCTIONS:
            steps = (" ".join([f":{step[0]}", *map(to_edn, step[1:])]) for step in value)
            edn = f"[{' '.join(f'[{step}]' for step in steps)}]"
        else:
            edn = to_edn(value)
        fields = f":process {client[1:]}, :type :{kind}, :f :{f}, :value {edn}"
        final = ", :final? true" if request == "final-request" else ""
        yield f"{{{fields}, :time {entry['at_us'] * 1_000}, :index {index}{final}}}\n"
