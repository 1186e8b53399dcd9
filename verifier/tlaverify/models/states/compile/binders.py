"""Translate quantifiers, CHOOSE, and set and function constructors to Python."""

from collections.abc import Callable, Iterable, Iterator, Sized
from contextlib import suppress
from itertools import takewhile
from typing import Final

from msgspec import Struct

from tlaverify.kernel.binders import fresh, instantiate
from tlaverify.kernel.meter import Operation, charge
from tlaverify.kernel.rewrite import conjuncts, subterms
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Symbol,
    Term,
    builtin,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.models.evaluate.recursive_functions import recursive_constructor
from tlaverify.models.evaluate.values import LazySet
from tlaverify.models.states.compile import tracked
from tlaverify.models.states.compile.facts import function_of_range
from tlaverify.models.states.compile.membership import element_of
from tlaverify.models.states.compile.quantified import range_of_numbers
from tlaverify.models.states.compile.sieves import sift_domain
from tlaverify.models.states.compile.views import CodeScope, Var
from tlaverify.models.states.problems import INFINITE, UNBOUNDED
lazy from tlaverify.models.states.compile.expressions import TermCompiler

_MAX_UNCOUNTED_SIZE: Final = 16
"""A loop over a larger set charges each iteration to the step budget (``iterations.py``)."""


_ELEMENTS_PER_CHARGE: Final = 256
"""A charge for each element would slow the loop down."""
_MAX_CACHED_SIZE: Final = 512
"""Constant sets up to this size, such as the quorums, are enumerated once and reused by every loop."""


class Loop(Struct, frozen=True):
    """``for names in items``.  With an ``entry``, the items are pairs of an argument and a value."""

    names: str
    items: str
    entry: str = ""

    @property
    def targets(self) -> str:
        return f"{self.names}, {self.entry}" if self.entry else self.names

    def __str__(self) -> str:
        return f"for {self.targets} in {self.items}"


def loops(
    w: TermCompiler,
    term: Bind,
    here: CodeScope,
    ordered: bool = False,
    ranges: Callable[[str, Term], str] | None = None,
) -> tuple[list[Loop], CodeScope, Term]:
    r"""Translate the bound variables to loops.

    Returns the loops, the scope inside them, and the rest of the body.

    ordered  iterate in TLC's order of values (``Order``). This also cuts an infinite set to a finite part.
    ranges   returns the source of the finite range that stands in for Nat or Int (``range_of_numbers``).

    An unbounded variable takes its domain from a conjunct: ``\E x, y : <<x, y>> \in S /\ P``.
    """
    out: list[Loop] = []
    names: dict[Symbol, Var] = {}
    for bound in term.bounds:
        if bound.domain is not None:
            if ranges is not None and w.is_infinite(bound.domain, here):
                through = ranges("".join(f", {v.text}" for v in names.values()), bound.domain)
                element = Var("", kind="int", of="integer")
            elif sifted := sift_domain(w, term, here):
                through, element = sifted, Var("")
            elif function := _applied_function(w, bound, term.body, here):
                out.append(loop := Loop(w.fresh("x"), f"entries({function})", w.fresh("x")))
                names[bound.symbol] = Var(loop.names, entry=(function, loop.entry))
                continue
            else:
                through, element = items(w, bound.domain, here, ordered)
            names[bound.symbol] = element.named(w.fresh("x"))
            out.append(Loop(names[bound.symbol].text, through))
    if len(out) > 1 and w.like_tlc and (later := _partial_domains(w, term, here)):
        # TLC evaluates all domains first, also those after an empty one.
        out[0] = replace(out[0], items=f"[{', '.join(later)}, {out[0].items}][-1]")
    open_ones = frozenset(b.symbol for b in term.bounds if b.domain is None)
    body = term.body
    while open_ones:
        guard = _guard(term.binder, body, open_ones)
        if guard is None:
            raise w.refuse(term, "a variable ranges over all values")
        member, body = guard
        through, element = items(w, member.args[1], here, ordered)
        parts = member.args[0].args if is_builtin(member.args[0], "<<>>") else (member.args[0],)
        own = [p.op for p in parts if isinstance(p, Apply)]
        several = is_builtin(member.args[0], "<<>>")
        if not several:  # a tuple comes from ``\E <<x, y>> \in S``, which TLC knows
            through = _departing(w, UNBOUNDED, through)
        elif element.length != len(parts):
            through = f"tuples({through}, {len(parts)})"
        names.update({s: (Var("") if several else element).named(w.fresh("x")) for s in own})
        text = ", ".join(names[s].text for s in own)
        out.append(Loop(f"({text},)" if several else text, through))
        open_ones -= set(own)
    return out, here.binding(names), body


