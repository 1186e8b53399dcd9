"""Check theorems, proofs and steps for vacuity, with ``vacuity.consistency`` and ``session.vacuity``."""

from collections.abc import Container, Iterator, Sequence
from functools import cache, partial
from typing import TYPE_CHECKING, Final

from msgspec import Struct

from tlaverify.check.audit.citations import LINK
from tlaverify.check.audit.dependencies import Dependencies, DependencyGraph
from tlaverify.check.session.outcome.results import TheoremRun
from tlaverify.check.session.selection.cited import Assumed, in_citation_order
from tlaverify.check.session.vacuity.consistency import (
    CONTRADICTORY,
    UNDECIDED,
    VACUOUS,
    Consistency,
    ask_quickly,
    check_consistency,
    contradiction,
    contradictory_core,
    fact_label,
)
from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.kernel.premise import HAS_EXAMPLE, PremiseFindings, merge_findings
from tlaverify.kernel.sequent import Cited, Hypothesis, Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term, is_builtin
from tlaverify.obligations.step_outline import theorem_id
from tlaverify.solvers.schedule.record import position_of
lazy from tlaverify.check.session.caching import Caches
lazy from tlaverify.check.session.selection.project import SelectedModule, SelectedTheorem
lazy from tlaverify.check.session.vacuity.check import Vacuity, VacuityCheck
lazy from tlaverify.check.session.vacuity.satisfiable import satisfiable_theorems
lazy from tlaverify.explain.vacuity.assumptions import depends_on_choice
lazy from tlaverify.explain.vacuity.contradiction import (
    context_of_module,
    context_of_step,
    context_of_theorem,
    list_antecedents,
    with_false_body,
)
lazy from tlaverify.language.semantics.program import with_assumptions
lazy from tlaverify.language.semantics.scope import FactEntry
lazy from tlaverify.language.syntax.ast import Steps
lazy from tlaverify.models.evaluate.evaluate import Interpretation, truth
lazy from tlaverify.models.modelcheck.machine_closure import may_need_fairness
lazy from tlaverify.models.systems.premises import read_premises
lazy from tlaverify.obligations.generate import ProofContext
lazy from tlaverify.solvers.schedule.module_cache import ModuleCache
lazy from tlaverify.solvers.schedule.options import Options
lazy from tlaverify.solvers.schedule.result import Result
lazy from tlaverify.solvers.schedule.worker_pool import WorkerPool

if TYPE_CHECKING:
    from tlaverify.language.semantics.program import ModuleInfo, TheoremUnit
    from tlaverify.models.systems.system import TransitionSystem

CODES: Final = (CONTRADICTORY, VACUOUS, UNDECIDED, "idle-action")
"""The codes of the diagnostics that a run adds to the verdicts."""
_CACHE_KIND: Final = "contradictions"
_MAX_STEPS: Final = 1_000


