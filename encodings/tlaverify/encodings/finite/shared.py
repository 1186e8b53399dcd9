"""Ground each subterm once for the same values of its free variables.

An action with four parameters is grounded for all their values, but most of its parts mention one or two.
"""

from __future__ import annotations

from collections.abc import Hashable
from functools import cached_property

from tlaverify.encodings.finite.environment import Env, SymbolicFrame, SymbolicThunk
from tlaverify.encodings.finite.ground import Grounder
from tlaverify.encodings.finite.symbolic import Symbolic, Ternary
from tlaverify.kernel.term import Apply, Term


class SharingGrounder(Grounder):
    """A grounder that remembers the results for all compound terms."""

    @cached_property
    def _truths(self) -> dict[Hashable, Ternary]:
        return {}

    @cached_property
    def _results(self) -> dict[Hashable, Symbolic | None]:
        return {}

    def forget(self) -> None:
        super().forget()
        self._truths.clear()
        self._results.clear()

    def formula(self, term: Term, env: Env, frame: SymbolicFrame) -> Ternary:
        key = frame, _closure(term, env)
        found = self._truths.get(key)
        if found is None:
            found = self._truths[key] = Grounder.formula(self, term, env, frame)
        return found

    def value(self, term: Term, env: Env, frame: SymbolicFrame, formula: bool = False) -> Symbolic | None:
        if formula or (type(term) is Apply and not term.args):
            return Grounder.value(self, term, env, frame, formula)
        key = frame, _closure(term, env)
        found = self._results.get(key)
        if found is None:
            found = self._results[key] = Grounder.value(self, term, env, frame)
        return found


def _closure(term: Term, env: Env) -> Hashable:
    """A cache key: the term together with the bindings of its free variables."""
    if not term.free:
        return term
    meanings = [(s.name, env.get(s)) for s in term.free]
    return term, frozenset([(name, _argument(m) if type(m) is SymbolicThunk else m) for name, m in meanings])


def _argument(thunk: SymbolicThunk) -> Hashable:
    if thunk.key is None:
        thunk.key = _closure(thunk.term, thunk.env)
    return thunk.key
