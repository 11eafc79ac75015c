"""Turns a Go package or a WASI module into cached machine code."""

from __future__ import annotations

import hashlib
import os
from collections.abc import Callable
from contextlib import suppress
from importlib.util import find_spec
from pathlib import Path
from tempfile import TemporaryDirectory

import platformdirs
from msgspec.structs import replace

from app.environment.extras import install_command
from app.i18n import translate
from app.nodes.harness.options import Program
from app.nodes.harness.processes import StartError
from app.nodes.harness.wasm import go
from app.nodes.harness.wasm.advice import thread_advice

MAGIC = b"\0asm"
CACHED_MAX = 16


def prepare(program: Program, on_compile: Callable[[], None] = lambda: None) -> Program:
    """Compile a program that is a module, a Go package or one of its files. Return any other unchanged.

    Raises StartError.
    """
    path = Path(program.arguments[0])
    if path.suffix == ".go" and path.is_file() and not os.access(path, os.X_OK):
        path = path.parent
    if not _is_webassembly(path):
        return program
    if program.real_time:
        raise StartError(translate("error-program-wasm-real-time", path=str(path)))
    if find_spec("wasmtime") is None:
        raise StartError(
            translate("error-program-no-wasmtime", path=str(path), command=install_command("wasm"))
        )
    try:
        module = _compile(go.build(path) if path.is_dir() else path.read_bytes(), on_compile)
    except ValueError as error:
        if "thread-spawn" in str(error) or "shared memor" in str(error):
            raise StartError(thread_advice(path)) from None
        raise StartError(
            translate("error-program-not-wasi", path=str(path), problem=str(error)[:300])
        ) from None
    except OSError as error:
        raise StartError(translate("error-program-start", path=str(path), problem=str(error))) from None
    return replace(program, module=str(module))


def _is_webassembly(path: Path) -> bool:
    """Return whether a path is a module or a Go package. A relative one names a command in PATH."""
    with suppress(OSError):
        if path.is_absolute() and path.is_file():
            with path.open("rb") as file:
                return path.suffix == ".wasm" or file.read(len(MAGIC)) == MAGIC
        return path.is_absolute() and any(path.glob("*.go"))
    return False


def _compile(code: bytes, on_compile: Callable[[], None]) -> Path:
    """Return the file with a module's machine code, and evict the least recently used ones."""
    from app.nodes.harness.wasm import runtime

    if not code.startswith(MAGIC):
        raise ValueError("no WebAssembly header")
    cache = platformdirs.user_cache_path("synod", appauthor=False) / "wasm"
    path = cache / f"{hashlib.sha256(code).hexdigest()}{'-checked' * runtime.has_address_limit()}.cwasm"
    if not runtime.is_loadable(str(path)):
        on_compile()
        cache.mkdir(0o700, parents=True, exist_ok=True)
        compiled = runtime.compile_module(code)
        with TemporaryDirectory(dir=cache) as folder:
            Path(folder, path.name).write_bytes(compiled)
            Path(folder, path.name).replace(path)
    with suppress(OSError):  # Another test may be evicting too.
        os.utime(path)
        for unused in sorted(cache.glob("*.cwasm"), key=os.path.getmtime)[:-CACHED_MAX]:
            unused.unlink()
    return path
