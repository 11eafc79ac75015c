"""Store the default run, resets, where a talk's recording begins, and what sustains an episode (database format 13).

Earlier releases chose the default run at every start. This migration makes that choice one last time.
"""

from __future__ import annotations

import json
from typing import Any

import sqlalchemy as sa
from alembic import op

revision = "0019"
down_revision = "0018"
branch_labels = None
depends_on = None

NEVER_DEFAULT = ("lesson", "demo", "talk", "detour", "challenge", "repeat", "experiment")


def _run_key() -> sa.Column[Any]:
    return sa.Column("run", sa.String(16), sa.ForeignKey("run.run", ondelete="CASCADE"), primary_key=True)


def _origin(text: str) -> dict[str, Any]:
    try:
        return dict(json.loads(text))
    except TypeError, ValueError:  # Most runs have none.
        return {}


def _store_default(connection: sa.Connection) -> None:
    """Choose the run that 1.5.0 would have opened."""
    query = "SELECT run, origin, state FROM run WHERE owner = '' ORDER BY opened_at DESC"
    rows = [(run, _origin(origin), state) for run, origin, state in connection.execute(sa.text(query))]
    replaced = {origin.get("fields", {}).get("replaces") for _, origin, _ in rows}
    for run, origin, state in rows:
        if (
            state not in ("failed", "gone")
            and origin.get("code") not in NEVER_DEFAULT
            and run not in replaced
        ):
            connection.execute(sa.text("INSERT INTO default_run (run) VALUES (:run)"), {"run": run})
            return


def _store_starts(connection: sa.Connection) -> None:
    """Retention never trims a talk. A branch that begins at the same entry has not been trimmed either."""
    talks = "UPDATE run SET start_seq = first_seq WHERE origin LIKE :talk"
    connection.execute(sa.text(talks), {"talk": '{"code":"talk"%'})
    branches = """
        UPDATE run SET start_seq = first_seq
        WHERE start_seq < first_seq AND first_seq = (SELECT p.start_seq FROM run p WHERE p.run = run.parent)
    """
    while connection.execute(sa.text(branches)).rowcount:
        pass


def upgrade() -> None:
    op.create_table("default_run", _run_key())
    op.create_table(
        "run_reset",
        _run_key(),
        sa.Column("head_seq", sa.BigInteger(), nullable=False),
        sa.Column("successor", sa.String(16), nullable=False),
    )
    op.add_column("run", sa.Column("start_seq", sa.BigInteger(), nullable=False, server_default="0"))
    op.add_column("run", sa.Column("early_roles", sa.Text(), nullable=False, server_default=""))
    op.add_column("episode", sa.Column("sustained_by", sa.Text(), nullable=False, server_default="[]"))
    _store_default(op.get_bind())
    _store_starts(op.get_bind())
