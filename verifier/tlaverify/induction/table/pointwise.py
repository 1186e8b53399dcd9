r"""Prove that an action preserves ``\A x \in S : P(x)`` for one x at a time.

The encoder knows how a step changes the size of a set, but only if the set has no bound variable.  With x as
a constant, ``Cardinality(Hits(x))`` is such a size, both before and after the step.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from tlaverify.check.proofs.draft import DraftStep
from tlaverify.check.proofs.rename import words_in
from tlaverify.induction.graph.builder import CellBuilder
from tlaverify.induction.graph.cells import INIT, CellKey, CellPlan, deduplicate, join_steps
from tlaverify.induction.problem.fresh_names import pick_unused_name
from tlaverify.kernel.binders import open_bind, placeholder
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.term import Bind, Binder, Symbol
from tlaverify.models.systems.unfold import unfold_head


def list_pointwise_plans(builder: CellBuilder, key: CellKey) -> Iterator[CellPlan]:
    """A plan for a conjunct about sizes whose outer quantifiers range over constant sets."""
    system, scope = builder.problem.system, builder.scope
    if key.column == INIT or not builder.sizes.concern(key.conjunct):
        return
    plan = replace(builder.graph.plans[key], facts=(), effort=None)
    stated = builder.build_cell(key, plan)
    taken, declarations = {*scope.taken, *words_in(stated.action)}, list[str]()

    def declare(variable: Symbol) -> Symbol:
        taken.add(name := pick_unused_name(variable.name, taken))
        return placeholder(name)

    body = builder.graph.rows[key.conjunct].formula
    while isinstance(head := unfold_head(body, system.own), Bind) and head.binder is Binder.FORALL:
        if any(not bound.domain or variables_in(bound.domain, system.own) for bound in head.bounds):
            break
        bounds, body = open_bind(head, declare)
        declarations += (rf"NEW {b.symbol.name} \in {scope.print_line(b.domain)}" for b in bounds if b.domain)
    if declarations:
        claim, cited = scope.print_line(body), stated.citations
        given = [
            *(name for name in plan.premises if name != key.conjunct),
            stated.action,
            *declarations,
            claim,
        ]
        step = DraftStep(
            "1", f"ASSUME {', '.join(given)} PROVE ({claim})'", replace(cited, facts=("<3>1", *cited.facts))
        )
        inner = scope.list_definitions([body])
        outer = deduplicate(name for name in builder.list_definitions([key.conjunct]) if name not in inner)
        yield replace(plan, draft=join_steps([step], outer, level=3))
