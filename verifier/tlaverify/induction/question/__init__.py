"""What the user asks about.

``subject`` reads the ``Question``.  ``context`` adds the assumptions and certifies proofs, and ``goals``
makes a ``Problem``.  ``types`` has the candidates for types.  ``pacing`` explores the model.
"""
