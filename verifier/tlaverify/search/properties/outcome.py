"""What the search for the proof of a temporal property has found."""

from string import digits

from msgspec import Struct

from tlaverify.kernel.binders import placeholder
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.term import Symbol, Term, is_builtin, ref
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.search.invariance.checked import Checked
from tlaverify.search.properties.parts import FairAction, Liveness, PropertyPart
from tlaverify.search.properties.proof.module import PropertyPlan
from tlaverify.search.properties.reduction import Reduced


class PropertyOutcome(Struct, frozen=True):
    """The reduction of a property, and what keeps it from a proof.

    parts     the parts that were reduced to premises.
    unranked  a liveness part for which no ranking was found.
    fairness  further fairness conditions with which that part has a ranking in small instances.
    finite    constants that the proof needs to be finite sets, although nothing says that they are.
    repeating  the actions of the unranked part that no measure covers.
    uncovered  the actions whose steps are not known to be steps of the abstract specification, or to stutter.
    spent     the budget, if it ran out before the search had a result; else 0.
    plan, checked  the whole proof and its results; None unless the premises are proved.
    """

    parts: tuple[Reduced, ...] = ()
    unranked: PropertyPart | None = None
    fairness: tuple[FairAction, ...] = ()
    finite: tuple[Term, ...] = ()
    plan: PropertyPlan | None = None
    checked: Checked | None = None
    repeating: tuple[str, ...] = ()
    uncovered: tuple[str, ...] = ()
    spent: float = 0.0

    @property
    def missing(self) -> str:
        """``needs a finite set Keys``, or a similar phrase; empty if nothing is known to be missing."""
        needs = [f"a finite set {show(s, ONE_LINE)}" for s in self.finite]
        needs += [f"{'strong ' if f.strong else ''}fairness of {_print_action(f)}" for f in self.fairness]
        if needs:
            return f"needs {' and '.join(needs)}"
        if self.uncovered:
            actions = ", ".join(self.uncovered)
            return f"the steps of {actions} are not known to be abstract steps, or to stutter"
        if self.spent:
            return "the budget ran out before it was derived from premises"
        claim = self.unranked and self.unranked.claim
        if not isinstance(claim, Liveness):
            return ""
        if not (claim.pending or claim.later or claim.fair):
            return "its form is not supported"
        steps = f" for the steps of {', '.join(self.repeating)}" if self.repeating else ""
        return f"no ranking was found{steps}"


def _print_action(fair: FairAction) -> str:
    """The action, with its parameters named as in the specification: without the numbers of ``Variables``."""
    assert is_builtin(fair.taken, "<<>>_")
    names = {b.symbol: b.symbol.name.rstrip(digits) for b in fair.bounds}
    distinct = len(set(names.values())) == len(names)
    values: dict[Symbol, Term] = {s: ref(placeholder(name)) for s, name in names.items() if distinct}
    return show(substitute(fair.taken.args[0], values), ONE_LINE)
