"""Run the stages of `make test`, `make test-slow`, `make test-seeds` and `make check` in parallel, and print their times.

A failed stage does not stop the others. Its output is printed; the output of every stage is in `.build/stages/`.
The processes that a stage starts are terminated when it ends, or when this program is interrupted.
Arguments select stages, along with their prerequisites. The Makefile or `uv run --group test` creates .venv first.
`--resume` continues the last run of these stages: first the tests that failed, then whatever has not passed yet.
`--shard` runs one of the parts of `make test-seeds`.
"""

from __future__ import annotations

import argparse
import json
import os
import re
import runpy
import signal
import subprocess
import sys
import threading
import time
import uuid
from collections import Counter
from dataclasses import dataclass, field, replace
from pathlib import Path

CPUS = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
WORKERS = min(CPUS + 1, 8)
"""One more than the CPUs, because many tests wait for a server. The limit bounds memory: each has its own browser."""
LOGS = Path(".build/stages")
DURATIONS, STAGE_TIMES = "durations.jsonl", "stages.jsonl"
BIN = ".venv/bin/"
MARK = "STAGE_MARK"
"""Environment variable that identifies a stage's processes, even those that have moved to another session."""
GRACE_S = 10
PROGRESS_S = 120 if os.environ.get("CI") else 15
QUICK, STATIC, SLOW, WIDE = TARGETS = "test", "check", "test-slow", "test-seeds"
LEFT_OUT = """Skipped by make test:
  make check      linters and type checkers
  make test-slow  slow tests, and those that need Chromium or PostgreSQL (make test-tools installs both), Go or ../shared
"""
BUILDS = ("front end", "manual", "lessons", "go", "etcd")
"""Stages that bring files up to date. A resumed run repeats them, because a fix may have changed their sources."""
RESUME_PLUGIN = "tests.resume"
SHARDS = range(1, 11)
VITEST = [sys.executable, "-m", "app.environment.builds", "npm", "run", "test", "--"]
STATEMENTS, LAYOUT = "statements/stories", "layout/layout"
SEED = 1
"""Fixes the order of the tests and of their sets, so that a failure can be repeated. Plain `pytest` draws new seeds."""


@dataclass
class Stage:
    """A named command.

    after:     stages that must pass first; otherwise this one is not run.
    waits_for: stages that must end first if they are selected, with any outcome.
    quiet_s:   the stage is stopped and fails after this many seconds without output.
    targets:   the make targets that run it when no stage is named.
    options:   more arguments, which differ between a run and its continuation.
    """

    name: str
    command: list[str]
    after: tuple[str, ...] = ()
    waits_for: tuple[str, ...] = ()
    quiet_s: float = 1_000
    targets: tuple[str, ...] = (QUICK,)
    options: tuple[str, ...] = ()
    outcome: str = "waiting"
    seconds: float = 0.0
    output: str = ""
    mark: str = field(default_factory=lambda: uuid.uuid4().hex)
    tests: dict[str, int] = field(default_factory=dict)

    @property
    def log(self) -> Path:
        return LOGS / f"{self.name.replace(' ', '-')}.log"

    @property
    def receipt(self) -> Path:
        """The file that has the stage's `selection`, if its last run passed."""
        return self.log.with_suffix(".passed")

    @property
    def outcomes(self) -> Path:
        """The file in which tests/resume.py records the stage's tests."""
        return self.log.with_suffix(".outcomes")

    @property
    def selection(self) -> str:
        """What the stage runs, which depends on the make targets."""
        return " ".join(self.command)


def pytest(markers: str, *arguments: str, workers: int = WORKERS) -> list[str]:
    """Return the command that runs tests from one queue of modules, in the order that tests/conftest.py gives."""
    return [
        *(
            sys.executable,
            "-m",
            "pytest",
            "-q",
            f"--randomly-seed={SEED}",
            "-p",
            RESUME_PLUGIN,
            "-m",
            markers,
        ),
        *("-n", str(workers), "--dist", "loadfile", "--no-loadscope-reorder"),
        *("-p", "tests.durations", f"--record-durations={LOGS / DURATIONS}", *arguments),
    ]


def inventory_modules() -> list[str]:
    """Return the modules that have inventory tests. Collecting all modules would take longer than running these."""
    modules = sorted(Path("tests").rglob("test_*.py"))
    return [str(path) for path in modules if b"mark.inventory" in path.read_bytes()]


