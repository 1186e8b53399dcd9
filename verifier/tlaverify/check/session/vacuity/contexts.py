"""Check written proofs for vacuity: first the facts of each proof, and then each theorem's premise."""

from collections.abc import Collection, Mapping, Sequence
from functools import cached_property
from typing import Final

from msgspec import Struct

from tlaverify.check.audit.citations import LINK
from tlaverify.check.audit.dependencies import Dependencies, DependencyGraph
from tlaverify.check.session.outcome.results import TheoremRun
from tlaverify.check.session.selection.cited import Assumed, in_citation_order
from tlaverify.check.session.vacuity.consistency import (
    CONTRADICTORY,
    UNDECIDED,
    Consistency,
    check_consistency,
    cite_facts,
)
from tlaverify.check.session.vacuity.lemmas import (
    is_cited_in_text,
    is_proved,
    list_lemmas,
    select_cited_by_unchecked,
)
from tlaverify.check.session.vacuity.memory import (
    ExaminedPremise,
    digest_premises,
    recall_premises,
    remember_premises,
)
from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.kernel.premise import HAS_EXAMPLE
from tlaverify.kernel.sequent import Hypothesis, Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term
from tlaverify.solvers.schedule.record import position_of
lazy from tlaverify.check.session.selection.project import SelectedModule
lazy from tlaverify.check.session.vacuity.finding import Vacuity, summarise
lazy from tlaverify.check.session.vacuity.satisfiable import satisfiable_theorems
lazy from tlaverify.check.session.vacuity.theorems import (
    Objection,
    examine_premises,
    list_theorems,
    read_premise,
)
lazy from tlaverify.explain.vacuity.assumptions import depends_on_choice
lazy from tlaverify.explain.vacuity.contradiction import context_of_theorem
lazy from tlaverify.language.semantics.program import TheoremUnit, with_assumptions
lazy from tlaverify.language.semantics.scope import FactEntry
lazy from tlaverify.language.syntax.ast import Steps
lazy from tlaverify.models.evaluate.evaluate import Interpretation, truth
lazy from tlaverify.models.modelcheck.results import ASSUMPTIONS
lazy from tlaverify.models.states.tlc.record import NO_OVERRIDES, ModelRecord
lazy from tlaverify.obligations.generate import ProofContext
lazy from tlaverify.solvers.schedule.module_cache import ModuleCache
lazy from tlaverify.solvers.schedule.options import Options
lazy from tlaverify.solvers.schedule.result import Result
lazy from tlaverify.solvers.schedule.worker_pool import WorkerPool

_CACHE_KIND: Final = "contradictions"
_MAX_STEPS: Final = 1_000


