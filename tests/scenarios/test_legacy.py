"""The settings that were removed are dropped wherever a scenario is read."""

from __future__ import annotations

import json

import pytest

from app.scenarios import ScenarioError, legacy, load_scenario, parse_scenario, stored_scenario, to_plain
from tests.teaching.harness import demo_of

REMOVED = {"service_model": 1, "needs_api_server": None, "keeps_images": False, "in_flight_us": 15_000_000}
WARNING = "Ignoring settings that no longer exist: {}."


@pytest.fixture(autouse=True)
def forget_warnings() -> None:
    legacy.warn_once.cache_clear()


def test_stored_scenario_becomes_the_current_one_without_a_warning(caplog: pytest.LogCaptureFixture) -> None:
    current = load_scenario("search:raft")
    stored = to_plain(current)
    stored["kube"] |= REMOVED
    stored["consensus"]["periodic_quorum_check"] = True
    stored["search"]["vary"]["periodic_quorum_check"] = [True, False]
    text = json.dumps(stored)
    assert stored_scenario(stored) == stored_scenario(text) == current
    assert json.dumps(stored) == text, "a file's checksum covers its scenario as it was saved"
    assert caplog.messages == []


@pytest.mark.parametrize(
    "text",
    [
        "extends: explore\nkube: {keeps_images: false, service_model: 1, pod_gc_us: 7us}",
        "extends: explore\nkube.keeps_images: false\nkube.service_model: 1\nkube.pod_gc_us: 7us",
    ],
)
def test_file_keeps_its_other_settings_and_warns_once(text: str, caplog: pytest.LogCaptureFixture) -> None:
    expected = load_scenario("explore", {"kube.pod_gc_us": "7us"}).kube
    assert parse_scenario(text).kube == parse_scenario(text).kube == expected
    assert caplog.messages == [WARNING.format("kube.keeps_images, kube.service_model")]


def test_section_with_only_removed_settings_changes_nothing() -> None:
    assert (
        parse_scenario("extends: explore\nkube: {keeps_images: false}").kube == load_scenario("explore").kube
    )


def test_complete_file_may_have_removed_settings() -> None:
    plain = to_plain(load_scenario("classroom"))
    plain["kube"] |= REMOVED
    assert parse_scenario(json.dumps(plain)) == load_scenario("classroom")


def test_removed_setting_on_the_command_line_is_ignored(caplog: pytest.LogCaptureFixture) -> None:
    assert load_scenario("explore", {"kube.needs_api_server": "false"}) == load_scenario("explore")
    assert caplog.messages == [WARNING.format("kube.needs_api_server")]


def test_removed_name_in_another_section_is_an_error() -> None:
    with pytest.raises(ScenarioError, match="keeps_images"):
        parse_scenario("extends: explore\nnetwork: {keeps_images: false}")


def test_talk_may_have_removed_fields(caplog: pytest.LogCaptureFixture) -> None:
    assert demo_of({"say": "one"}, needs_map=True, **{"from": "intro"}).demo == demo_of({"say": "one"}).demo
    assert caplog.messages == [WARNING.format("from, needs_map")]
