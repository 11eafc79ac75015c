"""Move each row of `written_object` into the command that wrote it, and add the table `clock_anchor`.

Earlier releases recorded shortened objects and no Secret values in commands, and kept each object's latest complete
document in `written_object`. Commands are now complete. Recorded events do not change.
"""

from __future__ import annotations

import json
from collections import defaultdict
from typing import Any

import sqlalchemy as sa
from alembic import op

from app.orchestration.api.secrets import Sealed, seal_all
from app.orchestration.patching import managed_fields_of

revision = "0012"
down_revision = "0011"
branch_labels = None
depends_on = None

Plain = dict[str, Any]
FIRST_VERSION = 1_000
LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"

written = sa.table("written_object", *map(sa.column, ("run", "kind", "key", "uid", "data")))
commands = sa.table("command", *map(sa.column, ("run", "n", "command", "secrets")))


def upgrade() -> None:
    connection = op.get_bind()
    for run in connection.execute(sa.select(written.c.run).distinct()).scalars().all():
        _migrate_run(connection, run)
    op.drop_table("written_object")
    op.create_table(
        "clock_anchor",
        sa.Column("run", sa.String(16), sa.ForeignKey("run.run", ondelete="CASCADE"), primary_key=True),
        sa.Column("at_us", sa.BigInteger(), primary_key=True, autoincrement=False),
        sa.Column("wall_us", sa.BigInteger(), nullable=False),
        sa.Column("speed", sa.Float(), nullable=False),
    )


def _migrate_run(connection: sa.Connection, run: str) -> None:
    rows = connection.execute(
        sa.select(commands.c.n, commands.c.command).where(commands.c.run == run).order_by(commands.c.n)
    )
    recorded = {n: json.loads(text) for n, text in rows}
    requests: dict[tuple[str, str], list[int]] = defaultdict(list)
    for n, command in recorded.items():
        if command.get("type") == "api-request" and command["verb"] in ("create", "update", "delete"):
            requests[command["kind"], command["name"]].append(n)
    restored: dict[int, Plain] = {}
    for row in connection.execute(
        sa.select(written).where(written.c.run == run, written.c.kind != "template")
    ).all():
        data = json.loads(row.data)
        namespace, _, name = row.key.rpartition("/")
        given = (data["object"].get("metadata") or {}).get("name") or ""
        numbers = [n for n in requests[row.kind, given] if namespace in ("", recorded[n]["namespace"])]
        n = (
            _writer(recorded, numbers, data["object"])
            if given
            else _generator(recorded, numbers, data, restored)
        )
        if n is not None:
            restored[n] = _restored(recorded[n], data, name, namespace, row.uid)
    numbers = sorted(restored)
    for n, (command, secrets) in zip(
        numbers, seal_all(Sealed(restored[n], {}) for n in numbers), strict=True
    ):
        values = {"command": json.dumps(command, ensure_ascii=False), "secrets": json.dumps(secrets)}
        connection.execute(
            sa.update(commands).where(commands.c.run == run, commands.c.n == n).values(**values)
        )


def _writer(recorded: dict[int, Plain], numbers: list[int], document: Plain) -> int | None:
    """Find the last successful write: only the first create succeeds, and only the first update of each version."""
    version = str(document["metadata"].get("resourceVersion") or "")
    found, exists, versions = None, False, set()
    for n in numbers:
        verb, precondition = recorded[n]["verb"], recorded[n]["resource_version"]
        if verb == "delete":
            exists = False
        elif verb == "create":
            found, exists = found if exists else n, True
        elif not precondition:
            found = n
        elif (
            precondition not in versions
            and version.isdigit()
            and int(precondition) <= int(version) - FIRST_VERSION
        ):
            # An update with an older version than an earlier one was stale.
            if all(int(precondition) > int(other) for other in versions):
                found = n
            versions.add(precondition)
    return found


def _generator(
    recorded: dict[int, Plain], numbers: list[int], data: Plain, taken: dict[int, Plain]
) -> int | None:
    """Find the create of an object with a generated name."""
    prefix = data["object"]["metadata"].get("generateName")
    same = (
        n
        for n in numbers
        if n not in taken and json.loads(recorded[n]["object"])["metadata"].get("generateName") == prefix
    )
    return next(same, None)


def _restored(command: Plain, data: Plain, name: str, namespace: str, uid: str) -> Plain:
    """Return the command with its complete document. Objects with a `spec` that Synod models were complete already."""
    short, whole = json.loads(command["object"]), data["object"]
    annotations = dict(whole["metadata"].get("annotations") or {})
    if "." in command["kind"] or command["kind"] in ("ConfigMap", "Endpoints", "Secret", "ServiceAccount"):
        body = {field: value for field, value in whole.items() if field != "status" or field in short}
        annotations.pop("sim/whole", None)
    else:
        body = short
        kept = {LAST_APPLIED: annotations[LAST_APPLIED]} if LAST_APPLIED in annotations else {}
        annotations = {**(short["metadata"].get("annotations") or {}), **kept}
    metadata = {**short["metadata"], "annotations": annotations}
    if data.get("managers"):
        metadata["managedFields"] = managed_fields_of(data["managers"])
    text = json.dumps({**body, "metadata": metadata}, ensure_ascii=False)
    return {
        **command,
        "name": name,
        "namespace": namespace,
        "uid": uid,
        "object": text,
        "manager": "synod-migration",
    }
