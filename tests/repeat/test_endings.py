"""A verdict agrees with how the run ends, and credits only what the change did."""

import pytest
from msgspec.structs import replace

from app.cli.repeat import _row_figure
from app.experiments.repeat.change import Change
from app.experiments.repeat.judgement import Judgement
from app.experiments.repeat.plan import RepeatError
from app.experiments.repeat.remedy_list import describe_list, in_order
from app.experiments.repeat.text import shown_figures
from tests.repeat.failures import (
    APART,
    DATABASE,
    FAILURES,
    NO_REGISTRY,
    ONE_NODE,
    PASSWORD,
    RECREATE,
    ROLLOUT,
    ZONE,
    autoscaler,
    job,
    probe,
    send,
    website,
    with_pod,
    with_spec,
)
from tests.stories.table import apply, host, on
from tests.support.repetition import WhatIf, described, kill, names_of, scripted, unanimous
from tests.support.web_service import deployment, manifest, pods, service

pytestmark = pytest.mark.slow


def offered(what_if):
    return {suggestion.code: suggestion.change for suggestion in what_if.suggestions}


@pytest.mark.parametrize("until_s", [25, 50])
def test_late_recovery_is_followed_until_it_shows(until_s):
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    spec = DATABASE["spec"] | {"volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": claim}]}
    what_if = WhatIf(scripted([apply(DATABASE | {"spec": spec}), kill(24, host("web"))], until_s))
    found = unanimous(what_if, offered(what_if)["force-deletion"])
    assert (found.verdict, found.fate, found.main.open) == ("better", "shorter", [10, 0])


def test_job_that_fails_sooner_is_not_better():
    what_if = WhatIf(scripted([apply(job({}, backoffLimit=0)), kill(14, host("web"))], 35))
    found = described(unanimous(what_if, offered(what_if)["toleration"]))
    assert (found.verdict, found.label) == ("unclear", "Still fails")


def test_outage_is_not_gone_while_its_service_ends_down():
    first = WhatIf(scripted([website(1), send(2), kill(18, host("web"))], 20)).compare(Change(), 1)
    old = first.pairs[0][0]
    failing = next(episode for episode in old.episodes if episode.kind == "requests-failing")
    lasting = replace(failing, to_us=None, down_since_us=failing.from_us)
    new = replace(old, episodes=[lasting], figures=old.figures | {"downtime_us": 1})
    found = Judgement(first.plans, first.subject, [[old, new]] * 10)
    assert (found.fate, found.is_futile) == ("unclear", True)


def test_suggestions_that_end_broken_come_last():
    rows = [{"title": title, "verdict": "unclear", "is_broken": title == "a"} for title in "abc"]
    assert [row["title"] for row in in_order(rows, 2)] == ["b", "a", "c"]


def test_pods_that_a_cordon_put_together_need_spreading_and_not_nodes():
    actions = [on(5, "cordon", "c1"), on(5, "cordon", "c2"), apply(deployment(2))]
    actions += [on(16, "uncordon", "c1"), on(16, "uncordon", "c2"), kill(26, host("web"))]
    what_if = WhatIf(scripted(actions, 28, {"compute_nodes": 3}))
    assert "nodes" not in offered(what_if)
    spread = described(unanimous(what_if, offered(what_if)["node-spread"]))
    assert (spread.fate, spread.price) == ("gone", "pods may wait for a suitable node")
    assert described(unanimous(what_if, Change({"compute_nodes": 5}))).label == "Not comparable"


def test_nodes_get_no_credit_for_a_workload_that_the_kills_miss():
    kills = [kill(22, node) for node in ("c1", "c2", "c3", "c5")]
    what_if = WhatIf(scripted([website(6, resources={"requests": {"cpu": "2"}}), *kills], 50))
    assert what_if.baseline.subject.episode.affected == ["ReplicaSet/default/demo"]
    found = unanimous(what_if, offered(what_if)["nodes"])
    assert found.subject.episode.kind == "pods-not-ready"
    assert "Workload down" not in described(found).sentence


def test_gap_between_versions_is_no_crash_loop():
    limits = {"limits": {"memory": "256Mi"}}
    old, new = (deployment(1, {"sim/usage": f"100m,{size}Mi"}, resources=limits) for size in (100, 700))
    new["spec"]["strategy"] = old["spec"]["strategy"] = {"type": "Recreate"}
    what_if = WhatIf(scripted([apply(service(), old), (20, *apply(new)[1:])], 45), "crash-loop")
    assert unanimous(what_if, offered(what_if)["memory"]).fate == "gone"


