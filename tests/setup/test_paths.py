"""The repository can be checked out and built on the file systems of Windows and macOS."""

import re
import subprocess
import unicodedata
from collections import defaultdict
from collections.abc import Iterable
from pathlib import PurePosixPath

import pytest

from tests.docs.names import files
from tests.support.required import require_git
from tests.support.server import ROOT

PATH_CHARS_MAX = 120
"""Windows allows 259 characters. The rest is for the clone's own folder and for the names of bytecode files."""
OMITTED_IN_IMPORTS = re.compile(r"\.([cm]?[jt]sx?|json|py)$")
FORBIDDEN = re.compile(
    r'[<>:"\\|?*\x00-\x1f]|[. ]$|^(con|prn|aux|nul|(com|lpt)[\d¹²³]) *(\.|$)', re.IGNORECASE
)


def problems(paths: Iterable[str]) -> list[str]:
    found = []
    spellings: dict[str, set[str]] = defaultdict(set)
    for path in paths:
        if len(path) > PATH_CHARS_MAX:
            found.append(f"too long for Windows: {path}")
        if any(map(FORBIDDEN.search, path.split("/"))):
            found.append(f"forbidden on Windows: {path}")
        for name in (path, OMITTED_IN_IMPORTS.sub("", path), *map(str, PurePosixPath(path).parents)):
            spellings[unicodedata.normalize("NFC", name).casefold()].add(name)
    return found + [f"equal without case: {sorted(names)}" for names in spellings.values() if len(names) > 1]


def test_every_path_is_portable() -> None:
    assert problems(files()) == []


@pytest.mark.parametrize(
    "paths",
    [
        "a.md A.md",
        "a/b A/c",
        "A.svelte a.svelte.ts",
        "A.ts a/index.ts",
        "aux.ts",
        "COM1/a",
        "a:b",
        "a./b",
        "a" * 121,
    ],
)
def test_unportable_paths_are_found(paths: str) -> None:
    assert problems(paths.split())


def test_every_file_is_checked_out_with_lf() -> None:
    require_git()
    listed = subprocess.check_output(["git", "ls-files", "--eol"], cwd=ROOT, encoding="utf-8").splitlines()
    assert [line for line in listed if "eol=lf" not in line or line.startswith(("i/crlf", "i/mixed"))] == []
