r"""Give Z3 only ground formulas, and add the instances that its model breaks until it has no model.

1. Keep only the part of the model that makes the formulas true.
2. Instantiate a ``\A`` only with terms of that part, and only where it does not satisfy the body.
3. Create a witness for an ``\E`` only if that part has none.
4. Add the cheapest instances first (``costs``).

The search need not end on a satisfiable problem, and it fails where many hypotheses create terms.

Source: A. Reynolds et al., "Quantifier instantiation techniques for finite model finding in SMT", CADE 2013,
for step 2; P. Baumgartner and R. Schmidt, "Blocking and other enhancements for bottom-up model generation
methods", IJCAR 2006, for step 3.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from itertools import islice
from typing import Final

from tlaverify.encodings import smt
from tlaverify.encodings.instantiation import GroundInstance, GroundProblem, Quantifier
from tlaverify.encodings.smt import Expr
from tlaverify.kernel.verdict import Answer, Cause
from tlaverify.solvers.instantiation.costs import ZERO, Costs
from tlaverify.solvers.instantiation.matching import Matcher
from tlaverify.solvers.instantiation.structure import Row, Structure
from tlaverify.solvers.instantiation.terms import Classes
from tlaverify.solvers.instantiation.z3_ground import GroundSolver

_MAX_ROWS: Final = 300
"""Of one quantifier in one model."""
_MAX_INSTANCES: Final = 60
"""Of one round.  The next model makes most others needless."""
_SLACK: Final = 1
"""A round also adds the instances that cost so much more than the cheapest.  That saves rounds."""
_DOUBT: Final = 10
"""An instance that seldom helps waits until witnesses and functions have been nested a few times."""
_FAIR_SHARE: Final = 8
"""So many instances of a quantifier make its next one cost more, so that no hypothesis takes all the time."""
_UNITS_PER_STEP: Final = 8
"""Z3's resource units that take as long as one of our steps."""
_STEPS_PER_TERM: Final = 12


