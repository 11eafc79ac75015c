"""Decoding files that the dashboard cannot read itself. tests/formats/test_text.py covers every format."""

from __future__ import annotations

import gzip

import pytest
from flask.testing import FlaskClient
from hypothesis import given
from hypothesis import strategies as st

from app.formats.table import SEPARATORS, TITLE_LINES_MAX
from app.formats.text import decode_text
from app.scenarios.production_trace import NODE_COLUMNS, POD_COLUMNS, read_nodes, read_pods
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


def test_saved_run_may_exceed_the_limit_of_other_requests(client: FlaskClient) -> None:
    data = b"a" * (client.application.config["MAX_CONTENT_LENGTH"] + 1)
    assert client.post(API, data=data).data == data


def test_binary_file_error_is_translated(client: FlaskClient) -> None:
    for language, message in {
        "en": "The file is not UTF-8, UTF-16 or UTF-32 text (line 1); save it as plain text or CSV in UTF-8.",
        "zh": "该文件不是 UTF-8、UTF-16 或 UTF-32 文本（第 1 行），请另存为 UTF-8 编码的纯文本或 CSV。",
    }.items():
        response = client.post(API, data=b"\x89PNG", headers={"Accept-Language": language})
        assert response.status_code == 422
        assert response.get_json()["error"] == {"code": "file-malformed", "fields": {}, "sentence": message}


@pytest.mark.parametrize(
    ("kind", "text"),
    [
        ("export", 'seq,at_us,cause,type,sentence,fields\n0,0,,run-started,,"{""machines"": []}"\n'),
        ("export", '{"seq":0,"at_us":0,"cause":null,"type":"object-stored","kind":"Node"}\n'),
        ("cluster", "apiVersion: v1\nitems:\n- apiVersion: v1\n  kind: Node\nkind: List\n"),
        ("cluster", '{\n  "apiVersion": "v1",\n  "items": [{"kind": "Node"}],\n  "kind": "List"\n}'),
        ("cluster", '{"kind":"NodeList","apiVersion":"v1","items":[]}'),
        ("manifest", "apiVersion: v1\nkind: Node\nmetadata: {name: a}\n"),
        ("manifest", "apiVersion: v1\nitems:\n- kind: Pod\nkind: List\n"),
        ("manifest", "apiVersion: v1\nkind: ConfigMap\ndata:\n  extends: base\n"),
        ("manifest", "kind: ConfigMap\ndata:\n  extends: base\n"),
        ("manifest", "apiVersion: v1\nkind: ConfigMap\ndata:\n  a: |\n    kind: KubeSchedulerConfiguration"),
        ("manifest", 'kind: ConfigMap\ndata:\n  a.json: |\n    {\n      "machines": 3,\n      "extends": 1}'),
        ("scenario", "name: mine\nmachines:\n- {node: s1, role: storage}\n"),
        ("scenario", "extends: explore\nreplicas: 3\n"),
        ("scenario", '{"replicas": 3, "extends": "explore"}'),
        ("scenario", "{extends: explore, replicas: [3"),
        ("run", '{\n "synod": 1,\n "kind": "talk", "scenario": {"kind": "KubeSchedulerConfiguration"}}'),
        ("run", '{\n  "run": "x",\n  "synod": 1\n}'),
        ("run", '{"digests":{},"scenario":{"machines":[]},"synod":1}'),
        ("trace-pods", "name,cpu_milli,creation_time\np,1,2\n"),
        ("trace-nodes", 'Our nodes\n\n"SN";"CPU milli";"Memory MiB"\n'),
        ("trace-pods", "name, cpu_milli, memory_mib, num_gpu\n"),
        ("scenario", "# sn, cpu_milli, memory_mib\nextends: explore\n"),
        ("unknown", "name,gpu\na,1\n"),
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


TITLES = [
    "",
    "Our cluster,,,",
    "集群",
    "machines: 3",
    "kind: List",
    '{"synod": 1}',
    "by creation_time, cpu_milli",
]
SPELLINGS = [
    str,
    str.upper,
    lambda name: name.replace("_", " ").title(),
    lambda name: name.replace("_", " - "),
]
ENCODINGS = ["utf-8", "utf-8-sig", "utf-16", "utf-32"]


@st.composite
def tables(draw: st.DrawFn, columns: tuple[str, ...]) -> bytes:
    """Draw a file with one row, in any of the layouts that the trace reader accepts."""
    separator = draw(st.sampled_from([*SEPARATORS, "|"]))
    is_declared = separator not in SEPARATORS or draw(st.booleans())
    cell, spell = draw(st.sampled_from(["{}", " {}", "{} ", '"{}"'])), draw(st.sampled_from(SPELLINGS))
    names = draw(st.permutations([*columns, "note: {any}"]))
    lines = [
        *[f"sep={separator}"] * is_declared,
        *draw(st.lists(st.sampled_from(TITLES), max_size=TITLE_LINES_MAX - 1)),
        separator.join(cell.format(spell(name)) for name in names),
        separator.join(cell.format(1) for _ in names),
    ]
    data = draw(st.sampled_from(["\n", "\r\n", "\r"])).join(lines).encode(draw(st.sampled_from(ENCODINGS)))
    return gzip.compress(data) if draw(st.booleans()) else data


@given(tables(POD_COLUMNS), tables(NODE_COLUMNS))
def test_every_trace_that_the_reader_accepts_is_recognised(pods_file: bytes, nodes_file: bytes) -> None:
    pods, nodes = decode_text(pods_file), decode_text(nodes_file)
    assert (read_pods(pods).total, len(read_nodes(nodes))) == (1, 1)
    assert (kinds.kind_of(pods), kinds.kind_of(nodes)) == ("trace-pods", "trace-nodes")


def test_trace_with_spaces_after_commas_is_recognised(client: FlaskClient) -> None:
    text = "\ufeffsn, cpu_milli, memory_mib, gpu\r\nn1, 4000, 8192, 0\r\n"
    assert client.post(f"{API}/kind", data=text, content_type="text/plain").json == {"kind": "trace-nodes"}


def test_kind_of_a_large_file(client: FlaskClient) -> None:
    text = '{"synod": 1' + " " * BODY_BYTES_MAX
    assert client.post(f"{API}/kind", data=text, content_type="text/plain").json == {"kind": "run"}
