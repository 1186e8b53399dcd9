"""What is found word by word follows: rewriting by equations, instances of lemmas, denials at witnesses.

Random sequents over the numbers 0 to 2, with operators that are random tables, whose quantifiers nest, bind
one name twice and have domains that speak of each other.  Where an interpretation makes the hypotheses true,
all that ``equations`` and ``matching`` add must be true, and the goal must not change; where it makes the
goal false as well, so must be what denies the goal at witnesses, and so must one of the sequents that are to
be proved be, for some values of its Skolem constants.  The evaluator says what is true.

TLAVERIFY_FOLLOWS (default 1000) is the number of random sequents, TLAVERIFY_FOLLOWS_SEED (default 0) says
which they are.
"""

import os
from collections import Counter
from collections.abc import Sequence
from itertools import product
from typing import Final

import pytest
from random_sequents import NAMES, NUMBERS, C, F, P, R, S, Sequents, U

from tlaverify.encodings.equations import rewritten
from tlaverify.encodings.matching import lemma_instances
from tlaverify.encodings.named import EQUAL_VALUES
from tlaverify.encodings.sequent import OpenSequent, Splitting, split
from tlaverify.encodings.witnesses import negated_goal_instances
from tlaverify.kernel.rewrite import with_symbols
from tlaverify.kernel.term import Apply, Bind, Binder, Bound, Term, builtin, negation, ref
from tlaverify.models.evaluate.evaluate import Interpretation, truth

pytestmark = pytest.mark.slow

SEQUENTS: Final = int(os.environ.get("TLAVERIFY_FOLLOWS", "1000"))
SEED: Final = int(os.environ.get("TLAVERIFY_FOLLOWS_SEED", "0"))


def _closed(terms: Sequence[Term]) -> bool:
    return not any(t.free for t in terms)


def _refuted(sequent: OpenSequent, meaning: Interpretation) -> bool:
    """Whether ``meaning`` is a counterexample for some numbers as its Skolem constants."""
    equality = builtin("=", ref(C), ref(C)).op
    hypotheses = [with_symbols(h, {EQUAL_VALUES: equality}) for h in sequent.hypotheses]
    for values in product(NUMBERS, repeat=len(sequent.constants)):
        constants = dict(zip(sequent.constants, map(int, values), strict=True))
        here = Interpretation({**meaning.constants, **constants}, meaning.state, meaning.next_state)
        if truth(sequent.goal, here) is not True and all(truth(h, here) is not False for h in hypotheses):
            return True
    return False


def test_what_is_added_follows() -> None:
    made = Sequents(SEED)
    found: Counter[str] = Counter()
    for _ in range(SEQUENTS):
        hypotheses, goal = made.sequent()
        meaning, hypotheses = max(
            ((m, [h for h in hypotheses if truth(h, m) is True]) for m in map(made.interpretation, range(8))),
            key=lambda found: len(found[1]),
        )
        said = truth(goal, meaning)
        facts, denied = rewritten(hypotheses, goal)
        added, changed = [f.term for f in facts], negation(denied.term)
        found["rewritten"] += bool(added)
        found["goal rewritten"] += changed != goal
        assert [h for h in added if truth(h, meaning) is False] == [], (hypotheses, meaning)
        assert {said, truth(changed, meaning)} != {True, False}, (hypotheses, goal, meaning)
        lemmas = [f.term for f in lemma_instances(hypotheses, goal)]
        found["instances"] += len(lemmas)
        assert [h for h in lemmas if truth(h, meaning) is False] == [], (hypotheses, goal, meaning)
        denials = [f.term for f in negated_goal_instances(hypotheses, goal)]
        found["denials"] += len(denials)
        assert _closed((*added, changed, *lemmas, *denials)), (hypotheses, goal)
        if said is False:
            assert [h for h in denials if truth(h, meaning) is False] == [], (hypotheses, goal, meaning)
        for by_case in (False, True):
            how = Splitting(by_case=by_case, instances=True)
            parts = split(tuple(hypotheses), goal, how)
            assert _closed([t for part in parts for t in (*part.hypotheses, part.goal)]), (hypotheses, goal)
            if said is False and all(len(part.constants) <= 4 for part in parts):
                found["refuted by case" if by_case and len(parts) > 1 else "refuted"] += 1
                assert any(_refuted(part, meaning) for part in parts), (hypotheses, goal, meaning)
    kinds = ("rewritten", "goal rewritten", "instances", "denials", "refuted", "refuted by case")
    assert min(found[k] for k in kinds) > SEQUENTS // 50, found


def test_a_lemma_and_the_goal_may_bind_one_name() -> None:
    made, found = Sequents(SEED), 0
    for _ in range(SEQUENTS):
        first, second = made.rng.sample(NAMES, 2)
        name = made.rng.choice(NAMES)
        related = builtin("=>", Apply(R, (ref(first), ref(second))), Apply(P, (ref(first),)))
        inner = Bind(Binder.FORALL, (Bound(second, ref(U)),), related)
        lemma = Bind(Binder.FORALL, (Bound(first, ref(S)),), inner)
        goal = Bind(Binder.EXISTS, (Bound(name, ref(U)),), Apply(P, (Apply(F, (ref(name),)),)))
        meaning = made.interpretation(0)
        if truth(lemma, meaning) is True:
            instances = [f.term for f in lemma_instances([lemma], goal)]
            found += bool(instances)
            assert [h for h in instances if truth(h, meaning) is False] == [], meaning
    assert found > SEQUENTS // 10
