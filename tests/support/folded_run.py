"""A run whose folded state is compared with the nodes' state after every change."""

from __future__ import annotations

from app.scenarios import load_scenario
from app.vocabulary.base import Entry, Refused
from app.vocabulary.ids import SECOND
from app.world.registry import decode_command
from app.world.world import World
from tests.world.runs import Follower, difference, plain


class Cluster:
    """A run that has a leader, and the state folded from its log."""

    def __init__(self, scenario: str) -> None:
        self.world, self.log = World(load_scenario(scenario), 42), Follower()
        self.log.follow(self.world.start())
        self.run(15 * SECOND)
        self.leader = self.log.state["tally"]["leadership"]["leader"]
        self.followers = [node for node in self.world.scenario.members() if node != self.leader]

    def run(self, duration_us: int) -> list[Entry]:
        return self._follow(self.world.advance(self.world.now_us + duration_us))

    def take(self, kind: str, **fields: object) -> list[Entry]:
        entries = self.world.take(decode_command({"type": kind, **fields}))
        assert not isinstance(entries, Refused), entries
        return self._follow(entries)

    def _follow(self, entries: list[Entry]) -> list[Entry]:
        self.log.follow(entries)
        assert difference(self.log.state, plain(self.world.view())) == ""
        return entries

    def timer(self, node: str) -> tuple[int, int]:
        memory = self.log.state["memory"][node]
        return memory["timer_from_us"], memory["timer_due_us"]

    def kill_leader(self) -> None:
        """Kill the leader, let its last messages arrive, and keep the followers from resetting each other's timers."""
        self.take("kill-node", node=self.leader)
        self.run(SECOND // 2)
        self.take("partition", groups=[[node] for node in self.followers])
