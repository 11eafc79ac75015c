"""Futures: one instant of a run, continued many times, each time with another mishap."""

from __future__ import annotations

import threading
from collections import OrderedDict
from concurrent.futures import CancelledError, Future
from typing import Any, Protocol

import msgspec

from app.history.archive import StoredCommand
from app.history.searches import new_id
from app.runs.about import Origin
from app.runs.live import LiveRun
from app.runs.ports import Shared, StoredRun
from app.scenarios import scenario_from
from app.search.client import WorkerFailed
from app.search.futures import freeze, stalled_after_us, summary
from app.server.processes import Processes
from app.server.scripts import plain
from app.words import word

Plain = dict[str, Any]


class Record(Protocol):
    """Makes a run of known commands, paused at its end; returns its meta. shared: if it repeats the beginning of another."""

    def __call__(
        self,
        scenario: str,
        text: str,
        seed: int,
        commands: list[Plain],
        until_us: int,
        origin: Origin,
        shared: Shared | None = None,
    ) -> Plain: ...


FANS_KEPT = 32
CHUNK = 5


class Fan:
    """Continuations of one instant of one run. before: the run's commands up to there; seq: the last entry before it."""

    def __init__(
        self, run: StoredRun, at_us: int, seq: int, before: list[Plain], count: int, horizon_us: int
    ) -> None:
        self.id = new_id()
        self.run, self.at_us, self.seq, self.before = run, at_us, seq, before
        self.count, self.horizon_us = count, horizon_us
        self.stalled_us = stalled_after_us(scenario_from(msgspec.json.decode(run.scenario_text)))
        self.frozen = b""
        self.state, self.error = "running", ""
        self.outcomes: list[Plain] = []

    def answer(self) -> Plain:
        """As REST shows it."""
        told = summary(self.outcomes, self.stalled_us)
        fields = {
            "count": told["done"],
            "unsafe": told["unsafe"],
            "stalled": told["stalled"],
            "after": told["stalled_after_s"],
            "worst": told["worst_seed"] if told["worst_seed"] is not None else "",
        }
        return {
            "futures": self.id,
            "run": self.run.run,
            "at_us": self.at_us,
            "at_seq": self.seq,
            "state": self.state,
            "error": self.error,
            "of": self.count,
            **told,
            "sentence": self._sentence(fields),
            "outcomes": sorted(self.outcomes, key=lambda one: int(one["seed"])),
        }

    def _sentence(self, fields: Plain) -> str:
        if self.outcomes:
            return word("search", "futures", fields)
        return word("search", "futures-none", {"count": self.count}) if self.state == "running" else ""


class FutureService:
    """Those that were asked for lately; they go with the server."""

    def __init__(self, processes: Processes, record: Record) -> None:
        self._processes, self._record = processes, record
        self._fans: OrderedDict[str, Fan] = OrderedDict()

    def fan_out(
        self,
        run: StoredRun,
        at_us: int,
        seq: int,
        before: list[StoredCommand],
        live: LiveRun | None,
        fan: Plain,
    ) -> Plain:
        """Continue a run many times from `at_us`. live: it stands there now (called in its loop), else None.

        fan: `{count, horizon_us}`.
        """
        commands = plain(before)
        made = Fan(run, at_us, seq, commands, fan["count"], fan["horizon_us"])
        if live is not None:
            made.frozen = freeze(live.body.world, live.checker)  # type: ignore[arg-type]
        self._fans[made.id] = made
        while len(self._fans) > FANS_KEPT:
            self._fans.popitem(last=False)
        threading.Thread(target=self._continue, args=(made,), name="futures", daemon=True).start()
        return made.answer()

    def _continue(self, fan: Fan) -> None:
        crew = self._processes.share()
        try:
            if not fan.frozen:
                job = {"scenario": fan.run.scenario_text, "seed": fan.run.seed, "commands": fan.before}
                fan.frozen = crew.submit("world_at", **job, at_us=fan.at_us).result()
            what = {"frozen": fan.frozen, "horizon_us": fan.horizon_us}
            parts: list[Future[Any]] = [
                crew.submit("continuations", **what, first=first, count=min(CHUNK, fan.count - first))
                for first in range(0, fan.count, CHUNK)
            ]
            for part in parts:
                fan.outcomes += part.result()
            fan.state = "done"
        except (WorkerFailed, RuntimeError, CancelledError) as error:
            fan.state = "stopped" if self._processes.stopping else "failed"
            fan.error = str(error).strip().splitlines()[-1] if str(error).strip() else type(error).__name__

    def report(self, fan: str) -> Plain:
        """How far continuations are. Raises: KeyError."""
        return self._fans[fan].answer()

    def open(self, fan: str, seed: int) -> Plain:
        """A run of one continuation: the original's commands and its own. Raises: KeyError, TooManyRuns, WorkerFailed."""
        chosen = self._fans[fan]
        if seed >= chosen.count or not chosen.frozen:
            raise KeyError(seed)
        what = {"frozen": chosen.frozen, "seed": seed, "horizon_us": chosen.horizon_us}
        more = self._processes.interactive().submit("continuation", **what).result()
        commands = [*chosen.before, *more["commands"]]
        run = chosen.run
        fields: dict[str, str | int] = {
            "seed": seed,
            "count": chosen.count,
            "run": run.run,
            "at_us": chosen.at_us,
        }
        origin = Origin("future", fields)
        same = (run.scenario, run.scenario_text, run.seed)
        return self._record(*same, commands, more["until_us"], origin, (run.run, chosen.seq))
