"""BY, USE and HIDE: which facts and definitions a citation makes usable."""

from collections.abc import Sequence

from tlaverify.kernel import hypotheses
from tlaverify.kernel.declarations import declared_in, open_sequent
from tlaverify.kernel.diagnostic import error_at
from tlaverify.kernel.sequent import Cited, Place, Sequent
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term
from tlaverify.language.semantics import elaborate
from tlaverify.language.semantics.elaborate import FormulaFact, ModuleFact, NamedFact
from tlaverify.language.semantics.scope import Backend, FactEntry, Scope, StepEntry
from tlaverify.language.syntax import ast
from tlaverify.obligations.context import Context, ContextFact, assumptions
from tlaverify.obligations.emit import Emitter
from tlaverify.obligations.visibility import definitions_named


def cite(
    context: Context,
    facts: Sequence[ast.Expr],
    defs: Sequence[ast.OpApp],
    only: bool,
    step: str,
    emitter: Emitter,
) -> Context:
    """The context with ``facts`` usable and ``defs`` visible.

    A formula among the facts gets an obligation of its own (``/fact1`` ...), which is proved from the facts
    before it.  If an equal formula is already in the context, that fact is used.

    only  for BY ONLY: facts that were usable before no longer are, except the domains of NEW symbols.

    Raises DiagnosticError for an unknown fact or definition.
    """
    before = len(context.facts)
    context = replace(context, visible=context.visible | definitions_named(context.scope, defs))
    for number, fact in enumerate(facts, 1):
        context = _cite_one(context, fact, number, step, emitter)
    return context.forget(before) if only else context


def _cite_one(context: Context, fact: ast.Expr, number: int, step: str, emitter: Emitter) -> Context:
    place = context.scope.place(fact.span)
    _refuse_own_theorem(context.scope, fact, place)
    match elaborate.resolve_fact(fact, context.scope):
        case Backend() as backend:
            return replace(context, backends=context.backends | set(backend.provers))
        case StepEntry() as entry:
            facts = _cited(entry.data, entry.name, place)
            return context.with_facts(_recall(context, f, place) for f in facts)
        case NamedFact(entry=named, statement=statement):
            return context.with_facts((stated(context.scope, named, statement),))
        case ModuleFact(entries=entries):
            return context.with_facts(
                stated(context.scope, e, e.statement)
                for e in entries
                if (e.assumed or e.theorem) and not e.params
            )
        case FormulaFact(formula=formula):
            proved = _prove_cited(context, formula, f"fact{number}", step, place, emitter=emitter)
            return context.with_facts((proved,))


def _refuse_own_theorem(scope: Scope, fact: ast.Expr, place: Place) -> None:
    """Raise an error if a proof cites its own theorem.  Inside the proof, the theorem's name is only an
    abbreviation of its statement."""
    if not isinstance(fact, ast.OpApp) or len(fact.path) != 1 or not isinstance(fact.path[0], ast.Name):
        return
    entry = scope.lookup(fact.path[0].name)
    if not isinstance(entry, FactEntry) or entry.theorem or entry.assumed or entry.module != scope.module:
        return
    if entry.keyword not in ("ASSUME", "ASSUMPTION", "AXIOM"):
        raise error_at("unknown-fact", f"{entry.name} is cited in its own proof", place)


def _cited(data: object, name: str, place: Place) -> tuple[ContextFact, ...]:
    if not isinstance(data, tuple) or not all(isinstance(f, ContextFact) for f in data):
        hints = ("a definition is cited after DEF",) if data else ()
        raise error_at("unknown-fact", f"{name} states nothing that can be cited", place, hints=hints)
    return data


def _recall(context: Context, fact: ContextFact, place: Place) -> ContextFact:
    """The fact of an earlier step, now usable.  Under ``[]ASSUME``, it must hold in all states."""
    if context.antecedent.admits(fact.hypothesis):
        return replace(fact, usable=True)
    found = context.find(fact.hypothesis.statement) if fact.hypothesis.necessitable else None
    if found is None:
        message = f"{fact.hypothesis.name} is about the present state, and []PROVE is about all states"
        hint = "prove it without assumptions about the present state"
        raise error_at("unknown-fact", message, place, hints=(hint,))
    return replace(found, usable=True)


def stated(scope: Scope, entry: FactEntry, statement: Term | Sequent) -> ContextFact:
    """A theorem or assumption as a fact that is cited in ``scope``.

    A theorem holds in every state.  So does an assumption, because its level must be constant.
    """
    rule = hypotheses.theorem if entry.theorem else hypotheses.module_assumption
    fact = rule(statement, entry.name, entry.place)
    return ContextFact(fact, usable=True, rests=(_cited_fact(scope, entry),))


def _cited_fact(scope: Scope, entry: FactEntry) -> Cited:
    """The fact with the name that reports show: ``Thm``, ``I!Thm``, or ``Extended!Thm``.

    The full name is needed for names from a proof or a nested module, because these are undefined or
    different at the end of the file. It is also needed for facts of an extended module, because an instance
    can have the same name as that module.
    """
    fact = f"{entry.module}!{entry.name.rpartition('!')[2]}"
    nested = scope.origin.partition("!")[0].removesuffix(" (file)") != scope.module
    extended = "!" not in entry.name and entry.module != scope.module
    name = fact if entry.in_proof or nested or extended else entry.name
    if entry.library:
        kind = "trusted-library"
    elif entry.theorem:
        kind = "theorem"
    else:
        kind = "axiom" if entry.keyword == "AXIOM" else "assume"
    return Cited(name, kind, fact, entry.place)


def _prove_cited(
    context: Context, statement: Term | Sequent, suffix: str, step: str, place: Place, emitter: Emitter
) -> ContextFact:
    """The fact for a cited formula, or for an ASSUME/PROVE, which is proved under its own assumptions."""
    if isinstance(statement, Sequent):
        declared = context.scope.declared
        opened = open_sequent(statement, step, len(declared))
        scope = replace(context.scope, declared=(*declared, *declared_in(opened)))
        facts = assumptions(opened, context.definitions, "", True, place)
        emitter.emit(context.enter(opened, facts, scope), step, "fact", place, suffix=suffix)
    else:
        emitter.support(context, step, "fact", place, statement, suffix=suffix)
        if (known := context.find(statement)) is not None:
            return replace(known, usable=True, domain=False)
    return ContextFact(context.conclude(statement, "", place), usable=True)


def hide(context: Context, node: ast.UseHide) -> Context:
    """The context after HIDE: its facts are no longer usable, and its definitions no longer visible.

    Raises DiagnosticError if the context has no such fact.
    """
    visible = context.visible - definitions_named(context.scope, node.defs)
    context = replace(context, visible=visible)
    for fact in node.facts:
        place = context.scope.place(fact.span)
        match elaborate.resolve_fact(fact, context.scope):
            case Backend() as backend:
                context = replace(context, backends=context.backends - set(backend.provers))
            case StepEntry() as entry:
                facts = _cited(entry.data, entry.name, place)
                context = context.hide(f.hypothesis.statement for f in facts)
            case NamedFact(statement=statement):
                context = context.hide((statement,))
            case ModuleFact(entries=entries):
                context = context.hide(e.statement for e in entries)
            case FormulaFact():
                message = "HIDE takes the names of theorems, assumptions and steps, not formulas"
                raise error_at("unknown-fact", message, place)
    return context
