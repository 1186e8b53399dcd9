"""Resolve names and their applications: identifiers, operators, and ``I!Op``."""

from abc import abstractmethod
from collections.abc import Sequence
from typing import Final

from tlaverify.kernel.binders import eta, fresh, lambda_
from tlaverify.kernel.operators import OPERATORS
from tlaverify.kernel.rewrite import beta, expand_call
from tlaverify.kernel.sequent import Sequent
from tlaverify.kernel.term import Apply, Lambda, Level, Symbol, Term, builtin, ref
from tlaverify.language.semantics.level_checks import LevelChecks
from tlaverify.language.semantics.levels import ARGUMENT_LIMITS, TEMPORAL_ARGUMENTS
from tlaverify.language.semantics.name_errors import (
    ambiguous_name,
    redefinition,
    unknown_name,
    unsupported_member,
    written_name,
)
from tlaverify.language.semantics.problems import already_reported, did_you_mean
from tlaverify.language.semantics.scope import (
    ANY_NAME,
    Ambiguous,
    Broken,
    Declared,
    Defined,
    Entry,
    FactEntry,
    Forward,
    InstanceEntry,
    Interpreted,
    LetDefined,
    Meaning,
    ModuleEntry,
    Scope,
    StepEntry,
    Unsupported,
)
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.operators import OPERATORS as SIGNS

BUILTIN_ARITY: Final[dict[str, int]] = {
    **{
        o.name: 2 if o.repeated else len(o.takes)
        for o in OPERATORS.values()
        if not o.module and (o.name in SIGNS or not o.takes)
    },
    "#": 2,
    "\\notin": 2,
}
"""The built-in operators of TLA+.  No module can define them."""


def normalised(name: str, args: Sequence[Term]) -> Term:
    """Apply a built-in or interpreted operator, and rewrite derived forms.

    ``a # b`` becomes ``~(a = b)``, and ``a >= b`` becomes ``b <= a``.
    """
    if name == "#":
        return builtin("~", builtin("=", *args))
    if name == "\\notin":
        return builtin("~", builtin("\\in", *args))
    if name == ">":
        return builtin("<", args[1], args[0])
    if name == ">=":
        return builtin("<=", args[1], args[0])
    return builtin(name, *args)


