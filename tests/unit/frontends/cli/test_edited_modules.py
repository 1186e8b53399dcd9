"""After an edit only what the edit changes is asked anew, and nothing else than without a cache is told."""

import json
from pathlib import Path
from typing import Any

import pytest

from tlaverify.frontends.cli.start import run

TEXT = r"""
---- MODULE Edited ----
EXTENDS Integers
CONSTANT N
ASSUME Known == N \in Nat
Least == 0
Hard(n) == n * n * n # 2 * N * N * N
THEOREM Above == N >= Least BY Known DEF Least
THEOREM Sums == \A i \in Nat : i + 3 = 3 + i OBVIOUS
THEOREM Fermat == ASSUME N > 0, NEW n \in Nat PROVE Hard(n) BY Known DEF Hard
THEOREM Wrong == N = 3 BY Known
====
"""
EDITS = {
    "nothing": ("", ""),
    "one goal": ("3 + i", "4 + i"),
    "a definition": ("Least == 0", "Least == 1"),
    "an assumption": (r"N \in Nat", r"N \in Int"),
    "a proof": ("BY Known DEF Least", "BY DEF Least"),
}


@pytest.mark.slow
@pytest.mark.parametrize("edit", EDITS)
def test_an_edited_module_gives_the_same_output_with_and_without_the_cache(
    edit: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    file, cache = tmp_path / "Edited.tla", ["--cache-dir", str(tmp_path / "cache")]

    def output(*flags: str) -> Any:
        run(["all", str(file), "--json", "--solver", "z3", "--budget", "0.1", "--jobs", "1", *flags])
        theorems = json.loads(capsys.readouterr().out)["modules"][0]["theorems"]
        return [
            {k: v for k, v in o.items() if k not in ("solver_s", "solver_version")}
            for theorem in theorems
            for o in theorem["obligations"]
        ]

    file.write_text(TEXT.lstrip(), encoding="utf-8")
    output(*cache)
    file.write_text(TEXT.lstrip().replace(*EDITS[edit]) + " ", encoding="utf-8")
    assert output(*cache) == output("--no-cache")


@pytest.mark.slow
@pytest.mark.parametrize("edit", [name for name in EDITS if name != "nothing"])
def test_a_false_twin_does_not_inherit_the_cached_proof(
    edit: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("TLAVERIFY_CACHE", "yes")
    file, cache = tmp_path / "Edited.tla", tmp_path / "cache"
    command = ["all", str(file), "--budget", "0.1", "--jobs", "1", "--cache-dir", str(cache)]
    text = TEXT.lstrip().partition("THEOREM Fermat")[0] + "===="
    file.write_text(text, encoding="utf-8")
    assert run(command) == 0
    assert any(cache.iterdir())
    file.write_text(text.replace(*EDITS[edit]), encoding="utf-8")
    assert run(command) in (10, 11)
