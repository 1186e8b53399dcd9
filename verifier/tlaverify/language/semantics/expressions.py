"""Translate expressions of the syntax tree to terms."""

from collections.abc import Callable, Sequence
from typing import Any, Final

from tlaverify.kernel.binders import fresh
from tlaverify.kernel.deep import allow_recursion
from tlaverify.kernel.lint import checked_pass
from tlaverify.kernel.term import Binder, Decimal, Kind, Level, Num, Str, Term, builtin
from tlaverify.language.semantics import binders, paths
from tlaverify.language.semantics.binders import Group
from tlaverify.language.semantics.definitions import let_definitions
from tlaverify.language.semantics.depth import (
    FRAMES_PER_LEVEL,
    MAX_EXPANDED_DEPTH,
    MAX_LOCAL_DEFINITIONS,
    ExpandedDepths,
)
from tlaverify.language.semantics.names import Names
from tlaverify.language.semantics.scope import Declared, Meaning, Scope
from tlaverify.language.syntax import ast


class Elaborator(Names):
    def __init__(self, scope: Scope) -> None:
        super().__init__(scope)
        self._at: list[Term] = []
        self._depths = ExpandedDepths()
        self._label_base: Scope | None = None

    def expression(self, node: ast.Expr, scope: Scope) -> Term:
        return _RULES[type(node)](self, node, scope)

    @checked_pass()
    def body(self, node: ast.Expr, scope: Scope) -> Term:
        """The term of a whole definition or statement.  Its labels are numbered from here."""
        return self.require_strict_limits(self._numbered_from(scope, node, scope), node.span, scope)

    def require_shallow(self, term: Term, span: ast.Span, scope: Scope) -> None:
        """Refuse a definition that is too deep, and make room for one that is not."""
        depth = self._depths.measure(term, scope.definitions)
        if depth > MAX_EXPANDED_DEPTH:
            message = f"with the definitions that it uses, this is more than {MAX_EXPANDED_DEPTH} levels deep"
            raise scope.refuse("nesting", message, span, "replace a long chain of definitions by a recursion")
        allow_recursion(depth * FRAMES_PER_LEVEL)

    def quoted(self, node: ast.Expr, scope: Scope) -> Term:
        """The term of a part that a subexpression reference names; its labels are numbered already."""
        return self._numbered_from(None, node, scope)

    def _numbered_from(self, base: Scope | None, node: ast.Expr, scope: Scope) -> Term:
        saved, self._label_base = self._label_base, base
        try:
            return self.expression(node, scope)
        finally:
            self._label_base = saved

    select = paths.select

    def groups(
        self, binds: Sequence[ast.BindGroup], scope: Scope, *, flexible: bool = False
    ) -> tuple[Scope, tuple[Group, ...]]:
        """Bind the variables of a quantifier or constructor.  Domains do not see these variables."""
        out = []
        inner = scope
        for bind in binds:
            domain = None
            if bind.domain is not None:
                domain = self.expression(bind.domain, scope)
                self.require(domain, Level.ACTION, bind.domain.span, scope, "a set")
            symbols = []
            for i, name in enumerate(bind.names):
                span = bind.name_spans[i] if i < len(bind.name_spans) else bind.span
                self.check_bound(name, inner, scope, span)
                symbol = fresh(name, level=Level.STATE, rigid=False) if flexible else fresh(name)
                inner = inner.bind(name, Declared(symbol, scope.place(span)))
                symbols.append(symbol)
            out.append(Group(tuple(symbols), domain, bind.tupled))
        return inner, tuple(out)

    def _values(self, nodes: Sequence[ast.Expr], scope: Scope) -> list[Term]:
        """Elements of sets, functions and tuples: any values, but no temporal formulas."""
        terms = [_RULES[type(n)](self, n, scope) for n in nodes]
        for term, node in zip(terms, nodes, strict=True):
            if self.levels.level(term) is Level.TEMPORAL:
                raise scope.refuse("level", "a temporal formula is used as a value", node.span)
        return terms

    def _junction(self, node: ast.Junction, scope: Scope) -> Term:
        return self.connective(node.op, self.all(node.items, scope), node, scope)

    def _quant(self, node: ast.Quant, scope: Scope) -> Term:
        binder = Binder(node.kind)
        inner, groups = self.groups(node.binds, scope, flexible=binder.temporal)
        body = self.expression(node.body, inner)
        if self.levels.level(body) is Level.TEMPORAL:
            for bind, group in zip(node.binds, groups, strict=True):
                if group.domain is not None and bind.domain is not None:
                    self.require(
                        group.domain,
                        Level.STATE,
                        bind.domain.span,
                        scope,
                        "the set of a quantified temporal formula",
                    )
        return binders.quantify(binder, groups, body)

    def _choose(self, node: ast.Choose, scope: Scope) -> Term:
        inner, groups = self.groups((node.bind,), scope)
        return binders.choose(groups[0], self._at_most_action(node.body, inner, "the body of CHOOSE"))

    def _filter(self, node: ast.SetFilter, scope: Scope) -> Term:
        inner, groups = self.groups((node.bind,), scope)
        return binders.filter_set(groups[0], self._at_most_action(node.body, inner, "the condition of a set"))

    def _map(self, node: ast.SetMap, scope: Scope) -> Term:
        inner, groups = self.groups(node.binds, scope)
        return binders.map_set(groups, self._at_most_action(node.body, inner, "an element"))

    def _function(self, node: ast.FnCons, scope: Scope) -> Term:
        inner, groups = self.groups(node.binds, scope)
        return binders.function(groups, self._at_most_action(node.body, inner, "a function's value"))

    def _at_most_action(self, node: ast.Expr, scope: Scope, what: str) -> Term:
        term = self.expression(node, scope)
        self.require(term, Level.ACTION, node.span, scope, what)
        return term

    def _fnapp(self, node: ast.FnApp, scope: Scope) -> Term:
        (fn,) = self._values((node.fn,), scope)
        return builtin("APPLY", fn, self._index(node.args, scope))

    def _index(self, args: Sequence[ast.Expr], scope: Scope) -> Term:
        terms = self._values(args, scope)
        return terms[0] if len(terms) == 1 else builtin("<<>>", *terms)

    def _record(self, op: str, node: ast.RecCons | ast.RecSet, scope: Scope) -> Term:
        args: list[Term] = []
        seen: set[str] = set()
        for name, value in node.fields:
            if name in seen:
                raise scope.refuse("redefinition", f"the record has two fields `{name}`", node.span)
            seen.add(name)
            args += [Str(name), *self._values((value,), scope)]
        return builtin(op, *args)

    def _except(self, node: ast.Except, scope: Scope) -> Term:
        (fn,) = self._values((node.fn,), scope)
        for update in node.updates:  # ``![a][b] = e`` becomes ``[f EXCEPT ![a] = [f[a] EXCEPT ![b] = e]]``
            path = [Str(e) if isinstance(e, str) else self._index(e, scope) for e in update.path]
            heads = [fn]
            for key in path:
                heads.append(builtin("APPLY", heads[-1], key))
            self._at.append(heads[-1])
            (value,) = self._values((update.value,), scope)
            self._at.pop()
            for head, key in zip(reversed(heads[:-1]), reversed(path), strict=True):
                value = builtin("EXCEPT", head, key, value)
            fn = value
        return fn

    def _at_sign(self, node: ast.At, scope: Scope) -> Term:
        if self._at:
            return self._at[-1]
        entry = scope.lookup("@")
        if isinstance(entry, Meaning):
            return entry.term
        raise scope.refuse(
            "unknown-identifier",
            "`@` has a meaning only in EXCEPT, or in a step after an equation",
            node.span,
        )

    def _case(self, node: ast.Case, scope: Scope) -> Term:
        args = [self.expression(part, scope) for arm in node.arms for part in arm]
        if node.other is not None:
            args.append(self.expression(node.other, scope))
        return builtin("CASE", *args)

    def _action(self, op: str, node: ast.Box | ast.Angle, scope: Scope) -> Term:
        action, sub = self.all((node.action, node.sub), scope)
        written = "[A]_v" if op == "[]_" else "<<A>>_v"
        self.limit_argument(written, action, Level.ACTION, node.action.span, scope)
        self.limit_argument(written, sub, Level.STATE, node.sub.span, scope)
        return builtin(op, action, sub)

    def _fairness(self, node: ast.Fairness, scope: Scope) -> Term:
        sub, action = self.all((node.sub, node.action), scope)
        self.limit_argument(node.kind, sub, Level.STATE, node.sub.span, scope)
        self.limit_argument(node.kind, action, Level.ACTION, node.action.span, scope)
        return builtin(node.kind, sub, action)

    def _let(self, node: ast.LetIn, scope: Scope) -> Term:
        if len(node.units) > MAX_LOCAL_DEFINITIONS:
            message = f"this LET has more than {MAX_LOCAL_DEFINITIONS} definitions"
            raise scope.refuse("nesting", message, node.span, "define some of them in the module")
        inner, defs = let_definitions(self, node.units, scope)
        return self.levels.close_let(defs, self.expression(node.body, inner))

    def _label(self, node: ast.Label, scope: Scope) -> Term:
        if isinstance(node.body, ast.AssumeProve):
            return self._stray_sequent(node.body, scope)
        if self._label_base is not None:
            self._check_label(node, self._label_base, scope)
            return self.body(node.body, scope)
        return self.expression(node.body, scope)

    def _check_label(self, node: ast.Label, base: Scope, scope: Scope) -> None:
        """Check a label's parameters.

        They must be exactly the variables bound between the label and the enclosing label or definition.
        """
        bound = [
            name
            for name, entry in scope.names.items()
            if isinstance(entry, Declared)
            and entry.symbol.kind is Kind.BOUND
            and base.lookup(name) is not entry
        ]
        for name in (*bound, *node.params):
            if (name in bound) != (name in node.params):
                what = "must have the parameter" if name in bound else "cannot have the parameter"
                raise scope.refuse("label", f"the label `{node.name}` {what} `{name}`", node.span)
        if len(set(node.params)) != len(node.params):
            raise scope.refuse("label", f"the label `{node.name}` repeats a parameter", node.span)

    def _stray_lambda(self, node: ast.LambdaExpr, scope: Scope) -> Term:
        raise scope.refuse("not-a-formula", "LAMBDA is used as an expression", node.span)

    def _stray_sequent(self, node: ast.AssumeProve, scope: Scope) -> Term:
        raise scope.refuse("not-a-formula", "ASSUME/PROVE is used as an expression", node.span)


