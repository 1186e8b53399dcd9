"""Turn a prepared obligation into sequents for the encoder, with Skolem constants and case splits.

Before: hypotheses such as ``Next``, a disjunction of existential formulas, and any goal.
After:  a list of sequents, which must all be proved.  Their hypotheses are single conjuncts, with Skolem
constants in place of existential variables.
"""

from collections.abc import Iterable, Sequence
from functools import partial

from msgspec import Struct

from tlaverify.encodings import pointwise
from tlaverify.encodings.applications import Pairs, apply_lemmas
from tlaverify.encodings.built import instantiate_lemmas, list_built_instances, quantifies_over_space
from tlaverify.encodings.cardinality import cardinality_facts
from tlaverify.encodings.cases import count_actions, hypothesis_to_split
from tlaverify.encodings.choices import choice_facts
from tlaverify.encodings.cone import without_unread_variables
from tlaverify.encodings.discharge import AlphaSet, discharge, unknown_conjuncts, without_conjuncts
from tlaverify.encodings.equations import rewritten
from tlaverify.encodings.frame import is_preserved
from tlaverify.encodings.instances import instances
from tlaverify.encodings.laws import (
    BAGS,
    CHOICES,
    COMPARISONS,
    COUNTS,
    NUMBERS,
    POSITIONS,
    POWERS,
    SELECTIONS,
    SEQUENCES,
    instantiate_laws,
)
from tlaverify.encodings.lemmas import Lemmas
from tlaverify.encodings.matching import lemma_instances
from tlaverify.encodings.named import equate_values
from tlaverify.encodings.sums import count_facts, sum_facts
from tlaverify.encodings.unfold import sequence_facts, unfolded
from tlaverify.encodings.witnesses import negated_goal_instances
from tlaverify.kernel import rules
from tlaverify.kernel.binders import bind, instantiate, open_bind
from tlaverify.kernel.branch import SKOLEM, Branch
from tlaverify.kernel.mentions import symbols_in, variables_in
from tlaverify.kernel.rewrite import all_subterms
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.shapes import is_existential, is_image, is_universal, is_variable
from tlaverify.kernel.term import (
    Bind,
    Binder,
    Kind,
    Symbol,
    Term,
    builtin,
    is_builtin,
    is_builtin_of,
    negation,
    ref,
)
from tlaverify.obligations.prepare import Wording
from tlaverify.obligations.recursion import Unfolding

_MAX_SEQUENTS = 64
_TARGET_CASES = 4
"""Hypotheses are split into cases until there are at least this many sequents for one action."""

_ARBITRARY_GOAL = ref(Symbol("goal", Kind.CONSTANT, 0, scope=SKOLEM))
"""Replaces a goal that equals a hypothesis: a proof for this constant is a proof for every formula."""


class OpenSequent(Struct, frozen=True):
    """The sequent ``hypotheses |- goal``; ``constants`` are the Skolem constants that were introduced."""

    hypotheses: tuple[Term, ...]
    goal: Term
    constants: tuple[Symbol, ...] = ()


_VALID = OpenSequent((_ARBITRARY_GOAL,), _ARBITRARY_GOAL)


class Splitting(Struct, frozen=True):
    """How to split a sequent into several, and which formulas to add.  Actions are always split by disjuncts.

    by_conjunct  make one sequent for each conjunct of the goal.
    by_case      make one sequent for each case of a few hypotheses that share symbols with the goal.
    instances    add instances of lemmas for the sets in the sequent, and of lemmas that conclude the goal;
                 use equations as rewrite rules.
    sizes        with ``instances``: add facts about the cardinalities of finite sets.
    sliced       leave out the variables that nothing reads.
    closed       keep the quantifiers of the goal, so that their witnesses get marks (see ``twins``).
    built        add instances for sets and functions that no term names (see ``built``).
    types_first  begin with the types, so that they simplify all other hypotheses.
    laws         add the laws of sums, selections, bags and fresh numbers.  Without types, they are huge.
    applied      replace the lemmas about folded operators by instances (see ``applications``).
    """

    by_conjunct: bool = False
    by_case: bool = False
    instances: bool = False
    sizes: bool = False
    sliced: bool = False
    closed: bool = False
    built: bool = False
    types_first: bool = False
    laws: bool = True
    applied: Pairs | None = None


