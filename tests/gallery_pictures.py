"""Regenerate the pictures of demos and lessons: `python -m tests.gallery_pictures [NAME ...]`, after building the dashboard.

Each is the stage at one step of a recording, in both themes. A lesson's name is `lesson-ID`.
"""

from __future__ import annotations

import io
import sys
import tempfile
import threading
from collections.abc import Iterator
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from PIL import Image
from playwright.sync_api import Page, sync_playwright

from app.site.build import write_site
from app.teaching.demos.demo import DemoFile
from app.teaching.demos.library import known_demos
from app.teaching.lessons.lesson import LessonFile
from app.teaching.lessons.library import builtin_lessons
from app.teaching.recordings.demos import record_demo
from tests.browser.conftest import FLAGS, find_chromium
from tests.support.server import ROOT

FOLDER = ROOT / "static" / "src" / "talks" / "pictures"
THEMES = ("light", "dark")
STEPS_BEFORE_THE_END = {"raft-figure-8-bug": 0, "raft-figure-8-rule": 0, "tour": 24, "kill-the-leader": 2}
LESSON_STEPS = {
    "log-with-holes": 1,
    "possible-logs": 3,
    "earlier-terms": 2,
    "changing-members": 2,
    "tasks-and-nodes": 9,
    "both-layers": 6,
    "unequal-pods": 2,
    "safe-rollouts": 3,
    "overload": 3,
}
"""These lessons are best recognised by another step than the middle one."""
SIZE = (560, 280)
STAGE_STYLE = """
    [data-stage] { position: fixed !important; inset: 0; z-index: 99; background: var(--surface); }
    [data-stage] :is(.words, .chapters, h2, .card-header) { display: none !important; }
    [data-stage] :is(.key, .heading, .work, .control, .delivery, .log:has(+ .compute)) { display: none !important; }
    [data-stage] .wraps > .compute { grid-column: auto !important; height: 28em !important; }
"""
"""Give the stage the whole window, without its headers and keys."""
COMPUTE_ONLY = "[data-stage] .compute { position: absolute; inset: 8px; height: auto !important; }"
BOTH_LAYERS = ("lesson-both-layers", "lesson-measure-it", "lose-the-majority", "drain-from-your-terminal")
"""Any other picture with compute nodes shows only those."""


class QuietHandler(SimpleHTTPRequestHandler):
    def log_message(self, *_: object) -> None:
        pass


def save_picture(page: Page, url: str, path: Path) -> None:
    page.goto(url)
    page.locator("[data-stage] .layer").first.wait_for(state="attached")
    page.add_style_tag(content=STAGE_STYLE + ("" if path.name.startswith(BOTH_LAYERS) else COMPUTE_ONLY))
    last = b""
    while (screenshot := page.screenshot(animations="disabled")) != last:
        last = screenshot
    Image.open(io.BytesIO(last)).convert("RGB").resize(SIZE, Image.Resampling.LANCZOS).save(
        path, quality=55, method=6
    )


def addresses(demos: dict[str, DemoFile], lessons: dict[str, LessonFile]) -> Iterator[tuple[str, str]]:
    """Yield each picture's name and the query of its step."""
    for name, demo in demos.items():
        # Most demos have caused their failure halfway through, and not yet repaired it.
        steps = len(record_demo(demo).recording.steps)
        yield name, f"demo={name}&step={steps - STEPS_BEFORE_THE_END.get(name, (steps - 1) // 2)}"
    for name, file in lessons.items():
        yield (
            name,
            f"lesson={file.lesson.id}&step={LESSON_STEPS.get(file.lesson.id, len(file.lesson.steps) // 2 + 1)}",
        )


def main(names: list[str]) -> int:
    chromium = find_chromium()
    if chromium is None:
        print("Chromium is not installed. Run `make test-tools`.", file=sys.stderr)
        return 2
    demos = {name: file for name, file in known_demos().items() if name in names or not names}
    lessons = {f"lesson-{file.lesson.id}": file for file in builtin_lessons()}
    lessons = {name: file for name, file in lessons.items() if name in names or not names}
    with (
        tempfile.TemporaryDirectory(prefix="synod-pictures-") as folder,
        ThreadingHTTPServer(("127.0.0.1", 0), partial(QuietHandler, directory=folder)) as host,
        sync_playwright() as playwright,
    ):
        write_site(Path(folder), list(lessons.values()), list(demos.values()))
        threading.Thread(target=host.serve_forever, daemon=True).start()
        browser = playwright.chromium.launch(executable_path=chromium, args=FLAGS)
        page = browser.new_page(
            viewport={"width": 900, "height": 450}, reduced_motion="reduce", bypass_csp=True
        )
        for name, query in addresses(demos, lessons):
            for theme in THEMES:
                url = f"http://127.0.0.1:{host.server_port}/?{query}&theme={theme}"
                save_picture(page, url, FOLDER / f"{name}-{theme}.webp")
        host.shutdown()
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
