r"""Split a candidate invariant into the conjuncts that are the rows of its table.

    Inv == TypeOK /\ MsgInv                   gives   TypeOK
    MsgInv == \A m \in sent : /\ A(m)                 MsgInv_1 == \A m \in sent : A(m)
                              /\ B(m)                 MsgInv_2 == \A m \in sent : B(m)

A proof shows that the conjuncts are equivalent to the candidate.  A result for fixed constants relies on it.
"""

import re
from collections.abc import Container, Iterable, Iterator, Sequence

from msgspec import Struct

from tlaverify.induction.assumptions.shapes import list_typed
from tlaverify.induction.graph.graph import Conjunct
from tlaverify.induction.problem.fresh_names import pick_unused_name
from tlaverify.kernel.binders import bind, open_bind
from tlaverify.kernel.rewrite import all_subterms, conjuncts, expand_call
from tlaverify.kernel.shapes import is_universal
from tlaverify.kernel.term import Apply, Bind, Binder, Symbol, Term, builtin, conjunction, is_builtin
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import called
from tlaverify.models.systems.system import TransitionSystem


class CandidateInvariant(Struct, frozen=True):
    """The conjunction of the formulas that the user gave.

    conjuncts  its parts, under names that a proof module can use.
    opened     the definitions that were expanded to find the parts.
    types      the names of the conjuncts that give a variable its type.
    added      the name of the conjunct with the types that ``formula`` lacks; empty if there is none.
    proved     the names of the conjuncts that are known to be invariants.  ``formula`` need not have them.
    """

    formula: Term
    conjuncts: tuple[Conjunct, ...]
    opened: tuple[Symbol, ...]
    types: tuple[str, ...]
    added: str = ""
    proved: tuple[str, ...] = ()


def split_candidate(
    system: TransitionSystem,
    given: Sequence[tuple[str, Term]],
    kept: Container[str] = (),
    added: Term | None = None,
    reserved: Iterable[str] = (),
    *,
    proved: Sequence[tuple[str, Term]] = (),
) -> CandidateInvariant:
    """Split named state predicates. A type invariant stays whole, and a repeated conjunct counts once.

    kept   the definitions that must not be expanded, because the model replaces them.
    added  types that the user has not given.  They become the first conjunct.
    reserved  names that a new conjunct must not have.
    proved  named invariants that need no proof.  Their other conjuncts come last.
    """
    splitter = _Splitter(system, kept)
    found: dict[Term, Conjunct] = {}
    printed = (*(action.closed for action in system.actions), *(formula for _, formula in (*given, *proved)))
    binders = (t for t in all_subterms(printed) if isinstance(t, Bind))
    taken = {*system.module.scope.names, *reserved, *(b.symbol.name for t in binders for b in t.bounds)}
    own, known = (
        [part for pair in group for part in splitter.name_parts(*pair)] for group in (given, proved)
    )
    for owner, formula in (*own, *known):
        if formula not in found:
            defined = splitter.name_of(formula) == owner and owner in system.module.scope.names
            name = owner if defined else pick_unused_name(re.sub(r"\W", "_", owner), taken)
            taken.add(name)
            found[formula] = Conjunct(name, formula, defined=defined)
    extra = "" if added is None else pick_unused_name("Types", taken)
    if added is not None:
        found = {added: Conjunct(extra, added), **found}
    types = tuple(c.name for c in found.values() if list_typed(system, c.formula))
    whole = conjunction(list(dict.fromkeys(formula for _, formula in given)))
    return CandidateInvariant(
        whole,
        tuple(found.values()),
        tuple(splitter.opened),
        types,
        added=extra,
        proved=tuple(dict.fromkeys(found[formula].name for _, formula in known)),
    )


class _Splitter:
    def __init__(self, system: TransitionSystem, kept: Container[str]) -> None:
        self._kept = kept
        self._system, self._names = system, NamesAt(system.module.scope)
        self.opened: dict[Symbol, None] = {}

    def name_of(self, term: Term) -> str:
        """The name of the term if it is a definition without arguments; else empty."""
        defined = isinstance(term, Apply) and not term.args and term.op in self._system.own
        return called(term.op, self._names) if defined and isinstance(term, Apply) else ""

    def name_parts(self, name: str, formula: Term) -> Iterator[tuple[str, Term]]:
        """The parts with their names. A part without a name of its own is numbered after its parent."""
        name = self.name_of(formula) or name
        parts = [formula] if self._is_type_invariant(formula) else self._expand_into_parts(formula)
        if parts == [formula]:
            yield name, formula
            return
        for number, part in enumerate(parts, 1):
            yield from self.name_parts(f"{name}_{number}", part)

    def _expand_call(self, term: Term) -> Term | None:
        """The expansion of a call, if a proof can name the definition."""
        if not isinstance(term, Apply) or (definition := self._system.own.get(term.op)) is None:
            return None
        named = called(term.op, self._names) and not definition.recursive and term.op.name not in self._kept
        return expand_call(definition, term.args) if named else None

    def _expand_into_parts(self, term: Term) -> list[Term]:
        """The parts of the term, or the term itself if it has only one."""
        if is_builtin(term, "/\\"):
            return [*([c] if self.name_of(c) else self._expand_into_parts(c)) for c in conjuncts(term)]
        if is_universal(term):
            bounds, body = open_bind(term)
            parts = self._expand_into_parts(body)
            return [bind(Binder.FORALL, bounds, part) for part in parts] if len(parts) > 1 else [term]
        if (expansion := self._expand_call(term)) is not None and len(
            parts := self._expand_into_parts(expansion)
        ) > 1:
            assert isinstance(term, Apply)
            self.opened[term.op] = None
            return parts
        return [term]

    def _is_type_invariant(self, term: Term) -> bool:
        """Whether the term names a conjunction of unnamed formulas, most of which give types."""
        parts = list(conjuncts(self._expand_call(term) or builtin("TRUE")))
        typed = sum(bool(list_typed(self._system, part)) for part in parts)
        return 2 * typed > len(parts) and not any(map(self.name_of, parts))
