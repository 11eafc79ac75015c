"""The runs in a database of another Synod, each as the file that it could have been saved as."""

from __future__ import annotations

import gzip
import tempfile
import zlib
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import IO

from app.history.archive import Archive, StoredRun
from app.history.database import Database, DatabaseError
from app.history.run_file import RunFileError

SQLITE = b"SQLite format 3\0"
GZIP = b"\x1f\x8b"
"""What such files begin with."""
Save = Callable[[Archive, StoredRun], str]
"""Returns the text of a run's file."""


def is_database(file: Path) -> bool:
    """Whether a file is one of SQLite, packed or not."""
    try:
        with _opened(file) as opened:
            return opened.read(len(SQLITE)) == SQLITE
    except (OSError, EOFError):
        return False


@contextmanager
def runs_in(
    file: Path, name: str, save: Save, bytes_max: int | None = None
) -> Iterator[dict[str, Callable[[], str]]]:
    """Its runs by their ids, the oldest first, each to be called for its text. The file stays as it is: a copy is read.

    name: as sentences have it. bytes_max: unpacked it is no larger.
    Raises: RunFileError.
    """
    with tempfile.TemporaryDirectory() as folder:
        copy = Path(folder) / "runs.sqlite"
        for part in (file, *file.parent.glob(f"{file.name}-wal")):
            _copy(part, copy.with_name(part.name.replace(file.name, copy.name)), name, bytes_max)
        database = None
        try:
            database = Database(f"sqlite:///{copy}")
            database.upgrade()
            archive = Archive(database, 1 << 62)
            runs = [one for one in reversed(archive.runs(1 << 62)) if one.head_seq >= 0]
        except (DatabaseError, OSError) as error:
            if database is not None:
                database.dispose()
            raise RunFileError(f"{name} is no database that Synod can read.") from error
        try:
            if not runs:
                raise RunFileError(f"{name} holds no run.")
            yield {one.run: partial(_written, save, archive, one, name) for one in runs}
        finally:
            database.dispose()


def _written(save: Save, archive: Archive, stored: StoredRun, name: str) -> str:
    """Raises: RunFileError."""
    try:
        return save(archive, stored)
    except RunFileError:
        raise
    except (OSError, ValueError, LookupError) as error:
        raise RunFileError(f"{name} is damaged: run {stored.run} cannot be read.") from error


def _opened(file: Path) -> IO[bytes] | gzip.GzipFile:
    """The file, unpacked where it is packed."""
    with file.open("rb") as opened:
        packed = opened.read(2) == GZIP
    return gzip.open(file) if packed else file.open("rb")


def _copy(file: Path, to: Path, name: str, bytes_max: int | None) -> None:
    try:
        with _opened(file) as source, to.open("wb") as target:
            while part := source.read(1 << 16):
                target.write(part)
                if bytes_max is not None and target.tell() > bytes_max:
                    raise RunFileError(f"{name} is too large: at most {bytes_max // 1_000_000} MB are taken.")
    except (EOFError, zlib.error, gzip.BadGzipFile):
        raise RunFileError(f"{name} is packed, and damaged.") from None
