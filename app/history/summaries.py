"""Keep each run's summary in the database. An update reads only the entries that were recorded since the last one."""

from __future__ import annotations

from typing import Any

import msgspec
from sqlalchemy import delete, func, insert, select, update

from app.checking.verdict import INVALID, Verdict
from app.formats.chunks import unpack
from app.history import models
from app.history.archive import Archive, StoredRun
from app.history.batching import QueryBudget
from app.history.database import query_timeout
from app.history.lineage import GONE, segments
from app.history.models import Run, Summary, SummaryLine
from app.history.reader import Reader
from app.history.search_terms import index_words
from app.i18n.language import ENGLISH, LANGUAGES, use_locale
from app.world.report.lines import Line
from app.world.report.reporter import Reporter
from app.world.report.text import LINES_MAX, line_text, summary_report
from app.world.wire import decode_entry

BATCH_LINES = 200
"""Progress is stored whenever this many lines have changed."""


class Progress(msgspec.Struct):
    """A reporter that has read the log up to an entry."""

    reporter: Reporter
    last_seq: int = -1
    last_us: int = 0


class _Scenario(msgspec.Struct):
    protocol: str = ""


class Summaries:
    """Several processes may update the same summary: the first to store its progress wins."""

    def __init__(self, archive: Archive, reader: Reader) -> None:
        self._archive, self._database, self._reader = archive, archive.database, reader

    def update_all(self, budget: QueryBudget, owners: list[str] | None = None) -> int:
        """Update the summaries, the shortest backlog first. Return how many the budget did not suffice for."""
        unread = Run.head_seq - func.coalesce(Summary.last_seq, -1)
        query = select(Run.run).outerjoin(Summary).where(Run.state != GONE, unread > 0).order_by(unread)
        with self._database.reading() as connection:
            stale = connection.scalars(query if owners is None else query.where(Run.owner.in_(owners))).all()
        for done, run in enumerate(stale):
            stored = self._archive.get(run)
            is_behind = stored is not None and self.update(stored, budget).last_seq < stored.head_seq
            if not budget.checkpoint():
                return len(stale) - done - (not is_behind)
        return 0

    def update(self, run: StoredRun, budget: QueryBudget) -> Progress:
        """Read a run's new entries, for as long as the budget lasts."""
        progress = self._load(run.run)
        while (from_seq := progress.last_seq) < run.head_seq:
            self._read(run.run, progress, budget)
            if progress.last_seq == from_seq:
                break
            self._add_violations(run.run, progress)
            if not self._store(run, progress, from_seq, budget):
                progress = self._load(run.run)
            if progress.last_seq <= from_seq or not budget.checkpoint():
                break
        return progress

    def report(self, run: StoredRun, now_us: int, budget: QueryBudget) -> dict[str, Any]:
        """Return `summary_report` with `complete`, which is false if the budget ended first. Ask again to continue."""
        progress = self.update(run, budget)
        query = (
            select(SummaryLine.kind, func.count())
            .where(SummaryLine.run == run.run)
            .group_by(SummaryLine.kind)
        )
        with self._database.reading() as connection:
            counts = connection.execute(query).all()
        lines = [line for kind, _ in counts for line in self.lines(run.run, (kind,), LINES_MAX)]
        omitted = sum(max(0, count - LINES_MAX) for _, count in counts)
        complete = progress.last_seq >= run.head_seq or budget.checkpoint()
        until_us = now_us if complete else progress.last_us
        return summary_report(progress.reporter, until_us, _protocol(run), lines, omitted) | {
            "complete": complete
        }

    def lines(self, run: str, kinds: tuple[str, ...], limit: int, newest: bool = False) -> list[Line]:
        """Return the oldest or newest stored lines of these kinds."""
        table = SummaryLine
        query = select(*(getattr(table, name) for name in Line.__struct_fields__))
        query = query.where(table.run == run, table.kind.in_(kinds)).limit(limit)
        with self._database.reading() as connection:
            rows = connection.execute(query.order_by(table.number.desc() if newest else table.number)).all()
        return [Line(**{**row._asdict(), "fields": msgspec.json.decode(row.fields)}) for row in rows]

    def _load(self, run: str) -> Progress:
        query = select(Summary.state, Summary.last_seq, Summary.last_us).where(Summary.run == run)
        with self._database.reading() as connection:
            row = connection.execute(query).first()
        if row is None:
            return Progress(Reporter(10_000_000))
        return Progress(Reporter.from_json(row.state), row.last_seq, row.last_us)

    def _read(self, run: str, progress: Progress, budget: QueryBudget) -> None:
        reporter = progress.reporter
        for chunk in self._reader.chunks(run, progress.last_seq + 1):
            if chunk.first_seq > progress.last_seq + 1:
                keyframe = self._reader.starting_keyframe(run, chunk.first_seq)
                if keyframe.seq > progress.last_seq:
                    state = msgspec.msgpack.decode(keyframe.view)
                    reporter.skip_to(keyframe.seq, keyframe.at_us, state, progress.last_us)
                    progress.last_seq, progress.last_us = keyframe.seq, keyframe.at_us
                return
            reporter.read(
                [entry for entry in map(decode_entry, unpack(chunk.data)) if entry.seq > progress.last_seq]
            )
            progress.last_seq, progress.last_us = chunk.last_seq, chunk.last_us
            if len(reporter.lines) >= BATCH_LINES or not budget.checkpoint():
                return

    def _add_violations(self, run: str, progress: Progress) -> None:
        table, reporter = models.Verdict, progress.reporter
        query = select(table).where(table.verdict == INVALID, table.seq <= progress.last_seq)
        with self._database.reading() as connection:
            parts = segments(connection, run)
        while parts:
            new = query.where(
                parts[0].condition(table, table.seq), table.check.not_in(reporter.context.violated)
            )
            with self._database.reading() as connection:
                row = connection.execute(new.order_by(table.seq).limit(1)).first()
            if row is None:
                del parts[0]
                continue
            verdict = Verdict(
                row.check, INVALID, row.seq, (), row.code, msgspec.json.decode(row.fields), row.assumption
            )
            wire = next(self._reader.wire_entries(run, row.seq), None)
            reporter.add_verdict(verdict, msgspec.msgpack.decode(wire)[1] if wire else progress.last_us)

    def _store(self, run: StoredRun, progress: Progress, from_seq: int, budget: QueryBudget) -> bool:
        """Store the progress since `from_seq`, unless the run was deleted or another update came first."""
        changed, rows = progress.reporter.lines, []
        progress.reporter.lines = {}
        protocol = _protocol(run)
        for line in filter(None, changed.values()):
            rows.append(_line_row(run.run, line, protocol))
            budget.checkpoint()
        state = progress.reporter.to_json()
        summary = {"run": run.run, "last_seq": progress.last_seq, "last_us": progress.last_us, "state": state}
        lock = update(Run).where(Run.run == run.run, Run.state != GONE).values(bytes=Run.bytes)
        with query_timeout(), self._database.relaxed.begin() as connection:
            if not connection.execute(lock).rowcount:
                return False
            if connection.scalar(select(Summary.last_seq).where(Summary.run == run.run)) not in (
                None,
                from_seq,
            ):
                return False
            connection.execute(delete(Summary).where(Summary.run == run.run))
            connection.execute(insert(Summary), summary)
            connection.execute(
                delete(SummaryLine).where(SummaryLine.run == run.run, SummaryLine.number.in_(changed))
            )
            if rows:
                connection.execute(insert(SummaryLine), rows)
        return True


def _protocol(run: StoredRun) -> str:
    return msgspec.json.decode(run.scenario_text, type=_Scenario).protocol


def _line_row(run: str, line: Line, protocol: str) -> dict[str, Any]:
    texts = {}
    for language in LANGUAGES:
        with use_locale(language):
            texts[language] = line_text(line, protocol)
    return msgspec.structs.asdict(line) | {
        "run": run,
        "node": line.fields.get("node", ""),
        "role": line.fields.get("role", ""),
        "occurrences": line.fields.get("command", line.fields).get("count", 1),
        "fields": msgspec.json.encode(line.fields).decode(),
        "text": texts[ENGLISH],
        "words": index_words(line, texts.values()),
    }
