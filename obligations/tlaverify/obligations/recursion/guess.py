"""Guess the order along which a recursion descends, from the form of its calls.

The guess needs no justification: the solver has to prove that each call descends (``order``).
"""

from collections.abc import Iterator, Sequence

from tlaverify.kernel.rewrite import substitute, subterms
from tlaverify.kernel.shapes import is_filter
from tlaverify.kernel.term import Apply, Num, Symbol, Term, builtin, is_builtin, is_builtin_of, ref
from tlaverify.obligations.recursion.calls import Call, NotWellFounded
from tlaverify.obligations.recursion.order import ByInclusion, ByLength, ByNumber, Order, Values


def find_order(params: Sequence[Symbol], calls: Sequence[Call], finite: Symbol | None) -> Order:
    """Guess a well-founded order in which every call decreases.

    finite  the operator IsFiniteSet, or None if it is not defined.

    Raises NotWellFounded, with the reason, if there is none.
    """
    unknown = ""
    for n, p in enumerate(params):
        given = [c.args[n] for c in calls]
        if all(_is_shorter(a, p) for a in given):
            return ByLength(p)
        if all(_is_smaller_set(a, p, c) for a, c in zip(given, calls, strict=True)):
            if finite is not None:
                return ByInclusion(p, finite)
            unknown = f"whether {p.name} is finite cannot be expressed: the module does not extend FiniteSets"
    found = _number(params, calls)
    if found is None:
        raise NotWellFounded(unknown or "no decreasing measure was found")
    return found


def _is_shorter(value: Term, param: Symbol) -> bool:
    return is_builtin_of(value, ("Tail", "SubSeq")) and param in value.free


def _is_smaller_set(value: Term, param: Symbol, call: Call) -> bool:
    if is_filter(value):
        return value.bounds[0].domain == ref(param)
    if not isinstance(value, Apply):
        return False
    if value.op in call.inner:  # \A T \in SUBSET S : T # S => F(T)
        return builtin("\\in", value, builtin("SUBSET", ref(param))) in call.given
    return is_builtin_of(value, ("\\", "\\cap")) and ref(param) in value.args


def _number(params: Sequence[Symbol], calls: Sequence[Call]) -> ByNumber | None:
    """Guess an integer measure.  Candidates are the parameters, and ``a - b`` if a guard compares a and b.

    Returns the first candidate that every call decreases by a constant, or else one that every call divides.
    """
    candidates = dict.fromkeys((*map(ref, params), *_differences(calls)))
    greatest = [{p: _upper_bound(c, a) for p, a in zip(params, c.args, strict=True)} for c in calls]
    for steady in (True, False):
        for measure in candidates:
            if all(_decreases(measure, values, steady) for values in greatest):
                bounded = all(any(map(_is_inequality, c.given)) for c in calls)
                return ByNumber(measure, not bounded)
    return None


def _decreases(measure: Term, values: Values, steady: bool) -> bool:
    before, start = _linear(measure)
    after, end = _linear(substitute(measure, values))
    if steady:
        return before == after and end < start
    return any(is_builtin_of(t, ("\\div", "%")) for t in after)


def _differences(calls: Sequence[Call]) -> Iterator[Term]:
    for call in calls:
        for term in call.given:
            for t in subterms(term):
                if is_builtin_of(t, ("<", "<=", "=")):
                    a, b = t.args
                    if not t.free.isdisjoint(call.inner) or is_builtin(a, "<<>>") or is_builtin(b, "<<>>"):
                        continue
                    yield builtin("-", a, b)
                    yield builtin("-", b, a)


def _is_inequality(term: Term) -> bool:
    return any(is_builtin_of(t, ("<", "<=")) for t in subterms(term))


def _linear(term: Term) -> tuple[dict[Term, int], int]:
    """The term as a linear combination: the coefficient of each subterm, and a constant."""
    if isinstance(term, Num):
        return {}, term.value
    if is_builtin_of(term, ("+", "-", "-.")):
        parts: dict[Term, int] = {}
        total = 0
        for n, a in enumerate(term.args):
            sign = -1 if term.op.name == "-." or (term.op.name == "-" and n) else 1
            inner, more = _linear(a)
            total += sign * more
            for t, count in inner.items():
                parts[t] = parts.get(t, 0) + sign * count
        return {t: c for t, c in parts.items() if c}, total
    return {term: 1}, 0


def _upper_bound(call: Call, arg: Term) -> Term:
    """An upper bound from ``call.given`` for a variable bound around the call; else ``arg`` itself."""
    if not isinstance(arg, Apply) or arg.op not in call.inner:
        return arg
    bounds: dict[str, Term] = {}
    for known in call.given:
        if isinstance(known, Apply) and known.args and known.args[0] == arg:
            own, bound = known.op.name, known.args[-1]
            if is_builtin(known, "\\in") and is_builtin(bound, ".."):
                own, bound = "..", bound.args[1]
            bounds.setdefault(own, bound)
    if "<" in bounds:
        return builtin("-", bounds["<"], Num(1))
    return bounds.get("<=", bounds.get("..", arg))
