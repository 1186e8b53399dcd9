"""Elaborate the statements of theorems and steps: formulas and ASSUME/PROVE."""

from tlaverify.kernel.declarations import close_sequent, local_symbol
from tlaverify.kernel.sequent import New, Sequent
from tlaverify.kernel.term import Kind, Level, Term, declared_symbol
from tlaverify.language.semantics.operands import bare
from tlaverify.language.semantics.scope import Scope
from tlaverify.language.syntax import ast
lazy from tlaverify.language.semantics.expressions import Elaborator

_NEW_KINDS = {
    "CONSTANT": (Kind.CONSTANT, Level.CONSTANT),
    "VARIABLE": (Kind.VARIABLE, Level.STATE),
    "STATE": (Kind.OPAQUE, Level.STATE),
    "ACTION": (Kind.OPAQUE, Level.ACTION),
    "TEMPORAL": (Kind.OPAQUE, Level.TEMPORAL),
}


def declare(elab: Elaborator, node: ast.NewDecl, scope: Scope, outer: Scope) -> tuple[New, Scope]:
    """Declare the symbol of ``NEW x \\in S`` and similar declarations; ``outer`` is around the ASSUME."""
    elab.check_bound(node.op.name, scope, outer, node.op.span if node.op.span.line else node.span)
    kind, level = _NEW_KINDS[node.kind]
    domain = None
    if node.domain is not None:
        domain = elab.require_strict_limits(elab.expression(node.domain, scope), node.span, scope)
        elab.require(domain, Level.ACTION, node.domain.span, scope, "a set")
    like = declared_symbol(node.op.name, kind, node.op.arity, level)
    symbol = local_symbol(like, scope.origin, len(scope.declared))
    return New(symbol, domain), scope.declare(node.op.name, symbol, scope.place(node.span))


def assume_prove(elab: Elaborator, node: ast.AssumeProve, scope: Scope) -> tuple[Sequent, Scope]:
    """Elaborate an ASSUME/PROVE to an open sequent.  Also returns the scope inside it."""
    context: list[New | Term | Sequent] = []
    outer = scope
    for a in node.assumes:
        if isinstance(a, ast.NewDecl):
            new, scope = declare(elab, a, scope, outer)
            context.append(new)
            continue
        inner = strip_label(a)
        if isinstance(inner, ast.AssumeProve):
            nested, _ = assume_prove(elab, inner, scope)
            context.append(close_sequent(nested))
        else:
            context.append(elab.body(inner, scope))
    goal = strip_label(node.prove)
    if isinstance(goal, ast.AssumeProve):
        raise scope.refuse("not-a-formula", "an ASSUME/PROVE is used where PROVE needs a formula", goal.span)
    return Sequent(tuple(context), elab.body(goal, scope), node.boxed), scope


def statement(elab: Elaborator, node: ast.Expr, scope: Scope) -> tuple[Term | Sequent, Scope]:
    """Elaborate a formula or ASSUME/PROVE, and return its inner scope (for a formula, ``scope``)."""
    inner = strip_label(node)
    if isinstance(inner, ast.AssumeProve):
        return assume_prove(elab, inner, scope)
    return elab.body(inner, scope), scope


def as_fact(stated: Term | Sequent) -> Term | Sequent:
    """A result of ``statement`` as it is cited: the NEW symbols of an ASSUME/PROVE are bound."""
    return close_sequent(stated) if isinstance(stated, Sequent) else stated


def strip_label(node: ast.Expr) -> ast.Expr:
    """The expression without labels and parentheses that only enclose an ASSUME/PROVE."""
    inner = bare(node)
    return inner if isinstance(inner, ast.AssumeProve) else node
