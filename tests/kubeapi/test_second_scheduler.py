"""What kube-scheduler needs from the API in order to run as a second scheduler."""

import pytest

from app.kubeapi import protobuf
from app.orchestration.patching import STRATEGIC
from tests.kubeapi.conftest import CORE, pod

UNSCHEDULABLE = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": "no room"}
VICTIM = {"type": "DisruptionTarget", "status": "True", "reason": "PreemptionByScheduler"}


@pytest.mark.parametrize("name", ["csidrivers", "csistoragecapacities", "volumeattachments"])
def test_storage_kinds_that_are_not_simulated_can_be_listed(api, name):
    path = f"/apis/storage.k8s.io/v1/{name}"
    assert api.get(path)["items"] == []
    assert "not simulated" in api.send("POST", path, {"metadata": {"name": "a"}}).get_json()["message"]


def test_lease_times_in_protobuf_keep_their_microseconds():
    def field(number, data):
        return bytes([number << 3 | 2, len(data)]) + data

    one_second_and_2_us = b"\x08\x01\x10\xd0\x0f"
    spec = field(3, b"\x08\x01") + field(4, one_second_and_2_us)
    body = field(1, field(1, b"coordination.k8s.io/v1") + field(2, b"Lease")) + field(2, field(2, spec))
    assert protobuf.decode(protobuf.MAGIC + body)["spec"] == {
        "acquireTime": "1970-01-01T00:00:01.000000Z",
        "renewTime": "1970-01-01T00:00:01.000002Z",
    }


def test_leader_election_records_an_event_about_its_lease(api):
    api.ok("POST", "/apis/coordination.k8s.io/v1/namespaces/default/leases", {"metadata": {"name": "second"}})
    lease = {
        "apiVersion": "coordination.k8s.io/v1",
        "kind": "Lease",
        "namespace": "default",
        "name": "second",
    }
    event = {"metadata": {"name": "e"}, "involvedObject": lease, "reason": "LeaderElection"}
    assert api.ok("POST", f"{CORE}/events", event)["involvedObject"].items() >= lease.items()


def test_scheduler_writes_only_its_part_of_the_status(api):
    manifest, path = pod("p"), f"{CORE}/pods/p"
    manifest["spec"]["schedulerName"] = "second"
    api.ok("POST", f"{CORE}/pods", manifest)

    def patch(**status):
        return api.send("PATCH", f"{path}/status", {"status": status}, STRATEGIC)

    status = patch(conditions=[{**UNSCHEDULABLE, "lastProbeTime": None}], nominatedNodeName="c1").get_json()[
        "status"
    ]
    assert status["conditions"][0].items() >= UNSCHEDULABLE.items()
    assert status["nominatedNodeName"] == "c1"
    assert patch(phase="Running").status_code == 403
    assert patch(conditions=[{"type": "Ready", "status": "True"}]).status_code == 403
    assert patch(conditions=[{**VICTIM, "status": "yes"}]).status_code == 422
    assert patch(nominatedNodeName=1).status_code == 422

    api.ok("POST", f"{path}/binding", {"target": {"name": "c1"}})
    assert api.get(f"{CORE}/events?fieldSelector=reason=Scheduled")["items"] == []
    assert patch(conditions=[UNSCHEDULABLE]).status_code == 403
    assert "DisruptionTarget" in [
        one["type"] for one in patch(conditions=[VICTIM]).get_json()["status"]["conditions"]
    ]
