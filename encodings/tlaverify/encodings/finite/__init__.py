"""The bounded encoding, which looks for counterexamples.

An obligation is grounded over small scopes: constant sets of a few model values, numbers from a short
interval, and quantifiers expanded.  The result is a Boolean circuit (``circuit``).  Its inputs determine the
elements of unknown sets and the values of unknown scalars (``symbolic``).  ``ground`` evaluates terms to such
values.  ``scope`` makes the unknowns; their types come from the obligation's facts (``type_facts``).

If the circuit is unsatisfiable, this proves nothing, because the scope is bounded.  A model of it is a
candidate that the evaluator must confirm.
"""
