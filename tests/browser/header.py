"""The header's links."""

from __future__ import annotations

from playwright.sync_api import Page

from tests.browser.messages import text


def go_to(page: Page, message: str) -> None:
    """Click the destination with this message as its name."""
    page.get_by_role("navigation").get_by_role("link", name=text(message), exact=True).click()


def navigate(page: Page, url: str) -> None:
    """Go to an address without loading the page again, as a link does."""
    page.evaluate(
        "(url) => { history.pushState(null, '', url); dispatchEvent(new PopStateEvent('popstate')); }", url
    )
