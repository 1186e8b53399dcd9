r"""Find the guards and branches that an assumption about the constants would decide (ADR 089).

    Sent == IF Leader \in Faulty THEN {1, 2} ELSE {1}

With ``Leader \notin Faulty``, a proof says nothing about the first branch, although the author wrote it.
"""

from collections.abc import Iterator, Mapping, Set
from functools import cache
from typing import Final

from msgspec import Struct

from tlaverify.induction.assumptions.model_assumptions import holds_in_model
from tlaverify.induction.problem.formulas import state_empty
from tlaverify.induction.problem.types import build_typing
from tlaverify.kernel.binders import forall, fresh, open_bind
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import expand_call, replace_terms, subterms
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Kind,
    Let,
    Symbol,
    Term,
    builtin,
    conjunction,
    disjunction,
    is_builtin,
    is_builtin_of,
    negation,
    ref,
)
from tlaverify.language.semantics.unfold import without_let
from tlaverify.models.states.constants.modelled import SystemWithExamples
from tlaverify.models.systems.unfold import unfold_head

_Context = tuple[Bound | Term, ...]
"""The bound variables and the constant conditions around a term, the outermost first."""
_Position = tuple[Symbol | int, ...]
"""A place in the text: a definition, and the path from its body."""


class ConstantGuard(Struct, frozen=True):
    """A condition in the text, and the formula that says that it has its value in the model at every use."""

    text: Term
    constancy: Term


def list_constant_guards(
    system: SystemWithExamples, checks: Term, constants: Set[Symbol]
) -> list[ConstantGuard]:
    """The conditions about these constants that are always true in the model, or always false."""
    finder = _GuardFinder(system, constants)
    finder.types = build_typing(system, checks).types
    for number, formula in enumerate((system.init, system.next)):
        finder.visit(formula, (number,), (), is_guard=False)
    finder.only_branches = True  # a conjunct of an invariant is meant to be always true
    finder.visit(checks, (-1,), (), is_guard=False)
    found = []
    for position, uses in finder.uses.items():
        if position in finder.varying:
            continue
        for truth in (lambda condition: condition, negation):
            claims = [*dict.fromkeys(_close(truth(condition), context) for condition, context in uses)]
            if all(holds_in_model(system, claim) for claim in claims):
                found.append(ConstantGuard(uses[0][0], conjunction(claims)))
    return list({guard.constancy: guard for guard in found}.values())


def _close(claim: Term, context: _Context) -> Term:
    """Quantify the claim over the part of the context that concerns its variables."""
    for item in reversed(context):
        if isinstance(item, Bound):
            claim = forall([item], claim) if item.symbol in claim.free else claim
        elif item.free & claim.free or not item.free:
            claim = builtin("=>", item, claim)
    return claim


