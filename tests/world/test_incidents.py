"""An incident has one cause. Repeating a run without that action removes its harm, or some of it."""

from collections import Counter

import pytest
from msgspec import convert, to_builtins

from app.experiments.repeat.legacy import convert_link
from app.experiments.repeat.remedy_list import describe_list
from app.experiments.repeat.subject import Subject
from app.i18n.language import use_locale
from app.world.report.incidents import incidents_of
from app.world.report.model import Action, Episode
from app.world.report.text import action_text
from tests.support.drafts import drafted
from tests.support.found_seeds import first_found
from tests.support.overlapping_faults import replayed, story
from tests.support.repetition import WhatIf, kill, scripted
from tests.support.seeds import wide
from tests.support.web_service import deployment, manifest, service

ZONE_C = ["s4", "s5", "c5", "c6"]
TRAFFIC = 5, "set-background", {"on": True}
ONE_CORE = {"resources": {"limits": {"cpu": "1"}}}
COSTS = ("failed_requests", "unanswered_operations", "failed_tasks", "rerun_tasks", "overwritten_writes")


def requests(at_s, **settings):
    return at_s, "set-requests", {"service": "web", **settings}


def loss(at_s, percent):
    return at_s, "set-network", {"loss_ppm": percent * 10_000, "duplicate_ppm": 0, "reorder_ppm": 0}


def web_node(run):
    return next(pod["spec"]["nodeName"] for key, pod in run.picture["Pod"].items() if "/web-" in key)


def texts(run):
    return [incident["text"] for incident in run.summary["incidents"]]


def run_with(request, situation, *script):
    """Return the scripted run with a seed that leads to the situation."""
    return first_found(
        request, range(400), lambda seed: situation(run := scripted(*script, seed=seed)) and run
    )


def listed(what_if):
    return describe_list(what_if.question, what_if.baseline, [])


def test_failed_zone_is_one_incident_with_one_repair():
    run = scripted([TRAFFIC, *(kill(18, node) for node in ZONE_C)], 45)
    [incident], reruns = run.report().incidents, run.summary["figures"]["fault_tolerance"]["rerun_tasks"]
    assert len(run.report().episodes) > reruns > 1
    assert texts(run) == [f"Zone c failed at 18 s, and {reruns} tasks started over"]
    assert incident.repair.commands == [{"type": "restart-node", "node": node} for node in ZONE_C]
    what_if = listed(WhatIf(run))
    assert [one["text"] for one in what_if["episodes"]] == ["Zone c failed at 18 s"]
    assert what_if["subject"] == f"{texts(run)[0]}."
    with use_locale("zh"):
        assert texts(run) == [f"18 s 时，可用区 c 宕机，{reruns} 个任务重新开始"]


@pytest.mark.parametrize(
    ("command", "nodes", "cause"),
    [
        ("kill-node", ["s1"], "The leader s1 was killed"),
        ("kill-node", ["s1", "s2", "c1", "c2"], "Zone a failed"),
        ("kill-node", ["c2", "c1", "s2", "s1"], "Zone a failed"),
        ("kill-node", ["s1", "s2", "c1"], "s1, s2 and c1 were killed together"),
        ("kill-node", ["s1", "s2", "c1", "c2", "c3"], "s1, s2, c1, c2 and c3 were killed together"),
        ("pause-node", ["s1", "s2", "c1", "c2"], "s1, s2, c1 and c2 were paused together"),
    ],
)
def test_cause_is_named_as_the_user_did_it(command, nodes, cause):
    run = scripted([(6, command, {"node": node}) for node in nodes], 7)
    assert [one["cause"]["text"] for one in run.summary["incidents"]] == [cause]


def test_faults_that_were_both_necessary_are_named_once():
    run = scripted(
        [*(kill(6, node) for node in ZONE_C), kill(8, "s3"), (10, "restart-node", {"node": "s3"})], 20
    )
    [incident] = (one for one in run.summary["incidents"] if one["at_us"] == 8_000_000)
    assert incident["text"].startswith(
        "The follower s3 was killed at 8.0 s, and the cluster had no quorum for"
    )
    assert incident["text"].count("Contributing: Zone c failed") == 1
    assert incident["repair"] is None


