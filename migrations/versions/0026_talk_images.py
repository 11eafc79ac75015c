"""Move the pictures of talks into rows of their own (database format 18), so that lists do not read them."""

from __future__ import annotations

import base64
import json

import sqlalchemy as sa
from alembic import op

revision = "0026"
down_revision = "0025"
branch_labels = None
depends_on = None


def upgrade() -> None:
    images = op.create_table(
        "talk_image",
        sa.Column("run", sa.String(16), sa.ForeignKey("run.run", ondelete="CASCADE"), primary_key=True),
        sa.Column("image", sa.String(64), primary_key=True),
        sa.Column("media_type", sa.String(16), nullable=False),
        sa.Column("data", sa.LargeBinary(), nullable=False),
    )
    talks, connection = sa.table("talk", sa.column("run"), sa.column("data", sa.Text)), op.get_bind()
    # One talk at a time, because together they may have a gigabyte.
    for run in connection.scalars(sa.select(talks.c.run).where(talks.c.data.contains('"images":'))).all():
        talk = json.loads(connection.execute(sa.select(talks.c.data).where(talks.c.run == run)).scalar_one())
        for name, url in talk.pop("images", {}).items():
            media_type, _, data = url.removeprefix("data:").partition(";base64,")
            row = {"run": run, "image": name, "media_type": media_type, "data": base64.b64decode(data)}
            connection.execute(images.insert(), row)
        text = json.dumps(talk, ensure_ascii=False, separators=(",", ":"))
        connection.execute(talks.update().where(talks.c.run == run).values(data=text))