def split(
    hypotheses: tuple[Term, ...],
    goal: Term,
    how: Splitting,
    recursive: tuple[Unfolding, ...] = (),
    *,
    unfolds: bool = True,
    notation: Wording | None = None,
) -> list[OpenSequent]:
    """The sequents to prove, at most a few dozen.

    recursive  facts about recursive definitions.
    unfolds    whether their universal axioms are replaced by instances for single terms.
    notation   that of the terms, for the laws.
    """
    recursive = tuple(unfolding for unfolding in recursive if unfolding.axioms)
    if unfolds:
        axioms = frozenset(unfolding.always for unfolding in recursive)
        hypotheses = tuple(h for h in hypotheses if h not in axioms)
    state = Branch(hypotheses, (goal,))
    final = _assume_premise(state, goal) if how.closed else _introduce(state, goal)
    _discharge(state)
    if how.instances:
        _open_memberships(state)
        for fact in instances(state.hypotheses, final):
            state.add(fact)
        _discharge(state)
    out: list[OpenSequent] = []
    states = _split_actions(state)
    if how.by_case:
        states = [c for s in states for c in _split_cases(s, final)]
    for s in states:
        left = without_conjuncts(final, partial(is_preserved, known=s.known))
        if is_preserved(_conclusion(goal), s.known) or (left is not final and is_builtin(left, "TRUE")):
            continue
        for s2, g in _goals(s, left) if how.by_conjunct else [(s, left)]:
            cases = _add_facts(s2, g, how, recursive, Lemmas(notation), unfolds=unfolds)
            out += (_finish(case, last, how) for case, last in cases)
    return out or [_VALID]


def _add_facts(
    state: Branch,
    goal: Term,
    how: Splitting,
    recursive: Sequence[Unfolding],
    lemmas: Lemmas,
    *,
    unfolds: bool,
) -> Iterable[tuple[Branch, Term]]:
    """Add what the strategy derives for one goal.  Returns the sequents that are left to prove."""
    given = state.hypotheses
    _add_recursion(state, goal, recursive, lemmas, unfolds=unfolds, has_laws=how.laws)
    if how.applied:
        _apply_lemmas(state, goal, how.applied)
    if not how.instances:
        return [(state, _build(state, goal) if how.built else goal)]
    last = _elaborate(state, goal, how, lemmas)
    if not how.sizes:
        return [(state, last)]
    # Only now, so that the other facts about sizes are not about the sets in these laws.
    _add_laws(state, [*count_facts(recursive, given, goal, lemmas)], recursive, lemmas)
    return _compare_pointwise(state, last, lemmas)


def _compare_pointwise(state: Branch, goal: Term, lemmas: Lemmas) -> list[tuple[Branch, Term]]:
    """Assume that two functions of counts differ at a new constant, and state the hypotheses there."""
    differ = pointwise.state_difference(goal, lemmas)
    if differ is None:
        return [(state, goal)]
    given = state.hypotheses
    count = len(state.constants)
    state.assume(rules.consequence(differ, {builtin("~", goal), *lemmas.stated}))
    point = ref(state.constants[count])
    for fact, replaced in pointwise.list_instances(given, point, lemmas):
        state.assume(rules.consequence(fact, lemmas.stated.union(given)))
        if replaced is not None:
            state.drop(replaced)
    if not pointwise.lists_numbers(given):
        return [(state, builtin("FALSE"))]
    # A case simplifies only the hypotheses after it.
    later = [h for h in state.hypotheses if h not in given]
    for h in later:
        state.drop(h)
    is_number = builtin("\\in", point, builtin("Int"))
    cases = {is_number: state, builtin("~", is_number): state.copy()}
    for case, branch in cases.items():
        for h in (case, *later):
            branch.assume_part(h)
    return [(branch, builtin("FALSE")) for branch in cases.values()]


def _finish(state: Branch, goal: Term, how: Splitting) -> OpenSequent:
    if how.instances and (goal in state.hypotheses or is_builtin(goal, "TRUE")):  # proved already
        return _VALID
    known = equate_values(state.hypotheses, goal) if how.instances or how.built else state.hypotheses
    if how.types_first:
        known = tuple(sorted(known, key=_is_type, reverse=True))
    if how.sliced:
        known = without_unread_variables(known, goal)
    return OpenSequent(known, goal, state.constants)


def _add_recursion(
    state: Branch,
    goal: Term,
    recursive: Sequence[Unfolding],
    lemmas: Lemmas,
    *,
    unfolds: bool,
    has_laws: bool,
) -> None:
    """Add the equations of recursive definitions for the terms of the sequent, and their laws."""
    given = state.hypotheses
    laws: list[Fact] = []
    for unfolding in recursive:
        if unfolds and (facts := unfolded(unfolding, given, goal)):
            state.assume(unfolding.under(facts))
            laws += sequence_facts(unfolding, facts, lemmas)
    if has_laws:
        laws += sum_facts(recursive, given, goal, lemmas)
        for own in (SELECTIONS, BAGS, NUMBERS):
            laws += instantiate_laws(own, given, goal, lemmas)
    _add_laws(state, laws, recursive, lemmas)


def _add_laws(state: Branch, laws: Sequence[Fact], recursive: Sequence[Unfolding], lemmas: Lemmas) -> None:
    equations = [unfolding.equation for unfolding in recursive]
    for fact in laws:
        state.assume(rules.consequence(fact, lemmas.stated.union(equations)))


