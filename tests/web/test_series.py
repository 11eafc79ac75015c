"""REST, the CSV download and Python give the same series."""

import csv
import io
from types import SimpleNamespace

import pytest
from msgspec.json import decode, encode

import synod

METRICS = ("writes", "write-p99", "led", "sent.s1")
UNFINISHED = SimpleNamespace(complete=False)


def test_rest_csv_and_python_agree(client, run):
    path, query = f"/api/v1/runs/{run}/series", {"metrics": ",".join(METRICS)}
    served = client.get(path, query_string=query).json
    local = synod.Run("classroom", seed=7)
    local.advance(served["end_us"] / 1e6)
    series = local.series(*METRICS)
    assert served == decode(encode(series))
    assert series.metrics["sent.s1"].total
    rows = csv.DictReader(io.StringIO(client.get(f"{path}.csv", query_string=query).data.decode("utf-8-sig")))
    assert [
        {name: float(cell) if cell else None for name, cell in row.items()} for row in rows
    ] == series.rows()


def test_download_ends_if_the_log_is_not_read_in_time(client, run, monkeypatch):
    monkeypatch.setattr("app.web.api.series.REPORT_WAIT_S", 0)
    monkeypatch.setattr(client.application.extensions["synod"].runs, "series", lambda *_: UNFINISHED)
    response = client.get(f"/api/v1/runs/{run}/series.csv")
    assert (response.status_code, response.json["error"]["code"]) == (409, "run-not-ready")


@pytest.mark.parametrize(
    ("query", "code"),
    [
        ("metrics=nothing", "metric-unknown"),
        ("metrics=requests", "metric-scope"),
        ("points=0", "series-size"),
        ("step_us=7", "series-step"),
        ("from_us=2&to_us=1", "range-empty"),
    ],
)
def test_bad_query_is_rejected(client, run, query, code):
    response = client.get(f"/api/v1/runs/{run}/series?{query}")
    assert (response.status_code, response.json["error"]["code"]) == (422, code)
