"""Choose which hypotheses of a sequent its queries state.

Dropping hypotheses is sound by weakening, so any choice is safe.  A ``Hint`` has the digests of
the hypotheses that an earlier proof used.  It can only choose among the given hypotheses, because it contains
no formula.

After an edit, some hypotheses are new.  The hint says nothing about them, so they are stated, too: one may
stand in the place of a hypothesis that the earlier proof used.
"""

import base64
import hashlib
from collections.abc import Iterable, Sequence
from functools import lru_cache
from typing import Final

from msgspec import Struct

from tlaverify.encodings.encoder import Unencodable
from tlaverify.kernel.branch import SKOLEM
from tlaverify.kernel.rules import separate
from tlaverify.kernel.term import Apply, Bind, Kind, Symbol, Term

type Digests = frozenset[str]
"""The ``digest`` of each of some hypotheses."""

DIGITS: Final = 4
"""The length of a ``digest``.  If two hypotheses have the same one, both are stated, which does no harm."""


class Hint(Struct, frozen=True):
    """The hypotheses that an earlier proof of an obligation used.

    used   the hypotheses that the proof used, for each sequent of the obligation.
    known  all hypotheses that the sequents had, and maybe others; None if that was not recorded.
    """

    used: tuple[Digests, ...]
    known: Digests | None = None


class Stating(Struct, frozen=True):
    """Which hypotheses of a sequent to state.

    only    state those with these digests; None: all.
    known   also state those without one of these digests, because they are new; None: no others.
    named   name the assertions, so that an unsat core tells which hypotheses were used.  Then nothing is
            simplified by means of hypotheses, because the core would not contain these.
    """

    only: Digests | None = None
    known: Digests | None = None
    named: bool = False

    def chosen(self, hypotheses: tuple[Term, ...]) -> tuple[Term, ...]:
        """The hypotheses to state, in their order.

        Raises Unsupported if the hint is stale: either most hypotheses are new, or none is new and the hint
        names one that is missing.
        """
        if self.only is None:
            return separate(hypotheses) if self.named else hypotheses
        parts = separate(hypotheses)
        new = set() if self.known is None else {digest(h) for h in parts} - self.known
        if 2 * len(new) > len(parts):
            raise Unencodable("the hint is for other hypotheses")
        out = tuple(h for h in parts if digest(h) in self.only or digest(h) in new)
        if not new and not self.only.issubset(map(digest, out)):
            raise Unencodable("the hint names a hypothesis that the sequent does not have")
        return out

    def names(self, stated: Iterable[Term]) -> list[str]:
        """The names of the assertions for these hypotheses; empty if they need none."""
        return [f"{digest(h)}.{n}" for n, h in enumerate(stated)] if self.named else []


EVERYTHING: Final = Stating()


def apply_hint(hint: Hint | None, sequents: Sequence[Sequence[Term]]) -> list[Stating]:
    """Choose the hypotheses to state, given those of each sequent.  Raises Unencodable for a stale hint."""
    if hint is None:
        return [EVERYTHING] * len(sequents)
    if len(hint.used) == len(sequents):
        return [Stating(used, hint.known) for used in hint.used]
    if hint.known is None:
        raise Unencodable("the hint has the wrong number of sequents")
    some = frozenset[str]().union(*hint.used)
    return [Stating(some & digests_of(hypotheses), hint.known) for hypotheses in sequents]


def digests_of(hypotheses: Iterable[Term]) -> Digests:
    """The digests of the conjuncts of the hypotheses."""
    return frozenset(map(digest, separate(hypotheses)))


def used(core: Iterable[str]) -> Digests:
    """The digests of the hypotheses in an unsat core; the names of axioms have no dot."""
    return frozenset(name.partition(".")[0] for name in core if "." in name)


@lru_cache(8192)
def digest(hypothesis: Term) -> str:
    """A short digest of the formula.  It is the same in every process.

    It ignores the numbers in the names of new constants and variables, which depend on the rest of the
    sequent.
    """
    out: list[str] = []
    todo: list[Term] = [hypothesis]
    while todo:
        t = todo.pop()
        if isinstance(t, Apply):
            out.append(_name(t.op))
            todo.extend(t.args)
        elif isinstance(t, Bind):
            out.append(t.binder.value)
            out.extend(_name(b.symbol) for b in t.bounds)
            todo.append(t.body)
            todo += t.domains
        else:
            out.append(repr(t))
    mark = hashlib.blake2b("\n".join(out).encode("utf-8", "surrogatepass"), digest_size=DIGITS * 3 // 4)
    return base64.urlsafe_b64encode(mark.digest()).decode()


def _name(symbol: Symbol) -> str:
    if symbol.kind is Kind.BOUND or symbol.scope == SKOLEM:
        return symbol.name.split("$")[0].rstrip("0123456789_")
    return symbol.name
