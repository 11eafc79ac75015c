"""A verdict depends on what the test exercised, and never on Synod's own lag."""

import itertools
import time

import pytest

from app.i18n import translate
from app.nodes.cluster.messages import RecordShortfall
from app.nodes.cluster.settings import Settings
from app.nodes.harness import clock, driver
from app.nodes.harness.local import LocalRun
from app.nodes.harness.options import NEMESES, Program, TestOptions
from tests.nodes.rig import synod_test
from tests.nodes.scripted import Cluster, run_test
from tests.support.required import runs_node_programs


@pytest.fixture(autouse=True)
def in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("program", "options", "code"),
    [
        ("unique_ids.py lin-tso", "-w unique-ids --rate 1000 --latency 100", "starved"),
        ("unique_ids.py lin-tso", "-w unique-ids --rate 5 --latency 490", "one-operation"),
        ("lin_kv.cjs lin-kv", "-w lin-kv --rate 5 --latency 300", "never-invoked"),
    ],
)
def test_too_little_load_is_unknown(folder, program, options, code):
    status, report = synod_test(folder, program, f"--node-count 1 --time-limit 1 {options}")
    assert (status, report["code"]) == (3, f"workload-{code}")


@runs_node_programs
def test_a_fault_that_was_never_injected_is_unknown(monkeypatch):
    monkeypatch.setattr(driver.Nemesis, "_pause", lambda self: None)
    status, report = run_test("correct", "--nemesis pause")
    assert (status, report["code"], report["faults"]) == (3, "workload-never-injected", {})


@pytest.mark.sweep
@pytest.mark.parametrize("fault", [name for name in NEMESES if name != "kill"])
@runs_node_programs
def test_a_fault_counts_once_however_many_links_it_has(fault):
    assert run_test("correct", f"--node-count 3 --nemesis {fault}")[1]["faults"] == {fault: 1}


@pytest.mark.parametrize(("clients", "overlap"), [(1, 0), (2, 0.5)])
@runs_node_programs
def test_requests_overlap_without_changing_the_rate(clients, overlap):
    _, report = run_test("correct", f"--time-limit 20 --concurrency {clients}")
    assert report["rate"] == {"requested": 5, "achieved": pytest.approx(5, rel=0.15)}
    assert report["overlap"] == pytest.approx(overlap, abs=0.02)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("program", "options", "warned"),
    [
        (
            "plain_threads.py correct",
            "-w txn-list-append --rate 50 --key-count 1000 --consistency-models read-uncommitted",
            True,
        ),
        ("echo.py correct", "-w echo", False),
    ],
)
def test_nodes_that_never_replicate_get_a_warning(folder, program, options, warned):
    _, report = synod_test(
        folder, program, f"--node-count 2 --time-limit 0.5 --concurrency 30n --max-writes-per-key 1 {options}"
    )
    assert (translate("test-no-messages") in report["warnings"]) == warned


@runs_node_programs
def test_nodes_can_be_named(folder):
    assert synod_test(folder, "echo.py correct", "-w echo --nodes n1 --time-limit 1")[0] == 0
    assert [path.name for path in folder.glob("results/*.log")] == ["n1.log"]


@pytest.mark.parametrize(
    ("passed_s", "counted_s", "lag_s"), [(0.02, 0.02, 0), (0.08, 0.08, 0.03), (13, 0.1, 12.95)]
)
def test_the_clock_stops_while_synod_lags(monkeypatch, passed_s, counted_s, lag_s):
    monkeypatch.setattr(clock, "monotonic", iter([0, passed_s]).__next__)
    relay = clock.RelayClock()
    assert (relay.tick(0.05), relay.longest_lag_s) == pytest.approx((counted_s, lag_s))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("options", "stall_every", "code"),
    [("", 1, "valid"), ("--real-time", 30, "valid"), ("--real-time --time-limit 60", 1, "overloaded")],
)
def test_stalls_do_not_fail_a_program(monkeypatch, options, stall_every, code):
    calls = itertools.count()
    monkeypatch.setattr(clock, "monotonic", lambda: time.monotonic() + next(calls) // stall_every * 1_000)
    _, report = run_test("correct", f"--availability total --concurrency 9 {options}")
    assert report["code"] == f"workload-{code}"
    assert any("lagged" in warning for warning in report["warnings"]) == bool(options)


@pytest.mark.parametrize(
    ("shortfall", "final_read", "verdict"),
    [
        ("lag", [1], ("valid", "workload-valid")),
        ("lag", [], ("unknown", "workload-lag")),
        ("lag", [1, 99], ("invalid", "workload-invalid")),
        ("starved", [1], ("unknown", "workload-starved")),
        ("starved", [], ("invalid", "workload-invalid")),
    ],
)
def test_lag_excuses_only_missing_progress(shortfall, final_read, verdict):
    cluster = Cluster("g-set")
    cluster.operation("n0", "add", 1)
    cluster.operation("n1", "read", final=True, value=final_read)
    cluster.take(RecordShortfall(shortfall, "13"))
    assert cluster.verdict() == verdict


@runs_node_programs
def test_a_program_that_exits_at_once_ends_the_test_without_another_step():
    run = LocalRun(TestOptions(Program(("false",), "."), Settings("echo", 1), 1), 1)
    run.start()
    assert (run.driver.finished, run.observer.verdict.code) == (True, "program-exited")