def _applied_function(w: TermCompiler, bound: Bound, body: Term, here: CodeScope) -> str | None:
    r"""The source of f for ``x \in DOMAIN f``, if the body reads ``f[x]`` and f is there as a whole."""
    if not is_builtin(bound.domain, "DOMAIN") or w.facts.constant(bound.domain):
        return None
    function = bound.domain.args[0]
    if (
        not tracked.is_path(function)
        or tracked.read(w, function, here)
        or w.is_applied_lazily(function, here)
    ):
        return None
    return w.raw(function, here) if builtin("APPLY", function, ref(bound.symbol)) in subterms(body) else None


def _partial_domains(w: TermCompiler, term: Bind, here: CodeScope) -> list[str]:
    """The source of the domains after the first that may have no value."""
    _, *later = dict.fromkeys(term.domains)
    return [w.raw(s, here) for s in later if not (w.is_total(s, here) or w.is_infinite(s, here))]


def _guard(binder: Binder, body: Term, symbols: frozenset[Symbol]) -> tuple[Apply, Term] | None:
    r"""Return the first conjunct that bounds some of the symbols, and the rest of the body.

    For \A, the conjuncts are those of the antecedent.
    """
    implies = binder is Binder.FORALL
    if implies and not is_builtin(body, "=>"):
        return None
    parts = list(conjuncts(body.args[0] if implies else body))  # type: ignore[attr-defined]
    members = list(enumerate(parts))
    for i, part in enumerate(parts):  # a set is preferred, because an equation may only be a further test
        if is_builtin(part, "=") and not implies:
            members.append((i, builtin("\\in", part.args[0], builtin("{}", part.args[1]))))
    for i, part in members:
        if is_builtin(part, "\\in") and not part.args[1].free & symbols:
            left = part.args[0]
            named = left.args if is_builtin(left, "<<>>") else (left,)
            if len(set(named)) == len(named) and all(isinstance(n, Apply) and n.op in symbols for n in named):
                rest: Term = builtin("/\\", *parts[:i], *parts[i + 1 :])
                return part, builtin("=>", rest, body.args[1]) if implies else rest  # type: ignore[attr-defined]
    return None


def items(w: TermCompiler, domain: Term, here: CodeScope, ordered: bool) -> tuple[str, Var]:
    """Return the source of an iterable over the set, and the static type of its elements."""
    found, listing = w.constant(domain), "reached" if ordered else "items"
    if w.facts.constant(domain):
        if type(found) is frozenset:
            return w.keep(w.names["each"](found)), element_of(found)
        if isinstance(found, LazySet) and 0 < (found.size() or 0) <= _MAX_CACHED_SIZE:
            with suppress(Exception):  # the failure is reported where the elements are needed
                return w.keep(tuple(w.names["each"](found))), element_of(found)
        if isinstance(found, LazySet) and (found.size() or 0) > _MAX_CACHED_SIZE:
            elements = f"{listing}({w.raw(domain, here)})"
            return f"{w.keep(_charge_by_size)}({elements})", element_of(found)
    elif is_builtin(domain, "..") and w.facts.definition(domain) is None:
        low, high = (w.value(a, here) for a in domain.args)
        return f"range({low}, {high} + 1)", Var("", kind="int", of="integer")
    elif is_builtin(domain, "DOMAIN") and not w.may_be_raw(domain.args[0], here):
        return f"arguments({tracked.for_domain(w, domain.args[0], here)})", Var("")
    return f"{listing}({w.raw(domain, here)})", element_of(found)


def _charge_by_size(elements: Iterable[object]) -> Iterator[object]:
    """Each loop over a large set builds its elements anew, and usually reads all their parts."""
    for number, element in enumerate(elements, 1):
        if not number % _ELEMENTS_PER_CHARGE and isinstance(element, Sized):
            charge(Operation.EVALUATION, _ELEMENTS_PER_CHARGE * len(element))
        yield element