def early_stages() -> list[Stage]:
    """Return the builds, and the inventories, which start as soon as they can."""
    return [
        Stage("front end", ["make", "build"], targets=()),
        Stage("manual", ["make", "manual"], targets=(SLOW, WIDE)),
        Stage("lessons", ["make", "lessons"], targets=(SLOW, WIDE)),
        Stage(
            "inventories",
            pytest("inventory and not wide", *inventory_modules(), workers=min(CPUS, WORKERS)),
            after=("front end", "manual", "lessons"),
            targets=(SLOW,),
        ),
        Stage("go", [".ci/go.sh"], targets=(SLOW, WIDE)),
        Stage("etcd", [".ci/etcd_raft.sh", "--only-in-ci"], targets=(SLOW,)),
    ]


def analysis_stages() -> list[Stage]:
    """Return the linters and type checkers, except Ruff, which is fast enough to run first."""
    return [
        Stage("svelte-check", [".ci/npm.sh", "run", "check"], targets=(STATIC,)),
        Stage("lint", [".ci/npm.sh", "run", "lint"], targets=(STATIC,)),
        Stage("mypy", [f"{BIN}mypy"], targets=(STATIC,)),
        *(
            Stage(
                f"mypy {platform}",
                [f"{BIN}mypy", "--platform", platform, "--cache-dir", f".mypy_cache/{platform}"],
                targets=(SLOW,),
            )
            for platform in ("win32", "darwin")
        ),
        Stage("actionlint", [".ci/actionlint.sh"], waits_for=("go",), targets=(STATIC,)),
        Stage("imports", [f"{BIN}lint-imports", "--no-logo"], targets=(STATIC,)),
        Stage("deptry", [f"{BIN}deptry", "."], targets=(STATIC,)),
    ]


def stories(file: str, seeds: str) -> list[str]:
    """Return the command that plays seeded stories. It reports each one, because a silent stage is stopped."""
    return ["env", f"STORY_SEEDS={seeds}", *VITEST, file, "--reporter=verbose"]


def shard_stages(shard: int) -> list[Stage]:
    """Return the stages of one part of `make test-seeds`. Every part has a sample of each kind of seed."""

    def seeds(first: int, count: int) -> str:
        return f"{first + (shard - 1) * count}-{first + shard * count - 1}"

    tests = pytest("wide", f"--shard={shard}/{len(SHARDS)}")
    actions = Stage("stage seeds", ["env", "STAGE_SEEDS=12", *VITEST, "stage_actions"], targets=(WIDE,))
    return [
        *[actions] * (shard == SHARDS[-1]),
        Stage(f"statements-{shard}", stories(STATEMENTS, seeds(90_000, 100)), targets=(WIDE,)),
        Stage(f"layout-{shard}", stories(LAYOUT, f"{seeds(0, 4)},{seeds(80_000, 20)}"), targets=(WIDE,)),
        Stage(f"seeds-{shard}", tests, after=BUILDS[:1], waits_for=BUILDS[1:], targets=(WIDE,)),
    ]


def all_stages(targets: set[str]) -> list[Stage]:
    """Return the stages in the order in which they start. The make targets decide which tests they select."""
    markers = (
        "not wide" + ("" if QUICK in targets else " and slow") + ("" if SLOW in targets else " and not slow")
    )
    built, tools = BUILDS[:1], BUILDS[1:]
    projects = [*["--project=quick"] * (QUICK in targets), *["--project=slow*"] * (SLOW in targets)]
    # The quick tests need no build, and rarely wait.
    needs, workers = (built, WORKERS) if SLOW in targets else ((), min(CPUS, WORKERS))
    return [
        Stage("ruff", [f"{BIN}ruff", "check", "."], targets=(STATIC,)),
        Stage("format", [f"{BIN}ruff", "format", "--check", "."], targets=(STATIC,)),
        *early_stages(),
        Stage("vitest", [*VITEST, *projects], after=needs, targets=(QUICK, SLOW)),
        *analysis_stages(),
        Stage("tests", pytest(f"{markers} and not inventory"), after=built, waits_for=tools, targets=(SLOW,)),
        Stage(
            "pytest",
            pytest(markers, "--ignore", "tests/browser", workers=workers),
            after=needs,
            waits_for=tools,
            targets=() if SLOW in targets else (QUICK,),
        ),
        Stage(
            "browser", pytest("not wide", "tests/browser"), after=("manual", "lessons", *built), targets=()
        ),
        Stage("statements", stories(STATEMENTS, os.environ.get("STORY_SEEDS", "100-199")), targets=()),
        Stage("layout", stories(LAYOUT, os.environ.get("STORY_SEEDS", "0-35")), targets=()),
        *(stage for shard in SHARDS for stage in shard_stages(shard)),
    ]


