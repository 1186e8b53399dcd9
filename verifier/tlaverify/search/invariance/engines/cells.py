"""Find an invariant that is inductive for fixed constants before the prover sees any of it."""

from collections.abc import Sequence
from contextlib import suppress
from itertools import chain
from typing import Final

from tlaverify.induction.engine.turns import Cost, get_seconds_spent, suspend_checkpoints
from tlaverify.induction.finite.problem import TOO_LARGE
from tlaverify.induction.graph.facts.operators import find_uses
from tlaverify.induction.problem.families import guess_facts_for_lemmas
from tlaverify.induction.problem.types import Typing
from tlaverify.induction.question.types import TypeChoice
from tlaverify.kernel.mentions import reached_subterms
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term, builtin, conjunction, is_builtin, ref
from tlaverify.search.infer.clauses.lemma import Lemma
from tlaverify.search.infer.learn.proof_graph import LemmaProposal
from tlaverify.search.infer.mining.finite_sets import list_finite_sets
from tlaverify.search.infer.mining.mine import MANY_VARIABLES, Mine, add_positions
from tlaverify.search.infer.mining.oracles import CircuitOracle
from tlaverify.search.infer.mining.support import OutOfTime, Supply, Support, SupportSearch
from tlaverify.search.infer.mining.types import make_candidates
from tlaverify.search.invariance.engine import Guess, Guesses, LemmaEngine, Paused, repeat_with_new_lemmas
from tlaverify.search.invariance.engines.few_types import guess_with_own_types
from tlaverify.search.invariance.evidence import CircuitSupport
from tlaverify.search.invariance.goal import OpenGoal
from tlaverify.search.invariance.outcome import Synthesised

_SECONDS: Final = 4.0
"""After so many nominal seconds with one supply, a goal gets no further guess from it."""
_SLICE: Final = 1.0
"""The nominal seconds of a supply's first turn.  If it has the lemmas, it mostly needs less."""
_MAX_REJECTIONS: Final = 2
"""The next choice of lemmas is mostly as hard to prove as the last one."""


