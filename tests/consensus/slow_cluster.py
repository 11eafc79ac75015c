"""A test cluster whose links and disks can be slowed individually."""

from __future__ import annotations

from typing import Any

from app.vocabulary.base import Message
from tests.consensus.clocks import ClockedCluster

BASE_DELAY_US, BASE_FSYNC_US = (1_000, 5_000), 4_000


class SlowCluster(ClockedCluster):
    """A cluster with slow links and disks. `link_delays_us` maps (src, dst) to a delay; `fsync_times_us` maps a
    node to its fsync time.
    """

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        self.link_delays_us: dict[tuple[str, str], tuple[int, int]] = {}
        self.fsync_times_us: dict[str, int] = {}
        super().__init__(*args, **kwargs)

    def send(self, src: str, dst: str, message: Message, cause: int) -> None:
        usual, self.delay_us = self.delay_us, self.link_delays_us.get((src, dst), self.delay_us)
        super().send(src, dst, message, cause)
        self.delay_us = usual

    def perform(self, name: str, effects: Any, cause: int) -> None:
        usual, self.fsync_us = self.fsync_us, self.fsync_times_us.get(name, BASE_FSYNC_US)
        super().perform(name, effects, cause)
        self.fsync_us = usual
