r"""The part of a sequent that is about numbers alone, without triggers: solvers eliminate its quantifiers.

Before: ``n \in Int``, ``s \in Seq(S)`` |- ``\E k \in Int : n = 2 * k \/ n = 2 * k + 1``.
After:  only the negated goal. With a trigger, solvers would look for a term to try as k, and there is none.

Source: A. Reynolds, T. King and V. Kuncak, "Solving quantified linear arithmetic by counterexample-guided
instantiation", 2017.
"""

from collections.abc import Iterable, Sequence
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
        part = smt.conj(filter(_is_numeric, smt.operands(smt.AND, statement.assertion)))
        if part != TRUE:
            kept.append((part, name))
    if not any(e.quantified for e, _ in kept):
        raise Unencodable("there is no quantifier over numbers alone")
    constants = {c.name: c.sort for e, _ in kept for c in list_subterms(e) if c.op is smt.APPLY}
    lines = ["(set-logic ALL)"]
    lines += [f"(declare-fun {symbol_text(name)} () {sort})" for name, sort in sorted(constants.items())]
    lines += [f"(assert (! {text(e)} :named |{n}|))" if n else f"(assert {text(e)})" for e, n in kept]
    return "\n".join(lines) + "\n"


def _is_numeric(e: Expr) -> bool:
    return all(
        part.sort in (INT, BOOL)
        and not (part.op is smt.APPLY and part.args)
        and all(b.sort in (INT, BOOL) for b in part.bound)
        for part in list_subterms(e)
    )
