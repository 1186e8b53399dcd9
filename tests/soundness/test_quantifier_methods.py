"""Sorts, derived types, built sets and instances from models never prove what the evaluator refutes.

Each obligation is made for one small interpretation, whose sets may be empty, overlap or be equal: its
hypotheses are random formulas that are true there, and its goal is false.
"""

import random
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import pytest
from asking import engine
from loaded_modules import read_theorems

from tlaverify.encodings import horn, smt, sorts
from tlaverify.encodings.encode import INSTANTIATED, NotApplicable, encode, encode_instantiated
from tlaverify.encodings.instantiation import GroundInstance, GroundProblem, Quantifier
from tlaverify.encodings.normal_form import normalise
from tlaverify.kernel.hypotheses import assume
from tlaverify.kernel.rules import RuleError
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import builtin, negation
from tlaverify.kernel.verdict import Answer, Query
from tlaverify.models.evaluate.evaluate import Interpretation, truth
from tlaverify.models.evaluate.values import Model, Value, function
from tlaverify.solvers.request import Request
from tlaverify.solvers.schedule.instantiate import InstantiatingPass

BUDGET = 30_000
METHODS = ("sorted", "typed-built", INSTANTIATED)
TYPES = (
    *(
        r"A # {}",
        r"B # {}",
        r"R \subseteq A \X B",
        r"f \in [A -> B]",
        r"P \subseteq A",
        r"Q \subseteq SUBSET A",
    ),
    *(r"x \in A", r"y \in B", r"\A u \in A : u \in P => f[u] \in A", r"\A u \in P : f[u] \in P"),
)


def write_formula(chance: random.Random, names: list[str], depth: int) -> str:
    """A name begins with the set of its values.  Now and then, a term is taken from the other set."""

    def write_term(wanted: str) -> str:
        fitting = [name for name in names if name[0] == wanted or chance.random() < 0.05]
        if wanted == "B" and chance.random() < 0.1:
            return f"f[{write_term('A')}]"
        return chance.choice(fitting or ["x" if wanted == "A" else "y"])

    kind, own, quantifier = chance.random(), chance.choice("AB"), chance.choice("AE")
    if len(names) < 2 or (depth and kind < 0.3):
        own = "AB"[len(names)] if len(names) < 2 else own
        name, domain = f"{own}{len(names)}", chance.choice([own] * 8 + ["P" if own == "A" else r"A \cap B"])
        body = write_formula(chance, [*names, name], depth - (len(names) > 1))
        if own == "A" and chance.random() < 0.15:
            sets = chance.choice(["Q", "SUBSET A"])
            return rf"(\{chance.choice('AE')} S{name} \in {sets} : \{quantifier} {name} \in S{name} : {body})"
        return rf"(\{quantifier} {name} \in {domain} : {body})"
    if depth and kind < 0.8:
        connective = chance.choice(["/\\", "\\/", "=>", "<=>"])
        return f"({write_formula(chance, names, depth - 1)} {connective} {write_formula(chance, names, 0)})"
    related = rf"<<{write_term('A')}, {write_term('B')}>> \in R"
    atoms = related, related, rf"{write_term('A')} \in P", f"{write_term(own)} = {write_term(own)}"
    return f"({chance.choice(['', '~'])}({chance.choice(atoms)}))"


@cache
def read_formulas() -> tuple[Obligation, ...]:
    chance = random.Random(0)
    formulas = [*TYPES, *(write_formula(chance, [], chance.randint(0, 2)) for _ in range(400))]
    lines = ["---- MODULE Drawn ----", "CONSTANTS A, B, P, Q, R, f, x, y"]
    lines += (f"THEOREM T{n} == {formula} OBVIOUS" for n, formula in enumerate(formulas))
    with TemporaryDirectory() as folder:
        (path := Path(folder) / "Drawn.tla").write_text("\n".join([*lines, "===="]), encoding="utf-8")
        return tuple(theorem.obligations[0] for theorem in read_theorems(path))


def draw_constants(chance: random.Random) -> dict[str, Value]:
    values: list[Value] = [Model("a"), Model("b"), Model("c"), chance.choice([0, "a", frozenset[Value]()])]

    def subset(whole: list[Any]) -> list[Any]:
        return [value for value in whole if chance.random() < 0.5]

    a = subset(values)
    b = a if chance.random() < 0.2 else subset(values)
    pairs = subset([(u, v) for u in a for v in b] if chance.random() < 0.9 else [(u, u) for u in values])
    return {
        "A": frozenset(a),
        "B": frozenset(b),
        "P": frozenset(subset(a if chance.random() < 0.8 else values)),
        "Q": frozenset(frozenset(subset(a)) for _ in range(chance.randrange(3))),
        "R": frozenset(pairs),
        "f": function({u: chance.choice(b or values) for u in (a if chance.random() < 0.8 else values)}),
        "x": chance.choice(a * 3 + values),
        "y": chance.choice(b * 3 + values),
    }


