"""Search for a counterexample to an obligation, and check it with the evaluator."""

import pickle
from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import partial
from itertools import islice
from typing import Final

from msgspec import Struct, field
from msgspec.structs import asdict

from tlaverify.encodings.finite.circuit import FALSE, Assignment, Lit
from tlaverify.encodings.finite.scope import Candidate, SearchBounds, Unknowns
from tlaverify.encodings.finite.symbolic import TooLarge
from tlaverify.explain.counterexample.models import list_model_sizes
from tlaverify.explain.counterexample.skolemise import SkolemisedGoal, skolemise_goal
from tlaverify.kernel.diagnostic import error_at
from tlaverify.kernel.mentions import mentions_next, reached_subterms, symbols_in
from tlaverify.kernel.meter import METER, Operation, charge
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.sequent import New, Obligation, Sequent
from tlaverify.kernel.shapes import is_choose, is_declared
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Kind, Level, Num, Symbol, Term, is_builtin, is_builtin_of, ref
from tlaverify.kernel.work import OutOfWork, at_most
from tlaverify.models.evaluate.evaluate import OUT_OF_STEPS, Interpretation, truth
from tlaverify.models.evaluate.values import Undefined, Value, to_text
from tlaverify.obligations.formula import close, matrix
from tlaverify.obligations.replace import terms_of
from tlaverify.solvers.circuit_search import CircuitSearch, Core, NoAnswer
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

_INTEGER_BUDGET: Final = 0.015
"""The share of a cell's budget for a query with integers.  A nonlinear one uses it in half a second."""
_MAX_GATES: Final = 600_000
"""Maximum conjunctions in one scope's circuit (about four seconds). The tests need 130,000."""
_MAX_STEPS: Final = 2_000_000
"""Step limit for collecting an obligation's terms. The tests need 2,048."""
_MAX_TRIES: Final = 10
_MAX_MODELS: Final = 2
"""So many models of the query with sorts may suggest a scope."""
_MAX_ELEMENTS: Final = 7
"""Of a constant set or a sequence.  The circuit of a set of subsets doubles with each element."""
_MAX_LARGE_NUMERALS: Final = 4
"""Each adds three numbers to every listed domain."""
_LARGEST_INTERVAL: Final = 64
_LARGEST_NUMERAL: Final = 24
"""A circuit has inputs for each number in its scope, so the scope does not grow to larger numerals."""
_DEEP_RECURSION: Final = 400
"""The depth of a last scope, for recursions on large numerals.  It comes last as it is often too large."""


class Counterexample(Candidate, frozen=True):
    """Values for which all hypotheses of the obligation are TRUE and its goal is FALSE.

    The evaluator has confirmed this with all definitions expanded.  No ASSUME of the module is FALSE, whether
    it is cited or not: a model that an uncited ASSUME excludes is not a counterexample.

    undecided   the names of the uncited ASSUMEs whose truth the evaluator cannot determine.
    unused      the enclosing steps with an uncited assumption that is not TRUE.  The step itself may then be
                true, and only its proof lacks a citation.
    model       the meanings of operators, if they are those of a TLC model.
    """

    undecided: tuple[str, ...] = ()
    unused: tuple[str, ...] = ()
    model: Interpretation | None = None


def find_counterexample(
    obligation: Obligation, scopes: Sequence[SearchBounds] = SCOPES, is_wide: bool = True
) -> Counterexample | None:
    """A confirmed counterexample with small sets, or None.

    is_wide  whether to go on with larger sets, longer sequences and all integers.

    A scope that exceeds ``_MAX_GATES`` is skipped, with all larger ones.
    """
    if obligation.omitted or obligation.refused or obligation.level is Level.TEMPORAL:
        return None
    try:
        with at_most(_MAX_STEPS, "look for a counterexample"):
            if _depends_on_all_next_states(obligation):
                return None
            found = _search(obligation, scopes, is_wide)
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
            better = _search(cited, scopes, is_wide=False)
            return better or replace(found, unused=tuple(dict.fromkeys(broken)))
    except OutOfWork:
        return None


