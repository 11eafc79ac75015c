"""Settings and validation shared by the log replication protocols."""

from __future__ import annotations

from collections.abc import Collection
from typing import Protocol

from msgspec import Struct

from app.i18n import translate

READS = ("log", "read-index", "lease")
DRIFT_PPM_MAX = 500_000


class LogSettings(Protocol):
    """The common settings, documented in each protocol. Times are virtual microseconds and sizes are slots."""

    @property
    def heartbeat_us(self) -> int: ...

    @property
    def election_us_min(self) -> int: ...

    @property
    def election_us_max(self) -> int: ...

    @property
    def retransmit_us(self) -> int: ...

    @property
    def window(self) -> int: ...

    @property
    def batch_max(self) -> int: ...

    @property
    def batch_us(self) -> int: ...

    @property
    def queue_max(self) -> int: ...

    @property
    def reads(self) -> str: ...

    @property
    def read_lease_us(self) -> int: ...

    @property
    def drift_ppm_max(self) -> int: ...

    @property
    def rejoin_as_new(self) -> bool: ...

    @property
    def pre_vote(self) -> bool | None: ...

    @property
    def check_quorum(self) -> bool | None: ...

    @property
    def grant_us(self) -> int: ...

    @property
    def pulse_us(self) -> int: ...


class Tuning(Struct, frozen=True):
    """Base class for protocol settings, with the derived values."""

    @property
    def grant_us(self: LogSettings) -> int:
        """How long a replica withholds its vote from other candidates after answering a heartbeat. 0 without leases."""
        return (self.read_lease_us or self.election_us_min) if self.reads == "lease" else 0

    @property
    def pulse_us(self: LogSettings) -> int:
        """The longest interval between heartbeats. It is short enough that one heartbeat can be lost."""
        timeout_us = min(self.election_us_min, self.grant_us or self.election_us_min)
        return max(self.heartbeat_us, timeout_us * 2 // 5)


def check_numbers(settings: Struct, from_zero: Collection[str]) -> None:
    """Raise ValueError unless every integer is at least 1, or at least 0 for the fields in `from_zero`."""
    for name in from_zero:
        if getattr(settings, name) < 0:
            raise ValueError(translate("error-minimum", field=name, value=getattr(settings, name), low=0))
    for name in settings.__struct_fields__:
        value = getattr(settings, name)
        if name not in from_zero and type(value) is int and value < 1:
            raise ValueError(translate("error-minimum", field=name, value=value, low=1))


def check_times(settings: LogSettings) -> None:
    """Raise ValueError unless the read, clock and election settings are consistent."""
    min_us = settings.election_us_min
    if settings.reads not in READS:
        raise ValueError(
            translate("error-choice", value=repr(settings.reads), choices=", ".join(READS), field="reads")
        )
    if settings.drift_ppm_max > DRIFT_PPM_MAX:
        raise ValueError(
            translate(
                "error-range", value=settings.drift_ppm_max, high=DRIFT_PPM_MAX, field="drift_ppm_max", low=0
            )
        )
    if settings.read_lease_us > min_us:
        # Otherwise a replica could start a campaign while its own lease grant keeps it from promising.
        raise ValueError(
            translate(
                "error-range",
                value=settings.read_lease_us,
                field="read_lease_us",
                low=0,
                high=f"election_us_min ({min_us})",
            )
        )
    if settings.election_us_max < min_us:
        raise ValueError(
            translate(
                "error-minimum",
                value=settings.election_us_max,
                field="election_us_max",
                low=f"election_us_min ({min_us})",
            )
        )
    if min_us <= settings.heartbeat_us:
        raise ValueError(translate("error-election-timeout", value=min_us, heartbeat=settings.heartbeat_us))
