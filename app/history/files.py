"""Identify database files, and detect deleted or replaced ones, to which SQLite would otherwise keep writing."""

from __future__ import annotations

import hashlib
import os
import socket
import stat
from contextlib import suppress
from pathlib import Path

from sqlalchemy import Connection, Engine, make_url

from app.i18n import translate

FILE_SUFFIXES = ("", "-wal", "-shm")
"""The main file, the write-ahead log with the latest commits, and the shared-memory index."""


def file_of(url: str) -> Path | None:
    """Return the path of an SQLite database, or None for in-memory databases, `file:` URIs and PostgreSQL."""
    parsed = make_url(url)
    name = parsed.database or ":memory:"
    if parsed.get_backend_name() != "sqlite" or name == ":memory:" or name.startswith("file:"):
        return None
    return Path(name)


def fingerprint(url: str) -> str:
    """Return a hash that is equal in two processes of one computer if they mean the same database."""
    file, parsed = file_of(url), make_url(url)
    place = _identity(file) if file else (parsed.host, parsed.port, parsed.database, parsed.query.get("host"))
    return hashlib.sha256(repr((socket.gethostname(), place)).encode()).hexdigest()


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
    for suffix in FILE_SUFFIXES:
        path = Path(f"{main}{suffix}")
        with suppress(OSError):  # The file is absent, or its file system has no permissions.
            info = path.stat()
            if info.st_uid == os.geteuid() and info.st_mode & (stat.S_IRWXG | stat.S_IRWXO):
                path.chmod(info.st_mode & stat.S_IRWXU)


class FileWatcher:
    """Tracks the database files by device and inode, from the call to `watch` on."""

    def __init__(self, main: Path) -> None:
        self._main = main
        self._opened: dict[Path, tuple[int, int] | None] = {}
        self._connection: Connection | None = None

    def watch(self, engine: Engine) -> None:
        """Record the identities of the current files."""
        if self._connection is None:
            # Closing the last connection deletes the -wal and -shm files. Keep one open so that they stay the same.
            self._connection = engine.connect()
            self._connection.exec_driver_sql("SELECT count(*) FROM sqlite_master").scalar()
            self._connection.rollback()
        # SQLite keeps the other files beside the target of a symbolic link.
        target = self._main.resolve() if self._main.is_symlink() else self._main
        paths = (self._main, *(Path(f"{target}{end}") for end in FILE_SUFFIXES[1:]))
        self._opened = {path: _identity(path) for path in paths}

    def problem(self) -> str:
        """Return an error message if a file was deleted or replaced, otherwise ""."""
        for path, opened in self._opened.items():
            if (found := _identity(path)) != opened:
                what = (
                    translate("error-database-deleted")
                    if found is None
                    else translate("error-database-replaced")
                )
                return translate("error-database-file", path=path, what=what)
        return ""

    def release(self) -> None:
        """Stop watching and close the held connection."""
        self._opened = {}
        if self._connection is not None:
            self._connection.close()
            self._connection = None


def _identity(path: Path) -> tuple[int, int] | None:
    try:
        info = path.stat()
    except OSError:
        return None
    return info.st_dev, info.st_ino
