"""The engines that look for lemmas or violations.  None knows another; ``search.py`` lists them.

    no_lemmas   the goal with its types alone
    predicates  the hints, and the predicates that the module defines for a proof
    walks       walks with other constants, which look for a violation
    ic3         the general engine
    cells       conjectures, clauses and predecessors that exclude the counterexamples of a circuit
    mining      conjectures and clauses that exclude spliced states
    learners    clauses of a grammar, for what the others leave open

``few_types`` and ``learning`` have the parts that several engines use.
"""
