r"""Atoms from the conditions of actions: each conjunct of a quantified conjunction alone.

\E Q \in Quorums(config[s]) : \A v \in Q : term[v] <= term[s] /\ Older(v, s)
gives   \E Q \in Quorums(config[s]) : \A v \in Q : Older(v, s)
and     \E Q \in Quorums(config[s]) : \A v \in Q : term[v] <= t     for t \in Nat
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from tlaverify.induction.problem.type_structure import Template, TypeStructure
from tlaverify.kernel.binders import bind, open_bind
from tlaverify.kernel.mentions import mentions_next, variables_in
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Bind, Binder, Symbol, Term, is_builtin, ref
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.infer.grammar.variants import insert_parameters
from tlaverify.search.infer.samples.atoms import read_off


def propose_guards(system: TransitionSystem, types: Mapping[Symbol, Term]) -> Iterator[Template]:
    """Yield the quantified conjuncts of the actions' guards, and their ``insert_parameters`` variants."""
    definitions, structure = system.own, TypeStructure(system.definitions)
    for action in system.actions:
        sorts = {
            b.symbol: b.domain for b in action.parameters if b.domain and structure.is_constant(b.domain)
        }
        inner = replace(action, parameters=tuple(b for b in action.parameters if b.symbol not in sorts))
        for part in _list_conjuncts(inner.closed, definitions):
            if isinstance(part, Bind) and variables_in(part.body, definitions):
                for formula in read_off(part, sorts, definitions):
                    yield formula
                    yield from insert_parameters(formula, structure, types)


def _list_conjuncts(formula: Term, definitions: Mapping[Symbol, Definition]) -> Iterator[Term]:
    """Distribute quantifiers over conjunctions, and yield the unprimed conjuncts."""
    term = unfold_head(formula, definitions)
    if is_builtin(term, "/\\"):
        for part in term.args:
            yield from _list_conjuncts(part, definitions)
    elif isinstance(term, Bind) and term.binder in (Binder.FORALL, Binder.EXISTS):
        every, body = open_bind(term)
        for part in _list_conjuncts(body, definitions):
            bounds = [b for b in every if b.symbol in part.free]
            yield bind(term.binder, bounds, part) if bounds else part
    elif not mentions_next(formula, definitions) and not _is_member(formula):
        yield formula


def _is_member(formula: Term) -> bool:
    r"""Whether the formula is ``m \in messages`` for a bound m, which only repeats m's domain."""
    return is_builtin(formula, "\\in") and formula.args[0] in [*map(ref, formula.free)]
