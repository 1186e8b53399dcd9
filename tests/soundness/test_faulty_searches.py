"""A mistake in a search that the trusted part calls must cost a proof, or be reported, but prove nothing.

Each test replaces one search by a faulty one, and asks for a false statement that would follow if its
result were believed.
"""

from collections.abc import Iterator
from pathlib import Path

import pytest
from asking import answer

from tlaverify.encodings import sequent, smt, stating
from tlaverify.encodings.confine import FormSource
from tlaverify.encodings.encode import STRATEGIES, encode
from tlaverify.encodings.form_sources import Confinement
from tlaverify.kernel import rules
from tlaverify.kernel.binders import fresh, lambda_
from tlaverify.kernel.rules import RuleError
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Num, builtin, ref
from tlaverify.kernel.verdict import Answer, NotApplicable, Query
from tlaverify.language.semantics.load import load_module
from tlaverify.obligations import prepare, proofs
from tlaverify.obligations.generate import obligations_of
from tlaverify.obligations.ptl.certificate import Layer
from tlaverify.obligations.ptl.decide import Closed
from tlaverify.obligations.ptl.formula import conjuncts
from tlaverify.obligations.recursion import facts
from tlaverify.obligations.recursion.order import ByNumber
from tlaverify.obligations.temporal import leaf

HERE = Path(__file__).parent
FALSE = builtin("FALSE")


def obligations(path: Path) -> list[Obligation]:
    program = load_module(path)
    return [o for theorem in obligations_of(program.main, program) for o in theorem.obligations]


def last_obligation(folder: Path, text: str) -> Obligation:
    path = folder / "M.tla"
    head = "---- MODULE M ----\nEXTENDS Integers, FiniteSets, TLAPS\nCONSTANT k\nVARIABLE x\n"
    path.write_text(f"{head}{text}\n====\n", encoding="utf-8")
    return obligations(path)[-1]


def all_unsat(queries: tuple[Query, ...]) -> bool:
    return all(answer(query.text, "z3", 0.02).answer is Answer.UNSAT for query in queries)


def is_proved(obligation: Obligation) -> bool:
    found = leaf.decide_temporal(obligation)
    return (isinstance(found, tuple) and all_unsat(found)) or all_unsat(encode(obligation, "typed-sizes"))


def test_a_wrong_temporal_certificate_is_rejected(tmp_path, monkeypatch) -> None:
    def decide(formula, *_):
        return Closed((Layer((tuple(conjuncts(formula)),)),))

    monkeypatch.setattr(leaf, "decide", decide)
    assert is_proved(last_obligation(tmp_path, "THEOREM [](x = 0) => x = 0 BY PTL"))
    assert not is_proved(last_obligation(tmp_path, "THEOREM x = 0 => [](x = 0) BY PTL"))


def test_a_fact_that_is_no_lemma_is_rejected(tmp_path, monkeypatch) -> None:
    monkeypatch.setattr(sequent, "cardinality_facts", lambda *_: [rules.assume(FALSE)])
    with pytest.raises(RuleError):
        is_proved(last_obligation(tmp_path, "THEOREM Cardinality(k) = 1 OBVIOUS"))


def test_a_form_without_a_hypothesis_is_rejected(tmp_path, monkeypatch) -> None:
    obligation = last_obligation(tmp_path, "THEOREM x + 0 = x OBVIOUS")
    (x,) = (s for s in obligation.declared if s.name == "x")
    source = FormSource((x, False), None, (("\\in", builtin("Int")),))
    monkeypatch.setattr(Confinement, "needed", lambda *_: [source])
    with pytest.raises(RuleError):
        is_proved(obligation)


def test_a_hint_cannot_add_a_hypothesis(tmp_path, monkeypatch) -> None:
    monkeypatch.setattr(stating.Stating, "chosen", lambda *_: (FALSE,))
    with pytest.raises(RuleError):
        is_proved(last_obligation(tmp_path, "THEOREM x = 0 OBVIOUS"))


def test_a_wrong_value_for_a_schema_is_dropped(tmp_path, monkeypatch) -> None:
    text = "LEMMA L == ASSUME NEW P(_), NEW F(_), \\A n : P(n) PROVE P(F(0)) OBVIOUS\nTHEOREM x' = x BY L"
    obligation = last_obligation(tmp_path, text)
    (x,) = (ref(s) for s in obligation.declared if s.name == "x")
    a = fresh("a", rigid=False)
    same = lambda_([a], builtin("=", builtin("'", ref(a)), ref(a)))

    def propose(schema, *_) -> Iterator[object]:
        yield dict(zip(schema.operators, (same, lambda_([a], x)), strict=True))

    monkeypatch.setattr(prepare, "propose_values", propose)
    assert not is_proved(obligation)


def test_a_wrong_order_gives_no_equation(tmp_path, monkeypatch) -> None:
    monkeypatch.setattr(facts, "find_order", lambda *_: ByNumber(Num(0), from_zero=False))
    text = "RECURSIVE F(_)\nF(n) == ~F(n)\nTHEOREM F(0) <=> ~F(0) BY DEF F"
    assert not is_proved(last_obligation(tmp_path, text))


def test_triggers_and_marks_prove_nothing(tmp_path, monkeypatch) -> None:
    def choose(e, _):
        return (), (*e.bound, smt.integer(0))

    monkeypatch.setattr("tlaverify.encodings.quantifiers.choose_triggers", choose)
    text = "THEOREM (\\E n \\in Nat : n > 7 /\\ k[n] = 1) => \\A m \\in Nat : k[m] = 1 OBVIOUS"
    assert not is_proved(last_obligation(tmp_path, text))


@pytest.mark.parametrize("name", ["CaseOfTemporal", "WitnessOfTemporal"])
def test_soundness_needs_no_level_rules_for_steps(name: str, monkeypatch) -> None:
    monkeypatch.setattr(proofs, "check_step", lambda *_: None)
    assert not all(map(is_proved, obligations(HERE / "refused" / f"{name}.tla")))


def test_no_prover_reads_the_advice_of_an_obligation() -> None:
    def texts(obligation: Obligation) -> Iterator[object]:
        found = leaf.decide_temporal(obligation)
        yield isinstance(found, tuple) and [query.text for query in found]
        for strategy in STRATEGIES:
            try:
                yield [query.text for query in encode(obligation, strategy)]
            except NotApplicable:
                yield None

    for obligation in obligations(HERE / "valid" / "Dependencies.tla"):
        unreadable = replace(obligation, names=NotImplemented, hidden=NotImplemented, around=NotImplemented)
        assert list(texts(unreadable)) == list(texts(obligation))
