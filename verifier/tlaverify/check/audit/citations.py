"""Check that each citation means what was proved (ADR 088).

A theorem is proved with its own file as the main module.  A module that cites it loads that file again, and
may find other modules for the names in it.  So a citation counts only if, as the citing module reads it,

- the theorem's statement has the digest of the statement that was proved, and
- each assumption under the proof has the digest of an assumption that precedes the theorem.

A link (``selection.cited``) gets the same check, with the stated theorem in place of the cited one.
"""

from collections.abc import Sequence
from functools import cache
from typing import Final

from msgspec import Struct

from tlaverify.kernel.identity import Identity, identity_of
from tlaverify.kernel.sequent import Cited, Obligation, Place
from tlaverify.kernel.verdict import Omitted
from tlaverify.obligations.step_outline import StepOutline
from tlaverify.solvers.schedule.record import Meanings, position_of
from tlaverify.solvers.schedule.result import Result

LINK: Final = "link"
"""The kind of the obligation of a theorem that another module proves (``selection.cited``)."""

_OUT_OF_SCOPE: Final = "out of scope"
"""Stands for an assumption without a digest.  No module makes it, so no other module can cite the proof."""

Leaves = Sequence[Obligation] | Sequence[Result]
"""The obligations of a proof, or their results."""


class _Proof(Struct, frozen=True):
    """A theorem as the module that proves it reads it, with the digests of the assumptions under it."""

    meanings: Meanings
    position: str
    assumed: frozenset[str]


class CitationAudit:
    """Knows what each theorem means and assumes.  Add a theorem after those that it cites."""

    def __init__(self) -> None:
        self._proofs: Final[dict[Identity, _Proof]] = {}
        self._identity: Final = cache(identity_of)

    def add(self, theorem: StepOutline, leaves: Leaves, meanings: Meanings) -> frozenset[str]:
        """Record a theorem of the module with these ``meanings``.  Returns ``list_assumed`` for it."""
        if any(leaf.step == theorem.id and _is_omitted(leaf) for leaf in leaves):
            assumed = meanings.assumed_before(theorem.place)  # a future proof may use all of them
        else:
            assumed = self.list_assumed(theorem.place, leaves, meanings)
        proof = _Proof(meanings, position_of(theorem.place), assumed)
        self._proofs[self._identity(theorem.id, theorem.place)] = proof
        return assumed

    def list_assumed(self, theorem: Place, leaves: Leaves, meanings: Meanings) -> frozenset[str]:
        """The digests of the ASSUMEs and AXIOMs that a proof uses, directly or through other theorems.

        A cited theorem that was not added counts as using all assumptions before it.
        """
        in_scope = meanings.assumed_before(theorem)
        # The proofs of the library are not read, so its assumptions always count as used.
        assumed = set(meanings.of_library & in_scope)
        is_link = any(leaf.kind == LINK for leaf in leaves)
        for cited in {cited for leaf in leaves for cited in leaf.rests_on}:
            if cited.kind == "theorem":
                available = in_scope if is_link else meanings.assumed_before(cited.place)
                proof = self._proofs.get(self._identity(cited.fact, cited.place))
                # An INSTANCE has made the assumptions of its module premises of the cited statement.
                discharged = available - in_scope
                assumed |= (available if proof is None else proof.assumed) - discharged
            elif cited.kind != "trusted-library":
                digest = meanings.assumptions.get(position_of(cited.place), _OUT_OF_SCOPE)
                assumed.add(digest)
        return frozenset(assumed)

    def is_misread(self, cited: Cited, meanings: Meanings, stated: Place | None = None) -> bool:
        """Whether a module with these ``meanings`` takes an added theorem for something that was not proved.

        stated  for a link, the place of the theorem that lacks a proof.
        """
        proof = self._proofs.get(self._identity(cited.fact, cited.place))
        if proof is None:
            return False
        place = stated or cited.place
        position = position_of(place)
        if proof.meanings is meanings and proof.position == position:  # one reading needs no digests
            return False
        read = meanings.statements.get(position)
        if read is None or read != proof.meanings.statements.get(proof.position):
            return True
        return not proof.assumed <= meanings.assumed_before(place)


def _is_omitted(leaf: Obligation | Result) -> bool:
    return leaf.omitted if isinstance(leaf, Obligation) else isinstance(leaf.verdict, Omitted)
