"""What the user asks about.

``subject`` reads the ``Question``.  ``context`` adds the assumptions and certifies proofs, and makes a
``Problem``.  ``types`` chooses the types.  ``pacing`` explores the model.
"""
