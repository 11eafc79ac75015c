"""Each workload accepts a correct node, and names the anomaly of a wrong one."""

import pytest

from app.cli.nodes.output import print_report
from app.nodes.harness.local import LocalRun
from tests.nodes.rig import synod_test
from tests.support.found_seeds import first_found

COMMON = "--node-count 3 --time-limit 5 --rate 20 --latency 10 --nemesis-interval 1 --concurrency 2n"
TXN = "--key-count 3 --rate 30 --time-limit 3 --consistency-models"
REAL_TIME = "--time-limit 0.5 --rate 50 --node-count 2 --concurrency 30n"
GOSSIP = "-w g-counter --latency 0 --rate 100 --time-limit 1 --nemesis-interval 10 --nemesis"
VALID = None
SEED = 42

# The options of a test -> the program and its argument -> the anomaly.
VIRTUAL_TIME_CASES = {
    "-w echo": {
        "echo.py correct": VALID,
        "echo.py truncates": "wrong-echo",
        "echo.py shares-state": "wrong-echo",
    },
    "-w unique-ids --nemesis kill": {
        "unique_ids.py disk": VALID,
        "unique_ids.py lin-tso": VALID,
        "unique_ids.py memory": "duplicated",
        "unique_ids.py replies-early": "duplicated",
    },
    "-w unique-ids --rate 500 --time-limit 0.5": {"unique_ids.py clock": "duplicated"},
    "-w broadcast --nemesis partition --nemesis-interval 5 --time-limit 8 --rate 5 --node-count 4": {
        "broadcast.py correct": VALID,
        "broadcast.py no-retry": "lost",
        "broadcast.py gives-up": "lost",
        "broadcast.py duplicates": "duplicated",
    },
    "-w g-set --nemesis partition,kill --nemesis-interval 3": {
        "g_set.cjs correct": VALID,
        "g_set.cjs once": "lost",
        "g_set.cjs memory": "lost",
    },
    "-w g-counter": {
        "g_counter.py correct": VALID,
        "g_counter.py stale-read": "out-of-bounds",
        "g_counter.py blind-write": "out-of-bounds",
    },
    "-w pn-counter --rate 200 --time-limit 0.5": {
        "pn_counter.py correct": VALID,
        "pn_counter.py keeps-maximum": "out-of-bounds",
        "pn_counter.py shared-key": "out-of-bounds",
    },
    "-w kafka --latency 0 --rate 5 --time-limit 20 --key-count 1": {
        "kafka.py correct": VALID,
        "kafka.py blind-write": "inconsistent-offsets",
    },
    "-w unique-ids --latency 0 --node-count 2 --time-limit 1": {"spin_lock.py": VALID},
    "-w broadcast --nemesis one-way,loss,duplication,reordering": {"broadcast.py correct": VALID},
    **{
        f"{GOSSIP} {fault}": {"gossip_counter.py deltas": "out-of-bounds"}
        for fault in ("one-way", "loss", "duplication")
    },
    f"{GOSSIP} reordering": {"gossip_counter.py deltas": VALID, "gossip_counter.py latest": "out-of-bounds"},
    f"{GOSSIP} duplication,reordering": {"gossip_counter.py maximum": VALID},
    "-w lin-kv": {
        "lin_kv.cjs lin-kv": VALID,
        "lin_kv.cjs seq-kv": "not-linearizable",
        "lin_kv.cjs lww-kv": "not-linearizable",
        "lin_kv.cjs cache": "not-linearizable",
    },
    "-w kafka --key-count 2": {
        "kafka.py correct": VALID,
        "kafka.py blind-write": "inconsistent-offsets",
        "kafka.py newest": "poll-skip",
        "kafka.py repeats": "nonmonotonic-poll",
    },
    **{
        f"-w {workload} {TXN} {model}": programs
        # A register's history does not reveal the order of its writes, so a cycle may not be visible.
        for workload, write_skew, below_snapshot in (
            ("txn-rw-register", "no-serial-order", "lost-update"),
            ("txn-list-append", "G2-item", "G-single"),
        )
        for model, programs in {
            "strict-serializable": {
                "txn.py strict-serializable": VALID,
                "txn.py serializable": "G-single-realtime",
            },
            "serializable": {
                "txn.py serializable": VALID,
                "txn.py snapshot-isolation": write_skew,
                "txn.py read-committed": below_snapshot,
            },
            "snapshot-isolation": {"txn.py snapshot-isolation": VALID},
            "read-committed": {"txn.py read-committed": VALID, "txn.py none": "G1b"},
        }.items()
    },
    f"-w txn-list-append {TXN} read-uncommitted": {"txn.py read-committed": VALID, "txn.py none": "G0"},
}

