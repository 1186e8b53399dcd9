"""Check the assumptions of theorems, proofs and steps for contradictions (see ``session.consistency``)."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache, partial
from typing import TYPE_CHECKING, Final

from tlaverify.check.audit.citations import LINK
from tlaverify.check.audit.dependencies import Dependencies, DependencyGraph
from tlaverify.check.session.cited import Assumed, in_citation_order
from tlaverify.check.session.consistency import (
    CONTRADICTORY,
    UNDECIDED,
    Consistency,
    ask_quickly,
    check_consistency,
    contradiction,
    contradiction_budget_share,
    contradictory_core,
    fact_label,
    possibly_vacuous,
)
from tlaverify.check.session.results import TheoremRun
from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.kernel.mentions import reached_subterms
from tlaverify.solvers.schedule.record import position_of

if TYPE_CHECKING:
    from tlaverify.check.session.caching import Caches
    from tlaverify.check.session.project import SelectedModule, SelectedTheorem
    from tlaverify.kernel.sequent import Cited, Obligation
    from tlaverify.language.semantics.program import ModuleInfo, TheoremUnit
    from tlaverify.solvers.schedule.module_cache import ModuleCache
    from tlaverify.solvers.schedule.options import Options
    from tlaverify.solvers.schedule.result import Result
    from tlaverify.solvers.schedule.worker_pool import WorkerPool

CODES: Final = (CONTRADICTORY, UNDECIDED, "idle-action")
"""The codes of the diagnostics that a run adds to the verdicts."""
_CACHE_KIND: Final = "grounds"
_MAX_STEPS: Final = 1_000


def with_consistency(
    batch: Sequence[SelectedModule],
    assumed: Assumed,
    results: Sequence[Result],
    options: Options,
    pool: WorkerPool | None,
    caches: Caches | None = None,
) -> list[SelectedModule]:
    """The modules, with the contradictory assumptions of their theorems, and diagnostics about them.

    There is also a diagnostic for each theorem whose assumptions could not be decided.
    assumed  what each theorem rests on, also through the theorems that it cites.
    results  the results of the run: the harder the proofs, the longer the search for a contradiction.
    caches   earlier answers, which are not computed again.
    """
    work = {r.id: r.work for r in results if r.proved}
    memory = None if caches is None or options.recheck else caches.modules
    # Only a context without a cached result needs the dependencies, and most runs have none.
    dependencies = cache(partial(_dependencies, batch, results))
    out = []
    for module in batch:
        contexts = {} if module.info is None else dict(_contexts(module, assumed))
        module = replace(module, searched=assumed[module.path])
        if not contexts and not module.notes:
            out.append(module)
            continue
        hardest = {
            contexts[t.outline.id].id: max((work.get(name, 0.0) for name in t.ids), default=0.0)
            for t in module.known
            if t.outline.id in contexts
        }
        depths = {name: contradiction_budget_share(most, options) for name, most in hardest.items()}
        consistency = _cached_results(module, [*contexts.values()], memory, depths)
        asked = [c for c in contexts.values() if c.id not in consistency]
        computed = _satisfied(module, asked, dependencies(), options, pool) if asked else {}
        computed |= check_consistency([c for c in asked if c.id not in computed], options, pool, hardest)
        if memory is not None and asked:
            lasting = [c for c in asked if computed[c.id].reproducible]
            stored = [
                (c, [*_fact_indices(c, computed[c.id]), depths[c.id], computed[c.id].cut_short])
                for c in lasting
            ]
            memory.remember(_CACHE_KIND, module.path, stored)
        consistency |= computed
        for name, context in contexts.items():
            undecided = consistency[context.id].undecided
            if undecided and _proves_falsehood(module, name, results) and not dependencies()[name].open:
                consistency[context.id] = Consistency(undecided)
        problems = {
            **module.notes,
            **{name: _diagnostic(c, consistency[c.id]) for name, c in contexts.items()},
        }
        notes = {t.outline.id: note for t in module.known if (note := problems.get(t.outline.id))}
        # Whoever only cites a theorem needs no note that nothing is known of its assumptions.
        diagnostics = dict.fromkeys(d for d in notes.values() if module.theorems or d.severity == "error")
        absurd = {
            name: _name_contradictory_facts(c, consistency[c.id])
            for name, c in contexts.items()
            if consistency[c.id].contradictory
        }
        out.append(
            replace(module, warnings=(*module.warnings, *diagnostics), contradictions=absurd, notes=notes)
        )
    return out


def _proves_falsehood(module: SelectedModule, name: str, results: Sequence[Result]) -> bool:
    """Whether the theorem is proved, and false by itself like ``1 = 2``."""
    from tlaverify.kernel.term import Bind, Binder, Term
    from tlaverify.models.evaluate.evaluate import Interpretation, truth

    owner, theorem = _theorems(module)[name]
    statement = theorem.statement
    if not isinstance(statement, Term):
        return False
    parts = reached_subterms([statement], owner.definitions)
    if any(isinstance(part, Bind) and part.binder is Binder.CHOOSE for part in parts):
        return False  # an ASSUME may say what is chosen
    if truth(statement, Interpretation({}, definitions=owner.definitions, steps=_MAX_STEPS)) is not False:
        return False
    proved = {result.id for result in results if result.proved}
    return any(t.outline.id == name and not t.left_out and proved.issuperset(t.ids) for t in module.known)


def _satisfied(
    module: SelectedModule,
    contexts: Sequence[Obligation],
    dependencies: Mapping[str, Dependencies],
    options: Options,
    pool: WorkerPool | None,
) -> dict[str, Consistency]:
    """The results, by id, of the contexts that need no search because an example satisfies them."""
    from tlaverify.check.session.satisfiable import satisfiable_theorems

    by_theorem = {context.id.removesuffix("/context"): context for context in contexts}
    satisfied = satisfiable_theorems(module, by_theorem, dependencies, options, pool)
    return {by_theorem[name].id: Consistency() for name in satisfied}


def _dependencies(batch: Sequence[SelectedModule], results: Sequence[Result]) -> dict[str, Dependencies]:
    """What each theorem rests on, by id.  A theorem that lacks a result is left out, and so is unchecked."""
    by_id = {result.id: result for result in results}
    graph, found = DependencyGraph(), {}
    for module, theorem in in_citation_order(batch):
        if all(name in by_id for name in theorem.ids):
            run = TheoremRun(theorem.outline, tuple(by_id[name] for name in theorem.ids), theorem.left_out)
            found[theorem.outline.id] = graph.add(run, module.meanings)
    return found


def known_contradictions(
    module: SelectedModule, assumed: Assumed, memory: ModuleCache
) -> dict[str, tuple[Cited, ...]]:
    """Return the cached results of ``with_consistency``. No solver is called."""
    contexts = dict(_contexts(module, assumed))
    consistency = _cached_results(module, [*contexts.values()], memory, {})
    return {
        name: _name_contradictory_facts(c, consistency[c.id])
        for name, c in contexts.items()
        if c.id in consistency and consistency[c.id].contradictory
    }


def consistency_of_proof(
    info: ModuleInfo,
    theorem: TheoremUnit,
    obligations: Sequence[Obligation],
    results: Sequence[Result],
    options: Options,
    pool: WorkerPool | None,
) -> tuple[Consistency, Diagnostic | None]:
    """Check the assumptions of one completely proved proof; the diagnostic reports a problem.

    obligations  the proof's obligations; ``results`` are their results.

    The theorem's other steps and the cited proofs are not read, so they count as using all assumptions in
    scope.
    """
    from tlaverify.explain.vacuity.contradiction import context_of_theorem
    from tlaverify.language.semantics.program import with_assumptions
    from tlaverify.language.syntax.ast import Steps

    in_scope = next(facts for unit, facts in with_assumptions(info) if unit is theorem)
    cites_theorem = any(cited.kind == "theorem" for o in obligations for cited in o.rests_on)
    has_other_steps = isinstance(theorem.node.proof, Steps)
    inherited = [fact for fact in in_scope if (cites_theorem or has_other_steps) and not fact.library]
    context = context_of_theorem(theorem, f"{info.name}!{theorem.id}", obligations, inherited)
    if context is None:
        return Consistency(), None
    work = {context.id: max((r.work for r in results), default=0.0)}
    consistency = check_consistency([context], options, pool, work)[context.id]
    return consistency, _diagnostic(context, consistency)


def _cached_results(
    module: SelectedModule,
    contexts: Sequence[Obligation],
    memory: ModuleCache | None,
    depths: Mapping[str, float],
) -> dict[str, Consistency]:
    """Look up the cached results for these contexts, by id.

    depths  the budget share that each context needs.  An undecided result of a shorter search is ignored.
    """
    if memory is None or not contexts:
        return {}
    out = {}
    for context, stored in zip(contexts, memory.recall(_CACHE_KIND, module.path, contexts), strict=True):
        match stored:
            case [[*core], [*undecided], float(depth), str(cut_short)] if (
                not undecided or depth >= depths.get(context.id, 0.0)
            ):
                facts = tuple(enumerate(context.hypotheses))
                absurd, open_ = (tuple(h for n, h in facts if n in chosen) for chosen in (core, undecided))
                out[context.id] = Consistency(absurd, open_, cut_short)
    return out


def _fact_indices(context: Obligation, consistency: Consistency) -> list[list[int]]:
    """Encode the facts as indices into the context's hypotheses, for the cache."""
    return [
        [n for n, h in enumerate(context.hypotheses) if h in facts]
        for facts in (consistency.contradictory, consistency.undecided)
    ]


