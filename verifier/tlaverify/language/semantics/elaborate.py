"""The interface of the elaboration for the generation of obligations.

It elaborates expressions, statements, declarations, definitions in proofs, and facts.

All functions are pure: they take a Scope and return terms or an extended Scope.  All raise DiagnosticError
with the place in the text and, for unknown names, a hint.  New symbols get ``scope.origin`` as their
``scope``.  So use ``scope.at("Thm!<1>2")`` before declaring anything in a proof; this distinguishes symbols
with the same name.
"""

import sys
from collections.abc import Iterable, Sequence

from msgspec import Struct

from tlaverify.kernel.declarations import local_constant
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.sequent import Definition, New, Sequent
from tlaverify.kernel.shapes import list_memberships
from tlaverify.kernel.term import Lambda, Symbol, Term, builtin, ref
from tlaverify.kernel.work import at_most
from tlaverify.language.semantics import statements
from tlaverify.language.semantics.definitions import define_operator, run_units
from tlaverify.language.semantics.expressions import Elaborator
from tlaverify.language.semantics.instance import instantiate, put
from tlaverify.language.semantics.names import BUILTIN_ARITY
from tlaverify.language.semantics.problems import did_you_mean
from tlaverify.language.semantics.scope import (
    Backend,
    Defined,
    Entry,
    FactEntry,
    FactStatement,
    InstanceEntry,
    ModuleEntry,
    Scope,
    StepEntry,
    Text,
)
from tlaverify.language.syntax import ast


class Introduced(Struct, frozen=True):
    """The declarations of a TAKE or PICK.

    ``news`` are the declared constants, with their domains if the bound has one and is not a tuple pattern.
    ``facts`` are the memberships of tuple patterns: ``<<x, y>> \\in S``.
    """

    scope: Scope
    news: tuple[New, ...]
    facts: tuple[Term, ...]

    @property
    def memberships(self) -> list[Term]:
        """``x \\in S`` for each of the ``news`` that has a domain."""
        return list_memberships(self.news)


class NamedFact(Struct, frozen=True):
    """A theorem or named assumption; the parameters of its instance are already replaced in the statement."""

    entry: FactEntry
    statement: Term | Sequent


class ModuleFact(Struct, frozen=True):
    """``MODULE M``: all theorems and assumptions of M that are in scope."""

    entries: tuple[FactEntry, ...]


class FormulaFact(Struct, frozen=True):
    """Any other expression.  It must be proved before it can be used (also ``<1>2!1`` and ``Thm!1``)."""

    formula: Term | Sequent


ResolvedFact = NamedFact | StepEntry | Backend | ModuleFact | FormulaFact


def expression(node: ast.Expr, scope: Scope) -> Term:
    """Elaborate an expression, with its arities and levels checked."""
    elab = Elaborator(scope)
    return elab.require_strict_limits(elab.expression(node, scope), node.span, scope)


def formula(node: ast.Expr, scope: Scope) -> Term:
    """Elaborate the formula that a step states.  Its labels are numbered from here."""
    return Elaborator(scope).body(node, scope)


def statement(node: ast.Expr | ast.AssumeProve, scope: Scope) -> Term | Sequent:
    """Elaborate a formula, or an ASSUME/PROVE to a closed sequent."""
    return statements.as_fact(statements.statement(Elaborator(scope), node, scope)[0])


class TheoremStatement(Struct, eq=False):
    """A call elaborates the statement of the theorem ``ident``, once.  Unlike a closure, it pickles."""

    node: ast.Expr
    scope: Scope
    ident: str
    known: FactStatement | None = None

    def __call__(self) -> FactStatement:
        if self.known is None:
            # a caller's budget must not depend on who asks first
            with at_most(sys.maxsize, "read a theorem"):
                self.known = self._elaborate(self.node, self.scope)
        return self.known

    def _elaborate(self, node: ast.Expr, scope: Scope) -> FactStatement:
        elab = Elaborator(scope)
        elab.theorem_goal = node.prove if isinstance(node, ast.AssumeProve) else node
        opened, inner = statements.statement(elab, node, scope.at(f"{scope.origin}!{self.ident}"))
        if isinstance(opened, Sequent):
            return FactStatement(statements.as_fact(opened), Text(node, scope, inner=inner), opened)
        return FactStatement(opened, Text(node, scope))