class CellsEngine(LemmaEngine):
    """``supplies`` are tried in their order.  Each has costlier candidates than the one before."""

    def __init__(self, goal: OpenGoal, supplies: Sequence[Supply]) -> None:
        self._goal: Final = goal
        self._supplies: Final = supplies
        self._rejections = 0
        self._stable: Guess | None = None
        """The first guess that has resisted the table's first passes, although no instance refutes it."""

    def search(self) -> Guesses[None]:
        problem = self._goal.problem
        if problem.model is not None and not problem.steps:  # without a model, the walks are poor evidence
            yield from repeat_with_new_lemmas(self._goal.proved, self._search_once)

    def _search_once(self) -> Guesses[None]:
        goal = self._goal
        system = goal.problem.system
        # Small goals go first, because the others often need them as lemmas.
        share = len(system.find_variables(goal.problem.searched)) / max(1, len(system.variables))
        self._rejections = 0
        with suppress(*TOO_LARGE):
            for supply in self._supplies:
                paused = Paused(delay=share if supply is Supply.NOTHING else share + Cost.SEARCH)
                yield paused
                goal.show_status("choosing lemmas for fixed constants")
                with suspend_checkpoints():
                    search = _find_search(goal)
                if search is None:
                    return
                yield from self._use_supply(search, supply, paused)
        if (stable := self._stable) is not None:
            self._stable = None
            yield Paused(Cost.FALLBACK)
            yield replace(stable, budget=Cost.FALLBACK, is_stable=True)

    def _use_supply(self, search: CircuitSupport, supply: Supply, paused: Paused) -> Guesses[None]:
        goal = self._goal
        for walks in search.mine.evidence:
            walks.check(goal.problem.goal)
        limit = _SECONDS * max(1, goal.budget)
        spent = 0.0
        while True:
            began = get_seconds_spent() - search.preparation
            # The slices grow, because each begins with the rows of the one before.
            search.deadline = began + min(limit - spent, max(_SLICE, spent))
            with suppress(OutOfTime), suspend_checkpoints():
                if not _has_hard_types(goal, search):
                    yield from self._revise_until_proved(search, supply)
                if _has_hard_types(goal, search):
                    yield from _guess_without_hard_types(goal, search, supply)
                return
            spent += get_seconds_spent() - search.preparation - began
            if spent >= limit:
                return
            yield paused

    def _revise_until_proved(self, search: CircuitSupport, supply: Supply) -> Guesses[None]:
        goal = self._goal
        model = goal.proved
        while self._rejections < _MAX_REJECTIONS * goal.budget:
            typing = goal.types.whole or _choose_types(goal, search)
            rows = [*goal.list_rows(goal.problem.searched), typing.formula]
            if not search.banned.isdisjoint([goal.problem.searched, *rows]):
                return
            proved = list(dict.fromkeys([*filter(model.find, rows), *model.statements]))
            if (support := search.find_support(rows, proved, supply)) is None:
                return
            if rejected := (yield from self._guess(search, typing, support)):
                search.banned.add(rejected)
                self._rejections += 1

    def _guess(self, search: CircuitSupport, typing: Typing, support: Support) -> Guesses[Term | None]:
        """Returns the row that the table has rejected; None if a further instance shows why."""
        goal = self._goal
        claim = goal.problem.searched
        wrap = goal.proved.whole.wrap_predicate
        used = dict.fromkeys(chain(goal.list_rows(claim), *support.values()))
        formulas = [formula for formula in used if formula not in (claim, typing.formula)]
        needs: dict[Lemma | None, tuple[Lemma, ...]] = {
            None if row == claim else wrap(row): tuple(wrap(premise) for premise in own if premise != claim)
            for row, own in support.items()
            if own or row != typing.formula
        }
        alone = frozenset(wrap(row) for row, own in support.items() if claim not in own)
        families = guess_facts_for_lemmas([walks.instance for walks in search.mine.evidence], formulas)
        guess = Guess(
            replace(goal.problem, typing=typing),
            LemmaProposal(tuple(map(wrap, formulas)), needs, families=families, without_goal=alone),
            Cost.PROOF,
            may_imply=bool(formulas) and search.oracle.implies([typing.formula, *formulas], claim),
            locate=True,
            restate=add_positions,
            annotate=_mark_inductive,
        )
        rejection = yield guess
        rows = {rejection.proof.lemmas[wrap(formula)].name: formula for formula in formulas}
        rows[rejection.proof.types.name] = typing.formula
        rejected = rows.get(rejection.failed.conjunct, claim) if rejection.failed else claim
        if rejected == claim and (finite := list_finite_sets(goal.problem, search.mine)):
            yield Guess(guess.problem, [*dict.fromkeys([*formulas, *finite])], Cost.PROOF, locate=True)
        earlier = self._stable
        self._stable = earlier or guess  # the next instance may be too large
        if _fails_in_further_instance(search, support):
            self._stable = earlier
            return None
        if goal.evidence.add_refuting_instance(rejection):
            self._stable = earlier
            search.oracle.add_instance()
            return None
        return rejected


def _mark_inductive(result: Synthesised) -> Synthesised:
    return replace(result, inductive=True, extent="with small numbers and short sequences")


def _find_search(goal: OpenGoal) -> CircuitSupport | None:
    """None if the model has no circuit.  Raises one of TOO_LARGE when it finds that out."""
    evidence = goal.evidence
    problem = goal.problem
    if evidence.support is None and problem.typing.missing is None and (mine := goal.find_mine()):
        typing = goal.types.whole
        if typing is None:
            typing = _begin_choice(goal, mine).read(problem.typing, problem.system)
            typing = typing.widen(problem.system.definitions, below=True)
        evidence.support = SupportSearch(mine, CircuitOracle(mine, typing.types))
        evidence.support.oracle.add_instance()
    return evidence.support if evidence.support and evidence.support.oracle.circuits else None


