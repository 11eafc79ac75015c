"""Fixtures for live runs without a server: the real engine, an SQLite file and a fake clock."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from app.checking.verdict import Verdict
from app.history.archive import Archive
from app.history.database import Database
from app.history.signing import SnapshotSigner
from app.runs.engine import real_engine
from app.runs.live import LiveRun
from app.runs.ports import Frame, Keyframe
from app.runs.registry import RunRegistry
from app.runs.slices import Slices
from app.server.common.scenario_text import scenario_text
from tests.support.migrations import migrated

DEFAULT_SEAL = SnapshotSigner(b"our key", "today's sources")


class ListSink:
    """Records frames and notifications. `viewers` is the viewer count of runs not in `viewers_of`."""

    def __init__(self) -> None:
        self.frames: list[Frame] = []
        self.stops: list[tuple[str, str]] = []
        self.closes: list[str] = []
        self.conditions: list[dict[str, Any]] = []
        self.verdicts: list[tuple[int, Verdict]] = []
        self.viewers = 1
        self.viewers_of: dict[str, int] = {}

    def frame(self, frame: Frame, keyframe: Callable[[], Keyframe]) -> None:
        self.frames.append(frame)

    def stopped(self, run: str, error: str) -> None:
        self.stops.append((run, error))

    def closed(self, run: str) -> None:
        self.closes.append(run)

    def condition(self, run: str, condition: dict[str, Any]) -> None:
        self.conditions.append(condition)

    def verdict(self, run: str, verdict: Verdict) -> None:
        self.verdicts.append((self.frames[-1].head_seq, verdict))

    def watched(self, run: str) -> int:
        return self.viewers_of.get(run, self.viewers)


class RegistryHarness:
    """A run registry whose clock advances only in `advance`. `signer` signs its snapshots."""

    def __init__(self, url: str, signer: SnapshotSigner = DEFAULT_SEAL, **options: Any) -> None:
        self.now_s = 100.0
        self.sink = ListSink()
        self.database = Database(migrated(url))
        self.database.upgrade()
        self.archive = Archive(self.database, 1 << 40, signer)
        self.slices = Slices(unwatched_s=600.0)
        self.engine = options.pop("engine", None) or real_engine()
        self.registry = RunRegistry(
            self.engine, self.archive, self.sink, self.slices, clock=lambda: self.now_s, **options
        )
        self.text = scenario_text("classroom")

    def new(self, seed: int = 1) -> LiveRun:
        return self.registry.create("classroom", self.text, seed)

    def advance(self, seconds: float) -> None:
        """Advance real time in 10 ms ticks, running the loop until it is idle after each."""
        until_s = self.now_s + seconds
        while self.now_s < until_s:
            self.now_s = min(self.now_s + 0.01, until_s)
            while self.registry.turn():
                pass


@pytest.fixture
def url(tmp_path: Path) -> str:
    return f"sqlite:///{tmp_path / 'runs.sqlite'}"


@pytest.fixture
def harness(url: str) -> Iterator[RegistryHarness]:
    harness = RegistryHarness(url)
    yield harness
    harness.database.dispose()
