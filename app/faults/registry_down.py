"""An outage of the image registry: every pull fails."""

from __future__ import annotations

from app.faults.base import Action, ActiveFault, Fault, FaultContext, already_active, record_start
from app.vocabulary.base import Command, Refused

NAME = "registry-down"


class StopRegistry(Command, frozen=True, tag="stop-registry"):
    """Make every image pull fail. Nodes can still use their cached images, unless the pull policy is `Always`."""


def check(context: FaultContext, command: StopRegistry) -> Refused | None:
    return already_active(context, NAME, "")


def begin(context: FaultContext, command: StopRegistry, cause: int) -> None:
    context.registry.down = True
    record_start(context, NAME, command, cause, inside=True)


def undo(context: FaultContext, active: ActiveFault, cause: int) -> None:
    context.registry.down = False


FAULT = Fault(
    name=NAME,
    group="images",
    effect="blocks-images",
    begin=Action(StopRegistry, check, begin),
    end=None,
    sentence="fault-began",
    band="kube",
    undo=undo,
)
