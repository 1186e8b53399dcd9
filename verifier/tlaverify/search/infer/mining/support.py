"""Choose lemmas by the counterexamples of a failed row, for fixed constants.

Many true formulas exclude one counterexample by chance.  So several become premises at once, and only when
the row holds does a minimal unsat core choose among them.  Each chosen lemma gets its own row.  A lemma whose
counterexample satisfies all candidates is banned, and its users choose again.

Numbers, sequences and large sets are cut, so the circuits decide a row in milliseconds, but only guide us.

Source: Dinesh, Zhu and Fletcher, "H-Houdini: scalable invariant learning" (ASPLOS 2025).
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from enum import Enum, auto
from functools import lru_cache
from itertools import islice
from typing import Final, NamedTuple

from tlaverify.encodings.finite.circuit import Assignment, Lit
from tlaverify.encodings.finite.ground import Limits, Precision
from tlaverify.encodings.finite.symbolic import Ternary, TooLarge
from tlaverify.induction.engine.turns import get_seconds_spent
from tlaverify.induction.evidence.splicing import Spliced
from tlaverify.induction.finite.problem import TOO_LARGE, FixedSystem
from tlaverify.induction.finite.steps import Core, NoAnswer, StepSolver, decode_state
from tlaverify.induction.problem.counting import list_counted_sets
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.meter import Operation, charge
from tlaverify.kernel.rewrite import replace_terms
from tlaverify.kernel.term import Num, Symbol, Term, builtin, ref
from tlaverify.models.evaluate.values import FiniteFunction, Value, pairs
from tlaverify.models.traces.walks import Walks
from tlaverify.search.infer.mining.backwards import generalise, list_predecessors
from tlaverify.search.infer.mining.mine import Mine

_NEW_PREMISES: Final = 12
"""So many of the candidates that exclude a counterexample enter the circuit."""
_MAX_FAILURES: Final = 8
"""There are always further candidates, but those after so many hopeless ones only list special cases."""
_LIMITS: Final = Limits(listed=100, elements=2, depth=8, numbers=range(-1, 5))
_MEMORY: Final = 150
_STEP_FORMULAS: Final = 40_000
"""About half a second.  In a larger circuit, each query takes as long as splicing."""
_LEMMA_FORMULAS: Final = 15_000
_QUERY_SECONDS: Final = 0.25
"""A goal takes about a hundred queries."""

Support = dict[Term, list[Term]]
"""For each row, the other conjuncts that it assumes."""


class Supply(Enum):
    """What supplies the candidates if no conjecture excludes a counterexample."""

    NOTHING = auto()
    CLAUSES = auto()
    PREDECESSORS = auto()


class OutOfTime(Exception):
    """The search has passed its deadline.  Another call keeps the premises that it has collected."""


class _Instance(NamedTuple):
    """The steps from any typed state, for the constants of the walks.  ``is_step``: one may be taken."""

    walks: Walks
    steps: StepSolver
    is_step: Lit


class SupportSearch:
    """What the goals of a model share.  The methods raise OutOfTime, and one of TOO_LARGE.

    types     those of the states in the circuits.
    banned    the formulas that are false, too large, or too hard for the prover.
    deadline  for ``get_seconds_spent``, without the ``preparation`` of the conjectures, which serves all
              goals.
    """

    def __init__(self, mine: Mine, types: Mapping[Symbol, Term]) -> None:
        self.mine, self.types = mine, types
        self._unused = list(mine.evidence)
        self.circuits: Final[list[_Instance]] = []
        self.banned: Final[set[Term]] = set()
        self.deadline = self.preparation = 0.0
        self._premises: dict[Term, None] = {}
        self._counterexamples: dict[Term, list[Spliced]] = {}
        self._hopeless: dict[Supply, set[Term]] = {supply: set() for supply in Supply}
        self._supply = Supply.NOTHING
        self._tests = mine.evidence
        self._reached: list[Spliced] = []
        """Reachable states that the walks have missed."""

    def add_instance(self) -> bool:
        """Also decide the rows for other constants.  Returns False if none are left."""
        if not self._unused:
            return False
        walks, size = self._unused.pop(0), 3 if self.circuits else 2
        system, fixed = walks.instance.system, FixedSystem.for_guesses(walks.instance, _MEMORY)
        steps = StepSolver(fixed, Precision.INTEGERS, replace(_LIMITS, length=size), is_brief=True)
        steps.grounder.work.apart = True
        steps.grounder.allow(_STEP_FORMULAS)
        types = {}
        for place, variable in enumerate(system.variables):
            values = {state[place] for state in walks.states}
            types[variable] = _cut_numbers(self.types[variable], values, self.mine.splicer.limits, 2 * size)
        guard = steps.take_step(system.next, steps.pick_state(types))
        steps.solver.require(*(_ground(steps, builtin("\\in", ref(v), self.types[v])).holds for v in types))
        # A proof cannot rule out a step whose guard has no value.
        self.circuits.append(_Instance(walks, steps, -guard.fails))
        return True

    def find_support(self, goals: Sequence[Term], proved: Sequence[Term], supply: Supply) -> Support | None:
        """The rows of an invariant with these goals, apart from the proved ones; None if there is none."""
        self._supply, support = supply, Support()
        proved = list(filter(self._admit, proved))
        failures = 0
        self._check_deadline()
        while True:
            rows = [row for row in _reach(goals, support) if row not in proved]
            target = next((row for row in reversed(rows) if row not in support), None)
            if target is None:
                return self._prune({row: support[row] for row in rows}, goals, proved)
            if (premises := self._choose_premises(target, [*proved, *rows])) is not None:
                support[target] = premises
                continue
            self._hopeless[supply].add(target)
            failures += self._is_true(target)  # a false one has only shown a gap in the walks
            if target in goals or failures > _MAX_FAILURES:
                return None
            support = {row: own for row, own in support.items() if target not in own}

    def _choose_premises(self, target: Term, known: Sequence[Term]) -> list[Term] | None:
        """The ``known`` formulas cost nothing, so they are preferred."""
        if self.find_core(known, target) is not None:
            return self._minimise(known, target)
        while self._collect_premises(target, known):
            states, satisfying = self._counterexamples.get(target, []), self.mine.splicer.select_satisfying
            new = [p for p in self._premises if self.is_allowed(p) and p not in known]
            new.sort(key=lambda p: (p not in self.mine.written, _counts(p), len(satisfying([p], states))))
            chosen = self._minimise([*known, *new], target)
            if not (false := [p for p in chosen if p not in known and not self._is_true(p)]):
                return chosen
            self.banned.update(false)
        return None

    def _collect_premises(self, target: Term, known: Sequence[Term]) -> bool:
        """Add premises until the row holds.  Returns False if a counterexample satisfies all candidates."""
        for circuit in self.circuits:
            while True:
                state = _decide_row(circuit, [*known, *filter(self.is_allowed, self._premises)], target)
                if not isinstance(state, Spliced):
                    break
                self._check_deadline()
                self._counterexamples.setdefault(target, []).append(state)
                if not (new := self._exclude(state, target)):
                    return False
                self._premises.update(dict.fromkeys(new))
        return True

    def _exclude(self, state: Spliced, target: Term) -> list[Term]:
        found = (self._select_false(group, state) for group in self._list_candidates(state, target))
        return next(filter(None, found), [])

    def _list_candidates(self, state: Spliced, target: Term) -> Iterator[Sequence[Term]]:
        """Groups of formulas that may exclude the counterexample, the cheapest first."""
        mine = self.mine
        yield mine.written
        began, read = get_seconds_spent(), mine.conjectures.variables
        self.preparation += get_seconds_spent() - began
        own = set(variables_in(target, mine.system.definitions))
        actions = mine.splicer.list_actions_on(target)
        breaking = [
            n for n in actions if mine.splicer.find_counterexamples(target, [state], n, undefined=True)
        ]
        causes = mine.splicer.find_causes(target, breaking[:1] or actions)
        conjectures = sorted(read, key=lambda formula: len(read[formula] - own))
        near = [formula for formula in conjectures if read[formula] <= causes]
        yield [formula for formula in near if not _counts(formula)]
        yield near
        yield conjectures
        if self._supply is Supply.PREDECESSORS:
            yield self._read_backwards(state, target, breaking[:1] or actions)
        elif self._supply is Supply.CLAUSES:
            useless = self.banned | self._hopeless[self._supply]
            yield mine.clauses.find_excluding([(state.walks, state.state)], causes, useless, is_exact=True)

    def _read_backwards(self, state: Spliced, target: Term, actions: Sequence[int]) -> list[Term]:
        """Clauses from the guards and the assignments of these actions."""
        system, found = self.mine.system, list[Term]()
        self._tests = [*self.mine.evidence, *self.mine.further_walks]
        for action in actions:
            for cube in list_predecessors(target, system.actions[action], system):
                clause = cube.negate()
                if state.walks.test(clause)(state.state):
                    continue
                if (reachable := self._find_refuting(clause)) is None:
                    found += [*filter(self.is_allowed, generalise(cube, self._is_true))] or [clause]
                else:  # the target is false after the next step, and so are many guesses like it
                    successors = reachable.walks.list_successors(reachable.state, action) or ()
                    self._reached += (Spliced(reachable.walks, successor) for successor in successors)
        for supply in (Supply.NOTHING, Supply.CLAUSES):  # such a lemma needs more of its kind
            self._hopeless[supply].update(clause for clause in found if clause not in self._premises)
        return found

    def _find_refuting(self, formula: Term) -> Spliced | None:
        """A reachable state in which the formula is not true."""
        for walks in self._tests:
            if (state := walks.find_counterexample(formula)) is not None:
                return Spliced(walks, state)
        return next((known for known in self._reached if not known.walks.test(formula)(known.state)), None)

    def _is_true(self, formula: Term) -> bool:
        return self._find_refuting(formula) is None

    def _select_false(self, candidates: Sequence[Term], state: Spliced) -> list[Term]:
        charge(Operation.EVALUATION, len(candidates))
        new = (c for c in candidates if c not in self._premises and self.is_allowed(c))
        false = (c for c in new if not state.walks.test(c)(state.state))
        return list(islice(filter(self._admit, false), _NEW_PREMISES))

    def _check_deadline(self) -> None:
        if get_seconds_spent() - self.preparation > self.deadline:
            raise OutOfTime

    def is_allowed(self, formula: Term) -> bool:
        """Whether the formula may still become a row."""
        return formula not in self.banned and formula not in self._hopeless[self._supply]

    def _admit(self, formula: Term) -> bool:
        try:
            for circuit in () if formula in self.banned else self.circuits:
                _ground(circuit.steps, formula)  # now, so that it cannot make a later query fail
        except TOO_LARGE:
            self.banned.add(formula)
        return formula not in self.banned

    def find_core(self, premises: Sequence[Term], target: Term) -> list[Term] | None:
        """Premises with which each step preserves the target; None if there is a counterexample."""
        self._check_deadline()
        needed: set[Term] = set()
        for circuit in self.circuits:
            if isinstance(core := _decide_row(circuit, premises, target), Spliced):
                return None
            needed.update(core)
        return [premise for premise in premises if premise in needed and premise != target]

    def holds_with(self, formulas: Sequence[Term], target: Term) -> bool:
        """Whether the target's row holds if it assumes those of the formulas that fit into the circuits."""
        return self.find_core([*filter(self._admit, formulas)], target) is not None

    def list_counterexamples(self, formulas: Sequence[Term], target: Term) -> list[Spliced]:
        """At most one for each instance.  They satisfy those of the formulas that fit into the circuits."""
        premises = [*filter(self._admit, formulas)]
        found = (_decide_row(circuit, premises, target) for circuit in self.circuits)
        return [state for state in found if isinstance(state, Spliced)]

    def has_counterexample(self, target: Term) -> bool:
        """Whether the first counterexample of the target alone is a real step, without an undefined value."""
        state, splicer = _decide_row(self.circuits[0], [], target), self.mine.splicer
        if not isinstance(state, Spliced):
            return False
        return any(splicer.find_counterexamples(target, [state], n) for n in splicer.list_actions_on(target))

    def implies(self, premises: Sequence[Term], target: Term) -> bool:
        """Whether the target holds in each state of the premises, in the first instance."""
        steps = self.circuits[0].steps
        given = [_ground(steps, premise).holds for premise in premises]
        return isinstance(_ask(steps, [*given, -_ground(steps, target).holds]), Core)

    def _minimise(self, premises: Sequence[Term], target: Term) -> list[Term]:
        """A minimal set of premises that prefers the first ones.  All together must suffice."""
        needed: list[Term] = []
        core = self.find_core(premises, target) or []
        while rest := [premise for premise in core if premise not in needed]:
            premises = premises[: premises.index(rest[-1])]
            if (smaller := self.find_core([*needed, *premises], target)) is None:
                needed.append(rest[-1])
            else:
                core = smaller
        return needed

    def _prune(self, support: Support, goals: Sequence[Term], proved: Sequence[Term]) -> Support:
        """Drop the lemmas that later ones have made unnecessary."""
        for lemma in [row for row in support if row not in goals]:
            others = [*proved, *(row for row in support if row != lemma)]
            users = [row for row, own in support.items() if lemma in own]
            if all(self.find_core(others, user) is not None for user in users):
                support.update({user: self._minimise(others, user) for user in users})
                support = {row: support[row] for row in _reach(goals, support) if row in support}
        return support


