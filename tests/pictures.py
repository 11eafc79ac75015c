"""Regenerate the documentation's screenshots and animation: `python -m tests.pictures [NAME...]`.

The names are the keys of `PICTURES`. For example, `start start-zh` regenerates those of Getting started.
Seeds, commands and times are fixed, so the screenshots change only when the dashboard does, apart from a join code.
"""

from __future__ import annotations

import io
import json
import re
import sys
import tempfile
from collections.abc import Callable
from functools import partial
from pathlib import Path

from PIL import Image
from playwright.sync_api import Page, ViewportSize, sync_playwright

from app.consensus.multipaxos.broken import forgets_promise
from tests.browser.conftest import FLAGS, find_chromium
from tests.browser.dashboard import Dashboard
from tests.browser.messages import text
from tests.browser.settling import WORKING_MS, settled
from tests.browser.stage import Stage
from tests.support.server import ROOT, ServerProcess

FOLDER = ROOT / "static" / "pictures"
LARGE: ViewportSize = {"width": 1440, "height": 900}
SMALL: ViewportSize = {"width": 1366, "height": 650}
PHONE: ViewportSize = {"width": 360, "height": 650}
FRAME_MS = 600
FRAME_VIRTUAL_MS = 700
HIDDEN = "[data-paused], .toasts { display: none !important } :focus-visible { outline: none !important }"
STAGE_PARTS = {
    ".layer.replicas": "left: 16px; bottom: 96px",
    ".layer.log": "right: 72px; top: 6px",
    ".layer.compute": "right: 16px; top: 40px",
    "[data-status]": "right: -13px; top: -16px",
    "section.properties": "left: 39%; top: 12px",
    ".timebar": "right: 12px; top: -2px",
}
"""The position of each part's number, in the order of docs/guides/stage.md."""
LABEL = """(part, [number, position]) => {
    const { left, top, width, height } = part.getBoundingClientRect();
    document.body.insertAdjacentHTML('beforeend', `<div style="position: fixed; z-index: 99; left: ${left}px;
        top: ${top}px; width: ${width}px; height: ${height}px; outline: 2px solid var(--highlight);
        outline-offset: ${height < 40 ? 4 : 0}px; border-radius: 6px"><b style="position: absolute; ${position};
        width: 26px; border-radius: 50%; text-align: center;
        font: 700 18px/26px var(--font-ui); background: var(--highlight); color: var(--bg)">${number}</b></div>`);
}"""


