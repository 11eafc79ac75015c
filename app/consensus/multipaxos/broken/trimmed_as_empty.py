"""C21: a trimmed slot looks like one without votes."""

from __future__ import annotations

from app.consensus.multipaxos.acceptor import Acceptor
from app.consensus.multipaxos.messages import Prepare
from app.consensus.planted_bug import PlantedBug
from app.vocabulary.effects import Effect
from app.vocabulary.ids import NodeId


class TrimmedAsEmptyAcceptor(Acceptor):
    """Omits its chosen prefix from its promises."""

    __slots__ = ()

    def on_prepare(self, sender: NodeId, message: Prepare, chosen_to: int) -> list[Effect]:
        return super().on_prepare(sender, message, 0)


SWITCH = PlantedBug(
    id="trimmed-slot-looks-empty",
    number="C21",
    sentence="An acceptor reports an applied and trimmed slot as if it had no votes.",
    source="dslabs lab 3, garbage collection; Chandra et al., Paxos Made Live (2007), section 5.5, snapshots",
    caught_by=("votes-safe", "agreement", "applied", "equal-states"),
    plants={"acceptor": TrimmedAsEmptyAcceptor},
)
