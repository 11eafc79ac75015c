"""What the server lists, stores and caches for each caller, over stubs of its archive."""

import gzip
import json
from types import SimpleNamespace
from unittest.mock import Mock

import pytest
from flask import Flask, Response

from app.kubeapi.http.access import address_of, authenticate, has_access
from app.runs.info import Origin
from app.server.classes.attempts import AttemptRecorder
from app.server.common.omissions import omitted_secrets, truncated_objects
from app.server.queries.applied import manifest_results
from app.server.streaming.validation import is_id, token_of
from app.web.recording_cache import cached_for_lessons
from app.world.registry import EVENTS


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


@pytest.mark.parametrize(
    ("lineage", "counts"),
    [
        ([("challenge", "ana")], True),
        ([("challenge", "")], False),
        ([("file", "ana")], False),
        ([("branch", "ana")], False),
        ([("challenge", "ana"), ("branch", "ana"), ("branch", "ana")], True),
        ([("challenge", "bo"), ("branch", "ana"), ("branch", "ana")], False),
    ],
)
def test_changed_score_is_stored_only_for_a_students_own_work(lineage, counts):
    stored = [
        Mock(run=str(n), owner=owner, origin=Origin(code, {"run": str(n - 1)}).serialize())
        for n, (code, owner) in enumerate(lineage)
    ]
    classroom, scores = Mock(), [("playing", 0), ("playing", 0), ("playing", 1), ("won", 1)]
    recorder = AttemptRecorder(Mock(archive={one.run: one for one in stored}), classroom, Mock())
    for state, used in scores:
        recorder.record(stored[-1], Mock(state=state, used=used))
    saved = [call.args[0] for call in classroom.store.save_attempt.call_args_list]
    assert [(one.state, one.commands) for one in saved] == (scores[1:] if counts else [])


@pytest.mark.parametrize(
    ("url", "headers", "changes", "body"),
    [
        ("/", {}, {}, b"old"),
        ("/?from_seq=1", {}, {}, b"new"),
        ("/", {"Accept": "text/csv"}, {}, b"new"),
        ("/", {"Accept-Encoding": "br"}, {}, b"new"),
        ("/", {}, {"digest": "b"}, b"new"),
        ("/", {}, {"first_seq": 1}, b"new"),
        ("/", {}, {"origin": ""}, b"new"),
    ],
)
def test_page_of_a_lesson_is_reused_for_the_same_request_and_log(url, headers, changes, body):
    stored = Mock(origin=Origin("lesson", {}).serialize(), first_seq=0, digest="a")
    synod, bodies = Mock(runs=Mock(stored=lambda _: stored, registry=Mock(live={}))), iter(["old", "new"])
    view, app = cached_for_lessons(synod)(lambda *_: Response(next(bodies))), Flask(__name__)
    with app.test_request_context(headers={"Accept-Encoding": "gzip"}):
        assert gzip.decompress(view(Mock(), None).data) == b"old"
    stored.configure_mock(**changes)
    with app.test_request_context(url, headers={"Accept-Encoding": "gzip", **headers}):
        response = view(Mock(), None)
    assert (gzip.decompress(response.data) if response.content_encoding else response.data) == body


@pytest.mark.parametrize(("role", "granted"), [("drive", "drive"), ("watch", "watch"), ("", "watch")])
def test_kubernetes_address_grants_one_role_on_one_run(role, granted):
    server, anonymous = Mock(tokens={"drive": "d", "watch": "w"}), Mock(return_value="")
    address = address_of(server, "run", role)
    assert authenticate(server, address, anonymous) == ("run", granted)
    assert [has_access(server, one, anonymous) for one in (address, f"other-{address}", "run")] == [
        True,
        False,
        False,
    ]


def test_command_id_has_up_to_64_visible_ascii_characters():
    assert list(filter(is_id, ["", "a", "a" * 64, "a" * 65, "a b", "a\n", "é"])) == ["a", "a" * 64]


@pytest.mark.parametrize(
    ("auth", "token"),
    [({"token": "sent"}, "sent"), ({"token": ""}, ""), ({"token": 1}, "kept"), (None, "kept")],
)
def test_token_of_a_socket_takes_precedence_over_its_cookie(auth, token):
    assert token_of({"HTTP_COOKIE": "synod_token=kept"}, auth) == token
