"""Find the sizes that a specification fixes or bounds.  A proof then does not cover every size."""

from collections.abc import Iterable, Iterator
from typing import Final

from tlaverify.kernel.binders import instantiate, open_bind
from tlaverify.kernel.mentions import reached_subterms, symbols_in
from tlaverify.kernel.shapes import is_filter, is_function
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Kind,
    Symbol,
    Term,
    builtin,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.language.semantics.expressions import Elaborator
from tlaverify.language.semantics.instance_values import substituted_values
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.language.semantics.scope import ModuleEntry
from tlaverify.language.syntax import ast
from tlaverify.models.evaluate.sorts import Sorts
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head

_INFINITE: Final = ("Nat", "Int", "Real", "STRING", "Seq")
_MAX_WIDTH: Final = 40
"""A longer formula would not fit into a verdict, so only its constants are named."""


def list_fixed_sizes(system: TransitionSystem, assumed: Iterable[Term]) -> tuple[str, ...]:
    """Phrases such as ``N = 2``, for what the assumptions, an INSTANCE or a definition fix or bound."""
    phrases: list[str] = []
    limited: set[Symbol] = set()
    for part in (part for formula in assumed for part in all_conjuncts(formula, system.own)):
        limited.update(symbols_in(part, system.own))
        if bounded := list_bounded(part, system):
            text = show(unfold_head(part, system.own), ONE_LINE)
            phrases += [text] if len(text) <= _MAX_WIDTH else [f"a bounded {c.name}" for c in bounded]
    fixed = dict(_list_substituted(system)) or dict(_list_fixed_domains(system))
    for name, value in fixed.items():
        text = show(unfold_head(value, system.own), ONE_LINE)
        is_shown = len(text) <= _MAX_WIDTH
        if name == text:  # a literal such as 1..2 limits no constant
            phrases[:0] = (
                f"every {constant.name}" for constant in system.constants if constant not in limited
            )
            phrases.append(f"the indices {text}")
        else:
            phrases.append(f"{name} = {text}" if is_shown else f"the fixed {name}")
    return tuple(dict.fromkeys(phrases))


def list_bounded(formula: Term, system: TransitionSystem, holds: bool = True) -> list[Symbol]:
    """The numbers and sets that have an upper bound if the formula has the truth value ``holds``."""
    formula = unfold_head(formula, system.own)
    if isinstance(formula, Bind):
        return _list_bounded_by_quantifier(formula, system, holds)
    if is_builtin(formula, "~"):
        return list_bounded(formula.args[0], system, not holds)
    if is_builtin_of(formula, ("/\\", "\\/")):
        parts = [list_bounded(part, system, holds) for part in formula.args]
        is_conjunction = is_builtin(formula, "/\\") == holds
        return [*dict.fromkeys(c for part in parts for c in part)] if is_conjunction or all(parts) else []
    if is_builtin(formula, "\\in"):
        members = unfold_head(formula.args[1], system.own)
        if is_filter(members) and (base := members.bounds[0].domain):
            both = builtin("\\in", formula.args[0], base), instantiate(members, formula.args[:1])
            return list_bounded(builtin("/\\", *both), system, holds)
    sides: list[tuple[Term, ...]] = []
    if is_builtin_of(formula, ("<", "<=")):
        sides = [formula.args if holds else formula.args[::-1]]
    elif holds and is_builtin(formula, "="):
        sides = [formula.args, formula.args[::-1]]
    elif holds and is_builtin_of(formula, ("\\in", "\\subseteq")):
        sides = [formula.args]
    for measured, limit in sides:
        if _is_fixed_size(limit, system, of_element=is_builtin(formula, "\\in")):
            return _list_measured(measured, system)
    return []


def _list_bounded_by_quantifier(formula: Bind, system: TransitionSystem, holds: bool) -> list[Symbol]:
    r"""``\A x \in S : x < 9`` bounds S, and so does ``\E a, b : S = {a, b}``."""
    bounds, body = open_bind(formula)
    found = list_bounded(body, system, holds)
    for bound in bounds:
        if bound.symbol in found:
            found.remove(bound.symbol)
            if bound.domain is not None and (formula.binder is Binder.FORALL) == holds:
                found += _list_measured(bound.domain, system)
    return found


def _list_measured(term: Term, system: TransitionSystem) -> list[Symbol]:
    """The symbols that cannot grow without making the term larger."""
    term = unfold_head(term, system.own)
    if not isinstance(term, Apply):
        return []
    if term.op.kind in (Kind.CONSTANT, Kind.BOUND) and not term.args:
        return [term.op]
    if term.op.name in ("+", "*", "^", "..", "\\cup", "DOMAIN", "Len", "Cardinality"):
        return [symbol for part in term.args for symbol in _list_measured(part, system)]
    if is_builtin_of(term, ("-", "\\div", "\\")) and _is_fixed_size(term.args[1], system):
        return _list_measured(term.args[0], system)
    return []


def _is_fixed_size(term: Term, system: TransitionSystem, of_element: bool = False) -> bool:
    """Whether the term, or each of its elements, is a number or a collection that no constant can enlarge."""
    head = unfold_head(term, system.own)
    if is_builtin(head, "{}") and not of_element:
        return True
    if is_builtin(head, ".."):
        return _is_fixed_size(head.args[1], system)
    symbols = symbols_in(term, system.own)
    if term.free or any(s.kind in (Kind.CONSTANT, Kind.VARIABLE) or s.name in _INFINITE for s in symbols):
        return False
    sort = Sorts(system.definitions).find(term)
    if of_element and sort.parts:
        sort = sort.parts[0].representative
    return sort.shape in ("integer", "set", "tuple", "function") and not is_builtin(head, "BOOLEAN")


def _list_substituted(system: TransitionSystem) -> Iterator[tuple[str, Term]]:
    """The constants of instantiated modules under the specification that get a fixed size."""
    used = symbols_in(system.formula, system.own)
    modules = [system.module]
    for module in modules:  # grows during the iteration
        entries = (entry for entry in module.scope.names.values() if isinstance(entry, ModuleEntry))
        known = {entry.module.name: entry.module for entry in entries if not entry.module.library}
        modules += [other for other in known.values() if other not in modules]
        for unit, scope in module.scopes:
            if not isinstance(unit, ast.InstanceDef) or unit.module not in known or unit.params:
                continue
            prefix = f"{unit.name}!" if unit.name else ""
            if any(f"{scope.origin}/" in symbol.scope and prefix in symbol.name for symbol in used):
                values = substituted_values(Elaborator(scope), known[unit.module], unit, scope)
                for symbol, value in values.items():
                    if symbol.kind is Kind.CONSTANT and _is_fixed_size(value, system):
                        yield symbol.name, value


def _list_fixed_domains(system: TransitionSystem) -> Iterator[tuple[str, Term]]:
    """The fixed sets that index the initial state.  Without a constant set, also those of the actions."""
    domains = [bound.domain for action in system.actions for bound in action.parameters]
    used = (s for domain in domains if domain for s in symbols_in(domain, system.own))
    if any(symbol.kind is Kind.CONSTANT for symbol in used):  # then the others are most likely labels
        domains = []
    for term in reached_subterms([system.init], system.own):
        if is_function(term):
            domains += term.domains
        elif is_builtin(term, "[->]"):
            domains.append(term.args[0])
    for domain in domains:
        if domain is None or domain.free or domain == builtin("{}") or not _is_fixed_size(domain, system):
            continue
        names = [s for s in symbols_in(domain) if s in system.own and not s.arity]
        for part in list[Term](map(ref, names)) or [domain]:
            yield show(part, ONE_LINE), part
