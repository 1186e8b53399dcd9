"""Invariants whose proof depends on constants that the model lacks, or on a count.  Each has a false twin."""

from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run

Capture = pytest.CaptureFixture[str]

SPARES = r"""EXTENDS Naturals, FiniteSets
CONSTANT Pump
VARIABLE mode
Init == mode = [p \in Pump |-> "on"]
Serviced == {p \in Pump : mode[p] = "off"}
Stop(p) == Cardinality(Serviced) < Cardinality(Pump) - 1 /\ mode' = [mode EXCEPT ![p] = "off"]
Start(p) == mode' = [mode EXCEPT ![p] = "on"]
Next == \E p \in Pump : Stop(p) \/ Start(p)
Inv == \E p \in Pump : mode[p] = "on"
"""
NEWEST = r"""EXTENDS Naturals, FiniteSets
CONSTANTS Node, Last
VARIABLES clock, copy
Newest(S) == CHOOSE r \in {copy[n] : n \in S} : \A n \in S : r.version >= copy[n].version
Init == clock = 0 /\ copy = [n \in Node |-> [version |-> 0]]
Write(n) == clock < Last /\ clock' = clock + 1 /\ copy' = [copy EXCEPT ![n] = [version |-> clock + 1]]
Sync(n) == copy' = [copy EXCEPT ![n] = Newest(Node)] /\ UNCHANGED clock
Next == \E n \in Node : Write(n) \/ Sync(n)
Inv == clock \in 0..Last /\ copy \in [Node -> [version : 0..Last]]
"""
TURNSTILE = r"""EXTENDS Naturals
CONSTANT N
VARIABLES total, seen, pc
Init == total = 0 /\ seen = [p \in 1..N |-> 0] /\ pc = [p \in 1..N |-> "read"]
Read(p) == /\ pc[p] = "read" /\ pc' = [pc EXCEPT ![p] = "write"]
           /\ seen' = [seen EXCEPT ![p] = total] /\ UNCHANGED total
Write(p) == /\ pc[p] = "write" /\ pc' = [pc EXCEPT ![p] = "done"]
            /\ total' = seen[p] + 1 /\ UNCHANGED seen
Next == \E p \in 1..N : Read(p) \/ Write(p)
Inv == total <= N
"""
SHELVES = r"""EXTENDS Naturals
CONSTANTS Item, Offered, Recalled, a, b, c
ASSUME Offered \subseteq Item /\ Recalled \subseteq Item /\ {a, b, c} \subseteq Item /\ Offered # {}
VARIABLES chosen, step
Init == chosen \in Offered /\ step = 0
Next == step < 3 /\ step' = step + 1 /\ UNCHANGED chosen
Inv == step = 3 => chosen \notin Recalled
"""
OFFSETS = r"""EXTENDS Integers
CONSTANTS Reader, Last, None
ASSUME Last \in Nat /\ None \in Int \ (0..Last)
VARIABLES head, step, pending, saved
Init == /\ head = 0 /\ step = [r \in Reader |-> "idle"]
        /\ pending = [r \in Reader |-> None] /\ saved = [r \in Reader |-> 0]
Produce == head < Last /\ head' = head + 1 /\ UNCHANGED <<step, pending, saved>>
Fetch(r) == /\ step[r] = "idle" /\ step' = [step EXCEPT ![r] = "busy"]
            /\ pending' = [pending EXCEPT ![r] = head] /\ UNCHANGED <<head, saved>>
Save(r) == /\ step[r] = "busy" /\ step' = [step EXCEPT ![r] = "idle"] /\ UNCHANGED head
           /\ saved' = [saved EXCEPT ![r] = pending[r]] /\ pending' = [pending EXCEPT ![r] = None]
Next == Produce \/ \E r \in Reader : Fetch(r) \/ Save(r)
Inv == \A r \in Reader : saved[r] \in 0..head
"""
TRUE_MODELS = {
    "offsets": (
        OFFSETS,
        "Reader = {a, b} Last = 2 None = 999",
        ('/\\ step[r] = "busy"', '/\\ (step[r] = "busy" \\/ None < 0)'),
    ),
    "spares": (SPARES, "Pump = {a, b}", ("Cardinality(Pump) - 1", "Cardinality(Pump)")),
    "newest": (NEWEST, "Node = {a, b} Last = 2", ("clock < Last", "(clock < Last \\/ Last > 2)")),
    "turnstile": (TURNSTILE, "N = 2", ("seen[p] + 1", "seen[p] + (IF p > 2 THEN 2 ELSE 1)")),
}


def infer(folder: Path, text: str, constants: str) -> int:
    (folder / "M.tla").write_text(f"---- MODULE M ----\n{text}====\n", encoding="utf-8")
    model = f"INIT Init NEXT Next CONSTANTS {constants} INVARIANT Inv CHECK_DEADLOCK FALSE"
    (folder / "M.cfg").write_text(model, encoding="utf-8")
    return run(["infer", str(folder / "M.tla"), "--jobs", "1", "--budget", "0.4"])


@pytest.mark.slow
@pytest.mark.parametrize("name", TRUE_MODELS)
def test_it_is_proved_and_its_twin_is_refuted(tmp_path: Path, capsys: Capture, name: str) -> None:
    text, constants, (right, wrong) = TRUE_MODELS[name]
    assert infer(tmp_path, text, constants) == 0
    assert ("nonempty" in capsys.readouterr().out) == (name == "spares")
    assert infer(tmp_path, text.replace(right, wrong), constants) in (10, 11)
    assert "Inv is false in a reachable state" in capsys.readouterr().out


def test_an_assume_that_allows_the_empty_set_gets_a_violation(tmp_path: Path, capsys: Capture) -> None:
    text = SPARES.replace("VARIABLE", "ASSUME Cardinality(Pump) < 9\nVARIABLE")
    assert infer(tmp_path, text, "Pump = {a, b}") != 0
    assert "Pump = {}" in capsys.readouterr().out


@pytest.mark.slow
def test_a_failed_cell_gives_the_constants_of_a_violation(tmp_path: Path, capsys: Capture) -> None:
    constants = "Item = {a, b, c} Offered = {a} Recalled = {b} a = a b = b c = c"
    assert infer(tmp_path, SHELVES, constants) != 0
    assert "Inv is false in a reachable state" in capsys.readouterr().out


def test_a_module_may_have_its_own_cardinality(tmp_path: Path) -> None:
    text = TURNSTILE.replace("total <= N", "0 <= total").replace("total", "Cardinality")
    assert infer(tmp_path, text, "N = 2") == 0


def test_a_computed_constant_may_have_no_value_for_other_sizes(tmp_path: Path) -> None:
    text = r"""EXTENDS TLC
CONSTANTS Key, Held, k1, k2
VARIABLE last
Home == k1 :> "left" @@ k2 :> "right"
Keys == {k1, k2}
Table == [side \in {"left", "right"} |-> {k \in Key : Home[k] = side}]
Init == \E k \in Key : last = k
Next == \E side \in DOMAIN Held : last' \in Key \ Held[side]
Inv == \E k \in Key : k = last
"""
    assert infer(tmp_path, text, "k1 = k1 k2 = k2 Key <- Keys Held <- Table") == 0
