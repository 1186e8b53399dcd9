"""Actions that never happen, or never change anything, are told of by everything that speaks of a proof."""

import json
from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run as verify

pytestmark = pytest.mark.mostly_slow(3)

MODULE = """\
---- MODULE Shop ----
EXTENDS Naturals, TLAPS
CONSTANT Client
VARIABLES state, served
vars == <<state, served>>
TypeOK == state \\in [Client -> {"idle", "waiting"}] /\\ served \\in Nat
Init == state = [c \\in Client |-> "idle"] /\\ served = 0
Come(c) == state[c] = "idle" /\\ state' = [state EXCEPT ![c] = "waiting"] /\\ UNCHANGED served
Serve(c) == state[c] = "waitin" /\\ state' = [state EXCEPT ![c] = "idle"] /\\ served' = served + 1
Look(c) == state[c] = "waiting" /\\ UNCHANGED vars
Leave(c, d) == c # d /\\ state[c] = state[d] /\\ state' = [state EXCEPT ![c] = "idle"] /\\ UNCHANGED served
Next == \\/ \\E c \\in Client : Come(c) \\/ Serve(c) \\/ Look(c)
        \\/ \\E c, d \\in Client : Leave(c, d)
Spec == Init /\\ [][Next]_vars
NeverServed == served = 0
THEOREM Nobody == Spec => []NeverServed
====
"""

WHERE = "in the instances explored (Client = {c1, c2})"
IDLE = [f"Serve never happens {WHERE}", f"Look never changes anything {WHERE}"]
ALONE = ("--json", "--jobs", "1", "--cache-dir", "cache")


def output(document: str) -> list[str]:
    return [d["message"] for d in json.loads(document)["diagnostics"] if d["code"] == "idle-action"]


def test_of_a_theorem_about_a_specification(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    Path("Shop.tla").write_text(MODULE, encoding="utf-8")
    for _ in range(2):  # anew, and from the cache
        code = verify(["all", "Shop.tla", *ALONE, "--report", "page.html"])
        assert code == 11, "it has no proof, and that is all"
        assert output(capsys.readouterr().out) == IDLE
        assert "Serve never happens" in Path("page.html").read_text(encoding="utf-8")
    mended = MODULE.replace('"waitin"', '"waiting"').replace("\\/ Look(c)", "")
    Path("Shop.tla").write_text(mended, encoding="utf-8")
    assert verify(["all", "Shop.tla", *ALONE]) == 11
    assert output(capsys.readouterr().out) == []


def test_of_an_invariant_that_is_found(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    Path("Shop.tla").write_text(MODULE, encoding="utf-8")
    assert verify(["infer", "Shop.tla", "-p", "NeverServed", *ALONE, "--report", "page.html"]) == 0
    assert output(capsys.readouterr().out) == IDLE
    assert "Serve never happens" in Path("page.html").read_text(encoding="utf-8")


QUORUMS = r"""---- MODULE Quorums ----
CONSTANTS Node, Quorum
ASSUME Quorum \subseteq SUBSET Node /\ \A Q, R \in Quorum : Q \cap R # {}
VARIABLES votes, chosen
Init == votes = {} /\ chosen \in Quorum
Vote(n) == votes' = votes \cup {n} /\ UNCHANGED chosen
Choose(Q) == Q \subseteq votes /\ chosen' = Q /\ UNCHANGED votes
Next == (\E n \in Node : Vote(n)) \/ (\E Q \in Quorum : Choose(Q))
Spec == Init /\ [][Next]_<<votes, chosen>>
Known == chosen \in Quorum
====
"""


def test_an_action_that_chooses_among_quorums_is_not_idle(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    """Two nodes have a single quorum, so that there is nothing to choose."""
    monkeypatch.chdir(tmp_path)
    Path("Quorums.tla").write_text(QUORUMS, encoding="utf-8")
    assert verify(["infer", "Quorums.tla", "-p", "Known", *ALONE]) == 0
    assert output(capsys.readouterr().out) == []


@pytest.mark.parametrize(
    ("first", "following"), [("2", "x * x * x"), ("<<0>>", "x \\o x"), ("<<>>", "<<x, x>>")]
)
def test_values_that_explode_end_the_search(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, first: str, following: str
) -> None:
    monkeypatch.chdir(tmp_path)
    text = f"""---- MODULE Grow ----
EXTENDS Naturals, Sequences
VARIABLE x
Never == FALSE /\\ x' = x
Spec == x = {first} /\\ [][x' = {following} \\/ Never]_x
THEOREM Spec => [](x = x)
====
"""
    Path("Grow.tla").write_text(text, encoding="utf-8")
    assert verify(["all", "Grow.tla", *ALONE]) == 11, "it has no proof, and that is all"


# Model values are no strings, so the small values for Shelf satisfy the ASSUME only if there is no item.
SHELVES = r"""---- MODULE Shelves ----
CONSTANTS Item, Shelf
VARIABLE stored
ShelfOf(i) == CASE i = "a" -> "top" [] i = "b" -> "low" [] OTHER -> "nowhere"
ASSUME Item \subseteq {"a", "b"}
ASSUME \A i \in Item : ShelfOf(i) \in Shelf
Store(i) == stored' = stored \cup {i}
Spec == stored = {} /\ [][\E i \in Item : Store(i)]_stored
THEOREM Spec => [](stored \subseteq Item)
====
"""


def test_not_of_an_action_on_the_elements_of_an_empty_set(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    Path("Shelves.tla").write_text(SHELVES, encoding="utf-8")
    assert verify(["all", "Shelves.tla", *ALONE]) == 11
    assert output(capsys.readouterr().out) == []
