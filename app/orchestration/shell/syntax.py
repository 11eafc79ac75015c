"""Parse shell scripts: simple commands, pipelines, `&&`, `||`, `&`, `if`, `while`, `until` and `for`.

Source: POSIX.1-2017, Shell Command Language.
"""

from __future__ import annotations

import re
from typing import NamedTuple

SCRIPT_MAX_CHARS = 20_000
DEPTH_MAX = 12
EXPANSION = (
    r"\$\(\((?:[^()]|\([^()]*\))*\)\)|\$\([^()]*\)|`[^`]*`|\$\{[^{}]*\}|\$(?:[A-Za-z_]\w*|[0-9?$!#@*])"
)
_DOUBLE_QUOTED = rf'"(?:\\.|{EXPANSION}|\$(?![({{])|[^"\\$`])*+"'
WORD_PART = rf"""'[^']*'|{_DOUBLE_QUOTED}|\\.|{EXPANSION}|\$(?![({{'])|[^\s;&|<>()'"\\$`]+"""
_TOKEN = re.compile(
    rf"(?:[ \t\r]|\\\n|#[^\n]*)+|(?P<token>&&|\|\||[0-9&]?>[>&]?|<(?![<(])|[;&|\n]|(?:{WORD_PART})++)",
    re.DOTALL,
)
_REDIRECTION = re.compile(r"[0-9&]?>[>&]?|<")
_SEPARATORS = (";", "\n", "&")
_OPERATORS = (*_SEPARATORS, "&&", "||", "|", "")
_RESERVED = ("do", "done", "then", "elif", "else", "fi", "case", "function", "select", "{", "}", "[[")
_LOG_TARGETS = ("1", "2", "/dev/stdout", "/dev/stderr", "/proc/1/fd/1", "/proc/1/fd/2")
_STREAMS = (*_LOG_TARGETS, "-", "0", "/dev/null", "/dev/stdin")


class UnsupportedError(Exception):
    """The interpreter cannot predict what a script does. The message names the construct."""


class Simple(NamedTuple):
    """A command's unexpanded words."""

    words: tuple[str, ...]


class Silenced(NamedTuple):
    """A command whose output goes to a file or a pipe."""

    command: Node


class Redirected(NamedTuple):
    """A command for which the shell opens a file. `written` has the unexpanded paths that it writes."""

    command: Node
    written: tuple[str, ...]


class Not(NamedTuple):
    command: Node


class Background(NamedTuple):
    command: Node


class Sequence(NamedTuple):
    commands: tuple[Node, ...]


class AndOr(NamedTuple):
    """Commands with the operator before each; the first has none."""

    commands: tuple[tuple[str, Node], ...]


class If(NamedTuple):
    branches: tuple[tuple[Node, Node], ...]
    otherwise: Node


class While(NamedTuple):
    """A loop. `endless` means that its condition is constant and its body has no `break` or `exit`."""

    condition: Node
    body: Node
    endless: bool


class For(NamedTuple):
    variable: str
    words: tuple[str, ...]
    body: Node


Node = Simple | Silenced | Redirected | Not | Background | Sequence | AndOr | If | While | For


def parse(script: str) -> Node:
    """Parse a script. Raises UnsupportedError."""
    if len(script) > SCRIPT_MAX_CHARS:
        raise UnsupportedError(f"a script of more than {SCRIPT_MAX_CHARS} characters")
    tokens, position = [], 0
    while position < len(script):
        match = _TOKEN.match(script, position)
        if match is None:
            raise UnsupportedError(f'the shell syntax "{script[position : position + 2].strip()}"')
        if match["token"]:
            tokens.append(match["token"])
        position = match.end()
    return _Parser(tokens).sequence("")