class VacuityRun(Struct, frozen=True, dict=True):
    """The check of vacuity for modules whose proofs have been checked.

    batch      the modules.  No two have the same name.
    assumed    what each theorem rests on, also through the theorems that it cites.
    results    the results of their obligations: the harder the proofs, the longer the search.
    memory     earlier answers, which are not computed again.
    overrides  what the flags say about the TLC model, whose constants may be an example.
    """

    batch: Sequence[SelectedModule]
    assumed: Assumed
    results: Sequence[Result]
    options: Options
    pool: WorkerPool | None
    memory: ModuleCache | None = None
    overrides: ModelRecord | None = None

    @cached_property
    def proved(self) -> frozenset[str]:
        return frozenset(result.id for result in self.results if result.proved)

    @cached_property
    def lemmas(self) -> frozenset[str]:
        return list_lemmas(self.batch, self.proved)

    @cached_property
    def dependencies(self) -> dict[str, Dependencies]:
        """What each theorem rests on, by id.  A theorem that lacks a result is left out."""
        by_id = {result.id: result for result in self.results}
        graph = DependencyGraph()
        found = {}
        for module, theorem in in_citation_order(self.batch):
            if all(name in by_id for name in theorem.ids):
                run = TheoremRun(
                    theorem.outline, tuple(by_id[name] for name in theorem.ids), theorem.left_out
                )
                found[theorem.outline.id] = graph.add(run, module.meanings)
        return found

    def needs_text(self, module: SelectedModule) -> bool:
        """Whether the record of a cached module does not answer this run's questions.

        A linked proof may have changed the assumptions, a lemma may have lost the proof that cites it, and
        a TLC model, which the record knows nothing of, may resolve a doubt.
        """
        if module.record is None:
            return False
        if not self.assumed[module.path].items() <= module.searched.items():
            return True
        names = {theorem.outline.id for theorem in module.known}
        if not names & module.lemmas <= self.lemmas:
            return True
        doubted = {name for name in names & module.premises.keys() if module.premises[name].doubts}
        if doubted & (self.lemmas - module.lemmas):
            return True
        return bool(doubted) and (self.overrides is not None or any(module.path.parent.glob("*.cfg")))

    def examine(self, module: SelectedModule) -> SelectedModule:
        """The module, with what is known of its theorems' premises.  Raises KeyboardInterrupt."""
        if module.info is None:  # a cached module was examined when it was read
            return module
        digests = digest_premises(module, self.assumed)
        known = {} if self.memory is None else recall_premises(self.memory, module.path, digests)
        settled = {
            name: one
            for name, one in known.items()
            if one.findings == HAS_EXAMPLE and (name in self.lemmas or not one.is_lemma)
        }
        objections = _ModuleCheck(self, module, settled).list_objections()
        examined = dict(settled)
        proved = {theorem.outline.id for theorem in module.known if is_proved(theorem, self.proved)}
        for name, own in objections.items():
            if not own and name not in proved:  # only a proof has its whole premise examined
                continue
            blamed = tuple(fact for one in own if one.found.is_evidence for fact in one.blamed)
            examined[name] = ExaminedPremise(summarise(one.found for one in own), blamed, name in self.lemmas)
        if self.memory is not None:
            changed = {
                digests[name]: one
                for name, one in examined.items()
                if name in proved and known.get(name) != one
            }
            remember_premises(self.memory, module.path, changed)
        # Whoever only cites a theorem needs no note that nothing is known of its assumptions.
        said = (one.diagnostic for name in digests for one in objections.get(name, ()))
        diagnostics = dict.fromkeys(d for d in said if module.theorems or d.severity == "error")
        return replace(
            module,
            warnings=(*module.warnings, *diagnostics),
            contradictions={name: one.blamed for name, one in examined.items() if one.blamed},
            premises={name: one.findings for name, one in examined.items()},
            lemmas=frozenset(name for name, one in examined.items() if one.is_lemma),
            searched=self.assumed[module.path],
        )


