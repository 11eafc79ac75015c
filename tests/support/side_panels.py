"""Locators for the dashboard's side panels."""

from __future__ import annotations

from playwright.sync_api import Locator, Page

from tests.browser.messages import text


def side_panel(page: Page, name: str) -> Locator:
    """Open a side panel by its tab."""
    page.get_by_role("tablist", name=text("ui-views-side")).get_by_role("tab", name=name).click()
    return page.locator("#region-side")


def active_faults(panel: Locator) -> Locator:
    return panel.get_by_role("region", name=text("ui-faults-active")).get_by_role("listitem")
