"""Recognise a dropped file from its text. It is not validated, so a malformed file reaches the reader that explains why."""

from __future__ import annotations

import re
from typing import Literal

from app.formats.table import columns_found
from app.scenarios.production_trace import NODE_COLUMNS, POD_COLUMNS

FileKind = Literal["run", "cluster", "scenario", "manifest", "trace-pods", "trace-nodes", "export", "unknown"]

WINDOW_CHARS, OVERLAP_CHARS = 1_000_000, 1_000
"""A large text is searched in parts, because a search holds the interpreter lock."""
HEAD_CHARS = 200_000
"""A trace's title lines and header must end within this many characters."""

_RULES: tuple[tuple[FileKind, tuple[str, ...]], ...] = (
    ("export", (r"\A\W{0,3}seq\W{1,3}(?:\d+\W{2,3})?at_us\b",)),  # A log as CSV or JSON Lines.
    ("run", (r"\A\s*\{", r'^\{?\s{0,4}"synod": ?\d')),
    ("run", (r"\A\s*\{", r'"synod"\s*:\s*\d', r'"digests"\s*:')),
    ("cluster", (r'^kind: "?(?:Node)?List|"kind": ?"(?:Node)?List"', r'kind"?: ?"?Node(?:List)?\b')),
    ("scenario", (r'^"?(?:machines|extends)"? *:',)),
    ("scenario", (r"\A\s*\{", r'^ *"machines":|^[ {]*"extends" *:')),
    ("unknown", (r"^format *:", r"^steps *:")),  # A lesson may contain manifests.
    ("unknown", (r"""(?:^kind|"kind"): *["']?KubeSchedulerConfiguration""",)),
    ("manifest", (r"""(?:\bapiVersion["']?|^kind)\s*:""",)),
    ("scenario", (r"""\b(?:machines|extends)["']?\s*:""",)),
    ("manifest", (r"""\bkind["']?\s*:""",)),
)
"""The first kind all of whose patterns occur wins."""


def kind_of(text: str) -> FileKind:
    """Return what a file is meant to be.

    A complete trace header decides, because a title line may hold any text.
    An incomplete one counts only if no rule applies.
    """
    pods, nodes = (columns_found(text[:HEAD_CHARS], columns) for columns in (POD_COLUMNS, NODE_COLUMNS))
    if pods == {*POD_COLUMNS}:
        return "trace-pods"
    if nodes == {*NODE_COLUMNS}:
        return "trace-nodes"
    for kind, patterns in _RULES:
        if all(_occurs(one, text) for one in patterns):
            return kind
    if "cpu_milli" in pods | nodes:
        return "trace-pods" if len(pods) > len(nodes) else "trace-nodes"
    return "unknown"


def _occurs(pattern: str, text: str) -> bool:
    search = re.compile(pattern, re.MULTILINE).search
    return any(
        search(text, at, at + WINDOW_CHARS + OVERLAP_CHARS) for at in range(0, len(text), WINDOW_CHARS)
    )
