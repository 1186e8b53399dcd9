"""Search for a proof: prove each open leaf by citations, or reduce it to other leaves, until none is open."""

from collections.abc import Callable, Mapping, Sequence, Set
from contextlib import AbstractContextManager, nullcontext, suppress
from functools import cached_property
from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.draft import (
    ByProof,
    Draft,
    DraftStep,
    OpenLeaf,
    StepsProof,
    leaves,
    level_below,
    replaced,
    steps_at,
)
from tlaverify.check.proofs.elaborate import obligations_of_draft
from tlaverify.explain.citations.additions import worth_expanding
from tlaverify.explain.refute import Refutation
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.sequent import Obligation, Place
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Level, builtin, is_builtin
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.printing import called
from tlaverify.obligations.generate import ProofContext
from tlaverify.search.proof_search.citations import PRAGMAS, SufficientPremises, cite
from tlaverify.search.proof_search.facts import Citable, list_citable_facts
from tlaverify.search.proof_search.inferred import InferredInvariants
from tlaverify.search.proof_search.minimisation import CitationHistory
from tlaverify.search.proof_search.problem import OPEN, Strategy, Subgoal
from tlaverify.search.proof_search.prover import LONG, BudgetedProver, OutOfBudget
from tlaverify.search.proof_search.shapes import is_recursive, list_assumed_terms, strip_context
from tlaverify.search.proof_search.strategies.bridges import propose_bridges, spell_out_fairness
from tlaverify.search.proof_search.strategies.cases import split_into_actions, split_into_disjuncts
from tlaverify.search.proof_search.strategies.constructions import (
    combines_witnesses,
    try_compositions,
    try_constructions,
    try_picks,
)
from tlaverify.search.proof_search.strategies.frames import add_frames
from tlaverify.search.proof_search.strategies.induction import prove_by_induction
from tlaverify.search.proof_search.strategies.inner_recursion import prove_by_inner_recursion
from tlaverify.search.proof_search.strategies.instances import add_instances
from tlaverify.search.proof_search.strategies.invariance import prove_invariance
from tlaverify.search.proof_search.strategies.lemmas import prove_by_premises, use_in_next_state
from tlaverify.search.proof_search.strategies.liveness import prove_by_ranking_function, prove_liveness
from tlaverify.search.proof_search.strategies.parts import split_into_parts, split_primed_conjunction
from tlaverify.search.proof_search.strategies.step_lemma import prove_by_step_lemma
from tlaverify.search.proof_search.strategies.witnesses import try_witnesses
from tlaverify.search.proof_search.unused_steps import drop_unused_steps

type _Strategies = Mapping[Strategy, Set[Level]]
_ANY: Final = frozenset(Level)
_NOT_TEMPORAL: Final = _ANY - {Level.TEMPORAL}

STRATEGIES: Final[_Strategies] = {
    prove_by_step_lemma: {Level.TEMPORAL},
    spell_out_fairness: {Level.TEMPORAL},
    prove_invariance: {Level.TEMPORAL},
    propose_bridges: {Level.TEMPORAL},
    prove_liveness: {Level.TEMPORAL},
    prove_by_ranking_function: {Level.TEMPORAL},
    prove_by_premises: _ANY,
    split_into_actions: _ANY,
    add_frames: _ANY,
    split_into_disjuncts: _ANY,
    split_primed_conjunction: {Level.ACTION},
    use_in_next_state: {Level.ACTION},
    add_instances: _ANY,
    try_witnesses: _NOT_TEMPORAL,
    try_constructions: _NOT_TEMPORAL,
    prove_by_inner_recursion: {Level.CONSTANT},
    prove_by_induction: {Level.CONSTANT, Level.STATE},
    split_into_parts: _NOT_TEMPORAL,
    try_picks: _NOT_TEMPORAL,
}
"""The strategies in the order in which they are tried, each with the levels of the goals that it gets."""

_CONSTRUCTIVE: Final[_Strategies] = dict.fromkeys(
    (split_into_parts, try_picks, try_compositions), _NOT_TEMPORAL
)
"""For a goal that combines witnesses, these come before any long query."""

_SPECULATIVE: Final[tuple[Strategy, ...]] = (prove_by_induction,)
_SPECULATIVE_SHARE: Final = 0.3
"""Share of the remaining budget for one attempt of a strategy that may produce false subgoals.

A false subgoal uses up all that it gets.
"""

