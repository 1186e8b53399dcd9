r"""Guess the laws of a fold by evaluating it, and prove them by induction along its recursion.

    JobsOf(queue, t) \in Nat
    \A x \in Job : JobsOf(Append(queue, x), t) = (IF x.tenant = t THEN 1 ELSE 0) + JobsOf(queue, t)

The induction is about all collections.  The theorem states only the instances for the collection in the
state, because solvers seldom find these themselves.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from itertools import islice
from typing import Final, TypeAlias

from msgspec import Struct

from tlaverify.induction.assumptions.missing_assumptions import IS_FINITE
from tlaverify.induction.graph.facts.writer import FactWriter, OperatorFacts
from tlaverify.induction.problem.folds import ELEMENT, FOLD_LEFT, VALUE, FoldCall
from tlaverify.kernel.binders import exists, forall, fresh
from tlaverify.kernel.mentions import reached, symbols_in, variables_in
from tlaverify.kernel.rewrite import children, substitute, subterms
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

_Step: TypeAlias = Callable[[Term, Term], Term]
"""Gives the value with one more element, from that element and the value without it."""
_Law: TypeAlias = Callable[[Term, Term], Term]
"""Gives a formula about a collection and its value."""

_MAX_TYPES: Final = 2
"""The first type that fits the values may do so by chance, as Nat does for a balance."""


def guess_fold_facts(
    writer: FactWriter, fold: FoldCall, holds: Callable[[Term], bool]
) -> Iterator[OperatorFacts]:
    """Ever weaker facts.  ``holds`` tests a formula in reachable states, for all values of the scope."""
    system, types = writer.problem.system, writer.problem.typing.types
    own = [types[v] for v in variables_in(fold.call, system.definitions) if v in types]
    sets = [
        term
        for text in reached([*own, *types.values()], system.own)
        for term in subterms(text)
        if not term.free
    ]
    former = "SUBSET" if fold.over == "set" else "Seq"
    constant = [] if variables_in(fold.range, system.definitions) else [builtin("SUBSET", fold.range)]
    collections = (
        s for s in (*constant, *own, *sets) if is_builtin(s, former) and holds(_state_in(fold.range, s))
    )
    if fold.over == "number" or (collection := next(collections, None)) is None:
        return
    elements = collection.args[0]
    results: list[Term] = [
        *map(builtin, ("Nat", "Int", "BOOLEAN")),
        builtin("Seq", elements),
        *own,
        *types.values(),
    ]
    results += (s for s in sets if is_builtin_of(s, ("Seq", "SUBSET", "[->]", "RECSET")))
    fitting = (result for result in dict.fromkeys(results) if holds(_state_in(fold.call, result)))
    guesses = [_Laws(fold, elements, result) for result in islice(fitting, _MAX_TYPES)]
    if not guesses:
        return
    step = next((step for step in _list_steps(fold) if holds(guesses[0].test_step(step))), None)
    others = tuple(
        law for law in _list_other_laws(fold, guesses[0].result) if holds(law(fold.range, fold.call))
    )
    selection = partial(_state_selection, fold.step)
    if _filters_in_action(fold, writer) and holds(selection(fold.range, fold.call)):
        yield replace(guesses[0], others=(*others, selection), selects=True).write(writer)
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
    selects           whether a law says where the elements come from.
    """

    fold: FoldCall
    elements: Term
    result: Term
    other_end: _Step | None = None
    others: tuple[_Law, ...] = ()
    selects: bool = False

    @property
    def _own_start(self) -> Term:
        fold = self.fold
        return fold.base if fold.accumulator is None else fold.call.args[fold.accumulator]

    def test_step(self, step: _Step) -> Term:
        """The law of the step in a form that can be evaluated: it only adds elements that are there."""
        guess, whole, start = replace(self, other_end=step), self.fold.range, self._own_start
        if self.fold.over == "set" or self.fold.from_last:
            return guess._state_law(whole, start)
        return _state_for_each(
            builtin("DOMAIN", whole),
            lambda i: guess._state_addition(whole, builtin("APPLY", whole, i), start),
        )

    def _state_addition(self, whole: Term, element: Term, start: Term) -> Term:
        if self.other_end is None:
            return builtin("TRUE")
        is_set = self.fold.over == "set"
        more = (
            builtin("\\cup", whole, builtin("{}", element)) if is_set else builtin("Append", whole, element)
        )
        return builtin(
            "=", self.fold.apply_to(more, start), self.other_end(element, self.fold.apply_to(whole, start))
        )

    def _state_removal(self, whole: Term, element: Term, start: Term) -> Term:
        if self.other_end is None:
            return builtin("TRUE")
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
            claims.append(
                _state_unless_empty(whole, [self._state_removal(whole, builtin("Head", whole), start)])
            )
        else:
            claims.append(
                _state_for_each(self.elements, lambda element: self._state_addition(whole, element, start))
            )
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
            given, empty = (
                [builtin("\\subseteq", whole, self.elements), Apply(IS_FINITE, (whole,))],
                builtin("{}"),
            )
            more = _state_for_each(
                builtin("\\", self.elements, whole), lambda e: self._state_addition(whole, e, start)
            )
        elif fold.from_last:
            more = _state_for_each(
                self.elements,
                lambda e: builtin(
                    "=", fold.apply_to(builtin("Append", whole, e)), self._unfold(e, whole, start)
                ),
            )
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
        law = self._state_addition(whole, newest, start)
        if fold.from_last:
            law = builtin(
                "=", fold.apply_to(builtin("Append", whole, newest)), self._unfold(newest, whole, start)
            )
        given = [_state_in(whole, builtin("Seq", self.elements)), _state_in(newest, self.elements)]
        return builtin("=>", conjunction(given), law)

    def write(self, writer: FactWriter) -> OperatorFacts:
        fold, names = self.fold, writer.names
        start, whole, element = map(writer.refer, "aqx")
        given = writer.list_hypotheses([fold.step, fold.base, self.elements, self.result])
        words: dict[str, Term | str] = {
            "CALL": fold.apply_to(whole, start),
            "RANGE": fold.range,
            "ELEMENTS": self.elements,
            "BASE": substitute(fold.base, {VALUE: start}),
            "UNFOLDED": self._unfold(element, whole, start),
            "LAW": self._state_law(whole, start),
            "LAW_OF_REST": f"{names['Law']}({names['q']})",
            "REMOVAL": self._state_removal(whole, writer.refer("i"), start),
            "REMOVAL_OF_CHOSEN": self._state_removal(whole, element, start),
            "VALUE_LAW": replace(self, other_end=None)._state_law(whole, start),
            "APPENDED": self._state_addition(whole, element, start),
            "APPENDED_TO_TAIL": self._state_addition(
                builtin("Tail", whole), element, fold.take_step(builtin("Head", whole), start)
            ),
            "ADDITION": self._state_addition(fold.range, element, self._own_start),
            "CLOSED": _state_for_each(
                self.elements,
                lambda e: _state_for_each(
                    self.result, lambda v: _state_in(fold.take_step(e, v), self.result)
                ),
            ),
            **dict.fromkeys(("START", "OWN_START", "NEW_START", "EVERY_START"), ""),
        }
        if self.selects:  # with both quantified facts, the solver would build ever longer sequences
            words["CLOSED"] = "TRUE"
        if fold.accumulator is not None:
            given.append(_state_in(self._own_start, self.result))
            typed = f"{names['a']} \\in {writer.print(self.result)}"
            words |= {
                "START": f"{names['a']},",
                "NEW_START": f"NEW {typed},",
                "EVERY_START": f"\\A {typed} :",
            }
            words["LAW_OF_REST"] = (
                f"{names['Law']}({writer.print(fold.take_step(element, start))}, {names['q']})"
            )
            words["OWN_START"] = f"{writer.print(self._own_start)},"
            words["STEP_DEFINITIONS"] = ""  # the law holds for any step
        template, rules = (
            "fold_from_last" if fold.from_last else "fold_from_head",
            {"Rules": "SequenceTheorems"},
        )
        if fold.over == "set":
            template, rules = "fold_of_set", {"Rules": "FiniteSetTheorems"}
        unfold = f"DEF {', '.join(writer.list_definitions([fold.call]))}"
        words |= {"EMPTY_RULE": unfold, "APPEND_RULE": f"<2>1 {unfold}"}
        if (fold.call.op.scope, fold.call.op.name) == FOLD_LEFT:
            rules["Folds"] = "SequencesExtTheorems"
            words |= {
                "EMPTY_RULE": f"{names['Folds']}!FoldLeftEmpty",
                "APPEND_RULE": f"{names['Folds']}!FoldLeftAppend",
            }
        return writer.write(
            template,
            given,
            self._state_instances(),
            words,
            rules=rules,
            folded=fold.call.op,
            in_step=self._state_appended(),
        )
