"""Each kind of episode, with its cause and its cost."""

import json
from contextlib import suppress
from itertools import pairwise
from pathlib import Path

import pytest

import synod
from app.i18n import has_message
from app.world.report.comparison import changed_figures
from app.world.report.detectors import KINDS
from app.world.report.reporter import Reporter
from tests.support.careless_run import BAD_ROLLOUT, CRASHES, WEB, failing_job
from tests.support.found_seeds import first_found
from tests.support.waiting import advance_until, advance_until_event
from tests.support.web_service import deployment, manifest, service

both_protocols = pytest.mark.parametrize("scenario", ["explore", "explore:raft"])


def started(scenario="explore", seed=42):
    run = synod.Run(scenario, seed)
    run.advance(12)
    return run


def act(run, seconds, command, /, **fields):
    run.do(command, **fields)
    run.advance(seconds)


def website(*documents, rate=15, seed=42):
    run = started(seed=seed)
    act(run, 10, "submit-manifest", manifest=manifest(*documents or (service(), deployment())))
    act(run, 5, "set-requests", service="web", rate=rate)
    return run


def nodes_of(run, name):
    return [pod["spec"]["nodeName"] for key, pod in run.picture["Pod"].items() if name in key]


def story(run):
    """Return each episode as "kind/reason < cause", with "..." if it is ongoing."""
    return [
        f"{one.kind}/{one.reason}".rstrip("/")
        + f" < {one.cause and one.cause.code}"
        + "..." * (one.to_us is None)
        for one in run.report().episodes
    ]


def test_every_kind_has_messages_and_is_in_the_manual():
    manual = (Path(__file__).parents[2] / "docs/reference/report.md").read_text()
    assert all(has_message(f"episode-{name}{kind}") for kind in KINDS for name in ("", "name-"))
    assert [name for name in (*KINDS, *started().report().figures.flat()) if f"`{name}`" not in manual] == []


def test_every_changed_figure_is_listed_with_distinct_texts():
    figures = dict.fromkeys([*started().report().figures.flat(), *KINDS], 5_000_000)
    for name in figures:
        [changed] = changed_figures(figures, figures | {name: 5_000_001})
        assert (changed.name, len(set(changed.texts))) == (name, 2)
        assert not changed.label.startswith("figure")


def test_healthy_run_has_no_episode():
    run = website()
    act(run, 1, "kill-node", node="s5")
    act(run, 20, "submit-tasks", count=2)
    assert (story(run), run.summary["headline"]) == ([], "No outage")


@both_protocols
def test_split_brain(scenario):
    run = started(scenario)
    act(run, 12, "partition", groups=[["s1", "s2", "w2"], ["s3", "s4", "s5", "w1", "api1"]])
    run.do("put-key", client="w1", key="x", value="7", via=run.health.leader)
    act(run, 3, "put-key", client="w2", key="x", value="9", via="s1")
    for key in "xy":
        act(run, 1, "get-key", client="w2", key=key, replica="s2")
    act(run, 10, "heal-network")
    kinds = [
        "clients-cut-off",
        "no-leader",
        "stale-read",
        "two-leaders",
        "unanswered/redirected",
        "write-overwritten",
    ]
    assert sorted(story(run)) == [f"{kind} < partition" for kind in kinds]
    text = "\n".join(line["text"] for line in run.summary["lines"])
    assert "w2 read the stale value x=1 from s2, although x=7 was committed (1 stale read)" in text
    assert "write x=9 was overwritten in the log of s1" in text
    assert "timed out" not in text


@pytest.mark.parametrize("protocol", ["multipaxos", "raft"])
@pytest.mark.parametrize(("reads", "writes"), [(0, 1), (0, 4), (0, 8), (3, 4)])
def test_every_overwritten_write_of_a_batch_is_counted(protocol, reads, writes):
    run = synod.Run("explore", settings={"protocol": protocol, "reads": "log"})
    run.advance(10)
    leader = run.summary["leaders"][-1]
    others = [node for node in ("s1", "s2", "s3", "s4", "s5", "w2", "api1") if node != leader]
    run.do("partition", groups=[[leader, "w1"], others])
    for _ in range(reads):
        run.do("get-key", client="w1", key="x")
    for number in range(writes):
        run.do("put-key", client="w1", key=f"k{number}", value="1")
    for number in range(8):
        act(run, 2, "put-key", client="w2", key="x", value=str(number))
    act(run, 10, "heal-everything")
    run.advance(15)
    assert run.report().figures.consistency.overwritten_writes == writes


