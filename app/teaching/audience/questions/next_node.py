"""Where will the next task run? The node that the next pod is bound to."""

from __future__ import annotations

from app.orchestration.protocol.events import PodBound
from app.teaching.audience.questions.base import Question, Resolution, Resolver, machines
from app.vocabulary.base import Entry


def make_resolver() -> Resolver:
    def resolve(entry: Entry) -> Resolution | None:
        return Resolution(entry.event.node, entry) if type(entry.event) is PodBound else None

    return resolve


QUESTION = Question("next-node", lambda state: machines(state, "compute"), make_resolver)
