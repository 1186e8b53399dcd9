"""What the user asks about.

``subject`` reads the ``Question``.  ``context`` adds the assumptions and certifies proofs, and ``goals``
makes a ``Problem``.  ``opening`` and ``pacing`` explore the TLC model.
"""
