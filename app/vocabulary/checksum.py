"""An incremental checksum of a state machine's tables, by which the checkers compare replicas."""

from __future__ import annotations

from collections import deque
from collections.abc import Mapping
from itertools import compress
from typing import Any, Protocol
from zlib import crc32

import msgspec

MASK = 0xFFFF_FFFF
CHANGES_MAX = 1_024
"""After this many unread changes, every entry is read again. A copy that nobody compares never reads any."""
AUDIT_ENTRIES = 256
"""The average number of entries that one call of `audit` compares. Larger states skip calls."""
SHARED_MAX = 1_024

Table = Mapping[str, Any]
ChangedEntries = deque[tuple[str, str]]
"""(table name, key) of each entry that was written or deleted."""
Followed = tuple[Table, dict[str, Any], dict[str, int], bool]
"""(a table, its entries as last read, their checksums, whether replicas share its values)."""

_encode = msgspec.msgpack.Encoder().encode
_ABSENT = object()
_shared: dict[int, tuple[str, Any, int]] = {}


def new_changes() -> ChangedEntries:
    return deque(maxlen=CHANGES_MAX)


class HasTables(Protocol):
    """A state machine whose state is in tables of immutable values."""

    def tables(self) -> Mapping[str, Table]:
        """Return the tables themselves, by name."""
        ...


class StateChecksum:
    """The sum of the checksums of all entries. It depends on their keys and values, but not on their order.

    Entries are read from the tables, so the checksum shows what a write or a restore really left there.

    changed: the owner adds each entry that it writes or deletes.
    unshared: the names of the tables whose values each replica builds itself. In the others, replicas store the same
    objects, and only the first needs to encode each.
    """

    __slots__ = ("_audits", "_is_stale", "_tables", "_total", "changed", "unshared")

    def __init__(self, unshared: tuple[str, ...] = ()) -> None:
        self.unshared = unshared
        self.changed = new_changes()
        self._tables: dict[str, Followed] = {}
        self._is_stale = True
        self._total = self._audits = 0

    def __getstate__(self) -> tuple[tuple[str, ...], ChangedEntries]:
        """Leave out what was read. A copy reads every entry again."""
        if self._is_stale:
            self.changed.clear()
        return self.unshared, self.changed

    def __setstate__(self, state: tuple[tuple[str, ...], ChangedEntries]) -> None:
        StateChecksum.__init__(self, state[0])
        self.changed = state[1]

    def reset(self) -> None:
        """Make the next `compute` read every entry, because the tables were replaced."""
        self._is_stale = True

    def compute(self, owner: HasTables) -> int:
        """Return the 32-bit checksum. This runs for every write on every replica."""
        changed: ChangedEntries | list[tuple[str, str]] = self.changed
        if self._is_stale or len(changed) == CHANGES_MAX:
            changed.clear()
            self._tables, self._total, self._is_stale = {}, 0, False
            changed = self._differences(owner.tables())
        if not changed:
            return self._total
        total, tables = self._total, self._tables
        for name, key in changed:
            try:
                table, seen, marks, is_shared = tables[name]
            except KeyError:
                table, seen, marks, is_shared = self._follow(name, owner.tables()[name])
            if key in table:
                value = seen[key] = table[key]
                mark = _shared_mark(key, value) if is_shared else crc32(_encode((key, value)))
                total += mark - marks.get(key, 0)
                marks[key] = mark
            elif key in seen:
                del seen[key]
                total -= marks.pop(key)
        changed.clear()
        self._total = total = total & MASK
        return total

    def audit(self, owner: HasTables) -> None:
        """Look for changes that bypassed `changed`, and add them to it. Only a bug makes them."""
        if self._is_stale:
            return
        tables = owner.tables()
        self._audits += 1
        if self._audits * AUDIT_ENTRIES >= sum(map(len, tables.values())):
            self._audits = 0
            self.changed += self._differences(tables)

    def _differences(self, tables: Mapping[str, Table]) -> list[tuple[str, str]]:
        """Return the entries that differ from what was last read."""
        found: list[tuple[str, str]] = []
        used = compress(tables, tables.values())  # Most kinds of objects are never used.
        for name in dict.fromkeys([*used, *self._tables]):
            table, seen, _, _ = self._follow(name, tables.get(name, {}))
            if table != seen:
                keys = {**seen, **table}
                found += [
                    (name, key) for key in keys if table.get(key, _ABSENT) is not seen.get(key, _ABSENT)
                ]
        return found

    def _follow(self, name: str, table: Table) -> Followed:
        """Read the entries of `name` from this table from now on."""
        _, seen, marks, _ = self._tables.get(name) or (table, {}, {}, False)
        followed = self._tables[name] = (table, seen, marks, name not in self.unshared)
        return followed


def _shared_mark(key: str, value: Any) -> int:
    """Return an entry's checksum, cached by the identity of its value. The cache keeps that value alive."""
    known = _shared.get(id(value))
    if known is None or known[0] != key:
        if len(_shared) >= SHARED_MAX:
            _shared.clear()
        known = _shared[id(value)] = (key, value, crc32(_encode((key, value))))
    return known[2]