def deploy(stage: Stage, replicas: int) -> None:
    container = {"name": "web", "image": "web:1", "resources": {"requests": {"cpu": "500m"}}}
    template = {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [container]}}
    spec = {"replicas": replicas, "selector": {"matchLabels": {"app": "web"}}, "template": template}
    manifest = {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": spec}
    stage.send("submit-manifest", manifest=json.dumps(manifest))


def press(stage: Stage, *keys: str) -> None:
    for key in keys:
        settled(stage.page).keyboard.press(key)


def failover(stage: Stage) -> None:
    """Run nine tasks and a Deployment, then kill the leader."""
    stage.send("submit-tasks", name="hello", count=9, duration_ms=600_000)
    deploy(stage, 4)
    stage.advance(6)
    stage.send("kill-node", node=stage.replicas("leader")[0])
    stage.server.advance_to(stage.run, "leader-ready")
    stage.advance(3)
    press(stage, "Shift+1")
    save_png(screenshot(stage.page), "dashboard-dark")
    press(stage, "2")
    save_png(screenshot(stage.page), "messages-dark")


def nodes(stage: Stage) -> None:
    """Create more pods than fit, so that the cluster scales up."""
    deploy(stage, 14)
    stage.advance(90)
    Dashboard(stage.page).section("autoscalers")
    save_png(screenshot(stage.page), "nodes-dark")


def pending_pod(stage: Stage) -> None:
    """Submit a task that needs more CPU than any node has free."""
    for name, count, cpu_milli in (("work", 12, 1_500), ("big", 1, 3_500)):
        stage.send("submit-tasks", name=name, count=count, cpu_milli=cpu_milli, duration_ms=600_000)
        stage.advance(10)
    Dashboard(stage.page).find("pods", "big").click()
    stage.page.get_by_role("table", name=text("ui-why-table")).wait_for()
    save_png(screenshot(stage.page), "why-dark")


def counterexample(stage: Stage) -> None:
    # A step beyond the last one opens the last.
    stage.page.goto(f"{stage.server.url}/?lesson=bug:{forgets_promise.SWITCH.id}&step=99")
    stage.page.get_by_text(text("learn-bug-last")).wait_for()
    save_png(screenshot(stage.page), "bugs-dark")


def labelled_stage(stage: Stage) -> None:
    stage.button("ui-overview-partition").click()
    stage.advance(8)
    for number, (part, position) in enumerate(STAGE_PARTS.items(), 1):
        stage.page.locator(part).evaluate(LABEL, [number, position])
    save_png(screenshot(stage.page), "stage-dark")


def getting_started(stage: Stage, locale: str = "en") -> None:
    """Follow the tutorial: break it, read why, ask what if, present it."""
    page, suffix = stage.page, "" if locale == "en" else f"-{locale}"
    button = partial(stage.button, locale=locale)
    explore = f"{stage.server.url}/r/{stage.run}?lang={locale}"
    page.goto(explore)
    button("ui-overview-kill-leader").click()
    stage.advance(1)
    save_png(screenshot(stage.page), f"start-break{suffix}")
    page.locator("[data-status] .why").click()
    save_png(screenshot(stage.page), f"start-why{suffix}")
    page.locator("[data-tab=events]").click()
    stage.advance(10)
    button("compare-button").click()
    page.locator("tbody .badge").wait_for()
    button("compare-show").click()
    page.locator("[data-verdict]").wait_for()
    for side in page.frames[1:]:
        side.locator("[data-page-state=settled] .disc").first.wait_for()
    save_png(screenshot(stage.page), f"start-what-if{suffix}")
    page.goto(explore)
    page.get_by_role("link", name=text("ui-present", locale=locale), exact=True).click()
    button("ui-demo-make-this").click()
    page.get_by_label(text("ui-demo-title", locale=locale), exact=True).wait_for()
    button("ui-present").click()
    page.locator(".present .demo").wait_for()
    for _ in range(2):
        press(stage, "ArrowRight")
    save_png(screenshot(stage.page), f"start-present{suffix}")


def screenshot(page: Page) -> Image.Image:
    page.mouse.move(0, 0)
    page.add_style_tag(content=HIDDEN)
    return Image.open(io.BytesIO(settled(page).screenshot())).convert("RGB")


def save_png(image: Image.Image, name: str) -> None:
    """Save with a palette, at a third of the size: the 128 most common colours exactly, and 128 for the rest."""
    path = FOLDER / f"{name}.png"
    common = sorted(image.getcolors(1 << 24) or [], reverse=True)[:128]
    others = image.quantize(128, Image.Quantize.MAXCOVERAGE).getpalette() or []
    palette = Image.new("P", (1, 1))
    palette.putpalette([part for _, colour in common for part in colour] + others[: 3 * 128])
    image.quantize(palette=palette, dither=Image.Dither.NONE).save(path, optimize=True)


def measurement(stage: Stage) -> None:
    """Save the Measure page with the answer to its first question."""
    stage.page.goto(f"{stage.server.url}/measure")
    stage.page.get_by_role("main").get_by_role("button", name=text("ui-measure-start"), exact=True).click()
    stage.page.get_by_role("table").wait_for()
    save_png(screenshot(stage.page), "measure-dark")


def followed_write(stage: Stage) -> None:
    """Save the sixth step of a followed write."""
    stage.node("w1").click()
    stage.button("stage-write").click()
    stage.page.locator("[data-step-line=consensus]:has([aria-current]) button").click()
    for number in range(2, 7):
        stage.page.get_by_role("button", name=text("ui-lesson-next")).click()
        stage.page.locator(f"[data-step-number='{number}']").wait_for()
    save_png(screenshot(stage.page), "follow-dark")


def join(stage: Stage, url: str, name: str) -> Page:
    """Join a class or an audience session on a new phone."""
    browser = stage.page.context.browser
    assert browser is not None
    phone = browser.new_page(viewport=PHONE, color_scheme="dark")
    phone.set_default_timeout(WORKING_MS)
    phone.goto(url)
    phone.get_by_role("textbox").last.fill(name)
    phone.keyboard.press("Enter")
    return phone


def audience(stage: Stage) -> None:
    """Save the projector beside the last of three phones that have predicted the next leader."""
    page = stage.page
    press(stage, "f", "q")
    code = page.get_by_role("dialog").get_by_text(re.compile(r"^[2-9A-Z]{5}$")).inner_text()
    page.get_by_role("button", name=text("question-next-leader")).click()
    for name, vote in (("Ana", "s5"), ("Ben", "s5"), ("Chen", "s2")):
        phone = join(stage, f"{stage.server.url}/join/{code}", name)
        phone.locator("section.asked").get_by_role("button", name=vote, exact=True).click()
    page.get_by_text(text("audience-votes", votes=3)).wait_for()
    stage.button("ui-overview-kill-leader").click()
    stage.advance(8)
    phone.get_by_text(text("audience-score", right=1, asked=1)).wait_for()
    projector, gap = screenshot(page), 16
    both = Image.new("RGB", (projector.width + gap + PHONE["width"], projector.height), "grey")
    both.paste(projector)
    both.paste(Image.open(io.BytesIO(phone.screenshot(animations="disabled"))), (projector.width + gap, 0))
    save_png(both, "audience-dark")


def class_results(stage: Stage) -> None:
    """Save the results of three students who have answered a lesson's question, on a class server."""
    page, folder = stage.page, stage.server.folder / "class"
    folder.mkdir()
    server = ServerProcess(folder, {"SYNOD_CLASS_MODE": "1", "SYNOD_SCENARIO": "explore"})
    server.start()
    try:
        lecturer_link, join_link = re.findall(r"http://\S+", server.log.read_text("utf-8"))[:2]
        page.goto(lecturer_link)
        stage.button("ui-pause").click()
        page.goto(f"{server.url}/?lesson=why-a-majority&step=5")
        stage.button("audience-ask-class").click()
        for option, name in enumerate(("Ana", "Ben", "Chen")):
            poll = join(stage, join_link, name).get_by_role("region", name=text("audience-poll"))
            poll.locator("button[aria-pressed]").nth(option % 2).click()
        page.get_by_text(text("audience-votes", votes=3)).wait_for()
        for message in ("audience-reveal", "ui-class", "ui-class-results"):
            stage.button(message).click()
        page.get_by_role("region", name=text("audience-missed")).wait_for()
        save_png(screenshot(page), "class-dark")
    finally:
        server.stop()


def animation(stage: Stage) -> None:
    """Save a GIF in which traffic runs through a crash and a partition. The run is paused at every frame."""
    frames = []

    def play(seconds: float) -> None:
        for _ in range(round(seconds * 1_000 / FRAME_VIRTUAL_MS)):
            stage.advance(FRAME_VIRTUAL_MS / 1_000)
            frames.append(screenshot(stage.page))

    stage.send("set-background", on=True)
    stage.advance(10)
    play(3)
    (leader,) = stage.replicas("leader")
    stage.send("kill-node", node=leader)
    play(8)
    stage.send("restart-node", node=leader)
    play(3)
    stage.button("ui-overview-partition").click()
    play(10)
    stage.button("ui-key-heal").click()
    play(4)
    save_gif(frames, FOLDER / "overview.gif")


def save_gif(frames: list[Image.Image], path: Path) -> None:
    """Save with one palette, so that each frame stores only what has changed."""
    samples = frames[:: len(frames) // 8]
    sheet = Image.new("RGB", (samples[0].width, samples[0].height * len(samples)))
    for index, frame in enumerate(samples):
        sheet.paste(frame, (0, index * frame.height))
    palette = sheet.quantize(255, Image.Quantize.FASTOCTREE)
    first, *rest = (frame.quantize(palette=palette, dither=Image.Dither.NONE) for frame in frames)
    first.save(path, save_all=True, append_images=rest, duration=FRAME_MS, loop=0, optimize=True)


PICTURES: dict[str, tuple[Callable[[Stage], None], str, ViewportSize]] = {
    "start": (getting_started, "explore", SMALL),
    "start-zh": (partial(getting_started, locale="zh"), "explore", SMALL),
    "stage": (labelled_stage, "explore", SMALL),
    "failover": (failover, "classroom", LARGE),
    "nodes": (nodes, "autoscaling", LARGE),
    "why": (pending_pod, "classroom", LARGE),
    "bugs": (counterexample, "classroom", LARGE),
    "measure": (measurement, "explore", {"width": 1366, "height": 720}),
    "follow": (followed_write, "explore", SMALL),
    "audience": (audience, "explore", {"width": 1100, "height": 650}),
    "class": (class_results, "explore", SMALL),
    "overview": (animation, "explore", SMALL),
}


def main(names: list[str]) -> int:
    if unknown := set(names) - set(PICTURES):
        print(f"Unknown picture {min(unknown)}. Choose from: {', '.join(PICTURES)}.", file=sys.stderr)
        return 2
    chromium = find_chromium()
    if chromium is None:
        print("Chromium is not installed. Run `make test-tools`.", file=sys.stderr)
        return 2
    with tempfile.TemporaryDirectory(prefix="synod-pictures-") as folder, sync_playwright() as playwright:
        server = ServerProcess(Path(folder))
        server.start()
        browser = playwright.chromium.launch(executable_path=chromium, args=FLAGS)
        try:
            for name in names or PICTURES:
                print(name, flush=True)
                draw, scenario, size = PICTURES[name]
                server.pause_all()
                with browser.new_page(viewport=size, color_scheme="dark") as page:
                    page.set_default_timeout(WORKING_MS)
                    draw(Stage(page, server, scenario))
                for phone in browser.contexts:
                    phone.close()
        finally:
            browser.close()
            server.stop()
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
