"""Network-wide settings: latencies and message fault rates."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec import Struct


class FaultRates(Struct, frozen=True, gc=False):
    """Message loss, duplication and reordering rates for all links, in parts per million."""

    loss_ppm: int = 0
    duplicate_ppm: int = 0
    reorder_ppm: int = 0


NO_FAULTS = FaultRates()


class NetworkConditions(Struct, frozen=True):
    """The network settings of a scenario.

    delays: (zone, zone) -> delay quantiles in microseconds (see `Stream.delay_us`). Both orders must be present.
    default: the quantiles for all other pairs.
    rates, authentication: the initial values, which healing restores.
    fifo: a link delivers messages in order, unless a fault reorders them.
    reorder_us: the quantiles of a reordered message's additional delay. If empty, those of its link.
    """

    delays: Mapping[tuple[str, str], tuple[int, ...]]
    default: tuple[int, ...]
    rates: FaultRates = FaultRates()
    authentication: bool = True
    fifo: bool = True
    reorder_us: tuple[int, ...] = ()
