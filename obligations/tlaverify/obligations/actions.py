"""Expand action notation: ``UNCHANGED e``, ``[A]_v`` and ``<<A>>_v``."""

from tlaverify.kernel.lint import checked_pass
from tlaverify.kernel.rewrite import map_children
from tlaverify.kernel.term import Apply, Kind, Term, builtin, conjunction, is_builtin


@checked_pass()
def expand_actions(term: Term) -> Term:
    """Expand action notation at every depth ("Specifying Systems", 16.2.3).

    ``UNCHANGED e`` becomes ``e' = e`` (by component for a tuple), ``[A]_v`` becomes ``A \\/ UNCHANGED v``,
    and ``<<A>>_v`` becomes ``A /\\ ~UNCHANGED v``.
    """
    return _expand(term, {})


def _expand(term: Term, memo: dict[Term, Term]) -> Term:
    known = memo.get(term)
    if known is not None:
        return known
    out = map_children(term, lambda t: _expand(t, memo))
    if isinstance(out, Apply) and out.op.kind is Kind.BUILTIN:
        if out.op.name == "UNCHANGED":
            out = unchanged(out.args[0])
        elif out.op.name == "[]_":
            out = builtin("\\/", out.args[0], unchanged(out.args[1]))
        elif out.op.name == "<<>>_":
            out = builtin("/\\", out.args[0], builtin("~", unchanged(out.args[1])))
    memo[term] = out
    return out


def unchanged(term: Term) -> Term:
    """``term' = term``; for a tuple, the conjunction over its components."""
    if is_builtin(term, "<<>>"):
        return conjunction([unchanged(a) for a in term.args])
    return builtin("=", builtin("'", term), term)
