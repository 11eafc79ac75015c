"""Protocols that plugins define: loading, the Python API, and runs on a server."""

from __future__ import annotations

import json
import pickle
import re
import sys
from pathlib import Path

import msgspec
import pytest
from click.testing import CliRunner

import synod
from app.cli.groups import root
from app.scenarios import load_scenario
from app.vocabulary.state import fold
from app.world.registry import decode_command
from app.world.wire import decode_entry, encode_entry
from app.world.world import World
from tests.patience import eventually
from tests.support.server import ROOT, ApiError, ServerProcess

PLUGIN = """
from synod.protocol import Command, Emit, Event, Message, Node, Persist, Refused, Send, SetTimer, Settings

class Steps(Settings):
    step: int = 1

class Greet(Command):
    name: str = ""

class Hello(Message):
    count: int

class Greeted(Event):
    node: str
    count: int

class Greeter(Node):
    name = "greeter"
    settings: Steps

    def refusal(self, command):
        return Refused("not-the-first", {"first": "p0"}) if self.id != "p0" else None

    def on_command(self, at, command):
        return [Send("p1", Hello(self.settings.step))]

    def on_message(self, at, sender, message):
        return [Emit(Greeted(self.id, message.count))]
"""
SCENARIO = """
name: greeter
about: One node greets another.
protocol: greeter
machines: [{node: p0, role: storage}, {node: p1, role: storage}]
network: {within_us: [1000], between_us: [1000]}
disk: {write_us: 0, fsync_us: [1000]}
consensus: {step: 7}
kube: {}
clients: {}
"""
GREET = {"type": "greet", "node": "p0"}
HINT = "If a plugin defines it, load the plugin with --plugin or SYNOD_PLUGINS"


@pytest.fixture(autouse=True)
def plugin(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.chdir(tmp_path)
    Path("greeter.yaml").write_text(SCENARIO)
    Path("greeter.py").write_text(PLUGIN)
    return tmp_path / "greeter.py"


def greeted() -> synod.Run:
    synod.load_plugin("greeter.py")
    run = synod.Run("greeter.yaml")
    run.do("greet", node="p0")
    run.advance("1s")
    return run


def test_events_and_messages_have_default_descriptions():
    run = greeted()
    (entry,) = run.entries_of("greeted")
    assert run.sentence(entry) == "greeted: node p1, count 7"
    assert run.entries_of("message-sent")[0].event.label == ("Hello", "count=7")
    assert decode_entry(encode_entry(entry)) == entry


def test_log_declares_the_event_types():
    run, state = greeted(), {}
    for entry in run.entries:
        fold(state, entry.changes())
    assert state["run"] == run.picture["run"]
    assert state["run"]["run"]["events"] == {"greeted": {"fields": ["node", "count"], "key": True}}


@pytest.mark.parametrize(
    ("scenario", "command", "fields", "message"),
    [
        ("greeter.yaml", "greet", {"node": "p1"}, "not the first: first p0"),
        ("greeter.yaml", "greet", {"node": "p0", "name": 1}, "Expected `str`"),
        ("greeter.yaml", "propose-value", {"node": "p0", "value": "x"}, "does not support this command"),
        ("single-decree", "greet", {"node": "p1"}, "does not support this command"),
    ],
)
def test_command_is_rejected(scenario, command, fields, message):
    synod.load_plugin("greeter.py")
    with pytest.raises(synod.Error, match=message):
        synod.Run(scenario).do(command, **fields)


def test_copy_continues_like_the_original_after_the_plugin_is_loaded_again(plugin):
    synod.load_plugin("greeter.py")
    world = World(load_scenario("greeter.yaml"), 1)
    world.start()
    world.take(decode_command(GREET))
    synod.load_plugin(plugin)
    assert pickle.loads(pickle.dumps(world)).advance(10_000) == world.advance(10_000) != []


def test_edited_plugin_replaces_its_protocol(plugin):
    greeted()
    plugin.write_text(PLUGIN.replace("Greeted", "Welcomed"))
    run = greeted()
    assert run.entries_of("welcomed")
    with pytest.raises(synod.Error):
        run.entries_of("greeted")


def test_protocols_of_one_file_share_its_types(plugin):
    plugin.write_text(f"{PLUGIN}\nclass Variant(Greeter):\n    name = 'variant'")
    Path("greeter.yaml").write_text(SCENARIO.replace("protocol: greeter", "protocol: variant"))
    assert greeted().entries_of("greeted")


def test_exception_in_a_handler_names_its_line(plugin):
    plugin.write_text(PLUGIN.replace("message.count", "1 // 0"))
    with pytest.raises(RuntimeError, match=r'greeter\.py", line 28, in on_message'):
        greeted()


@pytest.mark.parametrize(
    ("effects", "message"),
    [
        ("SetTimer('t', 1)", "expected a list of effects"),
        ("[message]", "expected Send, Persist, SetTimer, CancelTimer or Emit"),
        ("[Send('p0', 'hello')]", "expected a node's name and a Message"),
        ("[Persist([], [SetTimer('t', 0.5)])]", "an integer number of microseconds"),
        ("[Persist({'key': 1})]", "expected a list of (key, value) pairs"),
        ("[Emit(message)]", "expected an Event"),
        ("[Emit(Greeted('p1', 'one'))]", "a field does not match its annotation"),
    ],
)
def test_invalid_effect_stops_the_run(plugin, effects, message):
    plugin.write_text(PLUGIN.replace("[Emit(Greeted(self.id, message.count))]", effects))
    with pytest.raises(RuntimeError, match=f"Greeter.on_message returned .*{re.escape(message)}"):
        greeted()


def test_view_adds_to_the_cluster_state(plugin):
    view = (
        "    @staticmethod\n    def view(id, node, disk): return [('step', id, {'size': node.settings.step})]"
    )
    plugin.write_text(PLUGIN + view)
    assert greeted().picture["step"] == {"p0": {"size": 7}, "p1": {"size": 7}}


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ('"greeter"', '"raft"', ": A protocol named raft already exists."),
        ('"greeter"', '"My Protocol"', ": Greeter needs a name of lowercase letters"),
        ('name = "greeter"', "", ": Greeter needs a name of lowercase letters"),
        ("Greeted", "NodeKilled", ": The tag node-killed of NodeKilled is already in use."),
        ("(Command)", '(Command, tag="kill-node")', ": The tag kill-node of Greet is already in use."),
        ("settings: Steps", "settings: dict", ": Greeter.settings must be annotated with a subclass"),
        ("(Event):", "(Event):\n    def changes(self): return []", ": Greeted defines changes, so Greeter must"),
        ("node: str", "node: 'Missing'", ": NameError: name 'Missing' is not defined."),
        ("step: int = 1", "step: int = one", ", line 5: NameError: name 'one' is not defined."),
    ],
)  # fmt: skip
def test_invalid_plugin_is_rejected_and_registers_nothing(plugin, old, new, message):
    plugin.write_text(PLUGIN.replace(old, new))
    with pytest.raises(synod.Error, match=re.escape(f"greeter.py{message}")):
        synod.load_plugin("greeter.py")
    assert "greet" not in synod.commands()


