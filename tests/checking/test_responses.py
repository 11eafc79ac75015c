"""Which links are usable, and which timeouts show that a leader serves nobody."""

from types import SimpleNamespace

import pytest

from app.checking.health.links import Links
from app.checking.health.responses import Responses


def event(tag, at_us, **fields):
    return tag, SimpleNamespace(client="w1", session="a", changes=list, **fields), at_us


def leads(at_us, leader="s1", led_us=0):
    return event("leadership-tallied", at_us, leader=leader, led_us=led_us)


def asks(at_us=100, op="put"):
    return event("operation-invoked", at_us, busy=1, op=[op])


def ends(at_us=200, status="unknown", latency_us=100):
    return event("operation-ended", at_us, busy=0, status=status, latency_us=latency_us)


def via(node):
    return event("command-taken", 100, command={"client": "w1", "via": node})


def after(events, **state):
    responses = Responses(timeout_us=100)
    responses.tracker.state |= {
        "node": {name: {"role": "client", "state": "up"} for name in ("w1", "w2")},
        **state,
    }
    for one in events:
        responses.apply(*one)
    return responses


TIMEOUT = [leads(0), asks(), ends()]
CASES = {
    "timeout": (TIMEOUT, 100),
    "second timeout": ([*TIMEOUT, asks(200), ends(300)], 100),
    "response": ([*TIMEOUT, asks(200), ends(210, "ok")], None),
    "stale response": ([*TIMEOUT, asks(200, "get-as-is"), ends(210, "ok")], 100),
    "stale timeout": ([leads(0), asks(op="get-as-is"), ends()], None),
    "ends early": ([leads(0), asks(), ends(199, latency_us=99)], None),
    "leader for half": ([asks(), leads(150), ends()], 100),
    "leader for less": ([asks(), leads(151), ends()], None),
    "leader lost": ([leads(0), asks(), leads(190, "", 190), ends()], None),
    "via leader": ([leads(100), via("s1"), asks(), ends()], 100),
    "via later leader": ([via("s1"), asks(), leads(101), ends()], None),
    "via follower": ([leads(0), via("s2"), asks(), ends()], None),
    "via applies once": ([leads(0), via("s2"), asks(), ends(), asks(200), ends(300)], 200),
    "manual": ([event("delivery-set", 0, manual=True), *TIMEOUT], None),
    "healed before": ([leads(0), event("link-healed", 100), asks(), ends()], 100),
    "healed meanwhile": ([leads(0), asks(), event("link-healed", 101), ends()], None),
}


@pytest.mark.parametrize(("events", "since_us"), CASES.values(), ids=CASES)
def test_period_begins_with_an_unexplained_timeout(events, since_us):
    assert after(events).since_us == since_us


@pytest.mark.parametrize(
    ("cuts", "since_us"), [(["w1>s1"], None), (["w2>s1"], 100), (["w1>s1", "s1>w2"], 100)]
)
def test_cut_off_client_counts_only_if_all_are(cuts, since_us):
    assert after(TIMEOUT, cut=dict.fromkeys(cuts)).since_us == since_us


@pytest.mark.parametrize(
    ("events", "expected"),
    [
        ([asks()], True),
        (TIMEOUT, False),
        ([event("rate-changed", 0, per_1000_s=1)], True),
        ([asks(), event("client-started", 150, per_1000_s=0)], False),
    ],
)
def test_demand_needs_a_running_client_that_waits_or_has_a_rate(events, expected):
    assert after(events).has_demand() is expected
    assert not after(events, node={"w1": {"role": "client", "state": "down"}}).has_demand()


@pytest.mark.parametrize(
    ("state", "connected", "degraded"),
    [
        ({"cut": {"b>a": {}}}, ["ac", "bc"], []),
        ({"partition": {"p": {"groups": [["a"], ["b"]]}}}, ["ac", "bc"], []),
        ({"partition": {"p": {"groups": [["a"], ["b", "c"]]}}}, ["bc"], []),
        ({"fault": {"f": {"fault": "isolate", "inside": True, "detail": {"node": "b"}}}}, ["ac"], []),
        ({"network": {"network": {"loss_ppm": 999_999}}}, ["ab", "ac", "bc"], ["weather"]),
        ({"network": {"network": {"loss_ppm": 1_000_000}}}, [], []),
    ],
)
def test_link_must_work_in_both_directions(state, connected, degraded):
    links = Links(state)
    assert [pair for pair in ("ab", "ac", "bc") if links.connected(*pair)] == connected
    assert all(links.degraded_by(*pair) == degraded for pair in connected)
    assert (links.connected("b", "b"), links.degraded_by("b", "b")) == (True, [])
