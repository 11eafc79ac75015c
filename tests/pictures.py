"""Regenerate the documentation's screenshots and animation: `python -m tests.pictures`.

Seeds, commands and times are fixed, so the screenshots change only when the dashboard does.
"""

from __future__ import annotations

import io
import json
import sys
import tempfile
import uuid
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from PIL import Image
from playwright.sync_api import Browser, Page, ViewportSize, sync_playwright

from app.consensus.multipaxos.broken import forgets_promise
from tests.browser.conftest import FLAGS, find_chromium
from tests.browser.messages import text
from tests.browser.stage import Stage
from tests.patience import PATIENCE_S, eventually
from tests.support.server import ROOT, ServerProcess

FOLDER = ROOT / "static" / "pictures"
SIZE: ViewportSize = {"width": 1440, "height": 900}
OVERVIEW_SIZE: ViewportSize = {"width": 1366, "height": 650}
FRAME_MS, COAST_MS = 900, 400


@dataclass
class Run:
    """A run that is stepped from one key event to the next, so that it always pauses at the same times."""

    server: ServerProcess
    id: str

    def submit(self, kind: str, /, **fields: Any) -> None:
        body = {"id": str(uuid.uuid4()), "command": {"type": kind, **fields}}
        self.server.request("POST", f"/api/v1/runs/{self.id}/commands", body)

    def serve(self, name: str, replicas: int, cpu: str) -> None:
        """Create a Deployment."""
        container = {"name": name, "image": f"{name}:1", "resources": {"requests": {"cpu": cpu}}}
        template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [container]}}
        spec = {"replicas": replicas, "selector": {"matchLabels": {"app": name}}, "template": template}
        manifest = {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name}, "spec": spec}
        self.submit("submit-manifest", manifest=json.dumps(manifest))

    def key_events(self, after_seq: int = -1) -> list[list[Any]]:
        path = f"/api/v1/runs/{self.id}/landmarks?after_seq={after_seq}"
        return list(self.server.request("GET", path)["landmarks"])

    def advance_to(self, tag: str, times: int = 1) -> dict[str, Any]:
        """Step to the `times`-th next key event of this type and return its fields."""
        seen = max((seq for seq, *_ in self.key_events()), default=-1)
        while True:
            self.server.set_playback(self.id, step="landmark")
            key_events = eventually(lambda seen=seen: self.key_events(seen), "a key event")
            seen = key_events[-1][0]
            found = [fields for _, _, kind, fields in key_events if kind == tag]
            times -= len(found)
            if times <= 0:
                return dict(found[-1])


def failover(run: Run) -> None:
    """Run nine tasks and a service, then kill the leader and let its successor schedule more."""
    leader = run.key_events()[-1][3]["node"]
    run.submit("submit-tasks", name="hello", count=9, duration_ms=600_000)
    run.serve("web", 4, "500m")
    run.advance_to("pod-bound", 13)
    run.submit("kill-node", node=leader)
    run.advance_to("leader-ready")
    run.submit("submit-tasks", name="late", count=3, duration_ms=600_000)
    run.advance_to("pod-bound", 2)


def full(run: Run) -> None:
    """Submit a task that needs more CPU than any node has free."""
    run.submit("submit-tasks", name="work", count=14, cpu_milli=1_500, duration_ms=600_000)
    run.advance_to("pod-bound", 12)
    run.submit("submit-tasks", name="big", count=1, cpu_milli=3_500, duration_ms=600_000)
    run.advance_to("job-started")
    run.submit("submit-tasks", name="small", count=3, cpu_milli=250, duration_ms=600_000)
    run.advance_to("pod-bound", 3)


def growing(run: Run) -> None:
    """Create more pods than fit, so that the cluster scales up twice."""
    run.serve("web", 8, "500m")
    run.advance_to("pod-bound", 8)
    run.submit("scale-object", kind="Deployment", name="web", replicas=14)
    run.advance_to("pod-bound", 6)
    run.submit("submit-tasks", name="hello", count=2, cpu_milli=250, duration_ms=600_000)
    run.advance_to("pod-bound", 2)


def open_pod_explanation(page: Page) -> None:
    page.keyboard.press("Shift+7")
    page.get_by_text(text("ui-objects-find")).click()
    page.locator("[data-objects]").get_by_role("button", name="big-0").click()
    page.get_by_role("table", name=text("ui-why-table")).wait_for()


def step_through_counterexample(page: Page) -> None:
    page.keyboard.press("Shift+3")
    bug_button = page.get_by_role("button", name=forgets_promise.SWITCH.sentence.rstrip("."))
    bug_button.click()
    page.get_by_role("button", name=text("ui-bug-story")).click()
    page.get_by_text("1/8", exact=True).wait_for()
    for step in range(2, 9):
        page.keyboard.press("Shift+ArrowRight")
        page.get_by_text(f"{step}/8", exact=True).wait_for()
    bug_button.click()


def press(*keys: str) -> Callable[[Page], None]:
    return lambda page: [page.keyboard.press(key) for key in keys] and None


SCREENSHOTS: dict[str, tuple[str, Callable[[Run], None], Callable[[Page], None]]] = {
    "dashboard-dark": ("classroom", failover, press()),
    "space-time-dark": ("classroom", failover, press("2", "Shift+4", "+")),
    "nodes-dark": ("autoscaling", growing, press("Shift+7")),
    "why-dark": ("classroom", full, open_pod_explanation),
    "bugs-dark": ("classroom", failover, step_through_counterexample),
}


