"""An image that the registry does not have."""

from __future__ import annotations

from app.faults.base import (
    Action,
    ActiveFault,
    Fault,
    FaultContext,
    FormField,
    Location,
    already_active,
    record_start,
)
from app.orchestration.containers.registry import BUILT_IN_IMAGES, canonical_name
from app.orchestration.containers.start_problems import is_image_pattern
from app.vocabulary.base import Command, Refused

NAME = "missing-image"


class RemoveImage(Command, frozen=True, tag="remove-image"):
    """Remove an image from the registry, so that pulling it fails. Nodes keep their cached copies.

    image: a name such as `nginx:1.27`, in which `*` matches any characters.
    """

    image: str


def check(context: FaultContext, command: RemoveImage) -> Refused | None:
    if not is_image_pattern(command.image) or command.image in BUILT_IN_IMAGES:
        return Refused("not-registry-image", {"image": command.image[:64]})
    return already_active(context, NAME, command.image)


def begin(context: FaultContext, command: RemoveImage, cause: int) -> None:
    context.registry.removed.append(canonical_name(command.image))
    record_start(context, NAME, command, cause, Location(command.image), inside=True)


def undo(context: FaultContext, active: ActiveFault, cause: int) -> None:
    context.registry.removed.remove(canonical_name(active.detail["image"]))


FAULT = Fault(
    name=NAME,
    group="images",
    effect="blocks-images",
    begin=Action(RemoveImage, check, begin),
    end=None,
    sentence="fault-began",
    band="kube",
    form=(FormField("image", "text", "nginx:*"),),
    undo=undo,
)
