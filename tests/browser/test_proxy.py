"""The dashboard behind a reverse proxy: under a path prefix, and behind one that it cannot work with."""

from __future__ import annotations

import re
from collections.abc import Iterator

import pytest
from playwright.sync_api import Page, expect

from app.server.streaming.validation import COOKIE
from tests.browser.dashboard import Dashboard
from tests.browser.header import go_to
from tests.browser.messages import text
from tests.support.proxy import Proxy
from tests.support.server import ServerProcess

pytestmark = pytest.mark.run(scenario="classroom")

PREFIX = "/user/ana/proxy/5000"
TOKEN = "drive-token"


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ServerProcess]:
    """Start a server with a token, without which it would reject forwarded requests."""
    process = ServerProcess(tmp_path_factory.mktemp("proxy"), {"SYNOD_TOKEN_DRIVE": TOKEN})
    process.start()
    process.pause_all()
    yield process
    process.kill()


@pytest.fixture(autouse=True)
def _token_cookie(page: Page, server: ServerProcess) -> Iterator[None]:
    page.context.add_cookies([{"name": COOKIE, "value": TOKEN, "url": server.url}])
    yield
    page.context.clear_cookies()  # Tests share the context.


def test_dashboard_stays_under_a_prefix_that_the_server_does_not_know(
    page: Page, server: ServerProcess, run: str
) -> None:
    with Proxy(server.url, PREFIX) as proxy:
        ui = Dashboard(page)
        page.goto(f"{proxy.url}/r/{run}")
        leader = ui.wait_leader()
        ui.select(leader)
        page.keyboard.press("k")
        expect(ui.toast(text("ui-toast-kill-node", node=leader))).to_be_visible()
        go_to(page, "ui-runs")
        expect(page).to_have_url(f"{proxy.url}/runs")
        page.reload()
        expect(page.locator(f"a[href='{PREFIX}/r/{run}']").first).to_be_visible()
        page.goto(f"{proxy.url}/?lesson=parts&step=2")
        expect(page).to_have_url(re.compile(rf"^{proxy.url}/r/\w+\?lesson=parts&step=2"))
        page.goto(f"{proxy.url}/beside/{run}/{run}")
        expect(page.frame_locator("iframe").first.locator("[data-stage]").first).to_be_visible()
        page.goto("about:blank")
        assert proxy.outside == []


@pytest.mark.console_errors("WebSocket")
def test_page_polls_if_the_proxy_drops_websockets(page: Page, server: ServerProcess, run: str) -> None:
    with Proxy(server.url, PREFIX, websockets=False) as proxy:
        ui = Dashboard(page)
        page.goto(f"{proxy.url}/r/{run}")
        leader = ui.wait_leader()
        ui.select(leader)
        page.keyboard.press("k")
        expect(ui.toast(text("ui-toast-kill-node", node=leader))).to_be_visible()
        page.goto("about:blank")


@pytest.mark.console_errors("WebSocket|403")
def test_page_says_that_the_proxy_changes_the_host(page: Page, server: ServerProcess, run: str) -> None:
    with Proxy(server.url, PREFIX, rewrite_host=True) as proxy:
        page.goto(f"{proxy.url}/r/{run}")
        expect(page.get_by_text(text("ui-lost-proxy-host", url=proxy.url))).to_be_visible()
        page.goto("about:blank")