def stable_screenshot(page: Page) -> bytes:
    """Return a screenshot once two consecutive ones are identical."""
    last = b""

    def alike() -> bool:
        nonlocal last
        before, last = last, page.screenshot()
        return before == last

    eventually(alike, "the page is stable")
    return last


def save_png(screenshot: bytes, path: Path) -> None:
    """Save with a palette, at a third of the size: the 128 most common colours exactly, and 128 for the rest."""
    image = Image.open(io.BytesIO(screenshot)).convert("RGB")
    common = sorted(image.getcolors(1 << 24) or [], reverse=True)[:128]
    others = image.quantize(128, Image.Quantize.MAXCOVERAGE).getpalette() or []
    palette = Image.new("P", (1, 1))
    palette.putpalette([part for _, colour in common for part in colour] + others[: 3 * 128])
    image.quantize(palette=palette, dither=Image.Dither.NONE).save(path, optimize=True)


def save_measurement(server: ServerProcess, browser: Browser, path: Path) -> None:
    """Save the Measure page with the answer to its first question."""
    page = browser.new_page(viewport={"width": 1366, "height": 720}, color_scheme="dark")
    page.set_default_timeout(1_000 * PATIENCE_S)
    page.goto(f"{server.url}/measure")
    page.get_by_role("main").get_by_role("button", name=text("ui-measure-start"), exact=True).click()
    page.get_by_role("table").wait_for()
    save_png(stable_screenshot(page), path)
    page.close()


def save_followed_write(server: ServerProcess, browser: Browser, path: Path) -> None:
    """Save the sixth step of a followed write."""
    page = browser.new_page(viewport=OVERVIEW_SIZE, color_scheme="dark")
    page.set_default_timeout(1_000 * PATIENCE_S)
    Stage(page, server, "explore").node("w1").click()
    page.get_by_role("button", name=text("stage-write"), exact=True).click()
    page.get_by_role("button", name=text("follow-step-through")).click()
    for number in range(2, 7):
        page.get_by_role("button", name=text("ui-lesson-next")).click()
        page.locator(f"[data-step-number='{number}']").wait_for()
    save_png(stable_screenshot(page), path)
    page.close()


def save_animation(server: ServerProcess, browser: Browser, path: Path) -> None:
    """Save a GIF of the overview: a computation survives a crash and a partition, and returns its result."""
    page = browser.new_page(viewport=OVERVIEW_SIZE, color_scheme="dark")
    page.set_default_timeout(1_000 * PATIENCE_S)
    stage, frames = Stage(page, server, "explore"), []

    def add_frame() -> None:
        """Wait until the picture stops moving, so that the animation does not depend on this machine's speed."""
        previous, current = b"", page.screenshot()
        while previous != current:
            page.wait_for_timeout(COAST_MS)
            previous, current = current, page.screenshot()
        frames.append(Image.open(io.BytesIO(current)).convert("RGB"))

    def play(*steps: float) -> None:
        for seconds in steps:
            stage.advance(seconds)
            server.set_playback(stage.run, speed=1)
            add_frame()

    page.add_style_tag(content="[data-paused], .toasts { display: none }")
    play(1)
    stage.submit({"ui-duration-each": 20}, what="primes")
    play(1, 1.5, 1.5, 2, 2)
    stage.button("ui-overview-partition").click()
    play(1, 3, 3, 1)
    stage.button("ui-key-heal").click()
    play(2)
    stage.emphasise("kubernetes")
    play(0.5)
    stage.choose("c2", "ui-action-kill")
    while not page.locator("[data-result=answered]").count():
        play(3)
    frames += frames[-1:] * 3
    page.close()
    samples = frames[:: len(frames) // 8]
    sheet = Image.new("RGB", (samples[0].width, samples[0].height * len(samples)))
    for index, frame in enumerate(samples):
        sheet.paste(frame, (0, index * frame.height))
    palette = sheet.quantize(255, Image.Quantize.FASTOCTREE)
    first, *rest = (frame.quantize(palette=palette, dither=Image.Dither.NONE) for frame in frames)
    first.save(path, save_all=True, append_images=rest, duration=FRAME_MS, loop=0, optimize=True)


def main() -> int:
    chromium = find_chromium()
    if chromium is None:
        print("Chromium is not installed. Run `make test-tools`.", file=sys.stderr)
        return 2
    with tempfile.TemporaryDirectory(prefix="synod-pictures-") as folder, sync_playwright() as playwright:
        server = ServerProcess(Path(folder))
        server.start()
        browser = playwright.chromium.launch(executable_path=chromium, args=FLAGS)
        try:
            for name, (scenario, prepare, show) in SCREENSHOTS.items():
                params = {"scenario": scenario, "seed": 42}
                run = Run(server, server.request("POST", "/api/v1/runs", params)["run"])
                # Start when the first leader can commit. Open the page first, so that its metrics cover the whole
                # scene.
                run.advance_to("leader-ready")
                page = browser.new_page(viewport=SIZE, color_scheme="dark")
                page.set_default_timeout(1_000 * PATIENCE_S)
                page.goto(f"{server.url}/r/{run.id}?view=panels")
                page.locator("[data-state=leader]").wait_for()
                prepare(run)
                show(page)
                path = FOLDER / f"{name}.png"
                save_png(stable_screenshot(page), path)
                print(f"{path.relative_to(ROOT)}: {path.stat().st_size // 1000} kB", flush=True)
                page.close()
            save_measurement(server, browser, FOLDER / "measure-dark.png")
            save_followed_write(server, browser, FOLDER / "follow-dark.png")
            save_animation(server, browser, FOLDER / "overview.gif")
        finally:
            browser.close()
            server.stop()
    return 0


if __name__ == "__main__":
    sys.exit(main())