def _apply_lemmas(state: Branch, goal: Term, pairs: Pairs) -> None:
    lemmas, facts = apply_lemmas(state.hypotheses, goal, pairs)
    for lemma in lemmas:
        state.drop(lemma)
    for fact in facts:
        state.add(fact)


def _is_type(hypothesis: Term) -> bool:
    """The parameters of an action do not count, so that all actions begin with the same hypotheses."""
    if not is_builtin_of(hypothesis, ("\\in", "\\subseteq")):
        return False
    is_of_step = any(s.scope == SKOLEM or s.name == "'" for s in symbols_in(hypothesis))
    return not is_of_step and not variables_in(hypothesis.args[1], {})


def _conclusion(goal: Term) -> Term:
    """C for the goal ``A => (B => C)``."""
    return _conclusion(goal.args[1]) if is_builtin(goal, "=>") else goal


def _elaborate(state: Branch, goal: Term, how: Splitting, lemmas: Lemmas) -> Term:
    """Add the formulas that follow by syntactic matching, and return the goal, which may be rewritten.

    With ``by_case``, an existential goal becomes FALSE if witnesses were found: then only the negated goal
    for these witnesses is left, as hypotheses.
    """
    _open_memberships(state)
    _discharge(state)
    goal = unknown_conjuncts(goal, state.known)
    as_written, goal = goal, _rewrite(state, goal)
    if goal != as_written:  # a lemma may conclude only the goal as it was written
        for fact in lemma_instances(state.hypotheses, as_written):
            state.add(fact)
    goal = _introduce(state, goal)
    for fact in lemma_instances(state.hypotheses, goal):
        state.add(fact)
    _discharge(state, by_words=True)
    known = state.hypotheses
    denials = negated_goal_instances(known, goal)
    for fact in denials:
        state.add(fact, goal)
    for axiom in choice_facts(known, goal):
        state.assume(axiom)
    chosen = instantiate_laws(CHOICES, known, goal, lemmas)
    others = (POWERS, SEQUENCES, POSITIONS, COMPARISONS) if how.laws else (POWERS, SEQUENCES)
    facts = [*chosen, *(fact for own in others for fact in instantiate_laws(own, known, goal, lemmas))]
    if how.sizes:
        facts += cardinality_facts(known, goal, lemmas, [f.term for f in (*denials, *chosen)])
        facts += instantiate_laws(COUNTS, known, goal, lemmas)
    for fact in facts:
        state.assume(rules.consequence(fact, lemmas.stated.union(known)))
    _discharge(state)
    if _contradictory(state) or is_builtin(unknown_conjuncts(goal, AlphaSet(state.known)), "TRUE"):
        return builtin("TRUE")
    return builtin("FALSE") if how.by_case and denials and is_existential(goal) else goal


def _build(state: Branch, goal: Term) -> Term:
    """Add instances for sets and functions that no term names.  Returns the rest of the goal."""
    while is_universal(goal) and quantifies_over_space(goal):
        goal = _introduce(state, state.name_witness(goal))
    goal = _state_preimage(goal)
    _open_memberships(state)
    for lemma, facts in list(instantiate_lemmas(state.hypotheses, goal)):
        state.drop(lemma)
        for fact in facts:
            state.add(fact)
    for fact in list_built_instances(state.hypotheses, goal, state.constants):
        state.add(fact, goal)
    for axiom in choice_facts(state.hypotheses, goal, with_empty_set=True):
        state.assume(axiom)
    _discharge(state, by_words=True)
    return goal


def _state_preimage(goal: Term) -> Term:
    """Replace ``a \\in {e : x \\in S}`` by ``\\E x \\in S : a = e``, for which a witness can be built."""
    if not is_builtin(goal, "\\in"):
        return goal
    element, image = goal.args
    if not is_image(image):
        return goal
    bounds, value = open_bind(image)
    return bind(Binder.EXISTS, bounds, builtin("=", element, value))


def _rewrite(state: Branch, goal: Term) -> Term:
    """Rewrite the sequent with its own equations: add the rewritten hypotheses, and return the new goal."""
    more, denied = rewritten(state.hypotheses, goal)
    out = negation(rules.consequence(denied, state.known | {builtin("~", goal)}))
    state.avoid(out)
    for fact in more:
        state.add(fact)
    return out


def _contradictory(state: Branch) -> bool:
    """Whether a hypothesis is syntactically the negation of a conjunction of other hypotheses.

    The encoder would state it without using what is known of its terms, which makes it hard to refute.
    """
    denied = (h.args[0] for h in state.hypotheses if is_builtin(h, "~"))
    return any(is_builtin(unknown_conjuncts(t, state.known), "TRUE") for t in denied)


