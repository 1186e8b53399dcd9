"""Prove a temporal property for all values of the constants: action properties, refinement and liveness.

A property is reduced to premises about single states and single steps. ``infer`` finds an invariant that
implies them, and ordinary temporal proofs derive the property. Nothing in this package is trusted.

    parts       the conjuncts of a property, and the behaviours that would violate a liveness property
    graphs      the states and steps of small instances, as bit vectors
    vocabulary  the predicates and numbers from which rankings are built
    ranking     the rules for liveness, and the learner that chooses them
    step_map    the abstract action that each concrete action implements
    reduction   the premises of a property
    proof       the theorems that derive the property from its premises
"""
