"""A function from an infinite set is explored if the next conjunct gives all its entries."""

import pytest

MODULE = r"""VARIABLE v
S == {"a", "b"}
Init == v \in [S -> Nat] /\ \A x \in S : v[x] = 0
Next == STEP
Inv == v["a"] < 3"""
CONFIGURATION = "INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE"


@pytest.mark.parametrize(
    ("step", "code", "shown"),
    [
        (r"v' \in [S -> Nat] /\ \A x \in S : v'[x] = (v[x] + 1) % 3", 0, "all 3 states"),
        (r"v' \in [S -> Nat] /\ \A x \in S : v'[x] = v[x] + 1", 10, "after 3 steps"),
        (r"v' \in [S -> Nat] /\ \A x \in S : v'[x] = v[x] - 1", 0, "all 1 state"),
        (r"""v' \in [S -> Nat] /\ \A x \in {"b"} : v'[x] = 0""", 11, "infinite"),
        (r"""v' \in [S -> (1..v["a"]) \cap Nat] /\ \A x \in S : v'[x] = 4 \div v[x]""", 0, "all 1 state"),
    ],
)
def test_the_entries_determine_the_function(folder, step: str, code: int, shown: str) -> None:
    folder.module("Entries", MODULE.replace("STEP", step), CONFIGURATION)
    assert folder.verify("check Entries.tla") == code
    assert shown in folder.output
