"""Store the Secret values of a command in its row."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

revision = "0010"
down_revision = "0009"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("command", sa.Column("secrets", sa.Text(), nullable=False, server_default="{}"))
