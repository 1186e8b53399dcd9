"""The identities of modules and theorems.  Ids such as ``Module!Theorem`` are for people."""

import os
from dataclasses import dataclass

from tlaverify.kernel.sequent import Place


@dataclass(frozen=True, slots=True)
class Identity:
    """Identifies a module, a theorem or an assumption by where its text begins.

    file  the absolute path of the file, with links resolved.
    name  its name or id.  It distinguishes two declarations if an edit moves one to the other's place.
    """

    file: str
    line: int
    column: int
    name: str


def identity_of(name: str, place: Place) -> Identity:
    """The identity of the declaration at ``place``, which is the same for all paths to its file."""
    return Identity(os.path.realpath(place.path), place.line, place.column, name)
