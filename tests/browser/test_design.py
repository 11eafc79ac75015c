"""The header's form for designing a cluster."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, expect

from tests.browser.messages import text
from tests.browser.settling import pause
from tests.support.server import ServerProcess


@pytest.mark.console_errors(r"422 .*/designs")
def test_nine_replicas_in_three_regions(page: Page, server: ServerProcess, run: str) -> None:
    page.goto(f"{server.url}/r/{run}?view=overview")
    expect(page.locator("[data-replica]")).to_have_count(5)
    page.get_by_title(text("ui-design-title")).click()
    form = page.get_by_role("form", name=text("ui-design-title"))
    replicas = form.get_by_role("spinbutton", name=text("ui-design-replicas"))
    start = form.get_by_role("button", name=text("ui-design-run"))
    form.get_by_role("combobox", name=text("ui-design-preset")).select_option("three-regions")

    replicas.fill("99")
    expect(replicas).to_have_attribute("aria-invalid", "true")
    expect(start).to_be_disabled()

    replicas.fill("9")
    expect(form).to_contain_text("Tolerates the loss of any 4 replicas, or any 1 region.")
    start.click()
    expect(page.locator("[data-replica]")).to_have_count(9)
    expect(page.locator("[data-region]")).to_have_text(["us-east", "us-west", "europe"])
    created = pause(page, server)
    assert server.request("GET", f"/api/v1/runs/{created}")["speed"] == 0.2
