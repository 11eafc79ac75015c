"""The `synod` executable: it starts the server, or runs a command of `app.cli`."""

from __future__ import annotations

import io
import locale
import os
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from app.cli.tree import CLASS_OPTIONS, COMPLETION_VARIABLE, SERVER_OPTIONS
from app.environment.gc_threshold import collect_less_often

FLASK_COMMANDS = ("limiter", "openapi", "routes", "run", "shell")
"""Commands of Flask and its extensions that `synod` passes on. `synod run` is Flask's development server."""


def main(arguments: Sequence[str], build_page: bool = False) -> int:
    """Run the program and return its exit status. build_page: first build what the command needs in a checkout."""
    collect_less_often()
    _configure_output()
    try:
        if COMPLETION_VARIABLE not in os.environ and (options := _server_options(arguments)) is not None:
            return _serve(options, build_page)
        if build_page:
            _build_for(arguments)
        return _run_command(list(arguments))
    except KeyboardInterrupt:
        print("\nInterrupted during startup.", file=sys.stderr)
        return 130


def restart_in_locale_encoding() -> None:
    """Start again without Python's UTF-8 mode (PEP 686) if the locale names another encoding, such as GBK.

    Python then uses that for arguments, file names and the terminal. A user's own choice of the mode is kept.
    Windows passes all three as Unicode, and the C locale names no encoding.
    """
    is_default = sys.flags.utf8_mode and "PYTHONUTF8" not in os.environ and "utf8" not in sys._xoptions
    if is_default and os.name == "posix" and locale.getencoding().lower() not in ("utf-8", "utf8"):
        if locale.setlocale(locale.LC_CTYPE) not in ("C", "POSIX"):
            os.execv(sys.executable, [sys.executable, "-X", "utf8=0", *sys.orig_argv[1:]])


def _configure_output() -> None:
    """Write the same bytes to files and pipes on every platform, and escape what a terminal cannot show."""
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper) and "PYTHONIOENCODING" not in os.environ:
            if stream.isatty():
                stream.reconfigure(errors="backslashreplace")
            else:  # Windows would use its code page and CRLF.
                stream.reconfigure(encoding="utf-8", errors=stream.errors, newline="\n")


def _server_options(arguments: Sequence[str]) -> dict[str, Any] | None:
    """Parse the server's options. Return None for any other command line; click then runs or rejects it.

    This uses argparse because click imports `threading`, which gevent has to patch first.
    """
    is_class = bool(arguments) and arguments[0] == "class"
    arguments = arguments[1:] if is_class else arguments
    if arguments and (not arguments[0].startswith("-") or arguments[0] in ("-h", "--help", "--version")):
        return None
    import argparse

    parser = argparse.ArgumentParser("synod", add_help=False, allow_abbrev=False, exit_on_error=False)
    parser.set_defaults(is_class=is_class)
    for name in CLASS_OPTIONS if is_class else SERVER_OPTIONS:
        parser.add_argument(f"--{name}")
    if not is_class:
        parser.add_argument("--plugin", action="append")
    parser.add_argument("--open", action="store_true")
    try:
        options, unknown = parser.parse_known_args(arguments)
    except argparse.ArgumentError:
        return None
    return None if unknown else vars(options)


def _serve(options: dict[str, Any], build_page: bool) -> int:
    overrides = {}
    if options["is_class"]:
        os.environ["SYNOD_CLASS_MODE"] = "1"
        os.environ.setdefault("SYNOD_HOST", "0.0.0.0")
    for name, (_, variable) in CLASS_OPTIONS.items():
        if options.get(name) is not None:
            os.environ[variable] = options[name]
            overrides[variable] = f"--{name}"
    if plugins := options.get("plugin"):
        os.environ["SYNOD_PLUGINS"] = ",".join(filter(None, (os.environ.get("SYNOD_PLUGINS"), *plugins)))
        overrides["SYNOD_PLUGINS"] = "--plugin"
    # This import applies gevent's monkey patches.
    from app.entry import serve

    return serve.main(options["open"], overrides, build_page)


def _build_for(arguments: Sequence[str]) -> None:
    """Update the builds that a command reads. The command itself reports one that is still missing."""
    words = [argument.partition("=")[0] for argument in arguments]
    if {"site", "view", "--open", "--html"}.isdisjoint(words) or {"-h", "--help"} & {*words}:
        return
    from app.environment import builds

    if words[0] == "site":
        builds.try_update(*builds.BACKGROUND)
    elif words[0] == "view" or (words[0] == "test" and "--open" in words):
        builds.prepare_server()
    elif "export" in words[:2] and "--html" in words:
        builds.try_update(builds.OFFLINE_PAGE)


def _run_command(arguments: list[str]) -> int:
    if not __debug__:
        sys.exit("Synod relies on assertions: start it without -O and PYTHONOPTIMIZE.")
    if arguments and arguments[0] in FLASK_COMMANDS:
        from flask.cli import FlaskGroup

        FlaskGroup(name="synod", create_app=_load_app, add_version_option=False).main(arguments, "synod")
    from app.cli.groups import root

    _load_dotenv()
    root().main(arguments, "synod", COMPLETION_VARIABLE)
    return 0


def _load_app() -> Any:
    from wsgi import app

    return app


def _load_dotenv() -> None:
    """Load `.env` and `.flaskenv` as the `flask` command does. Flask is imported only if one of them exists."""
    folders = (Path.cwd(), *Path.cwd().parents)
    if any(os.path.isfile(folder / name) for folder in folders for name in (".env", ".flaskenv")):
        from flask.cli import load_dotenv

        load_dotenv()
