"""Generate the proof module of a TLC model: a theorem for each proved check, and the regenerating command."""

import re
from collections.abc import Mapping, Sequence, Set
from pathlib import Path

from msgspec import Struct

from tlaverify.check.proofs.edit import Edit
from tlaverify.check.proofs.recipe import Recipe
from tlaverify.check.session.certificate import Conjecture, certify_module, mismatch
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.prove import Prover
from tlaverify.induction.engine.checker import Checker
from tlaverify.induction.graph.attempts import MOST_PASSES
from tlaverify.induction.graph.outline import Outline
from tlaverify.induction.graph.trials import CellTrials
from tlaverify.induction.graph.writer import write_proof
from tlaverify.induction.graph.written import WrittenGraph
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term, builtin
from tlaverify.language.syntax import ast
from tlaverify.models.modelcheck.results import CheckKind
from tlaverify.models.states.tlc.find import toolbox_specification
from tlaverify.search.answers.answer import InferReport, ProvedAttempt
from tlaverify.search.answers.collect import NameClash, collect_proofs, simplify_lemmas
from tlaverify.search.invariance.checked import check_module
from tlaverify.search.invariance.outcome import Synthesised
from tlaverify.search.repair.citations import add_citations, expand_new_definitions
from tlaverify.search.repair.merge import append_units, merge_theorem
from tlaverify.search.repair.workbench import Version, Workbench
from tlaverify.search.shortening.consequences import (
    derive_goals,
    drop_implied_lemmas,
    drop_weaker_types,
    use_common_guard,
)
from tlaverify.search.shortening.counting import cite_counting_lemmas
from tlaverify.search.shortening.reasons import explain_lemmas
from tlaverify.search.shortening.steps import drop_unreached_definitions, minimise_steps


class GeneratedModule(Struct, frozen=True):
    """A proof module, and the graph that it was written from, if any.

    roots  for each check, the rows of the graph that its theorem needs.
    """

    version: Version
    graph: WrittenGraph | None
    roots: Mapping[str, Sequence[str]]


def name_theorem(check: str) -> str:
    """``MutexHolds`` for ``Mutex``, and ``NoDeadlockHolds`` for ``no deadlock``."""
    words = re.findall(r"\w+", check)
    if len(words) > 1:
        words = [word[0].upper() + word[1:] for word in words]
    return "".join(words) + "Holds"


def _state_conjecture(report: InferReport, name: str) -> Conjecture:
    """What the theorem for the named check must say."""
    system = report.subject.system
    check = next(a.check for a in report.answers if a.check.name == name and a.attempt and a.attempt.proved)
    claim = check.formula or builtin("ENABLED", system.next)
    if check.kind is not CheckKind.PROPERTY:
        claim = builtin("[]", claim)
    return Conjecture(system.module, builtin("=>", system.specification, claim))


def generate_module(bench: Workbench, report: InferReport, recipe: Recipe) -> GeneratedModule | None:
    """One module with all proofs of the report, which must have at least one.

    Returns None unless the result is fully proved, has a theorem for each check, and adds no assumption.
    """
    proofs = report.proofs
    generated = _write_from_graph(bench, report, proofs, recipe)
    if generated is None:
        appended = _add_header(bench, _append_proofs(bench, proofs), recipe)
        if not _proves_all(bench, appended, report, proofs):
            return None
        generated = GeneratedModule(appended, None, {})
    version = generated.version
    # The Toolbox overwrites its module, so the proof should not depend on it.
    model = report.subject.system.module
    if specification := toolbox_specification(Path(model.path)):
        direct = bench.read(
            version.text.replace(f"\nEXTENDS {model.name},", f"\nEXTENDS {specification},", 1)
        )
        if _proves_all(bench, direct, report, proofs):
            version = direct
    return replace(generated, version=version)


def _add_header(bench: Workbench, version: Version, recipe: Recipe) -> Version:
    """It follows the EXTENDS, because the user may edit what precedes that."""
    line = version.editor.offset(version.editor.tree.extends[-1][1].end_line + 1)
    return bench.edit(version, [Edit(line, line, f"\n{recipe.comment()}\n")])


def write_single_proof(
    report: InferReport, name: str, attempt: ProvedAttempt, workspace: Workspace, prover: Prover
) -> str:
    """A module with just this proof of the named check, from which a repair can take lemmas and steps."""
    module = attempt.checked.module
    bench = Workbench(module.path, module.roots, workspace, prover)
    generated = _write_from_graph(bench, report, {name: attempt}, recipe=None)
    return generated.version.text if generated else attempt.checked.text


def prove_without(
    attempt: ProvedAttempt, assumptions: Sequence[Term], workspace: Workspace, prover: Prover
) -> ProvedAttempt | None:
    """The same proof of an invariant without these assumptions; None if a step needs them.

    A search has little time to test which assumptions it has used.  Raises KeyboardInterrupt.
    """
    if not assumptions:
        return attempt
    if attempt.temporal is not None or not isinstance(attempt.outcome, Synthesised):
        return None
    proof, module = attempt.checked.proof, attempt.checked.module
    uncited = {name: "" for formula, name in proof.scope.optional.items() if formula in assumptions}
    source = write_proof(proof.write_graph(), replace(proof.outline, cited_for=uncited), with_numbers=False)
    trials = CellTrials(Checker(prover), workspace, module.path, tuple(module.roots))
    checked = check_module(proof, source, trials, MOST_PASSES)
    if checked.interrupted:
        raise KeyboardInterrupt
    if checked.unproved or not checked.unused_assumptions.issuperset(assumptions):
        return None
    kept = tuple((origin, f) for origin, f in attempt.assumptions if f not in checked.unused_assumptions)
    outcome = replace(attempt.outcome, checked=checked)
    return replace(attempt, outcome=outcome, checked=checked, assumptions=kept)


