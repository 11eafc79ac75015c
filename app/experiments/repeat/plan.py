"""A plan: the inputs of a run, in a form that also applies to another cluster or seed."""

from __future__ import annotations

from functools import lru_cache
from typing import Any

from msgspec import UNSET, Struct, UnsetType

from app.faults import commands_with
from app.i18n import translate_code
from app.scenarios import stored_scenario
from app.vocabulary.errors import SynodError
from app.vocabulary.fault_effects import SLOWING
from app.vocabulary.ids import SECOND
from app.world.report.model import Action
from app.world.scenario import Scenario

Plain = dict[str, Any]
Figures = dict[str, int | None]
Period = tuple[int, int]

COMMANDS_MAX = 2_000
ENTRIES_MAX = 500_000
"""The limit for the estimated length of one side's log. A simulation stops at twice as many."""
SUBMISSIONS = ("submit-tasks", "submit-computation")
OPERATIONS = ("put-key", "get-key", "compare-and-set", "delete-key", "append-key", "read-range", "transact")
SLOWING_COMMANDS = commands_with(*SLOWING)
COMPUTE_ROLES = ("holder", "fallback", "idle")
SEEDS = 20
SEEDS_MAX = 200


class RepeatError(SynodError, ValueError):
    """A run cannot be repeated as requested."""

    status = 422

    def __init__(self, code: str, **fields: Any) -> None:
        self.code = f"repeat-{code}"
        super().__init__(translate_code("repeat", f"error-{code}", fields))


class Role(Struct, frozen=True):
    """What a name in a command stood for.

    about: the workload, zone or kind of message that the role refers to.
    traits: of several candidates, the one that shares most of these is chosen.
    step: the number of the earlier step that chose or created the target, or that created the Job in `about`.
    """

    kind: str
    about: str = ""
    traits: tuple[str, ...] = ()
    step: int = 0


class Step(Struct, frozen=True):
    """One action: a command, or the same command for several nodes at once.

    number: the position of its first command in the run, as in `Action.command`.
    roles: by name. Names without a role stay as they are.
    group: the role of its nodes as a whole, or of the smaller side of its partition.
    others: the names on the side of a partition that means "all other nodes".
    portable: an API request without its preconditions, which hold only in the original run.
    renamed: the nodes that an edit has replaced.
    """

    number: int
    at_us: int
    commands: list[Plain]
    roles: dict[str, Role] = {}
    group: Role | None = None
    others: list[str] = []
    portable: Plain | None = None
    renamed: dict[str, str] = {}

    @property
    def type(self) -> str:
        return str(self.commands[0]["type"])

    def may_be(self, action: Action) -> bool:
        """Return whether this can be an action of a report. The time is not enough, because a pause has only one."""
        return (self.at_us, self.type) == (action.at_us, action.code)

    @property
    def is_listed(self) -> bool:
        """Whether users think of it as an action. kubectl's reads are commands too."""
        return self.commands[0].get("verb") != "read"

    @property
    def job_prefix(self) -> str:
        """The start of the generated name of the Job that it submits, or ""."""
        name = str(self.commands[0].get("name") or "job-")
        return name if self.type in SUBMISSIONS and name.endswith("-") else ""

    @property
    def concerns_pods(self) -> bool:
        has_object = (
            not self.commands[0]
            .keys()
            .isdisjoint(("name", "manifest", "service", "count", "rows", "objects"))
        )
        return has_object or any(role.kind in COMPUTE_ROLES for role in self.roles.values())


class Plan(Struct, frozen=True):
    """scenario_text: the scenario as JSON. is_exact: the commands are applied as they were recorded.

    removed_slowdown_us: the time of the other side's first slowing fault, if this side lacks it.
    """

    scenario_text: str
    seed: int
    steps: list[Step]
    until_us: int
    is_exact: bool = False
    removed_slowdown_us: int | UnsetType = UNSET

    @property
    def slowed_us(self) -> int | None:
        """The time of the first fault that slows a disk or a link. Latency is measured from then on."""
        if self.removed_slowdown_us is not UNSET:
            return self.removed_slowdown_us
        return next((step.at_us for step in self.steps if step.type in SLOWING_COMMANDS), None)

    @property
    def actions(self) -> list[Step]:
        return [step for step in self.steps if step.is_listed]

    @property
    def lacks_roles(self) -> bool:
        """Whether some actions could not be interpreted, because the events before them are gone."""
        return any(step.group and step.group.kind == "unknown" for step in self.steps)

    def scenario(self) -> Scenario:
        return _parse_scenario(self.scenario_text)


@lru_cache(maxsize=16)
def _parse_scenario(text: str) -> Scenario:
    return stored_scenario(text)


def election_us(scenario: Scenario) -> int:
    """Return the longest election timeout."""
    return int(getattr(scenario.consensus, "election_us_max", SECOND))
