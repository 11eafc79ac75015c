"""The commands that an exercise allows, and the boundaries of its conditions."""

from types import SimpleNamespace
from unittest.mock import Mock

import pytest

from app.teaching.lessons.allowed import is_allowed
from app.teaching.script.conditions import requests
from app.teaching.script.confirmations import Confirmations
from app.vocabulary.events import MessageDropped


@pytest.mark.parametrize(
    ("allows", "rejected"),
    [("", []), ("reversible", ["wipe-disk"]), ("ordering", ["kill-node", "wipe-disk"])],
)
def test_exercise_allows_its_class_of_commands_and_its_own(allows, rejected):
    step = SimpleNamespace(
        allows=allows,
        actions={"type": "rot-disk"},
        goals=[SimpleNamespace(solution=[{"type": "remove-node"}])],
    )
    commands = ("hold-message", "kill-node", "wipe-disk", "rot-disk", "remove-node")
    assert [command for command in commands if not is_allowed(step, command)] == rejected


@pytest.mark.parametrize(
    ("outcomes", "succeed", "fail"),
    [
        ({}, False, False),
        ({"ok": 1}, True, False),
        ({"ok": 9, "timeout": 1}, False, True),
        ({"reset": 1}, False, False),
    ],
)
def test_conditions_on_the_outcomes_of_requests(outcomes, succeed, fail):
    scene = SimpleNamespace(progress=SimpleNamespace(requests=outcomes))
    assert requests.requests_succeed(scene, True, None) == (succeed, outcomes)
    assert requests.requests_succeed(scene, False, None) == (not succeed, outcomes)
    assert requests.requests_fail(scene, ["queue-full", "timeout"], None) == (fail, outcomes)


@pytest.mark.parametrize(
    ("rate", "seconds", "holds"),
    [
        (1, [(3, 0, 50), (1, 0, 250)], True),
        (1, [(1, 0, 101)], False),
        (1, [(0, 0, None)], False),
        (0, [(1, 0, 1)], False),
        (1, [(0, 1, None)] + [(1, 0, 1)] * 4, False),
        (1, [(0, 1, None)] + [(1, 0, 1)] * 5, True),
    ],
)
def test_latency_is_the_weighted_mean_of_five_seconds_without_a_failure(rate, seconds, holds):
    traffic = {"rate": rate, "series": [(second, *row) for second, row in enumerate(seconds)]}
    assert (
        requests.requests_within_ms(SimpleNamespace(state={"traffic": {"web": traffic}}), 100, None)[0]
        is holds
    )


@pytest.mark.parametrize(
    ("matches", "ballot", "index", "followers"),
    [
        ("yes", "2.s1", 3, {"s2"}),
        ("yes", "2.s1", 2, {"s2"}),
        ("yes", "2.s1", 4, set()),
        ("yes", "3.s1", 3, set()),
        ("no", "2.s1", 3, set()),
    ],
)
def test_reply_confirms_a_prefix_until_it_is_dropped(matches, ballot, index, followers):
    reply = {"kind": "appended", "src": "s2", "fields": {"matches": matches, "ballot": "2.s1", "index": "3"}}
    state, confirmations = {"delivery": {"delivery": {}}, "message": {"7": reply}}, Confirmations()
    confirmations.add(SimpleNamespace(event=None, changes=lambda: [("message", "7", reply)]), state)
    assert confirmations.followers(ballot, index) == followers
    confirmations.add(SimpleNamespace(event=Mock(MessageDropped, id=7), changes=list), state)
    assert confirmations.followers(ballot, index) == set()
