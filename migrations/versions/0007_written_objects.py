"""Add run names, and a table for the complete objects that Kubernetes clients wrote."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

revision = "0007"
down_revision = "0006"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("run", sa.Column("name", sa.String(100), nullable=False, server_default=""))
    op.create_table(
        "written_object",
        sa.Column("run", sa.String(16), sa.ForeignKey("run.run", ondelete="CASCADE"), primary_key=True),
        sa.Column("kind", sa.String(160), primary_key=True),
        sa.Column("key", sa.String(320), primary_key=True),
        sa.Column("uid", sa.String(64), nullable=False),
        sa.Column("data", sa.Text(), nullable=False),
    )
