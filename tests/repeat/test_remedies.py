"""The table of remedies is complete, and its remedies work."""

import re
from pathlib import Path
from typing import get_args

import pytest
from msgspec.structs import replace

from app import i18n
from app.experiments.repeat import remedy_table, suggestions
from app.experiments.repeat.change import Change, both_sides, validated
from app.experiments.repeat.judgement import Judgement
from app.experiments.repeat.price import added_costs
from app.experiments.repeat.subject import Subject, worst_subject
from app.experiments.repeat.trial import Trial
from app.scenarios.library import load_profile
from app.vocabulary.fault_effects import FaultEffect
from app.world.report.detectors import KINDS
from app.world.report.model import Episode
from tests.repeat.failures import FAILURES, job, probe, send, website
from tests.stories.table import apply
from tests.support.found_seeds import first_found
from tests.support.repetition import WhatIf, cached, described, kill, leader, names_of, plan, scripted
from tests.support.web_service import PROBE, deployment, service


def suggested(run, asked=""):
    episodes = run.report().episodes
    chosen = (Subject(episode) for episode in episodes if episode.kind == asked)
    found = suggestions.suggest(plan(run), next(chosen, worst_subject(plan(run), episodes)), episodes)
    return {key: row for row in found for key in (row.code, row.fields.get("field", row.code))}


def price_of(plans, outcome):
    """Return the price that follows from the inputs alone, whatever a run measures."""
    unmeasured = replace(outcome, usage={}, figures=outcome.figures | {"compute_nodes": 0})
    return list(added_costs(Judgement(plans, None, [[unmeasured] * 2])))


def test_every_reason_effect_and_kind_has_a_row():
    catalog = "".join(
        path.read_text("utf-8") for path in Path(i18n.__file__).parent.glob("locales/en/**/*.ftl")
    )
    reasons = set(re.findall(r"^(?:episode|request)-reason-(\S+) =", catalog, re.MULTILINE))
    assert set(remedy_table.BY_REASON) == reasons - {"full"}  # the page's more exact wording of `no-room`
    assert set(remedy_table.BY_EFFECT) == set(get_args(FaultEffect))
    assert set(remedy_table.BY_KIND) == set(KINDS)


@pytest.mark.slow
@pytest.mark.parametrize("name", FAILURES)
def test_usual_remedy_is_offered_and_works(name, monkeypatch):
    monkeypatch.setattr(suggestions, "MALFORMED", ())  # No idea may raise for a valid manifest.
    failure = FAILURES[name]
    run = scripted(failure.actions, failure.until_s, failure.settings)
    original, offered = plan(run), suggested(run, failure.asked)
    for code in failure.remedies.split():
        suggestion = offered[code]
        assert i18n.has_message(f"repeat-idea-{suggestion.code}")
        assert "{" not in suggestion.title
        outcome = cached(Trial(both_sides(original, validated(original, suggestion.change))[1]))
        assert not any(result.rejection for result in outcome.results.values())
        if suggestion.episode.kind == "job-failed":
            assert "job-failed" not in {episode.kind for episode in outcome.episodes}
            assert outcome.figures["finished_tasks"] == 1
        elif code == "minReadySeconds":  # The new pods still crash, but the old ones serve.
            assert outcome.figures["downtime_us"] == 0 < run.report().figures.flat()["downtime_us"]
        else:
            subject = Subject(suggestion.episode)
            before = subject.size(run.report().episodes, original.until_us)
            assert subject.size(outcome.episodes, original.until_us) < before / 2, code
    for row in offered.values():
        price = price_of(both_sides(original, validated(original, row.change)), outcome)
        assert bool(price) != (row.code in remedy_table.FREE), (row.title, price)


