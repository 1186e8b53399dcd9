"""Prove that a state predicate is an invariant, for all values of the constants.

Engines guess lemmas, and the table of ``verify inductive`` decides each guess.  The SMT portfolio checks the
written proof, so nothing in this package is trusted.

    search        the entry point, with the list of engines
    turns         lets them take turns
    engine        their interface; ``engines`` has one file for each
    goal          what they get: the goal, and what is known about its system
    types         the types that are proved or doubted
    evidence      the reachable states that walks have found
    decide        the table: proves the cells of a guess
    together      the table for all goals at once, without lemmas
    consequences  derives a goal from what is proved
    proof         the graph of a model: what is proved under which assumptions, and how a guess enters it
    checked       checks the module of a finished proof
    stuck         explains a goal that stays open
"""
