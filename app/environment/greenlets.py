"""Tell whether this process runs under gevent, without importing it."""

from __future__ import annotations

import sys


def is_module_patched(name: str) -> bool:
    """Return whether gevent has monkey-patched a module of the standard library."""
    monkey = sys.modules.get("gevent.monkey")
    return monkey is not None and bool(monkey.is_module_patched(name))
