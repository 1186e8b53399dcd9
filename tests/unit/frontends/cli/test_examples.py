"""Follow the examples of the README and of docs/, and compare the output with the page.

CONTRIBUTING.md describes the fenced blocks.  ``--write-golden`` puts the current output into the pages.
"""

import re
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = pytest.mark.mostly_slow(9)

ROOT = Path(__file__).parents[4]
FENCED = re.compile(r"^```(\w*)\n(.*?)^```", re.DOTALL | re.MULTILINE)
COMMAND = re.compile(r"^\$ (.*)\n((?:(?!\$ ).*\n)*)", re.MULTILINE)
NOT_RUN = re.compile(r"<!-- not run: .+? -->\s*```\w*\n.*?```", re.DOTALL)
TIMES = re.compile(r",? +\d+\.\d+ s( \(solvers \d+\.\d+ s\))?$", re.MULTILINE)

IN_EMPTY_FOLDER = [
    pytest.param("docs/overview.md", "", [10, 0, 0, 13, 0, 10, 0], marks=pytest.mark.slow),
    pytest.param("docs/tutorial.md", "", [0, 10, 0, 0, 0, 10]),
    pytest.param("docs/quorums.md", "", [10, 10, 0, 0, 0], marks=pytest.mark.slow),
    pytest.param("docs/layers.md", "", [10, 0, 11, 0, 0, 10], marks=pytest.mark.slow),
    pytest.param("docs/proofs.md", "", [10, 0, 0, 11, 0], marks=pytest.mark.slow),
    pytest.param("docs/inductive.md", "", [10, 0, 0, 0, 11, 0, 0, 0, 10], marks=pytest.mark.slow),
    pytest.param("docs/pluscal.md", "", [0, 0, 4, 0, 10]),
    pytest.param("docs/from-apalache.md", "", [0, 10, 0, 0]),
    pytest.param("docs/from-tlc.md", "", [0, 0]),
    pytest.param("docs/infer.md", "", [10, 11, 0], marks=pytest.mark.slow),
]
"""The page, the start of a section's heading ("" for the whole page), and the exit codes of its commands."""

WITH_A_MODEL = [
    pytest.param("docs/ci.md", "", [0, 0, 0, 0, 0, 0], marks=pytest.mark.slow),
    pytest.param("docs/models.md", "", [0, 0, 0, 0]),
]
"""These pages need a model, and get that of ``docs/from-tlc.md``."""

IN_REPOSITORY = [
    pytest.param("README.md", "Three jobs", [0, 0, 10], marks=pytest.mark.slow),
    pytest.param("docs/systems.md", "", [0, 0], marks=pytest.mark.slow),
]


def section(page: str, heading: str) -> str:
    text = (ROOT / page).read_text(encoding="utf-8")
    return text.partition(f"\n## {heading}")[2].partition("\n## ")[0] if heading else text


def apply_diff(folder: Path, diff: str) -> None:
    """Apply a diff with one hunk to the module that it names, or to the only one that has its old lines."""
    lines = diff.splitlines(keepends=True)
    pattern = lines.pop(0).split()[1] if diff.startswith("--- ") else "*.tla"
    old, new = ("".join(line[1:] for line in lines if line[0] != other) for other in "+-")
    (module,) = (file for file in folder.glob(pattern) if old in file.read_text(encoding="utf-8"))
    module.write_text(module.read_text(encoding="utf-8").replace(old, new, 1), encoding="utf-8")


def matches(shown: str, printed: str) -> bool:
    """A line ``...`` in the page stands for any lines.  A page may also show no output at all."""
    pattern = r"(?:.*\n)*".join(map(re.escape, re.split(r"^\.\.\.\n", shown, flags=re.MULTILINE)))
    return not shown or re.fullmatch(pattern, printed) is not None


def write_file(folder: Path, kind: str, block: str) -> None:
    """Save a block if it is a module or a configuration."""
    if kind == "tla" and block.startswith("---- MODULE"):
        (folder / f"{block.split()[2]}.tla").write_text(block, encoding="utf-8")
    elif kind == "cfg":
        (folder / block.split()[1]).write_text(block, encoding="utf-8")


