"""Runs that somebody else saved, brought to the page."""

from __future__ import annotations

import base64
import json
import re
import sqlite3
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from tests.browser.dashboard import Dashboard
from tests.browser.rig import ServerProcess
from tests.web.test_saved_secrets import ENCODED, SUBMIT

DROP = """([data, name]) => {
    const brought = new DataTransfer();
    brought.items.add(new File([Uint8Array.from(atob(data), (one) => one.charCodeAt(0))], name));
    window.dispatchEvent(new DragEvent('drop', {dataTransfer: brought, cancelable: true}));
}"""


def drop(page: Page, data: bytes, name: str) -> None:
    page.evaluate(DROP, [base64.b64encode(data).decode(), name])


@pytest.mark.console_errors("422")
def test_a_saved_run_opens_where_its_maker_looked_and_a_database_run_by_run(
    page: Page, own_server: ServerProcess, tmp_path: Path
) -> None:
    board = Dashboard(page)
    run = own_server.request("GET", "/api/v1/runs")["default"]
    own_server.go_on_to(run, "leader-ready")
    page.goto(f"{own_server.url}/r/{run}?at_us=2500000")
    expect(board.clock).to_have_text("2.500s")
    page.get_by_role("button", name="Share this run").click()
    with page.expect_download() as saved:
        page.get_by_role("link", name=re.compile(r"\.synod$")).click()
    page.keyboard.press("Escape")
    drop(page, saved.value.path().read_bytes(), "lecture.synod")
    expect(board.said("Executed here: identical")).to_be_visible()
    expect(board.clock).to_have_text("2.500s")
    assert run not in page.url

    drop(page, b"SQLite format 3\0 and no more", "broken.sqlite")
    expect(board.said("This file is no database that Synod can read.")).to_be_visible()
    with (
        sqlite3.connect(own_server.folder / "synod.sqlite") as own,
        sqlite3.connect(tmp_path / "copy") as copy,
    ):
        own.backup(copy)
    before = page.url
    drop(page, (tmp_path / "copy").read_bytes(), "colleague.sqlite")
    expect(page).not_to_have_url(before)
    assert len(own_server.request("GET", "/api/v1/runs")["runs"]) == 4


def test_secret_values_are_saved_on_request_and_their_absence_is_reported(
    page: Page, own_server: ServerProcess
) -> None:
    run = own_server.request("GET", "/api/v1/runs")["default"]
    own_server.request("POST", f"/api/v1/runs/{run}/commands", {"id": "a", "command": SUBMIT})
    page.goto(f"{own_server.url}/r/{run}")
    page.get_by_role("button", name="Share this run").click()
    expect(page.get_by_text("The values of these Secrets are omitted: login")).to_be_visible()
    link = page.get_by_role("textbox", name=re.compile("whole run in a link")).input_value()
    page.get_by_label("Include Secret values").check()
    with page.expect_download() as saved:
        page.get_by_role("link", name=re.compile(r"\.synod$")).click()
    assert ENCODED in json.dumps(json.loads(saved.value.path().read_bytes()))

    page.goto("about:blank")
    page.goto(link)
    report = page.get_by_role("dialog", name="What did not carry over")
    expect(report).to_contain_text("These Secrets have no values: login")
    report.get_by_role("button", name="Close").click()
    page.goto(f"{own_server.url}/runs")
    page.get_by_role("button", name="1 replay warning").click()
    expect(page.get_by_text("These Secrets have no values: login")).to_be_visible()