def _guess_without_hard_types(goal: OpenGoal, search: CircuitSupport, supply: Supply) -> Guesses[None]:
    """The circuit assumes all types, but a proof mostly needs only those of the variables in its rows."""
    claim = goal.problem.searched
    if supply is Supply.NOTHING and _needs_no_lemma(goal, search):
        yield from guess_with_own_types(goal)
    # Without types, a failure of the table costs more than the circuits of the other instances.
    while support := search.find_support([claim], goal.proved.statements, supply):
        if not (lemmas := search.list_rows([claim], support)[1:]):
            return
        usable = len(search.oracle.circuits)
        try:
            if _fails_in_further_instance(search, support):
                continue
        except TOO_LARGE:  # the test is optional, and the other goals still need the first circuits
            del search.oracle.circuits[usable:]
        yield from guess_with_own_types(goal, lemmas, may_read_all=supply is not Supply.NOTHING)
        return


def _fails_in_further_instance(search: CircuitSupport, support: Support) -> bool:
    """Make the oracle stricter until it shows that the lemmas have sufficed by chance."""
    while search.oracle.tighten():  # the next instance may still have the same switches
        if any(search.find_core(own, row) is None for row, own in support.items()):
            return True
    return False


def _has_hard_types(goal: OpenGoal, search: CircuitSupport) -> bool:
    """Whether the types of all variables would take the prover longer than any goal, or may be false."""
    if goal.types.whole is not None:
        return False
    system = goal.problem.system
    parts = reached_subterms(search.oracle.types.values(), system.own)
    has_partial_functions = any(is_builtin(t, "UNION") for t in parts)
    if has_partial_functions or (goal.is_large and find_uses(system.next, system)):
        return True
    types = _choose_types(goal, search).formula
    if not search.is_allowed(types):
        return True
    written = filter(search.admit, search.mine.written)
    return len(system.variables) > MANY_VARIABLES and search.find_core([*written], types) is None


def _needs_no_lemma(goal: OpenGoal, search: CircuitSupport) -> bool:
    """Whether the goal has no counterexample, or only one whose step has no value."""
    claim = goal.problem.searched
    return not search.mine.can_break(claim, search.oracle.find_counterexamples([], claim))


def _begin_choice(goal: OpenGoal, mine: Mine) -> TypeChoice:
    """A type that was read from the first states may lack the values of a deep walk."""
    given = goal.problem.typing
    choice = TypeChoice.begin_with(given, make_candidates(mine, given.plain))
    while false := [formula for formula in choice.formulas if not mine.is_true(formula)]:
        choice.replace_false(false)
    return choice


def _choose_types(goal: OpenGoal, search: CircuitSupport) -> Typing:
    """Widen each type that needs a lemma.  A goal that depends on its bounds gets them as a lemma."""
    system = goal.problem.system
    choice = _begin_choice(goal, search.mine)
    choice.replace_intervals(system)
    while True:
        typing = choice.read(goal.problem.typing, system)
        widest = search.oracle.types
        narrow = (f.formula for f in choice.facts if typing.types[f.variable] != widest[f.variable])
        if not (lost := [fact for fact in narrow if search.find_core([typing.formula], fact) is None]):
            return _prefer_written_types(typing, search.mine)
        choice.replace_false(lost)


def _prefer_written_types(typing: Typing, mine: Mine) -> Typing:
    r"""The user's ``log \in [1..n -> S]`` is easier to prove than our guess that it is a sequence."""
    facts: dict[Term, Term] = {ref(v): builtin("\\in", ref(v), t) for v, t in typing.types.items()}
    functions = (f for f in mine.written if is_builtin(f, "\\in") and is_builtin(f.args[1], "[->]"))
    written = {
        f.args[0]: f for f in functions if f.args[0] in facts and mine.system.find_variables(f.args[1])
    }
    if not written:
        return typing
    return replace(typing, formula=conjunction([*(facts | written).values(), *typing.facts]), name="")
