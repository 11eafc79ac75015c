"""Locators for the dashboard's side panels."""

from __future__ import annotations

from playwright.sync_api import Locator, Page

from tests.browser.dashboard import Dashboard
from tests.browser.messages import text


def side_panel(page: Page, name: str) -> Locator:
    """Open the narrow view with this label."""
    return Dashboard(page).open_named(name)


def active_faults(panel: Locator) -> Locator:
    return panel.get_by_role("region", name=text("ui-faults-active")).get_by_role("listitem")
