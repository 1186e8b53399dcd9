r"""Types that depend on the control state: ``\A p \in Proc : pc[p] = "busy" => buffer[p] \in Request``.

A type such as ``Request \cup Reply \cup {None}`` is seldom inductive without them.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress

from tlaverify.kernel.binders import forall
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.term import Term, builtin, disjunction, is_builtin, ref
from tlaverify.models.states.problems import NotExplored
from tlaverify.search.infer.clauses.statement import rename_generated
from tlaverify.search.infer.problem.atoms import Template
from tlaverify.search.infer.problem.type_structure import TypeStructure
from tlaverify.search.infer.problem.types import Typing
from tlaverify.search.infer.samples.sample import Sample


def guess_conditional_types(typing: Typing, sample: Sample) -> Iterator[Term]:
    """Narrow each union type for each control state.

    The formulas hold in all states of the sample.
    """
    system = sample.instance.system
    structure = TypeStructure(system.definitions)
    parts = [
        (part, [*structure.list_alternatives(own)])
        for variable, type_ in typing.types.items()
        for part, own in structure.list_parts(ref(variable), type_)
    ]
    controls = [(p, sets) for p, sets in parts if all(is_builtin(s, "{}") for s in sets)]
    unions = [(p, sets) for p, sets in parts if len(sets) > 1 and (p, sets) not in controls]
    for control, labels in controls:
        for part, sets in unions:
            with suppress(NotExplored):
                for fact in _list_facts(control, labels, part, sets, sample):
                    yield rename_generated(fact, set(system.module.scope.names))


def _list_facts(
    control: Template, labels: list[Term], part: Template, sets: list[Term], sample: Sample
) -> Iterator[Term]:
    pairs = zip(control.parameters, part.parameters, strict=False)
    same = {b.symbol: ref(a.symbol) for a, b in pairs if a.domain == b.domain}
    bounds = (*control.parameters, *(b for b in part.parameters if b.symbol not in same))
    value = substitute(part.term, same)

    def state_fact(at: list[Term], within: list[Term]) -> Term:
        sides = ((control.term, at), (value, within))
        body = builtin("=>", *(disjunction([_state_membership(term, s) for s in own]) for term, own in sides))
        return forall(bounds, body)

    found: dict[tuple[Term, ...], list[Term]] = {}
    for label in labels:
        needed = sets
        for one in sets:
            fewer = [s for s in needed if s != one]
            needed = fewer if sample.holds_always(state_fact([label], fewer)) else needed
        if needed and needed != sets:
            found.setdefault(tuple(needed), []).append(label)
    return (state_fact(at, [*within]) for within, at in found.items())


def _state_membership(value: Term, within: Term) -> Term:
    return builtin("=", value, within.args[0]) if is_builtin(within, "{}") else builtin("\\in", value, within)
