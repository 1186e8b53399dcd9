"""Search for a counterexample to an obligation, and check it with the evaluator."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import partial
from itertools import islice
from typing import Final

from tlaverify.encodings.finite.circuit import FALSE, Lit
from tlaverify.encodings.finite.scope import Candidate, SearchBounds, Unknowns, formula_of
from tlaverify.encodings.finite.symbolic import TooLarge
from tlaverify.explain.counterexample.models import scopes_of_models
from tlaverify.explain.counterexample.skolemise import SkolemisedGoal, skolemise_goal
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.mentions import mentions_next, reached, reached_subterms, symbols_in
from tlaverify.kernel.meter import METER, Operation, charge
from tlaverify.kernel.rewrite import conjuncts, subterms
from tlaverify.kernel.sequent import New, Obligation, Sequent
from tlaverify.kernel.term import Apply, Bind, Binder, Kind, Level, Num, Symbol, Term, is_builtin
from tlaverify.kernel.work import OutOfWork, at_most
from tlaverify.models.evaluate.evaluate import OUT_OF_STEPS, Interpretation, truth
from tlaverify.models.evaluate.values import Undefined, Value, to_text
from tlaverify.obligations.formula import close, matrix
from tlaverify.obligations.replace import terms_of
from tlaverify.solvers.circuits import Solver
from tlaverify.solvers.schedule.calls import CallFailure, WorkerCall
from tlaverify.solvers.schedule.run import run_calls
from tlaverify.solvers.schedule.wire import without_hints
from tlaverify.solvers.schedule.worker_pool import WorkerPool

SCOPES: Final = (
    SearchBounds(2, 2),
    SearchBounds(2, 2, loose=True),
    SearchBounds(2, 2, descending=True),
    SearchBounds(0, 2),
    SearchBounds(2, 3),
    SearchBounds(3, 3),
)
"""The scopes that are searched, smallest first."""

_BUDGET: Final = 20_000_000
_MAX_GATES: Final = 600_000
"""Maximum conjunctions in one scope's circuit (about four seconds). The tests need 130,000."""
_MAX_STEPS: Final = 2_000_000
"""Step limit for collecting an obligation's terms. The tests need 2,048."""
_MAX_TRIES: Final = 10
_LARGEST_NUMERAL: Final = 24
"""A circuit has inputs for each number in its scope, so the scope does not grow to larger numerals."""
_DEEP_RECURSION: Final = 400
"""The depth of a last scope, for recursions on large numerals.  It comes last as it is often too large."""


@dataclass(frozen=True, slots=True)
class Counterexample:
    """Values for which all hypotheses of the obligation are TRUE and its goal is FALSE.

    The evaluator has confirmed this with all definitions expanded.  No ASSUME of the module is FALSE, whether
    it is cited or not: a model that an uncited ASSUME excludes is not a counterexample.

    undecided   the names of the uncited ASSUMEs whose truth the evaluator cannot determine.
    witnesses   values that the evaluator tries for quantifiers over infinite sets.
    descending  whether CHOOSE is the second choice operator of ``evaluate.Interpretation``.
    unused      the enclosing steps with an uncited assumption that is not TRUE.  The step itself may then be
                true, and only its proof lacks a citation.
    model       the meanings of operators, if they are those of a TLC model.
    """

    constants: Mapping[Symbol, Value]
    tables: Mapping[Symbol, Mapping[tuple[Value, ...], Value]]
    state: Mapping[Symbol, Value]
    next_state: Mapping[Symbol, Value]
    scope: SearchBounds
    undecided: tuple[str, ...] = ()
    witnesses: tuple[Value, ...] = ()
    descending: bool = False
    unused: tuple[str, ...] = ()
    model: Interpretation | None = None


