"""Ends faults: one by ID, all network faults, or all faults."""

from __future__ import annotations

from app.faults.base import Action, Fault, FaultContext, record_end
from app.vocabulary.base import Command, Refused
from app.vocabulary.commands import HealNetwork


class EndFault(Command, frozen=True, tag="end-fault"):
    """End one fault by its ID, such as `slow-disk:s1`.

    fault: the ID of a "fault" entity.
    """

    fault: str


class HealEverything(Command, frozen=True, tag="heal-everything"):
    """End all active faults and stop the nemesis."""


class Healer:
    """Ends the faults of a registry.

    faults: healed in this order, after those that `EndFault` ends.
    """

    def __init__(self, faults: tuple[Fault, ...]) -> None:
        self.faults = {fault.name: fault for fault in faults}
        self._ends = {
            action.command: action
            for fault in faults
            for action in (fault.begin, fault.end)
            if action is not None
        }

    def check_end(self, context: FaultContext, command: EndFault) -> Refused | None:
        """Check that a fault with this ID is active."""
        if command.fault in context.active_faults:
            return None
        allowed = ", ".join(list(context.active_faults)[:24]) or "none"
        return Refused("unknown-fault", {"fault": command.fault[:64], "allowed": allowed})

    def end(self, context: FaultContext, command: EndFault, cause: int) -> None:
        active = context.active_faults[command.fault]
        undo = self.faults[active.fault].undo
        assert undo is not None, f"{active.fault} is active, so it must define how to end"
        undo(context, active, record_end(context, active.id, cause))

    def endings(self, context: FaultContext, network_only: bool = False) -> list[Command]:
        """Return the commands that end all active faults, in the order to apply them."""
        ends: list[Command] = [
            EndFault(id_)
            for id_, active in context.active_faults.items()
            if self.faults[active.fault].network or not network_only
        ]
        for fault in self.faults.values():
            if fault.endings is not None and (fault.network or not network_only):
                ends += fault.endings(context)
        return ends

    def perform(self, context: FaultContext, command: Command, cause: int) -> None:
        """Apply one command from `endings`, unless an earlier one has already ended its fault."""
        if type(command) is EndFault:
            if command.fault in context.active_faults:
                self.end(context, command, cause)
            return
        action = self._ends[type(command)]
        if action.check(context, command) is None:
            action.perform(context, command, cause)

    def check_network(self, context: FaultContext, command: HealNetwork) -> Refused | None:
        return None if self.endings(context, network_only=True) else Refused("nothing-to-heal", {})

    def heal_network(self, context: FaultContext, command: HealNetwork, cause: int) -> None:
        for ending in self.endings(context, network_only=True):
            self.perform(context, ending, cause)

    def check_everything(self, context: FaultContext, command: HealEverything) -> Refused | None:
        return None if self.endings(context) or context.nemesis_active else Refused("all-healthy", {})

    def heal_everything(self, context: FaultContext, command: HealEverything, cause: int) -> None:
        if context.nemesis_active:
            context.set_nemesis(0, (), 0, False, cause)
        self.heal_all(context, cause)

    def heal_all(self, context: FaultContext, cause: int) -> None:
        """End all faults, but leave the nemesis running."""
        for ending in self.endings(context):
            self.perform(context, ending, cause)

    def actions(self) -> tuple[Action, ...]:
        """Return the healing actions."""
        return (
            Action(EndFault, self.check_end, self.end),
            Action(HealNetwork, self.check_network, self.heal_network),
            Action(HealEverything, self.check_everything, self.heal_everything),
        )
