"""The dashboard compares protocols under the same faults."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import Shot
from tests.browser.messages import pattern, text
from tests.support.server import ServerProcess


@pytest.mark.patient
def test_protocols_are_compared_side_by_side_under_the_same_faults(
    page: Page, server: ServerProcess, run: str, shot: Shot
) -> None:
    page.goto(f"{server.url}/runs")
    page.get_by_role("combobox", name=text("ui-scenario"), exact=True).select_option("search")
    expect(page.locator("form").get_by_role("combobox", name=text("ui-protocol"))).to_have_value("multipaxos")
    page.get_by_role("button", name=text("ui-compare-protocols-do")).click()
    page.wait_for_url("**/beside/**")
    status = page.get_by_role("status")
    expect(status).to_contain_text(
        pattern(
            "ui-side-by-side-protocols", one=..., ours=text("ui-protocol-multipaxos"), other=..., theirs=...
        )
    )
    expect(status).to_contain_text(text("comparison-figure-messages"))
    shot(page, "storm")
