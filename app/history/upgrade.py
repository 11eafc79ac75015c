"""Apply database migrations, with clear errors for incompatible databases."""

from __future__ import annotations

from pathlib import Path

from sqlalchemy import Connection, inspect, text

from app.history.models import Base
from app.i18n import translate

MIGRATIONS = Path(__file__).parent.parent.parent / "migrations"
POSTGRES_LOCK_TIMEOUT_S = 2
"""Other sessions queue behind a migration that waits for a lock. Autovacuum gives way after one second."""
_LOCK_HOLDERS = """
    SELECT DISTINCT pid, usename, application_name, state
    FROM pg_locks JOIN pg_stat_activity USING (pid) JOIN pg_class ON pg_class.oid = relation
    WHERE granted AND pid <> pg_backend_pid() AND pg_table_is_visible(relation)
        AND database = (SELECT oid FROM pg_database WHERE datname = current_database())
        AND (relname = ANY(:tables) OR starts_with(relname, 'synod_'))
    ORDER BY pid
"""


class IncompatibleDatabaseError(Exception):
    """Synod cannot use this database. The message is a clause that is embedded in a longer one."""


def upgrade(connection: Connection) -> None:
    """Migrate atomically, even if the process is killed. Raises IncompatibleDatabaseError or a database error."""
    on_sqlite = connection.dialect.name == "sqlite"
    if not on_sqlite:
        connection.exec_driver_sql(f"SET LOCAL lock_timeout = '{POSTGRES_LOCK_TIMEOUT_S}s'")
        encoding = connection.scalar(text("SHOW server_encoding"))
        if encoding != "UTF8":
            raise IncompatibleDatabaseError(translate("error-database-encoding", encoding=encoding))
    if is_current(connection):
        return
    # Importing Alembic and reading the scripts would slow every start.
    from alembic import command
    from alembic.config import Config
    from alembic.runtime.migration import MigrationContext
    from alembic.script import ScriptDirectory

    config = Config()
    config.set_main_option("script_location", str(MIGRATIONS))
    scripts = ScriptDirectory.from_config(config)
    known = {script.revision for script in scripts.walk_revisions()}
    current = MigrationContext.configure(connection).get_current_revision()
    if current is not None and current not in known:
        is_synod = inspect(connection).has_table("run")
        raise IncompatibleDatabaseError(
            translate("error-database-newer", revision=str(current), supported=scripts.get_current_head())
            if is_synod
            else translate("error-database-foreign")
        )
    if on_sqlite:
        # Python's sqlite3 driver does not begin a transaction before DDL statements.
        connection.rollback()
        connection.exec_driver_sql("BEGIN IMMEDIATE")
    if current is None:
        _drop_leftover_tables(connection)
    config.attributes["connection"] = connection
    command.upgrade(config, "head")
    connection.commit()


def lock_holders(connection: Connection) -> list[str]:
    """Describe the other PostgreSQL sessions that hold a lock on Synod's tables or views.

    Their queries are left out, because these may contain secrets. Only privileged users see another user's state.
    """
    rows = connection.execute(text(_LOCK_HOLDERS), {"tables": [*Base.metadata.tables, "alembic_version"]})
    return [
        translate(
            "error-database-session", pid=str(pid), user=user or "", application=name or "", state=state or ""
        )
        for pid, user, name, state in rows
    ]


def is_current(connection: Connection) -> bool:
    """Return whether the last migration is applied. A migration's file name starts with its revision."""
    if not inspect(connection).has_table("alembic_version"):
        return False
    head = max(path.name.partition("_")[0] for path in MIGRATIONS.glob("versions/[0-9]*.py"))
    return list(connection.scalars(text("SELECT version_num FROM alembic_version"))) == [head]


def _drop_leftover_tables(connection: Connection) -> None:
    """Drop the empty tables left by an earlier release that was killed while creating them one by one."""
    existing = set(inspect(connection).get_table_names())
    tables = [table for table in reversed(Base.metadata.sorted_tables) if table.name in existing]
    for table in tables:
        if connection.execute(text(f'SELECT 1 FROM "{table.name}" LIMIT 1')).first() is not None:
            raise IncompatibleDatabaseError(translate("error-database-foreign-table", table=repr(table.name)))
    for table in tables:
        connection.execute(text(f'DROP TABLE "{table.name}"'))
