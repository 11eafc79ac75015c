"""A caller may choose any command ID, including those that mark the commands that a run was created with."""

from __future__ import annotations

import pytest

from app.history.archive import StoredCommand
from app.runs.responses import CommandAccepted, ResponseCache, escaped_id
from app.server.common.scripts import to_stored_commands
from app.vocabulary.commands import KillNode
from tests.runs.conftest import RegistryHarness

IDS = ("script-1", "SCRIPT-1", "script-2", "script_1", "script-" + "x" * 57)


def test_ids_like_a_scripts_are_applied_once_and_count_as_actions(harness: RegistryHarness) -> None:
    registry, origin = harness.registry, '{"code":"branch","fields":{"run":"other","at_us":0}}'
    past = to_stored_commands([{"at_us": 0, "seq": 0, "command": {"type": "heal-everything"}}])
    live = registry.create_scripted("classroom", harness.text, 1, past, 1, origin, plan="{}")
    harness.advance(0.1)
    commands = dict(zip(IDS, map(KillNode, ("c1", "c2", "c3", "c4", "c5")), strict=True))
    first = [live.submit(*item) for item in commands.items()]
    registry.close(live.run)
    reopened = registry.open(live.run)
    harness.advance(0.1)
    assert [reopened.submit(*item) for item in commands.items()] == first
    with harness.database.reading() as connection:
        actions = connection.exec_driver_sql("SELECT node FROM synod_actions ORDER BY seq").scalars().all()
    assert actions == [command.node for command in commands.values()]
    assert max(len(one.id) for one in harness.archive.commands(live.run)) == 64


@pytest.mark.parametrize(
    ("id", "has_origin", "is_callers"),
    [
        ("script-a", True, True),
        ("script-2", True, True),
        ("script-1", False, True),
        ("script-1", True, False),
    ],
)
def test_id_that_an_earlier_release_stored_is_still_deduplicated(
    id: str, has_origin: bool, is_callers: bool
) -> None:
    responses = ResponseCache([StoredCommand(1, id, 5, 7, {})], has_origin)
    assert responses.get(escaped_id(id)) == (CommandAccepted(7, 5) if is_callers else None)
