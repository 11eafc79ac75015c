"""Built-in scenarios load correctly, and an invalid scenario gives a one-line error with its line number."""

from __future__ import annotations

from pathlib import Path

import pytest

from app.formats.diagnostics import SPACES
from app.i18n import translate
from app.protocols import PROTOCOLS
from app.scenarios import (
    ScenarioError,
    load_scenario,
    parse_scenario,
    scenario_from,
    shipped,
    to_plain,
    with_compute,
    with_size,
)

TEXT = Path(__file__).with_name("complete_scenario.yaml").read_text("utf-8")


@pytest.mark.parametrize("name", shipped())
def test_builtin_scenarios_round_trip_through_plain_data(name):
    scenario = load_scenario(name)
    assert scenario.name == name
    assert scenario_from(to_plain(scenario)) == scenario


def test_classroom_has_expected_nodes():
    scenario = load_scenario("classroom")
    assert scenario.of_role("storage") == ("s1", "s2", "s3", "s4", "s5")
    assert scenario.of_role("compute") == ("c1", "c2", "c3", "c4", "c5", "c6")
    assert scenario.of_role("client") == ("w1", "w2")
    assert scenario.of_role("api") == ("api1",)
    assert scenario.of_role("intruder") == ("x1",)
    zones = {machine.node: machine.zone for machine in scenario.machines}
    assert [node for node, zone in zones.items() if zone == "b"] == ["s3", "c3", "c4"]


def test_no_two_constants_share_a_name():
    scenario = load_scenario("classroom")
    parts = (scenario.network, scenario.disk, scenario.consensus, scenario.kube, scenario.clients)
    names = [name for part in parts for name in part.__struct_fields__]
    assert len(names) == len(set(names))
    assert scenario.constants()["heartbeat_us"] == 1_000_000
    assert scenario.constants()["fsync_us_max"] == 36_000


def test_sizes_spread_over_the_zones():
    machines = with_size(load_scenario("classroom"), 7, 12).machines
    assert [m.zone for m in machines if m.role == "storage"] == list("abcabca")
    assert sum(m.role == "compute" for m in machines) == 12
    assert {m.node for m in machines} >= {"w1", "w2", "api1", "x1"}


def change(old: str, new: str) -> str:
    assert old in TEXT
    return TEXT.replace(old, new, 1)


