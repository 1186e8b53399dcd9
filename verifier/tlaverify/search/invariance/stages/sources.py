"""The one list of all that is tried for a goal: the first attempts, and then the engines that take turns."""

from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from typing import Final

from tlaverify.induction.engine.turns import Cost
from tlaverify.induction.table.tactics.order import ORDER
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.term import Level, conjunction
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.traces.walks import Walks
from tlaverify.search.infer.grammar.grammar import SOURCES as ATOM_SOURCES
from tlaverify.search.infer.learn.strategy import STRATEGIES
from tlaverify.search.infer.learn.written import list_true_definitions
from tlaverify.search.infer.mining import walks
from tlaverify.search.invariance.candidates import select_predicates
from tlaverify.search.invariance.proposal import Proposals, Wait
from tlaverify.search.invariance.stages.from_cells import CELLS, propose_from_cells, propose_holding
from tlaverify.search.invariance.stages.from_ic3 import propose_by_ic3
from tlaverify.search.invariance.stages.mined import propose_mined
from tlaverify.search.invariance.stages.state import LEARNER, MINING, InferenceRun
from tlaverify.search.invariance.stages.table import propose_hard_goals, propose_inductive_goals
from tlaverify.search.invariance.stages.with_lemmas import propose_after_long_search, take_turn
from tlaverify.search.invariance.stages.without_search import propose_no_lemmas, propose_own_predicates
from tlaverify.search.invariance.turns import Engine, LemmaSource

_FEW_GOALS: Final = 2
"""A property and its types.  For more goals, ``cells`` tries the same predicates at less cost."""

type _Propose = Callable[[InferenceRun], Proposals[None]]


def _propose_hints(run: InferenceRun) -> Proposals[None]:
    """The learners get the hints, too.  But circuits cannot express all of them, and may misjudge others."""
    # Each goal would fail at the types.  Mining has its own.
    if run.has_open_types and run.has_many_slow_goals:
        return
    if hints := run.problem.additions.hints:
        yield Wait(Cost.WRITTEN)
        run.on_status("trying the hints")
        yield from select_predicates(run.problem, hints)


def _await_invariants(run: InferenceRun) -> Proposals[None]:
    """A property about steps that needs lemmas often finds them among the model's invariants."""
    if run.problem.steps:
        yield Wait(Cost.LONG_SEARCH)


def _propose_proof_predicates(run: InferenceRun) -> Proposals[None]:
    """A true state predicate that nothing uses, not even as a constraint, is probably meant for a proof."""
    problem = run.problem
    system = problem.system
    used = symbols_in(conjunction([system.specification, problem.goal, *problem.related]), system.definitions)
    unused = {s for s in system.own if not s.arity and s.level is Level.STATE and s not in used}
    if (model := run.shared.context.subject.model) is not None:
        unused = {symbol for symbol in unused if symbol.name not in model.configuration.named("constraints")}
    if not unused or len(problem.related) > _FEW_GOALS:
        return
    yield Wait(Cost.WRITTEN)
    true = []
    with suppress(NotExplored):
        true = list_true_definitions(run.get_small_space().get_instances(problem))
    if any(term.op in unused for term in true):
        yield from propose_own_predicates(run)
        run.ended["own-predicates"] = len(run.shared.proved.lemmas)


def _propose_for_quorums(run: InferenceRun) -> Proposals[None]:
    yield Wait(Cost.WRITTEN)
    applies = False
    with suppress(NotExplored):
        applies = STRATEGIES["quorum-sequences"].applies(run.problem)
    if applies:
        yield from take_turn(run, "quorum-sequences", first=True)


def _check_walks(walk: Callable[[InferenceRun], Iterable[Walks]], cost: float | None = None) -> _Propose:
    """A source that proposes nothing.  It reaches states for other constants, once for all goals."""

    def check(run: InferenceRun) -> Proposals[None]:
        if cost is not None:
            yield Wait(cost)
        run.add_walks(walk)
        run.check_walks()

    return check


