"""Fairness in an instance is that of the instantiated module's own action: who takes another is told so."""

from pathlib import Path

import pytest

from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.verdict import Unknown
from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.printing import show
from tlaverify.obligations.generate import obligations_of
from tlaverify.obligations.temporal.substituted import mistaken_fairness
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.run import run

ABSTRACT = """---- MODULE Abs ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Step == x = 0 /\\ x' = 1
Spec == Init /\\ [][Step]_x /\\ FAIR_x(Step)
Can == ENABLED <<Step>>_x
====
"""

CONCRETE = """---- MODULE Conc ----
EXTENDS Naturals, TLAPS
VARIABLE y
Init == y = 10
Move == y = 10 /\\ y' = 11
Spec == Init /\\ [][Move]_y /\\ FAIR_y(Move)
Inv == y \\in {10, 11}
A == INSTANCE Abs WITH x <- y - 10
LEMMA Typed == Spec => []Inv
<1>1. Init => Inv BY DEF Init, Inv
<1>2. Inv /\\ [Move]_y => Inv' BY DEF Move, Inv
<1>. QED BY <1>1, <1>2, PTL DEF Spec
LEMMA Steps == Inv /\\ [Move]_y => [A!Step]_(y - 10) BY DEF Move, A!Step, Inv
LEMMA Taken == Inv /\\ <<Move>>_y => <<A!Step>>_(y - 10) BY DEF A!Step, Move, Inv
LEMMA Start == Init => A!Init BY DEF Init, A!Init
THEOREM Right == Spec => A!Spec
<1>1. Inv /\\ A!Can => ENABLED <<Move>>_y BY ExpandENABLED DEF A!Can, A!Step, Move, Inv
<1>. QED BY Start, Steps, Taken, Typed, <1>1, PTL DEF Spec, A!Spec, A!Can
THEOREM Mistaken == Spec => A!Spec
<1>1. Inv /\\ ENABLED <<A!Step>>_(y - 10) => ENABLED <<Move>>_y BY ExpandENABLED DEF A!Step, Move, Inv
<1>2. []Inv /\\ FAIR_y(Move) => FAIR_(y - 10)(A!Step) BY <1>1, Taken, PTL
<1>. QED BY Start, Steps, Typed, <1>2, PTL DEF Spec, A!Spec
THEOREM Incomplete == Spec => A!Spec BY Start, Steps, PTL DEF Spec, A!Spec
====
"""


@pytest.fixture(params=["WF", "SF"])
def proofs(request: pytest.FixtureRequest, tmp_path: Path) -> dict[str, list[Obligation]]:
    """The obligations of each theorem, with weak or strong fairness."""
    for name, text in (("Abs", ABSTRACT), ("Conc", CONCRETE)):
        (tmp_path / f"{name}.tla").write_text(text.replace("FAIR", request.param), encoding="utf-8")
    program = load_module(tmp_path / "Conc.tla")
    return {t.name: list(t.obligations) for t in obligations_of(program.main, program)}


def test_what_a_refinement_takes_for_the_fairness_of_the_instance(
    proofs: dict[str, list[Obligation]],
) -> None:
    right, mistaken = run(proofs["Right"], Options(jobs=1)), run(proofs["Mistaken"], Options(jobs=1))
    assert all(result.proved for result in right.results)
    assert all(result.proved for result in mistaken.results), "y' = 11 enables the substituted action"
    (term,) = mistaken_fairness(proofs["Mistaken"][-1])
    assert show(term).endswith("F_(y - 10)(A!Step)")
    assert mistaken_fairness(proofs["Incomplete"][0]) == (), "more is missing there"


def test_a_mapping_that_disables_the_action_is_reported(tmp_path: Path) -> None:
    (tmp_path / "Abs.tla").write_text(ABSTRACT.replace("FAIR", "WF"), encoding="utf-8")
    (tmp_path / "Conc.tla").write_text(
        CONCRETE.replace("FAIR", "WF").replace("y - 10", "2 * (y - 10)"), encoding="utf-8"
    )
    program = load_module(tmp_path / "Conc.tla")
    (mistaken,) = (t for t in obligations_of(program.main, program) if t.name == "Mistaken")
    (last,) = run(mistaken.obligations[-1:], Options(jobs=1)).results
    assert isinstance(last.verdict, Unknown)
    assert {a.name for a in last.attempts} == {"ptl", "reduced"}, "it is told at once"
    assert "(A!Step) is not the fairness that the instance asks for" in last.verdict.reason
