"""Store the plan and the report of a replay with its run, and the version that an upgraded run was recorded with."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

revision = "0011"
down_revision = "0010"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("run", sa.Column("replay_warnings", sa.BigInteger(), nullable=False, server_default="0"))
    op.add_column("run", sa.Column("upgraded_from", sa.String(length=32), nullable=False, server_default=""))
    op.create_table(
        "replay",
        sa.Column("run", sa.String(length=16), nullable=False),
        sa.Column("plan", sa.Text(), nullable=False),
        sa.Column("report", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(["run"], ["run.run"], ondelete="CASCADE"),
        sa.PrimaryKeyConstraint("run"),
    )
