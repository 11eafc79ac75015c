"""Move through a run, and turn the selected candidates into steps."""

from __future__ import annotations

import re

from msgspec import UNSET

from app.formats.talk import HIGHLIGHTS_MAX, NOTES_MAX, Emphasis, TalkStep
from app.i18n import without_full_stop
from app.teaching.drafts.actions import describe_actions
from app.teaching.drafts.faults import Condition, FaultChange
from app.teaching.drafts.model import Candidate, Log, Slide, capitalized, sentence
from app.vocabulary.base import ClusterState
from app.vocabulary.ids import SECOND

CAPTION_CHARS = 300
"""The editor's limit, which fits on a slide."""
LEAD_IN_US, SEEK_US = 2 * SECOND, 60 * SECOND
"""Beyond `SEEK_US`, loading a keyframe is faster than reading on."""
_CHINESE = "[\u4e00-\u9fff，；：]"
_SPACE_IN_CHINESE = re.compile(f"(?<={_CHINESE}) (?={_CHINESE})")


class StepWriter:
    """Appends steps in order of time, and adds one wherever a fault or the leader would change untold."""

    def __init__(self, log: Log, protocol: str, start_us: int) -> None:
        self.steps: list[TalkStep] = []
        self.headings: dict[Candidate, str] = {}
        self._log, self._protocol = log, protocol
        self._now_us, self._cursor = start_us, log(start_us)
        self._told = Condition.of(self._cursor.state)
        self._since_recovery: set[str] = set()

    def advance(self, at_us: int) -> ClusterState:
        """Move on to a time, unless that has passed, and return the state."""
        if at_us - self._now_us > SEEK_US:
            self._cursor = self._log(at_us)
        self._now_us = max(self._now_us, at_us)
        return self._cursor.advance(at_us=self._now_us).state

    def tell(self, candidate: Candidate, stop_us: int) -> None:
        """Add a candidate's step, unless the stage does not show it."""
        if candidate.describe:
            slide = candidate.describe(self.advance(stop_us))
            if slide is None and candidate.kind == "task" and candidate.lines:  # It has already ended.
                state = self._cursor.state
                slide = describe_actions(candidate.lines, Condition.of(state), state, self._protocol)
            told = slide and (slide.heading if candidate.role == "detection" else slide.text)
            if told in self._since_recovery and not candidate.lines:
                return
            if slide:
                self.catch_up("replicas" in slide.subject.parts and candidate.kind != "leader")
        else:
            self.advance(candidate.at_us - 1)
            self.catch_up(with_leader=True)
            before = Condition.of(self._cursor.state)
            slide = describe_actions(candidate.lines, before, self.advance(stop_us), self._protocol)
        if slide:
            self.append(slide)
            self.headings[candidate] = slide.heading
            self._since_recovery.update((slide.heading, slide.text))
            if candidate.role == "recovery":
                self._since_recovery.clear()

    def catch_up(self, with_leader: bool) -> None:
        """Tell what has changed since the last step."""
        if slide := FaultChange(self._told, self._cursor.state).as_summary(with_leader):
            self.append(slide, play_us=0)

    def append(self, slide: Slide, play_us: int = LEAD_IN_US) -> None:
        state, leader = self._cursor.state, self._told.leader
        self._told = Condition.of(state)
        emphasis: Emphasis = "both" if "compute" in slide.subject.parts else "consensus"
        if "replicas" not in slide.subject.parts:
            emphasis, self._told.leader = "kubernetes", leader
        caption = _paragraph([slide.text])
        if len(caption) > CAPTION_CHARS:
            caption = caption[: CAPTION_CHARS - 1] + "…"
        nodes = [node for node in dict.fromkeys(slide.nodes) if node in state["node"]]
        step = TalkStep(
            self._now_us,
            caption,
            0 if slide.chart else play_us,
            nodes[:HIGHLIGHTS_MAX],
            emphasis,
            _paragraph(slide.notes or [sentence("note-next")])[:NOTES_MAX],
            heading=slide.heading,
            subject=slide.subject,
            chart=slide.chart or UNSET,
        )
        self.steps.append(step)


def _paragraph(texts: list[str]) -> str:
    sentences = (
        sentence("sentence", text=capitalized(without_full_stop(text))) for text in dict.fromkeys(texts)
    )
    return _SPACE_IN_CHINESE.sub("", "".join(sentences)).strip()
