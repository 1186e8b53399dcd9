"""Read the sizes of the constant sets from a model of the query with sorts (ADR 117).

The model itself refutes nothing.  The finite search tries these sizes, and the evaluator must confirm what it
finds.
"""

import re
from collections import Counter
from collections.abc import Iterator
from typing import Final

from tlaverify.encodings.encode import NotApplicable, encode
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.term import Kind, Symbol
from tlaverify.kernel.verdict import Answer
from tlaverify.solvers.incremental import IncrementalSolver

_MAX_RESOURCE_UNITS: Final = 200_000
"""Z3's resource units for each query."""
_MAX_PARTS: Final = 8
"""Each part of an encoding costs a query, and any one model can enlarge the scope."""
_MAX_QUERY_CHARS: Final = 400_000
"""For a longer query, a model takes seconds and is rarely found."""
_OPTIONS: Final = {"smt.auto_config": False, "smt.mbqi": True, "smt.case_split": 3, "smt.random_seed": 0}
_ELEMENT: Final = re.compile(r"\|sort in\? ([^|]*):!val!(\d+)")
"""An element of a set's sort in a model: the name of the set, and a number."""


def list_model_sizes(obligation: Obligation) -> Iterator[dict[Symbol, int]]:
    """For each part of the query that has a model, the number of elements of each set with a sort."""
    try:
        queries = encode(obligation, "sorted")
    except NotApplicable, RecursionError:
        return
    constants = {s.name: s for s in obligation.declared if s.kind is Kind.CONSTANT and s.arity == 0}
    for query in queries[:_MAX_PARTS]:
        if len(query.text) > _MAX_QUERY_CHARS:
            continue
        solver = IncrementalSolver(_MAX_RESOURCE_UNITS, _OPTIONS)
        solver.add(query.text.replace("(set-logic ALL)", "", 1))
        if solver.ask() is Answer.SAT:
            sizes = Counter(name for name, _ in set(_ELEMENT.findall(solver.read_model())))
            yield {constant: sizes[name] for name, constant in constants.items() if name in sizes}
