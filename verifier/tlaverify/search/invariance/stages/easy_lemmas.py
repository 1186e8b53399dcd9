"""After a search has failed, keep the conjectures that are inductive by themselves.

They exclude none of the goal's counterexamples so far, but the lemmas that a person adds often need them.
"""

from __future__ import annotations

from contextlib import suppress
from itertools import islice
from typing import Final

from tlaverify.induction.engine.turns import get_seconds_spent
from tlaverify.induction.finite.problem import TOO_LARGE
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.term import Str, Term, is_builtin
from tlaverify.models.systems.houdini import houdini
from tlaverify.search.infer.mining.support import OutOfTime
from tlaverify.search.invariance.stages.from_cells import MANY_VARIABLES, find_search
from tlaverify.search.invariance.stages.state import InferenceRun

_MAX_CONJECTURES: Final = 40
_MAX_LEMMAS: Final = 8
_SECONDS: Final = 2.0
"""The budget is spent by now, so this must stay short."""


def find_easy_lemmas(run: InferenceRun) -> list[Term]:
    """Those that are inductive for fixed constants (Houdini), if that is cheap.  They are not proved."""
    with suppress(OutOfTime, *TOO_LARGE):
        search = find_search(run)
        if search and (search.preparation or len(run.problem.system.variables) <= MANY_VARIABLES):
            related = (f for f, variables in search.mine.conjectures.variables.items() if len(variables) > 1)
            shortest = sorted(filter(_is_plain, related), key=lambda formula: len([*subterms(formula)]))
            candidates = list(islice(filter(search.mine.is_true, shortest), _MAX_CONJECTURES))
            search.deadline = get_seconds_spent() - search.preparation + _SECONDS
            kept = houdini(candidates, lambda left: {f for f in left if not search.holds_with(left, f)})
            return kept[:_MAX_LEMMAS]
    return []


def _is_plain(formula: Term) -> bool:
    """Whether each guard tests a label.  Others, such as ``msgs = {}``, mostly describe the initial state."""
    guards = (term.args[0] for term in subterms(formula) if is_builtin(term, "=>"))
    return all(any(isinstance(part, Str) for part in subterms(guard)) for guard in guards)
