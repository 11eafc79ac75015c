"""Run the checkers on a live run and act on their verdicts."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial

from app.checking.invariants import Checker
from app.checking.linearizability.live import LiveHistory
from app.checking.verdict import INVALID, Verdict
from app.nodes.check import WorkloadCheck
from app.runs.lane import Lane
from app.runs.ports import Journal, Sink
from app.vocabulary.base import Entry

SENT_VERDICTS_MAX = 20
"""The maximum number of verdicts per check and status that are sent to viewers. Later ones are only recorded."""


def may_end_test(entry: Entry) -> bool:
    """Return whether an entry changes the phase of a test of node programs. The last one checks the whole history."""
    return entry.event.__struct_config__.tag == "test-phase-changed"


class InvariantMonitor:
    """Passes every entry to the checkers, records their verdicts, notifies viewers, and decides when to pause.

    pause_on_violation: pause the run at each check's first violation.
    listener: called with each new verdict.
    """

    def __init__(
        self,
        run: str,
        journal: Journal,
        sink: Sink,
        pause_on_violation: bool,
        listener: Callable[[Verdict], None],
    ) -> None:
        self._run, self._journal, self._sink, self._listener = run, journal, sink, listener
        self._pause_on_violation = pause_on_violation
        self._checker = Checker(LiveHistory(), extra=[WorkloadCheck()])
        self._verdict_counts: dict[str, int] = {}
        self._pause_requested = False
        self._unsent: list[Verdict] = []

    @property
    def violations(self) -> int:
        """The number of violations that no fault outside the protocol's model explains."""
        return self._checker.violations

    @property
    def checker(self) -> Checker:
        """The checker, for continuing the run in another process."""
        return self._checker

    def snapshot_state(self) -> tuple[Checker, dict[str, int]]:
        """Return the state to snapshot, as arguments for `restore_state`."""
        return self._checker, self._verdict_counts

    def restore_state(self, checker: Checker, verdict_counts: dict[str, int]) -> None:
        """Restore the state from `snapshot_state`."""
        self._checker, self._verdict_counts = checker, verdict_counts

    def record_to(self, journal: Journal) -> None:
        """Send verdicts to another journal from now on."""
        self._journal = journal

    def check_entries(self, entries: Sequence[Entry], rebuilding: bool, lane: Lane | None = None) -> None:
        """Check entries. rebuilding: they are being re-executed, so their verdicts are not announced again."""
        if lane is not None and lane.busy and any(map(may_end_test, entries)):
            verdicts = lane.compute(partial(self._checker.on_entries, entries))
        else:
            verdicts = self._checker.on_entries(entries)
        for verdict in verdicts:
            self._journal.verdict(verdict)
            self._handle_verdict(verdict, rebuilding)

    def send_verdicts(self) -> None:
        """Send new verdicts to the viewers, who must already have the entries."""
        unsent, self._unsent = self._unsent, []
        for verdict in unsent:
            self._sink.verdict(self._run, verdict)

    def pop_pause_request(self) -> bool:
        """Return whether the run should pause, and clear that flag."""
        stop, self._pause_requested = self._pause_requested, False
        return stop

    def _handle_verdict(self, verdict: Verdict, rebuilding: bool) -> None:
        kind = f"{verdict.check} {verdict.status}"
        count = self._verdict_counts.get(kind, 0)
        self._verdict_counts[kind] = count + 1
        if rebuilding:
            return
        self._listener(verdict)
        if count < SENT_VERDICTS_MAX:
            self._unsent.append(verdict)
        if count == 0 and verdict.status == INVALID:
            self._pause_requested = self._pause_on_violation
