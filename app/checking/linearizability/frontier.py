"""Incremental linearizability checking: keeps every possible configuration, and advances them at each completion.

This is Lowe's just-in-time linearization: an operation is linearized only when a completion requires it. Only the
configurations are kept, so memory does not grow with the history.

This set of configurations is the frontier. A call is an operation encoded as a tuple for the model, and it is pure if
it never changes the state. Configurations are unpacked as (state, mask, used); see `Configuration`.

Two reductions keep the frontier small. Neither changes a verdict:

- A write that nothing observes is not tried in every position. When another write to its key is linearized, it is
  marked as overwritten: it may have taken effect just before, so its completion needs no further step.
- Of several keys, only those that the completing operation depends on are advanced (`LiveModel.relevant`).
"""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Callable, Iterable
from typing import Any

from app.checking.linearizability.models import ILLEGAL, Call, Model

CONFIGURATIONS_MAX = 5_000
"""The maximum number of configurations of merged keys, and of those explored for one log entry."""
INDETERMINATE_MAX = 1_000
"""The maximum number of tracked operations with an unknown outcome."""

Configuration = tuple[Any, int, int]
"""(state, mask, bit mask of linearized operations with an unknown outcome).

The mask has two bits for each open operation. The lower is set if it is linearized, the higher if it is overwritten.
"""
Move = tuple[Call, int, int, int, int]
"""A call that may be linearized next: (call, its bit in `mask` or 0, its bit in `used` or 0, the bit in `used` of the
equal call that must come first or 0, the bits of the open writes that it overwrites).
"""


class TooManyStatesError(Exception):
    """There are too many possible configurations to explore."""


class LiveModel(Model):
    """A model that can tell which operations with an unknown outcome are worth trying."""

    @abstractmethod
    def observable(self, indeterminate: list[Call], open_: list[Call]) -> list[int]:
        """Return the indexes of the `indeterminate` calls that `open_` could observe, even indirectly. The rest can wait."""

    @abstractmethod
    def is_write(self, call: Call) -> bool:
        """Return whether the call sets one key to a value, whatever the key held."""

    @abstractmethod
    def overwrites(self, call: Call, write: Call) -> bool:
        """Return whether `call` replaces the value of `write` without reading it."""

    def relevant(self, state: Any, target: Call, calls: list[Call]) -> Iterable[int]:
        """Return the indexes of the `calls` to try next on the way to `target`. The others can be tried later."""
        return range(len(calls))


