"""The inductive proof graph as plain data: the conjuncts of an invariant and their supporting lemmas."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class GraphNode:
    """The property or a lemma, with its formula as TLA+ text.

    sentence  what it says in plain English; empty if it has no simple sentence.
    """

    name: str
    formula: str
    sentence: str = ""


@dataclass(frozen=True, slots=True)
class Need:
    """Without ``lemma``, a step of ``action`` could make ``part`` false.  ``action`` is "" if unknown."""

    part: str
    lemma: str
    action: str


@dataclass(frozen=True, slots=True)
class LemmaDiagram:
    """An inductive proof graph.

    parts  the property first; each lemma follows the first part that needs it.
    """

    parts: tuple[GraphNode, ...]
    needs: tuple[Need, ...]
