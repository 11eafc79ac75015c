"""A drafted talk tells each action, its effect, its cost and the recovery."""

import json
import re

import pytest

from app.i18n import span_text
from app.i18n.language import use_locale
from app.teaching.drafts import selection, story
from tests.support.careless_run import BAD_ROLLOUT, WEB, careless_run, failing_job, take_repairs
from tests.support.drafts import drafted
from tests.support.found_seeds import first_found
from tests.support.repetition import kill, leader, scripted
from tests.support.web_service import deployment, manifest, service

WEBSITE = [
    (10, "submit-manifest", {"manifest": manifest(service(), deployment())}),
    (20, "set-requests", {"service": "web", "rate": 15}),
]
HOOK = {"spec": {"containers": [{"name": "web", "lifecycle": {"preStop": {"sleep": {"seconds": 6}}}}]}}
SPLIT = [
    (12, "partition", {"groups": [["s1", "s2", "w2"], ["s3", "s4", "s5", "w1", "api1"]]}),
    (24, "put-key", {"client": "w1", "key": "x", "value": "7", "via": leader}),
    (27, "put-key", {"client": "w2", "key": "x", "value": "9", "via": "s1"}),
    (31, "heal-network", {}),
]
TASK = (12, "submit-tasks", {"count": 1, "name": "sum"})


def node_of(name):
    return lambda run: next(pod["spec"]["nodeName"] for key, pod in run.picture["Pod"].items() if name in key)


STORIES = {
    "split brain": (
        SPLIT,
        50,
        [
            "separates s1, s2 and w2",
            r"s[345] starts an election",
            r"follows s[345], while s1",
            "x=7 took effect",
            "x=9, and is still waiting",
            "has healed",
            "s1 has stepped down",
            "x=9 was overwritten",
            r"\b\d\.\d s of downtime",
        ],
    ),
    "failed rollout": (
        [*WEBSITE, (25, "api-request", BAD_ROLLOUT), (50, "undo-rollout", WEB)],
        80,
        [
            "its 3 pods answer them all",
            "has stalled: container web exited with code 1",
            "back to an earlier revision",
            "3 pods up to date",
            "not one request failed",
        ],
    ),
    "lost task": (
        [TASK, kill(16, node_of("sum"))],
        70,
        [
            r"runs on c\d",
            "stops task C",
            r"not heard from c\d",
            "task C again",
            "Task C finishes",
            r"1 rerun; at the end, c\d is down",
        ],
    ),
    "isolated task": (
        [TASK, (16, "isolate-node", {"node": node_of("sum")}), (50, "heal-network", {})],
        70,
        [r"c\d cannot send", "task C again", "Task C finishes", r"isolation of c\d is over"],
    ),
    "website": (
        [
            *WEBSITE,
            (25, "set-image", WEB | {"image": "web:v2"}),
            (50, "api-request", BAD_ROLLOUT | {"object": json.dumps({"spec": {"template": HOOK}})}),
            kill(80, node_of("web")),
        ],
        120,
        [
            "answer them all",
            "run web:v2",
            "had already stopped",
            "preStop hook",
            r"c\d crashes, which stops pod",
            "node that had crashed",
            r"not heard from c\d",
            "in its place",
            "now succeeds",
            r"\b\d\d failed",
        ],
    ),
    "lost quorum": (
        [
            kill(12),
            kill(13, "s2"),
            kill(14, "s3"),
            (15, "put-key", {"client": "w1", "key": "x", "value": "2"}),
            (30, "restart-node", {"node": "s2"}),
        ],
        50,
        [
            "s1, s2 and s3 crash, which leaves too few",
            "x=2 never took effect",
            "s2 is running again",
            "wins the election",
            r"\b(19|2\d) s of downtime",
        ],
    ),
    "failed job": (
        [(12, "submit-manifest", {"manifest": failing_job()})],
        80,
        ["exited with code 3", "too many attempts", "3 failed task attempts and 2 reruns"],
    ),
    "no recovery": ([kill(12)], 13, ["writes must wait", "at the end, no leader"]),
    "local read": (
        [(10, "get-key", {"client": "w1", "key": "x", "replica": "s2"})],
        14,
        ["Reading x returned 1."],
    ),
    "lasting fault": (
        [(10, "fill-disk", {"node": "s5"})],
        14,
        ["s5's disk", "at the end, s5's disk is full"],
    ),
    "task that runs twice": (
        [
            (12, "submit-tasks", TASK[2] | {"duration_ms": 25_000}),
            (16, "isolate-node", {"node": node_of("sum")}),
        ],
        60,
        [r"had not stopped on c\d", "task C again", "Task C finishes"],
    ),
    "nothing": ([], 15, ["s1 is the leader"]),
}