PRICED_ONLY = {
    "regions": ({"regions": 1}, [], Change({"regions": 3})),
    "binpack": ({}, [], Change({"scheduler": "binpack"})),
    "default": ({"scheduler": load_profile("binpack").document}, [], Change({"scheduler": "default"})),
    "check-quorum": ({}, [], Change({"consensus.check_quorum": True})),
    "shorter-timeout": ({}, [], Change({"election_timeout": "1.5s-2.5s"})),
    "batches": ({}, [], Change({"batch_size": 128})),
    "no-lease": ({"reads": "lease"}, [], Change({"reads": "read-index"})),
    "toleration": ({}, [], Change({"kube.toleration_us": "1s"})),
    "longer-toleration": ({}, [], Change({"kube.toleration_us": "60s"})),
    "detection": ({}, [], Change({"kube.grace_us": "3s"})),
    "restore": ({"kube.sync_us": "9s"}, [], Change({"kube.sync_us": "2s"})),
    "policy": ({}, [website(), send(1, 10)], Change(edit={2: {"policy": "least-requests"}})),
}
"""The settings, actions and change for each suggestion that `FAILURES` does not price."""
PRICED_IN_OWN_TESTS = ("learner", "sidecars", "node-spread", "omit-replicas", "move-leader", "nearest-leader")


@pytest.mark.parametrize("code", PRICED_ONLY)
def test_change_has_a_price(code):
    settings, actions, change = PRICED_ONLY[code]
    original = plan(scripted(actions, 10 if actions else 0, settings))
    assert price_of(both_sides(original, change), cached(Trial(original)))


def test_every_remedy_has_a_tested_price_or_is_declared_free():
    catalog = (Path(i18n.__file__).parent / "locales/en/server/repeat.ftl").read_text("utf-8")
    codes = set(re.findall(r"^repeat-idea-(\S+) =", catalog, re.MULTILINE))
    tested = {code for failure in FAILURES.values() for code in failure.remedies.split()}
    assert codes - tested - {*PRICED_ONLY, *PRICED_IN_OWN_TESTS, *remedy_table.FREE} == set()


def test_restored_setting_is_explained():
    run = scripted([website(6)], 22, {"kube.pods_per_node": 1})
    assert suggested(run)["restore"].title == "reset the limit of pods per node from 1 to 110"


@pytest.mark.parametrize(
    "workload", [deployment(1, {"sim/exit-code": "1", "sim/duration": "1s"}), job({"sim/exit-code": "1"})]
)
def test_broken_program_is_named_instead_of_leaving_its_workload_out(workload):
    run = scripted([apply(workload)], 30)
    assert suggested(run) == {}
    assert "fix the program" in suggestions.unsimulated(
        worst_subject(plan(run), run.report().episodes).episode
    )


@pytest.mark.parametrize(("image", "is_offered"), [("nginx:1.28", False), ("busybox", True)])
def test_previous_version_is_offered_only_if_the_new_one_fails(image, is_offered):
    workload = deployment(3, {"sim/listen-after": "3s"}, **PROBE)
    workload["spec"]["strategy"] = {"type": "Recreate"}
    update = 20, "set-image", {"kind": "Deployment", "name": "web", "image": image}
    offered = suggested(scripted([apply(service(), workload), send(4), update], 42))
    assert ("rolling-update" in offered, "keep-version" in offered) == (True, is_offered)


def test_restored_timeout_has_units():
    run = scripted([kill(10)], 11, {"protocol": "raft", "election_timeout": "3s-5s"})
    assert suggested(run)["restore"].title.endswith("from 3.0 s-5.0 s to 3.0 s-8.0 s")


def test_cordon_that_blocks_a_replacement_is_questioned():
    def pod(run):
        return next(key.partition("/")[2] for key in run.picture["Pod"] if "/web-" in key)

    cordons = [(16, "cordon-node", {"node": node}) for node in ("c1", "c2")]
    actions = [apply(deployment(1)), *cordons, (20, "delete-pod", {"name": pod})]
    offered = suggested(scripted(actions, 35, {"compute_nodes": 2}))
    assert (offered["schedulable"].change.remove, offered["pods"].fields["count"]) == ([2, 3], 2)


