"""What if: the time from a click until both stages and the verdict are shown, and the CPU beyond the bare simulations."""

from __future__ import annotations

import time

from playwright.sync_api import Page, sync_playwright

from app.experiments.repeat.trial import simulate, with_seed
from app.world.registry import decode_command
from app.world.runner import Runner, Timed
from app.world.world import World
from tests.bench.measure import Row
from tests.bench.servers import idle_server
from tests.browser.conftest import FLAGS, find_chromium
from tests.browser.messages import text
from tests.support.repetition import kill, plan, scripted
from tests.support.server import ServerProcess

ACTIONS = (("kill-node", "s1"), ("kill-node", "s2"), ("restart-node", "s1"))
READING_S = 2


def run() -> list[Row]:
    """Measure the same three actions, spread over one minute and over six hours."""
    rows = [Row("what_if", "CPU of a seed / bare simulation", cpu_ratio(), "x")]
    with idle_server() as server, sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=find_chromium(), args=FLAGS)
        for label, length_s in (("one minute", 60), ("six hours", 21_600)):
            name = record(server, length_s)
            page = browser.new_page(viewport={"width": 1366, "height": 650})
            page.goto(f"{server.url}/r/{name}")
            rows += [Row("what_if", f"{label}: {what}", spent_s, "s") for what, spent_s in ask(page).items()]
        browser.close()
    return rows


def record(server: ServerProcess, length_s: int) -> str:
    name = server.create_run(scenario="explore", seed=1)
    for number in range(len(ACTIONS) + 1):
        for _ in range(parts := max(1, length_s // 2_400)):
            server.play_for(name, length_s / 4 / parts)
        for command, node in ACTIONS[number : number + 1]:
            body = {"id": str(number), "command": {"type": command, "node": node}}
            server.request("POST", f"/api/v1/runs/{name}/commands", body)
    return name


def ask(page: Page) -> dict[str, float]:
    page.get_by_role("button", name=text("compare-button")).click()
    suggestion = page.get_by_role("dialog").get_by_role("button", name="Raft")
    suggestion.wait_for()
    time.sleep(READING_S)
    started_s = time.perf_counter()
    suggestion.click()
    page.wait_for_url("**/beside/**")
    page.wait_for_function(
        """() => frames.length === 2 && [0, 1].every(
            (side) => frames[side].document.querySelector('[data-stage]:not(.behind) [data-replica]'))""",
        polling=30,
    )
    stages_s = time.perf_counter() - started_s
    page.wait_for_function("() => document.querySelector('[data-verdict]')", polling=50, timeout=120_000)
    return {"both stages": stages_s, "verdict": time.perf_counter() - started_s}


def cpu_ratio() -> float:
    original, trial_s, bare_s = plan(scripted([kill(10), kill(25)], 60)), 0.0, 0.0
    scenario = original.scenario()
    for seed in range(2, 22):
        started_s = time.process_time()
        commands = simulate(with_seed(original, seed)).commands
        between_s = time.process_time()
        runner = Runner(World(scenario, seed))
        runner.start()
        runner.add(Timed(one["at_us"], decode_command(one["command"])) for one in commands)
        runner.run(original.until_us)
        trial_s, bare_s = trial_s + between_s - started_s, bare_s + time.process_time() - between_s
    return trial_s / bare_s
