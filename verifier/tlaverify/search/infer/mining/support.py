"""Choose lemmas by the counterexamples of a failed row.  An oracle finds them.

Many true formulas exclude one counterexample by chance.  So several become premises at once, and only when
the row holds does a minimal unsat core choose among them.  Each chosen lemma gets its own row.  A lemma whose
counterexample satisfies all candidates is banned, and its users choose again.

Source: Dinesh, Zhu and Fletcher, "H-Houdini: scalable invariant learning" (ASPLOS 2025).
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from enum import Enum, auto
from functools import lru_cache
from itertools import islice
from typing import Final

from tlaverify.induction.engine.turns import get_seconds_spent, is_overdue
from tlaverify.induction.evidence.splicing import Spliced
from tlaverify.induction.finite.problem import TOO_LARGE
from tlaverify.induction.problem.finiteness import list_counted_sets
from tlaverify.induction.problem.formulas import uses_operator
from tlaverify.kernel.meter import Operation, charge
from tlaverify.kernel.term import Term
from tlaverify.search.infer.mining.backwards import Cube, generalise, list_loop_faults, list_predecessors
from tlaverify.search.infer.mining.mine import Mine
from tlaverify.search.infer.mining.oracles import RowOracle

_NEW_PREMISES: Final = 12
"""So many of the candidates that exclude a counterexample become premises."""
_MAX_TESTED: Final = 40
"""So many conjectures are tested against a predecessor.  Each takes a query."""
_MAX_FAILURES: Final = 8
"""There are always further candidates, but those after so many hopeless ones only list special cases."""
_NUMERIC: Final = ("<", "<=", "+", "Cardinality", "Len")
"""A goal with one of these operators is about numbers.  An interval is mostly just a domain."""

Support = dict[Term, list[Term]]
"""For each row, the other conjuncts that it assumes."""


class Supply(Enum):
    """What supplies the candidates if no conjecture excludes a counterexample."""

    NOTHING = auto()
    CLAUSES = auto()
    PREDECESSORS = auto()


class OutOfTime(Exception):
    """The search has passed its deadline.  Another call keeps the premises that it has collected."""


class SupportSearch[Oracle: RowOracle]:
    """The one loop that chooses lemmas.  The methods raise OutOfTime, and one of TOO_LARGE.

    list_extra  returns what the prover may need for a row, although no counterexample calls for it.
    banned    the formulas that are false, too large, or too hard for the prover.
    deadline  for ``get_seconds_spent``, without the ``preparation`` of the conjectures, which serves all
              goals.
    """

    def __init__(
        self, mine: Mine, oracle: Oracle, list_extra: Callable[[Term], Iterable[Term]] = lambda _: ()
    ) -> None:
        self.mine, self.oracle, self._list_extra = mine, oracle, list_extra
        self.banned: Final[set[Term]] = set()
        self.deadline = self.preparation = 0.0
        self._mined: dict[Term, None] = {}
        self._read: dict[Term, None] = {}
        self._counterexamples: dict[Term, list[Spliced]] = {}
        self._hopeless: dict[Supply, set[Term]] = {supply: set() for supply in Supply}
        self._supply = Supply.NOTHING
        self._is_about_numbers = True
        self._may_prepare = True
        self._reached: list[Spliced] = []
        """Reachable states that the walks have missed."""

    @property
    def premises(self) -> dict[Term, None]:
        """The candidates that have excluded a counterexample.  Those of one supply would mislead another."""
        return self._read if self._supply is Supply.PREDECESSORS else self._mined

    @contextmanager
    def preparing(self, is_allowed: bool) -> Iterator[None]:
        """Unless it is allowed, the first need for the conjectures raises OutOfTime.  They take seconds."""
        self._may_prepare = is_allowed
        try:
            yield
        finally:
            self._may_prepare = True

    def find_support(self, goals: Sequence[Term], proved: Sequence[Term], supply: Supply) -> Support | None:
        """The rows of an invariant with these goals, apart from the proved ones; None if there is none."""
        self._supply, support = supply, Support()
        self._is_about_numbers = uses_operator(goals[0], self.mine.system.own, _NUMERIC)
        proved = list(filter(self.admit, proved))
        failures = 0
        self._check_deadline()
        while True:
            rows = [row for row in self.list_rows(goals, support) if row not in proved]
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

    def list_rows(self, goals: Iterable[Term], support: Support) -> list[Term]:
        """The goals and all on which they depend, the nearest first."""
        found = list(dict.fromkeys(goals))
        for row in found:  # grows during the iteration
            needed = [*support.get(row, ()), *filter(self.is_allowed, self._list_extra(row))]
            found += [premise for premise in dict.fromkeys(needed) if premise not in found]
        return found

    def _choose_premises(self, target: Term, known: Sequence[Term]) -> list[Term] | None:
        """The ``known`` formulas cost nothing, so they are preferred."""
        if self._holds(known, target):
            return self._minimise(known, target)
        # A candidate that excludes a whole predecessor does not fit by chance.
        may_improve = self._supply is not Supply.PREDECESSORS
        while self._collect_premises(target, known):
            states, satisfying = self._counterexamples.get(target, []), self.mine.splicer.select_satisfying
            new = [p for p in self.premises if self.is_allowed(p) and p not in known]
            new.sort(key=lambda p: (p not in self.mine.written, _counts(p), len(satisfying([p], states))))
            chosen = self._minimise([*known, *new], target)
            own = [p for p in chosen if p not in known]
            if false := [p for p in own if not self._is_true(p)]:
                self.banned.update(false)
            elif may_improve and len(own) > 1:
                # Several weak candidates may cover the counterexamples by chance, so look for one.
                self._add_premises(self.oracle.find_counterexamples(known, target), target)
                may_improve = False
            elif self.oracle.confirm([*known, *chosen], target):
                return chosen
            else:
                may_improve = True
        return None

    def _collect_premises(self, target: Term, known: Sequence[Term]) -> bool:
        """Add premises until the row holds.  Returns False if a counterexample satisfies all candidates."""
        while states := self.oracle.find_counterexamples(
            [*known, *filter(self.is_allowed, self.premises)], target
        ):
            if not self._add_premises(states, target):
                return False
        return True

    def _add_premises(self, states: Sequence[Spliced], target: Term) -> bool:
        self._check_deadline()
        self._counterexamples.setdefault(target, []).extend(states)
        new = self.find_excluding(states, target)
        self.premises.update(dict.fromkeys(new))
        return bool(new)

    def find_excluding(self, states: Sequence[Spliced], target: Term) -> list[Term]:
        """New candidates that exclude counterexamples of the target, the best first.

        If none of a cheap group excludes all states, they may fit by chance, so the next group joins them.
        """
        found: list[Term] = []
        for group in self._list_candidates(states, target):
            found += self._select_false([c for c in group if c not in found], states, _NEW_PREMISES)
            found.sort(key=lambda c: len(self.mine.splicer.select_satisfying([c], states)))
            if found and not self.mine.splicer.select_satisfying(found[:1], states):
                break
        return found

    def _list_candidates(self, states: Sequence[Spliced], target: Term) -> Iterator[Sequence[Term]]:
        """Groups of formulas that may exclude the counterexamples, the cheapest first."""
        mine, splicer, state = self.mine, self.mine.splicer, states[0]
        yield mine.written
        if not (self._may_prepare or mine.is_prepared):
            raise OutOfTime
        began, read = get_seconds_spent(), mine.conjectures.variables
        self.preparation += get_seconds_spent() - began
        own = mine.system.find_variables(target)
        actions = splicer.list_actions_on(target)
        breaking = [n for n in actions if splicer.find_counterexamples(target, [state], n, undefined=True)]
        causes = splicer.find_causes(target, breaking[:1] or actions)
        conjectures = sorted(read, key=lambda formula: len(read[formula] - own))
        near = [formula for formula in conjectures if read[formula] <= causes]
        plain = [formula for formula in near if not _counts(formula)]
        if self._supply is Supply.PREDECESSORS:
            cubes = self._read_backwards(state, target, breaking[:1] or actions)
            yield [lemma for cube in cubes for lemma in self._exclude_cube(cube, state, target, plain)]
        yield plain
        if self._is_about_numbers:
            yield near
            yield conjectures
        else:  # a count then seldom is the reason, so it waits until the supply has nothing either
            yield [formula for formula in conjectures if not _counts(formula)]
        if self._supply is Supply.CLAUSES:
            useless = self.banned | self._hopeless[self._supply]
            yield mine.clauses.find_excluding(states, causes, useless, self.oracle.is_exact)
        if self._supply is not Supply.NOTHING and not self._is_about_numbers:
            yield conjectures

    def _read_backwards(self, state: Spliced, target: Term, actions: Sequence[int]) -> Iterator[Cube]:
        """Unreachable cubes that contain the state, from the guards and the assignments of these actions."""
        system = self.mine.system

        def contains_state(cube: Cube) -> bool:
            self._check_deadline()
            return not state.walks.test(cube.negate())(state.state)

        for number in actions:
            faults = filter(contains_state, list_loop_faults(target, system.actions[number], system))
            if usable := [f for f in faults if self.is_allowed(f.negate()) and self._is_true(f.negate())]:
                yield from usable  # the plain predecessors would unroll the loop
                continue
            for cube in filter(contains_state, list_predecessors(target, system.actions[number], system)):
                if (reachable := self._find_refuting(cube.negate())) is None:
                    yield cube
                else:  # the target is false after the next step, and so are many guesses like it
                    successors = reachable.walks.list_successors(reachable.state, number) or ()
                    self._reached += (Spliced(reachable.walks, successor) for successor in successors)

    def _exclude_cube(
        self, cube: Cube, state: Spliced, target: Term, conjectures: Sequence[Term]
    ) -> list[Term]:
        """The conjectures that exclude the whole cube, or else its generalisations.

        Several conjectures that each exclude a part of it mostly suffice only for a few small numbers.
        """
        clause, given = cube.negate(), [*filter(self.is_allowed, self.premises), target]

        def is_true_in_time(formula: Term) -> bool:
            self._check_deadline()  # with quorums in its guards, one clause may take a second
            return self._is_true(formula)

        if self.oracle.is_exact and self.admit(clause):
            false = self._select_false(conjectures, [state], _MAX_TESTED)
            if enough := [
                f for f in false if self.oracle.implies([*given, f], clause) and is_true_in_time(f)
            ]:
                return enough
        shorter = [*filter(self.is_allowed, generalise(cube, is_true_in_time))]
        return [clause] if cube.is_narrow and not shorter else shorter

    def _find_refuting(self, formula: Term) -> Spliced | None:
        """A reachable state in which the formula is not true."""
        missed = (known for known in self._reached if not known.walks.test(formula)(known.state))
        return self.mine.find_refuting(formula, self._supply is Supply.PREDECESSORS) or next(missed, None)

    def _is_true(self, formula: Term) -> bool:
        return self._find_refuting(formula) is None

    def _select_false(self, candidates: Sequence[Term], states: Sequence[Spliced], count: int) -> list[Term]:
        """Each instance compiles a formula anew, so the first state sifts the many candidates."""
        charge(Operation.EVALUATION, len(candidates))
        first, satisfying = states[0], self.mine.splicer.select_satisfying
        new = (c for c in candidates if c not in self.premises and self.is_allowed(c))
        false: Iterable[Term] = (c for c in new if not first.walks.test(c)(first.state))
        if len(states) > 1:
            false = filter(self._is_true, sorted(false, key=lambda c: len(satisfying([c], states))))
        return list(islice(filter(self.admit, false), count))

    def _check_deadline(self) -> None:
        if get_seconds_spent() - self.preparation > self.deadline or is_overdue():
            raise OutOfTime

    def is_allowed(self, formula: Term) -> bool:
        """Whether the formula may still become a row."""
        return formula not in self.banned and formula not in self._hopeless[self._supply]

    def admit(self, formula: Term) -> bool:
        """Whether the formula can be a premise.  It is banned if it is too large for the oracle."""
        try:
            if formula not in self.banned:
                self.oracle.prepare(formula)
        except TOO_LARGE:
            self.banned.add(formula)
        return formula not in self.banned

    def find_core(self, premises: Sequence[Term], target: Term) -> list[Term] | None:
        """Premises with which each step preserves the target; None if there is a counterexample."""
        self._check_deadline()
        if (needed := self.oracle.find_core(premises, target)) is None:
            return None
        return [premise for premise in premises if premise in needed and premise != target]

    def _holds(self, premises: Sequence[Term], target: Term) -> bool:
        return self.find_core(premises, target) is not None and self.oracle.confirm(premises, target)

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
            if users and all(self._holds(others, user) for user in users):
                support.update({user: self._minimise(others, user) for user in users})
                support = {row: support[row] for row in self.list_rows(goals, support) if row in support}
        return support


@lru_cache(4096)
def _counts(formula: Term) -> bool:
    """A cardinality says much in a small instance, but the prover seldom gets as much from it."""
    return any(list_counted_sets(formula, {}))