def test_row_with_another_baseline_shows_it():
    row = {"texts": ["45 s", "40 s"]}
    assert [_row_figure(row, baseline) for baseline in ("45 s", "25 s")] == ["40 s", "45 s → 40 s"]


def test_one_more_node_lets_pods_that_stay_apart_roll_out():
    run = scripted([apply(with_pod(deployment(3), affinity=APART)), ROLLOUT], 45, {"compute_nodes": 3})
    assert offered(WhatIf(run, settles=False))["nodes"] == Change({"compute_nodes": 4})


def test_replicas_are_left_to_the_autoscaler():
    scaler = autoscaler(4)
    scaler["spec"]["minReplicas"] = 4
    actions = [website(1), apply(scaler), send(20, 30, queue=10), (36, *website(1)[1:])]
    what_if = WhatIf(scripted(actions, 50), settles=False)
    found = unanimous(what_if, offered(what_if)["omit-replicas"])
    assert (found.verdict, names_of(found)[1]) == ("better", "no fixed number of pods")
    assert "one pod until it is scaled" in described(found).price


def test_eviction_is_blamed_on_the_pods_that_took_the_memory():
    agent = pods([1])[0]
    agent["metadata"] = {"name": "agent", "annotations": {"sim/usage": "100m,4000Mi"}}
    web = website(1, {"sim/usage": "100m,4500Mi"}, resources={})
    run = scripted([web, send(2), (20, *apply(agent)[1:])], 30, ONE_NODE)
    episodes = run.report().episodes
    assert episodes[0].reason == "last-evicted"
    assert {episode.cause.at_us for episode in episodes} == {20_000_000}


def test_missing_configuration_is_blamed_on_its_deletion():
    run = scripted(FAILURES["deleted-config"].actions, 40)
    assert [episode.cause.code for episode in run.report().episodes] == ["delete-object"]


def test_heading_names_the_fault_that_prevents_the_recovery():
    what_if = WhatIf(scripted(FAILURES["always-pull"].actions, 35, ONE_NODE), settles=False)
    heading = describe_list(what_if.question, what_if.baseline, [])["subject"]
    assert "registry" in heading.partition(". Contributing:")[2]


def test_problem_that_only_begins_later_is_not_shorter():
    what_if = WhatIf(scripted(FAILURES["no-room-to-surge"].actions, 45, {"compute_nodes": 2}), settles=False)
    first = what_if.compare(Change(), 1)
    old = first.pairs[0][0]
    later = [replace(episode, from_us=episode.from_us + 8_000_000) for episode in old.episodes]
    assert (
        Judgement(first.plans, first.subject, [[old, replace(old, episodes=later)]] * 10).verdict == "unclear"
    )


@pytest.mark.parametrize(
    ("name", "code", "price"),
    [
        ("anti-affinity", "optional-spread", "one failure may take several pods"),
        ("full-disks", "sound-disks", "disks to monitor and replace"),
    ],
)
def test_price_is_what_the_remedy_adds(name, code, price):
    what_if = WhatIf(scripted(FAILURES[name].actions, 25, FAILURES[name].settings), settles=False)
    assert what_if.answer(offered(what_if)[code], 1).price == price


def test_lacking_one_pod_is_better_than_lacking_all():
    what_if = WhatIf(scripted([website(1), NO_REGISTRY, kill(18, host("web"))], 45), settles=False)
    assert unanimous(what_if, offered(what_if)["pods"]).verdict == "better"


def test_kept_quorum_is_followed_until_the_workload_is_back():
    kills = [kill(20, node) for node in ("s1", "s2", "s3")]
    what_if = WhatIf(scripted([website(1), *kills, kill(22, host("web"))], 42))
    assert described(unanimous(what_if, offered(what_if)["replicas"])).label == "Better"


def test_overload_after_scaling_down_needs_the_pod_and_not_patience():
    scaling = 24, "scale-object", {"kind": "Deployment", "name": "web", "replicas": 1}
    web = website(resources={"limits": {"cpu": "500m"}}, readinessProbe=probe())
    what_if = WhatIf(scripted([web, send(7), scaling], 45), "workload-down")
    assert unanimous(what_if, offered(what_if)["probe-timeout"]).verdict != "better"
    assert what_if.answer(Change(remove=[3]), 1).price == "1 more pod"


