"""Run a simulated cluster from Python scripts and notebooks.

    import synod

    run = synod.Run("classroom", seed=42)
    run.advance("5s")
    leader = run.entries_of("leader-elected")[-1].event.node
    run.do("kill-node", node=leader)
    run.advance("10s")
    for entry in run.entries_of("leader-elected"):
        print(entry.at_us, run.sentence(entry))
    print(run.picture["node"], run.verdicts)

The names in `__all__` and in `synod.protocol` are the stable API. Everything else in the package may change.
"""

from __future__ import annotations

import os
import sys
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from app.scripting import (
        Code,
        CommandResult,
        Entry,
        Error,
        Picture,
        Run,
        Status,
        Verdict,
        commands,
        load_plugin,
        scenarios,
    )
    from app.scripting.measurement import Measurement, measure

__all__ = [
    "Code",
    "CommandResult",
    "Entry",
    "Error",
    "Measurement",
    "Picture",
    "Run",
    "Status",
    "Verdict",
    "commands",
    "load_plugin",
    "measure",
    "scenarios",
]

if not __package__:
    # In a clone this is a single module. A search path makes `synod.protocol` importable, as in the installed package.
    __path__ = [os.path.join(os.path.dirname(os.path.abspath(__file__)), "app", "public")]


def __getattr__(name: str) -> Any:
    """Import the API on first use, because the `synod` command does not need it."""
    if name not in __all__:
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    from app import scripting
    from app.scripting import measurement

    return getattr(measurement if name in measurement.__all__ else scripting, name)


def __dir__() -> list[str]:
    return __all__


def main() -> int:
    """Run the `synod` command and return its exit status. Unlike the command, `python -m synod` builds nothing."""
    from app.entry.program import main, restart_in_locale_encoding

    restart_in_locale_encoding()
    return main(sys.argv[1:], build_page=__name__ != "__main__")


if __name__ == "__main__":
    sys.exit(main())
