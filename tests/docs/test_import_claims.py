"""What a package's README says about its imports is true."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from app import ROOT

READMES = sorted((ROOT / "app").glob("*/README.md"))
PACKAGES = {readme.parent.name for readme in READMES}
IMPORT = re.compile(r"^\s*(?:from|import) app(?:\.| import )(\w+)", re.MULTILINE)
CLAIM = re.compile(r"(May import|Must not import): (.*?)\.(?:\s|$)", re.DOTALL)
"""Within a claim, the packages of `app` are in backticks, and other words in backticks end with a slash."""


@pytest.mark.parametrize("readme", READMES, ids=lambda readme: readme.parent.name)
def test_import_claims_are_true(readme: Path) -> None:
    source = "".join(path.read_text("utf-8") for path in readme.parent.rglob("*.py"))
    imported = set(IMPORT.findall(source)) & PACKAGES - {readme.parent.name}
    for claim, text in CLAIM.findall(readme.read_text("utf-8")):
        named = set(re.findall(r"`([\w.]+)`", text))
        assert named - PACKAGES == set(), "the README names packages that do not exist"
        assert (imported - named if claim == "May import" else imported & named) == set()