@pytest.mark.parametrize("name", STORIES)
def test_story_is_narrated_in_order(name, monkeypatch):
    if name == "website":  # Three stories in one, which would be shortened.
        monkeypatch.setattr(selection, "SHORT_STEPS", 20)
    actions, until_s, phrases = STORIES[name]
    run = scripted(actions, until_s)
    draft = drafted(run)
    captions = iter(step.caption for step in draft.talk.steps)
    for phrase in phrases:
        assert any(re.search(phrase, caption) for caption in captions), phrase
    assert not draft.shortened
    with use_locale("zh"):
        assert all(step.caption.endswith("。") for step in drafted(run).talk.steps)


@pytest.mark.parametrize("scenario", ["explore", "explore:raft"])
def test_step_stops_while_the_stage_shows_its_caption(scenario):
    run = scripted(SPLIT, 50, scenario=scenario)
    steps, episodes = drafted(run).talk.steps, {one.kind: one for one in run.report().episodes}
    for kind, phrase in {"no-leader": "must wait", "two-leaders": "still believes"}.items():
        [step] = [step for step in steps if phrase in step.caption]
        assert episodes[kind].from_us <= step.at_us < episodes[kind].to_us
    assert {step.emphasis for step in steps} == {"consensus"}


def test_burst_is_said_to_have_ended_once_the_stage_shows_no_failure():
    run = scripted([*WEBSITE, kill(25, node_of("web"))], 60)
    [burst] = [one for one in run.report().episodes if one.kind == "requests-failing"]
    [step] = [step for step in drafted(run).talk.steps if "now succeeds" in step.caption]
    assert step.at_us >= burst.to_us + 5e6
    assert step.subject.service == "default/web"


def test_slow_disk_gets_a_chart_of_the_latency(request):
    successor = {"node": lambda run: "s3" if leader(run) != "s3" else "s2"}
    actions = [(20, "slow-disk", {"node": leader, "times": 300}), (30, "transfer-leadership", successor)]

    def attempt(seed):
        *_, step, _ = drafted(scripted(actions, 45, {"replicas": 5}, "etcd", seed)).talk.steps
        return step if step.chart else None

    chart = first_found(request, range(1, 6), attempt)
    assert chart.chart.name == "write-latency"
    pattern = r"The median write took about (\S+) ms at first, and (\d+) ms between 2[01] s and 3[01] s\."
    first_ms, slow_ms = map(float, re.fullmatch(pattern, chart.caption).groups())
    assert 30 * first_ms < slow_ms < 300 * first_ms


def test_failed_requests_get_a_chart_and_a_failover_gets_none():
    lost = drafted(scripted([*WEBSITE, kill(40, node_of("web"))], 100)).talk.steps
    assert [(step.chart.name, step.chart.scope) for step in lost if step.chart] == [
        ("requests", "default/web")
    ]
    assert not any(step.chart for step in drafted(scripted([kill(12)], 40)).talk.steps)


def test_simultaneous_actions_share_a_step_that_shows_them_all():
    nodes = ("s2", "s3", "s4", "c1")
    actions = [*(kill(10, one) for one in nodes), *((30, "restart-node", {"node": one}) for one in nodes)]
    steps = drafted(scripted(actions, 50)).talk.steps
    for verb in ("crash", "are running again"):
        [step] = [step for step in steps if f"c1, s2, s3 and s4 {verb}" in step.caption]
        assert step.subject.parts == ["replicas", "compute"]


def test_only_the_latest_actions_are_drafted(monkeypatch):
    monkeypatch.setattr(story, "QUIET_US", 20_000_000)
    steps = drafted(scripted([kill(10), kill(40, "c6")], 45)).talk.steps
    assert "s1 is down" in steps[1].caption
    assert steps[2].caption.startswith("c6 crashes")
    assert steps[-1].caption.startswith("The cluster itself stayed available")


def test_story_that_ends_before_its_run_says_so_and_has_no_totals(monkeypatch):
    monkeypatch.setattr(story, "QUIET_US", 1_000_000)
    draft = drafted(scripted([kill(10)], 30))
    assert draft.shortened
    assert draft.talk.steps[-1].caption.startswith("The run continues after this step")


def test_story_with_too_many_entries_still_reaches_its_recovery(monkeypatch):
    monkeypatch.setattr(story, "ENTRIES_MAX", 300)
    run = scripted(SPLIT, 50)
    steps = drafted(run).talk.steps
    assert any("has healed" in step.caption for step in steps)
    assert f"{span_text(run.summary['downtime_us'])} of downtime" in steps[-1].caption


def test_overwritten_write_is_told_until_its_retry_commits():
    actions = [SPLIT[0], (27, "put-key", {"client": "w2", "key": "x", "value": "9"}), SPLIT[-1]]
    captions = " ".join(step.caption for step in drafted(scripted(actions, 50)).talk.steps)
    assert captions.index("x=9 was overwritten") < captions.index("x=9 took effect")


