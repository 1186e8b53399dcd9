"""The substitution of an INSTANCE, on terms and definitions.

First, each parameter becomes a fresh variable.  Then ``kernel.rewrite.substitute`` replaces these
variables without capture.  Operators whose meaning does not change keep their symbols.

ENABLED, WF_, SF_, \\cdot and -+-> refer to states outside the behaviour.  In those states, the module's
variables are still independent, even if one expression replaces two of them.  So ENABLED, WF_ and SF_ are
expanded before the substitution (``unfold``).  The other two operators are kept if the substitution only
renames variables.  Otherwise, an unspecified symbol replaces the formula.

Source: "Specifying Systems", sections 17.5, 17.6 and 17.8.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator
from dataclasses import replace
from typing import TYPE_CHECKING

from tlaverify.kernel.binders import (
    eta,
    free_variables,
    fresh,
    fresh_like,
    lambda_,
    let,
    open_lambda,
    open_let,
    release,
    with_level,
)
from tlaverify.kernel.lint import checked_pass
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import expand_call, map_children, substitute, subterms
from tlaverify.kernel.sequent import Definition, New, Sequent
from tlaverify.kernel.term import Apply, Kind, Let, LetDef, Level, Symbol, Term, builtin, ref
from tlaverify.semantics.instance_values import parameter_limits, substituted_values
from tlaverify.semantics.levels import Analysis, info_of
from tlaverify.semantics.problems import refuse
from tlaverify.semantics.scope import ModuleEntry, OperatorInfo, Scope, Statement
from tlaverify.semantics.unfold import CannotUnfold, angle_action, enabled, expand_all, without_let
from tlaverify.syntax import ast

if TYPE_CHECKING:
    from tlaverify.semantics.expressions import Elaborator
    from tlaverify.semantics.program import ModuleInfo


def map_terms(statement: Statement, change: Callable[[Term], Term]) -> Statement:
    """Apply ``change`` to a formula, or to the domains, assumptions and goal of an ASSUME/PROVE."""
    if isinstance(statement, Term):
        return change(statement)
    context = tuple(
        New(e.symbol, None if e.domain is None else change(e.domain))
        if isinstance(e, New)
        else map_terms(e, change)
        for e in statement.context
    )
    return Sequent(context, change(statement.goal), statement.boxed)


class NotCarried(Exception):
    """The substitution would be unsound."""


def _binds_next(term: Term) -> bool:
    return (
        isinstance(term, Apply)
        and term.op.kind is Kind.BUILTIN
        and term.op.name in ("ENABLED", "WF_", "SF_", "\\cdot", "-+->")
    )


def _is_unspecified(symbol: Symbol) -> bool:
    """Whether the symbol replaces a formula whose substitution an instance could not carry out.

    Its value depends on all parameters of the module that contains the instance.
    """
    return symbol.kind is Kind.OPAQUE and "$" in symbol.name


def _operator(term: Term) -> Symbol | None:
    return term.op if isinstance(term, Apply) and term.op.kind is Kind.DEFINED else None


class Instantiation:
    """The substitution of one INSTANCE.

    in_let  the INSTANCE is in a LET: its names are not known outside, and another LET may reuse them.
    """

    def __init__(
        self, elab: Elaborator, node: ast.InstanceDef, scope: Scope, *, in_let: bool = False
    ) -> None:
        self.node = node
        self.scope = scope
        self.in_let = in_let
        self.module = _module(node, scope)
        self.prefix = f"{node.name}!" if node.name is not None else ""
        inner, self.params = elab.parameters(node.params, scope)
        self.values = substituted_values(elab, self.module, node, inner)
        self.limits = parameter_limits(self.module, self.params, self.values)
        self.definitions: dict[Symbol, Definition] = dict(self.module.scope.definitions)
        self.infos: dict[Symbol, OperatorInfo] = dict(self.module.scope.operators)
        self._analysis = Analysis(self._lookup)
        self._new: dict[Symbol, Symbol] = {}
        self.touched = self._find_touched()
        self._declared = frozenset(self.module.scope.declared)
        self._opaque: dict[tuple[Term, tuple[int, ...]], Symbol] = {}
        self._place = {p: fresh(p.name, p.arity, rigid=False) for p in self.values}
        self._final: dict[Symbol, Term] = {self._place[p]: v for p, v in self.values.items()}
        self._renaming = self._only_renames_variables()
        self.risky = frozenset() if self._renaming else self._find_risky()

    def _lookup(self, symbol: Symbol) -> OperatorInfo | None:
        return self.infos.get(symbol) or self.scope.operators.get(symbol)

    def _find_touched(self) -> set[Symbol]:
        """The defined symbols whose meaning depends on a replaced parameter."""
        if not self.values and not self.params:
            return set()
        users: dict[Symbol, list[Symbol]] = {}
        start: list[Symbol] = []
        for symbol, d in self.definitions.items():
            direct = bool(self.params) or d.opaque
            for t in subterms(d.body):
                if isinstance(t, Apply):
                    if t.op.kind is Kind.DEFINED:
                        users.setdefault(t.op, []).append(symbol)
                    elif t.op in self.values or _is_unspecified(t.op):
                        direct = True
            if direct:
                start.append(symbol)
        touched: set[Symbol] = set()
        while start:
            symbol = start.pop()
            if symbol not in touched:
                touched.add(symbol)
                start.extend(users.get(symbol, ()))
        return touched

    def _find_risky(self) -> frozenset[Symbol]:
        """The operators whose arguments may come under ENABLED or a similar operator, also through a LET."""
        risky: set[Symbol] = set()
        grown = True
        while grown:
            grown = False
            for symbol, d in self.module.scope.definitions.items():
                if symbol in risky or not d.params:
                    continue
                if d.opaque or any(
                    (_binds_next(t) or _operator(t) in risky) and not all(s.rigid for s in t.free)
                    for t in subterms(d.body)
                ):
                    risky.add(symbol)
                    grown = True
        return frozenset(risky)

    def _only_renames_variables(self) -> bool:
        """Whether the substitution maps the module's variables one-to-one to variables."""
        return self._keeps_apart([s for s in self.module.scope.declared if s.kind is Kind.VARIABLE])

    def _keeps_apart(self, variables: Collection[Symbol]) -> bool:
        targets = {self.values.get(v, ref(v)) for v in variables}
        return len(targets) == len(variables) and all(
            isinstance(t, Apply) and t.op.kind is Kind.VARIABLE for t in targets
        )

    def _renames(self, term: Term) -> bool:
        """Whether the substitution maps the variables of the term to different variables.

        The term's definitions must be expanded, so that it mentions all variables that it depends on.
        """
        named = {t.op for t in subterms(term) if isinstance(t, Apply)}
        known = all(s.kind is not Kind.OPAQUE or s.level is Level.CONSTANT for s in named)
        return known and self._keeps_apart([s for s in named if s.kind is Kind.VARIABLE])

    @checked_pass(keeps_level=False)
    def term(self, term: Term) -> Term:
        """Apply the substitution to the term.  The instance's parameters are free in the result."""
        if not self.touched and not self.values:
            return term
        return substitute(self._walk(term), self._final)

    def statement(self, statement: Statement) -> Statement:
        """Apply the substitution to a formula or ASSUME/PROVE."""
        return map_terms(statement, self.term)

    def _walk(self, term: Term) -> Term:
        if isinstance(term, Apply):
            op = term.op
            if not self._renaming and _binds_next(term):
                return self._binding_next(term)
            if op in self.risky:
                d = self.module.scope.definitions[op]
                if d.recursive:
                    raise NotCarried(f"the recursive operator `{op.name}` has a parameter under ENABLED")
                return self._walk(expand_call(d, term.args))
            args = tuple(self._walk(a) for a in term.args)
            if op in self.values:
                return Apply(self._place[op], args)
            if _is_unspecified(op):
                return Apply(self._import_unspecified(op), (*self._own_params(), *args))
            if op in self.touched:
                return Apply(self.symbol(op), tuple(self._own_params()) + args)
            same = all(a is b for a, b in zip(args, term.args, strict=True))
            return term if same else Apply(op, args)
        if isinstance(term, Let):
            if not self._renaming and any(
                _binds_next(t) or _operator(t) in self.risky for t in subterms(term)
            ):
                # The definitions of the LET may prime variables that ENABLED binds.
                try:
                    return self._walk(without_let(term))
                except CannotUnfold as error:
                    raise NotCarried(
                        f"a recursive operator `{error}` of a LET contains ENABLED"
                    ) from None
            return self._walk_let(term)
        return map_children(term, self._walk)

    def _walk_let(self, term: Let) -> Term:
        """Apply the substitution to a LET.  Its operators get an upper bound for their new levels."""
        out = map_children(term, self._walk)
        top = self._top_level()
        if not isinstance(out, Let) or out is term or all(d.symbol.level >= top for d in out.defs):
            return out
        defs, body = open_let(out)
        for n, d in enumerate(raised := list(defs)):
            raised[n] = LetDef(with_level(d.symbol, max(d.symbol.level, top)), d.params, d.body, d.recursive)
        return let(raised, body)

    def _own_params(self) -> Iterator[Term]:
        for p in self.params:
            yield eta(p)

    def _binding_next(self, term: Apply) -> Term:
        name = term.op.name
        known = self.module.scope.definitions
        if any(not s.rigid for s in term.free):
            raise NotCarried(f"a parameter occurs under {name}, and variables are replaced by expressions")
        try:
            if name == "ENABLED":
                return self._walk(enabled(term.args[0], known))
            if name in ("\\cdot", "-+->"):
                if not self._renames(expand_all(term, known)):
                    raise CannotUnfold(name)
                return Apply(term.op, tuple(self._walk(a) for a in term.args))
            sub, action = term.args
            never = builtin("~", self._walk(enabled(angle_action(action, sub), known)))
        except CannotUnfold:
            return self._unspecified(term)
        step = builtin("<<>>_", self._walk(action), self._walk(sub))
        again = builtin("[]", builtin("<>", step))
        if name == "WF_":
            return builtin("\\/", builtin("[]", builtin("<>", never)), again)
        return builtin("\\/", builtin("<>", builtin("[]", never)), again)

    def _unspecified(self, term: Apply) -> Term:
        """Replace the formula by an unspecified symbol with the same level and dependencies."""
        new = [s for s in symbols_in(term) if self._is_new(s)]
        if new:
            raise NotCarried(f"`{min(s.name for s in new)}` occurs under {term.op.name}, and is NEW")
        free = sorted(free_variables(term), key=lambda s: s.name)
        key = lambda_(*release(term)), tuple(map(free_variables(term).index, free))
        symbol = self._opaque.get(key)
        if symbol is None:
            level = {"ENABLED": Level.STATE, "\\cdot": Level.ACTION}.get(term.op.name, Level.TEMPORAL)
            name = f"{term.op.name}${len(self._opaque) + 1}"
            symbol = self._opaque[key] = self._new_unspecified(name, len(free), level, self.module.name)
        return Apply(symbol, (*self._own_params(), *(ref(s) for s in free)))

    def _is_new(self, symbol: Symbol) -> bool:
        """Whether an ASSUME of the module introduces the symbol.  A fact must hold for all its values."""
        declared = symbol.kind in (Kind.CONSTANT, Kind.VARIABLE, Kind.OPAQUE)
        return declared and symbol not in self._declared and not _is_unspecified(symbol)

    def _import_unspecified(self, old: Symbol) -> Symbol:
        """This instance's symbol for a formula whose substitution an inner instance could not carry out."""
        return self._new_unspecified(old.name, old.arity, old.level, old.scope)

    def _new_unspecified(self, name: str, arity: int, level: Level, scope: str) -> Symbol:
        if self.in_let:
            raise NotCarried("it contains a formula that cannot be expanded")
        arity += len(self.params)
        return Symbol(self.prefix + name, Kind.OPAQUE, arity, level, f"{self.scope.origin}/{scope}")

    def symbol(self, old: Symbol) -> Symbol:
        """The instance's symbol for a definition of the module whose meaning changes.

        If the substitution would be unsound, the symbol is never expanded, and its meaning is unspecified.
        """
        done = self._new.get(old)
        if done is not None:
            return done
        try:
            if old in self.risky:
                raise NotCarried("a parameter occurs under ENABLED")
            return self._defined(old)
        except NotCarried:
            return self._opaque_definition(old)

    def _opaque_definition(self, old: Symbol) -> Symbol:
        d = self.module.scope.definitions[old]
        params = (*self.params, *map(fresh_like, d.params))
        name, scope = self.prefix + old.name, f"{self.scope.origin}/{old.scope}"
        symbol = Symbol(name, Kind.DEFINED, len(params), max(old.level, self._top_level()), scope)
        self._new[old] = symbol
        self.infos[symbol] = OperatorInfo(
            symbol.level, (True,) * len(params), self.limits + self.infos[old].limits, (False,) * len(params)
        )
        closed = lambda_(params, Apply(symbol, tuple(eta(p) for p in params)))
        self.definitions[symbol] = Definition(
            symbol, closed.params, closed.body, self.infos[symbol].leibniz, True, d.place, self._hidden(d)
        )
        return symbol

    def _hidden(self, d: Definition) -> tuple[Term, ...]:
        """The terms that determine the meaning of ``d`` in this instance, if its new body does not."""
        values = (lambda_(free_variables(v), v) if v.free else v for v in self.values.values())
        return (*d.hides, d.operator, *values)

    def _top_level(self) -> Level:
        """The maximal level of the substituted values."""
        return max((self._analysis.level(v) for v in self.values.values()), default=Level.CONSTANT)

    def _defined(self, old: Symbol) -> Symbol:
        d = self.module.scope.definitions[old]
        arity = len(self.params) + len(d.params)
        name, scope = self.prefix + old.name, f"{self.scope.origin}/{old.scope}"
        if d.recursive:
            symbol = Symbol(name, Kind.DEFINED, arity, max(old.level, self._top_level()), scope)
            self._new[old] = symbol
            info = self.infos[old]
            n = len(self.params)
            self.infos[symbol] = OperatorInfo(
                symbol.level, (True,) * arity, self.limits + info.limits, (False,) * n + info.leibniz
            )
        own, body = open_lambda(d.operator)
        body = self.term(body)
        params = (*self.params, *own)
        if d.recursive:
            symbol = self._new[old]
        else:
            info = info_of(self._analysis.of(body), params)
            symbol = Symbol(name, Kind.DEFINED, arity, info.level, scope)
            self._new[old] = symbol
            self.infos[symbol] = replace(info, limits=self._lowered(info.limits))
        complete = not any(isinstance(t, Apply) and _is_unspecified(t.op) for t in subterms(body))
        closed = lambda_(params, body)
        self.definitions[symbol] = Definition(
            symbol, closed.params, closed.body, self.infos[symbol].leibniz, d.recursive, d.place,
            () if complete else self._hidden(d),
        )
        return symbol

    def _lowered(self, limits: tuple[Level, ...]) -> tuple[Level, ...]:
        n = len(self.params)
        return tuple(min(a, b) for a, b in zip(self.limits, limits[:n], strict=True)) + limits[n:]


def _module(node: ast.InstanceDef, scope: Scope) -> ModuleInfo:
    entry = scope.lookup(f"MODULE {node.module}")
    if isinstance(entry, ModuleEntry):
        return entry.module
    raise refuse("missing-module", f"there is no module {node.module}", scope, node.span)

