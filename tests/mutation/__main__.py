"""Report how many mutants of the consensus protocols the search kills in a fixed CPU budget."""

from __future__ import annotations

import argparse
import os
import shutil
import subprocess
import sys
import tempfile
import tomllib
from pathlib import Path

from tests.mutation.kill import search
from tests.mutation.mutants import all_mutants

HERE = Path(__file__).parent


def harmless_mutants():
    """Return the reason why each reviewed survivor is harmless."""
    return tomllib.loads((HERE / "harmless.toml").read_text("utf-8"))


def measure(mutants, seconds):
    harmless, killed, excused = harmless_mutants(), 0, 0
    for mutant in mutants:
        code, seeds = search(mutant, seconds)
        killed += bool(code)
        excused += not code and mutant.name in harmless
        result = code or ("harmless" if mutant.name in harmless else "SURVIVED")
        print(f"{result:28}{seeds:5} seeds  {mutant.name}", flush=True)
    print(
        f"Killed {killed} of {len(mutants) - excused} mutants in {seconds:g} s each; {excused} others are harmless."
    )


def measure_commit(commit):
    """Repeat this command on the sources of another commit."""
    with tempfile.TemporaryDirectory() as folder:
        archive = subprocess.check_output(
            ["git", "archive", commit, "app", "tests/__init__.py"], cwd=HERE.parents[1]
        )
        subprocess.run(["tar", "-x", "-C", folder], input=archive, check=True)
        shutil.copytree(HERE, Path(folder, "tests/mutation"))
        command = [sys.executable, "-m", "tests.mutation", *sys.argv[1:], "--commit="]
        subprocess.run(command, cwd=folder, env=os.environ | {"PYTHONPATH": folder}, check=True)


def main():
    parser = argparse.ArgumentParser(prog="python -m tests.mutation", description=__doc__)
    parser.add_argument("--first", type=int, default=0, help="the number of mutants to skip")
    parser.add_argument("--count", type=int, default=100, help="the size of the sample")
    parser.add_argument("--seconds", type=float, default=10, help="CPU time for each mutant")
    parser.add_argument("--match", action="append", help="only mutants whose name contains this text")
    parser.add_argument("--commit", help="measure the search of this commit instead")
    options = parser.parse_args()
    if options.commit:
        measure_commit(options.commit)
        return
    mutants = [one for one in all_mutants() if any(text in one.name for text in options.match or [""])]
    measure(mutants[options.first :][: options.count], options.seconds)


if __name__ == "__main__":
    main()
