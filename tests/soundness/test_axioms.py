"""Each formula that a pass adds as an axiom is true on small values.

The passes run on the obligations of ``valid/`` and ``invalid/``.  The evaluator, which shares no code with
them, then evaluates their axioms under random interpretations.  It tries a few values for each unbounded
quantifier, so it can refute an axiom but often cannot confirm one.

TLAVERIFY_INTERPRETATIONS (default 2) is the number of interpretations for each axiom.
"""

import os
import random
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import cache, partial
from pathlib import Path
from typing import Final

import pytest
from loaded_modules import read_theorems

from tlaverify.encodings.cardinality import cardinality_facts
from tlaverify.encodings.choices import choice_facts
from tlaverify.encodings.laws import CHOICES, POWERS, instantiate_laws
from tlaverify.encodings.lemmas import Lemmas
from tlaverify.encodings.sequent import OpenSequent, Splitting, split
from tlaverify.kernel.binders import bind, forall, fresh, map_body, release
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import map_children, subterms
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.sequent import Definition, Obligation
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Kind,
    Lambda,
    Num,
    Symbol,
    Term,
    builtin,
    is_builtin,
    ref,
)
from tlaverify.models.evaluate.evaluate import Interpretation, Operator, evaluate, truth
from tlaverify.models.evaluate.values import Undefined, Value
from tlaverify.obligations.expand import Expander
from tlaverify.obligations.prepare import Prepared, prepare
from tlaverify.obligations.recursion import IS_SEQUENCE, Specialiser

pytestmark = pytest.mark.slow

HERE: Final = Path(__file__).parent
INTERPRETATIONS: Final = int(os.environ.get("TLAVERIFY_INTERPRETATIONS", "2"))
SEARCHES: Final[dict[str, Callable[..., Iterable[Fact]]]] = {
    "extrema": partial(instantiate_laws, CHOICES),
    "powers": partial(instantiate_laws, POWERS),
    "sizes": cardinality_facts,
}

Definitions = Mapping[Symbol, Definition]


def _value(term: Term) -> Value:
    value = evaluate(term, Interpretation())
    assert not isinstance(value, Undefined)
    return value


_ROWS: Final = [tuple(map(Num, row)) for row in ((), (0,), (1,), (1, 2), (2, 1, 3), (0, 1, 2))]
NUMBERS: Final[list[Value]] = [-1, 0, 1, 2, 3]
SETS: Final = [_value(builtin("{}", *row)) for row in _ROWS]
SEQUENCES: Final = [_value(builtin("<<>>", *row)) for row in _ROWS]


@cache
def obligations() -> tuple[Obligation, ...]:
    theorems = (t for path in sorted(HERE.glob("*valid/*.tla")) for t in read_theorems(path))
    return tuple(o for t in theorems for o in t.obligations if not o.omitted)


@cache
def prepared() -> tuple[tuple[Obligation, Prepared, list[OpenSequent]], ...]:
    """Each obligation with its first-order form and its first sequents."""
    forms = ((o, prepare(o)) for o in obligations())
    return tuple((o, form, split(form.hypotheses, form.goal, Splitting())[:2]) for o, form in forms)


def interpretation(term: Term, definitions: Definitions, seed: int) -> Interpretation:
    """Random values for the symbols of a term.  A symbol that is used as a set mostly gets a set."""
    rng = random.Random(seed)
    pools: dict[Symbol, list[Value]] = {}
    for t in (t for t in subterms(term) if isinstance(t, Apply) and t.args):
        subject = t.args[-1] if is_builtin(t, "\\in") else t.args[0]
        pool = SEQUENCES if t.op.name in ("APPLY", "Len") else NUMBERS if t.op.name in "+-^<=" else SETS
        if isinstance(subject, Apply):
            pools.setdefault(subject.op, pool)

    def pick(symbol: Symbol, rng: random.Random) -> Value:
        return rng.choice(pools.get(symbol) or rng.choice((NUMBERS, NUMBERS, SETS)))

    def table(symbol: Symbol) -> Operator:
        known: dict[tuple[Value, ...], Value] = {}
        return lambda args: known.setdefault(args, pick(symbol, rng))

    symbols = symbols_in(term, definitions)
    constants: dict[Symbol, Value | Lambda | Operator] = {
        s: table(s) if s.arity else pick(s, rng) for s in symbols if s.kind is Kind.CONSTANT
    }
    now, later = ({s: pick(s, rng) for s in symbols if s.kind is Kind.VARIABLE} for _ in range(2))
    witnesses = (*SETS[:4], *SEQUENCES[:4])
    steps = 500 * INTERPRETATIONS
    return Interpretation(constants, now, later, definitions, steps=steps, witnesses=witnesses)


