"""Connections: SQLite in WAL mode or PostgreSQL, with a durable and a relaxed way to commit."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import wraps
from pathlib import Path
from typing import Any, ParamSpec, TypeVar

import gevent
from gevent.local import local
from gevent.monkey import is_module_patched
from sqlalchemy import Connection, Engine, create_engine, event, make_url
from sqlalchemy.engine import ExceptionContext
from sqlalchemy.exc import DatabaseError as Unusable
from sqlalchemy.exc import DataError, IntegrityError, InterfaceError, ProgrammingError, SQLAlchemyError

from app.history.files import Files, create_private, file_of, restrict_to_owner
from app.history.upgrade import Unfit, upgrade
from app.vocabulary.problem import Problem
from app.words import word

P = ParamSpec("P")
T = TypeVar("T")

LOCK_S = 0.05
"""How long a write waits for another program's lock: all viewers wait with it. Who can wait longer asks again."""
PROMPT = {"connect_timeout": 3, "tcp_user_timeout": 5_000, "keepalives_idle": 5, "keepalives_interval": 2}
"""A server of PostgreSQL that has gone without a word is given up after some seconds, not after a quarter of an hour."""


INCREMENTAL_VACUUM = 2
SHRINK_PAGES = 250
"""Pages of 4 KiB that are given back at a time: some milliseconds of work."""
ANSWER_S = 5.0
PASSING = ("is locked", "is busy", "starting up", "shutting down", "lock timeout")
PATIENCE_S = 15.0
"""So long somebody waits who has asked for something."""
BACKGROUND_S = 3_600.0
"""So long work in the background waits with what it has found."""
PAUSE_S = 0.1


class DatabaseError(Exception):
    """The database cannot be used. One sentence that says what to do."""


class DatabaseSilent(Problem, OSError):
    """The database did not do what it was asked now; later it may. Its text says why.

    passing: it says itself that it is a matter of time: another program has it locked, or it is starting.
    """

    code, status = "database-silent", 503
    passing = False

    @property
    def fields(self) -> dict[str, Any]:
        return {"problem": str(self).rstrip(".")}

    @property
    def sentence(self) -> str:
        return word("refused", self.code, self.fields)


class Database:
    """Two engines on one database. Both raise DatabaseSilent for whatever is no fault of the question.

    durable: a commit is on the disk when it returns.
    relaxed: a power cut may lose the last commits, never the order.
    guard: raises DatabaseSilent if another server has taken the database over.
    """

    def __init__(self, url: str) -> None:
        self.url = url
        self.durable = _engine(url, durable=True)
        self.relaxed = _engine(url, durable=False)
        event.listen(self.durable, "begin", lambda _connection: self.look())
        path = file_of(url)
        self._files = None if path is None else Files(path)
        self.guard: Callable[[], None] = lambda: None

    def look(self) -> None:
        """See that the database is still ours, and in the files that were opened. Whatever is durable begins with this.

        Raises: DatabaseSilent.
        """
        self.guard()
        if self._files is not None and (problem := self._files.problem()):
            raise DatabaseSilent(problem)

    def upgrade(self) -> None:
        """Bring the tables up to date.

        Raises: DatabaseError.
        """
        try:
            patiently(self._upgrade, only_passing=True)
        except (Unfit, SQLAlchemyError, OSError) as error:
            raise self.unusable(error) from error

    def _upgrade(self) -> None:
        with self.durable.connect() as connection:
            upgrade(connection)
        if self._files is not None:
            self._files.watch(self.relaxed)

    @contextmanager
    def reading(self) -> Iterator[Connection]:
        """For short questions, which the loop of the runs may ask. Raises: DatabaseSilent."""
        with promptly(), self.relaxed.connect() as connection:
            yield connection

    @contextmanager
    def writing(self) -> Iterator[Connection]:
        """A short, durable transaction. Raises: DatabaseSilent."""
        with promptly(), self.durable.begin() as connection:
            yield connection

    def shrink(self) -> None:
        """Give some of the room that deleted rows took back to the disk. Called often, it gives back all of it.

        PostgreSQL does this by itself.
        """
        if self._files is None:
            return
        with self.relaxed.connect() as connection:
            driver: Any = connection.connection.driver_connection
            # `execute` would do one step of it, a single page.
            driver.executescript(f"PRAGMA incremental_vacuum({SHRINK_PAGES})")

    def unusable(self, error: Exception) -> DatabaseError:
        """What to tell whoever wanted to start with this database."""
        problem = str(error) if isinstance(error, Unfit) else reason(error.__cause__ or error)
        shown = make_url(self.url).render_as_string(hide_password=True)
        return DatabaseError(
            f"The database {shown} cannot be used ({problem}); set SYNOD_DATABASE_URL to one that can."
        )

    def dispose(self) -> None:
        """Close every connection."""
        if self._files is not None:
            self._files.release()
        self.durable.dispose()
        self.relaxed.dispose()


