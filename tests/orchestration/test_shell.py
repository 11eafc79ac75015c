"""The options of the shell's programs, and the expansion of words."""

import pytest

from app.orchestration.shell import deferred
from app.orchestration.shell.deferred import defer
from app.orchestration.shell.programs import FOREVER_US, PROGRAMS, Result
from app.orchestration.shell.syntax import UnsupportedError
from app.orchestration.shell.words import Expander
from app.vocabulary.ids import SECOND

VARIABLES = {"A": " a  b ", "N": "7", "?": "3", "LATER": defer(deferred.VARIABLE, "LATER")}
EXPANDER = Expander(lambda name: VARIABLES.get(name, ""), lambda script: f"<{script}>\n\n", str)


def run(line):
    name, *arguments = line.split()
    return PROGRAMS[name](arguments)


def unknown(name):
    return defer(deferred.UNKNOWN, name) + "\n"


RESULTS = {
    r"echo a\n -n": Result("a\\n -n\n"),
    r"echo -n -e a\\b\n": Result("a\\b\n"),
    r"echo -en a\t": Result("a\t"),
    "echo -x": Result("-x\n"),
    "printf %s=%d; a 1": Result("a=1;"),
    **dict.fromkeys(["printf %s a b", "printf %5s"], Result(unknown("printf"), assumed=True)),
    "sleep 1d 1h 1m 1s .5": Result(duration_us=90_061_500_000),
    "sleep inf": Result(duration_us=FOREVER_US),
    "sleep": Result("sleep: invalid number ''\n", 1),
    "sleep 1 5ms": Result("sleep: invalid number '5ms'\n", 1),
    "seq 2": Result("1\n2\n"),
    "seq -1 0": Result("-1\n0\n"),
    "seq 0": Result(),
    **{f"test -{flag} /a": Result(assumed=True) for flag in "efdsr"},
    "[ ! -f /a ]": Result(code=1, assumed=True),
    **dict.fromkeys(["env", "printenv"], Result(defer(deferred.ENVIRONMENT))),
    "printenv A": Result(defer(deferred.VARIABLE, "A") + "\n", assumed=True),
    "cat /a /b": Result(defer(deferred.FILE, "/a") + defer(deferred.FILE, "/b"), assumed=True),
    "ls /a": Result(defer(deferred.DIRECTORY, "/a"), assumed=True),
    **dict.fromkeys(["ls", "ls a", "ls /a /b"], Result(unknown("ls"), assumed=True)),
    "tail -F /dev/null": Result(duration_us=FOREVER_US),
    "tail --follow /a": Result(unknown("tail"), duration_us=FOREVER_US),
    "date": Result(defer(deferred.DATE) + "\n"),
    "hostname": Result(defer(deferred.HOSTNAME) + "\n"),
    "hostname -i": Result(unknown("hostname")),
    "stress -m 2": Result(duration_us=FOREVER_US, memory=512 << 20),
    "stress-ng --vm=2 --vm-bytes=1GiB --timeout=1m": Result(duration_us=60 * SECOND, memory=1 << 30),
    "stress --vm 3 --vm-bytes 5 -t 0": Result(duration_us=FOREVER_US, memory=15),
    "stress --vm 1 --vm-bytes 99999g": Result(duration_us=FOREVER_US, memory=1 << 44),
    **dict.fromkeys(
        [
            "cat",
            "cat -n /a",
            "env A=1 app",
            "tail /a",
            "stress --cpu 1",
            "stress -m 0",
            "stress-ng -m 1 --vm-bytes 50%",
        ]
    ),
}


@pytest.mark.parametrize("line", RESULTS)
def test_program_result(line):
    assert run(line) == RESULTS[line]


@pytest.mark.parametrize(
    ("true", "false"),
    [
        ("a", ""),
        ("-n a", "-z a"),
        ("! -z a", "! a"),
        ("a = a", "1 = 01"),
        ("a == a", "a == b"),
        ("a != b", "a != a"),
        ("1 -eq 01", "1 -ne 01"),
        ("2 -le 2", "2 -lt 2"),
        ("2 -ge 2", "2 -gt 2"),
        ("9 -lt 10", "-1 -ge 0"),
    ],
)
def test_condition_sets_the_exit_code(true, false):
    assert (run(f"[ {true} ]"), run(f"test {false}")) == (Result(), Result(code=1))


@pytest.mark.parametrize("line", ["seq", "seq a", "seq 1 2 9", "seq 1001", "test a -lt 1", "test a -a b"])
def test_unsupported_arguments_are_reported(line):
    with pytest.raises(UnsupportedError):
        run(line)


def test_sequence_may_have_a_thousand_numbers():
    assert (
        run("seq 1000").out.split()
        == EXPANDER.fields("{1..1000}", bash=True)
        == [str(n + 1) for n in range(1000)]
    )


@pytest.mark.parametrize(
    ("word", "fields"),
    [
        ("$A", ["a", "b"]),
        ("x${A}y", ["x", "a", "b", "y"]),
        ('"$A"', [" a  b "]),
        ("$UNSET", []),
        ('"$UNSET"', [""]),
        ("${UNSET:-$N}", ["7"]),
        ("${UNSET:-'x'}", ["x"]),
        ("${N:-1}", ["7"]),
        ("$?", ["3"]),
        (r'"\$N\n"', [r"$N\n"]),
        ("`a`$(b)", ["<a><b>"]),
        ("$(( N - 9 ))", ["-2"]),
        ("$((N*$N))", ["49"]),
        ("$((UNSET))", ["0"]),
        ("'{a,b}'", ["{a,b}"]),
        ("{2..2}", ["2"]),
    ],
)
def test_word_is_expanded_as_in_bash(word, fields):
    assert EXPANDER.fields(word, bash=True) == fields


@pytest.mark.parametrize("word", ["{a,b}", "{1000..0}", "${#A}", "${LATER:-x}", "$((N/2))", "$((A+1))"])
def test_unsupported_expansion_is_reported(word):
    with pytest.raises(UnsupportedError):
        EXPANDER.fields(word, bash=True)
