"""Reduces the heartbeat rate of an idle leader."""

from __future__ import annotations

from app.consensus.leadership import Leadership


def can_skip_heartbeat(leader: Leadership, now_us: int, chosen_to: int) -> bool:
    """Return whether a heartbeat can be skipped: there is nothing new, and no follower times out before the next.

    A heartbeat is never skipped while a peer has not answered the previous one, or while a new member or a
    successor is catching up.

    chosen_to: the commit index. `leader.notified_to` is the last commit index sent to all peers.
    """
    settings = leader.settings
    idle = leader.ready and not (leader.joiner or leader.transfer) and leader.notified_to == chosen_to
    # `beat_us` is when the last heartbeat was sent, and `pulse_us` is the longest allowed interval between heartbeats.
    if not idle or now_us + settings.heartbeat_us - leader.beat_us > settings.pulse_us:
        return False
    return all(leader.contact.get(node, 0) >= leader.beat_us for node in leader.peers)
