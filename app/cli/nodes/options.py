"""The options of `synod test`. Those that Maelstrom has keep its names, units and defaults."""

from __future__ import annotations

import os
import re
import shlex
import shutil
import unicodedata
from typing import TYPE_CHECKING, Any

import click
from click.core import ParameterSource

from app.cli.base import CliError
from app.cli.options import SEED, NumberRange, combine, json_option, seed_option
from app.cli.search import SEEDS_MAX, workers_option
from app.environment.release import program_words
from app.i18n import translate
from app.nodes.workloads import WORKLOADS, raft_election

if TYPE_CHECKING:
    from app.nodes.harness.options import TestOptions

TOPOLOGIES = ("grid", "line", "total", "tree", "tree2", "tree3", "tree4")
NOT_REPEATED = ("test_count", "seeds", "first_seed", "workers", "as_json", "open_page", "output", "arguments")
"""The parameters that the command which reproduces a test leaves out."""


class NodeCounts(click.types.StringParamType):
    """One cluster size, or several with commas between them."""

    name = "counts"

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> str:
        parts: list[Any] = str(value).split(",")
        return ",".join(str(click.IntRange(1, 50).convert(part, param, ctx)) for part in parts)


test_options = combine(
    click.argument("arguments", nargs=-1, metavar="[ARGUMENTS]..."),
    click.option(
        "-w",
        "--workload",
        type=click.Choice(tuple(WORKLOADS)),
        metavar="NAME",
        default="lin-kv",
        show_default=True,
    ),
    click.option("--bin", metavar="PROGRAM", required=True),
    click.option("--node-count", type=NodeCounts(), default=5, show_default=True),
    click.option("--nodes", metavar="NAMES"),
    click.option(
        "--time-limit", type=NumberRange(0.001, 3_600), metavar="SECONDS", default=60, show_default=True
    ),
    click.option("--rate", type=NumberRange(0, 10_000), metavar="RATE", default=5, show_default=True),
    click.option("--concurrency", default="1n", metavar="CLIENTS", show_default=True),
    click.option("--latency", type=NumberRange(0, 10_000), metavar="MS", default=0, show_default=True),
    click.option(
        "--latency-dist",
        type=click.Choice(("constant", "uniform", "exponential")),
        default="constant",
        show_default=True,
    ),
    click.option("--nemesis", metavar="FAULTS"),
    click.option(
        "--nemesis-interval", type=NumberRange(0.01, 3_600), metavar="SECONDS", default=10, show_default=True
    ),
    click.option(
        "--topology", type=click.Choice(TOPOLOGIES), metavar="NAME", default="grid", show_default=True
    ),
    click.option("--availability", metavar="SHARE"),
    click.option("--consistency-models", metavar="MODELS", default="strict-serializable", show_default=True),
    click.option("--key-count", type=click.IntRange(1, 1_000)),
    click.option("--max-txn-length", type=click.IntRange(1, 100), default=4, show_default=True),
    click.option("--max-writes-per-key", type=click.IntRange(1, 1_000_000)),
    click.option("--test-count", type=click.IntRange(1, 10_000), default=1, show_default=True),
    click.option("--log-stderr", is_flag=True),
    click.option("--log-net-send", is_flag=True),
    click.option("--log-net-recv", is_flag=True),
    seed_option,
    click.option("--seeds", type=click.IntRange(1, SEEDS_MAX)),
    click.option("--first-seed", type=SEED, default=0, show_default=True),
    workers_option,
    click.option("--commands", metavar="FILE"),
    click.option("--real-time", is_flag=True),
    click.option(
        "--program-timeout", type=NumberRange(0.1, 3_600), metavar="SECONDS", default=10, show_default=True
    ),
    click.option("--open", "open_page", is_flag=True),
    click.option("--output", metavar="DIR"),
    json_option,
)


def read_options(params: dict[str, Any]) -> list[TestOptions]:
    """Validate the command's parameters, and return the options for each cluster size. Raises CliError."""
    return [_read_options(params, int(count)) for count in params["node_count"].split(",")]


