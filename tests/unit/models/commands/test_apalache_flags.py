"""``--init``, ``--next`` and ``--cinit`` choose the question, with or without a configuration."""

from pathlib import Path
from typing import Any

import pytest

from tlaverify import api

pytestmark = pytest.mark.mostly_slow(3)

Folder = Any
COUNTER = r"""CONSTANT N
VARIABLE x
ConstInit == N \in 2..3
PrimedInit == N' = 3
WideInit == N \in 3..4
NoInit == N = 2 /\ N = 3
Init == x = 0
High == x = 7
Next == x' = IF x < N THEN x + 1 ELSE 0
Jump == x' = 9
Spec == Init /\ [][Next]_x
Inv == x \in 0..3
IndInit == Inv"""


@pytest.mark.parametrize("configuration", [None, "SPECIFICATION Spec"])
@pytest.mark.parametrize("command", ["check", "inductive"])
@pytest.mark.parametrize(
    ("flags", "code"),
    [
        ("--cinit ConstInit --init Init", 0),
        ("--cinit PrimedInit", 0),
        ("--cinit WideInit", 10),
        ("--cinit ConstInit --init High", 10),
        ("--cinit ConstInit --next Jump", 10),
        ("--cinit Init", 2),
        ("--cinit ConstInit --init Next", 2),
    ],
)
def test_the_flags_decide(
    folder: Folder, configuration: str | None, command: str, flags: str, code: int
) -> None:
    folder.module("M", COUNTER, configuration)
    assert folder.verify(f"{command} M.tla --inv Inv {flags}") == code, folder.output


@pytest.mark.parametrize("command", ["check", "inductive", "inductive --fixed-constants"])
def test_an_initialiser_without_solutions_does_not_pass(folder: Folder, command: str) -> None:
    folder.module("M", COUNTER)
    assert folder.verify(f"{command} M.tla --inv Inv --cinit NoInit") in (2, 4, 10, 11), folder.output


@pytest.mark.parametrize(("start", "code"), [("x = 0", 0), ("x = 5", 10)])
def test_the_real_init_is_checked(folder: Folder, start: str, code: int) -> None:
    folder.module("M", COUNTER.replace("x = 0", start))
    command = "inductive M.tla --inv=Inv --init=IndInit --cinit=ConstInit --fixed-constants"
    assert folder.verify(command) == code, folder.output


def test_initialisers_and_overrides_are_pointed_out(folder: Folder) -> None:
    folder.module("M", COUNTER + "\nOVERRIDE_Next == Jump")
    assert folder.verify("check M.tla --inv Inv") != 0
    assert "--cinit ConstInit" in folder.output
    assert "--set 'Next<-OVERRIDE_Next'" in folder.output


def test_the_api_takes_the_names(folder: Folder) -> None:
    folder.module("M", COUNTER)
    assert api.check(Path("M.tla"), properties=["Inv"], cinit="ConstInit").proved
    assert api.check(Path("M.tla"), properties=["Inv"], cinit="ConstInit", next="Jump").exit_code == 10
    assert api.inductive(Path("M.tla"), ["Inv"], cinit="ConstInit", init="High").exit_code == 10
