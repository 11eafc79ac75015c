"""Route the messages of click's own usage errors to the `click` section of the message catalogue."""

from __future__ import annotations

from functools import cache
from string import Formatter

import click

from app.i18n import translate

MESSAGE_IDS = {
    "Missing argument": "click-missing-argument",
    "Missing command.": "click-missing-command",
    "Choose from:\n\t{choices}": "click-choose-from",
    "No such option {name!r}.": "click-no-such-option",
    "No such command {name!r}.": "click-no-such-command",
    "Did you mean {possibility}?": "click-did-you-mean",
    "(Did you mean one of: {possibilities}?)": "click-did-you-mean-one-of",
    "Got unexpected extra argument ({args})": "click-extra-argument",
    "Got unexpected extra arguments ({args})": "click-extra-arguments",
    "Invalid value for {param_hint}: {message}": "click-invalid-value",
    "{value!r} is not a valid {number_type}.": "click-not-a-number",
    "{value} is not in the range {range}.": "click-out-of-range",
    "{value!r} is not one of {choices}.": "click-not-a-choice",
    "Option {name!r} requires an argument.": "click-option-needs-value",
    "Option {name!r} requires {nargs} arguments.": "click-option-needs-values",
    "Option {name!r} does not take a value.": "click-option-takes-no-value",
}
"""Click's gettext key -> message ID."""


def _gettext(key: str) -> str:
    """Return the localised template for a gettext key, with the placeholders that click fills in."""
    if key not in MESSAGE_IDS:
        return key
    placeholders = {
        name: f"{{{name}!{conversion}}}" if conversion else f"{{{name}}}"
        for _, name, _, conversion in Formatter().parse(key)
        if name
    }
    return translate(MESSAGE_IDS[key], **placeholders)


def _ngettext(singular: str, plural: str, count: int) -> str:
    return _gettext(singular if count == 1 else plural)


@cache
def install() -> None:
    """Replace the gettext functions that click's modules imported."""
    for module in (click.core, click.exceptions, click.parser, click.types):
        vars(module).update(_=_gettext, ngettext=_ngettext)


def only_once(ctx: click.Context, param: click.Parameter, values: tuple[str, ...]) -> str | None:
    """Reject a repeated option, of which click would silently use the last. Declare it with `multiple=True`."""
    if len(values) > 1:
        raise click.BadParameter(translate("cli-only-once"), ctx, param)
    return values[0] if values else None
