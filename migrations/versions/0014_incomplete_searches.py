"""Store how many seeds of a search were not checked completely, and the first of them."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

revision = "0014"
down_revision = "0013"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("search", sa.Column("incomplete", sa.BigInteger(), nullable=False, server_default="0"))
    op.add_column("search", sa.Column("first_incomplete", sa.Text(), nullable=False, server_default="null"))
