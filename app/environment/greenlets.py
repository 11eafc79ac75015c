"""Cooperate with gevent if this process runs under it, and otherwise do not import it."""

from __future__ import annotations

import sys
import time


def is_module_patched(name: str) -> bool:
    """Return whether gevent has monkey-patched a module of the standard library."""
    monkey = sys.modules.get("gevent.monkey")
    return monkey is not None and bool(monkey.is_module_patched(name))


def wait_until_idle(limit_s: float) -> None:
    """Let everything run that is ready, for at most `limit_s`. If nothing is, this takes microseconds."""
    if not is_module_patched("time"):
        time.sleep(0)
        return
    import gevent

    with gevent.Timeout(limit_s, False):
        gevent.idle()
