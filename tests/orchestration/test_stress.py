"""The options of `stress` and `stress-ng` determine their run time and memory."""

import pytest

from app.orchestration.shell.programs import FOREVER_US, MEMORY_MAX_BYTES, PROGRAMS, Result
from app.vocabulary.ids import SECOND


@pytest.mark.parametrize(
    ("command", "duration_us", "memory"),
    [
        ("stress -m 1 -t 5", 5 * SECOND, 256 << 20),
        ("stress -m 2 --vm-bytes 3k --timeout=2m", 120 * SECOND, 6 << 10),
        ("stress-ng -m 2 --vm-bytes 512 -t 0", FOREVER_US, 512),
        ("stress -m 1 --vm-bytes 999999G", FOREVER_US, MEMORY_MAX_BYTES),
    ],
)
def test_options_set_the_duration_and_memory(command, duration_us, memory):
    name, *arguments = command.split()
    assert PROGRAMS[name](arguments) == Result(duration_us=duration_us, memory=memory)


@pytest.mark.parametrize("arguments", ["--cpu 1", "--vm 0", "--vm 1 --vm-bytes 80%"])
def test_options_without_a_known_amount_of_memory_are_not_interpreted(arguments):
    assert PROGRAMS["stress-ng"](arguments.split()) is None
