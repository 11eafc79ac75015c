"""Both libraries give the same output for the same input."""

import ast
import json
import os
import subprocess
import sys

import pytest

from app.cli.nodes.init import LIBRARIES
from tests.nodes.rig import command
from tests.patience import PATIENCE_S

INIT = {"type": "init", "msg_id": 1, "node_id": "n0", "node_ids": ["n0", "n1"]}
STARTED = (0, "c0", INIT)


@pytest.fixture(params=["probe.py", "probe.cjs"])
def probe(request, folder):
    return command(folder, request.param)


def request(kind):
    return {"type": kind, "msg_id": 7}


def response(kind, **fields):
    return {"type": kind, "in_reply_to": 7, **fields}


def wake(at_s):
    return at_s, "synod", {"type": "wake"}


def run(program, inputs, seed="1"):
    """Run a program to the end of its inputs, which are (seconds, sender, body)."""
    lines = [
        {"src": src, "dest": "n0", "time_us": int(at_s * 1e6), "body": body} for at_s, src, body in inputs
    ]
    environment = os.environ | ({"SYNOD_SEED": seed} if seed else {})
    text = "".join(f"{json.dumps(line)}\n" for line in lines)
    return subprocess.run(
        program, input=text, env=environment, capture_output=True, text=True, timeout=PATIENCE_S
    )


def sent(process):
    """Return the messages as (destination, body), without `init_ok` and those for Synod."""
    lines = [json.loads(line) for line in process.stdout.splitlines()]
    return [(line["dest"], line["body"]) for line in lines if line["dest"] not in ("synod", "c0")]


IDENTITY = "c1", response("identify_ok", id="n0", peers=["n1"], sender="c1")
QUESTION = "n1", {"type": "question", "msg_id": 1}
ASKED = [STARTED, (0, "c1", request("ask"))]
ANSWER = {"type": "question_ok", "in_reply_to": 1, "answer": 42}
TIMED_OUT = "c1", response("error", code=0, text="n1 did not respond to question within 2 s")
CASES = {
    "a one-way message gets no reply": ([STARTED, (0, "n1", {"type": "identify"})], []),
    "rpc returns the response, once": (
        [*ASKED, (1, "n1", ANSWER), (1, "n1", ANSWER), wake(2)],
        [QUESTION, ("c1", response("ask_ok", answer=42))],
    ),
    "rpc times out, and ignores the late response": (
        [*ASKED, wake(2), (3, "n1", ANSWER)],
        [QUESTION, TIMED_OUT],
    ),
    "rpc may fail before it is awaited": (
        [STARTED, (0, "c1", request("ask-twice")), wake(1), wake(2)],
        [QUESTION, ("n1", {"type": "question", "msg_id": 2}), TIMED_OUT],
    ),
    "an error response is passed on": (
        [*ASKED, (1, "n1", {"type": "error", "in_reply_to": 1, "code": 11, "text": "busy"})],
        [QUESTION, ("c1", response("error", code=11, text="busy"))],
    ),
    "a raised error is the response": (
        [STARTED, (0, "c1", request("refuse"))],
        [("c1", response("error", code=14, text="no"))],
    ),
    "an unknown request is not supported": (
        [STARTED, (0, "c1", request("dance"))],
        [("c1", response("error", code=10, text='n0 has no handler for "dance"'))],
    ),
    "other handlers run during a sleep, and clocks are virtual": (
        [STARTED, (1, "c1", request("nap")), (2, "c1", request("identify")), wake(2.5)],
        [IDENTITY, ("c1", response("nap_ok", now=2.5, clock=2.5))],
    ),
    "a timer repeats until it is cancelled": (
        [STARTED, (0, "c1", request("tick")), *map(wake, (1, 2, 2.5, 3, 4))],
        [("n1", {"type": "tock"})] * 2,
    ),
    "messages and timers wait for the init handler": (
        [
            (0, "c0", INIT | {"load": True}),
            (1, "c1", request("identify")),
            (70, "disk", {"type": "error", "in_reply_to": 1, "code": 20}),
            wake(129),
        ],
        [("disk", {"type": "read", "key": "state", "msg_id": 1}), IDENTITY],
    ),
    "a restarted node ignores responses to its previous process": (
        [(5, "c0", INIT), (5, "c1", request("ask")), (5, "n1", ANSWER)],
        [("n1", {"type": "question", "msg_id": 1_000_001})],
    ),
}


@pytest.mark.sweep
@pytest.mark.parametrize(("inputs", "expected"), CASES.values(), ids=CASES)
def test_messages(probe, inputs, expected):
    process = run(probe, inputs)
    assert (process.returncode, sent(process)) == (0, expected), process.stderr


def test_each_input_ends_with_the_next_wake_time(probe):
    process = run(probe, [*ASKED, (1, "n1", ANSWER), wake(60)])
    lines = [json.loads(line) for line in process.stdout.splitlines()]
    assert [line["body"] for line in lines if line["dest"] == "synod"] == [
        {"type": "deterministic"},
        *({"type": "idle", "wake_us": at_us} for at_us in (60_000_000, 2_000_000, 60_000_000, None)),
    ]


@pytest.mark.sweep
@pytest.mark.parametrize("seed", ["1", None], ids=["deterministic", "plain"])
def test_printed_text_goes_to_stderr(probe, seed):
    process = run(probe, [STARTED, (0, "c1", request("identify"))], seed)
    assert sent(process) == [IDENTITY]
    assert process.stderr == "printed before run\nprinted in a handler\n"
    assert ('"synod"' in process.stdout) == bool(seed)


@pytest.mark.sweep
def test_seed_determines_random_numbers(probe):
    first, again, other = (sent(run(probe, [STARTED, (0, "c1", request("draw"))], seed)) for seed in "112")
    assert first == again != other


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("body", "words"),
    [
        (request("fail"), ("a mistake", "probe.")),
        (request("forget-await"), ("add `await`", "probe.")),
        ({"type": "dance"}, ('no handler for "dance"',)),
    ],
    ids=["exception", "missing await", "unknown one-way message"],
)
def test_mistake_ends_the_program_with_an_explanation(probe, body, words):
    process = run(probe, [STARTED, (0, "n1", body), wake(1)])
    assert process.returncode == 1
    assert all(word in process.stderr for word in words), process.stderr


def test_blocking_sleep_is_refused(folder):
    process = run(command(folder, "probe.py"), [STARTED, (0, "c1", request("block"))])
    assert process.returncode == 1
    assert "await node.sleep" in process.stderr


def test_forgotten_run_is_explained(probe, folder):
    for path in folder.glob("probe.*"):
        path.write_text(path.read_text().replace("node.run()", ""))
    assert "without calling node.run()" in run(probe, []).stderr


def test_python_library_has_old_syntax_and_no_slow_imports(folder):
    ast.parse((LIBRARIES / "synod_node.py").read_text(), feature_version=(3, 9))
    code = "import sys, synod_node; assert not {'asyncio', 'typing', 'threading'} & set(sys.modules)"
    subprocess.run([sys.executable, "-S", "-c", code], cwd=folder, check=True)
