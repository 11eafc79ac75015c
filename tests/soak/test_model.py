"""The Kubernetes object model rejects the anomalies that the property test looks for."""

from __future__ import annotations

from typing import Any

import pytest

from app.checking.linearizability import FAIL, OK
from tests.soak.kube.history import History, Totals
from tests.soak.kube.model import ALREADY_EXISTS, CREATE, DELETE, NOT_FOUND, PATCH, READ, Change

OLD = {"a": "0", "b": "0"}
A, B = Change({"a": "1"}, {}), Change({"b": "1"}, {})


def accepts(*groups: list[tuple[str, Change | None, str | None, Any]]) -> bool:
    """Check groups of concurrent (verb, change, outcome, result) after a create. Outcome None is indeterminate."""
    history = History()
    for group in ([(CREATE, Change(OLD, {}), OK, OLD)], *groups):
        indexes = [history.invoke("client test", verb, "ConfigMap/c", change) for verb, change, _, _ in group]
        for index, (_, _, outcome, result) in zip(indexes, group, strict=True):
            if outcome is not None:
                history.complete(index, outcome, result)
    try:
        history.check(Totals())
    except AssertionError:
        return False
    return True


@pytest.mark.parametrize(("read", "valid"), [({"a": "1", "b": "1"}, True), ({"a": "0", "b": "1"}, False)])
def test_concurrent_patches_must_both_apply(read: dict[str, str], valid: bool) -> None:
    assert accepts([(PATCH, A, OK, None), (PATCH, B, OK, None)], [(READ, None, OK, read)]) == valid


@pytest.mark.parametrize(
    ("read", "valid"), [(OLD, True), ({"a": "1", "b": "1"}, True), ({"a": "1", "b": "0"}, False)]
)
def test_an_indeterminate_write_applies_completely_or_not_at_all(read: dict[str, str], valid: bool) -> None:
    both = Change({"a": "1", "b": "1"}, {})
    assert accepts([(PATCH, both, None, None)], [(READ, None, OK, read)]) == valid


def test_only_one_update_of_a_version_succeeds() -> None:
    assert not accepts([(PATCH, Change(change.fields, OLD), OK, None) for change in (A, B)])


def test_a_rejection_must_match_the_state() -> None:
    delete = [(DELETE, Change({}, {}), OK, None)]
    assert accepts(delete, [(PATCH, A, FAIL, NOT_FOUND)])
    assert not accepts([(PATCH, A, FAIL, NOT_FOUND)])
    assert not accepts(delete, [(CREATE, A, FAIL, ALREADY_EXISTS)])