def follow(verify: str, folder: Path, page: str, heading: str, write_golden: bool) -> list[int]:
    """Write the files, make the edits and run the commands of a section.  Return the exit codes."""
    codes = []
    for kind, block in FENCED.findall(NOT_RUN.sub("", section(page, heading))):
        write_file(folder, kind, block)
        if kind == "diff":
            apply_diff(folder, block)
        for command, shown in COMMAND.findall(block):
            program, *arguments = shlex.split(command, comments=True)
            assert program == "verify"
            ran = subprocess.run(
                [verify, *arguments],
                cwd=folder, capture_output=True, text=True, check=False, stdin=subprocess.DEVNULL,
            )  # fmt: skip
            codes.append(ran.returncode)
            printed = TIMES.sub("", ran.stdout).strip("\n") + "\n"
            if not matches(shown, printed):
                assert write_golden, f"$ {command}\n{printed}{ran.stderr}"
                text = section(page, "").replace(f"$ {command}\n{shown}", f"$ {command}\n{printed}", 1)
                (ROOT / page).write_text(text, encoding="utf-8")
    return codes


@pytest.fixture
def write_golden(request: pytest.FixtureRequest) -> bool:
    return bool(request.config.getoption("--write-golden"))


@pytest.fixture(autouse=True)
def empty_cache(tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> None:
    """The summary counts cached results, so each page starts as a new user does."""
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path_factory.mktemp("cache")))
    monkeypatch.delenv("TLAVERIFY_CACHE", raising=False)


@pytest.mark.parametrize(("page", "heading", "codes"), IN_EMPTY_FOLDER)
def test_examples_in_an_empty_folder(
    loaded: str, tmp_path: Path, write_golden: bool, page: str, heading: str, codes: list[int]
) -> None:
    assert follow(loaded, tmp_path, page, heading, write_golden) == codes
    for drawn in tmp_path.glob("*.svg"):
        shown = ROOT / "docs" / "pictures" / drawn.name
        if write_golden:
            shutil.copy(drawn, shown)
        assert drawn.read_bytes() == shown.read_bytes()


@pytest.mark.parametrize(("page", "heading", "codes"), WITH_A_MODEL)
def test_examples_with_a_model(
    loaded: str, tmp_path: Path, write_golden: bool, page: str, heading: str, codes: list[int]
) -> None:
    for kind, block in FENCED.findall(section("docs/from-tlc.md", "")):
        write_file(tmp_path, kind, block)
    assert follow(loaded, tmp_path, page, heading, write_golden) == codes


@pytest.mark.parametrize(("page", "heading", "codes"), IN_REPOSITORY)
def test_examples_in_the_repository(
    loaded: str, tmp_path: Path, write_golden: bool, page: str, heading: str, codes: list[int]
) -> None:
    for folder in ("specs", "obligations/ledgers"):  # an example may edit a module
        shutil.copytree(ROOT / folder, tmp_path / folder)
    shutil.copy(ROOT / "pyproject.toml", tmp_path)
    assert follow(loaded, tmp_path, page, heading, write_golden) == codes


def test_every_example_is_run_or_marked() -> None:
    pages = [ROOT / "README.md", *ROOT.glob("docs/**/*.md"), *ROOT.glob("specs/*/README.md")]
    texts = {page.relative_to(ROOT).as_posix(): page.read_text(encoding="utf-8") for page in pages}
    for example in (*IN_EMPTY_FOLDER, *WITH_A_MODEL, *IN_REPOSITORY):
        page, heading = map(str, example.values[:2])
        texts[page] = texts[page].replace(section(page, heading), FENCED.sub("", section(page, heading)))
    assert [page for page, text in texts.items() if "$ verify" in NOT_RUN.sub("", text)] == []


def test_commands_stand_only_in_blocks_that_run() -> None:
    for page in (ROOT / "README.md", *ROOT.glob("docs/*.md")):
        blocks = FENCED.findall(NOT_RUN.sub("", page.read_text(encoding="utf-8")))
        others = "".join(block for kind, block in blocks if kind != "console")
        assert not re.search(r"(^|: )verify ", others, re.MULTILINE), page.name


@pytest.mark.slow
def test_the_python_example(tmp_path: Path) -> None:
    (program,) = (block for kind, block in FENCED.findall(section("docs/api.md", "")) if kind == "python")
    script = tmp_path / "example.py"
    script.write_text(program, encoding="utf-8")
    ran = subprocess.run([sys.executable, script], cwd=ROOT, capture_output=True, text=True, check=True)
    assert "Spec => []MutualExclusion" in ran.stdout