def quantifier(w: TermCompiler, term: Bind, here: CodeScope) -> str:
    r"""Translate a quantifier to ``all(P for x in S)`` or ``any(P for x in S)``.

    If S is infinite and P calculates with numbers, only a part of S is searched.  This part can contain a
    witness of \E or a counterexample to \A.  If it contains none, the truth value stays undecided.
    """
    if (action := _as_action(w, term)) is not None and (text := w.satisfiable(action, here)) is not None:
        return text
    infinite = any(w.is_infinite(domain, here) for domain in term.domains)
    ranges = range_of_numbers(w, term, here) if infinite else None
    partly = infinite and ranges is None
    through, inner, body = loops(w, term, here, partly, ranges)
    # Under their own names, Python compiles the argument of these two functions twice, at every level.
    word = w.keep(all if term.binder is Binder.FORALL else any)
    few = len(through) == 1 and isinstance(w.names.get(through[0].items), tuple)  # a constant set
    count = "" if few and len(w.names[through[0].items]) <= _MAX_UNCOUNTED_SIZE else "step() or "
    clauses = [*map(str, through)]
    if not infinite and (hoisted := _hoist_conditions(w, term)):
        conditions, body = hoisted
        clauses[0] += f" if {w.truth(conditions, inner)}"
    text = f"{word}(({count}{w.truth(body, inner)}) {' '.join(clauses)})"
    if any(map(w.facts.infinite, term.domains)):
        text = _departing(w, INFINITE, text)
    return f"conclusive({text}, {term.binder is not Binder.FORALL})" if partly else text


def _hoist_conditions(w: TermCompiler, term: Bind) -> tuple[Term, Term] | None:
    r"""For ``\A i, j \in S : P(i) /\ Q => R``, return P(i) and ``Q => R``.  Likewise for ``\E``.

    The variables must have one domain.  If that of j could be empty, P(i) would need no value.
    """
    first, *others = term.bounds
    if not others or first.domain is None or any(bound.domain != first.domain for bound in others):
        return None
    premise, conclusion = term.body, None
    if term.binder is Binder.FORALL:
        if not is_builtin(term.body, "=>"):
            return None
        premise, conclusion = term.body.args
    parts, later = [*conjuncts(premise)], {bound.symbol for bound in others}
    early = [*takewhile(lambda part: later.isdisjoint(part.free), parts)]
    if not early or w.facts.has_effects(term):
        return None
    rest = builtin("/\\", *parts[len(early) :])
    return builtin("/\\", *early), rest if conclusion is None else builtin("=>", rest, conclusion)


def _as_action(w: TermCompiler, term: Bind) -> Term | None:
    r"""Rewrite ``\E x, y : P`` as an action whose enabledness is equivalent: x and y become primed variables.

    INSTANCE turns ENABLED and fairness into such formulas. Returns None for other formulas, or if the
    system has too few variables.
    """
    unbounded = term.binder is Binder.EXISTS and all(b.domain is None for b in term.bounds)
    if not unbounded or len(term.bounds) > len(w.variables) or w.facts.reads(term).after:
        return None
    if w.facts.constant(term) or any(is_builtin_of(t, ("ENABLED", "\\cdot")) for t in w.facts.all_of(term)):
        return None
    return instantiate(term, [builtin("'", ref(v)) for v in w.variables[: len(term.bounds)]])


def comprehension(
    w: TermCompiler, term: Bind, here: CodeScope, write: Callable[[Term, CodeScope], str]
) -> str:
    """``[e for x in S]``."""
    through, inner, body = loops(w, term, here)
    return f"[{write(body, inner)} {' '.join(map(str, through))}]"


def bind(w: TermCompiler, term: Bind, here: CodeScope) -> str:
    """Translate a binder other than a quantifier."""
    if term.binder is Binder.MAP:
        if any(w.is_infinite(domain, here) for domain in term.domains):
            return _image(w, term, here)
        if (function := function_of_range(term)) is not None and not w.is_applied_lazily(function, here):
            return f"range_of({w.value(function, here)})"
        return f"frozenset({comprehension(w, term, here, w.value)})"
    if term.binder is Binder.FILTER:
        return _filter(w, term, here)
    if term.binder is Binder.FUNCTION:
        return _function(w, term, here)
    if term.binder is Binder.CHOOSE:
        return _choose(w, term, here)
    raise w.refuse(term)


def _test(w: TermCompiler, term: Bind, here: CodeScope) -> str:
    """``lambda x: P``."""
    domain = term.bounds[0].domain
    x = element_of(domain and w.constant(domain)).named(w.fresh("x"))
    return f"lambda {x.text}: step() or {w.truth(term.body, here.binding({term.bounds[0].symbol: x}))}"


