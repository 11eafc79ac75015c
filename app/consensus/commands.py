"""User commands for the replica group."""

from __future__ import annotations

from app.vocabulary.base import Command
from app.vocabulary.ids import NodeId


class AddReplica(Command, frozen=True, tag="add-replica"):
    """Add a storage node as a voter, through the log.

    quorum1, quorum2: the new quorum sizes, or 0 to keep the current ones.
    """

    node: NodeId
    quorum1: int = 0
    quorum2: int = 0


class RemoveReplica(Command, frozen=True, tag="remove-replica"):
    """Remove a storage node from the voters, through the log.

    quorum1, quorum2: the new quorum sizes, or 0 to keep the current ones.
    """

    node: NodeId
    quorum1: int = 0
    quorum2: int = 0


class AddLearner(Command, frozen=True, tag="add-learner"):
    """Add a storage node as a non-voting replica. `add-replica` promotes it and `remove-replica` removes it."""

    node: NodeId


class TransferLeadership(Command, frozen=True, tag="transfer-leadership"):
    """Transfer leadership to another voter, once it has answered the leader and caught up."""

    node: NodeId


class TimeOutNode(Command, frozen=True, tag="time-out-node", omit_defaults=True):
    """Make a replica's election timer expire now. It starts a pre-vote, or an election if `pre_vote` is off.

    timer: under manual delivery, another of the node's timers: a leader's `heartbeat`, which also resends, or `quorum`,
    or a candidate's `campaign`. For a client or a proposer, the default is its next timer.
    """

    node: NodeId
    timer: str = ""


CHANGES: dict[type[Command], str] = {AddReplica: "add", RemoveReplica: "remove", AddLearner: "learn"}
"""The `Reconfigure.change` value for each command."""
MEMBERSHIP_COMMANDS: tuple[type[Command], ...] = (*CHANGES, TransferLeadership, TimeOutNode)
