"""Explains how running as WebAssembly affected the result of a test."""

from __future__ import annotations

import re
import shlex
from pathlib import Path

from app.checking.verdict import VALID
from app.environment.release import program_words
from app.i18n import translate
from app.nodes.harness.options import TestOptions

THREAD_FAILURE = re.compile(r"failed to spawn thread|can't spawn worker thread|thread constructor failed")
"""What Rust's standard library, Tokio and C++ print."""
UNSUPPORTED = re.compile(
    r"not implemented on wasip1|not supported on this platform|os error 5[28]\b", re.IGNORECASE
)
BACKTRACE = re.compile(
    r"\n(note: run with `RUST_BACKTRACE|error while executing at wasm backtrace).*", re.DOTALL
)


def with_advice(reason: str, status: str, options: TestOptions) -> str:
    """Add what a valid test cannot have found, or that the program exited for lack of a feature."""
    if not options.program.module:
        return reason
    path = Path(options.program.arguments[0])
    is_go = path.is_dir() or path.suffix == ".go"
    if status == VALID:
        return f"{reason}\n{translate('test-wasm-limits-go' if is_go else 'test-wasm-limits')}"
    if THREAD_FAILURE.search(reason):
        advice = thread_advice(path, "-w", options.settings.workload)
    elif UNSUPPORTED.search(reason):
        advice = translate("test-wasm-unsupported")
    else:
        return reason
    return f"{BACKTRACE.sub('', reason)}\n{advice}"


def thread_advice(module: Path, *test_options: str) -> str:
    """Return how to test a Rust program that needs threads."""
    command = shlex.join([*program_words(), "test", *test_options, "--bin", f"target/release/{module.stem}"])
    return f"{translate('test-wasm-no-threads')}\n  cargo build --release && {command}"
