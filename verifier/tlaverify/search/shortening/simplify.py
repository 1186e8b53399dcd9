r"""Simplify a lemma for its readers.

Before: ``\A p \in P, i \in Nat : ~(pc[p] = "cs" /\ ticket[p] = i /\ next <= i)``
After:  ``\A p \in P : pc[p] = "cs" => ticket[p] < next``

The result is equivalent only if the compared values are numbers of the right sets, so the caller checks it.
"""

from collections.abc import Sequence
from typing import Final

from tlaverify.induction.problem.formulas import NUMBERS, split_clause
from tlaverify.kernel.binders import bind, fresh, open_bind
from tlaverify.kernel.rewrite import all_subterms, map_children, substitute, subterms
from tlaverify.kernel.shapes import build_implication, is_universal
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Kind,
    Num,
    Str,
    Term,
    builtin,
    conjunction,
    disjunction,
    is_builtin,
    is_builtin_of,
    negation,
    ref,
)

ORDERS: Final = ("<", "<=")
_TRUE: Final = builtin("TRUE")


def simplify_lemma(lemma: Term, types: Sequence[Term] = (), fewer_variables: bool = True) -> Term:
    """``types`` are the formulas of the type invariant, with the definitions that it uses."""
    lemma = _drop_true(lemma)
    if is_builtin(lemma, "/\\"):
        return conjunction([simplify_lemma(part, types, fewer_variables) for part in lemma.args])
    bounds, given, shown = split_clause(lemma)
    given, shown = [*map(_push_negations, drop_implied(given))], [*map(_push_negations, shown)]
    if fewer_variables:
        bounds, given = _quantify_over_records(bounds, given)
        for bound in tuple(bounds):
            symbol = bound.symbol
            is_in_domain = any(b.domain and symbol in b.domain.free for b in bounds)
            if not is_in_domain and (value := _find_decisive_value(bound, given, shown)) is not None:
                given, shown = ([substitute(t, {symbol: value}) for t in side] for side in (given, shown))
                given = [t for t in given if not (is_builtin_of(t, ("=", "<=")) and t.args[0] == t.args[1])]
                bounds.remove(bound)
    given, shown = _put_conditions_first(_merge_inequalities(given), shown)
    given, shown = ([_name_other_label(t, types) for t in side] for side in (given, shown))
    return _quantify(bounds, build_implication(given, disjunction(shown)))


def _quantify(bounds: list[Bound], body: Term) -> Term:
    """Use as few quantifiers as the domains allow, and put the variables of one domain side by side."""
    if not bounds:
        return body
    symbols, domains = {bound.symbol for bound in bounds}, [bound.domain for bound in bounds]
    inner = [bound for bound in bounds if bound.domain and bound.domain.free & symbols]
    outer = sorted((b for b in bounds if b not in inner), key=lambda bound: domains.index(bound.domain))
    return bind(Binder.FORALL, outer, _quantify(inner, body))


def _push_negations(formula: Term) -> Term:
    r"""Move negations inwards: ``\E q : b <= a`` for ``~\A q : a < b``."""
    if is_builtin(formula, "~"):
        inner = formula.args[0]
        if is_universal(inner):
            bounds, body = open_bind(inner)
            return bind(Binder.EXISTS, bounds, _push_negations(negation(body)))
        return negate(inner)
    is_compound = isinstance(formula, Bind) or is_builtin_of(formula, ("/\\", "\\/"))
    return map_children(formula, _push_negations) if is_compound else formula


def _quantify_over_records(bounds: list[Bound], given: list[Term]) -> tuple[list[Bound], list[Term]]:
    r"""Replace each premise ``[from |-> c] \in sent`` by a variable ``m \in sent`` with ``m.from = c``."""
    tests = [t for t in given if is_builtin(t, "\\in") and is_builtin(t.args[0], "REC") and t.args[0].free]
    bounds, given = [*bounds], [t for t in given if t not in tests]
    for number, test in enumerate(tests, 1):
        (record, whole), element = test.args, fresh(f"m{number}" if len(tests) > 1 else "m")
        assert isinstance(record, Apply)
        bounds.append(Bound(element, whole))
        fields = zip(record.args[::2], record.args[1::2], strict=True)
        given += (builtin("=", builtin("APPLY", ref(element), name), value) for name, value in fields)
    return bounds, given


def _put_conditions_first(given: list[Term], shown: list[Term]) -> tuple[list[Term], list[Term]]:
    """Tests such as ``pc[p] = "cs"`` read best as premises, and a relation between values as the result."""
    relations = [t for t in given if is_builtin_of(t, ("=", *ORDERS)) and not _is_test(t) and _is_of_state(t)]
    tests = [t for t in shown if _is_test(t)]
    is_backwards = bool(given) and any(map(_has_label, tests)) and not any(map(_has_label, given))
    if relations or is_backwards or len(tests) < len(shown):
        given, shown = [*map(negate, tests), *given], [t for t in shown if t not in tests]
    if given and not shown:
        last = next((t for t in relations if is_builtin_of(t, ORDERS)), (relations or given)[-1])
        given, shown = [t for t in given if t is not last], [_push_negations(negation(last))]
    return given, shown


