"""A trap for handlers that do not check whether a message is outdated or has been seen before."""

from __future__ import annotations

from functools import partial
from typing import Any

from app.experiments.search.traps.base import Trap
from app.faults import pairs
from app.faults.duplicate_message import DuplicateMessage
from app.faults.hold_message import ReleaseMessage
from app.vocabulary.events import MessageSent
from app.vocabulary.ids import NodeId

TRIGGERS = (
    ("campaign-started",),
    ("leader-elected",),
    ("ballot-promised",),
    ("leader-believed",),
    ("node-restarted",),
    ("votes-trimmed", "state-received"),
)


class StaleMessages(Trap):
    """Keep one message of each kind for each replica, and deliver them just after that replica's state has changed."""

    def start(self, leader: NodeId) -> None:
        held: dict[NodeId, dict[str, int]] = {}
        copies = self.rng.chance_ppm(700_000)

        def keep(sent: MessageSent) -> None:
            if sent.kind not in held.setdefault(sent.dst, {}) and self.rng.chance_ppm(600_000):
                if copies:
                    self.harness.submit(DuplicateMessage(sent.id))
                self.harness.inject(
                    pairs.hold_message(sent.id), self.rng.uniform_int(4, 9) * self.election_us
                )
                held[sent.dst][sent.kind] = sent.id

        def release(event: Any) -> None:
            for message in self.rng.shuffle(list(held.pop(event.node).values())):
                self.harness.submit(ReleaseMessage(message))
            for other in self.others(event.node) if self.rng.chance_ppm(300_000) else ():
                self.harness.inject(pairs.cut_link(event.node, other, False), self.election_us // 2)
            wait()

        def wait() -> None:
            self.when(
                self.rng.pick(TRIGGERS) + self.rng.pick(TRIGGERS), release, lambda event: event.node in held
            )

        def depose_again() -> None:
            wait()
            self.depose(self.harness.leader() or leader)

        self.on_each_send(2 * self.election_us, keep)
        self.write()
        self.harness.schedule(self.rng.uniform_int(1, self.election_us // 2), partial(self.depose, leader))
        self.harness.schedule(2 * self.election_us + 1, depose_again)
