"""The format of a state report, and its limits."""

from __future__ import annotations

import re
from collections.abc import Collection
from difflib import get_close_matches
from math import isfinite
from typing import Any

import msgspec

from app.nodes.cluster.wire import DEPTH_MAX, ProtocolError, is_too_deep, to_json
from app.vocabulary.ids import NodeId

Report = dict[str, Any]

BYTES_MAX = 4_000_000
TERM_MAX, INDEX_MAX = (1 << 53) - 1, 10_000_000
FREE_FIELDS_MAX, NAME_MAX, FREE_VALUE_MAX = 32, 64, 10_000
RAFT_FIELDS = ("role", "term", "voted_for", "commit", "log_start", "log", "snapshot")
ROLES = {
    "follower": "follower",
    "learner": "follower",
    "precandidate": "follower",
    "candidate": "candidate",
    "leader": "leader",
}
NUMBERS = {"term": (0, TERM_MAX), "commit": (0, INDEX_MAX), "log_start": (1, INDEX_MAX)}

SPELLINGS = {name.replace("_", ""): name for name in RAFT_FIELDS} | {
    "currentterm": "term",
    "commitindex": "commit",
}
"""Names without case and punctuation that mean a Raft field in any report."""
SYNONYMS = {
    "role": ("state", "status", "isleader"),
    "term": ("curterm", "currterm", "epoch"),
    "voted_for": ("vote", "voted", "votefor"),
    "commit": ("committed", "commitidx", "commitlength", "committedindex", "lastcommitted"),
    "log_start": ("start", "startindex", "firstindex", "logoffset", "offset"),
    "log": ("entries", "logentries", "raftlog"),
    "snapshot": ("snap", "snapshotindex", "lastincludedindex"),
}
"""Names that mean a Raft field only next to other Raft fields. Other protocols may use them freely."""

_TOKEN = re.compile(r'"((?:[^"\\]|\\.)*+)"?(\s*:)?|[\[\]{}]')


def _number(text: str) -> float | int:
    """Decode 1.0 as 1, because languages differ in how they print it."""
    number = float(text)
    if not isfinite(number):
        raise ValueError(text)
    return int(number) if number.is_integer() else number


_decode = msgspec.json.Decoder(dict[str, Any], float_hook=_number).decode


def parse(text: str, nodes: Collection[NodeId], accepts_placeholder: bool = True) -> Report:
    """Return the fields of a report. A missing vote is "". Raises ProtocolError."""
    report = _parse_json(text)
    for name, (low, high) in NUMBERS.items():
        if name in report and not _is_within(report[name], low, high):
            raise invalid("report-number", name, report[name])
    if "role" in report:
        role = report["role"]
        known = isinstance(role, str) and (ROLES.get(role) or ROLES.get(_letters(role).removeprefix("state")))
        if not known:
            raise invalid("report-role", "role", role)
        report["role"] = known
    if (vote := report.get("voted_for", "")) is None:
        report["voted_for"] = ""
    elif vote != "" and vote not in nodes:
        raise invalid("report-vote", "voted_for", vote)
    _check_log(report, int(accepts_placeholder))
    return report


def _parse_json(text: str) -> Report:
    if len(text) > BYTES_MAX // 4 and len(text.encode()) > BYTES_MAX:
        raise ProtocolError("report-too-large", _field_at(text, len(text)))
    try:
        report = _decode(text)
    except RecursionError:
        raise ProtocolError("report-too-deep", _field_at(text, len(text))) from None
    except ValueError as error:
        byte = re.search(r"\(byte (\d+)\)", str(error))
        number = re.search(r"\d[eE]\+?\d{3}|\d{300}", text)
        end = len(text.encode()[: int(byte[1])].decode(errors="ignore")) if byte else len(text)
        end = number.start() if number and not byte else end
        field = _field_at(text, end)
        near = text[max(0, end - 60) : end + 40]
        raise ProtocolError("report-not-json", f"{field}: {near}" if field else near) from None
    if text.count("[") + text.count("{") > DEPTH_MAX and is_too_deep(report):
        raise ProtocolError("report-too-deep", _field_at(text, len(text)))
    return report


def _field_at(text: str, end: int) -> str:
    """Return the top-level field in which `end` lies, or in which the nesting becomes too deep before it."""
    field, depth = "", 0
    for token in _TOKEN.finditer(text, 0, end):
        if token[1] is None:
            depth += 1 if token[0] in "[{" else -1
        elif token[2] and depth == 1:
            field = token[1][:NAME_MAX]
        if depth > DEPTH_MAX:
            break
    return field


def _check_log(report: Report, placeholder: int) -> None:
    """Check the log and the snapshot. Only the entry at the index `placeholder` may have term 0."""
    if "snapshot" in report:
        match snapshot := report["snapshot"]:
            case None:
                report["snapshot"] = [0, 0]
            case [index, term] if _is_within(index, 0, INDEX_MAX) and _is_within(
                term, index > placeholder, TERM_MAX
            ):
                pass
            case _:
                raise invalid("report-snapshot", "snapshot", snapshot)
    if "log" not in report:
        if "log_start" in report:
            raise invalid("report-log", "log_start", report["log_start"])
        return
    if type(report["log"]) is not list:
        raise invalid("report-log", "log", report["log"])
    for position, entry in enumerate(report["log"]):
        term_min = report.get("log_start", 1) + position > placeholder
        if type(entry) is not list or len(entry) != 2 or not _is_within(entry[0], term_min, TERM_MAX):
            raise invalid("report-log", f"log[{position}]", entry)


def _is_within(value: object, low: int, high: int) -> bool:
    return type(value) is int and low <= value <= high


def _letters(name: str) -> str:
    return re.sub("[^a-z]", "", name.lower())


def intended_field(name: str, is_raft: bool) -> str | None:
    """Return the Raft field of which a free field's name is probably a misspelling."""
    letters = _letters(name)
    if letters in SPELLINGS or not is_raft:
        return SPELLINGS.get(letters)
    for field, synonyms in SYNONYMS.items():
        if letters in synonyms or sorted(letters) == sorted(_letters(field)):
            return field
    return next((SPELLINGS[close] for close in get_close_matches(letters, SPELLINGS, 1, 0.85)), None)


def invalid(problem: str, field: str, value: object) -> ProtocolError:
    return ProtocolError(problem, f"{field} = {to_json(value)}")