def find_in_worker(
    pool: WorkerPool, obligation: Obligation, scopes: Sequence[SearchBounds] = SCOPES, is_wide: bool = True
) -> Counterexample | None:
    """Like ``find_counterexample``, but a solver that crashes or fills the memory ends only a worker.

    Raises KeyboardInterrupt, and DiagnosticError for a defect of the search.
    """
    sent = replace(without_hints(obligation), rests_on=obligation.rests_on)  # ``statements`` needs that
    call = WorkerCall(_run_metered, partial(find_counterexample, sent, scopes, is_wide))
    results: list[tuple[Counterexample | None, bool, int] | CallFailure] = []
    run_calls([call], pool, lambda _, result: results.append(result))
    if isinstance(result := results[0], CallFailure):
        if result.is_defect:
            message = f"the search for a counterexample has failed: {result.reason}"
            raise error_at("internal", message)
        return None
    found, is_intact, spent = result
    if not is_intact:  # the worker has shown that this search ends well
        return find_counterexample(obligation, scopes, is_wide)
    charge(Operation.SOLVER_MICROSECOND, spent // Operation.SOLVER_MICROSECOND)
    return found


def _run_metered(
    search: Callable[[], Counterexample | None],
) -> Iterator[tuple[Counterexample | None, bool, int]]:
    """The result, whether it survives pickling, and the work.  That counts for the main process's budget."""
    began = METER.spent
    found = search()
    # Of a value such as ``{n \in Nat : n > 0}``, another process receives only the text.
    values = [*found.constants.values(), *found.state.values(), *found.next_state.values()] if found else []
    yield found, pickle.loads(pickle.dumps(values)) == values, METER.spent - began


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


def _search(obligation: Obligation, scopes: Sequence[SearchBounds], is_wide: bool) -> Counterexample | None:
    stated = statements(obligation)
    if stated is None:
        return None
    return _FiniteSearch(obligation, stated, _assumptions(obligation)).run(scopes, is_wide)


_TOO_LARGE: Final = (TooLarge, OverflowError, RecursionError)


class _FiniteSearch(Struct):
    """The search for a counterexample, whether or not it satisfies uncited assumptions of enclosing steps.

    stated               the hypotheses as formulas.
    extra                uncited ASSUMEs of modules, by name.  None of them may be FALSE.
    costly               the hypotheses whose evaluation has run out of steps.
    has_free_variables   whether a circuit has shown that the action does not determine a next value.
    """

    obligation: Obligation
    stated: list[Term]
    extra: list[tuple[str, Term]]
    costly: set[Term] = field(default_factory=set)
    has_free_variables: bool = False

    def run(self, scopes: Sequence[SearchBounds], is_wide: bool) -> Counterexample | None:
        """The first counterexample in these scopes, or in others that the obligation suggests."""
        goal, definitions = self.obligation.goal, self.obligation.definitions
        parts = list(reached_subterms((*self.stated, goal), definitions))
        numerals = list(dict.fromkeys(t.value for t in parts if isinstance(t, Num)))
        chooses = any(is_choose(t) for t in parts)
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
        for scope in self._list_wide_scopes(base, opened, parts) if is_wide else ():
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

    def _list_wide_scopes(
        self, base: SearchBounds, opened: SkolemisedGoal, parts: Sequence[Term]
    ) -> Iterator[SearchBounds]:
        """The sizes in models, all integers, and large numerals.  ``parts`` are the obligation's terms."""
        larger = (sizes for sizes in list_model_sizes(self.obligation) if set(sizes.values()) - {base.models})
        for sizes in islice(larger, _MAX_MODELS):
            yield replace(base, sizes=tuple((s, min(n, _MAX_ELEMENTS)) for s, n in sizes.items()))
        # ``Len(q) < 4`` needs four elements, and ``f[4]`` four arguments.
        small = max((t.value for t in parts if isinstance(t, Num) and t.value <= _MAX_ELEMENTS), default=0)
        longest = max(base.longest, small) + 1
        wide = replace(base, naturals=longest + 1, longest=longest, unbounded=True)
        if any(isinstance(t, Num) or is_builtin_of(t, ("Nat", "Int", "Seq")) for t in parts):
            yield wide
        elif opened.symbols:  # without its quantifiers, the goal may show an action
            yield base
        # Each ``NEW a \in S`` may need an element of its own.
        facts = (part for fact in (*self.stated, *opened.stated) for part in conjuncts(fact))
        named = Counter(fact.args[1] for fact in facts if is_builtin(fact, "\\in"))
        many = {s: named[ref(s)] for s in self.obligation.declared if named[ref(s)] > base.models}
        if many or any(is_builtin(t, "..") for t in parts):
            yield replace(wide, loose=True, sizes=tuple((s, min(n, _MAX_ELEMENTS)) for s, n in many.items()))
        # The arguments of operators, the values of untyped constants and the elements of an interval are
        # listed, so they need the numbers next to a large numeral.
        large = sorted({t.value for t in parts if isinstance(t, Num) and t.value > _MAX_ELEMENTS})
        if large := large[:_MAX_LARGE_NUMERALS]:
            yield (near := replace(base, numbers=tuple(n + d for n in large for d in (-1, 0, 1))))
            bounds = (t.args[1] for t in parts if is_builtin(t, ".."))
            ends = [end.op for end in bounds if is_declared(end)]
            if ends and large[0] < _LARGEST_INTERVAL:
                yield replace(near, sizes=tuple((end, large[0] + 1) for end in dict.fromkeys(ends)))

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
            work=_MAX_GATES,
        )
        self.has_free_variables |= unknowns.free_variables
        if not unknowns.free_sets and (scope.loose or scope.models == 0):
            return None
        asserted = [unknowns.ground(f).holds for f in stated]
        for _, t in self.extra:
            truth_of = unknowns.ground(t)
            asserted.append(-truth_of.fails if truth_of.holds == FALSE else truth_of.holds)
        asserted.append(unknowns.ground(opened.goal).fails)
        if FALSE in asserted:
            return None
        search = CircuitSearch(unknowns.grounder, _INTEGER_BUDGET if scope.unbounded else None)
        search.solver.require(*asserted)

        def confirm(model: Assignment) -> Candidate | None:
            """The model's values.  Those of the Skolem constants become witnesses."""
            found = replace(unknowns.read(model), witnesses=search.read_witnesses(model))
            if opened.symbols:  # a single instance is refuted faster than the whole goal
                meaning = interpretation_of(found, obligation)
                if truth(opened.goal, meaning) is not False:
                    return None
                if any(truth(t, meaning) is not True for t in opened.stated):
                    return None
            constants = {s: v for s, v in found.constants.items() if s not in opened.symbols}
            own = (v for s, v in found.constants.items() if s in opened.symbols)
            candidate = replace(found, constants=constants, witnesses=(*own, *found.witnesses))
            meaning = interpretation_of(candidate, obligation)
            if self._confirms(candidate) and all(truth(t, meaning) is not False for _, t in self.extra):
                return candidate
            return None

        found = _find_smallest(search, unknowns, confirm)
        return None if found is None else self._build_minimal_counterexample(found)

    def _confirms(self, candidate: Candidate) -> bool:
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

    def _build_minimal_counterexample(self, candidate: Candidate) -> Counterexample:
        """Build the counterexample, and undo each change of a variable that it does not need."""
        meaning = interpretation_of(candidate, self.obligation)
        undecided = tuple(name for name, t in self.extra if isinstance(truth(t, meaning), Undefined))
        found = Counterexample(**asdict(candidate), undecided=undecided)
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
        closed = as_formula(h.statement)
        if closed is not None:
            out.append(closed)
        elif h.place not in library:
            return None
    return out