def draw_false_obligation(seed: int) -> Obligation:
    chance, stated = random.Random(seed), read_formulas()
    first, values = stated[0], draw_constants(chance)
    meaning = Interpretation({s: values[s.name] for s in first.declared}, definitions=first.definitions)
    facts = [o.goal for o in stated[: len(TYPES)] if chance.random() < 0.8 and truth(o.goal, meaning) is True]
    count = len(facts) + chance.randint(2, 5)
    while len(facts) < count:
        formula = chance.choice(stated).goal
        if isinstance(value := truth(formula, meaning), bool):
            facts.append(formula if value else negation(formula))
    hypotheses = tuple(assume(fact, first.definitions) for fact in facts[:-1])
    return replace(first, hypotheses=hypotheses, goal=builtin("~", facts[-1]))


def write_queries(obligation: Obligation, method: str) -> tuple[Query, ...]:
    with suppress(NotApplicable):
        if method == INSTANTIATED:
            return InstantiatingPass(BUDGET, BUDGET, memory=0, seed=0).search(obligation)
        return encode(obligation, method)
    return ()


def is_proved(queries: tuple[Query, ...]) -> bool:
    answers = (engine("z3").ask(Request(query.text, BUDGET)) for query in queries)
    for outcome in answers:
        assert outcome.answer is not Answer.ERROR, outcome.reason
        if outcome.answer is not Answer.UNSAT:
            return False
    return bool(queries)


def list_wrong_proofs(seeds: range, methods: tuple[str, ...] = METHODS) -> Iterator[tuple[int, str]]:
    for seed in seeds:
        obligation = draw_false_obligation(seed)
        yield from ((seed, method) for method in methods if is_proved(write_queries(obligation, method)))


@pytest.mark.slow
@pytest.mark.parametrize(
    "seeds",
    [range(60), *(pytest.param(range(n, n + 500), marks=pytest.mark.slow) for n in range(60, 2_060, 500))],
)
def test_nothing_false_is_proved(seeds: range) -> None:
    assert list(list_wrong_proofs(seeds)) == []


def test_many_such_obligations_get_sorts_without_guards() -> None:
    written = (write_queries(draw_false_obligation(seed), "sorted") for seed in range(100))
    assert sum(any("|sort in? " in query.text for query in queries) for queries in written) >= 8


def inhabit_all_sets(e: smt.Expr) -> Iterator[str]:
    yield from ("in? A", "in? B")


def drop_premises(formula: smt.Expr) -> list[horn.Clause]:
    return [c._replace(premises=()) for c in horn.list_clauses(normalise(formula))]


def forge_lemma(_: GroundProblem, instance: GroundInstance, body: smt.Expr) -> smt.Expr:
    """It takes each quantifier that gets an instance for true."""
    return body if instance.terms else smt.implies(body, instance.atom)


def share_witnesses(quantifier: Quantifier, atom: smt.Expr) -> tuple[smt.Expr, ...]:
    return tuple(smt.app(f"witness {v.name}", (), v.sort) for v in quantifier.bound)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("method", "owner", "name", "fault"),
    [
        ("sorted", sorts, "_list_inhabited", inhabit_all_sets),
        ("sorted", sorts, "_implies", lambda *_: True),
        ("typed-built", horn, "_list_type_clauses", drop_premises),
        (INSTANTIATED, GroundProblem, "state_lemma", forge_lemma),
        (INSTANTIATED, Quantifier, "list_witnesses", share_witnesses),
    ],
    ids=["empty-sort", "witness-outside", "premise-dropped", "forged-instance", "witness-not-fresh"],
)
def test_a_planted_fault_is_caught(
    method: str, owner: object, name: str, fault: Callable[..., object], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(owner, name, fault)
    monkeypatch.setattr("tlaverify.encodings.encode._prefixes", {})  # no other test may see its hypotheses
    assert next(list_wrong_proofs(range(2_060), (method,)), None)


def cast(number: smt.Expr) -> smt.Expr:
    return smt.app("i2u!", (number,), smt.U)


@pytest.mark.parametrize(
    "forge",
    [
        lambda atom, x: GroundInstance(smt.app("in!", (x, x), smt.BOOL), (x,)),
        lambda atom, x: GroundInstance(atom.with_args((*atom.args, x)), (x,)),
        lambda atom, x: GroundInstance(atom, (smt.integer(1),)),
        lambda atom, x: GroundInstance(atom, (smt.var("b0", smt.U),)),
        lambda atom, x: GroundInstance(
            atom, (smt.Expr(smt.LITERAL, (), smt.U, "x)) (assert (not (or true"),)
        ),
        lambda atom, x: GroundInstance(atom, (cast(smt.Expr(smt.LITERAL, (), smt.INT, "00")),)),
        lambda atom, x: GroundInstance(atom, (cast(smt.Expr(smt.PLUS, (smt.integer(1),) * 3, smt.INT)),)),
        lambda atom, x: GroundInstance(atom, (smt.app("g", (x, cast(smt.app("x", (), smt.INT))), smt.U),)),
    ],
    ids=[
        "no-quantifier",
        "more-arguments",
        "wrong-sort",
        "not-ground",
        "no-literal",
        "numeral",
        "arity",
        "twice",
    ],
)
def test_a_search_cannot_forge_an_instance(forge: Callable[[smt.Expr, smt.Expr], GroundInstance]) -> None:
    def search(problem: GroundProblem) -> list[GroundInstance]:
        atom = next(e.args[0] if e.op is smt.NOT else e for e in problem.assertions)
        return [forge(atom, smt.app("x", (), smt.U))]

    with pytest.raises(RuleError):
        encode_instantiated(read_formulas()[0], search)
