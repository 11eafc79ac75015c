"""Sans-I/O consensus protocols and their clients."""

from importlib import import_module
from typing import TYPE_CHECKING

if not TYPE_CHECKING:

    def __getattr__(name: str) -> object:
        """Keep the released name `PROTOCOLS`. The import is late because the registry imports this package."""
        if name == "PROTOCOLS":
            return import_module("..protocols", __name__).PROTOCOLS
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