def find_counterexample(
    obligation: Obligation,
    scopes: Sequence[SearchBounds] = SCOPES,
    budget: int = _BUDGET,
    candidates: int = 6,
    work: int = _MAX_GATES,
) -> Counterexample | None:
    """A confirmed counterexample with small sets, or None.

    budget      Z3's resource units for each query about a circuit.
    candidates  the number of further scopes to try, which are taken from models of the exact queries.
    work        the limit on conjunctions in a scope.  A scope that exceeds it is skipped, with all larger
                ones.
    """
    if obligation.omitted or obligation.refused or obligation.level is Level.TEMPORAL:
        return None
    try:
        with at_most(_MAX_STEPS, "look for a counterexample"):
            if _depends_on_all_next_states(obligation):
                return None
            found = _search(obligation, scopes, budget, candidates, work)
            own = obligation.unused_assumptions
            if found is None or not own:
                return found
            meaning = interpretation_of(found, obligation)
            broken = [
                h.name
                for h in own
                if not isinstance(h.statement, Term) or truth(h.statement, meaning) is not True
            ]
            if not broken:
                return found
            # a counterexample that satisfies the step's assumptions is more informative
            cited = replace(obligation, hypotheses=(*own, *obligation.hypotheses))
            better = _search(cited, scopes=scopes, budget=budget, candidates=0, work=work)
            return better or replace(found, unused=tuple(dict.fromkeys(broken)))
    except OutOfWork:
        return None


