"""The modules from which generated proofs copy their laws are proved as they stand."""

from pathlib import Path

import pytest

from tlaverify.check.proofs.draft import ByProof
from tlaverify.frontends.cli.start import run
from tlaverify.induction.graph.facts import laws

MODULES = sorted(Path(laws.__file__).parent.glob("*.tla"))


@pytest.mark.slow
@pytest.mark.parametrize("module", MODULES, ids=lambda module: module.stem)
def test_the_laws_are_proved(module: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path(module.name).write_bytes(module.read_bytes())
    assert run(["check", module.name, "--jobs", "1"]) == 0


def test_a_copy_avoids_the_names_of_the_user() -> None:
    counting = laws.read_laws("Counting")
    names = {"Sized": "Sized2"} | counting.cite_through("Rules")
    copy = counting.copy_unit("SizedLaw", names, taken={"S"})
    assert copy.statement == r"\A S2 : Sized2(S2)"
    assert copy.proof == ByProof(("Rules!FS_CardinalityType",), ("Sized2",))
