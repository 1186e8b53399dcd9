"""Choose the instances of quantifiers from the models of a ground solver (ADR 117).

    search     the loop
    structure  the part of a model that makes the formulas true
    matching   the tuples for which that part does not satisfy a quantifier
    terms      the classes of terms
    costs      which instances come first
    z3_ground  Z3 without text, because the loop reads many small parts of many models

Nothing here is trusted: ``encodings/instantiation.py`` states the instances, and Z3 refutes them again.
"""
