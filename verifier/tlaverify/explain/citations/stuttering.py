"""Find cited facts that leave out the stuttering steps of ``[][Next]_v``.

``Inv /\\ Next => Inv'`` says nothing of a step that leaves v unchanged.  So it does not prove
``Init /\\ [][Next]_v => []Inv``, but ``Inv /\\ [Next]_v => Inv'`` does.
"""

from collections.abc import Iterator, Mapping

from msgspec import Struct

from tlaverify.explain.citations.additions import Prover
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.hypotheses import restate
from tlaverify.kernel.mentions import reached_subterms
from tlaverify.kernel.rewrite import replace_terms
from tlaverify.kernel.sequent import Hypothesis, New, Obligation, Sequent
from tlaverify.kernel.shapes import build_implication
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Level, Term, builtin, is_builtin
from tlaverify.kernel.work import OutOfWork
from tlaverify.language.semantics.printing import show
from tlaverify.obligations.replace import terms_of
from tlaverify.obligations.temporal.leaf import is_temporal_tautology


class Stuttering(Struct, frozen=True):
    """Cited facts that are about ``action`` but should be about ``square``, that is, ``[action]_v``."""

    facts: tuple[str, ...]
    action: str
    square: str

    def advice(self, step: str = "it") -> str:
        """The suggestion as a sentence: ``Step says nothing of stuttering steps: ...``."""
        names, say = " and ".join(self.facts), "says" if len(self.facts) == 1 else "say"
        return (
            f"{names} {say} nothing of stuttering steps: with {self.square} there in place of {self.action}, "
            f"{step} is proved"
        )


def left_out_stuttering(obligation: Obligation, proved: Prover) -> Stuttering | None:
    """Find the facts that would prove the temporal obligation if they covered stuttering steps; or None.

    proved  returns whether each obligation is proved. The extended facts must be provable too.
    """
    if obligation.level is not Level.TEMPORAL:
        return None
    for square in dict.fromkeys(_squares(obligation)):
        action, subscript = square.args
        whole = {square: square, action: square}
        still = {square: square, action: builtin("UNCHANGED", subscript)}
        fits = [h for h in obligation.hypotheses if h.name and _with(h, whole) != h]
        for facts in [[h] for h in fits] + ([fits] if len(fits) > 1 else []):
            changed = {h: _with(h, whole) for h in facts}
            other = replace(obligation, hypotheses=tuple(changed.get(h, h) for h in obligation.hypotheses))
            if _follows(other) and all(proved([_holds(obligation, _with(h, still)) for h in facts])):
                names = tuple(dict.fromkeys(h.name for h in facts))
                return Stuttering(names, *(show(t, names=obligation.names) for t in (action, square)))
    return None


def _squares(obligation: Obligation) -> Iterator[Apply]:
    """The formulas ``[A]_v`` that the obligation mentions, directly or through visible definitions."""
    shown = {s: d for s, d in obligation.definitions.items() if s in obligation.visible}
    stated = terms_of([obligation.goal, *(h.statement for h in obligation.hypotheses)])
    return (term for term in reached_subterms(stated, shown) if is_builtin(term, "[]_"))


def _with(fact: Hypothesis, values: Mapping[Term, Term]) -> Hypothesis:
    """Replace subformulas of the fact according to ``values``. Facts that declare symbols are unchanged."""
    formula = _formula(fact.statement)
    return fact if formula is None else restate(fact, replace_terms(formula, values))


def _follows(obligation: Obligation) -> bool:
    try:
        return is_temporal_tautology(obligation)
    except DiagnosticError, OutOfWork:
        return False


def _holds(obligation: Obligation, fact: Hypothesis) -> Obligation:
    """The obligation to prove a fact from the assumptions of modules, with all definitions visible."""
    assumed = tuple(h for h in (*obligation.hypotheses, *obligation.around) if h.is_assumption)
    goal = _formula(fact.statement)
    assert goal is not None
    return replace(
        obligation,
        kind="goal",
        hypotheses=assumed,
        hidden=(),
        around=(),
        goal=goal,
        visible=frozenset(obligation.definitions),
        backends=frozenset(),
        level=Level.ACTION,
    )


def _formula(statement: Term | Sequent) -> Term | None:
    """``ASSUME A PROVE B`` as ``A => B``; None if it declares symbols."""
    if isinstance(statement, Term):
        return statement
    given = [None if isinstance(e, New) else _formula(e) for e in statement.context]
    known = [g for g in given if g is not None]
    if len(known) < len(given):
        return None
    return build_implication(known, statement.goal)
