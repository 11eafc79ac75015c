"""Traps: multi-step fault plans, each aimed at a class of bug that random faults rarely reach."""

from __future__ import annotations

from collections.abc import Callable

from app.experiments.search.harness import Harness
from app.experiments.search.traps.bare_quorum import BareQuorum
from app.experiments.search.traps.base import Trap
from app.experiments.search.traps.challenger import Challenger
from app.experiments.search.traps.competing_changes import CompetingChanges
from app.experiments.search.traps.early_read import EarlyRead
from app.experiments.search.traps.false_quorum import FalseQuorum
from app.experiments.search.traps.lagging_replica import LaggingReplica
from app.experiments.search.traps.late_answers import LateAnswers
from app.experiments.search.traps.late_proposal import LateProposal
from app.experiments.search.traps.late_request import LateRequest
from app.experiments.search.traps.lone_vote import LoneVote
from app.experiments.search.traps.old_leader import OldLeader
from app.experiments.search.traps.overtaken_leader import OvertakenLeader
from app.experiments.search.traps.restart_after_reply import RestartAfterReply
from app.experiments.search.traps.returning_leader import ReturningLeader
from app.experiments.search.traps.rival_candidates import RivalCandidates
from app.experiments.search.traps.stale_messages import StaleMessages
from app.experiments.search.traps.succession import Succession
from app.experiments.search.traps.tied_candidates import TiedCandidates
from app.experiments.search.traps.torn_recovery import TornRecovery
from app.simulation.randomness import Stream
from app.world.scenario import Scenario

__all__ = ["TRAPS", "Trap"]

TRAPS: dict[str, Callable[[Harness, Scenario, Stream], Trap]] = {
    "lone_vote": LoneVote,
    "late_proposal": LateProposal,
    "late_answers": LateAnswers,
    "late_request": LateRequest,
    "succession": Succession,
    "old_leader": OldLeader,
    "competing_changes": CompetingChanges,
    "returning_leader": ReturningLeader,
    "stale_messages": StaleMessages,
    "restart_after_reply": RestartAfterReply,
    "rival_candidates": RivalCandidates,
    "early_read": EarlyRead,
    "challenger": Challenger,
    "lagging_replica": LaggingReplica,
    "bare_quorum": BareQuorum,
    "tied_candidates": TiedCandidates,
    "false_quorum": FalseQuorum,
    "overtaken_leader": OvertakenLeader,
    "torn_recovery": TornRecovery,
}