class _ModuleCheck:
    """settled: the theorems whose premises are known to have an example."""

    def __init__(self, run: VacuityRun, module: SelectedModule, settled: Collection[str]) -> None:
        self._run: Final = run
        self._module: Final = module
        self._settled: Final = settled
        self._units: Final = list_theorems(module)
        self._theorems: Final = {t.outline.id: t for t in module.known}

    def list_objections(self) -> dict[str, list[Objection]]:
        """By the id of each theorem that is examined now; empty for one that has a good example."""
        assumed = self._run.assumed[self._module.path]
        # After an edit, most theorems keep their proofs, and so their facts.
        unchanged = {name for name in self._settled if self._module.searched.get(name) == assumed.get(name)}
        lemmas = self._run.lemmas
        found = self._examine([name for name in self._theorems if name not in unchanged], lemmas)
        absurd = (name for name, own in found.items() if any(one.found.is_evidence for one in own))
        waiting = select_cited_by_unchecked(self._module, (name for name in absurd if name not in lemmas))
        for name, own in self._examine([*waiting], lemmas | waiting).items():
            is_excused = not any(one.found.is_evidence for one in own)
            found[name] = [*own, self._await_citation(name)] if is_excused else own
        return found

    def _examine(self, names: Sequence[str], lemmas: frozenset[str]) -> dict[str, list[Objection]]:
        found: dict[str, list[Objection]] = {name: [] for name in names}
        contexts = {name: c for name in names if (c := self._build_context(name, name in lemmas))}
        consistency = self._search_contradictions(contexts, lemmas)
        premises = {}
        for name in names:
            theorem = self._theorems[name]
            own = consistency.get(name)
            if own is not None and own.contradictory:
                found[name] = [_object_to_facts(contexts[name], own.contradictory)]
            elif name in self._units and name not in theorem.omitted and name not in self._settled:
                premises[name] = read_premise(
                    *self._units[name],
                    self._rests_on[name],
                    is_lemma=name in lemmas,
                    is_proved=is_proved(theorem, self._run.proved),
                    has_example=own is not None and own.has_example,
                )
        if not premises:
            return found
        run = self._run
        ids = {one for name in premises for one in self._theorems[name].ids}
        work = max((r.work for r in run.results if r.proved and r.id in ids), default=0.0)
        overrides = run.overrides or NO_OVERRIDES
        examined = examine_premises(
            premises, run.options, run.pool, work, roots=self._module.roots, overrides=overrides
        )
        for name, objections in examined.items():
            doubted = [
                one.found.facts for one in objections if one.found.code == UNDECIDED and one.found.facts
            ]
            if doubted and self._proves_falsehood(name):
                objections = [_object_to_facts(premises[name].assumptions, doubted[0])]
            cut_short = consistency[name].cut_short if name in consistency else ""
            found[name] = [_with_obstacle(one, cut_short) for one in objections]
        return found

    @cached_property
    def _rests_on(self) -> dict[str, list[FactEntry]]:
        """By a theorem's id, the ASSUMEs and AXIOMs in its scope that it rests on."""
        module = self._module
        assert module.info is not None
        in_scope = {
            unit: facts for top in module.info.citation_order for unit, facts in with_assumptions(top)
        }
        digests = module.meanings.assumptions
        used = self._run.assumed[module.path]
        return {
            name: [
                fact for fact in in_scope[unit] if digests.get(position_of(fact.place)) in used.get(name, ())
            ]
            for name, (_, unit) in self._units.items()
        }

    def _build_context(self, name: str, is_lemma: bool) -> Obligation | None:
        """The facts of the theorem's proof, if it has some that need a search."""
        if name not in self._units:
            return None
        theorem = self._theorems[name]
        obligations: Sequence[Obligation] = theorem.obligations
        if not obligations and theorem.results and self._module.snapshot is not None:
            obligations = self._module.snapshot.obligations(name)
        # A link has the contradictions of the proof that it leads to.
        written = [o for o in obligations if o.kind != LINK]
        return context_of_theorem(self._units[name][1], name, written, self._rests_on[name], is_lemma)

    def _search_contradictions(
        self, contexts: Mapping[str, Obligation], lemmas: frozenset[str]
    ) -> dict[str, Consistency]:
        """The result for each context, by the same name."""
        run = self._run
        known = _recall_consistency(self._module, contexts, run.memory)
        asked = {name: context for name, context in contexts.items() if name not in known}
        if not asked:  # a cached run must not import the solvers
            return known
        satisfied = satisfiable_theorems(
            self._module, asked, run.dependencies, run.options, run.pool, lemmas=lemmas
        )
        computed = dict.fromkeys(satisfied, Consistency(has_example=True))
        left = {name: context for name, context in asked.items() if name not in computed}
        by_id = check_consistency([*left.values()], run.options, run.pool)
        computed |= {name: by_id[context.id] for name, context in left.items()}
        if run.memory is not None:
            lasting = [(asked[name], one) for name, one in computed.items() if one.reproducible]
            run.memory.remember(_CACHE_KIND, self._module.path, [(c, _store(c, one)) for c, one in lasting])
        return known | computed

    def _proves_falsehood(self, name: str) -> bool:
        """Whether the theorem is proved, and false by itself like ``1 = 2``."""
        owner, theorem = self._units[name]
        statement = theorem.statement
        if not isinstance(statement, Term) or depends_on_choice([statement], owner.definitions):
            return False
        if truth(statement, Interpretation({}, definitions=owner.definitions, steps=_MAX_STEPS)) is not False:
            return False
        return is_proved(self._theorems[name], self._run.proved) and not self._run.dependencies[name].open

    def _await_citation(self, name: str) -> Objection:
        theorem = self._units[name][1]
        reason = f"{theorem.id} is about an impossible case, and the proof that cites it was not checked"
        found = Vacuity(UNDECIDED, ASSUMPTIONS, reason=reason)
        return Objection(found, Diagnostic(UNDECIDED, reason, (Annotation(theorem.place),), "note"), ())


