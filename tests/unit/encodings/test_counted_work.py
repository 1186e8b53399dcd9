"""What would be written for ever ends at a step that is counted, with a reason."""

from collections.abc import Callable
from pathlib import Path

import pytest

from tlaverify.encodings.encode import STRATEGIES, NotApplicable, encode
from tlaverify.kernel.sequent import Obligation
from tlaverify.language.semantics.load import load_module
from tlaverify.obligations.generate import obligations_of

pytestmark = pytest.mark.mostly_slow(8)

MANY = 30
DECLINING = ("numeric", "sorted", "typed-applied", "typed-paired")  # these decline most sequents
WHOLE = [s for s in STRATEGIES if s not in DECLINING]

Make = Callable[[str], Obligation]


@pytest.fixture
def obligation(tmp_path: Path) -> Make:
    """The one obligation of a module with the given body."""

    def make(body: str) -> Obligation:
        path = tmp_path / "M.tla"
        text = f"---- MODULE M ----\nEXTENDS Integers, Sequences\n{body}\n====\n"
        path.write_text(text, encoding="utf-8")
        program = load_module(path)
        ((found,),) = (t.obligations for t in obligations_of(program.main, program))
        return found

    return make


def nested(before: str, inner: str, after: str) -> str:
    return before * MANY + inner + after * MANY


@pytest.mark.parametrize("strategy", WHOLE)
def test_a_recursive_function_of_two_arguments(obligation: Make, strategy: str) -> None:
    definition = "two[n \\in Nat, s \\in Seq(Nat)] == IF s = <<>> THEN n ELSE two[n + 1, Tail(s)]"
    goal = "THEOREM ASSUME NEW s \\in Seq(Nat) PROVE two[0, s] = two[1, s] BY DEF two"
    assert encode(obligation(f"{definition}\n{goal}"), strategy)


@pytest.mark.parametrize("strategy", WHOLE)
def test_an_operator_on_sequences_of_what_may_be_none(obligation: Make, strategy: str) -> None:
    goal = f"THEOREM ASSUME NEW s PROVE {nested('Tail(', 's', ')')} = 0 OBVIOUS"
    assert encode(obligation(goal), strategy)


@pytest.mark.slow
def test_definitions_that_double_an_argument(obligation: Make) -> None:
    first = "D0(x) == x > 0"
    others = [f"D{i}(x) == D{i - 1}(x) /\\ D{i - 1}(x + 1)" for i in range(1, MANY)]
    names = ", ".join(f"D{i}" for i in range(MANY))
    goal = f"THEOREM ASSUME NEW a \\in Nat PROVE D{MANY - 1}(a) BY DEF {names}"
    made = obligation("\n".join((first, *others, goal)))
    for strategy in STRATEGIES:
        with pytest.raises(NotApplicable, match="steps to write out the definitions; cite fewer"):
            encode(made, strategy)


@pytest.mark.slow
def test_a_tuple_applied_to_its_own_values(obligation: Make) -> None:
    made = obligation(f"THEOREM ASSUME NEW a PROVE {nested('<<2, 3, 1, 4>>[', 'a', ']')} = 0 OBVIOUS")
    plain = "THEOREM ASSUME NEW a PROVE a = a + 0 OBVIOUS"
    (before,) = encode(obligation(plain), "untyped")
    with pytest.raises(NotApplicable, match="steps to write it in SMT-LIB"):
        encode(made, "untyped")
    (after,) = encode(obligation(plain), "untyped")
    assert after.text == before.text
