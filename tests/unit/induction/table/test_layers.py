"""A table builds on the invariants that the module has proved, and on no others."""

from collections.abc import Callable
from functools import partial
from typing import Any

import pytest
from module_edits import edit_module

from tlaverify.frontends.cli.start import run

Ask = Callable[[str], Any]
QUESTION = "Layers.tla -p Second"


edit = partial(edit_module, "Layers.tla")


def test_the_verdict_names_the_layer_and_the_proof_cites_it(ask: Ask) -> None:
    found = ask(f"{QUESTION} --write")
    assert found["exit"] == 0 and "on top of First, which FirstHolds proves" in found["summary"]
    check = ["check", found["written"], "--jobs", "1"]
    assert run(check) == 0
    edit("BY DEF First, Next", "OMITTED")
    assert run(check) == 11


def test_the_conjuncts_of_a_layer_get_no_cells(ask: Ask) -> None:
    edit("====", "Both == First /\\ Second\n====")
    found = ask("Layers.tla -p Both")
    assert found["exit"] == 0 and [row["name"] for row in found["conjuncts"]] == ["Second"]


def test_a_counterexample_satisfies_the_layer(ask: Ask) -> None:
    edit("total >= 0", "total # 2")
    found = ask(f"{QUESTION} -x")
    (cell,) = (found["cells"][name] for name in found["false"])
    assert found["exit"] == 10 and "step = -" not in cell["counterexample"]["text"]


def test_an_invariant_is_no_layer_for_itself(ask: Ask) -> None:
    found = ask("Layers.tla -p First")
    assert found["exit"] == 0 and "on top of" not in found["summary"]


def test_liveness_that_excludes_reachable_states_gives_no_layer(ask: Ask) -> None:
    found = ask("Returns.tla -p Inv -x")
    assert found["exit"] == 10 and "on top of" not in found["summary"]


def test_a_layer_with_a_local_name_does_not_spoil_the_proof(ask: Ask) -> None:
    edit("First ==", "LOCAL First ==")
    edit("total >= 0", "step >= 0 /\\ total >= 0")
    assert ask(QUESTION)["exit"] == 0


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("BY DEF First, Next", "OMITTED"),
        pytest.param("step' = step + 1", "step' = step - 2", marks=pytest.mark.slow),
        ("THEOREM FirstHolds == Spec =>", "THEOREM FirstHolds == Spec /\\ [](step > 0) =>"),
    ],
    ids=["unproved", "false", "conditional"],
)
def test_only_a_proved_invariant_is_assumed(ask: Ask, old: str, new: str) -> None:
    edit(old, new)
    found = ask(f"{QUESTION} -x")
    assert found["exit"] == 10 and "on top of" not in found["summary"]


@pytest.mark.parametrize(
    ("fair", "code"),
    [(r"\E n \in 1..2 : total > n /\ Add(n)", 0), (r"\E n \in 1..3 : total > n /\ Add(n)", 10)],
    ids=["a part of Next", "more than Next"],
)
def test_fairness_of_a_guarded_action_keeps_the_layer(ask: Ask, fair: str, code: int) -> None:
    edit(
        "Next == ", "Add(n) == step' = step + n /\\ UNCHANGED total\nNext == (\\E n \\in 1..2 : Add(n)) \\/ "
    )
    edit("<<step, total>>\nFirst", f"<<step, total>> /\\ WF_step({fair})\nFirst")
    edit("BY DEF First, Next", "BY DEF First, Next, Add")
    found = ask(f"{QUESTION} -x")
    notes = [d["message"] for d in found["diagnostics"] if d["code"] == "not-used"]
    assert found["exit"] == code and bool(code) == any("liveness conditions" in note for note in notes)


def test_the_time_limit_ends_the_check_of_a_layer(ask: Ask) -> None:
    """The theorem must not count as unproved, so that the table would go on without it."""
    claim = r"\A a, b, c \in Nat : a * a * a + b * b * b = c * c * c => a * b = 0"
    edit("<1> QED", f"<1>3. {claim} OBVIOUS\n<1> QED")
    found = ask(f"{QUESTION} --budget 1000 --time-limit 2")
    assert found["exit"] == 11 and not found["false"]
