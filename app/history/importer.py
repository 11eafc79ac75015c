"""Take a private copy of another Synod's SQLite database, and bring it to the current format."""

from __future__ import annotations

import gzip
import sqlite3
import tempfile
import time
import zlib
from collections.abc import Iterator
from contextlib import closing, contextmanager
from io import BufferedReader
from pathlib import Path
from typing import Any

from app.history.archive import Archive
from app.history.database import Database, DatabaseError
from app.history.run_file import RunFileError
from app.i18n import translate

SQLITE = b"SQLite format 3\0"
GZIP = b"\x1f\x8b"
"""The magic numbers of SQLite and gzip files."""
COPY_BYTES, PAUSE_S = 1 << 18, 1e-6
"""A copy lets other greenlets run after each block."""


def is_database(file: Path) -> bool:
    """Check whether a file is an SQLite database, plain or gzipped."""
    try:
        with file.open("rb") as opened:
            return _decompressed(opened).read(len(SQLITE)) == SQLITE
    except OSError, EOFError, zlib.error:
        return False


@contextmanager
def committed_state(file: Path) -> Iterator[Path]:
    """Yield one file with all that a database has committed, even if a server is writing to it or has crashed.

    Raises RunFileError.
    """
    file = file.resolve()
    if not Path(f"{file}-wal").exists():
        yield file
        return
    with tempfile.TemporaryDirectory() as folder:
        copy = Path(folder) / "runs.sqlite"
        try:
            with (
                closing(sqlite3.connect(f"{file.as_uri()}?mode=ro", uri=True)) as source,
                closing(sqlite3.connect(copy)) as target,
            ):
                source.backup(target)
        except sqlite3.Error as error:
            raise RunFileError(translate("error-database-unreadable", problem=str(error))) from error
        yield copy


@contextmanager
def uploaded_archive(upload: Any, bytes_max: int) -> Iterator[Archive]:
    """Yield the runs in a raw stream with a database, which may be gzipped. Raises RunFileError."""
    name = translate("error-this-file")
    with tempfile.TemporaryDirectory() as folder:
        copy = Path(folder) / "runs.sqlite"
        _save(_decompressed(BufferedReader(upload)), copy, name, bytes_max)
        if not is_database(copy):
            raise RunFileError(translate("error-not-sqlite"))
        database = Database(f"sqlite:///{copy}")
        try:
            try:
                database.upgrade()
                archive = Archive(database, 1 << 62)
                has_runs = bool(archive.runs(1))
            except (DatabaseError, OSError) as error:
                raise RunFileError(translate("error-not-a-database", name=name)) from error
            if not has_runs:
                raise RunFileError(translate("error-no-runs", name=name))
            yield archive
        finally:
            database.dispose()


def _decompressed(stream: BufferedReader[Any]) -> BufferedReader[Any] | gzip.GzipFile:
    return gzip.GzipFile(fileobj=stream) if stream.peek(len(GZIP)).startswith(GZIP) else stream


def _save(source: BufferedReader[Any] | gzip.GzipFile, to: Path, name: str, bytes_max: int) -> None:
    try:
        with to.open("wb") as target:
            while part := source.read(COPY_BYTES):
                target.write(part)
                time.sleep(PAUSE_S)
                if target.tell() > bytes_max:
                    raise RunFileError(translate("error-too-large", name=name, limit=bytes_max // 1000000))
    except EOFError, zlib.error, gzip.BadGzipFile:
        raise RunFileError(translate("error-archive-damaged", name=name)) from None