def _merge_inequalities(given: list[Term]) -> list[Term]:
    """The premises with ``a = b`` in place of ``a <= b`` and ``b <= a``."""
    out: list[Term] = []
    for term in given:
        if is_builtin(term, "<=") and (converse := builtin("<=", *reversed(term.args))) in out:
            out[out.index(converse)] = builtin("=", *converse.args)
        else:
            out.append(term)
    return out


def _name_other_label(formula: Term, types: Sequence[Term]) -> Term:
    r"""Name the only other label: ``x = "b"`` for ``x # "a"``, or ``x # "c"`` for ``x \in {"a", "b"}``."""
    if is_builtin(formula, "\\in") and is_builtin(formula.args[1], "{}") and len(formula.args[1].args) > 1:
        subject, labels = formula.args[0], set(formula.args[1].args)
    elif is_builtin(test := negation(formula), "="):
        subject, labels = test.args[0], {test.args[1]}
    else:
        return formula
    sets = (t for t in all_subterms(types) if is_builtin(t, "{}") and labels <= set(t.args))
    others = {value for one in sets for value in one.args} - labels
    if len(others) != 1 or not all(isinstance(label, Str) for label in labels):
        return formula
    other = builtin("=", subject, *others)
    return other if len(labels) == 1 else negation(other)


def _has_label(formula: Term) -> bool:
    tests = (t for t in subterms(formula) if is_builtin_of(t, ("=", "{}", "REC")))
    return any(isinstance(value, Str) for test in tests for value in test.args)


def _is_test(formula: Term) -> bool:
    """Whether the formula compares a value with a literal."""
    sides = formula.args if is_builtin_of(formula, ("=", *ORDERS)) else ()
    return any(isinstance(s, Num | Str) or s in (builtin("<<>>"), builtin("{}")) for s in sides)


def _is_of_state(relation: Apply) -> bool:
    """Whether no side is just a constant or a bound variable."""
    return not any(isinstance(s, Apply) and s.op.kind in (Kind.BOUND, Kind.CONSTANT) for s in relation.args)


def drop_implied(parts: list[Term]) -> list[Term]:
    """The conjuncts without ``x # "a"`` beside ``x = "b"``."""
    labels = {t.args[0]: t.args[1] for t in parts if is_builtin(t, "=") and isinstance(t.args[1], Str)}

    def is_excluded(term: Term) -> bool:
        is_test = is_builtin(term, "=") and isinstance(term.args[1], Str)
        return is_test and isinstance(term, Apply) and labels.get(term.args[0]) not in (None, term.args[1])

    return [part for part in parts if not is_excluded(negation(part))]


def negate(formula: Term) -> Term:
    """The negation; ``b < a`` for ``a <= b``."""
    if is_builtin_of(formula, ORDERS):
        return builtin("<" if formula.op.name == "<=" else "<=", *reversed(formula.args))
    return negation(formula)


def _find_decisive_value(bound: Bound, given: list[Term], shown: list[Term]) -> Term | None:
    """A value of the variable for which the clause implies the clause for all others."""
    own = ref(bound.symbol)
    uses = [t for t in (*given, *map(negate, shown)) if bound.symbol in t.free]
    limits: tuple[list[tuple[str, Term]], ...] = ([], [])  # those below the variable, and those above it
    for use in uses:
        if is_builtin_of(use, ("=", *ORDERS)) and own in use.args:
            side = int(use.args[0] == own)
            if bound.symbol not in use.args[side].free:
                if use.op.name == "=":
                    return use.args[side] if use in given else None
                limits[side].append((use.op.name, use.args[side]))
    if sum(map(len, limits)) < len(uses) or not is_builtin_of(bound.domain, NUMBERS):
        return None
    if not limits[0] and is_builtin(bound.domain, "Nat"):
        return Num(0)
    return next((side[0][1] for side in limits if len(side) == 1 and side[0][0] == "<="), None)


def _drop_true(term: Term) -> Term:
    if is_universal(term):
        term = map_children(term, _drop_true)
        return _TRUE if isinstance(term, Bind) and term.body == _TRUE else term
    if not is_builtin_of(term, ("/\\", "\\/", "=>")):
        return term
    parts = [_drop_true(part) for part in term.args]
    if term.op.name == "/\\":
        return conjunction([part for part in dict.fromkeys(parts) if part != _TRUE])
    if term.op.name == "\\/":
        parts = [one for part in parts for one in (part.args if is_builtin(part, "\\/") else (part,))]
        return _TRUE if _TRUE in parts else disjunction([*dict.fromkeys(parts)])
    return parts[1] if _TRUE in parts else builtin("=>", *parts)