def test_two_incidents_never_name_each_other():
    zone = [kill(18, node) for node in ZONE_C]
    run = scripted([(5, "set-background", {"on": True}), *zone, kill(25, "s1")], 35)
    contributing = {
        one["cause"]["text"]: [other["text"] for other in one["contributing"]]
        for one in run.summary["incidents"]
    }
    assert contributing == {"The leader s1 was killed": ["Zone c failed"], "Zone c failed": []}


def test_failures_of_a_crash_loop_inherit_its_cause():
    probe = {"httpGet": {"port": 80}, "periodSeconds": 3, "timeoutSeconds": 1}
    pods = deployment(2, {"sim/listen-after": "3s"}, livenessProbe=probe, **ONE_CORE)
    actions = [
        (9, "submit-manifest", {"manifest": manifest(service(), pods)}),
        requests(18, rate=12, work_ms=100, queue=100, timeout_ms=10_000),
        requests(24, rate=26),
        requests(38, rate=12),
    ]
    report = scripted(actions, 70, {"replicas": 3, "compute_nodes": 4}).report()
    assert {"crash-loop", "requests-failing"} <= {episode.kind for episode in report.episodes}
    assert [incident.at_us for incident in report.incidents] == [24_000_000]


def test_pod_that_an_overload_makes_unready_inherits_its_cause():
    probe = {"httpGet": {"port": 80}, "periodSeconds": 2}
    website = (
        5,
        "submit-manifest",
        {"manifest": manifest(service(), deployment(1, readinessProbe=probe, **ONE_CORE))},
    )
    report = scripted([website, requests(12, rate=5), requests(16, rate=30)], 40).report()
    assert "last-unready" in {episode.reason for episode in report.episodes}
    assert [incident.at_us for incident in report.incidents] == [16_000_000]


def test_what_if_counts_and_remedies_only_the_incident_that_it_names():
    website = 5, "submit-manifest", {"manifest": manifest(service(), deployment(**ONE_CORE))}
    actions = [website, requests(12, rate=30, queue=3), kill(20, web_node)]
    run = scripted(actions, 34, {"replicas": 3, "compute_nodes": 3})
    episodes = [one for one in run.report().episodes if one.kind == "requests-failing"]
    [asked] = (one for one in episodes if one.cause.code == "kill-node")
    assert sum(one.cost.failed_requests for one in episodes) > 2 * asked.cost.failed_requests
    what_if = WhatIf(run, number=asked.number)
    assert listed(what_if)["mean"] == asked.cost.failed_requests
    assert listed(what_if)["subject"].endswith(
        f" was killed at 20 s, and {asked.cost.failed_requests} requests to Service web failed."
    )
    assert not any("queue" in suggestion.title for suggestion in what_if.suggestions)


@pytest.mark.parametrize("order", [1, -1])
def test_actions_in_one_pause_each_have_their_own_share(order):
    website = 5, "submit-manifest", {"manifest": manifest(service(), deployment(**ONE_CORE))}
    pause = [requests(20, rate=30, queue=3), kill(20, web_node)][::order]
    run = scripted([website, requests(12, rate=5), *pause], 34, {"replicas": 3, "compute_nodes": 3})
    incidents = run.report().incidents
    assert sorted(one.key for one in incidents) == ["20000000 kill-node", "20000000 set-requests"]
    for incident in incidents:
        what_if = WhatIf(run, number=incident.effects[0][0])
        shown, continued = (
            listed(what_if),
            incidents_of(what_if.baseline.episodes, what_if.baseline.plan.until_us),
        )
        shares = {one.key: one.cost["failed_requests"] for one in continued}
        assert shown["mean"] == shares[incident.key] < sum(shares.values())
        assert f"at 20 s, and {shares[incident.key]} requests to Service web failed" in shown["subject"]


