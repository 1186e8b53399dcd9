"""Find a shortest behaviour of a small instance that violates an invariant. Types: ``Trace``.

Source: Yu, Manolios and Lamport, "Model checking TLA+ specifications" (CHARME 1999).
"""
