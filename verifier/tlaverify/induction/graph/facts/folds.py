r"""Guess the laws of a fold by evaluating it, and prove them as instances of ``laws/Folding.tla``.

    JobsOf(queue, t) \in Nat
    \A x \in Job : JobsOf(Append(queue, x), t) = (IF x.tenant = t THEN 1 ELSE 0) + JobsOf(queue, t)

The laws are about all collections.  The theorem states only the instances for the collection in the
state, because solvers seldom find these themselves.
"""

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from itertools import islice
from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.draft import ByProof, DraftStep
from tlaverify.check.proofs.module import ModuleUnit, as_one_proof
from tlaverify.check.proofs.rename import renamed_text
from tlaverify.encodings.folds import ELEMENT, VALUE
from tlaverify.induction.graph.facts.laws import read_laws
from tlaverify.induction.graph.facts.writer import FactWriter, OperatorFacts
from tlaverify.induction.problem.finiteness import IS_FINITE
from tlaverify.induction.problem.folds import FOLD_LEFT, FoldCall
from tlaverify.kernel.binders import exists, forall, fresh
from tlaverify.kernel.mentions import reached_subterms, symbols_in, variables_in
from tlaverify.kernel.rewrite import children, substitute
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Bound,
    Num,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    negation,
    ref,
)

type _Step = Callable[[Term, Term], Term]
"""Gives the value with one more element, from that element and the value without it."""
type _Law = Callable[[Term, Term], Term]
"""Gives a formula about a collection and its value."""

_ABOUT_RECURSION: Final = ("EmptySequence", "EmptySet", "HeadRecursion", "LastRecursion", "SetRecursion")
"""The ASSUMEs of ``Folding.tla`` whose proofs unfold the operator."""
_MAX_TYPES: Final = 2
"""The first type that fits the values may do so by chance, as Nat does for a balance."""


def guess_fold_facts(
    writer: FactWriter, fold: FoldCall, holds: Callable[[Term], bool]
) -> Iterator[OperatorFacts]:
    """Ever weaker facts.  ``holds`` tests a formula in reachable states, for all values of the scope."""
    system, types = writer.problem.system, writer.problem.typing.types
    own = [types[v] for v in variables_in(fold.call, system.definitions) if v in types]
    texts = reached_subterms([*own, *types.values()], system.own)
    sets = [term for term in texts if not term.free]
    former = "SUBSET" if fold.over == "set" else "Seq"
    constant = [] if variables_in(fold.range, system.definitions) else [builtin("SUBSET", fold.range)]
    candidates = (s for s in (*constant, *own, *sets) if is_builtin(s, former))
    collections = (s for s in candidates if holds(_state_in(fold.range, s)))
    if fold.over == "number" or (collection := next(collections, None)) is None:
        return
    elements = collection.args[0]
    results: list[Term] = [*map(builtin, ("Nat", "Int", "BOOLEAN")), builtin("Seq", elements)]
    results += (*own, *types.values())
    results += (s for s in sets if is_builtin_of(s, ("Seq", "SUBSET", "[->]", "RECSET")))
    fitting = (result for result in dict.fromkeys(results) if holds(_state_in(fold.call, result)))
    guesses = [_Laws(fold, elements, result) for result in islice(fitting, _MAX_TYPES)]
    if not guesses:
        return
    step = next((step for step in _list_steps(fold) if holds(guesses[0].test_step(step))), None)
    laws = _list_other_laws(fold, guesses[0].result)
    others = tuple(law for law in laws if holds(law(fold.range, fold.call)))
    selection = partial(_state_selection, fold.step)
    if _filters_in_action(fold, writer) and holds(selection(fold.range, fold.call)):
        yield replace(guesses[0], others=(*others, selection)).write(writer)
    strong = [replace(guess, other_end=step, others=others) for guess in guesses]
    for guess in dict.fromkeys([*strong, replace(strong[0], others=()), guesses[-1]]):
        yield guess.write(writer)


def _list_steps(fold: FoldCall) -> Iterator[_Step]:
    """What an element may do that the recursion does not remove first."""
    yield fold.take_step
    if fold.accumulator is None and fold.over == "sequence":
        yield lambda element, value: builtin("\\o", value, fold.take_step(element, fold.base))
        yield lambda element, value: builtin("\\o", fold.take_step(element, fold.base), value)


def _list_other_laws(fold: FoldCall, result: Term) -> Iterator[_Law]:
    if not is_builtin(result, "Seq") or fold.accumulator is not None:
        return
    if fold.over == "sequence":
        yield lambda whole, value: builtin("<=", builtin("Len", value), builtin("Len", whole))
        return
    yield lambda whole, value: _state_in(value, builtin("Seq", whole))


