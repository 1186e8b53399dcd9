"""Prove a theorem ``Spec => Property`` with the search of ``verify infer``. No TLC configuration is used."""

from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path
from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.draft import Draft
from tlaverify.check.proofs.module import as_one_proof
from tlaverify.check.proofs.rename import numbered
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.prove import Prover
from tlaverify.induction.engine.turns import ScheduledJob, Scheduler
from tlaverify.induction.question.context import QuestionContext
from tlaverify.induction.question.subject import Question, Subject, find_check
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.mentions import mentions_next, reached_subterms
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Term
from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.program import ModuleInfo, TheoremUnit
from tlaverify.models.evaluate.evaluate import Interpretation, truth
from tlaverify.models.modelcheck.machine_closure import looks_machine_closed
from tlaverify.models.modelcheck.results import CheckKind, Finding, Status
from tlaverify.models.states.instance import Instance
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.obligations.generate import ProofContext
from tlaverify.search.answers.answer import OpenAttempt, ProofAttempt
from tlaverify.search.answers.ask import InvariantSearch
from tlaverify.search.answers.properties import PropertySearch
from tlaverify.search.properties.proof.module import PropertyBuilder

_BUDGET_SHARE: Final = 0.25
"""Of the budget of ``verify infer``.  The strategies of ``verify prove`` have had their own before."""

_FEW_THEOREMS: Final = 2
"""The types and the goal.  Further theorems are meant as lemmas, which only the strategies can cite."""


class PropertyProof(Struct, frozen=True):
    """``draft`` is None without a proof. It needs the library modules ``extends`` and ``instances``."""

    attempt: ProofAttempt
    draft: Draft | None = None
    extends: tuple[str, ...] = ()
    instances: tuple[str, ...] = ()


def prove_property(
    theorem: ProofContext,
    path: Path,
    roots: Sequence[Path],
    prover: Prover,
    on_status: Callable[[str], None],
    quick: bool = False,
) -> PropertyProof | None:
    """Search for a proof of a theorem in the file ``path``; None if that adds nothing.

    quick  whether to try only the quick stages, and only where the strategies of ``verify prove`` are slow.
    """
    assert isinstance(theorem.unit, TheoremUnit)
    end, lines = theorem.unit.node.span, theorem.module.source.text.split("\n")
    before = [*lines[: end.end_line - 1], lines[end.end_line - 1][: end.end_column - 1], "===="]
    workspace = Workspace()
    program = workspace.change(path, "\n".join(before), roots).program  # later definitions are out of scope
    if program is None:
        return None
    try:
        check, system = find_check(program.main, theorem.unit.id)
        if system is None or check.formula is None:
            return None
        system = _drop_other_variables(system, check.formula)
        if quick and (check.kind is not CheckKind.INVARIANT or len(program.main.theorems) > _FEW_THEOREMS):
            return None
        if quick and _leaves_variables_open(system):
            return None
        subject = Subject(program, system, None, (check,))
        context = QuestionContext(
            Question(path), subject, workspace, prover, tuple(roots), proof_file=None, status=on_status
        )
        search = InvariantSearch(context, prover.options.budget, quick=quick)
        if check.kind is CheckKind.INVARIANT:
            attempt = _attempt_briefly(search, check.name, check.formula)
        else:
            attempt = PropertySearch(
                search, check, Finding(Status.NOT_CHECKED), on_status
            ).prove_by_reduction()
    except DiagnosticError:
        return None
    found = attempt.temporal
    if not attempt.proved:
        # For an invariant, the strategies have left a skeleton with a counterexample to induction.
        is_useful = check.kind is CheckKind.PROPERTY and not _may_be_unfair(attempt, system)
        is_useful = is_useful and not _may_be_excluded(attempt, theorem.module, program.main)
        return PropertyProof(attempt) if is_useful or attempt.interrupted else None
    if quick and not attempt.checked.proof.lemmas and not attempt.checked.proof.outline.above:
        return None  # the strategies find such a proof at once, and theirs is shorter
    if found is not None and found.plan is not None:
        module = PropertyBuilder(replace(found.plan, exact=())).write_module()
    else:
        module = attempt.checked.proof.write_module()
    extends = tuple(name for name in module.extends[1:] if _adds_names(name, theorem))
    instances = tuple(unit.instance_of for unit in module.units if unit.instance_of)
    return PropertyProof(attempt, numbered(as_one_proof(module.units)), extends, instances)


def _drop_other_variables(system: TransitionSystem, formula: Term) -> TransitionSystem:
    """A module may have several specifications.  The variables of the others would have no initial value."""
    mentioned = system.find_variables(system.specification, formula)
    variables = tuple(variable for variable in system.variables if variable in mentioned)
    return replace(system, module=replace(system.module, variables=variables))


def _leaves_variables_open(system: TransitionSystem) -> bool:
    """Whether a step has a conjunct such as ``Send(net, net')``, where Send is a constant operator.

    No walk can take such a step.  The strategies can, in a slice without that variable.
    """
    calls = (term for term in reached_subterms([system.next], system.own) if isinstance(term, Apply))
    return any(call.op in system.constants and mentions_next(call, system.definitions) for call in calls)


def _may_be_unfair(attempt: ProofAttempt, system: TransitionSystem) -> bool:
    """Whether the attempt has a finite trace that a premise such as ``<>[]P`` may rule out."""
    if attempt.violation is None or attempt.violation.trace.loop is not None:
        return False
    return not looks_machine_closed(Instance(system, {}))


def _may_be_excluded(attempt: ProofAttempt, module: ModuleInfo, searched: ModuleInfo) -> bool:
    """Whether the attempt has a trace whose constants an assumption after the theorem may rule out."""
    if attempt.violation is None:
        return False
    known = {fact.statement for fact in searched.assumes}
    later = (fact.statement for fact in module.assumes if fact.statement not in known)
    constants = Interpretation(
        dict(attempt.violation.trace.instance.constants), definitions=module.definitions
    )
    return not all(isinstance(formula, Term) and truth(formula, constants) is True for formula in later)


def _attempt_briefly(search: InvariantSearch, name: str, formula: Term) -> ProofAttempt:
    attempts: list[ProofAttempt] = []
    attempt = partial(search.attempt, name, formula, progress=search.context.status)
    scheduler = Scheduler(_BUDGET_SHARE * search.budget)
    scheduler.add(ScheduledJob(lambda: attempts.append(attempt()), shares="lemmas"))
    scheduler.run()
    return next(iter(attempts), OpenAttempt())


def _adds_names(library: str, theorem: ProofContext) -> bool:
    return any(theorem.context.scope.lookup(name) is None for name in load_module(library).main.exports)