def test_better_suggestions_come_first():
    results = [
        ("worse", 0),
        ("unclear", 0),
        ("better", 0),
        ("better", 0.1),
        ("mixed", 1),
        ("better", 0.5),
        ("better", 1),
    ]
    rows = [{"verdict": verdict, "gain": gain} for verdict, gain in results]
    assert in_order(rows, len(rows)) == rows[::-1]


@pytest.mark.parametrize(
    "workload",
    [FAILURES["lost-volume-zone"].actions[0], apply(with_pod(deployment(1), nodeSelector={ZONE: "b"}))],
    ids=["volume", "selector"],
)
def test_more_pods_do_not_escape_the_loss_of_all_their_nodes(workload):
    what_if = WhatIf(scripted([workload, kill(18, "c3"), kill(18, "c4")], 19), settles=False)
    for pair in what_if.compare(offered(what_if)["pods"], 3).pairs:
        for side in pair:
            assert side.results[2].names == ["c3", "c4"]
    with pytest.raises(RepeatError, match="kills no node"):
        what_if.compare(Change(restart=[1]))


def test_rolling_update_admits_that_the_rollout_stalls():
    old, new = (with_spec(deployment(1, **fields), strategy=RECREATE) for fields in ({}, {"env": PASSWORD}))
    run = scripted([apply(old), (16, "submit-manifest", {"manifest": manifest(new)})], 36)
    what_if = WhatIf(run, settles=False)
    found = described(unanimous(what_if, offered(what_if)["rolling-update"]))
    assert found.effects.endswith('It still ends with "Stalled rollout".')
    assert "the rollout stalls" not in found.price


def test_heading_names_the_violated_checks():
    first = WhatIf(scripted([kill(8)], 9), settles=False).compare(Change(), 1)
    sound = first.pairs[0][0]
    unsound = replace(sound, figures=sound.figures | {"violated_checks": 2})
    old, new = shown_figures(Judgement(first.plans, first.subject, [[unsound, sound]]), "")
    assert old == f"{new} · 2 checks violated"


def test_more_replicas_in_two_zones_do_not_survive_the_loss_of_one():
    def ask(*times_s):
        kills = [kill(at_s, f"s{number}") for number, at_s in enumerate(times_s, 1)]
        return WhatIf(scripted(kills, 14, {"zones": 2, "placement": "3+2"} | ONE_NODE))

    at_once, in_turn = ask(10, 10, 10), ask(10, 11, 12)
    verdicts = {code: unanimous(at_once, change).verdict for code, change in offered(at_once).items()}
    assert verdicts == {"zones": "better", "replicas": "unclear", "restart": "better"}
    assert "still take 4 of the 7" in described(unanimous(in_turn, Change({"replicas": 7}))).effects


@pytest.mark.parametrize(("age_s", "verdict"), [(2, "better"), (15, "mixed")])
def test_election_that_the_end_cuts_short_is_no_trade_off(age_s, verdict):
    first = WhatIf(scripted([kill(10)], 11, ONE_NODE)).compare(Change(), 1)
    old = first.pairs[0][0]
    cured = replace(old, episodes=[], figures=old.figures | {"downtime_us": 0})
    election = replace(old.episodes[0], from_us=old.until_us - age_s * 1_000_000, to_us=None)
    pairs = [[old, cured]] * 17 + [[old, replace(cured, episodes=[election])]] * 3
    assert Judgement(first.plans, first.subject, pairs).verdict == verdict


def test_init_container_is_raised_and_priced_alone():
    resources = {"limits": {"memory": "256Mi"}}
    command = ["stress", "--vm", "1", "--vm-bytes", "400M", "--timeout", "3s"]
    init = {"name": "init", "image": "polinux/stress", "command": command, "resources": resources}
    workload = with_pod(deployment(1, resources=resources), initContainers=[init])
    what_if = WhatIf(scripted([apply(workload)], 36), settles=False)
    change = offered(what_if)["memory"]
    assert '"256Mi"' in change.edit[1]["manifest"]
    assert what_if.answer(change, 1).price == "344 MiB more memory per pod"