def argument_parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument(
        "--since", type=float, default=time.time(), help="start of the set-up, as a Unix time"
    )
    parser.add_argument("--target", action="append", choices=TARGETS, help=f"default: {QUICK}")
    parser.add_argument("--resume", action="store_true", help="skip what passed in the last run")
    parser.add_argument(
        "--maxfail", type=int, default=5, help="failures that end a pytest stage; 0: no limit"
    )
    parser.add_argument("--shard", type=int, choices=SHARDS, help="run only this part of the seeds")
    parser.add_argument("names", nargs="*", metavar="STAGE")
    return parser


def main() -> int:
    parser = argument_parser()
    arguments = parser.parse_args()
    setup = Stage("set-up", [], outcome="passed", seconds=time.time() - arguments.since)
    targets = set(arguments.target or [QUICK])
    stages = select_stages(arguments.names, targets, parser)
    if arguments.shard:
        stages = in_shard(stages, arguments.shard)
    LOGS.mkdir(parents=True, exist_ok=True)
    for stage in stages:
        if RESUME_PLUGIN in stage.command:
            stage.options = (f"--maxfail={arguments.maxfail}", f"--outcomes={stage.outcomes}")
    if arguments.resume:
        stages = resumed(stages)
    else:
        forget(stages)
    record_time(setup)
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    if sys.platform != "win32":
        signal.signal(signal.SIGHUP, signal.default_int_handler)
    try:
        Runner(stages).run()
    except KeyboardInterrupt:
        return 130
    if targets == {QUICK}:
        print(f"\n{LEFT_OUT}", end="")
    report([setup, *stages], time.time() - arguments.since)
    return int(any(stage.outcome != "passed" for stage in stages))


def select_stages(names: list[str], targets: set[str], parser: argparse.ArgumentParser) -> list[Stage]:
    stages = all_stages(targets)
    by_name = {stage.name: stage for stage in stages}
    for name in names:
        if name not in by_name:
            parser.error(f"unknown stage {name!r}; available: {', '.join(by_name)}")
    selected = set(names or [stage.name for stage in stages if targets & set(stage.targets)])
    for stage in reversed(stages):
        if stage.name in selected:
            selected.update(stage.after)
    return [stage for stage in stages if stage.name in selected]


def in_shard(stages: list[Stage], shard: int) -> list[Stage]:
    """Leave out the stages of the other shards."""
    others = {stage.name for other in SHARDS if other != shard for stage in shard_stages(other)}
    return [stage for stage in stages if stage.name not in others]


def record_time(stage: Stage) -> None:
    """Append a stage's wall time to the records that tests/durations.py reads."""
    with (LOGS / STAGE_TIMES).open("a", encoding="utf-8") as file:
        file.write(json.dumps({"stage": stage.name, "wall_s": round(stage.seconds, 1)}) + "\n")


def forget(stages: list[Stage]) -> None:
    """Remove the records of the last run of these stages."""
    (LOGS / DURATIONS).unlink(missing_ok=True)
    (LOGS / STAGE_TIMES).unlink(missing_ok=True)
    for stage in stages:
        stage.receipt.unlink(missing_ok=True)
        stage.outcomes.unlink(missing_ok=True)


def resumed(stages: list[Stage]) -> list[Stage]:
    """Return the stages that continue the last run: the builds, the tests that failed, and what has not passed."""
    builds = [stage for stage in stages if stage.name in BUILDS]
    retries, rest = [], []
    for stage in [stage for stage in stages if stage.name not in BUILDS]:
        if has_failed_tests(stage):
            retry = replace(stage, name=f"{stage.name} again", mark=uuid.uuid4().hex)
            retry.options += ("--only=failed",)
            retries.append(retry)
            stage.waits_for += (retry.name,)
        if stage.receipt.exists() and stage.receipt.read_text() == stage.selection:
            print(f"passed  {stage.name:<13} in an earlier run")
        else:
            stage.options += ("--only=new",) * (RESUME_PLUGIN in stage.command)
            rest.append(stage)
    return [*builds, *retries, *rest]


