"""Column types for text that accept any Python string as a parameter.

PostgreSQL rejects NUL, and no database can encode a lone surrogate. Both become U+FFFD, so a lookup finds nothing and a
write succeeds. JSON in a column has them escaped, and is not affected.
"""

from __future__ import annotations

import re
from typing import Any

import sqlalchemy
from sqlalchemy import Dialect, TypeDecorator

_UNSTORABLE = re.compile("[\x00\ud800-\udfff]")


class String(TypeDecorator[str]):
    """Text of a limited length."""

    impl: Any = sqlalchemy.String
    cache_ok = True

    def process_bind_param(self, value: str | None, dialect: Dialect) -> str | None:
        if value is None or (value.isascii() and "\x00" not in value):
            return value
        return _UNSTORABLE.sub("\ufffd", value)


class Text(String):
    """Text of any length."""

    impl = sqlalchemy.Text
    cache_ok = True
