r"""Split the statement of a theorem into premises and a conclusion.

``ASSUME NEW S PROVE \A x \in S : P => Q`` has the premises ``x \in S`` and ``P``, and the conclusion ``Q``.
An interpretation in which all premises are TRUE and the conclusion is FALSE falsifies the theorem.
"""

from collections.abc import Iterator, Sequence

from msgspec import Struct

from tlaverify.explain.counterexample.skolemise import skolemise_goal
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.sequent import Definitions, New, Place, Sequent
from tlaverify.kernel.term import Kind, Level, Symbol, Term, builtin, ref
from tlaverify.language.semantics.program import ModuleInfo, TheoremUnit, with_assumptions
from tlaverify.language.semantics.scope import FactEntry
from tlaverify.models.evaluate.rules import NATIVE
from tlaverify.models.systems.unfold import all_conjuncts


class StatedTheorem(Struct, frozen=True):
    """A theorem with the ASSUMEs and AXIOMs in its scope, whether its proof cites them or not."""

    unit: TheoremUnit
    assumptions: tuple[FactEntry, ...]


class TheoremClaim(Struct, frozen=True):
    """A statement in parts.

    symbols   the constants, variables and NEW symbols to interpret.  Any other symbol is Undefined.
    premises  formulas that must hold in the first state of the behaviour.
    fairness  further premises: those with WF or SF.  Few short lassos satisfy them.
    rules     assumptions of the form ASSUME/PROVE.  They must hold in every state.
    """

    symbols: tuple[Symbol, ...]
    premises: tuple[Term, ...]
    fairness: tuple[Term, ...]
    rules: tuple[Sequent, ...]
    conclusion: Term
    definitions: Definitions

    @property
    def terms(self) -> list[Term]:
        """All formulas of the claim."""
        inside = (term for rule in self.rules for term in _terms(rule))
        return [*self.premises, *self.fairness, *inside, self.conclusion]


def theorems_in(module: ModuleInfo) -> Iterator[StatedTheorem]:
    """The theorems of a module and of its nested modules."""
    for unit, assumptions in with_assumptions(module):
        if isinstance(unit, TheoremUnit):
            yield StatedTheorem(unit, assumptions)


def theorems_by_place(module: ModuleInfo) -> dict[Place, StatedTheorem]:
    """All theorems in the module's file."""
    return {theorem.unit.place: theorem for top in module.citation_order for theorem in theorems_in(top)}


def split_theorem(theorem: StatedTheorem, statement: Sequent | None = None) -> TheoremClaim:
    """The claim that the theorem, or another statement in its place, follows from its assumptions."""
    unit = theorem.unit
    assumptions = [fact.statement for fact in theorem.assumptions]
    return split_sequent(
        statement or unit.statement, assumptions, unit.before.declared, unit.inner.definitions
    )


def split_sequent(
    statement: Term | Sequent,
    assumptions: Sequence[Term | Sequent],
    declared: Sequence[Symbol],
    definitions: Definitions,
) -> TheoremClaim:
    """The claim that the statement follows from the assumptions, for all values of the declared symbols."""
    sequent = statement if isinstance(statement, Sequent) else Sequent((), statement)
    symbols = list(declared)
    premises = [a for a in assumptions if isinstance(a, Term)]
    rules = [a for a in assumptions if isinstance(a, Sequent)]
    for element in sequent.context:
        if isinstance(element, New):
            symbols.append(element.symbol)
        if isinstance(element, Sequent):
            rules.append(element)
        elif (formula := assumed_formula(element)) is not None:
            premises.append(builtin("[]", formula) if sequent.boxed else formula)
    # The evaluator computes some operators directly, because their definitions are not executable.
    executable = {s: d for s, d in definitions.items() if (s.scope, s.name) not in NATIVE}
    opened = skolemise_goal(sequent.goal, executable)
    plain: list[Term] = []
    fairness: list[Term] = []
    for premise in (*premises, *opened.stated):
        if not _mentions_fairness(premise, executable):
            plain.append(premise)
            continue
        for part in all_conjuncts(premise, executable):
            (fairness if _mentions_fairness(part, executable) else plain).append(part)
    return TheoremClaim(
        symbols=(*symbols, *opened.symbols),
        premises=tuple(plain),
        fairness=tuple(fairness),
        rules=tuple(rules),
        conclusion=opened.goal,
        definitions=executable,
    )


def _mentions_fairness(term: Term, definitions: Definitions) -> bool:
    temporal = {s: d for s, d in definitions.items() if s.level is Level.TEMPORAL}
    return any(s.kind is Kind.BUILTIN and s.name in ("WF_", "SF_") for s in symbols_in(term, temporal))


def assumed_formula(element: New | Term) -> Term | None:
    r"""What an element of an ASSUME states: ``x \in S`` for ``NEW x \in S``, and nothing for ``NEW x``."""
    if isinstance(element, Term):
        return element
    return None if element.domain is None else builtin("\\in", ref(element.symbol), element.domain)


def _terms(sequent: Sequent) -> Iterator[Term]:
    for element in sequent.context:
        if isinstance(element, Sequent):
            yield from _terms(element)
        elif (formula := assumed_formula(element)) is not None:
            yield formula
    yield sequent.goal
