"""Each folder here is a case: some files of a user, and in ``case.toml`` the commands with their results.

    [[run]]
    edit = ["Till.tla", "cash + 1", "cash + fee"]   # optional: first replace this text in that file
    command = "ledger check"                        # the words after `verify`
    exit = 13
    says = ["may be a bug"]                         # optional: parts of the output
    lacks = ["still hold"]                          # optional: what the output must not have
    reads = "r.xml"                                 # optional: `says` and `lacks` are about this file

The commands run in order, in a copy of the folder.
"""

import shutil
import tomllib
from collections.abc import Callable
from pathlib import Path

import pytest
from commands import Finished

CASES = sorted(file.parent for file in Path(__file__).parent.glob("*/case.toml"))


@pytest.mark.mostly_slow(4)
@pytest.mark.parametrize("case", CASES, ids=lambda case: case.name)
def test_case(case: Path, tmp_path: Path, run_verify: Callable[[str], Finished]) -> None:
    shutil.copytree(case, tmp_path, dirs_exist_ok=True)
    for run in tomllib.loads((case / "case.toml").read_text(encoding="utf-8"))["run"]:
        assert run.keys() <= {"edit", "command", "exit", "says", "lacks", "reads"}
        if "edit" in run:
            name, old, new = run["edit"]
            text = (tmp_path / name).read_text(encoding="utf-8")
            assert old in text
            (tmp_path / name).write_text(text.replace(old, new), encoding="utf-8")
        done = run_verify(run["command"])
        text = (tmp_path / run["reads"]).read_text(encoding="utf-8") if "reads" in run else done.text
        shown = f"verify {run['command']}\n{text}"
        assert done.code == run["exit"], shown
        assert [part for part in run.get("says", ()) if part not in text] == [], shown
        assert [part for part in run.get("lacks", ()) if part in text] == [], shown