def _decide_row(instance: _Instance, premises: Sequence[Term], target: Term) -> list[Term] | Spliced:
    """The premises with which each step preserves the target, or the first state of a counterexample."""
    walks, steps, is_step = instance
    # A premise without a value tells a proof nothing, not even that it has one.
    given = {premise: -_ground(steps, premise).fails for premise in premises}
    breaks = [is_step, _ground(steps, target).holds, -_ground(steps, target, after=True).holds]
    answer = _ask(steps, [*breaks, *given.values()])
    if isinstance(answer, Core):
        return [premise for premise, literal in given.items() if literal in answer.literals]
    return Spliced(walks, tuple(decode_state(steps.before.state, answer).values()))


def _ground(steps: StepSolver, formula: Term, after: bool = False) -> Ternary:
    steps.grounder.allow(_LEMMA_FORMULAS)
    return steps.ground(formula, after)


def _ask(steps: StepSolver, assumed: Sequence[Lit]) -> Assignment | Core:
    began = get_seconds_spent()
    answer = steps.ask(assumed)
    if isinstance(answer, NoAnswer) or get_seconds_spent() - began > _QUERY_SECONDS:
        raise TooLarge
    return answer


def _cut_numbers(type_: Term, values: set[Value], limits: Sequence[int], count: int) -> Term:
    """Keep the first numbers of the values, a limit at which a goal may break, and their neighbours."""
    seen = sorted({number for value in values for number in _list_numbers(value)})[:count] or [0]
    seen += [limit for limit in limits if limit > seen[-1]][:1]
    near = sorted({number + offset for number in seen for offset in (-1, 0, 1)})
    window = builtin("{}", *(Num(n) if n >= 0 else builtin("-.", Num(-n)) for n in near))
    return replace_terms(type_, {builtin("Int"): window, builtin("Nat"): window})


def _list_numbers(value: Value) -> Iterator[int]:
    if isinstance(value, int):
        yield value
    elif isinstance(value, frozenset | FiniteFunction):
        for part in value if isinstance(value, frozenset) else pairs(value).values():
            yield from _list_numbers(part)


@lru_cache(4096)
def _counts(formula: Term) -> bool:
    """A cardinality says much in a small instance, but the prover seldom gets as much from it."""
    return any(list_counted_sets(formula, {}))


def _reach(goals: Iterable[Term], support: Support) -> list[Term]:
    found = list(dict.fromkeys(goals))
    for row in found:  # grows during the iteration
        found += [premise for premise in support.get(row, ()) if premise not in found]
    return found
