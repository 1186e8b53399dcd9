r"""Keep large helper definitions as symbols, so that the queries stay small.

The encoder writes out a definition at each use.  ``Rank(e) == CASE ...`` in a few nested LETs can make one
query a hundred times larger.  Instead of ``DEF Rank``, a step can cite the defining equation:

    THEOREM RankDefinition == \A e : Rank(e) = CASE ...   BY DEF Rank

This is an ordinary theorem, so the trusted part is not involved.
"""

from collections.abc import Container, Mapping
from functools import lru_cache
from typing import Final

from tlaverify.induction.problem.dependencies import get_dependencies
from tlaverify.induction.problem.formulas import is_constant
from tlaverify.induction.problem.fresh_names import pick_unused_name
from tlaverify.kernel.binders import forall, fresh
from tlaverify.kernel.mentions import reached_subterms, symbols_in, variables_in
from tlaverify.kernel.operators import is_formula
from tlaverify.kernel.rewrite import children, expand_call
from tlaverify.kernel.sequent import Definition, Definitions
from tlaverify.kernel.shapes import is_choose
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Bound,
    Let,
    Level,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.obligations.recursion.facts import is_recursive_function

_MAX_NODES: Final = 700
"""An action or an invariant that has more nodes when it is written out is slow to encode and to solve."""
_MAX_NONLINEAR_NODES: Final = 25
"""A smaller helper is a plain product, which a call with a numeral makes linear."""
_SMALL_NODES: Final = 400
"""A next-state relation of this size, about 100 lines, gets its circuits within a few seconds."""
_MAX_REMAINDER: Final = 0.9
"""A helper becomes a symbol only if that shrinks a large formula to this share of its size."""


@lru_cache(maxsize=16)
def is_large(system: TransitionSystem) -> bool:
    """Whether a circuit or a query for the whole next-state relation takes seconds."""
    return measure_written_size(system.next, system.own, ()) > _SMALL_NODES


@lru_cache(maxsize=16)
def find_large_helpers(system: TransitionSystem, invariants: tuple[Term, ...]) -> tuple[Symbol, ...]:
    """The definitions that make an action or an invariant large."""
    primed = symbols_in(conjunction(invariants), system.definitions)
    found: dict[Symbol, None] = {}
    for formula in (*(action.closed for action in system.actions), *invariants):
        size = measure_written_size(formula, system.own, ())
        if size <= _MAX_NODES:
            continue
        for symbol in symbols_in(formula, system.definitions):
            # The equation of a state function says nothing about its value in the next state.
            has_equation = symbol.level is Level.CONSTANT or symbol not in primed
            if not has_equation or not _is_helper(symbol, system):
                continue
            if measure_written_size(formula, system.own, [symbol]) <= _MAX_REMAINDER * size:
                found[symbol] = None
    return tuple(found)


@lru_cache(maxsize=512)
def find_unrelated_helpers(system: TransitionSystem, conclusion: Term) -> frozenset[Symbol]:
    """The large, recursive or nonlinear helpers on whose values the conclusion does not depend.

    A step that leaves them unexpanded may lose what a guard says.  That pays only in a large system.
    """
    if not is_large(system) or not (costly := _find_costly_helpers(system)):
        return frozenset()
    values = get_dependencies(system).list_values(variables_in(conclusion, system.definitions))
    return costly.difference(symbols_in(conjunction([conclusion, *values]), system.definitions))


@lru_cache(maxsize=16)
def _find_costly_helpers(system: TransitionSystem) -> frozenset[Symbol]:
    def is_costly(definition: Definition) -> bool:
        if definition.symbol.level > Level.STATE or is_formula(unfold_head(definition.body, system.own)):
            return False
        size = measure_written_size(definition.body, system.own, ())
        terms = list(reached_subterms([definition.body], system.own))
        called = (system.own[s] for s in symbols_in(definition.body, system.own) if s in system.own)
        if any(one.recursive for one in called) or any(map(is_recursive_function, terms)):
            return True
        return size > (_MAX_NONLINEAR_NODES if any(map(is_nonlinear, terms)) else _MAX_NODES)

    def is_nonlinear(term: Term) -> bool:
        sides = term.args if is_builtin_of(term, ("*", "\\div")) else ()
        return sum(not is_constant(side, system.definitions) for side in sides) == 2

    used = (system.own[s] for s in symbols_in(system.next, system.own) if s in system.own)
    return frozenset(definition.symbol for definition in used if is_costly(definition))


def is_local_recursion(definition: Definition) -> bool:
    """Whether a recursive LET computes the value of this constant operator, apart from a base case.

    The encoder hides such a LET together with the variables in it (ADR 004).  Only the unexpanded operator
    shows that equal arguments give equal values, as before and after a step that leaves them unchanged.
    """
    if definition.recursive or any(parameter.arity for parameter in definition.params):
        return False
    return definition.symbol.level is Level.CONSTANT and _returns_recursion(definition.body)


def _returns_recursion(term: Term) -> bool:
    if isinstance(term, Let):
        return any(local.recursive for local in term.defs) or _returns_recursion(term.body)
    return is_builtin_of(term, ("IF", "CASE")) and any(map(_returns_recursion, term.args))


def _is_helper(symbol: Symbol, system: TransitionSystem) -> bool:
    """Whether the symbol is a table, a choice, or a value that other helpers compute with.

    Solvers instantiate an equation for the calls that they see.  If the outermost helper were a symbol too,
    they would not see the calls inside it.
    """
    definition = system.own.get(symbol)
    if definition is None or definition.recursive or not symbol.arity or symbol.level > Level.STATE:
        return False
    body = unfold_head(definition.body, system.definitions)
    if any(parameter.arity for parameter in definition.params) or is_formula(body):
        return False
    if isinstance(body, Bind):
        return is_choose(body)
    callers = (d for s, d in system.own.items() if s.arity and s.level <= Level.STATE)
    return is_builtin(body, "CASE") or any(symbol in symbols_in(caller.body) for caller in callers)


def measure_written_size(term: Term, definitions: Definitions, symbols: Container[Symbol]) -> int:
    """The number of nodes of the term if LETs and all definitions except ``symbols`` are written out."""
    known: dict[tuple[Symbol, tuple[int, ...]], int] = {}

    def measure_size(term: Term, sizes: Mapping[Symbol, int]) -> int:
        """``sizes`` has the size of the value of each parameter and LET definition."""
        if isinstance(term, Let):
            for local in term.defs:
                sizes = {**sizes, local.symbol: measure_size(local.body, sizes)}
            return measure_size(term.body, sizes)
        parts = tuple(measure_size(child, sizes) for child in children(term))
        if not isinstance(term, Apply):
            return 1 + sum(parts)
        definition = definitions.get(term.op)
        if definition is None or definition.recursive or term.op in symbols:
            # The encoding of CASE repeats its tests, because TLA+ does not order the arms.
            return sizes.get(term.op, 1) + sum(parts) * (2 if term.op.name == "CASE" else 1)
        if (term.op, parts) not in known:
            known[term.op, parts] = measure_size(
                definition.body, dict(zip(definition.params, parts, strict=True))
            )
        return known[term.op, parts]

    return measure_size(term, {})


def state_defining_equation(definition: Definition, taken: Container[str]) -> Term:
    r"""``\A x : Op(x) = body``, with variables whose names are not in ``taken``."""
    variables = [fresh(pick_unused_name(parameter.name, taken)) for parameter in definition.params]
    arguments = tuple(map(ref, variables))
    equation = builtin("=", Apply(definition.symbol, arguments), expand_call(definition, arguments))
    return forall([Bound(variable, None) for variable in variables], equation)