def _name_contradictory_facts(context: Obligation, consistency: Consistency) -> tuple[Cited, ...]:
    """The contradictory facts, as reports name them."""
    from tlaverify.kernel.sequent import Cited

    known = {r.place: r for r in context.rests_on}
    theorem = context.id.removesuffix("/context")
    return tuple(
        (h.place and known.get(h.place)) or Cited(fact_label(h), "assume", theorem, h.place or context.place)
        for h in consistency.contradictory
    )


def contradictory_steps(
    module: SelectedModule, obligations: Sequence[Obligation], options: Options, pool: WorkerPool | None
) -> dict[str, Diagnostic]:
    """Find the obligations whose facts are contradictory even without local assumptions such as a CASE.

    Returns a diagnostic that names these facts, keyed by obligation id.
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
        for name, context in contexts.items()
        if results[context.id].proved
    }


def proves_anything(
    module: SelectedModule, obligation: Obligation, options: Options, pool: WorkerPool | None
) -> bool:
    """Whether the obligation's facts, without local assumptions, would prove any goal of the same form.

    They would if they are contradictory, or if they imply that the goal quantifies over nothing.
    """
    from tlaverify.explain.vacuity.contradiction import context_of_step, with_false_body

    found = _theorems(module).get("!".join(obligation.step.split("!")[:2]))
    context = None if found is None else context_of_step(found[1], obligation)
    if context is None:
        return False
    other = replace(context, id=f"{context.id}/anything", goal=with_false_body(obligation.goal))
    results = ask_quickly([context, other], options, pool)
    return any(result.proved for result in results.values())


def _theorems(module: SelectedModule) -> dict[str, tuple[ModuleInfo, TheoremUnit]]:
    """The theorems in the module's file with their modules, by id."""
    owners = () if module.info is None else module.info.in_file
    return {f"{owner.name}!{unit.id}": (owner, unit) for owner in owners for unit in owner.theorems}