class _GuardFinder:
    """Collects each use of a condition.  ``varying`` are those that depend on the state somewhere."""

    def __init__(self, system: SystemWithExamples, constants: Set[Symbol]) -> None:
        self._definitions: Final = system.own
        self._constants: Final = constants
        self._symbols_of: Final = cache(lambda s: symbols_in(system.own[s].body, system.own).keys())
        self._visited: Final[set[tuple[Term, _Context]]] = set()
        self.uses: Final[dict[_Position, list[tuple[Term, _Context]]]] = {}
        self.varying: Final[set[_Position]] = set()
        self.only_branches = False
        self.types: Mapping[Symbol, Term] = {}

    def visit(self, term: Term, position: _Position, context: _Context, is_guard: bool) -> None:
        domains = (b.domain for b in context if isinstance(b, Bound) and b.symbol in term.free and b.domain)
        if all(self._constants.isdisjoint(self._list_symbols(part)) for part in (term, *domains)):
            self.varying.add(position)
            return
        if is_guard:
            self._add_use(term, position, context)
        if isinstance(term, Let) and not any(local.recursive for local in term.defs):
            self.visit(without_let(term), (*position, 0), context, is_guard=False)
        elif isinstance(term, Bind):
            self._visit_binder(term, position, context)
        elif isinstance(term, Apply) and term.op in self._definitions:
            definition, call = self._definitions[term.op], (term, context if term.free else ())
            if not definition.recursive and call not in self._visited:
                self._visited.add(call)
                self.visit(expand_call(definition, term.args), (term.op,), call[1], is_guard=False)
        elif isinstance(term, Apply):
            self._visit_operands(term, position, context)

    def _visit_binder(self, term: Bind, position: _Position, context: _Context) -> None:
        bounds, body = open_bind(term)
        inner = context
        for number, bound in enumerate(bounds, 1):
            if bound.domain is not None:
                self.visit(bound.domain, (*position, number), context, is_guard=False)
                if self._is_constant(bound.domain, context):
                    inner += (bound,)
                if is_builtin_of(unfold_head(bound.domain, self._definitions), ("\\", "\\cap")):
                    # ``\E u \in Guests \ Staff`` has a guard in its domain.
                    self._add_use(state_empty(bound.domain), (*position, -number), context)
        self.visit(body, (*position, 0), inner, is_guard=term.binder is Binder.FILTER)

    def _visit_operands(self, term: Apply, position: _Position, context: _Context) -> None:
        name = term.op.name if term.op.kind is Kind.BUILTIN else ""
        tests = range(0, len(term.args) - 1, 2) if name in ("IF", "CASE", "=>") else range(0)
        if name in ("/\\", "\\/") and not self.only_branches:
            tests = range(len(term.args))
        if name == "CASE" and len(term.args) % 2:  # the guard of OTHER
            self._add_use(disjunction(term.args[:-1:2]), (*position, -1), context)
        for number, operand in enumerate(term.args):
            inner = context
            if name == "IF" and number > 0 and self._is_constant(term.args[0], context):
                inner += (term.args[0] if number == 1 else negation(term.args[0]),)
            self.visit(operand, (*position, number), inner, is_guard=number in tests)

    def _add_use(self, condition: Term, position: _Position, context: _Context) -> None:
        # ``Role[holder] = "admin"`` is constant if it has one value for all arguments of Role.
        arguments: dict[Term, Term] = {}
        for part in subterms(condition):
            if is_builtin(part, "APPLY") and part.free <= condition.free and part.args[1] not in arguments:
                function, argument = part.args
                if self._is_constant(function, context) and not self._is_constant(argument, context):
                    bound = Bound(fresh("x"), builtin("DOMAIN", function))
                    arguments[argument] = ref(bound.symbol)
                    context += (bound,)
        condition = replace_terms(condition, arguments) if arguments else condition
        # Likewise, ``who \in Writers`` is constant if it has one value for all values in the type of who.
        if is_builtin(condition, "\\in") and (type_ := self._find_type(condition.args[0])):
            bound = Bound(fresh("x"), type_)
            condition, context = builtin("\\in", ref(bound.symbol), condition.args[1]), (*context, bound)
        if self._is_constant(condition, context):
            self.uses.setdefault(position, []).append((condition, context))
        else:
            self.varying.add(position)

    def _find_type(self, term: Term) -> Term | None:
        """The set that the checks give to ``v`` or ``v[e]``."""
        if is_builtin(term, "APPLY"):
            whole = self._find_type(term.args[0])
            return whole.args[1] if is_builtin(whole, "[->]") else None
        return self.types.get(term.op) if isinstance(term, Apply) else None

    def _is_constant(self, term: Term, context: _Context) -> bool:
        bound = {item.symbol for item in context if isinstance(item, Bound)}
        return term.free <= bound and all(s.kind is not Kind.VARIABLE for s in self._list_symbols(term))

    def _list_symbols(self, term: Term) -> Iterator[Symbol]:
        for symbol in symbols_in(term):
            yield symbol
            if symbol in self._definitions:
                yield from self._symbols_of(symbol)
