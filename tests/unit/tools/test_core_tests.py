"""CI skips the slow tests of the core only if nothing that they use has changed."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from core_tests import INPUTS, RECORD, ROOT, TESTS, digest_inputs, have_passed


@pytest.mark.parametrize(
    "name", ["encodings/tlaverify/encodings/rules/sets.py", "tests/soundness/valid/M.tla", "pyproject.toml"]
)
def test_a_changed_or_removed_input_voids_the_record(name: str, tmp_path: Path) -> None:
    file, record = tmp_path / name, tmp_path / RECORD
    for path in (file, record):
        path.parent.mkdir(parents=True, exist_ok=True)
    file.write_text("old")
    assert not have_passed(tmp_path)
    record.write_text(digest_inputs(tmp_path))
    assert have_passed(tmp_path)
    file.write_text("new")
    assert not have_passed(tmp_path)
    file.unlink()
    assert not have_passed(tmp_path)


def test_the_inputs_cover_the_packages_that_the_tests_import() -> None:
    assert all((ROOT / name).exists() for name in INPUTS)
    covered = {Path(name).name for name in INPUTS if "/tlaverify/" in name}
    files = [ROOT / name for name in TESTS]
    for file in files:  # the loop adds the modules that they share
        text = file.read_text(encoding="utf-8")
        assert set(re.findall(r"tlaverify(?:\.| import )(\w+)", text)) <= covered, file
        assert not re.search(r"\b((installed|loaded)[:,)]|REFUTER)", text), f"{file} starts the whole program"
        names = ("conftest", *re.findall(r"(?:from|import) (\w+)", text))
        beside = {file.with_name(f"{name}.py") for name in names}
        files += [other for other in beside if other.exists() and other not in files]
