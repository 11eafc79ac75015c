"""Observe the marked methods while the real code runs, and report their values, results and source."""

from __future__ import annotations

import inspect
import sys
import textwrap
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from functools import cache
from pathlib import PurePath
from types import CodeType, FrameType
from typing import Any, NamedTuple

from app.experiments.follow.messages import plain
from app.experiments.follow.story import AppliedRule, RuleLine, RuleQuery, Source
from app.orchestration.scheduler.cycle import Scheduler
from app.vocabulary.rules import CONDITIONS, Condition
from app.world.host import Host

PLANTED_FOLDER = "broken"


class Evaluation(NamedTuple):
    """One call of a marked method.

    seq: the next entry's position at the time of the call.
    holds: whether the line holds, or None if the method computes a value.
    code: the functions to show as its source.
    """

    condition: Condition
    node: str
    at_us: int
    seq: int
    holds: bool | None
    values: dict[str, Any]
    code: tuple[CodeType, ...]


def implementations() -> dict[CodeType, list[Condition]]:
    """Return the code of every marked method and of its overrides."""
    found: dict[CodeType, list[Condition]] = {}
    for condition in CONDITIONS:
        owner, _, name = condition.method.__qualname__.rpartition(".")
        if not owner:
            found.setdefault(condition.method.__code__, []).append(condition)
            continue
        classes: list[type] = [condition.method.__globals__[owner]]
        for one in classes:
            classes += one.__subclasses__()
            if name in vars(one):
                found.setdefault(vars(one)[name].__code__, []).append(condition)
    return found


def is_planted(code: CodeType) -> bool:
    """Return whether a function belongs to a planted bug."""
    return PurePath(code.co_filename).parent.name == PLANTED_FOLDER and not code.co_name.startswith("<")


class Tracer:
    """Collects the evaluations of rules. It only reads, so the run's entries stay the same."""

    def __init__(self) -> None:
        self.evaluations: list[Evaluation] = []
        self._marked = implementations()
        self._planted: dict[tuple[str, int], dict[CodeType, None]] = {}

    @contextmanager
    def tracing(self, host: Host) -> Iterator[None]:
        """Trace the calls that this thread makes in the block."""
        marked, previous = self._marked, sys.getprofile()

        def observe(frame: FrameType, event: str, result: Any) -> None:
            code = frame.f_code
            if event != "return" or not (code in marked or PLANTED_FOLDER in code.co_filename):
                return
            if is_planted(code):
                self._planted.setdefault((host.running_node, host.seq), {})[code] = None
            # If an override calls the original, only the override's result counts.
            if code in marked and (frame.f_back is None or marked.get(frame.f_back.f_code) != marked[code]):
                with suppress(NameError):  # It returned before it reached the rule.
                    self.evaluations += [
                        _evaluate(condition, frame, result, host) for condition in marked[code]
                    ]

        sys.setprofile(observe)
        try:
            yield
        finally:
            sys.setprofile(previous)

    def applied(self, query: RuleQuery, until_us: int, sources: dict[str, Source]) -> AppliedRule | None:
        """Return the rule that a step asks for, if it was applied. Add its code to `sources`."""
        found = [
            one
            for one in self.evaluations
            if one.condition.rule == query.rule
            and query.node in ("", one.node)
            and query.from_us <= one.at_us <= until_us
            and (query.before_us is None or one.at_us < query.before_us)
            and one.seq > query.after_seq
            and all({**one.values, "holds": one.holds}[name] == value for name, value in query.where.items())
        ]
        if not found:
            return None
        first = found[-1] if query.last else found[0]
        calls = (
            [first]
            if query.last
            else [one for one in found if (one.node, one.seq) == (first.node, first.seq)]
        )
        by_line = {one.condition.line: one for one in reversed(calls)}
        planted = self._planted.get((first.node, first.seq), {})
        code = dict.fromkeys([*planted, *[part for _, one in sorted(by_line.items()) for part in one.code]])
        for source in map(source_of, code):
            sources[source.id] = source
        lines = _lines(query.rule, by_line)
        applies = all(line.values is not None and line.holds is not False for line in lines)
        return AppliedRule(
            query.rule, first.node, lines, applies, bool(planted), [source_of(one).id for one in code]
        )


def _lines(rule: str, by_line: Mapping[int, Evaluation]) -> list[RuleLine]:
    """Return all lines of a rule. Those that were not evaluated have no values."""
    sections = {condition.line: condition.source for condition in CONDITIONS if condition.rule == rule}
    return [
        RuleLine(line, section, by_line[line].holds, by_line[line].values)
        if line in by_line
        else RuleLine(line, section)
        for line, section in sorted(sections.items())
    ]


def _evaluate(condition: Condition, frame: FrameType, result: Any, host: Host) -> Evaluation:
    code = frame.f_code
    # An override may name its parameters differently.
    names = condition.method.__code__.co_varnames
    scope = {**frame.f_globals, **frame.f_locals} | {
        name: frame.f_locals[own]
        for name, own in zip(names, code.co_varnames[: code.co_argcount], strict=False)
    }
    scope["result"] = result
    values = {name: plain(eval(_compiled(text), scope)) for name, text in condition.values.items()}
    holds = result != condition.negated if isinstance(result, bool) else values.pop("holds", None)
    if isinstance(scope.get("self"), Scheduler):
        related = _rejecting_filters(scope["self"], result.rows)
    else:
        related = [frame.f_back.f_code] if frame.f_back else []
    return Evaluation(condition, host.running_node, host.now_us, host.seq, holds, values, (code, *related))


def _rejecting_filters(scheduler: Scheduler, rows: Sequence[Any]) -> list[CodeType]:
    """Return the code of the filter plugins that rejected a node."""
    names = {name for _, rejections, _, _ in rows for name in rejections or ()}
    return [
        method.__code__
        for plugin in scheduler.profile.filters
        if plugin.name in names
        for method in (type(plugin).filter, getattr(type(plugin), "insufficient", None))
        if method is not None
    ]


@cache
def _compiled(expression: str) -> CodeType:
    return compile(expression, "<rule>", "eval")


@cache
def source_of(code: CodeType) -> Source:
    """Return a function's source text, without its decorators."""
    parts = PurePath(code.co_filename).parts
    file = "/".join(parts[len(parts) - 1 - parts[::-1].index("app") :] if "app" in parts else parts[-1:])
    try:
        lines, first = inspect.getsourcelines(code)
    except OSError:
        lines, first = [], code.co_firstlineno
    skipped = next((n for n, line in enumerate(lines) if line.lstrip().startswith("def ")), 0)
    text = textwrap.dedent("".join(lines[skipped:]))
    return Source(f"{file}:{first + skipped}", code.co_qualname, text, is_planted(code))
