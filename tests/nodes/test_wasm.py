"""Go packages and WASI modules run deterministically, within limits."""

import os
import shlex
import subprocess
import sys
from pathlib import Path

import pytest
from msgspec.structs import replace
from wasmtime import wat2wasm

from app.environment.release import ROOT
from app.nodes.cluster.settings import Settings
from app.nodes.harness.local import LocalRun
from app.nodes.harness.options import Program, TestOptions
from app.nodes.harness.wasm import fork_server
from app.nodes.harness.wasm.build import prepare
from app.nodes.harness.wasm.go import build
from app.vocabulary.ids import MS, SECOND
from tests.nodes.rig import synod_test
from tests.nodes.scripted import synod

BROADCAST = "-w broadcast --node-count 3 --time-limit 3 --nemesis"
IDS = "-w unique-ids --node-count 3 --time-limit 2"
MEMORY = '(memory (export "memory") 1)'
RANDOM = '(import "wasi_snapshot_preview1" "random_get" (func $random (param i32 i32) (result i32)))'
RUST_THREAD_PANIC = rf"""
    (import "wasi_snapshot_preview1" "fd_write" (func $write (param i32 i32 i32 i32) (result i32))) {MEMORY}
    (data (i32.const 0) "\08\00\00\00\17\00\00\00failed to spawn thread\n")
    (func (export "_start") (drop (call $write (i32.const 2) (i32.const 0) (i32.const 1) (i32.const 0))) unreachable)
"""


@pytest.fixture(autouse=True)
def in_empty_folder(tmp_path, tmp_path_factory, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(
        "platformdirs.user_cache_path", lambda *_, **__: tmp_path_factory.getbasetemp() / "cache"
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("variant", "options"),
    [
        ("correct", f"{BROADCAST} partition,loss,duplication,reordering,pause"),
        *(
            (variant, f"{IDS} --nemesis kill")
            for variant in ("correct", "crypto", "time-seeded", "timestamp")
        ),
    ],
)
def test_correct_go_program_is_valid_and_repeats(go, folder, variant, options):
    status, report = synod_test(folder, f"go {variant}", options)
    assert (status, report["deterministic"]) == (0, True), report["reason"]


@pytest.mark.slow
def test_a_kill_loses_only_writes_that_were_not_synced(go, folder):
    program = prepare(Program((str(folder / "go"),), str(folder)))
    cluster = TestOptions(
        program,
        Settings("unique-ids", 1, setup_timeout_us=300 * SECOND),
        node_count=1,
        time_limit_us=SECOND,
        per_1000_s=20_000,
        nemeses=("kill",),
        nemesis_interval_us=300 * MS,
    )

    def verdicts(method, seeds):
        options = replace(cluster, program=replace(program, arguments=("go", "file", method)))
        return (LocalRun(options, seed).finish().observer.verdict.status for seed in range(seeds))

    for method in ("append", "o-sync", "rename"):
        assert set(verdicts(method, 4)) == {"valid"}, method
    for method in ("append-no-sync", "rename-no-sync", "reply-first"):
        assert "invalid" in verdicts(method, 20), method


@pytest.mark.slow
@pytest.mark.parametrize(
    ("method", "status"), [("held", 0), ("released", 1), ("sync-map", 1), ("released-with-yield", 1)]
)
def test_handlers_overlap_so_that_a_lock_released_too_early_is_found(go, folder, method, status):
    options = "-w unique-ids --node-count 1 --concurrency 8 --rate 300 --time-limit 1"
    actual, report = synod_test(folder, f"go lock {method}", options)
    assert (actual, report["deterministic"]) == (status, True)
    assert ("cannot find data races" in report["reason"]) == (status == 0)


@pytest.mark.slow
def test_goroutines_sleep_concurrently_in_virtual_time(go, folder):
    _, report = synod_test(folder, "go sleeps", f"{IDS} --concurrency 3n")
    assert 3_000 <= report["latency_ms"]["p50"] <= report["latency_ms"]["max"] < 3_002


@pytest.mark.slow
def test_go_failure_is_shrunk_and_replayed_without_compiling_again(go, folder):
    status, report = synod_test(folder, "go no-retry", f"{BROADCAST} partition --seeds 5 --workers 1")
    assert (status, len(report["steps"])) == (1, 2)
    replayed = synod(*shlex.split(report["reproduce"])[1:])
    assert (replayed.exit_code, replayed.stderr) == (1, "")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("variant", "words"),
    [
        ("panics", "panic: too deep"),
        ("allocates", "fatal error: out of memory"),
        ("starts-process", "WebAssembly (wasip1) has no"),
        ("checks-files FILE", "all file checks passed"),
    ],
)
def test_go_exit_is_explained(go, folder, variant, words):
    status, report = synod_test(folder, f"go {variant}".replace("FILE", str(folder / "echo.py")), IDS)
    assert (status, report["code"]) == (2, "program-exited")
    assert words in report["reason"]


