"""Select the language of a response."""

from __future__ import annotations

from flask import request
from werkzeug import Request

from app.i18n.language import ENGLISH, language_of, set_locale

KUBERNETES = "/k8s/"
"""The Kubernetes endpoint always responds in English, like Kubernetes."""


def language_for(request: Request) -> str:
    """Return the language that a request's Accept-Language header selects."""
    preferred = [] if request.path.startswith(KUBERNETES) else request.accept_languages.values()
    return next(filter(None, map(language_of, preferred)), ENGLISH)


def select_locale() -> None:
    """Set the locale. Runs before every request."""
    set_locale(language_for(request))