_CONSTANT_GOAL_SHARE: Final = 0.15
"""Share of the budget for citations that prove a constant formula, before it is proved in steps.

The steps need the larger part.
"""

_PRE_SPLIT_SHARE: Final = 0.2
"""Share of the budget for citations that prove a state predicate or an action, before a case split.

The cases need the larger part.
"""
_RETRY_SHARE: Final = 0.03
"""Share of the budget for citations that prove a goal after SUFFICES.  An equivalent goal has just failed."""

_MINIMISATION_SHARE: Final = 0.15
"""Share of the budget that is kept for removing unused citations after the search.

Without it, a hard proof would cite everything.
"""

_MINIMISATION_DIVISOR: Final = 3
"""Each leaf gets 1/3 of the remaining minimisation budget, because early results help with later leaves."""

_MAX_LEADING_STEPS: Final = 6
"""The largest number of unnamed steps (SUFFICES, PICK, instances of lemmas) before a goal.

Each may enable another, without end.
"""


class SearchResult(Struct, frozen=True):
    """The result of a search.

    draft        the proof; steps that could not be proved are open in it.
    interrupted  whether Ctrl-C ended the search.
    """

    draft: Draft
    interrupted: bool = False

    def open(self, step: str) -> dict[str, Refutation | None]:
        """List the unproved steps with their counterexamples. ``step`` is the id of the draft's root."""
        return {name: leaf.refuted for name, leaf in leaves(self.draft, step) if isinstance(leaf, OpenLeaf)}


def find_proof(
    theorem: ProofContext,
    prover: BudgetedProver,
    depth: int = 4,
    without: Set[Place] = frozenset(),
    step: str = "",
    watch: Callable[[str], None] = lambda _: None,
) -> SearchResult:
    """Search for a proof of the theorem. Its present proof is ignored, unless ``step`` is given.

    depth    how deep steps may nest; 0 for citations only.
    without  the places of facts that the proof must not cite.
    step     the id of a step in the theorem's present proof: search for a proof of that step instead.
    watch    called with the id of each step before the search for its citations starts.
    """
    citable = list_citable_facts(theorem.context, theorem.module.assumes)
    facts, at = [f for f in citable if f.hypothesis.place not in without], step or theorem.id
    search = _ProofSearch(theorem, prover, depth + level_below(at) - 1, facts, root=at, watch=watch)
    obligation = next(o for o in obligations_of_draft(theorem, OpenLeaf(), at) if o.omitted)
    prover.kept = _MINIMISATION_SHARE * prover.budget
    try:
        search.solve(obligation, level_below(at))
        prover.kept = 0.0
        search.minimise()
    except KeyboardInterrupt:
        return SearchResult(search.best, interrupted=True)
    return SearchResult(drop_unused_steps(search.draft, level_below(at)))


def _choose_citation_share(obligation: Obligation) -> float:
    """The share of the budget for citations, before strategies are tried."""
    goal, definitions = obligation.goal, obligation.definitions
    level = level_of(goal, definitions)
    if level is Level.CONSTANT:
        return _CONSTANT_GOAL_SHARE
    if level is Level.TEMPORAL:
        return 1.0
    whole = builtin("/\\", goal, *list_assumed_terms(obligation))
    used = worth_expanding(s for s in symbols_in(whole, definitions) if s in definitions)
    if "<" not in obligation.step.removesuffix("!<1>QED") and any(is_recursive(definitions[s]) for s in used):
        return _RETRY_SHARE  # if the strategies fail, the theorem itself gets the rest of the budget
    return _PRE_SPLIT_SHARE


