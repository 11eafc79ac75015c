"""The garbage collection threshold of Synod's own processes. `import synod` does not change it."""

from __future__ import annotations

import gc


def collect_less_often() -> None:
    """Raise the threshold. Call this before the large imports: with the default, collections slow them by a quarter."""
    gc.set_threshold(50_000, 50, 50)


def pause_collection() -> None:
    """Collect nothing until `resume_collection`, while a process loads its code. That leaves almost no garbage."""
    gc.disable()


def resume_collection() -> None:
    """Collect again, but never examine the objects that exist now."""
    gc.freeze()
    collect_less_often()
    gc.enable()
