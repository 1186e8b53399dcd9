"""A stored report reads back as it was written; what is not one is refused."""

import json

import pytest

from tlaverify.check.session.outcome.judgement import Grade, Judgement
from tlaverify.check.session.outcome.results import Summary
from tlaverify.check.session.outcome.transcript import (
    CheckedModule,
    CheckedObligation,
    CheckedStep,
    CheckedTheorem,
    Circumstances,
    SourceDigest,
    Transcript,
)
from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.kernel.sequent import Place
from tlaverify.kernel.verdict import Answer, Outcome
from tlaverify.solvers.schedule.result import Attempt
from tlaverify.solvers.schedule.stored import structure, to_json


def example(path="/p/M.tla") -> Transcript:
    place = Place(path, 3, 1, 4, 2)
    tried = Attempt("first", "typed/1", "z3", outcome=Outcome(Answer.UNSAT, "z3", "5.4", "", 12, 0.25))
    obligation = CheckedObligation(
        "M!T/goal",
        "M!T",
        "goal",
        place,
        "THEOREM T",
        "refuted",
        "why",
        None,
        "1",
        "e",
        "b",
        0.5,
        'x = <"\u2028',
        "not-inductive",
        ("a", "b"),
        (tried,),
    )
    leaf = CheckedStep("M!T!<1>1", "<1>1", place, place, "", 0, 0.0)
    root = CheckedStep("M!T", "THEOREM T", place, place, "refuted", 1, 0.5, (leaf,))
    theorem = CheckedTheorem(
        "T", "THEOREM", "refuted", root, ("A",), 1, (obligation,), Judgement(Grade.VIOLATED, "M!T")
    )
    summary = Summary(1, 0, 1, 0, 0, 0, 1, {"refuted": 1}, 2.0, 0.5)
    warning = Diagnostic("cache", "m", (Annotation(place, "l"),), "warning", ("n",), ("h",))
    made = Circumstances("1", "verify all", "2026-01-01T00:00:00+00:00", 3, 0.5, ("z3",), 10)
    module = CheckedModule("M", path, True, "text", (theorem,))
    return Transcript((module,), summary, (warning,), True, False, made, (SourceDigest(path, "00"),))


def test_a_record_reads_back_as_it_was():
    assert structure(json.loads(to_json(example())), Transcript) == example()


def damaged(change):
    data = json.loads(to_json(example()))
    change(data)
    return json.dumps(data)


@pytest.mark.parametrize(
    "text",
    [
        "[]",
        "{}",
        damaged(lambda d: d.update(partial=1)),
        damaged(lambda d: d.update(more=1)),
        damaged(lambda d: d["diagnostics"][0].update(notes="text")),
        damaged(lambda d: d.pop("made")),
        damaged(lambda d: d["modules"][0].update(text=None)),
        damaged(lambda d: d["diagnostics"][0].update(severity="bad")),
        damaged(lambda d: d["modules"][0]["theorems"][0]["root"]["head"].popitem()),
    ],
)
def test_what_is_no_record_is_refused(text):
    with pytest.raises(ValueError):
        structure(json.loads(text), Transcript)


def test_the_digest_does_not_depend_on_folders_or_order():
    one, two = SourceDigest("a/M.tla", "1"), SourceDigest("a/N.tla", "2")
    moved = SourceDigest("b/M.tla", "1")
    summary = Summary(0, 0, 0, 0, 0, 0, 0, {}, 0.0, 0.0)
    first = Transcript((), summary, sources=(one, two))
    assert first.digest == Transcript((), summary, sources=(two, moved)).digest
    assert first.digest != Transcript((), summary, sources=(one,)).digest
