"""The register model for one key of the replicated store.

A call is an operation encoded as a tuple, such as `(READ, value)`, `(WRITE, value)`, `(CAS, expected, new)` or
`(APPEND, suffix)`. "Live" means that the model supports incremental checking, while the history is still growing.
"""

from __future__ import annotations

from collections.abc import Hashable
from typing import Any

from app.checking.linearizability.frontier import LiveModel
from app.checking.linearizability.history import FAIL, OK, Operation, Semantics
from app.checking.linearizability.models import ILLEGAL, Call
from app.checking.linearizability.models.cas_register import CasRegister
from app.checking.linearizability.models.register import CAS, MISMATCH, READ, WRITE

APPEND = 4
"""An append to an unknown previous value. If the previous value is known, it is a compare-and-set instead."""
ANY: Any = ("any",)
"""The unknown state. The first call determines the actual one."""
UNTRACKED: Any = ("untracked",)
"""The state of a key that is no longer checked. It matches every value, and no write changes it."""
IMPOSSIBLE = ("never", "legal")  # Matches no state. Encodes a result that contradicts its own operation.
STORE_SEMANTICS = Semantics(init="")


class LiveRegister(CasRegister, LiveModel):
    """One key of the store. Its value is `""` until it is written and after it is deleted.

    A failed compare-and-set returns the value it found, a delete the previous value, and an append the new value.
    """

    name = "live-register"
    functions = ("read", "write", "cas", "delete", "append")

    def __reduce__(self) -> str:
        """Unpickle as `ONE_KEY` itself, which is recognised by identity."""
        return "ONE_KEY"

    def start(self, semantics: Semantics) -> Hashable:
        return ANY if semantics.init is None else super().start(semantics)

    def call(self, operation: Operation, semantics: Semantics) -> Call | None:
        if operation.f == "cas" and operation.outcome == FAIL:
            found = operation.result
            if found is None:
                return None
            return (READ, IMPOSSIBLE if found == operation.value[0] else found)
        if operation.f in ("delete", "append"):
            return None if operation.outcome == FAIL else _delete_or_append_call(operation)
        return super().call(operation, semantics)

    def step(self, state: Any, call: Call) -> Any:
        if call[0] == APPEND:
            return state if state == ANY else state + call[1]
        if state != ANY or call[0] == MISMATCH:
            return super().step(state, call)
        if call[0] != WRITE and call[1] == IMPOSSIBLE:
            return ILLEGAL
        return call[2] if call[0] == CAS else call[1]

    def resulting_state(self, call: Call) -> Any:
        return None if call[0] == APPEND else super().resulting_state(call)

    def can_drop(self, kept: list[Call], dropped: list[Call]) -> bool:
        """Check as for a register. If there are blind appends, no dropped write may be a substring of a kept read."""
        if not any(call[0] == APPEND for call in (*kept, *dropped)):
            return super().can_drop(kept, dropped)
        dropped_values = [call[-1] for call in dropped if call[0] != READ]
        return not any(
            _contains(call[1], part) for call in kept if call[0] in (READ, CAS) for part in dropped_values
        )

    def is_write(self, call: Call) -> bool:
        return bool(call[0] == WRITE)

    def overwrites(self, call: Call, write: Call) -> bool:
        return bool(call[0] == WRITE)

    def observable(self, indeterminate: list[Call], open_: list[Call]) -> list[int]:
        """Return the indexes of the `indeterminate` calls that write a value, or part of one, that may be observed.

        indeterminate: the calls with an unknown outcome.
        open_: the calls in progress, which are the possible observers.
        """
        wanted = {call[1] for call in open_ if call[0] != WRITE}
        has_appends = any(call[0] == APPEND for call in indeterminate)
        chain = [number for number, call in enumerate(indeterminate) if call[0] == CAS]
        while found := [
            number
            for number in chain
            if indeterminate[number][1] not in wanted
            and _writes_wanted(indeterminate[number], wanted, has_appends)
        ]:
            wanted |= {indeterminate[number][1] for number in found}
        return [
            number for number, call in enumerate(indeterminate) if _writes_wanted(call, wanted, has_appends)
        ]


def _delete_or_append_call(operation: Operation) -> Call:
    """Return the call for a delete or append that took effect or may have."""
    deletes, result = operation.f == "delete", operation.result
    if operation.outcome != OK:
        return (WRITE, "") if deletes else (APPEND, operation.value)
    if deletes:
        return (CAS, result or "", "")
    is_consistent = isinstance(result, str) and result.endswith(operation.value)
    return (CAS, result[: len(result) - len(operation.value)] if is_consistent else IMPOSSIBLE, result)


def _contains(value: Any, part: Any) -> bool:
    return isinstance(value, str) and part in value


def _writes_wanted(call: Call, wanted: set[Any], has_appends: bool) -> bool:
    """Return whether the call's value is wanted, or may become part of a wanted value through appends."""
    return call[-1] in wanted or (has_appends and any(_contains(value, call[-1]) for value in wanted))


ONE_KEY = LiveRegister()
