"""Regenerate the gallery's pictures: `python -m tests.demo_pictures`, after building the dashboard.

Each is the stage at one caption of a demo's recording, in both themes.
"""

from __future__ import annotations

import io
import sys
import tempfile
import threading
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from PIL import Image
from playwright.sync_api import Page, sync_playwright

from app.server.site.build import write_site
from app.teaching.demos.library import known_demos
from app.teaching.recordings.demos import record_demo
from tests.browser.conftest import FLAGS, INSTALL_HINT, find_chromium
from tests.support.server import ROOT

FOLDER = ROOT / "static" / "src" / "demos" / "pictures"
THEMES = ("light", "dark")
DIFFER_AT_THE_END = ("raft-figure-8-bug", "raft-figure-8-rule")
SIZE = (560, 280)
STAGE_STYLE = """
    [data-stage] { position: fixed !important; inset: 0; z-index: 99; background: var(--surface); }
    [data-stage] :is(h2, .key, .task-key, .log:has(+ .compute)) { display: none !important; }
    [data-stage] .compute { position: absolute; inset: 8px; height: auto !important; }
"""
"""Give the stage the whole window, without its keys. A Kubernetes demo shows only the compute nodes."""


class QuietHandler(SimpleHTTPRequestHandler):
    def log_message(self, *_: object) -> None:
        pass


def save_picture(page: Page, url: str, path: Path) -> None:
    page.goto(url)
    page.locator("[data-stage] .layer").first.wait_for()
    page.add_style_tag(content=STAGE_STYLE)
    last = b""
    while (screenshot := page.screenshot(animations="disabled")) != last:
        last = screenshot
    Image.open(io.BytesIO(last)).convert("RGB").resize(SIZE, Image.Resampling.LANCZOS).save(
        path, quality=55, method=6
    )


def main() -> int:
    chromium = find_chromium()
    if chromium is None:
        print(INSTALL_HINT, file=sys.stderr)
        return 2
    demos = known_demos()
    with (
        tempfile.TemporaryDirectory(prefix="synod-pictures-") as folder,
        ThreadingHTTPServer(("127.0.0.1", 0), partial(QuietHandler, directory=folder)) as host,
        sync_playwright() as playwright,
    ):
        write_site(Path(folder), [], list(demos.values()))
        threading.Thread(target=host.serve_forever, daemon=True).start()
        browser = playwright.chromium.launch(executable_path=chromium, args=FLAGS)
        page = browser.new_page(
            viewport={"width": 900, "height": 450}, reduced_motion="reduce", bypass_csp=True
        )
        for name, file in demos.items():
            # Most demos have caused their failure halfway through, and not yet repaired it.
            steps = len(record_demo(file).recording.steps)
            step = steps if name in DIFFER_AT_THE_END else steps // 2 + 1
            for theme in THEMES:
                url = f"http://127.0.0.1:{host.server_port}/?demo={name}&step={step}&theme={theme}"
                save_picture(page, url, FOLDER / f"{name}-{theme}.webp")
        host.shutdown()
    return 0


if __name__ == "__main__":
    sys.exit(main())
