"""A SYMMETRY with thousands of permutations costs more than it saves, so it is not used."""

from pathlib import Path

import pytest

from tlaverify import api

MODULE = r"""---- MODULE Holder ----
EXTENDS TLC
CONSTANT Node
VARIABLE holder
Init == holder \in Node
Next == holder' \in Node
Symmetry == Permutations(Node)
====
"""


@pytest.mark.parametrize(("nodes", "states"), [(4, 1), (7, 7)])
def test_only_a_small_group_reduces_the_states(nodes: int, states: int, tmp_path: Path) -> None:
    values = ", ".join(f"n{i}" for i in range(nodes))
    (tmp_path / "Holder.tla").write_text(MODULE, encoding="utf-8")
    (tmp_path / "Holder.cfg").write_text(
        f"INIT Init NEXT Next SYMMETRY Symmetry CONSTANT Node = {{{values}}}"
    )
    answers = api.infer(tmp_path / "Holder.tla", job=api.Job(api.Options(jobs=1))).answers
    assert {answer.finding.coverage.states for answer in answers.values()} == {states}
