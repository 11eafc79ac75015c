"""Every orchestration event and message has an entry in the message catalogue."""

from __future__ import annotations

import pytest

from app.orchestration import EVENTS, MESSAGES, OPERATIONS
from app.orchestration.protocol.messages import JobsEnded, JobsWatched, KubeletSync, PodsAssigned
from tests.catalog import sections, variables


@pytest.mark.sweep
@pytest.mark.parametrize("event", EVENTS, ids=lambda event: str(event.__struct_config__.tag))
def test_event_templates_use_only_the_event_fields(event):
    template = sections()["event"][event.__struct_config__.tag]
    used = variables(template)
    assert set(used) <= set(event.__struct_fields__)


@pytest.mark.parametrize(
    "message",
    [PodsAssigned("c1", 1, ()), KubeletSync("c1", ()), JobsWatched(()), JobsEnded(())],
    ids=lambda m: type(m).__name__,
)
def test_every_message_label_is_in_the_catalogue(message):
    assert type(message) in MESSAGES
    assert message.label()[0] in sections()["value"]


def test_operation_tags_are_unique():
    assert len({op.__struct_config__.tag for op in OPERATIONS}) == len(OPERATIONS)