@pytest.mark.parametrize(
    ("name", "protocol", "message"),
    [
        ("other.py", "greeter", "A protocol named greeter already exists."),
        ("other.py", "other", "The tag greeted of Greeted is already in use."),
        ("copy/greeter.py", "other", "has the same file name as the plugin"),
    ],
)
def test_clash_with_another_plugin_is_rejected(name, protocol, message):
    synod.load_plugin("greeter.py")
    Path("copy").mkdir()
    Path(name).write_text(PLUGIN.replace('"greeter"', repr(protocol)))
    with pytest.raises(synod.Error, match=message):
        synod.load_plugin(name)
    assert greeted().entries_of("greeted")


def test_scenario_does_not_load_a_plugin():
    with pytest.raises(synod.Error, match=HINT):
        synod.Run("greeter.yaml")


@pytest.mark.slow
def test_run_resumes_only_with_a_plugin_that_reproduces_it(plugin):
    # The relative path must also work for the worker process, which starts in another directory.
    command = (sys.executable, str(ROOT / "synod.py"), "--plugin", "greeter.py")
    server = ServerProcess(plugin.parent, {"SYNOD_SCENARIO": "single-decree"}, command, plugin.parent)

    def cli(*arguments: str) -> str:
        environment = {**server.environment(), "SYNOD_SERVER": server.url}
        return CliRunner().invoke(root(), arguments, env=environment).output

    def greetings() -> list[list[object]]:
        landmarks = server.request("GET", f"{path}/landmarks")["landmarks"]
        return [row for row in landmarks if row[2] == "greeted"]

    server.start()
    try:
        run = json.loads(cli("runs", "new", "greeter.yaml"))["run"]
        path = f"/api/v1/runs/{run}"
        cli("runs", "send", "greet", "node=p0", 'name="17"', "--run", run)
        eventually(greetings, "the greeting arrives")
        assert server.request("POST", f"{path}/verify")["identical"]
        with pytest.raises(ApiError, match="does not support the protocol greeter"):
            server.request("POST", f"{path}/futures", {})
        server.stop()

        plugin.write_text(PLUGIN.replace("message.count", "message.count + 1"))
        server.start()
        with pytest.raises(ApiError, match="plugin that has since changed"):
            server.request("POST", f"{path}/open")
        server.stop()

        plugin.write_text(f"{PLUGIN}# Only a comment has changed.")
        server.start()
        server.request("POST", f"{path}/open")
        server.request("POST", f"{path}/commands", {"id": "again", "command": GREET})
        eventually(lambda: len(greetings()) == 2, "the second greeting arrives")
        server.stop()

        server.command = server.command[:2]
        server.start()
        assert len(greetings()) == 2
        cli("runs", "export", run, "--synod", "saved.synod")
        assert msgspec.json.decode(Path("saved.synod").read_text())["scenario"]["protocol"] == "greeter"
        assert HINT in cli("runs", "open", "saved.synod")
        assert HINT in cli("runs", "resume", "--run", run)
        assert HINT in cli("runs", "verify", run)
        assert cli("runs", "verify", run, "--plugin", "greeter.py").startswith("identical")
    finally:
        if server.process is not None:
            server.kill()
