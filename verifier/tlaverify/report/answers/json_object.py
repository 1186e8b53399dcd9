"""The result of a search as plain values for JSON (the schema ``infer``).  Formulas are TLA+ text."""

from __future__ import annotations

from typing import Any

from tlaverify.explain.refute import Refutation
from tlaverify.explain.render.json_object import counterexample_object
from tlaverify.explain.render.trace_text import trace_object
from tlaverify.kernel.term import Term
from tlaverify.kernel.verdict import Refuted, Unknown
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.models.evaluate.values import to_text
from tlaverify.models.modelcheck.results import CheckKind, Finding, Status, Violation
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.report.answers.missing import missing_assumptions
from tlaverify.report.answers.property_text import ranking_rows, step_map_rows
from tlaverify.report.answers.table import summary
from tlaverify.report.answers.text import goal_name, said
from tlaverify.search.answers.answer import CheckAnswer, InferReport, ProofAttempt
from tlaverify.search.infer.clauses.lemma import Lemma
from tlaverify.search.infer.learn.reasons import TYPES
from tlaverify.search.infer.problem.problem import Problem
from tlaverify.search.invariance.certify.plan import Conjunct
from tlaverify.search.invariance.open_step import OpenStep
from tlaverify.search.invariance.outcome import Falsified, Inconclusive, Inference, Synthesised
from tlaverify.search.properties.outcome import PropertyOutcome
from tlaverify.solvers.schedule.result import Result


def report_object(report: InferReport) -> dict[str, Any]:
    """The table of checks, and the details of each invariant: at the top level if there is one, else under
    ``answers``."""
    subject = report.subject
    invariants = [a for a in report.answers if a.selected and a.check.kind is CheckKind.INVARIANT]
    details = [_details(a, report.interrupted) for a in invariants]
    return {
        **(details[0] if len(details) == 1 else {"answers": details}),
        "file": subject.system.module.path,
        "specification": subject.system.name,
        "configuration": None if subject.model is None else subject.model.place.path,
        "checks": [_check(answer) for answer in report.answers],
    }


def _check(answer: CheckAnswer) -> dict[str, Any]:
    attempt, violation = answer.attempt, answer.violation
    return {
        "name": answer.check.name,
        "kind": answer.check.kind.value,
        "selected": answer.selected,
        "status": answer.status.value,
        "summary": summary(answer),
        "reason": answer.finding.reason if answer.status in (Status.NOT_CHECKED, Status.VIOLATED) else "",
        "model": _model(answer.finding),
        "assumptions": [
            {"name": n, "formula": _flat(f)} for n, f in (attempt.assumptions if attempt else ())
        ],
        "trace": None if violation is None else _trace(violation),
        "temporal": _temporal(attempt, attempt.temporal) if attempt and attempt.temporal else None,
    }


def _temporal(attempt: ProofAttempt, found: PropertyOutcome) -> dict[str, Any]:
    problem, outcome = attempt.problem, attempt.outcome
    checked = Synthesised(found.checked) if found.checked else outcome
    return {
        "step_map": [{"action": action, "abstract": abstract} for action, abstract in step_map_rows(found)],
        "rankings": [{"formula": formula, "components": words} for formula, words in ranking_rows(found)],
        "lemmas": [] if problem is None or outcome is None else _lemmas(problem, outcome),
        "missing": found.missing,
        "proof": _proof(checked) if isinstance(checked, Synthesised) else None,
    }


def _trace(violation: Violation) -> dict[str, Any]:
    return {
        **trace_object(violation.trace),
        "shortest": violation.shortest,
        "conditions": list(violation.trace.given),
        "false": None if violation.culprit is None else _flat(violation.culprit),
        "bindings": {name: to_text(value) for name, value in violation.bindings},
        "cause": violation.cause,
    }


def _model(finding: Finding) -> dict[str, Any] | None:
    coverage = finding.coverage
    if not coverage.model and not coverage.states:
        return None
    unchecked = finding.reason if finding.status is Status.NOT_CHECKED and not finding.violation else ""
    return {
        "name": coverage.model,
        "states": coverage.states,
        "complete": coverage.complete,
        "replaced": list(coverage.replaced),
        "constraints": list(coverage.constraints),
        "reductions": list(coverage.reductions),
        "walked": coverage.walked,
        "refused": finding.model_refused or coverage.stopped or unchecked,
    }


