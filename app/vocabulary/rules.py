"""Mark the methods that implement an algorithm's rules, so that `app.experiments.follow` can observe them.

A mark changes nothing at run time: the decorator returns the method itself.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any, NamedTuple, TypeVar

F = TypeVar("F", bound=Callable[..., Any])


class Condition(NamedTuple):
    """One line of a rule, and the method that implements it. See `rule`."""

    rule: str
    line: int
    source: str
    negated: bool
    values: Mapping[str, str]
    method: Callable[..., Any]


CONDITIONS: list[Condition] = []
"""The marks of all modules that have been imported."""


def rule(name: str, line: int, source: str, /, negated: bool = False, **values: str) -> Callable[[F], F]:
    """Mark a method or function as one line of a rule. A rule applies if all of its lines hold.

    name, line: select the pseudocode, which is the message `rule-NAME-LINE`.
    source: the paper and section.
    negated: the line holds if the method returns False.
    values: the values to show, under the paper's names. Each is an expression of the method's variables and its
    `result`, evaluated when the method returns. A call that returns before it has set those variables is ignored.
    The value `holds` is the line's outcome, for a method that does not return it.
    """

    def mark(method: F) -> F:
        CONDITIONS.append(Condition(name, line, source, negated, values, method))
        return method

    return mark
