"""Every fault declares its effect, and faults with the same effect get the same explanation."""

from typing import NamedTuple

import pytest

from app.experiments.repeat.remedy_table import BY_KIND
from app.experiments.repeat.subject import worst_subject
from app.experiments.repeat.suggestions import rows_for, suggest
from app.faults import FAULTS
from app.history.run_filters import ACTIONS
from app.i18n import translate
from app.world.report.model import Action, Episode
from tests.support.repetition import plan, scripted


class Row(NamedTuple):
    """filter: the action filter that finds its runs. outage: the fields of commands that cause one together."""

    effect: str
    filter: str = ""
    outage: tuple[dict, ...] = ()


def on_four_replicas(**strength):
    return tuple({"node": node, **strength} for node in ("s2", "s3", "s4", "s5"))


ROWS = {
    "kill": Row("stops-node", "kill", on_four_replicas()),
    "pause": Row("stops-node", "pause", on_four_replicas()),
    "wipe": Row("stops-node", "disk", on_four_replicas()),
    "partition": Row("partitions", "partition"),
    "majority": Row("partitions", "partition"),
    "isolate": Row("partitions", "partition", on_four_replicas()),
    "cut-link": Row("cuts-links", "partition"),
    "ring": Row("cuts-links", "partition"),
    "bridge": Row("cuts-links", "partition"),
    "weather": Row("drops-messages", "network"),
    "link-loss": Row("drops-messages", "network", ({"loss_ppm": 900_000},)),
    "link-corruption": Row("drops-messages", "network", ({"corrupt_ppm": 900_000},)),
    "tamper": Row("drops-messages", "forgery", ({"tamper_ppm": 900_000},)),
    "link-delay": Row("slows-links", "network", ({"delay_us": 10_000_000},)),
    "link-bandwidth": Row("slows-links", "network"),
    "link-duplication": Row("none", "network"),
    "link-reordering": Row("none", "network"),
    "hold-message": Row("none"),
    "drop-message": Row("none"),
    "duplicate-message": Row("none"),
    "delay-message": Row("none"),
    "reorder-message": Row("none"),
    "edit-message": Row("none", "forgery"),
    "clock-step": Row("shifts-clock", "clock"),
    "clock-skew": Row("shifts-clock", "clock"),
    "clock-drift": Row("shifts-clock", "clock"),
    "slow-disk": Row("slows-disk", "disk", on_four_replicas(times=1_000)),
    "full-disk": Row("blocks-writes", "disk", on_four_replicas()),
    "failing-disk": Row("crashes-on-write", "disk", on_four_replicas()),
    "torn-write": Row("crashes-on-write", "disk", on_four_replicas()),
    "lost-fsync": Row("loses-writes", "disk"),
    "bit-rot": Row("none", "disk"),
    "registry-down": Row("blocks-images"),
    "missing-image": Row("blocks-images"),
    "forge": Row("none", "forgery"),
    "forge-message": Row("none", "forgery"),
    "replay-message": Row("none", "forgery"),
    "replay": Row("none", "forgery"),
    "authentication": Row("none"),
}
REMEDIES = {
    "stops-node": ["replicas 9"],
    "partitions": ["replicas 9"],
    "blocks-writes": ["replicas 9"],
    "crashes-on-write": ["replicas 9"],
    "drops-messages": ["longer-timeout", "pre-vote", "network"],
    "slows-links": ["longer-timeout", "pre-vote", "network"],
    "slows-disk": ["longer-timeout", "pre-vote", "disk"],
}
"""By effect, the first suggestions for an outage."""


@pytest.mark.parametrize("fault", FAULTS, ids=lambda fault: fault.name)
def test_fault_has_its_effect_and_filter(fault):
    filters = [name for name, codes in ACTIONS.items() if {fault.begin_tag, fault.sentence} & set(codes)]
    row = ROWS[fault.name]
    assert (fault.effect, " ".join(filters)) == (row.effect, row.filter)


@pytest.mark.parametrize("fault", FAULTS, ids=lambda fault: fault.name)
def test_remedies_depend_on_the_effect_alone(fault):
    def rows(code, **arguments):
        cause = Action(1, 0, code, 1, "", arguments)
        return [rows_for(Episode(1, kind, "outage", 2, 0, cause=cause)) for kind in BY_KIND]

    first = next(other for other in FAULTS if other.effect == fault.effect)
    assert rows(fault.begin_tag) == rows("fault-began", fault=fault.name) == rows(first.begin_tag)


@pytest.mark.sweep
@pytest.mark.parametrize(
    "fault",
    [fault for fault in FAULTS if ROWS.get(fault.name, Row("")).outage],
    ids=lambda fault: fault.name,
)
def test_same_effect_gives_the_same_cause_and_remedies(fault):
    row = ROWS[fault.name]
    faults = [(10, fault.begin_tag, fields) for fields in row.outage]
    run = scripted([*faults, (11, "put-key", {"client": "w1", "key": "x", "value": "7"})], 25)
    episodes = run.report().episodes
    subject = worst_subject(plan(run), episodes)
    assert {action.code for action in subject.episode.actions} == {fault.begin_tag}
    suggested = [
        f"{suggestion.code} {suggestion.fields.get('total', '')}".strip()
        for suggestion in suggest(plan(run), subject, episodes)
    ]
    assert suggested[: len(REMEDIES[row.effect])] == REMEDIES[row.effect]


def test_each_condition_of_the_fault_model_has_its_own_explanation():
    conditional = [fault for fault in FAULTS if callable(fault.model)]
    explained = {(fault.model, translate("ui-fault-depends-why", fault=fault.name)) for fault in conditional}
    conditions, explanations = map(set, zip(*explained, strict=True))
    assert len(conditions) == len(explanations) == len(explained)
