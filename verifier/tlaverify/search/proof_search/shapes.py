"""Take goals apart: their assumptions, their conclusion, and the temporal properties that they claim.

A goal is *divisible* if it can be divided into cases or conjuncts.
The parts of a long goal are often proved in milliseconds, while the whole goal exhausts any budget. A
divisible goal therefore gets only a few short queries; the thorough search for citations runs on its parts.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import partial

from msgspec import Struct

from tlaverify.kernel.binders import map_body, open_bind
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.operators import CONNECTIVES
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.sequent import Definition, Definitions, Hypothesis, New, Obligation, Sequent
from tlaverify.kernel.shapes import is_call, is_existential, is_image, is_quantified, is_universal
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Kind,
    Level,
    Symbol,
    Term,
    builtin,
    free_name,
    is_builtin,
    is_builtin_of,
)
from tlaverify.language.semantics.levels import level_of
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.obligations.recursion.facts import is_recursive_function


class TemporalGoal(Struct, frozen=True):
    """A goal such as ``Spec => []P``, taken apart.

    assumed  the premises as they are written in the goal.
    given    the conjuncts of all premises and hypotheses, with definitions of temporal formulas expanded.
    always   the state predicates and actions P for which ``[]P`` is claimed.
    other    the other conjuncts of the conclusion.
    """

    assumed: tuple[Term, ...]
    given: tuple[Term, ...]
    always: tuple[Term, ...]
    other: tuple[Term, ...]

    @property
    def is_liveness(self) -> bool:
        """Whether it claims a single property of a specification, other than an invariant."""
        return not self.always and len(self.other) == 1 and bool(self.steps)

    def select_usable(self, claims: Iterable[TemporalGoal]) -> list[TemporalGoal]:
        """Those that assume no more than this one."""
        return [claim for claim in claims if {*claim.given} <= {*self.given}]

    @property
    def steps(self) -> tuple[Term, ...]:
        """The premises that hold of every step: ``[Next]_vars``."""
        inner = (t.args[0] for t in self.given if is_builtin(t, "[]"))
        return tuple(t for t in inner if is_builtin(t, "[]_"))


def claim_of(goal: Term, hypotheses: Sequence[Term], definitions: Definitions) -> TemporalGoal:
    """Take the goal of ``hypotheses |- goal`` apart."""
    given, conclusion = _split_premises(goal, definitions)
    always: list[Term] = []
    other: list[Term] = []
    for part in list_temporal_parts(conclusion, definitions):
        inner = part.args[0] if is_builtin(part, "[]") else None
        if inner is not None and level_of(inner, definitions) is not Level.TEMPORAL:
            always.append(inner)
        else:
            other.append(part)
    parts = dict.fromkeys(p for g in (*hypotheses, *given) for p in list_temporal_parts(g, definitions))
    return TemporalGoal(given, tuple(parts), tuple(always), tuple(other))


def _split_premises(goal: Term, definitions: Definitions) -> tuple[tuple[Term, ...], Term]:
    """Split ``a /\\ b => c`` into ``(a, b)`` and ``c``; definitions of temporal formulas are expanded."""
    shown = _unfold_if_temporal(goal, definitions)
    if is_builtin(shown, "=>"):
        more, conclusion = _split_premises(shown.args[1], definitions)
        return (*conjuncts(shown.args[0]), *more), conclusion
    return (), goal


def list_temporal_parts(term: Term, definitions: Definitions) -> Iterator[Term]:
    """The conjuncts of a formula; definitions of temporal formulas are expanded to find them."""
    shown = _unfold_if_temporal(term, definitions)
    if is_builtin(shown, "/\\"):
        for part in shown.args:
            yield from list_temporal_parts(part, definitions)
    else:
        yield shown


def state_fair_step(condition: Apply) -> Apply:
    """``<<A>>_v`` for ``WF_v(A)`` or ``SF_v(A)``."""
    subscript, action = condition.args
    return builtin("<<>>_", action, subscript)


def _unfold_if_temporal(term: Term, definitions: Definitions) -> Term:
    temporal = isinstance(term, Apply) and level_of(term, definitions) is Level.TEMPORAL
    return unfold_head(term, definitions) if temporal else term


def expose_head(term: Term, definitions: Definitions) -> Term:
    """Expand the definitions at the top of a term, and push a prime there inwards by one operator.

    Inv'   becomes   TypeOK' /\\ Safe'
    """
    if not is_builtin(term, "'"):
        return unfold_head(term, definitions)
    inner = unfold_head(term.args[0], definitions)
    if is_builtin_of(inner, CONNECTIVES | {"IF"}):
        return builtin(inner.op.name, *(builtin("'", a) for a in inner.args))
    if is_quantified(inner):
        # the prime would also apply to a non-constant domain, so leave this goal unchanged
        domains = inner.domains
        if all(level_of(d, definitions) is Level.CONSTANT for d in domains):
            return map_body(inner, partial(builtin, "'"))
    return term


def match_existential(formula: Term, definitions: Definitions) -> Bind | None:
    r"""Rewrite an existential or ``v \in {e : x \in S}`` as ``\E x \in S : P``; else None."""
    shown = expose_head(formula, definitions)
    image = unfold_head(shown.args[1], definitions) if is_builtin(shown, "\\in") else None
    if is_builtin(shown, "\\in") and is_image(image):
        shown = map_body(image, partial(builtin, "=", shown.args[0]), Binder.EXISTS)
    return shown if is_existential(shown) and len(shown.bounds) == 1 else None


def open_goal(
    goal: Term, definitions: Definitions, taken: Callable[[str], bool], primed: bool = True
) -> Sequent:
    """Move the universal quantifiers and premises of a goal into its ASSUME.

        \\A x \\in S : P(x) => Q(x)    becomes    ASSUME NEW x \\in S, P(x) PROVE Q(x)

    taken   whether a name is already in use, so that no new constant may have it.
    primed  whether to look into a primed goal, too.
    """
    context: list[New | Term | Sequent] = []
    used: set[str] = set()
    while True:
        shown = expose_head(goal, definitions) if primed or not is_builtin(goal, "'") else goal
        if is_universal(shown):
            new, goal = open_bind(shown, lambda s: declare_constant(s, taken, used))
            context.extend(New(b.symbol, b.domain) for b in new)
        elif is_builtin(shown, "=>"):
            context.extend(conjuncts(shown.args[0]))
            goal = shown.args[1]
        elif is_builtin(shown, "~"):
            denied = expose_head(shown.args[0], definitions)
            if not is_existential(denied):
                context.extend(conjuncts(shown.args[0]))
                return Sequent(tuple(context), builtin("FALSE"))
            goal = map_body(denied, partial(builtin, "~"), Binder.FORALL)
        else:
            return Sequent(tuple(context), goal)


def declare_constant(symbol: Symbol, taken: Callable[[str], bool], used: set[str]) -> Symbol:
    """A new constant named after a bound variable; its name is added to ``used``."""
    name = free_name(symbol.name.split("$")[0], lambda n: n in used or taken(n))
    used.add(name)
    return Symbol(name, Kind.CONSTANT, scope="draft")


def list_assumed_terms(obligation: Obligation) -> tuple[Term, ...]:
    """The usable facts that are formulas."""
    return tuple(h.statement for h in obligation.hypotheses if isinstance(h.statement, Term))


def list_given(obligation: Obligation) -> list[Term]:
    """The formulas among the usable facts and the earlier steps."""
    steps = (h.statement for h in obligation.hidden if h.name.startswith("<"))
    return [*list_assumed_terms(obligation), *(step for step in steps if isinstance(step, Term))]


def list_members(facts: Iterable[Term], domain: Term | None) -> list[Term]:
    r"""Each term t for which a fact states ``t \in domain``."""
    return [fact.args[0] for fact in facts if is_builtin(fact, "\\in") and fact.args[1] == domain]


def strip_context(obligation: Obligation) -> Obligation:
    """An open leaf as a query: without the facts that its proof could cite."""
    return replace(obligation, omitted=False, hidden=(), around=())


def list_enclosing_assumptions(obligation: Obligation) -> list[Hypothesis]:
    """The assumptions of the enclosing steps: ``Send(p)`` inside the proof of ``CASE Send(p)``."""
    return [h for h in obligation.hidden if h.name in obligation.step.split("!")]


def find_assumed_action(obligation: Obligation) -> Apply | None:
    """The action that the innermost enclosing case assumes."""
    for t in (h.statement for h in reversed(list_enclosing_assumptions(obligation))):
        if is_call(t) and level_of(t, obligation.definitions) is Level.ACTION:
            return t
    return None


def needs_induction(obligation: Obligation) -> bool:
    """Whether a theorem is about all numbers, sequences or sets, and mentions a recursive definition.

    False for a step without a quantifier over numbers: the steps of an induction need no second one.
    """
    goal = obligation.goal
    numbers = isinstance(goal, Bind) and is_builtin_of(goal.bounds[0].domain, ("Nat", ".."))
    if "<" in obligation.step and not numbers:
        return False
    shown = expose_head(obligation.goal, obligation.definitions)
    domains = [b.domain for b in shown.bounds] if isinstance(shown, Bind) else []
    domains += [t.args[1] for t in list_assumed_terms(obligation) if is_builtin(t, "\\in")]
    if not any(d is not None and is_builtin_of(d, ("Nat", "Seq", "SUBSET", "..")) for d in domains):
        return False
    used = symbols_in(shown, obligation.definitions)
    return any(is_recursive(obligation.definitions[s]) for s in used if s in obligation.definitions)


def is_recursive(definition: Definition) -> bool:
    """Whether it is a recursive operator, or a function such as ``f[n \\in Nat] == ... f[n - 1] ...``."""
    return definition.recursive or is_recursive_function(definition.body)


def is_divisible(obligation: Obligation) -> bool:
    """Whether a goal about states or steps is a conjunction, or is about several actions."""
    definitions = obligation.definitions
    sequent = open_goal(obligation.goal, definitions, lambda _: False)
    premises = [t for t in sequent.context if isinstance(t, Term)]
    stated = (sequent.goal, *premises, *list_assumed_terms(obligation))
    if all(level_of(t, definitions) is Level.CONSTANT for t in stated):
        return False
    if is_builtin(expose_head(sequent.goal, definitions), "/\\") or any(list_action_disjuncts(obligation)):
        return True
    cases = (h.statement for h in list_enclosing_assumptions(obligation))
    in_case = any(isinstance(t, Term) and level_of(t, definitions) is Level.ACTION for t in cases)
    return not in_case and any(is_builtin(t, "[]_") for t in stated[1:])


def list_action_disjuncts(obligation: Obligation) -> Iterator[tuple[Term, ...]]:
    """List the disjuncts of each undecided disjunction in an assumed action."""
    definitions, given = obligation.definitions, dict.fromkeys(list_given(obligation))
    for t in given:
        if not is_builtin(t, "[]_") and level_of(t, definitions) is Level.ACTION:
            for part in conjuncts(unfold_head(t, definitions)):
                way = unfold_head(part, definitions)
                if is_builtin(way, "\\/") and not any(a in given for a in way.args):
                    yield way.args