def _filters_in_action(fold: FoldCall, writer: FactWriter) -> bool:
    """Whether the fold skips elements, and no goal mentions it.  Then no proof needs its law for Append."""
    problem = writer.problem
    if fold.call.op in symbols_in(conjunction([problem.goal, *problem.related]), problem.system.definitions):
        return False
    if fold.over != "sequence" or fold.accumulator is not None or not is_builtin(fold.step, "IF"):
        return False
    return ref(VALUE) in fold.step.args and VALUE not in fold.step.args[0].free


def _state_selection(step: Term, whole: Term, value: Term) -> Term:
    """Each element of the value is one of the sequence, and one that the step does not skip."""
    condition, then, _ = children(step)
    test = negation(condition) if then == ref(VALUE) else condition
    new, old = (Bound(fresh("j"), builtin("..", Num(1), builtin("Len", side))) for side in (value, whole))
    element = builtin("APPLY", value, ref(new.symbol))
    occurs = exists([old], builtin("=", builtin("APPLY", whole, ref(old.symbol)), element))
    return forall([new], conjunction([substitute(test, {ELEMENT: element}), occurs]))


def _state_in(element: Term, whole: Term) -> Term:
    return builtin("\\in", element, whole)


def _state_for_each(domain: Term, claim: Callable[[Term], Term]) -> Term:
    element = fresh("e")
    return forall([Bound(element, domain)], claim(ref(element)))


def _state_unless_empty(sequence: Term, claims: Sequence[Term]) -> Term:
    return builtin("=>", negation(builtin("=", sequence, builtin("<<>>"))), conjunction(claims))


