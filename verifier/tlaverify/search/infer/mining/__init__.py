"""Guess lemmas from reachable states.  Unlike ``learn``, this also works without a circuit or types.

    walks        reachable states, from random walks with unusual constants
    paths        the parts of a state, such as ``queue[g][i].no``, and the shapes of their values
    types        the candidates that the paths add to the choice of types, and its test by splicing
    table        the values of these parts in many states at once
    conjectures  lemmas of a few common forms
    clauses      the search for a clause that is true in the walks and false in given states
    backwards    lemmas from the guards and the assignments of an action
    loops        the actions that fill a function entry by entry
    oracles      counterexamples to induction, from a circuit or by splicing
    support      the one loop that chooses among all these candidates

Sources: Ernst et al., "Dynamically discovering likely program invariants" (2001), for facts from runs;
Schultz, Dardik and Tripakis (FMCAD 2022), for selecting them by sampled counterexamples to induction.
"""
