"""The search with tasks finds each way in which the handling of a lost node can be wrong."""

import pytest

from app.experiments.search.trial import trial
from app.i18n import has_message
from app.scenarios import load_scenario
from tests.support.found_seeds import first_found

BUGS = {
    "pod-runs-twice": ("control_plane.node_watch.is_abandoned", lambda pod, node, *_: pod.terminating and not node.ready),
    "pod-evicted-early": ("controllers.node_lifecycle.min_toleration_us", lambda tolerations: 500_000),
    "pod-not-counted": ("store.collection._awaits_counting", lambda *_: False),
    "finished-pod-ready": ("kubelet.status.failed_conditions", lambda at_us: ()),
    "result-never-arrived": ("controllers.job.controller._is_lost", lambda *_: False),
}  # fmt: skip


@pytest.mark.slow
@pytest.mark.parametrize("code", BUGS)
def test_planted_bug_is_found(monkeypatch, code, request):
    target, replacement = BUGS[code]
    monkeypatch.setattr(f"app.orchestration.{target}", replacement)
    monkeypatch.setattr("app.experiments.search.trial.LOST_NODES_PPM", 1_000_000)
    scenario = load_scenario("search-tasks")
    assert first_found(request, range(60), lambda seed: trial(scenario, seed).violation).code == code
    assert has_message(f"verdict-{code}")
