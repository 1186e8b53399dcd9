"""Push existential quantifiers inwards and eliminate them: ``\\E v : v = e /\\ P(v)`` becomes ``P(e)``.

Every step is an equivalence.  The quantifier moves into disjunctions, into bounded existential quantifiers,
and away from conjuncts without its variable.  An equation then determines the variable (the one-point rule).
A variable without such an equation stays quantified.

The variables are rigid and must not occur under a prime, ENABLED or a temporal operator: a state-dependent
``e`` cannot replace them there.
"""

from collections.abc import Sequence

from tlaverify.kernel.binders import bind, free_variables, open_bind
from tlaverify.kernel.lint import checked_pass
from tlaverify.kernel.operators import is_formula
from tlaverify.kernel.rewrite import map_children, substitute
from tlaverify.kernel.shapes import is_existential, is_function
from tlaverify.kernel.term import (
    Apply,
    Binder,
    Bound,
    Kind,
    Symbol,
    Term,
    builtin,
    conjunction,
    disjunction,
    is_builtin,
)

_MAX_DISJUNCTS = 64  # the largest number of disjuncts; beyond that, the quantifier stays


def eliminate(variables: Sequence[Symbol], body: Term, *, guess: bool = False) -> Term:
    """A formula equivalent to ``\\E variables : body`` (unbounded), with as few quantifiers as possible.

    ``\\E u, v : u = x + 1 /\\ (P(u) \\/ v \\in S)`` becomes ``P(x + 1) \\/ \\E v : v \\in S``.
    The variables are fresh.

    guess  whether ``\\E v : P(v)`` may become ``P(e) \\/ \\E v : P(v)``, for a likely witness e.
    """
    out = _Elimination(guess).exists(frozenset(variables), [body])
    # a quantified formula is Boolean, but the result of the elimination need not be: \E v : v = x /\ v
    return out if is_formula(out) else builtin("/\\", builtin("TRUE"), out)


@checked_pass()
def eliminate_all(term: Term) -> Term:
    """``eliminate`` for all unbounded existential quantifiers of a first-order term, innermost first."""
    out = map_children(term, eliminate_all)
    if is_existential(out) and all(b.domain is None for b in out.bounds):
        bounds, body = open_bind(out)
        return eliminate([b.symbol for b in bounds], body, guess=True)
    return out


class _Elimination:
    def __init__(self, guess: bool) -> None:
        self._guess = guess
        self._made = 1

    def exists(self, variables: frozenset[Symbol], parts: list[Term]) -> Term:
        """``\\E variables : parts[0] /\\ parts[1] ...``."""
        conjuncts = _flatten(parts)
        while conjuncts is not None and (found := _equation(variables, conjuncts)) is not None:
            index, variable, value = found
            rest = [c for i, c in enumerate(conjuncts) if i != index]
            variables -= {variable}
            conjuncts = _flatten([substitute(c, {variable: value}) for c in rest])
        if conjuncts is None:
            return builtin("FALSE")
        outside = [c for c in conjuncts if variables.isdisjoint(c.free)]
        inside = [c for c in conjuncts if not variables.isdisjoint(c.free)]
        if not inside:
            return conjunction(outside)
        variables &= frozenset(s for c in inside for s in c.free)
        return conjunction([*outside, self._push(variables, inside)])

    def _push(self, variables: frozenset[Symbol], inside: list[Term]) -> Term:
        """Move the quantifier into the first disjunction or bounded quantifier among ``inside``."""
        for i, c in enumerate(inside):
            rest = inside[:i] + inside[i + 1 :]
            cases = _cases(c)
            if cases is not None and self._made + len(cases) <= _MAX_DISJUNCTS:
                self._made += len(cases)
                return _disjunction([self.exists(variables, [case, *rest]) for case in cases])
            # \E v : (\E i \in S : P) /\ Q  becomes  \E i \in S : \E v : P /\ Q
            if is_existential(c) and all(variables.isdisjoint(domain.free) for domain in c.domains):
                bounds, body = open_bind(c)
                return bind(Binder.EXISTS, bounds, self.exists(variables, [body, *rest]))
        body = conjunction(inside)
        symbols = sorted((s for s in free_variables(body) if s in variables), key=lambda s: s.name)
        out = bind(Binder.EXISTS, (Bound(s, None) for s in symbols), body)
        if self._guess and (values := _likely_witnesses(variables, inside)):
            return _disjunction([self.exists(variables.difference(values), [substitute(body, values)]), out])
        return out


