"""An open leaf of a proof, with the operations that strategies use to prove it."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cached_property
from itertools import count
from typing import Final

from msgspec import Struct, field

from tlaverify.check.proofs.draft import ByProof, Draft, DraftStep, OpenLeaf, StepsProof
from tlaverify.check.proofs.spelling import Spelling
from tlaverify.explain.citations.additions import worth_expanding
from tlaverify.induction.engine.effort import Effort
from tlaverify.kernel.binders import bind, fresh, open_bind
from tlaverify.kernel.hypotheses import assume
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.sequent import Definitions, Hypothesis, Obligation, Sequent
from tlaverify.kernel.shapes import build_implication
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Bind,
    Binder,
    Kind,
    Level,
    Symbol,
    Term,
    conjunction,
    free_name,
    is_builtin,
    is_builtin_of,
)
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.printing import ONE_LINE, Writer, show
from tlaverify.language.semantics.program import TheoremUnit
from tlaverify.obligations.generate import ProofContext
from tlaverify.search.proof_search.citations import SufficientPremises, cite, mentions_enabled
from tlaverify.search.proof_search.facts import Citable
from tlaverify.search.proof_search.inferred import InferredInvariants
from tlaverify.search.proof_search.minimisation import LEAF_SHARE, CitationHistory
from tlaverify.search.proof_search.premise_selection import select_helpful_steps
from tlaverify.search.proof_search.prover import QUICK, BudgetedProver
from tlaverify.search.proof_search.shapes import (
    TemporalGoal,
    claim_of,
    list_assumed_terms,
    list_given,
    strip_context,
)

OPEN: Final = OpenLeaf()


class Subgoal(Struct, frozen=True, dict=True):
    """An open leaf; ``obligation`` is marked as omitted.

    level     the level of the steps in its proof.
    facts     the theorems and assumptions that its proof may cite.
    inferred  invariants of the theorem's specification that no theorem states.
    """

    theorem: ProofContext
    obligation: Obligation
    facts: Sequence[Citable]
    prover: BudgetedProver
    level: int = 1
    inferred: InferredInvariants = field(default_factory=InferredInvariants)

    @property
    def goal(self) -> Term:
        return self.obligation.goal

    @property
    def definitions(self) -> Definitions:
        return self.obligation.definitions

    @cached_property
    def goal_level(self) -> Level:
        return level_of(self.goal, self.definitions)

    @cached_property
    def claim(self) -> TemporalGoal:
        """A temporal goal, taken apart."""
        return claim_of(self.goal, list_assumed_terms(self.obligation), self.definitions)

    @property
    def initially(self) -> tuple[Term, ...]:
        """The claim's premises that are state predicates: they hold in the initial state."""
        return tuple(t for t in self.claim.given if level_of(t, self.definitions) is Level.STATE)

    @property
    def states(self) -> list[Term]:
        """The state predicates that are claimed to hold always."""
        return self.select_states(self.claim.always)

    @cached_property
    def proved_claims(self) -> list[TemporalGoal]:
        """The temporal theorems, taken apart."""
        stated = (fact.hypothesis.statement for fact in self.facts if fact.level is Level.TEMPORAL)
        return [claim_of(t, (), self.definitions) for t in stated if isinstance(t, Term)]

    @cached_property
    def invariants(self) -> tuple[Term, ...]:
        """The state predicates P for which a theorem proves ``[]P`` under assumptions that the claim has."""
        always = (p for proved in self.claim.select_usable(self.proved_claims) for p in proved.always)
        return tuple(dict.fromkeys(self.select_states(always)))

    def can_cite(self, name: str) -> bool:
        return any(fact.name == name for fact in self.facts)

    def select_states(self, formulas: Iterable[Term]) -> list[Term]:
        """Those that are state predicates or constant."""
        return [formula for formula in formulas if level_of(formula, self.definitions) <= Level.STATE]

    def are_states(self, formulas: Iterable[Term]) -> bool:
        return all(level_of(formula, self.definitions) <= Level.STATE for formula in formulas)

    def suffices(
        self, obligation: Obligation, offered: Sequence[Hypothesis] = (), share: float = 1.0
    ) -> SufficientPremises | None:
        """Search for premises that prove an obligation that a strategy made; see ``cite``.

        With a small share of the budget, unused premises are removed only at the end of the whole search.
        """
        found = cite(obligation, self.facts, self.prover, offered, share)
        if not isinstance(found, SufficientPremises):
            return None
        is_brief = share < LEAF_SHARE and not offered
        return found if is_brief else CitationHistory(self.prover).shorten(found)

    def find_needed(
        self, given: Sequence[Term], offered: Sequence[Term], goal: Term
    ) -> tuple[tuple[Term, ...], ByProof] | None:
        """Return the formulas of ``offered`` that ``goal`` needs besides ``given``, and the citations."""
        offered = self._narrow(given, offered, goal)
        names = {assume(t, self.definitions, f"<0>{n}"): t for n, t in enumerate(offered)}
        # formulas at the front are dropped first
        order = sorted(names, key=lambda h: not is_builtin(h.statement, "'"))
        found = self.suffices(self._build_query(given, goal), tuple(order))
        if found is None:
            return None
        cited = replace(found, selection=tuple(a for a in found.selection if a not in names))
        return tuple(t for f, t in names.items() if f in found.selection), cited.write_by(self.facts)

    def _narrow(self, given: Sequence[Term], offered: Sequence[Term], goal: Term) -> Sequence[Term]:
        """Keep only the inferred domains, or the types of the goal's own variables, if that proves the goal.

        An inferred type has yet to be proved, which may be harder than the theorem.
        """
        guessed = self.inferred.offered
        if not any(t in guessed for t in offered):
            return offered
        states = [t for t in (*given, goal) if not is_builtin_of(t, ("[]_", "<<>>_", "ENABLED"))]
        read = set(variables_in(conjunction(states), self.definitions))
        own = [t for t in offered if not is_builtin(t, "'") and read >= {*variables_in(t, self.definitions)}]
        for fewer in ([t for t in own if t not in self.inferred.types], own):
            if all(self.hold((*fewer, *given), [goal], quickly=True)):
                return fewer
        return offered

    def prove_implication(self, given: Sequence[Term], offered: Sequence[Term], goal: Term) -> DraftStep:
        """The step ``given /\\ more => goal``; ``more`` is the needed part of ``offered``, or all of it."""
        found = self.find_needed(given, offered, goal)
        more, proof = (tuple(offered), OpenLeaf(tried=True)) if found is None else found
        formula = build_implication((*more, *given), goal)
        return replace(self.write_step("", formula, proof), given=more, formula=formula)

    @cached_property
    def known(self) -> tuple[Term, ...]:
        """The formulas assumed at this leaf: usable facts, earlier steps, and the module's assumptions."""
        every = (*list_given(self.obligation), *(fact.statement for fact in self._assumed))
        return tuple(p for t in every if isinstance(t, Term) for p in conjuncts(t))

    @property
    def _assumed(self) -> tuple[Hypothesis, ...]:
        return tuple(fact.hypothesis for fact in self.facts if fact.assumed)

    def follow(self, goals: Iterable[Term], effort: Effort = QUICK) -> Iterator[bool]:
        """Return for each goal whether one query proves it from the assumptions of this leaf."""
        known = (*select_helpful_steps(self.obligation), *self._assumed, *self.obligation.hypotheses)
        visible = frozenset(worth_expanding(self.definitions))
        query = replace(strip_context(self.obligation), hypotheses=known, visible=visible)
        return (self.prover.check([replace(query, goal=goal)], effort)[0].proved for goal in goals)

    def hold(self, given: Sequence[Term], goals: Sequence[Term], quickly: bool = False) -> list[bool]:
        """For each goal, whether it follows from ``given`` and the module's assumptions.

        quickly  do not ask again with a larger budget.
        """
        queries = [
            replace(
                o,
                omitted=False,
                hypotheses=(*self._assumed, *o.hypotheses),
                visible=frozenset(worth_expanding(o.definitions)),
                backends=o.backends | {"expandenabled"} if mentions_enabled(o) else o.backends,
            )
            for o in (self._build_query(given, goal) for goal in goals)
        ]
        proved = [result.proved for result in self.prover.check(queries, QUICK)]
        if quickly:
            return proved
        pairs = zip(queries, proved, strict=True)  # one at a time, because the budget may end
        return [ok or isinstance(self.prover.decide(query), Effort) for query, ok in pairs]

    def follows(self, given: Sequence[Term], goal: Term, share: float) -> bool:
        """Whether citations are found that prove ``given => goal`` within a share of the budget."""
        found = cite(self._build_query(given, goal), self.facts, self.prover, share=share)
        return isinstance(found, SufficientPremises)

    def _build_query(self, given: Sequence[Term], goal: Term) -> Obligation:
        """The obligation ``given |- goal`` for an arbitrary state or step of any behaviour."""
        rigid = (h for h in self.obligation.hypotheses if h.necessitable)
        facts = (*rigid, *(assume(t, self.definitions) for t in given))
        return replace(self.obligation, goal=goal, hypotheses=facts, level=Level.ACTION, hidden=(), around=())

    def write_step(
        self, label: object, statement: Term | Sequent, proof: Draft = OPEN, keyword: str = ""
    ) -> DraftStep:
        """A step of a proof of this leaf; ``keyword`` is CASE or SUFFICES."""
        head = f"{keyword} " if keyword else ""
        text = Writer(self.obligation.names).statement(statement, len(head))
        if isinstance(statement, Term) and self.obligation.level is Level.TEMPORAL:
            text = self._respell(statement) or text
        return DraftStep(str(label), head + text, proof, keyword=keyword)

    def write_steps(self, goals: Iterable[Term | Sequent], keyword: str = "") -> list[DraftStep]:
        """A numbered open step for each goal."""
        return [self.write_step(number, goal, keyword=keyword) for number, goal in enumerate(goals, 1)]

    def reduce_to(self, sequent: Sequent) -> StepsProof:
        """A proof that begins with SUFFICES."""
        return add_qed(self.write_step("", sequent, keyword="SUFFICES"))

    def _respell(self, formula: Term) -> str:
        """The formula with the user's text for its atoms, as tlapm needs it; empty if nothing differs."""
        unit, write = self.theorem.unit, Writer(self.obligation.names, ONE_LINE).formula
        if not isinstance(unit, TheoremUnit):
            return ""
        claim = unit.opened if isinstance(unit.opened, Term) else unit.opened.goal
        text = Spelling(unit.before, [claim], [unit]).line(formula, write, self._has_meaning)
        return "" if text == write(formula) else text

    def define(self, head: str, value: Term) -> DraftStep:
        """``DEFINE head == value``."""
        body = show(value, 80, len(head) + 12, names=self.obligation.names)
        return DraftStep("", f"DEFINE {head} == {body}")

    def pick(self, formula: Bind, names: Sequence[str]) -> DraftStep:
        """Build a PICK step that gives ``names`` to the witnesses of the existential ``formula``."""
        left = iter(names)
        named = bind(Binder.EXISTS, *open_bind(formula, lambda _: fresh(next(left))))
        return DraftStep("", Writer(self.obligation.names).pick(named, 2), OPEN, keyword="PICK")

    def pick_name(self, name: str) -> str:
        """Return ``name`` if it is unused here, otherwise ``name`` with a number appended."""
        return free_name(name.partition("$")[0], self.is_taken)

    def declare(self, name: str, arity: int = 0) -> Symbol:
        """A symbol for a step to declare or define."""
        return Symbol(self.pick_name(name), Kind.CONSTANT, arity, scope="draft")

    def is_taken(self, name: str) -> bool:
        """Whether no new constant may use the name.  It would clash here, or in a quoted assumption."""
        return self._has_meaning(name) or any(name in fact.bound_names for fact in self.facts)

    def _has_meaning(self, name: str) -> bool:
        names = self.obligation.names
        declared = any(s.name == name for s in self.obligation.declared)
        return declared or (names is not None and names.means(name))


type Strategy = Callable[[Subgoal], Iterator[StepsProof]]
"""Yields proofs that reduce the goal to open leaves, the most promising first."""


def number_steps(steps: Iterable[DraftStep]) -> StepsProof:
    """Like ``add_qed``, with the labels 1, 2, 3, ...; definitions get no label."""
    numbers = count(1)
    return add_qed(*(s if s.proof is None else replace(s, label=str(next(numbers))) for s in steps))


def add_qed(*steps: DraftStep) -> StepsProof:
    """The steps followed by an open QED."""
    return StepsProof((*steps, DraftStep("", "QED", OPEN)))
