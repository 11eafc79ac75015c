"""Describe entries in words. Most sentences of a log are repeats, and formatting one costs more than the rest of its row."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import msgspec

from app.history.exports.base import EntryDict
from app.i18n import translate_code
from app.i18n.catalog import variables_of

SENTENCES_MAX = 10_000
_encode = msgspec.msgpack.Encoder().encode


class Sentences:
    """Formats the sentences of one export, in the wording of its run's protocol."""

    def __init__(self) -> None:
        self._protocol = ""
        self._variables: dict[str, tuple[str, ...] | None] = {}
        self._known: dict[bytes, str] = {}

    def start_run(self, entry: EntryDict) -> None:
        """Use the protocol that a `run-started` entry names."""
        self._protocol = str(entry["constants"].get("protocol", ""))
        self._variables, self._known = {}, {}

    def describe(self, tag: str, fields: Mapping[str, Any]) -> str:
        """Return the sentence for an event."""
        if tag not in self._variables:
            self._variables[tag] = variables_of(f"{self._protocol}-event-{tag}", f"event-{tag}")
        names = self._variables[tag]
        # Unlike a tuple, the encoding can hold lists, and tells 1 from true.
        key = _encode(
            (tag, fields if names is None else {name: fields[name] for name in names if name in fields})
        )
        sentence = self._known.get(key)
        if sentence is None:
            if len(self._known) >= SENTENCES_MAX:
                self._known.clear()
            sentence = self._known[key] = translate_code("event", tag, fields, self._protocol)
        return sentence
