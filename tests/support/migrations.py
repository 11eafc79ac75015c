"""Move a test database to another format."""

from __future__ import annotations

from alembic.config import Config

from app.history.database import Database
from app.history.upgrade import MIGRATIONS


def migrate(database: Database, step, revision: str) -> None:
    with database.durable.begin() as connection:
        config = Config(attributes={"connection": connection})
        config.set_main_option("script_location", str(MIGRATIONS))
        step(config, revision)
