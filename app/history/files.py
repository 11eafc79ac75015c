"""The files of an SQLite database: are they still those that were opened? It would write on into deleted ones."""

from __future__ import annotations

import os
import stat
from contextlib import suppress
from pathlib import Path

from sqlalchemy import Connection, Engine, make_url

COMPANIONS = ("", "-wal", "-shm")
"""The latest commits are in the second, and programs agree through the third."""


def file_of(url: str) -> Path | None:
    """Where the database lies; None if it is in memory, or PostgreSQL's."""
    parsed = make_url(url)
    name = parsed.database or ":memory:"
    if parsed.get_backend_name() != "sqlite" or name == ":memory:" or name.startswith("file:"):
        return None
    return Path(name)


def create_private(main: Path) -> None:
    """Create an empty database file that only its owner can access, unless the file exists.

    SQLite gives the -wal and -shm files the same mode. It also reports why a file cannot be created.
    """
    # O_EXCL, because closing a descriptor of an existing database would drop this process's locks on it.
    with suppress(OSError):
        os.close(os.open(os.path.realpath(main), os.O_CREAT | os.O_EXCL | os.O_WRONLY, 0o600))


def restrict_to_owner(main: Path) -> None:
    """Remove group and other permissions from the database files that the current user owns."""
    if not hasattr(os, "geteuid"):  # Windows has no Unix permissions.
        return
    for suffix in COMPANIONS:
        path = Path(f"{main}{suffix}")
        with suppress(OSError):  # The file is absent, or its file system has no permissions.
            found = path.stat()
            if found.st_uid == os.geteuid() and found.st_mode & (stat.S_IRWXG | stat.S_IRWXO):
                path.chmod(found.st_mode & stat.S_IRWXU)


class Files:
    """Knows the files by their identity from `watch` on."""

    def __init__(self, main: Path) -> None:
        self._main = main
        self._opened: dict[Path, tuple[int, int] | None] = {}
        self._keeper: Connection | None = None

    def watch(self, engine: Engine) -> None:
        """Those that are there now are the right ones."""
        if self._keeper is None:
            # The last connection to be closed takes the companions with it. This one stays open, so they stay the same.
            self._keeper = engine.connect()
            self._keeper.exec_driver_sql("SELECT count(*) FROM sqlite_master").scalar()
            self._keeper.rollback()
        self._opened = {path: _identity(path) for path in (Path(f"{self._main}{end}") for end in COMPANIONS)}

    def problem(self) -> str:
        """What is wrong with them, and what to do: one sentence, or ""."""
        for path, opened in self._opened.items():
            if (found := _identity(path)) != opened:
                what = "is gone" if found is None else "was replaced by another"
                return f"The database's file {path} {what}: put it back, or start Synod again with what is there now."
        return ""

    def release(self) -> None:
        """Let them be closed."""
        self._opened = {}
        if self._keeper is not None:
            self._keeper.close()
            self._keeper = None


def _identity(path: Path) -> tuple[int, int] | None:
    try:
        found = path.stat()
    except OSError:
        return None
    return found.st_dev, found.st_ino
