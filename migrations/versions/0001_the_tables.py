"""Create the initial tables."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

revision = "0001"
down_revision = None
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "measurement",
        sa.Column("name", sa.String(length=64), nullable=False),
        sa.Column("core_version", sa.String(length=32), nullable=False),
        sa.Column("measured_at", sa.String(length=32), nullable=False),
        sa.Column("data", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("name", "core_version"),
    )
    op.create_table(
        "run",
        sa.Column("run", sa.String(length=16), nullable=False),
        sa.Column("parent", sa.String(length=16), nullable=True),
        sa.Column("forked_at_seq", sa.BigInteger(), nullable=True),
        sa.Column("scenario", sa.String(length=200), nullable=False),
        sa.Column("scenario_text", sa.Text(), nullable=False),
        sa.Column("seed", sa.BigInteger(), nullable=False),
        sa.Column("core_version", sa.String(length=32), nullable=False),
        sa.Column("created_at", sa.String(length=32), nullable=False),
        sa.Column("opened_at", sa.String(length=32), nullable=False),
        sa.Column("state", sa.String(length=8), nullable=False),
        sa.Column("error", sa.Text(), nullable=False),
        sa.Column("playing", sa.Boolean(), nullable=False),
        sa.Column("speed", sa.Float(), nullable=False),
        sa.Column("reached_us", sa.BigInteger(), nullable=False),
        sa.Column("first_seq", sa.BigInteger(), nullable=False),
        sa.Column("head_seq", sa.BigInteger(), nullable=False),
        sa.Column("head_us", sa.BigInteger(), nullable=False),
        sa.Column("digest", sa.String(length=64), nullable=False),
        sa.Column("bytes", sa.BigInteger(), nullable=False),
        sa.Column("violations", sa.BigInteger(), nullable=False),
        sa.ForeignKeyConstraint(["parent"], ["run.run"], ondelete="SET NULL"),
        sa.PrimaryKeyConstraint("run"),
    )
    op.create_table(
        "chunk",
        sa.Column("run", sa.String(length=16), nullable=False),
        sa.Column("first_seq", sa.BigInteger(), autoincrement=False, nullable=False),
        sa.Column("last_seq", sa.BigInteger(), nullable=False),
        sa.Column("first_us", sa.BigInteger(), nullable=False),
        sa.Column("last_us", sa.BigInteger(), nullable=False),
        sa.Column("digest", sa.String(length=64), nullable=False),
        sa.Column("data", sa.LargeBinary(), nullable=False),
        sa.ForeignKeyConstraint(["run"], ["run.run"], ondelete="CASCADE"),
        sa.PrimaryKeyConstraint("run", "first_seq"),
    )
    with op.batch_alter_table("chunk", schema=None) as batch_op:
        batch_op.create_index("chunk_by_time", ["run", "last_us"], unique=False)

    op.create_table(
        "command",
        sa.Column("run", sa.String(length=16), nullable=False),
        sa.Column("n", sa.BigInteger(), autoincrement=False, nullable=False),
        sa.Column("id", sa.String(length=64), nullable=False),
        sa.Column("at_us", sa.BigInteger(), nullable=False),
        sa.Column("seq", sa.BigInteger(), nullable=False),
        sa.Column("command", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(["run"], ["run.run"], ondelete="CASCADE"),
        sa.PrimaryKeyConstraint("run", "n"),
        sa.UniqueConstraint("run", "id"),
    )
    op.create_table(
        "keyframe",
        sa.Column("run", sa.String(length=16), nullable=False),
        sa.Column("seq", sa.BigInteger(), autoincrement=False, nullable=False),
        sa.Column("at_us", sa.BigInteger(), nullable=False),
        sa.Column("digest", sa.String(length=64), nullable=False),
        sa.Column("data", sa.LargeBinary(), nullable=False),
        sa.ForeignKeyConstraint(["run"], ["run.run"], ondelete="CASCADE"),
        sa.PrimaryKeyConstraint("run", "seq"),
    )
    with op.batch_alter_table("keyframe", schema=None) as batch_op:
        batch_op.create_index("keyframe_by_time", ["run", "at_us"], unique=False)

    op.create_table(
        "landmark",
        sa.Column("run", sa.String(length=16), nullable=False),
        sa.Column("seq", sa.BigInteger(), autoincrement=False, nullable=False),
        sa.Column("at_us", sa.BigInteger(), nullable=False),
        sa.Column("kind", sa.String(length=64), nullable=False),
        sa.Column("node", sa.String(length=64), nullable=False),
        sa.Column("fields", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(["run"], ["run.run"], ondelete="CASCADE"),
        sa.PrimaryKeyConstraint("run", "seq"),
    )
    with op.batch_alter_table("landmark", schema=None) as batch_op:
        batch_op.create_index("landmark_by_kind", ["run", "kind", "seq"], unique=False)
        batch_op.create_index("landmark_by_node", ["run", "node", "seq"], unique=False)
        batch_op.create_index("landmark_by_time", ["run", "at_us"], unique=False)

    op.create_table(
        "verdict",
        sa.Column("run", sa.String(length=16), nullable=False),
        sa.Column("check", sa.String(length=64), nullable=False),
        sa.Column("seq", sa.BigInteger(), autoincrement=False, nullable=False),
        sa.Column("verdict", sa.String(length=16), nullable=False),
        sa.Column("budget", sa.BigInteger(), nullable=False),
        sa.Column("code", sa.String(length=64), nullable=False),
        sa.Column("fields", sa.Text(), nullable=False),
        sa.Column("proof", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(["run"], ["run.run"], ondelete="CASCADE"),
        sa.PrimaryKeyConstraint("run", "check", "seq"),
    )
