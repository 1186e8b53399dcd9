"""The state graph of a model in the DOT language of Graphviz."""

from collections.abc import Iterator

from tlaverify.kernel.escapes import as_one_line
from tlaverify.models.evaluate.values import to_text
from tlaverify.models.modelcheck.graph import LabelledGraph


def dot_lines(graph: LabelledGraph, title: str) -> Iterator[str]:
    """Initial states are filled.  A dashed edge leads to a state that SYMMETRY or VIEW counts as the target.

    Unlike TLC's graph, this one is not ``strict``, so Graphviz keeps two actions between the same states.
    """
    yield "digraph states {"
    yield f'  label="{_escape(title)}"; labelloc=t; node [shape=box];'
    for number, state in enumerate(graph.states):
        label = "".join(_escape(f"{name} = {to_text(value)}") + r"\l" for name, value in state.items())
        style = ", style=filled" if number < graph.initial else ""
        yield f'  {number} [label="{label}"{style}];'
    for edge in graph.edges:
        style = "" if edge.exact else ", style=dashed"
        yield f'  {edge.source} -> {edge.target} [label="{_escape(edge.action)}"{style}];'
    yield "}"


def _escape(text: str) -> str:
    return as_one_line(text).replace("\\", "\\\\").replace('"', '\\"')
