"""A client that keeps book of every answer it was given, and asks again as long as it has none."""

from __future__ import annotations

import threading
import time
from http.client import HTTPException
from random import Random
from typing import Any

from tests.browser.rig import Refusal, ServerProcess

LATER = frozenset(
    {"run-waits", "run-not-ready", "database-silent", "server-busy", "not-ready", "answer-overdue"}
)
"""Refusals that ask to try again; all others are answers."""
PAUSE_S = 0.05
COMMANDS = ("put-key", "kill-node", "restart-node")
"""The types that this client sends. The Kubernetes clients in the same run send others."""


class Book:
    """Gives commands to one run from a thread of its own, one after another, until `close`.

    taken: id -> (command, answer) of every command that was acknowledged.
    """

    def __init__(self, server: ServerProcess, run: str, chance: Random) -> None:
        self.taken: dict[str, tuple[dict[str, Any], Any]] = {}
        self.refused = 0
        self.asked_again = 0
        self._server, self._chance = server, chance
        self._path = f"/api/v1/runs/{run}/commands"
        self._closing = threading.Event()
        self._thread = threading.Thread(target=self._write, daemon=True)
        self._thread.start()

    def close(self) -> None:
        """Get the last answer, and stop."""
        assert self._thread.is_alive(), "the client has ended before its time"
        self._closing.set()
        self._thread.join()

    def check(self, entries: list[dict[str, Any]]) -> None:
        """Everything acknowledged took effect once, where and when the answer said; asked again, it is answered the same.

        entries: all of the run that say that a command was taken.
        """
        entries = [entry for entry in entries if entry["command"]["type"] in COMMANDS]
        places = {(entry["seq"], entry["at_us"]) for entry in entries}
        for id, (_, answer) in self.taken.items():
            assert (answer["seq"], answer["at_us"]) in places, f"{id} was acknowledged, and is lost"
        assert len(entries) == len(self.taken), "something took effect that nobody was told of, or twice"
        for id in self._chance.sample(sorted(self.taken), min(20, len(self.taken))):
            command, answer = self.taken[id]
            assert self._server.request("POST", self._path, {"id": id, "command": command}) == answer

    def _write(self) -> None:
        number = 0
        while not self._closing.is_set():
            number += 1
            id, command = f"soak-{number}", self._wish(number)
            while (answer := self._ask(id, command)) is None:
                self.asked_again += 1
                time.sleep(PAUSE_S)
            if answer:
                self.taken[id] = (command, answer)
            else:
                self.refused += 1
            time.sleep(PAUSE_S)

    def _ask(self, id: str, command: dict[str, Any]) -> Any:
        """The answer, {} for a refusal, None if it is to be asked again."""
        try:
            return self._server.request("POST", self._path, {"id": id, "command": command})
        except Refusal as refusal:
            return None if refusal.status >= 500 or refusal.code in LATER else {}
        except (OSError, HTTPException):  # The second: its server died while it answered.
            return None

    def _wish(self, number: int) -> dict[str, Any]:
        node = self._chance.choice(("s1", "s2", "s3", "c1", "c2"))
        wishes: tuple[dict[str, Any], ...] = (
            {"type": "put-key", "client": "w1", "key": "k1", "value": str(number)},
            {"type": "put-key", "client": "w2", "key": "k2", "value": str(number)},
            {"type": "kill-node", "node": node},
            {"type": "restart-node", "node": node},
        )
        return self._chance.choice(wishes)