def has_failed_tests(stage: Stage) -> bool:
    """Return whether the latest outcome of one of the stage's tests is a failure."""
    return "failed" in runpy.run_path("tests/resume.py")["read_outcomes"](stage.outcomes).values()


class Runner:
    """Starts stages in order, as soon as a CPU is free and their prerequisites have passed."""

    def __init__(self, stages: list[Stage]) -> None:
        self.stages = stages
        self.change = threading.Condition()
        self.free = CPUS
        self.interrupted = False

    def run(self) -> None:
        try:
            self.run_all()
        except KeyboardInterrupt:
            self.interrupted = True
            print("\nstopping ...", flush=True)
            for stage in self.stages:
                end(stage)
            raise

    def run_all(self) -> None:
        with self.change:
            while any(stage.outcome in {"waiting", "running"} for stage in self.stages):
                stage = self.next_ready()
                if stage is None:
                    running = [one for one in self.stages if one.outcome == "running"]
                    if running and not self.change.wait(PROGRESS_S):
                        print("running", ", ".join(map(progress, running)), flush=True)
                    continue
                stage.outcome = "running"
                self.free -= 1
                stage.log.write_text("")
                threading.Thread(target=self.perform, args=(stage,), daemon=True).start()

    def next_ready(self) -> Stage | None:
        outcomes = {stage.name: stage.outcome for stage in self.stages}
        for stage in self.stages:
            if stage.outcome != "waiting":
                continue
            needs = [outcomes[name] for name in stage.after]
            if any(outcome in {"FAILED", "not run"} for outcome in needs):
                stage.outcome = outcomes[stage.name] = "not run"
            elif self.free and not {"waiting", "running"} & {*needs, *map(outcomes.get, stage.waits_for)}:
                return stage
        return None

    def perform(self, stage: Stage) -> None:
        started = time.monotonic()
        try:
            passed = execute(stage)
        except OSError as error:
            passed, stage.output = False, str(error)
        if self.interrupted:
            return
        stage.seconds = time.monotonic() - started
        stage.tests = counts(stage.output)
        if passed:
            stage.receipt.write_text(stage.selection)
        with self.change:
            stage.outcome = "passed" if passed else "FAILED"
            self.free += 1
            record_time(stage)
            print(
                f"{stage.outcome}  {stage.name:<13} {stage.seconds:6.1f} s  {summary_line(stage.output)}",
                flush=True,
            )
            if not passed:
                print(indented(stage.output), flush=True)
            self.change.notify()


def execute(stage: Stage) -> bool:
    """Run a stage until it exits or stops producing output. Return whether it passed."""
    log = stage.log
    environment = {**os.environ, "NO_COLOR": "1", "COLUMNS": "120", MARK: stage.mark}
    environment["PYTHONHASHSEED"] = str(SEED)
    if sys.platform == "win32":
        environment["PYTHONUTF8"] = "1"  # Many tests read their files without naming the encoding.
    with log.open("w") as sink:
        process = subprocess.Popen(
            [*stage.command, *stage.options],
            stdin=subprocess.DEVNULL,
            stdout=sink,
            stderr=subprocess.STDOUT,
            env=environment,
            start_new_session=True,
        )
        written, since = 0, time.monotonic()
        while (status := poll_exit(process)) is None and time.monotonic() - since < stage.quiet_s:
            if (size := log.stat().st_size) != written:
                written, since = size, time.monotonic()
        end(stage)
        # Without /proc, `end` finds nothing. The process group can still be killed.
        if process.poll() is None:
            if sys.platform == "win32":
                subprocess.run(["taskkill", "/F", "/T", "/PID", str(process.pid)], capture_output=True)
            else:
                os.killpg(process.pid, signal.SIGKILL)
            process.wait()
        if status is None:
            sink.write(f"\nstopped: it had printed nothing for {stage.quiet_s:g} s\n")
    stage.output = log.read_text("utf-8", errors="replace")
    return status == 0


def poll_exit(process: subprocess.Popen[bytes]) -> int | None:
    """Wait up to a second and return the exit status, or None if the process is still running."""
    try:
        return process.wait(1)
    except subprocess.TimeoutExpired:
        return None


