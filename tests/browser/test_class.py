"""A lecturer and two students on `synod class`, and whose run the header says it is."""

from __future__ import annotations

import re
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Locator, Page, expect

from tests.browser.conftest import Shot, Tab
from tests.browser.messages import pattern, text
from tests.support.accessibility import axe_violations
from tests.support.server import ROOT, ServerProcess

SYNOD = (sys.executable, "synod.py")
EXPECTED_ERRORS = ("status of 40[139]", "ERR_CONNECTION", "ERR_INTERNET_DISCONNECTED", "WebSocket")
Open = Callable[[str], Page]


@pytest.fixture
def open_page(browser: Browser) -> Iterator[Open]:
    """Return a function that opens a URL in a browser of its own."""
    tabs: list[Tab] = []

    def open_url(url: str) -> Page:
        tabs.append(Tab(browser))
        page = tabs[-1].page
        page.add_init_script("localStorage['synod-layout'] = 'overview'")
        page.set_viewport_size({"width": 1366, "height": 650})
        page.emulate_media(reduced_motion="reduce")
        page.goto(url)
        return page

    yield open_url
    for tab in tabs:
        tab.page.context.close()
    assert [error for tab in tabs for error in tab.unexpected(EXPECTED_ERRORS)] == []


@pytest.fixture
def class_server(tmp_path: Path, request: pytest.FixtureRequest) -> Iterator[ServerProcess]:
    server = ServerProcess(tmp_path, getattr(request, "param", {}), (*SYNOD, "class"))
    server.start()
    yield server
    server.kill()


def links(server: ServerProcess) -> list[str]:
    """Return the lecturer's link and the join link, as the server printed them."""
    return re.findall(r"http://\S+", server.log.read_text("utf-8"))[:2]


def button(page: Page, message_id: str) -> Locator:
    return page.get_by_role("button", name=text(message_id))


def expect_owner(page: Page, label: str) -> None:
    expect(page.locator("[data-ownership]")).to_have_text(label)


def join(open_page: Open, link: str, name: str) -> Page:
    page = open_page(link)
    page.get_by_label(text("ui-class-name")).fill(name)
    button(page, "ui-class-join").click()
    return page


def view_only(label: str) -> str:
    return text("ui-owner-view-only", label=label)


def finish_first_lesson(page: Page, link: str) -> None:
    page.goto(link)
    page.get_by_role("link", name=text("ui-nav-learn")).click()
    button(page, "ui-lesson-try").click()
    expect(button(page, "ui-play")).to_be_visible()
    page.goto(re.sub(r"/r/\w+(\?lesson=[\w-]+).*", r"/\1&step=999", page.url))
    expect(page.get_by_text(text("ui-lesson-complete"))).to_be_visible()


def test_lecturer_and_two_students(class_server: ServerProcess, open_page: Open, shot: Shot) -> None:
    lecturer_link, join_link = links(class_server)
    assert "█" in class_server.log.read_text("utf-8"), "the QR code"
    lecturer, ana, other = (
        open_page(lecturer_link),
        join(open_page, join_link, "Ana"),
        join(open_page, join_link, ""),
    )
    expect(other.get_by_role("heading")).to_have_text(text("ui-class-welcome", name="Student 2"))
    assert axe_violations(other) == []
    button(other, "ui-owner-action-watch").click()
    expect_owner(other, view_only(text("ui-owner-lecturer")))
    expect(other.get_by_text(text("ui-actions-disabled-not-yours"))).to_be_visible()
    finish_first_lesson(ana, join_link)
    lecturer.get_by_role("button", name=text("ui-class"), exact=True).click()
    expect(lecturer.get_by_role("img", name=join_link)).to_be_visible()
    button(lecturer, "ui-class-results").click()
    row = lecturer.get_by_role("row", name="Ana")
    expect(row.get_by_role("cell").first).to_have_text("1")
    ana.goto(join_link)
    with lecturer.expect_response(lambda response: "/class/students" in response.url):
        button(ana, "ui-class-open-sandbox").click()
    expect_owner(ana, text("ui-owner-you"))
    expect(row.get_by_role("link", name="Ana")).to_have_attribute("href", re.search(r"/r/\w+", ana.url)[0])
    assert axe_violations(lecturer) == []
    shot(lecturer, "class-results")
    row.get_by_role("button", name=text("ui-owner-action-project")).click()
    expect_owner(lecturer, text("ui-owner-student", name="Ana"))
    expect(lecturer.locator(".present [data-stage]")).to_be_visible()
    expect_owner(other, view_only(text("ui-owner-student", name="Ana")))
    expect_owner(ana, text("ui-owner-you-projected"))

    class_server.stop()
    class_server.start()
    for page in (lecturer, ana, other):
        page.reload()
    expect_owner(other, view_only(text("ui-owner-student", name="Ana")))
    button(lecturer, "ui-owner-action-unproject").click()
    expect_owner(other, view_only(text("ui-owner-lecturer")))
    expect_owner(ana, text("ui-owner-you"))
    button(other, "ui-owner-action-copy").click()
    expect_owner(other, text("ui-owner-you"))
    exported = subprocess.check_output((*SYNOD, "class-results"), cwd=ROOT, env=class_server.environment())
    assert re.search(r"^1,Ana,\S+?,1,0,", exported.decode("utf-8-sig"), re.MULTILINE)


