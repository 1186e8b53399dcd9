r"""The part of a sequent that is about numbers alone, without triggers: solvers eliminate its quantifiers.

Before: ``n \in Int``, ``s \in Seq(S)`` |- ``\E k \in Int : n = 2 * k \/ n = 2 * k + 1``.
After:  only the negated goal. With a trigger, solvers would look for a term to try as k, and there is none.

Source: A. Reynolds, T. King and V. Kuncak, "Solving quantified linear arithmetic by counterexample-guided
instantiation", 2017.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import zip_longest

from tlaverify.encodings import smt
from tlaverify.encodings.encoder import Unencodable
from tlaverify.encodings.names import symbol_text
from tlaverify.encodings.smt import BOOL, INT, TRUE, Expr
from tlaverify.encodings.statement import SmtAssertion, list_subterms, stated, text


def numeric_script(assertions: Iterable[SmtAssertion], names: Sequence[str] = ()) -> str:
    """A script that asserts those conjuncts of the assertions that are about numbers and truth values alone.

    names  the names of the first assertions, for unsat cores.

    Raises Unsupported if no quantifier is left, because other encodings are better then.
    """
    kept: list[tuple[Expr, str]] = []
    for statement, name in zip_longest(stated(assertions), names, fillvalue=""):
        assert isinstance(statement, SmtAssertion)
        part = _numeric_part(statement.assertion)
        if part is not None and part != TRUE:
            kept.append((part, name))
    if not any(e.quantified for e, _ in kept):
        raise Unencodable("there is no quantifier over numbers alone")
    constants = {c.name: c.sort for e, _ in kept for c in _constants(e)}
    lines = ["(set-logic ALL)"]
    lines += [f"(declare-fun {symbol_text(name)} () {sort})" for name, sort in sorted(constants.items())]
    lines += [f"(assert (! {text(e)} :named |{n}|))" if n else f"(assert {text(e)})" for e, n in kept]
    return "\n".join(lines) + "\n"


def _numeric_part(e: Expr) -> Expr | None:
    """The conjunction of the conjuncts that are about numbers alone; None if there are none."""
    if e.op is smt.AND:
        kept = tuple(a for a in e.args if _is_numeric(a))
        if not kept:
            return None
        return kept[0] if len(kept) == 1 else Expr(smt.AND, kept, BOOL)
    return e if _is_numeric(e) else None


def _is_numeric(e: Expr) -> bool:
    return all(
        part.sort in (INT, BOOL)
        and not (part.op is smt.APPLY and part.args)
        and all(b.sort in (INT, BOOL) for b in part.bound)
        for part in list_subterms(e)
    )


def _constants(e: Expr) -> Iterator[Expr]:
    return (part for part in list_subterms(e) if part.op is smt.APPLY)
