"""Carry requests over the network's links, with their delays, losses and cuts.

Requests are not protocol messages, and have a separate random stream, so traffic does not change the control plane's timing.
"""

from __future__ import annotations

from app.simulation.randomness import Stream
from app.world.host import Host


def transit_us(host: Host, rng: Stream, src: str, dst: str) -> int | None:
    """Draw the delay from one node to another, or return None if the packet is lost."""
    if src not in host.machines or dst not in host.machines:
        return None
    if src == dst:
        return 1
    link = host.network.link(src, dst)
    delay_us = max(1, rng.delay_us(link.delays))
    if link.healthy:
        return delay_us
    if link.blocked is not None or rng.chance_ppm(host.network.rates.loss_ppm):
        return None
    if link.impairment is None:
        return delay_us
    return None if rng.chance_ppm(link.impairment.loss_ppm) else delay_us + link.impairment.delay_us