def test_lost_quorum_is_caused_by_the_last_kill_and_needs_no_election():
    run = started()
    for node in ("s3", "s4", "s5", "c6"):
        act(run, 1, "kill-node", node=node)
    act(run, 12, "put-key", client="w1", key="x", value="2")
    act(run, 5, "restart-node", node="s3")
    [episode] = run.report().episodes
    assert (episode.kind, episode.cause.command, episode.cost.unanswered_operations) == ("no-quorum", 3, 1)
    assert (episode.from_us, episode.to_us, run.summary["leaders"]) == (14e6, 28e6, ["s1"])
    past = run.report(15, "20s")
    assert (
        past.episodes[0].to_us,
        past.episodes[0].cost.downtime_us,
        past.figures.availability.uptime_ppm,
    ) == (None, 5e6, 0)
    assert run.report(29).episodes == run.report(0, 14).episodes == []
    with pytest.raises(synod.Error, match="after its end"):
        run.report(20, 15)


@pytest.mark.parametrize("command", ["time-out-node", "transfer-leadership"])
@both_protocols
def test_requested_election_names_its_command(scenario, command):
    run = started(scenario)
    act(run, 10, command, node="s2")
    assert story(run) == [f"no-leader < {command}"]


@pytest.mark.parametrize(("is_on", "accepted", "rejected"), [(True, 0, 1), (False, 1, 0)])
def test_forgery(is_on, accepted, rejected):
    run = started()
    if not is_on:
        run.do("set-authentication", on=False)
    act(run, 10, "forge-prepare", target="s2", claims="s1")
    assert list(run.summary["figures"]["security"].values()) == [is_on, accepted, rejected]
    assert story(run) == ["forgery-accepted < forge-prepare", "no-leader < forge-prepare"] * accepted


CAMPAIGN, MAJORITY, ELECTED = ("campaign-started", 1), ("ballot-promised", 3), ("leader-elected", 1)
"""The stages of an election among five replicas, as an event and the number of nodes that have had it."""


def isolated(scenario):
    run = started(scenario, 1)
    run.do("isolate-node", node="s1")
    return run


def healed(scenario, stage, lead_s=0):
    """Isolate the leader, and heal the network `lead_s` before the next election would reach a stage."""
    advance_until_event(unhealed := isolated(scenario), *stage)
    run = isolated(scenario)
    run.advance(unhealed.now_s - lead_s - run.now_s)
    run.do("heal-network")
    return run


@pytest.mark.parametrize(
    ("scenario", "stage", "lead_s", "resumes", "elects"),
    [
        ("explore", CAMPAIGN, 1.6, True, False),
        ("explore", CAMPAIGN, 0.05, True, True),  # The next heartbeat arrives too late.
        ("explore", MAJORITY, 0, False, True),
        ("explore", ELECTED, 0, False, True),
        ("explore:raft", MAJORITY, 0, False, True),
    ],
)
def test_healing_during_an_election_does_not_end_the_outage(scenario, stage, lead_s, resumes, elects):
    run = healed(scenario, stage, lead_s)
    healed_us = round(run.now_s * 1e6)
    run.advance(15)
    outages = [one for one in run.report().episodes if one.kind == "no-leader"]
    ready_us = run.entries_of("leader-ready")[-1].at_us
    assert outages[0].from_us == 12_000_000
    assert [one.to_us for one in outages] == [healed_us] * resumes + [ready_us] * elects
    assert all(one.cost.downtime_us == one.to_us - one.from_us for one in outages)
    assert {one.cause.code for one in run.report().episodes} == {"isolate-node"}
    figures = run.report().figures.flat()
    assert (figures["outages"], figures["leaderless_us"]) == (len(outages), figures["downtime_us"])
    assert any(line["code"] == "resumed" for line in run.summary["lines"]) == resumes


