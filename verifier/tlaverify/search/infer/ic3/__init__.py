"""The general engine: IC3 with quantified lemmas, in which sampled states choose each lemma (ADR 120).

It only guesses.  The table proves its lemmas, and the evaluator replays its traces.

For all sizes:

    sorts, layout, cases   the ranges of variables, the parts of the state, and those of the actions
    vocabulary             predicates and cubes; ``atoms`` fills it, with ``text_atoms``, ``numbers``
                           and ``regions``
    sizes, blueprint       the instances, and what they share

In one instance:

    latches, states, actions, machine   the circuit; ``gates`` transforms and simulates it
    literals, offer        the ground literals
    walks, samples         reachable states; ``lengths`` reads bounds from them
    beam, proposals        cheap cubes that no sample satisfies
    clauses, queries, support, frames   the SAT queries, and IC3 itself

``search`` is the entry point.  It visits the instances of ``growth``, which ``circuits`` keeps for all goals.
``statement``, ``labels`` and ``ranges`` write the lemmas, and ``replay`` the traces.
"""

import os
from importlib import import_module


def _import_numpy() -> None:
    """Its library for matrices would start a thread for each core.  We use none, and workers are forked."""
    name = "OPENBLAS_NUM_THREADS"
    is_given = name in os.environ
    os.environ.setdefault(name, "1")
    try:
        import_module("numpy")
    finally:
        if not is_given:
            del os.environ[name]


_import_numpy()
