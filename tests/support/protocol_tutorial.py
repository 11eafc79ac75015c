"""The code blocks of the tutorial on writing a protocol."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

from tests.docs.parts import ROOT

PAGE = ROOT / "docs/tutorials/write-a-protocol.md"

BLOCK = re.compile(r"^```(\w+)(?: (\S+))?\n(.*?)^```$", re.MULTILINE | re.DOTALL)


def blocks(page: Path) -> Iterator[tuple[str, str, str]]:
    """Yield the language, file name and text of every code block."""
    for match in BLOCK.finditer(page.read_text("utf-8")):
        yield match[1], match[2] or "", match[3]


def write_tutorial_files(folder: Path) -> Path:
    """Save the tutorial's files in a directory, and return the path of its plugin."""
    for language, name, text in blocks(PAGE):
        if name and language != "sh":
            (folder / name).write_text(text, "utf-8")
    return folder / "two_phase.py"
