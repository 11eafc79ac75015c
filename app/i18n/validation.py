"""Convert msgspec's validation errors, which are only available as English text, to translated messages."""

from __future__ import annotations

import re

from app.i18n import translate

_LOCATION = " - at "
_FORMS = (
    (re.compile(r"Object missing required field (?P<field>`.*`)"), "error-validation-missing"),
    (re.compile(r"Object contains unknown field (?P<field>`.*`)"), "error-validation-unknown"),
    (re.compile(r"Expected (?P<expected>`[^`]*`), got (?P<actual>`[^`]*`)"), "error-validation-type"),
    (re.compile(r"Expected (?P<type>`\w+`) of length (?P<length>[<>= \d]+)"), "error-validation-length"),
    (re.compile(r"Expected `str` matching regex (?P<pattern>'.*')"), "error-validation-pattern"),
    (re.compile(r"Expected (?P<expected>`\w+` [<>]=? \S+)"), "error-validation-range"),
    (re.compile(r"Invalid enum value (?P<value>.*)"), "error-validation-choice"),
    (re.compile(r"Invalid value (?P<value>.*)"), "error-validation-value"),
)
_LIMIT = re.compile(
    r"Expected `(?P<type>\w+)` (of length )?((?P<bound>[<>]=?) )?(?P<limit>-?[\d.e+]+)(, got \d+)?"
)
_BOUNDS = {"<=": "most", ">=": "least", "<": "below", ">": "above", None: "exactly"}
_PATTERN = re.compile(r"Expected `str` matching regex (?P<pattern>'.*')")


def _limit_message(problem: str, field: str) -> str | None:
    """Return a sentence, without its full stop, if the problem is that a field exceeds a limit."""
    if match := _PATTERN.fullmatch(problem):
        return translate("error-validation-form", field=field, pattern=match["pattern"])
    if match := _LIMIT.fullmatch(problem):
        limit = f"{int(match['limit']):,}" if match["limit"].isdigit() else match["limit"]
        fields = {"field": field, "type": match["type"], "bound": _BOUNDS[match["bound"]], "limit": limit}
        return translate("error-validation-size" if match[2] else "error-validation-number", **fields)
    return None


def validation_message(error: object) -> str:
    """Return a msgspec error in the current language. Any other error is returned as it is."""
    problem, found, path = str(error).rpartition(_LOCATION)
    if not found or not path.startswith("`"):
        problem, path = str(error), ""
    if path.startswith("`$.") and (message := _limit_message(problem, path.strip("`").removeprefix("$."))):
        return message
    for form, message_id in _FORMS:
        if match := form.fullmatch(problem):
            message = translate(message_id, **match.groupdict())
            return translate("error-validation-at", problem=message, path=path) if path else message
    return str(error)
