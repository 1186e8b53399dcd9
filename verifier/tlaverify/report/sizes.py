"""Say for which sizes a proof holds."""

from __future__ import annotations

from collections.abc import Sequence

from tlaverify.explain.layout import enumerated


def describe_sizes(fixed: Sequence[str], otherwise: str = "constants of every size") -> str:
    """``for N = 2``, from the phrases of ``constants.sizes.list_fixed_sizes``."""
    return f"for {enumerated(fixed) if fixed else otherwise}"
