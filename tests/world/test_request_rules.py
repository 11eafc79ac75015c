"""The limits of `set-requests`, and what a link does to a request."""

import pytest

from app.scenarios import load_scenario
from app.simulation.randomness import stream
from app.world.registry import decode_command
from app.world.services.protocol import SetRequests
from app.world.world import World
from tests.support.web_service import WebService, deployment, service


@pytest.mark.parametrize(
    ("name", "least", "most"),
    [
        ("rate", 0, 1000),
        ("work_ms", 1, 60_000),
        ("timeout_ms", 1, 60_000),
        ("retries", 0, 5),
        ("queue", 1, 1000),
        ("delay_ms", 0, 600_000),
    ],
)
def test_range_of_a_setting_is_inclusive(name, least, most):
    commands = [SetRequests("web", **{name: value}) for value in (least - 1, least, most, most + 1)]
    assert [command.refusal() is None for command in commands] == [False, True, True, False]
    assert commands[1].given() == {name: least}


@pytest.mark.parametrize(
    ("node", "fault", "expected"),
    [
        ("c1", {}, 40),
        ("c9", {}, None),
        ("c1", {"type": "set-network", "loss_ppm": 10**6}, None),
        ("c1", {"type": "set-network", "loss_ppm": 1}, 40),
        ("c1", {"type": "delay-link", "delay_us": 5000, "dst": "c1"}, 5040),
    ],
)
def test_request_is_delayed_or_lost_by_its_link(node, fault, expected):
    world = World(load_scenario("classroom", {"network.request_us": [40]}), 1)
    world.start()
    if fault:
        world.take(decode_command(fault))
    assert (
        world.traffic.plane.transit.delay_us(world.fault_context(), stream(1, ""), "balancer", node)
        == expected
    )


@pytest.mark.slow
@pytest.mark.parametrize(("timeout_ms", "retries", "latency_ms"), [(10_000, 0, 2000), (500, 2, 1500)])
def test_each_attempt_at_a_dead_node_takes_two_seconds_or_its_timeout(timeout_ms, retries, latency_ms):
    run = WebService(service(), deployment(1))
    run.send(timeout_ms=timeout_ms, retries=retries)
    run.do("kill-node", node=run.node)
    run.wait(3)
    ended = {(one.event.outcome, one.event.latency_us, one.cause) for one in run.tagged("request-ended")}
    assert ended == {("node-down", latency_ms * 1000, run.tagged("node-killed")[0].seq)}
    steps = run.follow(request=1).steps
    assert [(step.code, step.phase) for step in steps if step.code != "event"] == [
        ("request-sent", 0),
        *[("request-retried", 0)] * retries,
        ("request-failed", 1),
        ("request-removed", 2),
    ]
    assert [phase.done for phase in steps[-1].progress] == [True, False, True]


@pytest.mark.slow
def test_queue_includes_the_request_in_service_and_is_reset_with_its_pod():
    run = WebService(service(), deployment(1))
    run.send(queue=3, work_ms=60_000)
    assert run.outcomes(2).keys() == {"queue-full"}
    assert list(run.traffic["queues"].values()) == [3]
    run.send(rate=0)
    run.wait(1)
    run.do("scale-object", kind="Deployment", name="web", replicas=0)
    assert run.outcomes(5) == {"reset": 3}


@pytest.mark.slow
def test_at_most_twenty_requests_a_second_are_drawn():
    run = WebService(service())
    for rate, sample in [(0, 1), (20, 1), (21, 2), (1000, 50)]:
        run.send(rate=rate)
        assert run.traffic["sample"] == sample
