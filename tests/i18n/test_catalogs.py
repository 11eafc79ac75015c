"""The Fluent files are valid, and every language has every message with the same arguments."""

from __future__ import annotations

import ast
import re

import pytest
from fluent.syntax import FluentParser
from fluent.syntax import ast as ftl

from app import ROOT
from app.checking.invariants import CHECKS
from app.checking.table import TABLE
from app.i18n import format_rejection, has_message
from app.i18n.catalog import LOCALES, entries
from app.i18n.language import ENGLISH, LANGUAGES, use_locale
from app.orchestration.containers.computation import PI, PRIMES, WORD_COUNT
from app.orchestration.objects.fields import ManifestError, integer
from app.orchestration.store.responses import rejected
from app.protocols import PROTOCOLS
from app.scenarios import shipped
from app.scenarios.library import shipped_profiles, shipped_workloads
from tests.catalog import sections, variables

OTHERS = [language for language in LANGUAGES if language != ENGLISH]
TRANSLATION_ONLY = ("name", "bug", "check", "invariant", "profile", "scenario", "workload")
"""Sections whose English text is in the code: an identifier, or part of a definition."""
FUNCTIONS = {"HAS", "LINK", "NAME", "OPTIONAL", "PROPOSER", "ROUND", "ZONE"}


def messages(language):
    """Return ID -> source."""
    catalog = sections(language)
    return {
        f"{name}-{code}": text
        for name in catalog
        if name not in TRANSLATION_ONLY
        for code, text in catalog[name].items()
    }


def displayed(source):
    """Return the arguments that a message shows, rather than only selects on."""
    return variables(re.sub(r"\{ [^{}]* ->", "", source))


@pytest.mark.slow
@pytest.mark.parametrize(
    "path", sorted(LOCALES.rglob("*.ftl")), ids=lambda path: str(path.relative_to(LOCALES))
)
@pytest.mark.inventory
def test_file_is_valid(path):
    text = path.read_text("utf-8")
    body = [entry for entry in FluentParser().parse(text).body if not isinstance(entry, ftl.BaseComment)]
    assert [entry.to_json() for entry in body if not isinstance(entry, ftl.Message)] == []
    ids = [entry.id.name for entry in body]
    section = entries(path.stem, path.relative_to(LOCALES).parts[0])  # It may have a file for the server too.
    assert ids == [message_id for message_id in section if message_id in ids], "an ID is repeated"
    assert [name for name in ids if not name.startswith(f"{path.stem}-")] == []
    nodes = "".join(str(entry.value.to_json()) for entry in body)
    assert "MessageReference" not in nodes
    assert "TermReference" not in nodes
    assert set(re.findall(r"\{ *([A-Z]+)\(", text)) <= FUNCTIONS


@pytest.mark.parametrize("language", OTHERS)
@pytest.mark.inventory
def test_language_has_every_message(language):
    assert messages(language).keys() ^ messages(ENGLISH).keys() == set()


@pytest.mark.parametrize("language", OTHERS)
def test_zone_of_a_partition_is_translated(language):
    partitions = {name: text for name, text in messages(language).items() if "partition" in name}
    assert [
        name for name, text in partitions.items() if "label" in displayed(text) and "ZONE(" not in text
    ] == []


@pytest.mark.parametrize("language", OTHERS)
def test_translations_use_the_same_arguments(language):
    english = messages(ENGLISH)
    wrong = [
        name
        for name, text in messages(language).items()
        if name in english
        and (displayed(english[name]) - variables(text) or variables(text) - variables(english[name]))
    ]
    assert wrong == []


@pytest.mark.parametrize("protocol", ["raft", "external", "plugin"])
def test_protocol_overrides_replace_existing_messages(protocol):
    assert {
        name for name in sections()[protocol] if not name.startswith("name-") and not has_message(name)
    } == set()


@pytest.mark.slow
@pytest.mark.inventory
def test_translate_is_called_with_known_ids_and_all_required_arguments():
    english, wrong = messages(ENGLISH), []
    for path in (ROOT / "app").rglob("*.py"):
        for call in ast.walk(ast.parse(path.read_text("utf-8"))):
            is_translate = isinstance(call, ast.Call) and getattr(call.func, "id", "") == "translate"
            if not is_translate or not isinstance(call.args[0], ast.Constant):
                continue
            name, given = call.args[0].value, {keyword.arg for keyword in call.keywords}
            required = set(re.findall(r"^[^[\n]*?\{ \$(\w+) \}", english.get(name, ""), re.MULTILINE))
            if name not in english or (None not in given and required - given):
                wrong.append(f"{path.relative_to(ROOT)}:{call.lineno} {name}")
    assert wrong == []


@pytest.mark.parametrize("language", OTHERS)
def test_every_definition_has_a_translated_description(language):
    catalog = sections(language)
    assert catalog["bug"].keys() == {
        bug.id for spec in PROTOCOLS.values() for bug in (*spec.switches, *spec.controls)
    }
    assert catalog["check"].keys() == CHECKS.keys()
    assert {f"check-{name}" for name in CHECKS} <= catalog["title"].keys()
    assert {f"rule-{name}" for name in CHECKS} <= catalog["learn"].keys()
    assert catalog["scenario"].keys() == set(shipped())
    assert catalog["profile"].keys() == set(shipped_profiles())
    assert catalog["workload"].keys() == set(shipped_workloads())
    assert sorted(catalog["invariant"]) == sorted(row.id for row in TABLE)


def test_manifest_errors_are_translated_but_keep_english_fields():
    with use_locale("zh"), pytest.raises(ManifestError) as raised:
        integer(0, 2_000)("many", "spec.replicas")
    rejection = raised.value.refused
    assert rejection.fields["allowed"] == "a whole number from 0 to 2,000"
    with use_locale("zh"):
        assert "0 到 2,000" in format_rejection(rejection.code, rejection.fields)
    logged = rejected("Deployment", "web", raised.value)
    assert "expected" not in repr(logged.result["details"])


@pytest.mark.parametrize("language", OTHERS)
def test_computations_are_named_in_every_language(language):
    assert {WORD_COUNT, PRIMES, PI} <= set(sections(language)["name"])
    for name, source in messages(language).items():
        if name.endswith(("submit-computation", "computation-submitted")):
            assert "{ $what }" not in source


@pytest.mark.parametrize("language", OTHERS)
def test_different_actions_and_faults_have_different_labels(language):
    english, meanings = messages(ENGLISH), {}
    for name, label in messages(language).items():
        if name.startswith(("ui-action-", "fault-")):
            assert meanings.setdefault(label, english[name]) == english[name]
