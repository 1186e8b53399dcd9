"""The result of a search as plain values for JSON (``infer.schema.json``).  Formulas are TLA+ text."""

from __future__ import annotations

from typing import Any

from tlaverify.explain.refute import Refutation
from tlaverify.explain.render.json_object import counterexample_object
from tlaverify.explain.render.trace_text import trace_object
from tlaverify.infer.ask import Answer
from tlaverify.infer.certify.plan import Conjunct
from tlaverify.infer.clauses.lemma import Lemma
from tlaverify.infer.open_step import OpenStep
from tlaverify.infer.outcome import Falsified, Inconclusive, Inference, Synthesised
from tlaverify.infer.output.missing import missing_assumptions
from tlaverify.infer.output.text import assumed, said
from tlaverify.infer.problem.problem import Problem
from tlaverify.kernel.term import Term
from tlaverify.kernel.verdict import Refuted, Unknown
from tlaverify.schedule.result import Result
from tlaverify.semantics.printing import ONE_LINE, show
from tlaverify.systems.opened import opened


def answer_object(answer: Answer) -> dict[str, Any]:
    listed = answer.listed
    known = {
        "model": None if listed is None else {
            "name": listed.model, "states": listed.states, "complete": listed.complete,
            "replaced": list(listed.replaced), "constraints": list(listed.limited), "refused": listed.refused,
        },
        "refused": [diagnostic.message for diagnostic in answer.refused],
    }
    if answer.problem is not None and answer.outcome is not None:
        return {**outcome_object(answer.problem, answer.outcome), **known}
    false = answer.outcome if isinstance(answer.outcome, Falsified) else None
    stopped = "interrupted" if answer.outcome is not None else "not searched"
    return {
        "result": _result(false) if false else stopped,
        "property": {"name": answer.goal.name, "formula": _flat(answer.goal.term)},
        "trace": trace_object(false.trace) if false else None,
        "lemmas": [], "assumptions": [], "unsaid": [], "open": None, "proof": None, **known,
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
        "property": {"name": problem.name, "formula": _flat(opened(problem.goal, definitions))},
        "types": {"name": problem.typing.name, "formula": _flat(opened(problem.typing.formula, definitions))},
        "assumptions": [{"name": n, "formula": _flat(f)} for n, f in assumed(problem, unused)],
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
    return "not proved" if outcome.checked.unproved else "proved"


def _lemmas(problem: Problem, outcome: Inference) -> list[dict[str, Any]]:
    if isinstance(outcome, Falsified):
        return []
    if isinstance(outcome, Inconclusive):
        return [_lemma(problem, named, []) for named in outcome.lemmas]
    names: dict[Lemma | None, str] = {None: problem.name}
    names.update((x, n.name) for x, n in outcome.lemmas.items())
    return [
        _lemma(problem, named, [
            {"for": names[r.target], "against": r.action} for r in outcome.reasons if r.lemma == lemma
        ])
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
        "action": way["actions"][0],
        "breaks": _flat(found.way.goal),
        "together": [v.name for v in found.apart.values],
        "missing": found.apart.words(),
    }


def _proof(found: Synthesised) -> dict[str, Any]:
    return {
        "text": found.checked.text,
        "obligations": len(found.checked.results),
        "unproved": [_unproved(r) for r in found.checked.unproved],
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
        if isinstance(verdict, Refuted) and isinstance(verdict.counterexample, Refutation) else None,
    }
