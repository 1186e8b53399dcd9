r"""Evaluate every branch of a condition in an action, as TLC does.

While a variable still has no next value, TLC takes each case of ``\/`` and ``\E`` for a step of its own.  It
therefore finds a failing Assert or an undefined value also after a case that is true:

    \E i \in 1..3 : Assert(stock[i] > 0, "empty")        fails if any of the three stocks is empty
"""

from typing import cast

from tlaverify.kernel.binders import open_first
from tlaverify.kernel.rewrite import expand_call
from tlaverify.kernel.shapes import is_existential, is_quantified, split_arms
from tlaverify.kernel.term import Apply, Bind, Binder, Let, Symbol, Term, is_builtin, is_builtin_of
from tlaverify.models.states.compile import binders, lets
from tlaverify.models.states.compile.cases import write_case
from tlaverify.models.states.compile.loop_caches import with_cache
from tlaverify.models.states.compile.sieves import decide_by_sieve
from tlaverify.models.states.compile.views import CodeScope
lazy from tlaverify.models.states.compile.expressions import TermCompiler


def has_branches(w: TermCompiler, term: Term) -> bool:
    r"""Whether TLC reaches a ``\/`` or an ``\E`` when it splits the formula."""
    if term not in w.branching:
        if (definition := w.facts.definition(term)) is not None and definition.recursive:
            w.branching[term] = any(map(_is_choice, w.facts.all_of(definition.body)))
        else:
            w.branching[term] = _is_choice(term) or any(has_branches(w, part) for part in _parts(w, term))
    return w.branching[term]


def _is_choice(term: Term) -> bool:
    return is_builtin(term, "\\/") or is_existential(term)


def _parts(w: TermCompiler, term: Term) -> tuple[Term, ...]:
    """The formulas into which TLC splits the term.  It evaluates the conditions among them as a whole."""
    if isinstance(term, Bind):
        return (term.body,) if term.binder is Binder.FORALL else ()
    if isinstance(term, Let):
        first, rest = open_first(term)
        return (first.body, rest) if first.recursive else (lets.inline(first, rest),)
    if not isinstance(term, Apply):
        return ()
    if (definition := w.facts.definition(term)) is not None:
        evaluated_once = not term.args and w.facts.constant(term)
        return () if evaluated_once else (expand_call(definition, term.args),)
    if is_builtin_of(term, ("=>", "IF", "CASE")):
        return split_arms(term.args)[1]
    if is_builtin_of(term, ("[]_", "<<>>_")):
        return term.args[:1]
    return term.args if is_builtin(term, "/\\") else ()


def _is_only_split(operator: Symbol, term: Term) -> bool:
    """Whether TLC splits each call of the operator in the formula, and evaluates none as a whole."""
    if operator not in term.free:
        return True
    split: tuple[Term, ...] = ()
    if is_quantified(term):
        split, whole = (term.body,), term.domains
    elif is_builtin_of(term, ("/\\", "\\/")):
        split, whole = term.args, []
    elif is_builtin_of(term, ("=>", "IF")):
        split, whole = term.args[1:], [term.args[0]]
    elif isinstance(term, Apply) and term.op == operator:
        whole = list(term.args)
    else:
        return False
    return all(operator not in part.free for part in whole) and all(
        _is_only_split(operator, p) for p in split
    )


def in_all_branches(w: TermCompiler, term: Term, here: CodeScope) -> str:
    """Like ``TermCompiler.truth``, but a case that is true does not end the evaluation."""

    def write(part: Term, scope: CodeScope = here) -> str:
        return in_all_branches(w, part, scope)

    if not has_branches(w, term):
        return w.truth(term, here)
    if isinstance(term, Bind):
        if any(bound.domain is None or w.is_infinite(bound.domain, here) for bound in term.bounds):
            return w.truth(term, here)
        if not has_branches(w, term.body) and (decided := decide_by_sieve(w, term, here, exhaustive=True)):
            return decided
        through, inner, body = binders.loops(w, term, here)
        each = f"step() or {write(body, inner)} {' '.join(map(str, through))}"
        text = f"any([{each}])" if term.binder is Binder.EXISTS else f"{w.keep(all)}({each})"
        return with_cache(w, term, here, text)
    if isinstance(term, Let):
        first, rest = open_first(term)
        if has_branches(w, first.body) and not first.recursive:
            return write(lets.inline(first, rest))
        # A recursive operator is translated once, so a single use as a plain condition keeps it plain.
        split = first.recursive and all(_is_only_split(first.symbol, part) for part in (first.body, rest))
        return lets.let(w, term, here, write, write if split else None)
    assert isinstance(term, Apply)
    if (definition := w.facts.definition(term)) is not None:
        if definition.recursive:
            return w.call(term, here, write, write)
        with w.source.inside(definition.symbol):
            return write(expand_call(definition, term.args))
    args = term.args
    if is_builtin_of(term, ("[]_", "<<>>_")):
        return f"[{write(args[0])}, {w.truth(term, here)}][1]"
    if is_builtin(term, "=>"):
        return f"(not {w.truth(args[0], here)} or {write(args[1])})"
    if is_builtin(term, "IF"):
        arms, rest = [], cast(Term, term)
        while is_builtin(rest, "IF"):  # a long chain must not nest its parentheses
            test, value, rest = rest.args
            arms.append(f"{write(value)} if {w.truth(test, here)} else ")
        return f"({''.join(arms)}{write(rest)})"
    if is_builtin(term, "CASE"):
        return write_case(w, args, here, write)
    parts = [write(part) + w.source.mark(part) for part in args]
    return f"any([{', '.join(parts)}])" if is_builtin(term, "\\/") else f"({'and '.join(parts)})"