def _read_options(params: dict[str, Any], node_count: int) -> TestOptions:
    from app.nodes.cluster.settings import Settings
    from app.nodes.harness.options import Program, TestOptions

    _check_arguments(params["arguments"])
    names = () if params["nodes"] is None or is_given("node_count") else _node_names(params["nodes"])
    workload, latency_us = params["workload"], round(params["latency"] * 1_000)
    nodes = len(names) or node_count
    if workload == raft_election.WORKLOAD.name and nodes < raft_election.NODES_MIN:
        raise CliError(translate("test-election-nodes"))
    settings = Settings(
        workload,
        _concurrency(params["concurrency"], nodes),
        params["topology"],
        WORKLOADS[workload].timeout_us(latency_us),
        _microseconds(params["program_timeout"]),
        _consistency_models(params["consistency_models"]),
        _availability_ppm(params["availability"]),
    )
    return TestOptions(
        Program((_locate(params["bin"]), *params["arguments"]), os.getcwd(), params["real_time"]),
        settings,
        node_count=nodes,
        node_names=names,
        time_limit_us=_microseconds(params["time_limit"]),
        per_1000_s=round(params["rate"] * 1_000),
        latency_us=latency_us,
        latency_distribution=params["latency_dist"],
        nemeses=_nemeses(params["nemesis"] or ""),
        nemesis_interval_us=_microseconds(params["nemesis_interval"]),
        key_count=params["key_count"] or 0,
        max_txn_length=params["max_txn_length"],
        max_writes_per_key=params["max_writes_per_key"] or 0,
    )


def _check_arguments(arguments: tuple[str, ...]) -> None:
    """Reject an option that was pasted with a typographic dash, because the test would silently run without it."""
    for word in filter(None, arguments):
        if word[0] == "\N{MINUS SIGN}" or (word[0] != "-" and unicodedata.category(word[0]) == "Pd"):
            raise CliError(translate("test-unicode-dash", argument=word))


def _node_names(text: str) -> tuple[str, ...]:
    from app.nodes.cluster.settings import NODES_MAX

    names = tuple(name.strip() for name in text.split(","))
    if (
        len(set(names)) != len(names)
        or len(names) > NODES_MAX
        or not all(re.fullmatch(r"n[0-9]{1,6}", name) for name in names)
    ):
        raise CliError(translate("test-bad-nodes", value=repr(text), limit=NODES_MAX))
    return names


def _microseconds(seconds: float) -> int:
    return round(seconds * 1_000_000)


def _locate(program: str) -> str:
    """Return the path of a file or folder here. Any other name without a directory is looked up in PATH."""
    is_here = os.path.isfile(program) or (os.path.isdir(program) and not shutil.which(program))
    return os.path.abspath(program) if os.sep in program or is_here else program


def _names(option: str, text: str, choices: tuple[str, ...]) -> tuple[str, ...]:
    names = tuple(dict.fromkeys(re.findall(r"[^,\s]+", text)))
    for name in names:
        if name not in choices:
            raise CliError(
                translate("error-choice", field=option, value=repr(name), choices=", ".join(choices))
            )
    return names


def _nemeses(text: str) -> tuple[str, ...]:
    from app.nodes.harness.options import NEMESES

    return _names("--nemesis", text, NEMESES)


def _consistency_models(text: str) -> str:
    from app.checking.histories.isolation import MODELS, STRICT

    return ",".join(_names("--consistency-models", text, MODELS)) or STRICT


def _concurrency(text: str, nodes: int) -> int:
    from app.nodes.cluster.settings import CONCURRENCY_MAX

    parsed = re.fullmatch(r"([0-9]{1,9})(n?)", text)
    count = int(parsed[1]) * (nodes if parsed[2] else 1) if parsed else 0
    if not 1 <= count <= CONCURRENCY_MAX:
        raise CliError(translate("test-bad-concurrency", value=repr(text), limit=CONCURRENCY_MAX))
    return count


def _availability_ppm(text: str | None) -> int:
    try:
        share = 1.0 if text == "total" else float(text or 0)
    except ValueError:
        share = -1
    if not 0 <= share <= 1:
        raise CliError(translate("test-bad-availability", value=repr(text)))
    return round(share * 1_000_000)


def is_given(name: str) -> bool:
    return click.get_current_context().get_parameter_source(name) is ParameterSource.COMMANDLINE


def command_line(**overrides: Any) -> str:
    """Return the current command, for a single test with these parameters changed."""
    ctx, words = click.get_current_context(), [*program_words(), "test"]
    for param in ctx.command.params:
        name = str(param.name)
        if name in overrides or (is_given(name) and name not in NOT_REPEATED):
            value = overrides.get(name, ctx.params[name])
            text = f"{value:.6f}".rstrip("0").rstrip(".") if isinstance(value, float) else str(value)
            words += [] if value is None else [param.opts[0]] if value is True else [param.opts[0], text]
    return shlex.join([*words, "--", *ctx.params["arguments"]] if ctx.params["arguments"] else words)
