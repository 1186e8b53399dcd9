"""SANY's level rules for the steps that prove a temporal statement.

A temporal statement is about a whole behaviour, so a proof must not split it by a property of the present
state. Therefore, the formulas of HAVE and CASE, the values of WITNESS and the bounds of TAKE must be of
constant level. So must the bounds of a PICK with a temporal formula.  Source: SANY's level rules for proofs
(``TheoremNode``), as of TLA+ version 2.

Soundness does not depend on these rules: ``kernel.hypotheses`` knows which assumptions are about one state.
"""

from collections.abc import Iterable

from tlaverify.kernel.diagnostic import error_at
from tlaverify.kernel.sequent import Definitions, New, Sequent
from tlaverify.kernel.term import Kind, Level, Term
from tlaverify.language.semantics import elaborate
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.scope import Scope
from tlaverify.language.syntax import ast


def is_temporal(statement: Term | Sequent | New, definitions: Definitions) -> bool:
    """Whether a formula, or any part of a sequent, is temporal."""
    if isinstance(statement, Term):
        return level_of(statement, definitions) is Level.TEMPORAL
    if isinstance(statement, New):
        if statement.symbol.kind is not Kind.VARIABLE and statement.symbol.level is Level.TEMPORAL:
            return True
        return statement.domain is not None and is_temporal(statement.domain, definitions)
    return statement.boxed or any(is_temporal(p, definitions) for p in (statement.goal, *statement.context))


def check_step(step: ast.Node, proving: Term | Sequent, scope: Scope) -> None:
    """Raise DiagnosticError if a step in the proof of ``proving`` breaks the level rules."""
    if not isinstance(step, ast.CaseStep | ast.Have | ast.Witness | ast.Take):
        return
    if not is_temporal(proving, scope.definitions):
        return
    match step:
        case ast.CaseStep(condition=condition):
            _require_constant([condition], scope, "CASE")
        case ast.Have(formula=formula):
            _require_constant([formula], scope, "HAVE")
        case ast.Witness(exprs=exprs):
            _require_constant(exprs, scope, "WITNESS")
        case ast.Take(binds=binds):
            _require_constant([b.domain for b in binds], scope, "TAKE")


def check_pick(step: ast.Pick, exists: Term, scope: Scope) -> None:
    """Raise DiagnosticError if a PICK with the formula ``exists`` breaks the level rules."""
    if is_temporal(exists, scope.definitions):
        _require_constant([b.domain for b in step.binds], scope, "a bound of PICK")


def _require_constant(expressions: Iterable[ast.Expr | None], scope: Scope, word: str) -> None:
    """Raise DiagnosticError for the first expression that is not of constant level."""
    for node in expressions:
        if node is None:
            continue
        if level_of(elaborate.expression(node, scope), scope.definitions) is not Level.CONSTANT:
            raise error_at(
                "level",
                f"{word} must be of constant level where a temporal formula is proved",
                scope.place(node.span),
                "is not constant",
                ("prove what holds in the present state in a step of its own",),
            )
