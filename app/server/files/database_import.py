"""Import another server's database: its runs, their results and its classes."""

from __future__ import annotations

from collections.abc import Callable, Generator
from contextlib import closing
from functools import partial

from app.experiments.workers.tasks import Task
from app.history.archive import Archive
from app.history.lineage import has_whole_log
from app.history.run_file import RunFileError
from app.history.talks import Talks
from app.history.transfer import Transfer
from app.i18n import translate
from app.runs.info import origin_text
from app.runs.registry import new_run_id
from app.scenarios import stored_scenario
from app.server.control import RunControl

DATABASE_BYTES_MIN, RETENTION_FACTOR = 200_000_000, 3
"""A database may have this size, or this multiple of `SYNOD_RETAIN_BYTES`, which leaves out talks and commands."""

ReplaceClasses = Callable[[Callable[[str], None]], None]
"""Calls a function that stores classes with a given lecturer's token, and then serves the last of them."""


def database_bytes_max(retain_bytes: int) -> int:
    return max(DATABASE_BYTES_MIN, RETENTION_FACTOR * retain_bytes)


class DatabaseImport:
    """The steps of one import. They raise SynodError, and the last must be followed by `transfer.close`."""

    def __init__(self, runs: RunControl, source: Archive) -> None:
        self._throttle = runs.reader.throttle
        self.transfer = Transfer(source.database, runs.archive, new_run_id, partial(_check_run, source))
        if (needed := self.transfer.retained_bytes()) > runs.settings.retain_bytes:
            raise RunFileError(translate("error-import-over-retention", needed=str(needed * 5 // 4)))

    def copy_run(self, run: str) -> Task[str]:
        """Copy one of `transfer.runs`, and return its ID on this server."""
        yield from self._throttled(self.transfer.copy_run(run))
        return self.transfer.id_of(run)

    def copy_results(self) -> Task[None]:
        return self._throttled(self.transfer.copy_results())

    def _throttled(self, steps: Generator[None]) -> Task[None]:
        budget = self._throttle.begin()
        with closing(steps):
            for _ in steps:
                budget.checkpoint()
                yield ()


def _check_run(source: Archive, run: str) -> None:
    """Decode what lists and pages read of a run, so that a damaged one cannot break them."""
    stored = source.get(run)
    assert stored is not None
    stored_scenario(stored.scenario_text)
    origin_text(stored.origin)
    source.commands(run)
    talks = Talks(source.database)
    if (held := talks.get(run, images=())).talk and held.run == run:
        held.talk.image_bytes(talks.image_sizes(run))
    with source.database.reading() as connection:
        if not has_whole_log(connection, run, stored.first_seq, stored.head_seq):
            raise LookupError(run)
