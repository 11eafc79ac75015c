"""A machine does not resend what is only waiting, and holds requests back while its attempts fail."""

from app.consensus.keys import Get
from app.consensus.pacing import WINDOW_MIN
from app.consensus.session import ClientSession, SessionGroup, SessionSettings
from app.vocabulary.base import Moment
from app.vocabulary.effects import Send, SetTimer
from app.vocabulary.ids import Ballot
from app.vocabulary.leader_belief import LeaderBelief
from app.vocabulary.replicated import ClientReply

SETTINGS = SessionSettings(retry_us=200, busy_us=50, timeout_us=5_000)


class Machine:
    """Sessions that are named by numbers. Each method returns the sessions whose requests it sent."""

    def __init__(self, count):
        self.leader, group = LeaderBelief(("s1", "s2", "s3")), SessionGroup(SETTINGS)
        self.sessions = [ClientSession(str(number), self.leader, SETTINGS, group) for number in range(count)]
        self.wait_us = 0

    def _sent(self, effects):
        self.wait_us = next((one.after_us for one in effects if type(one) is SetTimer), self.wait_us)
        return [int(one.message.request.client) for one in effects if type(one) is Send]

    def submit(self, now_us, number):
        return self._sent(self.sessions[number].submit(Moment(now_us, 0), Get("k")))

    def time_out(self, now_us, number):
        return self._sent(self.sessions[number].on_timer(Moment(now_us, 0), "")[0])

    def answer(self, now_us, number):
        reply = ClientReply(str(number), self.sessions[number].number, "ok", ballot=Ballot(1, "s1"))
        self.leader.on_reply(now_us, "s1", reply)
        return self._sent(self.sessions[number].on_reply(Moment(now_us, 0), "s1", reply)[0])


def test_the_wait_follows_the_latency_up_to_a_fifth_of_the_timeout():
    machine, waits_us = Machine(1), []
    for step, latency_us in enumerate([10, 900, 900, 900, 900, 150, 10, 10]):
        machine.submit(1_000 * step, 0)
        waits_us.append(machine.wait_us)
        machine.answer(1_000 * step + latency_us, 0)
    assert waits_us == [200, 200, 400, 800, 1_000, 1_000, 300, 200]


def test_a_request_is_resent_only_once_a_slow_leader_has_answered_a_later_one():
    machine = Machine(3)
    for number in range(3):
        machine.submit(number, number)
    machine.answer(190, 0)
    assert machine.time_out(201, 1) == []
    machine.answer(210, 2)
    assert machine.time_out(220, 1) == [1]


def test_a_long_silence_slows_the_retries_down():
    machine = Machine(1)
    machine.submit(0, 0)
    assert (machine.time_out(1_400, 0), machine.wait_us) == ([0], 200)
    assert (machine.time_out(1_600, 0), machine.wait_us) == ([0], 1_000)


def test_few_requests_search_for_a_silent_leader_and_answers_release_the_others():
    machine = Machine(100)
    assert [sent for number in range(99) for sent in machine.submit(0, number)] == list(range(99))
    resent = [sent for number in range(99) for sent in machine.time_out(200, number)]
    assert len(resent) == WINDOW_MIN
    assert machine.submit(210, 99) == []
    released = machine.answer(220, resent.pop())
    assert released[0] == 99, "the newest request goes first"
    for number in (in_flight := resent + released):
        in_flight += machine.answer(230, number)
    assert not any(session.busy for session in machine.sessions)
