"""A process that kills the node programs when Synod ends, even by SIGKILL.

It reads `+PID` and `-PID` lines that add and remove process groups, and acts when its input closes. A program that
left its group is recognised by the environment variable that it inherited.
"""

from __future__ import annotations

import atexit
import os
import signal
import subprocess
import sys
from contextlib import suppress
from functools import cache

MARKER = "SYNOD_TEST_ID"


class Reaper:
    """The handle on the reaper process.

    Attributes:
        marker: The value of `MARKER` for this process's programs.
    """

    def __init__(self) -> None:
        self.marker = os.urandom(8).hex()
        # -P keeps this directory's modules from shadowing others.
        self._process = subprocess.Popen(
            [sys.executable, "-P", __file__, self.marker],
            stdin=subprocess.PIPE,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
            start_new_session=True,
            bufsize=0,
        )
        atexit.register(self.close)

    def track(self, group: int, running: bool) -> None:
        """Add or remove a process group."""
        with suppress(OSError, ValueError):
            assert self._process.stdin is not None
            self._process.stdin.write(b"%+d\n" % (group if running else -group))

    def close(self) -> None:
        """Kill whatever is left, and wait until that is done."""
        reaper.cache_clear()
        with suppress(OSError):
            assert self._process.stdin is not None
            self._process.stdin.close()
        self._process.wait()


@cache
def reaper() -> Reaper:
    """Return this process's reaper, starting it if necessary."""
    return Reaper()


def signal_group(group: int, name: str) -> None:
    """Send a signal such as SIGKILL to a process group, if it still exists."""
    if sys.platform != "win32":
        with suppress(ProcessLookupError, PermissionError):
            os.killpg(group, getattr(signal, name))


def _main(marker: str) -> None:
    import psutil  # Every worker imports this module, but only the reaper needs psutil.

    groups: set[int] = set()
    for number in map(int, sys.stdin):
        groups = groups | {number} if number > 0 else groups - {-number}
    for group in groups:
        signal_group(group, "SIGKILL")
    for process in psutil.process_iter():
        with suppress(psutil.Error, OSError):
            if process.environ().get(MARKER) == marker:
                process.kill()


if __name__ == "__main__":
    _main(sys.argv[1])