def test_long_story_follows_its_worst_episode_from_cause_to_recovery():
    noise = [(20 + 2 * index, "submit-tasks", {"count": 1, "name": f"t{index}"}) for index in range(32)]
    faults = [kill(10, "s2"), kill(12, "s3"), kill(14, "s4")]
    draft = drafted(scripted([*faults, *noise, (90, "restart-node", {"node": "s3"})], 110))
    story_text = " ".join(step.caption for step in draft.talk.steps)
    phrases = [
        "s1 is the leader",
        "s4 crash",
        "too few replicas",
        "s3 is running again",
        "can commit writes",
    ]
    assert sorted(phrases, key=story_text.index) == phrases
    assert draft.shortened
    assert len(draft.talk.steps) <= 16


def test_each_kind_of_failure_is_told_once_and_skipped_faults_are_summarized():
    actions = [(8, "set-background", {"on": True}), TASK, kill(17, node_of("sum"))]
    for at_s in (40, 52, 64):
        actions += [kill(at_s), (at_s + 9, "heal-everything", {})]
    actions += [(76, "split-majority", {"leader": "minority"}), (90, "heal-network", {}), kill(95)]
    talk = drafted(scripted(actions, 105)).talk
    headings = [step.heading for step in talk.steps]
    for heading in (
        "A compute node crashes",
        "2 tasks start over",
        "The leader crashes",
        "A network partition",
    ):
        assert headings.count(heading) == 1, heading
    assert talk.title == "A network partition, and other failures", "it causes the longest outage"
    assert headings[-2] == "In the meantime"
    assert "is down" in talk.steps[-2].caption


def test_traffic_is_introduced_and_a_failed_zone_is_told_once():
    zone = (kill(18, node) for node in ("s4", "s5", "c5", "c6"))
    run = scripted([(5, "set-background", {"on": True}), *zone], 45)
    talk, restarted = (
        drafted(run).talk,
        f"{run.summary['figures']['fault_tolerance']['rerun_tasks']} tasks start over",
    )
    headings = [step.heading for step in talk.steps]
    assert headings == [
        "The cluster",
        "The work",
        "Zone c fails",
        "Kubernetes notices",
        restarted,
        "The outcome",
    ]
    assert talk.title == "Zone c fails"
    assert talk.steps[2].caption.endswith("which stops the work that was running there."), "More tasks follow"
    assert not any("was killed" in step.notes for step in talk.steps)


def test_long_story_of_a_website_has_its_title_its_scaling_and_its_failing_pod():
    actions = [
        *WEBSITE,
        (25, "scale-object", WEB | {"replicas": 6}),
        kill(35, node_of("web")),
        kill(57),
        (69, "remove-image", {"image": "web:3"}),
        (73, "set-image", WEB | {"image": "web:3"}),
    ]
    talk = drafted(scripted(actions, 90)).talk
    assert talk.title == "Stalled rollout, and other failures"
    assert any("from 3" in step.caption for step in talk.steps)
    [stalled] = [step for step in talk.steps if "cannot be pulled" in step.caption]
    pods = scripted(actions, (stalled.at_us + 1) / 1e6).picture["Pod"]
    assert "ImagePull" in str(pods[stalled.subject.pod]["status"])


@pytest.mark.parametrize("command", ["pause-node", "kill-node"])
def test_stopped_task_is_not_named_before_its_start_is_reported(command):
    entries = scripted([TASK], 16).entries
    start_us = max(entry.at_us for entry in entries if type(entry.event).__name__ == "ContainerStarted")
    actions = [TASK, ((start_us + 1) / 1e6, command, {"node": node_of("sum")})]
    steps = drafted(scripted(actions, 18)).talk.steps
    assert any("stops the work that was running there" in step.caption for step in steps)


def test_chinese_caption_says_that_tasks_run_on_their_nodes():
    run = scripted([(12, "submit-tasks", {"count": 3, "name": "sum"})], 18)
    with use_locale("zh"):
        assert any("已有任务在 c" in step.caption for step in drafted(run).talk.steps)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(3))
def test_random_run_is_told_briefly_from_its_start_to_its_end(seed):
    run = careless_run(seed, actions=20, only_inside=True)
    take_repairs(run)
    steps = drafted(run).talk.steps
    assert 7 <= len(steps) <= 24
    assert steps[0].heading in ("A healthy website", "The cluster")
    assert steps[-1].heading == "The outcome"
    worst = max(run.report().episodes, key=lambda one: one.cost.downtime_us)
    for at_us in (worst.cause.at_us, worst.to_us) if worst.cost.downtime_us else ():
        assert any(0 <= step.at_us - at_us < 2.2e6 for step in steps)
