"""``verify prove THEOREM``: find a proof and write it as TLA+ text."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import partial
from itertools import takewhile
from typing import TYPE_CHECKING, Annotated, Final

from tlaverify.cli.exits import exit_for
from tlaverify.cli.flags import ProofFlags
from tlaverify.kernel.diagnostic import Annotation, Diagnostic, error_at

if TYPE_CHECKING:
    import typer

    from tlaverify.cli.console import Console
    from tlaverify.kernel.sequent import Place
    from tlaverify.obligations.generate import ProofContext
    from tlaverify.proof_search.find import SearchResult
    from tlaverify.proof_search.prover import BudgetedProver
    from tlaverify.schedule.options import Options
    from tlaverify.schedule.worker_pool import WorkerPool
    from tlaverify.session.certificate import Conjecture
    from tlaverify.session.project import SelectedModule, SelectedTheorem
    from tlaverify.session.standing import Standing

_SECONDS: Final = 60.0
"""The nominal seconds of solver work for a theorem."""
_WIDTH: Final = 100


@dataclass(frozen=True, slots=True)
class FindFlags(ProofFlags):
    """The flags of ``verify prove``."""

    write: Annotated[
        bool, typer.Option("--write", help="Write the proofs into the files, replacing OBVIOUS and OMITTED.")
    ] = False
    depth: Annotated[
        int, typer.Option(metavar="N", help="How deep steps may nest: 1 for a mere decomposition, 0 for BY.")
    ] = 4


@dataclass(frozen=True, slots=True)
class _Sought:
    """The result of a search for a proof.

    step       the id of the theorem or step.
    confirmed  whether the whole proof was checked like any other proof.
    unproved   the unproved theorems on which it depends, with their states.
    kept       why the proof was not written to the file, if that was requested.
    extends    library modules that the proof needs and that its module does not yet extend.
    told       problems with the proof's presuppositions; a proof from a contradiction does not count.
    """

    theorem: ProofContext
    step: str
    attempt: SearchResult
    confirmed: bool
    unproved: tuple[tuple[str, str], ...] = ()
    written: bool = False
    kept: str = ""
    extends: tuple[str, ...] = ()
    told: tuple[Diagnostic, ...] = ()


def verify_find(selectors: Sequence[str], flags: FindFlags) -> int:
    """Find proofs of theorems, check them, and print them as TLA+ text."""
    from tlaverify.cli.config import UsageProblem
    from tlaverify.cli.prove import caches_of, options_of
    from tlaverify.cli.selected import open_selected
    from tlaverify.proof_search.prover import BudgetedProver
    from tlaverify.proof_search.put import put_proof
    from tlaverify.schedule.run import asked
    from tlaverify.schedule.worker_pool import WorkerPool
    from tlaverify.session.standing import Standing

    if flags.depth < 0:
        raise UsageProblem("--depth must not be negative")
    settings, console, project = open_selected(selectors, flags, "a theorem, or FILE:LINE")
    options = replace(options_of(settings), fail_fast=False)
    sought: list[_Sought] = []
    caches = caches_of(settings, options, console)
    # only for the search; the final check does not use the cache
    outcomes = None if caches is None else caches.outcomes
    with WorkerPool(options) as pool:
        standing = Standing(project, options, pool)
        for module in project.modules:
            for theorem, step in _theorems(module):
                prover = BudgetedProver(options, pool, _SECONDS * options.budget, outcomes)
                watch = partial(_watch, console, prover)
                search = _Request(module, _conjecture(theorem), step, options, pool, standing, watch, prover)
                try:
                    one = search.with_rules(theorem, flags.depth)
                finally:
                    console.status()
                if flags.write and one.confirmed:
                    kept = put_proof(
                        module, one.theorem, one.step, one.attempt.draft, one.extends,
                        lambda made: all(r.proved for r in asked(made, options, pool=pool)),
                    )
                    one = replace(one, written=not kept, kept=kept)
                sought.append(one)
                console.lines(_lines(one, flags.write))
                console.diagnostics(one.told)
                if one.attempt.interrupted:
                    break
            if sought and sought[-1].attempt.interrupted:
                break
    if outcomes is not None:
        outcomes.settle()
    found = sum(s.confirmed and not s.unproved for s in sought)
    console.text(f"{found} of {len(sought)} theorems proved")
    if console.machine:
        _document(console, [*project.diagnostics, *(d for s in sought for d in s.told)], sought)
    return exit_for(
        project,
        interrupted=any(s.attempt.interrupted for s in sought),
        failed=not all(s.confirmed for s in sought),
        incomplete=found < len(sought),
        nothing=not sought,
    )


def _theorems(module: SelectedModule) -> Iterator[tuple[ProofContext, str]]:
    """The selected theorems, each with the id of the step if only a part of the proof is selected."""
    from tlaverify.obligations.generate import proof_contexts
    from tlaverify.semantics.program import TheoremUnit

    chosen = {t.outline.id: t for t in module.theorems}
    if module.info is not None:
        for context in proof_contexts(module.info):
            if context.id in chosen and isinstance(context.unit, TheoremUnit):
                yield context, _selected(chosen[context.id])


def _conjecture(theorem: ProofContext) -> Conjecture:
    from tlaverify.semantics.program import TheoremUnit
    from tlaverify.session.certificate import Conjecture

    assert isinstance(theorem.unit, TheoremUnit)
    return Conjecture(theorem.module, theorem.unit.statement)


def _selected(theorem: SelectedTheorem) -> str:
    """The id of the innermost theorem or step that contains everything selected."""
    if not theorem.left_out or not theorem.obligations:
        return theorem.outline.id
    paths = [o.step.split("!") for o in theorem.obligations]
    common = zip(*paths, strict=False)
    return "!".join(names[0] for names in takewhile(lambda names: len(set(names)) == 1, common))


def _watch(console: Console, prover: BudgetedProver, step: str) -> None:
    """Show which step is being searched."""
    left = max(0.0, 1 - prover.spent / prover.budget)
    console.status(f"looking for a proof of {step}, {left:.0%} of the budget left")


@dataclass(frozen=True, slots=True)
class _Request:
    """What a search for a proof needs.

    asked  the theorem as the user states it.
    step   the id of the theorem or step.
    watch  called with the step that is being searched.
    """

    module: SelectedModule
    asked: Conjecture
    step: str
    options: Options
    pool: WorkerPool
    standing: Standing
    watch: Callable[[str], None]
    prover: BudgetedProver

    def with_rules(self, theorem: ProofContext, depth: int) -> _Sought:
        """Search for a proof, also with induction rules from modules that this one does not extend."""
        from tlaverify.proof_search.rules import cited_modules, extended, missing_rules

        names = missing_rules(theorem) if depth and self.step == theorem.id else ()
        other = extended(self.module.path, self.module.roots, theorem, names) if names else None
        if other is None:
            return self.run(theorem, depth)
        found = self.run(theorem, 0)
        if found.confirmed or found.attempt.interrupted or any(found.attempt.open(self.step).values()):
            return found
        found = self.run(other, depth)
        return replace(found, theorem=theorem, extends=cited_modules(found.attempt.draft, theorem, names))

    def run(self, theorem: ProofContext, depth: int) -> _Sought:
        """Search for a proof.

        A proof that depends on a refuted theorem or on a contradiction does not count.  The search is then
        repeated without these facts.  It is also repeated if the proof depends on theorems that are not
        proved: a proof without them is better.
        """
        from tlaverify.cli.config import UsageProblem
        from tlaverify.proof_search.find import find_proof
        from tlaverify.proofs.draft import OpenLeaf
        from tlaverify.proofs.elaborate import obligations_of_draft
        from tlaverify.schedule.run import asked
        from tlaverify.semantics.program import TheoremUnit
        from tlaverify.session.certificate import certify
        from tlaverify.session.contexts import grounds_of_proof

        step = self.step
        _demand_ptl(theorem)
        if not any(o.omitted for o in obligations_of_draft(theorem, OpenLeaf(), step)):
            raise UsageProblem(f"{step} takes no proof", "name a step that states something")
        assert isinstance(theorem.unit, TheoremUnit)
        refuted: frozenset[Place] = frozenset()
        absurd: tuple[Diagnostic, ...] = ()
        conditional: _Sought | None = None
        while True:
            attempt = find_proof(theorem, self.prover, depth, refuted, step, self.watch)
            whole = not attempt.interrupted and not attempt.open(step)
            made = obligations_of_draft(theorem, attempt.draft, step) if whole else ()
            results = asked(made, self.options, pool=self.pool) if made else ()
            if not made or not all(r.proved for r in results):
                return conditional or _Sought(theorem, step, attempt, False, told=absurd)
            found, said = grounds_of_proof(
                theorem.module, theorem.unit, made, results, self.options, self.pool
            )
            told = () if said is None else (said,)
            certificate = certify(
                self.asked, theorem.module, theorem.unit.statement, made, self.standing, self.module
            )
            if certificate.mismatch is not None:
                why = Diagnostic("other-question", certificate.mismatch, (Annotation(theorem.unit.place),))
                return conditional or _Sought(theorem, step, attempt, False, told=(why,))
            unproved = certificate.unproved
            wrong = {fact.place for fact, state in unproved.items() if state == "refuted"}
            wrong |= {h.place for h in found.contradictory if h.name and h.place is not None}
            more = wrong - refuted
            if found.contradictory:
                absurd = told
            if not more and found.contradictory:
                return _Sought(theorem, step, attempt, False, told=absurd)
            if not more:
                if step == theorem.id:
                    self.standing.learn(self.module, theorem.id, next(iter(unproved.values()), ""))
                states = tuple((fact.name, state) for fact, state in unproved.items())
                found_now = _Sought(theorem, step, attempt, True, states, told=told)
                more = {fact.place for fact in unproved if fact.place is not None}
                if conditional is not None or not more:
                    return conditional if conditional is not None and unproved else found_now
                conditional = found_now
            refuted |= more


def _demand_ptl(theorem: ProofContext) -> None:
    """Raise DiagnosticError for a temporal theorem in a module where PTL is not defined."""
    from tlaverify.kernel.sequent import Sequent
    from tlaverify.kernel.term import Level
    from tlaverify.semantics.levels import level_of
    from tlaverify.semantics.program import TheoremUnit

    unit, module = theorem.unit, theorem.module
    assert isinstance(unit, TheoremUnit)
    goal = unit.statement.goal if isinstance(unit.statement, Sequent) else unit.statement
    if level_of(goal, module.definitions) is not Level.TEMPORAL or module.scope.lookup("PTL") is not None:
        return
    message = "proofs of temporal formulas cite PTL, which is not defined in this module"
    hint = "add TLAPS to EXTENDS"
    raise error_at("unknown-identifier", message, unit.place, hints=(hint,))


def _lines(one: _Sought, write: bool) -> Iterator[str]:
    from tlaverify.proofs.draft import level_below, lines

    attempt = one.attempt
    left = attempt.open(one.step)
    if one.confirmed:
        state = "proved" + (f" with {' and '.join(one.extends)} in EXTENDS" if one.extends else "")
        state += "".join(f", if {name} holds, which is {how}" for name, how in one.unproved)
        state += (", written" if one.written else f", not written: {one.kept}" if write else "")
    elif attempt.interrupted:
        state = "interrupted"
    else:
        why = "it follows from a contradiction" if one.told else "the whole proof does not pass"
        why = next((d.message for d in one.told if d.code == "other-question"), why)
        state = f"not proved, {len(left)} open" if left else f"not proved: {why}"
    yield f"{one.step}: {state}"
    yield from lines(attempt.draft, level_below(one.step))
    for step, refuted in left.items():
        if refuted is not None:
            yield f"{step} fails:"
            yield from (f"  {line}" for line in refuted.lines(_WIDTH))
    yield ""


def _document(console: Console, diagnostics: Sequence[Diagnostic], sought: Sequence[_Sought]) -> None:
    from tlaverify.proofs.draft import level_below, lines
    from tlaverify.report.json_report import document_with

    console.document(document_with(
        diagnostics,
        proofs=[
            {
                "theorem": s.step,
                "proved": s.confirmed and not s.unproved,
                "unproved": dict(s.unproved),
                "written": s.written,
                "extends": list(s.extends),
                "proof": "\n".join(lines(s.attempt.draft, level_below(s.step))),
                "open": [
                    {"step": step, "counterexample": None if refuted is None else refuted.lines(_WIDTH)}
                    for step, refuted in s.attempt.open(s.step).items()
                ],
            }
            for s in sought
        ],
    ))  # fmt: skip
