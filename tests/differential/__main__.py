"""`make differential`: run the comparisons, and exit with status 1 if Synod gives a dangerous or inaccurate answer."""

from __future__ import annotations

import argparse
import shutil
import signal
import sys
from collections import Counter
from pathlib import Path

from app import ROOT
from tests.differential import drains
from tests.differential.api import compare_api
from tests.differential.control_plane import missing_programs
from tests.differential.custom_resources import compare_custom_resources
from tests.differential.etcd import compare_etcd
from tests.differential.pod_security import compare_pod_security
from tests.differential.rbac import compare_rbac
from tests.differential.scheduling import compare_scheduling
from tests.differential.services import compare_services
from tests.differential.zones import compare_zones

LAST_RUN = ROOT / ".build" / "differential" / "drains.json.gz"
RECORDED_DRAINS = 40


def compare_drains(options: argparse.Namespace) -> bool:
    """Print how often each prediction meets each real outcome. Return False if any prediction is falsely safe."""
    if options.replay:
        real = drains.load(options.replay)
    else:
        real = []
        for drain in drains.real_drains(range(options.seed, options.seed + options.drains)):
            real.append(drain)
            if len(real) % drains.CLUSTERS_AT_ONCE == 0:
                print(f"Drained {len(real)} of {options.drains} clusters.", flush=True)
        drains.save(LAST_RUN, real)
    if options.record:
        drains.save(drains.RECORDED, real[:RECORDED_DRAINS])
    counts: Counter[tuple[str, str]] = Counter()
    for drain in real:
        prediction = drain.prediction()
        counts[drain.verdict, prediction.verdict] += 1
        if prediction.verdict != drain.verdict:
            why = " ".join(prediction.unknown or [problem.reason for problem in prediction.problems[:1]])
            print(f"seed {drain.seed}: real {drain.verdict}, predicted {prediction.verdict}. {why}")
    print(f"{len(real)} drains on Kubernetes {real[0].version}")
    for (actual, predicted), count in sorted(counts.items()):
        print(f"  real {actual:<7} predicted {predicted:<8} {count:>4}")
    return not counts["unsafe", "safe"]


COMPARISONS = (
    compare_drains,
    compare_zones,
    compare_scheduling,
    compare_rbac,
    compare_pod_security,
    compare_custom_resources,
    compare_services,
    compare_api,
    compare_etcd,
)


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.differential", description=__doc__)
    parser.add_argument("--drains", type=int, default=200, help="number of clusters to drain")
    parser.add_argument("--zones", type=int, default=80, help="number of clusters that lose a zone")
    parser.add_argument("--failovers", type=int, default=96, help="leaders to kill in each etcd cluster")
    parser.add_argument("--etcd", action="store_true", help="compare only with etcd, without Kubernetes")
    parser.add_argument("--seed", type=int, default=1, help="seed of the first cluster")
    parser.add_argument("--record", action="store_true", help="replace the cases that the test suite checks")
    parser.add_argument("--replay", type=Path, metavar="FILE", help="use the real outcomes of an earlier run")
    options = parser.parse_args()
    if min(options.drains, options.zones) < 1:
        parser.error("--drains and --zones must be at least 1")
    if options.failovers < 2:
        parser.error("--failovers must be at least 2")
    comparisons = (compare_etcd,) if options.etcd else (compare_drains,) if options.replay else COMPARISONS
    missing = [name for name in missing_programs() if name == "etcd" or not options.etcd]
    missing += ["strace"] if compare_etcd in comparisons and not shutil.which("strace") else []
    if missing and not options.replay:
        parser.error(f"not on PATH: {', '.join(missing)}. See tests/differential/README.md.")
    # Unwind on SIGTERM as on Ctrl-C, so that the control plane is stopped.
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    results = [compare(options) for compare in comparisons]
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
