r"""Build the sets and functions that a step needs, but that no term names.

- ``\A S \in SUBSET X : P(S)`` is instantiated with the goal's own set, without or with a parameter of the
  action; and with each set to which the sequent applies one of the operators in P.
- A goal ``\E f \in [S -> T] : P(f)`` gets the identity, and the old witness with the action's update.
  A goal ``\E S \in SUBSET X : P(S)`` gets ``{}``, and likewise the updated old witness.

This is a search: ``kernel.rules`` makes the instances.
"""

from collections.abc import Iterator, Sequence
from itertools import islice
from typing import Final

from tlaverify.encodings.instances import instance, new_facts
from tlaverify.encodings.matching import match
from tlaverify.encodings.named import is_written_out
from tlaverify.kernel import rules
from tlaverify.kernel.binders import bind, fresh, open_bind
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.operators import SET_OPERATIONS
from tlaverify.kernel.rewrite import all_subterms, children, replace_terms, subterms
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.shapes import is_existential, is_filter
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Symbol,
    Term,
    builtin,
    is_builtin,
    is_builtin_of,
    ref,
)

_MAX_VALUES: Final = 6
"""For one quantifier."""


def find_space(domain: Term | None) -> Apply | None:
    """The ``SUBSET X`` or ``[S -> T]`` from which the set selects its elements, if any."""
    if is_filter(domain):
        return find_space(domain.bounds[0].domain)
    if is_builtin(domain, "\\"):
        return find_space(domain.args[0])
    return domain if is_builtin_of(domain, ("SUBSET", "[->]")) else None


def quantifies_over_space(formula: Term) -> bool:
    binders = (t for t in subterms(formula) if isinstance(t, Bind))
    return any(find_space(bound.domain) for t in binders for bound in t.bounds)


def instantiate_lemmas(hypotheses: Sequence[Term], goal: Term) -> Iterator[tuple[Term, list[Fact]]]:
    """Each lemma about all subsets that the sequent applies, with its instances.  It needs no others."""
    for lemma in hypotheses:
        sets = (b.symbol for b in rules.prefix(lemma)[0] if is_builtin(find_space(b.domain), "SUBSET"))
        if (variable := next(sets, None)) and not variables_in(lemma, {}):
            values = dict.fromkeys(_match_sets(lemma, variable, (goal, *hypotheses)))
            if 0 < len(values) <= _MAX_VALUES:
                yield lemma, [instance(rules.assume(lemma), {variable: value}) for value in values]


def list_built_instances(hypotheses: Sequence[Term], goal: Term, constants: Sequence[Symbol]) -> list[Fact]:
    """Facts that follow from the hypotheses and the negated goal.  ``constants`` are the Skolem constants."""
    updates = [h.args for h in hypotheses if is_builtin(h, "=") and is_builtin(h.args[0], "'")]
    varied = _vary_goal_sets(hypotheses, goal, constants, [value for _, value in updates])
    changed = [*islice(varied, _MAX_VALUES)]
    facts: list[Fact] = []
    for fact in (part for h in hypotheses if changed for part in rules.split(rules.assume(h))):
        for bound in rules.prefix(fact.term)[0]:
            if is_builtin(find_space(bound.domain), "SUBSET"):
                facts += (instance(fact, {bound.symbol: value}) for value in changed)
    if is_existential(goal) and len(goal.bounds) == 1:
        denied = rules.assume(builtin("~", goal))
        for value, bounds in islice(_list_witnesses(goal, hypotheses, constants, updates), _MAX_VALUES):
            facts.append(rules.generalise(rules.deny(denied, [value]), bounds))
    return new_facts(facts, hypotheses)


def _match_sets(lemma: Term, variable: Symbol, formulas: Sequence[Term]) -> Iterator[Term]:
    """The values for which a set in the lemma, such as ``{x \\in S : P(x)}``, occurs in the formulas."""
    patterns = dict.fromkeys(t for t in subterms(lemma) if t.free == {variable} and is_written_out(t))
    for pattern in patterns:
        for term in (t for t in all_subterms(formulas) if not t.free and is_written_out(t)):
            yield from (match(pattern, term, frozenset([variable]), {}) or {}).values()


def _vary_goal_sets(
    hypotheses: Sequence[Term], goal: Term, constants: Sequence[Symbol], updated: Sequence[Term]
) -> Iterator[Term]:
    sets = {h.args[0] for h in hypotheses if is_builtin(h, "\\in") and find_space(h.args[1])}
    in_action = set(all_subterms(updated))
    parameters = [c for c in map(ref, constants) if c in in_action]
    for own in (c for c in map(ref, constants) if c in sets and c not in in_action and c in subterms(goal)):
        yield own
        for operator in ("\\", "\\cup"):
            yield from (builtin(operator, own, p if p in sets else builtin("{}", p)) for p in parameters)


def _list_witnesses(
    goal: Bind, hypotheses: Sequence[Term], constants: Sequence[Symbol], updates: Sequence[Sequence[Term]]
) -> Iterator[tuple[Term, list[Bound]]]:
    """Each with the variables whose values the solver is to find."""
    if (space := find_space(goal.bounds[0].domain)) is None:
        return
    is_set, x = is_builtin(space, "SUBSET"), fresh("x")
    yield builtin("{}") if is_set else bind(Binder.FUNCTION, [Bound(x, space.args[0])], ref(x)), []
    before = replace_terms(goal, {t: t.args[0] for t in subterms(goal) if is_builtin(t, "'")})
    assert isinstance(before, Bind)
    old_space = find_space(before.bounds[0].domain) or space
    named: list[Term] = [c for c in map(ref, constants) if builtin("\\in", c, old_space) in hypotheses]
    # If the conjunct holds only under a premise, its old witness is no constant.
    for old in named or [bind(Binder.CHOOSE, *open_bind(before))] if updates else ():
        yield old, []
        for (variable,), value in ((children(primed), value) for primed, value in updates):
            if variable in subterms(value) and is_builtin_of(value, SET_OPERATIONS if is_set else ["EXCEPT"]):
                yield replace_terms(value, {variable: old}), []
                if not is_set:  # the action may write a value of another kind than the witness needs
                    yield _update_freely(value, old, space.args[1])


def _update_freely(update: Term, function: Term, values: Term) -> tuple[Term, list[Bound]]:
    """The function with new variables at the keys of the update."""
    if not is_builtin(update, "EXCEPT"):
        return function, []
    (inner, bounds), y = _update_freely(update.args[0], function, values), fresh("y")
    return builtin("EXCEPT", inner, update.args[1], ref(y)), [*bounds, Bound(y, values)]
