"""Accept a run both as an argument and as `--run`, and redirect commands that are mistaken for those about runs."""

from __future__ import annotations

import re
from pathlib import Path

import click

from app.i18n import translate

_TAKE_OPTION = ("runs show", "runs resume", "runs playback", "runs log", "kubeconfig")
_TAKE_ARGUMENT = ("runs verify", "runs export", "runs delete")
_NOT_FOR_RUNS = ("predict", "compare")
_RUN_ID = re.compile("[2-9a-hjkmnp-z]{8}")


def in_declared_form(ctx: click.Context, path: str, args: list[str]) -> list[str]:
    """Return a command's arguments with the run in the form that it declares. Raises UsageError."""
    if ctx.resilient_parsing or path not in (*_TAKE_OPTION, *_TAKE_ARGUMENT, *_NOT_FOR_RUNS):
        return args
    plain, named = _positions(ctx, args)
    if path in _NOT_FOR_RUNS:
        runs = [args[at] for at in plain if _RUN_ID.fullmatch(args[at]) and not Path(args[at]).exists()]
        is_prediction = any(one.startswith(("--drain", "--lose", "--each")) for one in args)
        if (runs or named) and not is_prediction:
            raise click.UsageError(translate("cli-not-for-runs", run=next(iter(runs), "RUN")))
    elif path in _TAKE_OPTION and len(plain) == 1 and not named:
        return [f"--run={one}" if at in plain else one for at, one in enumerate(args)]
    elif path in _TAKE_ARGUMENT and not plain:
        kept = [(at, one) for at, one in enumerate(args) if at not in named or one != "--run"]
        return [one.removeprefix("--run=") if at in named else one for at, one in kept]
    return args


def _positions(ctx: click.Context, args: list[str]) -> tuple[list[int], list[int]]:
    """Return the indexes of the positional arguments, and those of `--run`."""
    options = (one for one in ctx.command.params if isinstance(one, click.Option) and not one.is_flag)
    with_value = {"--run", *(name for option in options for name in option.opts)}
    plain, named, items = [], [], enumerate(args)
    for at, one in items:
        if not one.startswith("-"):
            plain.append(at)
        elif one.partition("=")[0] == "--run":
            named.append(at)
        if one.replace("_", "-") in with_value:
            next(items, None)
    return plain, named
