"""Index runs by parent, because branches now share the entries before their fork."""

from __future__ import annotations

from alembic import op

revision = "0008"
down_revision = "0007"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_index("run_by_parent", "run", ["parent"])
