r"""Atoms that relate parts of the state to each other, and the conditions under which terms have values.

requests[watch[p]] = "granted"      a nested term of the specification
mark \in DOMAIN row                 the condition of row[mark]
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from tlaverify.induction.problem.atoms import Template, read_off
from tlaverify.induction.problem.definedness import ALWAYS, state_own_condition
from tlaverify.induction.problem.type_structure import TypeStructure
from tlaverify.induction.problem.walk import Domains, walk
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.term import Apply, Kind, Str, Symbol, Term, builtin, is_builtin, ref
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.search.infer.grammar.from_types import describe_part
from tlaverify.search.infer.grammar.variants import find_type


def propose_definedness(system: TransitionSystem, texts: Sequence[Term]) -> Iterator[Template]:
    """The conditions of the partial operators in the texts, as far as they depend on the state."""
    for term, sorts in _list_terms(system, texts):
        field = is_builtin(term, "APPLY") and isinstance(term.args[1], Str)
        if (
            not field
            and (condition := state_own_condition(term)) != ALWAYS
            and variables_in(condition, system.own)
        ):
            yield from read_off(condition, sorts, system.definitions)


def propose_nested_terms(
    system: TransitionSystem, texts: Sequence[Term], types: Mapping[Symbol, Term]
) -> Iterator[Template]:
    """The atoms of the types for each part of the state that the texts index by another part.

    A variable that is indexed by one part is also indexed by all other parts with values in its domain.
    """
    structure, seen = TypeStructure(system.definitions), set[Term]()
    indexed: dict[Symbol, None] = {}
    for term, sorts in _list_terms(system, texts):
        nested = is_builtin(term, "APPLY") and variables_in(term.args[1], system.own)
        if nested and isinstance(term, Apply) and (type_ := find_type(term, structure, types)) is not None:
            for value in (v for v in read_off(term, sorts, system.definitions) if v.term not in seen):
                seen.add(value.term)
                for part, own in structure.list_parts(value.term, type_, value.parameters):
                    yield from describe_part(structure, part, own)
            if isinstance(function := term.args[0], Apply) and function.op in types:
                indexed[function.op] = None
    for variable in indexed:
        if not is_builtin(type_ := structure.unfold(types[variable]), "[->]"):
            continue
        domain = {*structure.list_alternatives(type_.args[0])}
        for index, values in structure.list_state_parts(types):
            if len(index.parameters) < 2 and domain <= {*structure.list_alternatives(values)}:
                target = builtin("APPLY", ref(variable), index.term)
                for part, own in structure.list_parts(target, type_.args[1], index.parameters):
                    yield from describe_part(structure, part, own)


def _list_terms(system: TransitionSystem, texts: Sequence[Term]) -> Iterator[tuple[Term, Domains]]:
    own = system.own

    def unfold(call: Apply) -> bool:
        return call.op in own and bool(variables_in(call, own))

    def enter(term: Term) -> bool:
        return not isinstance(term, Apply) or term.op.kind is not Kind.DEFINED or term.op not in own

    return walk(texts, own, unfold, enter, domains=True)
