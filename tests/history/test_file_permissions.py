"""The SQLite database contains Secrets, so only its owner can read it."""

from __future__ import annotations

import os
import stat
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from unittest.mock import Mock

import pytest

from app.history.database import Database
from app.history.files import FILE_SUFFIXES

pytestmark = pytest.mark.skipif(not hasattr(os, "geteuid"), reason="requires Unix permissions")


@contextmanager
def opened(path: Path | str) -> Iterator[None]:
    previous = os.umask(0o022)
    database = Database(f"sqlite:///{path}")
    try:
        database.upgrade()
        yield
    finally:
        database.dispose()
        os.umask(previous)


def modes(path: Path) -> list[int]:
    return [stat.S_IMODE(Path(f"{path}{suffix}").stat().st_mode) for suffix in FILE_SUFFIXES]


@pytest.mark.sweep
@pytest.mark.parametrize("name", ["{folder}/db", "{folder}/link", "file:{folder}/db?uri=true"])
def test_new_database_is_private(tmp_path: Path, name: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    (tmp_path / "link").symlink_to(tmp_path / "db")
    with opened(name.format(folder=tmp_path)):
        assert modes(tmp_path / "db") == [0o600] * 3


@pytest.mark.parametrize(("owned", "mode"), [(True, 0o600), (False, 0o664)])
def test_existing_database_is_restricted_if_owned(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, owned: bool, mode: int
) -> None:
    path = tmp_path / "db"
    with opened(path):
        for suffix in FILE_SUFFIXES:
            Path(f"{path}{suffix}").chmod(0o664)
        if not owned:
            monkeypatch.setattr(os, "geteuid", Mock(return_value=os.geteuid() + 1))
        with opened(path):
            assert modes(path) == [mode] * 3


def test_database_opens_without_unix_permissions(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    path = tmp_path / "db"
    path.touch(0o644)
    monkeypatch.setattr(Path, "chmod", Mock(side_effect=PermissionError))
    with opened(path):
        monkeypatch.delattr(os, "geteuid")
        with opened(path):
            assert path.stat().st_size > 0
