"""Of a step that fails is told for which actions and conjuncts it holds, also where it stays unknown."""

from pathlib import Path

import pytest

from tlaverify.kernel.verdict import Refuted, Unknown
from tlaverify.language.semantics.load import load_module
from tlaverify.obligations.generate import obligations_of
from tlaverify.solvers.schedule.options import REFUTER, Options
from tlaverify.solvers.schedule.result import Parts
from tlaverify.solvers.schedule.run import run

pytestmark = pytest.mark.slow

MODULE = """---- MODULE Door ----
EXTENDS Integers
CONSTANT P
VARIABLES pc, held
Type == pc \\in [P -> {"grab", "drop"}] /\\ held \\in SUBSET P
Mutex == \\A a, b \\in held : a = b
Inv == Type /\\ Mutex
grab(p) == pc[p] = "grab" /\\ pc' = [pc EXCEPT ![p] = "drop"] /\\ held' = held \\cup {p}
drop(p) == pc[p] = "drop" /\\ pc' = [pc EXCEPT ![p] = "grab"] /\\ held' = held \\ {p}
none(p) == UNCHANGED <<pc, held>>
each(p) == grab(p) \\/ drop(p)
Next == (\\E p \\in P : each(p)) \\/ \\E p \\in P : none(p)
THEOREM Broken == Inv /\\ [Next]_<<pc, held>> => Inv'  BY DEF Inv, Type, Mutex, Next, each, grab, drop, none
THEOREM Hidden == ASSUME Type, Next PROVE Type'  BY DEF Type, Next, each, drop, none
THEOREM Case == ASSUME Type, [Next]_pc, Next PROVE Type'  BY DEF Type, Next, each, grab, none
THEOREM Nothing == ASSUME Inv, Next PROVE Inv'  BY DEF Next, each
THEOREM Kept == Type /\\ Next => Type'  BY DEF Type, Next, each, grab, drop, none
====
"""


def test_parts_of_what_is_not_proved(tmp_path: Path) -> None:
    file = tmp_path / "Door.tla"
    file.write_text(MODULE, encoding="utf-8")
    program = load_module(file)
    obligations = [o for t in obligations_of(program.main, program) for o in t.obligations]
    options = Options(jobs=1, refuter=REFUTER, parts=True, budget=0.3)
    broken, hidden, case, nothing, kept = run(obligations, options).results
    assert isinstance(broken.verdict, Refuted)
    assert broken.parts == (Parts(("drop", "none", "stuttering"), ("grab",)), Parts(("Type",), ("Mutex",)))
    assert isinstance(hidden.verdict, Unknown)
    assert hidden.parts == (Parts(("drop", "none"), ("grab",), ("grab",)),), "grab is not cited"
    assert case.parts == (Parts(("grab", "none"), ("drop",), ("drop",)),), "the case is no stuttering step"
    assert not nothing.proved
    assert nothing.parts == (), "where nothing holds there is nothing to tell"
    assert kept.proved
    assert kept.parts == ()
    (untold,) = run(obligations[1:2], Options(jobs=1, budget=0.1)).results
    assert untold.parts == ()


BY_CASES = """---- MODULE Commit ----
EXTENDS Integers
VARIABLES a, b
Inv == a \\in Nat /\\ b \\in Nat /\\ a <= b
More == a' = a + 1 /\\ b' = b
Both == a' = a + 1 /\\ b' = b + 1
Wrong == a' = a + 1 /\\ b' = b /\\ a > b + 7
Next == More \\/ Both \\/ Wrong
THEOREM One == ASSUME Inv, [Next]_<<a, b>>, More PROVE Inv' BY DEF Inv
THEOREM Still == ASSUME Inv, [Next]_<<a, b>>, UNCHANGED <<a, b>> PROVE Inv' BY DEF Next
THEOREM Advice == ASSUME Inv, Next PROVE Inv' BY DEF Inv, Next, Wrong
====
"""


@pytest.mark.slow
def test_a_proof_by_cases_is_not_told_of_the_other_cases(tmp_path: Path) -> None:
    file = tmp_path / "Commit.tla"
    file.write_text(BY_CASES, encoding="utf-8")
    program = load_module(file)
    obligations = [o for t in obligations_of(program.main, program) for o in t.obligations]
    one, still, advice = run(obligations, Options(jobs=1, parts=True, budget=0.3)).results
    assert not one.proved
    assert all("Next" not in (*parts.open, *parts.uncited) for r in (one, still) for parts in r.parts)
    # to cite More does not help: it makes Inv false
    assert Parts(("Wrong",), ("More", "Both"), ("Both",)) in advice.parts
