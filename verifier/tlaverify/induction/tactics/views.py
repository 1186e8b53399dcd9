r"""Prove once for a column that its action keeps a view of the invariant, although it changes the variable.

A *view* is an image of a variable, such as ``{c.sid : c \in acks[s]}``, or a call of the
operator that computes it.  An action that replaces a record of ``acks[s]`` may keep it.  With that equation,
a cell leaves the view folded, and need not look at the new record.
"""

from collections.abc import Iterable, Sequence
from typing import Final

from tlaverify.induction.assumptions.shapes import list_typed
from tlaverify.induction.graph.cells import AND, CellKey, CellPlan, by, deduplicate
from tlaverify.induction.problem.dependencies import get_dependencies
from tlaverify.induction.problem.formulas import is_hard_operator
from tlaverify.induction.problem.sites import Site, find_sites
from tlaverify.induction.tactics.notation import Notation
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import canonical, subterms
from tlaverify.kernel.shapes import is_image
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Level, Symbol, Term, builtin, conjunction


class Views:
    """The lemmas about the views of one system."""

    def __init__(self, notation: Notation) -> None:
        self._notation: Final = notation
        self._system: Final = notation.system
        self._lemmas: Final[dict[tuple[int, Term, tuple[str, ...]], str]] = {}
        """For each column, equation and premises, the name of the lemma; empty if it is not proved."""

    def cite_kept_views(self, key: CellKey, plan: CellPlan) -> CellPlan | None:
        """The plan, which must assume all rows, with the lemmas.  None if no view of its own row is kept."""
        builder = self._notation.builder
        if not any(self._prove_views(key, [builder.graph.rows[key.conjunct].formula]).values()):
            return None
        plan = replace(plan, facts=(), expanded=True)
        action, *rows = builder.list_terms(key, plan)
        by_view = self._prove_views(key, rows)
        lemmas = deduplicate(by_view.values())
        changed = _list_operators(view for view, lemma in by_view.items() if not lemma)
        folded = (_list_operators(by_view) - changed) | self._list_updates(action, rows)
        hidden = builder.scope.name_symbols(folded)
        plain = builder.build_cell(key, plan).citations
        proof = by(*plain.facts, *lemmas, unfold=(name for name in plain.definitions if name not in hidden))
        cited = self._notation.cite_lemma(plan, *lemmas)
        return replace(cited, assumptions=cited.assumptions | plan.assumptions, draft=proof)

    def _list_updates(self, action: Term, rows: Sequence[Term]) -> set[Symbol]:
        """The hard operators with which only the action computes new values."""
        own = self._system.own
        used = symbols_in(action, own).keys() - symbols_in(conjunction(rows), own).keys()
        operators = (s for s in used if s in own and s.arity and s.level is Level.CONSTANT)
        return {operator for operator in operators if is_hard_operator(operator, own)}

    def _prove_views(self, key: CellKey, formulas: Sequence[Term]) -> dict[Site, str]:
        """The lemma for each view of a variable that the action assigns."""
        system = self._system
        assigned = get_dependencies(system).assigned[system.actions[key.column - 1].closed]
        views = find_sites(formulas, system.own, self._is_view)
        return {
            v: self._prove(key, v) for v in views if not assigned.isdisjoint(system.find_variables(v.term))
        }

    def _is_view(self, term: Term) -> bool:
        definition = self._system.own.get(term.op) if isinstance(term, Apply) else None
        parts = subterms(definition.body) if definition and not definition.recursive else [term]
        return any(map(is_image, parts))

    def _prove(self, key: CellKey, view: Site) -> str:
        notation = self._notation
        builder = notation.builder
        rows = {name: row.formula for name, row in builder.graph.rows.items()}
        equation = view.close(builtin("=", builtin("'", view.term), view.term))
        read = self._system.find_variables(view.term)
        premises = tuple(
            name
            for name, row in rows.items()
            if list_typed(self._system, row) or self._system.find_variables(row) <= read
        )
        claim = key.column, canonical(equation), premises
        if claim not in self._lemmas:
            action = builder.list_terms(key, CellPlan())[0]
            cited = notation.cite_assumptions([action, equation, *(rows[name] for name in premises)])
            given = AND.join((*premises, builder.state_cell(key, CellPlan()).action))
            proof = replace(cited, definitions=deduplicate((*premises, *cited.definitions)))
            name = notation.add_lemma("KeptView", f"{given} => ({notation.print(equation)})", proof)
            self._lemmas[claim] = name if notation.is_proved(name) else ""
        return self._lemmas[claim]


def _list_operators(views: Iterable[Site]) -> set[Symbol]:
    return {view.term.op for view in views if isinstance(view.term, Apply)}
