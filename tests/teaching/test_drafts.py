"""A drafted talk tells each action, its effect, its cost and the recovery."""

import json

import pytest

from app.i18n.language import use_locale
from app.teaching.drafts import selection, story
from tests.support.careless_run import BAD_ROLLOUT, WEB, careless_run, failing_job, take_repairs
from tests.support.drafts import drafted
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
            "s1, s2 and w2 (replicas: 2 of 5)",
            "split brain: s1 and s5",
            "x=7 was committed",
            "x=9 is stored on s1 and s2, but",
            "was healed",
            "x=9 was overwritten",
            "Committed: x=7. In total: 4.8 s of downtime",
        ],
    ),
    "failed rollout": (
        [*WEBSITE, (25, "api-request", BAD_ROLLOUT), (50, "undo-rollout", WEB)],
        80,
        [
            "has stalled: container web exited with code 1. Deployment web still has 3 ready pods",
            "roll back",
            "All 3 pods",
            "no outage and no failed request",
        ],
    ),
    "lost task": (
        [TASK, kill(16, node_of("sum"))],
        70,
        [
            "started work on c5",
            "is interrupted",
            "noticed that c5",
            "another attempt",
            "completed",
            "c5 is down. In total: no outage and 1 rerun",
        ],
    ),
    "isolated task": (
        [TASK, (16, "isolate-node", {"node": node_of("sum")}), (50, "heal-network", {})],
        70,
        ["c5 was isolated", "had finished on c5", "completed"],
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
            "web:v2 instead of nginx",
            "1 failed request",
            "was requested: preStop",
            "cost 6 failed",
            "c5 was killed. c5 had pods of web.",
            "cost 33 failed",
            "no complete outage and 40 failed",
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
            "4 of 5",
            "2 of 5. Too few working replicas",
            "ended without a confirmation",
            "s2 was restarted",
            "stopped writes for 18 s",
            "Committed: x=1",
        ],
    ),
    "failed job": (
        [(12, "submit-manifest", {"manifest": failing_job()})],
        80,
        ["exited with code 3", "BackoffLimitExceeded", "3 failed tasks and 2 reruns"],
    ),
    "no recovery": ([kill(12)], 13, ["was killed", "writes must wait. s1 is down"]),
    "local read": ([(10, "get-key", {"client": "w1", "key": "x", "replica": "s2"})], 14, ["w1 read x=1."]),
    "lasting fault": ([(10, "fill-disk", {"node": "s5"})], 14, ["s5's disk", "fault is active"]),
    "task that runs twice": (
        [
            (12, "submit-tasks", TASK[2] | {"duration_ms": 25_000}),
            (16, "isolate-node", {"node": node_of("sum")}),
        ],
        60,
        ["still running on c5", "has now finished there", "completed"],
    ),
    "nothing": ([], 15, ["s1 is the leader"]),
}


@pytest.mark.parametrize("name", STORIES)
def test_story_is_narrated_in_order(name, monkeypatch):
    if name == "website":  # Three stories in one, which would be shortened.
        monkeypatch.setattr(selection, "STEPS_MAX", 20)
    actions, until_s, phrases = STORIES[name]
    run = scripted(actions, until_s)
    draft = drafted(run)
    captions = iter(step.caption for step in draft.talk.steps)
    for phrase in phrases:
        assert any(phrase in caption for caption in captions), phrase
    assert not draft.shortened
    with use_locale("zh"):
        assert all(step.caption.endswith("。") for step in drafted(run).talk.steps)


@pytest.mark.parametrize("scenario", ["explore", "explore:raft"])
def test_step_stops_while_the_stage_shows_its_caption(scenario):
    run = scripted(SPLIT, 50, scenario=scenario)
    steps, episodes = drafted(run).talk.steps, {one.kind: one for one in run.report().episodes}
    for kind, phrase in {"no-leader": "No leader can", "two-leaders": "is a split brain"}.items():
        [step] = [step for step in steps if phrase in step.caption]
        assert episodes[kind].from_us <= step.at_us < episodes[kind].to_us
    assert {step.emphasis for step in steps} == {"consensus"}