def test_watcher_who_was_offline_follows_a_projected_challenge(
    class_server: ServerProcess, open_page: Open
) -> None:
    lecturer_link, join_link = links(class_server)
    ana, watcher = join(open_page, join_link, "Ana"), join(open_page, join_link, "Ben")
    watcher.set_viewport_size({"width": 390, "height": 750})
    button(watcher, "ui-owner-action-watch").click()
    expect_owner(watcher, view_only(text("ui-owner-lecturer")))
    ana.get_by_role("link", name=text("ui-nav-learn")).wait_for()
    challenge = ana.request.get(f"{class_server.url}/api/v1/challenges").json()["challenges"][0]["id"]
    run = ana.request.post(f"{class_server.url}/api/v1/challenges/{challenge}/open").json()["run"]
    ana.goto(f"{class_server.url}/r/{run}")
    lecturer = open_page(lecturer_link)
    lecturer.get_by_role("button", name=text("ui-class"), exact=True).click()
    button(lecturer, "ui-class-results").click()

    watcher.context.set_offline(True)
    expect(watcher.locator(".overview.lost")).to_be_visible()
    lecturer.get_by_role("row", name="Ana").get_by_role(
        "button", name=text("ui-owner-action-project")
    ).click()
    expect(lecturer.locator(".present [data-stage]")).to_be_visible()
    expect(lecturer).to_have_url(re.compile(rf"/r/{run}\?view=present"))
    watcher.context.set_offline(False)
    expect_owner(watcher, view_only(text("ui-owner-student", name="Ana")))


@pytest.mark.parametrize("class_server", [{"SYNOD_RUNS_MAX": "1"}], indirect=True)
def test_full_server_offers_retry(class_server: ServerProcess, open_page: Open) -> None:
    _, join_link = links(class_server)
    classmate = join(open_page, join_link, "Ben")
    button(classmate, "ui-class-open-sandbox").click()
    expect_owner(classmate, text("ui-owner-you"))
    student, full = join(open_page, join_link, "Ana"), pattern("error-too-many-runs", count=1)
    button(student, "ui-class-open-sandbox").click()
    expect(student.get_by_role("alert")).to_contain_text(full)
    expect(button(student, "ui-retry")).to_be_visible()
    student.get_by_role("link", name=text("ui-nav-learn")).click()
    button(student, "ui-lesson-try").click()
    expect(student.get_by_text(full)).to_be_visible()
    expect(student.get_by_text("SYNOD_RUNS_MAX")).to_have_count(0)
    classmate.get_by_role("button", name=text("ui-pause"), exact=True).click()
    expect(classmate.get_by_role("button", name=text("ui-play"), exact=True)).to_be_visible()
    button(student, "ui-retry").click()
    expect(student).to_have_url(re.compile("try=on"))


@pytest.mark.quick
def test_header_tells_the_shared_cluster_from_a_copy(page: Page, server: ServerProcess) -> None:
    page.goto(server.url)
    expect_owner(page, text("ui-owner-shared"))
    button(page, "ui-owner-action-copy").click()
    expect_owner(page, text("ui-owner-you"))
