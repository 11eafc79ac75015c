"""Expand shell words: quotes, variables, arithmetic, command substitution and field splitting."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import NamedTuple

from app.orchestration.shell.deferred import is_deferred
from app.orchestration.shell.programs import INTEGER, SEQUENCE_MAX
from app.orchestration.shell.syntax import EXPANSION, WORD_PART, UnsupportedError

NAME = re.compile(r"[A-Za-z_]\w*")
_PART = re.compile(WORD_PART, re.DOTALL)
_IN_QUOTES = re.compile(rf'\\[$`"\\\n]|{EXPANSION}')
_EXPANSION = re.compile(EXPANSION)
_RANGE = re.compile(r"\{([0-9]{1,9})\.\.([0-9]{1,9})\}")
_BRACES = re.compile(r"\{[^{},]*(?:,|\.\.)")
_ARITHMETIC = re.compile(r"\$?(\w+)(?:([-+*])\$?(\w+))?")


class Expander(NamedTuple):
    """variable: returns a variable's value. capture: returns a script's output. charge: accounts for produced text."""

    variable: Callable[[str], str]
    capture: Callable[[str], str]
    charge: Callable[[str], str]

    def fields(self, word: str, bash: bool) -> list[str]:
        """Expand a word to arguments. Unquoted expansions are split at white space. Raises UnsupportedError."""
        if bash and (match := _RANGE.fullmatch(word)):
            first_number, last_number = int(match[1]), int(match[2])
            if abs(last_number - first_number) >= SEQUENCE_MAX:
                raise UnsupportedError(f"a sequence of more than {SEQUENCE_MAX} numbers")
            step = 1 if first_number <= last_number else -1
            return [self.charge(str(number)) for number in range(first_number, last_number + step, step)]
        fields: list[list[str]] = [[]]
        for part in _PART.findall(word):
            if bash and part[0] not in "'\"$`\\" and _BRACES.search(part):
                raise UnsupportedError(f'the brace expansion "{word[:20]}"')
            text = self._part(part)
            if not _EXPANSION.fullmatch(part):
                fields[-1].append(text)
                continue
            first, *others = re.split(r"\s+", text)
            fields[-1] += [first] if first else []
            fields += [[other] if other else [] for other in others]
        return ["".join(field) for field in fields if field]

    def text(self, word: str) -> str:
        """Expand a word without splitting it, as in an assignment."""
        return "".join(map(self._part, _PART.findall(word)))

    def _part(self, part: str) -> str:
        if part[0] == "'":
            return self.charge(part[1:-1])
        if part[0] == '"':
            return _IN_QUOTES.sub(lambda match: self._part(match[0]), self.charge(part[1:-1]))
        if part[0] == "\\":
            return part[1].strip("\n")
        return self.charge(self._expansion(part) if _EXPANSION.fullmatch(part) else part)

    def _expansion(self, part: str) -> str:
        if part.startswith("$(("):
            return self._arithmetic("".join(part[3:-2].split()))
        if part.startswith(("$(", "`")):
            return self.capture(part.removeprefix("$")[1:-1]).rstrip("\n")
        name, has_default, default = part[1:].removeprefix("{").removesuffix("}").partition(":-")
        if name != "?" and not NAME.fullmatch(name):
            raise UnsupportedError(f'the expansion "{part[:20]}"')
        value = self.variable(name)
        if has_default and is_deferred(value):
            raise UnsupportedError(f'the expansion "{part[:20]}"')
        return value or _IN_QUOTES.sub(lambda match: self._part(match[0]), default.strip("\"'"))

    def _arithmetic(self, expression: str) -> str:
        match = _ARITHMETIC.fullmatch(expression)
        terms = [match[1], match[3] or "0"] if match else []
        values = [(self.variable(term) or "0") if NAME.fullmatch(term) else term for term in terms]
        if match is None or not all(map(INTEGER.fullmatch, values)):
            raise UnsupportedError(f'the arithmetic expression "{expression[:20]}"')
        left, right = map(int, values)
        return str({"-": left - right, "*": left * right}.get(match[2], left + right))
