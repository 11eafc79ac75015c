"""Evaluate a command in virtual time, within a budget of steps."""

from __future__ import annotations

import re
from collections.abc import Callable, Generator, Iterator, Mapping, Sequence
from typing import NamedTuple

from app.orchestration.shell import deferred, syntax
from app.orchestration.shell.deferred import defer, is_deferred
from app.orchestration.shell.programs import FOREVER_US, INTEGER, PROGRAMS, Result
from app.orchestration.shell.syntax import Node, UnsupportedError
from app.orchestration.shell.words import NAME, Expander

SHELLS = ("sh", "bash", "ash", "dash")
CHARS_PER_STEP = 64
NESTING_MAX = 3
REDIRECTION = ">"
"""Represents any redirection to or from a file in `Interpreter.assumed`."""
_ASSIGNMENT = re.compile(rf"({NAME.pattern})=(.*)", re.DOTALL)


class Printed(NamedTuple):
    """Output, and its time since the command started."""

    at_us: int
    text: str


Steps = Generator[Printed, None, int]
"""Yields output, and returns the exit code."""


class _Exit(Exception):
    """Ends the current shell, with `Interpreter.code`."""


class _Break(Exception):
    pass


class _Forever(Exception):
    pass


def program_name(word: str) -> str:
    return word.rpartition("/")[2]


def is_known(word: str) -> bool:
    """Check whether a word names a shell or one of the known programs."""
    return program_name(word) in (*SHELLS, *PROGRAMS)


