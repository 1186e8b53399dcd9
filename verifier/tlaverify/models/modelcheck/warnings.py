"""Warn where the answers about a model mean less than they seem to, or where TLC reads it otherwise."""

import os
from collections.abc import Container, Iterable, Iterator
from pathlib import Path
from typing import Final

from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError, warn_of
from tlaverify.kernel.mentions import symbols_in, symbols_under, variables_in
from tlaverify.kernel.rewrite import children
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_variable
from tlaverify.kernel.term import Kind, Level, Symbol, Term, is_builtin
from tlaverify.language.semantics.copies import differences
from tlaverify.language.semantics.elaborate import FormulaFact, resolve_fact
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.language.semantics.readings import is_guess, is_project_copy, name_in_tlc, original_name
from tlaverify.language.semantics.scope import Defined, Scope
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.pluscal.locate import algorithm_of
from tlaverify.language.syntax.walk import nodes
from tlaverify.models.evaluate.show import show_value
from tlaverify.models.modelcheck.model import FiniteModel, TlcModel
from tlaverify.models.modelcheck.results import Check, CheckKind
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.overrides.run import MAX_PRINTED
from tlaverify.models.states.overrides.table import AS_DEFINED, override_of
from tlaverify.models.states.problems import INFINITE, OUTSIDE_DOMAIN
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head

_COMMUNITY_MODULES: Final = frozenset(
    [
        "BagsExt",
        "Bitwise",
        "Combinatorics",
        "CSV",
        "DifferentialEquations",
        "DyadicRationals",
        "FiniteSetsExt",
        "Folds",
        "Functions",
        "Graphs",
        "GraphViz",
        "HTML",
        "IOUtils",
        "Relation",
        "SequencesExt",
        "ShiViz",
        "Statistics",
        "SVG",
        "UndirectedGraphs",
        "VectorClocks",
    ]
)
"""The modules of the library that TLC finds only in a separate jar."""
_FIELDS: Final = 5
"""So many names of fields fit into the line of a hint."""


def question_warnings(
    model: TlcModel | None, system: TransitionSystem, checks: Iterable[Check]
) -> Iterator[Diagnostic]:
    """The warnings that need no exploration."""
    if cause := subscript_problem(system):
        note = "a stuttering step may change such a variable, so proofs about it fail; TLC ignores such steps"
        yield warn_of("weak-check", cause, system.place, note)
    for check in checks:
        if is_about_initial_states(check, system):
            message = f"{check.name} is a state predicate, so this property is about initial states only"
            hint = f"to check it in all states, make it an INVARIANT, or write []{check.name}"
            yield warn_of("weak-check", message, hint=hint)
    yield from _unused_overrides(model, model.module if model else system.module)
    if model is not None:
        yield from replaced_in_instances(model)
        yield from _unchecked_termination(model)
        yield from _old_copies(model)
        yield from _hidden_formulas(model)
        yield from _community_modules(model)


def run_warnings(model: FiniteModel) -> Iterator[Diagnostic]:
    """What the exploration so far has done differently from TLC, and the lines of Print and PrintT."""
    instance = model.instance
    departures = dict.fromkeys(instance.departures)
    if instance.reach.cut:
        departures[INFINITE] = None
    note = f"TLC may stop with an error or give a different verdict for {model.name}"
    missed = sorted(text for text in departures if text.startswith(OUTSIDE_DOMAIN))
    yield from (warn_of("two-readings", text, note=note) for text in departures if text not in missed)
    if missed:
        fields = ",".join(filter(None, (text.removeprefix(OUTSIDE_DOMAIN) for text in missed[:_FIELDS])))
        hint = f"check the spelling of{fields}" if fields else "to add an entry, write (x :> v) @@ f"
        yield warn_of("weak-check", f"in {model.name}, {OUTSIDE_DOMAIN}", hint=hint)
    if lines := [*instance.run.printed]:
        if len(lines) > MAX_PRINTED:
            lines[MAX_PRINTED:] = [f"(only the first {MAX_PRINTED} different lines are shown)"]
        yield Diagnostic("output", f"{model.name} prints", severity="note", notes=tuple(lines))


