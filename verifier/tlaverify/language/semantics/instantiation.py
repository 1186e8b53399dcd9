"""The terms and definitions of a module after the substitution of an INSTANCE.

The kernel's rule does the substitution (``kernel.instantiation``).  This module prepares terms for it, and
copies the definitions whose meaning changes.  The other operators keep their symbols.  All copies are made at
once, by ``_add_copy``, whether the INSTANCE is in a module, a proof or a LET (ADR 061).

ENABLED, WF_ and SF_ refer to states outside the behaviour.  In those states, the module's variables are still
independent, even if one expression replaces two of them.  So these operators are expanded first (``unfold``),
unless the substitution only renames variables.

Source: "Specifying Systems", sections 17.5, 17.6 and 17.8.
"""

from collections import ChainMap
from contextlib import suppress
from functools import cache

from tlaverify.kernel.binders import lambda_, open_lambda
from tlaverify.kernel.instantiation import BINDS_VARIABLES, Instantiation, NotInstantiable
from tlaverify.kernel.lint import checked_pass
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.reachable import reachable
from tlaverify.kernel.rewrite import all_subterms, beta, map_children, subterms
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Kind, Lambda, Level, Symbol, Term, is_builtin_of
from tlaverify.language.semantics.instance_values import parameter_limits, substituted_values
from tlaverify.language.semantics.levels import Analysis, info_of
from tlaverify.language.semantics.scope import ModuleEntry, OperatorInfo, Scope
from tlaverify.language.semantics.unfold import CannotUnfold, expand_all, unfold_enabled
from tlaverify.language.syntax import ast
lazy from tlaverify.language.semantics.expressions import Elaborator
lazy from tlaverify.language.semantics.program import ModuleInfo


