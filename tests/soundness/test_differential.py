"""The encodings against the evaluator: what has a counterexample is never proved.

Random theorems (``random_theorems``), mostly well typed, are written as TLA+ text.  Where the evaluator
finds an interpretation in which the hypotheses are true and the goal, or else its negation, is false, no
strategy may prove that.  Failures shrink to a small theorem.

TLAVERIFY_DIFFERENTIAL (default 600) is the number of random theorems, TLAVERIFY_DIFFERENTIAL_SEED
(default 0) says which they are, TLAVERIFY_RANDOM_BUDGET (default 0.02) is the budget of a query in
nominal seconds: of those that are proved 99 in 100 take less than 0.05, so that more theorems find more than
more time.  With TLAVERIFY_DIFFERENTIAL_FIGURES the figures of the run are added to that file.
"""

import os
import zlib
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
from differential import PLAIN, interpretations, obligations_in, proving
from hypothesis import HealthCheck, Phase, given, note, seed, settings
from random_collections import write_module
from random_theorems import Theorems, theorems

from tlaverify.kernel.sequent import Obligation, Sequent
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term, builtin
from tlaverify.models.evaluate import binders
from tlaverify.models.evaluate.choose import _choose_bounded, choose
from tlaverify.models.evaluate.evaluate import Interpretation, truth
from tlaverify.models.evaluate.frames import Env, Frame
from tlaverify.models.evaluate.machine import _LAZY, Machine
from tlaverify.models.evaluate.rules import STRICT
from tlaverify.models.evaluate.values import FALSE, Model, Undefined, Value, boolean
from tlaverify.models.evaluate.work import Work

THEOREMS = int(os.environ.get("TLAVERIFY_DIFFERENTIAL", "600"))
SEED = int(os.environ.get("TLAVERIFY_DIFFERENTIAL_SEED", "0"))
FIGURES = os.environ.get("TLAVERIFY_DIFFERENTIAL_FIGURES", "")

# ---------------------------------------------------------- interpretations


NONE = Model("none")
"""What ``CHOOSE x : FALSE`` is: Tail(<<>>), Len of what is not a sequence, a CASE without a true guard."""


