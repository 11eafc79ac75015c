"""The base class of all commands, and the error that they raise for invalid input."""

from __future__ import annotations

import contextlib
import os
import signal
from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING, Any

import click

from app.cli import click_messages, help
from app.cli.failures import reporting_failures
from app.cli.output import sentence, warn
from app.cli.run_argument import in_declared_form
from app.environment.variables import CLIENT_VARIABLES, PREFIX
from app.i18n import translate
from app.i18n.language import language_from_environment, use_locale

if TYPE_CHECKING:
    from app.environment.config import Settings

DATABASE_URL = "synod.database_url"
"""The key in `click.Context.meta` of the value of --database."""


class CliError(click.ClickException):
    """Invalid input. The message is printed on stderr, and the exit status is 2."""

    exit_code = 2

    def show(self, file: Any = None) -> None:
        warn(self.format_message())


class Interrupt(KeyboardInterrupt):
    """The command received the signal `number`."""

    def __init__(self, number: int = signal.SIGINT) -> None:
        super().__init__()
        self.number = number


class Command(click.Command):
    """A command with localised help and one-line usage errors.

    path: its place in `tree.TREE`. Help messages are looked up by this path; see `help.py`.
    local: it simulates in this process, so it needs the plugins of SYNOD_PLUGINS.
    """

    def __init__(self, path: str, local: bool = False, **kwargs: Any) -> None:
        kwargs.pop("help", None)  # Docstrings are for developers.
        settings = kwargs.setdefault("context_settings", {})
        settings["token_normalize_func"] = lambda name: name.replace("_", "-")
        settings["help_option_names"] = ["-h", "--help"]
        super().__init__(path.rpartition(" ")[2] or "synod", **kwargs)
        self.path, self.local = path, local

    @contextlib.contextmanager
    def user_language(self) -> Iterator[None]:
        """Use the language of SYNOD_LANG or of the locale inside this block."""
        try:
            language = language_from_environment(os.environ)
        except ValueError as error:
            raise CliError(str(error)) from None
        click_messages.install()
        with use_locale(language):
            yield

    def parse_args(self, ctx: click.Context, args: list[str]) -> list[str]:
        with self.user_language(), reporting_failures(ctx), _usage_errors(ctx):
            return super().parse_args(ctx, in_declared_form(ctx, self.path, args))

    def invoke(self, ctx: click.Context) -> Any:
        with self.user_language(), reporting_failures(ctx), _usage_errors(ctx):
            if self.local and _may_have_settings(ctx):
                load_settings()
            return super().invoke(ctx)

    def get_help(self, ctx: click.Context) -> str:
        with self.user_language():
            return help.format_help(ctx, self.path)

    def get_short_help_str(self, limit: int = 45) -> str:
        with self.user_language():
            return help.summary(self.path)


@contextlib.contextmanager
def _usage_errors(ctx: click.Context) -> Iterator[None]:
    """Turn click's usage errors into one line that points to --help."""
    try:
        yield
    except click.exceptions.NoArgsIsHelpError:
        raise
    except click.UsageError as error:
        problem = " ".join(error.format_message().split())
        # Click joins sentences with a space, which Chinese punctuation already includes.
        problem = problem.replace("。 ", "。")
        problem = problem if problem.endswith((".", "?", "。", "？")) else sentence(problem)
        raise CliError(translate("cli-usage-error", command=ctx.command_path, error=problem)) from None


def command(path: str, **options: Any) -> Callable[[Callable[..., Any]], Command]:
    """Declare a command, like `click.command`. `path` must match its place in `tree.TREE`."""

    def build(name: str, **kwargs: Any) -> Command:
        return Command(path, **kwargs)

    return click.command(path, cls=build, **options)  # type: ignore[call-overload,no-any-return]


def _may_have_settings(ctx: click.Context) -> bool:
    """Return whether there may be settings to check or plugins to load. Reading them imports pydantic, which is slow."""
    names = {name.upper() for name in os.environ} - set(CLIENT_VARIABLES)
    return ctx.obj is not None or DATABASE_URL in ctx.meta or any(name.startswith(PREFIX) for name in names)


def load_settings() -> Settings:
    """Return the server settings, and load the plugins that they name.

    Under `flask` they come from the application. Under `synod` there is none, and they are read from the environment.
    """
    from app.environment.config import SettingsError, read_settings

    ctx = click.get_current_context()
    url = ctx.meta.get(DATABASE_URL)
    try:
        if ctx.obj is not None:
            settings: Settings = ctx.obj.load_app().extensions["synod"].settings
        elif "settings" in ctx.meta:
            settings = ctx.meta["settings"]
        else:
            settings = ctx.meta["settings"] = read_settings(**({"database_url": url} if url else {}))
            if settings.plugins:
                _load_plugins(settings)
        if url:
            return settings.model_copy(update={"database_url": read_settings(database_url=url).database_url})
    except SettingsError as error:
        raise CliError(naming_database_option(str(error))) from None
    return settings


def _load_plugins(settings: Settings) -> None:
    # These import the whole simulation.
    from app.scenarios import ScenarioError
    from app.scenarios.plugin_files import load_plugins

    try:
        load_plugins(settings.plugins)
    except ScenarioError as error:
        raise CliError(f"SYNOD_PLUGINS: {error}") from None


def naming_database_option(message: str) -> str:
    """Make a message about SYNOD_DATABASE_URL refer to --database, if that option was given."""
    if DATABASE_URL not in click.get_current_context().meta:
        return message
    return message.replace("SYNOD_DATABASE_URL=", "--database ").replace("SYNOD_DATABASE_URL", "--database")


def read_text(path: str, bytes_max: int | None = None) -> str:
    """Return the text of a file, or of stdin for `-`."""
    from app.formats.text import FileError, read_file

    try:
        return read_file(path, bytes_max)
    except FileError as error:
        raise CliError(str(error)) from None
