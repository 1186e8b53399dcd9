"""Warn where a proof, which follows the definitions, and a model, which follows TLC, may disagree."""

from collections.abc import Iterable, Iterator
from typing import Final

from tlaverify.kernel.diagnostic import Diagnostic, warn_of
from tlaverify.kernel.rewrite import all_subterms, subterms
from tlaverify.kernel.term import Apply, Lambda, Num, Str, Term, is_builtin_of, ref
from tlaverify.language.semantics.load import library_modules
from tlaverify.language.semantics.places import Places
from tlaverify.language.semantics.program import Program
from tlaverify.language.semantics.readings import FREE_CHOICE, name_in_tlc
lazy from tlaverify.models.states.overrides.table import Effect, override_of

_COMMUTATIVE: Final = ("+", "*", "\\cup", "\\cap", "/\\", "\\/")
_NEUTRAL: Final = (("+", Num(0)), ("*", Num(1)))
_ANY_ORDER: Final = (
    "may depend on the order of the elements, which TLA+ leaves open; TLC begins with the first",
    "FoldLeft and FoldRight have a fixed order",
)


def tlc_differences(program: Program) -> Iterator[Diagnostic]:
    """Warn where the main module uses an operator that TLC evaluates differently from its definition."""
    module, note = program.main, "the states of a TLC model follow TLC; proofs follow the text"
    places = Places(module.scope)
    for d in module.definitions.values():
        if d.symbol.scope == module.name and d.place is not None:
            uses = {t: found for t in subterms(d.body) if isinstance(t, Apply) and (found := _difference(t))}
            for call, (how, hint) in uses.items():
                place = places.of(call, d.symbol) or d.place
                yield warn_of("two-readings", f"{call.op.name} {how}", place, note, hint)


def first_difference(terms: Iterable[Term]) -> str:
    """The name of the first operator in the terms that TLC evaluates otherwise; empty if there is none."""
    calls = (part for part in all_subterms(terms) if isinstance(part, Apply))
    return next((call.op.name for call in calls if _difference(call)), "")


def may_differ_from_definition(call: Apply, ignores_order: bool) -> bool:
    """Whether evaluating the operator's definition may give another value than TLC.

    ignores_order  whether it does not count that TLC has its own order for the elements of a fold.
    """
    how = _difference(call)
    return how is not None and not (ignores_order and how is _ANY_ORDER)


def _difference(call: Apply) -> tuple[str, str] | None:
    """How TLC's value of the call differs from its definition, and a hint; None if it does not."""
    name = name_in_tlc(call.op)
    if name[0] not in library_modules() or name[0] == "FiniteSets":
        return None
    row = override_of(call.op)
    if name == ("FiniteSetsExt", "ReduceSet") and len(call.args) >= 3:  # it is defined by FoldSet
        return None if _combines(call.args[-3]) else _ANY_ORDER
    if row is None:
        return None
    args = row.own_arguments(call.args)
    if row.effect is Effect.RANDOM:
        return "is one fixed value in TLA+; TLC chooses another one each time", FREE_CHOICE
    match name:
        case "TLC", "TLCSet" if args[0] == Str("exit"):
            return (
                "is TRUE in TLA+; TLC stops early, and this program does not",
                "use --max-states to stop early",
            )
        case "SequencesExt", "SelectInSubSeq" | "SelectLastInSubSeq" if args[1] != Num(1):
            return (
                "counts from the start of the part in its definition; TLC counts in the whole sequence",
                "apply SelectInSeq to a SubSeq, and add the offset if you need it",
            )
        case "BagsExt", "FoldBag" if _combines(args[0]) is None:
            return (
                "may depend on the order of the elements; TLC takes them as the bag was built",
                "use an operator for which the order does not matter",
            )
        case "BagsExt", "FoldBag" if (_combines(args[0]), args[1]) not in _NEUTRAL:
            return (
                "uses the start value for each distinct element in its definition; TLC uses it once",
                "start with a neutral value, and combine the result with the other one",
            )
    is_fold = row.differs and row.parameters[0] == "operator"
    return _ANY_ORDER if is_fold and _combines(args[0]) is None else None


def _combines(operator: Term) -> str | None:
    """The operator in ``LAMBDA x, sum : f(x) + sum`` if it is commutative and associative; else None."""
    if not isinstance(operator, Lambda) or not is_builtin_of(operator.body, _COMMUTATIVE):
        return None
    accumulator = operator.params[1]
    uses = [a for a in operator.body.args if accumulator in a.free]
    return operator.body.op.name if uses == [ref(accumulator)] else None
