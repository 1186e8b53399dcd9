r"""Generalise formulas about messages and other elements: replace each field by a parameter.

\A n \in sent : n.acc = a => m.bal > n.bal
gives   \A n \in sent : n.acc = a => b > n.bal     for b \in Nat
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from tlaverify.induction.problem.type_structure import Template, TypeStructure, read_fields
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.rewrite import replace_terms, subterms
from tlaverify.kernel.term import Apply, Bind, Binder, Kind, Symbol, Term, is_builtin
from tlaverify.search.infer.samples.atoms import read_off


class Members:
    """Finds the types of the elements of sets in the state.

    types  the type of each variable.
    """

    def __init__(self, structure: TypeStructure, types: Mapping[Symbol, Term]) -> None:
        self._structure, self._types = structure, types

    def abstract_fields(self, term: Term, sorts: Mapping[Symbol, Term]) -> Iterator[Template]:
        """Replace each field of a bound element, such as ``m.bal``, by a new parameter.

        sorts  the domains of the variables bound around the formula.

        Yields nothing if there is no such element, or if the formula mentions an element as a whole.
        """
        definitions = self._structure.definitions
        kinds = {s: self._find_element_type(sorts[s], sorts) for s in term.free if s in sorts}
        members = {s: t for s, t in kinds.items() if t is not None and variables_in(sorts[s], definitions)}
        if not members:
            return
        fields: dict[Term, Term] = {}
        bounds = {s: t for s, t in sorts.items() if s not in members}
        for part in dict.fromkeys(subterms(term)):
            if is_builtin(part, "APPLY") and isinstance(part.args[0], Apply):
                whole = members.get(part.args[0].op)
                type_ = None if whole is None else self._find_field_type(whole, part.args[1])
                if type_ is not None:
                    fields[part], own = self._structure.make_variable(type_)
                    bounds.update((b.symbol, type_) for b in own)
        yield from read_off(replace_terms(term, fields), bounds, definitions)

    def _find_element_type(self, domain: Term, sorts: Mapping[Symbol, Term]) -> Term | None:
        """The constant set that contains the elements of a set, if the types determine it."""
        if isinstance(domain, Bind):
            inner = domain.bounds[0].domain
            return self._find_element_type(inner, sorts) if inner and domain.binder is Binder.FILTER else None
        if not isinstance(domain, Apply) or domain.args:
            return None
        if domain.op.kind is Kind.BOUND:
            around = sorts.get(domain.op)
            return self._find_element_type(around.args[0], sorts) if is_builtin(around, "SUBSET") else None
        whole = self._types.get(domain.op)
        found = None if whole is None else self._structure.unfold(whole)
        return found.args[0] if is_builtin(found, "SUBSET") else None

    def _find_field_type(self, type_: Term, key: Term) -> Term | None:
        """The type of a field, if all records with this field agree on it."""
        found = self._structure.unfold(type_)
        if is_builtin(found, "\\cup"):
            kinds = {t for a in found.args if (t := self._find_field_type(a, key)) is not None}
            return kinds.pop() if len(kinds) == 1 else None
        return read_fields(found).get(key)