def with_consistency(
    batch: Sequence[SelectedModule],
    assumed: Assumed,
    results: Sequence[Result],
    options: Options,
    pool: WorkerPool | None,
    caches: Caches | None = None,
) -> list[SelectedModule]:
    """The modules, with the premises that make their theorems vacuous, and diagnostics about them.

    There is also a diagnostic for each theorem whose assumptions could not be decided.
    assumed  what each theorem rests on, also through the theorems that it cites.
    results  the results of the run: the harder the proofs, the longer the search for a contradiction.
    caches   earlier answers, which are not computed again.
    """
    memory = None if caches is None or options.recheck else caches.modules
    # Only a context without a cached result needs the dependencies, and most runs have none.
    dependencies = cache(partial(_dependencies, batch, results))
    out = []
    for module in batch:
        contexts = {} if module.info is None else dict(_contexts(module, assumed))
        module = replace(module, searched=assumed[module.path])
        consistency = _cached_results(module, [*contexts.values()], memory)
        asked = [c for c in contexts.values() if c.id not in consistency]
        computed: dict[str, Consistency] = {}
        if asked:  # a context needs no search if an example satisfies it
            unknown = {name: c for name, c in contexts.items() if c.id not in consistency}
            satisfied = satisfiable_theorems(module, unknown, dependencies(), options, pool)
            computed = {unknown[name].id: Consistency() for name in satisfied}
        if left := [c for c in asked if c.id not in computed]:  # a cached run must not import the solvers
            computed |= check_consistency(left, options, pool)
        if memory is not None and asked:
            lasting = [c for c in asked if computed[c.id].reproducible]
            stored = [(c, [_fact_indices(c, computed[c.id]), computed[c.id].cut_short]) for c in lasting]
            memory.remember(_CACHE_KIND, module.path, stored)
        consistency |= computed
        problems = {
            **module.notes,
            **{name: _diagnostic(c, consistency[c.id]) for name, c in contexts.items()},
        }
        notes = {t.outline.id: note for t in module.known if (note := problems.get(t.outline.id))}
        absurd = {
            name: _cite_facts(c, consistency[c.id].contradictory)
            for name, c in contexts.items()
            if consistency[c.id].contradictory
        }
        said = dict(notes)
        findings = {**module.premises}
        if module.info is not None:
            findings |= {t.outline.id: HAS_EXAMPLE for t in module.known}
            findings |= dict.fromkeys(
                notes, PremiseFindings(doubts=("no example of its assumptions was found",))
            )
        for name, facts in absurd.items():
            findings[name] = PremiseFindings(
                (f"{' and '.join(f.name for f in facts)} cannot hold",), doubts=()
            )
        for name, premises, found in _check_premises(module, assumed, results, options, pool, skipped=absurd):
            is_doubted = found.facts and not found.is_evidence
            if is_doubted and _proves_falsehood(module, name, results) and not dependencies()[name].open:
                found = replace(found, code=CONTRADICTORY)
            said[name] = premises.describe(found)
            findings[name] = merge_findings([findings[name], found.as_findings()])
            if found.is_evidence:
                absurd[name] = premises.blame(found)
        # Whoever only cites a theorem needs no note that nothing is known of its assumptions.
        diagnostics = dict.fromkeys(d for d in said.values() if module.theorems or d.severity == "error")
        out.append(
            replace(
                module,
                warnings=(*module.warnings, *diagnostics),
                contradictions=absurd,
                premises=findings,
                notes=notes,
            )
        )
    return out


class _Premises(Struct, frozen=True):
    """What a theorem takes from its module.  The first three are the arguments of ``VacuityCheck.check``."""

    assumptions: Obligation | None
    system: TransitionSystem | None
    needs_fairness: bool
    module: ModuleInfo
    theorem: TheoremUnit

    def describe(self, found: Vacuity) -> Diagnostic:
        if found.code == CONTRADICTORY:
            return found.describe(self.theorem.id, self.theorem.place)
        # Many theorems share a specification and the assumptions, and then also the diagnostic.
        if self.system is None or found.facts:
            said = found.describe(self.module.name, self.theorem.place)
        else:
            said = found.describe(self.system.name, self.system.place)
        return said if found.is_evidence else replace(said, severity="note")

    def blame(self, found: Vacuity) -> tuple[Cited, ...]:
        """The assumptions or the specification, as reports name them."""
        if self.assumptions is not None and found.facts:
            cited = _cite_facts(self.assumptions, found.facts)
            return cited if found.code == CONTRADICTORY else tuple(replace(c, kind=VACUOUS) for c in cited)
        assert self.system is not None
        return (
            Cited(self.system.name, VACUOUS, f"{self.module.name}!{self.system.name}", self.system.place),
        )


