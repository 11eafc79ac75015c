"""Exponentially distributed durations in integer arithmetic, which gives the same results on every platform."""

from __future__ import annotations

from itertools import accumulate

from app.simulation.randomness import Stream

_LOGS = tuple(accumulate(((2 << 32) // (2 * n + 1) for n in range(256, 512)), initial=0))
"""ln(1 + i/256) in units of 2**-32, from the midpoint rule for the integral of 1/x. The error is below 1e-6."""


def exponential(rng: Stream, mean: int) -> int:
    """Draw a positive integer with this mean, as -mean * ln(u) for a uniform u."""
    bits = rng.bits_32() | 1
    shift = 33 - bits.bit_length()
    index, fraction = divmod((bits << shift) - (1 << 32), 1 << 24)
    log = _LOGS[index] + ((_LOGS[index + 1] - _LOGS[index]) * fraction >> 24)
    return max(1, (mean * (shift * _LOGS[-1] - log) + (1 << 31)) >> 32)