class ModuleInstance:
    """The substitution of one INSTANCE.

    definitions, infos  those of the module, and the copies.
    in_let              the values may mention bound variables, so no copy may leave the LET; see ``inline``.
    touched             the defined symbols that need a copy.
    binding             the operators that may put an argument under ENABLED, if the rule refuses them.
    """

    def __init__(
        self, elab: Elaborator, node: ast.InstanceDef, scope: Scope, *, in_let: bool = False
    ) -> None:
        if node.name is not None:
            elab.check_new(node.name, scope, node.span)
        self.in_let = in_let
        self.node = node
        self.scope = scope
        self.module = _module(node, scope)
        self.prefix = f"{node.name}!" if node.name is not None else ""
        inner, self.params = elab.parameters(node.params, scope)
        self.values = substituted_values(elab, self.module, node, inner)
        self.limits = parameter_limits(self.module, self.params, self.values)
        own = dict(self.module.scope.definitions)
        self.definitions: dict[Symbol, Definition] = dict(own)
        self.infos: dict[Symbol, OperatorInfo] = dict(self.module.scope.operators)
        self._analysis = Analysis(lambda symbol: self.infos.get(symbol) or scope.operators.get(symbol))
        self._copies: dict[Symbol, Symbol] = {}
        self.touched = self._find_touched()
        try:
            self._rule = Instantiation(
                self.values,
                ChainMap(own, dict(scope.definitions)),
                variables=[s for s in self.module.scope.declared if s.kind is Kind.VARIABLE],
                parameters=self.params,
                copy=self.copy,
            )
        except NotInstantiable as error:
            raise scope.refuse("bad-substitution", str(error), node.span) from None
        self.binding = frozenset() if self._rule.renames_variables else self._rule.binding_operators
        for symbol in own:
            with suppress(NotInstantiable):  # the error comes again if the definition is used
                self.copy(symbol)

    def _find_touched(self) -> set[Symbol]:
        """The defined symbols whose meaning depends on a replaced parameter.

        If the instance has parameters, each of its operators takes them, so all need a copy.  In a LET, a
        LAMBDA takes them instead.
        """
        if self.params and not self.in_let:
            return set(self.definitions)
        users: dict[Symbol, list[Symbol]] = {}
        for symbol, definition in self.definitions.items() if self.values else ():
            for used in symbols_in(definition.body):
                users.setdefault(used, []).append(symbol)
        # A symbol without a definition may depend on any parameter, so ``copy`` has to refuse its users.
        changed = [*self.values, *(s for s in users if s.kind is Kind.DEFINED and s not in self.definitions)]
        direct = [*users.get(symbol, ()) for symbol in changed]
        return set(reachable(direct, lambda symbol: users.get(symbol, ())))

    @checked_pass(keeps_level=False)
    def term(self, term: Term) -> Term:
        """The instance of a term, in which the instance's parameters are free.  Raises NotInstantiable."""
        if not self.touched and not self.values:
            return term
        if not self._rule.renames_variables:
            term = unfold_enabled(term, self.module.scope.definitions, self.binding)
        return self._rule.apply(term)

    def copy(self, old: Symbol) -> Symbol | None:
        """The instance's symbol for a definition of the module; None if its meaning does not change.

        Raises NotInstantiable if the rule does not apply to the definition, or to one that it uses.
        """
        if self.values and old not in self.module.scope.definitions:
            raise NotInstantiable(f"it uses `{old.name}`, whose definition the module does not have")
        if old not in self.touched and old not in self.binding:
            return None
        if old not in self._copies:
            count = len(self._copies)
            try:
                self._add_copy(old)
            except NotInstantiable:
                # In a recursion, the copies made since then can call the one that has failed.
                while len(self._copies) > count:
                    _, symbol = self._copies.popitem()
                    self.definitions.pop(symbol, None)
                raise
        return self._copies[old]

    def inline(self, term: Term) -> Term:
        """The term with the definitions of the copies in place of their symbols.  Raises NotInstantiable."""
        copies = set(self._copies.values())

        @cache
        def operator(symbol: Symbol) -> Lambda:
            if self.definitions[symbol].recursive:
                raise NotInstantiable(f"an INSTANCE inside LET cannot copy the recursive `{symbol.name}`")
            params, body = open_lambda(self.definitions[symbol].operator)
            return lambda_(params, expand(body))

        def expand(part: Term) -> Term:
            out = map_children(part, expand)
            return beta(operator(out.op), out.args) if isinstance(out, Apply) and out.op in copies else out

        return expand(term)

    def without_capture(self, old: Symbol, info: OperatorInfo) -> OperatorInfo:
        """``info`` with limits that keep the primed variables of arguments out of a renamed ENABLED.

        It must not bind them: "Specifying Systems" gives the variables that it binds new names.
        """
        if not (old.arity and self._rule.renames_variables and old in self._rule.binding_operators):
            return info
        definitions = self.module.scope.definitions
        params, body = open_lambda(definitions[old].operator)
        limits = [Level.CONSTANT] * len(info.limits)
        with suppress(CannotUnfold):
            body = expand_all(body, definitions)  # now no LAMBDA or LET hides where an argument goes
            binders = list(filter(self._rule.binds_parameter, subterms(body)))
            if not any(s.kind is Kind.VARIABLE for binder in binders for s in symbols_in(binder)):
                return info
            primed = {v for part in all_subterms(binders) for v in _primed_by(part)}
            limits[-old.arity :] = [Level.CONSTANT if p in primed else Level.STATE for p in params]
        return replace(info, limits=tuple(map(min, info.limits, limits)), strict=True)

    def require_no_capture(self, part: Term) -> None:
        """Raises NotInstantiable if a selector could put an argument under a renamed ENABLED."""
        if self._rule.renames_variables and any(map(self._rule.binds_parameter, subterms(part))):
            raise NotInstantiable("it has a parameter under ENABLED, WF or SF")

    def _add_copy(self, old: Symbol) -> None:
        d = self.module.scope.definitions[old]
        arity = len(self.params) + len(d.params)
        origin = "LET" if self.in_let else self.scope.origin
        name, scope = self.prefix + old.name, f"{origin}/{old.scope}"
        if d.recursive:  # its body needs the new symbol
            symbol = Symbol(name, Kind.DEFINED, arity, max(old.level, self._rule.top_level), scope)
            self._copies[old] = symbol
            info = self.infos[old]
            limits, leibniz = self.limits + info.limits, (False,) * len(self.params) + info.leibniz
            info = replace(info, level=symbol.level, weights=(True,) * arity, limits=limits, leibniz=leibniz)
            self.infos[symbol] = self.without_capture(old, info)
        # Under ENABLED, an argument that depends on the state would be instantiated with the operator.  So a
        # copy of ``Fair(p) == WF_v(A(p))`` takes constants only.
        constant = old in self.binding and not d.recursive and not any(p.arity for p in d.params)
        own, body = open_lambda(d.operator, rigid=constant)
        body = self.term(body)
        params = (*self.params, *own)
        if not d.recursive:
            info = info_of(self._analysis.of(body), params)
            self._copies[old] = Symbol(name, Kind.DEFINED, arity, info.level, scope)
            given = (Level.CONSTANT,) * len(own) if constant else self.infos[old].limits
            limits = tuple(map(min, info.limits, self.limits + given))
            strict = constant or self.infos[old].strict
            if self.params:  # an expanded ENABLED takes them for constants
                used = symbols_in(d.body, self.module.scope.definitions)
                strict = strict or any(s.name in BINDS_VARIABLES for s in used)
            info = replace(info, limits=limits, strict=strict)
            self.infos[self._copies[old]] = self.without_capture(old, info)
        symbol, closed = self._copies[old], lambda_(params, body)
        self.definitions[symbol] = Definition(
            symbol, closed.params, closed.body, self.infos[symbol].leibniz, d.recursive, place=d.place
        )


def _primed_by(term: Term) -> frozenset[Symbol]:
    """The free variables that the outermost operator of an expanded term may read in another state."""
    if is_builtin_of(term, ("[]_", "<<>>_")):
        return term.args[1].free
    if is_builtin_of(term, ("WF_", "SF_")):
        return term.args[0].free
    return term.free if is_builtin_of(term, ("'", "UNCHANGED", "\\cdot", "-+->")) else frozenset()


def _module(node: ast.InstanceDef, scope: Scope) -> ModuleInfo:
    entry = scope.lookup(f"MODULE {node.module}")
    if isinstance(entry, ModuleEntry):
        return entry.module
    raise scope.refuse("missing-module", f"there is no module {node.module}", node.span)
