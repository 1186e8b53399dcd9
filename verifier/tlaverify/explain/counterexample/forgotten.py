"""Detect a counterexample caused by an action that leaves a variable's next value unconstrained.

    Up == a' = a + 1        "Up says nothing of b' (add UNCHANGED b)"

The evaluator decides this: the action does not determine the variable if it is TRUE although the variable has
no next value.
"""

from msgspec import Struct

from tlaverify.encodings.finite.type_facts import TypeFacts
from tlaverify.explain.counterexample.finite_search import Counterexample, interpretation_of, statements
from tlaverify.explain.layout import enumerated
from tlaverify.kernel.mentions import mentions_next, variables_in
from tlaverify.kernel.rewrite import children
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Kind, Level, Symbol, Term, is_builtin_of
from tlaverify.models.evaluate.evaluate import truth
from tlaverify.models.systems.unfold import unfold_head


class UnconstrainedVariables(Struct, frozen=True):
    """The variables that the action does not determine.

    partly  whether the action determines them in another of its cases.
    """

    variables: tuple[str, ...]
    partly: bool = False

    def text(self, action: str) -> str:
        """``Up says nothing of b' (add UNCHANGED b)``."""
        primed = enumerated([f"{v}'" for v in self.variables])
        listed = ", ".join(self.variables)
        add = f"UNCHANGED <<{listed}>>" if self.variables[1:] else f"UNCHANGED {listed}"
        where = " in one of its cases" if self.partly else ""
        return f"{action} says nothing of {primed}{where} (add {add}{' there' if self.partly else ''})"


def forgotten(obligation: Obligation, found: Counterexample, action: str) -> UnconstrainedVariables | None:
    """The variables that the action does not determine, if leaving them unchanged removes the counterexample.

    action  the name of the action that was taken; empty if it has none.
    """
    stated = statements(obligation)
    if stated is None or not found.next_state:
        return None
    actions = TypeFacts(stated, obligation.goal, obligation.definitions).list_actions()
    if not actions or not _is_whole(obligation):
        return None
    meaning = interpretation_of(found, obligation)

    def is_open(variable: Symbol) -> bool:
        rest = {v: x for v, x in found.next_state.items() if v != variable}
        return all(truth(a, replace(meaning, next_state=rest)) is True for a in actions)

    variables = [v for v in obligation.declared if v.kind is Kind.VARIABLE and v in found.next_state]
    free = [v for v in variables if is_open(v)]
    if not any(found.state.get(v) != found.next_state[v] for v in free):
        return None
    unchanged = {**found.next_state, **{v: found.state[v] for v in free if v in found.state}}
    if truth(obligation.goal, replace(meaning, next_state=unchanged)) is False:
        return None  # the goal is false for another reason
    named = (d for s, d in obligation.definitions.items() if s.name == action and s.level is Level.ACTION)
    partly = any(_primes(d.body, v, obligation) for d in named for v in free)
    return UnconstrainedVariables(tuple(v.name for v in free), partly)


def _primes(action: Term, variable: Symbol, obligation: Obligation) -> bool:
    """Whether some part of the action mentions the variable's next value."""
    definitions = obligation.definitions
    if not mentions_next(action, definitions):
        return False
    head = unfold_head(action, definitions)
    if is_builtin_of(head, ("'", "UNCHANGED")):
        return variable in variables_in(head, definitions)
    return any(_primes(part, variable, obligation) for part in children(head))


def _is_whole(obligation: Obligation) -> bool:
    """Whether the hypotheses contain the action itself, rather than only derived facts about it."""
    around = {"", *obligation.step.split("!")[1:]}
    return all(
        h.name in around
        or (isinstance(h.statement, Term) and not mentions_next(h.statement, obligation.definitions))
        for h in obligation.hypotheses
    )
