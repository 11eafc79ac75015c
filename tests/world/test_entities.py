"""Under any fault, the entities in the cluster state match the schema that the dashboard expects."""

from __future__ import annotations

import msgspec
import pytest

from app.vocabulary.state import fold
from app.world.entities import ENTITIES
from tests.world.runs import run_with_faults


@pytest.mark.sweep
@pytest.mark.parametrize("seed", range(4))
def test_entities_match_dashboard_schema(seed):
    state, seen = {}, set()
    for _, entries in run_with_faults(seed, steps=40):
        for entry in entries:
            fold(state, entry.changes())
            touched = {(kind, name) for kind, name, fields in entry.changes() if fields is not None}
            for kind, name in touched:
                fields = state.get(kind, {}).get(name)
                if kind in ENTITIES and fields is not None and (kind != "memory" or name.startswith("s")):
                    msgspec.convert(msgspec.to_builtins(fields), ENTITIES[kind])
                    seen.add(kind)
    assert seen >= {"node", "memory", "message"}
