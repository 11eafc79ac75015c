"""Limits on what a visitor of the static site downloads. Keep them 5% or more above the real sizes."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from app.site.build import write_site
from app.teaching.lessons import builtin_lessons
from tests.support.static_site import live_site_folder, precached_bytes

__all__ = ["live_site_folder"]

pytestmark = [pytest.mark.inventory, pytest.mark.usefixtures("built_page")]


def test_live_site_is_within_its_budget(live_site_folder: Path) -> None:
    assert 10_000_000 < precached_bytes(live_site_folder) < 17_500_000


def test_first_lesson_is_under_one_megabyte_without_fonts(tmp_path: Path) -> None:
    write_site(tmp_path, builtin_lessons()[:1], [])
    page = (tmp_path / "index.html").read_bytes()
    files = set(re.findall(r"synod-assets/\w+\.bin", page.decode()))
    files -= set(re.findall(r'"markdown": ?"([^"]+)"', page.decode()))  # Only a talk with Markdown loads it.
    assert len(files) == 3, "the style sheet, the script and the lesson"
    assert len(page) + sum((tmp_path / name).stat().st_size for name in files) < 1_000_000
