"""Read stored summaries and the SQL views."""

from __future__ import annotations

import re
from typing import Any

from sqlalchemy import text

from app import ROOT
from app.history.archive import Archive
from app.history.batching import QueryBudget, QueryThrottle
from app.history.reader import Reader
from app.history.summaries import Summaries

GUIDE = (ROOT / "docs/reference/storage.md").read_text("utf-8")
DOCUMENTED_QUERIES = dict(re.findall(r"^-- (.+)\n([^;]+);", GUIDE, re.MULTILINE))
"""By question."""
DOCUMENTED_VIEWS = dict(re.findall(r"^\| `(synod_\w+)` \| `(.+)` \|", GUIDE, re.MULTILINE))
"""The columns of each view, separated by commas."""


def budget(limit_s: float = float("inf")) -> QueryBudget:
    return QueryThrottle(sleep=lambda _seconds: None).begin(limit_s)


def report(archive: Archive, run: str, limit_s: float = float("inf")) -> dict[str, Any]:
    stored = archive.get(run)
    assert stored is not None
    return (
        Summaries(archive, Reader(archive.database)).report(stored, stored.head_us, budget(limit_s)).summary()
    )


def sql(archive: Archive, query: str) -> list[Any]:
    with archive.database.reading() as connection:
        return list(connection.execute(text(query)))