class Names(LevelChecks):
    @abstractmethod
    def expression(self, node: ast.Expr, scope: Scope) -> Term:
        """The term of an expression."""

    @abstractmethod
    def select(
        self, node: ast.OpApp, entry: Entry, used: int, arg_nodes: Sequence[ast.Expr], scope: Scope
    ) -> Term | Sequent:
        """Resolve a subexpression reference; see ``paths``."""

    def all(self, nodes: Sequence[ast.Expr], scope: Scope) -> tuple[Term, ...]:
        return tuple([self.expression(n, scope) for n in nodes])

    def argument(self, node: ast.Expr, arity: int, scope: Scope, what: str = "this argument") -> Term:
        """The value for a parameter with this arity: an expression, or an operator."""
        return self._operator(node, arity, scope, what) if arity else self.expression(node, scope)

    def _operator(self, node: ast.Expr, arity: int, scope: Scope, what: str) -> Lambda:
        """An operator with the given arity: a name, a symbol, ``LAMBDA`` or ``Op!@``."""
        while isinstance(node, ast.Paren):
            node = node.body
        if isinstance(node, ast.LambdaExpr):
            if len(node.params) != arity:
                raise scope.refuse(
                    "arity",
                    f"{what} must be an operator of {arity} arguments, this LAMBDA has {len(node.params)}",
                    node.span,
                )
            return self.lambda_(node, scope)
        if isinstance(node, ast.OpApp):
            result = self._operator_reference(node, arity, scope, what)
            if result is not None:
                return result
        wanted = "1 argument" if arity == 1 else f"{arity} arguments"
        raise scope.refuse("arity", f"{what} must be an operator of {wanted}, not an expression", node.span)

    def lambda_(self, node: ast.LambdaExpr, scope: Scope) -> Lambda:
        inner, params = self.parameters(node.params, scope)
        return lambda_(params, self.expression(node.body, inner))

    def parameters(self, params: Sequence[ast.Arity], scope: Scope) -> tuple[Scope, tuple[Symbol, ...]]:
        symbols, outer = [], scope
        for p in params:
            self.check_bound(p.name, scope, outer, p.span)
            symbol = fresh(p.name, p.arity, rigid=False)
            scope = scope.bind(p.name, Declared(symbol, scope.place(p.span)))
            symbols.append(symbol)
        return scope, tuple(symbols)

    def check_new(self, name: str, scope: Scope, span: ast.Span) -> None:
        """Refuse a name that is already in use."""
        old = scope.lookup(name)
        if old is None and name not in BUILTIN_ARITY:
            return
        raise redefinition(name, old, scope, span)

    def check_bound(self, name: str, scope: Scope, outer: Scope, span: ast.Span) -> None:
        """Refuse a name that one binder declares twice.  As in tlapm, it may hide a name of ``outer``."""
        if name in BUILTIN_ARITY or scope.lookup(name) is not outer.lookup(name):
            raise redefinition(name, scope.lookup(name), scope, span)

    def application(self, node: ast.OpApp, scope: Scope) -> Term:
        path = node.path
        first = path[0]
        assert isinstance(first, ast.Name)
        if len(path) == 1:
            arity = BUILTIN_ARITY.get(first.name)
            if arity is not None:
                return self._builtin(first, arity, node, scope)
        entry, used, args = self.resolve(node, scope)
        if used < len(path):
            term = self.select(node, entry, used, args, scope)
            if isinstance(term, Lambda):
                raise scope.refuse(
                    "subexpression", "this names an operator; give it its arguments", node.span
                )
            if not isinstance(term, Term):
                raise scope.refuse(
                    "subexpression", "this names an ASSUME/PROVE, not an expression", node.span
                )
            return term
        return self.apply(entry, args, node, scope)

    def resolve(self, node: ast.OpApp, scope: Scope) -> tuple[Entry, int, list[ast.Expr]]:
        """Resolve the leading names of a path, through instances.

        Returns the entry, the number of components used, and their arguments.
        """
        first = node.path[0]
        assert isinstance(first, ast.Name)
        entry = scope.lookup(first.name)
        if entry is None:
            if first.name in BUILTIN_ARITY:
                raise scope.refuse("subexpression", f"`{first.name}` has no subexpressions", node.span)
            if scope.lookup(ANY_NAME) is not None:
                raise already_reported()
            raise unknown_name(first.name, scope, first.span if first.span.line else node.span)
        args = list(first.args)
        used = 1
        misplaced: InstanceEntry | None = None  # the first instance with a wrong number of arguments
        while isinstance(entry, InstanceEntry):
            if len(args) != len(entry.params):
                misplaced = misplaced or entry
            if used == len(node.path):
                raise scope.refuse(
                    "unknown-identifier",
                    f"`{entry.name}` is an instance of module {entry.module}, not an operator",
                    node.span,
                    f"write `{entry.name}!Op` for one of its operators",
                )
            component = node.path[used]
            if not isinstance(component, ast.Name):
                raise scope.refuse(
                    "subexpression",
                    f"`{entry.name}!` must be followed by a name of module {entry.module}",
                    component.span,
                )
            member = entry.members.get(component.name)
            if member is None:
                raise scope.refuse(
                    "unknown-identifier",
                    f"module {entry.module} has no `{component.name}`",
                    component.span if component.span.line else node.span,
                    *did_you_mean(component.name, entry.members),
                )
            args.extend(component.args)
            used += 1
            entry = member
        if misplaced is not None and args:
            hints = ["write I(x)!Op(y): the arguments of Op come after Op"] if misplaced.params else []
            raise scope.refuse(
                "arity",
                f"the arguments of the instance `{misplaced.name}` come after its name, "
                f"and it needs {len(misplaced.params)}",
                node.span,
                *hints,
            )
        if isinstance(entry, Unsupported):
            raise unsupported_member(entry, scope, node.span)
        if isinstance(entry, Ambiguous):
            raise ambiguous_name(entry, scope.place(node.span))
        return entry, used, args

    def _builtin(self, name: ast.Name, arity: int, node: ast.OpApp, scope: Scope) -> Term:
        op = name.name
        if len(name.args) != arity:
            raise scope.refuse("arity", f"`{op}` takes {arity} arguments, not {len(name.args)}", node.span)
        if op in ("/\\", "\\/"):  # a chain of infix operators becomes one list, as if it had bullets
            items: list[ast.Expr] = []
            left: ast.Expr = node
            while isinstance(left, ast.OpApp) and len(left.path) == 1 and _is_name(left.path[0], op):
                items.append(left.path[0].args[1])  # type: ignore[union-attr]
                left = left.path[0].args[0]  # type: ignore[union-attr]
            items.append(left)
            return self.connective(op, self.all(items[::-1], scope), node, scope)
        args = self.all(name.args, scope)
        limits = ARGUMENT_LIMITS.get(op)
        if limits is not None:
            for arg, limit, argument in zip(args, limits, name.args, strict=True):
                self.limit_argument(op, arg, limit, argument.span, scope)
        elif op in TEMPORAL_ARGUMENTS:
            self.check_temporal(op, args, node, scope)
        else:
            for arg, argument in zip(args, name.args, strict=True):
                self.require(arg, Level.ACTION, argument.span, scope, f"an argument of `{op}`")
        return normalised(op, args)

    def connective(self, op: str, args: tuple[Term, ...], node: ast.Expr, scope: Scope) -> Term:
        self.check_temporal(op, args, node, scope)
        return args[0] if len(args) == 1 else builtin(op, *args)

    def apply(self, entry: Entry, nodes: Sequence[ast.Expr], node: ast.Expr, scope: Scope) -> Term:
        """Apply the meaning of an entry to arguments in the text."""
        arities = self._arities(entry, node, scope)
        name = written_name(node)
        if len(nodes) != len(arities):
            wanted = {0: "no arguments", 1: "1 argument"}.get(len(arities), f"{len(arities)} arguments")
            raise scope.refuse("arity", f"`{name}` takes {wanted}, not {len(nodes)}", node.span)
        args = tuple(
            self.expression(a, scope)
            if arity == 0
            else self._operator(a, arity, scope, f"argument {i + 1} of `{name}`")
            for i, (a, arity) in enumerate(zip(nodes, arities, strict=True))
        )
        return self.applied(entry, args, [a.span for a in nodes], node, scope)

    def applied(
        self, entry: Entry, args: tuple[Term, ...], spans: Sequence[ast.Span], node: ast.Expr, scope: Scope
    ) -> Term:
        """Apply the meaning of an entry to elaborated arguments.  Their levels are checked."""
        if isinstance(entry, (Defined, LetDefined, Forward)):
            if isinstance(entry, Defined) and entry.info.strict:
                self.require_known_levels(entry, args, node.span, scope)
            for i, limit in enumerate(entry.info.limits):
                if limit is not Level.TEMPORAL and self.levels.level(args[i]) > limit:
                    what = f"argument {i + 1} of `{written_name(node)}`"
                    self.require(args[i], limit, spans[i], scope, what)
            if (
                isinstance(entry, Defined)
                and any(isinstance(a, Lambda) and self.levels.limited(a) for a in args)
                and self.levels.exceeds(expand_call(entry.definition, args), self._definitions.definitions)
            ):
                raise scope.refuse(
                    "level",
                    f"`{written_name(node)}` applies its operator argument to an expression whose level is "
                    "too high",
                    node.span,
                )
            return Apply(entry.definition.symbol if isinstance(entry, Defined) else entry.symbol, args)
        if isinstance(entry, Declared):
            return Apply(entry.symbol, args)
        if isinstance(entry, Interpreted):
            for arg, span in zip(args, spans, strict=True):
                self.require(arg, Level.ACTION, span, scope, f"an argument of `{entry.name}`")
            return normalised(entry.name, args)
        if isinstance(entry, Meaning):
            return beta(entry.term, args) if isinstance(entry.term, Lambda) else entry.term
        if isinstance(entry, FactEntry):
            self.check_fact_arguments(entry, args, spans, scope)
            if entry.symbol is None:
                raise scope.refuse(
                    "not-a-formula",
                    f"`{entry.name}` is an ASSUME/PROVE and can be cited as a fact only",
                    node.span,
                )
            return Apply(entry.symbol, args)
        assert isinstance(entry, StepEntry)
        if entry.statement is None:
            hints = ["a part of it may be named: <1>2!1, <1>2!(x)"] if entry.text is not None else []
            raise scope.refuse(
                "not-a-formula",
                f"step {entry.name} asserts no formula, so its name cannot be used in one",
                node.span,
                *hints,
            )
        if not isinstance(entry.statement, Term):
            raise scope.refuse(
                "not-a-formula",
                f"step {entry.name} is an ASSUME/PROVE and can be cited as a fact only",
                node.span,
            )
        return entry.statement

    def check_fact_arguments(
        self, entry: FactEntry, args: Sequence[Term], spans: Sequence[ast.Span], scope: Scope
    ) -> None:
        """Check the arguments for the parameters of the instance that a fact comes from."""
        for arg, limit, span in zip(args, entry.limits, spans, strict=True):
            self.require(arg, limit, span, scope, f"a parameter of `{entry.name}`")

    def _arities(self, entry: Entry, node: ast.Expr, scope: Scope) -> tuple[int, ...]:
        """The arities of the entry's parameters.  Raises DiagnosticError if it is not an operator."""
        if isinstance(entry, Broken):
            raise already_reported()
        assert not isinstance(entry, (Unsupported, Ambiguous))  # ``resolve`` has refused it
        if isinstance(entry, (InstanceEntry, ModuleEntry)):
            what = entry.name if isinstance(entry, InstanceEntry) else "a module"
            raise scope.refuse("unknown-identifier", f"{what} is a module, not an operator", node.span)
        return entry.arities

    def _operator_reference(self, node: ast.OpApp, arity: int, scope: Scope, what: str) -> Lambda | None:
        first = node.path[0]
        assert isinstance(first, ast.Name)
        if len(node.path) == 1 and first.name in BUILTIN_ARITY:
            if first.args or BUILTIN_ARITY[first.name] != arity:
                return None
            params = anonymous((0,) * arity)
            return lambda_(params, normalised(first.name, [ref(p) for p in params]))
        entry, used, args = self.resolve(node, scope)
        if used < len(node.path):
            term = self.select(node, entry, used, args, scope)
            return term if isinstance(term, Lambda) and len(term.params) == arity else None
        arities = self._arities(entry, node, scope)
        if args or len(arities) != arity:
            if not args and arities:
                raise scope.refuse(
                    "arity",
                    f"{what} must be an operator of {arity} arguments, `{written_name(node)}` takes "
                    f"{len(arities)}",
                    node.span,
                )
            return None
        params = anonymous(arities)
        refs: tuple[Term, ...] = tuple(eta(p) for p in params)
        return lambda_(params, self.applied(entry, refs, [node.span] * arity, node, scope))


def anonymous(arities: Sequence[int]) -> tuple[Symbol, ...]:
    """Fresh parameters with these arities."""
    return tuple(fresh(f"e${i + 1}", a, rigid=False) for i, a in enumerate(arities))


def _is_name(component: ast.Name | ast.Select | ast.Args, op: str) -> bool:
    return isinstance(component, ast.Name) and component.name == op and len(component.args) == 2
