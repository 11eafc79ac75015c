"""Parse the conditions for "play until".

`42.5s`: that virtual time. `leader-elected`: the next event of that type. `leader=s3`: s3 leads and reaches a
majority.
`waited=2s`: a client has waited that long for a response. `broken`: any check is violated; `broken=agreement`: that
one.
"""

from __future__ import annotations

import difflib
from collections.abc import Callable, Sequence

from app.checking.invariants import CHECKS
from app.checking.verdict import INVALID, Verdict
from app.consensus.client import OperationEnded, OperationInvoked
from app.i18n import translate
from app.vocabulary.base import Entry
from app.vocabulary.durations import duration_to_us
from app.vocabulary.errors import SynodError
from app.world.events import LeadershipTallied
from app.world.registry import EVENTS


class UntilError(SynodError):
    """An invalid stop condition."""

    code, status = "until-malformed", 422


class Until:
    """A stop condition.

    Attributes:
        at_us: A time, or None.
        matches_entry, matches_verdict: Predicates that end the wait.
        leader: The machine that must become leader, or "".
    """

    def __init__(
        self,
        at_us: int | None,
        matches_entry: Callable[[Entry], bool] = lambda entry: False,
        matches_verdict: Callable[[Verdict], bool] = lambda verdict: False,
        leader: str = "",
    ) -> None:
        self.at_us, self.matches_entry, self.matches_verdict, self.leader = (
            at_us,
            matches_entry,
            matches_verdict,
            leader,
        )

    def check(self, now_us: int, storage: Sequence[str]) -> None:
        """Raise UntilError if the time has passed or the requested leader is not a storage machine."""
        if self.leader and self.leader not in storage:
            raise UntilError(
                translate("error-until-leader", node=self.leader[:60], choices=", ".join(storage))
            )
        if self.at_us is not None and self.at_us <= now_us:
            now_s, at_s = now_us / 1_000_000, self.at_us / 1_000_000
            raise UntilError(translate("error-until-past", time=format(at_s, "g"), now=format(now_s, ".3f")))


def parse_until(text: str) -> Until:
    """Parse a stop condition. Raises UntilError."""
    name, equals, value = text.strip().partition("=")
    if equals and name == "leader":
        return Until(
            None,
            lambda entry: type(entry.event) is LeadershipTallied and entry.event.leader == value,
            leader=value,
        )
    if equals and name == "waited":
        limit_us = duration_to_us(value)
        if limit_us:
            return Until(None, _OperationPending(limit_us))
    if name == "broken" and (value in CHECKS or not equals):
        return Until(
            None, matches_verdict=lambda verdict: verdict.status == INVALID and value in ("", verdict.check)
        )
    at_us = duration_to_us(text)
    if at_us is not None and not equals:
        return Until(at_us)
    if equals and name == "broken":
        raise UntilError(translate("error-until-rule", condition=repr(text[:60]), choices=", ".join(CHECKS)))
    kind = EVENTS.get(text.strip())
    if kind is None:
        matches = difflib.get_close_matches(text, EVENTS, 1)
        hint = (
            translate("error-did-you-mean", name=matches[0]) if matches else translate("error-until-examples")
        )
        raise UntilError(translate("error-until-unknown", condition=repr(text[:60]), hint=hint))
    return Until(None, lambda entry: type(entry.event) is kind)


class _OperationPending:
    """A predicate that holds once any client operation has been pending for `limit_us`."""

    def __init__(self, limit_us: int) -> None:
        self._limit_us = limit_us
        self._invoked_us: dict[tuple[str, int], int] = {}

    def __call__(self, entry: Entry) -> bool:
        event = entry.event
        if type(event) is OperationInvoked:
            self._invoked_us[event.session, event.number] = entry.at_us
        elif type(event) is OperationEnded:
            self._invoked_us.pop((event.session, event.number), None)
        oldest = next(iter(self._invoked_us.values()), entry.at_us)
        return entry.at_us - oldest >= self._limit_us


__all__ = ["Until", "UntilError", "parse_until"]
