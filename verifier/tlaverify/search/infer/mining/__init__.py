"""Guess lemmas by evaluation alone.  Unlike ``learn``, this needs no circuit and no type for each variable.

    walks      reachable states, from random walks with unusual constants
    paths      the parts of a state, such as ``queue[g][i].no``, and the shapes of their values
    literals   comparisons between paths, evaluated in many states at once
    clauses    the search for a clause that is true in the walks and false in given states
    selection  adds lemmas until splicing finds no counterexample to induction
    support    chooses them with a circuit instead, if the model has one

Sources: Ernst et al., "Dynamically discovering likely program invariants" (2001), for facts from runs;
Schultz, Dardik and Tripakis (FMCAD 2022), for selecting them by sampled counterexamples to induction.
"""
