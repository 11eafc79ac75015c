"""The nemesis: injects a seeded random mix of faults.

A typical loop (`tests/faults/test_nemesis.py`):

    nemesis = Nemesis(seed)
    while ...:
        entries += world.advance(world.now_us + nemesis.wait_us())
        command = nemesis.draw(world.fault_context())
        if command is not None:
            entries += world.take(command)

Drawing a command at the moment it is applied lets it use the current state, for example to kill a node that has
unsynced writes.
"""

from __future__ import annotations

from app.faults import ACTIONS, DRAWABLE, FAULTS, HEALER
from app.faults.base import INSIDE, Fault, FaultContext
from app.faults.heal import HealEverything
from app.i18n import translate
from app.simulation.randomness import stream
from app.vocabulary.base import Command

SECONDS_1000 = 1_000_000_000
TRIES = 8
HEAL_ALL_PPM = 40_000

_CHECKS = {action.command: action.check for action in ACTIONS}
_BY_NAME = {fault.name: fault for fault in FAULTS}

DEFAULT: tuple[str, ...] = tuple(
    fault.name
    for fault in FAULTS
    if fault.draw is not None and (callable(fault.model) or fault.model == INSIDE)
)
"""The faults that the CLI, the dashboard and searches select: all that can be within the protocol's fault model."""

IF_EMPTY: tuple[str, ...] = (
    "kill", "pause", "partition", "cut-link", "majority", "isolate", "ring", "bridge", "weather", "link-delay",
    "link-loss", "link-duplication", "link-reordering", "link-bandwidth", "link-corruption", "hold-message",
    "drop-message", "duplicate-message", "delay-message", "reorder-message", "edit-message", "clock-step",
    "clock-skew", "clock-drift", "slow-disk", "full-disk", "failing-disk", "torn-write", "bit-rot", "wipe", "forge",
    "forge-message", "tamper", "replay-message", "replay", "authentication",
)  # fmt: skip
"""The meaning of an empty list. Stored commands rely on these names and their order, so never change it."""


class Nemesis:
    """Generates commands that start and end faults. The same seed and states always give the same commands.

    faults: names from `FAULTS`, or () for `IF_EMPTY`.
    per_1000_s: the average number of actions per 1,000 seconds.
    only_inside: never start a fault that is currently outside the fault model, such as forging without
    authentication.

    Raises: ValueError for an unknown name or a rate below 1.
    """

    __slots__ = ("faults", "only_inside", "per_1000_s", "rng")

    def __init__(
        self, seed: int, faults: tuple[str, ...] = (), per_1000_s: int = 500, only_inside: bool | None = None
    ) -> None:
        unknown = next((name for name in faults if name not in DRAWABLE), None)
        if unknown is not None:
            raise ValueError(
                translate(
                    "error-unknown-item", name=repr(unknown), choices=", ".join(DRAWABLE), field="faults"
                )
            )
        if per_1000_s < 1:
            raise ValueError(translate("error-minimum", value=per_1000_s, field="per_1000_s", low=1))
        self.faults = faults or IF_EMPTY
        self.per_1000_s = per_1000_s
        self.only_inside = not faults if only_inside is None else only_inside
        self.rng = stream(seed, "nemesis")

    def wait_us(self) -> int:
        """Draw the time until the next action, uniformly up to twice the mean."""
        return self.rng.uniform_int(1, max(1, 2 * SECONDS_1000 // self.per_1000_s))

    def draw(self, context: FaultContext) -> Command | None:
        """Draw a command that is valid now, or None. The more faults are active, the likelier it is to end one."""
        rng = self.rng
        endings = HEALER.endings(context)
        if endings and rng.chance_ppm(HEAL_ALL_PPM):
            return HealEverything()
        if endings and rng.chance_ppm(min(150_000 + 150_000 * len(endings), 800_000)):
            return rng.pick(endings)
        for _ in range(TRIES):
            fault = _BY_NAME[rng.pick(self.faults)]
            command = self._begin(fault, context)
            if command is not None:
                return command
        return rng.pick(endings) if endings else None

    def _begin(self, fault: Fault, context: FaultContext) -> Command | None:
        assert fault.draw is not None, "see __init__"
        command = fault.draw(context, self.rng)
        if command is None or _CHECKS[type(command)](context, command) is not None:
            return None
        return None if self.only_inside and not fault.inside(context, command) else command

    def next(self, context: FaultContext) -> tuple[int, Command | None]:
        """Return the next action's time and a command drawn now. It may be invalid by then, so prefer `draw`."""
        return context.now_us + self.wait_us(), self.draw(context)
