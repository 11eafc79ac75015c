"""What a server with a blocking disk postpones during a sync happens once, when the sync ends."""

from unittest.mock import Mock

from app.consensus.member import QUORUM
from app.consensus.raft.blocking_disk import SYNCED, BlockingServer
from app.vocabulary.base import Moment
from app.vocabulary.effects import Persist, SetTimer

AT = Moment(0, cause=1)


def syncing_server(**settings):
    """Wrap a server that writes each proposal and sets each expired timer again, and start a sync."""
    inner = Mock(settings=Mock(**settings))
    inner.propose = lambda at, op: [Persist((("log", op),))]
    inner.on_timer = lambda at, name: [SetTimer(name, 100)]
    server = BlockingServer(inner)
    server.propose(AT, "first")
    return server


def test_a_postponed_timer_fires_after_that_sync_only():
    server = syncing_server()
    assert server.on_timer(AT, "heartbeat") == []
    assert server.on_timer(AT, SYNCED) == [SetTimer("heartbeat", 100)]
    server.propose(AT, "second")
    assert server.on_timer(AT, SYNCED) == []


def test_a_postponed_write_keeps_its_cause_and_starts_the_next_sync():
    server = syncing_server()
    assert server.propose(Moment(0, cause=7), "second") == []
    assert server.on_timer(AT, SYNCED) == [
        Persist((("log", "second"),), because=7),
        Persist((), (SetTimer(SYNCED, 0),)),
    ]
    assert server.on_timer(AT, SYNCED) == []


def test_quorum_check_waits_for_the_disk():
    assert syncing_server().on_timer(AT, QUORUM) == []
