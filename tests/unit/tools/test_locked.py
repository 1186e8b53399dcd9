"""The lock with hashes, which users install, names what the suite runs with."""

import re
import tomllib
from pathlib import Path

import pytest

REQUIREMENTS = Path(__file__).parents[3] / "requirements"


def pins(name: str) -> dict[str, str]:
    text = (REQUIREMENTS / name).read_text(encoding="utf-8")
    found = re.findall(r"^([\w.-]+)==([\w.!+-]+)", text, re.MULTILINE)
    return {re.sub(r"[-_.]+", "-", package).lower(): version for package, version in found}


def test_the_locks_agree() -> None:
    assert pins("locked.txt") == pins("runtime.txt"), "run `make lock`"


@pytest.mark.parametrize("solver", ["z3-solver", "cvc5"])
def test_users_get_the_tested_minor_version_of_a_solver(solver: str) -> None:
    """README's command installs the newest allowed version, and cvc5 1.5.0 removed a part of the API."""
    project = tomllib.loads((REQUIREMENTS.parent / "pyproject.toml").read_text(encoding="utf-8"))["project"]
    (allowed,) = (entry for entry in project["dependencies"] if entry.startswith(solver))
    major, minor, *_ = pins("runtime.txt")[solver].split(".")
    assert allowed.startswith(f"{solver}>={major}.{minor}")
    assert allowed.endswith(f",<{major}.{int(minor) + 1}")


def test_building_the_site_replaces_no_package() -> None:
    others = pins("build.txt") | pins("runtime.txt") | pins("dev.txt")
    assert all(others.get(package, version) == version for package, version in pins("docs.txt").items())


def test_each_package_has_hashes() -> None:
    entries = re.split(r"^(?=\w)", (REQUIREMENTS / "locked.txt").read_text(encoding="utf-8"), flags=re.M)
    assert all("--hash=sha256:" in entry for entry in entries if "==" in entry)
