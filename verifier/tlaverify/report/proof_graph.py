"""The inductive proof graph as plain data: the conjuncts of an invariant and their supporting lemmas."""

from __future__ import annotations

from msgspec import Struct


class GraphNode(Struct, frozen=True):
    """The property or a lemma, with its formula as TLA+ text.

    sentence  what it says in plain English; empty if it has no simple sentence.
    """

    name: str
    formula: str
    sentence: str = ""


class Need(Struct, frozen=True):
    """Without ``lemma``, a step of ``action`` could make ``part`` false.  ``action`` is "" if unknown."""

    part: str
    lemma: str
    action: str


class LemmaDiagram(Struct, frozen=True):
    """An inductive proof graph.

    parts  the property first; each lemma follows the first part that needs it.
    """

    parts: tuple[GraphNode, ...]
    needs: tuple[Need, ...]