def check_proof(
    proved: ProofContext,
    obligations: Sequence[Obligation],
    results: Sequence[Result],
    options: Options,
    pool: WorkerPool | None,
) -> tuple[tuple[Hypothesis, ...], tuple[Diagnostic, ...]]:
    """Check one completely proved proof.  Returns the facts that make it vacuous, and an error or notes.

    obligations  the proof's obligations; ``results`` are their results.

    The theorem's other steps and the cited proofs are not read, so they count as using all assumptions in
    scope.  It counts as a lemma if the text of another proof cites it.
    """
    info = proved.module
    theorem = proved.unit
    assert isinstance(theorem, TheoremUnit)
    in_scope = next(facts for unit, facts in with_assumptions(info) if unit is theorem)
    cites_theorem = any(cited.kind == "theorem" for o in obligations for cited in o.rests_on)
    has_other_steps = isinstance(theorem.node.proof, Steps)
    inherited = [fact for fact in in_scope if (cites_theorem or has_other_steps) and not fact.library]
    is_lemma = is_cited_in_text(info, theorem)
    name = f"{info.name}!{theorem.id}"
    context = context_of_theorem(theorem, name, obligations, inherited, is_lemma)
    if context is not None and (
        absurd := check_consistency([context], options, pool)[context.id].contradictory
    ):
        return absurd, (_object_to_facts(context, absurd).diagnostic,)
    cited = {fact.place for o in obligations for fact in o.rests_on}
    assumed = inherited or [fact for fact in in_scope if fact.place in cited]
    premise = read_premise(info, theorem, assumed, is_lemma=is_lemma)
    work = max((r.work for r in results), default=0.0)
    objections = examine_premises({name: premise}, options, pool, work)[name]
    blamed = tuple(fact for one in objections if one.found.is_evidence for fact in one.found.facts)
    return blamed, tuple(one.diagnostic for one in objections)


def _object_to_facts(context: Obligation, facts: tuple[Hypothesis, ...]) -> Objection:
    found = Vacuity(CONTRADICTORY, ASSUMPTIONS, facts)
    name = context.id.removesuffix("/context").partition("!")[2]
    return Objection(found, found.describe(name, context.place), cite_facts(context, facts))


def _with_obstacle(objection: Objection, cut_short: str) -> Objection:
    """Add to a doubt about a theorem's own premise why the search for a contradiction has ended."""
    said = objection.diagnostic
    if not cut_short or not objection.is_own or said.code != UNDECIDED:
        return objection
    notes = (f"the search for a contradiction was cut short: {cut_short}",)
    return replace(objection, diagnostic=replace(said, notes=notes))


def _store(context: Obligation, consistency: Consistency) -> list[object]:
    """The contradictory facts are stored as indices into the context's hypotheses."""
    core = [n for n, h in enumerate(context.hypotheses) if h in consistency.contradictory]
    return [core, consistency.cut_short, consistency.has_example]


def _recall_consistency(
    module: SelectedModule, contexts: Mapping[str, Obligation], memory: ModuleCache | None
) -> dict[str, Consistency]:
    """The cached results for these contexts, by the same names."""
    if memory is None or not contexts:
        return {}
    out = {}
    for name, stored in zip(
        contexts, memory.recall(_CACHE_KIND, module.path, contexts.values()), strict=True
    ):
        match stored:
            case [[*core], str(cut_short), bool(has_example)]:
                absurd = tuple(h for n, h in enumerate(contexts[name].hypotheses) if n in core)
                out[name] = Consistency(absurd, cut_short, has_example=has_example)
    return out