@both_protocols
@pytest.mark.parametrize(("stage", "leader"), [(CAMPAIGN, "s1"), (MAJORITY, "")])
def test_returning_leader_is_healthy_only_until_a_majority_has_moved_on(scenario, stage, leader):
    run = healed(scenario, stage)
    assert (run.picture["tally"]["leadership"]["leader"], run.health.leader) == ("s1", leader)


def test_stalled_leader_is_down_from_the_last_commit():
    run = synod.Run("etcd", 2, {"replicas": 3, "disk.fsync_us": ["4ms"] * 255 + ["4s"]})
    act(run, 60, "set-rate", per_1000_s=10_000)
    commits = [entry.at_us for entry in run.entries_of("value-chosen")]
    gaps_us = sum(end - start for start, end in pairwise(commits) if end - start > 5e5)
    assert run.summary["downtime_us"] == pytest.approx(gaps_us, rel=0.1)
    assert "leader-stalled < None" in story(run)


def test_outage_names_first_what_began_it(request):
    def outage_before_the_last_crash(seed):
        run = website(seed=seed)
        for node in nodes_of(run, "web"):
            act(run, 1.5, "kill-node", node=node)
        run.advance(5)
        (outage,) = (line for line in run.summary["lines"] if line["kind"] == "outage")
        down_us = min(one.from_us for one in run.report().episodes if one.kind == "workload-down")
        return outage if outage["at_us"] < down_us else None

    assert first_found(request, range(30), outage_before_the_last_crash)["code"] == "requests"


def test_three_bursts_are_three_episodes():
    run = website()
    act(run, 25, "set-image", **WEB, image="web:2")
    act(run, 20, "kill-node", node=nodes_of(run, "web")[0])
    act(run, 15, "drain-node", node=nodes_of(run, "web")[-1])
    causes = ["pod-stopped < set-image", "node-down < kill-node", "pod-stopped < drain-node"]
    assert story(run) == [f"requests-failing/{cause}" for cause in causes]
    assert [line["code"] for line in run.summary["lines"]].count("requests-failed") == 3
    assert run.summary["downtime_us"] == 0


@pytest.mark.parametrize("rate", [1, 15])
@pytest.mark.parametrize(
    ("spec", "reason"),
    [
        ({"selector": {"app": "typo"}}, "no-match"),
        ({"ports": [{"port": 80, "targetPort": 81}]}, "wrong-port"),
    ],
)
def test_service_that_answers_nobody_is_one_outage(spec, reason, rate):
    run = website(service(**spec), deployment(ports=[{"containerPort": 80}]), rate=rate)
    run.advance(30)
    assert story(run) == [f"requests-failing/{reason} < submit-manifest..."]
    assert run.summary["downtime_us"] > 30e6


def test_bad_rollout_stalls_until_it_is_undone():
    run = website(rate=0)
    run.do("api-request", **BAD_ROLLOUT)
    advance_until(run, lambda: story(run), step_s=1, limit_s=20)
    assert story(run) == ["rollout-stalled/exiting < api-request..."]
    act(run, 15, "undo-rollout", **WEB)
    assert story(run) == ["rollout-stalled/exiting < api-request"]


@pytest.mark.parametrize(
    ("document", "reason"),
    [
        (deployment(1, CRASHES), "exiting"),
        (deployment(1, {"sim/ready-after": "1h"}), "not-ready"),
        (deployment(1, resources={"requests": {"memory": "1Ti"}}), "too-large"),
    ],
)
def test_workload_that_never_starts(document, reason):
    run = started()
    act(run, 70, "submit-manifest", manifest=manifest(document))
    assert story(run) == [f"workload-not-started/{reason} < submit-manifest..."]


def test_workload_that_outgrows_the_cluster():
    run = website(service(), deployment(1, resources={"requests": {"cpu": "3"}}), rate=0)
    act(run, 25, "scale-object", **WEB, replicas=12)
    assert story(run) == ["pods-not-ready/no-room < scale-object..."]


def test_ready_pod_serves_only_with_a_container_and_a_route():
    run = website()
    first, second, _ = nodes_of(run, "web")
    for node in ("s1", "s2", "s3", first):
        run.do("kill-node", node=node)
    run.do("restart-node", node=first)
    act(run, 5, "isolate-node", node=second)
    assert [one["reason"] for key, one in run.picture["not-serving"].items() if "web" in key] == [
        "stopped",
        "no-route",
    ]


