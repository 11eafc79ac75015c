"""Copy the rows of another Synod's database into this one.

Invariant: nothing that this database has is changed, except a class without students, and a run appears whole or not
at all. A run keeps its ID unless that is taken.
"""

from __future__ import annotations

from collections.abc import Callable, Generator, Iterator
from contextlib import suppress
from importlib import import_module
from typing import Any, cast

import msgspec
from sqlalchemy import ColumnElement, Connection, Table, delete, exists, insert, select, true, update
from sqlalchemy.exc import SQLAlchemyError

from app.formats import zstd
from app.history import models
from app.history.archive import BATCH_CHARS, BATCH_ROWS, Archive
from app.history.database import Database, DatabaseUnavailableError, call_with_retry, query_timeout
from app.history.lineage import GONE, IS_DELETED, IS_TALK
from app.history.models import Base, Classroom, Run, RunNote, RunTalk, ShownRun, Student
from app.history.recording import PART_BYTES_MAX
from app.history.run_file import RunFileError
from app.i18n import translate

Row = dict[str, Any]


def _tables(*classes: type[Base]) -> list[Table]:
    return [cast("Table", one.__table__) for one in classes]


LEFT_BEHIND = _tables(models.DefaultRun, models.AudienceSession)
"""They say what a running server shows."""
RUN_TABLES = [
    table
    for table in Base.metadata.sorted_tables
    if "run" in table.c
    and any(key.target_fullname == "run.run" for key in table.c.run.foreign_keys)
    and table not in LEFT_BEHIND
]
RESULT_TABLES = _tables(
    models.Measurement, models.Search, models.Finding, models.Comparison,
    models.SeedResult, models.Link, models.Part, models.LinkPart,
)  # fmt: skip
CLASS_TABLES = _tables(
    Student, ShownRun, models.ClassQuestion,
    models.LessonProgress, models.StudentAnswer, models.ExerciseResult, models.ChallengeAttempt,
)  # fmt: skip
_COMPRESSED = _tables(models.Chunk, models.Keyframe)
_IS_BUILT_IN = Run.origin.startswith('{"code":"lesson"') | Run.origin.contains('"script":')


