"""States and environments for grounding. Arguments are passed by name (``evaluate/frames.py``)."""

from __future__ import annotations

from collections.abc import Hashable
from dataclasses import dataclass, field
from typing import Any

from tlaverify.encodings.finite.symbolic import Symbolic
from tlaverify.kernel.term import Symbol, Term


@dataclass(eq=False, slots=True)
class SymbolicFrame:
    """A state, with the state that primes refer to."""

    state: dict[Symbol, Symbolic]
    following: SymbolicFrame | None
    memo: dict[Any, Any] = field(default_factory=dict)


@dataclass(eq=False, slots=True)
class SymbolicThunk:
    """An unevaluated argument.  Arguments with the same ``key`` have the same value (``shared``)."""

    term: Term
    env: Env
    memo: dict[SymbolicFrame, Symbolic | None] = field(default_factory=dict)
    key: Hashable = None


@dataclass(eq=False, slots=True)
class SymbolicClosure:
    """An operator argument or a LET operator."""

    params: tuple[Symbol, ...]
    body: Term
    env: Env


Env = dict[Symbol, "Symbolic | SymbolicThunk | SymbolicClosure"]
