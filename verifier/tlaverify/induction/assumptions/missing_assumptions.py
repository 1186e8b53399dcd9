r"""Find assumptions that a module probably lacks, such as ``"none" \notin Node``."""

from collections.abc import Iterable, Iterator, Mapping
from itertools import combinations
from typing import Final

from tlaverify.induction.problem.finiteness import IS_FINITE, list_counted_sets
from tlaverify.induction.problem.folds import find_folds
from tlaverify.induction.problem.formulas import state_empty
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.mentions import reached_subterms, symbols_in
from tlaverify.kernel.rewrite import all_subterms, conjuncts, subterms
from tlaverify.kernel.shapes import is_declared
from tlaverify.kernel.term import Apply, Bind, Num, Symbol, Term, builtin, is_builtin, is_builtin_of, ref
from tlaverify.models.evaluate.values import Value
from tlaverify.models.states.constants.sorts import sorts_of
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head

_NUMBERS: Final = (builtin("Nat"), builtin("Int"))
_STRUCTURES: Final = ("RECSET", "\\X", "[->]", "Seq")


def guess_assumptions(problem: Problem, lemmas: Iterable[Term] = ()) -> list[Term]:
    r"""Guess the assumptions that the specification relies on but does not state.

    - ``e \notin S`` if a type is ``S \cup {e}``: such a value is usually meant to be different from all
      elements of S.
    - ``c \in T`` if the constant c is the initial value of a variable of type T.
    - ``N \in Nat`` if the interval ``1 .. N`` occurs, and ``c \in BOOLEAN`` if c is used as a formula.
    - ``IsFiniteSet(S)`` if the goal or the lemmas mention the cardinality of S or its subsets.
    """
    assumed = set(all_subterms(problem.system.assumed))
    # A type may be behind a definition, as PlusCal's ProcSet is.
    types = reached_subterms(problem.typing.types.values(), problem.system.definitions)
    found = dict.fromkeys(pair for term in types for pair in _find_outsiders(term, problem.system))
    apart: list[Term] = [
        builtin("\\notin", *pair)
        for pair in found
        if not {builtin("\\notin", *pair), builtin("\\in", *pair)} & assumed
    ]
    typed = {t.args[0] for t in assumed if is_builtin(t, "\\in")}
    first = dict(_find_initial_constants(problem))
    apart += [builtin("\\in", c, type_) for c, type_ in first.items() if c not in typed]
    apart += [
        builtin("\\in", c, builtin("Nat"))
        for c in _find_interval_ends(problem)
        if c not in typed and c not in first
    ]
    sorts = sorts_of(problem.system)
    truths = (ref(c) for c in problem.system.constants if not c.arity and sorts.of(c).shape == "Boolean")
    apart += [builtin("\\in", c, builtin("BOOLEAN")) for c in truths if c not in typed and c not in first]
    formulas = (problem.searched, *lemmas, *problem.system.assumed)
    return apart + [f for f in _list_finite_sets(problem, formulas) if f not in assumed]


def _find_interval_ends(problem: Problem) -> Iterator[Term]:
    """The constants that are upper bounds of intervals."""
    system = problem.system
    used = symbols_in(builtin("/\\", system.init, system.next, problem.typing.formula), system.definitions)
    own = system.own
    found = {t.args[1]: None for s in used if s in own for t in subterms(own[s].body) if is_builtin(t, "..")}
    return (t for t in found if is_declared(t))


def _list_finite_sets(problem: Problem, formulas: Iterable[Term]) -> Iterator[Term]:
    """``IsFiniteSet(S)`` for declared sets S whose cardinality, or that of a subset, is mentioned."""
    found: dict[Term, None] = {}
    for formula in formulas:
        ranges = (fold.range for _, fold in find_folds([formula], problem.system) if fold.over == "set")
        for counted in (*list_counted_sets(formula, problem.system.definitions), *ranges):
            whole = counted
            if isinstance(counted, Bind) and counted.bounds[0].domain is not None:
                whole = counted.bounds[0].domain
            elif isinstance(counted, Apply) and counted.op in problem.typing.types:
                type_ = problem.typing.types[counted.op]
                whole = type_.args[0] if is_builtin(type_, "SUBSET") else counted
            if is_declared(whole):
                found[whole] = None
    return (Apply(IS_FINITE, (s,)) for s in found)


def _find_initial_constants(problem: Problem) -> Iterator[tuple[Term, Term]]:
    """The constants that are initial values of variables, each with the variable's type."""
    definitions = problem.system.definitions
    for part in conjuncts(unfold_head(problem.system.init, definitions)):
        if is_builtin(part, "=") and isinstance(variable := part.args[0], Apply):
            value, type_ = part.args[1], problem.typing.types.get(variable.op)
            if is_declared(value) and not value.args and type_ and type_ != builtin("SUBSET", value):
                yield value, type_


def _find_outsiders(term: Term, system: TransitionSystem) -> Iterator[tuple[Term, Term]]:
    r"""The elements e and the declared sets or sets of structures S of a union ``S \cup {e}``."""
    if not is_builtin(term, "\\cup") or term.free:
        return
    parts = list(_split_union(term, system))
    declared = [p for p in parts if is_declared(p) or p in _NUMBERS]
    for part in parts:
        if is_builtin(part, "{}"):
            pairs = ((element, s) for element in part.args for s in declared)
            yield from ((e, s) for e, s in pairs if s not in _NUMBERS or not _is_numeral(e))
            constants = (e for e in part.args if is_declared(e))
            yield from ((e, s) for e in constants for s in parts if is_builtin_of(s, _STRUCTURES))


def _is_numeral(term: Term) -> bool:
    return isinstance(term, Num) or (is_builtin(term, "-.") and isinstance(term.args[0], Num))


def _split_union(term: Term, system: TransitionSystem) -> Iterator[Term]:
    r"""The parts of a union, also behind a definition such as ``Node == Leaders \cup Followers``."""
    head = unfold_head(term, system.own)
    if is_builtin(head, "\\cup"):
        for part in head.args:
            yield from _split_union(part, system)
    else:
        yield head if is_declared(head) else term


def state_disjoint(system: TransitionSystem, constants: Mapping[Symbol, Value]) -> Iterator[Term]:
    r"""``S \cap T = {}`` for the constant sets that have common elements here."""
    values = [(c, constants[c]) for c in system.constants if c in constants]
    sets = [(c, v) for c, v in values if isinstance(v, frozenset)]
    for (s, some), (t, more) in combinations(sets, 2):
        if some & more:
            yield state_empty(builtin("\\cap", ref(s), ref(t)))
