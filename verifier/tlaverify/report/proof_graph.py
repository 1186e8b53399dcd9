"""The reason why an invariant is inductive, as plain data: its parts, and which others each one needs."""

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
    """parts  first the property; each lemma comes after the first part that needs it."""

    parts: tuple[GraphNode, ...]
    needs: tuple[Need, ...]
