"""Units of numbers: an index of a log is not a term, although both are in Nat.

Two numbers have the same unit if the specification compares them, adds them, or stores them in one place.
Source: P. Guo, J. Perkins, S. McCamant and M. Ernst, "Dynamic inference of abstract types", ISSTA 2006.
"""

from collections.abc import Iterable, Iterator
from typing import Final

from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.problem.type_structure import Template
from tlaverify.induction.problem.types import INDICES
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.term import Apply, Bound, Num, Symbol, Term, builtin, is_builtin, ref
from tlaverify.models.evaluate.sorts import Env, Sort, Sorts
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head


class TermUnits(Sorts):
    """Sorts in which each unit is a sort of its own; ``index`` is the unit of indices and lengths."""

    def __init__(self, system: TransitionSystem, texts: Iterable[Term] = ()) -> None:
        super().__init__(system.definitions)
        self.index = Sort("integer")
        self.analyse(texts)

    def _builtin(self, term: Apply, env: Env) -> Sort:
        name = term.op.name
        if name in ("<", "<=", "+", "-", ".."):
            unit = Sort("integer")
            for argument in term.args:
                unit = unit.unify(self._sort(argument, env))
            if name == "..":
                return Sort("set", unit)
            return unit if name in ("+", "-") else Sort("Boolean")
        found = super()._builtin(term, env)
        if name == "Seq":
            self.index.unify(found.parts[0].parts[0])
        return self.index if name == "Len" else found

    def infer_parameters(self, formula: Template) -> dict[Symbol, Sort]:
        """Infer sorts from the formula, and return those of its parameters."""
        sorts = {b.symbol: Sort() for b in formula.parameters}
        self._sort(formula.term, sorts)
        return sorts

    def infer_unit(self, term: Term, scope: Iterable[Bound]) -> Sort | None:
        """The unit of a number, which is that of its first summand.  None if it fits every unit."""
        if is_builtin(term, "+"):
            return self.infer_unit(term.args[0], scope)
        if isinstance(term, Num):
            return None
        sorts: dict[Symbol, Sort] = {}
        for bound in scope:
            sorts[bound.symbol] = Sort()
            if bound.domain is not None:
                self._sort(builtin("\\in", ref(bound.symbol), bound.domain), sorts)
        found = self._sort(term, sorts).representative
        return found if found.shape == "integer" else None


class AbstractTypes:
    """The units of the numbers in the states of a problem."""

    def __init__(self, problem: Problem) -> None:
        self._problem: Final = problem
        types = (builtin("\\in", ref(v), t) for v, t in problem.typing.types.items())
        self._known: Final = TermUnits(problem.system, types)
        self._known.analyse((problem.system.next, problem.searched))

    def agree(self, formula: Template) -> bool:
        """Whether the formula relates only numbers of the same unit."""
        unifier, units = self._copy()
        unifier.infer_parameters(formula)
        return len({unit.representative for unit in units}) == len(units)

    def mark_indices(self, formulas: Iterable[Template]) -> Iterator[Template]:
        """Give index parameters the domain INDICES. Also yield each formula with the index 0.

        One variable of a lemma can then be an index in several atoms, and is never a term in another one.
        """
        definitions = self._problem.system.definitions
        for formula in formulas:
            unifier, _ = self._copy()
            sorts = unifier.infer_parameters(formula)
            indices = [
                b.symbol
                for b in formula.parameters
                if b.domain is not None
                and is_builtin(unfold_head(b.domain, definitions), "Nat")
                and sorts[b.symbol].representative is unifier.index.representative
            ]
            bounds = tuple(Bound(b.symbol, INDICES) if b.symbol in indices else b for b in formula.parameters)
            yield Template(formula.term, bounds)
            yield from (Template(substitute(formula.term, {i: Num(0)}), bounds) for i in indices)

    def _copy(self) -> tuple[TermUnits, list[Sort]]:
        """Return a private copy of the unifier, and the numeric sorts in it."""
        copies: dict[Sort, Sort] = {}

        def copy_sort(sort: Sort) -> Sort:
            if sort.representative not in copies:
                new = copies[sort.representative] = Sort(sort.representative.shape)
                new.parts = tuple(map(copy_sort, sort.representative.parts))
                new.fields = {name: copy_sort(field) for name, field in sort.representative.fields.items()}
            return copies[sort.representative]

        unifier = TermUnits(self._problem.system)
        unifier.index = copy_sort(self._known.index)
        for variable in self._problem.system.variables:
            unifier.of(variable).unify(copy_sort(self._known.of(variable)))
        return unifier, [s for s in copies.values() if s.shape == "integer"]