_alarms = local()
"""Those set in this greenlet: the innermost `promptly` answers for all, since only there it is known what was asked."""


@contextmanager
def promptly() -> Iterator[None]:
    """What is asked of the database inside has some seconds: a server that hangs must not hold the loop of the runs.

    Put it around a transaction, not around work of our own, which would count too.
    Where threads serve instead of greenlets, only the limits of the connection count. Raises: DatabaseSilent.
    """
    if not is_module_patched("select"):
        yield
        return
    before: tuple[gevent.Timeout, ...] = getattr(_alarms, "set", ())
    limit, over = gevent.Timeout(ANSWER_S), False
    _alarms.set = alarms = (*before, limit)
    try:
        with limit:
            try:
                yield
            finally:
                over = any(not alarm.pending for alarm in alarms)
    except BaseException as error:
        # A driver that is interrupted may say something else on its way out.
        if over and (isinstance(error, Exception) or error in alarms):
            raise DatabaseSilent(f"The database does not answer within {ANSWER_S:g} s.") from None
        raise
    finally:
        _alarms.set = before


def patiently(work: Callable[[], T], only_passing: bool = False, patience_s: float = PATIENCE_S) -> T:
    """Ask again for some time while the database is silent; others run between. Never in the loop of the runs.

    Raises: DatabaseSilent, and whatever else `work` raises.
    """
    until_s = time.monotonic() + patience_s
    while True:
        try:
            return work()
        except DatabaseSilent as error:
            if time.monotonic() > until_s or (only_passing and not error.passing):
                raise
        time.sleep(PAUSE_S)


def patient(patience_s: float) -> Callable[[Callable[P, T]], Callable[P, T]]:
    """For a method that is called `patiently`, and again as a whole."""

    def made(method: Callable[P, T]) -> Callable[P, T]:
        @wraps(method)
        def asked(*arguments: P.args, **options: P.kwargs) -> T:
            return patiently(lambda: method(*arguments, **options), patience_s=patience_s)

        return asked

    return made


def _engine(url: str, durable: bool) -> Engine:
    parsed = make_url(url)
    if parsed.get_backend_name() != "sqlite":
        options = f"-c synchronous_commit={'on' if durable else 'off'} -c timezone=UTC"
        try:
            engine = create_engine(parsed, pool_pre_ping=True, connect_args={"options": options, **PROMPT})
        except ModuleNotFoundError:
            raise DatabaseError(
                "SYNOD_DATABASE_URL names a PostgreSQL database, and its driver is not installed: "
                "it comes with Synod's extra `postgres`."
            ) from None
        event.listen(engine, "handle_error", _on_error)
        return engine
    return _sqlite_engine(url, durable)


def _sqlite_engine(url: str, durable: bool) -> Engine:
    parsed = make_url(url)
    if parsed.database and parsed.database != ":memory:":
        try:
            Path(parsed.database).parent.mkdir(parents=True, exist_ok=True)
        except OSError as error:
            raise DatabaseError(
                f"The folder of the database {parsed.database} cannot be made ({error.strerror}); "
                "set SYNOD_DATABASE_URL to a path that can be written."
            ) from error
    engine = create_engine(parsed, connect_args={"timeout": LOCK_S, "check_same_thread": False})
    event.listen(engine, "handle_error", _on_error)

    if (path := file_of(url)) is not None:
        event.listen(engine, "do_connect", lambda *_: create_private(path))

    @event.listens_for(engine, "connect")
    def _on_connect(connection: Any, _record: Any) -> None:
        cursor = connection.cursor()
        # SQLite has resolved symbolic links and `file:` URIs in this path. It is empty for a database in memory.
        if opened := cursor.execute("PRAGMA database_list").fetchone()[2]:
            restrict_to_owner(Path(opened))
        # Setting this again would take the write lock, and fail a reader while another connection writes.
        if cursor.execute("PRAGMA auto_vacuum").fetchone()[0] != INCREMENTAL_VACUUM:
            cursor.execute("PRAGMA auto_vacuum=INCREMENTAL")
        cursor.execute("PRAGMA journal_mode=WAL")
        cursor.execute(f"PRAGMA synchronous={'FULL' if durable else 'NORMAL'}")
        cursor.execute("PRAGMA foreign_keys=ON")
        cursor.close()

    return engine


def _on_error(context: ExceptionContext) -> None:
    """A question that can never be answered stays SQLAlchemy's own error: that is a bug of ours."""
    error = context.sqlalchemy_exception
    if isinstance(error, DataError | IntegrityError | ProgrammingError):
        return
    if isinstance(error, Unusable | InterfaceError):
        silent = DatabaseSilent(f"The database does not answer: {reason(error)}.")
        silent.passing = any(word in str(error) for word in PASSING)
        raise silent from context.original_exception


def reason(error: BaseException) -> str:
    """The first line of what the database itself says."""
    said = str(getattr(error, "orig", None) or error).strip()
    return said.splitlines()[0].rstrip(".") if said else type(error).__name__
