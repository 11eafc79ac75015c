"""Keep garbage collection pauses short.

Young generations are collected often enough to stay small. A full collection takes time in proportion to the whole
heap and cannot be interrupted, so it waits until it is short, unnoticed or necessary.
"""

from __future__ import annotations

import gc
import sys
import threading
import time
from collections.abc import Callable

THRESHOLDS = (20_000, 2, 2**31 - 1)
"""Collect at most about 80,000 young objects at once, and never start a full collection automatically."""
CHECK_INTERVAL_S = 5.0
SHORT_PAUSE_S = 0.1
FIRST_BLOCK_S = 2e-7
"""The expected pause for each allocated memory block, until a full collection has been timed."""
URGENT_BLOCKS = 10_000_000
"""About a gigabyte of small objects."""


def is_collection_due(blocks: int, blocks_before: int, pause_s: float, unnoticed: bool) -> bool:
    """Decide on a full collection.

    blocks, blocks_before: the allocated memory blocks now and after the last one. pause_s: its expected duration.
    """
    if blocks < 1.25 * blocks_before:
        return False
    urgent = blocks >= 2 * blocks_before + URGENT_BLOCKS
    return unnoticed or urgent or (pause_s <= SHORT_PAUSE_S and blocks >= 2 * blocks_before)


def manage_garbage_collection(is_unused: Callable[[], bool]) -> None:
    """Take over the process's full collections. Call this once, after the startup."""
    gc.collect()
    frozen = sys.getallocatedblocks()
    gc.freeze()  # The objects of the startup live forever.
    gc.set_threshold(*THRESHOLDS)

    def collect_when_due() -> None:
        blocks_before, block_s = frozen, FIRST_BLOCK_S
        while True:
            time.sleep(CHECK_INTERVAL_S)
            blocks = sys.getallocatedblocks()
            if is_collection_due(blocks, blocks_before, (blocks - frozen) * block_s, is_unused()):
                started_s = time.thread_time()
                gc.collect()
                block_s = (time.thread_time() - started_s) / max(blocks - frozen, 1)
                blocks_before = sys.getallocatedblocks()

    threading.Thread(target=collect_when_due, name="garbage", daemon=True).start()