def assume(node: ast.Expr | ast.AssumeProve, scope: Scope) -> tuple[Sequent, Scope]:
    """Elaborate a statement to an open Sequent (for a formula, without context), with its inner scope."""
    stated, inner = statements.statement(Elaborator(scope), node, scope)
    return (stated if isinstance(stated, Sequent) else Sequent((), stated)), inner


def introduce(binds: Sequence[ast.BindGroup], scope: Scope) -> Introduced:
    """Declare the variables of TAKE, or of PICK before its body, as constants.

    Domains are elaborated in ``scope``; they do not see the variables of earlier bounds.
    """
    elab = Elaborator(scope)
    _, groups = elab.groups(binds, scope)
    news: list[New] = []
    facts: list[Term] = []
    declared: dict[Symbol, Term] = {}
    for group, bind in zip(groups, binds, strict=True):
        plain = group.bounds()
        for i, bound in enumerate(group.symbols):
            symbol = local_constant(bound.name, scope.origin, len(scope.declared))
            span = bind.name_spans[i] if i < len(bind.name_spans) else bind.span
            scope = scope.declare(bound.name, symbol, scope.place(span))
            declared[bound] = ref(symbol)
            news.append(New(symbol, plain[i].domain if plain is not None else None))
        if plain is None and group.domain is not None:
            facts.append(builtin("\\in", substitute(group.tuple(), declared), group.domain))
    return Introduced(scope, tuple(news), tuple(facts))


def define(
    unit: ast.OpDef | ast.FnDef | ast.InstanceDef | ast.RecursiveDecl | Sequence[ast.Unit], scope: Scope
) -> tuple[Scope, tuple[Definition, ...]]:
    """Elaborate definitions in a proof: a DEFINE, or an INSTANCE step.  Returns the extended scope, too.

    If a unit of a DEFINE is RECURSIVE, pass all its units at once.  For an INSTANCE, all definitions are in
    the scope's ``definitions``; only those with a name in the scope are returned.
    """
    units: Sequence[ast.Unit] = unit if isinstance(unit, Sequence) else (unit,)
    elab = Elaborator(scope)

    def step(u: ast.Unit, inner: Scope) -> tuple[Scope, tuple[Definition, ...]]:
        elab.within(inner)
        if isinstance(u, ast.InstanceDef):
            new, added, _ = instantiate(elab, u, inner)
            return new, tuple(definitions_in(added.values()))
        if not isinstance(u, (ast.OpDef, ast.FnDef)):
            raise inner.refuse("not-a-definition", "only definitions are allowed in DEFINE", u.span)
        new, entry = define_operator(elab, u, inner)
        return new, ((entry.definition,) if isinstance(entry, Defined) else ())

    result, found = run_units(units, scope, step)
    return result, tuple(d for ds in found for d in ds)


def definitions_in(entries: Iterable[Entry]) -> list[Definition]:
    """The definitions among the entries, and among the members of their instances."""
    out: list[Definition] = []
    for entry in entries:
        if isinstance(entry, Defined):
            out.append(entry.definition)
        elif isinstance(entry, InstanceEntry):
            out.extend(definitions_in(entry.members.values()))
    return out


def step_entry(
    name: str,
    body: ast.StepBody,
    scope: Scope,
    data: object = None,
    stated: Term | Sequent | None = None,
    inner: Scope | None = None,
) -> StepEntry:
    """The entry that cites a step: bind it to ``name`` (``<1>2``) in the scope after the step.

    stated  the formula that the step asserts, for the use of the step's name in formulas; if it is missing,
            it is elaborated here.  The names of steps that assert nothing represent no formula.
    inner   the scope inside the step's ASSUME/PROVE, with the symbols of its NEWs.  Without it, assumptions
            after a NEW cannot be referenced as ``<1>2!3``.
    """
    text = None
    statement = None
    if isinstance(body, (ast.Assertion, ast.Suffices)):
        sequent = isinstance(statements.strip_label(body.statement), ast.AssumeProve)
        if stated is None or (sequent and inner is None):
            again, within = statements.statement(Elaborator(scope), body.statement, scope)
            stated = statements.as_fact(again) if stated is None else stated
            inner = within if inner is None else inner
        text = Text(body.statement, scope, inner=inner if sequent else None, operands=_operands(body))
        statement = None if isinstance(body, ast.Suffices) else stated
    elif isinstance(body, ast.Pick):
        text = Text(ast.Quant("\\E", body.binds, body.body, span=body.span), scope)
    elif operands := _operands(body):
        text = Text(ast.Tuple(operands, span=body.span), scope, operands=operands)
    return StepEntry(name, statement, text, data, scope.place(body.span))


