"""A simulation that demos can play on, with a fake real-time clock."""

from __future__ import annotations

from typing import Any

import yaml

from app.checking.invariants import Checker
from app.checking.linearizability.live import LiveHistory
from app.scenarios import load_scenario
from app.teaching.demos.demo import DemoFile, parse_demo
from app.teaching.demos.playback import Playback
from app.teaching.script import queries
from app.teaching.script.scene import Scene
from app.vocabulary.base import Command, Entry, Refused
from app.vocabulary.ids import SECOND
from app.world.world import World


def demo_of(*steps: dict[str, Any], **fields: Any) -> DemoFile:
    document = {"id": "d", "title": "D", "about": "a", **fields, "steps": list(steps)}
    return parse_demo(yaml.safe_dump(document, sort_keys=False), "d.yaml")


class SimulatedRun:
    """Implements `playback.Run`. Unless it is given a world, it starts once the cluster has elected a leader."""

    def __init__(self, scenario: str = "classroom", world: World | None = None) -> None:
        self.world = world or World(load_scenario(scenario), 42)
        self.scene, self.checker = Scene(), Checker(LiveHistory())
        self.playing, self.now_s = True, 0.0
        self.commands: list[Command] = []
        self._apply(self.world.start())
        while world is None and scenario != "single-decree" and not queries.leader(self.scene.state):
            self.advance(self.world.now_us + SECOND // 10)

    @classmethod
    def dedicated_to(cls, file: DemoFile) -> SimulatedRun:
        """Return a new run of the demo's own cluster, at time 0."""
        assert file.demo.cluster
        return cls(world=World(file.demo.build_scenario(), file.demo.cluster.seed))

    def set_playing(self, playing: bool) -> None:
        self.playing = playing

    def submit(self, step: int, command: Command) -> Refused | bool:
        entries = self.world.take(command, check_target=True)
        if isinstance(entries, Refused):
            return entries
        self.commands.append(command)
        self._apply(entries)
        return True

    def start(self, file: DemoFile) -> Playback:
        self.scene, self.playing = Scene(self.world.view(), self.world.now_us), True
        return Playback(file, self, self.scene)

    def advance(self, until_us: int) -> None:
        self._apply(self.world.advance(until_us))

    def run_until_paused(self, playback: Playback) -> None:
        """Advance virtual time until the run is paused or the demo has ended. No real time passes."""
        playback.update(self.now_s)
        while self.playing and playback.limit_us is not None:
            self.advance(playback.limit_us)
            playback.update(self.now_s)

    def play(self, file: DemoFile) -> Playback:
        """Play a demo to its end, allowing a minute of real time for each caption."""
        playback = self.start(file)
        while playback.state == "playing":
            self.now_s += 60
            self.run_until_paused(playback)
        return playback

    def _apply(self, entries: list[Entry]) -> None:
        for entry in entries:
            self.scene.apply(entry)
        self.scene.add_verdicts(self.checker.on_entries(entries))
        self.scene.now_us = self.world.now_us
