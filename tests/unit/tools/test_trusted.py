"""docs/trusted.md lists the trusted files with their lines."""

import re

import pytest
import trusted

pytestmark = pytest.mark.mostly_slow(2)


@pytest.mark.slow
def test_the_list_of_trusted_files_is_true() -> None:
    listed = trusted.BLOCK.findall(trusted.DOCUMENT.read_text(encoding="utf-8"))
    assert listed == trusted.listings(), "run python tools/trusted.py, and read the difference"


def test_each_search_has_a_trusted_checker() -> None:
    listed = {".".join(f.relative_to(trusted.ROOT).with_suffix("").parts[2:]) for f in trusted.trusted()}
    assert listed >= trusted.CHECKED.keys()


@pytest.mark.slow
def test_wording_modules_return_only_errors_and_text() -> None:
    text = {"str", "tuple[str, ...]"}
    assert trusted.returned_by_wording() == {"Diagnostic", "DiagnosticError", "None", *text}


def test_one_function_creates_the_result_holds() -> None:
    files = trusted.ROOT.glob("*/tlaverify/**/*.py")
    creating = [f.name for f in files if re.search(r"\bHolds\(", f.read_text(encoding="utf-8"))]
    assert creating == ["holds.py"]