def _read_premises(
    module: ModuleInfo,
    theorem: TheoremUnit,
    assumed: Sequence[FactEntry],
    systems: dict[Term, TransitionSystem],
) -> _Premises:
    """systems: those that other theorems have, by their formulas.  Their small instances are cached."""
    assumptions = context_of_module(theorem, f"{module.name}!{theorem.id}", assumed)
    stated, goal = list_antecedents(theorem.statement, module.definitions)
    system = None if is_builtin(goal, "FALSE") else read_premises(module, stated, theorem.place)
    if system is None:
        return _Premises(assumptions, None, False, module, theorem)
    system = systems.setdefault(system.specification, system)
    return _Premises(assumptions, system, may_need_fairness([goal], system), module, theorem)


def _check_premises(
    module: SelectedModule,
    assumed: Assumed,
    results: Sequence[Result],
    options: Options,
    pool: WorkerPool | None,
    *,
    skipped: Container[str],
) -> Iterator[tuple[str, _Premises, Vacuity]]:
    """Each theorem with a proof that is or may be vacuous.  A cached module was checked when it was read."""
    if module.info is None:
        return
    units, rests_on = _theorems(module), _list_assumptions(module, assumed)
    systems: dict[Term, TransitionSystem] = {}
    theorems = [t for t in module.known if t.outline.id in units and t.outline.id not in t.omitted]
    premises = {
        name: _read_premises(*units[name], rests_on[name], systems)
        for name in (t.outline.id for t in theorems)
        if name not in skipped
    }
    if not any(own.assumptions or own.system for own in premises.values()):
        return
    ids = {name for theorem in theorems for name in theorem.ids}
    vacuity = VacuityCheck(
        options, pool, max((r.work for r in results if r.proved and r.id in ids), default=0)
    )
    # An example for many assumptions serves for fewer, and any specification can supply it.
    for name in sorted(premises, key=lambda name: -len(rests_on[name])):
        own = premises[name]
        if own.assumptions is not None and own.system is None and systems:
            vacuity.check_assumptions(own.assumptions, next(iter(systems.values())))
        if found := vacuity.check(own.assumptions, own.system, own.needs_fairness):
            yield name, own, found


def _proves_falsehood(module: SelectedModule, name: str, results: Sequence[Result]) -> bool:
    """Whether the theorem is proved, and false by itself like ``1 = 2``."""
    owner, theorem = _theorems(module)[name]
    statement = theorem.statement
    if not isinstance(statement, Term) or depends_on_choice([statement], owner.definitions):
        return False
    if truth(statement, Interpretation({}, definitions=owner.definitions, steps=_MAX_STEPS)) is not False:
        return False
    proved = {result.id for result in results if result.proved}
    return any(t.outline.id == name and not t.left_out and proved.issuperset(t.ids) for t in module.known)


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
    consistency = _cached_results(module, [*contexts.values()], memory)
    return {
        name: _cite_facts(c, consistency[c.id].contradictory)
        for name, c in contexts.items()
        if c.id in consistency and consistency[c.id].contradictory
    }


def consistency_of_proof(
    proved: ProofContext,
    obligations: Sequence[Obligation],
    results: Sequence[Result],
    options: Options,
    pool: WorkerPool | None,
) -> tuple[tuple[Hypothesis, ...], Diagnostic | None]:
    """Check one completely proved proof.  Returns the facts that make it vacuous, and an error or a note.

    obligations  the proof's obligations; ``results`` are their results.

    The theorem's other steps and the cited proofs are not read, so they count as using all assumptions in
    scope.
    """
    from tlaverify.language.semantics.program import TheoremUnit

    info, theorem = proved.module, proved.unit
    assert isinstance(theorem, TheoremUnit)
    in_scope = next(facts for unit, facts in with_assumptions(info) if unit is theorem)
    cites_theorem = any(cited.kind == "theorem" for o in obligations for cited in o.rests_on)
    has_other_steps = isinstance(theorem.node.proof, Steps)
    inherited = [fact for fact in in_scope if (cites_theorem or has_other_steps) and not fact.library]
    context = context_of_theorem(theorem, f"{info.name}!{theorem.id}", obligations, inherited)
    said = None
    if context is not None:
        consistency = check_consistency([context], options, pool)[context.id]
        said = _diagnostic(context, consistency)
        if consistency.contradictory:
            return consistency.contradictory, said
    cited = {fact.place for o in obligations for fact in o.rests_on}
    premises = _read_premises(info, theorem, inherited or [f for f in in_scope if f.place in cited], {})
    vacuity = VacuityCheck(options, pool, max((r.work for r in results), default=0.0))
    found = vacuity.check(premises.assumptions, premises.system, premises.needs_fairness)
    if found is None:
        return (), said
    return found.facts if found.is_evidence else (), premises.describe(found)


