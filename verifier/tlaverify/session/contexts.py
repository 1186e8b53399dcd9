"""Check the assumptions of theorems, proofs and steps for contradictions (see ``session.grounds``)."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache
from typing import TYPE_CHECKING, Final

from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.session.grounds import (
    CONTRADICTORY,
    UNDECIDED,
    Grounds,
    ask_quickly,
    called,
    contradiction,
    contradictory_core,
    find_grounds,
    nothing_satisfies,
    search_depth,
)

if TYPE_CHECKING:
    from tlaverify.kernel.sequent import Cited, Obligation
    from tlaverify.schedule.module_cache import ModuleCache
    from tlaverify.schedule.options import Options
    from tlaverify.schedule.result import Result
    from tlaverify.schedule.worker_pool import WorkerPool
    from tlaverify.semantics.program import ModuleInfo, TheoremUnit
    from tlaverify.session.caching import Caches
    from tlaverify.session.project import SelectedModule, SelectedTheorem

CODES: Final = (CONTRADICTORY, UNDECIDED, "idle-action")
"""The codes of the diagnostics that a run adds to the verdicts."""
_MEMORY: Final = "grounds"


def with_grounds(
    batch: Sequence[SelectedModule], results: Sequence[Result], options: Options, pool: WorkerPool | None,
    caches: Caches | None = None,
) -> list[SelectedModule]:
    """The modules, with the contradictory assumptions of their theorems, and diagnostics about them.

    There is also a diagnostic for each theorem whose assumptions could not be decided.
    results  the results of the run: the harder the proofs, the longer the search for a contradiction.
    caches   earlier answers, which are not computed again.
    """
    work = {r.id: r.work for r in results}
    memory = None if caches is None or options.recheck else caches.modules
    out = []
    for module in batch:
        contexts = {} if module.info is None else dict(_contexts(module))
        if not contexts:
            out.append(module)
            continue
        hardest = {
            contexts[t.outline.id].id: max((work.get(name, 0.0) for name in t.ids), default=0.0)
            for t in module.known if t.outline.id in contexts
        }
        depths = {name: search_depth(most, options) for name, most in hardest.items()}
        grounds = _remembered(module, [*contexts.values()], memory, depths)
        asked = [c for c in contexts.values() if c.id not in grounds]
        computed = find_grounds(asked, options, pool, hardest)
        if memory is not None and asked:
            lasting = [c for c in asked if not computed[c.id].cut_short]
            stored = [(c, [*_plain(c, computed[c.id]), depths[c.id]]) for c in lasting]
            memory.remember(_MEMORY, module.path, stored)
        grounds |= computed
        problems = (_diagnostic(c, grounds[c.id]) for c in contexts.values())
        diagnostics = dict.fromkeys(d for d in problems if d is not None)
        absurd = {
            name: _cited(c, grounds[c.id]) for name, c in contexts.items() if grounds[c.id].contradictory
        }
        out.append(replace(module, warnings=(*module.warnings, *diagnostics), contradictions=absurd))
    return out


def known_contradictions(module: SelectedModule, memory: ModuleCache) -> dict[str, tuple[Cited, ...]]:
    """The stored results of ``with_grounds``, as in the module's ``contradictions``.  No solver is called."""
    contexts = dict(_contexts(module))
    grounds = _remembered(module, [*contexts.values()], memory, {})
    return {
        name: _cited(c, grounds[c.id]) for name, c in contexts.items()
        if c.id in grounds and grounds[c.id].contradictory
    }


def grounds_of_proof(
    info: ModuleInfo, theorem: TheoremUnit, obligations: Sequence[Obligation], results: Sequence[Result],
    options: Options, pool: WorkerPool | None,
) -> tuple[Grounds, Diagnostic | None]:
    """Check the assumptions of one completely proved proof; the diagnostic reports a problem.

    obligations  the proof's obligations; ``results`` are their results.
    """
    from tlaverify.explain.vacuity.contradiction import context_of_theorem

    context = context_of_theorem(theorem, f"{info.name}!{theorem.id}", obligations, _assumed(info))
    if context is None:
        return Grounds(), None
    work = {context.id: max((r.work for r in results), default=0.0)}
    grounds = find_grounds([context], options, pool, work)[context.id]
    return grounds, _diagnostic(context, grounds)


def _remembered(
    module: SelectedModule, contexts: Sequence[Obligation], memory: ModuleCache | None,
    depths: Mapping[str, float],
) -> dict[str, Grounds]:
    """The stored results of an earlier run for these contexts, by id.

    depths  the ``search_depth`` that each context needs.  An undecided result of a shorter search is ignored.
    """
    if memory is None or not contexts:
        return {}
    out = {}
    for context, stored in zip(contexts, memory.recall(_MEMORY, module.path, contexts), strict=True):
        match stored:
            case [[*core], [*unmet], float(depth)] if not unmet or depth >= depths.get(context.id, 0.0):
                facts = tuple(enumerate(context.hypotheses))
                absurd, open_ = (tuple(h for n, h in facts if n in chosen) for chosen in (core, unmet))
                out[context.id] = Grounds(absurd, open_)
    return out


