"""What if: the CPU of one row, the waits for a long run, and how often its verdict is wrong on real simulations.

`python -m tests.bench.verdicts` measures only the times, in under a minute.
"""

from __future__ import annotations

import time

from app.experiments.repeat.change import Change
from app.experiments.repeat.judgement import ADDED_SEEDS_FACTOR, SEEDS_MIN, Judgement
from app.experiments.repeat.plan import SEEDS
from tests.bench.measure import Row
from tests.bench.servers import idle_server
from tests.bench.what_if import POLL_S, cpu_s, summarise
from tests.support.repetition import WhatIf, kill, scripted

TRIALS = 60
HALVED_TIMEOUT = Change({"election_timeout": "1.5s-2.5s"})
IRRELEVANT = Change({"compute_nodes": 2})


def run() -> list[Row]:
    times = time_rows()
    false_verdicts, missed = count_errors(TRIALS)
    return [
        *times,
        Row("verdicts", "an irrelevant change is better or worse", false_verdicts, f"of {TRIALS}"),
        Row("verdicts", "a halved election timeout is not better", missed, f"of {TRIALS}"),
    ]


def time_rows() -> list[Row]:
    return [
        Row("verdicts", "one row, for a kill at 40 s of one minute", row_cpu_s(), "s of CPU"),
        *traffic_rows(),
    ]


def traffic_rows() -> list[Row]:
    """Measure a list for a kill after ten minutes of traffic. The targets are 5 s and 15 s on two cores."""
    with idle_server() as server:
        assert server.process is not None
        name = server.create_run(scenario="explore", seed=1)
        path = f"/api/v1/runs/{name}"
        for command, length_s in (
            ({"type": "set-background", "on": True}, 600),
            ({"type": "kill-node", "node": "s1"}, 10),
        ):
            server.request("POST", f"{path}/commands", {"id": str(length_s), "command": command})
            server.play_for(name, length_s)
        summarise(server, name)
        started_s, started_cpu_s = time.perf_counter(), cpu_s(server.process.pid)
        status = server.request("POST", f"{path}/remedies", {})
        while not any(row["verdict"] for row in status["rows"]):
            assert status["state"] == "running", status
            time.sleep(POLL_S)
            status = server.request("GET", f"{path}/remedies/{status['id']}")
        what = "ten minutes of traffic: first verdict"
        return [
            Row("verdicts", what, time.perf_counter() - started_s, "s"),
            Row("verdicts", f"{what}, CPU", cpu_s(server.process.pid) - started_cpu_s, "s of CPU"),
        ]


def row_cpu_s() -> float:
    """Call this once in a process, because trials are cached."""
    original = scripted([kill(40)], 60)
    started_s = time.process_time()
    assert WhatIf(original).compare(HALVED_TIMEOUT).verdict == "better"
    return time.process_time() - started_s


def count_errors(trials: int) -> tuple[int, int]:
    """Count the false verdicts and the missed remedies. Each trial has seeds of its own."""
    what_if = WhatIf(scripted([kill(40)], 52, {"compute_nodes": 1}), settles=False)
    false_verdicts = missed = 0
    for trial in range(trials):
        first = 1 + trial * ADDED_SEEDS_FACTOR * SEEDS
        false_verdicts += _compare(what_if, IRRELEVANT, first).verdict in ("better", "worse", "mixed")
        missed += _compare(what_if, HALVED_TIMEOUT, first).verdict != "better"
    return false_verdicts, missed


def _compare(what_if: WhatIf, change: Change, first: int) -> Judgement:
    """Stop early or add seeds, as a list does."""
    judgement: Judgement = what_if.compare(change, SEEDS_MIN, first)
    while (count := judgement.next_count(SEEDS, ADDED_SEEDS_FACTOR * SEEDS)) > len(judgement.pairs):
        judgement = what_if.compare(change, count, first)
    return judgement


if __name__ == "__main__":
    print(*time_rows(), sep="\n")
