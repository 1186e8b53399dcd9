"""Check that the level of a term is allowed at its place."""

from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from tlaverify.kernel.binders import inline_first
from tlaverify.kernel.levels import Levels
from tlaverify.kernel.rewrite import expand_call, map_children, subterms
from tlaverify.kernel.term import Apply, Bind, Kind, Lambda, Let, Level, Symbol, Term, is_builtin
from tlaverify.language.semantics.levels import Analysis
from tlaverify.language.semantics.scope import Defined, Scope
from tlaverify.language.syntax import ast

LEVEL_WORDS: Final = {
    Level.CONSTANT: "a constant",
    Level.STATE: "a state function",
    Level.ACTION: "an action",
    Level.TEMPORAL: "a temporal formula",
}


class LevelChecks:
    """The level checks of the TLA+ tools; ``levels`` caches the levels of terms.

    Use one instance for each module or proof step.  The cache only saves time; no result depends on it.
    """

    def __init__(self, scope: Scope) -> None:
        self._definitions = scope
        self.levels = Analysis(scope.operators.get)
        self.theorem_goal: ast.Node | None = None
        """Its outermost connective may join actions and temporal formulas, as an ASSUME/PROVE may."""

    def within(self, scope: Scope) -> None:
        """Use the definitions of ``scope``, which must be a later scope of the same module or proof."""
        self._definitions = scope
        self.levels.lookup = scope.operators.get

    def require(self, term: Term, limit: Level, span: ast.Span, scope: Scope, what: str) -> None:
        """Refuse a term whose level exceeds ``limit``."""
        if limit is Level.TEMPORAL:
            return
        level = self.levels.level(term)
        if level > limit:
            raise scope.refuse(
                "level", f"{what} may be at most {LEVEL_WORDS[limit]}, this is {LEVEL_WORDS[level]}", span
            )

    def require_definitions(self, symbols: Iterable[Symbol], span: ast.Span, scope: Scope) -> None:
        """Refuse a defined symbol that the scope does not know: another operator could get that symbol."""
        for symbol in symbols:
            if symbol.kind is Kind.DEFINED and symbol not in scope.operators:
                message = f"this uses `{symbol.name}`, whose definition is not known here"
                raise scope.refuse("unsupported", message, span)

    def limited_arguments(self, term: Term) -> Iterator[tuple[Symbol, Term, Level]]:
        """Each argument of an operator with strict limits in ``term``, with the operator and the limit."""
        operators = self._definitions.operators
        for part in subterms(term):
            if isinstance(part, Apply) and part.args and part.op.kind is Kind.DEFINED:
                info = operators.get(part.op)
                if info is not None and info.strict:
                    limited = zip(part.args, info.limits, strict=True)
                    yield from ((part.op, arg, limit) for arg, limit in limited if limit < Level.ACTION)

    def require_strict_limits(self, term: Term, span: ast.Span, scope: Scope) -> Term:
        """An equivalent term in which no LAMBDA, LET or selector can evade an operator's strict limits.

        Raises DiagnosticError if there is none.
        """
        # A fresh variable is a parameter of the definition, whose own limits are then strict.
        if all(
            Levels().of(arg) <= limit and all(v.rigid or v.is_fresh for v in arg.free)
            for _, arg, limit in self.limited_arguments(term)
        ):
            return term
        reduced = self._reduce(term)
        for op, arg, limit in self.limited_arguments(reduced):
            # A variable of \EE has its level.  A parameter of a LAMBDA has none, so it could be anything.
            known = all(v.rigid or v.is_fresh or v.level is Level.STATE for v in arg.free)
            if not known or Levels().of(arg) > limit:
                message = f"`{op.name}` has a parameter under the ENABLED of an instance"
                raise scope.refuse("level", message, span, f"apply it to {LEVEL_WORDS[limit]}")
        return reduced

    def require_known_levels(
        self, entry: Defined, args: Sequence[Term], span: ast.Span, scope: Scope
    ) -> None:
        """Refuse parameters as arguments if only an instance's member has the limits, but not its symbol."""
        own = self._definitions.operators.get(entry.definition.symbol)
        if not (own and own.strict) and not all(v.rigid for arg in args for v in arg.free):
            message = f"`{entry.definition.symbol.name}` has a parameter under the ENABLED of an instance"
            raise scope.refuse("level", message, span, "apply it directly, not to a parameter")

    def _reduce(self, term: Term) -> Term:
        """Expand LETs and the calls that take operators, so that the real arguments show."""
        if isinstance(term, Let) and not term.defs[0].recursive:
            return self._reduce(inline_first(term))
        if isinstance(term, Apply) and any(isinstance(arg, Lambda) for arg in term.args):
            definition = self._definitions.definitions.get(term.op)
            if definition and not definition.recursive and not self._definitions.operators[term.op].strict:
                return self._reduce(expand_call(definition, term.args))
        return map_children(term, self._reduce)

    def limit_argument(self, op: str, arg: Term, limit: Level, span: ast.Span, scope: Scope) -> None:
        level = self.levels.level(arg)
        if level <= limit:
            return
        if op == "'" and level is Level.ACTION:
            message = "only a state function can be primed, but this has a prime already"
            raise scope.refuse("level", message, span)
        if op == "'":
            raise scope.refuse("level", "a temporal formula cannot be primed", span)
        self.require(arg, limit, span, scope, f"an argument of `{op}`")

    def check_temporal(self, op: str, args: Sequence[Term], node: ast.Expr, scope: Scope) -> None:
        if op in ("/\\", "\\/", "=>", "<=>"):
            levels = {self.levels.level(a) for a in args}
            if Level.TEMPORAL in levels and Level.ACTION in levels and node is not self.theorem_goal:
                raise scope.refuse("level", f"`{op}` joins a temporal formula and an action", node.span)
        elif op in ("[]", "<>"):
            form = "[]_" if op == "[]" else "<<>>_"
            arg = args[0]
            if (
                self.levels.level(arg) is Level.ACTION
                and isinstance(arg, (Apply, Bind))
                and not is_builtin(arg, form)
            ):
                written = "[A]_v" if op == "[]" else "<<A>>_v"
                raise scope.refuse(
                    "level", f"`{op}` is followed by an action that is not of the form {written}", node.span
                )
        elif op in ("~>", "-+->") and any(self.levels.level(a) is Level.ACTION for a in args):
            raise scope.refuse(
                "level",
                f"an action is used where `{op}` needs a temporal formula or state predicate",
                node.span,
            )
