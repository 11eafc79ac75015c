"""Validates key-value commands: lengths and transaction structure."""

from __future__ import annotations

from app.faults.base import not_storage, out_of_range
from app.vocabulary.base import Command, Refused
from app.vocabulary.commands import GetKey, ReadRange, Transact
from app.world.host import Host

KEY_MAX = 64
VALUE_MAX = 256
TRANSACTION_MAX = 8
"""The maximum number of expected keys in a transaction, and of written keys."""


def check(host: Host, command: Command) -> Refused | None:
    """Return why one of `KEY_COMMANDS` is invalid on any client, or None."""
    if isinstance(command, Transact):
        return _check_transaction(command)
    if isinstance(command, ReadRange):
        return _check_length("start", command.start, KEY_MAX) or _check_length("end", command.end, KEY_MAX)
    refused = _check_key(getattr(command, "key", ""))
    if isinstance(command, GetKey) and command.replica:
        refused = refused or not_storage(host, command.replica)
    if via := getattr(command, "via", ""):
        both = Refused("via-and-replica", {}) if getattr(command, "replica", "") else None
        refused = refused or not_storage(host, via) or both
    for field in ("value", "expected"):
        refused = refused or _check_length(field, getattr(command, field, ""), VALUE_MAX)
    return refused


def _check_transaction(command: Transact) -> Refused | None:
    written = len(command.put) + len(command.delete)
    refused = out_of_range("number of keys in put and delete", written, 1, TRANSACTION_MAX) or out_of_range(
        "number of keys in expect", len(command.expect), 0, TRANSACTION_MAX
    )
    for key, value in (*command.expect.items(), *command.put.items(), *((key, "") for key in command.delete)):
        refused = refused or _check_key(key) or _check_length(f"value of {key}", value, VALUE_MAX)
    if refused is None:
        duplicates = [
            key
            for position, key in enumerate(command.delete)
            if key in (*command.put, *command.delete[:position])
        ]
        return Refused("written-twice", {"key": duplicates[0]}) if duplicates else None
    return refused


def _check_key(key: str) -> Refused | None:
    return out_of_range("length of key", len(key), 1, KEY_MAX)


def _check_length(field: str, text: str, max_length: int) -> Refused | None:
    return out_of_range(f"length of {field}", len(text), 0, max_length)
