"""Parsing user-supplied YAML: shared manifests, line numbers in errors and resource limits."""

from __future__ import annotations

import contextlib
import json

import pytest
import yaml
from hypothesis import given
from hypothesis import strategies as st

from app.i18n import translate_code
from app.scenarios.yaml_loader import ScenarioLoader
from app.scenarios.yaml_text import NODES_MAX, ManifestTextError, canonical_manifest, manifest_command

POD = "apiVersion: v1\nkind: Pod\nmetadata: {name: p}\nspec:\n  containers:\n  - name: main\n"


def error_message(text: str) -> str:
    with pytest.raises(ManifestTextError) as caught:
        manifest_command(text)
    rejected = caught.value.refused
    return translate_code("refused", rejected.code, rejected.fields)


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("job-single", None),
        ("job-parallel", None),
        ("job-indexed", None),
        ("pod-too-big", None),
        (
            "pod-node-affinity",
            (
                "Line 8: spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution is a list; "
                "expected an object with nodeSelectorTerms"
            ),
        ),
        ("pod-affinity", None),
        ("pod-spread-two", None),
        ("cronjob", None),
        ("deployment-nginx", None),
    ],
)
def test_shared_manifests(shared_dir, name, expected):
    text = (shared_dir / "conformance" / "manifests" / "own" / f"{name}.yaml").read_text("utf-8")
    if expected is None:
        assert json.loads(manifest_command(text).manifest)
    else:
        assert error_message(text) == expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        pytest.param("", "The manifest is empty", id="nothing"),
        pytest.param("---\n---\n", "The manifest is empty", id="only separators"),
        pytest.param("a: [", "Line 1: invalid YAML:", id="open bracket"),
        pytest.param(
            POD + "  - name: main\n    bogus: 1\n",
            "Line 8: unknown field spec.containers[1].bogus. Supported fields: args, command, env, envFrom, image,",
            id="unknown field",
        ),
        pytest.param(
            POD + "---\n" + POD.replace("{name: p}", "{name: P}"),
            'Line 10: document 2: metadata.name is "P"',
            id="second document",
        ),
        pytest.param(POD + "    name: other\n", "Line 7: invalid YAML: duplicate key name", id="twice"),
        pytest.param("a: !!python/object/apply:os.system [x]", "Line 1: invalid YAML:", id="python object"),
        pytest.param(
            "a: &a [1, 2, 3, 4]\nb: [" + "*a, " * 4_500 + "]",
            "Line 1: invalid YAML: more than 20,000 values, or nested too deeply",
            id="many aliases",
        ),
        pytest.param(
            "a: &a\n  b: *a\n",
            "Line 1: invalid YAML: more than 20,000 values, or nested too deeply",
            id="endless alias",
        ),
        pytest.param(
            "a: \x1b[0m",
            "Line 1: invalid YAML: it contains the invalid character U+001B",
            id="control character",
        ),
        pytest.param(
            "a: 0x1" + "0" * 40,
            "Line 1: invalid YAML: 0x1" + "0" * 37 + " does not fit in 64 bits",
            id="more than 64 bits",
        ),
        pytest.param("a: .nan", "Line 1: invalid YAML: .nan is not a valid number", id="not a number"),
        pytest.param(
            "x" * 4_000_001,
            "The manifest has 4,000,001 characters; the limit is 4,000,000",
            id="too long",
        ),
    ],
)
def test_error_names_the_line(text, expected):
    assert expected in error_message(text)


@pytest.mark.parametrize(
    "text",
    [
        pytest.param("[" * 199_000, id="nested"),
        pytest.param("[" + "1," * 999_000 + "]", id="many values"),
        pytest.param("a: " + "1" * 199_000, id="a long number"),
    ],
)
def test_oversized_input_is_rejected_before_it_is_fully_parsed(text, monkeypatch):
    seen = []
    parse = yaml.parse
    monkeypatch.setattr(yaml, "parse", lambda *given: (seen.append(one) or one for one in parse(*given)))
    assert "Line 1: invalid YAML:" in error_message(text)
    assert len(seen) <= NODES_MAX + 3


def test_canonical_manifest_is_idempotent():
    once = canonical_manifest(POD + "---\n" + POD)
    assert canonical_manifest(once) == once


def test_dates_stay_text():
    assert json.loads(canonical_manifest("a: 2020-01-01")) == [{"a": "2020-01-01"}]


SCALARS: dict[str, tuple[object, object]] = {
    "0500": (320, 500),
    "0800": (800, 800),
    "0x1f": (31, 31),
    "1_000": (1_000, 1_000),
    "1e3": (1_000, 1_000),
    "3.0": (3, 3),
    "0.5": (0.5, 0.5),
    "5:00": ("5:00", "5:00"),
    "2020-01-01": ("2020-01-01", "2020-01-01"),
    "on": (True, True),
    "y": (True, "y"),
    "~": (None, None),
    "!!str 0500": ("0500", "0500"),
    "'0500'": ("0500", "0500"),
}
"""A plain scalar -> its value in a manifest (as in sigs.k8s.io/yaml) and in a scenario."""


