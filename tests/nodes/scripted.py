"""Runs `synod test` on `scripted_node.py`, and drives its simulation without any process."""

import json
import sys
from pathlib import Path

from click.testing import CliRunner

from app.cli.groups import root
from app.nodes.cluster.messages import InvokeOperation, ProgramInput, RecordOutput, SetTestPhase
from app.nodes.cluster.settings import Settings
from app.nodes.harness.observer import Observer
from app.nodes.harness.options import Program, TestOptions
from app.vocabulary.base import Refused
from app.vocabulary.state import fold
from app.world.world import World
from tests.patience import PATIENCE_S

NODE = str(Path(__file__).with_name("scripted_node.py"))


def arguments(behaviour, options=""):
    """Return the arguments of a short echo test with one node. Later options override the earlier ones."""
    words = f"-w echo --node-count 1 --time-limit 1 --program-timeout {PATIENCE_S} {options}".split()
    pairs = {}
    for word in words:
        if word.startswith("-"):
            name, pairs[word] = word, []
        else:
            pairs[name] = [word]
    flat = [word for name, value in pairs.items() for word in (name, *value)]
    return ["test", *flat, "--bin", sys.executable, "--", "-S", NODE, behaviour]


def synod(*words):
    return CliRunner().invoke(root(), words, catch_exceptions=False)


def run_test(behaviour, options=""):
    """Return the exit status and the JSON report."""
    result = synod(*arguments(behaviour, f"--json {options}"))
    return result.exit_code, json.loads(result.stdout)


class Cluster:
    """A simulation in which the test plays the programs. It checks the folded state after every step."""

    def __init__(self, workload="echo", nodes=2, seed=1, availability_ppm=0, **options):
        settings = Settings(workload, nodes, availability_ppm=availability_ppm)
        self.world = World(TestOptions(Program((), ""), settings, nodes, **options).scenario(), seed)
        self.observer, self.state, self.entries, self.inputs = Observer(), {}, [], {}
        self._add(self.world.start())
        self.wait()
        for node in self.world.scenario.members():
            self.set_up(node)

    def _add(self, entries):
        assert self.world.failure is None, self.world.failure
        self.entries += entries
        for entry in entries:
            fold(self.state, entry.changes())
            self.observer.on_entry(entry)
            if isinstance(entry.event, ProgramInput):
                self.inputs.setdefault(entry.event.node, []).append(
                    (entry.event.src, json.loads(entry.event.body))
                )
        assert {kind: found for kind, found in self.state.items() if found} == self.world.view()

    def wait(self, for_us=10_000):
        self._add(self.world.advance(self.world.now_us + for_us))

    def take(self, command):
        """Submit a command and wait briefly. Return the code of its rejection, or None."""
        result = self.world.take(command)
        if isinstance(result, Refused):
            return result.code
        self._add(result)
        return self.wait()

    def send(self, node, dest, body, src=None):
        line = json.dumps({"src": src or node, "dest": dest, "body": body})
        assert self.take(RecordOutput(node, 0, (line,))) is None

    def respond(self, node, **body):
        """Respond to a node's oldest input, and return that input's body."""
        src, request = self.inputs[node].pop(0)
        self.send(node, src, {"type": f"{request['type']}_ok", "in_reply_to": request["msg_id"], **body})
        return request

    def set_up(self, node):
        while self.inputs[node] and self.inputs[node][0][0] == "c0":
            self.respond(node)

    def call(self, node, dest, **body):
        """Send a request to a service, and return the body of its response."""
        self.send(node, dest, {**body, "msg_id": 7})
        src, response = self.inputs[node].pop()
        assert (src, response.pop("in_reply_to")) == (dest, 7)
        return response

    def operation(self, node, f, argument=None, final=False, **response):
        """Invoke an operation and respond to it. Return the request."""
        assert self.take(InvokeOperation(node, f, json.dumps(argument), final)) is None
        return self.respond(node, **response)

    def verdict(self):
        """End the test, and return the status and the code of its verdict."""
        self.take(SetTestPhase("ended"))
        return self.observer.verdict.status, self.observer.verdict.code
