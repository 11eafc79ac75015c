"""The limits of `set-requests`, and what a link does to a request."""

from types import SimpleNamespace

import pytest

from app.world.services.protocol import SetRequests
from app.world.services.transit import transit_us


@pytest.mark.parametrize(
    ("name", "least", "most"),
    [
        ("rate", 0, 1000),
        ("work_ms", 1, 60_000),
        ("timeout_ms", 1, 60_000),
        ("retries", 0, 5),
        ("queue", 1, 1000),
    ],
)
def test_range_of_a_setting_is_inclusive(name, least, most):
    commands = [SetRequests("web", **{name: value}) for value in (least - 1, least, most, most + 1)]
    assert [command.refusal() is None for command in commands] == [False, True, True, False]
    assert commands[1].given() == {name: least}


@pytest.mark.parametrize(
    ("route", "changes", "loss_ppm", "expected"),
    [
        ("ab", {"healthy": True}, 0, 40),
        ("ab", {"delays": 0}, 0, 1),
        ("ax", {}, 0, None),
        ("xb", {}, 0, None),
        ("aa", {}, 10**6, 1),
        ("ab", {}, 10**6, None),
        ("ab", {}, 1, 40),
        ("ab", {"blocked": (0, 0)}, 0, None),
        ("ab", {"impairment": SimpleNamespace(loss_ppm=0, delay_us=5)}, 0, 45),
        ("ab", {"impairment": SimpleNamespace(loss_ppm=10**6, delay_us=5)}, 0, None),
    ],
)
def test_request_is_delayed_or_lost_by_its_link(route, changes, loss_ppm, expected):
    link = SimpleNamespace(**{"delays": 40, "healthy": False, "blocked": None, "impairment": None} | changes)
    network = SimpleNamespace(
        link=lambda *ends: {("a", "b"): link}[ends], rates=SimpleNamespace(loss_ppm=loss_ppm)
    )
    rng = SimpleNamespace(delay_us=lambda delays: delays, chance_ppm=lambda ppm: ppm == 10**6)
    assert transit_us(SimpleNamespace(machines={"a", "b"}, network=network), rng, *route) == expected