@pytest.mark.parametrize("seed", [1, 2])
def test_partitions_in_one_pause_have_keys_that_survive_the_seed(seed):
    cuts = [(6, "partition", {"groups": [["s1", "s2", "s3"], [client]]}) for client in ("w1", "w2")]
    problems = scripted(cuts, 7, {"replicas": 3}, seed=seed).picture["problem"].values()
    causes = [one["cause"] for one in problems if one["kind"] == "partition"]
    assert {one["key"]: action_text(one["message"], one["arguments"], "") for one in causes} == {
        "6000000 partition": "w1 was separated from s1, s2 and s3",
        "6000000 partition 2": "w2 was separated from s1, s2 and s3",
    }


def test_fault_that_is_repaired_in_the_same_pause_leaves_only_its_actions():
    run = scripted([(6, "isolate-node", {"node": "s1"}), (6, "heal-network", {})], 8)
    assert [line["kind"] for line in run.summary["lines"] if line["at_us"] == 6_000_000] == ["action"] * 2


@pytest.mark.parametrize("paused_s", [6, 7])
def test_quorum_that_returns_in_the_same_pause_is_not_the_cause_of_an_outage(paused_s):
    pauses = [(paused_s, f"{verb}-node", {"node": "s2"}) for verb in ("pause", "resume")]
    summary = scripted([kill(6, "s1"), *pauses], 15, {"replicas": 3}).summary
    assert [(one["kind"], one["cause"]["command"]) for one in summary["episodes"]] == [("no-leader", 1)]
    assert summary["episodes"][0]["cost"]["downtime_us"] == summary["downtime_us"]
    assert [line["text"].split(": ")[1] for line in summary["outages"]] == ["no leader"]


def test_campaign_that_began_before_a_leader_took_over_is_the_cause_of_its_end(request):
    timeouts = [(at_s, "time-out-node", {"node": node}) for at_s, node in ((6, "s2"), (6.9, "s3"))]

    def ready_after_the_second_timeout(run):
        return any(one.event.node == "s2" and one.at_us > 6_900_000 for one in run.entries_of("leader-ready"))

    episodes = run_with(request, ready_after_the_second_timeout, timeouts, 12).summary["episodes"]
    assert [one["cause"]["command"] for one in episodes if one["kind"] == "no-leader"] == [1, 2]


def test_removal_is_the_cause_of_a_task_that_is_then_bound_to_the_node():
    task = 10, "submit-tasks", {"name": "sum", "count": 1}
    binding = scripted([task], 14).entries_of("pod-bound")[-1]
    run = scripted([task, (binding.at_us / 1e6 - 0.1, "remove-node", {"node": binding.event.node})], 14)
    [found] = run.summary["episodes"]
    assert (found["from_us"], found["cause"]["code"]) == (binding.at_us, "remove-node")


def episode(kind, severity, from_s, to_s):
    cause = Action(from_s, from_s * 10**6, kind, from_s, "", {})
    affected, to_us = ["Service/default/web"], to_s and to_s * 10**6
    return Episode(from_s, kind, severity, from_s, cause.at_us, affected, cause, to_us=to_us, origins=[cause])


@pytest.mark.parametrize(
    ("first", "second"),
    [
        (("requests-failing", "error", 30, 46), ("no-leader", "outage", 36, 40)),
        (("no-leader", "outage", 36, 40), ("requests-failing", "error", 30, 31)),
        (("rollout-stalled", "error", 50, None), ("no-leader", "outage", 20, 40)),
        (("no-quorum", "outage", 59, None), ("rollout-stalled", "error", 10, None)),
        (("no-leader", "outage", 36, 40), ("rollout-stalled", "error", 10, 50)),
    ],
)
def test_what_continues_comes_first_and_then_what_hurt_users_for_longest(first, second):
    incidents = incidents_of([episode(*second), episode(*first)], 60 * 10**6)
    assert [one.cause.code for one in incidents] == [first[0], second[0]]


@pytest.mark.slow
def test_what_if_and_the_draft_open_on_the_reports_first_incident():
    website = 5, "submit-manifest", {"manifest": manifest(service(), deployment(**ONE_CORE))}
    load = [requests(12, rate=15, queue=4), requests(20, rate=60), kill(26, "s1"), requests(36, rate=15)]
    run = scripted([website, *load], 45)
    for text in (texts(run)[0], listed(WhatIf(run))["subject"]):
        assert text.startswith("Requests to web were set to 60 per second at 20 s, and ")
    assert drafted(run).talk.title.startswith("Failing requests")