# Every request has its own client and is sent however slow the machine is, and no bug depends on timing.
REAL_TIME_CASES = {
    "-w unique-ids": {
        "plain_asyncio.py correct": VALID,
        "plain_asyncio.py overlap": "duplicated",
        "plain_node.cjs correct": VALID,
        "plain_node.cjs no-node-id": "duplicated",
    },
    "-w txn-list-append --node-count 1 --key-count 1 --consistency-models serializable": {
        "plain_threads.py correct": VALID,
        "plain_threads.py thread-local": "incompatible-order",
    },
    "-w echo --real-time": {"echo.py correct": VALID, "echo.cjs": VALID},
}


def rows(cases):
    return [
        pytest.param(options, program, anomaly, id=f"{program} {options}")
        for options, programs in cases.items()
        for program, anomaly in programs.items()
    ]


def first_with(request, anomaly, folder, program, options):
    """Test a correct program with one seed, and a wrong one until a seed shows its anomaly."""

    def attempt(seed):
        status, report = synod_test(folder, program, f"{options} --seed {seed}")
        is_shown = anomaly is VALID or anomaly in {found["name"] for found in report["anomalies"]}
        return (status, report) if is_shown else None

    return first_found(request, range(SEED, SEED + 10), attempt)


def assert_verdict(status, report, anomaly):
    assert status == (0 if anomaly is VALID else 1), report["reason"]
    assert anomaly is VALID or anomaly in {found["name"] for found in report["anomalies"]}


@pytest.mark.slow
@pytest.mark.parametrize(("options", "program", "anomaly"), rows(VIRTUAL_TIME_CASES))
def test_deterministic_program(folder, options, program, anomaly, monkeypatch, request):
    # The second run costs as much as the first. The correct programs and `lin_kv.cjs` use every service and fault.
    if anomaly is not VALID and not program.startswith("lin_kv"):
        monkeypatch.setattr(LocalRun, "first_difference", lambda run: None)
    status, report = first_with(request, anomaly, folder, program, f"{COMMON} {options}")
    assert_verdict(status, report, anomaly)
    assert report["deterministic"]


@pytest.mark.slow
def test_a_wrong_read_is_shown_with_the_stale_response_behind_it(folder, capsys, request):
    _, report = first_with(
        request, "out-of-bounds", folder, "g_counter.py stale-read", f"{COMMON} -w g-counter"
    )
    (read,) = report["anomalies"][0]["operations"]
    (stale,) = read["stale_responses"]
    assert (stale["client"], stale["value"]) == (read["node"], str(read["result"]))
    print_report(report, as_json=False)
    assert f"from the stale value {read['result']}, {stale['writes_behind']} write" in capsys.readouterr().out


@pytest.mark.sweep
@pytest.mark.parametrize(("options", "program", "anomaly"), rows(REAL_TIME_CASES))
def test_program_in_real_time(folder, options, program, anomaly):
    status, report = synod_test(folder, program, f"{REAL_TIME} {options}")
    assert_verdict(status, report, anomaly)
    assert not report["deterministic"]
