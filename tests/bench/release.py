"""Compare the main benchmarks with the last release: `python -m tests.bench.release [NAME ...]`.

Exits with status 1 if a cost is at least 20% higher than in the release, both at first and when measured again.
"""

from __future__ import annotations

import argparse
import compileall
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import NamedTuple

from app import ROOT

RELEASE = "0edf9801"
ROUNDS = 3
RATIO_MAX = 1.2


class Cost(NamedTuple):
    """A measurement for which less is better.

    Attributes:
        resolution: Differences up to this size are noise, whatever their ratio.
    """

    value: float
    unit: str
    resolution: float = 0


Probe = Callable[[Path], Mapping[str, Cost]]
"""Measures a checkout once, and returns its costs by name."""


class Comparison(NamedTuple):
    """The medians of one cost. `ratio` is the median of the rounds' ratios, since load on the machine changes."""

    what: str
    current: Cost
    released: Cost
    ratio: float

    @property
    def is_worse(self) -> bool:
        return self.ratio >= RATIO_MAX and self.current.value - self.released.value > self.current.resolution


def compare(probe: Probe, current: Path, released: Path, rounds: int) -> list[Comparison]:
    """Measure both checkouts in each round, and alternate which comes first."""
    samples: dict[Path, list[Mapping[str, Cost]]] = {current: [], released: []}
    for number in range(rounds):
        for checkout in (released, current) if number % 2 else (current, released):
            samples[checkout].append(probe(checkout))
    comparisons = []
    for what in samples[current][0]:
        now, then = ([costs[what] for costs in samples[checkout]] for checkout in (current, released))
        ratio = statistics.median(one.value / other.value for one, other in zip(now, then, strict=True))
        comparisons.append(Comparison(what, statistics.median_low(now), statistics.median_low(then), ratio))
    return comparisons


def find_regressions(probe: Probe, current: Path, released: Path, rounds: int = ROUNDS) -> list[str]:
    """Print the comparisons, and return the names of the costs that are worse in two separate measurements."""
    suspects = []
    for comparison in compare(probe, current, released, rounds):
        suspects += [comparison.what] * comparison.is_worse
        print_row(comparison, "measuring again" * comparison.is_worse)
    regressions = []
    for comparison in compare(probe, current, released, rounds) if suspects else ():
        if comparison.what in suspects:
            regressions += [comparison.what] * comparison.is_worse
            print_row(comparison, "WORSE" if comparison.is_worse else "not confirmed")
    return regressions


def print_row(comparison: Comparison, note: str) -> None:
    what, current, released, ratio = comparison
    figures = f"{current.value:>10,.2f} {released.value:>10,.2f} {current.unit:<9} {ratio:5.2f}"
    print(f"{what:<44} {figures}  {note}".rstrip(), flush=True)


def unpack(commit: str, folder: Path) -> bool:
    """Unpack a commit into a directory. Return False if the Git history lacks it."""
    archive = subprocess.run(["git", "archive", commit], cwd=ROOT, capture_output=True)
    if archive.returncode == 0:
        subprocess.run(["tar", "-x", "-C", folder], input=archive.stdout, check=True)
    return archive.returncode == 0


def main() -> int:
    """Run the selected benchmarks, or all of them, and return the exit status."""
    from tests.bench.probes import PROBES

    parser = argparse.ArgumentParser(prog="make bench-release", description=__doc__)
    parser.add_argument("names", nargs="*", metavar="NAME", help=f"{', '.join(PROBES)} (default: all)")
    parser.add_argument("--release", default=RELEASE, metavar="COMMIT", help="default: %(default)s")
    parser.add_argument("--rounds", type=int, default=ROUNDS, choices=range(1, 100), metavar="N")
    args = parser.parse_args()
    if unknown := [name for name in args.names if name not in PROBES]:
        parser.error(f"unknown benchmark {unknown[0]!r}; available: {', '.join(PROBES)}")
    with tempfile.TemporaryDirectory() as folder:
        released = Path(folder)
        if not unpack(args.release, released):
            parser.error(f"the Git history lacks commit {args.release}; try `git fetch --unshallow`")
        for checkout in (ROOT, released):
            compileall.compile_dir(checkout / "app", quiet=1)
        print(f"{'Less is better':<44} {'current':>10} {args.release:>10} {'':<9} ratio", flush=True)
        regressions = [
            what
            for name in args.names or PROBES
            for what in find_regressions(PROBES[name], ROOT, released, args.rounds)
        ]
    print(f"\nAt least {RATIO_MAX - 1:.0%} worse than {args.release}: {'; '.join(regressions) or 'nothing'}")
    return int(bool(regressions))


if __name__ == "__main__":
    sys.exit(main())