class _ProofSearch(Struct, dict=True):
    """``root`` is the id of the proved theorem or step; ``best`` is the draft with the most proved leaves."""

    theorem: ProofContext
    prover: BudgetedProver
    depth: int
    facts: Sequence[Citable]
    root: str
    watch: Callable[[str], None]
    draft: Draft = OPEN
    best: Draft = OPEN

    @cached_property
    def _inferred(self) -> InferredInvariants:
        return InferredInvariants(self.theorem)

    def minimise(self) -> None:
        """Remove unused citations from each leaf while the budget lasts.

        A citation that one leaf does not need is usually unused in the next leaf too, so the first leaves get
        more of the budget.
        """
        todo = [
            (n, by) for n, by in leaves(self.draft, self.root) if isinstance(by, ByProof) and not by.minimal
        ]
        history = CitationHistory(self.prover)
        schemas = {f.name for f in self.facts if f.schema}
        for done, (name, leaf) in enumerate(todo):
            self.best = self.draft
            if not schemas.isdisjoint(leaf.facts):
                continue  # this leaf cites the steps that prove the premises of an induction rule
            left = 1 - self.prover.spent / self.prover.budget
            share = left / min(_MINIMISATION_DIVISOR, len(todo) - done)
            if share > 0 and (enough := self._read_premises(name, leaf)):
                self._put(name, history.shorten(enough, share).write_by(self.facts))

    def _read_premises(self, name: str, leaf: ByProof) -> SufficientPremises | None:
        """Convert a leaf's citations to premises; None if they are ambiguous or insufficient."""
        opened = replaced(self.draft, {name: OpenLeaf()}, self.root)
        now, then = (
            [o for o in obligations_of_draft(self.theorem, d, self.root) if o.step == name]
            for d in (self.draft, opened)
        )
        if len(now) != 1 or len(then) != 1:
            return None
        (cited,), (bare,) = now, then
        facts = {f.name: f.hypothesis for f in self.facts} | {h.name: h for h in bare.hidden}
        seen = {called(d, bare.names): d for d in bare.definitions if d in cited.visible}
        pragmas = tuple(f for f in leaf.facts if f in PRAGMAS)
        named = [facts.get(f) for f in leaf.facts if f not in PRAGMAS]
        selection = [a for a in (*named, *map(seen.get, leaf.definitions)) if a is not None]
        if len(selection) + len(pragmas) < len(leaf.facts) + len(leaf.definitions):
            return None
        with suppress(OutOfBudget):
            if (effort := self.prover.prove(cited, LONG)) is not None:
                bare = replace(strip_context(bare), backends=cited.backends)
                return SufficientPremises(bare, tuple(selection), effort, pragmas)
        return None

    def solve(self, obligation: Obligation, level: int) -> bool:
        """Search for a proof of an open leaf and put it into the draft; returns whether it is complete."""
        if level <= self.depth and self._construct(obligation, level):
            return True
        part = _choose_citation_share(obligation) if level <= self.depth else 1.0
        proved = self._cite(obligation, part=part, thorough=level > self.depth)
        if proved is not None:
            return proved
        if level > self.depth:
            # Instances of lemmas need no case split, so they may go one level beyond the limit.
            is_deepest = obligation.step != self.root and level == level_below(obligation.step)
            is_due = is_deepest and is_builtin(obligation.goal, "'")
            if is_due and self._reduce(obligation.step, obligation, level, (), {add_instances: _ANY}) == 0:
                return True
            return self._mark_open(obligation, "no citations were found that prove it")
        if self._reduce(obligation.step, obligation, level) == 0:
            return True
        if part < 1 and obligation.step == self.root:
            before, self.draft = self.draft, OpenLeaf()
            if self._cite(obligation, thorough=True):
                return True
            self.draft = before
        return self._mark_open(obligation, "no proof was found")

    def _construct(self, obligation: Obligation, level: int) -> bool:
        """Split, pick and construct, if the goal calls for that.  A failure leaves the draft as it was."""
        problem, before = Subgoal(self.theorem, obligation, self.facts, self.prover), self.draft
        with self.prover.limit_share(_CONSTANT_GOAL_SHARE), suppress(OutOfBudget):
            is_due = combines_witnesses(problem) and not all(problem.follow([obligation.goal]))
            if is_due and self._reduce(obligation.step, obligation, level, strategies=_CONSTRUCTIVE) == 0:
                return True
        self.draft = before
        return False

    def _cite(
        self, obligation: Obligation, share: float = 1.0, part: float = 1.0, thorough: bool = False
    ) -> bool | None:
        """Whether citations prove an open leaf; None if they do not, but a strategy may still prove it.

        share, part, thorough  how much of the budget to spend; see ``cite``.
        """
        self.watch(obligation.step)
        leaf = dict(leaves(self.draft, self.root))[obligation.step]
        if isinstance(leaf, OpenLeaf) and leaf.tried:
            return None
        try:
            found = cite(obligation, self.facts, self.prover, share=share, part=part, thorough=thorough)
        except OutOfBudget:
            return self._mark_open(obligation, "the budget was used up")
        if isinstance(found, Refutation):
            return self._mark_open(obligation, "there is a counterexample", found)
        if found is None:
            return None
        self._put(obligation.step, found.write_by(self.facts))
        return True

    def _reduce(
        self,
        at: str,
        obligation: Obligation,
        level: int,
        before: tuple[DraftStep, ...] = (),
        strategies: _Strategies = STRATEGIES,
    ) -> int | None:
        """Try the strategies until one proves the goal; otherwise keep the one with the fewest open leaves.

        Returns the number of open leaves, or None if no strategy applies.  The new steps are put into the
        proof of the step ``at``, after the steps ``before``, which have already reduced the goal to
        ``obligation``.
        """
        start, best = self.draft, self.draft
        fewest: int | None = None
        tried: list[StepsProof] = []
        problem = Subgoal(self.theorem, obligation, self.facts, self.prover, level, inferred=self._inferred)
        for strategy in (s for s, levels in strategies.items() if problem.goal_level in levels):
            try:
                for steps in strategy(problem):
                    if steps in tried:
                        continue
                    tried.append(steps)
                    self.draft = start
                    whole = StepsProof((*before, *steps.steps))
                    with self._limit_budget(strategy):
                        left = self._try(at, whole, level, len(before), strategies)
                    if left == 0:
                        return 0
                    if left is not None and (fewest is None or left < fewest):
                        best, fewest = self.draft, left
            except DiagnosticError:  # the goal cannot be expressed in first-order logic
                continue
            except OutOfBudget:
                break
        self.draft = best
        return fewest

    def _limit_budget(self, strategy: Strategy) -> AbstractContextManager[None]:
        """Cap the budget of a speculative strategy's attempt, so that later strategies can run."""
        if strategy not in _SPECULATIVE:
            return nullcontext()
        left = self.prover.budget - self.prover.kept - self.prover.spent
        return self.prover.limit_share(max(0.0, _SPECULATIVE_SHARE * left / self.prover.budget))

    def _try(self, at: str, steps: StepsProof, level: int, since: int, strategies: _Strategies) -> int | None:
        """Prove the steps of a reduction.

        Returns the number of open leaves, or None if the steps do not imply the goal.

        since  the number of leading steps that are already proved.
        """
        self._put(at, steps)
        try:
            made = obligations_of_draft(self.theorem, self.draft, self.root)
        except DiagnosticError:  # for example, a step uses a name that is not in scope
            return None
        inside = [o for o in made if o.omitted and o.step.startswith(f"{at}!")]
        goal = next(o for o in inside if o.step == f"{at}!<{level}>QED")
        leading = all(not s.label for s in steps.steps)  # these steps only change the goal or add facts
        if leading:
            essential = [o for o in inside if o is not goal]
        else:
            essential = [o for o in inside if o is goal or o.kind in ("suffices", "pick")]
        if not all(self.solve(o, self.depth + 1) for o in essential):
            return None  # the steps do not imply the goal
        if leading:
            done = tuple(s for s in steps_at(self.draft, self.root, at) if s.statement != "QED")
            if len(done) > _MAX_LEADING_STEPS:
                return None
            picked = all(s.keyword == "PICK" for s in done[since:])  # solvers skolemise, too
            if not picked and strategies is not _CONSTRUCTIVE:
                # a constant goal has just been tried in its form before SUFFICES
                share = _RETRY_SHARE if level_of(goal.goal, goal.definitions) is Level.CONSTANT else 1.0
                if (proved := self._cite(goal, share, _choose_citation_share(goal))) is not None:
                    return 0 if proved else 1
            return self._reduce(at, goal, level, done, strategies)
        left = 0
        for obligation in inside:
            if obligation not in essential:
                self.best = max(self.best, self.draft, key=self._score_leaves)
                left += not self.solve(obligation, level_below(obligation.step))
        return left

    def _mark_open(self, obligation: Obligation, why: str, refuted: Refutation | None = None) -> bool:
        """Mark a leaf as open, with the reason; a leaf that was replaced by steps keeps them."""
        if obligation.step in dict(leaves(self.draft, self.root)):
            self._put(obligation.step, OpenLeaf(why, refuted=refuted))
        return False

    def _put(self, step: str, proof: Draft) -> None:
        self.draft = replaced(self.draft, {step: proof}, self.root)

    def _score_leaves(self, draft: Draft) -> int:
        return sum(-1 if isinstance(leaf, OpenLeaf) else 1 for _, leaf in leaves(draft, self.root))
