"""Allow several snapshots per run, keyed by log entry."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

revision = "0009"
down_revision = "0008"
branch_labels = None
depends_on = None


def upgrade() -> None:
    _anew(sa.Column("seq", sa.BigInteger(), nullable=False))


def _anew(*key: sa.Column[int]) -> None:
    """Recreate the table empty. Snapshots are only a cache, and those of another release are never read."""
    size = "SELECT sum(length(data)) FROM snapshot WHERE snapshot.run = run.run"
    op.execute(f"UPDATE run SET bytes = bytes - coalesce(({size}), 0)")
    op.drop_table("snapshot")
    op.create_table(
        "snapshot",
        sa.Column("run", sa.String(length=16), nullable=False),
        *key,
        sa.Column("data", sa.LargeBinary(), nullable=False),
        sa.ForeignKeyConstraint(["run"], ["run.run"], ondelete="CASCADE"),
        sa.PrimaryKeyConstraint("run", *(column.name for column in key)),
    )
