"""When a message commits a node to its reported term and vote."""

import pytest

from app.nodes.cluster.messages import Envelope
from app.nodes.cluster.reports.promises import Promises
from app.vocabulary.ids import Ballot

VOTE, TERM = Ballot(2, "n1"), Ballot(2, "")


def turn(
    promises, state=VOTE, to="n1", body='{"term": 2}', kind="vote", sender="n2", in_order=True, syncing=False
):
    promises.on_sent(Envelope("n0", to, kind, False, body))
    return [event.ballot for event in promises.end_turn(state, sender, in_order, syncing)]


@pytest.mark.parametrize(
    ("options", "promised"),
    [
        ({}, [VOTE]),
        ({"to": "n2"}, [TERM]),
        ({"to": "n0"}, []),
        ({"state": Ballot(2, "n0")}, [Ballot(2, "n0")]),
        ({"body": '{"currentTerm": 21}'}, []),
        ({"body": "{}"}, [VOTE]),
        ({"body": "{}", "kind": "error"}, []),
        ({"body": "{}", "sender": "c1"}, []),
        ({"body": "{}", "in_order": False}, []),
        ({"syncing": True}, []),
        ({"syncing": True, "sender": "n1"}, [VOTE]),
        ({"syncing": True, "sender": "n1", "to": "n2"}, []),
        ({"syncing": True, "sender": "n1", "body": "{}"}, []),
    ],
)
def test_only_a_message_that_depends_on_the_state_counts(options, promised):
    assert turn(Promises("n0"), **options) == promised


def test_a_term_and_a_vote_are_each_promised_once():
    promises = Promises("n0")
    assert [turn(promises, to=to) for to in ("n2", "n2", "n1", "n1", "n2")] == [[TERM], [], [VOTE], [], []]


def test_a_change_during_a_write_waits_for_the_next_write():
    promises, written = Promises("n0"), Envelope("disk", "n0", "write_ok", True, "{}")
    promises.on_disk_request(is_read=False)
    assert turn(promises, TERM) == turn(promises) == []
    promises.on_input(written, from_disk=True)
    assert turn(promises) == []
    promises.on_disk_request(is_read=False)
    assert turn(promises) == []
    promises.on_input(written, from_disk=True)
    assert turn(promises) == [VOTE]
