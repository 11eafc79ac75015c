"""Storage for searches and findings, so that they can be resumed and opened later."""

from __future__ import annotations

import secrets
from collections.abc import Iterable
from typing import Any

import msgspec
from sqlalchemy import delete, insert, select, update
from sqlalchemy.exc import IntegrityError

from app.history.database import BACKGROUND_RETRY_S, REQUEST_RETRY_S, Database, with_retry
from app.history.models import Finding, Search
from app.history.timestamps import utc_now

ALPHABET = "23456789abcdefghjkmnpqrstuvwxyz"
SEARCHES_KEPT = 200
COUNTERS = ("next_seed", "seeds_done", "violations", "entries", "virtual_us", "wall_ms", "incomplete")


class StoredSearch(msgspec.Struct, frozen=True):
    """A row of the `search` table; see `models.Search`."""

    search: str
    scenario: str
    scenario_text: str
    switch: str
    core_version: str
    created_at: str
    state: str
    error: str
    until_found: bool
    first_seed: int
    seeds: int
    next_seed: int
    seeds_done: int
    violations: int
    entries: int
    virtual_us: int
    wall_ms: int
    incomplete: int
    first_incomplete: str


class StoredFinding(msgspec.Struct, frozen=True):
    """A row of the `finding` table; see `models.Finding`.

    Attributes:
        shrunk: None if it has not been shrunk.
    """

    finding: str
    search: str
    seed: int
    created_at: str
    content: dict[str, Any]
    shrunk: dict[str, Any] | None


COLUMNS = [getattr(Search, field) for field in StoredSearch.__struct_fields__]
FINDING_COLUMNS = [getattr(Finding, field) for field in StoredFinding.__struct_fields__]


def new_id() -> str:
    """Generate an ID of eight characters, avoiding easily confused ones."""
    return "".join(secrets.choice(ALPHABET) for _ in range(8))


class Searches:
    """The tables `search` and `finding`. Only the newest `SEARCHES_KEPT` searches are kept."""

    def __init__(self, database: Database) -> None:
        self._engine, self._reading, self.snapshot = database.relaxed, database.reading, database.snapshot

    @with_retry(REQUEST_RETRY_S)
    def create(self, **columns: Any) -> StoredSearch:
        """Create a search from scenario, scenario_text, switch, core_version, until_found, first_seed and seeds."""
        row = {"search": new_id(), "created_at": utc_now(), "next_seed": columns["first_seed"], **columns}
        with self._engine.begin() as connection:
            connection.execute(insert(Search), row)
            kept = select(Search.search).order_by(Search.created_at.desc()).limit(SEARCHES_KEPT)
            names = list(connection.execute(kept).scalars())
            connection.execute(delete(Search).where(Search.search.not_in(names)))
        stored = self.get(row["search"])
        assert stored is not None
        return stored

    def get(self, search: str) -> StoredSearch | None:
        """Return a search, or None."""
        return self._first(select(*COLUMNS).where(Search.search == search))

    def newest(self, limit: int = 50) -> list[StoredSearch]:
        """Return recent searches, newest first."""
        query = select(*COLUMNS).order_by(Search.created_at.desc()).limit(limit)
        with self._reading() as connection:
            return [StoredSearch(*row) for row in connection.execute(query)]

    def unfinished(self, scenario_text: str, switch: str, core_version: str) -> StoredSearch | None:
        """Return the newest unfinished search with the same scenario text, planted bug and simulation version."""
        query = (
            select(*COLUMNS)
            .where(Search.scenario_text == scenario_text, Search.switch == switch)
            .where(Search.core_version == core_version, Search.state != "done")
            .order_by(Search.created_at.desc())
            .limit(1)
        )
        return self._first(query)

    def stopped(self, scenario: str, switch: str) -> StoredSearch | None:
        """Return the newest unfinished search with these names, even if their definitions have changed since."""
        query = (
            select(*COLUMNS)
            .where(Search.scenario == scenario, Search.switch == switch, Search.state != "done")
            .order_by(Search.created_at.desc())
            .limit(1)
        )
        return self._first(query)

    def _first(self, query: Any) -> StoredSearch | None:
        with self._reading() as connection:
            row = connection.execute(query).one_or_none()
        return None if row is None else StoredSearch(*row)

    @with_retry(BACKGROUND_RETRY_S)
    def save(
        self, search: str, state: str, error: str = "", first_incomplete: str = "null", **counters: int
    ) -> None:
        """Save a search's progress.

        Args:
            counters: Any of `COUNTERS`.
        """
        assert set(counters) <= set(COUNTERS), f"{sorted(counters)} are not all counters of a search"
        with self._engine.begin() as connection:
            query = update(Search).where(Search.search == search)
            connection.execute(
                query.values(state=state, error=error, first_incomplete=first_incomplete, **counters)
            )

    @with_retry(REQUEST_RETRY_S)
    def mark_stopped(self) -> None:
        """Mark all running searches as stopped. Called at server startup."""
        with self._engine.begin() as connection:
            connection.execute(update(Search).where(Search.state == "running").values(state="stopped"))

    @with_retry(BACKGROUND_RETRY_S)
    def add(self, search: str, contents: Iterable[dict[str, Any]]) -> None:
        """Store findings, at most one per seed."""
        for content in contents:
            row = {"finding": new_id(), "search": search, "seed": content["seed"], "created_at": utc_now()}
            try:
                with self._engine.begin() as connection:
                    connection.execute(insert(Finding), {**row, "content": _text(content)})
            except IntegrityError:
                pass  # A resumed search tried this seed again.

    def findings(self, search: str, limit: int = 100) -> list[StoredFinding]:
        """Return a search's findings in seed order."""
        query = select(*FINDING_COLUMNS).where(Finding.search == search).order_by(Finding.seed).limit(limit)
        with self._reading() as connection:
            return [_finding(row) for row in connection.execute(query)]

    def finding(self, finding: str) -> StoredFinding | None:
        """Return a finding, or None."""
        query = select(*FINDING_COLUMNS).where(Finding.finding == finding)
        with self._reading() as connection:
            row = connection.execute(query).one_or_none()
        return None if row is None else _finding(row)

    @with_retry(BACKGROUND_RETRY_S)
    def save_shrunk(self, finding: str, content: dict[str, Any]) -> None:
        """Store the shrunk form of a finding."""
        with self._engine.begin() as connection:
            query = update(Finding).where(Finding.finding == finding)
            connection.execute(query.values(shrunk=_text(content)))


def _text(content: dict[str, Any]) -> str:
    return msgspec.json.encode(content).decode()


def _finding(row: Any) -> StoredFinding:
    finding, search, seed, created_at, content, shrunk = row
    return StoredFinding(
        finding,
        search,
        seed,
        created_at,
        msgspec.json.decode(content),
        msgspec.json.decode(shrunk) if shrunk else None,
    )