def _open_memberships(state: Branch) -> None:
    """Replace ``x \\in {y \\in S : P(y)}`` by ``x \\in S`` and ``P(x)``; also for ``\\`` and ``\\cap``."""
    changed = True
    while changed:
        changed = False
        # in their order, because earlier hypotheses give forms to the symbols of later ones
        given = state.hypotheses
        for h in given:
            state.drop(h)
        for h in given:
            parts = rules.membership(rules.assume(h))
            if is_builtin(h, "\\in") and is_builtin(h.args[1], "{}") and len(h.args[1].args) == 1:
                parts = (rules.cases(rules.assume(h))[0],)  # an equation, which can rewrite
            changed = changed or bool(parts)
            for part in [p.term for p in parts] or [h]:
                state.assume_part(part)


def _discharge(state: Branch, *, by_words: bool = False) -> None:
    """Remove known premises from the hypotheses, until nothing changes.

    by_words  compare formulas up to alpha-equivalence.
    """
    changed = True
    while changed:
        changed = False
        known = AlphaSet(state.known) if by_words else state.known
        for h in state.hypotheses:
            short = discharge(h, known)
            if short is not h:
                state.drop(h)
                state.assume_part(short)
                changed = True


def _assume_premise(state: Branch, goal: Term) -> Term:
    """Move the premise of an implication to the hypotheses; return the rest of the goal."""
    if not is_builtin(goal, "=>"):
        return goal
    state.assume_part(goal.args[0])
    return goal.args[1]


def _introduce(state: Branch, goal: Term) -> Term:
    """Move universal quantifiers and premises of the goal to the hypotheses; return the rest of the goal."""
    while True:
        goal = _pointwise(goal) or goal
        if is_universal(goal) and _has_constant_domains(goal):
            goal = state.name_witness(goal)
        elif is_builtin(goal, "=>"):
            state.assume_part(goal.args[0])
            goal = goal.args[1]
        elif is_builtin(goal, "~"):
            state.assume_part(goal.args[0])
            return builtin("FALSE")
        elif is_builtin(goal, "\\/"):
            for a in goal.args[:-1]:
                state.assume_part(builtin("~", a))
            goal = goal.args[-1]
        else:
            return goal


def _pointwise(goal: Term) -> Bind | None:
    """Replace ``[x \\in S |-> e] = [y \\in S |-> f]`` by ``\\A x \\in S : e = f[x/y]``."""
    if not is_builtin(goal, "="):
        return None
    a, b = goal.args
    if not (isinstance(a, Bind) and isinstance(b, Bind) and a.binder is b.binder is Binder.FUNCTION):
        return None
    if [x.domain for x in a.bounds] != [x.domain for x in b.bounds]:
        return None
    bounds, left = open_bind(a)
    return bind(Binder.FORALL, bounds, builtin("=", left, instantiate(b, [ref(x.symbol) for x in bounds])))


def _has_constant_domains(goal: Bind) -> bool:
    """Whether to skolemise the goal's variables.  A state-dependent domain would cause case splits."""
    return not any(map(is_variable, all_subterms(goal.domains)))


def _split_actions(state: Branch) -> list[Branch]:
    done: list[Branch] = []
    todo = [state]
    while todo:
        s = todo.pop(0)
        cut = next((h for h in s.hypotheses if count_actions(h)), None)
        if cut is None or len(done) + len(todo) + count_actions(cut) > _MAX_SEQUENTS:
            done.append(s)
            continue
        todo = _branches(s, cut, rules.assume(cut)) + todo
    return done


def _branches(state: Branch, cut: Term, either: Fact) -> list[Branch]:
    """One branch for each case of ``either``, in which the case replaces the hypothesis ``cut``."""
    out = state.cases(either, cut)
    for one in out:
        _discharge(one)
    return out


def _split_cases(state: Branch, goal: Term) -> list[Branch]:
    done = [state]
    while len(done) < _TARGET_CASES:
        found = hypothesis_to_split(done[0].hypotheses, goal)
        if found is None:
            break
        done = [*done[1:], *_branches(done[0], *found)]
    return done


def _goals(state: Branch, goal: Term) -> list[tuple[Branch, Term]]:
    """One goal for each conjunct, with its hypotheses."""
    if is_builtin(goal, "/\\"):
        out = [part for a in goal.args for part in _goals(state, a)]
        return out if len(out) <= _MAX_SEQUENTS else [(state, goal)]
    if is_builtin(goal, "<=>"):
        a, b = goal.args
        return [*_goals(state, builtin("=>", a, b)), *_goals(state, builtin("=>", b, a))]
    s = state.copy()
    final = _introduce(s, goal)
    if final == goal or not is_builtin_of(final, ("/\\", "<=>")):
        return [(s, final)]
    return _goals(s, final)
