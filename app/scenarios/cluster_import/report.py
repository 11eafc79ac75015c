"""What an import dropped, what it assumed, and which of that limits a prediction."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection

from msgspec import Struct

from app.i18n import translate

NAMES_MAX = 5


class Gap(Struct, frozen=True):
    """Something that the dump lacks or that Synod does not simulate, and that can change a prediction.

    name: the doubt that it raises, by which a user can accept it.
    about: what the doubt's message lists for it, such as the name of an object.
    subject: the `Kind/key` of the object that it concerns, or "" for the whole cluster.
    optimistic: the simulation has it easier than the real cluster, so a failure that it predicts still holds.
    """

    name: str
    about: str = ""
    subject: str = ""
    optimistic: bool = False


class Report:
    """Collects the findings of an import. Those with the same reason become one line."""

    def __init__(self) -> None:
        self.gaps: list[Gap] = []
        self._skipped: Counter[str] = Counter()
        self._assumed: dict[str, dict[str, None]] = {}

    def skip(self, kind: str, reason: str) -> None:
        """Record a dropped object or field."""
        self._skipped[f"{kind}: {reason}"] += 1

    def assume(self, code: str, name: str = "") -> None:
        """Record that the message `import-assumed-CODE` applies to an object."""
        self._assumed.setdefault(code, {})[name] = None

    def lack(self, name: str, about: str, subject: str = "", optimistic: bool = False) -> None:
        """Record a gap."""
        self.gaps.append(Gap(name, about, subject, optimistic))

    def left_out(self) -> tuple[str, ...]:
        return tuple(f"{what} ({count:,})" if count > 1 else what for what, count in self._skipped.items())

    def assumed(self) -> tuple[str, ...]:
        return tuple(
            translate(f"import-assumed-{code}", names=some_names(names))
            for code, names in self._assumed.items()
        )


def some_names(names: Collection[str]) -> str:
    """List the first few names, and count the rest."""
    shown, more = ", ".join(list(names)[:NAMES_MAX]), len(names) - NAMES_MAX
    return translate("import-and-more", names=shown, more=f"{more:,}") if more > 0 else shown
