"""Decoding files that the dashboard cannot read itself. tests/formats/test_text.py covers every format."""

from __future__ import annotations

import gzip

import pytest
from flask.testing import FlaskClient

from app.server.files import kinds
from app.web.application import BODY_BYTES_MAX

API = "/api/v1/texts"
TEXT = "name: Zoë\n"


@pytest.mark.slow
@pytest.mark.parametrize(
    "data", [TEXT.encode("utf-16"), gzip.compress(TEXT.encode())], ids=["UTF-16", "gzip"]
)
def test_file_is_decoded_to_text(client: FlaskClient, data: bytes) -> None:
    response = client.post(API, data=data)
    assert (response.status_code, response.mimetype, response.text) == (200, "text/plain", TEXT)


def test_binary_file_error_is_translated(client: FlaskClient) -> None:
    for language, message in {
        "en": "The file is a PDF, not text.",
        "zh": "该文件是 PDF，不是文本。",
    }.items():
        response = client.post(API, data=b"%PDF-1.7", headers={"Accept-Language": language})
        assert response.status_code == 422
        assert response.get_json()["error"] == {"code": "file-malformed", "fields": {}, "sentence": message}


@pytest.mark.parametrize(
    ("kind", "text"),
    [
        ("cluster", "apiVersion: v1\nitems:\n- apiVersion: v1\n  kind: Node\nkind: List\n"),
        ("cluster", '{\n  "apiVersion": "v1",\n  "items": [{"kind": "Node"}],\n  "kind": "List"\n}'),
        ("cluster", '{"kind":"NodeList","apiVersion":"v1","items":[]}'),
        ("manifest", "apiVersion: v1\nkind: Node\nmetadata: {name: a}\n"),
        ("manifest", "apiVersion: v1\nitems:\n- kind: Pod\nkind: List\n"),
        ("manifest", "apiVersion: v1\nkind: ConfigMap\ndata:\n  extends: base\n"),
        ("manifest", "kind: ConfigMap\ndata:\n  extends: base\n"),
        ("manifest", "apiVersion: v1\nkind: ConfigMap\ndata:\n  a: |\n    kind: KubeSchedulerConfiguration"),
        ("scenario", "name: mine\nmachines:\n- {node: s1, role: storage}\n"),
        ("scenario", "extends: explore\nreplicas: 3\n"),
        ("scenario", '{"replicas": 3, "extends": "explore"}'),
        ("scenario", "{extends: explore, replicas: [3"),
        ("run", '{\n "synod": 1,\n "kind": "talk", "scenario": {"kind": "KubeSchedulerConfiguration"}}'),
        ("run", '{\n  "run": "x",\n  "synod": 1\n}'),
        ("run", '{"digests":{},"scenario":{"machines":[]},"synod":1}'),
        ("trace-pods", "name,cpu_milli,creation_time\np,1,2\n"),
        ("trace-nodes", 'Our nodes\n\n"SN";"CPU milli";"Memory MiB"\n'),
        ("unknown", "apiVersion: x\nkind: KubeSchedulerConfiguration"),
        ("unknown", "steps: []"),
        ("unknown", "format: 1\nsteps:\n- manifest: {apiVersion: v1, kind: Pod}"),
        ("unknown", ""),
    ],
)
def test_kind_is_recognised_from_the_text(kind: str, text: str, monkeypatch) -> None:
    assert kinds.kind_of(text) == kind
    monkeypatch.setattr(kinds, "WINDOW_CHARS", 7)
    assert kinds.kind_of(text) == kind


def test_kind_of_a_large_file(client: FlaskClient) -> None:
    text = '{"synod": 1' + " " * BODY_BYTES_MAX
    assert client.post(f"{API}/kind", data=text, content_type="text/plain").json == {"kind": "run"}
