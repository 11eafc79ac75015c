"""A server in the test's process that makes talks, also as an earlier release would have."""

from __future__ import annotations

import json
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from hashlib import blake2b
from pathlib import Path
from typing import Any

import pytest

from app.history.reader import EntryFilter
from app.server.jobs.job import TALK_UPKEEP
from app.vocabulary.ids import SECOND
from app.world.version import BEHAVIOUR
from tests.patience import eventually
from tests.web.conftest import browser, start_app


def talk_at(*seconds: int) -> dict[str, Any]:
    return {"title": "Zebra", "steps": [{"at_us": one * SECOND, "caption": "Giraffe"} for one in seconds]}


class Server:
    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.start()

    def start(self) -> None:
        self.app = start_app(self.folder, scenario="explore", token_drive="drive-token")
        self.synod, self.client = self.app.extensions["synod"], browser(self.app, "drive-token")
        self.runs = self.synod.runs
        self.runs.set_pace(self.runs.registry.default, False, None, None)
        self.settle()

    def settle(self) -> None:
        eventually(lambda: not self.synod.jobs.active(TALK_UPKEEP), "the talks are prepared")

    def __call__(self, request: str, **body: Any) -> Any:
        method, path = request.split()
        return self.client.open(
            "/api/v1" + path, method=method, json=None if method == "GET" else body
        ).get_json(silent=True)

    def source(self, *script: int | str, scenario: str = "explore") -> str:
        """Play to each time, and kill each node."""
        run = self("POST /runs", scenario=scenario, playing=False)["run"]
        for one in script:
            if isinstance(one, int):
                self(f"POST /runs/{run}/pace", until=f"{one}s", speed=100, wait=True)
            else:
                self(f"POST /runs/{run}/commands", id=one, command={"type": "kill-node", "node": one})
        return str(run)

    def talk(self, source: str, *seconds: int) -> str:
        return str(self(f"POST /runs/{source}/talks", talk=talk_at(*seconds))["recording"])

    def log(self, run: str, to_s: int | None = None) -> list[Any]:
        return self.runs.reader.entries(run, EntryFilter(to_us=to_s and to_s * SECOND), sys.maxsize)[0]

    def detour(self, run: str, at_s: int) -> str:
        seq = self.runs.reader.seq_at(run, at_s * SECOND)
        return str(self(f"POST /runs/{run}/branch", at_seq=seq, detour=True)["run"])

    def opened(self, file: Any) -> Any:
        return self(f"GET /runs/{self('POST /files', file=json.dumps(file))['run']}/talk")


@contextmanager
def earlier_release(folder: Path) -> Iterator[Server]:
    """Run a server with another simulation version and other random streams. No other may run in this process."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("app.runs.engine.BEHAVIOUR", BEHAVIOUR - 1)
        patch.setattr("app.simulation.randomness.blake2b", partial(blake2b, salt=b"earlier"))
        server = Server(folder)
        try:
            yield server
        finally:
            server.synod.stop()


def drafted_talk(api: Server, scenario: str = "explore") -> str:
    """Kill the leader, and store the draft with a comparison as its last slide. Return the talk's recording."""
    source = api.source(10, scenario=scenario)
    leader = api.runs.reader.cursor(api.runs.flush_run(source).run).state["tally"]["leadership"]["leader"]
    api(f"POST /runs/{source}/commands", id="kill", command={"type": "kill-node", "node": leader})
    api(f"POST /runs/{source}/pace", until="25s", speed=100, wait=True)
    talk = api(f"GET /runs/{source}/draft")["talk"]
    sides = api(f"GET /runs/{source}/sides/{api.source(25, scenario=scenario)}")["sides"]
    comparison = {"names": ["A", "B"], "sentence": "B.", "seeds": 1, "simulation_version": 1, "sides": sides}
    talk["steps"].append({"at_us": 20 * SECOND, "caption": "Compared", "comparison": comparison})
    return str(api(f"POST /runs/{source}/talks", talk=talk)["recording"])