@pytest.mark.slow
def test_go_compile_error_is_shown(go):
    _, *words = shlex.split(synod("init", "--language", "go").stdout.splitlines()[-1])
    Path("node.go").write_text("package main\nfunc main() { missing() }\n")
    result = synod(*words)
    assert result.exit_code == 2
    assert "undefined: missing" in result.stderr
    assert "wasip1" not in result.stderr
    assert "undefined: missing" in synod("test", "-w", "echo", "--bin", "./node.go").stderr


@pytest.mark.slow
def test_a_package_that_builds_only_natively_gets_the_command_to_test_that(go):
    Path("go.mod").write_text("module node\ngo 1.21\n")
    Path("main.go").write_text('package main\nimport "syscall"\nfunc main() { syscall.Flock(0, 0) }\n')
    error = synod("test", "-w", "echo", "--bin", ".", "--seeds", "3").stderr
    assert "wasip1" in error
    assert "undefined: syscall.Flock" in error
    native, test = map(shlex.split, error.splitlines()[-1].split("&&"))
    subprocess.run(native, check=True)
    assert "exited with status 0" in synod(*test[1:]).stdout


@pytest.mark.slow
def test_a_toolchain_in_the_module_cache_builds_the_same_module(go, folder, monkeypatch):
    usual = build(folder / "go")
    root = subprocess.run(["go", "env", "GOROOT"], capture_output=True, text=True).stdout
    monkeypatch.setenv("GOMODCACHE", str(Path(root).parent))
    assert build(folder / "go") == usual


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("module", "options", "words"),
    [
        (f'{MEMORY} (func (export "_start") unreachable)', "", "unreachable"),
        (f'{MEMORY} (func (export "_start"))', "", "exited with status 0"),
        (f'{MEMORY} (func $f (export "_start") call $f)', "", "call stack exhausted"),
        (f'{MEMORY} (func (export "_start") (loop br 0))', "--program-timeout 2", "hangs"),
        ('(memory (export "memory") 5000) (func (export "_start"))', "", "exceeds memory limits"),
        (
            f'{RANDOM} {MEMORY} (func (export "_start") (drop (call $random (i32.const -1) (i32.const 8))))',
            "",
            "out of bounds",
        ),
        ('(import "gojs" "debug" (func))', "", "unknown import gojs.debug"),
        pytest.param(RUST_THREAD_PANIC, "", "test -w lin-kv --bin target/release/node", id="thread-panic"),
        ('(import "wasi" "thread-spawn" (func))', "", "has only one thread"),
        ('(import "env" "memory" (memory 1 1 shared))', "", "has only one thread"),
        (MEMORY, "", "missing export _start"),
        (MEMORY, "--real-time", "native executable"),
    ],
)
def test_a_module_that_cannot_run_is_explained(module, options, words):
    Path("node").write_bytes(wat2wasm(f"(module {module})"))
    result = synod("test", "--bin", "node", "--node-count", "1", *options.split())
    assert result.exit_code == 2
    assert words in result.output


def write_idle_module():
    Path("node.wasm").write_bytes(wat2wasm(f'(module {MEMORY} (func (export "_start")))'))


@pytest.mark.slow
def test_module_runs_under_a_limit_on_address_space(tmp_path):
    write_idle_module()
    command = shlex.join([sys.executable, str(ROOT / "synod.py"), "test", "--bin", "node.wasm"])
    script = f"ulimit -v 4000000; XDG_CACHE_HOME={tmp_path} {command} --node-count 1"
    done = subprocess.run(["bash", "-c", script], capture_output=True, text=True)
    assert "exited with status 0" in done.stdout, done.stdout + done.stderr


@pytest.mark.slow
def test_lost_runtime_is_not_blamed_on_the_program(monkeypatch):
    def start_and_kill(*arguments):
        server = fork_server.ForkServer(*arguments)
        server._process.kill()
        return server

    write_idle_module()
    monkeypatch.setattr(fork_server, "_server", start_and_kill)
    result = synod("test", "--bin", "node.wasm")
    assert result.exit_code == 4
    assert "runtime has exited" in result.stderr


@pytest.mark.parametrize("content", [b"", b"\0asm truncated"])
def test_a_damaged_module_is_explained(content):
    Path("node.wasm").write_bytes(content)
    assert "not a WASI preview 1 program" in synod("test", "--bin", "node.wasm").stderr


def test_missing_tools_are_named(monkeypatch):
    Path("main.go").touch()
    monkeypatch.setenv("PATH", "")
    assert "Go 1.21 or newer" in synod("test", "--bin", ".").stderr
    Path("go").write_text(
        "#!/bin/sh\necho go version go1.19.8; echo unsupported GOOS/GOARCH pair >&2; exit 2"
    )
    Path("go").chmod(0o755)
    monkeypatch.setenv("PATH", os.getcwd())
    assert "PATH has go1.19.8" in synod("test", "--bin", ".").stderr
    monkeypatch.setitem(sys.modules, "wasmtime", None)
    assert "extra wasm" in synod("test", "--bin", ".").stderr