def is_about_initial_states(check: Check, system: TransitionSystem) -> bool:
    """Whether the check is a state predicate under PROPERTY."""
    if check.kind is not CheckKind.PROPERTY or check.formula is None:
        return False
    return level_of(check.formula, system.definitions) <= Level.STATE


def outside_subscript(system: TransitionSystem) -> list[Symbol]:
    """The variables that a stuttering step may change freely."""
    mentioned = set(variables_in(system.subscript, system.definitions))
    return [variable for variable in system.variables if variable not in mentioned]


def subscript_problem(system: TransitionSystem) -> str:
    """``the subscript of [][Next]_x lacks y``; empty if a stuttering step surely keeps every variable."""
    kept = set(_kept_by(system.subscript, system.definitions))
    if kept.issuperset(system.variables):
        return ""
    missing = outside_subscript(system)
    how = "lacks" if missing else "may cover only a part of"
    missing = missing or [variable for variable in system.variables if variable not in kept]
    names = NamesAt(system.module.scope)
    relation, subscript = (show(part, ONE_LINE, names=names) for part in (system.next, system.subscript))
    return f"the subscript of [][{relation}]_{subscript} {how} {', '.join(v.name for v in missing)}"


def _kept_by(subscript: Term, definitions: Definitions) -> Iterator[Symbol]:
    """The variables whose values the value of the subscript determines."""
    term = unfold_head(subscript, definitions)
    if is_variable(term):
        yield term.op
    elif is_builtin(term, "REC") or _is_tuple(term, definitions):
        for part in children(term):
            yield from _kept_by(part, definitions)


def _is_tuple(term: Term, definitions: Definitions) -> bool:
    term = unfold_head(term, definitions)
    if is_builtin(term, "\\o"):
        return all(_is_tuple(part, definitions) for part in term.args)
    return is_builtin(term, "<<>>")


def replaced_in_instances(model: TlcModel) -> Iterator[Diagnostic]:
    """Warn of replacements and values that TLC does not apply inside an unnamed INSTANCE, although we do."""
    given, module = model.configuration, model.module
    own = {module.name, *module.all_extends}
    lines = {name: f"{name} <- {other}" for name, other in given.replaced.items()}
    lines |= {name: f"{name} = {show_value(value)}" for name, value in given.values.items()}
    lines |= {name: f"{name}(...) = ..." for name in given.cases}
    for name, line in lines.items():
        entry = module.scope.lookup(name)
        if not isinstance(entry, Defined):
            continue
        symbol = entry.definition.symbol
        home = original_name(symbol)[0]
        inner = model.program.modules.get(home)
        # TLC shares the definitions of a module without constants and variables.
        if home in own or (inner is not None and not inner.scope.declared):
            continue
        others = (d for s, d in module.definitions.items() if original_name(s)[0] not in own)
        if any(symbol in symbols_in(definition.body) for definition in others):
            message = f"{line} of {model.name} is also applied inside module {home}"
            note = "TLC keeps the old definition in an instantiated module"
            hint = f"{name} <- [{home}]{given.replaced.get(name, 'Other')} means the same for both"
            yield warn_of("two-readings", message, note=note, hint=hint)


def changed_overrides(model: TlcModel, used: Iterable[Symbol]) -> Iterator[Symbol]:
    """The operators that TLC implements itself, and that a project's copy defines otherwise."""
    by_module: dict[str, dict[str, Symbol]] = {}
    for symbol in filter(is_project_copy, used):
        module, name = name_in_tlc(symbol)
        row = override_of(symbol)
        # The text of a placeholder means nothing, in a copy as in the library.
        if name in AS_DEFINED.get(module, ()) or (row is not None and not row.placeholder):
            by_module.setdefault(module, {})[name] = symbol
    for module, symbols in by_module.items():
        original, copy = load_module(module).main, model.program.modules[module]
        names = (ours.symbol.name for ours, _, _ in differences([(original, copy)]))
        yield from (symbols[name] for name in names if name in symbols)


