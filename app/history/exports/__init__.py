"""The registry of export formats. Their descriptions are the `export-*` messages."""

from __future__ import annotations

from typing import Any

from app.history.exports import entries, jepsen, operations, perfetto, pods, replay, shiviz, sqlite
from app.history.exports.base import EntryDict, Export, RunSegment, Writer
from app.history.exports.tables import table
from app.vocabulary.base import Refused

EXPORTS = {
    "entries": table(entries.COLUMNS, entries.rows),
    "operations": table(operations.COLUMNS, operations.rows),
    "pods": table(pods.COLUMNS, pods.rows),
    "sqlite": Export({".sqlite": sqlite.database}, file_label="run", with_state=True),
    "jepsen": Export({".edn": jepsen.edn}, history_types=jepsen.ENTRY_TYPES),
    "shiviz": Export({".log": shiviz.log}, shiviz.MACHINES_MAX),
    "perfetto": Export({".json": perfetto.trace}),
    "html": Export({".html": replay.page}, file_label="replay", playable=True, required_file=replay.SCRIPT),
}


def check_export(name: str, state: dict[str, Any]) -> Refused | None:
    """Return why an export is unavailable or the run is too large for its target tool, or None.

    Args:
        state: A recent state.
    """
    if not EXPORTS[name].is_available:
        return Refused("export-unbuilt", {})
    limit, machines = EXPORTS[name].machines_max, len(state.get("node", ()))
    if limit is None or machines <= limit:
        return None
    return Refused("export-crowded", {"program": "ShiViz", "limit": limit, "machines": machines})


__all__ = ["EXPORTS", "EntryDict", "Export", "RunSegment", "Writer", "check_export"]
