r"""Reduce the fairness of an instance to the fairness of the substituted action (ADR 074).

The instance of ``WF_v(A)`` is ``[]<>~E \/ []<><<A>>_v``, where E is the ENABLED of the instantiated module.
It follows from the substituted ``WF_v(A)`` if E implies ``ENABLED <<A>>_v`` in all states.  So does SF.

Source: "Specifying Systems", sections 8.9.4 and 17.6.
"""

from tlaverify.kernel.binders import bind, forall, open_bind
from tlaverify.kernel.rigidity import is_rigid
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.shapes import is_existential, is_universal
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Binder, Bound, Level, Term, builtin, is_builtin, is_builtin_of
from tlaverify.language.semantics.unfold import expand_all
from tlaverify.obligations.expand import Expander


def reduce_fairness(obligation: Obligation) -> list[Obligation]:
    """The obligation with the substituted fairness in its goal, followed by the side conditions.

    Together they imply it.  A side condition has only rigid hypotheses, so it holds in all states.
    """
    definitions = obligation.definitions
    conditions: list[Term] = []

    def strengthen(goal: Term, around: tuple[Bound, ...]) -> Term:
        if (found := written_out_fairness(goal)) is not None:
            enabled, fairness = found
            step = builtin("<<>>_", fairness.args[1], fairness.args[0])
            condition: Term = builtin("=>", enabled, builtin("ENABLED", step))
            for bound in reversed(around):
                rigid = bound.domain is not None and is_rigid(bound.domain)
                condition = forall((bound if rigid else Bound(bound.symbol, None),), condition)
            conditions.append(expand_all(condition, definitions, keep_recursive=True))
            return fairness
        if is_builtin_of(goal, ("/\\", "\\/")):
            return builtin(goal.op.name, *(strengthen(part, around) for part in goal.args))
        if is_builtin(goal, "=>"):
            return builtin("=>", goal.args[0], strengthen(goal.args[1], around))
        if is_universal(goal):
            bounds, body = open_bind(goal)
            return bind(Binder.FORALL, bounds, strengthen(body, (*around, *bounds)))
        return goal

    if obligation.level is not Level.TEMPORAL:
        return [obligation]
    goal = strengthen(Expander(definitions, obligation.visible).expand(obligation.goal), ())
    if not conditions:
        return [obligation]
    facts = tuple(h for h in obligation.hypotheses if isinstance(h.statement, Term) and is_rigid(h.statement))
    side = replace(obligation, hypotheses=facts, backends=frozenset({"expandenabled"}))
    return [replace(obligation, goal=goal), *(replace(side, goal=condition) for condition in conditions)]


def written_out_fairness(term: Term) -> tuple[Term, Apply] | None:
    r"""E and ``WF_v(A)`` for ``[]<>~E \/ []<><<A>>_v``, if E is the ENABLED of an instance; also SF."""
    if is_builtin(term, "\\/") and len(term.args) == 2:
        never, again = term.args
        step = _under(again, "[]", "<>")
        for name, outer, inner in (("WF_", "[]", "<>"), ("SF_", "<>", "[]")):
            idle = _under(never, outer, inner)
            if is_builtin(idle, "~") and is_builtin(step, "<<>>_") and _is_written_out(idle.args[0]):
                return idle.args[0], builtin(name, step.args[1], step.args[0])
    return None


def _under(term: Term, outer: str, inner: str) -> Apply:
    """The F in ``outer inner F``; TRUE if the term has another form."""
    if is_builtin(term, outer) and is_builtin(term.args[0], inner):
        part = term.args[0].args[0]
        if isinstance(part, Apply):
            return part
    return builtin("TRUE")


def _is_written_out(term: Term) -> bool:
    """Whether the term is an ENABLED that ``semantics.unfold`` expanded: a quantifier over next values."""
    return is_existential(term) and all("$next" in b.symbol.name for b in term.bounds)
