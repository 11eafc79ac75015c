"""A question that the audience votes on while the run is paused. The run then determines the answer."""

from __future__ import annotations

from typing import Annotated, Literal

from msgspec import Meta, Struct

from app.teaching.audience.questions.base import OPTIONS_MAX, Question, Resolution
from app.vocabulary.base import Entry, Refused

LocalizedText = dict[str, Annotated[str, Meta(max_length=600)]]
"""A text by language code."""
OPEN, CLOSED, REVEALED = "open", "going", "told"
"""Voting is open; voting has closed and the answer is pending; the answer is known."""


class Lesson(Struct, frozen=True):
    """A question from a lesson. The recording contains the answer, which is revealed when the presenter reaches it.

    key: identifies the question. right, reason: the index of the correct answer and why, once the state is `told`.
    """

    key: Annotated[str, Meta(max_length=200)]
    say: LocalizedText
    answers: Annotated[list[LocalizedText], Meta(min_length=1, max_length=OPTIONS_MAX)]
    state: Literal["open", "going", "told"]
    right: Annotated[int, Meta(ge=0)] = 0
    reason: LocalizedText = {}


class Prediction:
    """One round of voting.

    number: its sequence number in the session. votes: the option chosen by each person ID.
    result: the correct answer and its evidence. lesson: the lesson question, if it comes from one.
    opened_at: the wall-clock time, which the server sets. It identifies the round in requests and a class's results.
    """

    def __init__(
        self,
        number: int,
        question: Question,
        options: tuple[str, ...],
        now_us: int,
        lesson: Lesson | None = None,
    ) -> None:
        self.number, self.question, self.options, self.lesson = number, question, options, lesson
        self.state = OPEN
        self.votes: dict[int, str] = {}
        self.answer = self.opened_at = ""
        self.result: Resolution | None = None
        self._resolver = question.make_resolver()
        self.from_us = now_us

    def belongs_to(self, lesson: Lesson | None) -> bool:
        """Return whether this round belongs to the lesson's question. Reopening a question starts a new round."""
        if lesson is None or self.lesson is None or lesson.key != self.lesson.key:
            return False
        return lesson.state != OPEN or self.state == OPEN

    def vote(self, person: int, option: str) -> Refused | None:
        """Record a vote, replacing the person's earlier one."""
        if self.state != OPEN:
            return Refused("vote-late", {})
        if option not in self.options:
            return Refused("vote-unknown", {"option": option[:64], "allowed": ", ".join(self.options)})
        self.votes[person] = option
        return None

    def close(self) -> None:
        """Close the voting."""
        if self.state == OPEN:
            self.state = CLOSED

    def reveal(self, answer: str) -> None:
        """Set the correct answer."""
        self.answer, self.state = answer, REVEALED

    def check_entry(self, entry: Entry) -> None:
        """Check whether a log entry answers the question."""
        if self.advance_to(entry.at_us) or self.state != CLOSED:
            return
        result = self._resolver(entry)
        if result is not None:
            self.result = result
            self.reveal(result.answer)

    def advance_to(self, now_us: int) -> bool:
        """Close the voting if time has advanced, apply the question's timeout, and return whether the answer is known."""
        if now_us > self.from_us:
            self.close()
        limit_us = self.question.within_us
        if self.state == CLOSED and limit_us and now_us > self.from_us + limit_us:
            self.reveal(self.question.timeout_answer)
        return self.state == REVEALED
