"""What all commands share: one sentence and status 2 for wrong input, `-` and `_` alike, durations."""

from __future__ import annotations

import contextlib
import os
import signal
import sys
from collections.abc import Callable, Iterator
from typing import Any

import click

from app.cli.help import Context
from app.files.text import FileError, read_file
from app.release import COMMAND
from app.vocabulary.spans import span_us
from app.words import fill
from app.words.columns import aligned, padded
from app.words.language import ENGLISH, of_environment, speaking, spoken
from app.words.phrases import retold
from app.words.texts import said

SEED_MAX = (1 << 53) - 1
SIGNAL_STATUS = 128
"""A process ended by signal n has exit status 128 + n."""
DURATION_US_MAX = 30 * 24 * 3_600_000_000


class Sentence(click.ClickException):
    """Wrong input: the sentence goes to stderr, the exit status is 2."""

    exit_code = 2

    def __init__(self, message: str) -> None:
        super().__init__(retold(message))

    def show(self, file: Any = None) -> None:
        click.echo(self.format_message(), err=True)


class Interrupt(KeyboardInterrupt):
    """A signal ended the command. number: which."""

    def __init__(self, number: int = signal.SIGINT) -> None:
        super().__init__()
        self.number = number


class Plain(click.Command):
    """A command whose usage errors are one sentence, too, and Ctrl-C as well; it speaks the caller's language."""

    context_class = Context

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        kwargs.setdefault("context_settings", {})["token_normalize_func"] = normalised
        super().__init__(*args, **kwargs)

    def make_context(self, info_name: str | None, args: list[str], *rest: Any, **extra: Any) -> click.Context:
        """Parse the command line. Raises: Sentence."""
        with in_own_language():
            try:
                return super().make_context(info_name, args, *rest, **extra)
            except click.UsageError as error:
                raise usage(f"{COMMAND} {info_name}", error) from None

    def invoke(self, ctx: click.Context) -> Any:
        """Do it, in the language of whoever asks. Raises: Sentence."""
        with in_own_language():
            try:
                return super().invoke(ctx)
            except click.UsageError as error:
                raise usage(f"{COMMAND} {ctx.info_name}", error) from None
            except KeyboardInterrupt as problem:
                tell(f"{COMMAND} {ctx.info_name}: interrupted.", err=True)
                # As a shell counts them: 130 for Ctrl-C, 143 for SIGTERM.
                sys.exit(SIGNAL_STATUS + getattr(problem, "number", signal.SIGINT))


@contextlib.contextmanager
def in_own_language() -> Iterator[None]:
    """Inside, everything is said in the language of whoever typed the command. Raises: Sentence."""
    try:
        language = of_environment(os.environ)
    except ValueError as error:
        raise Sentence(str(error)) from None
    with speaking(language):
        yield


def tell(text: str, err: bool = False, nl: bool = True) -> None:
    """Print a line for people, in their language."""
    click.echo(retold(text), err=err, nl=nl)


def cell(text: str, width: int) -> str:
    """Words of ours in the first column of a table."""
    return padded(retold(text), width)


def head(text: str, width: int) -> str:
    """Words of ours over or before figures, which stand on the right."""
    return aligned(retold(text), width)


def normalised(name: str) -> str:
    """`--gap_max` is `--gap-max`."""
    return name.replace("_", "-")


def usage(asked: str, error: click.UsageError | str) -> Sentence:
    """What is wrong with a command line, and where to read how it is written. asked: what was typed first."""
    text = error if isinstance(error, str) else error.format_message()
    problem = retold(" ".join(text.split()).rstrip("."))
    fields = {"command": asked, "problem": problem, "asked": asked}
    return Sentence(fill(said("{command}: {problem} ({asked} --help)", "phrases"), fields) + ".")


class Duration(click.ParamType[int]):
    """A span of time -> microseconds: see `app.vocabulary.spans`."""

    name = "duration"

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> int:
        if isinstance(value, int):
            return value
        total = span_us(str(value))
        if total is None:
            self.fail(f"{value!r} is no duration; allowed are e.g. 60s, 500ms, 1m30s, 1h", param, ctx)
        if total > DURATION_US_MAX:
            self.fail(f"{value!r} is longer than 30 days, the most that is allowed", param, ctx)
        return total


DURATION = Duration()


def command(name: str, **options: Any) -> Callable[[Callable[..., Any]], click.Command]:
    """Like `click.command`, for commands of ours."""
    return click.command(name, cls=Plain, **options)


def trace_options(gap_max: str) -> Callable[[Any], Any]:
    """What is changed about a trace when it is replayed. gap_max: the longest gap, if none is given."""
    longest = click.option(
        "--gap-max", type=DURATION, default=gap_max, show_default=True, help="Longest gap between arrivals."
    )
    divide = click.option(
        "--compress",
        type=click.IntRange(1, 1_000_000),
        default=60,
        show_default=True,
        help="Divide lifetimes.",
    )
    first = click.option(
        "--limit", type=click.IntRange(1, 10_000), help="Only the first so many pods of the trace."
    )
    return lambda command: longest(divide(first(command)))


def _take_plugins(ctx: click.Context, param: click.Parameter, names: tuple[str, ...]) -> None:
    """Known to this process and, by the environment, to those that it starts."""
    if not names:
        return
    from app.scenarios import ScenarioError
    from app.scenarios.plugin_files import VARIABLE, load_plugins

    names = tuple(os.path.abspath(name) if name.endswith(".py") else name for name in names)
    try:
        load_plugins(names)
    except ScenarioError as error:
        raise Sentence(str(error)) from None
    given = os.environ.get(VARIABLE, "")
    os.environ[VARIABLE] = ",".join(filter(None, (given, *names)))


plugin_option = click.option(
    "--plugin",
    "plugins",
    metavar="FILE.py",
    multiple=True,
    expose_value=False,
    callback=_take_plugins,
    help="A scheduler plug-in of your own, which a profile may name.",
)


def world_options(gap_max: str) -> Callable[[Any], Any]:
    """How a world is run here, and on which commands or trace."""
    options = (
        click.option(
            "--seed", type=click.IntRange(0, SEED_MAX), default=42, show_default=True, help="Of all chance."
        ),
        click.option(
            "--until", type=DURATION, default="60s", show_default=True, help="Virtual time to run for."
        ),
        click.option("--commands", "script", metavar="FILE", help="Commands, one JSON a line; - for stdin."),
        click.option(
            "--trace", nargs=2, metavar="NODES.csv PODS.csv", help="Replay a trace on its own nodes."
        ),
        trace_options(gap_max),
        plugin_option,
    )

    def add(command: Any) -> Any:
        for option in reversed(options):
            command = option(command)
        return command

    return add


def counted(count: int, one: str, many: str = "") -> str:
    """`1 seed`, `2,000 seeds`."""
    return f"{count:,} {one if count == 1 and spoken() == ENGLISH else many or one + 's'}"


def read_text(path: str, what: str, most: int | None = None) -> str:
    """The text of a file, `-` for stdin. Raises: Sentence."""
    try:
        return read_file(path, what, most)
    except FileError as error:
        raise Sentence(str(error)) from None