def _operands(body: ast.StepBody) -> tuple[ast.Expr, ...]:
    """The operands ``!1``, ``!2`` ... of a step that is not itself a formula."""
    match body:
        case ast.Suffices(statement=formula) | ast.CaseStep(condition=formula) | ast.Have(formula=formula):
            return (formula,)
        case ast.Witness(exprs=exprs):
            return exprs
        case ast.Take(binds=binds):
            return tuple(b.domain for b in binds if b.domain is not None)
    return ()


def resolve_fact(node: ast.Expr, scope: Scope) -> ResolvedFact:
    bare = node
    while isinstance(bare, ast.Paren):
        bare = bare.body
    if isinstance(bare, ast.AssumeProve):
        return FormulaFact(statement(bare, scope))
    first = bare.path[0] if isinstance(bare, ast.OpApp) else None
    if (
        not isinstance(bare, ast.OpApp)
        or not isinstance(first, ast.Name)
        or (len(bare.path) == 1 and first.name in BUILTIN_ARITY)
    ):
        return FormulaFact(expression(node, scope))
    if first.name.startswith("MODULE "):
        return _module_fact(first.name.removeprefix("MODULE ").strip(), bare, scope)
    elab = Elaborator(scope)
    entry = scope.lookup(first.name)
    if isinstance(entry, InstanceEntry) and len(bare.path) == 1:
        if entry.params:
            raise scope.refuse(
                "not-a-formula", f"the instance `{entry.name}` has parameters and is not a fact", bare.span
            )
        return ModuleFact(tuple(m for m in entry.members.values() if isinstance(m, FactEntry) and m.theorem))
    entry, used, args = elab.resolve(bare, scope)
    if used < len(bare.path):
        found = elab.select(bare, entry, used, args, scope)
        if isinstance(found, Lambda):
            raise scope.refuse("not-a-formula", "this names an operator; give it its arguments", bare.span)
        return FormulaFact(found)
    if isinstance(entry, StepEntry):
        return entry
    if isinstance(entry, FactEntry) and (entry.theorem or entry.assumed):
        stated = entry.statement
        if entry.params or args:
            if len(args) != len(entry.params):
                raise scope.refuse(
                    "arity", f"`{entry.name}` takes {len(entry.params)} arguments, not {len(args)}", bare.span
                )
            values = {p: elab.argument(a, p.arity, scope) for p, a in zip(entry.params, args, strict=True)}
            elab.check_fact_arguments(entry, tuple(values.values()), [a.span for a in args], scope)
            stated = put(stated, values)
        return NamedFact(entry, stated)
    if isinstance(entry, Defined) and entry.backend is not None:
        elab.apply(entry, args, bare, scope)  # refuses wrong arguments
        return entry.backend
    return FormulaFact(elab.apply(entry, args, bare, scope))


def _module_fact(name: str, node: ast.OpApp, scope: Scope) -> ModuleFact:
    entries = tuple(
        e
        for e in scope.names.values()
        if isinstance(e, FactEntry) and e.module == name and (e.theorem or e.assumed)
    )
    if not entries and not isinstance(scope.lookup(f"MODULE {name}"), ModuleEntry) and name != scope.module:
        known = [n.removeprefix("MODULE ") for n in scope.names if n.startswith("MODULE ")]
        raise scope.refuse(
            "missing-module",
            f"module {name} is neither extended nor instantiated here",
            node.span,
            *did_you_mean(name, known),
        )
    return ModuleFact(entries)
