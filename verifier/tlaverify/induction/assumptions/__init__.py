"""What a proof assumes besides its conjuncts: the types of the variables, and facts about the constants.

The functions here infer, repair and check them. Types: ``Typing``, ``ModelConstants``.

Source: Ernst et al., "Dynamically discovering likely program invariants" (TSE 2001), for types from states.
"""
