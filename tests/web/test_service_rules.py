"""What the server lists, stores and caches for each caller, over stubs of its archive."""

import json
from types import SimpleNamespace
from unittest.mock import Mock

import pytest

from app.server.classes import run_list
from app.server.common.omissions import omitted_secrets, truncated_objects
from app.server.queries.applied import manifest_results
from app.world.registry import EVENTS


@pytest.mark.parametrize(
    ("student", "owner", "listed", "searched", "default"),
    [
        ("", None, ["of lecturer", "first", "screen"], {""}, "first"),
        ("", "ana", ["of ana"], {"ana"}, "first"),
        ("ana", None, ["of ana", "of lecturer", "screen"], {"ana", ""}, "of ana"),
        ("ana", "ana", ["of ana"], {"ana"}, "of ana"),
        ("bo", "ana", [], set(), "screen"),
    ],
)
def test_student_neither_lists_nor_searches_the_runs_of_another(
    monkeypatch, student, owner, listed, searched, default
):
    runs, labels = Mock(), Mock(return_value={})
    monkeypatch.setattr(run_list, "_described", lambda _, stored: [one.run for one in stored])
    monkeypatch.setattr(run_list, "search_labels", labels)
    runs.registry.default = "first"
    runs.archive = SimpleNamespace(
        runs=lambda *_, owner: [SimpleNamespace(run=f"of {owner or 'lecturer'}")],
        get=lambda run: SimpleNamespace(run=run),
        get_many=list,
    )
    classroom = SimpleNamespace(enabled=True, screen="screen", home_of={"ana": "of ana"}.get)
    assert run_list.visible_runs(runs, classroom, student, owner) == {"runs": listed, "default": default}
    assert run_list.matching_runs(runs, classroom, student, owner, "kill")["default"] == default
    assert set(labels.call_args.args[1]) == searched


def write(verb="create", annotations=None, **fields):
    secret = {
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {"name": "s", "annotations": annotations},
        **fields,
    }
    return SimpleNamespace(
        command={"type": "api-request", "verb": verb, "object": json.dumps(secret)}, secrets={}
    )


@pytest.mark.parametrize(
    ("commands", "is_omitted"),
    [
        ([write()], False),
        ([write(data={"a": ""})], True),
        ([write(data={"a": ""}, stringData={"b": "x"})], False),
        ([write("patch", data={"a": ""})], False),
        ([write(data={"a": ""}), write(data={"a": "eA=="})], False),
        ([write(data={"a": "eA=="}), write(stringData={"a": ""})], True),
    ],
)
def test_secret_is_omitted_if_its_last_write_has_only_empty_values(commands, is_omitted):
    assert omitted_secrets(commands) == (("default/s",) if is_omitted else ())


def test_object_is_truncated_until_the_migration_restores_it():
    truncated, restored = write(annotations={"sim/whole": "no"}), write()
    restored.command["manager"] = "synod-migration"
    assert truncated_objects([truncated]) == ("Secret s",)
    assert truncated_objects([truncated, restored]) == ()


def entry(tag, **fields):
    return 0, 0, 7, [tag, *(fields.get(name, "") for name in EVENTS[tag].__struct_fields__)], []


@pytest.mark.parametrize(
    ("results", "playing", "live", "expected"),
    [
        ([], True, ["r"], ("going", 0, ["role"])),
        ([], True, [], ("paused", 0, ["role"])),
        ([(7, 1, "created"), (8, 2, "created")], False, ["r"], ("paused", 1, ["role"])),
        ([(7, 1, "waiting")], True, ["r"], ("waiting", 0, ["role"])),
        ([(7, 1, "waiting"), (7, 1, "created"), (7, 2, "refused")], False, [], ("done", 2, [])),
    ],
)
def test_state_of_a_manifest_follows_the_last_result_of_each_object(results, playing, live, expected):
    entries = [entry("manifest-submitted", objects=["pod/a", "role/b"], idle=["role"])]
    entries += [entry("object-applied", command=seq, number=number, did=did) for seq, number, did in results]
    runs = Mock()
    runs.reader.entries.return_value = entries, None
    runs.flush_run.return_value.playing, runs.registry.live = playing, live
    result = manifest_results(runs, "r", 7)
    assert (result["state"], result["answered"], result["idle"]) == expected
