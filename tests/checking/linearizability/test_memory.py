"""The checker's memory use is linear in the length of the history."""

from __future__ import annotations

import tracemalloc

import pytest

from app.checking.linearizability import OK, Operation, check
from app.checking.verdict import VALID


def history(length: int) -> list[Operation]:
    """Build overlapping writes to one key."""
    return [Operation(at, at % 3, "write", at, at, None, 2 * at, 2 * at + 3, OK) for at in range(length)]


def peak(length: int) -> int:
    operations = history(length)
    tracemalloc.start()
    try:
        assert check(operations, "register").verdict == VALID
        return tracemalloc.get_traced_memory()[1]
    finally:
        tracemalloc.stop()


@pytest.mark.slow
def test_memory_is_linear_in_history_length() -> None:
    assert peak(16_000) < 5 * peak(4_000)