def find_in_worker(
    pool: WorkerPool,
    obligation: Obligation,
    scopes: Sequence[SearchBounds] = SCOPES,
    budget: int = _BUDGET,
    candidates: int = 6,
) -> Counterexample | None:
    """Like ``find_counterexample``, but a solver that crashes or fills the memory ends only a worker.

    Raises KeyboardInterrupt, and DiagnosticError for a defect of the search.
    """
    sent = replace(without_hints(obligation), rests_on=obligation.rests_on)  # ``statements`` needs that
    call = WorkerCall(_run_metered, partial(find_counterexample, sent, scopes, budget, candidates))
    results: list[tuple[Counterexample | None, int] | CallFailure] = []
    run_calls([call], pool, lambda _, result: results.append(result))
    if isinstance(result := results[0], CallFailure):
        if result.is_defect:
            message = f"the search for a counterexample has failed: {result.reason}"
            raise DiagnosticError([Diagnostic("internal", message)])
        return None
    found, spent = result
    charge(Operation.SOLVER_MICROSECOND, spent // Operation.SOLVER_MICROSECOND)
    return found


def _run_metered(search: Callable[[], Counterexample | None]) -> Iterator[tuple[Counterexample | None, int]]:
    """The result, and its work.  That counts for the budget of the main process."""
    began = METER.spent
    found = search()
    yield found, METER.spent - began


def _depends_on_all_next_states(obligation: Obligation) -> bool:
    """Whether temporal reasoning may apply a fact to every next state: ``~A`` gives ``~ENABLED A``.

    A counterexample has only one next state, so it does not show that such a fact holds.
    """
    if obligation.backends.isdisjoint(("ptl", "enabledaxioms")):
        return False
    facts = terms_of(h.statement for h in obligation.hypotheses if h.under <= Level.STATE)
    if not any(mentions_next(fact, obligation.definitions) for fact in facts):
        return False
    terms = terms_of((obligation.goal, *(h.statement for h in obligation.hypotheses)))
    return any(is_builtin(t, "ENABLED") for t in reached_subterms(terms, obligation.definitions))


def _search(
    obligation: Obligation, scopes: Sequence[SearchBounds], budget: int, candidates: int, work: int
) -> Counterexample | None:
    stated = statements(obligation)
    if stated is None:
        return None
    return _FiniteSearch(obligation, stated, extra=_assumptions(obligation), budget=budget, work=work).run(
        scopes, candidates
    )


_TOO_LARGE: Final = (TooLarge, OverflowError, RecursionError)


@dataclass(slots=True)
class _FiniteSearch:
    """The search for a counterexample, whether or not it satisfies uncited assumptions of enclosing steps.

    stated               the hypotheses as formulas.
    extra                uncited ASSUMEs of modules, by name.  None of them may be FALSE.
    budget, work         as for ``find_counterexample``.
    costly               the hypotheses whose evaluation has run out of steps.
    has_free_variables   whether a circuit has shown that the action does not determine a next value.
    """

    obligation: Obligation
    stated: list[Term]
    extra: list[tuple[str, Term]]
    budget: int
    work: int
    costly: set[Term] = field(default_factory=set)
    has_free_variables: bool = False

    def run(self, scopes: Sequence[SearchBounds], candidates: int) -> Counterexample | None:
        """The first counterexample in these scopes, in others that the obligation suggests, or in
        ``candidates`` scopes from models."""
        goal, definitions = self.obligation.goal, self.obligation.definitions
        parts = list(reached_subterms((*self.stated, goal), definitions))
        numerals = list(dict.fromkeys(t.value for t in parts if isinstance(t, Num)))
        chooses = any(isinstance(t, Bind) and t.binder is Binder.CHOOSE for t in parts)
        too_large: list[SearchBounds] = []
        for scope in self._list_small_scopes(scopes, numerals):
            if (scope.descending and not chooses) or any(_within(small, scope) for small in too_large):
                continue
            try:
                found = self._in_scope(SkolemisedGoal((), (), goal), scope)
            except _TOO_LARGE:
                too_large += [] if scope.free else [scope]
                found = None
            if found is not None:
                return found
        opened = skolemise_goal(goal, definitions)
        base = replace(scopes[0], free=2) if self.has_free_variables else scopes[0]
        for scope in islice(scopes_of_models(self.obligation, numerals, base), candidates):
            with suppress(*_TOO_LARGE):
                found = self._in_scope(opened, scope)
                if found is not None:
                    return found
        used = (definitions[t.op] for t in parts if isinstance(t, Apply) and t.op in definitions)
        may_be_deep = max(numerals, default=0) > _LARGEST_NUMERAL and any(d.recursive for d in used)
        if may_be_deep and scopes[0] not in too_large:
            with suppress(*_TOO_LARGE, OutOfWork):
                return self._in_scope(SkolemisedGoal((), (), goal), replace(scopes[0], depth=_DEEP_RECURSION))
        return None

    def _list_small_scopes(
        self, scopes: Sequence[SearchBounds], numerals: Sequence[int]
    ) -> Iterator[SearchBounds]:
        """The given scopes, and those that the obligation suggests.  The first shows the free variables."""
        yield scopes[0]
        if self.has_free_variables:
            yield from (replace(scopes[0], free=n) for n in (1, 2))
        wider = _scopes_of_numerals(numerals, scopes)
        yield from (*scopes[1:], *wider)
        if self.has_free_variables:
            yield from (replace(scope, free=2) for scope in wider)
        yield from self._scopes_of_orders(scopes)
        yield from self._scopes_of_bounds([*scopes, *wider])

    def _scopes_of_orders(self, scopes: Sequence[SearchBounds]) -> list[SearchBounds]:
        """A scope for assumptions such as ``Skew < Timeout``.

        In the others, a constant that ends an interval has the largest value, so no constant can exceed it.
        """
        facts = (part for fact in (*self.stated, *(t for _, t in self.extra)) for part in conjuncts(fact))
        constants: dict[Term, Symbol] = {
            Apply(s): s for s in self.obligation.declared if s.kind is Kind.CONSTANT and not s.arity
        }
        orders = (f.args for f in facts if is_builtin(f, "<") and all(a in constants for a in f.args))
        sizes = tuple({constants[smaller]: 1 for smaller, _ in orders}.items())
        naturals = max(3, *(scope.naturals for scope in scopes))
        return [replace(scopes[0], naturals=naturals, sizes=sizes)] if sizes else []

    def _scopes_of_bounds(self, scopes: Sequence[SearchBounds]) -> tuple[SearchBounds, ...]:
        """A scope for an uncited ASSUME such as ``Timeout >= 10``, which may exclude all the others."""
        wholes = reached((t for _, t in self.extra), self.obligation.definitions)
        numerals = [t.value for whole in wholes for t in subterms(whole) if isinstance(t, Num)]
        return _scopes_of_numerals(numerals, scopes)[:1]

    def _in_scope(self, opened: SkolemisedGoal, scope: SearchBounds) -> Counterexample | None:
        """Search one scope.  Raises one of ``_TOO_LARGE``."""
        obligation = self.obligation
        stated = (*self.stated, *opened.stated)
        assumed = [*stated, *(t for _, t in self.extra)]
        declared = (*obligation.declared, *opened.symbols)
        unknowns = Unknowns(
            declared,
            facts=assumed,
            goal=opened.goal,
            definitions=obligation.definitions,
            scope=scope,
            work=self.work,
        )
        self.has_free_variables |= unknowns.free_variables
        if not unknowns.free_sets and (scope.loose or scope.models == 0):
            return None
        asserted = [formula_of(unknowns, f).holds for f in stated]
        for _, t in self.extra:
            truth_of = formula_of(unknowns, t)
            asserted.append(-truth_of.fails if truth_of.holds == FALSE else truth_of.holds)
        asserted.append(formula_of(unknowns, opened.goal).fails)
        if FALSE in asserted:
            return None

        def read(true: frozenset[Lit]) -> tuple[Candidate, Candidate]:
            """Decode a model twice: with the Skolem constants, and with their values as witnesses instead."""
            found = unknowns.read(true)
            numbers = tuple(scope.numbers)
            constants = {s: v for s, v in found.constants.items() if s not in opened.symbols}
            own = tuple(v for s, v in found.constants.items() if s in opened.symbols)
            whole = replace(found, constants=constants, witnesses=own + numbers)
            return replace(found, witnesses=numbers), whole

        def good(true: frozenset[Lit]) -> bool:
            instance, candidate = read(true)
            if opened.symbols:  # a single instance is refuted faster than the whole goal
                meaning = interpretation_of(instance, obligation)
                if truth(opened.goal, meaning) is not False:
                    return False
                if any(truth(t, meaning) is not True for t in opened.stated):
                    return False
            meaning = interpretation_of(candidate, obligation)
            return self._confirms(candidate) and all(truth(t, meaning) is not False for _, t in self.extra)

        model = _confirmed_model(unknowns, Solver(unknowns.circuit, asserted, self.budget), good)
        return None if model is None else self._build_minimal_counterexample(read(model)[1], scope)

    def _confirms(self, candidate: Candidate | Counterexample) -> bool:
        """Whether the evaluator finds the goal FALSE and every hypothesis TRUE.

        Raises OutOfWork if it takes too many steps to evaluate the goal, or a hypothesis for the second time.
        Other values would take as long.
        """
        meaning = interpretation_of(candidate, self.obligation)
        value = truth(self.obligation.goal, meaning)
        if value == OUT_OF_STEPS:
            raise OutOfWork("the evaluation of the goal")
        if value is not False:
            return False
        for hypothesis in self.stated:
            value = truth(hypothesis, meaning)
            if value == OUT_OF_STEPS:
                if hypothesis in self.costly:
                    raise OutOfWork("the evaluation of a hypothesis")
                self.costly.add(hypothesis)
            if value is not True:
                return False
        return True

    def _build_minimal_counterexample(self, candidate: Candidate, scope: SearchBounds) -> Counterexample:
        """Build the counterexample, and undo each change of a variable that it does not need."""
        meaning = interpretation_of(candidate, self.obligation)
        found = Counterexample(
            candidate.constants,
            candidate.tables,
            candidate.state,
            candidate.next_state,
            scope,
            undecided=tuple(n for n, t in self.extra if isinstance(truth(t, meaning), Undefined)),
            witnesses=candidate.witnesses,
            descending=candidate.descending,
        )
        for variable, value in found.state.items():
            if found.next_state.get(variable, value) != value:
                fewer = replace(found, next_state={**found.next_state, variable: value})
                with suppress(OutOfWork):
                    if self._confirms(fewer):
                        found = fewer
        return found


def _within(small: SearchBounds, scope: SearchBounds) -> bool:
    """Whether ``scope`` contains ``small``.  If ``small`` is too large to search, so is ``scope``."""
    if not small.models:
        return not scope.models and small.naturals <= scope.naturals
    return small.models <= scope.models and small.naturals <= scope.naturals


def _scopes_of_numerals(numerals: Sequence[int], scopes: Sequence[SearchBounds]) -> tuple[SearchBounds, ...]:
    """Scopes with the numbers that the obligation mentions, if ``scopes`` do not contain them."""
    largest = max(numerals, default=0)
    most = max(s.naturals for s in scopes)
    if not most <= largest <= _LARGEST_NUMERAL:
        return ()
    return (replace(scopes[0], naturals=largest + 2), replace(scopes[0], models=0, naturals=largest + 2))


def statements(obligation: Obligation) -> list[Term] | None:
    """The hypotheses as formulas; None if one of them cannot be evaluated.

    ASSUME/PROVE facts that declare constants become universal formulas.  A fact that declares operators
    cannot be evaluated.  It is left out only if it is a theorem of the library, such as an induction
    principle, which holds in all interpretations.  An assumption or a lemma of that form may be false.
    """
    library = {fact.place for fact in obligation.rests_on if fact.kind == "trusted-library"}
    out: list[Term] = []
    for h in obligation.hypotheses:
        if isinstance(h.statement, Term):
            out.append(h.statement)
            continue
        closed = _close_sequent(h.statement)
        if closed is not None:
            out.append(closed)
        elif h.place not in library:
            return None
    return out


def _close_sequent(statement: Sequent) -> Term | None:
    """The sequent as a formula, if it declares only constants."""
    for e in statement.context:
        if isinstance(e, New) and (e.symbol.arity or e.symbol.kind is not Kind.CONSTANT):
            return None

    def hidden(symbol: Symbol) -> frozenset[Symbol]:
        return frozenset()  # the terms stay as they are, so no symbol is opaque

    schema = matrix(statement, lambda t: t, hidden)
    return None if schema is None or schema.operators else close(schema, hidden)


def _assumptions(obligation: Obligation) -> list[tuple[str, Term]]:
    """The modules' ASSUMEs that are not usable here, by name."""
    own = frozenset(obligation.declared)
    return [
        (h.name, h.statement)
        for h in obligation.uncited_assumptions
        if isinstance(h.statement, Term)
        and not own.isdisjoint(symbols_in(h.statement, obligation.definitions))
    ]


def _confirmed_model(
    unknowns: Unknowns, solver: Solver, good: Callable[[frozenset[Lit]], bool], is_retry: bool = False
) -> frozenset[Lit] | None:
    """Find a model that the evaluator confirms, preferring small sets in the state."""
    best: frozenset[Lit] | None = None
    too_few, enough, tries = -1, 0, _MAX_TRIES
    while tries and (best is None or too_few + 1 < enough):
        middle = (too_few + enough) // 2
        true = solver.model((), [] if best is None else [solver.at_most(middle, unknowns.sizes)])
        if true is None and best is None:
            return None
        if true is None:
            too_few = middle
            continue
        if not good(true):
            learnt = unknowns.learn(true)
            solver.require(learnt)
            if learnt:
                continue
            tries -= 1
            solver.exclude(true)
            true = solver.minimised(true, unknowns.memberships)
            if not good(true):
                continue
        number = sum(i in true for i in unknowns.sizes)
        if best is None or number < enough:
            best, enough = true, number
    if best is None:
        if is_retry or not unknowns.as_model_values:
            return None
        # The solver may stick to NULL = 3, although the evaluator cannot compare that with a record.
        solver.require(unknowns.as_model_values)
        return _confirmed_model(unknowns, solver, good, is_retry=True)
    small = solver.minimised(best, [*unknowns.sizes, *unknowns.memberships])
    return small if good(small) else best


def interpretation_of(found: Candidate | Counterexample, obligation: Obligation) -> Interpretation:
    constants: dict[Symbol, Value | Callable[[tuple[Value, ...]], Value | Undefined]] = dict(found.constants)
    for symbol, table in found.tables.items():
        constants[symbol] = _lookup(symbol, table)
    if isinstance(found, Counterexample) and (model := found.model) is not None:
        return replace(
            model,
            constants={**model.constants, **constants},
            state=found.state,
            next_state=found.next_state,
            witnesses=found.witnesses,
        )
    return Interpretation(
        constants,
        found.state,
        found.next_state,
        obligation.definitions,
        found.descending,
        witnesses=found.witnesses,
    )


def _lookup(
    symbol: Symbol, table: Mapping[tuple[Value, ...], Value]
) -> Callable[[tuple[Value, ...]], Value | Undefined]:
    def call(args: tuple[Value, ...]) -> Value | Undefined:
        value = table.get(args)
        return Undefined(f"{symbol.name}({', '.join(map(to_text, args))})") if value is None else value

    return call
