"""Importing saved runs and databases in the dashboard."""

from __future__ import annotations

import base64
import json
import re
import sqlite3
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from tests.browser.dashboard import Dashboard
from tests.browser.messages import pattern, text
from tests.browser.settling import settled, shown_run
from tests.support.saved_secrets import ENCODED, SUBMIT
from tests.support.server import ServerProcess

pytestmark = pytest.mark.run(scenario="classroom")

DROP = """([data, name]) => {
    const brought = new DataTransfer();
    brought.items.add(new File([Uint8Array.from(atob(data), (one) => one.charCodeAt(0))], name));
    window.dispatchEvent(new DragEvent('drop', {dataTransfer: brought, cancelable: true}));
}"""


def drop(page: Page, data: bytes, name: str) -> None:
    page.evaluate(DROP, [base64.b64encode(data).decode(), name])


@pytest.mark.patient
@pytest.mark.console_errors("422")
def test_dropped_run_file_opens_at_its_cursor_and_a_database_imports_every_run(
    page: Page, dedicated_server: ServerProcess, tmp_path: Path
) -> None:
    ui = Dashboard(page)
    run = dedicated_server.request("GET", "/api/v1/runs")["default"]
    dedicated_server.play_for(run, 5)
    page.goto(f"{dedicated_server.url}/r/{run}?at_us=2500000")
    expect(ui.clock).to_have_text("2.5")
    page.get_by_role("button", name=text("ui-nav-share"), exact=True).click()
    with page.expect_download() as saved:
        page.get_by_role("link", name=re.compile(r"\.synod$")).click()
    page.keyboard.press("Escape")
    drop(page, saved.value.path().read_bytes(), "lecture.synod")
    expect(ui.toast(pattern("ui-file-opened", sentence=re.compile("shown as recorded")))).to_be_visible()
    expect(ui.clock).to_have_text("2.5")
    assert run not in page.url

    drop(page, b"SQLite format 3\0 and no more", "broken.sqlite")
    expect(ui.toast("This file is not a database that Synod can read.")).to_be_visible()
    with (
        sqlite3.connect(dedicated_server.folder / "synod.sqlite") as own,
        sqlite3.connect(tmp_path / "copy") as copy,
    ):
        own.backup(copy)
    opened = shown_run(page)
    page.goto(f"{dedicated_server.url}/r/{run}")
    assert page.request.delete(f"{dedicated_server.url}/api/v1/runs/{opened}").ok
    assert shown_run(page) == run
    drop(page, (tmp_path / "copy").read_bytes(), "backup.sqlite")
    expect(page).to_have_url(re.compile(opened))
    assert {one["run"] for one in dedicated_server.request("GET", "/api/v1/runs")["runs"]} == {run, opened}


def test_secret_values_are_saved_on_request_and_their_absence_is_reported(
    page: Page, server: ServerProcess, run: str
) -> None:
    server.request("POST", f"/api/v1/runs/{run}/commands", {"id": "a", "command": SUBMIT})
    page.goto(f"{server.url}/r/{run}")
    page.get_by_role("button", name=text("ui-nav-share"), exact=True).click()
    expect(page.get_by_text(text("ui-save-secrets-omitted", names="login"))).to_be_visible()
    link = page.get_by_role("textbox", name=text("ui-share-whole")).input_value()
    page.get_by_label(text("ui-private-secrets", names="login")).check()
    with page.expect_download() as saved:
        page.get_by_role("link", name=re.compile(r"\.synod$")).click()
    assert ENCODED in json.dumps(json.loads(saved.value.path().read_bytes()))

    page.goto("about:blank")
    page.goto(link)
    report = page.get_by_role("dialog", name=text("ui-replay-title"))
    expect(report).to_contain_text(text("replay-secrets", names="login"))
    report.get_by_role("button", name=text("ui-close")).click()
    page.goto(f"{server.url}/runs")
    settled(page)
    page.get_by_role("button", name=text("ui-replay-warnings", count=1)).first.click()
    expect(page.get_by_text(text("replay-secrets", names="login"))).to_be_visible()
