"""`python -m tests.soak`: an hour of mishaps, by default; what was lost, or that nothing was."""

from __future__ import annotations

import argparse
import shutil
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path
from random import Random
from statistics import median

import psycopg

from tests.postgres import rig
from tests.soak.mishaps import POSTGRES, SQLITE, Mishap
from tests.soak.soak import Outcome, on_postgres, on_sqlite, soak


def main() -> int:
    """The exit status: 0 if nothing acknowledged was lost."""
    parser = argparse.ArgumentParser(prog="make soak", description=__doc__)
    parser.add_argument("--minutes", type=float, default=60.0)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--speed", type=float, default=1.0)
    parser.add_argument("--database", choices=("sqlite", "postgres"), default="sqlite")
    chosen = parser.parse_args()
    chance = Random(chosen.seed)
    until_s = time.monotonic() + 60 * chosen.minutes
    kinds = SQLITE if chosen.database == "sqlite" else POSTGRES

    def mishaps() -> Iterator[Mishap]:
        while time.monotonic() < until_s:
            yield chance.choice(kinds)

    def tell(line: str) -> None:
        print(line, flush=True)

    folder = Path(tempfile.mkdtemp(prefix="synod-soak-"))
    try:
        if chosen.database == "sqlite":
            with on_sqlite(folder) as stage:
                outcome = soak(stage, chance, mishaps, tell=tell, speed=chosen.speed)
        else:
            programs = rig.binaries()
            if programs is None:
                print(rig.HOW_TO_GET_IT, file=sys.stderr)
                return 2
            postgres = rig.start(programs)
            try:
                with psycopg.connect(postgres.url(), autocommit=True) as admin:
                    admin.execute("CREATE DATABASE soak")
                with on_postgres(folder, postgres, postgres.url("soak")) as stage:
                    outcome = soak(stage, chance, mishaps, tell=tell, speed=chosen.speed)
            finally:
                rig.stop(programs, postgres)
    except AssertionError as lost:
        print(f"LOST: {lost}\nWhat the server said is in {folder / 'server.log'}.", file=sys.stderr)
        return 1
    print(summary(outcome))
    shutil.rmtree(folder)
    return 0


def summary(outcome: Outcome) -> str:
    """What a soak has seen, in a few lines."""
    kinds = ", ".join(f"{count} {name}" for name, count in sorted(outcome.mishaps.items()))
    return (
        f"nothing lost: {outcome.acknowledged:,} commands acknowledged, {outcome.refused:,} refused, "
        f"{outcome.asked_again:,} times asked again\n"
        f"{sum(outcome.mishaps.values())} mishaps ({kinds})\n"
        f"the run went on after {median(outcome.back_s):.1f} s (median), {max(outcome.back_s):.1f} s (longest); "
        f"{outcome.entries:,} entries, executed again with the same result\n"
        f"{outcome.kubernetes}"
    )


if __name__ == "__main__":
    sys.exit(main())
