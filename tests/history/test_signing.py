"""The snapshot signing key is stored in a file that only its owner can read."""

from __future__ import annotations

import logging
import os
from pathlib import Path

import pytest

from app.history.signing import load_or_create_key


def test_key_is_generated_once(tmp_path: Path) -> None:
    path = tmp_path / "keys" / "snapshots.key"
    key = load_or_create_key(path)
    assert len(key) == 32
    assert load_or_create_key(path) == key
    if os.name != "nt":  # Windows has access control lists instead.
        assert path.stat().st_mode & 0o077 == 0


def test_unwritable_key_file_gives_a_warning(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    (tmp_path / "keys").write_text("a file, where a folder is wanted")
    with caplog.at_level(logging.WARNING):
        load_or_create_key(tmp_path / "keys" / "snapshots.key")
    assert "SYNOD_KEY_FILE" in caplog.text
