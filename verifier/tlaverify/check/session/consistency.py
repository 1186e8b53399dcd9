"""Check whether the assumptions of a proof are satisfiable.  All commands use this module.

Contradictory assumptions prove everything, so a theorem proved from them does not count as proved.  First, a
quick search tries to derive FALSE.  If it finds nothing, the assumptions of the modules are checked
separately: constants that satisfy them prove them consistent.  Otherwise, a second search for a contradiction
uses as much work as the proof did.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Final

from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.kernel.statement import obligation_digest
from tlaverify.solvers.minimal import shrink
from tlaverify.solvers.schedule.options import REFUTER
from tlaverify.solvers.schedule.record import is_reproducible

if TYPE_CHECKING:
    from tlaverify.kernel.sequent import Hypothesis, Obligation
    from tlaverify.solvers.schedule.options import Options
    from tlaverify.solvers.schedule.result import Result
    from tlaverify.solvers.schedule.worker_pool import WorkerPool

CONTRADICTORY: Final = "contradictory"
UNDECIDED: Final = "undecided-context"

_MIN_SHARE: Final = 0.1
"""The smallest share of the portfolio's budget for the search for contradictory assumptions."""
_MAX_TRIED: Final = 24
"""Unsat cores with more facts than this are not minimised."""


@dataclass(frozen=True, slots=True)
class Consistency:
    """The result of checking the assumptions of a proof.

    contradictory  a small contradictory subset of them; empty if no contradiction was proved.
    undecided      assumptions of modules for which neither satisfying constants nor a contradiction were
                   found.
    cut_short      why the search for a contradiction ended early; empty if it was complete.
    reproducible   false if a timeout, a crash or the user ended a search.  A spent budget is reproducible.
    """

    contradictory: tuple[Hypothesis, ...] = ()
    undecided: tuple[Hypothesis, ...] = ()
    cut_short: str = ""
    reproducible: bool = True


def check_consistency(
    contexts: Sequence[Obligation],
    options: Options,
    pool: WorkerPool | None,
    work: Mapping[str, float],
    alone: Callable[[Obligation], Obligation | None] | None = None,
) -> dict[str, Consistency]:
    """Check each context (an obligation ``facts |- FALSE``) for consistency. Returns the results by id.

    work   by the same ids, the nominal seconds of the proof's hardest step; 0 if not known.
    alone  reduces a context to the assumptions of modules; by default ``contradiction.assumptions_of``.

    Raises KeyboardInterrupt.
    """
    from tlaverify.explain.vacuity.contradiction import assumptions_of

    out: dict[str, Consistency] = {}
    assumed: dict[str, Obligation] = {}
    share: dict[str, float] = {}
    # Many theorems have the same assumptions, and one search serves them all.
    first: dict[str, Obligation] = {}
    alike = {c.id: first.setdefault(obligation_digest(replace(c, id="", step="")), c) for c in contexts}
    answers = ask_quickly(list(first.values()), options, pool)
    results = {name: answers[context.id] for name, context in alike.items()}
    for context in contexts:
        if results[context.id].proved:
            out[context.id] = Consistency(contradictory_core(context, options, pool))
            continue
        result = results[context.id]
        out[context.id] = Consistency(cut_short=_cut_short(result), reproducible=is_reproducible(result))
        own = (alone or assumptions_of)(context)
        if own is not None:
            assumed[context.id] = own
            share[own.id] = max(
                share.get(own.id, _MIN_SHARE), contradiction_budget_share(work.get(context.id, 0.0), options)
            )
    own_results = _full_search({o.id: o for o in assumed.values()}, share, options, pool)
    cores = {
        name: contradictory_core(o, options, pool, share[name])
        for name, o in {o.id: o for o in assumed.values() if own_results[o.id].proved}.items()
    }
    for name, own in assumed.items():
        if own.id in cores:
            out[name] = Consistency(cores[own.id])
        elif not own_results[own.id].attempts:  # the search was cancelled
            out[name] = Consistency(cut_short="it was stopped", reproducible=False)
        elif not _has_model(own_results[own.id]):
            lasts = out[name].reproducible and is_reproducible(own_results[own.id])
            out[name] = replace(out[name], undecided=own.hypotheses, reproducible=lasts)
    return out


def contradiction(what: str, place: Annotation, facts: Sequence[Hypothesis]) -> Diagnostic:
    """Build the error for contradictory assumptions of ``what``, located at ``place``."""
    marks = [Annotation(h.place, "assumed here") for h in facts if h.place not in (None, place.place)]
    names = " and ".join(dict.fromkeys(map(fact_label, facts)))
    return Diagnostic(
        CONTRADICTORY,
        f"the assumptions of {what} contradict one another, so they prove anything",
        (place, *marks),
        notes=(f"{names} {_cannot(len(facts))}",),
        hints=("such a proof is vacuous: make the assumptions satisfiable",),
    )