def as_formula(statement: Term | Sequent) -> Term | None:
    """The statement as a formula; None for a sequent that declares more than constants."""
    if isinstance(statement, Term):
        return statement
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


def _find_smallest(
    search: CircuitSearch, unknowns: Unknowns, confirm: Callable[[Assignment], Candidate | None]
) -> Candidate | None:
    """The confirmed model with the fewest elements in the sets of its state."""
    circuit, best, size = search.circuit, None, 0

    def keep_or_exclude(model: Assignment) -> Candidate | None:
        nonlocal best, size
        if (candidate := confirm(model)) is None:
            search.solver.require(-circuit.and_(lit if lit in model.true else -lit for lit in circuit.inputs))
        else:
            best, size = candidate, sum(lit in model.true for lit in unknowns.sizes)
        return candidate

    def find(wishes: Sequence[Lit]) -> Candidate | Core | NoAnswer:
        """The circuit only approximates the obligation, so a few further models follow a spurious one."""
        for _ in range(_MAX_TRIES):
            found = search.find(wishes, keep_or_exclude, unknowns.grounder.memberships)
            if found is not NoAnswer.SPURIOUS:
                return found
        return NoAnswer.SPURIOUS

    if find(()) is NoAnswer.SPURIOUS and unknowns.as_model_values:
        # The solver may stick to NULL = 3, although the evaluator cannot compare that with a record.
        search.solver.require(*unknowns.as_model_values)
        find(())
    with suppress(*_TOO_LARGE):
        at_least = circuit.count_up_to(unknowns.sizes, size)
        while size and isinstance(find([-at_least[size]]), Candidate):
            pass
    return best


def interpretation_of(found: Candidate, obligation: Obligation) -> Interpretation:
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
        found.scope.descending,
        witnesses=found.witnesses,
    )


def _lookup(
    symbol: Symbol, table: Mapping[tuple[Value, ...], Value]
) -> Callable[[tuple[Value, ...]], Value | Undefined]:
    def call(args: tuple[Value, ...]) -> Value | Undefined:
        value = table.get(args)
        return Undefined(f"{symbol.name}({', '.join(map(to_text, args))})") if value is None else value

    return call
