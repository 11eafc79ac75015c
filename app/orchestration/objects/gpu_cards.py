"""GPU sharing: a fractional request occupies part of one card, and whole GPUs occupy empty cards.

The binding records a fractional request's card in a pod annotation, so all readers agree. Whole GPUs are
interchangeable, and take the last empty cards.
Source: Weng et al., "Beware of Fragmentation", USENIX ATC 2023. Its simulator (github.com/hkust-adsl,
kubernetes-scheduler-simulator, pkg/type/open-gpu-share) defines the annotation and uses best-fit placement.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

CARD = 1_000
"""One card, in thousandths."""

GPU_INDEX = "alibabacloud.com/gpu-index"
UNKNOWN = -1
"""The card of a pod that has no fractional request, or has not been assigned one."""

Claim = tuple[int, int]
"""(card of the fractional part, requested thousandths)."""


def card_in(annotations: Mapping[str, str]) -> int:
    """Return the card index from a pod's annotations."""
    text = annotations.get(GPU_INDEX, "")
    return int(text) if text.isascii() and text.isdigit() and len(text) <= 4 else UNKNOWN


def free_per_card(offered: int, claims: Iterable[Claim]) -> list[int]:
    """Return the free thousandths of each card. Fractions without a card are placed last, by best fit."""
    free = [CARD] * (offered // CARD)
    whole, later = 0, []
    for card, amount in claims:
        whole += amount // CARD
        share = amount % CARD
        if share and 0 <= card < len(free):
            free[card] = max(0, free[card] - share)
        elif share:
            later.append(share)
    for card in reversed(range(len(free))):
        if whole and free[card] == CARD:
            free[card] = 0
            whole -= 1
    for share in later:
        card = best_card(free, share)
        if card != UNKNOWN:
            free[card] -= share
    return free


def best_card(free: Sequence[int], share: int) -> int:
    """Return the fullest card that fits the fraction. The lowest index wins a tie."""
    return min(((rest, card) for card, rest in enumerate(free) if rest >= share), default=(0, UNKNOWN))[1]


def largest_request(free: Sequence[int]) -> int:
    """Return the largest request that fits: all empty cards plus the largest remainder of the others.

    The same limit applies to fractional, whole and mixed requests.
    """
    return CARD * free.count(CARD) + max((rest for rest in free if rest < CARD), default=0)