def _contexts(module: SelectedModule, assumed: Assumed) -> Iterator[tuple[str, Obligation]]:
    """Each theorem's id with the context of its assumptions, if it has some that need a search."""
    from tlaverify.explain.vacuity.contradiction import context_of_theorem
    from tlaverify.language.semantics.program import with_assumptions

    units = _theorems(module)
    tops = () if module.info is None else module.info.citation_order
    in_scope = {unit: facts for top in tops for unit, facts in with_assumptions(top)}
    digests = module.meanings.assumptions
    for theorem in module.known:
        name = theorem.outline.id
        used = assumed[module.path].get(name, frozenset())
        if name not in units or module.searched.get(name) == used:
            continue
        _, unit = units[name]
        facts = [fact for fact in in_scope[unit] if digests.get(position_of(fact.place)) in used]
        # A link has the contradictions of the proof that it leads to.
        obligations = [o for o in _obligations(module, theorem) if o.kind != LINK]
        if context := context_of_theorem(unit, name, obligations, facts):
            yield name, context


def _obligations(module: SelectedModule, theorem: SelectedTheorem) -> Sequence[Obligation]:
    """The theorem's obligations, even if its results are already known."""
    if theorem.obligations or module.snapshot is None or not theorem.results:
        return theorem.obligations
    return module.snapshot.obligations(theorem.outline.id)


def _diagnostic(context: Obligation, consistency: Consistency) -> Diagnostic | None:
    name = context.id.removesuffix("/context").partition("!")[2]
    place = Annotation(context.place)
    if consistency.contradictory:
        return contradiction(name, place, consistency.contradictory)
    if consistency.undecided:
        return replace(possibly_vacuous(place, consistency.undecided), severity="note")
    if consistency.cut_short:
        return Diagnostic(
            UNDECIDED,
            f"it is not known whether the assumptions of {name} contradict one another",
            (place,),
            severity="note",
            notes=(f"the search was cut short: {consistency.cut_short}",),
        )
    return None
