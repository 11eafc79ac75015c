"""Conversion between Endpoints and EndpointSlices."""

import pytest

from app.kubeapi.derived import DerivedObjects
from app.kubeapi.endpoints import mirrored_slices, subsets_of

METADATA = {"namespace": "default", "name": "web", "uid": "u"}
SUBSET = {"addresses": [{"ip": "10.0.0.1"}]}


def written(*subsets, **metadata):
    return {"metadata": METADATA | metadata, "content": {"subsets": subsets}}


def slice_of(ip, ports=(), ready=True, terminating=False):
    conditions = {"ready": ready, "terminating": terminating}
    return {"ports": ports, "endpoints": [{"addresses": [ip], "conditions": conditions}]}


@pytest.mark.parametrize(
    ("ready", "terminating", "fields"),
    [
        (True, False, ["addresses"]),
        (True, True, ["addresses"]),
        (False, False, ["notReadyAddresses"]),
        (False, True, []),
    ],
)
def test_a_terminating_pod_is_listed_only_if_published_as_ready(ready, terminating, fields):
    assert subsets_of([slice_of("10.0.0.1", (), ready, terminating)]) == [
        {field: SUBSET["addresses"]} for field in fields
    ]


def test_addresses_are_grouped_by_port_and_sorted():
    web, dns = {"port": 80}, {"port": 53, "protocol": "UDP"}
    assert subsets_of(
        [slice_of("10.0.0.3", [dns]), slice_of("10.0.0.2", [web]), slice_of("10.0.0.1", [web])]
    ) == [
        {"ports": [web | {"protocol": "TCP"}], "addresses": [{"ip": "10.0.0.1"}, {"ip": "10.0.0.2"}]},
        {"ports": [dns], "addresses": [{"ip": "10.0.0.3"}]},
    ]


def test_each_subset_with_an_address_has_its_own_slice():
    unready = {"notReadyAddresses": [{"ip": "fd00::1", "hostname": "db"}], "ports": [{"port": 80}, {}]}
    one, other = mirrored_slices(written(SUBSET, {}, unready), 1)
    assert one["metadata"]["name"] != other["metadata"]["name"]
    assert (one["addressType"], other["addressType"], other["ports"]) == ("IPv4", "IPv6", [{"port": 80}])
    assert other["endpoints"] == [
        {"addresses": ["fd00::1"], "conditions": {"ready": False}, "hostname": "db"}
    ]


@pytest.mark.parametrize(("value", "count"), [("true", 0), ("false", 1)])
def test_a_label_disables_mirroring(value, count):
    labels = {"endpointslice.kubernetes.io/skip-mirror": value}
    assert len(mirrored_slices(written(SUBSET, labels=labels), 1)) == count


@pytest.mark.parametrize(
    ("table", "fields"),
    [
        ("Service", None),
        ("Endpoints", None),
        ("Service", {"metadata": METADATA, "spec": {"selector": {"a": "b"}}}),
    ],
)
def test_a_mirror_needs_endpoints_and_a_service_without_a_selector(table, fields):
    derived = DerivedObjects()

    def slices(table, fields):
        updates = derived.updates(table, "default/web", fields, 0)
        return [(one.key, one.fields) for one in updates if one.table == "EndpointSlice"]

    assert slices("Endpoints", written(SUBSET, resourceVersion="9")) == []
    ((key, mirror),) = slices("Service", {"metadata": METADATA | {"resourceVersion": "10"}, "spec": {}})
    assert mirror["metadata"]["resourceVersion"] == "10"
    assert slices(table, fields) == [(key, None)]