class _Laws(Struct, frozen=True):
    """One guess.  In the methods, ``start`` is the accumulator; a fold without one ignores it.

    elements, result  the types of an element and of the value.
    other_end         the step for an element that the recursion does not remove first.
    """

    fold: FoldCall
    elements: Term
    result: Term
    other_end: _Step | None = None
    others: tuple[_Law, ...] = ()

    @property
    def _own_start(self) -> Term:
        fold = self.fold
        return fold.base if fold.accumulator is None else fold.call.args[fold.accumulator]

    def test_step(self, step: _Step) -> Term:
        """The law of the step in a form that can be evaluated: it only adds elements that are there."""
        guess, whole, start = replace(self, other_end=step), self.fold.range, self._own_start
        if self.fold.over == "set" or self.fold.from_last:
            return guess._state_law(whole, start)
        indices = builtin("DOMAIN", whole)
        return _state_for_each(
            indices, lambda i: guess._state_addition(whole, builtin("APPLY", whole, i), start)
        )

    def _state_addition(self, whole: Term, element: Term, start: Term) -> Term:
        fold, more = self.fold, builtin("Append", whole, element)
        if fold.from_last:
            return builtin("=", fold.apply_to(more), self._unfold(element, whole, start))
        if self.other_end is None:
            return builtin("TRUE")
        if fold.over == "set":
            more = builtin("\\cup", whole, builtin("{}", element))
        return builtin("=", fold.apply_to(more, start), self.other_end(element, fold.apply_to(whole, start)))

    def _state_removal(self, whole: Term, element: Term, start: Term) -> Term:
        assert self.other_end is not None
        fold = self.fold
        rest = builtin("\\", whole, builtin("{}", element)) if fold.over == "set" else builtin("Tail", whole)
        value, smaller = fold.apply_to(whole, start), fold.apply_to(rest, start)
        claims = [_state_in(smaller, self.result), builtin("=", value, self.other_end(element, smaller))]
        if fold.accumulator is not None and fold.over == "set":  # the induction needs both orders
            claims.append(builtin("=", value, self._unfold(element, rest, start)))
        return conjunction(claims)

    def _state_law(self, whole: Term, start: Term) -> Term:
        """What the induction shows."""
        fold, value = self.fold, self.fold.apply_to(whole, start)
        claims = [_state_in(value, self.result), *(law(whole, value) for law in self.others)]
        if self.other_end is None:
            return conjunction(claims)
        if fold.over == "set":
            claims.append(_state_for_each(whole, lambda element: self._state_removal(whole, element, start)))
        elif fold.from_last:
            removal = self._state_removal(whole, builtin("Head", whole), start)
            claims.append(_state_unless_empty(whole, [removal]))
        else:
            claims.append(_state_for_each(self.elements, lambda e: self._state_addition(whole, e, start)))
        return conjunction(claims)

    def _unfold(self, element: Term, rest: Term, start: Term) -> Term:
        fold = self.fold
        if fold.accumulator is None:
            return fold.take_step(element, fold.apply_to(rest))
        return fold.apply_to(rest, fold.take_step(element, start))

    def _state_instances(self) -> Term:
        """The laws for the collection in the state, and for those that one step can make of it."""
        fold, whole, start = self.fold, self.fold.range, self._own_start
        given, empty = [_state_in(whole, builtin("Seq", self.elements))], builtin("<<>>")
        if fold.over == "set":
            given = [builtin("\\subseteq", whole, self.elements), Apply(IS_FINITE, (whole,))]
            empty, new = builtin("{}"), builtin("\\", self.elements, whole)
            more = _state_for_each(new, lambda e: self._state_addition(whole, e, start))
        elif fold.from_last:
            more = _state_for_each(self.elements, lambda e: self._state_addition(whole, e, start))
        else:
            head, tail = builtin("Head", whole), builtin("Tail", whole)
            equation = builtin("=", fold.call, self._unfold(head, tail, start))
            more = _state_unless_empty(whole, [equation, self._state_law(tail, fold.take_step(head, start))])
        if_empty = builtin("=>", builtin("=", whole, empty), builtin("=", fold.call, start))
        return conjunction(
            [if_empty, builtin("=>", conjunction(given), conjunction([self._state_law(whole, start), more]))]
        )

    def _state_appended(self) -> Term | None:
        """The law of Append for the newest element.  Solvers have no trigger for a record."""
        fold, whole, start = self.fold, self.fold.range, self._own_start
        if fold.over == "set" or not (fold.from_last or self.other_end):
            return None
        newest = builtin("APPLY", builtin("'", whole), builtin("Len", builtin("'", whole)))
        given = [_state_in(whole, builtin("Seq", self.elements)), _state_in(newest, self.elements)]
        return builtin("=>", conjunction(given), self._state_addition(whole, newest, start))

    def write(self, writer: FactWriter) -> OperatorFacts:
        fold, laws = self.fold, read_laws("Folding")
        for name in sorted({*laws.local, *laws.arities}):
            writer.refer(name)
        given = writer.list_hypotheses([fold.step, fold.base, self.elements, self.result])
        if fold.accumulator is not None:
            given.append(_state_in(self._own_start, self.result))
        rules = {"Rules": "FiniteSetTheorems" if fold.over == "set" else "SequenceTheorems"}
        if self._is_fold_left:
            rules["Folds"] = "SequencesExtTheorems"
        claim, prove, appended = self._state_instances(), partial(self._prove, writer), self._state_appended()
        return writer.write(given, claim, prove, rules=rules, folded=fold.call.op, in_step=appended)

    @property
    def _is_fold_left(self) -> bool:
        return (self.fold.call.op.scope, self.fold.call.op.name) == FOLD_LEFT

    def _define_constants(self, writer: FactWriter) -> dict[str, Term]:
        """The constants of ``Folding.tla``.  A fold without an accumulator has only one start."""
        fold, (a, q, v, x) = self.fold, map(writer.refer, "aqvx")
        accumulates = fold.accumulator is not None
        return {
            "Fold(a, q)": fold.apply_to(q, a),
            "Before(x, a)": fold.take_step(x, a) if accumulates else a,
            "After(x, v)": v if accumulates else fold.take_step(x, v),
            **({"Other(x, v)": self.other_end(x, v)} if self.other_end else {}),
            "Fits(q, v)": conjunction([law(q, v) for law in self.others]),
            "Elements": self.elements,
            "Results": self.result,
            "Starts": self.result if accumulates else builtin("{}", fold.base),
            "Start": self._own_start,
            "Whole": fold.range,
        }

    def _prove(self, writer: FactWriter, helpers: tuple[str, ...]) -> list[DraftStep]:
        """Define the constants, prove the ASSUMEs, and copy the laws.  A wrong guess fails at an ASSUME."""
        fold, laws = self.fold, read_laws("Folding")
        names, kind = writer.names | laws.cite_through(writer.names["Rules"]), "Set"
        if fold.over == "sequence":
            kind = "Last" if fold.from_last else "Head"
        theorems = (f"{kind}Value", f"{kind}Other") if self.other_end else (f"{kind}Value",)
        units = [laws.copy_unit(name, names, ()) for name in laws.list_support(theorems)]
        constants = self._define_constants(writer)
        bodies = {renamed_text(head, names): f" {writer.print(term)}" for head, term in constants.items()}
        bodies |= {
            unit.name: f"\n{unit.statement}".replace("\n", "\n  ") for unit in units if not unit.keyword
        }
        own = tuple(head.partition("(")[0] for head in bodies)

        def prove_assumption(name: str) -> ByProof:
            if name not in _ABOUT_RECURSION:
                return ByProof((), (*own, *helpers))
            if self._is_fold_left:
                return ByProof((f"{names['Folds']}!FoldLeft{'Empty' if 'Empty' in name else 'Append'}",), own)
            return ByProof((), (*own, *writer.list_definitions([fold.call])))

        steps = [replace(u, proof=prove_assumption(u.name)) for u in units if u.keyword == "ASSUME"]
        steps += (unit for unit in units if unit.proof)
        laws_as_steps = as_one_proof([*steps, ModuleUnit("THEOREM", "", "", ByProof(theorems, own))]).steps
        defined = [DraftStep("", f"DEFINE {head} =={body}") for head, body in bodies.items()]
        return [*defined, DraftStep("", f"HIDE DEF {', '.join(own)}"), *laws_as_steps]
