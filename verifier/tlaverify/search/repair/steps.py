"""Last-resort repairs: delete failing steps that are not needed, and search for proofs of the rest."""

from contextlib import suppress
from typing import Final

from tlaverify.check.session.outcome.results import covers
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.language.syntax import ast
from tlaverify.obligations.generate import proof_contexts
from tlaverify.search.proof_search.open_step import prove_step
from tlaverify.search.proof_search.prover import BudgetedProver
from tlaverify.search.repair.citations import add_citations
from tlaverify.search.repair.removal import remove_steps
from tlaverify.search.repair.workbench import Version, Workbench

_STEP_SECONDS: Final = 10.0
"""Nominal seconds of solver work for each step.  Several steps may be open, and some of them false."""
_MAX_FAILED_SEARCHES: Final = 3
"""A failed search uses its whole budget, and several failures suggest a missing lemma."""
_DEPTH: Final = 3
"""One level less than for a whole theorem, because a step is a part of a proof already."""


def remove_needless_steps(bench: Workbench, version: Version) -> Version:
    """Remove each failing step without substeps if all steps that cite it hold without it."""
    for name in reversed(_list_failing_steps(bench, version)):  # the ids of earlier steps stay valid
        if trial := _remove_step(bench, version, name, "it fails and nothing needs it"):
            whole = not bench.list_suspects(trial, name.rpartition("!")[0])
            version = trial if whole and bench.improves(version, trial) else version
    return version


def prove_open_steps(bench: Workbench, version: Version) -> Version:
    """Replace each failing BY by a proof from the search of ``verify prove``."""
    misses = 0
    for name in reversed(_list_failing_steps(bench, version)):  # the ids of earlier theorems stay valid
        node = version.nodes.get(name)
        if node is None or not isinstance(node.proof, ast.By | ast.Obvious) or misses == _MAX_FAILED_SEARCHES:
            continue
        found = _prove_anew(bench, version, name)
        misses += found is None
        version = found or version
    return version


def replace_false_steps(bench: Workbench, version: Version) -> Version:
    """Do without the steps that still fail.  They may be false, although the claims around them hold.

    The steps that cite one get new proofs, or else that claim does.  Nothing changes if a step still fails.
    """
    trial = version
    while failing := _list_failing_steps(bench, trial):
        name, parent = failing[0], failing[0].rpartition("!")[0]
        if parent not in trial.nodes:
            return version
        change = f"replaced its {sum(covers(parent, n) for n in trial.nodes) - 1} steps, because {name} fails"
        if not (found := _prove_without(bench, trial, name) or _prove_anew(bench, trial, parent, change)):
            return version
        trial = found
    return trial


def _remove_step(bench: Workbench, version: Version, name: str, reason: str) -> Version | None:
    """The version without an assertion or a case that has no substeps, and without its citations."""
    step, parent = version.nodes.get(name), version.nodes.get(name.rpartition("!")[0])
    if parent is None or not isinstance(step, ast.Step) or isinstance(step.proof, ast.Steps):
        return None
    if not isinstance(step.body, ast.Assertion | ast.CaseStep):
        return None
    edits = remove_steps(version.editor, parent, lambda other: other is step)
    trial = bench.edit(version, edits, f"{name}: removed, because {reason}")
    return trial if trial.succeeds(version) else None


def _prove_without(bench: Workbench, version: Version, name: str) -> Version | None:
    """The version without the step, if all its siblings can be proved then."""
    if (trial := _remove_step(bench, version, name, "it fails")) is None:
        return None
    trial = add_citations(bench, trial)
    for step in reversed(_list_failing_steps(bench, trial)):
        if trial and covers(name.rpartition("!")[0], step):
            trial = _prove_anew(bench, trial, step)
    return trial


def _prove_anew(bench: Workbench, version: Version, name: str, change: str = "new proof") -> Version | None:
    program = version.snapshot.program
    assert program is not None
    theorem = next(t for t in proof_contexts(version.module) if covers(t.id, name))
    options = bench.prover.options
    searcher = BudgetedProver(options, bench.prover.pool, _STEP_SECONDS * options.budget, bench.prover.cache)
    unproved = {o.step.split("!")[1] for o in (*bench.list_failures(version), *version.omitted)}

    def watch(step: str) -> None:
        bench.status(f"looking for a proof of {step}")

    with suppress(DiagnosticError, StopIteration):  # the step's statement cannot be read
        if found := prove_step(program, theorem, name, searcher, _DEPTH, unproved=unproved, watch=watch):
            trial = bench.edit(
                version, [version.editor.prove(version.nodes[name], found)], f"{name}: {change}"
            )
            if trial.succeeds(version) and not bench.has_failure(trial, name):
                return trial
    return None


def _list_failing_steps(bench: Workbench, version: Version) -> list[str]:
    return list(dict.fromkeys(o.step for o in bench.list_failures(version)))
