"""README's links lead somewhere, and its figures are those of ``docs/figures.md``."""

import re
from pathlib import Path

ROOT = Path(__file__).parents[3]
README = (ROOT / "README.md").read_text(encoding="utf-8")


def table_rows(text: str) -> list[list[str]]:
    """The cells of each table row, without the rules under the headings."""
    rows = re.findall(r"^\| (.*) \|$", text, re.MULTILINE)
    return [row.split(" | ") for row in rows]


def test_the_readme_repeats_the_measured_figures() -> None:
    measured = [row[:2] for row in table_rows((ROOT / "docs/figures.md").read_text(encoding="utf-8"))]
    _, *repeated = table_rows(README.partition("\n## Measured")[2].partition("\n## ")[0])
    assert len(repeated) >= 5
    assert [row for row in repeated if row[:2] not in measured] == []
    assert [row for row in repeated if not row[2].startswith(("`verify ", "`python -m bench "))] == []


def test_the_links_of_the_readme_lead_to_files() -> None:
    """``make docs`` checks the links of all other pages."""
    targets = re.findall(r"\]\((?!https:)([^)#]+)", README)
    assert len(targets) > 10
    assert [target for target in targets if not (ROOT / target).exists()] == []
