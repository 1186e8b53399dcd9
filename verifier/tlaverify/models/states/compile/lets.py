"""Translate LET: its definitions become parameters of a lambda expression that is called at once."""

from functools import lru_cache
from typing import Final

from tlaverify.kernel.binders import fresh_like, lambda_, open_first
from tlaverify.kernel.binders import let as let_term
from tlaverify.kernel.rewrite import children, substitute, subterms
from tlaverify.kernel.sequent import Definition, Definitions
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Kind, Lambda, Let, LetDef, Symbol, Term, is_builtin_of, ref
from tlaverify.language.semantics.readings import name_in_tlc
from tlaverify.models.states.compile.tracked import is_alias
from tlaverify.models.states.compile.views import CodeScope, Var
lazy from tlaverify.models.states.compile.expressions import TermCompiler, Write

ON_STEPS: Final = ("'", "UNCHANGED", "ENABLED", "\\cdot", "[]_", "<<>>_")


def let(w: TermCompiler, term: Let, here: CodeScope, write: Write, write_truth: Write | None = None) -> str:
    """Translate ``LET x == e IN b`` to ``(lambda x: b)(e)``.

    write        translates b.
    write_truth  translates e instead of ``w.truth``, if it is a formula with parameters.
    """
    first, rest = open_first(term)
    if must_inline(first, rest, w.facts.definitions) or (is_alias(w, first.body) and not first.recursive):
        return write(inline(first, rest), here)
    text, var = defined(w, first, rest, here, write_truth)
    return f"(lambda {var.text}: {write(rest, here.binding({first.symbol: var}))})({text})"


def must_inline(d: LetDef, rest: Term, definitions: Definitions) -> bool:
    """Whether the definition must be inlined in ``rest``, because it cannot be passed by value.

    This is the case if a parameter is an operator or is primed, or if the defined symbol is primed.
    """
    if d.recursive:  # SANY allows it neither operators nor primes as parameters
        return d.symbol in _primed(rest, definitions)
    if any(p.arity for p in d.params):
        return True
    if _calls_tlc(d.body, "TLCGet") and _calls_tlc(rest, "TLCSet"):
        return True  # ``TlcRun.store`` must see the read, to tell a counter from a maximum
    return d.symbol in _primed(rest, definitions) or not _primed(d.body, definitions).isdisjoint(d.params)


def _calls_tlc(term: Term, name: str) -> bool:
    return isinstance(term, Apply) and name_in_tlc(term.op) == ("TLC", name)


def _primed(term: Term, definitions: Definitions) -> set[Symbol]:
    """The bound symbols that the term may evaluate in another state, also through its own LETs."""
    found: set[Symbol] = set()
    # Each of many nested LETs asks about all inside it, and mostly nothing with a bound symbol is primed.
    known_calls = ((op, definitions.get(op)) for op in _list_open_calls(term))
    if not any(op.name in ON_STEPS or (known and not all(known.leibniz)) for op, known in known_calls):
        return found
    inner: list[LetDef] = []
    calls: list[Apply] = []
    for part in subterms(term):
        if isinstance(part, Let):
            inner += part.defs
        elif isinstance(part, Apply) and part.args and part.free:
            known = definitions.get(part.op)
            is_by_name = known and not all(known.leibniz)
            if is_by_name or is_builtin_of(part, ("'", "UNCHANGED", "ENABLED", "\\cdot")):
                found |= part.free
            elif is_builtin_of(part, ("[]_", "<<>>_")):
                found |= part.args[1].free
            elif any(_primes_parameter(argument, definitions) for argument in part.args):
                found |= part.free
            elif part.op.kind is Kind.BOUND:
                calls.append(part)
    size = 0
    while len(found) > size:
        size = len(found)
        for d in inner:
            found |= d.body.free if d.symbol in found else set()
            if not found.isdisjoint(d.params):
                found.update(s for call in calls if call.op == d.symbol for a in call.args for s in a.free)
    return found


