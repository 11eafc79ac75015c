"""Model-check a small instance of a protocol: explore every interleaving, using the protocol's real handlers.

The protocol defines the transitions and the decided values (`ProtocolSpec.instance`).
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, NamedTuple

from app.consensus.protocol import SmallInstance
from app.i18n import translate
from app.protocols import PROTOCOLS


def reachable_states(instance: SmallInstance) -> Iterator[Any]:
    """Yield every reachable state in breadth-first order."""
    level = [instance.start()]
    seen = set(level)
    while level:
        yield from level
        next_level: list[Any] = []
        for state in level:
            for successor in instance.after(state):
                if successor not in seen:
                    seen.add(successor)
                    next_level.append(successor)
        level = next_level


class Exploration(NamedTuple):
    """The result of an exploration.

    Attributes:
        states: The number reached.
        violations: Those with two decided values.
    """

    instance: str
    states: int
    violations: int
    sentences: tuple[str, ...]


def explore(protocol: str, switches: tuple[str, ...]) -> Exploration:
    """Explore every state of a protocol's small instance, with the given bugs planted.

    A bug that needs more than the instance has (a second slot, a learner, a snapshot) cannot appear here; random
    search finds those. Raises ValueError if the protocol has no small instance.
    """
    make_instance = PROTOCOLS[protocol].instance if protocol in PROTOCOLS else None
    if make_instance is None:
        supported = ", ".join(spec.name for spec in PROTOCOLS.values() if spec.instance is not None)
        raise ValueError(translate("error-not-exhaustive", supported=supported, protocol=protocol))
    instance = make_instance(switches)
    states = violations = 0
    messages: list[str] = []
    for state in reachable_states(instance):
        states += 1
        decided = instance.decided(state)
        if len(decided) > 1:
            violations += 1
            if not messages:
                # The search is breadth-first, so the first violation has the fewest moves.
                shortest = instance.account(state)
                messages.append(
                    f"{len(decided)} values are decided in one slot after the fewest moves: {shortest}."
                )
    return Exploration(instance.about, states, violations, tuple(messages))
