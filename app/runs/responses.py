"""Responses to commands, remembered by command ID so that retries are idempotent."""

from __future__ import annotations

from collections import OrderedDict
from collections.abc import Callable, Iterable

import msgspec

from app.runs.ports import StoredCommand
from app.vocabulary.base import Refused

REFUSALS_KEPT = 1_000


def escaped_id(id: str) -> str:
    """Return the ID under which a caller's command is stored and deduplicated.

    Invariant: only the commands that a run was created with are stored as `script-*`, in any case. Callers' IDs have
    no spaces, so one in place of the hyphen keeps them distinct, and within the column's length.
    """
    return id.replace("-", " ", 1) if id.lower().startswith("script-") else id


class CommandAccepted(msgspec.Struct, frozen=True):
    """A command was accepted as entry `seq` at `at_us`."""

    seq: int
    at_us: int


class UnrecordedCommand(msgspec.Struct, frozen=True):
    """A command that the simulation has applied but the database has not stored. It is hidden until `record` succeeds.

    A retry with the same ID gets the final response once it is known.
    """

    id: str
    record: Callable[[], CommandAccepted]


class ResponseCache:
    """Responses by command ID. Accepted commands are remembered permanently, rejections only while recent.

    has_origin: the run may have been created with commands. The stored IDs of the others may be unescaped.
    """

    def __init__(self, commands: Iterable[StoredCommand], has_origin: bool = True) -> None:
        self._accepted: dict[str, CommandAccepted] = {}
        for one in commands:
            id = escaped_id(one.id)
            if id in self._accepted or (has_origin and one.id == f"script-{one.n}"):
                id = one.id
            self._accepted[id] = CommandAccepted(one.seq, one.at_us)
        self._refused: OrderedDict[str, Refused] = OrderedDict()

    @property
    def commands(self) -> int:
        """The number of accepted commands."""
        return len(self._accepted)

    def get(self, id: str) -> CommandAccepted | Refused | None:
        return self._accepted.get(id) or self._refused.get(id)

    def add_accepted(self, id: str, accepted: CommandAccepted) -> None:
        self._accepted[id] = accepted

    def add_refused(self, id: str, refused: Refused) -> None:
        self._refused[id] = refused
        if len(self._refused) > REFUSALS_KEPT:
            self._refused.popitem(last=False)
