"""What users of a Service experience during rollouts, faults and overload."""

import json
import random

import msgspec
import pytest

import synod
from app.simulation import pickles
from app.vocabulary.ids import SECOND
from app.vocabulary.state import fold
from app.world.entities import TrafficEntity
from app.world.services.policies import POLICIES
from app.world.services.protocol import SetRequests
from tests.support.seeds import wide
from tests.support.web_service import KEY, PROBE, WebService, deployment, manifest, pods, service

WEB = {"kind": "Deployment", "name": "web"}
SLOW_START = {"sim/listen-after": "6s"}
slow = pytest.mark.slow


def hook(*command):
    return {"preStop": {"exec": {"command": command}}}


def roll_out(workload, **options):
    run = WebService(service(), workload, **options)
    run.send()
    run.do("restart-rollout", **WEB)
    outcomes = run.outcomes(50)
    assert len(run.tagged("container-killed")) == 3
    assert run.outcomes(3).keys() == {"ok"}
    return outcomes


def test_summary_reports_requests_that_were_set_together_with_their_service():
    run = synod.Run()
    run.do("submit-manifest", manifest=manifest(service(), deployment()))
    run.do("set-requests", service="web", rate=10)
    run.advance(25)
    result = run.summary["services"][KEY]
    assert result["sent"] > 50
    assert result["failed"] == 0
    assert 10 < result["mean_ms"] < result["p99_ms"]
    assert "Poisson" in result["assumptions"]
    assert "session affinity" in result["assumptions"]
    run.do("delete-object", kind="Service", name="web")
    run.advance(6)
    run.do("set-requests", service="web", rate=0)
    assert run.summary["services"][KEY]["reasons"].keys() == {"no-service"}


@pytest.mark.parametrize(
    ("fields", "error"),
    [
        ({}, 'Service "web" not found'),
        ({"rate": 1001}, "rate must be between 0 and 1,?000"),
        ({"rate": -1}, "rate must be"),
        ({"work_ms": 0}, "work_ms must be"),
        ({"policy": "fastest"}, "two-choices"),
    ],
)
def test_bad_input_is_rejected(fields, error):
    with pytest.raises(synod.Error, match=error):
        synod.Run().do("set-requests", service="web", **fields)


def test_service_without_a_selector_gets_no_requests():
    run = WebService(service(selector={}))
    assert run.world.take(SetRequests("web")).code == "service-without-selector"


def test_limit_on_services_applies_only_to_further_ones(monkeypatch):
    monkeypatch.setattr("app.world.services.traffic.SERVICES_MAX", 1)
    run = WebService(service(), service() | {"metadata": {"name": "other"}})
    run.send()
    assert run.world.take(SetRequests("other")).code == "too-many-services"
    run.send(rate=5)
    assert run.traffic["rate"] == 5


@slow
@pytest.mark.parametrize("cores", [0.5, 2])
def test_cpu_limit_sets_the_throughput_of_a_busy_pod(cores):
    run = WebService(service(), *pods([cores]))
    run.send(rate=250, work_ms=10)
    run.wait(2)
    assert run.outcomes(6)["ok"] / 6 == pytest.approx(cores * 100, rel=0.15)


@slow
def test_paused_node_keeps_its_queue_and_serves_it_when_it_resumes():
    run = WebService(service(), *pods([1]))
    run.send(queue=5, work_ms=10)
    run.do("pause-node", node=run.node)
    assert run.outcomes(2).keys() == {"queue-full"}
    run.send(rate=0)
    run.wait(2)
    run.do("resume-node", node=run.node)
    assert run.outcomes(2) == {"ok": 5}


@slow
def test_requests_are_lost_at_the_rate_of_their_link():
    run = WebService(service(), *pods([1]))
    run.send(rate=100, work_ms=1)
    run.do("lose-on-link", src=run.traffic["via"], dst=run.node, loss_ppm=500_000, both=False)
    run.wait(3)
    assert run.outcomes(4) == pytest.approx({"ok": 200, "unreachable": 200}, rel=0.2)


