r"""Vary formulas of the text: exchange parts of the state and parameters.

\A s \in Q : <<s, term[c], c>> \in votes
gives   \A s \in Q : <<s, t, c>> \in votes     for t \in Nat
vs \in Majority
gives   voters[n] \in Majority
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from tlaverify.induction.problem.type_structure import Template, TypeStructure
from tlaverify.kernel.rewrite import replace_terms, substitute, subterms
from tlaverify.kernel.term import Apply, Kind, Num, Symbol, Term, is_builtin, is_builtin_of


def insert_parameters(
    formula: Template, structure: TypeStructure, types: Mapping[Symbol, Term]
) -> Iterator[Template]:
    """The variants of the formula in which a new parameter replaces a part of the state."""
    for part in dict.fromkeys(subterms(formula.term)):
        if isinstance(part, Apply) and not part.free - {b.symbol for b in formula.parameters}:
            type_ = find_type(part, structure, types)
            if type_ is not None and not _is_compound(structure.unfold(type_)):
                new, bounds = structure.make_variable(type_)
                term = replace_terms(formula.term, {part: new})
                if not any(t == part for t in subterms(term)):
                    yield Template(term, (*formula.parameters, *bounds))


def insert_parts(
    formula: Template, structure: TypeStructure, parts: Iterable[tuple[Template, Term]]
) -> Iterator[Template]:
    """The variants of the formula in which a part of the state replaces a parameter of the same type."""
    for parameter in formula.parameters:
        for part, type_ in parts:
            if type_ == parameter.domain:
                value, bounds = structure.rename_apart(part.term, part.parameters)
                rest = tuple(b for b in formula.parameters if b is not parameter)
                yield Template(substitute(formula.term, {parameter.symbol: value}), (*rest, *bounds))


def insert_numerals(
    formula: Template, structure: TypeStructure, numerals: Iterable[Num]
) -> Iterator[Template]:
    """The variants of the formula in which a number replaces a parameter."""
    for parameter in formula.parameters:
        if parameter.domain is not None and structure.is_number(parameter.domain):
            rest = tuple(b for b in formula.parameters if b is not parameter)
            for numeral in numerals:
                yield Template(substitute(formula.term, {parameter.symbol: numeral}), rest)


def find_type(term: Apply, structure: TypeStructure, types: Mapping[Symbol, Term]) -> Term | None:
    """The type of a part of the state; None for other terms."""
    if term.op.kind is Kind.VARIABLE:
        return types.get(term.op)
    if not is_builtin(term, "APPLY") or not isinstance(term.args[0], Apply):
        return None
    whole = find_type(term.args[0], structure, types)
    found = None if whole is None else structure.unfold(whole)
    if is_builtin(found, "[->]"):
        return found.args[1]
    if is_builtin(found, "Seq"):
        return found.args[0]
    if is_builtin(found, "RECSET"):
        return dict(zip(found.args[::2], found.args[1::2], strict=True)).get(term.args[1])
    return None


def _is_compound(type_: Term) -> bool:
    return is_builtin_of(type_, ("[->]", "RECSET", "\\X", "SUBSET", "Seq", "{}", "BOOLEAN", "\\cup"))
