r"""Recognise sums that a specification defines by recursion over a set, a number or a sequence.

    Sum(f, S) == IF S = {} THEN 0 ELSE LET x == CHOOSE x \in S : TRUE IN f[x] + Sum(f, S \ {x})
    Used(n)   == IF n = 0 THEN 0 ELSE held[n] + Used(n - 1)
    Bytes(q)  == IF q = <<>> THEN 0 ELSE Head(q).size + Bytes(Tail(q))

Nothing here is trusted: ``certify/sums.py`` states the properties of each sum as theorems with proofs.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Final, Literal

from tlaverify.kernel.binders import open_bind, placeholder
from tlaverify.kernel.mentions import mentions_next, symbols_in, variables_in
from tlaverify.kernel.rewrite import children, expand_call, replace_terms
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.term import Apply, Bind, Kind, Let, Num, Symbol, Term, builtin, is_builtin, ref
from tlaverify.models.systems.unfold import unfold_head

INDEX: Final = placeholder("i$")
"""Stands for the element, or the number, in ``RecursiveSum.summand``."""
_REST: Final = ref(placeholder("rest$"))


@dataclass(frozen=True, slots=True)
class RecursiveSum:
    """A call of a recursive operator that adds up ``summand``.

    call      has no free variables.
    position  the index of the argument that the recursion descends on.
    descent   the argument of the recursive call.
    """

    call: Apply
    position: int
    over: Literal["set", "number", "sequence"]
    summand: Term
    descent: Term

    @property
    def range(self) -> Term:
        """The set, number or sequence that the sum ranges over."""
        return self.call.args[self.position]

    def at(self, other: Term) -> Apply:
        """The same sum over another range."""
        return _with_argument(self.call, self.position, other)


def sums_in(terms: Iterable[Term], definitions: Mapping[Symbol, Definition]) -> list[RecursiveSum]:
    """The sums that the terms mention, directly or through definitions, and that depend on the state."""
    calls = dict.fromkeys(call for term in terms for call in _recursive_calls(term, definitions))
    return [
        found
        for call in calls
        if not call.free
        and variables_in(call, definitions)
        and not mentions_next(call, definitions)
        and (found := _as_sum(call, definitions))
    ]


def _recursive_calls(term: Term, definitions: Mapping[Symbol, Definition]) -> Iterator[Apply]:
    if not any(s in definitions and definitions[s].recursive for s in symbols_in(term, definitions)):
        return
    term = unfold_head(term, definitions)
    if isinstance(term, Bind):
        bounds, body = open_bind(term, lambda s: placeholder(s.name))
        parts = [*(b.domain for b in bounds if b.domain is not None), body]
    elif isinstance(term, Apply):
        parts = list(children(term))
        if term.op.kind is Kind.DEFINED and term.op in definitions:
            yield term
    else:
        parts = []
    for part in parts:
        yield from _recursive_calls(part, definitions)


def _as_sum(call: Apply, definitions: Mapping[Symbol, Definition]) -> RecursiveSum | None:
    for position in range(len(call.args)):
        body = expand_call(definitions[call.op], _with_argument(call, position, _REST).args)
        body = unfold_head(body, definitions) if isinstance(body, Let) else body
        if not is_builtin(body, "IF") or Num(0) not in body.args[1:]:
            return None
        step = unfold_head(body.args[2 if body.args[1] == Num(0) else 1], definitions)
        for inner, summand in (step.args, step.args[::-1]) if is_builtin(step, "+") else ():
            if not isinstance(inner, Apply) or inner.op != call.op:
                continue
            descent = inner.args[position]
            if inner != _with_argument(call, position, descent) or (kind := _descent(descent)) is None:
                continue
            over, elements = kind
            summand = replace_terms(summand, dict.fromkeys(elements, ref(INDEX)))
            if summand.free <= {INDEX} and call.op not in symbols_in(summand, definitions):
                return RecursiveSum(call, position, over, summand, descent)
    return None


def _descent(smaller: Term) -> tuple[Literal["set", "number", "sequence"], list[Term]] | None:
    """The kind of recursion, and the ways to write the element that one call removes."""
    if is_builtin(smaller, "\\") and smaller.args[0] == _REST and is_builtin(smaller.args[1], "{}"):
        return ("set", list(smaller.args[1].args)) if len(smaller.args[1].args) == 1 else None
    if smaller == builtin("-", _REST, Num(1)):
        return "number", [_REST]
    if smaller == builtin("Tail", _REST):
        return "sequence", [builtin("Head", _REST), builtin("APPLY", _REST, Num(1))]
    return None


def _with_argument(call: Apply, position: int, argument: Term) -> Apply:
    return Apply(call.op, (*call.args[:position], argument, *call.args[position + 1 :]))
