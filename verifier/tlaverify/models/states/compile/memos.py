"""Let the functions of some definitions remember their results."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import lru_cache
from operator import itemgetter
from typing import TYPE_CHECKING, Any, Final

from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.term import Bind, Term, is_builtin
from tlaverify.models.states.compile.views import Var

if TYPE_CHECKING:
    from tlaverify.models.states.compile.expressions import TermCompiler

_MEMO_SIZE: Final = 1024


def remembering(
    w: TermCompiler, plain: Callable[..., Any], body: Term, params: Sequence[Var]
) -> Callable[..., Any]:
    """The function of a definition, with a memo table if its calls are likely to be slow and to repeat.

    Such are an operator like ``Quorums(S)``, and a state function like those of a refinement mapping.
    """
    facts, reads = w.facts, w.facts.reads(body)
    if reads.after or facts.reads_run(body) or any(v.delayed or v.raw for v in params):
        return plain
    if not reads.now:
        return lru_cache(_MEMO_SIZE)(plain) if _lists_subsets(body) else plain
    if params or not w.like_tlc or facts.formula(body) or facts.lazy(body):
        return plain
    if facts.random(body) or facts.enumerates_infinite(body):
        return plain
    if not any(isinstance(part, Bind) for part in facts.all_of(body)):
        return plain
    if w.tracked:
        return _once_per_state(plain)
    return _by_values(plain, [i for i, v in enumerate(w.variables) if v in reads.now])


def _once_per_state(function: Callable[[Any], Any]) -> Callable[[Any], Any]:
    """A tracked state lasts for one evaluation, so it has recorded the reads of the first call."""

    def call(state: dict[object, Any]) -> Any:
        if function not in state:
            state[function] = function(state)
        return state[function]

    return call


def _by_values(function: Callable[[Any], Any], read: Sequence[int]) -> Callable[[Any], Any]:
    known: dict[object, Any] = {}
    values_of, is_single = itemgetter(*read), len(read) == 1

    def call(state: Any) -> Any:
        values = values_of(state)
        # A stored sequence is one object, and hashing it would visit all its items.
        key = (None, id(values)) if is_single and type(values) is tuple else values
        entry = known.get(key)
        if entry is None:
            if len(known) >= _MEMO_SIZE:
                known.clear()
            entry = known[key] = function(state), values  # this keeps the id valid
        return entry[0]

    return call


def _lists_subsets(term: Term) -> bool:
    """Whether a variable of the term ranges over all subsets of a set, which is slow to evaluate."""
    binders_ = (t for t in subterms(term) if isinstance(t, Bind))
    return any(is_builtin(b.domain, "SUBSET") for t in binders_ for b in t.bounds)