def _likely_witnesses(variables: frozenset[Symbol], conjuncts: list[Term]) -> dict[Symbol, Term]:
    """The value e for v in ``F(v) = e``, if F renames values.  Such a mapping keeps most of them."""
    values: dict[Symbol, Term] = {}
    for left, right in (c.args for c in conjuncts if is_builtin(c, "=")):
        pointwise = is_function(left)
        renames = pointwise or is_builtin(left, "IF") or is_builtin(left, "CASE")
        if renames and len(own := variables & left.free) == 1 and variables.isdisjoint(right.free):
            values.setdefault(next(iter(own)), right)
    return values


def _flatten(parts: list[Term]) -> list[Term] | None:
    """The conjuncts of ``parts``, with negations pushed inwards; None if one of them is FALSE."""
    out: list[Term] = []
    todo = list(reversed(parts))
    while todo:
        term = _push_negation(todo.pop())
        if is_builtin(term, "FALSE"):
            return None
        if is_builtin(term, "/\\"):
            todo.extend(reversed(term.args))
        elif not is_builtin(term, "TRUE") and term not in out:
            out.append(term)
    return out


def _push_negation(term: Term) -> Term:
    """Push a negation inwards by one operator: ``~(P => Q)`` becomes ``P /\\ ~Q``."""
    if not is_builtin(term, "~"):
        return term
    inner = term.args[0]
    if not isinstance(inner, Apply) or inner.op.kind is not Kind.BUILTIN:
        return term
    match inner.op.name:
        case "TRUE" | "FALSE":
            return builtin("FALSE" if inner.op.name == "TRUE" else "TRUE")
        case "~":
            return _push_negation(inner.args[0])
        case "\\/":
            return builtin("/\\", *(builtin("~", a) for a in inner.args))
        case "/\\":
            return builtin("\\/", *(builtin("~", a) for a in inner.args))
        case "=>":
            return builtin("/\\", inner.args[0], builtin("~", inner.args[1]))
    return term


def _cases(term: Term) -> list[Term] | None:
    """The disjuncts of a formula that is equivalent to a disjunction, such as an implication; else None."""
    if not isinstance(term, Apply) or term.op.kind is not Kind.BUILTIN:
        return None
    args = term.args
    match term.op.name:
        case "\\/":
            return list(args)
        case "=>":
            return [builtin("~", args[0]), args[1]]
        case "IF":
            return [builtin("/\\", args[0], args[1]), builtin("/\\", builtin("~", args[0]), args[2])]
        case "\\in" if is_builtin(args[1], "{}"):
            return [builtin("=", args[0], e) for e in args[1].args]
    return None


def _equation(variables: frozenset[Symbol], conjuncts: list[Term]) -> tuple[int, Symbol, Term] | None:
    """The first conjunct ``v = e`` that determines one of the variables: its index, v and e."""
    for i, c in enumerate(conjuncts):
        if is_builtin(c, "="):
            for left, right in (c.args, c.args[::-1]):
                if isinstance(left, Apply) and left.op in variables and left.op not in right.free:
                    return i, left.op, right
    return None


def _disjunction(parts: list[Term]) -> Term:
    out = [p for p in dict.fromkeys(parts) if not is_builtin(p, "FALSE")]
    return builtin("TRUE") if any(is_builtin(p, "TRUE") for p in out) else disjunction(out)
