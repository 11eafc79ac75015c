"""The kubelet's pending pod reports: the latest one per pod, sent one at a time."""

from __future__ import annotations

from app.orchestration.objects.event import Note
from app.orchestration.protocol.operations import ReleasePod, ReportPod
from app.vocabulary.base import Moment
from app.vocabulary.effects import Effect
from app.vocabulary.replicated import Completion, Session

Report = ReportPod | ReleasePod


class Outbox:
    """Reports by pod key. The one being sent stays in `waiting` until its outcome is known."""

    def __init__(self, session: Session) -> None:
        self.session = session
        self.waiting: dict[str, Report] = {}
        self.sending: Report | None = None

    def notes(self, key: str) -> tuple[Note, ...]:
        """Return the Events of the pod's unsent report, which a newer report is about to replace."""
        waiting = self.waiting.get(key)
        return () if waiting is None or waiting is self.sending else waiting.notes

    def send(self, at: Moment) -> list[Effect]:
        """Send the next report if the session is idle."""
        if self.session.busy or not self.waiting:
            return []
        self.sending = next(iter(self.waiting.values()))
        return self.session.submit(at, self.sending)

    def done(self, at: Moment, completion: Completion | None) -> list[Effect]:
        """Handle a completed report. One with an unknown outcome is resent, which can only count its Events again."""
        if completion is None:
            return []
        sent, self.sending = self.sending, None
        if sent is not None and sent.key in self.waiting and completion.status != "unknown":
            latest = self.waiting.pop(sent.key)
            if latest is not sent:
                self.waiting[sent.key] = (
                    latest  # It goes last, so that a busy pod does not starve the others.
                )
        return self.send(at)
