"""Test the assumptions without constants.  Each is simply true or false, so it is tested like a theorem."""

from functools import partial
from typing import Final

from tlaverify.check.falsify.claim import split_sequent
from tlaverify.check.falsify.search import SearchOutcome, falsify_claim
from tlaverify.check.session.vacuity.consistency import CONTRADICTORY, UNDECIDED
from tlaverify.check.session.vacuity.finding import Vacuity
from tlaverify.check.session.vacuity.refuter import Refuter
from tlaverify.explain.vacuity.assumptions import depends_on_choice, list_constants
from tlaverify.kernel.deep import deeply
from tlaverify.kernel.sequent import Hypothesis, Obligation
from tlaverify.kernel.structs import replace
from tlaverify.models.modelcheck.results import ASSUMPTIONS
from tlaverify.obligations.replace import terms_of

_STEPS: Final = 20_000
"""The evaluator's steps for each assumption: about 50 ms."""
_HINT: Final = "an AXIOM without constants cannot have an example; state it as a THEOREM, and prove it"


def check_axioms(context: Obligation, refuter: Refuter) -> Vacuity | None:
    """Evidence that such an assumption is false, or a doubt about the AXIOMs that cannot be evaluated."""
    definitions = context.definitions
    closed = list_closed(context)
    doubted = []
    for fact in closed:
        outcome = _test_fact(fact, context)
        if outcome.counterexample and not depends_on_choice([*terms_of([fact.statement])], definitions):
            values = ", ".join(outcome.counterexample.lines())
            notes = (f"it is false for {values}",) if values else ()
            return Vacuity(CONTRADICTORY, ASSUMPTIONS, (fact,), notes=notes)
        if outcome.counterexample or not outcome.tested:
            doubted.append(fact)
    others = without_axioms(context).hypotheses
    axioms = [h for h in closed if h not in others]
    if axioms and refuter.ask(context, axioms).proved:
        return Vacuity(CONTRADICTORY, ASSUMPTIONS, refuter.minimise(context, axioms))
    doubted = [h for h in doubted if h in axioms and not refuter.proves(context, h)]
    return Vacuity(UNDECIDED, ASSUMPTIONS, tuple(doubted), hint=_HINT) if doubted else None


def list_closed(context: Obligation) -> list[Hypothesis]:
    """The assumptions without constants."""
    return [h for h in context.hypotheses if not list_constants([h], context.definitions)]


def without_axioms(context: Obligation) -> Obligation:
    """Leave out the AXIOMs without constants.  No example decides them, as most are about all sets."""
    axioms = {cited.place for cited in context.rests_on if cited.kind == "axiom"}
    kept = (
        h for h in context.hypotheses if h.place not in axioms or list_constants([h], context.definitions)
    )
    return replace(context, hypotheses=tuple(kept))


def _test_fact(fact: Hypothesis, context: Obligation) -> SearchOutcome:
    claim = split_sequent(fact.statement, (), (), context.definitions)
    return deeply(partial(falsify_claim, claim, _STEPS, (1, 2, 2, 3)))
