"""Schemas of custom resources: Go's pattern syntax, and the budget of validation."""

import random
import re

import msgspec
import pytest

from app.orchestration.custom.patterns import Patterns
from app.orchestration.custom.schema import Schema
from app.orchestration.custom.validation import PROBLEMS_MAX, Validator


def validate(value, schema, **options):
    validator = Validator()
    problems = validator.problems(value, msgspec.convert(schema, Schema), **options)
    return [problem.field for problem in problems], list(validator.unchecked)


@pytest.mark.parametrize(
    ("pattern", "matching", "other"),
    [
        (r"^\<a\>$", "<a>", "a"),
        (r"^\_\ \-\'$", "_ -'", "_"),
        (r"^\S+$", "a\u00a0\v", "a b"),
        (r"^\s$", "\f", "\u2003"),
        (r"^\w$", "_", "é"),
        (r"^[^\W]$", "a", "é"),
        (r"^\d$", "7", "٧"),
        (r"^[\D]$", "٧", "7"),
        (r"\bé", "aé", "é"),
        (r"\Bé", "é", "aé"),
        (r"^a$", "a", "a\n"),
        (r"(?m)^a$", "b\na\n", "ba"),
        (r"(?m)\Aa\z", "a", "a\n"),
        (r"^.$", "\r", "\n"),
        (r"(?s)^.$", "\n", ""),
        (r"^(?i)(abort|warn)?$", "WARN", "info"),
        (r"^(?i:k)k$", "\u212ak", "kK"),
        (r"(?i)^a(?-i)b$", "Ab", "AB"),
        (r"(?i)^[^k]$", "x", "K"),
        (r"^(?U)a+?$", "aa", "b"),
        (r"^\Q.*\E+$", ".**", "ab"),
        (r"^\a\v\101\0\x41\x{1F600}$", "\a\vA\0A😀", "A"),
        (r"^[[:alpha:][:^ascii:]]+$", "aé", "1"),
        (r"^[:alpha:]$", ":", "b"),
        (r"^[]a]$", "]", "b"),
        (r"^[a&&b~~[]$", "&", "c"),
        (r"^[\w-.]+$", "a-.", ","),
        (r"^[+--]$", ",", "."),
        (r"^a{,2}b{}{$", "a{,2}b{}{", "aab"),
        (r"^(?P<x>a)(?<y>b){2,3}$", "abbb", "abbbb"),
        (r"^\pL\PL\p{^Lu}\P{^Lu}$", "é1aA", "é1AA"),
        (r"^\p{Han}\p{Greek}\p{Any}$", "汉α\n", "aα\n"),
        (r"^[\p{L}\p{N} ]{1,1000}$", "é" * 1_000, "é" * 1_001),
        (r"^(a*)*$", "a" * 5_000, "a" * 5_000 + "b"),
    ],
    ids=lambda text: ascii(text)[:30],
)
def test_patterns_follow_the_syntax_of_go(pattern, matching, other):
    assert [Patterns().search(pattern, text) for text in (matching, other)] == [True, False]


@pytest.mark.parametrize(
    "pattern",
    [
        *r"(?=a) (?<!a) (a)\1 \Z \u0041 \e \8 [\b] (?x)a a** a++ * a{1001} a{2,1} [b-a] [a [[:x:]] (a a)".split(),
        *(r"\p{Nope}", r"\x{110000}", "a\\", "(" * 1_000 + ")" * 1_000),
    ],
    ids=lambda text: text[:20],
)
def test_pattern_outside_that_syntax_is_reported_as_unchecked(pattern):
    assert validate("a", {"pattern": pattern}) == ([], ["the pattern of the object"])


def test_matches_agree_with_python_where_the_syntax_is_the_same():
    rng = random.Random(1)

    def expression(depth):
        parts = []
        for _ in range(rng.randrange(4)):
            atom = rng.choice(["a", "b", ".", "[^a]", r"\w"])
            if depth and rng.random() < 0.4:
                atom = f"({expression(depth - 1)}|{expression(depth - 1)})"
            repeat = rng.choice(["", "", "*", "+", "?", "{2}", "{1,3}", "{2,}"])
            parts.append(rng.choice(["", "", "", "^", "$", r"\b"]) + atom + repeat)
        return "".join(parts)

    for _ in range(500):
        pattern, text = f"^{expression(1)}$", "".join(rng.choices("ab ", k=rng.randrange(6)))
        assert Patterns().search(pattern, text) == bool(re.search(pattern, text)), (pattern, text)


def test_hundreds_of_large_patterns_are_all_checked():
    fields = {f"f{n}": {"pattern": rf"^[\p{{L}}\p{{N}} ]{{1,{150 + n}}}$"} for n in range(200)}
    value = dict.fromkeys(fields, "some text") | {"f199": "!"}
    assert validate(value, {"properties": fields}) == (["f199"], [])


def test_costly_pattern_is_unchecked_and_hides_no_other_problem():
    schema = {"properties": {"a": {"pattern": "^(ab)*$"}, "b": {"type": "string"}}}
    assert validate({"a": "ab" * 100_000, "b": 1}, schema) == (["b"], ["the pattern of a"])


@pytest.mark.parametrize("keyword", ["not", "oneOf", "anyOf"])
def test_unchecked_pattern_decides_no_alternative(keyword):
    option = {"pattern": "(?=a)"}
    schema = {keyword: option if keyword == "not" else [option, option]}
    assert validate("a", schema) == ([], [f'the "{keyword}" of the object'])


def test_problems_are_collected_up_to_a_limit_that_exempt_ones_do_not_use():
    schema, value = {"items": {"type": "string"}}, [1] * 90_000
    assert len(validate(value, schema)[0]) == PROBLEMS_MAX
    assert validate(value[:1_000], schema, is_exempt=lambda path: path != (999,)) == (["[999]"], [])


@pytest.mark.parametrize(
    "item",
    [{"anyOf": [{"minimum": 0}] * 100}, {"allOf": [{}] * 100}, {"enum": [*range(100), 500]}],
    ids=["anyOf", "allOf", "enum"],
)
def test_validation_beyond_the_budget_is_reported_as_unchecked(monkeypatch, item):
    monkeypatch.setattr("app.orchestration.custom.validation.STEPS_MAX", 10_000)
    assert validate([500] * 50, {"items": item}) == ([], [])
    assert validate([500] * 200, {"items": item})[1] == [
        "part of the object (the schema takes too many steps)"
    ]
