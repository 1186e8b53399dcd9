"""What a proof assumes besides its conjuncts: the types of the variables, and facts about the constants.

The functions here infer, repair and check them. Types: ``Typing``, ``ModelConstants``.

A type comes from the user's formulas (``shapes``, ``implied_types``), from explored states
(``types_from_states``), or from the assignments (``types_from_actions``, over ``forms``).

Source: Ernst et al., "Dynamically discovering likely program invariants" (TSE 2001), for types from states.
"""
