"""How often too few replicas are up, if each crashes and is repaired independently and elections take no time."""

from __future__ import annotations

from math import comb

SWEEPS = 500


def _shares(replicas: int, mtbf: float, mttr: float) -> list[float]:
    """Return the share of time in which exactly 0, 1, 2 and so on replicas are up."""
    up, down = mtbf / (mtbf + mttr), mttr / (mtbf + mttr)
    return [comb(replicas, n) * up**n * down ** (replicas - n) for n in range(replicas + 1)]


def quorum_loss(replicas: int, q1: int, q2: int, mtbf: float, mttr: float) -> float:
    """Return the share of time without a leader that can commit. An election needs `q1` replicas, and a write `q2`.

    With at least `q2` but fewer than `q1` up, it depends on whether the leader is one of them. The balance equations of
    that Markov chain are solved by iteration.
    """
    shares = _shares(replicas, mtbf, mttr)
    lost = [share if n < q2 else 0.0 for n, share in enumerate(shares)]
    for _ in range(SWEEPS):
        for n in range(q2, q1):
            repairs = lost[n - 1] * (replicas - n + 1) / mttr
            crashes = (lost[n + 1] * n + shares[n + 1]) / mtbf
            lost[n] = (repairs + crashes) / (n / mtbf + (replicas - n) / mttr)
    return sum(lost)


def elections_per_mtbf(replicas: int, q1: int, q2: int, mtbf: float, mttr: float) -> float:
    """Return how often an election is needed: when the leader crashes, or the last follower that it can spare."""
    return 1 - quorum_loss(replicas, q1, q2, mtbf, mttr) + (q2 - 1) * _shares(replicas, mtbf, mttr)[q2]
