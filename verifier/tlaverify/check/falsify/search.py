"""Look for a small interpretation in which a theorem is false."""

from collections.abc import Sequence
from contextlib import suppress
from itertools import cycle
from random import Random
from typing import Final

from msgspec import Struct

from tlaverify.check.falsify.claim import TheoremClaim
from tlaverify.check.falsify.draw import Values
from tlaverify.check.falsify.guide import Guide
from tlaverify.check.falsify.interpretation import ClaimMachine, SmallInterpretation
from tlaverify.kernel.mentions import reached_subterms
from tlaverify.kernel.operators import OPERATOR_LEVEL
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Level, Num, Str, Symbol, Term, builtin
from tlaverify.models.evaluate.lasso import link_lasso
from tlaverify.models.evaluate.sorts import Sorts
from tlaverify.models.evaluate.values import Undefined, Unlisted, Value
from tlaverify.models.evaluate.work import OutOfFuel, Work

_TEMPORAL: Final = frozenset(name for name, level in OPERATOR_LEVEL.items() if level is Level.TEMPORAL)
_LENGTHS: Final = (2, 6, 1, 12, 3, 24, 4)
"""The lengths of the behaviours that are tried for a temporal statement, in turn."""
_STEPS_TO_START: Final = 40
"""What an attempt costs apart from evaluation.  So a trivial statement is not tried thousands of times."""
_MAX_LISTED: Final = 600
"""The size of the largest set that the evaluator enumerates."""


class PossibleCounterexample(Struct, frozen=True):
    """An interpretation that is a counterexample if the ``undecided`` premises are true in it."""

    interpretation: SmallInterpretation
    undecided: tuple[Term, ...]


class SearchOutcome(Struct, frozen=True):
    """The result of testing a theorem.

    tested          whether the conclusion was decided in an interpretation that satisfies the premises.  If
                    the conclusion is TRUE, the interpretation need not satisfy the fairness conditions.
    counterexample  an interpretation in which all premises are TRUE and the conclusion is FALSE.
    possible        the first interpretation that the evaluator could not judge, if the claim is constant.
    """

    tested: bool = False
    counterexample: SmallInterpretation | None = None
    possible: PossibleCounterexample | None = None


def falsify_claim(claim: TheoremClaim, steps: int, atoms: Sequence[int] = (2, 2, 3)) -> SearchOutcome:
    """Test a claim within a budget of ``steps`` of the evaluator.  The result depends on nothing else.

    atoms  each interpretation draws its number of atoms from these.
    """
    mentioned, literals = _vocabulary(claim)
    claim = replace(claim, symbols=tuple(s for s in claim.symbols if s in mentioned))
    sorts = Sorts(claim.definitions)
    sorts.analyse([builtin("/\\", *claim.terms)])
    temporal = any(s.level is Level.TEMPORAL or s.name in _TEMPORAL for s in mentioned)
    work = Work(steps=steps, size=_MAX_LISTED, models=(0, 1, 2))
    search, random = _Search(claim, work), Random(0)
    for attempt, length in enumerate(cycle(_LENGTHS if temporal else (1,))):
        values = Values(random, literals, work, random.choice(atoms))
        work.witnesses = (frozenset(values.atoms),)  # for ``\E S : DOMAIN f = S \X S`` and the like
        with suppress(OutOfFuel, Unlisted, RecursionError, OverflowError):
            work.spend(_STEPS_TO_START)
            guide = Guide(claim, sorts, values, work)
            if guide.start(against=attempt % 3 == 2):
                search.follow(guide, length)
        if search.outcome.counterexample or work.steps <= 0 or not claim.symbols:
            break
    return search.outcome


class _Search:
    """Judges the interpretations that guides propose; ``outcome`` is the result so far."""

    def __init__(self, claim: TheoremClaim, work: Work) -> None:
        self._claim, self._work = claim, work
        self.outcome = SearchOutcome()

    def follow(self, guide: Guide, length: int) -> None:
        """Judge a behaviour of this length, and longer ones while only fairness excuses the conclusion."""
        for factor in (1, 3, 9):
            if not self._judge(guide.walk(length * factor)):
                return

    def _judge(self, interpretation: SmallInterpretation) -> bool:
        """Update ``outcome``.  Returns whether only fairness keeps the lasso from being a counterexample."""
        claim = self._claim
        machine = ClaimMachine(interpretation.constants, claim.definitions, self._work)
        machine.candidates = interpretation.states
        first = link_lasso(interpretation.states, interpretation.loop)[0]
        held = machine.truth(claim.conclusion, {}, first)
        if isinstance(held, Undefined) or (held and self.outcome.tested):
            return False  # the premises could change nothing
        is_constant = not interpretation.states[0] and not claim.fairness
        undecided = []
        for premise in claim.premises:
            truth = machine.truth(premise, {}, first)
            if isinstance(truth, Undefined) and is_constant and not held and not self.outcome.possible:
                undecided.append(premise)
            elif truth is not True:
                return False
        if not all(machine.obeys(rule, first) for rule in claim.rules):
            return False
        if undecided:
            possible = PossibleCounterexample(interpretation, tuple(undecided))
            self.outcome = replace(self.outcome, possible=possible)
        elif held:
            self.outcome = SearchOutcome(tested=True)
        elif all(machine.truth(formula, {}, first) is True for formula in claim.fairness):
            self.outcome = SearchOutcome(tested=True, counterexample=interpretation)
        else:
            return True
        return False


def _vocabulary(claim: TheoremClaim) -> tuple[set[Symbol], list[Value]]:
    """The symbols, and the numbers and strings, that the claim mentions directly or through definitions."""
    symbols: set[Symbol] = set()
    literals: dict[Value, None] = {}
    for term in reached_subterms(claim.terms, claim.definitions):
        if isinstance(term, Apply):
            symbols.add(term.op)
        elif isinstance(term, (Num, Str)):
            literals[term.value] = None
    return symbols, list(literals)
