"""Delete each conjunct of an invariant in turn: ``python -m bench deletions MODULE INVARIANT [OPTION...]``.

``verify inductive`` then gets the module with the OPTIONs.  It should show a counterexample, or prove the
rest.  A conjunct that only joins other names of MODULE stands for these.

A run is stopped at its first counterexample, or after a minute of CPU time.  The exit code is 1 if more than
a tenth of the tables have no answer.
"""

import argparse
import json
import shutil
import sys
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Final

from outcomes import VERIFY
from processes import adopt_orphans, cost_of

from tlaverify.language.syntax import ast
from tlaverify.language.syntax.parse import parse_module
from tlaverify.language.syntax.source import read_source

_LIMIT: Final = 60.0
_OPEN: Final = "open"


def _read_name(expression: ast.Expr) -> str:
    path = expression.path if isinstance(expression, ast.OpApp) else ()
    return path[0].name if len(path) == 1 and isinstance(path[0], ast.Name) else ""


def _split(expression: ast.Expr) -> list[ast.Expr]:
    if isinstance(expression, ast.Junction) and expression.op == "/\\":
        return [part for item in expression.items for part in _split(item)]
    head = expression.path[0] if isinstance(expression, ast.OpApp) else None
    if isinstance(head, ast.Name) and head.name == "/\\":
        return [part for argument in head.args for part in _split(argument)]
    return [expression]


def list_conjuncts(name: str, bodies: Mapping[str, ast.Expr]) -> Iterator[ast.Expr]:
    for conjunct in _split(bodies[name]):
        parts = _split(bodies.get(_read_name(conjunct), conjunct))
        if len(parts) > 1 and all(_read_name(part) in bodies for part in parts):
            yield from list_conjuncts(_read_name(conjunct), bodies)
        else:
            yield conjunct


def delete(text: str, span: ast.Span) -> tuple[str, str]:
    """The text with TRUE in place of the span, and what has stood there."""
    lines = text.splitlines(keepends=True)
    start = len("".join(lines[: span.line - 1])) + span.column - 1
    end = len("".join(lines[: span.end_line - 1])) + span.end_column - 1
    return f"{text[:start]}TRUE{text[end:]}", " ".join(text[start:end].split())


def decide(module: Path, options: Sequence[str]) -> tuple[str, float]:
    """The first cell with a counterexample, ``proved`` or ``open``, and the CPU seconds."""
    trace = module.with_name("trace.jsonl")
    trace.touch()
    flags = ["--trace", trace.name, "--json", "--jobs", "1", "--no-cache"]

    def is_refuted() -> bool:
        """A step that leaves an added type is no answer."""
        lines = trace.read_text(encoding="utf-8").splitlines()
        return any('"counterexample"' in line and '"Types/' not in line for line in lines)

    cost = cost_of(
        [VERIFY, "inductive", module.name, *options, *flags], module.parent, _LIMIT, until=is_refuted
    )
    rows = json.loads(cost.output or "{}").get("conjuncts", ())
    cells = ((row, cell) for row in rows for cell in row["cells"])
    refuted = (f"{row['name']}/{cell['column']}" for row, cell in cells if cell["status"] == "counterexample")
    return next(refuted, "proved" if cost.code == 0 else _OPEN), cost.cpu


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("module", type=Path)
    parser.add_argument("invariant")
    flags, options = parser.parse_known_args()
    adopt_orphans()
    source = read_source(flags.module)
    bodies = {unit.name: unit.body for unit in parse_module(source).units if isinstance(unit, ast.OpDef)}
    answers = []
    print("| Deleted | Answer | CPU seconds |\n|---|---|---:|")
    for conjunct in list_conjuncts(flags.invariant, bodies):
        text, deleted = delete(source.text, conjunct.span)
        with tempfile.TemporaryDirectory() as scratch:
            copy = Path(shutil.copytree(flags.module.parent, Path(scratch, "model")), flags.module.name)
            copy.write_text(text, encoding="utf-8")
            answer, seconds = decide(copy, ["--invariant", flags.invariant, *options])
        answers.append(answer)
        print(f"| `{deleted[:50]}` | {answer} | {seconds:.0f} |", flush=True)
    return int(10 * answers.count(_OPEN) > len(answers))


if __name__ == "__main__":
    sys.exit(main())
