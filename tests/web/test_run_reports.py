"""A run has the same report wherever it is computed."""

import msgspec
import pytest

import synod
from app.web.api.summary_models import RunSummary
from app.world.report.model import Report
from tests.patience import eventually
from tests.support.server import ServerProcess

RANGES = {
    "": (0, None),
    "from_us=10000000&to_us=15000000": (10, 15),
    "to_us=10000000": (0, 10),
    "from_us=12000000": (12, None),
}
SCENARIO = "extends: classroom\nclients: {session: {timeout_us: 4000000}}"


@pytest.mark.slow
def test_live_run_branch_file_and_script_have_the_same_report(tmp_path, request):
    server = ServerProcess(tmp_path)
    server.start()
    request.addfinalizer(server.kill)
    (file := tmp_path / "impatient.yaml").write_text(SCENARIO)
    script, live = synod.Run(str(file), seed=3), server.create_run(scenario_yaml=SCENARIO, seed=3)
    for node in ("s1", "s2", "s3"):
        script.advance(5)
        script.do("kill-node", node=node)
        server.play_for(live, 5)
        server.request(
            "POST",
            f"/api/v1/runs/{live}/commands",
            {"id": node, "command": {"type": "kill-node", "node": node}},
        )
    script.advance(10)
    server.play_to(live, 24)
    saved = msgspec.json.encode(server.request("GET", f"/api/v1/runs/{live}/file")).decode()
    reopened = server.request("POST", "/api/v1/files", {"file": saved})["run"]
    branch = server.request("POST", f"/api/v1/runs/{live}/branch", {"at_seq": len(script.entries) - 400})[
        "run"
    ]
    eventually(lambda: not server.request("GET", "/readyz")["rebuilding"], "the copies are rebuilt")
    summaries = [server.request("GET", f"/api/v1/runs/{run}/summary") for run in (live, reopened)]
    assert summaries[0]["figures"] == summaries[1]["figures"]
    assert script.report().figures.availability.unanswered_operations
    for run in (live, branch, reopened):
        server.play_to(run, 25)
        for query, bounds in RANGES.items():
            while not (summary := server.request("GET", f"/api/v1/runs/{run}/summary?{query}"))["complete"]:
                pass
            assert RunSummary(**summary).model_dump(exclude_unset=True) == summary
            expected = script.report(*bounds)
            # The summary has sentences where the typed report has lines and doubts.
            typed = {"lines": expected.lines, "omitted_lines": summary["omitted"], "doubts": expected.doubts}
            assert msgspec.convert(summary | typed, Report) == expected
            assert query or summary["lines"] == script.summary["lines"]


@pytest.mark.slow
def test_every_offered_filter_is_accepted(client, run):
    for menu in client.get("/api/v1/run-filters").json["menus"]:
        for option in menu["options"]:
            assert client.get(f"/api/v1/runs?{option['parameter']}").json["notes"] == []
    found = client.get("/api/v1/runs?replicas=3&search=raft,+no+outage").json
    assert (found["runs"], [one["without"] for one in found["conditions"]]) == ([], ["0 outage", "raft"])


@pytest.mark.parametrize(
    "query", ["protocol=%00", "action=kill,x", "episode=x", "replicas=-1", "min_downtime_us=1s"]
)
def test_invalid_filter_is_rejected(client, query):
    assert client.get(f"/api/v1/runs?{query}").status_code == 422
