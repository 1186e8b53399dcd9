r"""Find variables whose next value an action does not determine in all of its cases.

    Next == y' = y + 1             does not determine x'
    Next == \/ x' = 1 /\ y' = y
            \/ y' = 2               determines x' only in the first case

In case of doubt, a variable counts as determined.  A fact ``Inv'`` is not part of the action, because it is
only a property of the next state.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Final

from tlaverify.encodings.finite.combine import SETS, as_function
from tlaverify.encodings.finite.elements import pick_among
from tlaverify.encodings.finite.symbolic import Symbolic, SymbolicFunction, SymbolicSet
from tlaverify.encodings.finite.type_facts import TypeFacts
from tlaverify.kernel.mentions import mentions_next
from tlaverify.kernel.rewrite import expand_call, subterms
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Kind,
    Lambda,
    Let,
    Level,
    Symbol,
    Term,
    builtin,
    is_builtin,
    is_builtin_of,
)
from tlaverify.models.evaluate.values import FALSE, TRUE, Boolean, Model, Value

if TYPE_CHECKING:
    from tlaverify.encodings.finite.ground import Grounder

_MAX_DEPTH: Final = 60


def actions_of(type_facts: TypeFacts) -> list[Term]:
    """The conjuncts that describe the step."""
    definitions = type_facts.definitions
    return [c for c in type_facts.conjuncts if not is_builtin(c, "'") and mentions_next(c, definitions)]


class PrimedMentions:
    """Finds the variables whose next values are mentioned in formulas."""

    def __init__(self, type_facts: TypeFacts, definitions: Mapping[Symbol, Definition]) -> None:
        self._type_facts: Final = type_facts
        self._definitions: Final = definitions
        self._cache: Final[dict[tuple[Term, bool], frozenset[Symbol]]] = {}

    def always(self, actions: Iterable[Term]) -> frozenset[Symbol]:
        """The variables that the conjunction of ``actions`` mentions in each of its cases."""
        return frozenset[Symbol]().union(*(self._of(a, True, 0) for a in actions))

    def anywhere(self, action: Term) -> frozenset[Symbol]:
        """The variables that the action mentions in at least one case."""
        return self._of(action, False, 0)

    def _of(self, term: Term, each: bool, depth: int) -> frozenset[Symbol]:
        """The variables that the term mentions; with ``each``, only those mentioned in each case."""
        key = term, each
        if key not in self._cache:
            self._cache[key] = self._find_symbols(term, each, depth)
        return self._cache[key]

    def _find_symbols(self, term: Term, each: bool, depth: int) -> frozenset[Symbol]:
        def cases(*terms: Term) -> frozenset[Symbol]:
            found = [self._of(t, each, depth + 1) for t in terms]
            return frozenset.intersection(*found) if each else frozenset.union(*found)

        def parts(*terms: Term) -> frozenset[Symbol]:
            return frozenset[Symbol]().union(*(self._of(t, each, depth + 1) for t in terms))

        if isinstance(term, Bind):
            if term.binder in (Binder.EXISTS, Binder.FORALL):
                return parts(term.body, *(b.domain for b in term.bounds if b.domain is not None))
            return self._variables([term])
        if isinstance(term, Let | Lambda) or depth > _MAX_DEPTH:
            return self._variables([term])
        if not isinstance(term, Apply):
            return frozenset()
        if is_builtin_of(term, ("'", "UNCHANGED")):
            return self._variables(term.args)
        if is_builtin_of(term, ("\\/", "=>")):
            return cases(*term.args)
        if is_builtin(term, "[]_"):
            return cases(term.args[0], builtin("UNCHANGED", term.args[1]))
        if is_builtin(term, "IF"):
            return parts(term.args[0]) | cases(*term.args[1:])
        if is_builtin(term, "CASE"):
            other = term.args[-1:] if len(term.args) % 2 else ()
            return parts(*term.args[: len(term.args) // 2 * 2 : 2]) | cases(*term.args[1::2], *other)
        if term.op.kind is Kind.DEFINED:
            definition = self._definitions.get(term.op)
            if definition is None or definition.recursive:
                return self._variables([term])
            if definition.symbol.level >= Level.ACTION:
                return self._of(expand_call(definition, term.args), each, depth + 1)
        return parts(*term.args)

    def _variables(self, terms: Iterable[Term]) -> frozenset[Symbol]:
        """All variables that occur, whether primed or not."""
        whole = list(terms)
        found = self._type_facts.symbols_of(whole)
        inside = (t.op for w in whole for t in subterms(w) if isinstance(t, Apply))
        return frozenset(s for s in (*found, *inside) if s.kind is Kind.VARIABLE)


def any_similar_value(grounder: Grounder, shapes: Sequence[Symbolic], any_kind: bool) -> Symbolic:
    """Create an unknown that ranges over the values in ``shapes`` and other values of the same kinds.

    Functions also get other values, and sets other elements.

    any_kind  whether to include a value that differs from all others.

    Raises TooLarge.
    """
    combine, circuit = grounder.combine, grounder.circuit
    functions = [f for s in shapes if (f := as_function(s)) is not None and f.items]
    if len(functions) == len(shapes):
        keys = dict.fromkeys(k for f in functions for k in f.items)
        always = {k for k in keys if all(k in f.items and k not in f.guards for f in functions)}
        items = {k: [f.items[k] for f in functions if k in f.items] for k in keys}
        return SymbolicFunction(
            {k: any_similar_value(grounder, found, any_kind) for k, found in items.items()},
            {k: circuit.new_input() for k in keys if k not in always},
            functions[0].numbers,
        )
    if not all(isinstance(shape, SETS) for shape in shapes):
        known = (value for shape in shapes for _, value in combine.alternatives(shape))
        return pick_among(grounder, _with_similar(grounder, known, any_kind))
    stock = dict.fromkeys(value for shape in shapes for value in grounder.list_keys(shape)[0])
    elements = {v: circuit.new_input() for v in _with_similar(grounder, stock, any_kind)}
    grounder.memberships.extend(elements.values())
    return SymbolicSet(elements)


def _with_similar(grounder: Grounder, stock: Iterable[Value], any_kind: bool) -> list[Value]:
    """These values, and others of the same kinds."""
    out = dict.fromkeys(stock)
    kinds = {type(v) for v in out}
    if Boolean in kinds:
        out.update(dict.fromkeys((FALSE, TRUE)))
    out.update(dict.fromkeys(v for v in grounder.everything if type(v) in kinds))
    if any_kind:
        out[Model("other")] = None
    return list(out)
