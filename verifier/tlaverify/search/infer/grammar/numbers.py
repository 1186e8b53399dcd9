"""Find comparisons with numbers that the specification computes: ``granted[c] <= now + Term``."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from tlaverify.induction.problem.sites import walk
from tlaverify.induction.problem.type_structure import Template, TypeStructure
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.operators import NUMBERS
from tlaverify.kernel.term import Apply, Kind, Symbol, Term, builtin, is_builtin, is_builtin_of
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.search.infer.samples.atoms import read_off


def propose_computed_numbers(
    system: TransitionSystem, texts: Sequence[Term], types: Mapping[Symbol, Term]
) -> Iterator[Template]:
    """The formulas ``a <= b`` where a is computed in the specification, and b is computed or in the state."""
    structure = TypeStructure(system.definitions)
    parts = structure.list_state_parts(types)
    stored = [part for part, own in parts if structure.is_number(own)]
    computed = {f.term: f for f in _find_arithmetic(system, texts)}
    for part, own in parts:
        if is_builtin(structure.unfold(own), "Seq"):
            length = builtin("Len", part.term)
            computed.setdefault(length, Template(length, part.parameters))
    terms = list(computed.values())
    number, bounds = structure.make_variable(builtin("Nat"))
    for i, one in enumerate(terms):
        for two in (*stored, *terms[:i], Template(number, bounds)):
            if variables_in(builtin("+", one.term, two.term), system.definitions):
                other, more = structure.rename_apart(two.term, two.parameters)
                yield Template(builtin("<=", one.term, other), (*one.parameters, *more))
                yield Template(builtin("<=", other, one.term), (*one.parameters, *more))


def _find_arithmetic(system: TransitionSystem, texts: Sequence[Term]) -> Iterator[Template]:
    """The arithmetic terms that mention variables, and the constants that are compared with numbers."""
    own = system.own

    def enter(term: Term) -> bool:
        return not isinstance(term, Apply) or term.op.kind is not Kind.DEFINED

    for term, sorts in walk(texts, own, lambda call: call.op in own and variables_in(call, own), enter):
        if is_builtin_of(term, NUMBERS) and variables_in(term, own):
            yield from read_off(term, sorts, own)
        elif is_builtin_of(term, ("<", "<=")):
            yield from (Template(a) for a in term.args if isinstance(a, Apply) and a.op.kind is Kind.CONSTANT)
