"""The wording of validation messages is no part of a simulation's result."""

import json
import pickle
from hashlib import blake2b

import msgspec
import pytest

from app.history.verification import compare
from app.orchestration.manifests.rules import pod_updates
from app.orchestration.objects import fields
from app.orchestration.patching import MERGE
from app.orchestration.protocol.api_events import WORDING
from app.orchestration.protocol.wording import separate_wording, with_wording
from app.orchestration.store import warnings
from app.scenarios import load_scenario
from app.vocabulary.ids import SECOND
from app.world.registry import decode_command
from app.world.wire import Digest, decode_entry, encode_entry
from app.world.world import World


def apply(**spec):
    spec = {"containers": [{"name": "c"}], **spec}
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}, "spec": spec}
    return {"type": "submit-manifest", "manifest": json.dumps([pod])}


COMMANDS = [
    # On a slow link, a longer reply would arrive later.
    {"type": "limit-bandwidth", "dst": "api1", "bytes_per_s": 50_000},
    apply(),
    apply(hostname="other"),
    {"type": "api-request", "verb": "patch", "kind": "Pod", "name": "web", "namespace": "default",
     "patch_type": MERGE, "object": json.dumps({"spec": {"activeDeadlineSeconds": 0}})},
]  # fmt: skip


def run():
    world = World(load_scenario("datacenter"), 1)
    entries = world.start() + world.advance(4 * SECOND)
    for second, command in enumerate(COMMANDS, 5):
        entries += world.take(decode_command(command)) + world.advance(second * SECOND)
    return entries


def responses(entries):
    return [entry.event for entry in entries if type(entry.event) in WORDING]


def digest(entries):
    live, stored = Digest(), Digest()
    live.extend(entries)
    for entry in entries:
        stored.add(encode_entry(entry))
    assert live.hex == stored.hex
    return live.hex


@pytest.mark.slow
def test_rewording_changes_what_clients_read_and_nothing_else(monkeypatch):
    before, text = run(), "reworded " * 100
    monkeypatch.setattr(pod_updates, "_POD", text)
    monkeypatch.setattr(warnings, "IMAGE_WARNING", text)
    monkeypatch.setattr(fields, "translate_code", lambda *_: text)
    after = run()
    assert [text in repr(event) for event in responses(after)] == [True] * 4
    assert digest(before) == digest(after)
    assert compare(map(encode_entry, before), map(encode_entry, after)).identical
    forbidden = {"code": "FieldValueForbidden", "field": "spec"}
    arguments = {"expected": "whole-number-from", "low": "1", "high": "2,147,483,647"}
    invalid = {"code": "manifest-value", "field": "spec.activeDeadlineSeconds", **arguments}
    assert [event.errors for event in responses(after)] == [(), (forbidden,), (forbidden,), (invalid,)]


def failure(*more):
    return [0, 0, None, ["submission-failed", "api1", ["create"], "Invalid", "some text", 1, *more]]


def test_another_code_is_another_result():
    one, other = (msgspec.msgpack.encode([*failure([{"code": code}]), []]) for code in "ab")
    assert not compare([one], [other]).identical
    assert digest([decode_entry(one)]) != digest([decode_entry(other)])


def test_an_entry_without_codes_keeps_its_text_and_its_digest():
    wire, total = msgspec.msgpack.encode([*failure(), []]), Digest()
    total.add(wire)
    assert decode_entry(wire).event.message == "some text"
    assert total.at(0) == blake2b(msgspec.msgpack.encode(failure()), digest_size=16).hexdigest()


def test_a_snapshot_keeps_the_text_of_a_result():
    result = pickle.loads(pickle.dumps(separate_wording({"message": "some text"})))
    assert with_wording(result)["message"] == "some text"