def _filter(w: TermCompiler, term: Bind, here: CodeScope) -> str:
    (domain,) = term.domains
    if w.may_be_raw(domain, here):
        exact = f", lambda: {w.ask_evaluator(term, here, truth=False)}" if w.is_infinite(domain, here) else ""
        return f"select({_subsets(w, term, here) or w.raw(domain, here)}, {_test(w, term, here)}{exact})"
    through, inner, body = loops(w, term, here)
    return f"frozenset([{through[0].names} {through[0]} if {w.truth(body, inner)}])"


def _subsets(w: TermCompiler, term: Bind, here: CodeScope) -> str:
    r"""Enumerate only the n-element subsets for ``{Q \in SUBSET S : Cardinality(Q) = n /\ P}``.

    Returns an empty string for other filters.
    """
    domain, chosen = term.bounds[0].domain, ref(term.bounds[0].symbol)
    if not is_builtin(domain, "SUBSET"):
        return ""
    for part in conjuncts(term.body):
        sides = [part.args, part.args[::-1]] if is_builtin(part, "=") else []
        for count, size in sides:
            if not w.facts.calls(count, "FiniteSets", "Cardinality"):
                continue
            if count.args == (chosen,) and term.bounds[0].symbol not in size.free:
                return f"SubsetsOfSize({w.raw(domain.args[0], here)}, {w.value(size, here)})"
    return ""


def _image(w: TermCompiler, term: Bind, here: CodeScope) -> str:
    """``{e : x \\in S}`` for an infinite S."""
    through, inner, body = loops(w, term, here)
    names = ", ".join(loop.names for loop in through)
    sets = "".join(f"{w.raw(domain, here)}, " for domain in term.domains)
    element = fresh("element")
    name = w.fresh("x")
    member = w.ask_evaluator(builtin("\\in", ref(element), term), here.binding({element: Var(name)}))
    call = f"lambda {names}: {w.value(body, inner)}"
    exact = w.ask_evaluator(term, here, truth=False)
    return f"Image(({sets}), {call}, lambda {name}: {member}, lambda: {exact})"


def _choose(w: TermCompiler, term: Bind, here: CodeScope) -> str:
    domain = term.bounds[0].domain
    if domain is not None:
        return f"choose({w.raw(domain, here)}, {_test(w, term, here)})"
    function = recursive_constructor(term)
    if function is not None:
        name = w.fresh("f")
        inner = here.binding({term.bounds[0].symbol: Var(name, raw=True)})
        return lazy_function(w, function, inner, name, w.lazily)
    guard = _guard(Binder.EXISTS, term.body, frozenset((term.bounds[0].symbol,)))
    candidates = "ATOMS"
    if guard is not None and guard[0].args[0] == ref(term.bounds[0].symbol):
        candidates = w.raw(guard[0].args[1], here)
    return _departing(w, UNBOUNDED, f"choose({candidates}, {_test(w, term, here)})")


def _departing(w: TermCompiler, departure: str, text: str) -> str:
    """Let an expression note a departure when it is evaluated.  Unreached code is no error for TLC."""
    return f"(depart({departure!r}) or {text})" if w.like_tlc else text


def _function(w: TermCompiler, term: Bind, here: CodeScope) -> str:
    if any(w.may_be_raw(domain, here) for domain in term.domains):
        return lazy_function(w, term, here, "_", w.value)
    through, inner, body = loops(w, term, here)
    key = through[0].names if len(through) == 1 else f"({', '.join(t.names for t in through)})"
    return f"function({{{key}: {w.value(body, inner)} {' '.join(map(str, through))}}})"


def lazy_function(
    w: TermCompiler, term: Bind, here: CodeScope, name: str, write: Callable[[Term, CodeScope], str]
) -> str:
    """Translate a function whose values are computed on demand. Recursive calls use ``name``."""
    sets = [w.raw(domain, here) for domain in term.domains]
    names = [w.fresh("x") for _ in term.bounds]
    inner = here.binding({b.symbol: Var(n) for b, n in zip(term.bounds, names, strict=True)})
    domain = sets[0] if len(sets) == 1 else f"Product(({', '.join(sets)}))"
    call = f"lambda {name}: lambda {', '.join(names)}: {w.count_calls(write(term.body, inner))}"
    return f"Computed({domain}, {call}, {len(sets) > 1})"
