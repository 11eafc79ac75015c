"""A report shows one state of the database, whatever is written while it is read."""

import pytest

from app.history.classes import Classes, StoredClass, StoredExercise, StoredQuestion, StoredStudent
from app.server.classes.report import class_results


@pytest.mark.parametrize("read", ["students", "questions"])
def test_class_results_omit_what_is_saved_between_their_queries(database, monkeypatch, read):
    store = Classes(database)
    store.save_class(StoredClass(1, "code", "token", "", "now"))
    store.save_student(StoredStudent("ana", 1, 1, "Ana", "hash", "now"))
    before, original = class_results(store, 1), getattr(store, read)

    def read_then_save(classroom):
        found = original(classroom)
        store.save_answers(
            1, StoredQuestion("poll", {"en": "Which?"}, [{"en": "This"}], 0), {"ana": 0}, "now"
        )
        store.save_exercise(StoredExercise("ana", "lesson", 1, True))
        return found

    monkeypatch.setattr(store, read, read_then_save)
    assert class_results(store, 1) == before
    (ana,), (question,) = class_results(store, 1)
    assert (ana.answers, ana.exercises) == ({question.question: 0}, {"lesson:1": True})
