"""What if: the waits after a click, the CPU beyond the bare simulations, and the cost of a class and of age.

`watch_rows` and `listing_rows` start their own servers, so that each can be called alone.
"""

from __future__ import annotations

import shutil
import statistics
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import psutil
from playwright.sync_api import Browser, Page, sync_playwright

from app.experiments.repeat.change import Change
from app.experiments.repeat.trial import Trial, simulate, with_seed
from app.world.registry import decode_command
from app.world.runner import Runner, Timed
from app.world.world import World
from tests.bench.measure import Row
from tests.bench.servers import idle_server
from tests.browser.conftest import FLAGS, find_chromium
from tests.browser.messages import text
from tests.patience import eventually
from tests.support.class_members import Class, Member
from tests.support.repetition import WhatIf, scripted
from tests.support.server import ROOT, ApiError, ServerProcess

ACTIONS = (("isolate-node", "s1"), ("kill-node", "c1"), ("restart-node", "c1"))
POLL_S = 0.4
WATCHES, LISTINGS = 5, 20
IDLE_S = 110
"""The virtual time between the ends of the old runs, so that they have different distances from the last snapshot."""
BOTH_STAGES = (
    "[0, 1].every((side) => frames[side]?.document.querySelector('[data-stage]:not(.behind) [data-replica]'))"
)
BOTH_HISTORIES = """[0, 1].every((side) =>
    frames[side].performance.getEntriesByType('resource').some(({ name }) => name.endsWith('/keyframe?seq=0')))"""
"""A stage requests this after the last page of leader changes."""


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
    rows.append(Row("what_if", "CPU of 30 students / one", class_cpu_s(30) / class_cpu_s(1), "x"))
    return [*rows, *watch_rows(), *listing_rows()]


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
        "first verdict": seconds_until("document.querySelector('tbody .badge')"),
        "whole list": seconds_until("!document.querySelector('progress')"),
    }
    started_s = time.perf_counter()
    page.get_by_role("button", name=text("compare-show")).first.click()
    return waits | {"both stages after Watch": seconds_until(BOTH_STAGES)}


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
    what_if = WhatIf(
        scripted([(16 * n, command, {"node": node}) for n, (command, node) in enumerate(ACTIONS, 1)], 64)
    )
    sides = [(Change(**row["change"]), row["done"]) for row in found["rows"]]
    for change, seeds in [(Change(), max(seeds for _, seeds in sides)), *sides]:
        plan = what_if.compare(change, 1).plans[1]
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


def watch_rows(checkout: Path = ROOT) -> list[Row]:
    """Measure Watch on runs of one minute and of eight hours. The target is a ratio of at most 1.5."""
    with idle_server(checkout) as server:
        old = server.create_run(scenario="explore", seed=1)
        for _ in range(48):
            server.play_for(old, 600)
        summarise(server, old)
        server.stop()
        pairs = [watch_pair(server.folder, old, number, checkout) for number in range(WATCHES)]
        server.start()  # `idle_server` ends it.
    young_s, old_s = map(statistics.median, zip(*pairs, strict=True))
    slowest_s = max(spent_s for _, spent_s in pairs)
    return [
        Row("what_if", "Watch, one minute", young_s, "s of CPU"),
        Row("what_if", "Watch, eight hours, median", old_s, "s of CPU", old_s / young_s, "one minute"),
        Row(
            "what_if", "Watch, eight hours, slowest", slowest_s, "s of CPU", slowest_s / young_s, "one minute"
        ),
    ]


def watch_pair(folder: Path, old: str, number: int, checkout: Path) -> list[float]:
    """Measure a new run and the old one on a copy of a database, so that each has one action and no cached result."""
    with tempfile.TemporaryDirectory() as copy, sync_playwright() as playwright:
        shutil.copytree(folder, copy, dirs_exist_ok=True)
        server = ServerProcess(Path(copy), checkout=checkout)
        server.start()
        try:
            browser = playwright.chromium.launch(executable_path=find_chromium(), args=FLAGS)
            server.pause_all()
            path = f"/api/v1/runs/{old}"
            eventually(lambda: server.request("GET", path)["rebuilding"] is None, "the old run is ready")
            server.play_for(old, 1 + number * IDLE_S)
            # The first Watch starts the worker.
            names = [*(server.create_run(scenario="explore", seed=seed) for seed in (100, 1)), old]
            return [watch_cpu_s(server, browser, name) for name in names][1:]
        finally:
            server.kill()


def watch_cpu_s(server: ServerProcess, browser: Browser, name: str) -> float:
    """Play for a minute, kill the leader 5 s before its end, and watch a change that needs both sides to run on.

    The time includes the page's requests and the new runs' reports, but not the seeds, which the list has simulated.
    """
    assert server.process is not None
    path = f"/api/v1/runs/{name}"
    server.play_for(name, 55)
    leader = server.request("GET", f"{path}/leaders")["periods"][-1]["leader"]
    server.request(
        "POST", f"{path}/commands", {"id": "kill", "command": {"type": "kill-node", "node": leader}}
    )
    server.play_for(name, 5)
    summarise(server, name)
    with browser.new_page(viewport={"width": 1366, "height": 650}) as page:
        page.route("**/comparison/*", lambda route: route.continue_(method="GET"))
        started_s = cpu_s(server.process.pid)
        sides = eventually(lambda: repeated(server, name), "both sides are recorded")
        page.goto(f"{server.url}/beside/{sides[0]}/{sides[1]}")
        page.wait_for_function(f"() => {BOTH_STAGES}", polling=50, timeout=120_000)
        page.wait_for_function(f"() => {BOTH_HISTORIES}", polling=50, timeout=120_000)
    for side in sides:
        summarise(server, side)
    return cpu_s(server.process.pid) - started_s


def repeated(server: ServerProcess, name: str) -> list[str]:
    """Return the sides of a changed heartbeat, or none if the request must be sent again."""
    body = {"settings": {"heartbeat": "250ms"}, "settle": True}
    try:
        return list(server.request("POST", f"/api/v1/runs/{name}/repeat", body)["runs"])
    except ApiError as error:
        if error.code != "run-not-ready":
            raise
        return []


def summarise(server: ServerProcess, name: str) -> None:
    """Complete a run's report, as the server does in the background."""
    eventually(
        lambda: server.request("GET", f"/api/v1/runs/{name}/summary")["complete"], "the report is complete"
    )


def listing_rows(checkout: Path = ROOT) -> list[Row]:
    """Measure `GET /runs` with 50 and 200 named comparisons. The target is a ratio of at most 4."""
    costs_s = {}
    with idle_server(checkout) as server:
        name = server.create_run(scenario="explore", seed=1)
        server.play_for(name, 2)
        for count in range(1, 201):
            body = {"settings": {"heartbeat": f"{100 + count}ms"}}
            changed = server.request("POST", f"/api/v1/runs/{name}/repeat", body)["runs"][1]
            server.request("PUT", f"/api/v1/runs/{changed}/name", {"name": f"Comparison {count}"})
            summarise(server, changed)
            if count in (50, 200):
                costs_s[count] = listing_cpu_s(server)
    return [Row("what_if", "CPU of listing 200 / 50 comparisons", costs_s[200] / costs_s[50], "x")]


def listing_cpu_s(server: ServerProcess) -> float:
    assert server.process is not None
    server.request("GET", "/api/v1/runs")
    started_s = cpu_s(server.process.pid)
    for _ in range(LISTINGS):
        server.request("GET", "/api/v1/runs")
    return (cpu_s(server.process.pid) - started_s) / LISTINGS