def _plain(context: Obligation, grounds: Grounds) -> list[list[int]]:
    """The facts as indices into the context's hypotheses, for the cache."""
    return [
        [n for n, h in enumerate(context.hypotheses) if h in facts]
        for facts in (grounds.contradictory, grounds.unmet)
    ]


def _cited(context: Obligation, grounds: Grounds) -> tuple[Cited, ...]:
    """The contradictory facts, as reports name them."""
    from tlaverify.kernel.sequent import Cited

    known = {r.name: r for r in context.rests_on}
    theorem = context.id.removesuffix("/context")
    return tuple(
        known.get(h.name) or Cited(called(h), "assume", theorem, h.place or context.place)
        for h in grounds.contradictory
    )


def contradictory_steps(
    module: SelectedModule, obligations: Sequence[Obligation], options: Options, pool: WorkerPool | None
) -> dict[str, Diagnostic]:
    """The obligations whose facts, without the assumptions of the argument, are contradictory.

    Returns the diagnostics that name these facts, by the ids of the obligations.
    """
    from tlaverify.explain.vacuity.contradiction import context_of_step

    units = _theorems(module)
    contexts = {}
    for obligation in obligations:
        found = units.get("!".join(obligation.step.split("!")[:2]))
        context = None if found is None else context_of_step(found[1], obligation)
        if context is not None:
            contexts[obligation.id] = context
    results = ask_quickly(list(contexts.values()), options, pool)
    return {
        name: contradiction(name, Annotation(context.place), contradictory_core(context, options, pool))
        for name, context in contexts.items() if results[context.id].proved
    }


def proves_anything(
    module: SelectedModule, obligation: Obligation, options: Options, pool: WorkerPool | None
) -> bool:
    """Whether the obligation's facts, without the assumptions of the argument, prove every goal of its form.

    They do if they are contradictory, or if they imply that the goal's subject does not exist.
    """
    from tlaverify.explain.vacuity.contradiction import context_of_step, of_anything

    found = _theorems(module).get("!".join(obligation.step.split("!")[:2]))
    context = None if found is None else context_of_step(found[1], obligation)
    if context is None:
        return False
    other = replace(context, id=f"{context.id}/anything", goal=of_anything(obligation.goal))
    results = ask_quickly([context, other], options, pool)
    return any(result.proved for result in results.values())


def _theorems(module: SelectedModule) -> dict[str, tuple[ModuleInfo, TheoremUnit]]:
    """The theorems in the module's file with their modules, by id."""
    owners = () if module.info is None else module.info.in_file
    return {f"{owner.name}!{unit.id}": (owner, unit) for owner in owners for unit in owner.theorems}


def _contexts(module: SelectedModule) -> Iterator[tuple[str, Obligation]]:
    """Each theorem's id with the context of its assumptions; theorems without assumptions are skipped."""
    from tlaverify.explain.vacuity.contradiction import context_of_theorem

    units = _theorems(module)
    assumed = cache(_assumed)
    for theorem in module.known:
        if theorem.outline.id in units:
            owner, unit = units[theorem.outline.id]
            made = _obligations(module, theorem)
            context = context_of_theorem(unit, theorem.outline.id, made, assumed(owner))
            if context is not None:
                yield theorem.outline.id, context


def _assumed(info: ModuleInfo) -> set[str]:
    """The names of the ASSUMEs and AXIOMs in scope."""
    from tlaverify.semantics.scope import FactEntry

    return {e.name for e in info.scope.names.values() if isinstance(e, FactEntry) and e.assumed}


def _obligations(module: SelectedModule, theorem: SelectedTheorem) -> Sequence[Obligation]:
    """The theorem's obligations, even if its results are already known."""
    if theorem.obligations or module.snapshot is None or not theorem.results:
        return theorem.obligations
    return module.snapshot.obligations(theorem.outline.id)


def _diagnostic(context: Obligation, grounds: Grounds) -> Diagnostic | None:
    name = context.id.removesuffix("/context").partition("!")[2]
    place = Annotation(context.place)
    if grounds.contradictory:
        return contradiction(name, place, grounds.contradictory)
    if grounds.unmet:
        return replace(nothing_satisfies(place, grounds.unmet), severity="note")
    if grounds.cut_short:
        return Diagnostic(
            UNDECIDED, f"it is not known whether the assumptions of {name} contradict one another",
            (place,), severity="note", notes=(f"the search was cut short: {grounds.cut_short}",),
        )
    return None