class Interpreter:
    """One run of a command. The attributes are final once `run` is exhausted.

    variables: the known values. With `complete`, all others are empty; otherwise they are deferred.
    external: handles a program before the built-in ones do, or returns None.
    sh_is_bash: `sh` has the brace expansion of bash.
    assume_files: redirections to and from files succeed. Otherwise they are unsupported.
    skip_endless: stop after the first pass through an endless loop.
    now_us, code: the run time, which is at least FOREVER_US if the command never ends, and the exit code.
    unknown: programs that the interpreter does not know. They take no time and succeed.
    assumed: known programs, and REDIRECTION, that are taken to succeed.
    file_changes: (time, path, whether it exists) for each file that is written or removed.
    allocations: (time, bytes) for each program whose memory usage is known.
    unsupported: the construct at which the interpreter gave up, or "".
    """

    def __init__(
        self,
        variables: Mapping[str, str],
        steps: int,
        *,
        complete: bool = False,
        sh_is_bash: bool = False,
        assume_files: bool = True,
        skip_endless: bool = False,
        external: Callable[[list[str]], Result | None] = lambda argv: None,
    ) -> None:
        self.variables, self.complete = dict(variables), complete
        self.skip_endless, self.external = skip_endless, external
        self.sh_is_bash, self.assume_files = sh_is_bash, assume_files
        self.now_us = self.code = 0
        self.unknown: dict[str, None] = {}
        self.assumed: dict[str, None] = {}
        self.file_changes: list[tuple[int, str, bool]] = []
        self.allocations: list[tuple[int, int]] = []
        self.unsupported = ""
        self._steps = steps
        self._guesses = self._nesting = self._conditions = self._background_us = 0
        self._exit_on_error = self._exports = self._bash = False
        self._expander = Expander(self._variable, self._capture, self._charge)

    def run(self, argv: Sequence[str]) -> Iterator[Printed]:
        """Yield the output of a command."""
        try:
            self.code = yield from self._program(list(argv))
        except _Forever:
            self.now_us, self.code = FOREVER_US, 0
        except UnsupportedError as error:
            self.unsupported, self.code = str(error), 0

    def _charge(self, text: str) -> str:
        self._steps -= 1 + len(text) // CHARS_PER_STEP
        if self._steps < 0:
            raise UnsupportedError("a script that exceeds the step limit")
        return text

    def _variable(self, name: str) -> str:
        if name == "?":
            return str(self.code)
        return self.variables.get(name, "" if self.complete else defer(deferred.VARIABLE, name))

    def _capture(self, script: str) -> str:
        return "".join(printed.text for printed in self._subshell(script, False, self._bash))

    def _subshell(self, script: str, exit_on_error: bool, bash: bool) -> Steps:
        if self._nesting == NESTING_MAX:
            raise UnsupportedError(f"shells nested more than {NESTING_MAX} levels deep")
        self._steps -= len(self.variables) // CHARS_PER_STEP
        saved = self.variables, self._exit_on_error, self._bash, self._nesting
        self.variables, self._exit_on_error, self._bash = dict(self.variables), exit_on_error, bash
        self._nesting += 1
        try:
            return (yield from self._evaluate(syntax.parse(self._charge(script))))
        except _Exit:
            return self.code
        except _Break:
            raise UnsupportedError('"break" outside a loop') from None
        finally:
            self.variables, self._exit_on_error, self._bash, self._nesting = saved

    def _evaluate(self, node: Node) -> Steps:
        code = 0
        if isinstance(node, syntax.Simple):
            code = yield from self._simple(node.words)
        elif isinstance(node, syntax.Sequence):
            for command in node.commands:
                code = yield from self._evaluate(command)
        elif isinstance(node, syntax.AndOr):
            code = yield from self._and_or(node)
        elif isinstance(node, syntax.Not):
            code = int(not (yield from self._condition(node.command)))
        elif isinstance(node, syntax.Silenced):
            for _ in self._evaluate(node.command):
                pass
            code = self.code
        elif isinstance(node, syntax.Redirected):
            self._open_file()
            self.file_changes += [(self.now_us, path, True) for path in node.written]
            code = yield from self._evaluate(node.command)
        elif isinstance(node, syntax.Background):
            self._background(node.command)
        elif isinstance(node, syntax.If):
            code = yield from self._if(node)
        else:
            try:
                code = yield from self._while(node) if isinstance(node, syntax.While) else self._for(node)
            except _Break:
                code = 0
        self.code = code
        return code

    def _open_file(self) -> None:
        if not self.assume_files:
            raise UnsupportedError("a redirection to or from a file")
        self.assumed[REDIRECTION] = None
        self._guesses += 1

    def _condition(self, node: Node) -> Steps:
        """Evaluate a command whose failure does not trigger `set -e`."""
        self._conditions += 1
        try:
            return (yield from self._evaluate(node))
        finally:
            self._conditions -= 1

    def _and_or(self, node: syntax.AndOr) -> Steps:
        code = 0
        for number, (operator, command) in enumerate(node.commands, 1):
            if operator and (operator == "&&") != (code == 0):
                continue
            if number < len(node.commands):
                code = yield from self._condition(command)
                continue
            code = yield from self._evaluate(command)
            simple = isinstance(command, syntax.Simple | syntax.Silenced | syntax.Redirected)
            if code and simple and self._exit_on_error and not self._conditions:
                raise _Exit
        return code

    def _background(self, node: Node) -> None:
        """Note when a silent command ends, for `wait`."""
        start_us = self.now_us
        try:
            if any(self._evaluate(node)):
                raise UnsupportedError("a background command that prints output")
        except _Forever:
            self.now_us = FOREVER_US
        except _Exit:
            pass
        self._background_us, self.now_us = max(self._background_us, self.now_us), start_us

    def _if(self, node: syntax.If) -> Steps:
        for condition, body in node.branches:
            guesses = self._guesses
            code = yield from self._condition(condition)
            if self._guesses > guesses:
                raise UnsupportedError("a condition that depends on files or programs")
            if code == 0:
                return (yield from self._evaluate(body))
        return (yield from self._evaluate(node.otherwise))

    def _while(self, node: syntax.While) -> Steps:
        code, guesses = 0, self._guesses
        while (yield from self._condition(node.condition)) == 0:
            if self._guesses > guesses:
                raise UnsupportedError("a condition that depends on files or programs")
            self._charge("")
            code = yield from self._evaluate(node.body)
            if node.endless and self.skip_endless:
                raise _Forever
            guesses = self._guesses
        return code

    def _for(self, node: syntax.For) -> Steps:
        code, values = 0, [field for word in node.words for field in self._expander.fields(word, self._bash)]
        if any(map(is_deferred, values)) or any("*" in word for word in node.words):
            raise UnsupportedError("a loop over values that are not in the pod spec")
        for value in values:
            self.variables[node.variable] = self._charge(value)
            code = yield from self._evaluate(node.body)
        return code

    def _simple(self, words: tuple[str, ...]) -> Steps:
        exported = words[:1] == ("export",)
        rest, assigned = list(words[exported:]), {}
        while rest and (match := _ASSIGNMENT.fullmatch(self._charge(rest[0]))):
            assigned[match[1]] = self._expander.text(match[2])
            del rest[0]
        self._exports |= exported
        if exported or not rest:
            self.variables |= assigned
            return 0
        argv = [field for word in rest for field in self._expander.fields(word, self._bash)]
        name = program_name(argv[0]) if argv else ""
        if (assigned and name in SHELLS) or ((assigned or self._exports) and name in ("env", "printenv")):
            raise UnsupportedError(f'"{name}" with changed variables')
        code = self._builtin(argv) if argv else 0
        if code is not None:
            return code
        if argv[0] != "exec":
            return (yield from self._program(argv))
        if len(argv) == 1:
            raise UnsupportedError('"exec" without a command')
        self.code = yield from self._program(argv[1:])
        raise _Exit

    def _builtin(self, argv: list[str]) -> int | None:
        """Run a command that acts on the shell itself, or return None."""
        match argv:
            case ["exit", *code]:
                if code and not INTEGER.fullmatch(code[0]):
                    raise UnsupportedError('the argument of "exit"')
                self.code = int(code[0]) % 256 if code else self.code
                raise _Exit
            case ["break"]:
                raise _Break
            case ["break" | "continue" | "return" as name, *_]:
                raise UnsupportedError(f'"{name}"')
            case ["set", *options]:
                for option in options:
                    if option == "errexit" or re.fullmatch(r"[-+][a-z]*e[a-z]*", option):
                        self._exit_on_error = option[0] != "+"
            case ["wait", *_]:
                self._wait(max(0, self._background_us - self.now_us))
            case _:
                return None
        return 0

    def _wait(self, duration_us: int) -> None:
        self.now_us += duration_us
        if self.now_us >= FOREVER_US:
            raise _Forever

    def _program(self, argv: list[str]) -> Steps:
        name, arguments = program_name(argv[0]), argv[1:]
        options = "".join(arguments[: next((at for at, it in enumerate(arguments) if it[:1] != "-"), 0)])
        if name in SHELLS and "c" in options:
            script = next(argument for argument in arguments if argument[:1] != "-")
            bash = name == "bash" or (name == "sh" and self.sh_is_bash)
            return (yield from self._subshell(script, "e" in options, bash))
        result = self.external(argv) or (PROGRAMS[name](arguments) if name in PROGRAMS else None)
        if result is None:
            name = "a variable" if is_deferred(name) else name[:60]
            self.unknown[name] = None
            self._guesses += 1
            result = Result(defer(deferred.UNKNOWN, name) + "\n")
        elif result.assumed:
            self.assumed["test" if name == "[" else name] = None
            self._guesses += 1
        if name in ("rm", "touch"):
            paths = [argument for argument in arguments if not argument.startswith("-")]
            self.file_changes += [(self.now_us, path, name == "touch") for path in paths]
        if result.memory:
            self.allocations.append((self.now_us, result.memory))
        if result.out:
            yield Printed(self.now_us, self._charge(result.out))
        self._wait(result.duration_us)
        return result.code