def possibly_vacuous(place: Annotation | None, facts: Sequence[Hypothesis]) -> Diagnostic:
    """Build the warning for assumptions that were shown neither satisfiable nor contradictory."""
    marks = [Annotation(h.place, "assumed here") for h in facts if h.place is not None]
    names = " and ".join(dict.fromkeys(map(fact_label, facts)))
    hold = "holds" if len(facts) == 1 else "hold"
    return Diagnostic(
        UNDECIDED,
        f"no constants were found for which {names} {hold}",
        tuple(marks) or (() if place is None else (place,)),
        severity="warning",
        notes=("no contradiction was found either; if no such constants exist, the proof is worthless",),
    )


def fact_label(fact: Hypothesis) -> str:
    """The fact's name, or its formula on one line."""
    from tlaverify.kernel.term import Term
    from tlaverify.language.semantics.printing import show

    is_named = fact.name and not fact.name.startswith("line ")
    if is_named or not isinstance(fact.statement, Term):
        return fact.name or "an ASSUME of its own"
    return " ".join(show(fact.statement).split())


def _cannot(count: int) -> str:
    return {1: "cannot hold", 2: "cannot both hold"}.get(count, "cannot hold together")


def ask_quickly(
    contexts: Sequence[Obligation], options: Options, pool: WorkerPool | None
) -> dict[str, Result]:
    """Try to derive FALSE from each context with a small budget.  Returns the results by id."""
    from tlaverify.explain.vacuity.contradiction import CONTRADICTION_OPTIONS
    from tlaverify.solvers.schedule.portfolio import probing
    from tlaverify.solvers.schedule.run import run_or_raise

    if not contexts:
        return {}
    solvers = probing(options).solvers
    quick = replace(CONTRADICTION_OPTIONS, memory=options.memory, solvers=solvers, seed=options.seed)
    return {r.id: r for r in run_or_raise(contexts, quick, pool=pool)}


def _full_search(
    contexts: Mapping[str, Obligation], share: Mapping[str, float], options: Options, pool: WorkerPool | None
) -> dict[str, Result]:
    """Search for a proof of FALSE and for a model, with a share of the whole budget.  The results by id."""
    from tlaverify.solvers.schedule.run import run_or_raise

    out: dict[str, Result] = {}
    for part in sorted({share[name] for name in contexts}):
        limited = replace(
            options, refuter=REFUTER, parts=False, fail_fast=False, recheck=0.0, budget=options.budget * part
        )
        group = [o for n, o in contexts.items() if share[n] == part]
        out |= {r.id: r for r in run_or_raise(group, limited, pool=pool)}
    return out


def contradiction_budget_share(work: float, options: Options) -> float:
    """The share of the budget for the search for a contradiction, after a proof of ``work`` nominal seconds.

    It is rounded up so that queries can be grouped.
    """
    from tlaverify.solvers.schedule.portfolio import load_portfolio

    whole = load_portfolio(options.portfolio).total * options.budget
    return next((step for step in (_MIN_SHARE, 0.3) if work <= step * whole), 1.0)


def contradictory_core(
    context: Obligation, options: Options, pool: WorkerPool | None, share: float = 0.0
) -> tuple[Hypothesis, ...]:
    """Minimise the contradictory facts of the context.  Theorems are left out before assumptions.

    share  the share of the whole budget that the first proof needed; 0 for the small budget.
    """

    def absurd(facts: Sequence[Hypothesis]) -> bool:
        if not facts:
            return False
        kept = tuple(h for h in context.hypotheses if h in facts)
        smaller = replace(context, id=f"{context.id}/{len(facts)}", hypotheses=kept)
        if not share:
            return ask_quickly([smaller], options, pool)[smaller.id].proved
        return _full_search({smaller.id: smaller}, {smaller.id: share}, options, pool)[smaller.id].proved

    if len(context.hypotheses) > _MAX_TRIED:
        return context.hypotheses
    core = shrink(sorted(context.hypotheses, key=lambda h: h.is_assumption), absurd)
    return tuple(h for h in context.hypotheses if h in core)


def _has_model(result: Result) -> bool:
    from tlaverify.kernel.verdict import Refuted

    return isinstance(result.verdict, Refuted)


def _cut_short(result: Result) -> str:
    """Why a longer search might find a contradiction; empty if the search was complete."""
    from tlaverify.kernel.verdict import Answer, Cause

    outcomes = [a.outcome for a in result.attempts if a.outcome is not None and not a.weakened]
    if any(o.answer is Answer.SAT for o in outcomes):  # the context has a model
        return ""
    # an open tableau is a final answer of the temporal decision procedure
    ended = [o for o in outcomes if o.cause is (Cause.NONE if o.solver == "ptl" else Cause.INCOMPLETE)]
    reasons = dict.fromkeys(o.reason for o in outcomes if o not in ended)
    return "; ".join(reasons) or ("" if ended else "no encoding applies")
