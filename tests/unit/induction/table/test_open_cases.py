"""An open cell is narrowed down to a lemma, which closes the cell once it is proved."""

from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

import pytest
from module_edits import edit_module

from tlaverify.frontends.cli.start import run

Ask = Callable[[str], Any]
QUESTION = "Market.tla -p Inv --budget 0.3"
PROOF = r"""
<1> DEFINE P(n) == price[0] <= price[n]
<1>1. P(0) /\ \A n \in Nat : P(n) => P(n + 1)
  BY Rising
<1> HIDE DEF P
<1>2. \A n \in Nat : P(n)
  BY <1>1, NatInduction
<1> QED BY <1>2 DEF P, Inv
"""

pytestmark = pytest.mark.slow


edit = partial(edit_module, "Market.tla")


def test_the_printed_lemma_closes_its_cell_once_it_is_proved(ask: Ask) -> None:
    edit("====", "LEMMA Zero == 0 <= price[0] BY Rising\n====")
    lemma, tried = ask(QUESTION)["cells"]["Inv/Trade"]["parts"]
    assert lemma.endswith("PROVE  (price[0] <= bid)'") and "open'" not in lemma and "bid + later" not in lemma
    assert tried == "it was tried with Zero"

    edit("====", f"{lemma}\n====")
    assert ask(QUESTION)["exit"] == 11

    edit("\n====", f"{PROOF}====")
    found = ask(f"{QUESTION} --write --without cite_theorems")
    assert found["exit"] == 0 and "InvByCases" in Path(found["written"]).read_text(encoding="utf-8")
    assert run(["check", found["written"], "--jobs", "1"]) == 0


def test_a_set_that_may_be_infinite_is_named(ask: Ask) -> None:
    text = r"""---- MODULE Files ----
EXTENDS Naturals
VARIABLES used, last
Max(S) == CHOOSE n \in S : \A m \in S : m <= n
Init == used = {0} /\ last = 0
Create == last' = Max(used) + 1 /\ used' = used \cup {last'}
Spec == Init /\ [][Create]_<<used, last>>
TypeOK == used \subseteq Nat /\ last \in used
====
"""
    Path("Files.tla").write_text(text, encoding="utf-8")
    cells = ask("Files.tla -p TypeOK --budget 0.2")["cells"].values()
    parts = [part for cell in cells for part in cell["parts"]]
    assert "a set is not known to be finite; add this to the invariant: IsFiniteSet(used)" in parts


def test_verbose_narrows_every_open_cell(ask: Ask) -> None:
    rows = "".join(f"Above{n} == price[0] <= price[bid] + {n}\n" for n in range(1, 4))
    edit("====", f"{rows}====")
    found = ask("Market.tla -p Inv -p Above1 -p Above2 -p Above3 --budget 0.02 --verbose")
    left = [cell for cell in found["cells"].values() if cell["status"] != "proved"]
    assert len(left) > 3 and all(cell["parts"][0].startswith("LEMMA") for cell in left)
