"""Compile Python modules for the browser. Only the same interpreter can, so Pyodide does it under Node.js."""

from __future__ import annotations

import pickle
import re
import subprocess
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import NamedTuple

from app.i18n import translate
from app.site.cache import Cache, key_of
from app.site.clients import EngineError
from app.site.downloads import Downloads, Lock, system_node

SCRIPT = Path(__file__).with_name("compile.mjs")
TIMEOUT_SECONDS = 1200


class Module(NamedTuple):
    """A source file. path: its place in the browser. optimize: as for `compile`."""

    path: str
    source: bytes
    optimize: int


class Compiler:
    """Compiles the modules that are not in the cache. on_compile: receives their number."""

    def __init__(
        self, lock: Lock, downloads: Downloads, cache: Cache, on_compile: Callable[[int], None]
    ) -> None:
        self._lock, self._downloads, self._cache, self._on_compile = lock, downloads, cache, on_compile

    def compile(self, modules: Sequence[Module]) -> dict[str, bytes]:
        """Return the content of each module's .pyc file, by the module's path. Raises EngineError."""
        compiler = key_of(self._lock.pyodide.checksum, SCRIPT.read_bytes())
        keys = {one.path: key_of(compiler, one.path, one.source, str(one.optimize)) for one in modules}
        compiled = {path: data for path, key in keys.items() if (data := self._cache.get(key)) is not None}
        if missing := [one for one in modules if one.path not in compiled]:
            with self._cache.scratch() as folder:
                for module, data in zip(missing, self._run(missing, folder), strict=True):
                    compiled[module.path] = data
                    self._cache.put(keys[module.path], data)
        return compiled

    def _run(self, modules: list[Module], folder: Path) -> list[bytes]:
        node = system_node() or self._downloads.install_node(folder)
        self._on_compile(len(modules))
        inputs = {SCRIPT.name: SCRIPT.read_bytes(), "sources": pickle.dumps(list(map(tuple, modules)), 4)}
        try:
            for name, data in (self._downloads.unpack(self._lock.pyodide) | inputs).items():
                (folder / Path(name).name).write_bytes(data)
            command = [node, SCRIPT.name]
            subprocess.run(command, cwd=folder, capture_output=True, check=True, timeout=TIMEOUT_SECONDS)
            compiled: list[bytes] = pickle.loads((folder / "bytecode").read_bytes())
        except (OSError, subprocess.SubprocessError) as error:
            raise EngineError(translate("error-site-compile", node=node, reason=_reason(error))) from None
        return compiled


def _reason(error: Exception) -> str:
    """Return the line of a failed program's output that names the error."""
    lines = (getattr(error, "stderr", None) or b"").decode(errors="replace").splitlines()
    named = [line for line in lines if re.match(r"\w*Error\b", line)] or lines or [str(error)]
    return named[-1].strip()[:300]
