"""``python -m bench infer_orders FILE:PROPERTY ...``: is the search for an invariant steady?

Runs ``verify infer`` on copies of each module whose variables, constants and actions are in another order.
"""

import argparse
import shutil
import sys
import tempfile
from collections.abc import Iterator, Sequence
from itertools import accumulate, groupby
from pathlib import Path
from random import Random
from statistics import median

from infer_models import Model, ask

from tlaverify.language.syntax import ast
from tlaverify.language.syntax.parse import parse_module
from tlaverify.language.syntax.source import Source


def reordered(text: str, seed: int, relation: str = "Next") -> str:
    """The module with its declarations, and the disjuncts of ``relation``, in a random order."""
    chance, units = Random(seed), parse_module(Source("", text)).units
    starts = [0, *accumulate(len(line) + 1 for line in text.split("\n"))]

    def where(node: ast.Node) -> slice:
        span = node.span
        return slice(starts[span.line - 1] + span.column - 1, starts[span.end_line - 1] + span.end_column - 1)

    def action(node: ast.Node) -> str:
        if isinstance(node, ast.Quant):
            return f"{text[where(node).start : where(node.body).start].strip()} {action(node.body)}"
        parts = list(_disjuncts(node))
        chance.shuffle(parts)
        return " \\/ ".join(f"({action(p)})" for p in parts) if len(parts) > 1 else text[where(node)]

    bodies = (u.body for u in units if isinstance(u, ast.OpDef) and u.name == relation)
    edits = [(where(body), action(body)) for body in bodies]
    for names in _declared_together(units):
        others = chance.sample(names, len(names))
        edits += [(where(old), text[where(new)]) for old, new in zip(names, others, strict=True)]
    for place, new in sorted(edits, reverse=True):
        text = text[: place.start] + new + text[place.stop :]
    return text


def _declared_together(units: Sequence[ast.Node]) -> Iterator[Sequence[ast.Node]]:
    """The variables, and the constants, of each run of declarations: no use can stand between them."""
    for _, run in groupby(units, lambda u: isinstance(u, ast.VariableDecl | ast.ConstantDecl)):
        declarations = list(run)
        yield [n for u in declarations if isinstance(u, ast.VariableDecl) for n in u.names]
        yield [n for u in declarations if isinstance(u, ast.ConstantDecl) for n in u.ops]


def _disjuncts(node: ast.Node) -> Iterator[ast.Node]:
    match node:
        case ast.Junction(op="\\/", items=parts) | ast.OpApp(path=[ast.Name(name="\\/", args=parts)]):
            for part in parts:
                yield from _disjuncts(part)
        case _:
            yield node


def main() -> int:
    """Print a line for each module; 0 if all runs end in a proof."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("questions", nargs="+", metavar="FILE:PROPERTY")
    parser.add_argument("--runs", type=int, default=10)
    parser.add_argument("--cpu", type=int, default=300, help="seconds that each run may take")
    flags = parser.parse_args()
    steady = True
    for question in flags.questions:
        name, _, property_ = question.rpartition(":")
        file, runs = Path(name), []
        with tempfile.TemporaryDirectory() as folder:
            copy = Path(shutil.copytree(file.parent, Path(folder, "copy")), file.name)
            for seed in range(flags.runs):
                copy.write_text(reordered(file.read_text(encoding="utf-8"), seed), encoding="utf-8")
                runs.append(ask(Model(copy, None, property_), flags.cpu, copy.parent))
        failed = [f"seed {seed}: {result}" for seed, (result, _, _) in enumerate(runs) if result != "proved"]
        times = [seconds for _, _, seconds in runs]
        print(
            f"{file.stem:20} {len(runs) - len(failed)} of {len(runs)} proved, median {median(times):.1f} s,"
            f" at most {max(times):.1f} s  {', '.join(failed)}",
            flush=True,
        )
        steady = steady and not failed
    return int(not steady)


if __name__ == "__main__":
    sys.exit(main())