def test_burst_is_said_to_have_ended_once_the_stage_shows_no_failure():
    run = scripted([*WEBSITE, kill(25, node_of("web"))], 60)
    [burst] = [one for one in run.report().episodes if one.kind == "requests-failing"]
    [step] = [step for step in drafted(run).talk.steps if "The burst" in step.caption]
    assert step.at_us >= burst.to_us + 6e6


def test_short_draft_tells_simultaneous_actions_and_shows_what_it_introduces(monkeypatch):
    monkeypatch.setattr(selection, "STEPS_MAX", 1)
    monkeypatch.setattr(selection, "SHORTENED_STEPS", 5)
    nodes = ("s2", "s3", "s4", "c1")
    actions = [*(kill(10, one) for one in nodes), *((30, "restart-node", {"node": one}) for one in nodes)]
    steps = drafted(scripted(actions, 50)).talk.steps
    for verb in ("killed", "restarted"):
        assert any(all(f"{one} was {verb}" in step.caption for one in nodes) for step in steps)
    assert steps[0].subject.parts == ["replicas", "compute"]


def test_only_the_latest_actions_are_drafted(monkeypatch):
    monkeypatch.setattr(story, "QUIET_US", 20_000_000)
    steps = drafted(scripted([kill(10), kill(40, "c6")], 45)).talk.steps
    assert "s1 is down" in steps[0].caption
    assert steps[1].caption == "c6 was killed."
    assert steps[-1].caption.endswith("In total: no outage.")


def test_story_that_ends_before_its_run_says_so_and_has_no_totals(monkeypatch):
    monkeypatch.setattr(story, "QUIET_US", 1_000_000)
    draft = drafted(scripted([kill(10)], 30))
    assert draft.shortened
    assert draft.talk.steps[-1].caption.endswith("The run continues after this step.")


def test_story_with_too_many_entries_still_reaches_its_recovery(monkeypatch):
    monkeypatch.setattr(story, "ENTRIES_MAX", 300)
    steps = drafted(scripted(SPLIT, 50)).talk.steps
    assert any("was healed" in step.caption for step in steps)
    assert "4.8 s of downtime" in steps[-1].caption


def test_overwritten_write_is_said_to_be_retried():
    actions = [SPLIT[0], (27, "put-key", {"client": "w2", "key": "x", "value": "9"}), SPLIT[-1]]
    captions = " ".join(step.caption for step in drafted(scripted(actions, 50)).talk.steps)
    assert "w2 retried its write x=9, which was then committed" in captions


def test_long_story_follows_its_worst_episode_from_cause_to_recovery():
    noise = [(20 + 2 * index, "submit-tasks", {"count": 1, "name": f"t{index}"}) for index in range(32)]
    faults = [kill(10, "s2"), kill(12, "s3"), kill(14, "s4")]
    draft = drafted(scripted([*faults, *noise, (90, "restart-node", {"node": "s3"})], 110))
    story_text = " ".join(step.caption for step in draft.talk.steps)
    phrases = [
        "s1 is the leader",
        "s4 was killed",
        "Too few working",
        "s3 was restarted",
        "stopped writes for",
    ]
    assert sorted(phrases, key=story_text.index) == phrases
    assert draft.shortened
    assert len(draft.talk.steps) <= 12


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(3))
def test_random_run_has_a_dozen_steps_from_its_start_to_its_end(seed):
    run = careless_run(seed, actions=20, only_inside=True)
    take_repairs(run)
    steps = drafted(run).talk.steps
    assert 7 <= len(steps) <= 12
    assert steps[0].at_us < 10_000_000
    assert steps[-1].caption.startswith("This is the final state")
    worst = max(run.report().episodes, key=lambda one: one.cost.downtime_us)
    for at_us in (worst.cause.at_us, worst.to_us) if worst.cost.downtime_us else ():
        assert any(0 <= step.at_us - at_us < 2.2e6 for step in steps)
