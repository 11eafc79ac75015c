"""Which reports a kubelet sends again."""

from types import SimpleNamespace

import pytest

from app.orchestration.kubelet.outbox import Outbox


@pytest.mark.parametrize(
    ("status", "is_replaced", "notes"),
    [("ok", False, ["other"]), ("unknown", False, ["first", "other"]), ("ok", True, ["other", "newer"])],
)
def test_report_waits_for_its_outcome_and_a_newer_one_for_its_turn(status, is_replaced, notes):
    outbox = Outbox(SimpleNamespace(busy=False, submit=lambda _, report: list(report.notes)))
    outbox.waiting = {
        "a": SimpleNamespace(key="a", notes=("first",)),
        "b": SimpleNamespace(key="b", notes=("other",)),
    }
    assert outbox.send(None) == ["first"]
    assert [outbox.notes(key) for key in "abc"] == [(), ("other",), ()]
    if is_replaced:
        outbox.waiting["a"] = SimpleNamespace(key="a", notes=("newer",))
    sent = outbox.done(None, SimpleNamespace(status=status))
    while outbox.waiting:
        sent += outbox.done(None, SimpleNamespace(status="ok"))
    assert sent == notes
