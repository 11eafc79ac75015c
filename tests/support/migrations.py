"""Create a test database in an earlier format."""

from __future__ import annotations

from alembic import command
from alembic.config import Config

from app.history.database import Database
from app.history.upgrade import MIGRATIONS

_TEXTS = ("scenario", "scenario_text", "core_version", "created_at", "error", "digest")
_NUMBERS = ("seed", "speed", "reached_us", "first_seq", "head_seq", "head_us", "bytes", "violations")
RUN_ROW = dict.fromkeys(_TEXTS, "") | dict.fromkeys(_NUMBERS, 0) | {"state": "stored", "playing": False}
"""The required columns of a run in every format, except `run` and `opened_at`."""


def migrate(database: Database, revision: str) -> None:
    """Apply the migrations up to `revision`."""
    with database.durable.begin() as connection:
        config = Config(attributes={"connection": connection})
        config.set_main_option("script_location", str(MIGRATIONS))
        command.upgrade(config, revision)