def _walk_other_constants(run: InferenceRun) -> Iterator[Walks]:
    if mine := run.find_mine():
        yield from mine.evidence
    yield from walks.walk_larger_instance(run.problem, *walks.LARGEST, walks.BRIEF_SHARE)
    uneven = list(walks.walk_uneven_instances(run.problem))
    yield from uneven
    if uneven and run.problem.model:
        yield from walks.search_symbolically(run.problem, uneven[0].instance, run.prover)


def _explore_one_more_process(run: InferenceRun) -> Iterable[Walks]:
    return () if run.is_large else walks.explore_one_more_process(run.problem)


SOURCES: Final[dict[str, _Propose]] = {
    "no-lemmas": propose_no_lemmas,
    "table": propose_inductive_goals,
    "hints": _propose_hints,
    "corner-cases": _check_walks(lambda run: walks.walk_corner_cases(run.problem)),
    "other-invariants": _await_invariants,
    "ic3": propose_by_ic3,
    "proof-predicates": _propose_proof_predicates,
    "own-predicates": propose_own_predicates,
    "quorum-sequences": _propose_for_quorums,
    "constants-from-numerals": _check_walks(
        lambda run: walks.walk_to_numerals(run.problem, run.budget), Cost.WRITTEN
    ),
    "other-constants": _check_walks(_walk_other_constants, Cost.FALLBACK),
    CELLS: propose_from_cells,
    MINING: propose_mined,
    "holding": propose_holding,
    LEARNER: lambda run: take_turn(run, LEARNER, first=True),
    "hard-table": propose_hard_goals,
    "one-more-process": _check_walks(_explore_one_more_process, Cost.FALLBACK),
    "long-search": propose_after_long_search,
}
"""``--trace`` records them by these names."""

FIRST_ATTEMPTS: Final = {
    "first attempts": ("no-lemmas", "table", "hints", "corner-cases", "other-invariants", "proof-predicates")
}
ENGINES: Final = {
    "ic3": ("ic3",),
    "quorums": ("quorum-sequences",),
    "walks": ("constants-from-numerals", "other-constants", "one-more-process"),
    "special": (
        CELLS,
        MINING,
        "holding",
        "own-predicates",
        LEARNER,
        CELLS,
        MINING,
        "holding",
        "hard-table",
        "long-search",
    ),
}
"""The sources of each engine.  One that comes again is skipped unless lemmas were proved since it ended."""
_QUORUM_SHARE: Final = 6.0
"""That learner seldom applies, but then needs some twenty seconds for a goal.  The goals divide this."""
QUICK_ATTEMPTS: Final = {"quick attempts": ("hints", MINING)}
"""What ``verify prove`` tries briefly before its own strategies."""
_FOR_STEPS: Final = frozenset(
    (
        "no-lemmas",
        "hints",
        "corner-cases",
        "other-invariants",
        "ic3",
        "proof-predicates",
        "quorum-sequences",
        "own-predicates",
        LEARNER,
        "long-search",
    )
)
"""The sources that can also prove a property of steps."""


def start_engine(run: InferenceRun, names: Iterable[str]) -> Engine:
    share = max(1.0, _QUORUM_SHARE / max(1, len(run.problem.related)))
    for name in names:
        if (name in _FOR_STEPS or not run.problem.steps) and run.ended.get(name) != len(
            run.shared.proved.lemmas
        ):
            yield LemmaSource(name, SOURCES[name](run), share if name == "quorum-sequences" else 1.0)
            run.ended[name] = len(run.shared.proved.lemmas)


def list_traced_names() -> list[str]:
    """All that ``--without`` can switch off: the sources, the tactics for cells, and the learners' atoms."""
    return [*SOURCES, *(method.run.__name__ for method in ORDER), *(f"atoms:{name}" for name in ATOM_SOURCES)]
