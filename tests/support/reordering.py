"""Write a module's variables, constants and actions in another order, which must change no answer."""

from collections.abc import Iterator, Sequence
from itertools import accumulate, groupby
from random import Random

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
