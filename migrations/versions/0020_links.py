"""Move the links and results of What if out of the table `measurement`, into tables that count (database format 14)."""

from __future__ import annotations

from hashlib import blake2b
from typing import Any

import msgspec
import sqlalchemy as sa
from alembic import op

from app.formats import zstd
from app.formats.parts import split

revision = "0020"
down_revision = "0019"
branch_labels = None
depends_on = None

ALPHABET = "23456789abcdefghjkmnpqrstuvwxyz"


def _column(name: str, kind: Any) -> sa.Column[Any]:
    return sa.Column(name, kind, nullable=False)


def _create_tables() -> dict[str, sa.Table]:
    link = op.create_table(
        "link",
        sa.Column("link", sa.String(64), primary_key=True),
        _column("owner", sa.String(16)),
        _column("stored_at", sa.String(32)),
        _column("change", sa.Text()),
        _column("is_limited", sa.Boolean()),
        _column("result", sa.String(64)),
        _column("data", sa.LargeBinary()),
    )
    part = op.create_table(
        "part", sa.Column("part", sa.String(64), primary_key=True), _column("data", sa.LargeBinary())
    )
    link_part = op.create_table(
        "link_part",
        sa.Column("link", sa.String(64), sa.ForeignKey("link.link", ondelete="CASCADE"), primary_key=True),
        sa.Column("part", sa.String(64), sa.ForeignKey("part.part"), primary_key=True),
    )
    op.create_index("link_part_by_part", "link_part", ["part"])
    seed_result = op.create_table(
        "seed_result",
        sa.Column("result", sa.String(64), primary_key=True),
        _column("version", sa.String(32)),
        _column("stored_at", sa.String(32)),
        _column("data", sa.LargeBinary()),
    )
    return {table.name: table for table in (link, part, link_part, seed_result)}


def _content_id(value: Any) -> str:
    digest = blake2b(msgspec.json.encode([value]), digest_size=24).digest()
    return "".join(ALPHABET[byte % len(ALPHABET)] for byte in digest)


def _move_rows(connection: sa.Connection, tables: dict[str, sa.Table]) -> None:
    """Move one row at a time, because each may hold megabytes."""
    old = sa.table("measurement", *map(sa.column, ("name", "core_version", "measured_at", "data")))
    is_moved = sa.or_(*(old.c.name.startswith(kind) for kind in ("link ", "student-link ", "seeds ")))
    names, known_links, known_parts = sa.select(old.c.name).where(is_moved).order_by(old.c.name), set(), set()
    for name in connection.scalars(names).all():
        _, version, stored_at, text = connection.execute(sa.select(old).where(old.c.name == name)).one()
        kind, _, key = name.partition(" ")
        if kind == "seeds":
            row = {"result": key, "version": version, "data": zstd.compress(text.encode())}
            connection.execute(tables["seed_result"].insert(), row | {"stored_at": stored_at})
        elif key not in known_links:  # The server's link hid a student's with the same runs.
            link = msgspec.json.decode(text)
            root, parts = split(link)
            result = _content_id(sorted(_content_id(side["plan"]) for side in link["sides"]))
            runs = " ".join(side["run"] for side in link["sides"])
            row = {"link": runs, "owner": link["owner"], "change": "", "result": result, "data": root}
            connection.execute(tables["link"].insert(), row | {"stored_at": stored_at, "is_limited": False})
            for part, data in parts.items():
                if part not in known_parts:
                    connection.execute(tables["part"].insert(), {"part": part, "data": data})
                connection.execute(tables["link_part"].insert(), {"link": runs, "part": part})
            known_links.add(key)
            known_parts.update(parts)
    connection.execute(sa.delete(old).where(is_moved))


def upgrade() -> None:
    op.add_column("run", sa.Column("change", sa.Text(), nullable=False, server_default=""))
    _move_rows(op.get_bind(), _create_tables())