@slow
@pytest.mark.parametrize("scenario", ["classroom", "datacenter"])
def test_rollout_drops_requests_if_pods_exit_at_once(scenario):
    assert roll_out(deployment(**PROBE), scenario=scenario)["pod-stopped"]


@slow
@pytest.mark.parametrize(
    "lifecycle",
    [
        {"preStop": {"sleep": {"seconds": 6}}},
        hook("sleep", "6"),
        hook("/bin/sh", "-c", "sleep 6; nginx -s quit"),
    ],
)
def test_probe_and_pre_stop_sleep_lose_nothing(lifecycle):
    assert roll_out(deployment(3, SLOW_START, lifecycle=lifecycle, **PROBE)).keys() == {"ok"}


@slow
def test_scenario_starts_requests_once_all_pods_run(tmp_path):
    def start(rate):
        command = {"type": "set-requests", "service": "web", "rate": rate}
        objects = [service(), deployment(20)]
        scenario = {"extends": "classroom", "objects": objects, "opening": [{"at_us": 0, "command": command}]}
        (tmp_path / "web.yaml").write_text(json.dumps(scenario))
        return synod.Run(str(tmp_path / "web.yaml"))

    run = start(100)
    run.advance(35)
    assert run.summary["services"][KEY]["ok"] > 400
    assert run.summary["services"][KEY]["failed"] == 0
    with pytest.raises(synod.Error, match="rate must be between"):
        start(5000)


def test_rate_limit_covers_all_services():
    run = synod.Run()
    run.do("submit-manifest", manifest=manifest(service(), service() | {"metadata": {"name": "shop"}}))
    run.do("set-requests", service="web", rate=990)
    with pytest.raises(synod.Error, match="add up to"):
        run.do("set-requests", service="shop")


@slow
def test_slow_start_without_a_probe_fails_until_the_pod_listens():
    assert roll_out(deployment(3, SLOW_START, lifecycle=hook("sleep", "6"))).keys() == {"ok", "not-listening"}


@slow
@pytest.mark.parametrize(
    ("sleep", "stop", "expected_s"),
    [("3", "", 3), ("3", "2s", 5), ("3", "60s", 8), ("60", "", 8), ("infinity", "60s", 10)],
)
def test_grace_period_limits_the_hook_and_the_shutdown(sleep, stop, expected_s):
    run = WebService(deployment(1, stop and {"sim/stop": stop}, grace_s=8, lifecycle=hook("sleep", sleep)))
    (pod,) = run.world.objects.pods
    run.do("scale-object", replicas=0, **WEB)
    while not run.world.objects.pods[pod].terminating:
        run.wait(0.1)
    deleted_us = run.world.now_us
    run.wait(15)
    assert round((run.tagged("container-killed")[0].at_us - deleted_us) / SECOND) == expected_s


@slow
@pytest.mark.parametrize("publishes", [False, True])
def test_endpoint_conditions_match_a_real_control_plane(publishes):
    # Ready, serving and terminating, as kube-controller-manager v1.34.3 set them. It left out the finished pod.
    real = {
        "up": (True, True, False),
        "unready": (publishes, False, False),
        "up-deleted": (publishes, True, True),
        "unready-deleted": (publishes, False, True),
    }
    scripts = {"up": {}, "unready": {"sim/ready-after": "1h"}, "finished": {"sim/duration": "1s"}}
    documents = [service(publishNotReadyAddresses=publishes)]
    for name in [*real, "finished"]:
        owner = deployment(1, scripts[name.removesuffix("-deleted")], lifecycle=hook("sleep", "20"), **PROBE)
        pod = owner["spec"]["template"]
        pod["metadata"]["name"], pod["spec"]["restartPolicy"] = name, "Never"
        documents.append({"apiVersion": "v1", "kind": "Pod", **pod})
    run = WebService(*documents)
    for name in ("up-deleted", "unready-deleted"):
        run.do("delete-object", kind="Pod", name=name)
    run.wait(6)
    found = [one for part in run.world.objects.objects["EndpointSlice"].values() for one in part.endpoints]
    assert {one.target_ref.name: msgspec.structs.astuple(one.conditions) for one in found} == real


