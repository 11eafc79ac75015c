"""The command that starts and stops the nemesis in a live run."""

from __future__ import annotations

from msgspec import UNSET, UnsetType

from app.faults.base import Action, FaultContext, invalid_choice, out_of_range
from app.vocabulary.base import Command, Refused

RATE_MAX = 1_000_000


class SetNemesis(Command, frozen=True, tag="set-nemesis"):
    """Start injecting and healing random faults, derived from the run's seed. `HealEverything` stops it.

    per_1000_s: actions per 1,000 seconds (500 is one every two seconds), or 0 to stop.
    faults: the fault names. If empty, a fixed list of faults that can be within the fault model.
    seed: selects a different fault schedule.
    only_inside: never start a fault that is outside the fault model at that time. By default, true if `faults` is empty.
    """

    per_1000_s: int
    faults: tuple[str, ...] = ()
    seed: int = 0
    only_inside: bool | UnsetType = UNSET


def act(drawable: tuple[str, ...]) -> Action:
    """Return the action for `SetNemesis`. `drawable` lists the valid fault names."""

    def check(context: FaultContext, command: SetNemesis) -> Refused | None:
        refused = out_of_range("per_1000_s", command.per_1000_s, 0, RATE_MAX)
        refused = refused or out_of_range("seed", command.seed, 0, (1 << 53) - 1)
        unknown = next((name for name in command.faults if name not in drawable), None)
        if refused is None and unknown is not None:
            return invalid_choice("faults", unknown, drawable)
        if refused is None and not command.per_1000_s and not context.nemesis_active:
            return Refused("nemesis-rests", {})
        return refused

    def perform(context: FaultContext, command: SetNemesis, cause: int) -> None:
        only_inside = not command.faults if command.only_inside is UNSET else command.only_inside
        context.set_nemesis(command.per_1000_s, command.faults, command.seed, only_inside, cause)

    return Action(SetNemesis, check, perform)
