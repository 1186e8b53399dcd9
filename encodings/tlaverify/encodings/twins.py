r"""Guide the instances of an induction step with marks and triggers.

A step has one conjunct twice: as a hypothesis, and after the action as its goal.  Each binder of the source
gets a mark of its own, which its *twin* in the other state shares.  A witness has the mark of its binder, and
that mark is a trigger of the twin.  If it is the only trigger, ``\A x : \E y : P`` cannot feed itself.

A mark is true in the intended model, so adding or deleting one keeps the meaning of a formula.  Triggers have
no meaning, and leaving out a hypothesis is sound.  Nothing else happens here (ADR 116).
"""

from functools import lru_cache
from typing import Final
from zlib import crc32

from tlaverify.encodings import smt
from tlaverify.encodings.named import EQUAL_VALUES, NAMED_EQUAL
from tlaverify.encodings.smt import Expr
from tlaverify.kernel.rewrite import children
from tlaverify.kernel.term import Apply, Bind, Kind, Term, is_builtin

_PREFIX: Final = "twin?"
"""No name of TLA+ has a question mark."""


@lru_cache(16384)
def hash_shape(term: Term) -> int:
    """A number that ignores primes and the names of bound variables.  A collision only adds instances."""
    if is_builtin(term, "'"):
        return hash_shape(term.args[0])
    if isinstance(term, Bind):
        head = term.binder.name
    elif not isinstance(term, Apply):
        head = repr(term)
    elif term.op in (NAMED_EQUAL, EQUAL_VALUES):
        head = "="
    else:
        head = "" if term.op.kind is Kind.BOUND else term.op.name
    return crc32(repr((head, *map(hash_shape, children(term)))).encode())


def name_mark(quantifier: Bind, position: int, variables: tuple[Expr, ...]) -> str:
    """The mark for one bound variable of the source, which these variables of SMT-LIB stand for."""
    sorts = "".join(variable.sort.strip("|")[0] for variable in variables)
    return f"{_PREFIX}{hash_shape(quantifier)}.{position}{sorts}"


def is_mark(e: Expr) -> bool:
    return e.op is smt.APPLY and e.name.startswith(_PREFIX)


def find_mark(quantifier: Expr) -> Expr | None:
    """The mark that can serve as a trigger for all variables of the quantifier."""
    (body,) = quantifier.args
    for part in body.args if body.op in (smt.AND, smt.OR) else (body,):
        atom = part.args[0] if part.op is smt.NOT else part
        if is_mark(atom) and atom.applied and atom.free.issuperset(quantifier.bound):
            return atom
    return None


def with_twin_triggers(e: Expr) -> Expr:
    """Give each quantifier its mark as its only trigger."""
    if not e.quantified or not (e.bound or e.op in (smt.NOT, smt.AND, smt.OR)):
        return e
    inner = e.with_args(tuple(map(with_twin_triggers, e.args)))
    if e.bound and not e.pats and (mark := find_mark(e)):
        return smt.quantified(e.op, inner.args[0], e.bound, ((mark,),))
    return inner


def creates_witnesses(e: Expr, polarity: int = 1) -> bool:
    """Whether a solver needs a Skolem symbol to assert the formula.  ``polarity`` is 1, -1, or 0 for both."""
    if not e.quantified:
        return False
    if e.bound and polarity != (1 if e.op is smt.FORALL else -1):
        return True
    if e.op is smt.NOT:
        polarity = -polarity
    elif not e.bound and e.op not in (smt.AND, smt.OR):
        polarity = 0
    return any(creates_witnesses(part, polarity) for part in e.args)


def without_witnesses(e: Expr) -> Expr:
    """The conjuncts whose instances create no witness."""
    parts = smt.operands(smt.AND, e)
    return smt.conj(part for part in parts if part.op is not smt.FORALL or not creates_witnesses(part))