class InstanceSearch:
    """The search for one problem.  It clears the solver."""

    def __init__(self, problem: GroundProblem, solver: GroundSolver) -> None:
        self._problem, self._solver, self._began = problem, solver, solver.count_work()
        self._classes, self._costs = Classes(problem), Costs(problem)
        self._structure: Final = Structure(solver.evaluate, self._classes, self._costs)
        self._matcher: Final = Matcher(problem, self._classes, self._structure)
        self._bodies: Final[dict[GroundInstance, Expr]] = {}
        self._by_name: Final[defaultdict[str, list[GroundInstance]]] = defaultdict(list)
        self._by_atom: Final[defaultdict[Expr, list[GroundInstance]]] = defaultdict(list)
        self._axioms: Final[defaultdict[str, list[Expr]]] = defaultdict(list)
        """For each constructor, the atoms that need one instance for each of its terms."""
        self._live_atoms: Final[dict[tuple[str, Row], Expr]] = {}
        """In the last model, one for each quantifier and values of its arguments."""
        self._waiting: Final[defaultdict[Expr, list[GroundInstance]]] = defaultdict(list)
        """In the last model, the instances that matter as soon as this term does."""

    def count_work(self) -> int:
        """In Z3's resource units."""
        steps = self._structure.steps + _STEPS_PER_TERM * len(self._costs)
        return self._solver.count_work() - self._began + _UNITS_PER_STEP * steps

    def run(self, budget: int) -> list[GroundInstance] | Cause:
        """Instances that contradict the assertions, or why none were found within so many resource units."""
        self._begin()
        while (left := budget - self.count_work()) > 0:
            answer = self._solver.check(left)
            if answer is not Answer.SAT:
                return self._select_needed(budget) if answer is Answer.UNSAT else Cause.BUDGET
            self._structure.max_steps = self._structure.steps + left // _UNITS_PER_STEP
            costs = dict(self._choose_terms(atom, row) for atom, row in self._list_broken())
            if not costs:
                return Cause.INCOMPLETE if self.count_work() < budget else Cause.BUDGET
            limit = min(costs.values())[0] + _SLACK
            for instance in sorted(costs, key=costs.__getitem__)[:_MAX_INSTANCES]:
                if costs[instance][0] <= limit:
                    self._add_axioms(self._add(instance))
        return Cause.BUDGET

    def _begin(self) -> None:
        self._solver.clear()
        for assertion in self._problem.assertions:
            self._solver.add(assertion)
            if (own := self._problem.quantifiers.get(assertion.name)) and len(own.trigger) == 1:
                (trigger,) = own.trigger
                is_constructor = trigger.sort != smt.BOOL or trigger.name == "isint!"
                if is_constructor and set(trigger.args) == set(own.bound):
                    self._axioms[trigger.name].append(assertion)
        terms = [term for own in self._problem.assertions for term in self._costs.enter_assertion(own)]
        self._add_axioms(terms)
        for goal in self._problem.assertions[-1:]:  # the negated goal is asserted last
            if goal.op is smt.NOT:
                self._name_witnesses(goal.args[0])

    def _name_witnesses(self, goal: Expr) -> None:
        """The outermost witnesses of the goal are needed in every model, and cost nothing."""
        if goal.op is smt.OR:
            for part in goal.args:
                self._name_witnesses(part)
        elif goal.name in self._problem.quantifiers:
            self._add_axioms(self._add(instance := GroundInstance(goal), is_free=True))
            self._name_witnesses(self._bodies[instance])

    def _add(self, instance: GroundInstance, is_free: bool = False) -> list[Expr]:
        """Give the instance to the solver.  Returns its new terms."""
        if instance in self._bodies:
            return []
        body = self._bodies[instance] = self._problem.substitute(instance)
        self._by_atom[instance.atom].append(instance)
        self._by_name[instance.atom.name].append(instance)
        self._solver.add(self._problem.state_lemma(instance, body))
        return self._costs.enter_instance(instance, body, is_free)

    def _add_axioms(self, terms: Iterable[Expr]) -> None:
        """A new term gets the axioms of its constructor at once, which saves a round.

        The terms of those axioms must wait for a model, or the axioms of casts would feed themselves.
        """
        for term in terms:
            for atom in self._axioms.get(term.name, ()):
                quantifier = self._problem.quantifiers[atom.name]
                values = dict(zip(quantifier.trigger[0].args, term.args, strict=True))
                self._add(GroundInstance(atom, tuple(values[v] for v in quantifier.bound)))

    def _list_broken(self) -> list[tuple[Expr, Row]]:
        """The atoms and values for which the last model needs an instance that does not exist yet."""
        structure = self._structure
        for state in (structure, self._live_atoms, self._waiting):
            state.clear()
        self._justify(self._problem.assertions[::-1])  # the goal first, so that its literals are preferred
        atoms = list(self._live_atoms.values())
        while True:
            rows = {atom: own for atom in atoms if (own := list(self._list_open_rows(atom)))}
            old, new = self._separate_old(rows)
            count = len(self._live_atoms)
            if not all(body in structure.live for body in old):
                self._justify(old)
                atoms = [*rows, *islice(self._live_atoms.values(), count, None)]  # the others seldom break
            elif new or len(atoms) == count:
                return new
            else:
                atoms = list(self._live_atoms.values())

    def _list_open_rows(self, atom: Expr) -> Iterator[Row]:
        """The values for instances if the atom is true; the empty row if it is false and lacks a witness."""
        arguments = self._structure.read_row(atom.args)
        if self._structure.evaluate(atom):
            yield from islice(self._matcher.list_rows(atom.name, arguments, False), _MAX_ROWS)
        elif next(self._matcher.list_rows(atom.name, arguments, True), None) is None:
            yield ()

    def _separate_old(self, rows: dict[Expr, list[Row]]) -> tuple[list[Expr], list[tuple[Expr, Row]]]:
        """The bodies of earlier instances whose terms have these values, and the rows without one."""
        read_row, old, new = self._structure.read_row, [], []
        earlier = {
            (name, read_row((*instance.atom.args, *instance.terms))): self._bodies[instance]
            for name in dict.fromkeys(atom.name for atom in rows)
            for instance in reversed(self._by_name[name])
        }
        for atom, own in rows.items():
            for row in own:
                if body := earlier.get((atom.name, (*read_row(atom.args), *row))):
                    old.append(body)
                else:
                    new.append((atom, row))
        return old, new

    def _justify(self, formulas: Iterable[Expr]) -> None:
        """Enter the formulas into the structure, together with the earlier instances that then matter.

        A witness that exists always matters.  If another term took its place, the proof would begin again.
        """
        structure, found = self._structure, list[Expr]()
        for formula in formulas:
            structure.justify(formula, found)
        instances: list[GroundInstance] = []
        while found or instances:
            if found:
                instances += self._waiting.pop(e := found.pop(), ())
                if e.name in self._problem.quantifiers:
                    key = e.name, structure.read_row(e.args)
                    self._live_atoms[key] = min(self._live_atoms.get(key, e), e, key=self._costs.of)
                    is_true = bool(structure.evaluate(e))
                    instances += (own for own in self._by_atom.get(e, ()) if bool(own.terms) == is_true)
                continue
            instance = instances.pop()
            if missing := [t for t in instance.terms if t not in structure.live and t.sort != smt.BOOL]:
                self._waiting[missing[0]].append(instance)
            else:
                structure.justify(self._bodies[instance], found)

    def _choose_terms(self, atom: Expr, row: Row) -> tuple[GroundInstance, tuple[int, int]]:
        """The instance with the cheapest terms for the values, and its cost."""
        quantifier = self._problem.quantifiers[atom.name]
        instance = GroundInstance(atom, self._find_terms(quantifier, row) if row else ())
        cost = self._costs.predict(instance)
        if row and self._matcher.is_doubtful(atom.name, (*self._structure.read_row(atom.args), *row)):
            cost += _DOUBT
        if not quantifier.trigger:
            cost += len(self._by_name[atom.name]) // _FAIR_SHARE
        return instance, (cost, sum(map(self._costs.of, (atom, *instance.terms))))

    def _find_terms(self, quantifier: Quantifier, row: Row) -> tuple[Expr, ...]:
        domains, terms = self._structure.domains, []
        for variable, value in zip(quantifier.bound, row, strict=True):
            # The variables of an axiom belong to no class, and take their terms from any.
            own = (domains[self._classes.of_variable(quantifier, variable)], *domains.values())
            found = (d[value] for d in own if value in d and d[value].sort == variable.sort)
            terms.append(next(found, ZERO))
        return tuple(terms)

    def _select_needed(self, budget: int) -> list[GroundInstance]:
        """Most instances have only excluded a model on the way."""
        self._solver.clear()
        switches = {smt.app(f"switch?{n}", (), smt.BOOL): own for n, own in enumerate(self._bodies)}
        for assertion in self._problem.assertions:
            self._solver.add(assertion)
        for switch, instance in switches.items():
            self._solver.add(smt.implies(switch, self._problem.state_lemma(instance, self._bodies[instance])))
        if self._solver.check(budget, [*switches]) is not Answer.UNSAT:
            return list(self._bodies)
        return [switches[switch] for switch in self._solver.select_core(switches)]