@pytest.mark.parametrize(("text", "values"), SCALARS.items(), ids=SCALARS.keys())
def test_plain_scalar_resolution(text, values):
    in_manifest, in_scenario = values
    assert json.loads(canonical_manifest(f"a: {text}")) == [{"a": in_manifest}]
    assert yaml.load(f"a: {text}", ScenarioLoader) == {"a": in_scenario}


@pytest.mark.parametrize(
    ("text", "documents"),
    [
        pytest.param('{\n\t"a":\t1\n}', [{"a": 1}], id="tabs"),
        pytest.param(r'{"a": "\ud83d\ude80 \\ud83d"}', [{"a": "🚀 \\ud83d"}], id="escaped emoji"),
        pytest.param(
            '{"a": 1}\n{"a": {\n"b": 2}}\n', [{"a": 1}, {"a": {"b": 2}}], id="one JSON after the other"
        ),
        pytest.param("---\na: 1\n---\n---\n", [{"a": 1}], id="empty documents"),
        pytest.param("\ufeffa: 1\n---\n\ufeffa: 2", [{"a": 1}, {"a": 2}], id="byte-order marks"),
        pytest.param("```yaml\na: 1\n```", [{"a": 1}], id="Markdown"),
        pytest.param(
            "x: &x {a: 1, b: 1}\ny: {b: 2, <<: *x}",
            [{"x": {"a": 1, "b": 1}, "y": {"a": 1, "b": 2}}],
            id="merged",
        ),
        pytest.param(
            "a: {<<: [{b: 1}, {b: 2, c: 2}]}",
            [{"a": {"b": 1, "c": 2}}],
            id="the first merged mapping wins",
        ),
        pytest.param("a: {'<<': 1}", [{"a": {"<<": 1}}], id="in quotes it is a name"),
    ],
)
def test_common_document_variants_are_accepted(text, documents):
    assert json.loads(canonical_manifest(text)) == documents


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        pytest.param(
            POD + "  nodeName: {{ .Values.node }}\n",
            "Line 7: invalid YAML: this is a template ({{ ... }}); render it first, for example with `helm template`",
            id="Helm",
        ),
        pytest.param(
            POD + "{{- if .Values.more }}\n",
            "Line 7: invalid YAML: this is a template ({{ ... }}); render it first, for example with `helm template`",
            id="Helm, alone",
        ),
        pytest.param(
            POD + "\u00a0 nodeName: a\n",
            "Line 7: invalid YAML: it contains no-break spaces instead of plain spaces (web pages and chat apps often",
            id="nbsp",
        ),
        pytest.param(
            POD.replace("metadata: ", "metadata:\u00a0"),
            "Line 3: invalid YAML: it contains no-break spaces instead of plain spaces (web pages and chat apps often",
            id="nbsp after a name",
        ),
        pytest.param(
            POD + "\tnodeName: a\n",
            "Line 7: invalid YAML: it is indented with a tab; YAML allows only spaces",
            id="a tab",
        ),
        pytest.param(
            "apiVersion: v1\nkind: Pod\nmetadata:\n  name: P\n  annotations:\n    a: |\n      \u00a0 x\n      {{ .y }}\n",
            'Line 4: metadata.name is "P"',
            id="block scalars are not diagnosed",
        ),
        pytest.param(
            "a: {<<: 1}", "Line 1: invalid YAML: << needs a mapping or a list of mappings", id="merged number"
        ),
    ],
)
def test_error_names_the_cause(text, expected):
    assert expected in error_message(text)


SHOP = """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: three
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: stop}}
    spec:
      containers:
      - name: main
        resources: {requests: {cpu: 100q}}
"""


def error_locations(text: str) -> list[str]:
    """Return the line and field of each reported error."""
    with pytest.raises(ManifestTextError) as caught:
        manifest_command(text)
    rejected = caught.value.refused
    first = translate_code("refused", rejected.code, rejected.fields)
    further = str(rejected.fields.get("further", ""))
    return [one.split(" is ")[0] for one in (first, *further.splitlines())]


def test_all_errors_are_reported_together():
    assert error_locations(SHOP) == [
        "Line 5: spec.replicas",
        "Line 12: spec.template.spec.containers[0].resources.requests[cpu]",
        "Line 8: spec.template.metadata.labels",
    ]


def test_follow_on_errors_are_not_reported():
    """The invalid name is dropped so that validation can continue. That must not cause a missing-name error."""
    assert error_locations(SHOP.replace("{name: shop}", "{name: Shop!}")) == [
        "Line 3: metadata.name",
        "Line 5: spec.replicas",
        "Line 12: spec.template.spec.containers[0].resources.requests[cpu]",
    ]


@pytest.mark.slow
@given(st.text(max_size=60))
def test_arbitrary_text_is_accepted_or_raises_manifest_error(text):
    with contextlib.suppress(ManifestTextError):
        manifest_command(text)
