"""The proof status of the package library's theorems, and their unproved dependencies.

The proofs are in ``tests/library``.  ``library/proved.json`` lists the library theorems that each proof
cites.
"""

import json
from collections.abc import Mapping
from functools import cache
from importlib import resources

from tlaverify.kernel.reachable import reachable


@cache
def proved_theorems() -> Mapping[str, tuple[str, ...]]:
    """Map each proved theorem, ``Module!Theorem``, to the library theorems that its proof cites."""
    text = resources.files("tlaverify.language.library").joinpath("proved.json").read_text(encoding="utf-8")
    return {str(name): tuple(map(str, cited)) for name, cited in json.loads(text).items()}


@cache
def trusted_below(theorem: str) -> tuple[str, ...]:
    """The unproved library theorems that a library theorem depends on; the theorem itself if it has no proof.

    >>> trusted_below("NaturalsInduction!GeneralNatInduction")
    ('NaturalsInduction!NatInduction',)
    """
    proved = proved_theorems()
    below = set(reachable([theorem], lambda name: proved.get(name, ())))
    return tuple(sorted(below - proved.keys()))
