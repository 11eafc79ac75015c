"""Tables of resources that share a kind with another resource."""

import pytest

from app.kubeapi.resources import Resource
from app.kubeapi.tables import table
from tests.kubeapi.conftest import CORE, Api, pod
from tests.patience import eventually

AS_TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io"
NEW_EVENTS = "/apis/events.k8s.io/v1/namespaces/default/events"


@pytest.mark.slow
def test_both_event_groups_show_the_same_table(api):
    api.ok("POST", f"{CORE}/pods", pod("noted"))
    eventually(
        lambda: api.get(f"{NEW_EVENTS}?fieldSelector=regarding.name%3Dnoted")["items"], "it has an event"
    )
    client = Api(api.app, api.run)
    client.headers["Accept"] = AS_TABLE
    old = client.get(f"{CORE}/events?fieldSelector=involvedObject.name%3Dnoted,reason%3DScheduled")
    new = client.get(f"{NEW_EVENTS}?fieldSelector=regarding.name%3Dnoted,reason%3DScheduled")
    assert new["columnDefinitions"] == old["columnDefinitions"]
    assert new["rows"][0]["cells"][1:6] == old["rows"][0]["cells"][1:6]
    assert new["rows"][0]["cells"][3] == "pod/noted"


def test_custom_resource_does_not_get_the_columns_of_a_built_in_kind():
    resource = Resource("x.io", "v1", "events", "Event", True, ("Event.x.io",))
    document = {"metadata": {"name": "mine", "creationTimestamp": "2026-01-01T00:00:00Z"}}
    columns = table(resource, [document], "1", "None")["columnDefinitions"]
    assert [column["name"] for column in columns] == ["Name", "Age"]
