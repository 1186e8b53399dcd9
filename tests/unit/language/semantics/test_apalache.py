"""Modules for Apalache can be read: its operators, its type annotations, folds that take operators."""

import subprocess
from pathlib import Path

import pytest

MODULE = r"""---- MODULE Votes ----
EXTENDS Integers, FiniteSets, Apalache, Option
CONSTANT
  \* @type: Set(Str);
  Node
VARIABLES
  \* @type: Str -> Int;
  votes,
  \* @type: Int;
  total
(* @typeAlias: state = { votes: Str -> Int, total: Int }; *)
\* @type: () => Bool;
Init == votes := [n \in Node |-> 0] /\ total := 0
\* @type: (Str) => Bool;
Vote(n) == votes' := [votes EXCEPT ![n] = 1] /\ total' := total + 1
Next == \E n \in Node : Vote(n)
Spec == Init /\ [][Next]_<<votes, total>>
Positive == total >= 0
Counted == total = ApaFoldSet(LAMBDA sum, n : sum + votes[n], 0, Node)
====
"""


def infer(loaded: str, folder: Path, text: str, predicate: str) -> str:
    (folder / "Votes.tla").write_text(text, encoding="utf-8")
    return subprocess.run(
        [loaded, "infer", "Votes.tla", "--property", predicate], cwd=folder, capture_output=True, text=True,
        check=False,
    ).stdout  # fmt: skip


@pytest.mark.slow
def test_a_module_for_apalache_is_proved_and_refuted(loaded: str, tmp_path: Path) -> None:
    assert "Positive is proved for constants of every size" in infer(loaded, tmp_path, MODULE, "Positive")
    said = infer(loaded, tmp_path, MODULE, "Counted")
    assert "Counted is false in a reachable state, after 2 steps" in said, "a node votes twice"


def test_a_free_choice_is_reported(loaded: str, tmp_path: Path) -> None:
    text = MODULE.replace("Next ==", "Any == Vote(Guess(Node))\nNext ==")
    (tmp_path / "Votes.tla").write_text(text, encoding="utf-8")
    done = subprocess.run(
        [loaded, "all"], cwd=tmp_path, capture_output=True, text=True, check=False, stdin=subprocess.DEVNULL
    )
    warning = "Guess is one fixed value here; Apalache chooses another one each time"
    assert warning in done.stderr
    done = subprocess.run(
        [loaded, "infer", "Votes.tla", "--property", "Positive"], cwd=tmp_path, capture_output=True,
        text=True, check=False,
    )  # fmt: skip
    assert done.returncode == 0 and done.stderr.count(warning) == 1
