"""What if: the waits after a click, the CPU beyond the bare simulations, and the cost of a whole class."""

from __future__ import annotations

import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import psutil
from playwright.sync_api import Page, sync_playwright

from app.experiments.repeat.change import Change
from app.experiments.repeat.trial import Trial, simulate, with_seed
from app.world.registry import decode_command
from app.world.runner import Runner, Timed
from app.world.world import World
from tests.bench.measure import Row
from tests.bench.servers import idle_server
from tests.browser.conftest import FLAGS, find_chromium
from tests.browser.messages import text
from tests.support.class_members import Class, Member
from tests.support.repetition import Asked, scripted
from tests.support.server import ServerProcess

ACTIONS = (("isolate-node", "s1"), ("kill-node", "c1"), ("restart-node", "c1"))
POLL_S = 0.4


def run() -> list[Row]:
    """Measure the same three actions, spread over one minute and over six hours."""
    rows = []
    with idle_server() as server, sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=find_chromium(), args=FLAGS)
        for label, length_s in (("one minute", 60), ("six hours", 21_600)):
            with browser.new_page(viewport={"width": 1366, "height": 650}) as page:
                page.goto(f"{server.url}/r/{record(server, length_s)}")
                rows += [
                    Row("what_if", f"{label}: {what}", spent_s, "s") for what, spent_s in ask(page).items()
                ]
        browser.close()
        rows.append(Row("what_if", "CPU of a list / bare simulations", list_ratio(server), "x"))
    class_cpu_s(1)  # This imports the server.
    return [*rows, Row("what_if", "CPU of 30 students / one", class_cpu_s(30) / class_cpu_s(1), "x")]


def record(server: ServerProcess, length_s: int, seed: int = 1) -> str:
    name = server.create_run(scenario="explore", seed=seed)
    for number in range(len(ACTIONS) + 1):
        for _ in range(parts := max(1, length_s // 2_400)):
            server.play_for(name, length_s / 4 / parts)
        for command, node in ACTIONS[number : number + 1]:
            body = {"id": str(number), "command": {"type": command, "node": node}}
            server.request("POST", f"/api/v1/runs/{name}/commands", body)
    return name


def ask(page: Page) -> dict[str, float]:
    def seconds_until(condition: str) -> float:
        page.wait_for_function(f"() => {condition}", polling=50, timeout=120_000)
        return time.perf_counter() - started_s

    (button := page.get_by_role("button", name=text("compare-button"))).wait_for()
    started_s = time.perf_counter()
    button.click()
    waits = {
        "provisional figures": seconds_until(
            "document.querySelector('tbody tr:last-child .figure b')?.textContent"
        ),
        "first verdict": seconds_until("document.querySelector('tbody .badge')"),
        "whole list": seconds_until("!document.querySelector('progress')"),
    }
    started_s = time.perf_counter()
    page.get_by_role("button", name=text("compare-show")).first.click()
    stages = "[0, 1].every((side) => frames[side]?.document.querySelector('[data-stage]:not(.behind) [data-replica]'))"
    return waits | {"both stages after Watch": seconds_until(stages)}


def cpu_s(pid: int | None = None) -> float:
    """Return the CPU time of a process and its workers."""
    process = psutil.Process(pid)
    return sum(sum(one.cpu_times()[:4]) for one in (process, *process.children(recursive=True)))


def list_ratio(server: ServerProcess) -> float:
    """The worker has already started. The bare simulations are those of the seeds, with the unchanged side once."""
    path, started_s = f"/api/v1/runs/{record(server, 64)}/remedies", cpu_s(server.process.pid)
    found = server.request("POST", path, {})
    while found["state"] == "running":
        time.sleep(POLL_S)
        found = server.request("GET", f"{path}/{found['id']}")
    list_s, bare_s = cpu_s(server.process.pid) - started_s, 0.0
    asked = Asked(
        scripted([(16 * n, command, {"node": node}) for n, (command, node) in enumerate(ACTIONS, 1)], 64)
    )
    sides = [(Change(**row["change"]), row["done"]) for row in found["rows"]]
    for change, seeds in [(Change(), max(seeds for _, seeds in sides)), *sides]:
        plan = asked.judge(change, 1).plans[1]
        for seed in range(1, seeds + 1):
            commands, started_s = simulate(Trial(with_seed(plan, seed))).commands, time.process_time()
            runner = Runner(World(plan.scenario(), seed))
            runner.start()
            runner.add(Timed(one["at_us"], decode_command(one["command"])) for one in commands)
            runner.run(plan.until_us)
            bare_s += time.process_time() - started_s
    return list_s / bare_s


def class_cpu_s(students: int) -> float:
    """Open one tile on a new server, and wait for the verdict. The stages' streams are not included."""

    def look(student: Member) -> None:
        path = "/runs/{}/comparison/{}".format(
            *student.post("/experiments/fault-tolerance/open").json["runs"]
        )
        found = student.post(path, add_seeds=True).json
        while found["state"] == "running":
            time.sleep(POLL_S)
            found = student.get(path).json
        assert found["verdict"] == "better"

    with (
        tempfile.TemporaryDirectory() as folder,
        Class(Path(folder)) as lecture,
        ThreadPoolExecutor(students) as pool,
    ):
        members, started_s = [lecture.join() for _ in range(students)], cpu_s()
        list(pool.map(look, members))
        return cpu_s() - started_s
