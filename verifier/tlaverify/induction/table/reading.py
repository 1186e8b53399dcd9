"""Read the candidate invariant of a question, and refuse what cannot be one."""

import os
import re
from collections.abc import Iterator, Sequence
from pathlib import Path

from tlaverify.check.proofs.digests import is_proof_file
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.prove import Prover
from tlaverify.induction.assumptions.free_choices import HOISTING_HINT, hoist_free_choices
from tlaverify.induction.assumptions.shapes import list_typed
from tlaverify.induction.problem.fresh_names import is_keyword
from tlaverify.induction.question.context import QuestionContext
from tlaverify.induction.question.subject import (
    Question,
    Subject,
    list_state_predicates,
    open_subject,
    refuse_free_choices,
    split_lemma,
)
from tlaverify.induction.table.options import InductiveOptions
from tlaverify.induction.table.start import with_own_init
from tlaverify.induction.table.written.proof_file import ProofFile, read_proof_file
from tlaverify.kernel.binders import eta
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError, error_at
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Level, Term, is_builtin
from tlaverify.kernel.text_files import read_text
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.load import library_modules
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.language.semantics.readings import FREE_CHOICE, ONE_FIXED_VALUE
from tlaverify.language.semantics.scope import Defined
from tlaverify.language.syntax.source import read_source, source_of
from tlaverify.models.modelcheck.results import CheckKind
from tlaverify.models.modelcheck.warnings import stub_problem
from tlaverify.models.systems.system import TransitionSystem


def read_candidate(
    question: Question, prover: Prover, options: InductiveOptions, workspace: Workspace
) -> tuple[QuestionContext, list[tuple[str, Term]]]:
    """The context, and the named formulas: the invariants, and then the lemmas.  Raises DiagnosticError."""
    lemmas = [split_lemma(text) for text in question.lemmas]
    hints = tuple(formula for _, formula in lemmas)
    question = replace(question, hints=hints, property_flag="--invariant", hint_flag="--lemma")
    subject = open_subject(question, workspace, options.roots)
    invariants = _list_invariants(question, subject)
    subject = with_own_init(subject, [formula for _, formula in invariants])
    if options.fixed_constants:
        subject = _with_free_choices(subject)
    refuse_free_choices(
        subject, HOISTING_HINT if options.fixed_constants else "--fixed-constants tries all choices"
    )
    _require_new_module(options.proof_file, subject)
    context = QuestionContext(
        question,
        subject,
        workspace,
        prover,
        options.roots,
        proof_file=options.proof_file,
        status=options.status,
        keeps_switches=options.keeps_switches,
        may_guess=options.may_guess,
    )
    system, additions = context.assume_model()
    _require_new_names(question.lemmas, system.module, workspace)
    _require_predicates(question, system, additions.hints)
    if stub := stub_problem([*additions.hints, *system.assumed], system.definitions):
        raise error_at("free-choice", stub, system.place, hints=(FREE_CHOICE,))
    names = (name or f"Lemma{number}" for number, (name, _) in enumerate(lemmas, 1))
    return context, [*invariants, *zip(names, additions.hints, strict=True)]


def _with_free_choices(subject: Subject) -> Subject:
    """Hoist Gen and Guess.  Raises DiagnosticError if a replacement in the model has one."""
    system, model = subject.system, subject.model
    replaced = set()
    if model is not None:
        replaced = {name.rpartition("!")[2] for name in model.configuration.entries}
        entries = map(model.module.scope.lookup, model.configuration.replaced.values())
        others = [eta(entry.definition.symbol) for entry in entries if isinstance(entry, Defined)]
        if stub := stub_problem(others, model.module.definitions):
            raise error_at("free-choice", stub, model.place, hints=(FREE_CHOICE,))
    kept = {s: own for s, own in system.definitions.items() if s.name.rpartition("!")[2] not in replaced}
    if model is not None and model.replaces_temporal(system.specification):
        return subject
    system, generated = hoist_free_choices(system, subject.program, kept)
    warnings = tuple(d for d in subject.warnings if not d.message.endswith(ONE_FIXED_VALUE))
    return replace(subject, system=system, generated=generated, warnings=warnings)


def _require_new_module(file: Path | None, subject: Subject) -> None:
    """Raise DiagnosticError if the proof module cannot have the name of this file."""
    if file is None:
        return
    own = subject.program.modules
    if is_keyword(file.stem):
        why = "is a keyword"
    elif file.stem in library_modules():
        why = "is a library module"
    elif file.stem in own or any(file.resolve() == Path(module.path).resolve() for module in own.values()):
        why = "is a module of the specification"
    else:
        return
    message = f"the proof cannot be written to {file}: {file.stem} {why}"
    raise DiagnosticError([Diagnostic("usage", message, hints=("name another file",))])


