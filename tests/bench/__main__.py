"""Run benchmarks, print a table and write the results as JSON: `python -m tests.bench [NAME ...] [--json FILE]
[--docs]`.
"""

from __future__ import annotations

import argparse
import gc
import importlib
import json
import platform
import sys
from dataclasses import asdict
from pathlib import Path

from tests.bench.docs_table import python_build, update_docs
from tests.bench.measure import Row

BENCHES = (
    "loop", "decisions", "instructions", "worlds", "recording", "frames",
    "search", "checking", "scheduling", "trace", "page", "watchers", "protocols", "room", "applying",
    "classroom", "importing", "programs", "etcd_raft", "limits", "failover", "following", "what_if", "verdicts",
    "old_run", "ranges", "exporting", "downloads", "site",
    "history", "measuring", "services", "deleting", "traffic", "first_start", "editing",
)  # fmt: skip


def main() -> int:
    """Run the selected benchmarks, or all of them."""
    parser = argparse.ArgumentParser(prog="make bench", description=__doc__)
    parser.add_argument(
        "names", nargs="*", metavar="NAME", help=f"benchmarks to run: {', '.join(BENCHES)} (default: all)"
    )
    parser.add_argument(
        "--json", type=Path, default=Path(".build/bench.json"), help="output file for the results"
    )
    parser.add_argument("--docs", action="store_true", help="update the comparison table in the docs")
    args = parser.parse_args()
    unknown = [name for name in args.names if name not in BENCHES]
    if unknown:
        parser.error(f"unknown benchmark {unknown[0]!r}; available: {', '.join(BENCHES)}")
    rows: list[Row] = []
    for name in args.names or BENCHES:
        gc.collect()
        results = importlib.import_module(f"tests.bench.{name}").run()
        rows += results
        for row in results:
            print(format_row(row), flush=True)
    args.json.parent.mkdir(parents=True, exist_ok=True)
    head = {"python": python_build(), "machine": platform.machine()}
    args.json.write_text(json.dumps(head | {"rows": [asdict(row) for row in rows]}, indent=2) + "\n")
    print(f"written to {args.json}")
    if args.docs:
        update_docs(rows)
    return 0


def format_row(row: Row) -> str:
    """Format one row of the table."""
    value = f"{row.figure:,.0f}" if row.figure >= 100 else f"{row.figure:,.2f}"
    comparison = f"{row.ratio:6.2f} x {row.peer}" if row.ratio is not None else ""
    return f"{row.bench:<18} {row.what:<34} {value:>12} {row.unit:<16} {comparison}"


if __name__ == "__main__":
    sys.exit(main())