@pytest.mark.parametrize(
    ("text", "message"),
    [
        pytest.param(
            change("loss_ppm: 0", "loss_ppm: 1000001"),
            "x.yaml, line 27: network.loss_ppm is 1000001: expected `int` <= 1000000.",
            id="out of range",
        ),
        pytest.param(
            change("window: 16", "window: wide"),
            "x.yaml, line 41: consensus.window is 'wide': expected `int`, got `str`.",
            id="wrong type",
        ),
        pytest.param(
            change("  window: 16\n", "  window: 0\n"),
            'x.yaml, line 35: consensus: window must be at least 1 (got 0).',
            id="rejected by the consensus package",
        ),
        pytest.param(
            change("  window: 16", "  windows: 16"),
            'x.yaml, line 41: unknown field consensus.windows; see the built-in scenarios.',
            id="unknown key",
        ),
        pytest.param(
            change("node: s2, role: storage", "node: s1, role: storage"),
            "x.yaml, line 8: node 's1' is already defined.",
            id="a name given twice",
        ),
        pytest.param(
            change("role: intruder", "role: spy"),
            "x.yaml, line 21: machines.14: role must be one of: storage, compute, client, api, intruder, "
            "service (got 'spy').",
            id="unknown role",
        ),
        pytest.param(
            change("[25_000, 30_000, 36_000]", "[30_000, 25_000]"),
            'x.yaml, line 33: fsync_us must list its quantiles in increasing order (got [30000, 25000]).',
            id="decreasing quantiles",
        ),
        pytest.param(
            change("about: ", "about: x\nabout: "), 'x.yaml, line 4: duplicate key about.', id="a key given twice"
        ),
        pytest.param(
            change("protocol: multipaxos", "protocol: zab"),
            f"x.yaml, line 4: protocol must be one of: {', '.join(PROTOCOLS)} (got 'zab'). "
            "If a plugin defines it, load the plugin with --plugin or SYNOD_PLUGINS.",
            id="protocol",
        ),
        pytest.param(
            change("protocol: multipaxos", "protocol: Singledecree"),
            f"x.yaml, line 4: protocol must be one of: {', '.join(PROTOCOLS)} (got 'Singledecree'). "
            "If a plugin defines it, load the plugin with --plugin or SYNOD_PLUGINS.",
            id="a protocol in capitals",
        ),
        pytest.param(
            change("name: classroom", "name: Our Classroom"),
            "x.yaml, line 2: name must be up to 63 lowercase letters, digits, '-' and '.', "
 "starting and ending with a letter or digit (got 'Our Classroom').",
            id="a name's form",
        ),
        pytest.param("a: [1, 2", "x.yaml, line 1: invalid YAML: did not find expected ',' or ']'.", id="not YAML"),
        pytest.param("", 'x.yaml: the file is empty; expected a scenario.', id="empty"),
        pytest.param("steps: []\nformat: 1", 'x.yaml: this is a lesson; expected a scenario.', id="a lesson"),
        pytest.param(
            "kind: KubeSchedulerConfiguration", 'x.yaml: this is a scheduler profile; expected a scenario.', id="a profile"
        ),
        pytest.param(
            "apiVersion: v1\nkind: Pod", 'x.yaml: this is a Kubernetes manifest; expected a scenario.', id="a manifest"
        ),
        pytest.param("a,b\n1,2", 'x.yaml: this is plain text; expected a scenario.', id="a table"),
        pytest.param("a:\n\u00a0\u00a0b: 1\n", f"x.yaml, line 2: invalid YAML: {translate(SPACES)}.", id="no-break spaces"),
        pytest.param("- 1", 'x.yaml: this is a list; expected a scenario.', id="a list"),
        pytest.param("a: &x 1\nb: *x", "x.yaml, line 2: YAML aliases (*name) are not allowed.", id="alias"),
        pytest.param(
            "a: !!python/object:os.system 1",
            "x.yaml, line 1: invalid YAML: could not determine a constructor for the tag "
 "'tag:yaml.org,2002:python/object:os.system'.",
            id="a Python tag",
        ),
        pytest.param(
            "ä: 1\na: \x00b",
            'x.yaml, line 2: invalid YAML: it contains the invalid character U+0000.',
            id="a control character",
        ),
        pytest.param("[" * 5_000 + "]" * 5_000, 'x.yaml, line 1: nested more than 16 levels deep.', id="nested too deeply"),
        pytest.param("a: 2026-13-45", 'x.yaml, line 1: unknown field a; see the built-in scenarios.', id="a date"),
    ],
)  # fmt: skip
def test_error_names_the_line(text, message):
    with pytest.raises(ScenarioError) as caught:
        parse_scenario(text, "x.yaml")
    assert str(caught.value) == message


def test_unknown_scenario_name_is_rejected():
    with pytest.raises(ScenarioError, match="Scenario 'class' not found"):
        load_scenario("class")


def test_scenario_loads_from_path_and_missing_file_is_an_error(tmp_path):
    path = tmp_path / "mine.yaml"
    path.write_text(TEXT, "utf-8")
    assert load_scenario(str(path)) == load_scenario("classroom")
    with pytest.raises(ScenarioError, match="cannot be read: No such file"):
        load_scenario(str(tmp_path / "absent.yaml"))


def test_invalid_plain_data_is_rejected():
    with pytest.raises(ScenarioError, match=r"Invalid scenario: Object missing required field `about`\."):
        scenario_from({"name": "x"})


@pytest.mark.parametrize(
    ("nodes", "slower"),
    [
        pytest.param(6, 1, id="as it is"),
        pytest.param(1_523, 24, id="762 renewals a second, 32 of them at most"),
    ],
)
def test_many_compute_nodes_renew_their_leases_less_often(nodes: int, slower: int) -> None:
    plain = load_scenario("classroom").kube
    kube = with_compute(load_scenario("classroom"), [(f"n{n}", 4_000, 8_192, 0) for n in range(nodes)]).kube
    assert (kube.lease_us, kube.grace_us) == (plain.lease_us * slower, plain.grace_us * slower)
    assert kube.toleration_us == plain.toleration_us


def test_large_clusters_batch_more_and_snapshot_less() -> None:
    few, many = ([(f"n{n}", 4_000, 8_192, 0) for n in range(nodes)] for nodes in (6, 1_523))
    plain = load_scenario("datacenter")
    assert with_compute(plain, few).consensus == plain.consensus
    tuned = with_compute(plain, many).consensus
    assert (tuned.snapshot_every, tuned.batch_us) == (200, 20_000)