def _cached_results(
    module: SelectedModule, contexts: Sequence[Obligation], memory: ModuleCache | None
) -> dict[str, Consistency]:
    """Look up the cached results for these contexts, by id."""
    if memory is None or not contexts:
        return {}
    out = {}
    for context, stored in zip(contexts, memory.recall(_CACHE_KIND, module.path, contexts), strict=True):
        match stored:
            case [[*core], str(cut_short)]:
                absurd = tuple(h for n, h in enumerate(context.hypotheses) if n in core)
                out[context.id] = Consistency(absurd, cut_short)
    return out


def _fact_indices(context: Obligation, consistency: Consistency) -> list[int]:
    """Encode the contradictory facts as indices into the context's hypotheses, for the cache."""
    return [n for n, h in enumerate(context.hypotheses) if h in consistency.contradictory]


def _cite_facts(context: Obligation, facts: Sequence[Hypothesis]) -> tuple[Cited, ...]:
    """Facts of the context, as reports name them."""
    known = {r.place: r for r in context.rests_on}
    theorem = context.id.removesuffix("/context")
    return tuple(
        (h.place and known.get(h.place)) or Cited(fact_label(h), "assume", theorem, h.place or context.place)
        for h in facts
    )


def contradictory_steps(
    module: SelectedModule, obligations: Sequence[Obligation], options: Options, pool: WorkerPool | None
) -> dict[str, Diagnostic]:
    """Find the obligations whose facts are contradictory even without local assumptions such as a CASE.

    Returns a diagnostic that names these facts, keyed by obligation id.
    """
    units = _theorems(module)
    contexts = {}
    for obligation in obligations:
        found = units.get(theorem_id(obligation.step))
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
    found = _theorems(module).get(theorem_id(obligation.step))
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


def _list_assumptions(module: SelectedModule, assumed: Assumed) -> dict[str, list[FactEntry]]:
    """By a theorem's id, the ASSUMEs and AXIOMs in its scope that it rests on."""
    tops = () if module.info is None else module.info.citation_order
    in_scope = {unit: facts for top in tops for unit, facts in with_assumptions(top)}
    digests, used = module.meanings.assumptions, assumed[module.path]
    return {
        name: [fact for fact in in_scope[unit] if digests.get(position_of(fact.place)) in used.get(name, ())]
        for name, (_, unit) in _theorems(module).items()
    }


def _contexts(module: SelectedModule, assumed: Assumed) -> Iterator[tuple[str, Obligation]]:
    """Each theorem's id with the context of its assumptions, if it has some that need a search."""
    units, rests_on = _theorems(module), _list_assumptions(module, assumed)
    for theorem in module.known:
        name = theorem.outline.id
        if name not in units or module.searched.get(name) == assumed[module.path].get(name, frozenset()):
            continue
        # A link has the contradictions of the proof that it leads to.
        obligations = [o for o in _obligations(module, theorem) if o.kind != LINK]
        if context := context_of_theorem(units[name][1], name, obligations, rests_on[name]):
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
    if consistency.cut_short:
        return Diagnostic(
            UNDECIDED,
            f"it is not known whether the assumptions of {name} contradict one another",
            (place,),
            severity="note",
            notes=(f"the search was cut short: {consistency.cut_short}",),
        )
    return None
