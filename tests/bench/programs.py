"""The speed of `synod test` in deterministic mode: a five-node broadcast at rate 10. The target is 20.

The figure is virtual time divided by wall time, including the start of the processes and the check. It counts only the
time under load, not the idle 10 s before the final reads. Go is compiled beforehand, and left out if it is not in PATH.
"""

from __future__ import annotations

import shutil
import sys
import time
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from msgspec.structs import replace

from app.nodes.cluster.settings import Settings
from app.nodes.harness.local import LocalRun
from app.nodes.harness.options import Program, TestOptions
from app.nodes.harness.wasm.build import prepare
from app.vocabulary.ids import SECOND
from tests.bench.measure import Row, rates
from tests.nodes.rig import install

LOAD_S = 20


def run_test(options: TestOptions) -> int:
    """Run one test, and return its virtual seconds under load."""
    verdict = LocalRun(options, 1).finish().observer.verdict
    assert verdict is not None
    assert verdict.code == "workload-valid"
    return LOAD_S


def run() -> list[Row]:
    """Measure with and without partitions."""
    with TemporaryDirectory() as folder:
        program = Program((sys.executable, "broadcast.py", "correct"), str(install(Path(folder))))
        options = TestOptions(
            program, Settings("broadcast", 5), time_limit_us=LOAD_S * SECOND, per_1000_s=10_000
        )
        cases = {"broadcast": options, "broadcast, partitions": replace(options, nemeses=("partition",))}
        if shutil.which("go"):
            go = prepare(Program((str(Path(folder, "go")), "correct"), folder))
            cases |= {f"Go {name}": replace(case, program=go) for name, case in cases.items()}
        work = {name: partial(run_test, case) for name, case in cases.items()}
        results = rates(work, clock=time.perf_counter)
    return [
        Row("programs", name, speed, "virtual s/s", speed, "real time") for name, speed in results.items()
    ]
