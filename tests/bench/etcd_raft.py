"""Five nodes of etcd's Raft library at rate 10, under partitions and kills. It needs Linux, Go and the library.

The benchmark divides the time under load by the CPU time of Synod and the nodes. The target is
at most 20% more CPU time with state reports. Reports also guide the nemesis, so both variants replay one schedule.

`python -m tests.bench.etcd_raft VARIANT FIRST_SEED LAST_SEED` prints the verdicts of many seeds instead. See
`tests/nodes/programs/etcd` for the variants.
"""

from __future__ import annotations

import os
import sys
import time
from collections import Counter, defaultdict
from pathlib import Path
from tempfile import TemporaryDirectory

from msgspec.structs import replace

from app.nodes.harness.local import LocalRun
from app.nodes.harness.options import Program
from app.nodes.harness.wasm import fork_server
from app.vocabulary.ids import SECOND
from tests.bench.measure import ROUNDS, Row
from tests.nodes.etcd import MISSING, build_etcd, etcd_options, verdict_code

LOAD_S = 20


def nodes_cpu_s(program: Program) -> float:
    """Return the CPU time of a program's fork server and its finished nodes."""
    server = fork_server._server(program.module, ("node", *program.arguments[1:]))
    fields = Path(f"/proc/{server._process.pid}/stat").read_text().rpartition(")")[2].split()
    return sum(map(int, fields[11:15])) / os.sysconf("SC_CLK_TCK")


def run() -> list[Row]:
    """Measure with and without reports, in alternation."""
    with TemporaryDirectory() as folder:
        if sys.platform != "linux" or (module := build_etcd(Path(folder))) is None:
            return []
        timing = {"time_limit_us": LOAD_S * SECOND, "nemesis_interval_us": 10 * SECOND}
        cases = {name: replace(etcd_options(module, name), **timing) for name in ("silent", "correct")}
    spent_s: dict[str, float] = defaultdict(float)
    for seed in range(1, ROUNDS + 1):
        script = None
        for name, options in cases.items():
            own_s, nodes_s = time.process_time(), nodes_cpu_s(options.program)
            test = LocalRun(options, seed, script).finish()
            own_s, nodes_s = time.process_time() - own_s, nodes_cpu_s(options.program) - nodes_s
            assert verdict_code(test) == "workload-valid"
            script = test.driver.steps
            spent_s[name] += own_s + nodes_s
            spent_s[f"{name} nodes"] += nodes_s
    silent, reporting = (ROUNDS * LOAD_S / spent_s[name] for name in cases)
    return [
        Row("etcd_raft", "without reports", silent, "virtual s/CPU s", silent, "real time"),
        Row("etcd_raft", "with reports", reporting, "virtual s/CPU s", reporting / silent, "without reports"),
        Row("etcd_raft", "CPU time in the nodes", 100 * spent_s["silent nodes"] / spent_s["silent"], "%"),
    ]


def print_verdicts(variant: str, first_seed: int, last_seed: int) -> None:
    with TemporaryDirectory() as folder:
        options = etcd_options(build_etcd(Path(folder)) or sys.exit(MISSING), variant)
    counts: Counter[str] = Counter()
    for seed in range(first_seed, last_seed + 1):
        counts[code := verdict_code(LocalRun(options, seed).finish())] += 1
        if code != "workload-valid":
            print(f"seed {seed}: {code}", flush=True)
    print(dict(counts))


if __name__ == "__main__":
    print_verdicts(sys.argv[1], int(sys.argv[2]), int(sys.argv[3]))
