"""The mean and the percentiles of any number of latencies, in bounded memory."""

from __future__ import annotations

from collections.abc import Iterable

from msgspec import Struct

from app.vocabulary.load_balance import NONE

PRECISION_BITS = 8
"""The histogram keeps this many leading bits of a latency, so a percentile is within 1%."""


def percentile(ascending: list[int], percent: int) -> int:
    """Return the nearest-rank percentile of sorted values, or NONE if there are none."""
    return ascending[max(0, -(-len(ascending) * percent // 100) - 1)] if ascending else NONE


class Latencies(Struct):
    count: int = 0
    total_us: int = 0
    histogram: dict[int, int] = {}

    @classmethod
    def merge(cls, parts: Iterable[Latencies]) -> Latencies:
        merged = cls()
        for part in parts:
            merged.count += part.count
            merged.total_us += part.total_us
            for bucket, count in part.histogram.items():
                merged.histogram[bucket] = merged.histogram.get(bucket, 0) + count
        return merged

    def add(self, latency_us: int) -> None:
        self.count += 1
        self.total_us += latency_us
        shift = max(0, latency_us.bit_length() - PRECISION_BITS)
        bucket = latency_us >> shift << shift
        self.histogram[bucket] = self.histogram.get(bucket, 0) + 1

    @property
    def mean_us(self) -> int | None:
        return self.total_us // self.count if self.count else None

    def percentile_us(self, percent: int) -> int | None:
        """Return the nearest-rank percentile."""
        rank = 0
        for bucket in sorted(self.histogram):
            rank += self.histogram[bucket]
            if rank * 100 >= self.count * percent:
                return bucket
        return None
