"""Make a report describe the module that is written, instead of the proofs that the searches have found.

The module has simpler and fewer lemmas.  Its theorems share an invariant, so each may assume more or less.
"""

from collections.abc import Iterator, Sequence, Set

from tlaverify.induction.graph.graph import Role
from tlaverify.induction.graph.written import WrittenGraph
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.answers.answer import InferReport, ProvedAttempt
from tlaverify.search.invariance.outcome import ProofSummary, Synthesised, UsedLemma
from tlaverify.search.repair.generate import GeneratedModule, find_theorem
from tlaverify.search.repair.protected import digest
from tlaverify.search.repair.workbench import Version, Workbench


def describe_written(
    report: InferReport, generated: GeneratedModule, bench: Workbench, text: str
) -> InferReport:
    """Return the report with the lemmas, assumptions and ``text`` of the module.  No verdict changes."""
    version, graph = generated.version, generated.graph
    if graph is None:  # the module has the searches' own proofs
        return report
    results = tuple(map(bench.get_result, version.obligations))

    def describe(name: str, attempt: ProvedAttempt) -> ProvedAttempt:
        theorem = find_theorem(version, report, name)
        assert theorem is not None  # the certificate has found it
        support = {theorem.name or "", *(version.reach(theorem) & version.units.keys())}
        assumptions = _list_assumptions(report, attempt, version, support)
        checked = replace(attempt.checked, text=text, module=version.snapshot, results=results)
        outcome, temporal = attempt.outcome, attempt.temporal
        if isinstance(outcome, Synthesised):
            sentences = {lemma.formula: lemma.sentence for lemma in outcome.list_lemmas(name)}
            lemmas = _list_lemmas(graph, generated.roots[name], name)
            summary = ProofSummary(
                tuple(replace(lemma, sentence=sentences.get(lemma.formula, "")) for lemma in lemmas),
                assumptions,
                obligations=sum(result.step.split("!")[1] in support for result in results),
            )
            outcome = replace(outcome, checked=checked, written=summary)
        temporal = temporal and replace(temporal, checked=checked)
        return replace(attempt, outcome=outcome, temporal=temporal, checked=checked, assumptions=assumptions)

    answers = (
        replace(a, attempt=describe(a.check.name, a.attempt)) if a.attempt and a.attempt.proved else a
        for a in report.answers
    )
    return replace(report, answers=tuple(answers))


def _list_assumptions(
    report: InferReport, attempt: ProvedAttempt, version: Version, support: Set[str]
) -> tuple[tuple[str, Term], ...]:
    """The assumptions that the user has stated, and the added ones on which the theorem rests."""
    module = version.module
    stated = {fact.statement for fact in report.subject.system.module.assumes}
    found = {digest(f, module): (origin, f) for origin, f in attempt.assumptions if f in stated}
    origins = {
        digest(f, module): origin for proof in report.proofs.values() for origin, f in proof.assumptions
    }
    for fact in module.assumes:
        if fact.name in support and isinstance(fact.statement, Term):
            key = digest(fact.statement, module)
            found.setdefault(key, (origins.get(key, fact.name), fact.statement))
    return tuple(found.values())


def _list_lemmas(graph: WrittenGraph, roots: Sequence[str], goal: str) -> Iterator[UsedLemma]:
    """The conjuncts that a theorem needs besides the types and its own goal, which is called ``goal``."""
    reached = graph.reach(roots)
    lemmas = [name for name in reached if name not in roots and graph.rows[name].role is not Role.TYPES]

    def name_target(target: str) -> str:
        if target in lemmas or graph.rows[target].role in (Role.TYPES, Role.STEP_GOAL):
            return target
        return goal

    for name in lemmas:
        row = graph.rows[name]
        formula = row.formula if row.definition else unfold_head(row.formula, graph.system.definitions)
        users = [target for target in reached if name in graph.rows[target].dependencies]
        needs = tuple((name_target(target), graph.reasons.get((name, target), "")) for target in users)
        yield UsedLemma(name, formula, needs)
