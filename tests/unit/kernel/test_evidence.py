"""What the kernel takes as evidence: answers to the very queries of the very obligation, and nothing else."""

import pickle
from collections.abc import Callable

import pytest

from tlaverify.encodings.encode import encode
from tlaverify.kernel.hypotheses import assume_always, theorem
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.statement import obligation_digest
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Num, builtin
from tlaverify.kernel.verdict import Answer, Error, Outcome, Proved, Query, prove, prove_trivial, text_digest
from tlaverify.language.semantics.load import load_module
from tlaverify.obligations.generate import obligations_of
from tlaverify.obligations.temporal.leaf import decide_temporal
from tlaverify.solvers.driver import load_driver
from tlaverify.solvers.request import Request
from tlaverify.solvers.schedule.result import result_for
from tlaverify.solvers.schedule.tools import make_engine

TEXT = """---- MODULE Level ----
EXTENDS Integers, TLAPS
VARIABLE level
Up == level' = level + 1
Safe == level > 0
THEOREM Falls == ASSUME level \\in Int, Up PROVE level' < level  BY DEF Up
THEOREM Stays == []Safe => <>Safe  BY PTL
====
"""


@pytest.fixture(scope="module")
def obligations(tmp_path_factory: pytest.TempPathFactory) -> dict[str, Obligation]:
    path = tmp_path_factory.mktemp("evidence") / "Level.tla"
    path.write_text(TEXT, encoding="utf-8")
    program = load_module(path)
    return {o.step: o for t in obligations_of(program.main, program) for o in t.obligations}


@pytest.fixture(scope="module")
def false(obligations: dict[str, Obligation]) -> Obligation:
    """``level' < level``, where level' = level + 1."""
    return obligations["Level!Falls"]


@pytest.fixture(scope="module")
def true(false: Obligation) -> Obligation:
    """Its variant ``level < level'``, of the same id."""
    assert isinstance(false.goal, Apply)
    return replace(false, goal=Apply(false.goal.op, false.goal.args[::-1]))


def answers(obligation: Obligation) -> list[tuple[Query, Outcome]]:
    engine = make_engine(load_driver("z3"))
    return [(q, engine.ask(Request(q.text))) for q in encode(obligation, "typed-def")]


def test_an_answer_proves_what_was_asked_and_nothing_else(false: Obligation, true: Obligation) -> None:
    answered = answers(true)
    proved = prove(answered, "")
    assert proved is not None
    assert result_for(true, proved).proved
    assert isinstance(result_for(false, proved).verdict, Error), "of the same id, but it says something else"


def test_no_pairing_of_queries_and_answers_proves_what_is_false(false: Obligation, true: Obligation) -> None:
    right, wrong = answers(true), answers(false)
    assert [o.answer for _, o in right] == [Answer.UNSAT]
    assert prove(wrong, "") is None
    assert prove([(q, o) for (q, _), (_, o) in zip(wrong, right, strict=True)], "") is None
    assert prove([(replace(q, obligation=false), o) for q, o in right], "") is None
    assert prove([(replace(q, text=right[0][0].text), right[0][1]) for q, _ in wrong], "") is None
    made = Query(false, "(assert false)", "typed-def/13")
    said = Outcome(Answer.UNSAT, "z3", "5", asked=text_digest(made.text))
    assert prove([(made, said)], "") is None, "nobody but the encoder says that a query is exact"
    assert prove([], "") is None


def test_a_certificate_proves_its_own_obligation_only(obligations: dict[str, Obligation]) -> None:
    stays = obligations["Level!Stays"]
    queries = decide_temporal(stays)
    assert isinstance(queries, tuple)
    (query,) = queries
    said = Outcome(Answer.UNSAT, "z3", "5", asked=text_digest(query.text))
    proved = prove([(query, said)], "")
    assert proved is not None and result_for(stays, proved).proved
    other = obligations["Level!Falls"]
    assert prove([(replace(query, obligation=other), said)], "") is None
    assert not result_for(other, proved).proved


def test_a_verdict_cannot_be_written_down_or_changed(true: Obligation) -> None:
    proved = prove(answers(true), "")
    assert proved is not None
    with pytest.raises(TypeError):
        Proved(object(), "M!T/goal", "", "z3", "5", "typed", "", 0, 0.0)
    with pytest.raises((TypeError, ValueError)):
        replace(proved, obligation="M!T/goal")  # type: ignore[call-arg]
    with pytest.raises(AttributeError):
        proved.obligation = "M!T/goal"  # type: ignore[misc]
    assert result_for(true, pickle.loads(pickle.dumps(proved))).proved, "workers send it"


ZERO = theorem(builtin("=", Num(0), Num(0)))

CHANGES: dict[str, Callable[[Obligation], Obligation]] = {
    "id": lambda o: replace(o, id="Level!Falls/other"),
    "goal": lambda o: replace(o, goal=builtin("TRUE")),
    "a fact more": lambda o: replace(o, hypotheses=(*o.hypotheses, ZERO)),
    "a fact less": lambda o: replace(o, hypotheses=o.hypotheses[1:]),
    "what a fact was proved under": lambda o: replace(
        o, hypotheses=(assume_always(o.hypotheses[0].statement, o.hypotheses[0].name), *o.hypotheses[1:])
    ),
    "what may be expanded": lambda o: replace(o, visible=frozenset()),
    "what a definition says": lambda o: replace(
        o, definitions={s: replace(d, body=builtin("TRUE")) for s, d in o.definitions.items()}
    ),
    "the declarations": lambda o: replace(o, declared=()),
    "omitted": lambda o: replace(o, omitted=True),
}


@pytest.mark.parametrize("change", CHANGES)
def test_a_digest_covers_all_that_an_obligation_says(change: str, false: Obligation) -> None:
    assert obligation_digest(CHANGES[change](false)) != obligation_digest(false)


def test_a_digest_covers_nothing_else(false: Obligation) -> None:
    same = replace(false, place=replace(false.place, line=99), hidden=(ZERO,), around=(ZERO,))
    assert obligation_digest(same) == obligation_digest(false)
    sent = pickle.loads(pickle.dumps(replace(false, definitions=dict(false.definitions))))
    assert obligation_digest(sent) == obligation_digest(false)


def test_what_is_omitted_is_not_proved_by_its_form(false: Obligation) -> None:
    true = replace(false, goal=builtin("TRUE"))
    assert prove_trivial(true) is not None
    assert prove_trivial(replace(true, omitted=True)) is None
    assert prove_trivial(replace(true, refused="it cites what there is not")) is None