@slow
def test_terminating_pods_serve_while_no_other_is_ready():
    run = WebService(service(), deployment(1, lifecycle=hook("sleep", "10")))
    run.send(rate=5)
    run.do("scale-object", replicas=0, **WEB)
    assert run.outcomes(10).keys() == {"ok"}
    (part,) = run.world.objects.objects["EndpointSlice"].values()
    assert msgspec.structs.asdict(part.endpoints[0].conditions) == {
        "ready": False,
        "serving": True,
        "terminating": True,
    }
    run.wait(10)
    assert run.outcomes(3).keys() == {"no-ready"}


@slow
def test_dead_node_gets_its_share_until_it_is_marked_not_ready():
    run = WebService()
    run.send(rate=100, work_ms=5)
    run.do("kill-node", node=run.node)
    run.wait(2)
    outcomes = run.outcomes(5)
    assert outcomes["node-down"] / outcomes.total() == pytest.approx(1 / 3, abs=0.06)
    run.wait(6)
    assert run.outcomes(5).keys() == {"ok"}
    removal = next(one for one in run.tagged("endpoints-learned") if one.event.removed)
    assert run.tagged("node-unreachable")[0].seq < removal.seq < run.tagged("pod-evicted")[0].seq


@slow
@pytest.mark.parametrize("scenario", ["classroom", "classroom:raft"])
def test_service_survives_without_a_quorum_until_a_node_dies(scenario):
    run = WebService(scenario=scenario)
    run.send(work_ms=20)
    for node in ("s1", "s2", "s3"):
        run.do("kill-node", node=node)
    assert run.outcomes(20).keys() == {"ok"}
    assert run.traffic["stale"]
    run.do("kill-node", node=run.node)
    run.wait(20)
    outcomes = run.outcomes(20)
    assert outcomes["node-down"] / outcomes.total() == pytest.approx(1 / 3, abs=0.07)
    run.do("restart-node", node="s1")
    run.wait(50)
    assert run.outcomes(5).keys() == {"ok"}


@slow
def test_node_cut_off_from_the_control_plane_serves_until_it_is_removed():
    run = WebService()
    run.send(work_ms=20)
    node, cut_us = run.node, run.world.now_us
    run.do("partition", groups=[[node], ["s1", "s2", "s3", "s4", "s5", "api1"]])
    assert run.outcomes(20).keys() == {"ok"}
    last_us = max(one.at_us for one in run.tagged("request-sent") if one.event.node == node)
    assert 5 * SECOND < last_us - cut_us < 12 * SECOND


@slow
@pytest.mark.parametrize(
    ("spec", "reason"),
    [
        ({"selector": {"app": "wbe"}}, "no-match"),
        ({"ports": [{"port": 80, "targetPort": "http"}]}, "no-port"),
        ({"ports": [{"port": 80, "targetPort": 8080}]}, "wrong-port"),
    ],
)
def test_mistake_in_a_service_fails_every_request_and_is_named(spec, reason):
    run = WebService(service(**spec), deployment())
    run.send()
    assert run.outcomes(1).keys() == {reason}


@slow
def test_retries_add_to_an_overload_and_more_pods_end_it():
    run = WebService(service(), deployment(resources={"limits": {"cpu": "1"}}))
    run.send(rate=45, queue=20)
    assert run.outcomes(15)["queue-full"] > 30
    assert min(run.traffic["queues"].values()) > 10
    attempts = len(run.tagged("request-sent"))
    run.send(retries=2)
    assert run.outcomes(15)["queue-full"] > 30
    assert len(run.tagged("request-sent")) - attempts > 1.5 * attempts
    run.do("scale-object", replicas=8, **WEB)
    run.wait(15)
    assert run.outcomes(10).keys() == {"ok"}


