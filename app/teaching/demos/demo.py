"""The demo file format."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated, Any, Literal

import yaml
from msgspec import Meta, Struct
from msgspec.structs import replace

from app.environment.manual import Topic, manual_url
from app.formats.diagnostics import cause_in_name, invalid_format
from app.formats.talk import Emphasis
from app.i18n.language import ENGLISH
from app.scenarios import Scenario, ScenarioError, load_scenario, load_shipped, scenario_from, to_plain
from app.scenarios.document import Lines, Where
from app.scenarios.legacy import without_removed_talk_fields
from app.scenarios.loader import SUFFIXES
from app.scenarios.preparsed import find_preparsed
from app.scenarios.yaml_loader import Loader, describe_yaml_error
from app.teaching.script.cluster import DEFAULT_SCENARIO, DEMO_PREFIX, DedicatedCluster
from app.teaching.script.errors import ScriptError
from app.teaching.script.schema import LESSON_FIELDS, Look, PlainText, Step, Text, localize
from app.teaching.script.source import Source, check_script, unreadable
from app.world.report.series.metrics import CHARTS, METRICS

WORKLOAD_COMMANDS = frozenset({"submit-manifest", "submit-tasks", "submit-computation", "replay-trace"})
QUIET_SCENARIO = "intro"
"""The scenario of a new run for a demo that needs only a leader. It has few writes, with readable values."""
ID_PREFIX = "demo:"
"""Distinguishes the IDs of demos from those of lessons, which contain no colon."""
EMPHASES: dict[str, Emphasis] = {"log": "consensus", "map": "both", "tasks": "kubernetes"}
"""The stage's emphasis for each `look.panel` that a demo supports."""
LINE_DEPTH = 4
"""Errors point no deeper than `steps[i].field.name`."""


class DemoCluster(DedicatedCluster, frozen=True, forbid_unknown_fields=True):
    """A demo's dedicated cluster, and the seed of its run."""

    seed: Annotated[int, Meta(ge=0)] = 1


class Demo(Struct, frozen=True):
    """A script whose captions announce its steps.

    scenario: a built-in scenario or a file. If empty, `compute` decides.
    compute: the number of idle compute nodes that it needs. With any, it is recorded on `DEFAULT_SCENARIO`.
    quiet: record it with the settings of `explore`, which has no background writes.
    shows: what presenter mode displays next to the captions.
    speed: the playback speed.
    cluster: a dedicated cluster.
    source: the publication that it is based on, shown with the captions.
    then: the ID of the demo that continues it.
    subject, order: its group in the gallery, and its position there.
    title_slide: the first step shows the title and `about` without the stage.
    """

    id: PlainText
    title: Text
    about: Text
    steps: Annotated[list[Step], Meta(min_length=1)]
    scenario: str = ""
    compute: Annotated[int, Meta(ge=0)] = 0
    shows: Literal["", "pods", "votes"] = ""
    speed: Annotated[float, Meta(ge=0.05, le=1)] = 1
    cluster: DemoCluster | None = None
    source: Text = ""
    then: str = ""
    subject: Literal["tour", "consensus", "kubernetes", "incidents", "other"] = "other"
    order: int = 0
    quiet: bool = False
    title_slide: bool = False

    @property
    def topic(self) -> str:
        """`shows`, which defaults to "pods" if a step submits a workload."""
        types = (str(command.get("type")) for step in self.steps for command in step.commands)
        return self.shows or ("votes" if WORKLOAD_COMMANDS.isdisjoint(types) else "pods")

    @property
    def has_scenario_file(self) -> bool:
        """Whether `scenario` is a path, possibly followed by a protocol."""
        return Path(self.scenario).suffix.lower().partition(":")[0] in SUFFIXES

    def build_scenario(self) -> Scenario:
        """Return the scenario of a new run for the demo. Raises ScenarioError."""
        if self.cluster is None and self.has_scenario_file:
            return load_scenario(self.scenario)
        if self.cluster is None:
            return load_shipped(self.scenario or (DEFAULT_SCENARIO if self.compute else QUIET_SCENARIO))
        title = localize(self.title, ENGLISH)
        return self.cluster.to_scenario(DEMO_PREFIX + self.id, title)


def _quiet(scenario: Scenario, demo: Demo) -> Scenario:
    """Return `explore` without its tasks, and with the protocol and the nodes of `scenario`."""
    plain = to_plain(load_shipped(f"explore:{scenario.protocol}"))
    plain |= {"name": DEMO_PREFIX + demo.id, "about": localize(demo.title, ENGLISH)}
    return scenario_from(plain | {"machines": to_plain(scenario)["machines"], "objects": []})