def _evaluable(term: Term) -> Term:
    """The term with ``s = [i \\in 1..Len(s) |-> s[i]]`` for the encoder's own "s is a sequence"."""
    out = map_children(term, _evaluable)
    if not isinstance(out, Apply) or out.op != IS_SEQUENCE:
        return out
    i, (s,) = fresh("i"), out.args
    indices = Bound(i, builtin("..", Num(1), builtin("Len", s)))
    return builtin("=", s, bind(Binder.FUNCTION, (indices,), builtin("APPLY", s, ref(i))))


def verdicts(axiom: Term, definitions: Definitions, premise: Term | None = None) -> Iterator[object]:
    """The axiom's truth values under the interpretations that do not refute ``premise``."""
    whole = _evaluable(builtin("=>", premise or builtin("TRUE"), axiom))
    assert isinstance(whole, Apply)
    for seed in range(INTERPRETATIONS):
        meaning = interpretation(whole, definitions, seed + len(repr(axiom)))
        if truth(whole.args[0], meaning) is not False:
            yield truth(whole.args[1], meaning)


def _axioms(name: str, sequent: OpenSequent) -> Iterator[Term]:
    """The formulas that a pass adds to a sequent, under the hypotheses that they use."""
    if name == "choices":
        yield from choice_facts(sequent.hypotheses, sequent.goal)
        return
    lemmas = Lemmas()
    for fact in SEARCHES[name](sequent.hypotheses, sequent.goal, lemmas):
        used = [h for h in sequent.hypotheses if h in fact.hypotheses]
        yield builtin("=>", builtin("/\\", *used), fact.term) if used else fact.term


def _check_pass(name: str) -> None:
    axioms: dict[Term, Obligation] = {}
    for obligation, _, sequents in prepared():
        for sequent in sequents:
            axioms |= dict.fromkeys(_axioms(name, sequent), obligation)
    seen: Counter[object] = Counter()
    for axiom, obligation in axioms.items():
        found = list(verdicts(axiom, obligation.definitions))
        assert False not in found, (obligation.id, axiom)
        seen[True] += True in found
        if is_builtin(axiom, "=>"):  # the control: a wrong conclusion is noticed
            wrong = builtin("=>", axiom.args[0], builtin("~", axiom.args[1]))
            seen["control"] += seen["control"] < 5 and False in verdicts(wrong, obligation.definitions)
    assert seen[True] >= len(axioms) // 3 > 0 and seen["control"] >= 3, (len(axioms), seen)


def _check_recursion() -> None:
    axioms = {
        (unfolding.termination_condition, axiom.statement): obligation
        for obligation, form, _ in prepared()
        for unfolding in form.recursive
        for axiom in unfolding.axioms
    }
    noticed = 0
    for (termination, statement), obligation in axioms.items():
        truths = verdicts(statement, obligation.definitions, termination)
        assert False not in truths, (obligation.id, statement)
        noticed += noticed < 20 and False in verdicts(_denied(statement), obligation.definitions, termination)
    assert len(axioms) > 200 and noticed == 20


def _denied(axiom: Term) -> Term:
    """The axiom with its conclusion negated."""
    if is_builtin(axiom, "=>"):
        return builtin("=>", axiom.args[0], _denied(axiom.args[1]))
    if isinstance(axiom, Bind) and axiom.binder is Binder.FORALL:
        return map_body(axiom, _denied)
    return builtin("~", axiom)


def _check_first_order_forms() -> None:
    """The first-order form of a call with operator arguments has the value of the call."""
    count = 0
    for obligation in obligations():
        specialiser = Specialiser(obligation.definitions)
        for call in subterms(Expander(obligation.definitions, obligation.visible).expand(obligation.goal)):
            if not isinstance(call, Apply) or not any(isinstance(a, Lambda) for a in call.args):
                continue
            if (form := specialiser.specialise(call)) is not call and not any(v.arity for v in call.free):
                variables, equation = release(builtin("=", call, form))
                axiom = forall((Bound(v, builtin("..", Num(0), Num(2))) for v in variables), equation)
                found = list(verdicts(axiom, {**obligation.definitions, **specialiser.definitions}))
                assert False not in found, (obligation.id, axiom)
                count += True in found
    assert count >= 10


def test_axioms_are_true() -> None:
    """One test, because preparing the obligations takes longer than most of the checks."""
    for name in ("choices", *SEARCHES):
        _check_pass(name)
    _check_recursion()
    _check_first_order_forms()
