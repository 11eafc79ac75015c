"""C36: the history recorder treats a timeout as a failure."""

from __future__ import annotations

from app.consensus.client import ClientRecorder
from app.consensus.planted_bug import PlantedBug
from app.vocabulary.replicated import Completion


class TimeoutAsFailureRecorder(ClientRecorder):
    """Records an operation with an unknown outcome as failed."""

    __slots__ = ()

    def status(self, completion: Completion) -> str:
        return "failed" if completion.status == "unknown" else completion.status


SWITCH = PlantedBug(
    id="timed-out-recorded-as-failed",
    number="C36",
    kind="recorder",
    sentence="The history records a timed-out operation as failed, although it may have taken effect.",
    source="Jepsen, the semantics of :info and :fail; knossos, data/cas-register/bad/immediate-failure.edn",
    caught_by=("linearizability",),
    plants={"recorder": TimeoutAsFailureRecorder},
)
