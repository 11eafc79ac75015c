"""The metrics and the charts. A metric is named `NAME` for the cluster, or `NAME.SCOPE` for a machine or a Service."""

from __future__ import annotations

from typing import Literal

from msgspec import Struct

Unit = Literal["rate", "ms", "count", "percent", "ratio", "cores"]
Scope = Literal["all", "storage", "compute", "client", "service"]

_CLUSTER: tuple[Scope, ...] = ("all",)
_CLIENTS: tuple[Scope, ...] = ("all", "client")
_COMPUTE: tuple[Scope, ...] = ("all", "compute")
_MACHINES: tuple[Scope, ...] = ("all", "storage", "compute", "client")
_SERVICES: tuple[Scope, ...] = ("service",)


class Metric(Struct, frozen=True):
    """sources: the names of its counts, latencies or gauge in a `Point`, if not its own. percent: of a latency."""

    unit: Unit
    scopes: tuple[Scope, ...]
    sources: tuple[str, ...] = ()
    percent: int = 0


def _percentiles(name: str, scopes: tuple[Scope, ...], *sources: str) -> dict[str, Metric]:
    return {f"{name}-p{percent}": Metric("ms", scopes, sources, percent) for percent in (50, 99)}


METRICS: dict[str, Metric] = {
    "writes": Metric("rate", _CLIENTS),
    "writes-lost": Metric("rate", _CLIENTS),
    "unsent": Metric("rate", _CLIENTS),
    **_percentiles("write", _CLIENTS, "writes"),
    "reads": Metric("rate", _CLIENTS),
    "reads-lost": Metric("rate", _CLIENTS),
    **_percentiles("read", _CLIENTS, "reads"),
    "answered": Metric("rate", _CLIENTS, ("writes", "reads")),
    "lost": Metric("rate", _CLIENTS, ("writes-lost", "reads-lost", "unsent")),
    **_percentiles("latency", _CLIENTS, "writes", "reads"),
    "waiting": Metric("count", _CLIENTS),
    "requests": Metric("rate", _SERVICES),
    "requests-failed": Metric("rate", _SERVICES),
    **_percentiles("request", _SERVICES, "requests"),
    "commits": Metric("rate", _CLUSTER),
    **_percentiles("commit", _CLUSTER, "commits"),
    "led": Metric("percent", _CLUSTER),
    "may-fail": Metric("count", _CLUSTER),
    "reachable": Metric("count", _CLUSTER),
    "log": Metric("count", ("storage",)),
    "behind": Metric("count", ("storage",)),
    "sent": Metric("rate", _MACHINES),
    "received": Metric("rate", _MACHINES),
    "dropped": Metric("rate", _MACHINES),
    "flying": Metric("count", _MACHINES),
    "tasks": Metric("count", _COMPUTE),
    "pending": Metric("count", _CLUSTER),
    "unready": Metric("count", _CLUSTER),
    "cpu": Metric("cores", _COMPUTE),
    "imbalance": Metric("ratio", _CLUSTER),
    "jain": Metric("ratio", _CLUSTER),
}

CHARTS: dict[str, tuple[str, ...]] = {
    "writes": ("writes", "writes-lost", "unsent"),
    "write-latency": ("write-p50", "write-p99"),
    "reads": ("reads", "reads-lost", "unsent"),
    "read-latency": ("read-p50", "read-p99"),
    "commits": ("commits",),
    "commit-latency": ("commit-p50", "commit-p99"),
    "tasks": ("tasks", "pending", "unready"),
    "requests": ("requests", "requests-failed"),
    "request-latency": ("request-p50", "request-p99"),
}


def scoped(name: str, scope: str) -> str:
    """Return the name of a metric, or of one of its sources, for a machine or a Service. "" is the cluster."""
    return f"{name}.{scope}" if scope else name


def metrics_for(kind: str, scope: str = "") -> list[str]:
    """Return the metrics of the cluster ("all"), of a Service ("service"), or of a machine with this role."""
    return [scoped(name, scope) for name, metric in METRICS.items() if kind in metric.scopes]


def is_about_machine(metric: str) -> bool:
    name, _, scope = metric.partition(".")
    return bool(scope) and name in METRICS and METRICS[name].scopes != _SERVICES