def test_task_that_fits_nowhere_waits_until_it_is_deleted():
    run = started()
    act(run, 10, "submit-tasks", count=2, cpu_milli=8_000, name="big")
    assert story(run) == ["task-unschedulable/too-large < submit-tasks..."]
    act(run, 10, "delete-job", name="big")
    assert story(run) == ["task-unschedulable/too-large < submit-tasks"]


def test_preemption_is_caused_by_the_submission_of_the_preemptor():
    run = started()
    act(run, 10, "submit-tasks", count=6, cpu_milli=3_000, duration_ms=90_000)
    act(run, 15, "submit-tasks", count=3, cpu_milli=3_000, priority=100)
    assert {one.cause.command for one in run.report().episodes if one.reason == "preempted"} == {2}


def test_job_that_exits_with_an_error():
    run = started()
    act(run, 40, "submit-manifest", manifest=failing_job())
    kinds = ("task-failed/exit-code", "task-backoff", "task-rerun", "job-failed")
    assert set(story(run)) == {f"{kind} < submit-manifest" for kind in kinds}
    assert run.summary["headline"] == "No outage · 3 failed task attempts · 2 reruns · a Job failed"
    assert story(run).count("task-backoff < submit-manifest") == 2


@pytest.mark.parametrize(
    ("fault", "kinds"),
    [
        ("kill-node", ["task-interrupted/node-stopped", "task-backoff", "task-rerun"]),
        ("isolate-node", ["task-backoff", "task-rerun/still-running"]),
    ],
)
def test_task_of_a_lost_node(fault, kinds):
    run = started()
    act(run, 6, "submit-tasks", count=1, name="long", duration_ms=90_000)
    act(run, 30, fault, node=nodes_of(run, "long")[0])
    assert story(run) == [f"{kind} < {fault}" for kind in kinds]


def test_repair_is_not_blamed_for_the_last_failures():
    run = website()
    for label in ("typo", "web"):
        act(run, 15, "submit-manifest", manifest=manifest(service(selector={"app": label})))
    assert [(one.kind, one.cause.command) for one in run.report().episodes] == [
        ("workload-down", 3),
        ("requests-failing", 3),
    ]


def test_quorum_that_is_lost_before_the_first_leader_is_downtime():
    run = synod.Run("explore")
    for node in ("s1", "s2", "s3"):
        run.do("kill-node", node=node)
    run.advance(20)
    assert (run.summary["downtime_us"], run.report().figures.availability.uptime_ppm) == (20e6, 0)


def test_range_names_only_the_causes_within_it():
    run = started()
    for node in ("s1", *nodes_of(run, "demo")):
        run.do("kill-node", node=node)
    run.advance(8)
    reporter = Reporter(0)
    reporter.read(run.entries)
    assert reporter.context.downtime.current.fields["causes"] == ["no-leader", "workload"]
    reporter.begin_range(20_000_000)
    assert reporter.context.downtime.current.fields["causes"] == ["workload"]


def test_job_of_a_cron_job_that_cannot_create_its_pod():
    run, [job] = started(), json.loads(failing_job())
    job["spec"]["template"]["spec"]["serviceAccountName"] = "missing"
    spec = {"schedule": "* * * * *", "concurrencyPolicy": "Forbid", "jobTemplate": {"spec": job["spec"]}}
    act(run, 125, "submit-manifest", manifest=manifest(job | {"kind": "CronJob", "spec": spec}))
    assert story(run) == ["workload-not-started/no-pods < submit-manifest..."]


def test_stalls_do_not_overlap():
    run = started("raft")
    run.advance(8)
    for node in ("s1", "s2", "s3"):
        act(run, 1, "slow-disk", node=node, times=300)
    run.advance(35)
    stalls = [one for one in run.report().episodes if one.kind == "leader-stalled"]
    assert {one.cause.code for one in stalls} == {"slow-disk"}
    assert all(one.to_us <= other.from_us for one, other in pairwise(stalls))


