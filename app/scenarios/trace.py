"""Read a production trace's CSV files as a command and machines, for the REST API and the command line."""

from __future__ import annotations

from msgspec import Struct

from app.scenarios import production_trace
from app.scenarios.production_trace import NodeRow, Trace, TraceError
from app.vocabulary.commands import ReplayTrace
from app.vocabulary.ids import SECOND

__all__ = [
    "NodeRow",
    "Trace",
    "TraceError",
    "TraceScaling",
    "read_nodes",
    "read_pods",
    "read_trace",
]


class TraceScaling(Struct, frozen=True):
    """The scaling to apply to a trace.

    gap_max_us: the maximum gap between arrivals.
    compress: lifetimes are divided by this factor.
    limit: the number of pods, earliest first; None for all (at most 10,000).
    """

    gap_max_us: int = 2 * SECOND
    compress: int = 60
    limit: int | None = None


def read_nodes(text: str, source: str = "nodes") -> list[NodeRow]:
    """Parse the compute nodes of a trace. Raises TraceError."""
    return list(production_trace.read_nodes(text, source))


def read_pods(text: str, scaling: TraceScaling, source: str = "pods") -> ReplayTrace:
    """Return the command that replays a trace's pods. Raises TraceError."""
    return read_trace(text, scaling, source).command()


def read_trace(text: str, scaling: TraceScaling, source: str = "pods") -> Trace:
    """Parse and scale the pods of a trace. Raises TraceError."""
    limit = production_trace.ROWS_MAX if scaling.limit is None else scaling.limit
    return production_trace.read_pods(text, limit, scaling.gap_max_us, scaling.compress, source)