def test_link_of_an_earlier_release_names_other_incidents_by_time():
    own, other = episode("requests-failing", "error", 10, 20), episode("requests-failing", "error", 30, 40)
    stored = to_builtins({"episode": own, "others_us": [30 * 10**6, 50 * 10**6]})
    del stored["episode"]["origins"][0]["key"]
    steps = [{"at_us": at_s * 10**6, "commands": [{"type": "scale"}]} for at_s in (10, 50, 50)]
    side = {"plan": {"steps": steps}, "outcome": to_builtins({"episodes": [own, other]})}
    link = convert_link({"sides": [side], "subject": {"episode": stored["episode"], "asked": stored}})
    subject = convert(link["subject"], Subject).asked
    assert subject.among([own, other]) == [own]
    assert subject.others == ["30000000 requests-failing", "50000000 scale", "50000000 scale 2"]


def test_task_that_waits_for_the_first_nodes_is_no_incident(request):
    traffic = 0, "set-background", {"on": True}
    run = run_with(request, lambda run: run.entries_of("pod-unschedulable"), [traffic], 10)
    assert texts(run) == []


def test_lease_that_expires_just_after_a_message_loss_belongs_to_it(request):
    def down_afterwards(run):
        return any(one.kind == "workload-down" and one.from_us > 15_500_000 for one in run.report().episodes)

    report = run_with(request, down_afterwards, [loss(10, 40), loss(15.5, 0)], 20).report()
    assert [incident.at_us for incident in report.incidents] == [10_000_000]


@pytest.mark.slow
def test_tasks_without_room_name_the_message_loss_that_took_nodes_away(request):
    submit = (41, "submit-tasks", {"count": 1})
    actions = [(0, "set-background", {"on": True}), loss(30, 40), kill(40, "c6"), submit, submit]

    def waits(run):
        return [one for one in run.report().episodes if one.kind == "task-unschedulable"]

    def wait_together(run):
        return len({one.from_us for one in waits(run)}) < len(waits(run))

    run = run_with(request, wait_together, actions, 59, {"protocol": "raft"})
    for wait in waits(run):
        assert {origin.code for origin in wait.origins} == {"set-network", "kill-node"}
        assert WhatIf(run, number=wait.number).baseline.subject.episode.affected == wait.affected


def subject_of(episode):
    """A task is compared with itself, because under message loss chance decides which other tasks suffer."""
    return episode.kind, *(name for name in episode.affected if name.startswith("Job/"))


def harm(report, subjects):
    """Return the failures and the time in episodes of some subjects."""
    episodes = [one for one in report.episodes if subject_of(one) in subjects]
    failures = sum(getattr(one.cost, name) for one in episodes for name in COSTS)
    return failures, sum((one.to_us or report.to_us) - one.from_us for one in episodes)


@pytest.mark.slow
@pytest.mark.parametrize("seed", wide(range(1, 101), in_ci=12))
def test_each_incident_is_the_harm_of_one_action(seed):
    run, clicks = story(seed)
    report = run.report()
    keys = [incident.key for incident in report.incidents]
    assert set(keys) <= {click.key for click in clicks}
    assert len(set(keys)) == len(keys)
    numbers = [number for incident in report.incidents for like in incident.effects for number in like]
    assert sorted(numbers) == sorted(episode.number for episode in report.episodes)
    totals = sum((Counter(incident.cost) for incident in report.incidents), Counter())
    assert [totals[name] for name in COSTS] == [report.figures.flat()[name] for name in COSTS]

    for incident in report.incidents:
        others = [click for click in clicks if click.key != incident.key]
        without = replayed(seed, others, run.now_s).report()
        subjects = {subject_of(one) for one in report.episodes if one.number in incident.effects[0]}
        before, after = harm(report, subjects), harm(without, subjects)
        assert after[0] < before[0] or after[1] < before[1], (incident.key, subjects, before, after)