@pytest.mark.parametrize("fields", [{}, {"client": "w1"}])
def test_task_with_a_generated_name_has_a_cause(fields):
    run = started()
    act(run, 10, "submit-tasks", count=1, cpu_milli=8_000, name="task-", **fields)
    assert story(run) == ["task-unschedulable/too-large < submit-tasks..."]


def test_simultaneous_faults_of_different_types_explain_their_own_failures():
    run = website()
    first, second, _ = nodes_of(run, "web")
    run.do("isolate-node", node=first)
    act(run, 5, "kill-node", node=second)
    causes = ["node-down < kill-node", "unreachable < isolate-node"]
    assert sorted(story(run)) == [f"requests-failing/{cause}..." for cause in causes]


@pytest.mark.slow
@pytest.mark.parametrize("order", [1, -1])
def test_overload_is_not_blamed_on_a_repaired_fault(order):
    run = website(service(), deployment(resources={"limits": {"cpu": "1"}}))
    work = (1, "set-requests", {"service": "web", "work_ms": 1000})
    for seconds, command, fields in [work, (12, "pause-node", {"node": nodes_of(run, "web")[0]})][::order]:
        act(run, seconds, command, **fields)
    act(run, 25, "heal-everything")
    [ongoing] = [one for one in run.summary["episodes"] if one["to_us"] is None]
    assert "CPU time per request was raised" in ongoing["text"]


@pytest.mark.slow
@pytest.mark.parametrize(("fields", "rate"), [({"rate": 150}, 18), ({"work_ms": 1000}, 15)])
def test_one_repair_ends_an_overload(fields, rate):
    run = website(service(), deployment(resources={"limits": {"cpu": "1"}}))
    act(run, 8, "set-requests", service="web", queue=20, **fields)
    [[command]] = [one["repairs"][0]["commands"] for one in run.picture["problem"].values()]
    assert (command["rate"], command["work_ms"]) == (rate, 100)
    act(run, 40, "together", commands=[command])
    assert story(run) == ["requests-failing/queue-full < set-requests"]


@pytest.mark.slow
def test_overload_is_blamed_on_the_lost_capacity_and_not_on_a_later_rollout():
    run, web = (
        website(service(), deployment(resources={"limits": {"cpu": "1"}})),
        {"kind": "Deployment", "name": "web"},
    )
    act(run, 4, "scale-object", **web, replicas=1)
    act(run, 50, "set-image", **web, image="web:v2")
    assert story(run)[-1] == "requests-failing/queue-full < scale-object..."


def blamed(run, kind):
    return [[action.code for action in one.actions] for one in run.report().episodes if one.kind == kind]


def test_outage_without_a_cause_lists_the_faults_that_could_matter():
    run = started()
    act(run, 1, "kill-node", node="c6")
    act(run, 60, "set-network", loss_ppm=450_000)
    episode = next(one for one in run.summary["episodes"] if one["kind"] == "no-leader")
    assert (episode["cause"], [one["code"] for one in episode["sustained_by"]]) == (None, ["set-network"])
    assert episode["origins"] == episode["sustained_by"]


def test_election_that_outlasts_its_cause_names_the_message_loss():
    run = started()
    act(run, 1, "kill-node", node="s1")
    act(run, 1, "set-network", loss_ppm=950_000)
    act(run, 20, "restart-node", node="s1")
    assert (story(run)[0], blamed(run, "no-leader")) == ("no-leader < kill-node...", [["set-network"]])


def test_long_election_names_the_message_loss_beside_its_cause():
    run = started("explore:raft")
    act(run, 1, "isolate-node", node="s1")
    act(run, 5, "set-network", loss_ppm=950_000)
    assert blamed(run, "no-leader") == [["isolate-node"]]
    run.advance(15)
    assert blamed(run, "no-leader") == [["isolate-node", "set-network"]]
    [repair] = next(one for one in run.picture["problem"].values() if one["kind"] == "episode")["repairs"]
    assert [command["type"] for command in repair["commands"]] == ["end-fault", "set-network"]


def test_ended_episode_names_what_began_it_and_what_sustained_it():
    run = started()
    act(run, 1, "partition", groups=[["w2"], ["s1", "s2", "s3", "s4", "s5"]])
    act(run, 1, "isolate-node", node="w2")
    act(run, 1, "heal-partition", partition="p1")
    act(run, 1, "heal-everything")
    assert "s4 and s5. Contributing: w2 was isolated" in run.summary["episodes"][0]["text"]


