"""Replace nonlinear integer terms by the normal forms that ``polynomials`` proposes, if Z3 confirms them.

See docs/adr/005.
"""

from collections.abc import Callable, Iterable
from functools import cache
from typing import Final

lazy import z3

from tlaverify.encodings import smt
from tlaverify.encodings.names import symbol_text
from tlaverify.encodings.polynomials import multiplies, normal_form
from tlaverify.encodings.smt import Expr

_MAX_RESOURCE_UNITS: Final = 200_000
"""Z3's rlimit for one confirmation: a few milliseconds."""


def normalize(assertions: Iterable[Expr], propose: Callable[[Expr], Expr] = normal_form) -> list[Expr]:
    """The assertions with their nonlinear integer terms in normal form; each is equivalent to the original.

    Assertions without a product of two non-literals are returned unchanged.  Triggers are not rewritten:
    they contain no arithmetic.
    """
    products: dict[Expr, bool] = {}

    @cache
    def rewrite(e: Expr) -> Expr:
        if not multiplies(e, products):
            return e
        if e.bound:
            body = rewrite(e.args[0])
            # keep all bound variables, even those that cancelled out: triggers may contain them
            return body if body.op is smt.LITERAL else e.with_args((body,))
        if not _is_polynomial(e):
            return smt.rebuild(e, tuple(map(rewrite, e.args)))
        before = rewrite_indeterminates(e)
        after = propose(before) if _is_polynomial(before) else before
        return after if after is before or confirmed(before, after) else before

    def rewrite_indeterminates(e: Expr) -> Expr:
        return smt.rebuild(e, tuple(map(rewrite_indeterminates, e.args))) if _is_polynomial(e) else rewrite(e)

    return [rewrite(a) for a in assertions]


def confirmed(before: Expr, after: Expr) -> bool:
    """Whether Z3 proves that both expressions are equal for all integer values of their indeterminates.

    No hypotheses are used, so the answer is valid in every context.  False also if Z3 gives no answer within
    its resource limit, which counts steps and not time.
    """
    numbers: dict[Expr, int] = {}

    def text(e: Expr) -> str:
        if e.op is smt.LITERAL:
            return f"(- {e.name[1:]})" if e.name.startswith("-") else e.name
        if _is_polynomial(e):
            return f"({e.op.text} {' '.join(map(text, e.args))})"
        return symbol_text(f"x{numbers.setdefault(e, len(numbers))}")

    return before.sort == after.sort and _equal(text(before), text(after), len(numbers))


def _is_polynomial(e: Expr) -> bool:
    return smt.is_arithmetic(e) or smt.is_comparison(e)


@cache
def _equal(before: str, after: str, variables: int) -> bool:
    """Whether Z3 proves that the two SMT-LIB terms over ``x0``, ``x1``, ... are equal, in a new context."""
    declared = "".join(f"(declare-const {symbol_text(f'x{i}')} Int)" for i in range(variables))
    script = f"{declared}(assert (not (= {before} {after})))"
    z3.reset_params()  # a script that ran earlier in this process may have set global parameters
    context = z3.Context()
    try:
        goal = z3.Goal(ctx=context)
        goal.add(z3.parse_smt2_string(script, ctx=context))
        sums = z3.With(z3.Tactic("simplify", ctx=context), som=True)
        solver = z3.Then(sums, z3.Tactic("smt", ctx=context), ctx=context).solver()
        solver.set("rlimit", _MAX_RESOURCE_UNITS)
        solver.add(goal)
        return bool(solver.check() == z3.unsat)
    except z3.Z3Exception:
        return False
    finally:
        del context
