"""Explore the behaviours of a specification for given constants.  Nothing here proves anything.

    systems     ``TransitionSystem``: the initial predicate and the actions of a specification
    evaluate    values, and the three-valued meaning of each operator
    states      actions compiled to Python; small constants; TLC's .cfg files
    traces      a shortest behaviour that violates ``Spec => []P``
    modelcheck  all checks of a TLC model in one exploration, and the status of each (ADR 052)

These rules hold throughout:

- Every exploration has a bound.  A construct that cannot be explored raises ``NotExplored`` with its place.
- A partial enumeration decides nothing.  A variable that ranges over Nat gets a few values, but the evaluator
  decides each formula that needs the whole set.
- The instance of a TLC model meets the errors that TLC meets.  ``Instance.departures`` lists what TLC would
  not have evaluated, and each entry becomes a warning.
- A trace refutes a theorem only if its instance satisfies the ASSUMEs without the model's replacements.
- All orders are TLC's order on values, never the order of hashing.
"""