def test_elections_that_a_cut_link_keeps_causing_are_one_episode():
    run = started()
    act(run, 40, "cut-link", src="s1", dst="s5", both=True)
    [loop] = (episode for episode in run.report().episodes if episode.severity == "outage")
    assert (loop.kind, loop.cause.code) == ("election-loop", "cut-link")
    assert loop.details["count"] == len(run.summary["outages"]) > 2
    assert loop.cost.downtime_us == run.summary["downtime_us"]


def test_outbid_leader_is_downtime_before_it_steps_down():
    run = synod.Run("explore:raft", 7)
    run.advance(12)
    run.do("cut-link", src="s1", dst="s2", both=True)
    advance_until_event(run, *MAJORITY)
    assert (run.health.leader, len(run.health.claimants)) == ("", 1)
    assert run.report().figures.availability.is_down


@pytest.mark.parametrize("thinking_s", [1, 180])
def test_manual_delivery_counts_neither_as_downtime_nor_as_uptime(thinking_s):
    run = started()
    act(run, 1, "kill-node", node="s1")
    before = run.report().figures.availability
    act(run, thinking_s, "set-delivery", manual=True)
    after = run.report().figures.availability
    assert (after.downtime_us, after.uptime_ppm) == (1_000_000, before.uptime_ppm)


def test_follower_that_times_out_as_it_resumes_is_named(request):
    def timed_out(seed):
        run = started("explore:raft", seed)
        act(run, 15, "pause-node", node="s5")
        act(run, 10, "resume-node", node="s5")
        return run if run.entries_of("election-timed-out")[-1].event.node == "s5" else None

    assert story(first_found(request, range(20), timed_out)) == ["no-leader/returned < pause-node"]


def test_lost_quorum_names_a_full_disk_and_not_a_slow_one():
    run = started()
    act(run, 1, "slow-disk", node="s2", times=2)
    act(run, 1, "fill-disk", node="s3")
    for node in ("s4", "s5"):
        act(run, 1, "kill-node", node=node)
    assert blamed(run, "no-quorum") == [["kill-node", "fill-disk", "kill-node"]]


def test_lost_quorum_sustains_the_outage_of_a_workload():
    run = website(service(), deployment(1), rate=2)
    act(run, 1, "kill-node", node=nodes_of(run, "web")[0])
    for node in ("s3", "s4", "s5"):
        act(run, 1, "pause-node", node=node)
    assert blamed(run, "workload-down") == [["kill-node", *["pause-node"] * 3]] * 2


def test_full_queues_after_a_kill_are_not_blamed_on_a_bearable_rate():
    run = website(service(), deployment(resources={"limits": {"cpu": "1"}}), rate=25)
    for node in nodes_of(run, "web")[:2]:
        act(run, 0.5, "isolate-node", node=node)
    run.advance(12)
    assert {codes[0] for codes in blamed(run, "requests-failing")} == {"isolate-node"}


def test_drain_by_a_client_is_blocked_while_it_retries():
    spec = {
        "minAvailable": 1,
        "selector": {"matchExpressions": [{"key": "app", "operator": "In", "values": ["web"]}]},
    }
    budget = {
        "apiVersion": "policy/v1",
        "kind": "PodDisruptionBudget",
        "metadata": {"name": "one"},
        "spec": spec,
    }
    run = website(service(), deployment(1), budget, rate=0)
    pod = next(key for key in run.picture["Pod"] if "web" in key).partition("/")[2]
    act(run, 3, "cordon-node", node=nodes_of(run, "web")[0])
    for _ in range(4):
        with suppress(synod.Error):
            run.do("api-request", verb="evict", kind="Pod", namespace="default", name=pod)
        run.advance(4)
    assert story(run) == ["drain-blocked < cordon-node..."]
    run.advance(5)
    assert story(run) == ["drain-blocked < cordon-node"]


@pytest.mark.parametrize(("seconds", "downtime_s"), [(14, 0), (16, 16)])
def test_first_election_is_an_outage_once_it_is_overdue(seconds, downtime_s):
    run = synod.Run("explore", settings={"disk_sync": "10s"})
    run.advance(seconds)
    assert run.summary["downtime_us"] == downtime_s * 1e6


