"""Where a kubelet sends its reports, and which ones it sends again."""

from types import SimpleNamespace

import pytest
from app.orchestration.protocol.leader_hint import LeaderHint

from app.orchestration.kubelet.outbox import Outbox
from app.vocabulary.replicated import ClientReply


@pytest.mark.parametrize(
    ("sender", "status", "leader", "targets"),
    [
        ("s2", "ok", "", "s2 s2 s3"),
        ("s3", "ok", "", "s3 s3 s1"),
        ("s2", None, "", "s2 s2 s3"),
        ("s3", "redirect", "s2", "s2 s2 s3"),
        ("s2", "redirect", "s3", "s3 s1 s1"),
        ("s2", "redirect", "", "s3 s1 s1"),
        ("s2", "busy", "", "s3 s1 s1"),
        ("c1", "ok", "", "s3 s1 s1"),
    ],
)
def test_hint_moves_on_after_two_unanswered_requests(sender, status, leader, targets):
    hint = LeaderHint(("s1", "s2", "s3"), first=5)
    assert hint.next_target() == "s3"
    hint.observe(sender, ClientReply("c1", 1, status, leader=leader) if status else object())
    assert [hint.next_target() for _ in range(3)] == targets.split()


@pytest.mark.parametrize(
    ("status", "is_replaced", "notes"),
    [("ok", False, "other"), ("unknown", False, "first"), ("ok", True, "newer")],
)
def test_report_waits_until_its_latest_version_has_an_outcome(status, is_replaced, notes):
    outbox = Outbox(SimpleNamespace(busy=False, submit=lambda _, report: list(report.notes)))
    outbox.waiting = {
        "a": SimpleNamespace(key="a", notes=("first",)),
        "b": SimpleNamespace(key="b", notes=("other",)),
    }
    assert outbox.send(None) == ["first"]
    assert [outbox.notes(key) for key in "abc"] == [(), ("other",), ()]
    if is_replaced:
        outbox.waiting["a"] = SimpleNamespace(key="a", notes=("newer",))
    assert outbox.done(None, SimpleNamespace(status=status)) == [notes]
