"""A trap for replicas that reply before their state is on disk, or do not restore it after a restart."""

from __future__ import annotations

from collections import Counter

from app.experiments.search.traps.base import RESTART_US, Trap
from app.vocabulary.events import MessageSent
from app.vocabulary.ids import NodeId


class RestartAfterReply(Trap):
    """Restart replicas just after they send a message, during and after an election."""

    def start(self, leader: NodeId) -> None:
        sent_kinds: Counter[str] = Counter()
        chance_ppm = self.rng.pick((150_000, 400_000))

        def restart(sent: MessageSent) -> None:
            # Rare kinds of message are as likely to be chosen as frequent ones.
            sent_kinds[sent.kind] += 1
            if self.rng.chance_ppm(chance_ppm // sent_kinds[sent.kind]):
                self.kill_for_up_to(sent.src, RESTART_US)

        self.depose(leader)
        self.on_each_send(3 * self.election_us, restart)
