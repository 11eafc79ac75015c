"""Allow only one server per database. Two would continue the same run differently and interleave their logs.

Invariant: while a server runs, no other process starts serving or migrates its database, by whatever path it names
the file. A server that has lost the lock to another one stores no command.
"""

from __future__ import annotations

__lazy_modules__ = ["filelock", "urllib.request"]  # A command that only reads takes no lock.

import errno
import os
import sys
import threading
import time
from collections.abc import Callable
from contextlib import ExitStack, suppress
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit
from urllib.request import url2pathname

from filelock import FileLock, Timeout
from sqlalchemy import Connection, make_url, text

from app.history.database import Database, DatabaseError, DatabaseUnavailableError, query_timeout
from app.history.files import create_private
from app.i18n import translate

WAIT_S = 3.0
"""How long to wait for the previous server to exit during a restart."""
POLL_S = 0.1
SQLITE_BYTE = 0x4000_0300
"""The locked byte of a SQLite file. It follows those that SQLite locks, in the page that never holds data."""
POSTGRES_KEY = 0x53594E4F44
"""The advisory lock's key: "SYNOD" in ASCII."""
SET_NAME = "SELECT set_config('application_name', :name, false)"
HOLDER = """
    SELECT application_name FROM pg_locks JOIN pg_stat_activity USING (pid)
    WHERE locktype = 'advisory' AND granted AND (classid::bigint << 32) + objid::bigint = :key
"""


class DatabaseInUseError(DatabaseError):
    """Another server holds the database. The message says which one, and what to do."""


def lock_database(database: Database, address: str = "") -> Callable[[], None]:
    """Lock the database until the returned function is called or the process exits.

    address: this server's address, shown to other servers that try to take the lock.
    Raises DatabaseError, including DatabaseInUseError.
    """
    url = make_url(database.url)
    identity = f"process {os.getpid()}{f', {address}' if address else ''}"
    try:
        if url.get_backend_name() != "sqlite":
            return _lock_postgres(database, identity)
        name = url.database or ":memory:"
        if name.startswith("file:") and "uri" in url.query:
            name = url2pathname(urlsplit(name).path)
        if name == ":memory:" or url.query.get("mode") == "memory":
            return lambda: None
        return _lock_sqlite(database, Path(name), identity)
    except OSError as error:
        raise database.startup_error(error) from error


def upgrade_unless_served(database: Database) -> None:
    """Apply pending migrations from outside a server. Raises DatabaseError, including DatabaseInUseError."""
    if not database.is_current():
        try:
            with ExitStack() as stack:
                stack.callback(lock_database(database))
                database.upgrade()
            database.guard = lambda: None  # PostgreSQL's would take the lock again.
        except DatabaseInUseError:
            if not database.is_current():  # The holder may have applied them meanwhile.
                raise
    database.upgrade()


def _lock_sqlite(database: Database, path: Path, identity: str) -> Callable[[], None]:
    """Lock a file beside the database, which names the holder, and then the database.

    The second lock belongs to the inode, so it also holds through links, and if the first file is deleted.
    """
    with ExitStack() as stack:
        stack.callback(_lock_file(database, Path(f"{path}.lock"), identity))
        create_private(path)
        descriptor = os.open(path, os.O_RDWR)
        stack.callback(os.close, descriptor)
        # Closing any descriptor of a file drops all of this process's locks on it, so SQLite must be done first.
        stack.callback(database.dispose)
        until = time.monotonic() + WAIT_S
        while not _try_lock_byte(descriptor):
            if time.monotonic() > until:
                raise _in_use_error(database, "")
            time.sleep(POLL_S)

        def ensure_held() -> None:
            # On Unix, SQLite unlocks the whole file whenever none of its connections has the write-ahead log open.
            if sys.platform != "win32" and not _try_lock_byte(descriptor):
                raise DatabaseUnavailableError(str(_in_use_error(database, "")))

        stack.callback(setattr, database, "guard", database.guard)
        database.guard = ensure_held
        return stack.pop_all().close


def _try_lock_byte(descriptor: int) -> bool:
    """Lock `SQLITE_BYTE`, or return False if another process has. Raises OSError."""
    try:
        if sys.platform == "win32":
            import msvcrt

            os.lseek(descriptor, SQLITE_BYTE, os.SEEK_SET)
            msvcrt.locking(descriptor, msvcrt.LK_NBLCK, 1)
        else:
            import fcntl

            fcntl.lockf(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB, 1, SQLITE_BYTE)
    except OSError as error:
        if error.errno not in (errno.EACCES, errno.EAGAIN):
            raise
        return False
    return True


def _lock_file(database: Database, path: Path, identity: str) -> Callable[[], None]:
    lock = FileLock(path, timeout=WAIT_S, thread_local=False)
    try:
        lock.acquire(poll_interval=POLL_S)
    except Timeout:
        holder = ""
        with suppress(OSError):  # Windows does not allow reading a locked file.
            holder = path.read_text("utf-8")
        raise _in_use_error(database, holder) from None
    with suppress(OSError):
        path.write_text(identity, "utf-8")
    return lambda: lock.release(force=True)


def _lock_postgres(database: Database, identity: str) -> Callable[[], None]:
    lock = PostgresLock(database, identity)
    until = time.monotonic() + WAIT_S
    while (holder := lock.try_acquire()) is not None:
        if time.monotonic() > until:
            raise _in_use_error(database, holder)
        time.sleep(POLL_S)
    database.guard = lock.ensure_held
    return lock.release


class PostgresLock:
    """A PostgreSQL advisory lock. It ends with its connection, so after a disconnect it is retaken before any write."""

    def __init__(self, database: Database, identity: str) -> None:
        self._database, self._identity = database, identity
        self._connection: Connection | None = None  # Set only once it holds the lock.
        self._checking = threading.Lock()

    def try_acquire(self) -> str | None:
        """Take the lock and return None, or return a description of its holder. Raises DatabaseUnavailableError."""
        with query_timeout():
            connection = self._database.relaxed.connect()
            try:
                connection.execute(text(SET_NAME), {"name": self._identity})
                if not connection.scalar(text("SELECT pg_try_advisory_lock(:key)"), {"key": POSTGRES_KEY}):
                    return str(connection.scalar(text(HOLDER), {"key": POSTGRES_KEY}) or "")
                connection.commit()
                self._connection = connection
                return None
            finally:
                if self._connection is not connection:
                    _discard(connection)

    def ensure_held(self) -> None:
        """Check the connection without a round trip, and retake a lost lock. Raises DatabaseUnavailableError."""
        with self._checking:
            if self._connection is not None and _is_open(self._connection):
                return
            self.release()
            if (holder := self.try_acquire()) is not None:
                raise DatabaseUnavailableError(str(_in_use_error(self._database, holder)))

    def release(self) -> None:
        """Release the lock."""
        connection, self._connection = self._connection, None
        if connection is not None:
            _discard(connection)


def _is_open(connection: Connection) -> bool:
    try:
        driver: Any = connection.connection.driver_connection
        # A server that ends a session sends an error first, so only the second read reaches the end of the stream.
        driver.pgconn.consume_input()
        driver.pgconn.consume_input()
    except Exception:
        return False
    return True


def _discard(connection: Connection) -> None:
    """Close a connection instead of returning it to the pool, where it would keep the lock."""
    with suppress(Exception):
        connection.invalidate()
        connection.close()


def _in_use_error(database: Database, holder: str) -> DatabaseInUseError:
    shown = make_url(database.url).render_as_string(hide_password=True)
    return DatabaseInUseError(translate("error-database-in-use", database=shown, holder=holder))