def _unused_overrides(model: TlcModel | None, module: ModuleInfo) -> Iterator[Diagnostic]:
    """Apalache replaces Op by OVERRIDE_Op without being asked."""
    for override in (name for name in module.exports if name.startswith("OVERRIDE_")):
        name = override.removeprefix("OVERRIDE_")
        if module.scope.lookup(name) and not (model and model.configuration.replaced.get(name) == override):
            message = f"Apalache would replace {name} by {override}, but this run does not"
            hint = f"--set '{name}<-{override}' replaces it in the model"
            yield warn_of("other-question", message, hint=hint)


def stub_problem(terms: Iterable[Term], definitions: Definitions, replaced: Container[Symbol] = ()) -> str:
    """Why no check may pass if the terms use Gen or Guess; empty if they do not."""
    stub = next((s for s in symbols_under(terms, definitions) if is_guess(s) and s not in replaced), None)
    return f"{stub.name} is a free choice in Apalache, but one fixed value here" if stub else ""


def varying_constants(instance: Instance) -> Iterator[Symbol]:
    """The constants without parameters whose replacements read a variable, or ask about the run of TLC."""
    for symbol, definition in instance.replaced.items():
        if symbol.kind is Kind.CONSTANT and not symbol.arity:
            used = symbols_under([definition.body], instance.definitions)
            if any(s.kind is Kind.VARIABLE or original_name(s) == ("TLC", "TLCGet") for s in used):
                yield symbol


def _unchecked_termination(model: TlcModel) -> Iterator[Diagnostic]:
    if model.record.selected or "Termination" in model.configuration.named("properties"):
        return
    for module in model.program.modules.values():
        is_own = module is model.module or module.name in model.module.all_extends
        located = algorithm_of(module.node, module.source) if is_own else None
        if located is not None and located.options.termination:
            message = f"{model.name} does not check Termination, despite the option -termination"
            hint = "add PROPERTY Termination" if "Termination" in module.exports else "a process never ends"
            yield warn_of("weak-check", message, module.source.place(located.options.span), hint=hint)


def _old_copies(model: TlcModel) -> Iterator[Diagnostic]:
    """Warn if the folder of the model has another version of a module than the one that is used."""
    folder = Path(model.module.path).parent
    for module in model.own_modules:
        used = Path(module.path)
        copy = folder / used.name
        are_readable = copy.is_file() and os.access(copy, os.R_OK) and used.is_file()
        if are_readable and copy.read_bytes().split() != used.read_bytes().split():
            note = "the Toolbox replaces this copy each time that it runs the model"
            yield warn_of("configuration", f"{copy} differs from {used}, and is not used", note=note)


def _hidden_formulas(model: TlcModel) -> Iterator[Diagnostic]:
    """Warn of a HIDE with a formula.  It does not affect the model, but TLC's parser refuses the module."""
    for module in (m for m in model.own_modules if "HIDE" in m.source.text):
        hides = (n for n in nodes(module.node) if isinstance(n, ast.UseHide) and n.hide)
        for fact in (f for hide in hides for f in hide.facts if _is_formula(f, module.scope)):
            message = "HIDE takes the names of theorems, assumptions and steps, not formulas"
            note = "TLC refuses this module; the exploration ignores proofs"
            yield warn_of("two-readings", message, module.source.place(fact.span), note)


def _is_formula(fact: ast.Expr, scope: Scope) -> bool:
    try:
        return isinstance(resolve_fact(fact, scope), FormulaFact)
    except DiagnosticError:  # it has a name that only its proof knows, such as that of a step
        return False


def _community_modules(model: TlcModel) -> Iterator[Diagnostic]:
    """Note the modules that come from the library here, and that TLC alone would not find."""
    modules = model.program.modules.values()
    named: set[str] = set()
    for module in model.own_modules:
        named.update(module.extends)
        if "INSTANCE" in module.source.text:  # the walk through a large module is slow
            named.update(n.module for n in nodes(module.node) if isinstance(n, ast.InstanceDef))
    if missing := sorted(_COMMUNITY_MODULES & named & {m.name for m in modules if m.library}):
        message = f"TLC needs the CommunityModules on its class path to read {', '.join(missing)}"
        yield Diagnostic("missing-module", message, severity="note")
