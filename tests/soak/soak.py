"""Things go wrong at random while a client keeps book: nothing acknowledged is lost, and every run goes on."""

from __future__ import annotations

import time
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from random import Random
from typing import Any

from tests.browser.rig import ServerProcess
from tests.patience import eventually
from tests.postgres.rig import Server
from tests.soak.book import Book
from tests.soak.kube.history import Totals
from tests.soak.kube.transport import Endpoint
from tests.soak.kube.workload import Round
from tests.soak.mishaps import Mishap, Stage
from tests.soak.wire import Wire

LONGEST_S = 15.0
PAGE = 5_000
OPERATIONS = 16
"""At least this many Kubernetes operations start before each mishap, and after it."""


@dataclass
class Outcome:
    """What a soak has seen. back_s: after each mishap, seconds until the run went on."""

    mishaps: Counter[str] = field(default_factory=Counter)
    back_s: list[float] = field(default_factory=list)
    acknowledged: int = 0
    refused: int = 0
    asked_again: int = 0
    entries: int = 0
    kubernetes: Totals = field(default_factory=Totals)


@contextmanager
def on_sqlite(folder: Path) -> Iterator[Stage]:
    yield from _stage(Stage(ServerProcess(folder), file=folder / "synod.sqlite"))


@contextmanager
def on_postgres(folder: Path, postgres: Server, url: str) -> Iterator[Stage]:
    """url: of an empty database there."""
    wire = Wire(postgres.port)
    behind = url.replace(f":{postgres.port}/", f":{wire.port}/")
    server = ServerProcess(folder, {"SYNOD_DATABASE_URL": behind})
    yield from _stage(Stage(server, postgres=postgres, wire=wire))
    wire.cut()


def _stage(stage: Stage) -> Iterator[Stage]:
    stage.server.start()
    try:
        yield stage
    finally:
        if stage.server.process is not None:
            stage.server.kill()


def soak(
    stage: Stage,
    chance: Random,
    mishaps: Callable[[], Iterator[Mishap]],
    longest_s: float = LONGEST_S,
    tell: Callable[[str], None] = lambda line: None,
    speed: float = 1.0,
) -> Outcome:
    """Let one mishap follow the other, each lasting up to `longest_s`. Raises: AssertionError for what was lost."""
    server, outcome = stage.server, Outcome()
    run = server.request("GET", "/api/v1/runs")["default"]
    path = f"/api/v1/runs/{run}"
    book = Book(server, run, Random(chance.random()))
    server.pace(run, speed=speed)
    for number, mishap in enumerate(mishaps()):
        clients = Round(Endpoint(server.url, run), str(chance.random()), number)
        with clients.running():
            clients.wait_for(chance.randrange(OPERATIONS, 3 * OPERATIONS))
            before_us = server.request("GET", path)["now_us"]
            mishap(stage, chance.uniform(0.5, longest_s))
            over_s = time.monotonic()
            eventually(partial(goes_on, server, path, before_us), f"the run goes on after {mishap.__name__}")
            outcome.back_s.append(time.monotonic() - over_s)
            clients.wait_for(OPERATIONS)
        clients.check(outcome.kubernetes)
        clients.clean_up()
        outcome.mishaps[mishap.__name__] += 1
        tell(
            f"{mishap.__name__:<20} goes on after {outcome.back_s[-1]:5.2f} s, {len(book.taken):,} acknowledged"
        )
    book.close()
    server.pace(run, playing=False)
    book.check(commands_taken(server, path))
    verdict = server.request("POST", f"{path}/verify", {})
    assert verdict["identical"], verdict["sentence"]
    outcome.acknowledged, outcome.refused = len(book.taken), book.refused
    outcome.asked_again, outcome.entries = book.asked_again, verdict["entries"]
    return outcome


def goes_on(server: ServerProcess, path: str, before_us: int) -> bool:
    """Live, with nothing in its way, and further than before."""
    try:
        meta = server.request("GET", path)
    except (OSError, AssertionError):
        return False
    assert meta["state"] == "live", meta["error"]
    return meta["rebuilding"] is None and not meta["waiting"] and meta["now_us"] > before_us


def commands_taken(server: ServerProcess, path: str) -> list[dict[str, Any]]:
    """Every entry of the run that says so."""
    found: list[dict[str, Any]] = []
    following: int | None = 0
    while following is not None:
        page = server.request("GET", f"{path}/entries?type=command-taken&from_seq={following}&limit={PAGE}")
        found += page["entries"]
        following = page["next"]
    return found