def _write_from_graph(
    bench: Workbench, report: InferReport, proofs: Mapping[str, ProvedAttempt], recipe: Recipe | None
) -> GeneratedModule | None:
    """The most readable module that is fully proved and has the theorem of each proof; None if there is none.

    recipe  None for a repair, which looks for the property among the conjuncts of the invariant.
    """
    checks = sorted(proofs, key=lambda name: proofs[name].temporal is not None)  # the invariants come first
    named = [(name_theorem(name), proofs[name]) for name in checks]
    for attempt in proofs.values():
        bench.learn(attempt.checked.obligations, attempt.checked.results)
    for restate, shorten in ((True, True), (False, True), (False, False)):
        simpler = simplify_lemmas((proofs[name] for name in checks), bench.trials) if restate else {}
        try:
            graph, outline = collect_proofs(named, simpler, abbreviate=shorten)
        except NameClash:
            return None
        if shorten:
            _shorten(graph, outline, bench.trials, is_final=recipe is not None, restate=restate)
        else:
            explain_lemmas(graph, outline, bench.trials)
        version = bench.read(write_proof(graph, outline).text())
        if version.errors:
            continue
        if recipe is not None:
            version = _add_header(bench, version, recipe)
        if _proves_all(bench, version, report, proofs):
            return GeneratedModule(version, graph, dict(zip(checks, outline.theorems.values(), strict=True)))
    return None


def _shorten(
    graph: WrittenGraph, outline: Outline, trials: CellTrials, is_final: bool, restate: bool
) -> None:
    """``restate``: whether to make the changes that a later theorem may not survive."""
    outline.drop_repeated_assumptions()
    drop_weaker_types(graph, outline, trials)
    if restate:
        use_common_guard(graph, outline, trials)
    drop_implied_lemmas(graph, outline, trials, goals=is_final and restate)
    minimise_steps(graph, outline, trials)
    explain_lemmas(graph, outline, trials)
    cite_counting_lemmas(graph, outline, trials)
    if is_final:
        derive_goals(graph, outline)
    drop_unreached_definitions(graph, outline, trials)
    outline.nest_facts(graph.system)
    outline.lists_actions_once = is_final


def _append_proofs(bench: Workbench, proofs: Mapping[str, ProvedAttempt]) -> Version:
    """Keep the steps exactly as the searches have proved them."""
    first, *others = proofs
    version = bench.read(proofs[first].checked.text)
    for name in others:
        if version.readable:
            version = bench.read(append_units(version, proofs[name].checked.text, name_theorem(name)))
    return version


def _proves_all(
    bench: Workbench, version: Version, report: InferReport, proofs: Mapping[str, ProvedAttempt]
) -> bool:
    """Whether each step is proved, and the certificate finds each proof's theorem and no new ASSUME."""
    if not version.readable or version.errors:
        return False
    assumed = tuple(formula for attempt in proofs.values() for _, formula in attempt.assumptions)
    questions = [replace(_state_conjecture(report, name), assumptions=assumed) for name in proofs]
    for name, asked in zip(proofs, questions, strict=True):
        likely_first = sorted(version.module.theorems, key=lambda t: t.id != name_theorem(name))
        if all(mismatch(asked, version.module, theorem.statement) for theorem in likely_first):
            return False
    if not all(bench.get_result(obligation).proved for obligation in bench.list_suspects(version)):
        return False
    # This audits the citations of all theorems, and compares the last one again.
    results = [bench.get_result(obligation) for obligation in version.obligations]
    certificates = (
        certify_module(asked, version.snapshot, results, bench.prover) for asked in reversed(questions)
    )
    return any(certificate.objection is None for certificate in certificates)


def add_theorem(bench: Workbench, version: Version, name: str, proof: str, protected: Set[str]) -> Version:
    """Add the last theorem of the module ``proof`` to a generated module, under this name."""
    text, added = merge_theorem(version, proof, name, protected)
    changes = [f"added the theorem {name}"]
    lemmas = (f"auxiliary invariant: added {lemma}" for lemma in added if name_theorem(lemma) != name)
    shared = bench.read(text, (*version.changes, *changes, *lemmas))
    if shared.succeeds(version):
        mended = expand_new_definitions(bench, shared, added)
        mended = add_citations(bench, mended) if bench.list_suspects(mended) else mended
        if len(bench.list_failures(mended)) <= len(bench.list_failures(version)):
            return replace(mended, changes=shared.changes)
    return bench.read(append_units(version, proof, name), (*version.changes, *changes))


def find_theorem(version: Version, report: InferReport, name: str) -> ast.Theorem | None:
    """The theorem of ``version`` that states the named check."""
    asked, bare = _state_conjecture(report, name), replace(version.module, assumes=())
    likely_first = sorted(bare.theorems, key=lambda theorem: theorem.id != name_theorem(name))
    return next((t.node for t in likely_first if mismatch(asked, bare, t.statement) is None), None)
