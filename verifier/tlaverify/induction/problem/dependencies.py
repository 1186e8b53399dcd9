"""The variables that the steps of a system change, and those from which they compute each one."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from functools import lru_cache
from typing import Final

from tlaverify.kernel.binders import free_variables
from tlaverify.kernel.mentions import mentions_next, reached, reached_subterms, variables_in
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.shapes import is_variable
from tlaverify.kernel.term import Apply, Bind, Kind, Symbol, Term, builtin, is_builtin, is_builtin_of, ref
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head

_ARITHMETIC: Final = ("+", "-", "*", "^", "%", "\\div", "Len", "Cardinality")


def find_assigned_variable(term: Term) -> Symbol | None:
    r"""The variable v if the formula is ``v' = e`` or ``v' \in S``; else None."""
    if not is_builtin_of(term, ("=", "\\in")) or not is_builtin(left := term.args[0], "'"):
        return None
    return x.op if is_variable(x := left.args[0]) else None


class DataDependencies:
    """``guards`` has, for each action, the variables that decide whether it is enabled.

    ``assigned`` has the variables to which it assigns a value other than their old one. ``_arithmetic`` has
    those for which some step computes a number.
    """

    def __init__(self, system: TransitionSystem) -> None:
        self._definitions: Final = system.definitions
        self._sources: Final[defaultdict[Symbol, set[Symbol]]] = defaultdict(set)
        self._arithmetic: Final[set[Symbol]] = set()
        self._values: Final[defaultdict[Symbol, list[Term]]] = defaultdict(list)
        self.guards: Final[dict[Term, set[Symbol]]] = {a.closed: set() for a in system.actions}
        self.assigned: Final[dict[Term, set[Symbol]]] = {action: set() for action in self.guards}
        for action in self.guards:
            self._visit(action, {}, action)

    def find_sources(self, variable: Symbol) -> set[Symbol]:
        """The variable, and the variables in the values that are assigned to it."""
        return {variable, *self._sources[variable]}

    def reach(self, variables: Iterable[Symbol]) -> set[Symbol]:
        """The variables with their direct and indirect sources."""
        found, todo = set[Symbol](), list(variables)
        while todo:
            if (variable := todo.pop()) not in found:
                found.add(variable)
                todo.extend(self._sources[variable])
        return found

    def list_values(self, variables: Iterable[Symbol]) -> list[Term]:
        """The terms that steps assign to these variables, or to their sources."""
        return [value for variable in self.reach(variables) for value in self._values[variable]]

    def may_grow(self, variable: Symbol) -> bool:
        """Whether the variable can receive a computed number. Other numbers are only copied identifiers."""
        return not self._arithmetic.isdisjoint(self.reach([variable]))

    def _computes(self, value: Term) -> bool:
        terms = reached_subterms([value], self._definitions)
        computed = (t for t in terms if isinstance(t, Apply) and t.op.name in _ARITHMETIC)
        return any(t.free or variables_in(t, self._definitions) for t in computed)

    def _visit(self, formula: Term, bound: Mapping[Symbol, set[Symbol]], action: Term) -> None:
        """``bound`` has the variables in the domain of each enclosing quantifier."""

        def read(term: Term) -> set[Symbol]:
            indirect = (bound.get(s, ()) for s in free_variables(term))
            return set(variables_in(term, self._definitions)).union(*indirect)

        guards = self.guards[action]
        if not mentions_next(formula, self._definitions):
            guards |= read(formula)
            return
        term = unfold_head(formula, self._definitions)
        if isinstance(term, Bind):
            domains = {b.symbol: read(b.domain) for b in term.bounds if b.domain is not None}
            guards.update(*domains.values())
            if any(b.domain is not None and self._computes(b.domain) for b in term.bounds):
                assigned = map(find_assigned_variable, reached_subterms([term], self._definitions))
                self._arithmetic.update(filter(None, assigned))
            self._visit(term.body, {**bound, **domains}, action)
        elif isinstance(term, Apply) and (variable := find_assigned_variable(term)) is not None:
            self._sources[variable] |= read(term.args[1])
            self._values[variable].append(term.args[1])
            if self._computes(term.args[1]):
                self._arithmetic.add(variable)
            if term.args[1] != ref(variable):
                self.assigned[action].add(variable)
        elif is_builtin_of(term, ("/\\", "\\/", "IF", "CASE", "=>")):
            for part in term.args:
                self._visit(part, bound, action)


@lru_cache(16)
def get_dependencies(system: TransitionSystem) -> DataDependencies:
    """The dependencies of the system, computed once."""
    return DataDependencies(system)


def list_frozen_facts(system: TransitionSystem) -> tuple[Term, ...]:
    r"""The conjuncts of ``Init`` that mention only frozen variables, except types ``v \in S``.

    No step changes such a variable, so these always hold.  An example is a network topology that is chosen at
    the start: ``link \in [Node -> Node]``, and ``\A x \in Node : link[x] # x``.
    """
    changed = _find_changed_variables(system)
    if changed is None:
        return ()
    frozen = []
    for fact in all_conjuncts(system.init, system.definitions):
        variables = variables_in(fact, system.definitions)
        if variables and changed.isdisjoint(variables) and not _is_type(fact):
            frozen.append(fact)
    return tuple(frozen)


def _is_type(fact: Term) -> bool:
    r"""Whether the formula is ``v \in S`` for a variable v."""
    return is_builtin(fact, "\\in") and is_variable(fact.args[0])


def _find_changed_variables(system: TransitionSystem) -> set[Symbol] | None:
    """The variables that a step may change.

    These are the variables that occur primed other than in ``v' = v``, and those outside the subscript of the
    next-state relation.

    None if a definition primes its parameter, so that the variables are unknown.
    """
    out = set(system.variables) - set(variables_in(system.subscript, system.definitions))
    for body in reached([system.next], system.definitions):
        parts = [t for t in subterms(body) if isinstance(t, Apply)]
        primed = Counter(t.args[0] for t in parts if is_builtin(t, "'"))
        primed.subtract(t.args[1] for t in parts if _says_same(t))
        for term in +primed:
            if any(s.kind is Kind.BOUND for s in term.free):
                return None
            out |= set(variables_in(term, system.definitions))
    return out


def _says_same(term: Apply) -> bool:
    """Whether the formula is ``v' = v``."""
    return is_builtin(term, "=") and term.args[0] == builtin("'", term.args[1])
