"""Drop the citations that written proofs do not need, for ``verify prove --minimise`` and the editor."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.edit import Edit, ModuleEditor
from tlaverify.check.session.prove import Prover
from tlaverify.check.session.selection.project import SelectedModule
from tlaverify.check.session.vacuity.steps import contradictory_steps
from tlaverify.explain.citations.needed import NeededCitations, needed_citations
from tlaverify.induction.engine.checker import Checker
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import is_temporal_encoding
from tlaverify.language.syntax.source import Source
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.result import Result

_BUDGET_SHARE: Final = 0.1
"""The share of the budget in which a shorter proof must succeed; else the longer one is kept.

A proof that only just succeeds is no improvement.
"""


class MinimisedSteps(Struct, frozen=True):
    """What the BY proofs need, and the steps that stay as they are.

    failed         the id of an unproved obligation of each step that has one.
    contradictory  a diagnostic for each obligation that is proved from contradictory facts, by its id.
    """

    needed: Sequence[NeededCitations]
    failed: Sequence[str]
    contradictory: Mapping[str, Diagnostic]


def minimise_steps(module: SelectedModule, chosen: Sequence[Obligation], prover: Prover) -> MinimisedSteps:
    """Find the needed citations of the steps with these obligations.  Raises KeyboardInterrupt."""
    assert module.info is not None and module.program is not None
    checker = Checker(prover)
    full = replace(prover.options, refuter="", parts=False, fail_fast=False)
    brief = replace(full, budget=_BUDGET_SHARE * full.budget)
    results = checker.check(chosen, full)
    passes = {r.id: _narrow_to_pass(brief, r) for r in results if r.proved}

    def prove_fully(obligations: Sequence[Obligation]) -> list[bool]:
        # A quick proof does not count: the user's next run must succeed with the ordinary options.
        return [r.proved for r in checker.check(obligations, full, any_effort=False)]

    def prove_quickly(obligations: Sequence[Obligation]) -> list[bool]:
        groups: dict[Options, list[Obligation]] = {}
        for obligation in obligations:
            groups.setdefault(passes.get(obligation.id, brief), []).append(obligation)
        found = {r.id: r for options, group in groups.items() for r in checker.check(group, options)}
        return [found[o.id].proved for o in obligations]

    failed = {r.step: r.id for r in results if not r.proved}
    proved = [o for o in chosen if o.step not in failed]
    contradictory = contradictory_steps(module, proved, full, prover.pool)
    steps = {o.step for o in proved} - {o.step for o in proved if o.id in contradictory}
    needed = needed_citations(module.info, module.program, steps, prove_quickly, prove_fully)
    return MinimisedSteps(needed, [*failed.values()], contradictory)


def _narrow_to_pass(options: Options, result: Result) -> Options:
    """The options with only the solver and the encoding that gave the result, if it was one of theirs."""
    last = result.attempts[-1] if result.attempts else None
    if last is None or last.outcome is None or last.solver not in options.solvers:
        return options
    if is_temporal_encoding(last.encoding):  # the decision procedure is no pass of the portfolio
        return options
    return replace(options, solvers=(last.solver,), encodings=(last.encoding.partition("/")[0],))


def shorten_proofs(source: Source, needed: Iterable[NeededCitations]) -> str:
    """The text in which each BY proof has only the needed citations; comments inside them are kept."""
    editor, edits = ModuleEditor(source.text), list[Edit]()
    for one in needed:
        facts = (fact for i, fact in enumerate(one.node.facts) if i not in one.facts)
        definitions = (name for i, name in enumerate(one.node.defs) if i not in one.defs)
        if one.unused:
            edits += editor.uncite(one.node, {*map(id, facts), *map(id, definitions)})
    return editor.apply(edits)
