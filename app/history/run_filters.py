"""The exact filters of the list of runs, and the values that they accept."""

from __future__ import annotations

from typing import Any

from msgspec import Struct
from sqlalchemy import case, exists, func, select

from app.faults import FAULTS
from app.history.database import Database
from app.history.models import Command, Episode, Run, Summary, SummaryLine
from app.history.search_terms import EVENT_TOPICS
from app.i18n import has_message, translate, translate_code
from app.protocols import PROTOCOLS
from app.vocabulary.base import Refused
from app.vocabulary.fault_effects import DISCONNECTING
from app.vocabulary.ids import SECOND
from app.world.report.detectors import KINDS


def _fault_commands(*groups: str) -> tuple[str, ...]:
    """Return the commands that start the faults of these groups. Partitions have a separate filter."""
    return tuple(
        fault.begin_tag
        for fault in FAULTS
        if fault.group in groups and fault.effect not in DISCONNECTING and fault.name != "authentication"
    )


ACTIONS = {
    **{
        topic: EVENT_TOPICS[topic]
        for topic in ("kill", "pause", "restart", "partition", "heal", "write", "rollout")
    },
    "network": _fault_commands("network", "links"),
    "disk": _fault_commands("disks"),
    "clock": _fault_commands("clocks"),
    "forgery": (*_fault_commands("intruder"), "edit-message"),
    "membership": ("add-replica", "remove-replica", "add-learner"),
}
"""The codes of each action's lines. The nemesis's actions count too."""
END_US = case(((Run.state != "failed") & (Run.reached_us > Run.head_us), Run.reached_us), else_=Run.head_us)
OUTAGE_US = func.coalesce(SummaryLine.until_us, END_US) - SummaryLine.at_us


class RunFilters(Struct, frozen=True):
    """A run must satisfy all of these. replicas: at the start. action, episode: comma-separated.

    used_from, used_until: it was created or sent a command in that time. See `timestamps.py`.
    """

    protocol: str = ""
    replicas: int | None = None
    action: str = ""
    episode: str = ""
    min_downtime_us: int | None = None
    max_downtime_us: int | None = None
    used_from: str = ""
    used_until: str = ""

    def refusal(self, database: Database) -> Refused | None:
        """Return which value is unknown, or None."""
        for name, allowed in (("protocol", _protocols(database)), ("action", ACTIONS), ("episode", KINDS)):
            for value in _split(getattr(self, name)):
                if value not in allowed:
                    return Refused(
                        "filter-unknown", {"filter": name, "value": value, "allowed": ", ".join(allowed)}
                    )
        return None

    def clauses(self) -> list[Any]:
        """Return the conditions for a query of `Run` joined with `Summary`."""
        line = SummaryLine
        clauses: list[Any] = [
            *(
                exists().where(line.run == Run.run, line.code.in_(ACTIONS[one]))
                for one in _split(self.action)
            ),
            *(exists().where(Episode.run == Run.run, Episode.kind == one) for one in _split(self.episode)),
            *(Summary.protocol == one for one in _split(self.protocol)),
        ]
        total = select(func.coalesce(func.sum(OUTAGE_US), 0)).where(
            line.run == Run.run, line.kind == "outage"
        )
        downtime_us = total.correlate(Run).scalar_subquery()
        if self.replicas is not None:
            clauses.append(Summary.replicas == self.replicas)
        if self.min_downtime_us is not None:
            clauses.append(downtime_us >= self.min_downtime_us)
        if self.max_downtime_us is not None:
            clauses.append(downtime_us <= self.max_downtime_us)
        if self.used_from or self.used_until:
            is_own = (Command.run == Run.run) & (
                Command.sent_at >= Run.created_at
            )  # A branch inherits others.
            was_sent = exists().where(is_own, self._is_in_period(Command.sent_at))
            clauses.append(self._is_in_period(Run.created_at) | was_sent)
        return clauses

    def _is_in_period(self, time: Any) -> Any:
        is_late_enough = time >= self.used_from
        return is_late_enough & (time < self.used_until) if self.used_until else is_late_enough


NO_FILTERS = RunFilters()


def _split(values: str) -> list[str]:
    return list(dict.fromkeys(filter(None, values.split(","))))


def _stored(database: Database, column: Any) -> set[Any]:
    with database.reading() as connection:
        return set(connection.scalars(select(column).where(Summary.version > 0).distinct()))


def _protocols(database: Database) -> list[str]:
    return [*PROTOCOLS, *sorted(_stored(database, Summary.protocol) - PROTOCOLS.keys())]


def filter_menus(database: Database) -> list[dict[str, Any]]:
    """Return each filter's label and options. An option is a query parameter of the list of runs, with its label."""
    menus = {
        "protocol": {
            f"protocol={one}": translate_code("ui", f"protocol-{one}")
            if has_message(f"ui-protocol-{one}")
            else one
            for one in _protocols(database)
        },
        "replicas": {
            f"replicas={one}": str(one) for one in sorted({3, 5, 7} | _stored(database, Summary.replicas))
        },
        "action": {f"action={one}": translate_code("summary", f"topic-{one}") for one in ACTIONS},
        "episode": {f"episode={one}": translate_code("episode", f"name-{one}") for one in KINDS},
        "downtime": {
            "max_downtime_us=0": translate("summary-filter-no-downtime"),
            "min_downtime_us=1": translate("summary-filter-some-downtime"),
            **{
                f"min_downtime_us={one * SECOND}": translate("summary-filter-least", seconds=one)
                for one in (1, 5, 10, 60)
            },
        },
    }
    return [
        {
            "label": translate_code("summary", f"filter-{name}"),
            "options": [{"parameter": key, "label": label} for key, label in options.items()],
        }
        for name, options in menus.items()
    ]
