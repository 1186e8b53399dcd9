r"""Conjecture a narrower type for each label of a process, as in an annotated program.

    stage[t] \in {"carried", "written"} => slip[t] \in Order

No counterexample to induction calls for such a lemma if the step has no value without it.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from itertools import permutations
from typing import Final

from tlaverify.kernel.mentions import reached
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.term import Symbol, Term, builtin, is_builtin
from tlaverify.models.evaluate.values import Value
from tlaverify.models.states.constants.modelled import term_of_value
from tlaverify.search.infer.mining.conjectures import list_labels, state_labels
from tlaverify.search.infer.mining.mine import Mine
from tlaverify.search.infer.mining.paths import Path

_MAX_VALUES: Final = 4
"""A part of the state with more values is data, whose value no label determines."""


def guess_types_by_label(mine: Mine, types: Term) -> Iterator[Term]:
    """The narrower types are single values, and the operands of the unions in ``types``."""
    unions = (
        t for whole in reached([types], mine.system.own) for t in subterms(whole) if is_builtin(t, "\\cup")
    )
    sets = dict.fromkeys(
        s for union in unions for s in union.args if not s.free and not is_builtin(s, "\\cup")
    )
    paths = [path for root in mine.paths.roots.values() for path in root.list_descendants()]
    for counter, path in permutations(paths, 2):
        if counter.scope != path.scope or len(labels := list_labels(counter)) < 2:
            continue
        for claim in (*(builtin("\\in", path.term, s) for s in sets), *_list_equations(path)):
            own = [x for x in labels if mine.is_true(path.quantify(claim, state_labels(counter.term, [x])))]
            if 0 < len(own) < len(labels):
                yield path.quantify(claim, state_labels(counter.term, own))


def _list_equations(path: Path) -> Iterator[Term]:
    values = dict.fromkeys(value for _, value in path.values)
    for value in values if len(values) <= _MAX_VALUES else ():
        atoms: dict[Value, Symbol] = {}
        with suppress(ValueError):
            term = term_of_value(value, atoms)
            if not atoms:
                yield builtin("=", path.term, term)
