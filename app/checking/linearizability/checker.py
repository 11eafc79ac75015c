"""The linearizability checker: looks for a sequential order that explains every result and respects real time.

The history is split by key into parts, which are searched separately. An `Item` is an operation prepared for the
search, with its call: the tuple that encodes it for the sequential model.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

import msgspec
from msgspec import Struct

from app.checking.linearizability.history import Operation, Semantics, hashable
from app.checking.linearizability.minimal import minimise, prefix
from app.checking.linearizability.models import MODELS, Model
from app.checking.linearizability.search import Item, Search, SearchResult
from app.checking.verdict import INVALID, UNKNOWN, VALID
from app.i18n import translate

BUDGET = 10_000_000
"""The default limit on search steps. A million steps take about a second."""
MINIMAL_BUDGET = 1_000_000


class Result(Struct, frozen=True):
    """The result of a check.

    verdict: VALID, INVALID, or UNKNOWN if the budget ran out.
    order: if VALID, a linearization, key by key. If INVALID, the longest legal prefix found for `key`.
    stuck: if INVALID, the first operation to complete that no order can include.
    minimal: if INVALID, a minimised subset of the operations on `key` that is still not linearizable.
    operations, steps: the number of operations checked and of search steps used.
    """

    verdict: str
    operations: int
    steps: int
    order: tuple[Operation, ...] = ()
    key: Any = None
    stuck: Operation | None = None
    minimal: tuple[Operation, ...] = ()


def check(
    history: Iterable[Operation],
    model: str | Model,
    budget: int = BUDGET,
    semantics: Semantics | None = None,
    explain: bool = True,
) -> Result:
    """Check whether a history is linearizable.

    budget: the number of steps after which the verdict is UNKNOWN. The checker never guesses.
    explain: for an invalid history, also compute `stuck`, `order` and `minimal`, which takes more steps.

    Raises: ValueError for an invalid operation, an unknown model or an invalid `semantics.init`.
    """
    resolved_model = model_named(model) if isinstance(model, str) else model
    semantics = semantics or Semantics()
    parts = partitions(history, resolved_model)
    start = resolved_model.start(semantics)
    jobs = [(key, part, items_of(part, resolved_model, semantics)) for key, part in parts.items()]
    jobs.sort(key=lambda job: len(job[2]))
    total = sum(len(part) for part in parts.values())
    order: list[Operation] = []
    steps, unknown = 0, False
    for key, part, items in jobs:
        search_result = Search(resolved_model, start, items, max(1, budget - steps)).run()
        steps += search_result.steps
        if search_result.linearizable is False:
            if not explain:
                return Result(INVALID, total, steps, key=key)
            return _explain_invalid(
                resolved_model, semantics, Result(INVALID, total, steps, key=key), part, search_result
            )
        unknown = unknown or search_result.linearizable is None
        order += [part[items[number].position] for number in search_result.order]
    if unknown:
        return Result(UNKNOWN, total, steps)
    return Result(VALID, total, steps, tuple(order))


def _find_stuck(
    part: list[Operation], model: Model, semantics: Semantics, search_result: SearchResult
) -> tuple[Operation, SearchResult]:
    """Return the operation whose completion made the history invalid, and the search result for that prefix.

    The full search also saw later results, but it almost always stops at the same operation.
    """
    items = items_of(part, model, semantics)
    assert search_result.stuck is not None, "a non-linearizable history has a stuck operation"
    first = items[search_result.stuck].returned
    assert first is not None, "only a completed operation can be stuck"
    ends = sorted(item.returned for item in items if item.returned is not None and item.returned >= first)
    by_end = {operation.returned: operation for operation in part}
    for at in ends:
        prefix_items = items_of(prefix(part, at, model, semantics), model, semantics)
        prefix_result = Search(model, model.start(semantics), prefix_items, BUDGET).run()
        if prefix_result.linearizable is None:
            return by_end[ends[-1]], search_result  # Only the whole history is known to be invalid.
        if not prefix_result.linearizable:
            return by_end[at], prefix_result
    raise AssertionError("the whole history is a prefix, too")


def _explain_invalid(
    model: Model, semantics: Semantics, result: Result, part: list[Operation], search_result: SearchResult
) -> Result:
    """Add `stuck`, `order` and `minimal` to an INVALID result."""
    stuck, search_result = _find_stuck(part, model, semantics, search_result)
    assert stuck.returned is not None, "only a completed operation can be stuck"
    prefix_operations = prefix(part, stuck.returned, model, semantics)
    items = items_of(prefix_operations, model, semantics)
    minimal = minimise(part, model, semantics, stuck, MINIMAL_BUDGET)
    longest = tuple(prefix_operations[items[number].position] for number in search_result.order)
    return msgspec.structs.replace(result, order=longest, stuck=stuck, minimal=tuple(minimal))


def model_named(name: str) -> Model:
    """Return the model with this name. Raises ValueError if there is none."""
    model = MODELS.get(name)
    if model is None:
        raise ValueError(
            translate("error-choice", value=repr(name), choices=", ".join(MODELS), field="model")
        )
    return model


def partitions(history: Iterable[Operation], model: Model) -> dict[Any, list[Operation]]:
    """Split a history by key, each part in invocation order."""
    parts: dict[Any, list[Operation]] = {}
    for operation in sorted(history, key=lambda operation: operation.invoked):
        key = hashable(operation.key) if model.partitioned else None
        parts.setdefault(key, []).append(operation)
    return parts


def items_of(part: list[Operation], model: Model, semantics: Semantics) -> list[Item]:
    """Return the operations to linearize, omitting failed operations and reads without a result."""
    items: list[Item] = []
    for position, operation in enumerate(part):
        if operation.f not in model.functions:
            raise ValueError(
                translate(
                    "error-model-function",
                    value=repr(operation.f),
                    model=model.name,
                    choices=", ".join(model.functions),
                )
            )
        call = model.call(operation, semantics)
        if call is not None and not (operation.returned is None and model.is_pure(call)):
            items.append(Item(position, operation.invoked, operation.returned, call))
    return items