def test_remedy_is_sized_from_the_run():
    counts = [
        suggested(scripted([website(), send(rate, queue=5)], 20))["pods"].fields["count"] for rate in (30, 60)
    ]
    assert counts == [5, 10]


@pytest.mark.parametrize("design", [{}, {"protocol": "raft", "consensus.blocking_disk": True}])
def test_longer_timeout_is_not_judged_on_its_first_election(design, request):
    delay = 12, "delay-link", {"src": leader, "both": True, "delay_us": 2_500_000}
    settings = design | {"replicas": 3, "consensus.pre_vote": True, "consensus.check_quorum": True}

    def with_elections(seed):
        run = scripted([delay], 25, settings, seed=seed)
        return run if "longer-timeout" in suggested(run) else None

    run = first_found(request, range(1, 10), with_elections)
    what_if, change = WhatIf(run, settles=False), suggested(run)["longer-timeout"].change
    found = what_if.compare(change, 1)
    assert (found.advantage, found.main.means[1]) == (None, 0)
    assert "," not in names_of(found)[1]
    late = what_if.compare(Change({"election_timeout": change.settings["election_timeout"]}), 1)
    assert late.advantage.reason == "early"


def test_replica_that_fails_after_joining_does_no_harm_as_a_learner():
    actions = [kill(8), (18, "add-replica", {"node": "s4"}), kill(26, "s4")]
    run = scripted(actions, 35, {"protocol": "raft", "clients.per_1000_s": 0}, "spares")
    found = WhatIf(run, settles=False).compare(suggested(run)["learner"].change, 1)
    assert "until it is promoted" in described(found).price
    old, new = found.pairs[0]
    assert (old.figures["is_down"], new.figures["is_down"], new.results[3].names) == (1, 0, ["s4"])


def test_lease_is_questioned_if_a_clock_drifts():
    drift = 8, "drift-clock", {"node": "s1", "drift_ppm": -500_000}
    assert "no-lease" in suggested(
        scripted([drift, (10, "isolate-node", {"node": "s1"})], 18, {"reads": "lease"})
    )


def test_job_completes_once_its_proxy_is_a_native_sidecar():
    workload = job({})
    workload["spec"]["template"]["spec"]["containers"].append({"name": "proxy", "image": "nginx"})
    run = scripted([apply(workload)], 30)
    found = WhatIf(run, settles=False).compare(suggested(run)["sidecars"].change, 1)
    assert "after its sidecars" in described(found).price
    assert [side.figures["unfinished_jobs"] for side in found.pairs[0]] == [1, 0]


def test_unready_pods_are_no_crash_loop():
    crashing, unready = (
        Episode(1, kind, "outage", 2, 0, reason=reason, affected=["Deployment/default/web"])
        for kind, reason in (("crash-loop", "liveness-probe"), ("workload-down", "last-unready"))
    )
    assert Subject(crashing).among([crashing, unready]) == [crashing]


def test_previous_version_has_no_price_for_what_only_the_new_one_has():
    run = scripted([website(), (16, *website(livenessProbe=probe(port=8080))[1:])], 28)
    found = WhatIf(run, settles=False).compare(Change(remove=[2]), 1)
    assert described(found).price == "the new version is not deployed"


@pytest.mark.parametrize(("fault", "repair"), [("kill-node", "restart-node"), ("pause-node", "resume-node")])
def test_replica_that_returned_in_time_is_not_counted_as_lost(fault, repair):
    steps = [(8, fault, "s3"), (9, repair, "s3"), (14, fault, "s2"), (15, fault, "s1")]
    run = scripted([(at_s, kind, {"node": node}) for at_s, kind, node in steps], 20, {"replicas": 3})
    assert {"replicas": 5} in [suggestion.change.settings for suggestion in WhatIf(run).suggestions]
