"""Wait for conditions in tests. `PATIENCE_S` only detects hangs: nothing that works takes that long on any machine."""

from time import monotonic, sleep

PATIENCE_S = 300


def eventually(check, what):
    """Poll `check` until it returns a truthy value, and return that value.

    The interval grows with the wait, so that polling does not take the CPU from the work that it waits for.
    """
    started_s = monotonic()
    while not (found := check()):
        waited_s = monotonic() - started_s
        assert waited_s < PATIENCE_S, f"after {PATIENCE_S} s, timed out waiting for: {what}"
        sleep(min(0.01 + waited_s / 8, 0.25))
    return found
