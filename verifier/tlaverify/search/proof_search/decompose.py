"""Offer the user ways to split an open step, based on the form of its goal or of a fact.

Before: ``<1>2. Inv'`` where ``Inv == TypeOK /\\ Safe``.
After:  its proof has the open steps ``<2>1. TypeOK'`` and ``<2>2. Safe'``.
"""

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from itertools import islice
from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.draft import StepsProof
from tlaverify.kernel.binders import instantiate
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.sequent import Obligation, Sequent
from tlaverify.kernel.shapes import is_existential, is_universal
from tlaverify.kernel.term import Bind, Level, Term, builtin, is_builtin
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.printing import show
from tlaverify.search.proof_search.problem import Subgoal, add_qed
from tlaverify.search.proof_search.shapes import expose_head, list_assumed_terms, list_members, open_goal

_MAX_FACTS: Final = 6
"""The largest number of facts that are offered, the most recent first.

They must fit into an editor's menu.
"""
_MAX_TITLE_CHARS: Final = 40
"""A title must fit into an editor's menu."""


class Decomposition(Struct, frozen=True):
    """A way to split a goal: its title for the user, and the function that makes the steps."""

    title: str
    steps: Callable[[Subgoal], StepsProof]


def list_decompositions(obligation: Obligation) -> Iterator[Decomposition]:
    """List the splits by the goal's outermost operator, then the splits by a fact. No solver is called.

    Definitions are expanded to find these operators.
    """
    if level_of(obligation.goal, obligation.definitions) is not Level.TEMPORAL:
        yield from _split_goal(obligation)
        yield from islice(_split_facts(obligation), _MAX_FACTS)


def _split_goal(obligation: Obligation) -> Iterator[Decomposition]:
    shown = expose_head(obligation.goal, obligation.definitions)
    if is_builtin(shown, "=>") or is_universal(shown):
        yield Decomposition("Assume what the goal assumes", _suffices_step)
    elif is_builtin(shown, "/\\"):
        yield _offer_steps("Prove each conjunct of the goal by itself", shown.args)
    elif is_builtin(shown, "<=>"):
        a, b = shown.args
        both = builtin("=>", a, b), builtin("=>", b, a)
        yield _offer_steps("Prove both directions of the goal", both)
    elif is_builtin(shown, "\\/"):
        for part in shown.args:
            title = f"Prove {_abbreviate(part, obligation)}, assuming the rest of the goal is false"
            others = tuple(builtin("~", other) for other in shown.args if other is not part)
            yield Decomposition(title, partial(Subgoal.reduce_to, sequent=Sequent(others, part)))
    elif is_existential(shown) and len(shown.bounds) == 1:
        for value in list_members(list_assumed_terms(obligation), shown.bounds[0].domain):
            title = f"Prove that {_abbreviate(value, obligation)} is a witness"
            yield _offer_steps(title, [instantiate(shown, (value,))])


def _split_facts(obligation: Obligation) -> Iterator[Decomposition]:
    """Yield a split for each fact, cited or not, that is a disjunction, an implication or an existential."""
    assumed = (fact for fact in obligation.around if fact.is_assumption)
    for fact in reversed((*assumed, *obligation.hypotheses, *obligation.hidden)):
        if not isinstance(fact.statement, Term):
            continue
        for part in conjuncts(fact.statement):
            name = fact.name or _abbreviate(part, obligation)
            shown = expose_head(part, obligation.definitions)
            if is_builtin(shown, "\\/"):
                yield _offer_steps(f"Use {name}: a case for each disjunct", shown.args, "CASE")
            elif is_builtin(shown, "=>"):
                yield _offer_steps(f"Use {name}: prove what it assumes", shown.args)
            elif is_existential(shown):
                yield Decomposition(f"Use {name}: pick what exists", partial(_pick_step, shown))


def _abbreviate(term: Term, obligation: Obligation) -> str:
    """The term on one line, cut off if it is long."""
    text = " ".join(show(term, names=obligation.names).split())
    return text if len(text) <= _MAX_TITLE_CHARS else f"{text[: _MAX_TITLE_CHARS - 3]}..."


def _suffices_step(problem: Subgoal) -> StepsProof:
    return problem.reduce_to(open_goal(problem.goal, problem.definitions, problem.is_taken))


def _offer_steps(title: str, goals: Sequence[Term], keyword: str = "") -> Decomposition:
    return Decomposition(title, lambda problem: add_qed(*problem.write_steps(goals, keyword)))


def _pick_step(formula: Bind, problem: Subgoal) -> StepsProof:
    return add_qed(problem.pick(formula, [problem.pick_name(b.symbol.name) for b in formula.bounds]))