@lru_cache(16_384)
def _list_open_calls(term: Term) -> frozenset[Symbol]:
    """The operators of the applications with a bound symbol in an argument."""
    own = [term.op] if isinstance(term, Apply) and term.args and term.free else []
    return frozenset(own).union(*map(_list_open_calls, children(term)))


def _primes_parameter(operator: Term, definitions: Definitions) -> bool:
    return isinstance(operator, Lambda) and not _primed(operator.body, definitions).isdisjoint(
        operator.params
    )


def hides_primed_parameter(d: Definition | LetDef, definitions: Definitions) -> bool:
    """Whether a parameter reaches a LAMBDA that primes it.  SANY's rule for recursions overlooks that."""
    calls = (part for part in subterms(d.body) if isinstance(part, Apply) and part.free)
    return any(_primes_parameter(argument, definitions) for call in calls for argument in call.args)


def inline(d: LetDef, rest: Term) -> Term:
    """Inline the definition in ``rest``.  A recursive one moves into a LET around each call."""
    if d.recursive:
        params = tuple(map(fresh_like, d.params))
        d = LetDef(d.symbol, params, let_term((d,), Apply(d.symbol, tuple(map(ref, params)))), False)
    return substitute(rest, {d.symbol: lambda_(d.params, d.body) if d.params else d.body})


def defined(
    w: TermCompiler, d: LetDef, rest: Term, here: CodeScope, write_truth: Write | None = None
) -> tuple[str, Var]:
    """Translate a LET definition. Returns its source and the ``Var`` that ``rest`` uses."""
    name = w.fresh("v")
    if d.params:
        return _operator(w, d, name, here, write_truth or w.truth)
    if not w.may_be_raw(d.body, here) and (delayed := w.delayed_function(d.body, here)) is not None:
        return delayed, Var(name, delayed=True, entries=True, let=_closure(d, here))
    if w.facts.formula(d.body):
        text, var = w.truth(d.body, here), Var(name, truth=True)
    else:
        text = w.raw(d.body, here)
        var = Var(name, raw=w.may_be_raw(d.body, here), kind=w.kind(d.body, here))
    var = replace(var, let=_closure(d, here))
    if w.facts.is_strict_in(d.symbol, rest) or w.is_total(d.body, here):
        return text, var
    return f"Delayed(lambda: {text})", replace(var, delayed=True, harmless=w.is_harmless(d.body, here))


def _closure(d: LetDef, here: CodeScope) -> tuple[LetDef, dict[Symbol, Var]]:
    """Pair the definition with the variables of its enclosing scope."""
    own = {d.symbol, *d.params}
    return d, {s: v for s, v in here.bound.items() if s in d.body.free and s not in own}


def _operator(w: TermCompiler, d: LetDef, name: str, here: CodeScope, write_truth: Write) -> tuple[str, Var]:
    if d.recursive and d.symbol in _primed(d.body, w.facts.definitions):
        raise w.refuse(d.body, f"{d.symbol.name} primes its own recursive call")
    if d.recursive and hides_primed_parameter(d, w.facts.definitions):
        raise w.refuse(d.body, f"the recursive {d.symbol.name} may prime its parameter")
    truth = w.facts.formula(d.body)
    delayed = tuple(not needed for needed in w.facts.needed(d))
    itself = Var(name, truth=truth, params=delayed, let=_closure(d, here))
    names = [w.fresh("p") for _ in d.params]
    inner = {p: Var(n, delayed=x) for p, n, x in zip(d.params, names, delayed, strict=True)}
    if d.recursive:
        inner[d.symbol] = itself
    body = (write_truth if truth else w.value)(d.body, here.binding(inner))
    text = f"lambda {', '.join(names)}: {w.count_calls(body) if d.recursive else body}"
    return (f"recursive(lambda {name}: {text})" if d.recursive else text), itself
