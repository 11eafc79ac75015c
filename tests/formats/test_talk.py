"""The limits of a talk."""

import re

import pytest
from msgspec import inspect

from app.formats.talk import Talk, parse_talk
from app.i18n.language import use_locale


def step(**fields):
    return {"at_us": 5, "caption": "c", **fields}


def compared(size):
    states = [{"view": {"key": {"x": {"value": "v" * size}}}}] * 2
    sides = {"part": "replicas", "at_us": 0, "until_us": 1, "states": states}
    return step(
        comparison={"names": ["a", "b"], "sentence": "", "seeds": 1, "simulation_version": 1, "sides": sides}
    )


def parse(**fields):
    return parse_talk({"title": "t", "steps": [step()], **fields}, until_us=10)


@pytest.mark.parametrize(
    ("field", "most"), [("title", 600), ("source", 600), ("steps[1].caption", 2000), ("steps[1].notes", 4000)]
)
@pytest.mark.parametrize("is_translated", [False, True])
def test_text_may_reach_its_limit_in_each_language(field, most, is_translated):
    def of_length(length):
        fields = {
            field.rpartition(".")[2]: {"en": "x", "zh": "字" * length} if is_translated else "x" * length
        }
        return parse(steps=[step(), step(**fields)]) if "." in field else parse(**fields)

    of_length(most)
    with pytest.raises(ValueError, match=re.escape(f"{field} is too long")):
        of_length(most + 1)


def beyond_limits(kind):
    """Yield a value for each limit within a type. It has only the fields that lead there, which are checked first."""
    match kind:
        case inspect.StructType():
            for field in kind.fields:
                yield from ({field.name: value} for value in beyond_limits(field.type))
        case inspect.UnionType():
            yield from (value for one in kind.types for value in beyond_limits(one))
        case inspect.TupleType():
            yield []
            rest = [None] * (len(kind.item_types) - 1)
            yield from ([value, *rest] for value in beyond_limits(kind.item_types[0]))
        case inspect.ListType():
            yield from [[None] * (kind.max_length + 1)] if kind.max_length else []
            yield from ([value] for value in beyond_limits(kind.item_type))
        case inspect.StrType():
            yield from ["x" * (kind.max_length + 1)] if kind.max_length else ["?"] if kind.pattern else []
        case inspect.IntType() | inspect.FloatType() if kind.le is not None:
            yield from (kind.ge - 1, kind.le * 2)


@pytest.mark.parametrize(
    ("locale", "sentence"), [("en", r"The [^`$]+ must .+\."), ("zh", r"[^`$]+(不能|必须).+。")]
)
def test_every_limit_of_a_field_is_answered_with_a_sentence(locale, sentence):
    talks = list(beyond_limits(inspect.type_info(Talk)))
    assert {"steps": [{"actions": [None] * 7}]} in talks
    for talk in talks:
        with use_locale(locale), pytest.raises(ValueError, match=f"^{sentence}$"):
            parse_talk(talk, until_us=10)


@pytest.mark.parametrize(
    ("valid", "invalid", "error"),
    [
        ([step()], [], "between 1 and 200"),
        ([step()] * 200, [step()] * 201, "between 1 and 200"),
        ([step(at_us=10)], [step(at_us=11)], "end of the run"),
        ([step(at_us=0)], [step(at_us=-1)], "at_us"),
        ([step(at_us=10), step()], [step(at_us=11), step()], "end of the run"),
        ([step(text_only=True)], [step(text_only="yes")], "text_only"),
        ([step(highlight=["s1"] * 50)], [step(highlight=["s1"] * 51)], "highlight is too long"),
        ([step(heading="x" * 600)], [step(heading="x" * 601)], "heading is too long"),
        ([step(subject={"parts": ["log"]})], [step(subject={"parts": ["map"]})], "parts"),
        ([compared(90_000)], [compared(100_000)], "sides is too long"),
        ([step(caption="é")], [step(caption="\ud800")], "not valid Unicode"),
    ],
)
def test_steps_are_accepted_up_to_each_limit(valid, invalid, error):
    assert len(parse(steps=valid).steps) == len(valid)
    with pytest.raises(ValueError, match=error):
        parse(steps=invalid)


def test_viewers_get_everything_but_the_notes():
    assert parse(source="s", steps=[step(notes="n", play_us=2)]).without_notes() == parse(
        source="s", steps=[step(play_us=2)]
    )


def test_steps_keep_their_order_and_span_the_earliest_to_the_latest():
    talk = parse(steps=[step(at_us=at_us) for at_us in (5, 9, 2, 7)])
    assert [one.at_us for one in talk.steps] == [5, 9, 2, 7]
    assert (talk.first_us, talk.last_us, talk.end_us) == (2, 9, 10)