class _Parser:
    def __init__(self, tokens: list[str]) -> None:
        self.tokens, self.position, self.depth = tokens, 0, 0

    def peek(self) -> str:
        return self.tokens[self.position] if self.position < len(self.tokens) else ""

    def take(self) -> str:
        token = self.peek()
        self.position += 1
        return token

    def accept(self, *tokens: str) -> bool:
        found = self.peek() in tokens
        self.position += found
        return found

    def expect(self, token: str) -> None:
        if not self.accept(token):
            raise self.unexpected()

    def unexpected(self) -> UnsupportedError:
        token = self.peek().strip()[:20]
        return UnsupportedError(f'the shell syntax "{token}"' if token else "an incomplete script")

    def skip_newlines(self) -> None:
        while self.accept("\n"):
            pass

    def sequence(self, *ends: str) -> Node:
        """Parse commands up to, but not including, one of `ends`."""
        self.depth += 1
        if self.depth > DEPTH_MAX:
            raise UnsupportedError(f"commands nested more than {DEPTH_MAX} levels deep")
        commands: list[Node] = []
        self.skip_newlines()
        while self.peek() not in ends:
            command = self.and_or()
            commands.append(Background(command) if self.peek() == "&" else command)
            self.accept(*_SEPARATORS)
            self.skip_newlines()
        self.depth -= 1
        return Sequence(tuple(commands))

    def and_or(self) -> Node:
        commands = [("", self.pipeline())]
        while self.peek() in ("&&", "||"):
            operator = self.take()
            self.skip_newlines()
            commands.append((operator, self.pipeline()))
        return AndOr(tuple(commands))

    def pipeline(self) -> Node:
        negated = self.accept("!")
        commands = [self.command()]
        while self.accept("|"):
            self.skip_newlines()
            commands[-1:] = [Silenced(commands[-1]), self.command()]
        command = commands[0] if len(commands) == 1 else Sequence(tuple(commands))
        return Not(command) if negated else command

    def command(self) -> Node:
        if self.peek() in (*_OPERATORS, *_RESERVED):
            raise self.unexpected()
        compound = self.compound()
        words, written, silenced, opens_file = [], [], False, False
        while self.peek() not in _OPERATORS:
            if _REDIRECTION.fullmatch(self.peek()):
                operator, target = self.take(), self.take().strip("\"'")
                opens_file |= target not in _STREAMS
                written += [target] if operator != "<" and target not in _STREAMS else []
                silenced |= operator[0] in "1&>" and target not in _LOG_TARGETS
            elif compound is None:
                words.append(self.take())
            else:
                raise self.unexpected()
        command = Simple(tuple(words)) if compound is None else compound
        command = Silenced(command) if silenced else command
        return Redirected(command, tuple(written)) if opens_file else command

    def compound(self) -> Node | None:
        if self.accept("if"):
            return self.conditional()
        if self.accept("for"):
            return self.for_loop()
        return self.while_loop() if self.peek() in ("while", "until") else None

    def conditional(self) -> Node:
        branches: list[tuple[Node, Node]] = []
        while not branches or self.accept("elif"):
            condition = self.sequence("then")
            self.expect("then")
            branches.append((condition, self.sequence("elif", "else", "fi")))
        otherwise = self.sequence("fi") if self.accept("else") else Sequence(())
        self.expect("fi")
        return If(tuple(branches), otherwise)

    def while_loop(self) -> Node:
        start, keyword = self.position, self.take()
        condition = self.sequence("do")
        head = " ".join(token for token in self.tokens[start : self.position] if token not in _SEPARATORS)
        body = self.body()
        constant = head in ("while true", "while :", "while /bin/true", "while [ 1 ]", "until false")
        leaves = any(token in ("break", "exit", "exec") for token in self.tokens[start : self.position])
        endless = (constant or re.fullmatch(r"while sleep [0-9]+", head) is not None) and not leaves
        return While(condition if keyword == "while" else Not(condition), body, endless)

    def for_loop(self) -> Node:
        variable, words = self.take(), []
        self.expect("in")
        while self.peek() not in _OPERATORS:
            words.append(self.take())
        self.accept(";")
        self.skip_newlines()
        return For(variable, tuple(words), self.body())

    def body(self) -> Node:
        self.expect("do")
        body = self.sequence("done")
        self.expect("done")
        return body
