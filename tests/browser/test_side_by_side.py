"""Two runs side by side on a shared clock, and a run embedded in another site."""

from __future__ import annotations

import json
import re
import struct
import threading
import urllib.request
from collections.abc import Iterator
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest
from PIL import Image, ImageChops
from playwright.sync_api import Page, expect

from tests.browser.conftest import Shot
from tests.browser.messages import pattern, text
from tests.browser.settling import settled
from tests.patience import eventually
from tests.support.branches import branch_without_leader
from tests.support.server import ServerProcess

# The next key event replaces a caption, so polling could miss it on a busy machine.
RECORD_TEXT = """(map) => {
    window.shown = new Set();
    const record = () => window.shown.add(map.querySelector('.caption')?.textContent ?? '');
    new MutationObserver(record).observe(map, {subtree: true, childList: true, characterData: true});
    record();
}"""
HAS_SHOWN = "(map, words) => [...window.shown].some((caption) => caption.includes(words))"


@pytest.mark.real_time
@pytest.mark.run(scenario="classroom")
def test_two_branches_run_on_one_clock(page: Page, server: ServerProcess, run: str, shot: Shot) -> None:
    branch, leader = branch_without_leader(server, run)
    page.goto(f"{server.url}/runs")
    settled(page)
    page.locator(f'[data-run="{branch}"] [aria-haspopup]').click()
    expect(page.get_by_role("menuitem", name=text("ui-runs-beside-parent"))).to_be_visible()
    page.keyboard.press("Escape")
    for one in (branch, run):
        page.locator(f'[data-run="{one}"]').get_by_role("checkbox").check()
    page.get_by_role("button", name=text("compare-two-runs")).click()
    explanation = pattern(
        "ui-side-by-side-diverged",
        at=...,
        run=...,
        what=...,
        other=text("runname-quoted", name="Classroom"),
        asked=re.compile(f'"Classroom, {leader} killed at [0-9.]+ s"'),
        command=text("command-kill-node", node=leader),
        asked_at=...,
    )
    expect(page.locator("footer")).to_contain_text(explanation)

    time = page.get_by_role("slider", name=text("ui-time"))
    maps = [
        page.frame_locator("iframe").nth(side).get_by_role("region", name=text("ui-keys-cluster"))
        for side in (0, 1)
    ]
    for shown in maps:
        shown.evaluate(RECORD_TEXT)
    commands = server.request("GET", f"/api/v1/runs/{run}/comparison/{branch}")["actions"][1]
    time.fill(str((commands[0]["at_us"] // 100_000 - 5) * 100_000))
    page.get_by_role("button", name=text("ui-play")).click()
    killed = text("event-node-killed", node=leader)
    eventually(lambda: maps[1].evaluate(HAS_SHOWN, killed), "the branch shows the crash")
    assert not maps[0].evaluate(HAS_SHOWN, killed)
    page.get_by_role("button", name=text("ui-pause")).click()
    time.press("Home")
    expect(time).to_have_attribute("aria-valuetext", "0.000 s")
    for shown in maps:
        expect(shown.locator("time")).to_have_text("0.00")
    shot(page, "beside")
    share_both_sides(page, server, run, branch)


def share_both_sides(page: Page, server: ServerProcess, run: str, branch: str) -> None:
    """Check each format in the Share dialog, with the cursor at the start of the runs."""
    page.get_by_role("button", name=text("ui-nav-share")).click()
    link = page.get_by_role("textbox", name=text("ui-side-by-side-link"))
    expect(link).to_have_value(f"{server.url}/beside/{run}/{branch}?at_us=0")
    with page.expect_download() as saved:
        page.get_by_role("button", name=text("ui-share-image-save")).click()
    (width,) = struct.unpack(">I", saved.value.path().read_bytes()[16:20])
    assert width == pytest.approx(2 * page.evaluate("innerWidth"), abs=4), "both sides at twice their size"

    page.get_by_label(text("ui-share-video"), exact=True).fill("1")
    with page.expect_download() as saved:
        page.get_by_role("button", name=text("ui-share-gif-save")).click()
    with Image.open(saved.value.path()) as gif:
        assert (gif.format, gif.width, gif.n_frames) == ("GIF", 1280, 8)
        first = gif.convert("RGB")
        gif.seek(7)
        changed = ImageChops.difference(first, gif.convert("RGB")).getbbox()
    assert changed is not None
    assert changed[0] < 640 < changed[2], "both sides move"
    expect(page.get_by_role("slider", name=text("ui-time"))).to_have_attribute("aria-valuetext", "0.000 s")

    embed = page.get_by_role("textbox", name=text("ui-side-by-side-embed"))
    expect(embed).to_have_value(re.compile(f"/embed/{run}.*/embed/{branch}"))
    second_file = page.get_by_role("link", name=text("ui-side-by-side-download", file=".synod", side=2))
    expect(second_file).to_have_attribute("href", re.compile(f"/runs/{branch}/"))


@pytest.fixture
def other_site(tmp_path: Path) -> Iterator[tuple[str, Path]]:
    """Serve a directory from another origin. Yield (origin, directory)."""
    folder = tmp_path / "site"
    folder.mkdir()
    site = ThreadingHTTPServer(("127.0.0.1", 0), partial(SimpleHTTPRequestHandler, directory=str(folder)))
    threading.Thread(target=site.serve_forever, daemon=True).start()
    yield f"http://127.0.0.1:{site.server_port}", folder
    site.shutdown()
    site.server_close()


@pytest.mark.console_errors("frame", "favicon")
def test_allowed_origin_can_frame_only_the_embed_view(
    page: Page, tmp_path: Path, other_site: tuple[str, Path]
) -> None:
    origin, folder = other_site
    server = ServerProcess(tmp_path, {"SYNOD_EMBED_ORIGINS": origin, "SYNOD_TOKEN_WATCH": "watch-token"})
    server.start()
    try:
        paths = {"run": "/embed/{run}?token=watch-token&from=1&to=2", "page": "/r/{run}?token=watch-token"}
        with urllib.request.urlopen(f"{server.url}/api/v1/runs?token=watch-token") as response:
            run = json.load(response)["default"]
        frames = [f'<iframe id="{id}" src="{server.url}{path}"></iframe>' for id, path in paths.items()]
        (folder / "index.html").write_text("".join(frames).replace("{run}", run))
        page.goto(origin)
        embedded = page.frame_locator("#run")
        expect(embedded.get_by_role("slider", name=text("ui-time"))).to_have_attribute(
            "aria-valuemin", "1000"
        )
        expect(embedded.get_by_role("region", name=text("ui-keys-cluster"))).to_be_visible()
        expect(page.frame_locator("#page").get_by_role("banner")).to_have_count(0)
    finally:
        server.kill()
