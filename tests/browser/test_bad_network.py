"""Pages behind a proxy that stalls, goes silent, or lets WebSockets hang."""

from __future__ import annotations

import re
from collections.abc import Iterator

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser.conftest import NewPage
from tests.browser.messages import text
from tests.browser.settling import caught_up
from tests.patience import eventually
from tests.support.proxy import Proxy
from tests.support.server import ServerProcess

pytestmark = [pytest.mark.patient, pytest.mark.console_errors("WebSocket")]

BLOCK_MAIN_THREAD = "() => { for (const end = Date.now() + 12_000; Date.now() < end; ); }"


@pytest.fixture
def proxy(server: ServerProcess) -> Iterator[Proxy]:
    with Proxy(server.url) as started:
        yield started


@pytest.fixture
def proxied(new_page: NewPage, proxy: Proxy, server: ServerProcess, run: str) -> Iterator[Page]:
    page = new_page()
    page.goto(f"{proxy.url}/r/{run}")
    caught_up(page, server, run)
    yield page
    page.close()


def button(page: Page, message_id: str) -> Locator:
    return page.get_by_role("button", name=text(message_id), exact=True)


def commands(server: ServerProcess, run: str) -> list[str]:
    entries = server.request("GET", f"/api/v1/runs/{run}/entries?type=command-taken")["entries"]
    return [entry["command"]["type"] for entry in entries]


def answered(page: Page) -> None:
    expect(page.locator("html[data-waiting], button[aria-busy=true]")).to_have_count(0)


def invite(presenter: Page, phone: Page, url: str) -> None:
    presenter.keyboard.press("q")
    code = presenter.get_by_role("dialog").get_by_text(re.compile(r"^[2-9A-Z]{5}$")).inner_text()
    phone.goto(f"{url}/join/{code}")
    phone.get_by_label(text("audience-your-name")).fill("Ana")
    button(phone, "audience-join").click()
    expect(button(phone, "audience-leave")).to_be_visible()


def test_impatient_clicks_partition_once_but_submit_every_task(
    proxied: Page, proxy: Proxy, server: ServerProcess, run: str
) -> None:
    partition, submit = button(proxied, "ui-overview-partition"), button(proxied, "ui-cluster-add-task")
    proxy.flowing.clear()
    for control in (partition, submit, partition, submit):
        control.click()
        expect(control).to_have_attribute("aria-busy", "true")
    proxy.flowing.set()
    answered(proxied)
    assert commands(server, run) == ["partition", "submit-computation", "submit-computation"]


def test_commands_and_a_vote_survive_a_silent_connection(
    proxied: Page, new_page: NewPage, proxy: Proxy, server: ServerProcess, run: str
) -> None:
    phone = new_page(390, 800)
    invite(proxied, phone, proxy.url)
    button(proxied, "question-next-leader").click()
    proxied.keyboard.press("Escape")
    option = phone.locator("section.asked").get_by_role("button", name="s1", exact=True)
    expect(option).to_be_visible()
    proxy.drop(requests=False)
    button(proxied, "ui-cluster-add-task").click()
    eventually(lambda: commands(server, run), "the command whose response is lost")
    proxy.drop()
    button(proxied, "ui-overview-partition").click()
    button(proxied, "ui-overview-kill-leader").click()
    option.click()
    expect(option).to_have_attribute("aria-pressed", "true")
    proxied.keyboard.press("q")
    expect(proxied.get_by_text(text("audience-votes", votes=1))).to_be_visible()
    answered(proxied)
    answered(phone)
    assert commands(server, run) == ["submit-computation", "partition", "kill-node"]


@pytest.mark.parametrize("websockets", ["hang", "mute"])
def test_pages_poll_if_websockets_hang(
    new_page: NewPage, server: ServerProcess, run: str, websockets: str
) -> None:
    page, phone = new_page(), new_page(390, 800)
    with Proxy(server.url, websockets=websockets) as proxy:
        page.goto(f"{proxy.url}/r/{run}")
        button(page, "ui-overview-kill-leader").click()
        answered(page)
        assert commands(server, run) == ["kill-node"]
        if websockets == "hang":
            invite(page, phone, proxy.url)
        page.close()
        phone.close()


def test_blocked_page_and_idle_phone_keep_their_connections(
    proxied: Page, new_page: NewPage, proxy: Proxy, server: ServerProcess, run: str
) -> None:
    invite(proxied, new_page(390, 800), proxy.url)
    proxied.keyboard.press("Escape")
    proxied.evaluate(BLOCK_MAIN_THREAD)
    button(proxied, "ui-overview-kill-leader").click()
    answered(proxied)
    assert commands(server, run) == ["kill-node"]
    assert sum(link.is_websocket for link in proxy.links) == 3


@pytest.mark.console_errors("ERR_FAILED|Unable to preload CSS")
def test_failed_style_sheet_is_requested_again(new_page: NewPage, server: ServerProcess, run: str) -> None:
    page = new_page()
    page.route("**/panels-*.css", lambda route: route.abort(), times=1)
    with page.expect_response("**/panels-*.css"):
        page.goto(f"{server.url}/r/{run}")
        page.locator("[data-replica] .disc").first.wait_for()
        page.keyboard.press("f")
    expect(page.locator("[data-replica] .disc").first).to_be_in_viewport()
