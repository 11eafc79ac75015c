"""After any actions inside the fault model, the offered repairs lead to a healthy cluster."""

import pytest

from tests.support.careless_run import careless_run, take_repairs
from tests.support.seeds import wide


@pytest.mark.sweep
@pytest.mark.parametrize("seed", wide(range(150), 6))
def test_offered_repairs_end_in_a_healthy_cluster(seed):
    run = careless_run(seed, 25, only_inside=True)
    take_repairs(run)
    state = run.picture
    assert (run.health.status, run.health.unavailable_workloads) == ("healthy", ())
    assert not any(state.get(kind) for kind in ("fault", "partition", "cut"))
    assert all(node["state"] == "up" for node in state["node"].values())
    assert not any(node["spec"].get("unschedulable") for node in state["Node"].values())
    for one in state.get("Deployment", {}).values():
        assert one["status"].get("readyReplicas", 0) == one["spec"].get("replicas", 1)