class Frontier:
    """The possible configurations of one key.

    open: operation -> (bit, call, whether it is pure), for operations in progress that will complete.
    indeterminate: the calls with an unknown outcome.
    _previous_identical: for each of those, the index of the previous equal call, or -1. Equal calls are used in
    order.
    """

    __slots__ = ("_bits", "_previous_identical", "configurations", "indeterminate", "model", "open")

    def __init__(self, model: LiveModel, state: Any) -> None:
        self.model = model
        self.open: dict[int, tuple[int, Call, bool]] = {}
        self.indeterminate: list[Call] = []
        self._previous_identical: list[int] = []
        self._bits = 0
        self.configurations: list[Configuration] = [(state, 0, 0)]

    def copy(self) -> Frontier:
        """Return an independent copy."""
        clone = Frontier(self.model, None)
        clone.open, clone.indeterminate, clone._previous_identical = (
            dict(self.open),
            list(self.indeterminate),
            list(self._previous_identical),
        )
        clone._bits, clone.configurations = self._bits, list(self.configurations)
        return clone

    def begin(self, operation: int, call: Call) -> None:
        """Record the invocation of an operation that will complete. `call` already includes its result."""
        bit = 1
        while self._bits & bit:
            bit <<= 2
        self._bits |= bit | bit << 1
        self.open[operation] = (bit, call, self.model.is_pure(call))

    def begin_indeterminate(self, call: Call) -> None:
        """Record an operation that may take effect at any later time, or never. Raises TooManyStatesError."""
        if self.model.is_pure(call):
            return
        if len(self.indeterminate) >= INDETERMINATE_MAX:
            self.drop_linearized()
            if len(self.indeterminate) >= INDETERMINATE_MAX:
                raise TooManyStatesError
        previous = max(
            (number for number, other in enumerate(self.indeterminate) if other == call), default=-1
        )
        self._previous_identical.append(previous)
        self.indeterminate.append(call)

    def add(self, other: Frontier, call: Callable[[Call], Call], state: Callable[[Any], Any]) -> None:
        """Merge an independent frontier into this one, taking the product of their configurations.

        `call` and `state` convert its calls and states to this frontier's model, whose states are tuples that can
        be concatenated. If the product is too large, no configuration is kept.
        """
        if len(self.configurations) * len(other.configurations) > CONFIGURATIONS_MAX:
            self.configurations = []
        bits, indeterminate_count = self._bits.bit_length(), len(self.indeterminate)
        self.open |= {
            name: (bit << bits, call(original), self.model.is_pure(call(original)))
            for name, (bit, original, _) in other.open.items()
        }
        self._bits |= other._bits << bits
        self.indeterminate += [call(original) for original in other.indeterminate]
        self._previous_identical += [
            previous + indeterminate_count if previous >= 0 else -1 for previous in other._previous_identical
        ]
        self.configurations = [
            (
                own_state + state(other_state),
                mask | other_mask << bits,
                used | other_used << indeterminate_count,
            )
            for own_state, mask, used in self.configurations
            for other_state, other_mask, other_used in other.configurations
        ]

    def project(
        self, model: LiveModel, call: Callable[[Call], Call | None], state: Callable[[Any], Any]
    ) -> Frontier:
        """Project the frontier onto `model`. `call` converts the calls to keep and returns None for the others."""
        project = Frontier(model, None)
        for name, (bit, original, pure) in self.open.items():
            converted = call(original)
            if converted is not None:
                project.open[name] = (bit, converted, pure)
                project._bits |= bit | bit << 1
        kept = [number for number, original in enumerate(self.indeterminate) if call(original) is not None]
        project.indeterminate = [
            converted for original in self.indeterminate if (converted := call(original)) is not None
        ]
        positions = {number: position for position, number in enumerate(kept)}
        project._previous_identical = [positions.get(self._previous_identical[number], -1) for number in kept]
        seen = dict.fromkeys(
            [
                (state(full_state), mask & project._bits, _pack_bits(used, kept))
                for full_state, mask, used in self.configurations
            ]
        )
        project.configurations = list(seen)
        return project

    def drop_linearized(self) -> None:
        """Drop the operations with an unknown outcome that every configuration has already linearized."""
        linearized = -1
        for _, _, used in self.configurations:
            linearized &= used
        kept = [number for number in range(len(self.indeterminate)) if not linearized >> number & 1]
        if len(kept) == len(self.indeterminate):
            return
        self.configurations = [
            (state, mask, _pack_bits(used, kept)) for state, mask, used in self.configurations
        ]
        positions = {number: position for position, number in enumerate(kept)}
        self._previous_identical = [positions.get(self._previous_identical[number], -1) for number in kept]
        self.indeterminate = [self.indeterminate[number] for number in kept]

    def end(self, operation: int, budget: int) -> int:
        """Record a completion, and return the rest of `budget`, which counts explored configurations.

        If the completion is impossible, no configuration is left. Raises TooManyStatesError.
        """
        bit, target, _ = self.open[operation]
        overwritten = bit << 1
        moves: list[Move] = []
        seen: dict[tuple[Any, int], list[int]] = {}
        ready: dict[tuple[Any, int], list[int]] = {}
        work = list(self.configurations)
        while work:
            budget -= 1
            if budget < 0:
                raise TooManyStatesError
            state, mask, used = work.pop()
            mask = self._linearize_pure(state, mask)
            if mask & (bit | overwritten):
                _add_configuration(ready, state, mask & ~(bit | overwritten), used)
            if not mask & bit and _add_configuration(seen, state, mask, used):
                moves = moves or self._moves(bit)
                work += self._successors(state, mask, used, target, moves)
        del self.open[operation]
        self._bits ^= bit | overwritten
        self.configurations = [(state, mask, used) for (state, mask), uses in ready.items() for used in uses]
        return budget

    def _linearize_pure(self, state: Any, mask: int) -> int:
        """Linearize the open pure calls that are legal in this state."""
        step = self.model.step
        for bit, call, pure in self.open.values():
            if pure and not mask & bit and step(state, call) == state:
                mask |= bit
        return mask

    def _moves(self, target_bit: int) -> list[Move]:
        """Return the calls that may have to be linearized for the operation with this bit to complete."""
        model, open_ = self.model, self.open.values()
        if len(open_) == 1 and not self.indeterminate:
            return [(call, bit, 0, 0, 0) for bit, call, _ in open_]
        writes = {bit: call for bit, call, _ in open_ if model.is_write(call)}
        required = [(call, bit, 0, 0) for bit, call, _ in open_ if bit == target_bit or bit not in writes]
        optional = [(call, bit, 0, 0) for bit, call in writes.items() if bit != target_bit]
        calls = [*self.indeterminate, *[move[0] for move in optional]]
        for number in model.observable(calls, [call for _, call, _ in open_]) if calls else ():
            if number >= len(self.indeterminate):
                required.append(optional[number - len(self.indeterminate)])
            else:
                previous = self._previous_identical[number]
                required.append((calls[number], 0, 1 << number, 0 if previous < 0 else 1 << previous))
        return [
            (*move, sum([bit for bit, write in writes.items() if model.overwrites(move[0], write)]))
            for move in required
        ]

    def _successors(
        self, state: Any, mask: int, used: int, target: Call, moves: list[Move]
    ) -> list[Configuration]:
        """Return the configurations that one more call leads to."""
        model = self.model
        pending = [move for move in moves if not (mask & move[1] or used & move[2])]
        successors: list[Configuration] = []
        for number in model.relevant(state, target, [move[0] for move in pending]):
            call, bit, used_bit, previous_bit, overwrites = pending[number]
            after = ILLEGAL if previous_bit & ~used else model.step(state, call)
            if after is not ILLEGAL:
                next_mask = (mask | bit) & ~(bit << 1)
                next_mask |= (overwrites & ~next_mask) << 1
                if next_mask != mask or after != state:
                    successors.append((after, next_mask, used | used_bit))
        return successors


def _pack_bits(bits: int, positions: list[int]) -> int:
    """Pack the bits at these positions into consecutive bits."""
    return sum((bits >> number & 1) << position for position, number in enumerate(positions))


def _add_configuration(known: dict[tuple[Any, int], list[int]], state: Any, mask: int, used: int) -> bool:
    """Record a configuration and drop those it dominates. Return False if it is itself dominated.

    Of two configurations with the same state and mask, the one whose `used` is a subset of the other's dominates.
    """
    uses = known.get((state, mask))
    if uses is None:
        known[(state, mask)] = [used]
        return True
    if any(other & used == other for other in uses):
        return False
    uses[:] = [other for other in uses if used & other != used]
    uses.append(used)
    return True