def _details(answer: CheckAnswer, interrupted: bool) -> dict[str, Any]:
    attempt, violation = answer.attempt or ProofAttempt(), answer.violation
    assert answer.check.formula is not None
    out: dict[str, Any] = {
        "result": "interrupted" if interrupted and not attempt.refused else "not searched",
        "property": {"name": answer.check.name, "formula": _flat(answer.check.formula)},
        "lemmas": [],
        "assumptions": [],
        "unsaid": [],
        "open": None,
        "proof": None,
    }
    if attempt.problem is not None and attempt.outcome is not None:
        out |= outcome_object(attempt.problem, attempt.outcome)
    if answer.status is Status.PROVED:
        out["result"] = "proved"
    elif violation is not None:
        out["result"] = "false" if violation.certain else "not known"
    elif attempt.proved:
        out["result"] = "not known"
    return out | {
        "trace": None if violation is None or answer.status is Status.PROVED else _trace(violation),
        "model": _model(answer.finding),
        "refused": [*(d.message for d in attempt.refused), *filter(None, [attempt.objection])],
    }


def outcome_object(problem: Problem, outcome: Inference) -> dict[str, Any]:
    """The result of a search, with the same contents as the text output."""
    missing: tuple[Term, ...] = ()
    if isinstance(outcome, Falsified):
        missing = outcome.missing_assumptions
    elif isinstance(outcome, Synthesised) and outcome.checked.unproved:
        missing = tuple(missing_assumptions(problem, outcome))
    definitions = problem.system.definitions
    unused = outcome.unused_assumptions if isinstance(outcome, Synthesised) else ()
    return {
        "result": _result(outcome),
        "module": problem.additions.module or problem.system.module.name,
        "specification": problem.system.name,
        "property": {"name": goal_name(problem), "formula": _flat(unfold_head(problem.goal, definitions))},
        "types": {
            "name": problem.typing.name,
            "formula": _flat(unfold_head(problem.typing.formula, definitions)),
        },
        "assumptions": [{"name": n, "formula": _flat(f)} for n, f in problem.assumptions(unused)],
        "unsaid": [_flat(formula) for formula in missing],
        "lemmas": _lemmas(problem, outcome),
        "trace": trace_object(outcome.trace) if isinstance(outcome, Falsified) else None,
        "open": _open(problem, outcome) if isinstance(outcome, Inconclusive) and outcome.open else None,
        "proof": _proof(outcome) if isinstance(outcome, Synthesised) else None,
    }


def _flat(formula: Term) -> str:
    return show(formula, ONE_LINE)


def _result(outcome: Inference) -> str:
    match outcome:
        case Falsified():
            return "not known" if outcome.trace.given else "false"
        case Inconclusive():
            return "interrupted" if outcome.interrupted else "no invariant"
    if outcome.checked.interrupted:
        return "interrupted"
    return "not proved"  # only the certificate makes it "proved"


def _lemmas(problem: Problem, outcome: Inference) -> list[dict[str, Any]]:
    if isinstance(outcome, Falsified):
        return []
    if isinstance(outcome, Inconclusive):
        return [_lemma(problem, named, []) for named in outcome.lemmas]
    names: dict[Lemma | None, str] = {None: goal_name(problem), TYPES: "the types"}
    names.update((x, n.name) for x, n in outcome.lemmas.items())
    return [
        _lemma(
            problem,
            named,
            [{"for": names[r.target], "against": r.action} for r in outcome.reasons if r.lemma == lemma],
        )
        for lemma, named in outcome.lemmas.items()
    ]


def _lemma(problem: Problem, named: Conjunct, needed: list[dict[str, str]]) -> dict[str, Any]:
    return {"name": named.name, "formula": _flat(said(problem, named)), "needed": needed}


def _open(problem: Problem, stuck: Inconclusive) -> dict[str, Any]:
    found = stuck.open
    assert isinstance(found, OpenStep)
    way = trace_object(found.way)
    return {
        "constants": way["constants"],
        "states": way["states"],
        "itf": way["itf"],
        "action": way["actions"][0] if way["actions"] else {"name": found.action, "arguments": []},
        "breaks": _flat(found.way.goal),
        "together": [v.name for v in found.apart.values],
        "missing": found.apart.words(),
    }


def _proof(found: Synthesised) -> dict[str, Any]:
    goals = {o.id: o.goal for o in found.checked.obligations}
    return {
        "text": found.checked.text,
        "obligations": len(found.checked.results),
        "unproved": [
            {**_unproved(r), "formula": found.checked.statement(r) or _flat(goals[r.id])}
            for r in found.checked.unproved
        ],
        "missing": found.apart.words() if found.apart else "",
    }


def _unproved(result: Result) -> dict[str, Any]:
    verdict = result.verdict
    refuted = isinstance(verdict, Refuted) and isinstance(verdict.counterexample, Refutation)
    return {
        "id": result.id,
        "verdict": "refuted" if refuted else "unknown",
        "reason": verdict.reason if isinstance(verdict, Unknown) else "",
        "counterexample": counterexample_object(verdict.counterexample.reading)
        if isinstance(verdict, Refuted) and isinstance(verdict.counterexample, Refutation)
        else None,
    }