def end(stage: Stage) -> None:
    """Terminate a stage's remaining processes: with SIGTERM, so that a database can shut down, then with SIGKILL."""
    grace_until = time.monotonic() + GRACE_S
    while remaining := processes_of(stage):
        number = signal.SIGTERM if time.monotonic() < grace_until else signal.SIGKILL
        for pid in remaining:
            try:
                os.kill(pid, number)
            except ProcessLookupError:
                pass
        time.sleep(0.1)


def processes_of(stage: Stage) -> list[int]:
    marker = f"{MARK}={stage.mark}".encode()
    found = []
    for process in Path("/proc").glob("[0-9]*"):
        try:
            if marker in (process / "environ").read_bytes().split(b"\0"):
                found.append(int(process.name))
        except OSError:
            pass  # The process has exited, or belongs to another user.
    return found


def progress(stage: Stage) -> str:
    """Return a running stage's name, with the last percentage that pytest printed."""
    return " ".join(
        [stage.name, *re.findall(r"\[ *(\d+%)\]", stage.log.read_text("utf-8", errors="replace"))[-1:]]
    )


def skip_reasons(output: str) -> Counter[str]:
    """Count the tests that pytest skipped, by reason."""
    reasons: Counter[str] = Counter()
    for count, reason in re.findall(r"^SKIPPED \[(\d+)\] \S+ (.*)$", output, re.MULTILINE):
        reasons[reason] += int(count)
    return reasons


def summary_line(output: str) -> str:
    """Return a test runner's summary line, such as `12 passed in 0.31s`."""
    lines = [line.strip() for line in output.splitlines() if re.search(r"\d+ (passed|failed)\b", line)]
    return lines[-1].strip("= ") if lines else ""


def counts(output: str) -> dict[str, int]:
    """Parse the numbers of passed, failed and skipped tests from pytest's summary line."""
    line = summary_line(output)
    if not re.search(r" in [\d.]+s", line):
        return {}
    return {word: int(number) for number, word in re.findall(r"(\d+) (passed|failed|error|skipped)", line)}


def failed_tests(output: str) -> list[str]:
    """Return the failures that pytest or vitest reported, and pytest's failing lines, without duplicates."""
    named = re.findall(r"^(?:FAILED| *FAIL|ERROR) +(\S.*)$", output, re.MULTILINE)
    # A leak fails whichever test runs when it is collected, so the test's name does not identify it.
    leaks = re.findall(r"^[ |E]+(ResourceWarning: .*|\S+: Exception ignored in.*)$", output, re.MULTILINE)
    # Only the end of a long output may be kept, and a journey has many assertions.
    lines = re.findall(r"^tests/\S+\.py:\d+:(?: \w+| ?)$", output, re.MULTILINE)
    return list(dict.fromkeys(named + leaks + lines))


def indented(output: str) -> str:
    lines = output.rstrip().splitlines()
    cut = [f"    ... {len(lines) - 400} earlier lines are in {LOGS}"] if len(lines) > 400 else []
    return "\n".join(cut + [f"    {line}" for line in lines[-400:]])


def report(stages: list[Stage], total_s: float) -> None:
    print("\nstage            seconds  outcome\n" + "-" * 60)
    for stage in stages:
        print(
            f"{stage.name:<15} {stage.seconds:8.1f}  {stage.outcome:<8} {summary_line(stage.output)}".rstrip()
        )
    print("-" * 60 + f"\n{'wall time':<15} {total_s:8.1f}\n")
    sums = {
        word: sum(stage.tests.get(word, 0) for stage in stages)
        for word in ("passed", "failed", "error", "skipped")
    }
    failed = sums["failed"] + sums["error"]
    unfinished = [stage.name for stage in stages if stage.outcome != "passed"]
    # A stage that died has counted only the tests before that, so "0 failed" would be wrong.
    if any(sums.values()) and (failed or not unfinished):
        print(f"tests: {sums['passed']} passed, {failed} failed, {sums['skipped']} skipped")
    for stage in stages:
        for reason, count in skip_reasons(stage.output).items():
            print(f"skipped {count}: {reason}")
        for name in failed_tests(stage.output) if stage.outcome == "FAILED" else []:
            print(f"failed: {name[:200]}")
    if unfinished:
        print(f"FAILED: these stages did not pass: {', '.join(unfinished)}")


if __name__ == "__main__":
    sys.stdout.reconfigure(errors="replace")  # On Windows, a pipe cannot encode all of a test's output.
    sys.exit(main())
