"""A machine does not resend what is only waiting, and holds requests back while replicas report long queues."""

from app.consensus.keys import Get
from app.consensus.session import ClientSession, SessionGroup, SessionSettings
from app.vocabulary.base import Moment
from app.vocabulary.effects import Send
from app.vocabulary.ids import Ballot
from app.vocabulary.leader_belief import LeaderBelief
from app.vocabulary.replicated import ClientReply

SETTINGS = SessionSettings(retry_us=200, busy_us=50, timeout_us=5_000)


class Machine:
    """Sessions that are named by numbers. Each method returns the sessions whose requests it sent."""

    def __init__(self, count):
        self.leader, group = LeaderBelief(("s1", "s2", "s3")), SessionGroup(SETTINGS)
        self.sessions = [ClientSession(str(number), self.leader, SETTINGS, group) for number in range(count)]

    def _sent(self, effects):
        return [int(one.message.request.client) for one in effects if type(one) is Send]

    def submit(self, now_us, number):
        return self._sent(self.sessions[number].submit(Moment(now_us, 0), Get("k")))

    def time_out(self, now_us, number):
        return self._sent(self.sessions[number].on_timer(Moment(now_us, 0), "")[0])

    def answer(self, now_us, number, queued_us):
        reply = ClientReply(
            str(number), self.sessions[number].number, "ok", ballot=Ballot(1, "s1"), queued_us=queued_us
        )
        self.leader.on_reply(now_us, "s1", reply)
        return self._sent(self.sessions[number].on_reply(Moment(now_us, 0), "s1", reply)[0])


def busy_machine(count):
    machine = Machine(count + 1)
    assert [sent for number in range(count) for sent in machine.submit(0, number)] == list(range(count))
    return machine


def test_without_a_reported_queue_every_request_is_resent():
    machine = busy_machine(100)
    machine.answer(150, 0, queued_us=1)
    assert [sent for number in range(1, 100) for sent in machine.time_out(200, number)] == list(range(1, 100))


def test_a_request_is_not_resent_while_it_may_be_in_the_reported_queue():
    machine = busy_machine(2)
    machine.answer(100, 0, queued_us=200)
    assert [machine.time_out(now_us, 1) for now_us in (200, 400, 600)] == [[], [], [1]]


def test_a_report_delays_a_retry_by_less_than_the_timeout():
    machine = busy_machine(2)
    machine.answer(100, 0, queued_us=1_000_000)
    assert machine.time_out(3_000, 1) == [1]


def test_a_long_queue_holds_new_requests_back_and_a_short_one_releases_the_newest():
    machine = busy_machine(5)
    for number in range(3):
        machine.answer(100, number, queued_us=1_000)
    assert [machine.submit(110, number) for number in (0, 1, 2, 5)] == [[0], [], [], []]
    assert machine.answer(120, 3, queued_us=10) == [5, 2]
    assert machine.answer(130, 4, queued_us=10) == [1]
