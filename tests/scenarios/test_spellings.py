"""Settings accept the spellings that people try, and refuse those that contradict themselves."""

from __future__ import annotations

import pytest

from app.scenarios import SettingError, load_scenario
from app.scenarios.loader import parse_scenario
from app.scenarios.setting_values import parse_duration


@pytest.mark.parametrize(
    ("text", "usual"),
    [
        (
            "{extends: Datacenter, protocol: Raft, reads: Lease}",
            "{extends: datacenter, protocol: raft, reads: lease}",
        ),
        ("extends: ETCD:MultiPaxos", "extends: etcd:multipaxos"),
        (
            "{extends: three-regions, placement: {us-east: 3, europe: 2}}",
            "{extends: three-regions, regions: us-east+europe, placement: 3+2}",
        ),
        (
            "{extends: etcd, replicas: {europe: 2, asia: 1}}",
            "{extends: etcd, regions: europe+asia, placement: 2+1}",
        ),
        (
            "{extends: etcd, regions: 3, placement: {europe: 2, us-east: 1}}",
            "{extends: etcd, regions: 3, placement: 1+0+2}",
        ),
        ("{extends: etcd, placement: {a: 2, c: 1}}", "{extends: etcd, zones: a+c, placement: 2+1}"),
    ],
)
def test_other_spelling_gives_the_same_cluster(text, usual):
    one, other = parse_scenario(text), parse_scenario(usual)
    assert (one.machines, one.network, one.consensus) == (other.machines, other.network, other.consensus)


def test_built_in_name_on_the_command_line_may_have_capitals():
    assert load_scenario("Datacenter:Raft") == load_scenario("datacenter:raft")


@pytest.mark.parametrize(("text", "hours"), [("30d", 720), ("1.5 days", 36), ("1 day", 24), ("2d12h", 60)])
def test_duration_may_be_in_days(text, hours):
    assert parse_duration("mtbf", text) == hours * 3_600_000_000


@pytest.mark.parametrize(
    "settings",
    [
        {"round_trip": "{europe/us-east: 20ms, us-east/europe: 200ms}"},
        {"placement": "{asia: 3}", "regions": 2},
        {"placement": "{europe: many}"},
        {"placement": "{}"},
        {"heartbeat": "1.2.3d"},
    ],
)
def test_contradictory_or_malformed_value_is_refused(settings):
    with pytest.raises(SettingError) as raised:
        load_scenario("three-regions", settings)
    assert raised.value.setting == next(iter(settings))