# Cached per class, because there are many elaborators: one for each step of a proof.
_RULES: Final[dict[type, Callable[[Elaborator, Any, Scope], Term]]] = {
    ast.OpApp: Elaborator.application,
    ast.NumberLiteral: lambda _, n, s: Num(n.value),
    ast.StringLiteral: lambda _, n, s: Str(n.value),
    ast.DecimalLiteral: lambda _, n, s: Decimal(n.text),
    ast.Paren: lambda e, n, s: e.expression(n.body, s),
    ast.Junction: Elaborator._junction,
    ast.Quant: Elaborator._quant,
    ast.Choose: Elaborator._choose,
    ast.SetEnum: lambda e, n, s: builtin("{}", *e._values(n.items, s)),
    ast.SetFilter: Elaborator._filter,
    ast.SetMap: Elaborator._map,
    ast.FnCons: Elaborator._function,
    ast.FnApp: Elaborator._fnapp,
    ast.FnSet: lambda e, n, s: builtin("[->]", *e._values((n.domain, n.codomain), s)),
    ast.RecCons: lambda e, n, s: e._record("REC", n, s),
    ast.RecSet: lambda e, n, s: e._record("RECSET", n, s),
    ast.Field: lambda e, n, s: builtin("APPLY", *e._values((n.record,), s), Str(n.name)),
    ast.Tuple: lambda e, n, s: builtin("<<>>", *e._values(n.items, s)),
    ast.Times: lambda e, n, s: builtin("\\X", *e._values(n.factors, s)),
    ast.Except: Elaborator._except,
    ast.At: Elaborator._at_sign,
    ast.If: lambda e, n, s: builtin("IF", *e.all((n.test, n.then, n.other), s)),
    ast.Case: Elaborator._case,
    ast.LetIn: Elaborator._let,
    ast.Box: lambda e, n, s: e._action("[]_", n, s),
    ast.Angle: lambda e, n, s: e._action("<<>>_", n, s),
    ast.Fairness: Elaborator._fairness,
    ast.Label: Elaborator._label,
    ast.LambdaExpr: Elaborator._stray_lambda,
    ast.AssumeProve: Elaborator._stray_sequent,
}