class DemoFile(Struct, frozen=True):
    """A validated demo with its source and the parsed YAML document."""

    demo: Demo
    source: Source
    document: dict[str, Any]

    @property
    def public_document(self) -> dict[str, Any]:
        """The document without the speaker notes."""
        steps = [{key: step[key] for key in step if key != "notes"} for step in self.document["steps"]]
        return {**self.document, "steps": steps}

    def scenario(self) -> Scenario:
        """Return the scenario of the talk's recording. Raises ScriptError."""
        try:
            scenario = self.demo.build_scenario()
            return _quiet(scenario, self.demo) if self.demo.quiet else scenario
        except ScenarioError as error:
            raise self.source.locate(
                unreadable(error).at("cluster" if self.demo.cluster else "scenario")
            ) from None

    def localized(self, language: str) -> dict[str, Any]:
        """Return the document with its texts in one language and `shows` filled in."""
        demo = self.demo
        steps = [
            {**fields, "say": localize(step.say, language)} if step.say else fields
            for fields, step in zip(self.public_document["steps"], demo.steps, strict=True)
        ]
        texts = {"title": localize(demo.title, language), "about": localize(demo.about, language)}
        if demo.source:
            texts["source"] = localize(demo.source, language)
        return {**self.document, **texts, "shows": demo.topic, "steps": steps}


def parse_demo(text: str, name: str) -> DemoFile:
    """Parse and validate a demo. A scenario file is relative to the file `name`. Raises ScriptError."""
    try:
        document, lines = find_preparsed(Loader, text) or read_demo_yaml(text)
    except yaml.YAMLError as error:
        line, problem = describe_yaml_error(error, text)
        raise unreadable(ValueError(invalid_format(line, "YAML", problem, name))) from None
    except ValueError as error:
        raise ScriptError("script-wrong-kind", file=name, error=" ".join(str(error).split())) from None
    for where, line in lines.items():
        if where and (cause := cause_in_name(str(where[-1]))):
            raise unreadable(ValueError(invalid_format(line, "YAML", cause, name)))
    document, source = without_removed_talk_fields(document), Source(name, text, lines)
    demo = source.convert(document, Demo, manual_url(Topic.SCRIPTS))
    with source.locating_errors():
        check_script(demo.title, demo.about, demo.steps, unsupported=LESSON_FIELDS)
        for index, step in enumerate(demo.steps):
            if step.experiment and not step.say:
                raise ScriptError("script-experiment-caption").at("steps", index, "experiment")
            if step.conclusion and not step.experiment:
                raise ScriptError("script-conclusion-alone").at("steps", index, "conclusion")
            if not _has_valid_kind(step):
                raise ScriptError("script-slide-kind").at("steps", index)
            if step.chart and step.chart not in (names := _chart_names(step)):
                raise ScriptError("script-chart-unknown", names=", ".join(names)).at("steps", index, "chart")
            rest = replace(step.look, machine="", messages=[], slot="", pod="")
            if rest != Look(panel=rest.panel if rest.panel in EMPHASES else ""):
                raise ScriptError("script-demo-look").at("steps", index, "look")
    if demo.has_scenario_file:
        demo = replace(demo, scenario=str(Path(name).absolute().parent / demo.scenario))
    return DemoFile(demo, source, document)


def _has_valid_kind(step: Step) -> bool:
    kinds = sum(map(bool, (step.experiment, step.chart, step.diagram, step.live)))
    return kinds <= bool(step.say) and bool(step.chart or step.diagram or not step.span_s)


def _chart_names(step: Step) -> list[str]:
    scope = "service" if step.service else "all"
    return [name for name, metrics in CHARTS.items() if scope in METRICS[metrics[0]].scopes]


def read_demo_yaml(text: str) -> tuple[Any, Lines]:
    """Return a demo's document and the lines of its fields. Raises YAMLError or ValueError."""
    # Demo files come from the server's operator, so they may use YAML aliases, which `read_document` rejects.
    document, root = yaml.load(text, Loader), yaml.compose(text, Loader)
    steps = document.get("steps") if isinstance(document, dict) else None
    for step in steps if isinstance(steps, list) else ():
        if isinstance(step, dict) and step.get("notes", "") is None:
            del step["notes"]
    return document, _lines(root, ()) if root else {}


def _lines(node: yaml.Node, where: Where) -> Lines:
    lines = {where: node.start_mark.line + 1}
    if isinstance(node, yaml.CollectionNode) and len(where) < LINE_DEPTH:
        for index, item in enumerate(node.value):
            key, child = (str(item[0].value), item[1]) if isinstance(item, tuple) else (index, item)
            lines |= _lines(child, (*where, key))
    return lines