def test_first_election_is_not_overdue_while_delivery_is_manual():
    run = synod.Run("explore")
    act(run, 30, "set-delivery", manual=True)
    act(run, 10, "set-delivery", manual=False)
    assert run.summary["downtime_us"] == 0


def test_unanswered_api_request_is_charged_to_the_outage():
    run = started()
    for node in ("s3", "s4", "s5"):
        run.do("kill-node", node=node)
    config = json.dumps({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "one"}})
    act(run, 15, "api-request", verb="create", kind="ConfigMap", namespace="default", object=config)
    [episode] = run.report().episodes
    assert (episode.kind, episode.cost.unanswered_api_requests) == ("no-quorum", 1)


def test_deleted_workload_is_forgotten_with_its_last_pod():
    run = website(rate=0)
    act(run, 10, "delete-object", **WEB)
    reporter = Reporter(0)
    reporter.read(list(run.entries))
    assert [name for name in reporter.context.inventory.subjects if "web" in name] == ["Service/default/web"]


def test_report_that_starts_at_a_keyframe_has_the_earlier_totals():
    run = website(rate=4)
    act(run, 3, "compare-and-set", client="w1", key="x", expected="nothing", value="2")
    act(run, 1, "set-requests", service="web", rate=0)
    act(run, 12, "kill-node", node="c6")
    reporter, whole = Reporter(0), run.report().figures
    reporter.skip_to(run.entries[-1].seq, run.entries[-1].at_us, run.picture, 0)
    kept = reporter.report(run.report().to_us).figures
    assert (kept.availability.answered_operations, kept.availability.uptime_ppm) == (3, None)
    assert kept.availability.successful_requests == whole.availability.successful_requests > 0
    assert (kept.load_balance.most_pods, kept.fault_tolerance.may_fail) == (whole.load_balance.most_pods, 2)


def test_higher_priority_is_the_cause_of_a_preemption():
    run = started()
    act(run, 8, "submit-tasks", name="low", count=6, cpu_milli=3_000, duration_ms=90_000)
    act(run, 10, "submit-tasks", name="high", count=1, cpu_milli=3_000, priority=100)
    [lost] = [one for one in run.report().episodes if one.kind == "task-rerun"]
    assert (lost.affected, lost.cause.command) == (["Job/default/low"], 2)


def test_missing_registry_is_the_cause_of_a_task_that_cannot_start():
    run = started()
    act(run, 1, "stop-registry")
    act(run, 20, "submit-manifest", manifest=manifest(deployment(1, image="new:1")))
    assert story(run) == ["workload-not-started/image < stop-registry..."]


def test_violation_is_listed_at_the_time_of_its_entry():
    run = started()
    act(run, 1, "set-authentication", on=False)
    run.do("put-key", client="w1", key="x", value="7")
    for target in ("s2", "s3", "s4"):
        run.do("forge-message", kind="accept", target=target, claims="s1")
    run.advance(8)
    lines = [line for line in run.report().lines if line.kind == "violation"]
    assert lines
    assert [line.at_us for line in lines] == [run.entries[line.seq].at_us for line in lines]


@pytest.mark.slow
def test_start_that_a_probe_keeps_killing_is_reported_with_its_first_back_off():
    run, probe = started(), {"httpGet": {"port": 80}, "periodSeconds": 2}
    act(
        run,
        1,
        "submit-manifest",
        manifest=manifest(deployment(1, {"sim/listen-after": "15s"}, startupProbe=probe)),
    )
    while "CrashLoopBackOff" not in str(run.picture["Pod"]) and run.now_s < 90:
        run.advance(0.5)
    run.advance(2)
    assert story(run) == ["workload-not-started/startup-probe < submit-manifest..."]


@pytest.mark.slow
def test_deployment_whose_pods_are_rejected_is_reported_after_ten_seconds():
    run, web = started(), deployment()
    web["spec"]["template"]["spec"]["serviceAccountName"] = "missing"
    act(run, 14, "submit-manifest", manifest=manifest(web))
    assert story(run) == ["workload-not-started/no-pods < submit-manifest..."]
