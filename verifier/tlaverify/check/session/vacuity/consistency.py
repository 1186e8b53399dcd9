"""Search briefly for a contradiction among the facts of one proof, and word the result.

Contradictory facts prove everything, so a theorem proved from them does not count as proved.  These facts
include the theorem's own ASSUMEs and its lemmas.  ``vacuity.check`` examines what the module assumes.
"""

from collections.abc import Sequence
from typing import Final

from msgspec import Struct

from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.kernel.sequent import Cited, Hypothesis, Obligation
from tlaverify.kernel.statement import obligation_digest
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term
from tlaverify.kernel.verdict import Answer, Cause
from tlaverify.solvers.minimal import shrink
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.record import is_reproducible
lazy from tlaverify.language.semantics.printing import show
lazy from tlaverify.solvers.schedule.portfolio import probing
lazy from tlaverify.solvers.schedule.result import Result
lazy from tlaverify.solvers.schedule.run import run_or_raise
lazy from tlaverify.solvers.schedule.worker_pool import WorkerPool

CONTRADICTORY: Final = "contradictory"
VACUOUS: Final = "vacuous"
UNDECIDED: Final = "undecided-context"
BOUNDED: Final = "bounded-set"

_MAX_TRIED: Final = 24
"""Unsat cores with more facts than this are not minimised."""


class Consistency(Struct, frozen=True):
    """The result of checking the assumptions of a proof.

    contradictory  a small contradictory subset of them; empty if no contradiction was proved.
    cut_short      why the search for a contradiction ended early; empty if it was complete.
    reproducible   false if a timeout, a crash or the user ended a search.  A spent budget is reproducible.
    has_example    whether an example satisfies them.
    """

    contradictory: tuple[Hypothesis, ...] = ()
    cut_short: str = ""
    reproducible: bool = True
    has_example: bool = False


def check_consistency(
    contexts: Sequence[Obligation], options: Options, pool: WorkerPool | None
) -> dict[str, Consistency]:
    """Try to derive FALSE from each context (an obligation ``facts |- FALSE``).  Returns the results by id.

    Raises KeyboardInterrupt.
    """
    # Many theorems have the same assumptions, and one search serves them all.
    first: dict[str, Obligation] = {}
    alike = {c.id: first.setdefault(obligation_digest(replace(c, id="", step="")), c) for c in contexts}
    answers = ask_quickly(list(first.values()), options, pool)
    out = {}
    for context in contexts:
        result = answers[alike[context.id].id]
        if result.proved:
            out[context.id] = Consistency(contradictory_core(context, options, pool))
        else:
            out[context.id] = Consistency(cut_short=_cut_short(result), reproducible=is_reproducible(result))
    return out


def contradiction(what: str, place: Annotation, facts: Sequence[Hypothesis]) -> Diagnostic:
    """Build the error for contradictory assumptions of ``what``, located at ``place``."""
    marks = [Annotation(h.place, "assumed here") for h in facts if h.place not in (None, place.place)]
    cannot = {1: "cannot hold", 2: "cannot both hold"}.get(len(facts), "cannot hold together")
    return Diagnostic(
        CONTRADICTORY,
        f"the assumptions of {what} contradict one another, so they prove anything",
        (place, *marks),
        notes=(f"{name_facts(facts)} {cannot}",),
        hints=("such a proof is vacuous: make the assumptions satisfiable",),
    )


def cite_facts(context: Obligation, facts: Sequence[Hypothesis]) -> tuple[Cited, ...]:
    """Facts of the context, as reports name them."""
    known = {r.place: r for r in context.rests_on}
    theorem = context.id.removesuffix("/context")
    return tuple(
        (h.place and known.get(h.place)) or Cited(fact_label(h), "assume", theorem, h.place or context.place)
        for h in facts
    )


def name_facts(facts: Sequence[Hypothesis]) -> str:
    """``Pos and Neg``."""
    return " and ".join(dict.fromkeys(map(fact_label, facts)))


def fact_label(fact: Hypothesis) -> str:
    """The fact's name, or its formula on one line."""
    is_named = fact.name and not fact.name.startswith("line ")
    if is_named or not isinstance(fact.statement, Term):
        return fact.name or "an ASSUME of its own"
    return " ".join(show(fact.statement).split())


def ask_quickly(
    contexts: Sequence[Obligation], options: Options, pool: WorkerPool | None
) -> dict[str, Result]:
    """Try to derive FALSE from each context with a small budget.  Returns the results by id."""
    if not contexts:
        return {}
    solvers = probing(options).solvers
    quick = Options(portfolio="probe", budget=0.5, memory=options.memory, solvers=solvers, seed=options.seed)
    return {r.id: r for r in run_or_raise(contexts, quick, pool=pool)}


def contradictory_core(
    context: Obligation, options: Options, pool: WorkerPool | None
) -> tuple[Hypothesis, ...]:
    """Minimise the contradictory facts of the context.  Theorems are left out before assumptions."""

    def absurd(facts: Sequence[Hypothesis]) -> bool:
        if not facts:
            return False
        kept = tuple(h for h in context.hypotheses if h in facts)
        smaller = replace(context, id=f"{context.id}/{len(facts)}", hypotheses=kept)
        return ask_quickly([smaller], options, pool)[smaller.id].proved

    if len(context.hypotheses) > _MAX_TRIED:
        return context.hypotheses
    core = shrink(sorted(context.hypotheses, key=lambda h: h.is_assumption), absurd)
    return tuple(h for h in context.hypotheses if h in core)


def _cut_short(result: Result) -> str:
    """Why a longer search might find a contradiction; empty if the search was complete."""
    outcomes = [a.outcome for a in result.attempts if a.outcome is not None and not a.weakened]
    if any(o.answer is Answer.SAT for o in outcomes):  # the context has a model
        return ""
    # an open tableau is a final answer of the temporal decision procedure
    ended = [o for o in outcomes if o.cause is (Cause.NONE if o.solver == "ptl" else Cause.INCOMPLETE)]
    reasons = dict.fromkeys(o.reason for o in outcomes if o not in ended)
    return "; ".join(reasons) or ("" if ended else "no encoding applies")
