"""The functions that ``docs/walkthrough.md`` names exist, in the files that it gives."""

import ast
import re
from pathlib import Path

ROOT = Path(__file__).parents[2]


def test_each_function_of_the_walkthrough_is_in_its_file() -> None:
    page = (ROOT / "docs/walkthrough.md").read_text(encoding="utf-8")
    rows = re.findall(r"^\| `([\w.]+)` \| `([\w/.]+)` \|", page, re.MULTILINE)
    assert len(rows) == page.count("\n| `") > 0
    sources = [
        file for root in ("verifier", "encodings", "obligations") for file in (ROOT / root).rglob("*.py")
    ]
    for name, path in rows:
        (file,) = (file for file in sources if file.match(path))
        body = ast.parse(file.read_text(encoding="utf-8")).body
        for part in name.split("."):
            defined = {node.name: node for node in body if isinstance(node, ast.FunctionDef | ast.ClassDef)}
            assert part in defined, f"{path} has no {name}"
            body = defined[part].body
