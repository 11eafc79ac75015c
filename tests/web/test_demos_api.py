"""The list of demos, and the runs of the course after a restart."""

from __future__ import annotations

from pathlib import Path

import pytest
from flask.testing import FlaskClient

from tests.web.conftest import browser, running

API = "/api/v1"


@pytest.mark.parametrize(("language", "title"), [("en", "Kill the leader"), ("zh", "使领导者宕机")])
def test_list_has_plain_texts_in_the_requested_language(
    client: FlaskClient, language: str, title: str
) -> None:
    demos = client.get(f"{API}/demos", headers={"Accept-Language": language}).get_json()["demos"]
    assert title in [demo["title"] for demo in demos]
    assert {type(step.get("say", demo["about"])) for demo in demos for step in demo["steps"]} == {str}


@pytest.mark.slow
def test_restart_keeps_the_home_run_after_a_challenge(tmp_path: Path) -> None:
    with running(tmp_path, scenario="intro") as app:
        home = browser(app).get(f"{API}/runs").get_json()["default"]
        assert browser(app).post(f"{API}/challenges/two-faults/open").status_code == 201
    with running(tmp_path, scenario="intro") as app:
        after = browser(app).get(f"{API}/runs").get_json()
    assert after["default"] == home
    assert [run["origin_code"] for run in after["runs"]] == ["challenge", ""]
    assert after["runs"][1]["playing"]
