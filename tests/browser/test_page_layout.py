"""Explore's page around the stage: its scale, and the places of its buttons and its status."""

import pytest

from tests.browser.boxes import box_of, resize
from tests.browser.messages import text
from tests.browser.settling import advance, settled

PARTS = (
    "header",
    ".controls",
    ".layer.replicas",
    ".layer.log",
    ".layer.compute",
    ".properties",
    "footer canvas",
)


def test_a_large_window_enlarges_the_laptops_layout(dashboard):
    def measure(zoom):
        resize(dashboard, round(1366 * zoom), round(650 * zoom))
        return [length / zoom for part in PARTS for length in box_of(dashboard.locator(part).first).values()]

    assert measure(1.4) == pytest.approx(measure(1), abs=5)


def test_buttons_keep_their_places_through_a_kill_and_a_partition(dashboard, server):
    buttons = dashboard.locator(".controls .actions button:not(.restart)")

    def places():
        found = {}
        for width in (390, 1024, 1280, 1366):
            resize(dashboard, width, 750)
            found |= {(width, index): box_of(button)["x"] for index, button in enumerate(buttons.all())}
        return found

    before = places()
    for action in (".switch", ".kill", ".network"):
        dashboard.locator(f".actions {action}").click()
        advance(dashboard, server, 1)
        assert places() == pytest.approx(before, abs=1)


def test_the_status_of_an_outage_fits_above_details(dashboard, server):
    resize(dashboard, 1280, 650)
    dashboard.locator(".actions .kill").click()
    advance(dashboard, server, 1)
    dashboard.get_by_role("button", name=text("ui-nav-details"), exact=True).click()
    sentence = settled(dashboard).locator("[data-status] p")
    assert sentence.evaluate("(p) => p.clientHeight") < 40
