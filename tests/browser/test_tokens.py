"""Embed tokens and cookies in a real browser."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import Page, expect

from tests.browser.messages import text
from tests.browser.settling import settled
from tests.support.server import ServerProcess

VIEWS = ("overview", "map", "spacetime", "operations", "nodes", "workloads", "why", "log", "charts")
ADD_FRAME = """([id, src]) => document.body.append(
    Object.assign(document.createElement('iframe'), {id, src, width: 720, height: 600}))"""


@pytest.fixture(scope="module")
def protected_server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ServerProcess]:
    tokens = {"SYNOD_TOKEN_DRIVE": "drive-token", "SYNOD_TOKEN_WATCH": "watch-token"}
    server = ServerProcess(tmp_path_factory.mktemp("tokens"), tokens | {"SYNOD_SCENARIO": "explore"})
    server.start()
    server.pause_all()
    server.play_for(server.request("GET", "/api/v1/runs")["default"], 15)
    yield server
    server.kill()


@pytest.fixture
def url(page: Page, protected_server: ServerProcess) -> Iterator[str]:
    yield protected_server.url
    page.goto("about:blank")
    page.context.clear_cookies()  # Tests share the context.


def create_embed(page: Page, url: str) -> str:
    headers = {"Authorization": "Bearer drive-token"}
    run = page.request.post(
        f"{url}/api/v1/runs", data={"scenario": "classroom", "playing": False}, headers=headers
    ).json()["run"]
    page.request.post(
        f"{url}/api/v1/runs/{run}/pace", data={"until": "8s", "speed": 100, "wait": True}, headers=headers
    )
    return str(page.request.get(f"{url}/api/v1/runs/{run}/embed", headers=headers).json()["url"])


def test_dashboard_connects_despite_another_applications_cookie(page: Page, url: str) -> None:
    page.context.add_cookies([{"name": "prefs", "value": '{"a":"b","c":1}', "url": url}])
    page.goto(f"{url}/?token=drive-token")
    expect(page.get_by_role("button", name=text("ui-play"), exact=True)).to_be_enabled()
    page.get_by_role("button", name=text("ui-nav-share"), exact=True).click()
    code = page.get_by_role("textbox", name=text("ui-share-embed")).input_value()
    assert code.startswith(f'<iframe src="{url}/embed/')
    assert "?token=embed." in code


def test_two_embeds_work_and_leave_the_drive_token_in_place(page: Page, url: str) -> None:
    page.request.get(f"{url}/?token=drive-token")
    # A page of the same origin, which shares its cookie and session storage with the frames.
    page.route(f"{url}/host", lambda route: route.fulfill(content_type="text/html", body="<body></body>"))
    page.goto(f"{url}/host")
    for name in ("one", "two"):
        page.evaluate(ADD_FRAME, [name, create_embed(page, url)])
    for name in ("one", "two"):
        expect(page.frame_locator(f"#{name}").get_by_role("slider", name=text("ui-time"))).to_be_visible()
    assert [cookie["value"] for cookie in page.context.cookies() if cookie["name"] == "synod_token"] == [
        "drive-token"
    ]
    page.goto(url)
    expect(page.get_by_role("button", name=text("ui-play"), exact=True)).to_be_enabled()


def test_embed_token_is_enough_for_every_view(page: Page, url: str) -> None:
    denied: list[str] = []
    page.on("response", lambda response: denied.append(response.url) if response.status >= 400 else None)
    embed = create_embed(page, url)
    for view in VIEWS:
        page.goto(f"{embed}&view={view}&curve=commits")
        expect(page.get_by_role("slider", name=text("ui-time"))).to_be_visible()
        settled(page)
    assert denied == []


def test_viewer_inspects_and_follows_but_cannot_act(page: Page, url: str) -> None:
    page.goto(f"{url}/?token=watch-token&view=overview")
    page.locator("button[data-node=s2]").click()
    expect(page.locator(".menu")).to_contain_text(text("stage-fact-last"))
    expect(page.get_by_role("menuitem", name=text("ui-action-kill"))).to_be_disabled()
    expect(page.get_by_text(text("stage-invitation"))).to_have_count(0)
    page.keyboard.press("Escape")
    page.locator("[data-log=s2] [data-slot][data-cell=committed]", has_text="y=4").click()
    page.get_by_role("menuitem", name=text("grid-follow")).click()
    expect(page.locator("[data-step]")).to_have_attribute("data-step", "proposed")
    page.get_by_role("button", name=text("ui-lesson-next")).click()
    expect(page.locator("[data-rule]")).to_contain_text(text("rule-paxos-accept-then"))