class Transfer:
    """Its methods raise RunFileError if the source is damaged, and DatabaseUnavailableError for the target.

    runs: the source's runs, oldest first, without the recordings of lessons and demos.
    new_id: returns an unused run ID. check: raises an error if this server cannot use one of the source's runs.
    """

    def __init__(
        self, source: Database, target: Archive, new_id: Callable[[], str], check: Callable[[str], None]
    ) -> None:
        self._source, self._archive, self._target = source, target, target.database
        self._new_id, self._check = new_id, check
        query = select(Run.run, _IS_BUILT_IN.label("is_built_in")).where(Run.state != GONE)
        alive = list(self._read(query.order_by(Run.created_at)))
        self.runs: list[str] = [row["run"] for row in alive if not row["is_built_in"]]
        with self._target.reading() as connection:
            self._taken = set(connection.scalars(select(Run.run)))
        self._built_in = [row["run"] for row in alive if row["is_built_in"] and row["run"] not in self._taken]
        self._visible = {*self.runs, *self._built_in}
        self._copied = {run: run for run in self.runs if run in self._taken and self._is_unchanged(run)}
        self._renamed = {run: new_id() for run in self.runs if run in self._taken and run not in self._copied}
        self._hidden: set[str] = set()
        self._bytes = 0

    def retained_bytes(self) -> int:
        """Return how much of the target will count towards the limit of retention after the import."""
        query = select(Run.run, Run.bytes).where(~IS_TALK)
        with self._target.reading() as connection:
            held = sum(row.bytes for row in connection.execute(query))
        return int(held + sum(row["bytes"] for row in self._read(query) if row["run"] not in self._copied))

    def _is_unchanged(self, run: str) -> bool:
        """Return whether the target has a run as the source has it, as after an earlier import."""
        log = select(Run.created_at, Run.first_seq, Run.head_seq, Run.digest, Run.name, Run.state == GONE)
        notes = select(RunNote).where(RunNote.run == run).order_by(RunNote.at_us)
        queries = log.where(Run.run == run), notes, select(RunTalk).where(RunTalk.run == run)
        with self._target.reading() as connection:
            return all(
                [row._asdict() for row in connection.execute(one)] == [*self._read(one)] for one in queries
            )

    # -- runs ---------------------------------------------------------------------------------------

    def copy_run(self, run: str) -> Generator[None]:
        """Copy a run after the ancestors that store a part of its log. Yields between transactions."""
        missing: dict[str, Row] = {}
        ancestor: str | None = run
        while ancestor is not None and ancestor not in self._copied:
            row = next(self._read(select(Run).where(Run.run == ancestor)), None)
            if row is None or ancestor in missing or not ancestor.isalnum():
                raise _damaged()
            missing[ancestor], ancestor = row, row["parent"]
        for row in reversed(missing.values()):
            try:
                yield from self._copy_rows(row)
            except (SQLAlchemyError, msgspec.MsgspecError, ValueError, LookupError, TypeError) as error:
                raise _damaged() from error

    def id_of(self, run: str) -> str:
        """Return the ID that a copied run has in the target."""
        return self._copied[run]

    def _copy_rows(self, row: Row) -> Generator[None]:
        """An ancestor that is deleted, or that the target has as a lesson, stays hidden until `close` deletes it."""
        run: str = row["run"]
        is_visible = run in self._visible
        if is_visible:
            self._check(run)
        copy = self._renamed.get(run, run) if is_visible else self._new_id()
        if copy in self._hidden:  # It has failed before.
            raise _damaged()
        hidden = {"run": copy, "parent": self._copied.get(row["parent"]), "state": GONE, "playing": False}
        hidden |= {
            "origin": self._renamed_origin(row["origin"]),
            "opened_at": row["opened_at"] or row["created_at"],
        }
        self._write(lambda connection: connection.execute(insert(Run), row | hidden))
        self._hidden.add(copy)
        for table in RUN_TABLES:
            yield from self._copy_table(table, table.c.run == run, {"run": copy})
        if is_visible:
            self._reveal(
                copy, "unloaded" if row["state"] in ("live", "halted") else row["state"], row["parent"]
            )
        self._copied[run] = copy
        self._bytes += row["bytes"]

    def _reveal(self, copy: str, state: str, parent: str | None) -> None:
        """List a copied run, unless the entries that it shares have been trimmed or deleted meanwhile."""
        with self._target.writing() as connection:
            for shared in self._read(select(Run.first_seq).where(Run.run == parent)):
                is_kept = (Run.run == self._copied[parent or ""]) & (Run.first_seq == shared["first_seq"])
                lock = update(Run).where(is_kept, ~IS_DELETED).values(bytes=Run.bytes)
                if not connection.execute(lock).rowcount:
                    raise RunFileError(translate("error-import-source-changed"))
            connection.execute(update(Run).where(Run.run == copy).values(state=state))
        self._hidden.remove(copy)

    def _renamed_origin(self, text: str) -> str:
        for run, copy in self._renamed.items():
            text = text.replace(f'"{run}"', f'"{copy}"')
        return text

    def close(self) -> None:
        """Delete the unfinished runs and the hidden ancestors, except for the entries that branches share."""
        for run in self._hidden:
            self._archive.delete(run)
        self._archive.retention.account(self._bytes)

    # -- everything else ----------------------------------------------------------------------------

    def copy_results(self) -> Generator[None]:
        """Copy the searches, comparisons, links and measurements, and the recordings that runs may refer to."""
        for run in self._built_in:
            with suppress(RunFileError):  # It can be recorded again.
                yield from self.copy_run(run)
        with self._source.writing() as connection:
            for job in (models.Search, models.Comparison):
                connection.execute(update(job).where(job.state == "running").values(state="stopped"))
        for table in RESULT_TABLES:
            yield from self._copy_table(table, true(), {})

    def count_students(self) -> int | None:
        """Return the number of students in all classes, or None if there is no class."""
        has_class = any(self._read(select(Classroom.number)))
        return len(list(self._read(select(Student.student)))) if has_class else None

    def copy_classes(self, lecturer_token: str) -> None:
        """Copy the classes in one transaction. The last takes the place of the current one, if that is empty.

        They get this server's `lecturer_token`, because the author of a file must not gain full access.
        """
        classes = list(self._read(select(Classroom).order_by(Classroom.number)))
        for row in classes:
            is_there = self._copied.get(row["projected_run"]) == row["projected_run"]
            row.update(lecturer_token=lecturer_token, projected_run=row["projected_run"] if is_there else "")
        with self._target.durable.begin() as connection:
            numbers = _add_classes(connection, classes)
            members = connection.execute(select(Student.student, Student.classroom)).all()
            in_use = {("student", row.student) for row in members} | {
                ("classroom", row.classroom) for row in members
            }
            for table in CLASS_TABLES:
                rows = [
                    row | {"classroom": numbers[row["classroom"]]} if "classroom" in row else row
                    for row in self._read(select(table))
                    if table is not ShownRun.__table__ or self._means_same_run(row["run"])
                ]
                stored = set(connection.execute(select(*table.primary_key)))
                rows = [
                    row for row in rows if tuple(row[key.name] for key in table.primary_key) not in stored
                ]
                if any((name, row.get(name)) in in_use for row in rows for name in ("student", "classroom")):
                    raise RunFileError(translate("error-import-class-differs"))
                _insert_missing(connection, table, rows)

    def _means_same_run(self, run: str) -> bool:
        """Return False if an ID has another run here, which a class must not be shown in its place."""
        return run not in self._taken or self._copied.get(run) == run

    # -- rows ---------------------------------------------------------------------------------------

    def _copy_table(self, table: Table, condition: ColumnElement[bool], changes: Row) -> Generator[None]:
        batch: list[Row] = []
        size = 0
        for row in self._read(select(table).where(condition)):
            if table in _COMPRESSED:
                zstd.decompress_start(row["data"], PART_BYTES_MAX)
            batch.append(row | changes)
            size += sum(len(value) for value in row.values() if isinstance(value, str | bytes))
            if size >= BATCH_CHARS or len(batch) >= BATCH_ROWS:
                self._write(lambda connection: _insert_missing(connection, table, batch))
                batch.clear()
                size = 0
                yield
        if batch:
            self._write(lambda connection: _insert_missing(connection, table, batch))
            yield

    def _read(self, query: Any) -> Iterator[Row]:
        try:
            with self._source.relaxed.connect() as connection:
                for row in connection.execute(query):
                    yield row._asdict()
        except (DatabaseUnavailableError, SQLAlchemyError) as error:
            raise _damaged() from error

    def _write(self, work: Callable[[Connection], object]) -> None:
        def attempt() -> None:
            self._target.check_ownership()
            with query_timeout(), self._target.relaxed.begin() as connection:
                work(connection)

        call_with_retry(attempt, only_transient=True)


def _add_classes(connection: Connection, classes: list[Row]) -> dict[int, int]:
    """Add the classes that are not there yet, and return the number of each by its number in the source."""
    known = dict(connection.execute(select(Classroom.join_code, Classroom.number)).all())
    if known and any(row["join_code"] not in known for row in classes):
        current = max(known.values())
        if connection.scalar(select(exists().where(Student.classroom == current))):
            raise RunFileError(translate("error-import-class-in-use"))
        connection.execute(delete(Classroom).where(Classroom.number == current))
        known = {code: number for code, number in known.items() if number != current}
    for row in classes:
        if row["join_code"] not in known:
            known[row["join_code"]] = number = max(known.values(), default=0) + 1
            connection.execute(insert(Classroom), row | {"number": number})
    return {row["number"]: known[row["join_code"]] for row in classes}


def _insert_missing(connection: Connection, table: Table, rows: list[Row]) -> None:
    if rows:
        dialect = import_module(f"sqlalchemy.dialects.{connection.dialect.name}")
        connection.execute(dialect.insert(table).on_conflict_do_nothing(), rows)


def _damaged() -> RunFileError:
    return RunFileError(translate("error-import-damaged"))
