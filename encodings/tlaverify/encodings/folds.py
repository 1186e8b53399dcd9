r"""Read a recursion as a fold: a value for the empty collection, and a step for each element.

Before: ``Bytes(q) == IF Len(q) > 0 THEN Bytes(Tail(q)) + q[1].size ELSE 0``.
After:  the base is ``0``, and the step is ``VALUE + ELEMENT.size``.

The reading is only a guess.  The laws of sums, and the theorems about other folds, have the premise that the
definition agrees with it.
"""

from collections.abc import Mapping, Sequence
from typing import Final, Literal

from msgspec import Struct

from tlaverify.kernel.binders import open_bind, placeholder
from tlaverify.kernel.rewrite import canonical, conjuncts, replace_terms, substitute, subterms
from tlaverify.kernel.shapes import is_existential, is_filter
from tlaverify.kernel.term import Num, Symbol, Term, builtin, conjunction, is_builtin, is_builtin_of, ref

type Collection = Literal["set", "number", "sequence"]

ELEMENT: Final = placeholder("element$")
VALUE: Final = placeholder("value$")
"""In a step: the element or the number, and the value for the other elements."""
_EMPTY: Final = {"set": builtin("{}"), "number": Num(0), "sequence": builtin("<<>>")}


class Removal(Struct, frozen=True):
    """How a call shrinks the collection: ``rest`` is without ``element``, which may be a sequence's head."""

    over: Collection
    element: Term
    rest: Term
    is_first: bool = False


class Fold(Struct, frozen=True):
    """A recursion that removes one element in each call.  Its terms are about the parameters.

    collection   the parameter that shrinks.
    accumulator  the parameter that holds the value so far, if any.  The step has VALUE in its place.
    """

    collection: Symbol
    accumulator: Symbol | None
    removal: Removal
    base: Term
    step: Term


def read_fold(body: Term, calls: Mapping[Term, Mapping[Symbol, Term]]) -> Fold | None:
    """The body of a definition as a fold; None if it has another form.

    calls  the recursive calls in the body, each with the values that it passes for the parameters.
    """
    if not is_builtin_of(body, ("IF", "CASE")) or not all(call.free <= body.free for call in calls):
        return None
    test, first, *others = body.args
    changed = {v for values in calls.values() for v, value in values.items() if value != ref(v)}
    if not others or len(changed & test.free) != 1 or len(changed) > 2 or not _tests_emptiness(test):
        return None
    (collection,), accumulator = changed & test.free, next(iter(changed - test.free), None)
    rest, *different = {values[collection] for values in calls.values()}
    removal = _read_removal(ref(collection), rest)
    if different or removal is None or accumulator in removal.element.free:
        return None

    base, step = first, others[-1] if len(others) <= 2 else builtin("CASE", *others)
    if not calls.keys().isdisjoint(subterms(base)):
        base, step = step, base
    if not calls.keys().isdisjoint(subterms(base)):
        return None
    if accumulator is None:
        step = replace_terms(step, dict.fromkeys(calls, ref(VALUE)))
    else:  # F(b, S) == IF S = {} THEN b ELSE F(b + x, S \ {x})
        step = replace_terms(step, {call: values[accumulator] for call, values in calls.items()})
        step = substitute(step, {accumulator: ref(VALUE)})
    step = replace_terms(step, dict.fromkeys(_list_spellings(ref(collection), removal, step), ref(ELEMENT)))
    if is_builtin(step, "CASE") and len(step.args) == 3:  # its test may repeat that there is an element
        tests = [
            part
            for part in conjuncts(step.args[0])
            if collection not in part.free or not _tests_emptiness(part)
        ]
        step = builtin("IF", conjunction(tests), *step.args[1:])
    if collection in step.free:
        return None
    return Fold(collection, accumulator, removal, substitute(base, {collection: _EMPTY[removal.over]}), step)


def _tests_emptiness(test: Term) -> bool:
    r"""Whether it mentions an empty collection or 0, or is ``n < 1``, ``1 <= n`` or ``\E x \in S : TRUE``."""
    return any(
        term in _EMPTY.values()
        or (is_existential(term) and is_builtin(term.body, "TRUE"))
        or (is_builtin(term, "<") and term.args[1] == Num(1))
        or (is_builtin(term, "<=") and term.args[0] == Num(1))
        for term in subterms(test)
    )


def _read_removal(whole: Term, rest: Term) -> Removal | None:
    """For a set or a sequence, these are the forms for which ``recursion/guess.py`` finds an order."""
    length = builtin("Len", whole)
    if rest == builtin("-", whole, Num(1)):
        return Removal("number", whole, rest)
    if rest in (builtin("Tail", whole), builtin("SubSeq", whole, Num(2), length)):
        return Removal("sequence", builtin("Head", whole), rest, is_first=True)
    if rest == builtin("SubSeq", whole, Num(1), builtin("-", length, Num(1))):
        return Removal("sequence", builtin("APPLY", whole, length), rest)
    if is_builtin(rest, "\\") and rest.args[0] == whole:
        removed = rest.args[1]
        if is_builtin(removed, "{}") and len(removed.args) == 1:
            return Removal("set", removed.args[0], rest)
    if is_filter(rest) and rest.bounds[0].domain == whole:
        (bound,), differs = open_bind(rest)  # {y \in S : y # x}
        if is_builtin(differs, "~") and is_builtin(equation := differs.args[0], "="):
            for kept, removed in (equation.args, equation.args[::-1]):
                if kept == ref(bound.symbol) and bound.symbol not in removed.free:
                    return Removal("set", removed, rest)
    return None


def _list_spellings(whole: Term, removal: Removal, step: Term) -> Sequence[Term]:
    """The terms in the step that stand for the removed element."""
    if removal.is_first:
        return removal.element, builtin("APPLY", whole, Num(1))
    element = canonical(removal.element)  # each CHOOSE may have its own name for the variable
    return [term for term in subterms(step) if term.free == element.free and canonical(term) == element]


def find_summand(step: Term, operator: str = "+") -> Term | None:
    """The term t for which the step is ``VALUE + t``, or the same with a union."""
    neutral = Num(0) if operator == "+" else builtin("{}")
    if step == ref(VALUE):
        return neutral
    if is_builtin(step, "IF") and VALUE not in step.args[0].free:
        yes, no = (find_summand(arm, operator) for arm in step.args[1:])
        return None if yes is None or no is None else builtin("IF", step.args[0], yes, no)
    if not is_builtin(step, operator):
        return None
    for total, more in (step.args, step.args[::-1]):
        if VALUE not in more.free and (summand := find_summand(total, operator)) is not None:
            return more if summand == neutral else builtin(operator, summand, more)
    return None