@contextmanager
def everywhere_specified() -> Iterator[None]:
    """Within, what TLA+ leaves open, ``f[x]`` outside the domain, ``1 + "a"``, is some value.

    It is always the same for the same operands: each such choice is one that TLA+ allows.
    """
    saved = dict(STRICT)

    def open_(name: str, values: tuple[Value, ...]) -> Value:
        if name == "Tail" or name == "Len":
            return NONE
        mark = zlib.crc32(repr((name, values)).encode())
        if name == "<=":
            return boolean(mark % 2 == 0)
        return (mark % 5, Model(f"{name} {values}"), boolean(mark % 2 == 0), Model("z"))[mark % 4]

    def total(name: str) -> Callable[[tuple[Value, ...], Work], Value | Undefined]:
        def rule(values: tuple[Value, ...], work: Work) -> Value | Undefined:
            if not all(isinstance(v, PLAIN) for v in values):
                return saved[name](values, work)
            if name == "Head" and values == ((),):
                return rule_for["APPLY"]((values[0], 1), work)
            if name == "Tail" and values != ((),):
                return saved[name](values, work)
            if name == "<" and not all(isinstance(v, int) for v in values):
                return FALSE if values[0] == values[1] else rule_for["<="](values, work)
            found = saved[name](values, work)
            return open_(name, values) if isinstance(found, Undefined) else found

        return rule

    def case(machine: Machine, args: tuple[Term, ...], env: Env, frame: Frame) -> Value | Undefined:
        """The choice among the values of the arms whose guards hold: ``CHOOSE v \\in {e, ...} : TRUE``."""
        guards = [machine.truth(g, env, frame) for g in args[: len(args) // 2 * 2 : 2]]
        arms = [machine.value(a, env, frame) for a, g in zip(args[1::2], guards, strict=False) if g is True]
        if any(isinstance(g, Undefined) for g in guards) or not all(isinstance(a, PLAIN) for a in arms):
            return lazily(machine, args, env, frame)
        if not arms:
            return machine.value(args[-1], env, frame) if len(args) % 2 else NONE
        return _choose_bounded(machine, frozenset(a for a in arms if isinstance(a, PLAIN)), lambda _: True)

    def chosen(*where: Any) -> Value | Undefined:
        found = choose(*where)
        return NONE if found == Undefined("CHOOSE from an empty set") else found

    names = ("APPLY", "+", "-", "*", "-.", "\\div", "%", "<", "<=", "Head", "Tail", "Len")
    rule_for = {name: total(name) for name in names}
    lazily = _LAZY["CASE"]
    with pytest.MonkeyPatch.context() as patch:
        for name, rule in rule_for.items():
            patch.setitem(STRICT, name, rule)
        patch.setitem(_LAZY, "CASE", case)
        patch.setattr(binders, "choose", chosen)
        yield


def false_one(obligation: Obligation, count: int) -> tuple[Obligation, Interpretation] | None:
    """The obligation, or else that of the negated goal, with an interpretation that refutes it."""
    negated: Interpretation | None = None
    facts = [h.statement for h in obligation.hypotheses if not isinstance(h.statement, Sequent)]
    if len(facts) < len(obligation.hypotheses):
        return None
    for meaning in interpretations(obligation, count):
        if all(truth(fact, meaning) is True for fact in facts):
            goal = truth(obligation.goal, meaning)
            if goal is False:
                return obligation, meaning
            if goal is True and negated is None:
                negated = meaning
    return None if negated is None else (replace(obligation, goal=builtin("~", obligation.goal)), negated)


# --------------------------------------------------------------------- test


FOUND: Counter[str] = Counter()


def checking(count: int, number: int, *, shrink: bool = True) -> Callable[[], None]:
    """A check of ``count`` theorems; ``number``, the seed, says which."""
    phases = (Phase.explicit, Phase.generate, *((Phase.shrink,) if shrink else ()))

    @seed(number)
    @settings(
        max_examples=max(1, count // 8),
        deadline=None,
        database=None,
        phases=phases,
        suppress_health_check=list(HealthCheck),
    )
    @given(theorems())
    def check(drawn: Theorems) -> None:
        _check(drawn)

    return check


def _check(drawn: Theorems) -> None:
    made = obligations_in(drawn.text)
    FOUND["modules"] += 1
    FOUND["refused"] += not made
    for number, obligation in enumerate(made):
        FOUND["theorems"] += 1
        with everywhere_specified():
            found = false_one(obligation, 40 if number < drawn.open else 6)
        if found is None:
            FOUND["undecided"] += 1
            continue
        FOUND["false"] += 1
        wrong, meaning = found
        how = proving(wrong)
        if how:
            note(drawn.text)
            note(f"{wrong.id}: {wrong.goal!r}")
            note(f"counterexample: {meaning.constants} {meaning.state} {meaning.next_state}")
        assert how == []


@pytest.mark.slow
def test_what_is_false_is_not_proved() -> None:
    checking(THEOREMS, SEED)()
    if FIGURES:
        with Path(FIGURES).open("a", encoding="utf-8") as file:
            file.write(f"seed {SEED}: {dict(FOUND)}\n")
    assert FOUND["theorems"] >= 0.8 * THEOREMS, FOUND
    assert FOUND["false"] >= 0.3 * FOUND["theorems"], FOUND


@pytest.mark.slow
def test_no_law_proves_what_is_false() -> None:
    """Only a few strategies have the laws.  The others would take most of the time."""
    strategies = "typed-def", "typed-sizes"
    found = Counter[str]()
    for obligation in obligations_in(write_module(SEED, THEOREMS // 10)):
        with everywhere_specified():
            wrong = false_one(obligation, 60)
        if wrong:
            assert proving(wrong[0], strategies=strategies) == [], (wrong[0].goal, wrong[1].constants)
        if wrong and wrong[0] is obligation:
            found["false"] += 1
        elif found["proved"] < 4:  # the control: such theorems reach the laws
            found["proved"] += bool(proving(obligation, strategies=strategies))
    assert found["false"] >= THEOREMS // 100 and found["proved"] == 4, found