@slow
def test_served_work_adds_to_the_annotated_load():
    def usage():
        run.wait(10)
        return sum(
            row[1] for memory in run.world.view()["memory"].values() for row in memory.get("usage", ())
        )

    run = WebService()
    run.send(rate=200, work_ms=4)
    assert usage() == pytest.approx(800, rel=0.15)
    run.do("set-load", cpu_milli=900, **WEB)
    assert usage() == pytest.approx(1700, rel=0.1)
    run.send(rate=0)
    assert usage() == 900


@slow
def test_requests_do_not_affect_the_replicated_log():
    idle, busy = WebService(), WebService()
    busy.send()
    idle.wait(10)
    assert busy.outcomes(10)["ok"]
    assert [one.event for one in busy.tagged("value-chosen")] == [
        one.event for one in idle.tagged("value-chosen")
    ]


def disturb(run, rng):
    node = rng.choice([*run.scenario.of_role("compute"), "s1", "s2", "w1", "api1"])
    commands = [
        {"type": f"{verb}-node", "node": node} for verb in ("kill", "pause", "isolate", "drain", "remove")
    ]
    commands += [{"type": "heal-everything"}] * 2 + [{"type": "restart-rollout", **WEB}]
    settings = {
        "policy": rng.choice(list(POLICIES)),
        "retries": rng.randrange(3),
        "timeout_ms": rng.choice([100, 900, 9000]),
    }
    run.try_command(rng.choice([*commands, {"type": "set-requests", "service": "web", **settings}]))
    run.outcomes(rng.uniform(0, 4))


@slow
@pytest.mark.parametrize("seed", wide(range(60), 2))
def test_under_faults_each_request_ends_once_and_no_dead_pod_answers(seed):
    rng = random.Random(seed)
    workload = deployment(5, rng.choice([{}, {"sim/duration": "9s"}, {"sim/stop": "1s"}]))
    run = WebService(service(), workload, scenario=("classroom", "classroom:raft")[seed % 2], seed=seed)
    run.send(rate=30)
    for _ in range(30):
        disturb(run, rng)
    run.send(rate=0)
    copy, first = pickles.loads(pickles.dumps(run.world)), len(run.entries)
    run.outcomes(30)
    assert copy.advance(run.world.now_us) == run.entries[first:]
    totals = msgspec.convert(run.traffic, TrafficEntity)
    assert sorted(one.event.request for one in run.tagged("request-ended")) == list(range(1, totals.sent + 1))
    assert totals.sent == totals.ok + totals.failed > 0
    state, running, stopped_us = {}, {}, {}
    for entry in run.entries:
        fold(state, entry.changes())
        event, tag = entry.event, entry.event.__struct_config__.tag
        if tag == "container-started":
            running[event.pod] = event.node
        elif tag in ("container-killed", "container-finished", "node-killed", "machine-removed"):
            for pod in [
                pod
                for pod, node in running.items()
                if (node, pod) == (event.node, getattr(event, "pod", pod))
            ]:
                del running[pod]
                stopped_us[pod] = entry.at_us
        elif tag == "request-ended" and event.outcome == "ok" and event.pod not in running:
            # Only a response that was already on its way may still arrive.
            assert max(event.cause_us, entry.at_us - 400_000) <= stopped_us[event.pod]
    assert (state["traffic"][KEY], state["request"]) == (run.traffic, {})


@slow
@pytest.mark.parametrize("minutes", wide([3, 60], 1))
def test_memory_does_not_grow_with_requests(minutes):
    def size_after(seconds):
        for _ in range(seconds):
            run.world.advance(run.world.now_us + SECOND)
        return len(pickles.dumps(run.world))

    run = WebService()
    run.send(rate=50, retries=1)
    early = size_after(90)
    assert size_after(60 * minutes) < 1.2 * early
