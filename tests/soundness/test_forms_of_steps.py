"""The form of a primed variable may use only the hypotheses of its own sequent."""

from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run

pytestmark = pytest.mark.mostly_slow(2)

MODULE = r"""---- MODULE M ----
EXTENDS Integers, Sequences
CONSTANTS Host, h
VARIABLES node, size, unread
Types == node \in [Host -> [queue : Seq(Nat)]] /\ unread \in Host
Step == size' = Len(node[h].queue) /\ unread' = h
LEMMA Known == Types /\ h \in Host /\ Step => size' \in Nat BY DEF Types, Step
LEMMA Asked == %s BY DEF Types, Step
====
"""


@pytest.mark.parametrize(
    ("claim", "is_valid"),
    [
        (r"Types /\ Step /\ h \in Host => size' \in Nat", True),
        (r"Types /\ size' = (CHOOSE g \in Host : TRUE) => size' \in Host", True),
        (r"Types /\ Step => size' \in Nat", False),
        (r"Types /\ (h \in Host \/ size = 0) /\ Step => size' \in Nat", False),
        (r"Types /\ h \in Host /\ Step => size' > 0", False),
        (r"Types /\ h \in Host /\ size' = node[h].queue[1] => size' \in Nat", False),
    ],
)
def test_a_step_after_a_similar_one(tmp_path: Path, claim: str, is_valid: bool) -> None:
    (tmp_path / "M.tla").write_text(MODULE % claim, encoding="utf-8")
    code = run(["check", str(tmp_path / "M.tla"), "--jobs", "1", "--no-cache", "--budget", "0.1"])
    assert code in ((0,) if is_valid else (10, 11))