def list_left_out(question: Question, subject: Subject) -> Iterator[tuple[str, str]]:
    """If the user names no invariant, the other properties and open theorems, each with the reason."""
    if not question.properties:
        others = (c for c in subject.checks if c.kind is not CheckKind.INVARIANT and c.formula is not None)
        yield from ((c.name, "only invariants are checked; use verify infer") for c in others)
        yield from ((c.name, why) for c, why in subject.skipped if c.formula is not None)


def _list_invariants(question: Question, subject: Subject) -> list[tuple[str, Term]]:
    """The state predicates among the subject's checks. Raises DiagnosticError if there are none."""
    module = subject.program.main
    found = [(c.name, c.formula) for c in subject.checks if c.kind is CheckKind.INVARIANT and c.formula]
    others = [c.name for c in subject.checks if c.kind is not CheckKind.INVARIANT and question.properties]
    if others or not (found or question.lemmas):
        message = f"{others[0]} is not a state predicate" if others else "no invariant is named"
        hint = f"name a state predicate with --invariant: {', '.join(list_state_predicates(module)) or 'Inv'}"
        raise error_at("usage", message, module.source.place(module.node.span), hints=(hint,))
    return found


def _require_predicates(question: Question, system: TransitionSystem, lemmas: Sequence[Term]) -> None:
    """Raise DiagnosticError unless each lemma is a state predicate."""
    for text, formula in zip(question.lemmas, lemmas, strict=True):
        if level_of(formula, system.definitions) > Level.STATE:
            hint = "a lemma has no primes and no temporal operators"
            message = f"--lemma {text}: this is not a state predicate"
            raise DiagnosticError([Diagnostic("usage", message, hints=(hint,))])


def list_properties(context: QuestionContext, given: Sequence[tuple[str, Term]]) -> dict[str, Term]:
    """The parts of the candidate that are no lemmas; empty if it has no lemmas.

    A named invariant is a property.  But if a module of lemmas strengthens an invariant of the TLC model,
    only the conjuncts from other modules are.
    """
    model, system = context.subject.model, context.subject.system
    checked = () if model is None else model.configuration.named("invariants")
    homes = {symbol.scope for symbol in symbols_in(system.next, system.own)}

    def find_imported(formula: Term, home: str) -> Iterator[tuple[str, Term]]:
        for part in conjuncts(formula):
            if not isinstance(part, Apply) or (definition := system.own.get(part.op)) is None:
                continue
            if part.op.scope != home or (part.op.name in checked and not part.args):
                yield show(part, ONE_LINE) if part.args else part.op.name, part
            elif not (part.args or definition.recursive) and is_builtin(definition.body, "/\\"):
                yield from find_imported(definition.body, home)

    found: dict[str, Term] = {}
    for name, formula in given[: len(given) - len(context.question.lemmas)]:
        inner = {}
        if isinstance(formula, Apply) and formula.op.scope not in homes:
            inner = dict(find_imported(formula, formula.op.scope))
        # A model that checks only the types does not say which of the other conjuncts matter.
        has_property = any(own in checked and not list_typed(system, part) for own, part in inner.items())
        parts = inner if has_property else {name: formula}
        found |= {re.sub(r"\W", "_", own): part for own, part in parts.items()}
    return {} if {*found.values()} == {formula for _, formula in given} else found


def read_last_proof(context: QuestionContext, options: InductiveOptions) -> ProofFile:
    """The file that an earlier run has written, if any.

    Raises DiagnosticError if it has a syntax error.
    """
    path = context.trials.path
    if options.last_proof:
        return read_proof_file(source_of(path, options.last_proof))
    is_readable = path.is_file() and os.access(path, os.R_OK)
    if is_readable and is_proof_file(read_text(path)):
        return read_proof_file(read_source(path))
    return ProofFile()


def _require_new_names(lemmas: Sequence[str], module: ModuleInfo, workspace: Workspace) -> None:
    """Raise DiagnosticError if a proof module that extends ``module`` cannot define a lemma's name."""
    seen: set[str] = set()
    for text in lemmas:
        if not (name := split_lemma(text)[0]):
            continue
        hint = "give the lemma another name"
        if is_keyword(name):
            why = "is a keyword"
        elif module.scope.lookup(name) is not None:
            why, hint = "already has a meaning", f"equality is written =; for a definition, {hint}"
        elif workspace.read_library("TLAPS").scope.lookup(name) is not None:
            why = "is defined in module TLAPS, which the proof extends"
        elif name in seen:
            why = "is the name of an earlier lemma"
        else:
            seen.add(name)
            continue
        raise DiagnosticError([Diagnostic("usage", f"--lemma {text}: {name} {why}", hints=(hint,))])
