"""Create a test database in the current or in an earlier format."""

from __future__ import annotations

from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory

from alembic import command
from alembic.config import Config

from app.history.database import Database
from app.history.files import create_private, file_of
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


@cache
def _migrated_file() -> bytes:
    with TemporaryDirectory() as folder:
        database = Database(f"sqlite:///{(file := Path(folder, 'template.sqlite'))}")
        database.upgrade()
        database.dispose()
        return file.read_bytes()


def migrated(url: str) -> str:
    """Create a missing SQLite database as a copy of a migrated one, which saves a tenth of a second. Return its URL."""
    if (file := file_of(url)) and not file.exists():
        file.parent.mkdir(parents=True, exist_ok=True)
        create_private(file)
        file.write_bytes(_migrated_file())
    return url
